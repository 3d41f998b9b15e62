package redisha.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.compatibility.ReleasedVersion;
import redisha.manifest.Manifest;
import redisha.support.CommandRun;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;
import tools.jackson.databind.ObjectMapper;

/** What users get to review, and how large it may be. These limits are never raised: a new mechanism replaces an old one. */
@Tag("slow")
class ShippingTest {
    private static final Pattern HEADING =
            Pattern.compile("(?:#!/bin/sh\n)?(?:#|--) (\\S+) in .* (templates/scripts/\\S+) ");
    /** Nine members, every feature, and the longest name. */
    private static final String LARGEST =
            "r".repeat(50) + " --set fullnameOverride=" + "f".repeat(45) + " -f src/test/resources/released/full.yaml"
                    + " -f src/test/resources/every-feature.yaml -n " + "n".repeat(63);

    /** Rendering the largest release takes seconds, and most tests look at it. */
    private static final Map<String, String> RENDERED = new HashMap<>();

    @Test
    void the_default_rendering_has_all_but_the_scripts_within_1300_lines() {
        List<String> rest = Stream.of(render("").split("(?m)^(?=---$)"))
                .dropWhile(object ->
                        object.lines().anyMatch(line -> line.matches("  name: .*-(health-configmap|scripts-.*)")))
                .flatMap(String::lines)
                .toList();

        assertThat(rest.size()).isBetween(1, 1300);
    }

    @Test
    void kubectl_applies_the_scripts_after_their_namespace_and_before_any_pod_is_replaced() {
        String namespace =
                " --set extraObjects[0].apiVersion=v1,extraObjects[0].kind=Namespace,extraObjects[0].metadata.name=shop";

        List<String> kinds = render("-n shop" + namespace)
                .lines()
                .filter(line -> line.startsWith("kind: "))
                .toList();

        assertThat(kinds).startsWith("kind: Namespace");
        assertThat(kinds.subList(kinds.lastIndexOf("kind: ConfigMap"), kinds.size()))
                .contains("kind: Deployment", "kind: StatefulSet");
    }

    @Test
    void each_script_names_its_source_and_has_its_code_on_the_same_lines() throws IOException {
        Map<String, String> shipped = new TreeMap<>();
        objects(LARGEST).forEach((id, object) -> {
            if (object.kind().equals("ConfigMap")) {
                object.at("data").texts().forEach((name, text) -> shipped.put(id + "/" + name, text));
            }
        });
        shipped.keySet().removeIf(id -> !id.matches(".*[.](sh|awk|lua)"));
        shipped.keySet().removeIf(id -> id.matches(".*/((secret_|standby_)?settings.sh|live_list.sh)"));

        assertThat(shipped).hasSizeGreaterThan(60);
        for (Map.Entry<String, String> script : shipped.entrySet()) {
            Matcher heading = HEADING.matcher(script.getValue());
            assertThat(heading.lookingAt()).as(script.getKey()).isTrue();
            Path source = Path.of(heading.group(2), heading.group(1));
            assertThat(script.getKey()).endsWith("/" + source.getFileName());
            assertThat(withoutComments(script.getValue())).isEqualTo(withoutComments(Files.readString(source)));
        }
    }

    private static String withoutComments(String script) {
        return script.replaceAll("(?m)^ *(#|--)( .*)?$", "");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --set replicas=5                                        | guard member proxy secrets
                    --set haproxy.enabled=false                             | guard member secrets
                    --set auth=false                                        | guard member proxy
                    --set liveSettings=true                                 | guard live-settings member proxy secrets
                    --set join.host=old                                     | guard join member proxy secrets
                    --set standby.enabled=true,standby.host=other           | guard member proxy secrets standby
                    --set backup.enabled=true,backup.existingClaim=backups  | backup guard member proxy secrets
                    """)
    void a_release_has_the_scripts_that_it_can_use_and_values_do_not_change_them(String options, String purposes) {
        Map<String, Manifest> scripts = objects(options);
        scripts.keySet().removeIf(id -> !id.contains("-scripts-"));

        assertThat(scripts.keySet()).map(ShippingTest::purpose).containsExactly(purposes.split(" "));
        Map<String, Map<String, String>> ofOtherValues = new TreeMap<>();
        objects(LARGEST)
                .forEach((id, map) ->
                        ofOtherValues.put(purpose(id), map.at("data").texts()));
        scripts.forEach((id, map) ->
                assertThat(map.at("data").texts()).as(id).isNotEmpty().isEqualTo(ofOtherValues.get(purpose(id))));
    }

    private static String purpose(String id) {
        return id.replaceFirst(".*-scripts-", "");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --set redis.config.maxmemory=1gb                        | true  | false
                    --set haproxy.timeout.client=1h                         | false | true
                    --set backup.enabled=true,backup.existingClaim=backups  | false | false
                    """)
    void a_change_restarts_only_the_pods_that_use_it(String options, boolean members, boolean proxies) {
        Map<String, Manifest> before = objects("");
        Map<String, Manifest> after = objects(options);

        assertThat(Stream.of("StatefulSet/redis-ha-server", "Deployment/redis-ha-haproxy"))
                .map(id -> !before.get(id)
                        .tree()
                        .plain()
                        .equals(after.get(id).tree().plain()))
                .containsExactly(members, proxies);
    }

    @Test
    void no_object_of_the_largest_release_exceeds_160_000_bytes() throws IOException {
        for (Manifest object : objects(LARGEST).values()) {
            // As kubectl apply stores it in an annotation. Go writes six bytes for each of <, > and &.
            String stored = new ObjectMapper().writeValueAsString(object.tree().plain());

            assertThat(stored.replaceAll("[<>&]", "u00000").length())
                    .as(object.id())
                    .isLessThanOrEqualTo(160_000);
        }
    }

    /** Kubernetes allows a Secret 1,048,576 bytes. The rest is for the values and extra objects of users. */
    @Test
    void helms_secret_of_the_largest_release_stays_below_800_kb() throws IOException {
        assertThat(HelmSecret.size(Path.of("charts/redis-ha"), render(LARGEST + " --with-tests")))
                .isLessThan(800_000);
    }

    /** A parent chart that fits into Helm's Secret today must still fit after an upgrade. These bytes are a subchart's allowance. */
    @ParameterizedTest
    @CsvSource({"default, 136252", "full, 158492", "standby, 152348"})
    void a_subchart_keeps_to_its_share_of_helms_secret(String release, int bytes) throws IOException {
        String today =
                ReleasedVersion.run(ReleasedVersion.releases().get(release)).out();

        assertThat(HelmSecret.shareOfSubchart(today)).isLessThanOrEqualTo(bytes);
        assertThat(today).contains("kind: StatefulSet");
    }

    private static Map<String, Manifest> objects(String options) {
        Map<String, Manifest> objects = new TreeMap<>();
        for (Tree tree : YamlReader.read("manifests.yaml", render(options))) {
            Manifest object = new Manifest("manifests.yaml", (Tree.Mapping) tree);
            objects.put(object.kind() + "/" + object.name(), object);
        }
        return objects;
    }

    private static String render(String options) {
        return RENDERED.computeIfAbsent(options, any -> {
            CommandRun run = CommandRun.of("", (Object[]) ("render " + options).split(" "));
            assertThat(run.exitCode()).as(run.errors()).isZero();
            return run.output();
        });
    }
}
