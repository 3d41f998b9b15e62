package redisha.chart.translate;

import java.net.URI;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import redisha.render.Syntax;

/** A parsed template with the macros and functions that it can call. */
final class Source {
    private final String path;
    private final String comment;
    private final List<Syntax> body;
    private final Function<String, Source> others;
    private final Map<String, String> imports = new HashMap<>();
    private final Map<String, Macro> macros = new HashMap<>();

    /**
     * A macro or function.
     *
     * @param parameters each with its default
     */
    record Macro(Source source, String name, Map<String, Syntax> parameters, List<Syntax> body) {}

    /** @param others gives a template by its path */
    Source(String path, String text, Function<String, Source> others) {
        this.path = path;
        List<Syntax> nodes = Syntax.parse(path, text);
        boolean commented = !nodes.isEmpty() && nodes.get(0).is("Comment");
        this.comment = commented ? nodes.get(0).part(0).text().strip() : "";
        this.body = nodes.subList(commented ? 1 : 0, nodes.size());
        this.others = others;
        collect(body);
    }

    private void collect(List<Syntax> nodes) {
        for (Syntax node : nodes) {
            if (node.is("LibraryLoad")) {
                imports.put(node.part(1).text(), node.part(0).text());
            } else if (node.is("Macro")) {
                Map<String, Syntax> parameters = new LinkedHashMap<>();
                // The last two parts are the catch-all parameter and whether it is a function.
                for (int i = 1; i < node.parts().size() - 2; i += 2) {
                    parameters.put(node.part(i).text(), node.part(i + 1));
                }
                String name = node.part(0).text();
                macros.put(name, new Macro(this, name, parameters, node.body()));
            }
            collect(node.body());
        }
    }

    /** The comment at the top of the file, which is no part of the body; empty if there is none. */
    String comment() {
        return comment;
    }

    String path() {
        return path;
    }

    List<Syntax> body() {
        return body;
    }

    /** The file name without {@code .ftl}, such as {@code haproxy.cfg}; that of a check begins with {@code checks-}, and so on. */
    String name() {
        return path.replaceFirst("^(checks|release|update)/", "$1-").replaceAll(".*/|\\.ftl$", "");
    }

    /** The file name up to its first dot. */
    String stem() {
        return name().replaceFirst("\\..*", "");
    }

    Source beside(String relative) {
        return others.apply(URI.create("/" + path).resolve(relative).getPath().substring(1));
    }

    /** What {@code name} or {@code library.name} refers to; null if that is no macro or function. */
    Macro macro(Syntax callee) {
        if (callee.type().startsWith("Dot")
                && imports.containsKey(callee.part(0).text())) {
            return beside(imports.get(callee.part(0).text()))
                    .macros
                    .get(callee.part(1).text());
        }
        return callee.is("Identifier") ? macros.get(callee.text()) : null;
    }
}
