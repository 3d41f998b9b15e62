package redisha.values;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.SimilarWord;
import redisha.finding.UserError;
import redisha.values.ValuesSearch.Section;
import redisha.yaml.InputFiles;
import redisha.yaml.KeyPath;
import redisha.yaml.LookAlikes;
import redisha.yaml.RepeatedKey;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/**
 * A file that {@code -f} names; also reads the files of {@code --set-file} and those that come with redisha.
 *
 * @param source how messages call it
 * @param documents those that are not empty
 * @param chart whose values are looked for
 * @param section the values of that chart in it, if the file holds more than them
 * @param repeated the keys that it has twice; see {@link #repeatedKeysOutside}
 * @param remarks findings from reading the release that it declares
 */
public record ValuesFile(
        String source,
        List<Tree> documents,
        SearchedChart chart,
        Optional<Section> section,
        List<RepeatedKey> repeated,
        List<Finding> remarks) {
    /** More than any values file needs; larger ones are refused before they fill the memory. */
    private static final int LARGEST = 16 << 20;

    static final String RULE = "values/section";

    /**
     * Reads a file.
     *
     * @param name a path, or {@code -} for the standard input
     * @param under the dotted key whose map holds the values; empty to look for them
     */
    public static ValuesFile read(String name, InputStream stdin, String under, SearchedChart chart) {
        return read(name, stdin, under, chart, found -> found);
    }

    /** The same for a chart whose name is a common key; {@code choice} keeps the sections that are its values. */
    public static ValuesFile read(
            String name, InputStream stdin, String under, SearchedChart chart, UnaryOperator<List<Section>> choice) {
        String source = name.equals("-") ? "<stdin>" : name;
        byte[] bytes = bytes(name, stdin);
        List<RepeatedKey> repeated = new ArrayList<>();
        List<Tree> documents = filled(YamlReader.read(source, bytes, repeated));
        List<Section> found = choice.apply(ValuesSearch.in(documents, bytes, under, chart.byNameOnly(), repeated));
        if (found.isEmpty() && under.isEmpty() && !documents.isEmpty() && !isValues(documents.get(0), chart.whole())) {
            found = choice.apply(ValuesSearch.in(documents, bytes, under, chart, repeated));
            if (found.isEmpty() && documents.stream().anyMatch(ValuesFile::isObject)) {
                if (!repeated.isEmpty()) {
                    throw RepeatedKey.refusal(repeated.stream().distinct().toList());
                }
                throw new UserError(
                        documents.get(0).where(),
                        "there are no values of " + chart.title() + " in this Kubernetes object",
                        "Give a values file. 'redisha validate FILE' checks manifests.");
            }
        }
        if (found.size() > 1) {
            throw several(found, chart);
        }
        return new ValuesFile(
                source,
                documents,
                chart,
                found.stream().findFirst(),
                repeated.stream().distinct().toList(),
                List.of());
    }

    /** A file that declares one release, whose layers have been merged into a section. */
    public static ValuesFile declared(
            String name, Tree document, Section values, List<RepeatedKey> repeated, List<Finding> remarks) {
        SearchedChart chart = new ValuesShape(ValuesSchema.load().root()).chart();
        return new ValuesFile(name, List.of(document), chart, Optional.of(values), repeated, remarks);
    }

    /** Two layers of values as one. */
    public static Tree.Mapping merged(Tree.Mapping below, Tree.Mapping above) {
        return MergedValues.over(below, above);
    }

    /** The same file with a section that another file has, if it has none of its own. */
    ValuesFile orSection(String path) {
        List<String> keys = KeyPath.keys(path);
        Tree tree = section.isPresent() ? null : whole();
        for (String key : keys) {
            tree = tree instanceof Tree.Mapping map ? map.get(key) : null;
        }
        if (!(tree instanceof Tree.Mapping)) {
            return this;
        }
        Tree.Mapping global =
                whole().get("global") instanceof Tree.Mapping map ? map : Tree.Mapping.empty(tree.where());
        return new ValuesFile(
                source,
                documents,
                chart,
                Optional.of(new Section(path, tree, global, List.of(), null, List.of())),
                repeated,
                remarks);
    }

    /**
     * Warnings about keys that are given twice in the parts of the file that belong to others.
     *
     * @param taken the values that are taken from this file
     * @throws UserError when such a key is among these values, or decides which they are
     */
    public List<Finding> repeatedKeysOutside(Tree.Mapping taken) {
        if (repeated.isEmpty()) {
            return List.of();
        }
        Set<String> deciding = new HashSet<>(List.of("global", "chart", "values"));
        section.ifPresent(found -> deciding.addAll(KeyPath.keys(found.path().replaceAll("\\[\\d+]", ""))));
        Set<Position> inside = keyPositions(taken).collect(Collectors.toSet());
        if (repeated.stream()
                .anyMatch(key -> deciding.contains(key.name())
                        || inside.contains(key.error().where()))) {
            throw RepeatedKey.refusal(repeated);
        }
        return repeated.stream()
                .map(RepeatedKey::error)
                .map(error -> Finding.warning(RULE, error.where(), "", error.problem(), error.hint()))
                .toList();
    }

    static Stream<Position> keyPositions(Tree tree) {
        if (tree instanceof Tree.Mapping map) {
            return map.entries().values().stream()
                    .flatMap(entry -> Stream.concat(Stream.of(entry.where()), keyPositions(entry.value())));
        }
        return tree instanceof Tree.Sequence list
                ? list.items().stream().flatMap(ValuesFile::keyPositions)
                : Stream.empty();
    }

    /** What the user should know about what is read. */
    public List<Finding> notes(String under) {
        if (section.isEmpty()) {
            return documents.stream()
                    .skip(1)
                    .limit(1)
                    .map(second -> Finding.warning(
                            RULE,
                            second.where(),
                            "",
                            "a second document starts here; like Helm, redisha ignores it",
                            ""))
                    .toList();
        }
        Section values = section.get();
        boolean none = MergedValues.isNull(values.tree());
        String problem = none
                ? "there are no values for " + chart.title()
                : "the values for " + chart.title() + " are taken from here";
        List<Finding> notes = new ArrayList<>(remarks);
        if (under.isEmpty()) {
            notes.add(new Finding(RULE, Severity.INFO, values.tree().where(), values.path(), problem, ""));
        }
        values.unread()
                .forEach(more -> notes.add(Finding.warning(
                        RULE,
                        more.where(),
                        more.key(),
                        more.key().equals("values") && values.path().contains("valuesObject")
                                ? "is ignored beside valuesObject, as in Argo CD"
                                : "is not read, so these values are missing",
                        "Give them with -f or --set as well.")));
        return notes;
    }

    private static boolean isValues(Tree document, Predicate<Tree.Mapping> whole) {
        return document instanceof Tree.Mapping map && whole.test(map);
    }

    static boolean isObject(Tree document) {
        return document instanceof Tree.Mapping map && map.get("apiVersion") != null && map.get("kind") != null;
    }

    private static UserError several(List<Section> found, SearchedChart chart) {
        List<String> paths = found.stream().map(Section::path).distinct().toList();
        String places = found.stream()
                .map(one -> one.path() + " (line " + one.tree().where().line() + ")")
                .collect(Collectors.joining(", "));
        return new UserError(
                found.get(0).tree().where().source() + ": there are several sections with values of " + chart.title()
                        + ": " + places,
                paths.size() == found.size()
                        ? "Choose one, for example with --under " + paths.get(0) + "."
                        : "Put the document that you want into a file of its own.");
    }

    /**
     * The values below a key, or all for an empty one.
     *
     * @throws UserError when there is no such key
     */
    public Tree.Mapping below(String under) {
        if (section.isPresent() || under.isEmpty()) {
            return section.map(Section::values).orElseGet(this::whole);
        }
        List<String> others = whole().entries().keySet().stream()
                .filter(key -> !key.equals(under))
                .toList();
        throw new UserError(
                source + ": --under " + under + ": there is no map with this key in the file",
                SimilarWord.didYouMean(under, others).orElse("Name a key of the file, or remove --under."));
    }

    /** All values of the file. Like Helm, redisha takes those of the first document. */
    public Tree.Mapping whole() {
        return map(source, documents.stream().limit(1).toList());
    }

    /** The text of a file for {@code --set-file}. */
    static String text(String name) {
        if (name.equals("-")) {
            throw new UserError("--set-file does not read '-'", "Name a file, such as /dev/stdin.");
        }
        return YamlReader.text(name, bytes(name, InputStream.nullInputStream()));
    }

    /** The text of a file or a pipe in any encoding; empty if it cannot be read, which whoever needs its content reports. */
    public static String anyText(String name) {
        try {
            return YamlReader.anyText(bytes(name, InputStream.nullInputStream()));
        } catch (UserError _) {
            return "";
        }
    }

    /** The text of a file that comes with redisha, by its absolute name. */
    public static String bundled(String name) {
        try (InputStream in = ValuesFile.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The one map of a values file; an empty file sets nothing. */
    public static Tree.Mapping map(String source, List<Tree> documents) {
        Tree values = filled(documents).stream().findFirst().orElse(Tree.Mapping.empty(Position.of(source)));
        if (values instanceof Tree.Mapping map) {
            return map;
        }
        throw new UserError(
                values.where(),
                "values are a map of keys, and this is not a map",
                LookAlikes.hint(values instanceof Tree.Scalar text ? text.source() : "")
                        .orElse("Write key: value lines, such as replicas: 3."));
    }

    private static List<Tree> filled(List<Tree> documents) {
        return documents.stream()
                .filter(document -> !MergedValues.isNull(document))
                .toList();
    }

    private static byte[] bytes(String name, InputStream stdin) {
        try (InputStream in = name.equals("-") ? copyOf(stdin) : InputFiles.open(file(name))) {
            byte[] bytes = in.readNBytes(LARGEST + 1);
            if (bytes.length > LARGEST) {
                throw new UserError(
                        "cannot read " + name + ": it is larger than " + (LARGEST >> 20) + " MiB",
                        "Values files are small; check the name.");
            }
            return bytes;
        } catch (IOException e) {
            throw UserError.cannotRead(name, e);
        }
    }

    /** A comparison reads the values a second time. */
    private static InputStream copyOf(InputStream stdin) throws IOException {
        synchronized (ValuesFile.class) {
            stdin.mark(LARGEST + 1);
            byte[] bytes = stdin.readNBytes(LARGEST + 1);
            if (stdin.markSupported()) {
                stdin.reset();
            }
            return new ByteArrayInputStream(bytes);
        }
    }

    private static Path file(String name) throws IOException {
        try {
            Path path = Path.of(name);
            if (Files.isDirectory(path)) {
                throw new IOException("it is a directory");
            }
            return path;
        } catch (InvalidPathException e) {
            throw new IOException("that is not a file name", e);
        }
    }
}
