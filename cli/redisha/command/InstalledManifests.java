package redisha.command;

import static redisha.command.Options.repeated;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.ManifestFiles;
import redisha.manifest.Manifests;
import redisha.manifest.Selector;
import redisha.model.Release;
import redisha.model.Target;
import redisha.move.AdoptedSettings;
import redisha.validate.Validation;
import redisha.values.GivenValues;
import redisha.values.SetOption;
import redisha.yaml.JsonWriter;

/** {@code --from}: the manifests that are installed now. */
final class InstalledManifests {
    static final String KEEP = "to keep the fields that Kubernetes cannot change";

    private List<String> paths = new ArrayList<>();
    private Optional<Manifests> manifests = Optional.empty();
    private Consumer<String> notes;
    private Consumer<UserError> refused = error -> {
        throw error;
    };

    /** @param purpose why to give them */
    void addTo(Command command, String purpose) {
        notes = line -> command.err().println(line);
        command.add(repeated(String.class, given -> paths = given, "--from")
                .paramLabel("PATH")
                .description("The manifests that are installed now, " + purpose + "; may be repeated."));
    }

    /** A chart may get its passwords only when it is installed, and refuses then if it does not. */
    void onlyWarnOfLostLogins() {
        refused = error -> notes.accept("redisha: warning: " + error.getMessage() + ". " + error.hint());
    }

    /**
     * Reads what was given; empty when nothing was.
     *
     * @param taken whether another option reads standard input
     */
    Optional<Manifests> read(InputStream in, boolean taken) {
        if (taken && paths.contains("-")) {
            throw new UserError("--from - and another '-' both read standard input", "Give one of them as a file.");
        }
        if (!paths.isEmpty()) {
            manifests = Optional.of(new Manifests(ManifestFiles.read(paths, in).complete()));
        }
        return manifests;
    }

    /**
     * The values of a release, changed so that it keeps the installed fields that Kubernetes cannot change.
     *
     * @throws UserError when the release is not among the manifests, or these values cannot keep such a field
     */
    GivenValues kept(Target target, GivenValues given) {
        if (manifests.isEmpty()) {
            return given;
        }
        RenderedRelease release = RenderedRelease.of(target, given, false);
        Manifests rendered = new Manifests(release.manifests());
        Manifest members = rendered.ofKind("StatefulSet").findFirst().orElseThrow();
        Optional<Manifest> set = installed(target, members);
        Optional<Manifest> proxies = proxies(rendered).flatMap(each -> installedProxies(target, each));
        if (set.isEmpty()) {
            String problem = String.join(", ", paths) + ": there is no StatefulSet " + members.name() + " in namespace "
                    + target.namespace();
            if (proxies.isEmpty()) {
                throw new UserError(
                        problem, "Give the name and namespace of the installed release, or leave out --from.");
            }
            notes.accept("redisha: " + problem + ", so only the selector of HAProxy can be kept.");
        } else if (proxies.isEmpty() && addsLendingProxy(target, release, given)) {
            notes.accept("redisha: keeping haproxy.enabled=false, since HAProxy would show its own certificate for"
                    + " clients that have none. Add it to your values.");
            return kept(target, given.with(SetOption.TYPED, "haproxy.enabled=false"));
        } else if (proxies.isEmpty() && given.merged().flag("haproxy.enabled")) {
            notes.accept("redisha: " + String.join(", ", paths)
                    + ": there is no Deployment or DaemonSet of HAProxy, so it is rendered as a new one.");
        }
        checkUpdate(rendered, target, given);
        checkUndoneSettings(release, members);
        GivenValues routed = withRouting(target, rendered, given);
        GivenValues kept =
                proxies.map(each -> withSelector(each, target, routed)).orElse(routed);
        return set.map(each -> withSentinelIds(each, target, KeptFields.keep(each, members, kept, notes)))
                .orElse(kept);
    }

    /** Whether HAProxy is on only by default, and would let in clients without the certificate that Redis demands. */
    private boolean addsLendingProxy(Target target, RenderedRelease rendered, GivenValues given) {
        Release release = rendered.release();
        return release.hasHaproxy()
                && given.place("haproxy.enabled").isEmpty()
                && release.redis().ports().dialledWithTls()
                && release.redis().authClients()
                && !given.merged().text("redis.authClients").equals("optional")
                && release.haproxy().clientCa().isEmpty()
                && manifests
                        .orElseThrow()
                        .find("Service", target.namespace(), release.names().haproxy())
                        .isEmpty();
    }

    private GivenValues withSentinelIds(Manifest set, Target target, GivenValues given) {
        String key = "sentinel.namespacedIds";
        String setting = key + "=" + !given.merged().flag(key);
        GivenValues other = given.with(SetOption.TYPED, setting);
        String id = Release.read(target, other.merged(), new ArrayList<>())
                .sentinel()
                .ids()
                .get(0);
        if (given.place(key).isPresent()
                || !JsonWriter.compact(set.tree().plain()).contains(id)) {
            return given;
        }
        notes.accept("redisha: keeping " + setting + " of StatefulSet " + set.name()
                + ", since the Sentinels know each other by their ids. Add it to your values.");
        return other;
    }

    private void checkUpdate(Manifests rendered, Target target, GivenValues given) {
        for (Finding found : Validation.ofUpdate(
                rendered, manifests.orElseThrow(), target.kubeVersion().minor())) {
            if (!found.rule().equals("ha/image-cannot-read-data")) {
                // The steps end with applying these very manifests.
                notes.accept("redisha: warning: " + found.problem() + ". " + found.hint());
                continue;
            }
            Finding finding = new Finding(
                    found.rule(),
                    found.severity(),
                    given.merged().where("image.tag"),
                    "image.tag",
                    found.problem(),
                    found.hint());
            if (finding.severity() == Severity.ERROR) {
                throw new UserError(List.of(finding));
            }
            notes.accept(finding.text());
        }
    }

    /** Refuses a release that lacks a login of the installed one, and warns of TLS and settings of a move that it lacks. */
    RenderedRelease compared(RenderedRelease release) {
        if (manifests.isPresent()) {
            new Manifests(release.manifests())
                    .ofKind("StatefulSet")
                    .forEach(members -> checkUndoneSettings(release, members));
        }
        return keepingMajority(release);
    }

    private void checkUndoneSettings(RenderedRelease release, Manifest members) {
        installed(release.target(), members).ifPresent(set -> {
            LostProtection lost = new LostProtection(set, release.release());
            lost.refusal().ifPresent(refused);
            lost.warnings().forEach(notes);
            AdoptedSettings.of(set)
                    .flatMap(adopted -> adopted.undoneBy(release.values()))
                    .ifPresent(notes);
        });
    }

    /** @throws UserError when the update would cost the majority, and is not forced */
    RenderedRelease keepingMajority(RenderedRelease release) {
        if (manifests.isPresent() && !release.values().merged().flag("redis.forceUpdate")) {
            new Manifests(release.manifests()).ofKind("StatefulSet").forEach(wanted -> installed(
                            release.target(), wanted)
                    .ifPresent(set -> new LostMajority(set, wanted, manifests.get()).refuse()));
        }
        return release;
    }

    private Optional<Manifest> installed(Target target, Manifest rendered) {
        return manifests.orElseThrow().find(rendered.kind(), target.namespace(), rendered.name());
    }

    private static Optional<Manifest> proxies(Manifests rendered) {
        return rendered.ofKind("Deployment", "DaemonSet").findFirst();
    }

    /** Warns of proxies of the other kind, which kubectl apply leaves running. */
    private Optional<Manifest> installedProxies(Target target, Manifest rendered) {
        String otherKind = rendered.kind().equals("Deployment") ? "DaemonSet" : "Deployment";
        Optional<Manifest> other = manifests.orElseThrow().find(otherKind, target.namespace(), rendered.name());
        other.ifPresent(old -> notes.accept("redisha: warning: " + old.kind() + " " + old.name() + " becomes a "
                + rendered.kind()
                + ", and its pods keep the new ones off their nodes. Follow 'A proxy on every node' in"
                + " docs/operate.md."));
        return installed(target, rendered).or(() -> other);
    }

    /** A cluster that has accepted PreferSameNode knows it, so a forgotten --kube-version does not take it away. */
    private GivenValues withRouting(Target target, Manifests rendered, GivenValues given) {
        String key = "haproxy.service.trafficDistribution";
        boolean accepted = proxies(rendered)
                .flatMap(each -> manifests.orElseThrow().find("Service", target.namespace(), each.name()))
                .filter(service ->
                        service.at("spec", "trafficDistribution").textOrEmpty().equals("PreferSameNode"))
                .isPresent();
        boolean wanted = given.merged().text(key).equals("ifSupported")
                || given.merged().text(key).equals("auto")
                        && given.merged().text("haproxy.kind").equals("DaemonSet")
                        && !given.merged().text("serviceMesh").equals("linkerd");
        return accepted && wanted ? given.with(SetOption.TYPED, key + "=PreferSameNode") : given;
    }

    private static Manifests rendered(Target target, GivenValues given) {
        return new Manifests(RenderedRelease.of(target, given, false).manifests());
    }

    private static GivenValues withSelector(Manifest workload, Target target, GivenValues given) {
        Field field = workload.at("spec", "selector");
        Selector installed = Selector.of(field);
        GivenValues kept = given.with(
                SetOption.TYPED,
                "haproxy.componentInSelector=" + installed.labels().containsKey("component"));
        Selector rendered =
                Selector.of(proxies(rendered(target, kept)).orElseThrow().at("spec", "selector"));
        if (!rendered.equals(installed)) {
            throw new UserError(
                    field.where(),
                    "the selector of " + workload.kind() + " " + workload.name() + " is " + installed
                            + ", but these values lead to " + rendered,
                    "Set nameOverride as in the installed release. Or leave out --from; 'redisha validate --from' then says"
                            + " how to replace the " + workload.kind() + ".");
        }
        return kept;
    }
}
