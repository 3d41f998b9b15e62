package redisha.gitops;

import java.util.List;
import java.util.Set;
import redisha.manifest.Manifest;
import redisha.validate.ValidationReport;
import redisha.values.ValuesSearch.Section;

/** Renders values and validates the objects. */
public interface Judge {
    /** @throws UserError when the values are refused */
    Rendered render(Installation installation, Set<String> assumedApis, List<Section> layers);

    /** The objects of a release, and what was found in them. */
    record Rendered(List<Manifest> manifests, ValidationReport report) {}
}
