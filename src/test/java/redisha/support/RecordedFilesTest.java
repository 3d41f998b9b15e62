package redisha.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordedFilesTest {
    @Test
    void each_text_is_read_as_it_was_added_in_whatever_form_it_is_stored(@TempDir Path folder) throws IOException {
        Map<String, String> texts = new LinkedHashMap<>();
        for (int version = 1; version <= 3; version++) {
            String plain = lines("of version " + version, 300 + version) + lines("common", 3000);
            texts.put(version + "/plain", plain);
            texts.put(version + "/tls", plain.replaceAll("common \\d{3}0\n", "").replace("common 7\n", "@@ a\n-b\n"));
        }
        RecordedFiles files = new RecordedFiles(folder);

        for (Map.Entry<String, String> text : texts.entrySet()) {
            files.add(text.getKey(), text.getValue());
        }

        assertThat(folder.resolve("1/plain")).exists();
        assertThat(folder.resolve("3/tls.diff"))
                .as("2/tls is more like it, but is itself a difference")
                .content()
                .startsWith("--- 1/plain\n");
        assertThat(files.names()).containsExactlyElementsOf(texts.keySet());
        for (String name : texts.keySet()) {
            assertThat(files.read(name)).as(name).isEqualTo(texts.get(name));
        }
    }

    private static String lines(String words, int count) {
        return IntStream.range(0, count).mapToObj(i -> words + " " + i + "\n").collect(Collectors.joining());
    }
}
