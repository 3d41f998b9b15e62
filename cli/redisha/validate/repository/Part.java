package redisha.validate.repository;

import java.util.List;
import redisha.manifest.Manifest;

/**
 * Objects that are applied together.
 *
 * @param own the objects that are judged in this part
 * @param all these and the objects that they are applied with
 * @param isComplete false if more objects are applied with them, such as those of a chart or of a remote base
 */
public record Part(List<Manifest> own, List<Manifest> all, boolean isComplete) {}
