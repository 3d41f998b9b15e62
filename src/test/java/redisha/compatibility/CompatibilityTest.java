package redisha.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static redisha.compatibility.ReleasedVersion.run;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.compatibility.ReleasedVersion.Answer;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.ManifestReader;
import redisha.manifest.Manifests;
import redisha.manifest.Reference;
import redisha.support.Cases;

/** The two promises of docs/upgrade.md, against what the released versions answered. */
@Tag("cases")
class CompatibilityTest {
    /** By command line; most versions have recorded the same ones. */
    private static final Map<String, Set<String>> FACTS_OF_TODAY = new HashMap<>();

    @TempDir
    private Path folder;

    /** The quick suite takes the newest. */
    static List<ReleasedVersion> versions() throws IOException {
        List<ReleasedVersion> newestFirst = new ArrayList<>(ReleasedVersion.all());
        Collections.reverse(newestFirst);
        return Cases.sample(1, newestFirst);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("versions")
    void command_lines_keep_their_exit_codes_and_names(ReleasedVersion version) throws IOException {
        List<String> lost = new ArrayList<>();
        for (var recorded : version.answers().entrySet()) {
            if (!FACTS_OF_TODAY.containsKey(recorded.getKey())) {
                FACTS_OF_TODAY.put(recorded.getKey(), ReleasedVersion.facts(recorded.getKey()));
            }
            Set<String> today = FACTS_OF_TODAY.get(recorded.getKey());
            recorded.getValue().stream()
                    .filter(fact -> !today.contains(fact))
                    .forEach(fact -> lost.add(version + " " + recorded.getKey() + " | " + fact));
        }
        for (String known : ReleasedVersion.lines("differences.txt")) {
            assertThat(lost.removeIf(line -> line.matches(known)))
                    .as("still differs: " + known)
                    .isEqualTo(known.startsWith(version.name()));
        }

        assertThat(version.answers()).hasSizeGreaterThan(30);
        assertThat(lost).isEmpty();
    }

    static List<Arguments> updates() throws IOException {
        List<Arguments> updates = new ArrayList<>();
        for (ReleasedVersion version : versions()) {
            for (String release : ReleasedVersion.releases().keySet()) {
                if (version.has(release)) {
                    updates.add(Arguments.of(version, release));
                }
            }
        }
        return Cases.sample(4, updates);
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("updates")
    void an_installed_release_updates_in_place(ReleasedVersion version, String release) throws IOException {
        Path installed = Files.writeString(folder.resolve("old.yaml"), version.rendering(release));
        Manifests before = read(Files.readString(installed));
        String command = ReleasedVersion.releases().get(release) + " --from " + installed;
        Manifests after = read(applies(command, installed).out());

        assertThat(redisVersion(after)).isGreaterThanOrEqualTo(redisVersion(before));
        assertThat(secrets(after)).as("the Secrets for which new pods wait").isSubsetOf(secrets(before));
        // Old pods see the new ConfigMaps before they are replaced, and new pods see the old ones in a rollback.
        findTheirFiles(before, after);
        findTheirFiles(after, before);
    }

    /** Each volume keeps its configuration and the scripts that the pods call. The pods have their own copy of the other scripts, and do without a checksum. */
    private static void findTheirFiles(Manifests running, Manifests applied) {
        assertThat(running.ofKind("StatefulSet", "Deployment")).isNotEmpty().allSatisfy(workload -> {
            Field pod = workload.at("spec", "template", "spec");
            String calls = pod.plain().toString();
            for (Field volume : pod.at("volumes").items()) {
                assertThat(files(volume, applied))
                        .containsAll(files(volume, running).stream()
                                .filter(file ->
                                        calls.contains("/" + file) || !file.matches(".*[.](sh|awk|lua|checksum)"))
                                .toList());
            }
        });
    }

    private static List<String> secrets(Manifests release) {
        return release.ofKind("StatefulSet", "Deployment")
                .flatMap(workload -> workload.at("spec", "template", "spec", "volumes").items().stream())
                .flatMap(volume -> Reference.ofVolume(volume).stream())
                .filter(source -> source.kind().equals("Secret"))
                .map(source -> source.name().textOrEmpty())
                .toList();
    }

    private static List<String> files(Field volume, Manifests release) {
        return Reference.ofVolume(volume).stream()
                .flatMap(map -> release.find("ConfigMap", "shop", map.name().textOrEmpty()).stream())
                .flatMap(map -> map.at("data").texts().keySet().stream())
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    podManagementPolicy=OrderedReady             | podManagementPolicy=Parallel
                    persistentVolume.enabled=false               | persistentVolume.enabled=true
                    persistentVolume.size=50Gi                   | persistentVolume.size=60Gi
                    persistentVolume.storageClass=fast           | persistentVolume.storageClass=slow
                    persistentVolume.storageClass=-              | persistentVolume.storageClass=slow
                    persistentVolume.accessModes={ReadWriteMany} | persistentVolume.accessModes={ReadWriteOnce}
                    persistentVolume.labels.a\\.b/c=d            | persistentVolume.labels.e=f
                    persistentVolume.annotations.a=b\\,c         | persistentVolume.annotations.a=d
                    """)
    @Tag("slow")
    void from_replaces_a_default_but_never_a_value_of_the_user(String old, String other) throws IOException {
        Path installed = Files.writeString(
                folder.resolve("old.yaml"), run("render --set " + old).out());
        String command = "render --from " + installed;

        assertThat(applies(command, installed).err()).contains("keeping ");
        assertThat(applies(command + " --set " + old, installed).err()).doesNotContain("keeping ");
        Answer refused = run(command + " --set " + other);
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).contains("Kubernetes cannot change", "--cascade=orphan");
    }

    private Answer applies(String command, Path installed) throws IOException {
        Answer rendered = run(command);
        assertThat(rendered.exitCode()).as(rendered.err()).isZero();
        Path next = Files.writeString(folder.resolve("new.yaml"), rendered.out());
        Answer checked = run("validate " + next + " --from " + installed);
        assertThat(checked.exitCode()).as(checked.out() + checked.err()).isZero();
        return rendered;
    }

    private static Manifests read(String text) {
        return new Manifests(
                ManifestReader.read("manifests", text.getBytes(UTF_8)).manifests());
    }

    /** Major and minor version, which decide the format of the stored data. */
    private static Version redisVersion(Manifests release) {
        Manifest members = release.ofKind("StatefulSet").findFirst().orElseThrow();
        String image = members.at("spec", "template", "spec", "containers")
                .items()
                .get(0)
                .at("image")
                .textOrEmpty();
        return Version.parse(image.replaceFirst(".*:(\\d+\\.\\d+).*", "$1"));
    }
}
