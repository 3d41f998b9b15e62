package redisha.chart;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import redisha.check.Checks;
import redisha.finding.Finding;
import redisha.finding.UserError;
import redisha.manifest.KubeVersion;
import redisha.manifest.Manifest;
import redisha.model.Release;
import redisha.model.Target;
import redisha.render.Derivation;
import redisha.render.Renderer;
import redisha.validate.schema.SchemaCheck;
import redisha.values.GivenValues;
import redisha.values.Key;
import redisha.values.MergedValues;
import redisha.values.SetOption;
import redisha.values.ValuesReader;
import redisha.values.ValuesSchema;
import redisha.yaml.JsonWriter;
import redisha.yaml.Tree;

/**
 * Values as the command line gives them.
 *
 * @param jsonSets texts of {@code --set-json}
 */
record Given(List<String> profiles, List<String> files, String under, List<String> jsonSets) {
    private static final ValuesSchema CATALOGUE = ValuesSchema.load();
    private static final SchemaCheck SCHEMA = SchemaCheck.ofResource("/schemas/values.schema.json", "values");

    static Given profile(String name) {
        return new Given(List.of(name), List.of(), "", List.of());
    }

    static Given file(String profile, String file) {
        String under = file.contains("argo-cd-like") ? "redis-ha" : "";
        return new Given(List.of(profile), List.of(file), under, List.of());
    }

    /** The same with one more value. */
    Given with(String key, Object plain) {
        List<String> more = new ArrayList<>(jsonSets);
        more.add(key + "=" + JsonWriter.compact(plain));
        return new Given(profiles, files, under, more);
    }

    /** Throws the {@code UserError} with which {@code redisha render} would refuse these values. */
    void check() {
        MergedValues merged = merged(Checks.ofValues(SCHEMA.suggesting(CATALOGUE::didYouMean)::check, CATALOGUE));
        Checks.release(new Target("cache", "prod", KubeVersion.NEWEST, Set.of()), merged, new ArrayList<>());
    }

    MergedValues merged() {
        return merged(SCHEMA::check);
    }

    private MergedValues merged(Function<Tree, List<Finding>> check) {
        return read(check).merged();
    }

    private GivenValues read(Function<Tree, List<Finding>> check) {
        Map<SetOption, List<String>> sets = new EnumMap<>(SetOption.class);
        sets.put(SetOption.JSON, jsonSets);
        return new ValuesReader(CATALOGUE, check, InputStream.nullInputStream())
                .given(new ValuesReader.Request(profiles, files, under, sets, false));
    }

    ChartRequest request() {
        MergedValues values = read(SCHEMA::check).beforeShortKeys();
        return new ChartRequest("redis-ha", "1.0.0", "", values, Set.of(), KubeVersion.NEWEST, false);
    }

    /** What redisha renders, the pods of {@code helm test} included: each object by its kind and name. */
    Map<String, Object> render(String release, String namespace, String... apis) {
        Target target = new Target(release, namespace, KubeVersion.NEWEST, Set.of(apis));
        Map<String, Object> objects = new TreeMap<>();
        List<Finding> errors = new ArrayList<>();
        Release read = Derivation.release(target, merged(), errors);
        if (!errors.isEmpty()) {
            throw new UserError(errors);
        }
        for (Manifest manifest : new Renderer().render(read, true)) {
            objects.put(manifest.kind() + "/" + manifest.name(), manifest.tree().plain());
        }
        return objects;
    }

    /** The secrets among the values, which no chart holds, as values for the install. */
    Map<String, Object> secrets() {
        Map<String, Object> secrets = new LinkedHashMap<>();
        MergedValues merged = merged();
        for (Key key : CATALOGUE.keys()) {
            if (key.secret() && !key.path().equals("restore.redis.source") && merged.truthy(key.path())) {
                secrets.put(key.path(), merged.plain(key.path()));
            }
        }
        return secrets;
    }
}
