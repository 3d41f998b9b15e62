package redisha.manifest;

import java.util.List;
import redisha.finding.Finding;
import redisha.finding.UserError;

/**
 * The result of reading: the objects that could be read, and an error for each document that could not.
 *
 * @param findings of rule {@code input/...}
 * @param hasKustomization whether a file of kustomize was read, which is valid input and no object
 */
public record LoadedManifests(List<Manifest> manifests, List<Finding> findings, boolean hasKustomization) {

    /**
     * The objects, for a caller that needs all of them.
     *
     * @throws UserError when something could not be read
     */
    public List<Manifest> complete() {
        if (!findings.isEmpty()) {
            throw new UserError(findings);
        }
        return manifests;
    }
}
