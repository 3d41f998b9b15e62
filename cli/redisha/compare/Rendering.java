package redisha.compare;

import java.util.Optional;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.update.Wanted;
import redisha.validate.Validation.RenderedValues;

/** The objects of a {@link Revision}, as far as they are known. */
public sealed interface Rendering {
    /** @param reason a clause */
    record Unknown(String reason) implements Rendering {}

    /**
     * Objects that are written out, or installed.
     *
     * @param members their StatefulSet, if they are known to be those of one release
     */
    record Written(Manifests objects, Optional<Manifest> members) implements Rendering {}

    /**
     * @param causes finds the value behind a finding
     * @param chartVersion as the declaration names it; empty if it names none
     * @param unread equal for two renderings if the parts that could not be read are the same
     */
    record OfValues(Wanted wanted, RenderedValues causes, String chartVersion, Object unread) implements Rendering {}
}
