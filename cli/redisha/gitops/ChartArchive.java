package redisha.gitops;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import redisha.finding.UserError;
import redisha.gitops.ChartReference.Maker;
import redisha.manifest.Field;
import redisha.values.ValuesFile;
import redisha.values.ValuesSchema;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** A packaged chart that a declaration contains: its Chart.yaml and its values.yaml. */
record ChartArchive(Field description, Tree.Mapping values) {
    /** Helm refuses a chart that unpacks to more. */
    private static final long LARGEST = 100 << 20;

    /** Empty if the text is no chart in Base64. */
    static Optional<ChartArchive> read(String base64) {
        Map<String, Tree.Mapping> files = new HashMap<>();
        try (TarArchiveInputStream tar = new TarArchiveInputStream(new GZIPInputStream(
                new ByteArrayInputStream(Base64.getMimeDecoder().decode(base64))))) {
            long size = 0;
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                size += entry.getRealSize();
                if (size > LARGEST) {
                    return Optional.empty();
                }
                String name = entry.getName().replaceFirst("^[^/]*/", "");
                if (name.equals("Chart.yaml") || name.equals("values.yaml")) {
                    files.put(name, ValuesFile.map(name, YamlReader.read(name, tar.readAllBytes())));
                }
            }
        } catch (IOException | IllegalArgumentException | UserError noChart) {
            return Optional.empty();
        }
        return Optional.ofNullable(files.get("Chart.yaml"))
                .map(chart -> new ChartArchive(
                        Trees.field(chart), files.getOrDefault("values.yaml", Tree.Mapping.empty(chart.where()))));
    }

    ChartReference chart() {
        if (isGenerated() || isParent()) {
            return ChartReference.by(isGenerated() ? Maker.REDISHA : Maker.UNKNOWN);
        }
        return description.at("name").written().equals(ChartReference.NAME)
                ? ChartReference.by(Maker.OTHER)
                : new ChartReference("", "", "", Optional.empty());
    }

    private boolean isGenerated() {
        return description.at("annotations", "generatedAs").exists();
    }

    private boolean isParent() {
        return description.at("dependencies").children().anyMatch(each -> each.at("name")
                .written()
                .equals(ChartReference.NAME));
    }

    /** A generated chart has the values that it was made with. Findings about them stand at the archive. */
    void addOwnValuesTo(ValueLayers layers, Field archive) {
        if (isGenerated()) {
            Object own =
                    Trees.difference(values, ValuesSchema.load().defaults()).plain();
            layers.layers().add((Tree.Mapping) Tree.of(own, archive.where()));
        } else if (isParent()) {
            layers.addUnseen(archive, "the parent chart is in an archive", Unseen.Reach.EVERYTHING);
        }
    }
}
