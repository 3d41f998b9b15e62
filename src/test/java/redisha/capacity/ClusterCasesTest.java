package redisha.capacity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.command.Main;
import redisha.yaml.YamlReader;

/**
 * What a real cluster did. Each folder has the cluster as {@code kubectl get} printed it, one object a line, and
 * {@code case.yaml}:
 *
 * <ul>
 *   <li>{@code cluster}: what happened, for readers
 *   <li>{@code ask}: more options of {@code redisha capacity --release rel -n demo --profile redis-ha}
 *   <li>{@code answer}: what the JSON report has to say; other keys, and other items of a list, do not matter
 * </ul>
 */
@Tag("slow")
class ClusterCasesTest {
    private static final Path CASES = Path.of("src/test/resources/cluster-cases/capacity");

    static Stream<String> cases() throws IOException {
        try (Stream<Path> folders = Files.list(CASES)) {
            return folders.map(folder -> folder.getFileName().toString()).sorted().toList().stream();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void redisha_says_what_the_cluster_did(String name) throws IOException {
        Path folder = CASES.resolve(name);
        Map<?, ?> given = (Map<?, ?>) tree(Files.readString(folder.resolve("case.yaml")));
        List<String> arguments = new ArrayList<>(List.of(
                "capacity", "--release", "rel", "-n", "demo", "--profile", "redis-ha", "-o", "json", "--cluster"));
        arguments.add(folder.resolve("cluster.json").toString());
        arguments.addAll(List.of(given.get("ask").toString().split(" ")));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();

        Main.run(
                InputStream.nullInputStream(),
                new PrintStream(out, false, UTF_8),
                new PrintStream(err, false, UTF_8),
                arguments.toArray(String[]::new));

        assertThat(err.toString(UTF_8)).isEmpty();
        Object answer = given.get("answer");
        assertThat(part(tree(out.toString(UTF_8)), answer))
                .as("%s", given.get("cluster"))
                .isEqualTo(answer);
    }

    private static Object tree(String text) {
        return YamlReader.read("case", text).get(0).plain();
    }

    /** What a value has where something is expected. In a list, items come in any order. */
    private static Object part(Object value, Object expected) {
        if (value instanceof Map<?, ?> map && expected instanceof Map<?, ?> keys) {
            Map<Object, Object> part = new LinkedHashMap<>();
            keys.forEach((key, each) -> part.put(key, part(map.get(key), each)));
            return part;
        }
        if (value instanceof List<?> list && expected instanceof List<?> items && !items.isEmpty()) {
            List<Object> part = new ArrayList<>();
            for (int index = 0; index < items.size(); index++) {
                Object item = items.get(index);
                Object there = index < list.size() ? part(list.get(index), item) : "nothing";
                part.add(list.stream().map(each -> part(each, item)).anyMatch(item::equals) ? item : there);
            }
            return part;
        }
        return value;
    }
}
