package redisha.support;

import java.util.Collections;
import java.util.Set;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.PreInterruptCallback;
import org.junit.jupiter.api.extension.PreInterruptContext;

/**
 * Keeps listed programs from the tests of the quick suite, and makes time limits hold. JUnit applies it to every test: see
 * {@code junit-platform.properties}.
 */
public final class SuiteRules implements ExecutionCondition, PreInterruptCallback {
    private static final Set<String> TAGS_WITH_PROGRAMS = Set.of("servers", "cluster");
    private static final Set<String> TAGS_OF_GATE = Set.of("gate", "story");

    /** A JVM runs one test at a time. In a JVM that a test has started, this stays false. */
    private static volatile boolean quick;

    private static volatile boolean inGate;

    static boolean isInGate() {
        return inGate;
    }

    /** Fails in a test of the quick suite, even on a machine that has the program. */
    static void mayRun(String program) {
        if (quick) {
            throw new AssertionError(
                    "A test of the quick suite must not run " + program + ". Give it @Tag(\"servers\").");
        }
    }

    /** JUnit asks this before it runs any code of a class or a method, even the source of its arguments. */
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        quick = Collections.disjoint(context.getTags(), TAGS_WITH_PROGRAMS);
        inGate = !Collections.disjoint(context.getTags(), TAGS_OF_GATE);
        return ConditionEvaluationResult.enabled("every test runs");
    }

    /** A test that reads from a process or a server notices no interrupt, but it notices their end. */
    @Override
    public void beforeThreadInterrupt(PreInterruptContext interrupt, ExtensionContext context) {
        ProcessHandle.current().descendants().toList().forEach(ProcessHandle::destroyForcibly);
    }
}
