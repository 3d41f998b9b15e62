package redisha.scripts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.ManifestReader;
import redisha.manifest.PodSpec;
import redisha.manifest.SecretKey;
import redisha.support.CommandRun;
import redisha.support.RenderResult;
import redisha.support.Sandbox;

/** With passwordsAsFiles, each container gets as files what it would get in variables. {@code starts.txt} runs such a release. */
class PasswordsAsFilesTest {
    private static final String EVERYTHING =
            """
            auth: true
            existingSecret: logins
            sentinel: {auth: true, existingSecret: %s, authKey: watch}
            haproxy: {enabled: true}
            exporter: {enabled: true}
            backup: {enabled: true, s3: {destination: "s3://b", existingSecret: bucket}}
            restore:
              existingSecret: true
              s3: {source: "s3://b/d.rdb", existingSecret: old-bucket}
              ssh: {source: "me@host:/d.rdb", knownHosts: host ssh-ed25519 AAAA}
              redis: {source: "redis://old"}
            passwordsAsFiles: %s
            """;

    @TempDir
    Path folder;

    @Test
    void no_pod_has_a_secret_in_a_variable_and_each_container_has_the_same_logins() {
        String files = render("second", true);
        List<String> inVariables = logins(render("second", false));

        assertThat(files).contains("kind: CronJob", "-service-test").doesNotContain("secretKeyRef", "secretRef");
        assertThat(inVariables)
                .contains(
                        "dump: AUTH from logins/auth",
                        "haproxy: SENTINELAUTH from second/watch",
                        "store: all of bucket",
                        "restore-s3: all of old-bucket",
                        "restore-ssh: all of logins");
        assertThat(logins(files)).containsAll(inVariables).noneMatch(login -> login.endsWith("from nowhere"));
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, false", "true, true"})
    void validate_follows_the_passwords_from_one_form_to_the_other(boolean before, boolean after) throws IOException {
        Path installed = Files.writeString(folder.resolve("installed.yaml"), render("second", before));

        CommandRun same = CommandRun.of(render("second", after), "validate", "-", "--from", installed);
        CommandRun moved = CommandRun.of(render("other", after), "validate", "-", "--from", installed);

        assertThat(same.exitCode()).as(same.output()).isZero();
        assertThat(same.output()).doesNotContain("password");
        assertThat(moved.output())
                .contains("the password of sentinel comes from another Secret")
                .doesNotContain("the password of redis");
    }

    @Tag("servers")
    @Tag("gate")
    @ParameterizedTest
    @CsvSource({
        "AUTH_FILE,         secret, Redis had a password",
        "SENTINELAUTH_FILE, secret, Sentinel had a password",
        "AUTH_FILE,         '',     is empty or has a line break"
    })
    void a_pod_with_a_password_file_does_not_start_with_values_that_lack_it(
            String variable, String password, String message) throws Exception {
        SimulatedPod pod = new SimulatedPod(folder, Sandbox.Shell.BUSYBOX, RenderResult.of("{}"), 0)
                .set(
                        variable,
                        Files.writeString(folder.resolve("password"), password).toString());

        Sandbox.Outcome outcome = pod.servers("").run("/readonly-config/init.sh");

        assertThat(outcome.exitCode()).isOne();
        assertThat(outcome.err()).contains(message);
    }

    private static String render(String sentinelSecret, boolean asFiles) {
        RenderResult rendered = RenderResult.with("--with-tests").of(EVERYTHING.formatted(sentinelSecret, asFiles));
        assertThat(rendered.exitCode()).as(rendered.errors()).isZero();
        return rendered.output();
    }

    /** What each container gets from Secrets, in whichever form. */
    private static List<String> logins(String manifests) {
        List<String> logins = new ArrayList<>();
        for (Manifest object :
                ManifestReader.read("m.yaml", manifests.getBytes(UTF_8)).complete()) {
            PodSpec pod = new PodSpec(
                    switch (object.kind()) {
                        case "Pod" -> object.at("spec");
                        case "CronJob" -> object.at("spec", "jobTemplate", "spec", "template", "spec");
                        default -> object.at("spec", "template", "spec");
                    });
            for (Container container : pod.allContainers()) {
                for (String name : List.of("AUTH", "SENTINELAUTH")) {
                    container
                            .variableOrFile(name)
                            .map(variable -> SecretKey.of(pod, container, variable)
                                    .map(source -> source.secret() + "/" + source.key())
                                    .orElse("nowhere"))
                            .ifPresent(source -> logins.add(container.name() + ": " + name + " from " + source));
                }
                wholeSecrets(pod, container).forEach(name -> logins.add(container.name() + ": all of " + name));
            }
        }
        return logins;
    }

    private static List<String> wholeSecrets(PodSpec pod, Container container) {
        List<String> names = new ArrayList<>();
        container
                .at("envFrom")
                .items()
                .forEach(from -> names.add(from.at("secretRef", "name").textOrEmpty()));
        for (Field mount : container.at("volumeMounts").items()) {
            pod.volumes().stream()
                    .filter(volume -> mount.at("mountPath").textOrEmpty().equals("/run/redisha/store")
                            && volume.at("name").text().equals(mount.at("name").text()))
                    .flatMap(volume -> volume.at("projected", "sources").items().stream())
                    .forEach(source -> names.add(source.at("secret", "name").textOrEmpty()));
        }
        return names;
    }
}
