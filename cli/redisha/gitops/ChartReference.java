package redisha.gitops;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.repository.Glob;
import redisha.repository.GoTemplate;
import redisha.repository.WorkTree;
import redisha.values.Profile;

/**
 * How a release names its chart.
 *
 * @param name a name, a path or an address, whose last step is the name of the chart
 * @param repository the address or the name of its repository; empty if that is not known
 * @param version of the chart, or a range; empty if there is none
 * @param folder the chart, if it is in this repository
 * @param known whose chart it is, if something other than these tells it
 */
record ChartReference(String name, String repository, String version, Optional<Path> folder, Optional<Maker> known) {
    static final String NAME = "redis-ha";

    /** The name of a chart of which nothing is known. */
    static final String ANY = GoTemplate.mark("chart");

    private static final Pattern NAMED =
            Pattern.compile("(?:.*/)?" + NAME + "(?:-(?<packed>\\d[^/]*)\\.tgz|:(?<tag>[^/]+)|[@?].*)?/?");

    private static final Pattern MADE_BY = Pattern.compile("\"madeBy\" \"([^\"]*)\"");

    /** Whose chart it is. DandyDeveloper's has the same name, and the same path in its repository. */
    enum Maker {
        REDISHA,
        /** Only its version says that it is redisha's. Other charts of this name have a version 1.x too. */
        BY_VERSION,
        UNKNOWN,
        OTHER
    }

    ChartReference {
        folder = folder.filter(path -> Files.isRegularFile(path.resolve("Chart.yaml")) && !isOfDandy(repository));
    }

    ChartReference(String name, String repository, String version, Optional<Path> folder) {
        this(name, repository, version, folder, Optional.empty());
    }

    static ChartReference in(Path folder) {
        return new ChartReference("", "", "", Optional.of(folder));
    }

    static ChartReference by(Maker maker) {
        return new ChartReference("", "", "", Optional.empty(), Optional.of(maker));
    }

    static boolean isNamedBy(String text) {
        return NAMED.matcher(text).matches();
    }

    /** Whether a template or a variable makes a part of the name. Those of an ApplicationSet are followed elsewhere. */
    boolean isComputed() {
        return GoTemplate.hasMark(name) || name.contains("/") && name.contains("$");
    }

    /** Whether the name is a path in this repository. */
    boolean isPath() {
        return name.startsWith(".") && !name.contains("{{");
    }

    /** Whether a computed name may lead to this folder. */
    boolean mayBe(Path chart) {
        String pattern = GoTemplate.shown(name).replace(GoTemplate.SHOWN, "**").replaceAll("\\$(\\{.*?}|\\w+)", "**");
        return Glob.of("**/" + pattern.replaceAll("^[./]*/|/$", ""))
                .matcher(Glob.relative(chart.getRoot(), chart))
                .matches();
    }

    /** No other chart of this name has profiles. */
    static boolean namesProfile(Field values) {
        Field profile = values.at("profile");
        return Profile.names().stream()
                .anyMatch(name ->
                        profile.written().equals(name) || profile.words().contains(name));
    }

    /** What address and version say; empty for a chart of another name. DandyDeveloper's versions begin with 4. */
    Optional<Maker> maker() {
        Matcher named = NAMED.matcher(name);
        if (!named.matches()) {
            return known;
        }
        String major = namedVersion().replaceFirst("^[~^=v ]*(\\d+).*", "$1");
        String address = repository + "/" + name;
        if (isOfDandy(address) || major.equals("4")) {
            return Optional.of(Maker.OTHER);
        }
        if (address.matches(".*\\bredisha\\b.*")) {
            return Optional.of(Maker.REDISHA);
        }
        return Optional.of(major.matches("[12]") ? Maker.BY_VERSION : Maker.UNKNOWN);
    }

    /** The name of an archive or an image may have it too. */
    String namedVersion() {
        Matcher named = NAMED.matcher(name);
        return Stream.of("packed", "tag")
                .filter(_ -> named.matches())
                .map(named::group)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(version);
    }

    /** The version of the redisha that has generated the chart in a folder, or nothing. The chart's own version is the user's choice. */
    static String madeBy(Path folder) {
        Matcher version = MADE_BY.matcher(WorkTree.text(folder.resolve("templates/_release.tpl")));
        return version.find() ? version.group(1) : "";
    }

    static boolean isOfDandy(String address) {
        return address.toLowerCase(Locale.ROOT).contains("dandydev");
    }
}
