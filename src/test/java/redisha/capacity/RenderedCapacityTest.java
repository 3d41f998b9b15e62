package redisha.capacity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.capacity.schedule.Admission;
import redisha.capacity.schedule.Cluster;
import redisha.capacity.schedule.Notation;
import redisha.capacity.schedule.ReleasePods;
import redisha.capacity.schedule.ReleasePodsReader;
import redisha.command.Main;
import redisha.manifest.LoadedManifests;
import redisha.manifest.ManifestReader;

/** What is asked most, of what redisha renders. */
@Tag("slow")
class RenderedCapacityTest {

    /** Columns: nodes, arguments of render, install, roll-out, survival. */
    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a; b | | DOES_NOT_FIT | DOES_NOT_FIT | DOES_NOT_FIT
                    a; b; c | | FITS | FITS | FITS
                    a; b | --set hardAntiAffinity=false,haproxy.hardAntiAffinity=false | FITS | FITS | DOES_NOT_FIT
                    a; b; c taint(k:NoSchedule) | | DOES_NOT_FIT | DOES_NOT_FIT | DOES_NOT_FIT
                    a; b; c | --profile redis-ha --set haproxy.enabled=true | FITS | DOES_NOT_FIT | FITS
                    a; b; c; d | --profile redis-ha --set haproxy.enabled=true | FITS | FITS | FITS
                    a; b; c | --set haproxy.enabled=true | FITS | FITS | FITS
                    a zone=1; b zone=1; c zone=2 | | FITS | FITS | DOES_NOT_FIT
                    a zone=1; b zone=2; c zone=3 | | FITS | FITS | FITS
                    a zone=1; b zone=2; c zone=3; d zone=1 | | FITS | FITS | DOES_NOT_FIT
                    a zone=1; b zone=2; c zone=3; d zone=1 | --set topologySpreadConstraints.enabled=true | FITS | FITS | FITS
                    a; b; c | --set haproxy.kind=DaemonSet | FITS | FITS | FITS
                    a; b; c; d; e taint(k:NoSchedule) | --set haproxy.kind=DaemonSet | FITS | FITS | FITS
                    a; b; c; d cpu=10m | --set haproxy.kind=DaemonSet | DOES_NOT_FIT | DOES_NOT_FIT | FITS
                    a; b; c | --set haproxy.kind=DaemonSet,haproxy.nodeSelector.a=b | DOES_NOT_FIT | DOES_NOT_FIT | DOES_NOT_FIT
                    """)
    void the_three_questions_have_their_answers(
            String nodes, String arguments, Fit install, Fit rollout, Fit survival) {
        Capacity capacity = capacity(nodes, arguments);

        assertThat(capacity.install().verdict()).isEqualTo(install);
        assertThat(capacity.rollout().verdict()).isEqualTo(rollout);
        assertThat(capacity.survival().verdict()).isEqualTo(survival);
    }

    @ParameterizedTest(name = "{0} nodes")
    @CsvSource({"a; b, redis-ha-server-2", "a, redis-ha-server-1"})
    void the_pod_that_stays_pending_is_named(String nodes, String pending) {
        Install install = capacity(nodes, "").install();

        assertThat(install.placements().stream()
                        .filter(placement -> !placement.isPlaced())
                        .map(placement -> InstallTest.name(placement.pod()) + ": " + placement.sentence()))
                .contains(pending + ": 0/" + nodes.split(";").length + " nodes are available: "
                        + nodes.split(";").length + " node(s) didn't match pod anti-affinity rules.");
    }

    @Test
    void a_daemon_set_has_a_pod_on_each_allowed_node_and_keeps_those_that_run() {
        Capacity capacity = capacity(
                "a; b; c; d taint(k:NoSchedule); e taint(node.kubernetes.io/unschedulable:NoSchedule);"
                        + " pod redis-ha-haproxy-x7@c owner(DaemonSet/redis-ha-haproxy)",
                "--set haproxy.kind=DaemonSet");

        assertThat(capacity.picture().toString().replace("redis-ha-", ""))
                .isEqualTo("{a=[haproxy-0, server-0], b=[haproxy-1, server-1], c=[haproxy-x7, server-2], d=[],"
                        + " e=[haproxy-3]}");
        assertThat(capacity.rollout().verdict()).isEqualTo(Fit.FITS);
        assertThat(capacity.drained("e").moved()).isEmpty();
        assertThat(capacity.survival().losses())
                .flatMap(NodeLoss::moved)
                .isNotEmpty()
                .noneMatch(placement -> placement.pod().contains("haproxy"));
    }

    /** Columns: nodes, arguments of render, the zones that are named. */
    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a zone=1; b zone=2; c zone=3; d zone=1 taint(k:NoSchedule) | --profile home-lab --set haproxy.replicas=3 | 1
                    a zone=1; b zone=2; c zone=3; d zone=2 taint(k:NoSchedule) | --set haproxy.kind=DaemonSet | 2
                    a zone=1; b zone=2; c zone=3; d zone=1 taint(k:NoSchedule) | --set haproxy.replicas=3 | ''
                    a zone=1; b zone=2; c zone=3; d zone=1 | --set haproxy.kind=DaemonSet | ''
                    a zone=1; b zone=1; c zone=2; d zone=1 taint(k:NoSchedule) | --set haproxy.kind=DaemonSet | ''
                    a zone=1; b zone=2; c; d zone=1 taint(k:NoSchedule) | --set haproxy.kind=DaemonSet | ''
                    a zone=1; b zone=2; c zone=3; d zone=1 taint(node-role.kubernetes.io/control-plane:NoSchedule) | --set haproxy.kind=DaemonSet | ''
                    a; b; c; d | --profile home-lab | ''
                    """)
    void a_zone_whose_clients_depend_on_one_proxy_is_named(String nodes, String arguments, String zones) {
        List<String> notes =
                capacity(nodes, arguments + " --kube-version 1.36").survival().notes();

        assertThat(String.join(
                        " ",
                        notes.stream()
                                .filter(note -> note.contains("depends on the proxy"))
                                .map(note -> note.split(" ")[1])
                                .toList()))
                .isEqualTo(zones);
    }

    private static Capacity capacity(String nodes, String arguments) {
        List<String> all = new ArrayList<>(List.of("render"));
        if (arguments != null && !arguments.isEmpty()) {
            all.addAll(Arrays.asList(arguments.split(" ")));
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = Main.run(
                new ByteArrayInputStream(new byte[0]),
                new PrintStream(out, false, UTF_8),
                new PrintStream(err, false, UTF_8),
                all.toArray(String[]::new));
        assertThat(exitCode).as(err.toString(UTF_8)).isZero();
        LoadedManifests loaded = ManifestReader.read("rendered", out.toByteArray());
        ReleasePods release = ReleasePodsReader.read(loaded.manifests(), "default", 37, new Admission());
        // Nothing but nodes and pods is known.
        Cluster given = Notation.cluster(nodes);
        return new Capacity(Cluster.of(given.nodes()).withPods(given.pods()), release);
    }
}
