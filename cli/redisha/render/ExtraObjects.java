package redisha.render;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import redisha.model.Release;
import redisha.values.MergedValues;
import redisha.values.ValuesSchema;
import redisha.values.expression.Expression;
import redisha.values.expression.References;
import redisha.yaml.Tree;

/** Chooses the items of {@code extraObjects} that are ours. Others may be a parent chart's; a check warns of them. */
final class ExtraObjects {
    static final String KEY = "extraObjects";

    private ExtraObjects() {}

    static Tree in(MergedValues values, Expression.Scope scope) {
        List<Tree> objects = values.items(KEY).stream()
                .filter(item -> isObject(item.plain()) && !needsOtherChart(item.plain(), scope))
                .toList();
        return new Tree.Sequence(objects, values.where(KEY));
    }

    private static boolean isObject(Object item) {
        return item instanceof Map<?, ?> map
                && map.get("apiVersion") instanceof String
                && map.get("kind") instanceof String
                && map.get("metadata") instanceof Map;
    }

    /** An unknown template whose name begins as ours do is a typo, which the evaluation reports. */
    private static boolean needsOtherChart(Object item, Expression.Scope scope) {
        References references = References.in(texts(item).toList());
        boolean lacksTemplate = references.templates().stream()
                .anyMatch(name -> !name.startsWith(Release.CHART_NAME + ".")
                        && !scope.templates().containsKey(name));
        boolean lacksMap = references.maps().stream()
                .anyMatch(key -> !scope.values().containsKey(key)
                        && ValuesSchema.load().key(key).isEmpty());
        return lacksTemplate || lacksMap;
    }

    private static Stream<String> texts(Object value) {
        if (value instanceof Map<?, ?> map) {
            return Stream.concat(map.keySet().stream(), map.values().stream()).flatMap(ExtraObjects::texts);
        }
        if (value instanceof List<?> list) {
            return list.stream().flatMap(ExtraObjects::texts);
        }
        return value instanceof String text ? Stream.of(text) : Stream.empty();
    }
}
