package redisha.validate.input;

import java.util.List;
import redisha.manifest.Manifest;

/**
 * Objects that are applied together.
 *
 * @param own the objects that are judged in this part
 * @param all these and the objects that they are applied with
 * @param isAll false if the input has other objects too, or some that cannot be read, such as those of a chart
 */
public record Part(List<Manifest> own, List<Manifest> all, boolean isAll) {}
