package redisha.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import redisha.chart.ChartFiles.ChartArchive;

class ChartArchiveTest {

    @Test
    void the_same_chart_unpacks_to_the_same_bytes_on_every_machine_and_jdk()
            throws IOException, NoSuchAlgorithmException {
        byte[] archive = ChartArchive.of(chart("a".repeat(100_000), "{{ .Values.tag }} \u00fc\n"));
        byte[] tar = new GZIPInputStream(new ByteArrayInputStream(archive)).readAllBytes();

        assertThat(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(tar)))
                .isEqualTo("03f588cc0e05d62fb3a391d83851de1ebba4a1a4dc6ec97e44c20a5c43ccbc70");
    }

    @Test
    void what_went_in_comes_out_in_its_order() throws IOException {
        assertThat(unpacked(ChartArchive.of(chart("name: redis-ha\n", ""))))
                .containsExactly(
                        Map.entry("redis-ha/Chart.yaml", "name: redis-ha\n"),
                        Map.entry("redis-ha/templates/a.yaml", ""));
    }

    @Test
    void an_entry_tells_nothing_of_who_made_it_and_when() throws IOException {
        for (TarArchiveEntry entry : entries(ChartArchive.of(chart("a", "b")))) {
            assertThat(entry.getLastModifiedTime()).hasToString("1980-01-01T00:00:00Z");
            assertThat(entry.getLongUserId()).isZero();
            assertThat(entry.getLongGroupId()).isZero();
            assertThat(entry.getUserName()).isEmpty();
            assertThat(entry.getGroupName()).isEmpty();
            assertThat(entry.getMode()).isEqualTo(0100644);
        }
    }

    @Test
    void the_archive_is_compressed() {
        assertThat(ChartArchive.of(chart("a".repeat(100_000), "b"))).hasSizeLessThan(1_000);
    }

    private static Chart chart(String chart, String template) {
        return new Chart("redis-ha", "1.4.0", new TreeMap<>(Map.of("Chart.yaml", chart, "templates/a.yaml", template)));
    }

    private static Map<String, String> unpacked(byte[] archive) throws IOException {
        Map<String, String> files = new LinkedHashMap<>();
        try (TarArchiveInputStream tar = open(archive)) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                files.put(entry.getName(), new String(tar.readAllBytes(), UTF_8));
            }
        }
        return files;
    }

    private static List<TarArchiveEntry> entries(byte[] archive) throws IOException {
        List<TarArchiveEntry> entries = new ArrayList<>();
        try (TarArchiveInputStream tar = open(archive)) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                entries.add(entry);
            }
        }
        return entries;
    }

    private static TarArchiveInputStream open(byte[] archive) throws IOException {
        return new TarArchiveInputStream(new GZIPInputStream(new ByteArrayInputStream(archive)));
    }
}
