package redisha.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** Passes bytes on, and shows how many. */
final class Meter extends OutputStream {
    private static final long STEP = 1_000_000;

    private final Dialog dialog;
    private final String verb;
    private final long total;
    private final List<OutputStream> targets;
    private long count;

    /** @param total 0 when it is not known */
    Meter(Dialog dialog, String verb, long total, OutputStream... targets) {
        this.dialog = dialog;
        this.verb = verb;
        this.total = total;
        this.targets = List.of(targets);
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (OutputStream target : targets) {
            target.write(bytes, offset, length);
        }
        count += length;
        if (count % STEP < length) {
            dialog.progress(verb + " " + Dialog.size(count) + (total == 0 ? "" : " of " + Dialog.size(total)));
        }
    }
}
