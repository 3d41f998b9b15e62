package redisha.command;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import redisha.capacity.schedule.Cluster;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.manifest.Manifest;
import redisha.validate.Validation;
import redisha.validate.ValidationReport;
import redisha.yaml.Tree;

/** A release whose pods have the requests and limits that the LimitRanges of a cluster give them. */
record AdmittedRelease(RenderedRelease release, Cluster cluster) implements Validation.RenderedValues {
    private static final String SOURCE = "rendered";

    /** What the rules find in these pods. A finding that the pods as they are written do not have names the LimitRange. */
    ValidationReport validate(Validation validation) {
        List<Manifest> written = release.withPositions(SOURCE);
        List<Manifest> admitted = admitted(written);
        if (admitted.equals(written)) {
            return ReleaseOptions.validate(SOURCE, release, validation);
        }
        Set<List<String>> anyway = validation.check(written, List.of()).findings().stream()
                .map(AdmittedRelease::kind)
                .collect(Collectors.toSet());
        ValidationReport report = ReleaseOptions.validate(admitted, release, this, validation);
        Set<List<String>> added = validation.check(admitted, List.of()).findings().stream()
                .map(AdmittedRelease::kind)
                .filter(kind -> !anyway.contains(kind))
                .collect(Collectors.toSet());
        return report.with(report.findings().stream()
                .map(finding -> added.contains(kind(finding)) ? explained(finding) : finding)
                .toList());
    }

    private static List<String> kind(Finding finding) {
        return List.of(finding.rule(), finding.object(), finding.subject());
    }

    private Finding explained(Finding finding) {
        String percent = finding.rule().equals("ha/maxmemory-unset")
                ? " redis.maxmemoryPercent needs the limit in redis.resources.limits.memory."
                : "";
        return finding.withHint((finding.hint() + " The limit is the default of a LimitRange in the namespace "
                        + release.target().namespace() + "; one in the container's resources replaces it." + percent)
                .strip());
    }

    private List<Manifest> admitted(List<Manifest> objects) {
        return objects.stream()
                .map(object -> cluster.admitted(object, release.target().namespace()))
                .toList();
    }

    @Override
    public List<Manifest> manifests() {
        return admitted(release.manifests());
    }

    @Override
    public Optional<List<Manifest>> without(Set<Position> places) {
        return release.without(places).map(this::admitted);
    }

    @Override
    public Tree tree() {
        return release.tree();
    }

    @Override
    public Optional<Position> place(String key) {
        return release.place(key);
    }

    @Override
    public Collection<Position> places() {
        return release.places();
    }
}
