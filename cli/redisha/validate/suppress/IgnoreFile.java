package redisha.validate.suppress;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.repository.Glob;
import redisha.repository.WorkTree;
import redisha.validate.schema.SchemaCheck;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** A file such as {@code .redisha.yaml}, which lists rules to ignore and paths to leave out. */
public record IgnoreFile(List<Suppression> suppressions, Predicate<Path> excluded) {

    /** The named file; without a name {@code .redisha.yaml} in the current folder, if there is one. */
    public static Optional<IgnoreFile> find(Optional<Path> named) {
        return named.or(() -> Optional.of(Path.of(".redisha.yaml")).filter(Files::exists))
                .map(IgnoreFile::read);
    }

    /** @throws UserError when the file cannot be read, or does not keep to {@code config.schema.json} */
    static IgnoreFile read(Path file) {
        List<Tree> documents = YamlReader.read(file).stream()
                .filter(document -> document.plain() != null)
                .toList();
        if (documents.size() > 1) {
            throw new UserError(
                    documents.get(1).where() + ": a second document starts here", "Put all settings into the first.");
        }
        List<Suppression> suppressions = new ArrayList<>();
        List<String> excluded = new ArrayList<>();
        for (Tree document : documents) {
            List<Finding> errors = SchemaCheck.ofResource("/schemas/config.schema.json", "config")
                    .check(document);
            if (!errors.isEmpty()) {
                throw new UserError(errors);
            }
            Field settings = new Field(null, "", document, document.where());
            settings.at("ignore").items().forEach(entry -> suppressions.add(suppression(entry, file)));
            // As in .gitignore, a slash at the beginning means the folder of this file.
            settings.at("exclude").words().forEach(pattern -> excluded.add(pattern.replaceFirst("^/", "./")));
        }
        return new IgnoreFile(
                suppressions, paths(excluded, file.toAbsolutePath().normalize().getParent()));
    }

    /** The paths that match one of some patterns, which begin in a folder, and all paths below them. */
    public static Predicate<Path> paths(List<String> patterns, Path folder) {
        if (patterns.stream().anyMatch(String::isBlank)) {
            throw new UserError("a pattern to exclude is empty", "Name a file or folder, or remove the pattern.");
        }
        List<Pattern> globs = patterns.stream()
                .map(pattern -> pattern.strip().replace('\\', '/'))
                .map(pattern -> pattern.startsWith("/") ? relative(folder, pattern) : pattern)
                .map(pattern -> pattern.replaceAll("^(\\./)+|/+(\\*\\*)?$", ""))
                .flatMap(pattern -> Stream.of(Glob.of(pattern), Glob.of(pattern + "/**")))
                .toList();
        return path -> !globs.isEmpty() && matches(globs, relative(folder, path.toString()));
    }

    private static Suppression suppression(Field entry, Path file) {
        List<Pattern> files = globs(entry.at("files"));
        List<Pattern> objects = globs(entry.at("objects"));
        Path folder = file.toAbsolutePath().normalize().getParent();
        return new Suppression(
                entry.at("rule").textOrEmpty().strip(),
                entry.at("reason").textOrEmpty().strip(),
                entry.at("rule").where(),
                "",
                entry.path(),
                (object, source) ->
                        matches(objects, object) && (files.isEmpty() || matches(files, relative(folder, source))));
    }

    private static boolean matches(List<Pattern> globs, String text) {
        return globs.isEmpty()
                || globs.stream().anyMatch(glob -> glob.matcher(text).matches());
    }

    private static String relative(Path folder, String file) {
        return Glob.relative(folder, WorkTree.absolute(file));
    }

    private static List<Pattern> globs(Field patterns) {
        return patterns.words().stream()
                .map(pattern -> Glob.of(pattern.strip()))
                .toList();
    }
}
