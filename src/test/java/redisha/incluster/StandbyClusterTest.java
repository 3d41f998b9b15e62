package redisha.incluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.compatibility.ReleasedVersion;
import redisha.support.Namespace;

/** A source and its standby in two namespaces, with clients that write at both addresses. */
@Tag("cluster")
class StandbyClusterTest {
    private static final String PROXY = "redis-ha-haproxy";

    private final Side east = new Side("source");
    private final Side west = new Side("standby");
    private final List<Side> sides = List.of(east, west);

    private Side source = east;
    private int marks;

    @AfterEach
    void delete() {
        sides.forEach(side -> side.namespace.close());
    }

    @Test
    void a_switch_there_and_back_loses_and_refuses_no_write() throws IOException {
        install();

        switchSides();
        switchSides();

        for (Side side : sides) {
            assertThat(side.inClient("cat /tmp/proxy-* | grep -c NOREPLICAS || :"))
                    .isEqualTo("0");
            for (int i = 0; i < 3; i++) {
                String pod = "redis-ha-server-" + i;
                Namespace.await(pod + " has nothing set aside", () -> side.namespace
                        .shell(pod, "redis", "ls /data/set-aside 2>/dev/null || :", List.of())
                        .strip());
            }
        }
    }

    @ParameterizedTest(name = "the {0} first")
    @ValueSource(strings = {"source", "standby"})
    void a_released_pair_is_updated_switches_with_mixed_versions_and_rolls_back(String role) throws IOException {
        Side first = role.equals("source") ? east : west;
        sides.forEach(side -> side.isOld = true);
        install();

        changeVersion(first);
        switchSides();
        switchSides();
        changeVersion(first.other());
        switchSides();
        changeVersion(first);
        changeVersion(first.other());
        switchSides();
    }

    private void install() throws IOException {
        west.namespace.apply(west.manifests());
        for (Side side : sides) {
            side.namespace.install(side.manifests());
        }
        awaitCopy();
        sides.forEach(side -> side.clients = new CountingClients(side.namespace, "redis-ha", ""));
    }

    private void switchSides() throws IOException {
        source = source.other();
        source.takeOver++;
        source.apply("-l redis-ha=replica");
        Namespace.await("the standby has taken over", () -> source.masters() == 1 ? "" : "it has no master");
        check("a switch to " + source);
    }

    private void changeVersion(Side side) throws IOException {
        String members = "get pod -l redis-ha=replica -o jsonpath={.items[*].metadata.uid}";
        String[] before = side.namespace.kubectl(members).split(" ");
        side.isOld = !side.isOld;
        side.apply("redis-ha-server-0 redis-ha-server-1");
        side.namespace.awaitReady();

        assertThat(side.namespace.kubectl(members).split(" ")).hasSize(3).doesNotContain(before);
        check("the rollout of " + side);
    }

    private void awaitCopy() {
        String mark = "" + ++marks;
        Namespace.await("the standby copies the source", () -> {
            source.namespace.redis(PROXY, "set mark " + mark);
            List<String> seen = source.other().askMembers("get mark");
            return seen.equals(List.of(mark, mark, mark)) ? "" : "its members have " + seen;
        });
        sides.forEach(side -> side.namespace.awaitReady());
        assertThat(source.masters()).isOne();
        assertThat(source.other().masters()).isZero();
    }

    /** The clients of both sides raise the same counter. */
    private void check(String step) {
        awaitCopy();
        List<Long> numbers = new ArrayList<>();
        for (Side side : sides) {
            side.clients.check(step + ", seen from " + side);
            numbers.addAll(side.clients.numbers());
        }
        assertThat(numbers.size() - Set.copyOf(numbers).size())
                .as("numbers given to both sides, after: " + step)
                .isZero();
    }

    private final class Side {
        private final Namespace namespace = Namespace.create();
        private final String startAs;

        private CountingClients clients;
        private boolean isOld;
        private int takeOver;

        Side(String startAs) {
            this.startAs = startAs;
        }

        Side other() {
            return this == east ? west : east;
        }

        String manifests() throws IOException {
            String host = PROXY + "." + other().namespace + ".svc.cluster.local";
            if (isOld) {
                return ReleasedVersion.newest()
                        .rendering("standby")
                        .replaceAll("\\bshop\\b", namespace.toString())
                        .replace("cache.east.example.com", host)
                        .replace("START_AS=standby", "START_AS=" + startAs)
                        .replace("TAKE_OVER=0", "TAKE_OVER=" + takeOver)
                        .replaceFirst("(?s)(\nkind: Deployment\n.*?\n  replicas:) 3", "$1 1");
            }
            ReleasedVersion.Answer rendered = ReleasedVersion.run(
                    "render -n %s --set auth=false,haproxy.replicas=1,standby.enabled=true,standby.host=%s,standby.startAs=%s,standby.takeOver=%d"
                            .formatted(namespace, host, startAs, takeOver));
            assertThat(rendered.exitCode()).as(rendered.err()).isZero();
            return rendered.out();
        }

        /** A change of a pod makes the kubelet update its ConfigMaps now. */
        void apply(String pods) throws IOException {
            namespace.apply(manifests());
            namespace.kubectl("annotate pod " + pods + " --overwrite seen=" + marks);
        }

        long masters() {
            return askMembers("role").stream().filter("master"::equals).count();
        }

        List<String> askMembers(String command) {
            return inClient("for i in 0 1 2; do timeout 5 redis-cli -h redis-ha-announce-$i " + command
                            + " 2>&1 || :; done")
                    .lines()
                    .toList();
        }

        String inClient(String script) {
            return namespace.shell("client", "client", script, List.of()).strip();
        }

        @Override
        public String toString() {
            return (this == east ? "east" : "west") + (isOld ? " with the released version" : "");
        }
    }
}
