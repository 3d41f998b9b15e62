package redisha.redis;

import java.util.List;

/** Which version of Redis or Valkey loads the snapshot of which: a dump.rdb, or the first copy that a replica gets. */
public final class RdbFormat {
    /** Valkey began as this version of Redis, and kept its format until version 9. */
    private static final int FORK = 702;

    /** Each version of Redis after this one is assumed to have a format of its own. */
    private static final int LAST_MEASURED = 808;

    /** The versions of Redis that began a new format, newest first. */
    private static final List<Integer> NEW_FORMATS = List.of(LAST_MEASURED, 806, 704, FORK, 700, 500, 0);

    private RdbFormat() {}

    public static boolean reads(ImageVersion reader, ImageVersion writer) {
        if (writer.isValkey() && writer.number() >= 900) {
            return reader.isValkey() && reader.number() / 100 >= writer.number() / 100;
        }
        return format(reader) >= format(writer);
    }

    /** Whether the reader tries a format that it does not know when it has {@code rdb-version-check relaxed}. */
    public static boolean canRelax(ImageVersion reader, ImageVersion writer) {
        return reader.isValkey() && reader.number() >= (writer.isValkey() ? 801 : 900);
    }

    /** Whether a no of {@link #reads} is assumed rather than measured. */
    public static boolean isAssumed(ImageVersion reader, ImageVersion writer) {
        return !reader.isValkey() && !writer.isValkey() && reader.number() >= LAST_MEASURED;
    }

    /** The first version of Redis with the same format. */
    private static int format(ImageVersion version) {
        int number = version.isValkey() ? FORK : version.number();
        return number > LAST_MEASURED
                ? number
                : NEW_FORMATS.stream()
                        .filter(first -> first <= number)
                        .findFirst()
                        .orElseThrow();
    }
}
