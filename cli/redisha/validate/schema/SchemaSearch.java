package redisha.validate.schema;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.UserError;
import redisha.manifest.Manifest;
import redisha.yaml.Tree;

/**
 * The schemas of one run: those at the places that the user named, in their order, then those of the input, then those of redisha. Safe for several
 * threads.
 */
public final class SchemaSearch {
    private static final String NO_SCHEMA = "schema/no-schema";

    /** How the files of a folder may be named: as in kubeconform's repository, as in the CRDs catalog, or without folders. */
    private static final List<String> LAYOUTS = List.of(
            "{{.NormalizedKubernetesVersion}}-standalone{{.StrictSuffix}}/{{.ResourceKind}}{{.KindSuffix}}.json",
            "master-standalone{{.StrictSuffix}}/{{.ResourceKind}}{{.KindSuffix}}.json",
            "{{.Group}}/{{.ResourceKind}}_{{.ResourceAPIVersion}}.json",
            "{{.ResourceKind}}_{{.ResourceAPIVersion}}.json",
            "{{.ResourceKind}}{{.KindSuffix}}.json",
            "{{.ResourceKind}}-{{.Group}}-{{.ResourceAPIVersion}}.json");

    private final KubernetesSchemas bundled;
    private final int minor;
    private final List<Location> locations;
    private final boolean strict;
    private final Map<String, Optional<SchemaCheck>> found = new ConcurrentHashMap<>();

    /** A place with schemas. */
    private interface Location {
        /** The check for objects of this kind in a minor version of Kubernetes, empty when there is none here. */
        Optional<SchemaCheck> find(Manifest manifest, int minor);
    }

    /**
     * @param minor 28 stands for Kubernetes 1.28
     * @param locations folders and files in one of kubeconform's layouts, templates of paths with its variables, files of
     *     CustomResourceDefinitions, {@code default} for the schemas of redisha
     * @param strict a kind without a schema is an error
     * @throws UserError for a location that cannot be used
     */
    public SchemaSearch(int minor, List<String> locations, boolean strict) {
        this.bundled = KubernetesSchemas.of(minor);
        this.minor = minor;
        this.locations = locations.stream().map(SchemaSearch::location).toList();
        this.strict = strict;
    }

    /**
     * All errors in an object, as {@link KubernetesSchemas#check} reports them.
     *
     * @throws UserError when the schema of its kind is broken
     */
    public List<Finding> check(Manifest manifest, InputDefinitions definitions) {
        return found.computeIfAbsent(kindOf(manifest), kind -> find(manifest))
                .map(check -> check.check(manifest.tree()))
                .or(() -> definitions.check(manifest))
                .orElseGet(() -> bundled.check(manifest).stream()
                        .map(finding -> strict && finding.rule().equals(NO_SCHEMA)
                                ? Finding.error(
                                        NO_SCHEMA,
                                        finding.where(),
                                        finding.subject(),
                                        finding.problem(),
                                        finding.hint())
                                : finding)
                        .toList());
    }

    /** Empty when the schema of redisha comes first: {@link KubernetesSchemas#check} reports more than its schema alone. */
    private Optional<SchemaCheck> find(Manifest manifest) {
        if (locations.isEmpty()) {
            return Optional.empty();
        }
        Optional<SchemaCheck> ours = bundled.find(manifest);
        return locations.stream()
                .flatMap(location -> location.find(manifest, minor).stream())
                .findFirst()
                .filter(check -> ours.filter(same -> same == check).isEmpty());
    }

    private static Location location(String given) {
        if (given.equals("default")) {
            return (manifest, minor) -> KubernetesSchemas.of(minor).find(manifest);
        }
        if (given.matches("(?i)https?:.*")) {
            throw error(given, "redisha reads nothing from the network", "Fetch the schemas and name their folder.");
        }
        if (PathTemplate.isIn(given)) {
            return template(given);
        }
        Path path = path(given, given);
        if (Files.isDirectory(path)) {
            return folder(given, path);
        }
        if (!Files.exists(path)) {
            throw error(given, "there is no such file or folder", "Correct the path.");
        }
        Map<String, Tree.Mapping> schemas = SchemaFile.definitions(path);
        if (!schemas.isEmpty()) {
            return definitions(schemas);
        }
        if (isYaml(path)) {
            throw error(given, "it holds no CustomResourceDefinition with a schema", "Name the file that does.");
        }
        if (!path.getFileName().toString().matches("[^_-]+[_-].+\\.json")) {
            throw error(
                    given, "its name does not say for which kind it is", "Rename it, for example certificate_v1.json.");
        }
        return files(layouts(Objects.toString(path.getParent(), "")), path::equals);
    }

    private static Location template(String given) {
        Path folder = path(given, given.substring(0, given.indexOf("{{")) + "x").getParent();
        if (folder != null && !Files.isDirectory(folder)) {
            throw error(given, "there is no folder " + folder, "Correct the path.");
        }
        PathTemplate template = new PathTemplate(given);
        template.check();
        return files(given.endsWith(".json") ? List.of(template) : layouts(given), file -> true);
    }

    private static Location folder(String given, Path folder) {
        Map<String, Tree.Mapping> schemas = new LinkedHashMap<>();
        try (Stream<Path> all = Files.list(folder)) {
            all.filter(SchemaSearch::isYaml).sorted().forEach(file -> schemas.putAll(SchemaFile.definitions(file)));
        } catch (IOException e) {
            throw error(given, "the folder cannot be read: " + e.getMessage(), "Name one that can.");
        }
        Location files = files(layouts(given), file -> true);
        return (manifest, minor) ->
                files.find(manifest, minor).or(() -> definitions(schemas).find(manifest, minor));
    }

    private static Location definitions(Map<String, Tree.Mapping> schemas) {
        return (manifest, minor) ->
                Optional.ofNullable(schemas.get(kindOf(manifest))).map(SchemaFile::ofDefinition);
    }

    private static Location files(List<PathTemplate> templates, Predicate<Path> wanted) {
        return (manifest, minor) -> templates.stream()
                .flatMap(template -> template.paths(manifest, minor))
                .filter(wanted)
                .filter(Files::isRegularFile)
                .findFirst()
                .map(file -> SchemaFile.read(file, kindOf(manifest)));
    }

    private static String kindOf(Manifest manifest) {
        return manifest.apiVersion() + " " + manifest.kind();
    }

    private static List<PathTemplate> layouts(String folder) {
        String prefix = folder.isEmpty() || folder.endsWith("/") ? folder : folder + "/";
        return LAYOUTS.stream().map(layout -> new PathTemplate(prefix + layout)).toList();
    }

    private static boolean isYaml(Path file) {
        return file.toString().matches("(?i).*\\.ya?ml");
    }

    private static Path path(String given, String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw error(given, "this is not a path", "Correct the path.");
        }
    }

    private static UserError error(String given, String problem, String hint) {
        return new UserError("--schema-location " + given + ": " + problem, hint);
    }
}
