package redisha.render;

import freemarker.core.TemplateElement;
import freemarker.core.TemplateObject;
import freemarker.template.TemplateModelException;
import freemarker.template.TemplateScalarModel;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;

/**
 * A directive, text or expression of a template, as FreeMarker has parsed it: texts have already lost the white space around
 * directives. FreeMarker has no public API for its tree, so this class alone depends on its version.
 *
 * @param type FreeMarker's name for it, such as {@code IfBlock}; {@code Word} for a name or operator, {@code None} for a part
 *     that was left out
 * @param text the operator, the name or the value of a literal
 * @param place file and line
 * @param column where it begins in its line, from 0
 * @param parts operands or parameters
 * @param body what stands between the start and the end tag
 */
@SuppressWarnings("deprecation")
public record Syntax(String type, String text, String place, int column, List<Syntax> parts, List<Syntax> body) {
    /**
     * The top-level elements of a template.
     *
     * @param name its path below {@code templates/}
     */
    public static List<Syntax> parse(String name, String source) {
        try {
            Syntax root = of(Templates.parse(name, source).getRootTreeNode(), "templates/" + name);
            return root.is("MixedContent") ? root.body : List.of(root);
        } catch (ReflectiveOperationException | TemplateModelException e) {
            throw new IllegalStateException("this version of FreeMarker has another syntax tree", e);
        }
    }

    public boolean is(String other) {
        return type.equals(other);
    }

    public Syntax part(int index) {
        return parts.get(index);
    }

    public List<Syntax> partsFrom(int index) {
        return parts.subList(index, parts.size());
    }

    private static Syntax of(Object parsed, String file) throws ReflectiveOperationException, TemplateModelException {
        if (!(parsed instanceof TemplateObject node)) {
            return new Syntax(parsed == null ? "None" : "Word", String.valueOf(parsed), file, 0, List.of(), List.of());
        }
        List<Syntax> parts = new ArrayList<>();
        int count = (int) method(TemplateObject.class, "getParameterCount").invoke(node);
        for (int i = 0; i < count; i++) {
            parts.add(of(
                    method(TemplateObject.class, "getParameterValue", int.class).invoke(node, i), file));
        }
        List<Syntax> body = new ArrayList<>();
        if (node instanceof TemplateElement element) {
            Object[] children =
                    (Object[]) method(TemplateElement.class, "getChildBuffer").invoke(node);
            for (int i = 0; i < element.getChildCount(); i++) {
                body.add(of(children[i], file));
            }
        }
        String symbol =
                (String) method(TemplateObject.class, "getNodeTypeSymbol").invoke(node);
        return new Syntax(
                symbol.startsWith("?") && !symbol.equals("??")
                        ? "BuiltIn"
                        : node.getClass().getSimpleName(),
                node instanceof TemplateScalarModel literal ? literal.getAsString() : symbol,
                file + ":" + node.getBeginLine(),
                node.getBeginColumn() - 1,
                parts,
                body);
    }

    private static Method method(Class<?> owner, String name, Class<?>... parameters) throws NoSuchMethodException {
        Method method = owner.getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }
}
