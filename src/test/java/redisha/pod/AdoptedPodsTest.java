package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.render.ConfigFiles;
import redisha.support.Await;

/** Pods of DandyDeveloper's chart that wait for their turn. They see the new ConfigMaps of the old names, and none of those with scripts. */
@Tag("servers")
class AdoptedPodsTest {
    @TempDir
    Path folder;

    private final TestValues values = new TestValues().withSlowSentinels();

    @Test
    void a_member_starts_as_replica_restarts_and_hands_over() throws IOException {
        values.with("sentinel: {config: {failover-timeout: 10000}}");
        try (Members members = new Members(folder, values, Shell.BUSYBOX, "a \"secret\"", "other")) {
            members.startLevel();
            members.set(0, "value", 1, 2);
            members.crash(2);
            seeUpdate(members, 2);

            members.start(2);
            awaitProbe(members, 2);
            members.kill("redis", 2);
            assertThat(members.run(2, "health/redis_readiness.sh").code()).isEqualTo(1);
            members.redis(2);
            awaitProbe(members, 2);
            assertThat(members.run(2, "health/sentinel_liveness.sh").code()).isZero();

            members.askRedis(1, "CONFIG", "SET", "replica-priority", "200");
            members.stop(0);
            members.awaitMasterOtherThan(0);
            assertThat(members.masterIndex()).isEqualTo(2);
            members.awaitReady(1);
            Await.seen("slave of " + members.address(2), () -> members.role(1));
            Await.containing("state=online", () -> members.askRedis(2, "INFO", "replication"));
            Await.until("the first failover has ended", () -> !members.askSentinel(1, "SENTINEL", "MASTER", "mymaster")
                    .contains("failover_in_progress"));
            members.askRedis(2, "SET", "key", "later");

            assertThat(members.run(2, "readonly-config/trigger-failover-if-master.sh")
                            .output())
                    .contains("handed over to " + members.address(1));
            assertThat(members.askRedis(1, "GET", "key")).isEqualTo("later");
            assertThat(members.run(2, "health/sentinel_prestop.sh").code()).isZero();
        }
    }

    @Test
    void a_proxy_that_is_made_again_routes_without_lua() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startAll();
            seeUpdate(members, 0);

            Proxy proxy = members.proxy();

            Await.seen("OK", () -> proxy.ask("SET", "key", "value"));
            assertThat(members.askRedis(0, "GET", "key")).isEqualTo("value");
        }
    }

    @Test
    void a_new_pod_whose_scripts_have_not_arrived_names_their_configmap() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            ConfigFiles files = ConfigFiles.of(members.release());
            files.scripts().clear();
            members.mount(0, files.mounted(), files.health());

            Members.Outcome init = members.run(0, "readonly-config/init.sh");

            assertThat(init.code()).isEqualTo(1);
            assertThat(init.output()).contains("The ConfigMap cache-scripts-member is missing");
        }
    }

    /** The further file stands for the command of such a pod, which starts Redis directly. */
    static void seeUpdate(Members members, int index) throws IOException {
        ConfigFiles files = ConfigFiles.of(members.release());
        Map<String, String> main = new LinkedHashMap<>(files.main());
        main.put("redis_start.sh", "exec redis-server /data/conf/redis.conf\n");
        members.mount(index, main, files.health());
    }

    static void awaitProbe(Members members, int index) {
        Await.seen(
                "0", () -> "" + members.run(index, "health/redis_readiness.sh").code());
    }
}
