package redisha.gitops;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.check.Checks;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.Suppressed;
import redisha.finding.UserError;
import redisha.gitops.ChartReference.Maker;
import redisha.gitops.DeclaredRelease.Unseen;
import redisha.manifest.Field;
import redisha.manifest.ManifestReader;
import redisha.validate.ValidationReport;
import redisha.values.Profile;
import redisha.values.ValuesReader;
import redisha.values.ValuesSearch.Section;
import redisha.yaml.KeyPath;
import redisha.yaml.Placeholder;
import redisha.yaml.Tree;

/** Has one release checked like the values of {@code -f}, and takes back what the repository does not show. */
public final class ReleaseCheck {
    private static final String UNKNOWN_KEY = "values/unknown-key";
    private static final String MONITORS = "monitoring.coreos.com/v1";

    /** What these find in a value is wrong whatever the other values are. */
    private static final Pattern OF_ONE_VALUE = Pattern.compile(
            "values/(type|shape|range|closed-set|pattern|length|ambiguous)|schema/.*"
                    + "|directive-(name|value)|object-name|image-name|dns-name|url|quotes|misplaced-key|replicaof|acl-password");

    /** Expressions of an ApplicationSet or of Fleet, and values of SOPS. Those of Helm begin with a capital letter. */
    private static final Pattern FILLED_IN = Pattern.compile("^ENC\\[|\\$\\{ |\\{\\{[^}]*[ {(]\\.[a-z]");

    private static final Position ASSUMED = Position.of("assumed password");

    private final DeclaredRelease release;
    private final Judge judge;
    private final List<Section> layers;
    private final List<Unseen> unseen;
    private final List<Finding> findings;
    private final Field written;
    private final boolean isOurs;

    /** Whether a refused value has been left out. */
    private boolean lacksValues;

    /** Renders values and validates the objects. */
    public interface Judge {
        /** @throws UserError when the values are refused */
        ValidationReport report(String name, String namespace, Set<String> assumedApis, List<Section> layers);
    }

    /** @param releases how many were checked */
    public record Result(int releases, List<Finding> findings, List<Suppressed> suppressed) {}

    ReleaseCheck(DeclaredRelease release, Judge judge) {
        this.release = release;
        this.judge = judge;
        this.layers = new ArrayList<>(release.layers());
        this.unseen = new ArrayList<>(release.unseen());
        this.findings = new ArrayList<>(release.findings());
        this.written = Trees.field(
                layers.stream().map(Section::values).reduce(Trees::merged).orElseThrow());
        this.isOurs = release.maker() == Maker.REDISHA
                || release.maker() == Maker.BY_VERSION && ValuesReader.hasOnlyOurKeys((Tree.Mapping) written.tree())
                || Profile.names().stream()
                        .anyMatch(name -> written.at("profile").written().equals(name)
                                || written.at("profile").words().contains(name));
    }

    Result result() {
        if (release.maker() == Maker.OTHER) {
            return new Result(
                    0,
                    List.of(note(
                            release.where(),
                            "this chart is not redisha's, so its values are not checked",
                            "For DandyDeveloper's chart, run " + command(" --profile redis-ha") + ".")),
                    List.of());
        }
        assumePassword("auth", "existingSecret", "redisPassword");
        assumePassword("sentinel.auth", "sentinel.existingSecret", "sentinel.password");
        findings.replaceAll(this::placed);
        List<Suppressed> suppressed = judged();
        findings.replaceAll(finding -> doubt(finding).map(finding::inDoubt).orElse(finding));
        if (!isOurs) {
            findings.add(note(
                    release.where(),
                    "this may be another chart of the same name, so mistakes in its values are only warnings",
                    "If it is redisha's, add 'profile: recommended' to the values, or run " + command("") + "."));
        }
        unseen.stream()
                .limit(1)
                .forEach(first -> findings.add(note(
                        first.where(),
                        first.reason() + ", so the release is checked only in part",
                        first.areValues()
                                ? "To check all of it, add the rest with -f or --set to " + command("") + "."
                                : "To check the result, give it to 'redisha validate -'.")));
        return new Result(
                1, findings.stream().filter(finding -> !repeatsWarning(finding)).toList(), suppressed);
    }

    private boolean repeatsWarning(Finding note) {
        return note.severity() == Severity.INFO
                && note.rule().equals("ha/port-without-login")
                && findings.stream()
                        .anyMatch(other -> other.where().equals(note.where())
                                && Checks.idOf(other).equals("open-sentinel"));
    }

    /** Passwords are what people keep out of a repository, and without one nothing could be rendered. */
    private void assumePassword(String auth, String secret, String password) {
        boolean hasUnseen = unseen.stream().anyMatch(Unseen::areValues);
        if (at(auth).isTrue()
                && at(secret).isEmptyOrAbsent()
                && at(password).isEmptyOrAbsent()
                && (hasUnseen || !release.isDeclared())) {
            Tree.Mapping assumed =
                    Trees.nested(KeyPath.keys(password), at(auth).where(), Tree.of(ValueLayers.UNSEEN, ASSUMED));
            layers.add(Section.whole(assumed, List.of()));
            if (!hasUnseen) {
                findings.add(Finding.error(
                                "values/meaning",
                                at(auth).where(),
                                auth,
                                "is true, and there is no password",
                                "Set " + secret + ".")
                        .inDoubt("the command that installs the chart may give one"));
            }
        }
    }

    private Field at(String path) {
        return written.at(path.split("\\."));
    }

    /** What is refused is left out in the next round, so that one run reports the mistakes in the other values too. */
    private List<Suppressed> judged() {
        while (true) {
            try {
                ValidationReport report = judge.report(
                        release.name(),
                        release.namespace(),
                        release.mayKnow(MONITORS) ? Set.of(MONITORS) : Set.of(),
                        layers);
                add(report.findings());
                return report.suppressed().stream()
                        .map(each -> new Suppressed(placed(each.finding()), each.by(), each.inSource(), each.reason()))
                        .toList();
            } catch (UserError refused) {
                List<Finding> refusal = refused.asFindings(release.where());
                if (!leaveToHelm(refusal) && !leaveOut(refusal)) {
                    return List.of();
                }
            }
        }
    }

    /** Helm has more functions than redisha, and the templates of parent charts. False if no expression failed. */
    private boolean leaveToHelm(List<Finding> refusal) {
        Set<Tree.Scalar> expressions = new HashSet<>();
        refusal.stream()
                .filter(finding -> finding.rule().equals("values/expression"))
                .forEach(finding -> valueAround(finding.where())
                        .filter(value -> value.source().contains("}}") && expressions.add(value))
                        .ifPresent(value -> unseen.add(new Unseen(
                                value.where(),
                                "only Helm can evaluate this value (" + finding.problem() + ")",
                                List.of(),
                                true))));
        layers.replaceAll(layer -> layer.with(
                Trees.withScalars(
                        layer.values(), value -> expressions.contains(value) ? ValueLayers.unseenAt(value.where()) : value),
                layer.beside()));
        return !expressions.isEmpty();
    }

    private Optional<Tree.Scalar> valueAround(Position place) {
        return layers.stream()
                .flatMap(layer -> Trees.scalars(layer.values()))
                .filter(value -> value.where().source().equals(place.source())
                        && value.where().compareTo(place) <= 0)
                .max(Comparator.comparing(Tree.Scalar::where));
    }

    /** False if no value is to blame, so that another round would find the same. */
    private boolean leaveOut(List<Finding> refusal) {
        List<Finding> errors = refusal.stream()
                .filter(finding -> finding.severity() == Severity.ERROR)
                .toList();
        List<Finding> open = errors.stream().filter(this::isOfPlaceholder).toList();
        open.stream()
                .map(Finding::where)
                .filter(where -> !where.equals(ASSUMED))
                .forEach(where -> unseen.add(new Unseen(where, "another tool fills in a value", List.of(), true)));
        if (open.isEmpty()) {
            add(refusal);
            lacksValues = true;
        }
        Set<Position> places =
                (open.isEmpty() ? errors : open).stream().map(Finding::where).collect(Collectors.toSet());
        List<Section> before =
                layers.stream().map(layer -> without(layer, Set.of())).toList();
        layers.replaceAll(layer -> without(layer, places));
        return !layers.equals(before);
    }

    private void add(List<Finding> found) {
        // The definitions of the repository are not at hand for extraObjects.
        found.stream()
                .map(this::placed)
                .filter(finding -> !isOfPlaceholder(finding) && !finding.rule().equals("schema/no-schema"))
                .filter(finding -> !lacksValues || isOfAnotherValue(finding))
                .map(finding -> lacksValues && finding.severity() == Severity.ERROR && !isOfOneValue(finding)
                        ? finding.inDoubt("that may follow from a refused value")
                        : finding)
                .toList()
                .forEach(findings::add);
    }

    /** Leaving out a value brings back a default or a lower layer, and may switch off what other values need. */
    private boolean isOfAnotherValue(Finding finding) {
        return Trees.places(written.tree()).anyMatch(finding.where()::equals)
                && !Checks.idOf(finding).equals("no-effect")
                && !missesRefusedPassword(finding)
                && findings.stream()
                        .noneMatch(earlier -> earlier.where().equals(finding.where())
                                && earlier.rule().equals(finding.rule()));
    }

    private boolean missesRefusedPassword(Finding finding) {
        Stream<String> keys = finding.subject().equals("auth")
                ? Stream.of("existingSecret", "redisPassword")
                : Stream.of("sentinel.existingSecret", "sentinel.password");
        return Checks.idOf(finding).equals("no-password") && keys.anyMatch(key -> !at(key).isEmptyOrAbsent());
    }

    private static boolean isOfOneValue(Finding finding) {
        return finding.rule().equals(UNKNOWN_KEY)
                || OF_ONE_VALUE.matcher(Checks.idOf(finding)).matches();
    }

    private boolean isOfPlaceholder(Finding finding) {
        return finding.rule().endsWith("/unknown-key")
                ? finding.subject().contains(GoTemplate.SHOWN) || GoTemplate.hasMark(finding.subject())
                : layers.stream()
                        .flatMap(layer -> Trees.parts(layer.values()))
                        .anyMatch(part -> part.where().equals(finding.where()) && isPlaceholder(part));
    }

    private static Section without(Section layer, Set<Position> places) {
        return layer.with(
                Trees.without(layer.values(), places),
                layer.beside().stream()
                        .filter(entry -> !places.contains(entry.where()))
                        .toList());
    }

    private static boolean isPlaceholder(Tree tree) {
        return tree instanceof Tree.Scalar text
                && (Placeholder.isIn(text.source())
                        || FILLED_IN.matcher(text.source()).find());
    }

    /** At the value that causes it, or else at the release: the rendered objects are in no file. */
    private Finding placed(Finding finding) {
        Position value = finding.object().isEmpty() ? finding.where() : finding.cause();
        Position where = value != null && (value.line() > 0 || value.equals(ASSUMED)) ? value : release.where();
        return new Finding(
                        finding.rule(),
                        finding.severity(),
                        where,
                        GoTemplate.shown(finding.subject()),
                        GoTemplate.shown(finding.problem()),
                        GoTemplate.shown(finding.hint()))
                .about(GoTemplate.shown(finding.object()))
                .withoutRuleInHint();
    }

    /** Why an error may be none. */
    private Optional<String> doubt(Finding finding) {
        if (finding.severity() != Severity.ERROR) {
            return Optional.empty();
        }
        if (!isOurs) {
            return Optional.of("this may be another chart of the same name");
        }
        if (release.uncertain().contains(WorkTree.absolute(finding.where().source()))
                || !release.uncertain().isEmpty() && !finding.rule().equals(UNKNOWN_KEY)) {
            return Optional.of("a template may choose another values file");
        }
        return unseen.stream()
                .filter(each -> mayMend(each, finding))
                .map(Unseen::reason)
                .findFirst();
    }

    private static boolean mayMend(Unseen more, Finding finding) {
        if (!more.areValues()) {
            return !finding.object().isEmpty();
        }
        if (OF_ONE_VALUE.matcher(Checks.idOf(finding)).matches()) {
            return more.below().stream().flatMap(Trees::places).anyMatch(finding.where()::equals);
        }
        return !finding.rule().equals(UNKNOWN_KEY) && !finding.rule().equals(ManifestReader.UNREADABLE);
    }

    /** The command for these values, in quotes. It can read neither a template nor a file with several releases. */
    private String command(String options) {
        List<Section> filled = release.layers().stream()
                .filter(layer -> !layer.values().entries().isEmpty())
                .toList();
        List<String> files = (filled.isEmpty()
                        ? Stream.of(release.layers().get(release.layers().size() - 1))
                        : filled.stream())
                .map(layer -> layer.tree().where().source())
                .distinct()
                .toList();
        if (!files.stream().allMatch(ReleaseCheck::isFinished)) {
            return "'redisha validate -f FILE" + options + "', where FILE has the finished values of this release";
        }
        return files.stream()
                .map(file -> " -f " + (file.matches("[\\w./-]+") ? file : '"' + file + '"'))
                .collect(Collectors.joining("", "'redisha validate", options + "'"));
    }

    private static boolean isFinished(String name) {
        return !WorkTree.isTemplate(WorkTree.absolute(name)) && ValuesReader.canRead(name);
    }

    private static Finding note(Position where, String problem, String hint) {
        return new Finding(DeclaredRelease.NOTE, Severity.INFO, where, "", problem, hint);
    }
}
