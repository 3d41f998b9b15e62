package redisha.build;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameStartingWith;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redisha.support.Cases;

/** Rules for the code of the tests. */
class TestCodeTest {
    private static final JavaClasses TESTS = new ClassFileImporter()
            .importPath(Path.of("target/test-classes"))
            .that(DescribedPredicate.not(nameStartingWith(ForbiddenCode.class.getName())));

    enum Rule {
        /** Surefire runs only classes with such a name, and ignores others without a message. */
        EVERY_TEST_IS_IN_A_CLASS_WHOSE_NAME_ENDS_IN_TEST(
                noMethods()
                        .that()
                        .areMetaAnnotatedWith("org.junit.platform.commons.annotation.Testable")
                        .should()
                        .beDeclaredInClassesThat()
                        .haveNameNotMatching("[^$]*Test"),
                ForbiddenCode.TestInOtherClass.class),
        NO_TEST_IS_SKIPPED(
                noClasses()
                        .should()
                        .dependOnClassesThat()
                        .haveNameMatching(
                                "org\\.junit\\.jupiter\\.api\\.(Disabled|Assumptions|condition\\..*)"
                                        + "|org\\.assertj\\.core\\.api\\.\\w*Assumptions|org\\.opentest4j\\.TestAbortedException"),
                ForbiddenCode.SkipsTest.class),
        NO_TEST_SLEEPS(
                noCallOf("java\\.lang\\.Thread\\.sleep\\(.*|.*\\.TimeUnit\\.sleep\\(.*"), ForbiddenCode.Sleeps.class),
        RANDOM_NUMBERS_HAVE_A_SEED(
                noCallOf("java\\.util\\.Random\\.<init>\\(\\)|java\\.lang\\.Math\\.random\\(\\)|.*\\.randomUUID\\(\\)"
                        + "|.*\\.ThreadLocalRandom\\.current\\(\\)"),
                ForbiddenCode.RandomWithoutSeed.class),
        /** Without the tag, no suite would run all its cases. */
        A_TEST_WITH_FEWER_CASES_IN_THE_QUICK_SUITE_HAS_THE_TAG_CASES(
                noClasses()
                        .that(describe(
                                "are tests without the tag cases",
                                (JavaClass type) -> type.getName().endsWith("Test") && !runsInFull(type.reflect())))
                        .should()
                        .dependOnClassesThat()
                        .belongToAnyOf(Cases.class),
                ForbiddenCode.FewCasesTest.class);

        private final ArchRule check;
        private final Class<?> example;

        Rule(ArchRule check, Class<?> example) {
            this.check = check;
            this.example = example;
        }

        private static boolean runsInFull(Class<?> type) {
            return hasTag(type, "servers") && !hasTag(type, "gate")
                    || hasTag(type, "cases")
                    || Stream.of(type.getDeclaredMethods()).anyMatch(method -> hasTag(method, "cases"));
        }

        private static boolean hasTag(AnnotatedElement element, String name) {
            return Stream.of(element.getAnnotationsByType(Tag.class))
                    .anyMatch(tag -> tag.value().equals(name));
        }

        private static ArchRule noCallOf(String target) {
            Pattern pattern = Pattern.compile(target);
            DescribedPredicate<JavaAccess<?>> forbidden = describe(
                    "the target is forbidden",
                    access -> pattern.matcher(access.getTarget().getFullName()).matches());
            // Await is the place for waiting: it has a limit, and reports what it waited for.
            return noClasses().that().doNotHaveSimpleName("Await").should().accessTargetWhere(forbidden);
        }
    }

    @ParameterizedTest(name = "{0}")
    @EnumSource
    void the_tests_follow_the_rule(Rule rule) {
        rule.check.check(TESTS);
    }

    @ParameterizedTest(name = "{0}")
    @EnumSource
    void code_that_breaks_the_rule_is_found(Rule rule) {
        JavaClasses example = new ClassFileImporter().importClasses(rule.example);

        assertThatThrownBy(() -> rule.check.check(example)).isInstanceOf(AssertionError.class);
    }
}
