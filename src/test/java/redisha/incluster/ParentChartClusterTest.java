package redisha.incluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.support.Namespace;

/** A release begins with the profile single and a generated password, as in examples/parent-chart, and gets a failover later. */
@Tag("cluster")
class ParentChartClusterTest {
    private static final String THREE = " --set redis.profile=recommended";

    private final Namespace namespace = Namespace.create();

    @TempDir
    private Path folder;

    private String helm;
    private String passwords;
    private int linesSeen;
    private long lastNumber;

    @AfterEach
    void delete() {
        namespace.close();
    }

    @Test
    void a_new_proxy_fails_no_connection_and_growing_to_three_members_loses_no_write() throws IOException {
        install(ClusterTest.helms().get(0));
        replaceProxy();

        upgrade("three members", THREE);

        assertThat(namespace.kubectl("get statefulset shop-redis-server -o jsonpath={.status.readyReplicas}"))
                .isEqualTo("3");
    }

    @ParameterizedTest
    @MethodSource("redisha.incluster.ClusterTest#helms")
    void passwords_and_writes_survive_three_members_the_way_back_and_a_new_install(String program) throws IOException {
        install(program);
        assertThat(upgrade("the same values", "")).isEmpty();
        replaceProxy();
        upgrade("three members", THREE);
        namespace.deletePods(master("shop-redis"));
        check("the master is deleted");
        if (master("shop-redis").endsWith("-0")) {
            namespace.deletePods("shop-redis-server-0");
            check("member 0 is deleted");
        }
        upgrade("one member", "");

        Namespace.run("", helm + " uninstall shop -n " + namespace);
        namespace.kubectl("wait --for=delete pod -l release=shop --timeout=5m");
        linesSeen = 0;
        helm("install", "");
        check("a new install");
    }

    /** The Services of the other members stay here, as with a sync that does not prune. */
    @Test
    void with_helm_template_no_write_is_lost_on_the_way_down_or_on_the_way_up_to_old_volumes() {
        namespace.secret("own", Map.of("auth", "secret"));
        String template =
                ClusterTest.helms().get(0) + " template redis-ha charts/redis-ha --kube-version 1.36 --skip-tests -n "
                        + namespace + " --set auth=true,existingSecret=own,sentinel.auth=false,profile=";
        namespace.install(Namespace.run("", template + "single"));
        CountingClients clients = new CountingClients(namespace, "redis-ha", "--no-auth-warning -a secret");

        for (String profile : List.of("recommended", "single", "recommended")) {
            if (profile.equals("single") && master("redis-ha").endsWith("-0")) {
                namespace.deletePods("redis-ha-server-0");
                namespace.awaitReady();
            }
            namespace.apply(Namespace.run("", template + profile));
            awaitRollout();
            clients.check(profile);
        }
        assertThat(namespace.kubectl("logs -l app=redis-ha -c split-brain-fix --tail=-1"))
                .doesNotContain("set-aside");
    }

    private void install(String program) throws IOException {
        helm = program;
        for (String chart : List.of("examples/parent-chart", "charts/redis-ha")) {
            Files.createDirectories(folder.resolve(chart).getParent());
            Namespace.run("", "cp -R " + chart + " " + folder.resolve(chart));
        }
        Namespace.run("", helm + " dependency update --skip-refresh " + folder.resolve("examples/parent-chart"));
        helm("install", "");
        passwords = passwords();
        check("the install");
    }

    private void replaceProxy() {
        String proxies = "get pod -l component=haproxy -o name";
        String before = namespace.kubectl(proxies).strip();
        helm("upgrade", " --set redis.haproxy.podAnnotations.changed=once");
        namespace.kubectl("wait --for=delete --timeout=5m " + before);

        assertThat(check("a new proxy")).isEmpty();
    }

    private List<String> upgrade(String step, String options) {
        helm("upgrade --reset-values", options);
        return check(step);
    }

    private void helm(String verb, String options) {
        Namespace.run(
                "",
                helm + " " + verb + " shop " + folder.resolve("examples/parent-chart") + " -n " + namespace + options);
    }

    private String passwords() {
        return namespace.kubectl("get secret shop-redis -o jsonpath={.data}");
    }

    private String master(String name) {
        return IntStream.range(0, 3)
                .mapToObj(index -> name + "-server-" + index)
                .filter(pod -> namespace
                        .shell(
                                pod,
                                "redis",
                                "REDISCLI_AUTH=$(cat /run/redisha/passwords/redis) redis-cli role",
                                List.of())
                        .startsWith("master"))
                .findFirst()
                .orElseThrow();
    }

    private void awaitRollout() {
        namespace.awaitReady();
        Namespace.await(
                "old members have ended",
                () -> namespace.kubectl(
                        "get pod -l app.kubernetes.io/component=redis -o jsonpath={.items[*].metadata.deletionTimestamp}"));
    }

    /** The application prints each number that Redis has acknowledged, so a lost write repeats one. Returns its errors. */
    private List<String> check(String step) {
        awaitRollout();
        int ready = log().size();
        Namespace.await("the application writes", () -> {
            List<String> log = log();
            return log.size() > ready && log.get(log.size() - 1).matches("\\S+ \\d+") ? "" : "it does not";
        });
        List<String> log = log();
        List<String> errors = new ArrayList<>();
        Duration pause = Duration.ZERO;
        Instant before =
                linesSeen == 0 ? null : Instant.parse(log.get(linesSeen - 1).split(" ")[0]);
        for (String line : log.subList(linesSeen, log.size())) {
            String[] words = line.split(" ", 2);
            if (!words[1].matches("\\d+")) {
                errors.add(line);
                continue;
            }
            assertThat(Long.parseLong(words[1])).as(step + ": " + line).isGreaterThan(lastNumber);
            lastNumber = Long.parseLong(words[1]);
            Instant now = Instant.parse(words[0]);
            if (before != null && Duration.between(before, now).compareTo(pause) > 0) {
                pause = Duration.between(before, now);
            }
            before = now;
        }
        linesSeen = log.size();
        System.out.println(helm + ", " + step + ": at " + lastNumber + ", longest pause " + pause.toMillis() + " ms");
        assertThat(passwords().equals(passwords))
                .as("the same passwords after: " + step)
                .isTrue();
        return errors;
    }

    private List<String> log() {
        return namespace
                .kubectl("logs --timestamps deployment/shop-application")
                .lines()
                .toList();
    }
}
