package redisha.command;

import static redisha.command.Options.flag;
import static redisha.command.Options.repeated;
import static redisha.command.Options.single;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.check.Checks;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.gitops.GivenDeclaration;
import redisha.gitops.Tool;
import redisha.manifest.Manifest;
import redisha.report.Scope;
import redisha.repository.ManifestFiles;
import redisha.repository.WorkTree;
import redisha.validate.schema.QuickCheck;
import redisha.validate.schema.SchemaCheck;
import redisha.values.GivenValues;
import redisha.values.MergedValues;
import redisha.values.Profile;
import redisha.values.ReleaseFiles;
import redisha.values.SetOption;
import redisha.values.ValuesFile;
import redisha.values.ValuesReader;
import redisha.values.ValuesSchema;
import redisha.values.ValuesSearch.Section;
import redisha.yaml.Tree;

/** The options for values. Later options in the help override earlier ones, as in Helm. */
final class ValuesOptions {
    /** Kinds of Flux, Argo CD and k3s. */
    private static final Set<String> WITH_VALUES =
            Set.of("HelmRelease", "Application", "ApplicationSet", "HelmChart", "HelmChartConfig");

    /** A file in the text of {@code --set-file}. */
    private static final Pattern FILE = Pattern.compile("(?<==)[^,]+");

    private List<String> profiles = new ArrayList<>();
    private List<String> files = new ArrayList<>();
    private String under = "";
    private List<String> jsonSets = new ArrayList<>();
    private List<String> typedSets = new ArrayList<>();
    private List<String> textSets = new ArrayList<>();
    private List<String> fileSets = new ArrayList<>();
    private boolean lenient;
    private boolean isChecked = true;

    void addTo(Command command) {
        command.add(repeated(String.class, given -> profiles = given, "--profile")
                .paramLabel("NAME")
                .description("Values for a purpose, which replace some of the defaults; may be repeated."
                        + " 'redisha profiles' lists them."));
        command.add(repeated(String.class, given -> files = given, "-f", "--values")
                .paramLabel("FILE")
                .description("Values file, '-' for standard input; may be repeated, the last one wins."));
        command.add(single(String.class, given -> under = given, "--under")
                .paramLabel("KEY")
                .defaultValue("")
                .description("Use only the values below this key of each file, as for a subchart."));
        command.add(repeated(String.class, given -> jsonSets = given, "--set-json")
                .paramLabel("KEY=JSON")
                .description("Set values as JSON; may be repeated."));
        command.add(repeated(String.class, given -> typedSets = given, "--set")
                .paramLabel("KEY=VALUE")
                .description("Set values as Helm does (a.b=c,d[0]=e,f={x,y}); may be repeated."));
        command.add(repeated(String.class, given -> textSets = given, "--set-string")
                .paramLabel("KEY=STRING")
                .description("Set values as strings; may be repeated."));
        command.add(repeated(String.class, given -> fileSets = given, "--set-file")
                .paramLabel("KEY=FILE")
                .description("Set values to the contents of a file; may be repeated."));
        command.add(flag(given -> lenient = given, "--lenient").description("Unknown keys are warnings, not errors."));
    }

    /** The same options, with which only values of the wrong type are refused. */
    ValuesOptions unchecked() {
        ValuesOptions copy = withFiles(files, file -> file);
        copy.lenient = true;
        copy.isChecked = false;
        return copy;
    }

    /** Equal for two sets of options with the same {@code --set} and its like, if their files have the same texts. */
    Object content() {
        return Stream.concat(files.stream(), fileSets.stream().flatMap(set -> FILE.matcher(set)
                        .results()
                        .map(MatchResult::group)))
                .map(file -> file.equals("-") ? new Object() : ValuesFile.anyText(file))
                .toList();
    }

    /**
     * The same options with other files.
     *
     * @param setFile replaces each file of {@code --set-file}
     */
    ValuesOptions withFiles(List<String> others, UnaryOperator<String> setFile) {
        ValuesOptions copy = onlyFiles(others);
        copy.jsonSets = jsonSets;
        copy.typedSets = typedSets;
        copy.textSets = textSets;
        copy.fileSets = fileSets.stream()
                .map(set -> FILE.matcher(set).replaceAll(file -> Matcher.quoteReplacement(setFile.apply(file.group()))))
                .toList();
        return copy;
    }

    /** The same without what {@code --set} and its like give. */
    ValuesOptions onlyFiles(List<String> others) {
        ValuesOptions copy = new ValuesOptions();
        copy.files = others;
        copy.profiles = profiles;
        copy.under = under;
        copy.lenient = lenient;
        return copy;
    }

    /** Whether a file has values, also inside a declaration, and no other objects. An empty file has none. */
    static boolean hasValues(String file) {
        String text = ValuesFile.anyText(file);
        return !text.isBlank()
                && !isManifest(file, InputStream.nullInputStream())
                && (!text.contains("apiVersion") || ValuesReader.holdsValues(text));
    }

    /** The merged values, each checked alone. They may contradict each other, so that users can look at them. */
    MergedValues read(ValuesSchema valuesSchema, InputStream in) {
        return reader(valuesSchema, eachValue(valuesSchema), in).read(request(profiles, files));
    }

    /** What was given, and the values that it adds up to. */
    GivenValues given(InputStream in) {
        return given(ValuesSchema.load(), in);
    }

    /** Adds a value below all that {@code --set} gives. */
    void assume(String setting) {
        jsonSets = Stream.concat(Stream.of(setting), jsonSets.stream()).toList();
    }

    /**
     * What was given for each of several releases: the values file of each lies above the other files. Safe for several
     * threads.
     */
    Function<ReleaseFiles, GivenValues> givenForEach() {
        ValuesSchema valuesSchema = ValuesSchema.load();
        ValuesReader reading = reader(valuesSchema, check(valuesSchema), InputStream.nullInputStream());
        return release -> reading.given(request(profiles, with(release.file().toString())));
    }

    /** What was given for each release that the files declare, by its name. */
    Map<String, Supplier<GivenValues>> givenByRelease(InputStream in) {
        ValuesSchema valuesSchema = ValuesSchema.load();
        return reader(valuesSchema, check(valuesSchema), in).givenByRelease(request(profiles, files));
    }

    /** The same, but files that cannot be read are refused only when their values are asked for. */
    Map<String, Supplier<GivenValues>> byRelease(InputStream in) {
        try {
            return givenByRelease(in);
        } catch (UserError unreadable) {
            return Map.of("", () -> {
                throw unreadable;
            });
        }
    }

    /** Reads the layers of releases that were found in a repository. Safe for several threads. */
    Function<List<Section>, GivenValues> givenInSections() {
        ValuesSchema valuesSchema = ValuesSchema.load();
        ValuesReader reading = reader(valuesSchema, check(valuesSchema), InputStream.nullInputStream());
        return sections -> reading.given(request(List.of(), List.of()), sections);
    }

    /** The releases that a file declares, if that file is all that was given. */
    Optional<GivenDeclaration> onlyDeclaration() {
        boolean isAlone = files.size() == 1
                && under.isEmpty()
                && Stream.of(profiles, jsonSets, typedSets, textSets, fileSets).allMatch(List::isEmpty);
        return isAlone ? GivenDeclaration.in(files.get(0)) : Optional.empty();
    }

    /** The tools for which the files declare releases. */
    List<Tool> tools() {
        return GivenDeclaration.toolsIn(files);
    }

    /** Names the options, and never their values, which may be passwords. */
    Scope scope(List<String> moreFiles) {
        List<String> input = new ArrayList<>(files);
        input.addAll(moreFiles);
        if (input.isEmpty() && used()) {
            input.add("the default values");
        }
        profiles.forEach(profile -> input.add("--profile " + profile));
        request(profiles, files).sets().entrySet().stream()
                .filter(set -> !set.getValue().isEmpty())
                .forEach(set -> input.add(set.getKey().flag()));
        return new Scope(input, moreFiles.isEmpty() ? unread() : Optional.empty(), List.of());
    }

    /** Says that the current folder has a values file that was not given. A pipe or a declaration may have brought it. */
    Optional<String> unread() {
        return Stream.of("values.yaml", "values.yml")
                .map(Path::of)
                .filter(Files::isRegularFile)
                .filter(usual -> files.stream()
                        .map(Path::of)
                        .allMatch(file -> Files.isRegularFile(file) && !WorkTree.isSame(file, usual)))
                .findFirst()
                .filter(usual -> tools().isEmpty())
                .map(usual -> usual + " in this folder was not read. To use it, add -f " + usual + ".");
    }

    /** The place for a problem of the values as a whole. */
    Position place() {
        return Position.of(files.isEmpty() ? "values" : files.getLast());
    }

    /** Takes the manifests out of the files, since users of kubectl give those with {@code -f}, and adds them to others. */
    List<String> withManifests(List<String> others, InputStream in) {
        Map<Boolean, List<String>> given =
                files.stream().collect(Collectors.partitioningBy(file -> isManifest(file, in)));
        files = given.get(false);
        return Stream.concat(others.stream(), given.get(true).stream()).toList();
    }

    /** Objects, unless one of them contains values. Standard input can be read again afterwards. */
    private static boolean isManifest(String file, InputStream in) {
        in.mark(Integer.MAX_VALUE);
        List<Manifest> manifests = ManifestFiles.read(List.of(file), in).manifests();
        boolean found = !manifests.isEmpty()
                && manifests.stream().noneMatch(manifest -> WITH_VALUES.contains(manifest.kind()))
                && !(manifests.size() == 1 && holdsValues(manifests.get(0)));
        try {
            if (in.markSupported()) {
                in.reset();
            }
            return found;
        } catch (IOException e) {
            throw UserError.cannotRead("standard input", e);
        }
    }

    /** A ConfigMap with a values file in it, as Flux reads one. */
    private static boolean holdsValues(Manifest manifest) {
        return manifest.at("data").texts().entrySet().stream()
                .anyMatch(file ->
                        file.getKey().matches("values|.*\\.ya?ml") && ValuesReader.holdsValues(file.getValue()));
    }

    /** Whether any of these options was used. */
    boolean used() {
        return Stream.of(profiles, files, jsonSets, typedSets, textSets, fileSets)
                .anyMatch(given -> !given.isEmpty());
    }

    List<String> files() {
        return files;
    }

    /** Whether they come from files. */
    boolean readsFiles() {
        return !files.isEmpty();
    }

    /** What was given and a profile, before the files. */
    GivenValues withProfile(String name, InputStream in) {
        return given(ValuesSchema.load(), request(List.of(name), files), in);
    }

    /** What was given and one more file. */
    GivenValues withFile(String file, InputStream in) {
        return given(ValuesSchema.load(), request(profiles, List.of(file)), in);
    }

    /** A name for what is given: that of the last file, or of the last profile. */
    String title() {
        if (!files.isEmpty()) {
            return fileName(files.getLast());
        }
        return profiles.isEmpty() ? Profile.STANDARD : profiles.getLast();
    }

    /** The name of a file without its folder; standard input is {@code -}. */
    static String fileName(String path) {
        return Optional.ofNullable(Path.of(path).getFileName())
                .map(Path::toString)
                .orElse(path);
    }

    boolean readsStandardInput() {
        return files.contains("-");
    }

    private GivenValues given(ValuesSchema valuesSchema, InputStream in) {
        return given(valuesSchema, request(profiles, files), in);
    }

    private GivenValues given(ValuesSchema valuesSchema, ValuesReader.Request request, InputStream in) {
        return reader(valuesSchema, check(valuesSchema), in).given(request);
    }

    private static ValuesReader reader(ValuesSchema valuesSchema, Function<Tree, List<Finding>> check, InputStream in) {
        return new ValuesReader(
                valuesSchema, check, in, file -> GivenDeclaration.in(file).flatMap(GivenDeclaration::values));
    }

    private Function<Tree, List<Finding>> check(ValuesSchema valuesSchema) {
        return isChecked
                ? Checks.ofValues(schemaCheck(valuesSchema), valuesSchema)
                : Checks.ofTypes(schemaCheck(valuesSchema), valuesSchema);
    }

    private static Function<Tree, List<Finding>> eachValue(ValuesSchema valuesSchema) {
        return Checks.ofDirectives(schemaCheck(valuesSchema), valuesSchema);
    }

    private static Function<Tree, List<Finding>> schemaCheck(ValuesSchema valuesSchema) {
        return QuickCheck.before(valuesSchema.written(), () -> SchemaCheck.of(ValuesSchema.schema(), "values")
                .suggesting(valuesSchema::didYouMean));
    }

    private ValuesReader.Request request(List<String> profiles, List<String> files) {
        Map<SetOption, List<String>> sets = new EnumMap<>(SetOption.class);
        sets.put(SetOption.JSON, jsonSets);
        sets.put(SetOption.TYPED, typedSets);
        sets.put(SetOption.STRING, textSets);
        sets.put(SetOption.FILE, fileSets);
        return new ValuesReader.Request(profiles, files, under, sets, lenient);
    }

    private List<String> with(String file) {
        List<String> all = new ArrayList<>(files);
        all.add(file);
        return all;
    }
}
