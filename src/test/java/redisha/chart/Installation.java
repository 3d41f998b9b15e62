package redisha.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.marcnuri.helm.DryRun;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.InstallCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redisha.cluster.MockCluster;
import redisha.manifest.KubeVersion;
import redisha.support.Namespace;
import redisha.support.OfflineHelm;
import redisha.values.Profile;
import redisha.yaml.JsonWriter;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;
import redisha.yaml.YamlWriter;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A chart in a folder, and what the real Helm makes of it. The library leaves out hooks, so the test pods are called
 * something else here.
 */
public final class Installation {
    private static final String HOOK = "helm.sh/hook";
    private static final String WARNINGS = "redisha.dev/warnings";
    private static final String GUESSES = "redisha.dev/notes";
    private static final String NOTES =
            "{kind: Notes, metadata: {name: all}, text: {{ include (print .Template.BasePath \"/%s\") . | toJson }} }";

    private final Path folder;

    /** Null if lookups find nothing. */
    private MockCluster cluster;

    /** Null for the library. */
    private String program = System.getProperty("helm");

    private List<String> apis = List.of();

    Installation(Path folder, Chart chart) {
        this.folder = folder.resolve(chart.name());
        chart.files().forEach((path, text) -> write(this.folder.resolve(path), text.replace(HOOK, "was/hook")));
    }

    /** @param folder of a chart that is already written */
    public Installation(Path folder) {
        this.folder = folder;
    }

    static Installation of(Path folder, Given given) {
        return new Installation(folder, ChartMaker.make(given.request(), new ArrayList<>()));
    }

    /**
     * What Helm renders, the pods of {@code helm test} included: each object by its kind and name.
     *
     * @param install values by their dotted keys
     * @throws IllegalStateException when Helm refuses
     */
    Map<String, Object> template(String release, String namespace, Map<String, Object> install) {
        return template(release, namespace, List.of(write(install(), JsonWriter.write(nested(install)))));
    }

    /** The same for profiles and files, in the namespace prod. */
    Map<String, Object> template(String release, Given given) {
        List<Path> files = new ArrayList<>();
        given.profiles().stream()
                .filter(name -> !name.equals(Profile.STANDARD))
                .forEach(name -> files.add(folder.resolve("profiles/" + name + ".yaml")));
        given.files().stream()
                .map(Path::of)
                .forEach(file -> files.add(
                        given.under().isEmpty()
                                ? file
                                : write(
                                        install(),
                                        YamlWriter.write(((Tree.Mapping)
                                                        YamlReader.read(file).get(0))
                                                .get(given.under())))));
        return template(release, "prod", files);
    }

    public Map<String, Object> template(String release, String namespace, List<Path> files) {
        Map<String, Object> objects = new TreeMap<>();
        for (Tree document :
                YamlReader.read("helm", helm(release, namespace, files).replace("was/hook", HOOK))) {
            if (document instanceof Tree.Mapping object) {
                Map<?, ?> metadata = (Map<?, ?>) object.get("metadata").plain();
                objects.put(object.get("kind").plain() + "/" + metadata.get("name"), object.plain());
            }
        }
        return objects;
    }

    private String helm(String release, String namespace, List<Path> files) {
        String version = KubeVersion.NEWEST + ".0";
        if (cluster != null) {
            InstallCommand command = new Helm(folder)
                    .install()
                    .withName(release)
                    .withNamespace(namespace)
                    .withKubeVersion(version)
                    .withKubeConfig(cluster.kubeconfig())
                    .clientOnly()
                    .dryRun()
                    .withDryRunOption(DryRun.SERVER);
            files.forEach(command::withValuesFile);
            return command.call().getOutput().split("\nNOTES:\n", 2)[1] + "\n";
        }
        if (program == null) {
            return OfflineHelm.template(folder, command -> {
                command.withName(release).withNamespace(namespace).withKubeVersion(version);
                files.forEach(command::withValuesFile);
            });
        }
        StringBuilder line = new StringBuilder(
                "%s template %s %s -n %s --kube-version %s".formatted(program, release, folder, namespace, version));
        files.forEach(file -> line.append(" -f ").append(file));
        apis.forEach(api -> line.append(" -a ").append(api));
        return Namespace.run("", line.toString());
    }

    /** "helm template" leaves out the notes, so this puts them into an object. */
    Installation withNotes() {
        write(folder.resolve("templates/notes.yaml"), NOTES.formatted("NOTES.txt"));
        return this;
    }

    /**
     * Takes each rendering for an upgrade in this cluster, with the notes of {@link #withNotes}. The library lets only an install choose
     * its cluster, and returns only its notes. So one more template makes it an upgrade, and the notes print all objects.
     */
    public Installation upgradingIn(MockCluster given) throws IOException {
        cluster = given;
        Path templates = folder.resolve("templates");
        Files.move(templates.resolve("NOTES.txt"), templates.resolve("_notes.txt"));
        StringBuilder all = new StringBuilder(NOTES.formatted("_notes.txt"));
        try (Stream<Path> files = Files.walk(templates)) {
            files.filter(file -> file.toString().endsWith(".yaml"))
                    .forEach(file -> all.append("\n---\n{{ include (print .Template.BasePath \"/%s\") . }}"
                            .formatted(templates.relativize(file))));
        }
        write(templates.resolve("NOTES.txt"), all.toString());
        write(templates.resolve("rendered/before/all/upgrade.yaml"), "{{- $_ := set .Release \"IsUpgrade\" true }}");
        return this;
    }

    /** Makes these the only objects of the cluster, in the namespace prod. */
    public void finds(Collection<?> objects) {
        cluster.reset(
                "prod",
                objects.stream()
                        .map(new ObjectMapper()::<ObjectNode>valueToTree)
                        .toList());
    }

    /** What Helm prints after an install; needs {@link #withNotes}. */
    String notes(Given given) {
        return (String) ((Map<?, ?>) template("cache", given).get("Notes/all")).get("text");
    }

    /** The same chart, rendered by a program for a cluster with these APIs. */
    Installation by(String helm, String... offered) {
        Installation other = new Installation(folder);
        other.program = helm;
        other.apis = List.of(offered);
        return other;
    }

    void assertRenders(Given given, String release) {
        assertSame(template(release, given), given.render(release, "prod", apis.toArray(String[]::new)));
    }

    /** Takes the annotations that only the chart writes out of the objects, and returns that with the warnings. */
    static String removeWarnings(Map<String, Object> objects) {
        StringBuilder warnings = new StringBuilder();
        for (Object object : objects.values()) {
            if (((Map<?, ?>) object).get("metadata") instanceof Map<?, ?> metadata
                    && metadata.get("annotations") instanceof Map<?, ?> annotations
                    && (annotations.containsKey(WARNINGS) || annotations.containsKey(GUESSES))) {
                warnings.append(Objects.toString(annotations.remove(WARNINGS), ""));
                annotations.remove(GUESSES);
                if (annotations.isEmpty()) {
                    metadata.remove("annotations");
                }
            }
        }
        return warnings.toString();
    }

    /** Fails with the places that differ, since the objects have thousands of lines. The warnings do not count. */
    static void assertSame(Map<String, Object> helm, Map<String, Object> rendered) {
        removeWarnings(helm);
        removeWarnings(rendered);
        assertThat(differences("", helm, rendered).limit(3)).isEmpty();
    }

    private static Stream<String> differences(String path, Object helm, Object rendered) {
        if (Objects.equals(helm, rendered)) {
            return Stream.empty();
        }
        if (helm instanceof Map<?, ?> one && rendered instanceof Map<?, ?> other) {
            return one.keySet().equals(other.keySet())
                    ? one.keySet().stream().flatMap(key -> differences(path + " " + key, one.get(key), other.get(key)))
                    : Stream.of(path + ": Helm has the keys " + one.keySet() + ", redisha " + other.keySet());
        }
        if (helm instanceof List<?> one && rendered instanceof List<?> other && one.size() == other.size()) {
            return IntStream.range(0, one.size())
                    .boxed()
                    .flatMap(i -> differences(path + " " + i, one.get(i), other.get(i)));
        }
        if (helm instanceof String one && rendered instanceof String other && one.contains("\n")) {
            return differences(path, List.of(one.split("\n", -1)), List.of(other.split("\n", -1)));
        }
        return Stream.of(path + ": Helm has " + JsonWriter.compact(helm) + ", redisha " + JsonWriter.compact(rendered));
    }

    /** The values of the last install. */
    Path install() {
        return folder.resolveSibling("install.yaml");
    }

    /** What {@code helm lint --strict} has to say; empty when nothing. */
    List<String> lint() {
        return new Helm(folder).lint().strict().call().getMessages();
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> nested(Map<String, Object> dotted) {
        Map<String, Object> root = new LinkedHashMap<>();
        dotted.forEach((path, value) -> {
            List<String> keys = KeyPath.keys(path);
            Map<String, Object> map = root;
            for (String key : keys.subList(0, keys.size() - 1)) {
                map = (Map<String, Object>) map.computeIfAbsent(key, each -> new LinkedHashMap<String, Object>());
            }
            map.put(keys.get(keys.size() - 1), value);
        });
        return root;
    }

    private static Path write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            return Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
