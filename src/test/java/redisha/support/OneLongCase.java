package redisha.support;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.platform.commons.support.ReflectionSupport;

/** With {@code -Drotation=HASH}, a parameterized test with the tag {@code long} runs only the case whose turn it is. */
public final class OneLongCase implements ExecutionCondition {
    private static final Pattern NUMBER = Pattern.compile("\\[test-template-invocation:#(\\d+)]$");

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        String rotation = context.getConfigurationParameter("rotation").orElse("");
        return rotation.isEmpty() || !context.getTags().contains("long") || hasTurn(context, rotation)
                ? ConditionEvaluationResult.enabled("it does not wait for its turn")
                : ConditionEvaluationResult.disabled("it is the turn of another case");
    }

    /** JUnit also asks about classes and whole methods, which always have their turn. */
    public static boolean hasTurn(ExtensionContext context, String rotation) {
        Matcher number = NUMBER.matcher(context.getUniqueId());
        if (!number.find()) {
            return true;
        }
        int cases = casesOf(context.getParent().orElseThrow());
        return Integer.parseInt(number.group(1)) == 1 + Math.floorMod(rotation.hashCode(), cases);
    }

    /** JUnit does not tell how many cases will follow, so this asks the extension that provides them. */
    private static int casesOf(ExtensionContext test) {
        Class<?> type = ParameterizedTest.class.getAnnotation(ExtendWith.class).value()[0];
        var provider = (TestTemplateInvocationContextProvider) ReflectionSupport.newInstance(type);
        provider.supportsTestTemplate(test);
        return (int) provider.provideTestTemplateInvocationContexts(test).count();
    }
}
