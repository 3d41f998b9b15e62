package redisha.validate.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.support.ObjectEdit;
import redisha.validate.schema.KubernetesSchemas;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/**
 * The test data of one rule, an entry of a file in {@code src/test/resources/rules} that is named as the class of the rule:
 *
 * <ul>
 *   <li>{@code of}: objects that keep the promise; the name of a file in {@code objects/}, an object, or a list of these.
 *       For a rule about updates they are what is installed
 *   <li>{@code keeps}: edits after which the promise still holds
 *   <li>{@code breaks}: edits that break it; what the rule finds then is in the {@code .txt} beside the file
 *   <li>{@code mutants}: mistakes in what redisha renders that this rule finds, see {@link Mutant}
 *   <li>{@code kube}: the minor release of Kubernetes 1, the newest known when it is not given
 * </ul>
 *
 * <p>{@link ObjectEdit} says how an edit is written. One with {@code each: [a, b]} is made once for each of these, which takes the
 * place of the word {@code EACH}. That is how each name in a list of a rule gets its case.
 */
public record RuleCases(String rule, Field field) {
    private static final Path FOLDER = Path.of("src/test/resources/rules");
    private static final List<String> KEYS = List.of("of", "keeps", "breaks", "mutants", "kube");
    private static final String EACH = "EACH";
    private static final Map<Path, List<Tree>> READ = new ConcurrentHashMap<>();

    public RuleCases {
        assertThat(field.entries().keySet()).as(rule).isSubsetOf(KEYS);
    }

    /** The files of all rules, and {@code schema.yaml} with the mutants of the schema layer. */
    public static List<Path> files() {
        try (Stream<Path> files = Files.walk(FOLDER, 2)) {
            return files.filter(
                            file -> file.toString().endsWith(".yaml") && !file.startsWith(FOLDER.resolve("objects")))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static List<RuleCases> all() {
        return files().stream().flatMap(file -> in(file).stream()).toList();
    }

    /** The rules of a file; their layer is its folder. */
    public static List<RuleCases> in(Path file) {
        Path parent = FOLDER.relativize(file).getParent();
        String layer = parent == null ? "schema" : parent.toString();
        return trees(file).stream()
                .flatMap(tree -> root(tree).entries().entrySet().stream())
                .map(entry -> new RuleCases(layer + "/" + entry.getKey(), entry.getValue()))
                .toList();
    }

    /** What every edit starts from. */
    public List<Manifest> objects() {
        return objects(field.at("of"));
    }

    /** The objects after each edit that keeps the promise. */
    public List<List<Manifest>> keeps() {
        return edited("keeps");
    }

    /** The objects after each edit that breaks the promise. */
    public List<List<Manifest>> breaks() {
        return edited("breaks");
    }

    public int minor() {
        return (int) field.at("kube").integer().orElse(KubernetesSchemas.NEWEST_MINOR);
    }

    List<Mutant> mutants() {
        return field.at("mutants").items().stream()
                .map(edit -> new Mutant(rule, edit))
                .toList();
    }

    private List<List<Manifest>> edited(String key) {
        return field.at(key).items().stream()
                .flatMap(RuleCases::variants)
                .map(edit -> ObjectEdit.objects(edit.at("of").exists() ? objects(edit.at("of")) : objects(), edit))
                .toList();
    }

    private static Stream<Field> variants(Field edit) {
        return edit.at("each").exists()
                ? edit.at("each").items().stream().map(item -> root(Tree.of(filled(edit.plain(), item), item.where())))
                : Stream.of(edit);
    }

    private static Object filled(Object value, Field item) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            map.forEach((key, each) -> entries.put(filled(key, item), filled(each, item)));
            return entries;
        }
        if (value instanceof List<?> list) {
            return list.stream().map(each -> filled(each, item)).toList();
        }
        if (value instanceof String text) {
            return text.equals(EACH) ? item.plain() : text.replace(EACH, item.written());
        }
        return value;
    }

    private static List<Manifest> objects(Field of) {
        if (of.tree() instanceof Tree.Mapping object) {
            return List.of(new Manifest(of.where().source(), object));
        }
        if (of.text().isPresent()) {
            Path file = FOLDER.resolve("objects").resolve(of.textOrEmpty() + ".yaml");
            return trees(file).stream()
                    .map(tree -> new Manifest(file.toString(), (Tree.Mapping) tree))
                    .toList();
        }
        List<Manifest> objects = new ArrayList<>();
        of.items().forEach(item -> objects.addAll(objects(item)));
        assertThat(objects).as(of.where().toString()).isNotEmpty();
        return objects;
    }

    private static Field root(Tree tree) {
        return new Field(null, "", tree, tree.where());
    }

    private static List<Tree> trees(Path file) {
        return READ.computeIfAbsent(file, any -> {
            try {
                return YamlReader.read(file.toString(), Files.readString(file));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
