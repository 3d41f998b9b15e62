package redisha.command;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import redisha.gitops.Installation;
import redisha.gitops.Judge;
import redisha.validate.Validation;
import redisha.values.GivenValues;
import redisha.values.ValuesSearch.Section;

/** Renders and validates the releases that files declare. */
record ReleaseJudge(TargetOptions target, Function<List<Section>, GivenValues> values, Validation validation)
        implements Judge {
    @Override
    public Rendered render(Installation installation, Set<String> apis, List<Section> layers) {
        RenderedRelease release = RenderedRelease.of(
                target.declared(installation.name(), installation.namespace(), apis), values.apply(layers), false);
        return new Rendered(release.manifests(), ReleaseOptions.validate("rendered", release, validation.ofRelease()));
    }
}
