package redisha.values;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import redisha.finding.SimilarWord;
import redisha.finding.UserError;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/**
 * A values file that comes with redisha.
 *
 * @param name how {@code --profile} calls it
 * @param summary what it is for, one sentence
 * @param text the file
 * @param values what it sets
 */
public record Profile(String name, String summary, String text, Tree.Mapping values) {
    /** The name of the defaults. */
    public static final String STANDARD = "recommended";

    private static final List<String> NAMES =
            List.of("recommended", "fast-failover", "home-lab", "single", "valkey", "argo-cd", "redis-ha");

    /** These stand for the defaults of redisha too, so they win over those of the redis-ha chart. */
    private static final Set<String> ON_DEFAULTS = Set.of(STANDARD, "fast-failover", "home-lab");

    /** What remains of the profile redis-ha beside them: versions, objects, and a field that cannot change. */
    private static final Set<String> KEPT_OF_CHART = Set.of("image", "rbac", "podManagementPolicy");

    /** Argo CD does not work without its values, so they win wherever it is named. {@code _values.tpl} does the same. */
    private static final String LAST = "argo-cd";

    /** Read once, also when many releases build on them. */
    private static final Map<String, Profile> LOADED = new ConcurrentHashMap<>();

    /** The names of all profiles, the {@link #STANDARD} one first. */
    public static List<String> names() {
        return NAMES;
    }

    /** All profiles, the {@link #STANDARD} one first. */
    public static List<Profile> all() {
        return NAMES.stream().map(Profile::named).toList();
    }

    /**
     * A profile by its name.
     *
     * @throws UserError when there is none of that name
     */
    public static Profile named(String name) {
        if (!NAMES.contains(name)) {
            String near = SimilarWord.of(name, NAMES)
                    .map(word -> "Did you mean '" + word + "'? ")
                    .orElse("");
            throw new UserError(
                    "there is no profile '" + name + "'", near + "Profiles: " + String.join(", ", NAMES) + ".");
        }
        return LOADED.computeIfAbsent(name, Profile::read);
    }

    /** A table of all profiles: the name, what it is for. */
    public static String table() {
        List<List<String>> rows = new ArrayList<>(List.of(List.of("NAME", "SUMMARY")));
        all().forEach(profile -> rows.add(List.of(profile.name, profile.summary)));
        return TextLayout.table("", rows);
    }

    /**
     * The layers of the named profiles, lowest first, each profile once.
     *
     * @throws UserError when there is no such profile
     */
    public static List<Layer> layers(List<String> names) {
        return names.stream()
                .distinct()
                .sorted(Comparator.comparing(LAST::equals))
                .map(Profile::named)
                .<Layer>map(profile -> new Layer.Values(source(profile.name), profile.valuesBeside(names)))
                .toList();
    }

    /** The same for the profiles that the user's values choose, and over them those of the command line. */
    static List<Layer> layers(List<String> named, List<Layer> values) {
        List<String> chosen = new ArrayList<>(chosenIn(values));
        chosen.removeAll(named);
        chosen.addAll(named);
        return layers(chosen);
    }

    /** The profiles that the key {@code profile} names. Anything else may be a parent chart's; a check warns of it. */
    static List<String> chosenIn(List<Layer> layers) {
        Tree.Mapping user = Tree.Mapping.empty(ValuesSchema.DEFAULT);
        for (Layer layer : layers) {
            user = layer.over(user);
        }
        Object value = user.get("profile") == null ? "" : user.get("profile").plain();
        List<?> names = value instanceof List<?> list ? list : List.of(String.valueOf(value));
        return names.stream().map(String::valueOf).filter(NAMES::contains).toList();
    }

    /** Whether it brings back the defaults of redisha beside the profile redis-ha. */
    public boolean standsForDefaults() {
        return ON_DEFAULTS.contains(name);
    }

    /** What it sets when these profiles are chosen with it. */
    public Tree.Mapping valuesBeside(List<String> names) {
        if (!name.equals("redis-ha") || names.stream().noneMatch(ON_DEFAULTS::contains)) {
            return values;
        }
        Map<String, Tree.Entry> kept = new LinkedHashMap<>(values.entries());
        kept.keySet().retainAll(KEPT_OF_CHART);
        return new Tree.Mapping(kept, values.where());
    }

    private static Profile read(String name) {
        String text = ValuesFile.bundled("/profiles/" + name + ".yaml");
        Tree.Mapping values = ValuesFile.map(source(name), YamlReader.read(source(name), text));
        String summary = text.substring("# summary: ".length(), text.indexOf('\n'));
        return new Profile(name, summary, text, values);
    }

    private static String source(String profile) {
        return "profile " + profile;
    }
}
