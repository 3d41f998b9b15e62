package redisha.build;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.logging.Logger;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;
import redisha.support.Cases;

/** Code that breaks the rules of {@link ArchitectureTest} and {@link TestCodeTest}, to show that they find it. */
final class ForbiddenCode {

    private ForbiddenCode() {}

    static final class UsesSystem {
        final String home = System.getenv("HOME");
    }

    static final class StartsProcess {
        final ProcessBuilder process = new ProcessBuilder("true");
    }

    static final class Sleeps {
        void sleep() throws InterruptedException {
            Thread.sleep(1);
        }
    }

    static final class ReadsClock {
        final Instant now = Instant.now();
    }

    static final class UsesRandomNumbers {
        final Random random = new Random(1);
    }

    /** With a method reference, which is harder to find than a call. */
    static final class LosesOrder {
        final Function<Collection<String>, Set<String>> copy = Set::copyOf;
        final Set<String> names = copy.apply(List.of("a", "b"));
    }

    static final class Logs {
        final Logger log = Logger.getLogger("redisha");
    }

    static final class TestInOtherClass {
        @Test
        void is_not_run() {}
    }

    static final class SkipsTest {
        @Disabled
        void is_skipped() {}
    }

    static final class RandomWithoutSeed {
        final Random random = new Random();
    }

    static final class FewCasesTest {
        final int cases = Cases.of(1, 2);
    }
}
