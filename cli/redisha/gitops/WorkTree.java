package redisha.gitops;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.validate.repository.GitIgnore;
import redisha.validate.suppress.IgnoreFile;
import redisha.yaml.RepeatedKey;
import redisha.yaml.Tree;
import redisha.yaml.YamlDocument;
import redisha.yaml.YamlReader;

/**
 * The YAML files of the input, and of the Git repository around it. A hook gets only the files of a commit, but the
 * other layers of a release and the source of its chart are in other files. All paths are absolute.
 */
final class WorkTree {
    private static final Pattern HELMFILE = Pattern.compile("(?m)^releases:");

    private static final Pattern WILDCARD = Pattern.compile("[*?\\[]");

    /** How the files of git-crypt, Ansible Vault, age, GnuPG and transcrypt begin. */
    private static final Pattern ENCRYPTED =
            Pattern.compile("\0GITCRYPT\0|\\$ANSIBLE_VAULT|age-encryption\\.org|-----BEGIN |U2FsdGVk");

    /** The limit for a values file. */
    private static final int LARGEST = 16 << 20;

    /** Each path of the input, with the way in which the user wrote it. */
    private final Map<Path, Path> input = new LinkedHashMap<>();

    private final Predicate<Path> isExcluded;
    private final Set<Path> files = new TreeSet<>();
    private final Map<Path, List<Field>> documents = new HashMap<>();

    WorkTree(List<String> paths, Predicate<Path> isExcluded) {
        this.isExcluded = isExcluded;
        paths.stream().filter(path -> !path.equals("-")).forEach(path -> input.put(absolute(path), Path.of(path)));
        input.keySet().forEach(path -> walk(path, folder -> false));
    }

    /** Adds the rest of the repositories that the input is in, without the folders that Git ignores. */
    void addSurroundings() {
        GitIgnore ignored = new GitIgnore();
        input.keySet().stream()
                .flatMap(path -> upwards(path).stream().filter(WorkTree::isTop))
                .filter(top -> !input.containsKey(top))
                .distinct()
                .forEach(top -> walk(top, ignored::names));
    }

    private void walk(Path start, Predicate<Path> isIgnored) {
        try {
            Files.walkFileTree(start, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                    boolean isLeftOut = !folder.equals(start)
                            && (fileName(folder).startsWith(".")
                                    || input.containsKey(folder)
                                    || isExcluded.test(folder)
                                    || isIgnored.test(folder));
                    return isLeftOut ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    String name = fileName(file).toLowerCase(Locale.ROOT);
                    boolean isYaml = name.endsWith(".yaml") || name.endsWith(".yml") || name.endsWith(".gotmpl");
                    if (isYaml && !name.startsWith(".") && !isExcluded.test(file)) {
                        files.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                }

                /** The reader of manifests reports it. */
                @Override
                public FileVisitResult visitFileFailed(Path file, IOException e) {
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw UserError.cannotRead(name(start), e);
        }
    }

    Set<Path> files() {
        return files;
    }

    boolean isInput(Path file) {
        return !isExcluded.test(file) && inputAround(file).isPresent();
    }

    private Optional<Path> inputAround(Path file) {
        return Stream.iterate(file, Objects::nonNull, Path::getParent)
                .filter(input::containsKey)
                .findFirst();
    }

    /** How findings name a file. */
    String name(Path file) {
        return inputAround(file)
                .map(given -> input.get(given).resolve(given.relativize(file)))
                .orElseGet(() -> input.values().iterator().next().isAbsolute()
                        ? file
                        : absolute("").relativize(file))
                .toString();
    }

    static Path absolute(String name) {
        return Path.of(name).toAbsolutePath().normalize();
    }

    static String fileName(Path file) {
        return String.valueOf(file.getFileName());
    }

    static Path fileOf(Field field) {
        return absolute(field.where().source());
    }

    static Path folderOf(Field field) {
        return fileOf(field).getParent();
    }

    /** The file or folder of this name, if it exists. */
    static Optional<Path> in(Path folder, String name) {
        return Optional.of(name)
                .filter(text -> !text.isEmpty() && text.indexOf(0) < 0)
                .map(text -> folder.resolve(text).normalize())
                .filter(Files::exists);
    }

    /** The same for a name that begins at the top of the repository. */
    static Optional<Path> fromTop(Field near, String name) {
        return tops(near).stream()
                .flatMap(folder -> in(folder, name.replaceFirst("^/+", "")).stream())
                .findFirst();
    }

    /** The folders above a field that may be the top of its repository, the most likely one first. */
    static List<Path> tops(Field near) {
        List<Path> folders = upwards(folderOf(near));
        Path last = folders.get(folders.size() - 1);
        return isTop(last) ? Stream.concat(Stream.of(last), folders.stream()).toList() : folders;
    }

    /** What a name or a pattern means in the first of these folders that has it, in the order of the names. */
    static List<Path> matching(List<Path> folders, String name) {
        return folders.stream()
                .map(folder -> matching(folder, name))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private static List<Path> matching(Path folder, String name) {
        if (name.indexOf(0) >= 0 || !WILDCARD.matcher(name).find()) {
            return Stream.of(name)
                    .filter(text -> text.indexOf(0) < 0)
                    .map(text -> folder.resolve(text).normalize())
                    .filter(path -> Files.exists(path, LinkOption.NOFOLLOW_LINKS))
                    .toList();
        }
        String fixed = name.replaceFirst("[^/]*" + WILDCARD + ".*", "");
        String rest = name.substring(fixed.length());
        Path start = folder.resolve(fixed).normalize();
        Pattern pattern = IgnoreFile.glob(rest);
        int depth = rest.contains("**") ? Integer.MAX_VALUE : rest.split("/").length;
        try (Stream<Path> all = Files.walk(start.resolve("."), depth)) {
            return all.map(Path::normalize)
                    .filter(path -> !Files.isDirectory(path))
                    .filter(path -> pattern.matcher(
                                    start.relativize(path).toString().replace('\\', '/'))
                            .matches())
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException none) {
            return List.of();
        }
    }

    /** Why the text of a file is not what a tool gets, as the end of a sentence about it. */
    Optional<String> obstacle(Path file) {
        try {
            if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
                return Optional.of("cannot be read");
            }
            if (Files.size(file) > LARGEST) {
                return Optional.of("is larger than " + (LARGEST >> 20) + " MiB");
            }
            Optional<Path> top = upwards(file).stream()
                    .filter(WorkTree::isTop)
                    .findFirst()
                    .or(() -> inputAround(file).filter(Files::isDirectory));
            if (top.isPresent() && !file.toRealPath().startsWith(top.get().toRealPath())) {
                return Optional.of("is a link that leads out of the repository");
            }
        } catch (IOException unreadable) {
            return Optional.of("cannot be read");
        }
        String text = text(file);
        if (text.startsWith("version https://git-lfs.")) {
            return Optional.of("is stored in Git LFS");
        }
        return Optional.of("is encrypted")
                .filter(reason -> ENCRYPTED.matcher(text).lookingAt());
    }

    private static List<Path> upwards(Path path) {
        return Stream.iterate(path, Objects::nonNull, each -> isTop(each) ? null : each.getParent())
                .toList();
    }

    private static boolean isTop(Path folder) {
        return folder.resolve(".git").toFile().exists();
    }

    /** Empty for a file that cannot be read, which the reader of manifests reports. */
    static byte[] bytes(Path file) {
        try {
            return Files.isRegularFile(file) && Files.size(file) <= LARGEST ? Files.readAllBytes(file) : new byte[0];
        } catch (IOException unreadable) {
            return new byte[0];
        }
    }

    static String text(Path file) {
        byte[] bytes = bytes(file);
        boolean isWide = bytes.length > 1 && bytes[0] + bytes[1] == (byte) 0xFE + (byte) 0xFF;
        return new String(bytes, isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).replace("\uFEFF", "");
    }

    /** The texts of all files below a folder; empty if there is no such folder. */
    static String textBelow(Path folder) {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.map(WorkTree::text).collect(Collectors.joining());
        } catch (IOException | UncheckedIOException unreadable) {
            return "";
        }
    }

    static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Whether Helm or Helmfile evaluates the expressions of a file before it is read as YAML. */
    static boolean isTemplate(Path file) {
        String text = text(file);
        if (!text.contains("{{")) {
            return false;
        }
        return fileName(file).endsWith(".gotmpl")
                || fileName(file).startsWith("helmfile")
                || file.getParent().endsWith("helmfile.d")
                || HELMFILE.matcher(text).find()
                || Stream.iterate(file.getParent(), Objects::nonNull, Path::getParent)
                        .anyMatch(folder ->
                                folder.endsWith("templates") && Files.exists(folder.resolveSibling("Chart.yaml")));
    }

    /** The documents of a file that are maps and can be read. */
    List<Field> documents(Path file) {
        return documents.computeIfAbsent(
                file, key -> isTemplate(file) ? templateDocuments(file) : maps(file, bytes(file), YamlDocument::read));
    }

    /** Branches may repeat a key. If they choose the chart, nothing says whose values the others are. */
    List<Field> templateDocuments(Path file) {
        return maps(file, GoTemplate.withoutExpressions(text(file)).getBytes(StandardCharsets.UTF_8), document -> {
            List<RepeatedKey> repeated = new ArrayList<>();
            String inPlace = "\n".repeat(document.where(0).line() - 1) + document.text();
            List<Tree> trees = YamlReader.read(name(file), inPlace.getBytes(StandardCharsets.UTF_8), repeated);
            return repeated.stream().anyMatch(each -> each.name().equals("chart")) ? List.of() : trees;
        });
    }

    private List<Field> maps(Path file, byte[] yaml, Function<YamlDocument, List<Tree>> reading) {
        return readable(() -> YamlDocument.split(name(file), yaml))
                .flatMap(document -> readable(() -> reading.apply(document)))
                .filter(Tree.Mapping.class::isInstance)
                .map(tree -> new Manifest(name(file), (Tree.Mapping) tree).root())
                .toList();
    }

    Optional<Field> document(Path file) {
        return documents(file).stream().findFirst();
    }

    private static <T> Stream<T> readable(Supplier<List<T>> reading) {
        try {
            return reading.get().stream();
        } catch (UserError unreadable) {
            return Stream.empty();
        }
    }
}
