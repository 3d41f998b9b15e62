package redisha.chart;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import redisha.finding.UserError;
import redisha.manifest.OutputFolder;

/** Charts on disk: a folder or an archive, all of it or nothing. */
public final class ChartFiles {
    /** Names the files of a run, so that the next one knows them from those of others. */
    private static final String INDEX = ".written-by-redisha";

    private static final String MARK = "# Written by redisha chart; each run replaces the folder.\n";

    private ChartFiles() {}

    /**
     * Writes the chart as a folder below another one.
     *
     * @return the folder, named as the chart
     * @throws UserError when it cannot be written, or holds something that is not of redisha
     */
    public static Path folder(Path parent, Chart chart) {
        Path folder = parent.resolve(chart.name());
        OutputFolder own = new OutputFolder(folder, "--output-dir " + folder);
        Map<String, String> files = new LinkedHashMap<>(chart.files());
        files.put(INDEX, MARK + String.join("\n", chart.files().keySet()) + "\n");
        own.replace(files, earlier(own));
        return folder;
    }

    private static Set<String> earlier(OutputFolder own) {
        Set<String> files = new TreeSet<>();
        own.text(INDEX).filter(text -> text.startsWith(MARK)).ifPresent(text -> {
            files.add(INDEX);
            text.lines().skip(1).forEach(files::add);
        });
        return files;
    }

    /**
     * Writes the chart as an archive into a folder, as {@code helm package} does.
     *
     * @return the archive: {@code NAME-VERSION.tgz}
     * @throws UserError when it cannot be written
     */
    public static Path archive(Path parent, Chart chart) {
        Path archive = parent.resolve(chart.name() + "-" + chart.version() + ".tgz");
        Path half = archive.resolveSibling("." + archive.getFileName() + ".half");
        try {
            Files.createDirectories(parent);
            try {
                Files.write(half, ChartArchive.of(chart));
                Files.move(half, archive, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(half);
            }
        } catch (IOException e) {
            throw new UserError(
                    "cannot write " + archive + ": " + OutputFolder.reason(e),
                    "Look whether you may write there, or give another folder.");
        }
        return archive;
    }

    /**
     * A chart as one file, as {@code helm push} takes it. Nothing of the machine, the user or the clock goes into it,
     * so the same chart has the same bytes wherever Java has the same zlib.
     */
    static final class ChartArchive {
        /** The first time that every archive format can tell. */
        private static final FileTime TIME = FileTime.from(Instant.parse("1980-01-01T00:00:00Z"));

        private static final int MODE = 0100644;

        private ChartArchive() {}

        static byte[] of(Chart chart) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (TarArchiveOutputStream tar =
                    new TarArchiveOutputStream(new GZIPOutputStream(bytes), StandardCharsets.UTF_8.name())) {
                tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
                for (Map.Entry<String, String> file : chart.files().entrySet()) {
                    add(tar, chart.name() + "/" + file.getKey(), file.getValue().getBytes(StandardCharsets.UTF_8));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return bytes.toByteArray();
        }

        private static void add(TarArchiveOutputStream tar, String path, byte[] content) throws IOException {
            TarArchiveEntry entry = new TarArchiveEntry(path);
            entry.setSize(content.length);
            entry.setMode(MODE);
            entry.setIds(0, 0);
            entry.setNames("", "");
            entry.setLastModifiedTime(TIME);
            tar.putArchiveEntry(entry);
            tar.write(content);
            tar.closeArchiveEntry();
        }
    }
}
