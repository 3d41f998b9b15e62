package redisha.convert;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.UserError;
import redisha.values.ValuesSearch.Section;
import redisha.yaml.Tree;

/** Recognises the values of a Redis Cluster, which no values of redisha can express. A sign is the value that shows it. */
final class ShardedCluster {
    static final String PROBLEM =
            "is for a Redis Cluster, which spreads its keys over several masters; redisha keeps all keys on one";
    static final String HINT =
            "Stay with that chart, unless all data fits on one master and your clients can do without"
                    + " cluster mode. In that case write new values, and copy the keys yourself, since 'redisha move' cannot.";

    private static final Pattern CHART = Pattern.compile("(bitnami/|oci://.*/)?(redis|valkey)-cluster");
    private static final Pattern IMAGE = Pattern.compile("bitnami\\w*/(redis|valkey)-cluster$");

    private ShardedCluster() {}

    static UserError refusal(Setting sign) {
        return new UserError(
                List.of(Finding.error("values/meaning", sign.value().where(), sign.key(), PROBLEM, HINT)));
    }

    /** Whether a map declares a release of such a chart, as a HelmRelease or an Application does. */
    static boolean isChartOf(Tree.Mapping map) {
        return chartOf(map).findAny().isPresent();
    }

    /** People also call a master with replicas a cluster, so a name counts only if no key is one of the other charts. */
    static boolean isRuledOutBy(Tree.Mapping values) {
        return present(values, "(architecture|auth|master|primary|replica|slave|sentinel)")
                .findAny()
                .isPresent();
    }

    static Optional<Setting> signIn(Tree.Mapping values) {
        return switchIn(values).or(() -> isRuledOutBy(values) ? Optional.empty() : keyOfBitnamiIn(values));
    }

    /** For a section that may be a part of such values, and not a subchart. */
    static Optional<Setting> signAround(Section section, Tree document) {
        Map<String, Tree.Entry> beside = new LinkedHashMap<>();
        section.beside().forEach(entry -> beside.put(entry.key(), entry));
        return keyOfBitnamiIn(new Tree.Mapping(beside, section.tree().where()))
                .or(() -> Optional.of(new Setting(section.path(), section.tree()))
                        .filter(own -> own.key().matches("(.*\\.)?(redis-cluster\\.redis|valkey-cluster\\.valkey)")))
                .or(() -> mapsIn(document).flatMap(ShardedCluster::chartOf).findFirst());
    }

    /** The charts of CloudPirates and Valkey have a switch. In old charts of Bitnami, cluster.enabled only adds replicas. */
    private static Optional<Setting> switchIn(Tree.Mapping values) {
        boolean isOfValkey =
                SourceChart.signs("valkey", values) > 0 || SourceChart.at(values, "cluster.shards") != null;
        return Stream.concat(
                        present(values, "architecture")
                                .filter(sign -> sign.text().equals("cluster")),
                        present(values, "cluster.enabled")
                                .filter(sign -> isOfValkey && sign.text().equals("true")))
                .findFirst();
    }

    /** Bitnami has charts of their own for it, redis-cluster and valkey-cluster. */
    private static Optional<Setting> keyOfBitnamiIn(Tree.Mapping values) {
        return Stream.of(
                        present(
                                values,
                                "(cluster.nodes|useAOFPersistence|redis.useAOFPersistence|valkey.useAOFPersistence)"),
                        present(values, "image.repository")
                                .filter(image -> IMAGE.matcher(image.text()).find()),
                        present(values, "(redis|valkey)-cluster")
                                .filter(subchart -> subchart.value() instanceof Tree.Mapping own
                                        && !isRuledOutBy(own)
                                        && !Setting.text(own.get("enabled")).equals("false")),
                        chartOf(values))
                .flatMap(signs -> signs)
                .findFirst();
    }

    private static Stream<Setting> chartOf(Tree.Mapping map) {
        return present(map, "(chart|chart.spec.chart)")
                .filter(chart -> CHART.matcher(chart.text()).matches());
    }

    private static Stream<Setting> present(Tree.Mapping values, String keys) {
        return SourceChart.keys(keys)
                .map(key -> new Setting(key, SourceChart.at(values, key)))
                .filter(setting -> setting.value() != null);
    }

    private static Stream<Tree.Mapping> mapsIn(Tree tree) {
        if (tree instanceof Tree.Mapping map) {
            return Stream.concat(
                    Stream.of(map), map.entries().values().stream().flatMap(entry -> mapsIn(entry.value())));
        }
        return tree instanceof Tree.Sequence list
                ? list.items().stream().flatMap(ShardedCluster::mapsIn)
                : Stream.empty();
    }
}
