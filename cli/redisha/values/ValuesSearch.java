package redisha.values;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.SimilarWord;
import redisha.finding.UserError;
import redisha.yaml.KeyPath;
import redisha.yaml.RepeatedKey;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/**
 * Finds the values of a chart in a file that holds more: the values of a parent chart, a HelmRelease of Flux, an Application
 * of Argo CD, or any other map that names a chart and its values.
 */
public final class ValuesSearch {
    private static final Pattern VALUES = Pattern.compile("values(Object|Inline|Content)?");
    private static final Pattern VALUES_TEXT = Pattern.compile("values(Content)?|.*\\.ya?ml");

    /** Labels and the like are of objects, and hold no values of a chart. */
    private static final Pattern NO_VALUES = Pattern.compile("(?i).*(labels|annotations|selector)");

    /** Where else Argo CD, Flux, Fleet, k3s, Kustomize and Helmfile take values from. */
    private static final Pattern ELSEWHERE = Pattern.compile(
            "parameters|fileParameters|valueFiles|values(From|Files?|Secrets)|additionalValuesFiles|set(String)?|secrets");

    private final byte[] file;
    private final String under;
    private final SearchedChart chart;
    private final List<RepeatedKey> repeated;
    private final List<Section> found = new ArrayList<>();
    private final List<Tree.Entry> unread = new ArrayList<>();

    /**
     * Values, and where they are.
     *
     * @param path of their key
     * @param tree a map, or null
     * @param global the {@code global} values of the maps around it
     * @param unread places of more values, which only the cluster has
     * @param owner the map that names the chart; null when none does
     * @param beside the other entries of the map that it stands in
     */
    public record Section(
            String path,
            Tree tree,
            Tree.Mapping global,
            List<Tree.Entry> unread,
            Tree.Mapping owner,
            List<Tree.Entry> beside) {

        /** Values that a tool gives to the chart itself, and not to a parent. */
        public static Section whole(Tree.Mapping values, List<Tree.Entry> beside) {
            Tree.Mapping none = Tree.Mapping.empty(values.where());
            return new Section("values", values, none, List.of(), none, beside);
        }

        /** The same place with other {@link #values}, and other entries beside them. */
        public Section with(Tree.Mapping values, List<Tree.Entry> others) {
            return new Section(path, values, Tree.Mapping.empty(values.where()), unread, owner, others);
        }

        /** The name of the chart as written; empty when the file has none. */
        public String chart() {
            return owner == null ? "" : chartNames(owner).findFirst().orElse("");
        }

        /** Whether it is one key of a parent chart's values, and not all values of a release. */
        boolean isInParent() {
            String key = path.replaceFirst("\\[\\d+]$", "").replaceFirst(".*(?<!\\\\)\\.", "");
            return owner == null
                    && !VALUES.matcher(key).matches()
                    && !VALUES_TEXT.matcher(key).matches();
        }

        /** As in Helm, the global values of a parent chart win over those of its subchart. */
        public Tree.Mapping values() {
            Tree.Mapping own = tree instanceof Tree.Mapping map ? map : Tree.Mapping.empty(tree.where());
            Tree.Entry shared = new Tree.Entry("global", global.where(), global);
            return global.entries().isEmpty()
                    ? own
                    : MergedValues.over(own, new Tree.Mapping(Map.of("global", shared), own.where()));
        }
    }

    /** What surrounds a place in the file; see {@link Section}. */
    private record Around(Tree.Mapping global, Tree.Mapping owner, Tree.Mapping map) {}

    private ValuesSearch(byte[] file, String under, SearchedChart chart, List<RepeatedKey> repeated) {
        this.file = file;
        this.under = under;
        this.chart = chart;
        this.repeated = repeated;
    }

    /**
     * The values of a chart, or those below one key.
     *
     * @param file the text that the documents are from
     * @param under the path of the key, empty to look for the chart
     * @param repeated receives the keys that a text within the file has twice
     */
    static List<Section> in(
            List<Tree> documents, byte[] file, String under, SearchedChart chart, List<RepeatedKey> repeated) {
        ValuesSearch search = new ValuesSearch(file, under, chart, repeated);
        for (Tree document : documents) {
            Tree.Mapping none = Tree.Mapping.empty(document.where());
            search.search("", "", document, new Around(none, null, none));
        }
        return search.found;
    }

    private void search(String path, String key, Tree tree, Around around) {
        if (under.isEmpty() && NO_VALUES.matcher(key).matches()) {
            return;
        }
        boolean ours = around.owner() != null;
        boolean values = ours && VALUES.matcher(key).matches();
        boolean here = under.isEmpty()
                ? chart.name().test(key)
                        || values
                        || tree instanceof Tree.Mapping map && chart.shape().test(map)
                : path.equals(under);
        if (tree instanceof Tree.Scalar text && text.value() instanceof String) {
            List<Tree> inner =
                    VALUES_TEXT.matcher(key).matches() && text.source().contains(":")
                            ? documents(text, ours || key.startsWith("values"))
                            : List.of();
            inner.stream()
                    .filter(Tree.Mapping.class::isInstance)
                    .forEach(document -> search(path, key, document, around));
            // Helmfile lists the names of files among its values.
            if (values && !text.source().isBlank() && inner.stream().noneMatch(Tree.Mapping.class::isInstance)) {
                unread.add(new Tree.Entry(key, tree.where(), tree));
            }
        } else if (here && (tree instanceof Tree.Mapping || MergedValues.isNull(tree))) {
            add(path, key, tree, around);
        } else if (tree instanceof Tree.Mapping map) {
            below(path, map, around);
        } else if (tree instanceof Tree.Sequence list) {
            for (int i = 0; i < list.items().size(); i++) {
                search(KeyPath.item(path, i), values ? key : "", list.items().get(i), around);
            }
        }
    }

    private void add(String path, String key, Tree tree, Around around) {
        List<Tree.Entry> beside = around.map().entries().values().stream()
                .filter(entry -> !entry.key().equals(key) && !entry.key().equals("global"))
                .toList();
        found.add(new Section(path, tree, around.global(), unread, around.owner(), beside));
    }

    /** @param strict whether this must be YAML; other texts may be templates */
    private List<Tree> documents(Tree.Scalar text, boolean strict) {
        try {
            return YamlReader.readWithin(file, text, repeated);
        } catch (UserError noYaml) {
            if (strict) {
                throw noYaml;
            }
            return List.of();
        }
    }

    private void below(String path, Tree.Mapping map, Around outer) {
        Tree.Mapping global =
                map.get("global") instanceof Tree.Mapping own ? MergedValues.over(own, outer.global()) : outer.global();
        boolean named = chartNames(map)
                .map(name -> name.substring(name.lastIndexOf('/') + 1))
                .anyMatch(chart.name());
        Around around = new Around(global, named ? map : outer.owner(), map);
        int before = found.size();
        map.entries().forEach((key, entry) -> {
            if (!key.equals("chart") && !isOverridden(key, map)) {
                search(KeyPath.child(path, key), key, entry.value(), around);
            }
        });
        boolean ofParentChart =
                found.size() > before && map.entries().keySet().stream().anyMatch(VALUES.asMatchPredicate());
        if (around.owner() != null || ofParentChart) {
            addUnread(map);
        }
        if (named && under.isEmpty() && found.size() == before) {
            add(path, "", Tree.of(null, map.where()), around);
        }
    }

    /** Argo CD ignores the text when there is an object. */
    private static boolean isOverridden(String key, Tree.Mapping map) {
        return key.equals("values") && map.get("valuesObject") != null;
    }

    private void addUnread(Tree.Mapping map) {
        map.entries().forEach((key, entry) -> {
            boolean misspelt = !VALUES.matcher(key).matches()
                    && map.get("name") == null
                    && SimilarWord.of(key, List.of("values", "valuesObject", "valuesContent"))
                            .isPresent();
            if ((misspelt || ELSEWHERE.matcher(key).matches() || isOverridden(key, map))
                    && !KnownKeys.isEmpty(entry.value())) {
                unread.add(new Tree.Entry(key, entry.value().where(), entry.value()));
            }
        });
        if (map.get("chart") instanceof Tree.Mapping flux && flux.get("spec") instanceof Tree.Mapping spec) {
            addUnread(spec);
        }
    }

    /** The texts of a map that may name its chart. */
    private static Stream<String> chartNames(Tree.Mapping map) {
        List<String> keys = new ArrayList<>(List.of("chart", "chartRef"));
        if (map.get("valuesInline") != null || map.get("valuesFile") != null) {
            keys.add("name");
        }
        if (map.get("helm") != null) {
            keys.addAll(List.of("path", "repoURL"));
        }
        return keys.stream().map(key -> chartName(map.get(key))).filter(name -> !name.isEmpty());
    }

    /** {@code redis-ha}, {@code dandydev/redis-ha}, or the {@code spec.chart} or {@code name} that Flux has. */
    private static String chartName(Tree chart) {
        if (chart instanceof Tree.Mapping map) {
            return chartName(map.get("spec") instanceof Tree.Mapping spec ? spec.get("chart") : map.get("name"));
        }
        return chart instanceof Tree.Scalar name ? name.source() : "";
    }
}
