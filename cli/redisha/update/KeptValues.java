package redisha.update;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import redisha.check.Found;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Selector;
import redisha.model.Target;
import redisha.values.GivenValues;
import redisha.values.SetOption;
import redisha.values.VitalKeys;
import redisha.yaml.JsonWriter;

/**
 * Replaces defaults with what an installed release must keep. {@code templates/update/keep.ftl} decides, as it does for the chart.
 *
 * @param notes gets a line for each replaced value
 */
public record KeptValues(Installed installed, Function<GivenValues, Wanted> renderer, Consumer<String> notes) {
    /** @throws UserError when the release is not installed, or no values can render what is */
    public GivenValues of(GivenValues given) {
        if (isAdoption() && given.place(VitalKeys.ALLOW_HALF).isEmpty()) {
            return of(given.with(SetOption.TYPED, VitalKeys.ALLOW_HALF + "=true"));
        }
        Wanted wanted = renderer.apply(given);
        Target target = wanted.target();
        Optional<Manifest> set = installed.members(wanted);
        Optional<Manifest> proxies = wanted.proxies().flatMap(each -> installedProxies(target, each));
        if (set.isEmpty() && installed.anyMembers(wanted).isPresent()) {
            // Under another name, all objects are new.
            return given;
        } else if (set.isEmpty()) {
            if (proxies.isEmpty()) {
                throw new UserError(
                        installed.lacking(wanted),
                        "Give the name and namespace of the installed release, or leave out --from.");
            }
            notes.accept("redisha: " + installed.lacking(wanted) + ", so only the selector of HAProxy can be kept.");
        }
        Found found = found(wanted, set, proxies);
        for (String stage : set.isPresent() ? List.of("logins", "proxy") : List.<String>of()) {
            Optional<GivenValues> kept = keep(stage, found, wanted, given);
            if (kept.isPresent()) {
                return of(kept.get());
            }
        }
        if (set.isPresent() && proxies.isEmpty() && given.merged().flag("haproxy.enabled")) {
            notes.accept("redisha: " + installed.source()
                    + ": there is no Deployment or DaemonSet of HAProxy, so it is rendered as a new one.");
        }
        GivenValues kept = withRouting(target, wanted, given);
        if (proxies.isPresent()) {
            kept = withSelector(
                    proxies.get(), keep("rollout", found, wanted, kept).orElse(kept));
        }
        if (set.isPresent()) {
            kept = KeptFields.keep(set.get(), wanted.members(), kept, notes);
        }
        return keepEach(List.of("ids", "image", "proxyImage", "headless"), found, wanted, kept);
    }

    private GivenValues keepEach(List<String> stages, Found found, Wanted wanted, GivenValues given) {
        GivenValues kept = given;
        for (String stage : stages) {
            kept = keep(stage, found, wanted, kept).orElse(kept);
        }
        return kept;
    }

    /** The values with what this stage of the template keeps; empty if it keeps nothing. No stage keeps two values at once. */
    private Optional<GivenValues> keep(String stage, Found found, Wanted wanted, GivenValues given) {
        Map<String, Object> model = Map.of(
                "values",
                given.merged().root().plain(),
                "release",
                wanted.release().derived(),
                "found",
                found,
                "keepStage",
                stage);
        for (List<?> kept : installed.rows(
                "update/keep",
                model,
                wanted.members(),
                wanted.target().kubeVersion().minor())) {
            if (given.place((String) kept.get(0)).isEmpty()) {
                notes.accept((String) kept.get(2));
                return Optional.of(given.with(
                        kept.get(1) instanceof String ? SetOption.STRING : SetOption.TYPED,
                        kept.get(0) + "=" + kept.get(1)));
            }
        }
        return Optional.empty();
    }

    private Found found(Wanted wanted, Optional<Manifest> set, Optional<Manifest> proxies) {
        Optional<Manifest> service = installed
                .manifests()
                .find(
                        "Service",
                        wanted.target().namespace(),
                        wanted.release().names().haproxy());
        return new Found(
                false,
                wanted.members().name(),
                set.filter(KeptValues::isOfAnotherChart).isPresent(),
                set.map(Installed::variablesOfServers).orElse(List.of()),
                set.map(each -> JsonWriter.compact(each.tree().plain())).orElse(""),
                proxies.isPresent() || service.isPresent(),
                proxies.map(KeptValues::keptApartBy).orElse(List.of()),
                Map.of("redis", imageOf("redis", set), "haproxy", imageOf("haproxy", proxies)),
                installed.announceService(wanted));
    }

    private static String imageOf(String container, Optional<Manifest> workload) {
        return workload.stream()
                .flatMap(each -> each.at("spec", "template", "spec", "containers").items().stream())
                .filter(each -> each.at("name").textOrEmpty().equals(container))
                .map(each -> each.at("image").textOrEmpty())
                .findFirst()
                .orElse("");
    }

    /** Values that ask for half a protection cannot be rendered, so this is decided before the name of the StatefulSet is known. */
    private boolean isAdoption() {
        List<Manifest> sets = installed.manifests().ofKind("StatefulSet").toList();
        return !sets.isEmpty() && sets.stream().allMatch(KeptValues::isOfAnotherChart);
    }

    private static boolean isOfAnotherChart(Manifest set) {
        return !set.at("metadata", "labels", "heritage").textOrEmpty().equals("redisha");
    }

    private static List<String> keptApartBy(Manifest workload) {
        return workload
                .at("spec", "template", "spec", "affinity", "podAntiAffinity")
                .at("requiredDuringSchedulingIgnoredDuringExecution")
                .items()
                .stream()
                .map(term -> term.at("topologyKey").textOrEmpty())
                .toList();
    }

    /** Warns of proxies of the other kind, which kubectl apply leaves running. */
    private Optional<Manifest> installedProxies(Target target, Manifest rendered) {
        String otherKind = rendered.kind().equals("Deployment") ? "DaemonSet" : "Deployment";
        Optional<Manifest> other = installed.manifests().find(otherKind, target.namespace(), rendered.name());
        other.ifPresent(old -> notes.accept("redisha: warning: " + old.kind() + " " + old.name() + " becomes a "
                + rendered.kind()
                + ", and its pods keep the new ones off their nodes. Follow 'A proxy on every node' in"
                + " docs/operate.md."));
        return installed
                .manifests()
                .find(rendered.kind(), target.namespace(), rendered.name())
                .or(() -> other);
    }

    /** A cluster that has accepted PreferSameNode knows it, so a forgotten --kube-version does not take it away. */
    private GivenValues withRouting(Target target, Wanted rendered, GivenValues given) {
        String key = "haproxy.service.trafficDistribution";
        boolean accepted = rendered.proxies()
                .flatMap(each -> installed.manifests().find("Service", target.namespace(), each.name()))
                .filter(service ->
                        service.at("spec", "trafficDistribution").textOrEmpty().equals("PreferSameNode"))
                .isPresent();
        boolean wanted = given.merged().text(key).equals("ifSupported")
                || given.merged().text(key).equals("auto")
                        && given.merged().text("haproxy.kind").equals("DaemonSet")
                        && !given.merged().text("serviceMesh").equals("linkerd");
        return accepted && wanted ? given.with(SetOption.TYPED, key + "=PreferSameNode") : given;
    }

    private GivenValues withSelector(Manifest workload, GivenValues given) {
        Field field = workload.at("spec", "selector");
        Selector old = Selector.of(field);
        GivenValues kept = given.with(
                SetOption.TYPED, "haproxy.componentInSelector=" + old.labels().containsKey("component"));
        Selector rendered =
                Selector.of(renderer.apply(kept).proxies().orElseThrow().at("spec", "selector"));
        if (!rendered.equals(old)) {
            throw new UserError(
                    field.where(),
                    "the selector of " + workload.kind() + " " + workload.name() + " is " + old
                            + ", but these values lead to " + rendered,
                    "Set nameOverride as in the installed release. Or leave out --from; 'redisha validate --from' then says"
                            + " how to replace the " + workload.kind() + ".");
        }
        return kept;
    }
}
