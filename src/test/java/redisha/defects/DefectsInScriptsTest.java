package redisha.defects;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redisha.scripts.SimulatedPod;
import redisha.support.RenderResult;
import redisha.support.Sandbox.Outcome;
import redisha.support.Sandbox.Shell;

/** The chart's defects in its scripts, by the ids of src/test/defects.md; where it matters the scripts run. */
@Tag("servers")
@Tag("gate")
class DefectsInScriptsTest {
    private static final String REDIS = "StatefulSet/redis-ha-server";

    /** A password with everything that some program could take for its own. */
    private static final String NASTY = "# a \"b\" \\c #'$&/`d` \\n";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void b08_so_is_it_in_a_configuration_of_the_users_own(Shell shell) throws Exception {
        RenderResult rendered = RenderResult.of(
                "replicas: 12", "haproxy: {enabled: true, customConfig: \"REPLACE_ANNOUNCE1 REPLACE_ANNOUNCE11\"}");
        SimulatedPod pod = new SimulatedPod(folder, shell, rendered, 0);

        assertThat(pod.run("/readonly/haproxy_init.sh").exitCode()).isZero();

        assertThat(pod.file("/data/haproxy.cfg")).isEqualToIgnoringNewLines("10.96.0.2 10.96.0.12");
    }

    @Test
    void b13_each_kind_of_server_decides_itself_whether_clients_show_a_certificate() throws Exception {
        RenderResult rendered = RenderResult.of(
                "redis: {port: 0, tlsPort: 6385}",
                "sentinel: {port: 0, tlsPort: 26385, authClients: \"no\"}",
                "tls: {secretName: s}");

        assertThat(callsOfProbes(rendered))
                .anyMatch(line -> line.contains("redis-cli --tls --cacert /tls-certs/ca.crt"
                        + " --cert /tls-certs/redis.crt --key /tls-certs/redis.key -p 6385 "))
                .anyMatch(line -> line.contains("redis-cli --tls --cacert /tls-certs/ca.crt -p 26385 "));
    }

    @Test
    void b14_the_probes_of_redis_speak_tls_though_sentinel_does_not() throws Exception {
        RenderResult rendered = RenderResult.of(
                "redis: {port: 0, tlsPort: 6385}", "sentinel: {tlsPort: 26385}", "tls: {secretName: s}");

        assertThat(callsOfProbes(rendered))
                .anyMatch(line -> line.contains("redis-cli --tls ") && line.contains(" -p 6385 "))
                .anyMatch(line -> line.contains("redis-cli -p 26379 "));
    }

    @ParameterizedTest
    @EnumSource
    void b38_restore_from_redis_fills_the_first_member_whatever_it_is_called(Shell shell) throws Exception {
        RenderResult rendered = RenderResult.of(
                "restore: {redis: {source: \"redis://app:pw@10.0.0.5:6380/1\"}}", "fullnameOverride: cache");
        String script = rendered.at(
                        "StatefulSet/cache-server", "spec.template.spec.initContainers[restore-redis].args[1]")
                .toString()
                .replace("$$", "$");
        SimulatedPod first = new SimulatedPod(folder.resolve("first"), shell, rendered, 0)
                .servers("*--rdb*) for file; do :; done; echo REDIS >\"$file\" ;;\n");
        SimulatedPod second = new SimulatedPod(folder.resolve("second"), shell, rendered, 1).servers("");

        assertThat(first.runText(script).exitCode()).isZero();
        assertThat(first.file("/data/dump.rdb")).isEqualTo("REDIS\n");
        assertThat(first.asked()).containsExactly("10.0.0.5 -p 6380 --user app --rdb ./data/dump.rdb_");
        assertThat(first.file("/passwords")).isEqualTo("10.0.0.5 pw\n");
        assertThat(second.runText(script).exitCode()).isZero();
        assertThat(second.asked()).isEmpty();
        assertThat(rendered.errors())
                .isEqualTo(
                        "<stdin>:1:27: warning: restore.redis.source: holds a password, which everybody who may read pods"
                                + " will see. Leave it out, set restore.existingSecret, and put it into that Secret as"
                                + " REDIS_PASSWORD. [restore-password]\n"
                                + "<stdin>:1:27: warning: restore.redis.source: names a database, but all databases are copied. Leave the number out. [restore-database]\n");
    }

    @ParameterizedTest
    @EnumSource
    void b38_a_failed_restore_is_a_failure_and_its_password_may_come_from_a_secret(Shell shell) throws Exception {
        RenderResult rendered = RenderResult.of(
                "existingSecret: vault", "restore: {existingSecret: true, redis: {source: \"redis://app@10.0.0.5\"}}");
        SimulatedPod pod = new SimulatedPod(folder, shell, rendered, 0)
                .servers("*) exit 1 ;;\n")
                .program("redis-server", "cat >/dev/null; exit 1\n")
                .set("REDIS_PASSWORD", NASTY);

        Outcome outcome = pod.runText(restoreScript(rendered, "redis"));

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.err())
                .isEqualTo("restore: fetching 10.0.0.5 failed or took longer than 600 s."
                        + " With network policies, networkPolicy.egressRules must allow it\n");
        assertThat(pod.file("/passwords")).isEqualTo("10.0.0.5 " + NASTY + "\n");
        assertThat(rendered.at(REDIS, "spec.template.spec.initContainers[restore-redis].envFrom[0].secretRef.name"))
                .isEqualTo("vault");
        assertThat(rendered.errors()).isEmpty();
    }

    @Test
    void b38_a_password_in_a_uri_is_read_as_one() {
        assertThat(restoreScript(RenderResult.of("restore: {redis: {source: \"redis://:a%40b+%25@h\"}}"), "redis"))
                .contains("SOURCE_PASSWORD=a@b+%\n");
        assertThat(RenderResult.of("restore: {redis: {source: \"redis://:100%@h\"}}")
                        .refusal())
                .isEqualTo("<stdin>:1:27: restore.redis.source: holds a % that no two hexadecimal digits follow."
                        + " Write %25 for a % in the password.\n");
    }

    @ParameterizedTest
    @EnumSource
    void b39_the_time_limit_of_a_restore_is_understood(Shell shell) throws Exception {
        RenderResult rendered = RenderResult.of("restore: {timeout: 60, s3: {source: \"s3://b/d.rdb\"}}");
        SimulatedPod pod = new SimulatedPod(folder, shell, rendered, 0)
                .program("s3cmd", "echo \"$*\" >>\"$SANDBOX/log\"; for file; do :; done; echo REDIS >\"$file\"\n");

        Outcome outcome = pod.runText(restoreScript(rendered, "s3"));

        assertThat(outcome.err()).isEmpty();
        assertThat(outcome.exitCode()).isZero();
        assertThat(pod.file("/data/dump.rdb")).isEqualTo("REDIS\n");
        assertThat(pod.asked()).containsExactly("--no-progress --force get s3://b/d.rdb ./data/dump.rdb_");
    }

    @ParameterizedTest
    @EnumSource
    void b39_the_key_of_the_host_is_checked_where_it_is_known(Shell shell) throws Exception {
        String fetch =
                """
                for word; do case $word in UserKnownHostsFile=*) hosts=${word#*=} ;; esac; done
                echo "$* / $(cat "$hosts")" >>"$SANDBOX/log"
                for file; do :; done
                echo REDIS >"$file"
                """;
        RenderResult unknown = RenderResult.of("restore: {ssh: {source: \"u@h:/d\", key: k}}");
        RenderResult known =
                RenderResult.of("restore: {ssh: {source: \"u@h:/d\", key: k, knownHosts: h ssh-ed25519 AAAA}}");
        SimulatedPod trusting = new SimulatedPod(folder.resolve("a"), shell, unknown, 0)
                .program("scp", fetch)
                .set("SSH_KEY", "k");
        SimulatedPod careful = new SimulatedPod(folder.resolve("b"), shell, known, 0)
                .program("scp", fetch)
                .set("SSH_KEY", "k");

        assertThat(trusting.runText(restoreScript(unknown, "ssh")).out()).contains("the host key is not checked");
        assertThat(careful.runText(restoreScript(known, "ssh")).exitCode()).isZero();

        assertThat(trusting.asked())
                .singleElement()
                .asString()
                .contains("StrictHostKeyChecking=accept-new")
                .endsWith(" / ");
        assertThat(careful.asked())
                .singleElement()
                .asString()
                .contains("StrictHostKeyChecking=yes")
                .endsWith(" / h ssh-ed25519 AAAA");
    }

    @Test
    void b39_the_images_of_a_restore_can_be_pinned() {
        RenderResult rendered = RenderResult.of(
                "restore:",
                "  s3: {source: \"s3://b/d.rdb\", image: {repository: mirror/s3cmd, tag: \"2.4\"}}",
                "  ssh: {source: \"u@h:/d\", image: {repository: mirror/openssh, tag: \"9\"}}");

        assertThat(rendered.at(REDIS, "spec.template.spec.initContainers[restore-s3].image"))
                .isEqualTo("mirror/s3cmd:2.4");
        assertThat(rendered.at(REDIS, "spec.template.spec.initContainers[restore-ssh].image"))
                .isEqualTo("mirror/openssh:9");
    }

    @ParameterizedTest
    @EnumSource
    void u04_passwords_are_no_arguments_and_their_files_are_for_redis_alone(Shell shell) throws Exception {
        RenderResult rendered = RenderResult.with("--profile", "recommended")
                .of("auth: true", "existingSecret: s", "sentinel: {auth: true, existingSecret: s}");
        SimulatedPod pod = new SimulatedPod(folder, shell, rendered, 0)
                .servers("")
                .set("AUTH", "first-secret")
                .set("SENTINELAUTH", "second-secret");

        Outcome outcome = pod.run("/readonly-config/init.sh");

        assertThat(outcome.exitCode()).as(outcome.err()).isZero();

        assertThat(pod.file("/arguments")).isNotEmpty().doesNotContain("secret");
        assertThat(pod.file("/passwords")).contains("10.96.0.2 first-secret", "10.96.0.3 second-secret");
        assertThat(pod.file("/data/conf/sentinel.conf")).contains("first-secret", "second-secret");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(pod.path("/data/conf/sentinel.conf"))))
                .isEqualTo("rw-------");
        assertThat(rendered.at(REDIS, "spec.template.spec.volumes[conf].emptyDir.medium"))
                .isEqualTo("Memory");
        assertThat(rendered.at(REDIS, "spec.template.spec.containers[redis].volumeMounts[conf].mountPath"))
                .isEqualTo("/data/conf");
    }

    @Test
    void u08_members_are_found_before_they_are_ready() {
        RenderResult rendered = RenderResult.of();

        assertThat(List.of(0, 1, 2))
                .allMatch(i -> rendered.at("Service/redis-ha-announce-" + i, "spec.publishNotReadyAddresses")
                        .equals(true));
    }

    private List<String> callsOfProbes(RenderResult rendered) throws Exception {
        SimulatedPod pod = new SimulatedPod(folder, Shell.values()[0], rendered, 0).servers("");
        pod.runText("mkdir /data/conf; : >/data/conf/redis.conf");
        pod.run("/health/redis_liveness.sh");
        pod.run("/health/sentinel_liveness.sh");
        return pod.file("/arguments")
                .lines()
                .map(line -> "redis-cli " + line.replace("./", "/"))
                .toList();
    }

    private static String restoreScript(RenderResult rendered, String kind) {
        return (String) rendered.at(REDIS, "spec.template.spec.initContainers[restore-" + kind + "].args[1]");
    }
}
