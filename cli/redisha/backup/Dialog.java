package redisha.backup;

import java.util.Locale;

/** What a backup or restore says to the user, and asks. */
public interface Dialog {
    void say(String line);

    /** A line that the next one replaces. */
    void progress(String line);

    /** @throws redisha.finding.UserError unless the user agrees */
    void confirm(String question);

    static String keys(long count) {
        return count + (count == 1 ? " key" : " keys");
    }

    static String size(long bytes) {
        return bytes < 100_000 ? bytes + " bytes" : String.format(Locale.ROOT, "%,.1f MB", bytes / 1e6);
    }
}
