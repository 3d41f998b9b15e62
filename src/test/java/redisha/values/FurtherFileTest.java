package redisha.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.finding.Finding;

/** Keys that parent charts have too, in a file without a section, beside a file with one. */
class FurtherFileTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    server: {}, redis-ha: {}        | extraObjects: [a]                    | extraObjects | false | only global is taken
                    server: {}, redis-ha: {}        | extraObjects: [a], ingress: {a: b}   | extraObjects | false | only global is taken
                    server: {}, redis-ha: {}        | extraObjects: [a], global: {}        | extraObjects | false | is not read
                    redis: {}, a: 1, redis-ha: {}   | extraObjects: [a], redis: {}         | extraObjects | false | is not read
                    server: {}, redis-ha: {}        | extraObjects: [a], haproxy: {}       | extraObjects | true  | Helm would give it
                    server: {}, redis-ha: {}        | profile: production                  | profile      | false | only global is taken
                    server: {}, redis-ha: {}        | profile: home-lab                    | profile      | true  | Helm would give it
                    chart: redis-ha, values: {}     | extraObjects: [a]                    | extraObjects | true  | taken from here
                    apiVersion: v1, kind: ConfigMap, data: {values.yaml: "sentinel: {}"} | extraObjects: [a] | extraObjects | true | taken from here
                    extraObjects: [a], existingSecret: b, redis-ha: {} | global: {}        | extraObjects | false | stands outside
                    """)
    void a_key_is_read_only_if_it_is_plainly_ours(
            String first, String further, String key, boolean isRead, String message) throws IOException {
        List<String> files = List.of(file("first.yaml", first), file("further.yaml", further));

        MergedValues values = new ValuesReader(ValuesSchema.load(), tree -> List.of(), InputStream.nullInputStream())
                .read(new ValuesReader.Request(List.of(), files, "", Map.of(), false));

        assertThat(values.truthy(key)).isEqualTo(isRead);
        assertThat(values.warnings()).extracting(Finding::problem).anyMatch(problem -> problem.contains(message));
    }

    private String file(String name, String entries) throws IOException {
        return Files.writeString(folder.resolve(name), "{" + entries + "}").toString();
    }
}
