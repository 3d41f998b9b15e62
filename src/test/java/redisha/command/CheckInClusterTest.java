package redisha.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.cluster.MockCluster;
import redisha.support.CommandRun;

/** {@code check} judges pods as the cluster admits them. */
@Tag("slow")
class CheckInClusterTest {
    private static final String CLUSTER =
            """
            apiVersion: v1
            kind: Node
            metadata: {name: a, labels: {kubernetes.io/hostname: a}}
            status: {allocatable: {cpu: "64", memory: 64Gi, pods: "110"}}
            ---
            apiVersion: v1
            kind: LimitRange
            metadata: {name: defaults, namespace: shop}
            spec: {limits: [{type: Container, %s}]}
            """;
    private static final String ONE_NODE = "hardAntiAffinity=false,haproxy.hardAntiAffinity=false";
    private static final Pattern ABOUT_LIMITS = Pattern.compile("(ha|api)/[a-z-]*(maxmemory|limit)[a-z-]*");

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0} | {1} | {2}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    shop  | default: {memory: 256Mi} | redis.config.maxmemory=1gb                                   | 1 | ha/maxmemory-above-limit
                    shop  | default: {memory: 256Mi} | replicas=3                                                   | 0 | ha/maxmemory-unset
                    shop  | default: {cpu: 100m}     | replicas=3                                                   | 0 | ha/limit-too-small
                    shop  | default: {memory: 256Mi} | redis.config.maxmemory=100mb                                 | 0 |
                    shop  | default: {memory: 256Mi} | redis.config.maxmemory=1gb,redis.resources.limits.memory=2Gi | 0 |
                    other | default: {memory: 256Mi} | redis.config.maxmemory=1gb                                   | 0 |
                    shop  | defaultRequest: {memory: 1Gi} | sentinel.resources.limits.memory=64Mi                   | 0 |
                    """)
    void the_rules_about_limits_see_what_a_limit_range_adds(
            String namespace, String defaults, String values, int exitCode, String rule) {
        CommandRun run = CommandRun.of(
                CLUSTER.formatted(defaults),
                "check",
                "-n",
                namespace,
                "--cluster",
                "-",
                "--set",
                ONE_NODE + "," + values);

        assertThat(String.join(
                        " ",
                        ABOUT_LIMITS
                                .matcher(run.output())
                                .results()
                                .map(MatchResult::group)
                                .distinct()
                                .toList()))
                .isEqualTo(Objects.toString(rule, ""));
        assertThat(run.output().contains("default of a LimitRange")).isEqualTo(rule != null);
        assertThat(run.exitCode()).as(run.output()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource({"capacity cache -f", "capacity --set replicas=3 -f", "capacity --manifests", "capacity", "check -f"})
    void nodes_in_the_place_of_values_or_manifests_are_recognised(String start) throws IOException {
        Path nodes = Files.writeString(folder.resolve("nodes.yaml"), CLUSTER.formatted(""));

        CommandRun run = CommandRun.of("", (Object[]) (start + " " + nodes + " --nodes 3").split(" "));

        assertThat(run.errors()).contains("nodes.yaml has nodes", "Give it with --cluster.");
        assertThat(run.exitCode()).isEqualTo(2);
    }

    @Test
    void a_secret_that_the_pods_would_wait_for_is_named_until_it_exists() {
        try (MockCluster cluster = new MockCluster(folder)) {
            cluster.put(CLUSTER.formatted("defaultRequest: {cpu: 1m}"));
            Object[] check = {"check", "--kubeconfig", cluster.kubeconfig().toString(), "-n", "redis", "--set", ONE_NODE
            };

            CommandRun before = CommandRun.of("", check);
            cluster.put("--- {apiVersion: v1, kind: Secret, metadata: {name: redis-ha}, data: {auth: YQ==}}");
            CommandRun after = CommandRun.of("", check);

            assertThat(before.output())
                    .as(before.errors())
                    .contains("[cluster/missing-secret]", "kubectl create secret generic redis-ha -n redis");
            assertThat(after.output()).contains(" objects").doesNotContain("missing-secret");
        }
    }
}
