package redisha.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import redisha.support.Checkout;
import redisha.support.OneLongCase;
import redisha.support.Programs;

/** How CI chooses among the long tests. */
@Tag("servers")
class RotationTest {
    private ExtensionContext thisCase;

    @RegisterExtension
    final BeforeEachCallback noteCase = context -> thisCase = context;

    /** The script reads the sources, so that it needs no build. */
    @Test
    void the_script_knows_each_long_test_that_junit_finds() throws Exception {
        List<String> found = ReflectionSupport.findAllClassesInClasspathRoot(
                        Path.of("target/test-classes").toUri(), type -> true, name -> name.endsWith("Test"))
                .stream()
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(method -> AnnotationSupport.isAnnotated(method, Testable.class))
                .filter(test -> hasTag(test, "long") && !hasTag(test, "on-demand"))
                .map(test -> "%s %s#%s"
                        .formatted(
                                hasTag(test, "cluster") ? "cluster" : "servers",
                                test.getDeclaringClass().getSimpleName(),
                                test.getName()))
                .toList();

        assertThat(longTests("--all")).isNotEmpty().containsExactlyInAnyOrderElementsOf(found);
    }

    @Test
    void the_same_hash_chooses_the_same_tests_and_another_one_others() throws Exception {
        List<String> chosen = longTests("a1");

        assertThat(chosen).hasSize(3).allMatch(line -> line.startsWith("servers "));
        assertThat(longTests("a1")).isEqualTo(chosen);
        assertThat(longTests("a2")).isNotEqualTo(chosen);
        assertThat(longTests("a0")).singleElement().asString().startsWith("cluster ");
    }

    @Test
    void a_name_that_is_no_hash_is_refused() throws Exception {
        Checkout.Outcome outcome = run("HEAD");

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.err()).contains("'HEAD' is no hash");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1", "2"})
    void each_case_has_its_turn_with_another_hash(String own) {
        assertThat(List.of("0", "1", "2"))
                .filteredOn(rotation -> OneLongCase.hasTurn(thisCase, rotation))
                .containsExactly(own);
    }

    private static boolean hasTag(Method test, String name) {
        return Stream.of(test, test.getDeclaringClass())
                .flatMap(element -> Stream.of(element.getAnnotationsByType(Tag.class)))
                .anyMatch(tag -> tag.value().equals(name));
    }

    private static List<String> longTests(String argument) throws Exception {
        Checkout.Outcome outcome = run(argument);
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        return outcome.out().lines().toList();
    }

    private static Checkout.Outcome run(String argument) throws Exception {
        return Checkout.run(
                Path.of("."),
                Map.of(),
                new byte[0],
                List.of(Programs.path("bash").toString(), ".ci/long-tests", argument));
    }
}
