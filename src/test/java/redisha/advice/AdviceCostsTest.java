package redisha.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.advice.GivenValuesFile.json;
import static redisha.advice.GivenValuesFile.tree;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.CommandRun;
import tools.jackson.databind.JsonNode;

/** A change that {@code capacity} proposes says what it costs, and what it is for. */
@Tag("slow")
class AdviceCostsTest {
    private static final String QUOTA = "{kind: ResourceQuota, metadata: {name: q}, spec: {hard: {%s}}}";
    private static final String MEMORY = QUOTA.formatted("limits.memory: 8Gi");
    private static final String LIMIT_RANGE =
            "{kind: LimitRange, metadata: {name: l}, spec: {limits: [{type: Container, max: {memory: %s}}]}}";
    private static final String DATA =
            """
            {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: disk.example.org,
             volumeBindingMode: WaitForFirstConsumer},
            {kind: PersistentVolume, metadata: {name: v}, spec: {storageClassName: fast}},
            {kind: PersistentVolumeClaim, status: {phase: Bound}, spec: {volumeName: v},
             metadata: {name: data-redis-ha-server-0, annotations: {pv.kubernetes.io/bind-completed: "yes"}}}
            """;
    private static final String WITH_VOLUMES = ",persistentVolume.enabled=true,persistentVolume.storageClass=fast";
    private static final String GAP = "takes the address away for some seconds";

    @TempDir
    private Path folder;

    @Test
    void a_smaller_limit_for_the_proxies_comes_first_and_names_their_need() {
        JsonNode first = advice(MEMORY, "redis.containerMemory=2Gi").get(0);

        assertThat(change(first)).contains("haproxy.resources.limits.memory=448Mi");
        assertThat(costs(first)).contains("HAProxy is killed", "448Mi", "345 MiB");
    }

    @Test
    void a_limit_range_that_lowers_the_limit_of_the_proxies_has_the_same_cost() {
        assertThat(costs(with("haproxy.resources", LIMIT_RANGE.formatted("256Mi"), "redis.containerMemory=256Mi")))
                .contains("HAProxy is killed", "256Mi");
    }

    @Test
    void less_memory_for_redis_names_the_new_maxmemory() {
        JsonNode less = with("redis.containerMemory=1280Mi", MEMORY, "redis.containerMemory=3Gi");

        assertThat(costs(less)).contains("maxmemory falls from 1536Mi to 640Mi", "evicts keys or refuses writes");
        assertThat(less.get("givesUpFailoverOrData").asBoolean()).isFalse();
    }

    @Test
    void less_memory_for_a_release_with_data_gives_up_data() {
        JsonNode less = with("redis.containerMemory=", MEMORY + "," + DATA, "redis.containerMemory=3Gi" + WITH_VOLUMES);

        assertThat(costs(less)).contains("maxmemory falls", "may lose data", "used_memory");
        assertThat(less.get("givesUpFailoverOrData").asBoolean()).isTrue();
    }

    @Test
    void no_limit_is_proposed_below_twice_a_written_maxmemory() {
        String set = "redis.containerMemory=3Gi,redis.config.maxmemory=";

        assertThat(costs(with("redis.containerMemory=1280Mi", MEMORY, set + "512mb")))
                .doesNotContain("maxmemory falls");
        for (String objects : List.of(MEMORY, LIMIT_RANGE.formatted("1Gi"))) {
            assertThat(advice(objects, set + "1200mb"))
                    .map(AdviceCostsTest::change)
                    .noneMatch(change ->
                            change.contains("containerMemory") || change.contains("redis.resources.limits.memory"));
        }
    }

    @Test
    void a_limit_beside_the_short_key_names_the_maxmemory_that_follows_it() {
        JsonNode limit =
                with("redis.resources.limits.memory=1Gi", LIMIT_RANGE.formatted("1Gi"), "redis.containerMemory=3Gi");

        assertThat(costs(limit)).contains("maxmemory falls from 1536Mi to 512Mi");
        assertThat(CommandRun.of(
                                "",
                                "render",
                                "--set",
                                "redis.containerMemory=3Gi",
                                "--set",
                                change(limit).substring("--set ".length()).replace(" --set ", ","))
                        .output())
                .contains("maxmemory 512mb");
    }

    @Test
    void a_change_that_only_the_test_pod_needs_says_so() {
        assertThat(advice(QUOTA.formatted("pods: 6"), "replicas=3"))
                .isNotEmpty()
                .allMatch(each -> costs(each).startsWith("only 'helm test' needs this change; "));
        assertThat(advice(QUOTA.formatted("pods: 5"), "replicas=3"))
                .isNotEmpty()
                .noneMatch(each -> costs(each).contains("helm test"));
    }

    @Test
    void stopping_the_only_proxy_first_takes_the_address_away() {
        String set = "redis.containerMemory=2Gi,haproxy.replicas=1";

        assertThat(costs(with("maxSurge=0", MEMORY, set))).contains(GAP);
        assertThat(costs(with("kubectl patch", MEMORY, set))).doesNotContain(GAP);
    }

    @Test
    void one_proxy_without_room_for_its_successor_takes_the_address_away() {
        assertThat(costs(with("haproxy.replicas=1", QUOTA.formatted("pods: 4"), "replicas=3")))
                .contains("no room", GAP);
    }

    private JsonNode with(String setting, String objects, String set) {
        List<JsonNode> all = advice(objects, set);
        return all.stream()
                .filter(each -> change(each).contains(setting))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no change has " + setting + ": " + all));
    }

    private List<JsonNode> advice(String objects, String set) {
        CommandRun run = GivenCluster.of(tree("{objects: [" + objects + "], set: '" + set + "'}"), folder)
                .run("capacity", "json");
        assertThat(run.exitCode()).as(run.errors()).isLessThan(2);
        return StreamSupport.stream(json(run.output()).get("advice").spliterator(), false)
                .toList();
    }

    private static String change(JsonNode advice) {
        return advice.get("change").asString();
    }

    private static String costs(JsonNode advice) {
        return advice.get("costs").asString();
    }
}
