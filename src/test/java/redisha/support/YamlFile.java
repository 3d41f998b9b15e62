package redisha.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import redisha.yaml.YamlReader;

/** Files of the repository that tell other tools about redisha. */
public final class YamlFile {

    private YamlFile() {}

    public static Object read(String path) {
        try {
            return YamlReader.read(path, Files.readAllBytes(Path.of(path)))
                    .get(0)
                    .plain();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Map<String, Object> map(Object value) {
        Map<String, Object> map = new LinkedHashMap<>();
        ((Map<?, ?>) value).forEach((key, each) -> map.put((String) key, each));
        return map;
    }

    public static List<Map<String, Object>> maps(Object value) {
        return ((List<?>) value).stream().map(YamlFile::map).toList();
    }
}
