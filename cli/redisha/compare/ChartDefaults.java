package redisha.compare;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redisha.manifest.Field;
import redisha.model.Project;
import redisha.values.GivenValues;
import redisha.values.SetOption;
import redisha.values.ValuesFile;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** The defaults of the version of the chart that a declaration names. */
public final class ChartDefaults {
    /** A range such as {@code ^2.0.0} or {@code 2.x} fixes only the first number, and {@code >=2.0.0} none. */
    private static final Pattern FIXED =
            Pattern.compile("[=~ ]*v?(?<minor>\\d+\\.\\d+).*|[=~^ ]*v?(?<major>\\d+)(\\..*)?");

    private static final String OWN = Project.VERSION.replaceFirst("\\.\\d+$", "");

    private static final Field EARLIER = read();

    private ChartDefaults() {}

    private static Field read() {
        Tree tree = YamlReader.read("default", ValuesFile.bundled("/schemas/earlier-defaults.yaml"))
                .getFirst();
        return new Field(null, "", tree, tree.where());
    }

    static boolean areKnown(String version) {
        return minor(version)
                .filter(minor -> minor.equals(OWN) || EARLIER.at(minor).exists())
                .isPresent();
    }

    /** The values with the defaults of that version in the place of today's, as far as those are known. */
    public static GivenValues of(String version, GivenValues given) {
        GivenValues result = given;
        for (var ofSource : EARLIER.at(minor(version).orElse(OWN)).entries().entrySet()) {
            for (var setting : ofSource.getValue().texts().entrySet()) {
                if (given.merged().where(setting.getKey()).source().equals(ofSource.getKey())) {
                    result = result.with(SetOption.STRING, setting.getKey() + "=" + setting.getValue());
                }
            }
        }
        return result;
    }

    /** What follows the newest version, such as a branch, counts as this one. */
    private static Optional<String> minor(String version) {
        Matcher fixed = FIXED.matcher(version);
        if (!fixed.matches()) {
            return Optional.of(OWN);
        }
        return Optional.ofNullable(fixed.group("minor"))
                .or(() -> Optional.of(OWN).filter(own -> own.startsWith(fixed.group("major") + ".")));
    }
}
