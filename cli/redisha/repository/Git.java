package redisha.repository;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.manifest.NameFormat;
import redisha.yaml.Placeholder;

/** What the files of Git say: where a repository begins, and which paths it keeps out; see gitignore(5). */
public final class Git {
    private static final Pattern REMOTE = Pattern.compile("\\[remote [^\\[]*?\\burl *= *(\\S+)");

    private final Map<Path, List<Rule>> byFolder = new HashMap<>();
    private final Map<Path, Boolean> named = new HashMap<>();
    private final Map<Path, Optional<GitIndex>> indexes = new HashMap<>();

    private record Rule(Pattern paths, boolean ignores) {
        static Rule of(String line) {
            String pattern = line.replaceAll("^!|/$", "");
            String anchored = pattern.contains("/") ? pattern.replaceFirst("^/", "") : "**/" + pattern;
            return new Rule(Glob.of(anchored), !line.startsWith("!"));
        }
    }

    /** A path and the folders above it, up to the top of its repository if it is in one. */
    public static List<Path> upwards(Path path) {
        return Stream.iterate(path, Objects::nonNull, each -> isTop(each) ? null : each.getParent())
                .toList();
    }

    static Optional<Path> top(Path path) {
        return upwards(path).stream().filter(Git::isTop).findFirst();
    }

    private static boolean isTop(Path folder) {
        return folder.resolve(".git").toFile().exists();
    }

    /** A clause, if the repository around a file has remotes, and none of this name. A fork or a mirror keeps the name. */
    public static Optional<String> whyAnother(Path file, String address) {
        List<String> names = top(file).stream().flatMap(Git::namesOfRemotes).toList();
        return names.isEmpty() || names.contains(name(address)) || Placeholder.isIn(address)
                ? Optional.empty()
                : Optional.of("its source is the repository " + NameFormat.quoted(name(address))
                        + ", and the Git remote here is " + NameFormat.quoted(names.get(0))
                        + " (in a fork, add the source with 'git remote add upstream URL')");
    }

    /** A configuration with the same remotes, without their addresses, which may have a password. */
    static String remotes(Path top) {
        return namesOfRemotes(top)
                .map(name -> "[remote \"other\"]\nurl = " + name + "\n")
                .collect(Collectors.joining());
    }

    private static Stream<String> namesOfRemotes(Path top) {
        return REMOTE.matcher(WorkTree.text(top.resolve(".git/config")))
                .results()
                .map(url -> name(url.group(1)));
    }

    private static String name(String address) {
        return address.toLowerCase(Locale.ROOT).replaceAll("(\\.git)?/*$|^.*[/:@](?=[^/])", "");
    }

    /** The path need not exist, so it may be a file or a folder. Nothing below an ignored folder comes back. */
    public static boolean ignores(Path path) {
        return new Git().keepsOut(path);
    }

    /** The same for many paths. No rule applies to what is tracked. */
    public boolean keepsOut(Path path) {
        return hasRuleFor(path) && !(path.toFile().exists() && tracks(path).orElse(true));
    }

    /** Whether a rule names a file, and no index says whether it is tracked all the same. */
    public boolean mayKeepOut(Path file) {
        return hasRuleFor(file) && tracks(file).isEmpty();
    }

    private boolean hasRuleFor(Path path) {
        return upwards(path).stream().anyMatch(each -> named.computeIfAbsent(each, this::names));
    }

    private Optional<Boolean> tracks(Path path) {
        return top(path.getParent()).flatMap(top -> indexes.computeIfAbsent(top, GitIndex::of)
                .map(index -> index.has(Glob.relative(top, path))));
    }

    /** Whether a rule ignores this path itself. */
    private boolean names(Path path) {
        return upwards(path).stream()
                .skip(1)
                .flatMap(folder -> lastMatch(folder, path).stream())
                .findFirst()
                .filter(Rule::ignores)
                .isPresent();
    }

    private Optional<Rule> lastMatch(Path folder, Path path) {
        String relative = Glob.relative(folder, path);
        return byFolder.computeIfAbsent(folder, Git::rules).stream()
                .filter(rule -> rule.paths().matcher(relative).matches())
                .reduce((earlier, later) -> later);
    }

    private static List<Rule> rules(Path folder) {
        return WorkTree.text(folder.resolve(".gitignore"))
                .lines()
                .map(String::stripTrailing)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(Rule::of)
                .toList();
    }
}
