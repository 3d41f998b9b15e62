package redisha.render;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import redisha.yaml.YamlReader;
import tools.jackson.databind.ObjectMapper;

/** The Secret in which Helm stores a release: JSON, compressed as far as gzip can, in base64. */
final class HelmSecret {
    private HelmSecret() {}

    /** Chart.yaml and values.yaml are stored as data, without their comments, and every other file in base64. */
    static int size(Path chart, String manifests) throws IOException {
        List<Object> release = new ArrayList<>();
        try (Stream<Path> files = Files.walk(chart)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                String name = chart.relativize(file).toString();
                release.add(
                        name.equals("Chart.yaml") || name.equals("values.yaml")
                                ? YamlReader.read(name, Files.readString(file))
                                        .get(0)
                                        .plain()
                                : Map.of(name, Files.readAllBytes(file)));
            }
        }
        release.add(manifests);
        return stored(release);
    }

    /** Of a subchart, Helm stores only the manifests. */
    static int shareOfSubchart(String manifests) throws IOException {
        return stored(manifests);
    }

    private static int stored(Object release) throws IOException {
        ByteArrayOutputStream secret = new ByteArrayOutputStream();
        try (OutputStream out = new BestCompression(Base64.getEncoder().wrap(secret))) {
            new ObjectMapper().writeValue(out, release);
        }
        return secret.size();
    }

    private static final class BestCompression extends GZIPOutputStream {
        BestCompression(OutputStream out) throws IOException {
            super(out);
            def.setLevel(Deflater.BEST_COMPRESSION);
        }
    }
}
