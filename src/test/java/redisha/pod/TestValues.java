package redisha.pod;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import redisha.check.Checks;
import redisha.finding.Finding;
import redisha.manifest.KubeVersion;
import redisha.model.Release;
import redisha.model.Target;
import redisha.render.Derivation;
import redisha.values.Layer;
import redisha.values.MergedValues;
import redisha.values.ValuesSchema;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** Values as users write them: a release of three members with a proxy that react fast, and what a test lays over it. */
final class TestValues {
    static final String SLOW_SENTINELS =
            "sentinel: {config: {down-after-milliseconds: 600000, failover-timeout: 600000}}";

    private static final ValuesSchema SCHEMA = ValuesSchema.load();
    private static final Target TARGET = new Target("cache", "prod", KubeVersion.NEWEST, Set.of());
    private static final String FAST =
            """
            fullnameOverride: cache
            podManagementPolicy: Parallel
            redis:
              config: {min-replicas-to-write: 0, repl-diskless-sync-delay: 0}
            sentinel:
              config: {down-after-milliseconds: 3000, failover-timeout: 10000, parallel-syncs: 1}
            splitBrainDetection: {interval: 5, retryInterval: 1}
            tls: {secretName: certs}
            haproxy:
              enabled: true
              readOnly: {enabled: true}
              IPv6: {enabled: false}
              timeout: {check: 500ms}
              checkInterval: 300ms
              maxconn: 1000
              hardStopAfter: 20s
            """;

    private final List<Layer> layers = new ArrayList<>();

    TestValues() {
        // As in the profile redis-ha, the release is open although the user has not written that.
        String profile = "profile open";
        layers.add(new Layer.Values(
                profile, (Tree.Mapping) YamlReader.read(profile, "auth: false").get(0)));
        with(FAST);
    }

    /** Lays values over those before them. */
    TestValues with(String yaml) {
        Tree values = YamlReader.read("values.yaml", yaml).get(0);
        layers.add(new Layer.Values("values.yaml", (Tree.Mapping) values));
        return this;
    }

    /** Later layers of the copy leave these values alone. */
    TestValues copy() {
        TestValues copy = new TestValues();
        copy.layers.addAll(layers);
        return copy;
    }

    /** Sentinel finds no failure and corrects no role, so that what happens is the work of the guards. */
    TestValues withSlowSentinels() {
        return with(SLOW_SENTINELS);
    }

    TestValues withRedisPassword() {
        return with("{auth: true, existingSecret: cache}");
    }

    TestValues withSentinelPassword() {
        return with("sentinel: {auth: true, existingSecret: cache-sentinel}");
    }

    Release release() {
        return Derivation.release(TARGET, MergedValues.of(SCHEMA, layers), new ArrayList<>());
    }

    List<Finding> warnings() {
        List<Finding> warnings = new ArrayList<>();
        Checks.release(TARGET, MergedValues.of(SCHEMA, layers), warnings);
        return warnings;
    }
}
