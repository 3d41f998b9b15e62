package redisha.redis;

import java.util.List;

/**
 * Which version of Redis or Valkey loads the snapshot of which: a dump.rdb, or the first copy that a replica gets. Each minor version
 * after those that are listed here counts as a format of its own.
 */
public final class RdbFormat {
    /** Valkey began as this version of Redis, and kept its format until {@link #OWN_FORMAT}. */
    private static final int FORK = 702;

    /** From this version on, Valkey writes formats that no Redis reads. */
    private static final int OWN_FORMAT = 900;

    /** The versions that began a new format, newest first, as RDB_VERSION in their rdb.h says. */
    private static final List<Integer> OF_REDIS = List.of(812, 810, 808, 806, 704, FORK, 700, 500, 0);

    private static final List<Integer> OF_VALKEY = List.of(902, OWN_FORMAT, 0);

    private RdbFormat() {}

    public static boolean reads(ImageVersion reader, ImageVersion writer) {
        if (reader.isValkey() == writer.isValkey()) {
            return format(reader) >= format(writer);
        }
        return reader.isValkey() ? format(writer) <= FORK : writer.number() < OWN_FORMAT && format(reader) >= FORK;
    }

    /** Whether the reader tries a format that it does not know when it has {@code rdb-version-check relaxed}. */
    public static boolean canRelax(ImageVersion reader, ImageVersion writer) {
        return reader.isValkey() && reader.number() >= (writer.isValkey() ? 801 : OWN_FORMAT);
    }

    /** Whether a no of {@link #reads} is assumed rather than known. */
    public static boolean isAssumed(ImageVersion reader, ImageVersion writer) {
        return reader.isValkey() == writer.isValkey()
                && reader.number() >= formats(reader).getFirst();
    }

    /** The first version of the same server with the same format. */
    private static int format(ImageVersion version) {
        List<Integer> formats = formats(version);
        int number = version.number();
        return number > formats.getFirst()
                ? number
                : formats.stream().filter(first -> first <= number).findFirst().orElseThrow();
    }

    private static List<Integer> formats(ImageVersion version) {
        return version.isValkey() ? OF_VALKEY : OF_REDIS;
    }
}
