package redisha.upstream;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import redisha.chart.Installation;
import redisha.cluster.MockCluster;
import redisha.model.Release;
import redisha.support.Await;
import redisha.yaml.YamlReader;
import tools.jackson.databind.ObjectMapper;

/** Holds a version of DandyDeveloper's chart against a checkout of redisha. {@code .ci/upstream} runs it. */
public final class UpstreamCheck implements AutoCloseable {
    private static final String RELEASE = "cache";
    private static final String NAMESPACE = "prod";

    private final Path theirFolder;
    private final Path checkout;
    private final Path work;
    private final MockCluster cluster;
    private final Installation theirs;
    private final Installation ours;
    private final Installation upgrade;
    private final Differences differences = new Differences(Path.of("src/test/contract-exceptions.txt"));

    /** Each finding with the values files that have it. */
    private final Map<String, List<String>> findings = new LinkedHashMap<>();

    UpstreamCheck(Path theirFolder, Path checkout, Path work) throws IOException {
        this.theirFolder = theirFolder;
        this.checkout = checkout;
        this.work = work;
        cluster = new MockCluster(work);
        theirs = new Installation(theirFolder);
        ours = new Installation(checkout.resolve("charts/redis-ha"));
        upgrade = new Installation(copy(checkout.resolve("charts/redis-ha"), work.resolve("redis-ha")))
                .upgradingIn(cluster);
    }

    /** Takes the folder of the chart, that of the checkout, and an empty one. */
    public static void main(String[] folders) throws IOException {
        Path chart = Path.of(folders[0]);
        List<String> found;
        try (UpstreamCheck check = new UpstreamCheck(chart, Path.of(folders[1]), Path.of(folders[2]))) {
            found = check.findings(yamlFiles(Path.of("src/test/resources/scenarios")));
        }
        found.forEach(IO::println);
        String version = (String) ((Map<?, ?>)
                        YamlReader.read(chart.resolve("Chart.yaml")).getFirst().plain())
                .get("version");
        boolean isNew = Rendering.isOlder(Release.CHECKED_CHART, version);
        IO.println("redis-ha " + version + ": " + found.size() + " findings.");
        if (isNew) {
            IO.println("redisha adopts releases up to " + Release.CHECKED_CHART
                    + ". When no finding is left, raise Release.CHECKED_CHART.");
        }
        System.exit(found.isEmpty() && !isNew ? 0 : 1);
    }

    /** For the chart's own values files, and for those scenarios whose keys it has. */
    List<String> findings(List<Path> scenarios) throws IOException {
        ChartKeys keys = ChartKeys.of(theirFolder);
        keys.unknownTo(new ObjectMapper().readTree(checkout.resolve("schemas/values.schema.json")))
                .forEach(key -> findings.put("new key: " + key, List.of()));
        List<Path> files = new ArrayList<>(List.of(theirFolder.resolve("values.yaml")));
        files.addAll(yamlFiles(theirFolder.resolve("ci")));
        scenarios.stream().filter(keys::cover).forEach(files::add);
        for (Path file : files) {
            attempt("their chart", file, () -> byHelm(theirs, file)).ifPresent(installed -> hold(installed, file));
        }
        return findings.entrySet().stream()
                .map(finding -> finding.getKey() + where(finding.getValue()))
                .sorted()
                .toList();
    }

    private void hold(Rendering installed, Path file) {
        Path profile = write(
                "profile.yaml", "{profile: redis-ha, ignoreChecks: {adoption/unchecked-chart: this is the check}}");
        attempt("render", file, () -> byCommand(file, profile)).ifPresent(rendered -> {
            differences
                    .between(installed.objects(), rendered.objects())
                    .forEach(each -> add("difference: " + each, file));
            installed
                    .calledFilesMissingIn(rendered)
                    .forEach(path -> add("missing file: their pods call " + path, file));
        });
        // Argo CD sees no installed release, so its users have to name the images.
        attempt("helm template", file, () -> byHelm(ours, file, profile)).stream()
                .flatMap(rendered -> installed.harmBy(rendered).stream())
                .filter(harm -> !harm.startsWith("lowers"))
                .forEach(harm -> add("adoption: helm template " + harm, file));
        upgrade.finds(installed.objects().values());
        Path manifests = write("installed.json", installed.json());
        adopt("helm upgrade", installed, file, () -> byHelm(upgrade, file, profile));
        adopt("render --from", installed, file, () -> byCommand(file, profile, "--from", manifests.toString()));
    }

    private void adopt(String way, Rendering installed, Path file, Supplier<Rendering> adoption) {
        attempt(way, file, adoption).stream()
                .flatMap(adopted -> installed.harmBy(adopted).stream())
                .forEach(harm -> add("adoption: " + way + " " + harm, file));
    }

    private Optional<Rendering> attempt(String way, Path file, Supplier<Rendering> rendering) {
        try {
            return Optional.of(rendering.get());
        } catch (IllegalStateException refusal) {
            add("refusal by " + way + ": " + refusal.getMessage().strip().replaceAll("\\s+", " "), file);
            return Optional.empty();
        }
    }

    private static Rendering byHelm(Installation chart, Path... files) {
        return new Rendering(chart.template(RELEASE, NAMESPACE, List.of(files)));
    }

    private Rendering byCommand(Path file, Path profile, String... more) {
        List<String> words =
                new ArrayList<>(List.of(checkout.resolve("redisha").toString(), "render", RELEASE, "-n", NAMESPACE));
        words.addAll(List.of("-f", file.toString(), "-f", profile.toString()));
        words.addAll(List.of(more));
        Path output = work.resolve("output");
        Path errors = work.resolve("errors");
        try {
            Process render = new ProcessBuilder(words)
                    .redirectOutput(output.toFile())
                    .redirectError(errors.toFile())
                    .start();
            if (Await.exitCode("redisha render", render) != 0) {
                throw new IllegalStateException(Files.readAllLines(errors).stream()
                        .filter(line -> !line.matches(".*(warning|note): .*"))
                        .findFirst()
                        .orElse(""));
            }
            return Rendering.of(Files.readString(output));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void add(String finding, Path file) {
        String cut = finding.length() > 300 ? finding.substring(0, 300) + "..." : finding;
        findings.computeIfAbsent(cut, _ -> new ArrayList<>())
                .add(file.getFileName().toString());
    }

    private static String where(List<String> files) {
        return switch (files.size()) {
            case 0 -> "";
            case 1 -> " (" + files.getFirst() + ")";
            default -> " (" + files.getFirst() + " and " + (files.size() - 1) + " more)";
        };
    }

    private Path write(String name, String text) {
        try {
            return Files.writeString(work.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> yamlFiles(Path folder) throws IOException {
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
    }

    private static Path copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
        return to;
    }

    @Override
    public void close() {
        cluster.close();
    }
}
