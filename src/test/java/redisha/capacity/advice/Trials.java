package redisha.capacity.advice;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import redisha.capacity.schedule.Admission;
import redisha.capacity.schedule.Cluster;
import redisha.capacity.schedule.ReleasePods;
import redisha.capacity.schedule.ReleasePodsReader;
import redisha.manifest.KubeVersion;
import redisha.model.Target;
import redisha.render.Renderer;
import redisha.values.GivenValues;
import redisha.values.MergedValues;
import redisha.values.SetOption;
import redisha.values.ValuesReader;
import redisha.values.ValuesSchema;

/** Releases as {@code --set} makes them of the defaults; what takes time to load is loaded once. */
final class Trials {
    private static final ValuesSchema SCHEMA = ValuesSchema.load();
    private static final Renderer RENDERER = new Renderer();
    private static final Target TARGET = new Target("redis-ha", "default", KubeVersion.NEWEST, Set.of());

    private Trials() {}

    static ReleaseInCluster of(Cluster cluster, String profile, List<String> sets) {
        GivenValues given = new ValuesReader(SCHEMA, tree -> List.of(), InputStream.nullInputStream())
                .given(new ValuesReader.Request(List.of(profile), List.of(), "", Map.of(SetOption.TYPED, sets), false));
        ReleaseValues values = new ReleaseValues(given.merged()::plain, settings -> {
            GivenValues changed = given;
            for (String setting : settings) {
                changed = changed.with(SetOption.TYPED, setting);
            }
            return release(changed.merged());
        });
        return new ReleaseInCluster(cluster, release(given.merged()), Optional.of(values));
    }

    private static ReleasePods release(MergedValues values) {
        return ReleasePodsReader.read(
                RENDERER.render(redisha.check.Checks.release(TARGET, values, new ArrayList<>()), false),
                "default",
                37,
                new Admission());
    }
}
