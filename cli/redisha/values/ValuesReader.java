package redisha.values;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.UserError;
import redisha.values.ValuesSearch.Section;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** Reads, merges and checks the values that a command was given; one run reports all problems. */
public final class ValuesReader {
    private static final String UNKNOWN_KEY = "values/unknown-key";

    private final ValuesShape shape;
    private final ValuesSchema schema;
    private final Function<Tree, List<Finding>> schemaCheck;
    private final InputStream stdin;
    private final Function<String, Optional<ValuesFile>> declarations;

    /**
     * What the user gave on the command line about values.
     *
     * @param profiles names, in order; empty for the standard profile
     * @param files each {@code -f}, in order; {@code -} is the standard input
     * @param under the dotted key of each file that holds the values; empty for the whole file
     * @param sets the texts of each of the {@code --set} options, in order
     * @param lenient unknown keys are warnings
     */
    public record Request(
            List<String> profiles,
            List<String> files,
            String under,
            Map<SetOption, List<String>> sets,
            boolean lenient) {

        public Request {
            profiles = List.copyOf(profiles);
            files = List.copyOf(files);
            Map<SetOption, List<String>> ordered = new EnumMap<>(SetOption.class);
            ordered.putAll(sets);
            sets = Collections.unmodifiableMap(ordered);
        }

        /** Nothing but the standard profile. */
        public static Request nothing() {
            return new Request(List.of(), List.of(), "", Map.of(), false);
        }
    }

    /**
     * @param schemaCheck checks a tree against the schema of the values; its findings have rule ids such as {@code
     *     values/unknown-key}
     * @param stdin what {@code -f -} reads
     */
    public ValuesReader(ValuesSchema schema, Function<Tree, List<Finding>> schemaCheck, InputStream stdin) {
        this(schema, schemaCheck, stdin, file -> Optional.empty());
    }

    /** @param declarations gives the values of the release that a file declares, if it declares one */
    public ValuesReader(
            ValuesSchema schema,
            Function<Tree, List<Finding>> schemaCheck,
            InputStream stdin,
            Function<String, Optional<ValuesFile>> declarations) {
        this.declarations = declarations;
        this.schema = schema;
        this.shape = new ValuesShape(schema.root());
        this.schemaCheck = schemaCheck;
        this.stdin = stdin;
    }

    /** Whether each key at any depth is one of redisha or a typo of one, with a map where a map belongs. */
    public static boolean hasOnlyOurKeys(Tree.Mapping map) {
        return ValuesShape.hasOnlyKeysOf(ValuesSchema.load().root(), map);
    }

    /** Whether a text is YAML with values of redis-ha, at its top or in a section. */
    public static boolean holdsValues(String text) {
        try {
            SearchedChart chart = new ValuesShape(ValuesSchema.load().root()).chart();
            return !ValuesSearch.in(
                            YamlReader.read("", text),
                            text.getBytes(StandardCharsets.UTF_8),
                            "",
                            chart,
                            new ArrayList<>())
                    .isEmpty();
        } catch (UserError noYaml) {
            return false;
        }
    }

    /** The same, or it is no object, and has no keys or some of ours. */
    public static boolean mayBeValues(String text) {
        try {
            return holdsValues(text)
                    || YamlReader.read("", text).stream()
                            .allMatch(document -> document.plain() == null
                                    || document instanceof Tree.Mapping map
                                            && (map.entries().isEmpty()
                                                    || map.entries().keySet().stream()
                                                            .anyMatch(key -> ValuesSchema.load()
                                                                    .key(key)
                                                                    .isPresent()))
                                            && map.get("kind") == null);
        } catch (UserError _) {
            return false;
        }
    }

    /**
     * The merged values.
     *
     * @throws UserError when something cannot be read, or with all the problems of the values
     */
    public MergedValues read(Request request) {
        return given(request).merged();
    }

    /**
     * What was given, and the merged values.
     *
     * @throws UserError when something cannot be read, or with all the problems of the values
     */
    public GivenValues given(Request request) {
        List<Supplier<GivenValues>> releases =
                List.copyOf(givenByRelease(request).values());
        if (releases.size() > 1) {
            throw new UserError(
                    "the files of -f declare " + releases.size() + " different releases",
                    "Give the files of one. 'redisha validate' takes several at once.");
        }
        return releases.get(0).get();
    }

    /** The same for each release that the files declare, by its name. */
    public Map<String, Supplier<GivenValues>> givenByRelease(Request request) {
        request.profiles().forEach(Profile::named);
        Map<String, Supplier<GivenValues>> releases = new LinkedHashMap<>();
        ReleaseName.grouped(files(request))
                .forEach((name, files) -> releases.put(name, () -> {
                    List<Finding> notes = new ArrayList<>();
                    Set<String> ours = new HashSet<>();
                    return given(request, files, layers(files, request, ours, notes), ours::contains, notes);
                }));
        return releases;
    }

    /** The same for sections that are known to be the layers of one release, in place of the files of the request. */
    public GivenValues given(Request request, List<Section> sections) {
        List<ValuesFile> files = new ArrayList<>();
        List<Layer> layers = new ArrayList<>();
        for (Section section : sections) {
            String source = section.tree().where().source();
            files.add(new ValuesFile(source, List.of(), shape.chart(), Optional.of(section), List.of(), List.of()));
            layers.add(new Layer.Values(source, section.values()));
        }
        return given(request, files, layers, source -> true, new ArrayList<>());
    }

    private GivenValues given(
            Request request, List<ValuesFile> files, List<Layer> layers, Predicate<String> ours, List<Finding> notes) {
        request.sets()
                .forEach((option, texts) -> texts.forEach(
                        text -> layers.add(SetExpression.parse(option, text, schema::secret, ValuesFile::text))));
        List<Layer> all = new ArrayList<>(Profile.layers(request.profiles(), layers));
        all.addAll(layers);
        MergedValues merged = MergedValues.merge(schema, all);
        notes.addAll(new UnreadValues(shape, merged).in(files, !request.under().isEmpty()));
        List<Finding> findings = together(merged, ours, notes, request.lenient());
        if (findings.stream().anyMatch(finding -> finding.severity() == Severity.ERROR)) {
            throw new UserError(findings);
        }
        return new GivenValues(
                schema, request.profiles(), layers, new MergedValues(merged.root(), merged.withRemovals(), findings));
    }

    private List<ValuesFile> files(Request request) {
        if (request.files().stream().filter("-"::equals).count() > 1) {
            throw new UserError("-f - is given twice", "The standard input can be read only once.");
        }
        List<ValuesFile> files = request.files().stream()
                .map(file -> Optional.of(file)
                        .filter(name -> request.under().isEmpty())
                        .flatMap(declarations)
                        .orElseGet(() -> ValuesFile.read(file, stdin, request.under(), shape.chart())))
                .toList();
        for (Section section :
                files.stream().flatMap(file -> file.section().stream()).toList()) {
            files = files.stream()
                    .map(file ->
                            file.section().isEmpty() && shape.chart().whole().test(file.whole())
                                    ? file
                                    : file.orSection(section.path()))
                    .toList();
        }
        return files;
    }

    /**
     * The values of each file, lowest first.
     *
     * @param ours receives the names of the files with values of redis-ha
     * @param notes receives what the user should know about the files
     */
    private List<Layer> layers(List<ValuesFile> files, Request request, Set<String> ours, List<Finding> notes) {
        Optional<Section> section =
                files.stream().flatMap(file -> file.section().stream()).findFirst();
        if (section.isEmpty() && !request.under().isEmpty() && !files.isEmpty()) {
            files.get(0).below(request.under());
        }
        List<Layer> layers = new ArrayList<>();
        for (ValuesFile file : files) {
            Tree.Mapping values = file.section().map(Section::values).orElseGet(file::whole);
            if (file.section().isPresent() || section.isEmpty() && shape.fits(values)) {
                ours.add(file.source());
                ValuesFile.keyPositions(values).forEach(key -> ours.add(key.source()));
            } else if (section.isPresent() && shape.fitsBeside(values, section.get())) {
                ours.add(file.source());
                Map<String, Tree.Entry> entries = new LinkedHashMap<>(values.entries());
                entries.values().removeAll(shape.ofParent(values, section.get()));
                values = new Tree.Mapping(entries, values.where());
            } else if (section.isPresent()) {
                // More values of the parent chart, of which only these concern its subcharts.
                Map<String, Tree.Entry> entries = new LinkedHashMap<>(values.entries());
                entries.keySet().retainAll(Set.of("global"));
                notes.add(new Finding(
                        "values/section",
                        Severity.INFO,
                        values.where(),
                        "",
                        "there are no values of redis-ha in this file; only global is taken from it",
                        ""));
                values = new Tree.Mapping(entries, values.where());
            }
            notes.addAll(file.repeatedKeysOutside(values));
            notes.addAll(file.notes(request.under()));
            layers.add(new Layer.Values(file.source(), values));
        }
        return layers;
    }

    /** The findings about types and those of the schema; only the first where both refuse the same value. */
    private List<Finding> together(MergedValues merged, Predicate<String> ours, List<Finding> notes, boolean lenient) {
        List<Finding> all = new ArrayList<>(merged.warnings());
        all.addAll(notes);
        Set<String> refused = subjectsOfErrors(all);
        Anchors anchors = new Anchors(merged.root(), schema.root());
        Map<String, Finding> explained = new LinkedHashMap<>();
        for (Finding finding : schemaCheck.apply(merged.root())) {
            // A wrong value that a short key has copied is reported where the user wrote it.
            if (!refused.contains(finding.subject()) && !ShortKey.hasSet(finding.where())) {
                boolean unknown = finding.rule().equals(UNKNOWN_KEY);
                List<Finding> known = KnownKeys.explain(finding, merged.at(finding.subject()), !unknown);
                for (Finding each : known.isEmpty() ? List.of(finding) : known) {
                    if (!each.problem().equals(KnownKeys.UNKNOWN)) {
                        explained.merge(
                                known.isEmpty() ? each.subject() + each.problem() : each.problem(),
                                each,
                                (one, other) -> other.severity() == Severity.ERROR ? other : one);
                    } else {
                        all.add(unknown ? unknownKey(each, known.isEmpty(), merged, ours, anchors) : each);
                    }
                }
            }
        }
        all.addAll(explained.values());
        if (!merged.reasonToIgnore(UNKNOWN_KEY).isEmpty()) {
            all.removeIf(finding -> finding.rule().equals(UNKNOWN_KEY) && finding.severity() != Severity.ERROR);
        }
        if (lenient || !merged.reasonToIgnore(UNKNOWN_KEY).isEmpty()) {
            all.replaceAll(finding -> finding.rule().equals(UNKNOWN_KEY) ? warning(finding) : finding);
        }
        Set<String> wrong = subjectsOfErrors(all);
        all.removeIf(finding -> finding.rule().equals("values/spelling") && wrong.contains(finding.subject()));
        return all.stream()
                .map(finding -> withoutBareKey(finding, merged))
                .sorted()
                .toList();
    }

    /** Between braces, what follows a comma in a password becomes a key without a colon. */
    private static Finding withoutBareKey(Finding finding, MergedValues merged) {
        List<String> keys = KeyPath.keys(finding.subject());
        Position start = finding.where();
        Position end = new Position(
                start.source(), start.line(), start.column() + keys.getLast().length());
        Tree value = merged.at(finding.subject());
        return finding.rule().equals(UNKNOWN_KEY)
                        && MergedValues.isNull(value)
                        && value.where().equals(end)
                ? new Finding(
                        UNKNOWN_KEY,
                        finding.severity(),
                        start,
                        "",
                        "an unknown key without a value",
                        "Write a space after a colon, and put a text with a comma in quotes.")
                : finding;
    }

    private static Set<String> subjectsOfErrors(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> finding.severity() == Severity.ERROR)
                .map(Finding::subject)
                .collect(Collectors.toSet());
    }

    /**
     * Helm ignores unknown keys, and files that work with it have some: notes, anchors, keys of older charts. They are
     * errors where another key was probably meant, where they ask for something vital, on the command line, and in files of
     * another chart.
     *
     * @param isGuessed false if {@link KnownKeys} says what the key means
     * @param ours the files that hold values of redisha
     */
    private Finding unknownKey(
            Finding finding, boolean isGuessed, MergedValues merged, Predicate<String> ours, Anchors anchors) {
        String path = finding.subject();
        Tree value = merged.at(path);
        if (path.equals("redis-ha") && finding.where().line() > 0 && !KnownKeys.isEmpty(value)) {
            return finding.withHint("Move its keys up one level; only a parent chart has this section.");
        }
        if (path.equals("redis-ha") && finding.where().source().startsWith("--set")) {
            return Finding.error(
                    finding.rule(),
                    finding.where(),
                    path,
                    finding.problem(),
                    "Leave out 'redis-ha.': --set takes the keys inside the section.");
        }
        // By convention, "x-" begins the name of a key that is there for the reader, or for anchors.
        boolean note = path.startsWith("x-") || path.contains(".x-");
        // Of very many unknown keys only the first get a hint, since the search is slow.
        boolean resembles = isGuessed && !finding.hint().isEmpty() && schema.resemblesKey(path);
        boolean allowsHalf = merged.flag(VitalKeys.ALLOW_HALF);
        // Values of DandyDeveloper's chart cannot mean a key that only redisha has.
        boolean misspelt = resembles
                && (value == null || !KnownKeys.isEmpty(value))
                && schema.nearest(path)
                        .flatMap(schema::key)
                        .filter(key -> key.lenient() || allowsHalf && key.ours())
                        .isEmpty();
        boolean vital = (allowsHalf ? VitalKeys.ALWAYS : VitalKeys.STRICT).isMissed(path, value, merged);
        boolean intended = note || anchors.areAllUsed(finding.where(), value);
        boolean error =
                !intended && (misspelt || vital) || !ours.test(finding.where().source());
        // Below join, a parent's host would make the release follow that server, and elsewhere its name would rename an
        // object.
        boolean misleads = isGuessed && !resembles && path.matches("host|(.*\\.)?name");
        String hint = finding.hint().isEmpty() || misleads
                ? "Remove it, or look up the right key with 'redisha explain'."
                        + " If a parent chart reads it, add values/unknown-key to ignoreChecks."
                : finding.hint();
        if (error) {
            return Finding.error(finding.rule(), finding.where(), path, finding.problem(), hint);
        }
        return intended
                ? warning(finding)
                : Finding.warning(finding.rule(), finding.where(), path, finding.problem(), hint);
    }

    private static Finding warning(Finding finding) {
        return Finding.warning(finding.rule(), finding.where(), finding.subject(), finding.problem(), finding.hint());
    }
}
