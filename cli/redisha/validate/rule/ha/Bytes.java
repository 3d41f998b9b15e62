package redisha.validate.rule.ha;

import java.util.OptionalLong;
import redisha.manifest.Field;
import redisha.manifest.Quantity;

/** Amounts of memory in bytes. */
final class Bytes {
    /** As Kubernetes writes them, the memory of a container. */
    static OptionalLong ofQuantity(Field field) {
        return Quantity.at(field).stream().mapToLong(amount -> amount.whole()).findFirst();
    }

    /** In whole mebibytes, for messages. */
    static String mebibytes(long bytes) {
        return (bytes >> 20) + " MiB";
    }
}
