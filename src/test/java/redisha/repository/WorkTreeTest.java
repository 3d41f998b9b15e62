package redisha.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.manifest.Manifest;

class WorkTreeTest {
    private static final String OBJECT = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s}\n";

    @TempDir
    private Path folder;

    @Test
    void a_file_of_the_input_is_read_once_for_its_signs_documents_and_objects() throws IOException {
        Path file = Files.writeString(folder.resolve("a.yaml"), OBJECT.formatted("first"));
        Sign first = Sign.anyOf("first");
        WorkTree tree = new WorkTree(List.of(folder.toString()), path -> false);

        tree.readInput(List.of(first));
        Files.writeString(file, OBJECT.formatted("second"));

        assertThat(tree.has(file, first)).isTrue();
        assertThat(tree.documents(file))
                .extracting(root -> root.manifest().name())
                .containsExactly("first");
        assertThat(objects(tree)).extracting(Manifest::name).containsExactly("first");
    }

    @Test
    void the_documents_of_a_large_file_keep_their_order() throws IOException {
        List<String> names =
                IntStream.range(0, 300).mapToObj(number -> "map-" + number).toList();
        String data = "data:\n  text: |\n" + "    a line of text\n".repeat(300);
        Files.writeString(
                folder.resolve("a.yaml"),
                names.stream().map(name -> OBJECT.formatted(name) + data).collect(Collectors.joining()));
        WorkTree tree = new WorkTree(List.of(folder.toString()), path -> false);

        tree.readInput(List.of());

        assertThat(objects(tree)).extracting(Manifest::name).isEqualTo(names);
    }

    @Test
    void a_file_that_is_given_twice_has_objects_of_its_own_each_time() throws IOException {
        Path file = Files.writeString(folder.resolve("a.yaml"), OBJECT.formatted("twice"));
        WorkTree tree = new WorkTree(List.of(folder.toString(), file.toString()), path -> false);

        tree.readInput(List.of());

        List<Manifest> objects = objects(tree);
        assertThat(objects).hasSize(2);
        assertThat(objects.get(0)).isEqualTo(objects.get(1)).isNotSameAs(objects.get(1));
    }

    private static List<Manifest> objects(WorkTree tree) {
        return ManifestFiles.readEach(tree, InputStream.nullInputStream()).stream()
                .flatMap(file -> file.content().manifests().stream())
                .toList();
    }
}
