package redisha.pod;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import redisha.support.Programs;

/** The time of one member's scripts. It stands still until the test moves it, and no call has a time limit, so a busy machine changes nothing. */
final class ScriptClock {
    /** Shell text after which each look at the clock takes a second. It is for a wait that cannot succeed. */
    static final String HURRY = ": >>/dev/shm/hurry";

    private static final String DATE =
            """
            if [ "$1" != +%s ] || ! read -r now </dev/shm/clock; then real date "$@"; fi
            if [ -e /dev/shm/hurry ]; then echo >>/dev/shm/hurry; now=$((now + $(wc -l </dev/shm/hurry))); fi
            echo "$now"
            """;

    /** The guard rests between its rounds by listening for some seconds, which is no limit of a call. */
    private static final String TIMEOUT =
            """
            case $* in *' subscribe redisha' | *' -i 0.5 role') real timeout "$@" ;; esac
            shift
            exec "$@"
            """;

    private final Path memory;

    /** For a member with the tools of BusyBox. */
    ScriptClock(Members members, int index) throws IOException {
        memory = members.home(index).resolve("dev/shm");
        halt();
        String heading = "#!%1$s sh\nreal() { exec %1$s \"$@\"; }\n".formatted(Programs.muslBusybox());
        Members.executable(members.home(index).resolve("bin/date"), heading + members.local(index, DATE));
        Members.executable(members.home(index).resolve("bin/timeout"), heading + TIMEOUT);
    }

    /** Seconds since 1970. */
    long now() {
        return Long.parseLong(Members.read(memory.resolve("clock")));
    }

    void advance(long seconds) throws IOException {
        show(now() + seconds + "\n");
    }

    /** As {@link #HURRY}. */
    void hurry() throws IOException {
        Files.writeString(memory.resolve("hurry"), "");
    }

    void stopHurrying() throws IOException {
        Files.deleteIfExists(memory.resolve("hurry"));
    }

    /** Lets it follow the real time. That is for what may take any time, but needs some. */
    void run() throws IOException {
        show("");
    }

    /** Halts it at the real time. */
    void halt() throws IOException {
        show(Instant.now().getEpochSecond() + "\n");
    }

    private void show(String text) throws IOException {
        Path next = Files.writeString(memory.resolve("clock.next"), text);
        Files.move(next, memory.resolve("clock"), StandardCopyOption.ATOMIC_MOVE);
    }
}
