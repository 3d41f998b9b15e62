package redisha.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.CommandRun;
import redisha.support.DottedPath;
import redisha.support.RenderResult;
import redisha.yaml.YamlReader;
import redisha.yaml.YamlWriter;

/**
 * A user's file and a script never hide each other without the advice to rename the file. The names come from a
 * rendering, so each new script is tested too.
 */
@Tag("slow")
class OwnFilesTest {
    private static final String OWN_TEXT = "redis-cli ping\n";
    private static final String MEMBERS = "StatefulSet/redis-ha-server";

    private final RenderResult release = RenderResult.with(
                    "--profile",
                    "recommended",
                    "-f",
                    "src/test/resources/released/full.yaml",
                    "-f",
                    "src/test/resources/every-feature.yaml")
            .of("{}");

    @ParameterizedTest
    @CsvSource({
        "StatefulSet/redis-ha-server, config, true",
        "StatefulSet/redis-ha-server, config, false",
        "Deployment/redis-ha-haproxy, config-volume, false"
    })
    void in_a_further_source_of_the_volume(String workload, String volume, boolean isFirst) {
        Set<String> scripts = scriptsIn(workload, volume);
        Map<String, Object> files = new LinkedHashMap<>(Map.of("mine.sh", OWN_TEXT));
        scripts.forEach(name -> files.put(name, OWN_TEXT));
        Map<String, Object> metadata = Map.of("name", "mine", "namespace", "ns1");
        release.objects()
                .put("mine", Map.of("apiVersion", "v1", "kind", "ConfigMap", "metadata", metadata, "data", files));
        List<Object> sources = sources(workload, volume);
        sources.add(isFirst ? 0 : sources.size(), Map.of("configMap", Map.of("name", "mine")));

        assertThat(filesToRename()).hasSizeGreaterThan(10).hasSameElementsAs(scripts);
    }

    @ParameterizedTest
    @CsvSource({"configmap", "health-configmap", "scripts-guard", "scripts-member"})
    void beside_the_files_of_the_release(String configMap) {
        Map<String, Object> files = data("redis-ha-" + configMap);
        Set<String> scripts = scriptsIn(MEMBERS, "config");
        scripts.removeAll(files.keySet());
        scripts.forEach(name -> files.put(name, OWN_TEXT));
        files.put("mine.sh", OWN_TEXT);

        assertThat(filesToRename()).hasSameElementsAs(scripts);
    }

    /** The entry points have had their names in every version, so a user who replaces one means to. */
    @Test
    void in_the_place_of_a_script() {
        data("redis-ha-scripts-guard").replace("healthy.sh", OWN_TEXT);
        data("redis-ha-scripts-member").replace("stuck.awk", OWN_TEXT);
        data("redis-ha-scripts-member").replace("trigger-failover-if-master.sh", OWN_TEXT);
        data("redis-ha-scripts-guard").compute("repair.sh", (name, text) -> text + "echo patched\n");

        assertThat(filesToRename()).containsExactly("healthy.sh", "stuck.awk");
    }

    @Test
    void as_an_item_or_a_mount_of_another_name() {
        sources(MEMBERS, "config")
                .add(Map.of("secret", Map.of("name", "mine", "items", List.of(Map.of("key", "a", "path", "loop.sh")))));
        List<Object> mounts = list(MEMBERS, "spec.template.spec.containers[redis].volumeMounts");
        mounts.add(Map.of("name", "data", "subPath", "a", "mountPath", "/readonly-config/healthy.sh"));
        mounts.add(Map.of("name", "data", "subPath", "b", "mountPath", "/readonly-config/mine.sh"));

        assertThat(filesToRename()).containsExactly("healthy.sh", "loop.sh");
    }

    /** Without the files that the ConfigMap of the configuration has only for the other kind of pod. */
    private Set<String> scriptsIn(String workload, String volume) {
        String ofOthers = workload.equals(MEMBERS) ? "haproxy_init.sh" : "live_list.sh|standby_settings.sh";
        return sources(workload, volume).stream()
                .map(source -> DottedPath.cast(DottedPath.cast(source).get("configMap")))
                .flatMap(source -> data((String) source.get("name")).keySet().stream())
                .filter(name -> name.matches(".*\\.(sh|awk|lua)") && !name.matches(ofOthers))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Map<String, Object> data(String configMap) {
        return DottedPath.cast(release.at("ConfigMap/" + configMap, "data"));
    }

    private List<Object> sources(String workload, String volume) {
        return list(workload, "spec.template.spec.volumes[" + volume + "].projected.sources");
    }

    @SuppressWarnings("unchecked")
    private List<Object> list(String object, String path) {
        return (List<Object>) release.at(object, path);
    }

    private Set<String> filesToRename() {
        String manifests =
                release.objects().values().stream().map(YamlWriter::write).collect(Collectors.joining("---\n"));
        String report = CommandRun.of(manifests, "validate", "-", "-o", "json").output();
        List<?> findings = (List<?>)
                DottedPath.cast(YamlReader.read("report", report).get(0).plain())
                        .get("findings");
        return findings.stream()
                .map(DottedPath::cast)
                .filter(finding -> finding.get("rule").equals("ha/script-not-run"))
                .filter(finding -> finding.get("remedy").toString().startsWith("Rename"))
                .map(finding -> finding.get("message").toString().replaceFirst(".*?([\\w-]+\\.(sh|awk|lua)).*", "$1"))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
