package redisha.gitops;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.ManifestReader;
import redisha.manifest.NameFormat;
import redisha.repository.Git;
import redisha.repository.Glob;
import redisha.repository.GoTemplate;
import redisha.repository.WorkTree;
import redisha.values.ValuesFile;
import redisha.yaml.Placeholder;
import redisha.yaml.RepeatedKey;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** Reads a layer of values from a file or a text, or notes why it cannot be read. */
final class ValueFiles {
    private ValueFiles() {}

    /** A map, or a text with YAML in it. */
    static void addInline(ValueLayers values, Field inline) {
        values.notePlaceOfValues(inline);
        if (inline.isEmptyOrAbsent()) {
            return;
        }
        values.dependsOn(inline);
        boolean isTemplate = inline.manifest().kind().equals("ApplicationSet");
        if (inline.tree() instanceof Tree.Scalar text && text.value() instanceof String written) {
            String yaml = isTemplate ? GoTemplate.withoutExpressions(written) : written;
            Tree.Scalar within = new Tree.Scalar(yaml, yaml, true, text.where());
            byte[] file = WorkTree.bytes(WorkTree.fileOf(inline));
            read(values, inline, isTemplate ? written : "", twice -> YamlReader.readWithin(file, within, twice));
        } else {
            read(values, inline, "", twice -> List.of(inline.tree()));
        }
    }

    /** The file that an entry names, from the folder of that entry. */
    static void add(ValueLayers values, Field entry) {
        if (entry.exists()) {
            add(values, entry, WorkTree.in(WorkTree.folderOf(entry), entry.written()));
        }
    }

    /** The files that a name or a pattern means in the first of these folders that has any. */
    static void addAll(ValueLayers values, Field entry, List<Path> folders, String name, boolean isOptional) {
        boolean isPlain = !name.isEmpty() && !name.matches("(?s).*[\0${:\\[].*") && !Placeholder.isIn(name);
        List<Path> found = folders.stream()
                .map(folder -> Glob.files(folder, name))
                .filter(files -> !files.isEmpty())
                .findFirst()
                .orElse(List.of());
        found.forEach(file -> add(values, entry, Optional.of(file)));
        // A file that Git ignores is made before the tool runs.
        if (found.isEmpty()
                && !(isOptional
                        && isPlain
                        && !Git.ignores(folders.get(0).resolve(name).normalize()))) {
            add(values, entry, Optional.empty());
        }
    }

    /** Of the files of such a chart, only the defaults are known. */
    static void addOfRemoteChart(ValueLayers values, Field entry) {
        if (!entry.written().matches("(\\./)?values\\.yaml")) {
            add(values, entry, Optional.empty());
        }
    }

    static void add(ValueLayers values, Field entry, Optional<Path> found) {
        WorkTree tree = values.tree();
        Optional<String> obstacle =
                found.isEmpty() ? Optional.of("is not in the repository") : tree.obstacle(found.get());
        found.ifPresent(values.files()::add);
        if (found.isEmpty()
                && (GoTemplate.hasMark(entry.written()) || entry.written().contains("{{"))) {
            values.addUnseen(entry, "a template names a values file that was not found");
        } else if (obstacle.isPresent()) {
            // An address may have a password in it.
            String name = found.map(tree::name).orElse(entry.written());
            String shown = name.isEmpty() || name.contains(":")
                    ? "a values file"
                    : "the values file " + NameFormat.quoted(name);
            found.ifPresent(file -> values.unread().add(WorkTree.text(file)));
            values.addUnseen(entry.where(), shown + " " + obstacle.get(), Unseen.Reach.VALUES);
        } else {
            Path file = found.orElseThrow();
            String template = WorkTree.fileName(file).endsWith(".gotmpl") ? WorkTree.text(file) : "";
            byte[] yaml = template.isEmpty()
                    ? WorkTree.bytes(file)
                    : GoTemplate.withoutExpressions(template).getBytes(StandardCharsets.UTF_8);
            read(values, entry, template, twice -> YamlReader.read(tree.name(file), yaml, twice));
        }
    }

    /** @param template the text with its expressions; empty if the tool evaluates none */
    private static void read(
            ValueLayers values, Field entry, String template, Function<List<RepeatedKey>, List<Tree>> reading) {
        try {
            List<RepeatedKey> twice = new ArrayList<>();
            List<Tree> documents = reading.apply(twice).stream()
                    .filter(document -> Trees.field(document).exists())
                    .toList();
            Tree.Mapping layer = ValuesFile.map(entry.where().source(), documents);
            if (layer.get("sops") instanceof Tree.Mapping) {
                values.addUnseen(entry, "a values file is encrypted");
                values.unread().add(layer.plain());
                return;
            }
            if (GoTemplate.hasStatements(template)) {
                // What is wrong in a line of the template itself is wrong whenever that line is used.
                values.addUnseen(entry, "a template makes some values");
                values.unread().add(template);
            } else {
                values.repeated().addAll(twice);
            }
            values.layers().add(layer);
            if (documents.size() > 1) {
                values.addUnseen(
                        Trees.field(documents.get(1)), "only some versions of Helm read a second document of values");
            }
        } catch (UserError unreadable) {
            unreadable.asFindings(ManifestReader.UNREADABLE, entry.where().source()).stream()
                    .filter(error -> template.isEmpty() && !isCausedByPlaceholder(error.where()))
                    .forEach(values.findings()::add);
            values.addUnseen(entry, "some values cannot be read as YAML");
        }
    }

    /** A placeholder breaks YAML in its own line, or in the next one if it stands for whole lines. */
    private static boolean isCausedByPlaceholder(Position error) {
        List<String> lines = WorkTree.text(WorkTree.absolute(error.source()))
                .lines()
                .limit(error.line())
                .map(line -> line.replaceFirst("(^|\\s)#(?!\\{).*", "").strip())
                .filter(line -> !line.isEmpty())
                .toList();
        int last = lines.size() - 1;
        return last >= 0 && Placeholder.isIn(lines.get(last))
                || last >= 1 && Placeholder.isIn(lines.get(last - 1).replaceFirst(": .*", ""));
    }
}
