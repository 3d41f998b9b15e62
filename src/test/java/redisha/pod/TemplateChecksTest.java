package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.manifest.Manifests;
import redisha.model.Release;
import redisha.render.ConfigFiles;
import redisha.render.Renderer;

/** A pod that is made again from an old template starts as it was, whatever the ConfigMap has by then. */
@Tag("servers")
@Judges("lib/own_copy.sh")
class TemplateChecksTest extends SecretChecks {
    private static final String TLS =
            "{tls: {enabled: true, secretName: certificates}, redis: {port: 0, tlsPort: 7001, tlsReplication: true}}";
    private static final String PASSWORD = "{auth: true, existingSecret: login}";

    @Test
    void a_member_starts_without_the_tls_of_an_update_that_has_stalled() throws IOException {
        pods(1, PASSWORD);
        Files.delete(members.home(0).resolve("tls-certs"));
        applyAll(PASSWORD, TLS);

        assertSucceeded(initOf("StatefulSet", "init.sh", PASSWORD));
        startRedis(0);

        assertThat(members.askRedis(0, "PING")).isEqualTo("PONG");
        assertThat(file(0, "conf/sentinel.conf")).content().doesNotContain("tls");
    }

    @Test
    void a_member_keeps_its_password_after_an_update_that_turns_it_off() throws IOException {
        pods(1, PASSWORD);
        applyAll("{auth: false, sentinel: {auth: true, existingSecret: other}}");

        assertSucceeded(initOf("StatefulSet", "init.sh", PASSWORD));

        assertThat(inPod(0, "follows_secrets && echo follows $PROTECTED")).contains("follows redis");
    }

    @Test
    void only_the_live_settings_come_from_the_next_template_and_a_correction_once_redis_fails() throws IOException {
        String old = "{liveSettings: true, redis: {config: {hz: 11, timeout: 7, databases: 3}}}";
        pods(1, old);
        applyAll("{liveSettings: true, redis: {config: {hz: 12, databases: 4}}}");

        assertSucceeded(initOf("StatefulSet", "init.sh", old));

        assertThat(inPod(0, "server_config redis"))
                .contains("hz 12", "databases 3")
                .doesNotContain("hz 11", "timeout 7", "databases 4");
        write(file(0, "conf/starts"), "first\nsecond\n");
        assertThat(inPod(0, "server_config redis")).contains("databases 4");
    }

    @Test
    void live_settings_of_sentinel_are_for_the_group_name_of_the_pod() throws IOException {
        pods(1, "{liveSettings: true}");
        applyAll("{liveSettings: true, redis: {masterGroupName: other}, sentinel: {config: {parallel-syncs: 7}}}");

        assertSucceeded(initOf("StatefulSet", "init.sh", "{liveSettings: true}"));

        assertThat(file(0, "conf/sentinel.conf"))
                .content()
                .contains("sentinel parallel-syncs mymaster 7")
                .doesNotContain(" other ");
    }

    @Test
    void a_patch_of_the_configmap_of_its_own_template_counts() throws IOException {
        pods(1, "{}");
        applyAll("{}");
        members.addConfig(0, "databases 5");

        assertSucceeded(initOf("StatefulSet", "init.sh", "{}"));

        assertThat(inPod(0, "server_config redis")).contains("databases 5");
    }

    /** As a pod of 2.0.0. */
    @Test
    void a_revert_heals_a_member_whose_template_carries_nothing() throws IOException {
        pods(1, PASSWORD);
        Files.delete(members.home(0).resolve("tls-certs"));
        applyAll(PASSWORD, TLS);
        assertFailed(members.run(0, "readonly-config/init.sh"), "tls.crt");

        applyAll(PASSWORD);

        init(0);
    }

    @Test
    void a_proxy_starts_without_the_tls_of_an_update_that_has_stalled() throws IOException {
        String proxy = "{haproxy: {enabled: true}}";
        pods(1, proxy);
        Files.delete(members.home(0).resolve("tls-certs"));
        applyAll(proxy, TLS);

        assertSucceeded(initOf("Deployment", "haproxy_init.sh", proxy));

        assertThat(file(0, "haproxy.cfg")).content().contains("ft_redis_master").doesNotContain(" ssl ");
    }

    private Path file(int index, String name) {
        return members.data(index).resolve(name);
    }

    private Release releaseOf(String... yaml) {
        TestValues all = values.copy();
        Stream.of(yaml).forEach(all::with);
        return all.release();
    }

    /** The pod sees the ConfigMaps of these values, and has lost those that they lack. */
    private void applyAll(String... yaml) throws IOException {
        Release release = releaseOf(yaml);
        Map<String, String> files = new LinkedHashMap<>();
        objectsOf(release).ofKind("ConfigMap").forEach(map -> map.at("data")
                .texts()
                .forEach((name, text) -> files.merge(name, text, (script, _) -> script)));
        members.mount(0, files, ConfigFiles.of(release).health());
        installChanges(members);
    }

    /** Runs a script with the variables that the init container has in the template of these values. */
    private Members.Outcome initOf(String kind, String script, String yaml) throws IOException {
        String variables = objectsOf(releaseOf(yaml))
                .ofKind(kind)
                .flatMap(workload -> workload.at("spec", "template", "spec", "initContainers").items().stream())
                .flatMap(container -> container.at("env").items().stream())
                .filter(variable -> variable.at("name").textOrEmpty().startsWith("TEMPLATE_"))
                .map(variable -> variable.at("name").textOrEmpty() + "='"
                        + Stream.of(variable.at("value").textOrEmpty().split(" "))
                                .map(this::withLocalPlaces)
                                .collect(Collectors.joining(" "))
                        + "' ")
                .collect(Collectors.joining());
        Files.writeString(members.home(0).resolve("variables"), "export ANY=1 " + variables);
        return members.runText(0, ". \"${0%/*}/variables\"; sh /readonly-config/" + script);
    }

    private String withLocalPlaces(String word) {
        String[] file = word.split(":");
        if (file.length == 1) {
            return word;
        }
        String text = members.local(0, new String(Base64.getDecoder().decode(file[1]), UTF_8));
        return file[0] + ":" + Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static Manifests objectsOf(Release release) {
        return new Manifests(new Renderer().render(release, false));
    }
}
