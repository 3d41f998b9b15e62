package redisha.yaml;

import java.util.regex.Pattern;

/**
 * Text that another tool replaces before the cluster sees it. The checks of values, the chart and the rules all use this
 * definition. Helm's own expressions are none: when one is left in an object, nothing will evaluate it.
 */
public final class Placeholder {
    /** A regular expression that Java and Go read alike. */
    public static final String PATTERN = String.join(
            "|",
            // Flux and envsubst: ${NAME}, ${NAME:=default}, $NAME
            "\\$\\{[A-Za-z_][^}\\n]*\\}|\\$[A-Z_][A-Z0-9_]+",
            // The vars of kustomize, and commands of a shell: $(NAME)
            "\\$\\([A-Za-z_][^)\\n]*\\)",
            // The Vault plugin of Argo CD: <path:kv/data/app#key>, <key>, <key | base64encode>
            "<(path:[^<>\\n]+|[A-Za-z_][\\w.-]*( *\\|[^<>\\n]+)?)>",
            // An image in a skeleton, if it is the whole text: <image:tag>, <registry/name>:1.0
            "^[\\w./:-]*<[A-Za-z_][\\w.-]*([:/][\\w.-]+)+>[\\w./:-]*$",
            // vals: ref+vault://kv/app#/key
            "ref\\+\\w+://",
            // ko, which builds the image: ko://example.org/app
            "\\bko://",
            // ERB and EJS: <%= name %>
            "<%=[^\\n]*?%>",
            // Jinja and similar engines: {{ name }}, {{ .name | filter }}
            "\\{\\{ *(\\.[a-z]|[A-Za-z_])[\\w.-]* *(\\|[^}\\n]*)?\\}\\}",
            // Marks for sed and for pipelines: __NAME__, %NAME%, @NAME@, #{name}
            "__[A-Z]\\w*__|%[A-Z][A-Z0-9_]{2,}%|@[A-Z][A-Z0-9_]+@|#\\{[\\w.]+\\}");

    private static final Pattern COMPILED = Pattern.compile(PATTERN);

    private Placeholder() {}

    public static boolean isIn(String text) {
        return COMPILED.matcher(text).find();
    }
}
