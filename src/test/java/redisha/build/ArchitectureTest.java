package redisha.build;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which package may use which others, and which library or call belongs to one place. */
class ArchitectureTest {
    private static final Path SOURCES = Path.of("cli");
    private static final JavaClasses CLASSES = new ClassFileImporter().importPath(Path.of("target/classes/redisha"));

    /** Package | packages of redisha that it may use | libraries that it may use. Java itself is always allowed. */
    private static final String PACKAGES =
            """
            finding  | - | -
            yaml     | finding | org.yaml.snakeyaml tools.jackson.core
            redis    | finding | redis.clients.jedis javax.net.ssl
            manifest | finding yaml | -
            repository | finding yaml manifest | -
            values   | finding redis yaml | -
            model    | finding manifest | -
            render   | finding redis yaml manifest values model | freemarker
            check    | finding redis yaml manifest values model render validate | -
            chart    | finding redis yaml manifest values model render check | org.apache.commons.compress
            convert  | finding redis yaml values | -
            validate | finding redis yaml manifest repository | com.networknt.schema tools.jackson.databind tools.jackson.core
            cluster  | finding redis yaml manifest | io.fabric8.kubernetes tools.jackson javax.net.ssl
            capacity | finding redis manifest cluster | -
            drill    | finding redis yaml manifest cluster live status | redis.clients.jedis javax.net.ssl io.fabric8.kubernetes.api.model
            live     | finding redis manifest cluster | -
            status   | finding redis yaml manifest cluster capacity live | redis.clients.jedis io.fabric8.kubernetes.api.model
            move     | finding redis yaml manifest values model cluster capacity live | redis.clients.jedis io.fabric8.kubernetes.api.model
            backup   | finding redis manifest cluster live | redis.clients.jedis io.fabric8.kubernetes.api.model
            update   | finding yaml manifest values model render check validate live move | -
            gitops   | finding yaml manifest repository values model check validate | org.apache.commons.compress
            compare  | finding yaml manifest repository values model validate update | -
            report   | finding redis validate capacity drill live status | tools.jackson.core javax.xml.stream
            command  | finding redis yaml manifest repository values model render check chart convert validate capacity cluster drill live status move backup update gitops compare report | picocli
            """;

    /**
     * Only class that may make a call | calls | example in {@link ForbiddenCode} that the rule has to find. A star stands for
     * any characters.
     */
    private static final String CALLS =
            """
            redisha.command.Main redisha.cluster.Kubeconfig | java.lang.System.* | UsesSystem
            redisha.drill.stage.Processes redisha.cluster.CredentialPlugin redisha.repository.GitProgram redisha.command.Main | java.lang.ProcessBuilder.* java.lang.Runtime.* | StartsProcess
            redisha.*.Await               | java.lang.Thread.sleep java.util.concurrent.TimeUnit.sleep java.util.concurrent.locks.LockSupport.park* | Sleeps
            redisha.command.Main          | java.time.*.now java.time.Clock.system* java.time.Clock.tick* java.util.Date.<init> | ReadsClock
            redisha.drill.Jitter redisha.capacity.InstallCheck | java.util.*Random.* java.security.SecureRandom.* java.util.UUID.* java.lang.Math.random | UsesRandomNumbers
            no class                      | java.util.Map.copyOf java.util.Set.copyOf java.util.stream.Collectors.toUnmodifiableMap java.util.stream.Collectors.toUnmodifiableSet | LosesOrder
            no class                      | java.util.logging.* org.slf4j.* java.lang.System$Logger.* | Logs
            """;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = PACKAGES)
    void a_package_uses_only_what_the_table_allows(String name, String packages, String libraries) {
        Stream<String> ours = Stream.concat(Stream.of(name), words(packages)).map(each -> "redisha." + each);
        String[] allowed = Stream.of(
                        Stream.of("java", "javax.crypto", "javax.security.auth.x500", "com.sun.management"),
                        ours,
                        words(libraries))
                .flatMap(each -> each)
                .map(each -> each + "..")
                .toArray(String[]::new);

        uses("redisha." + name + "..", allowed).check(CLASSES);
    }

    @Test
    void a_forbidden_import_is_found() {
        ArchRule rule = uses("redisha.yaml..", "java..", "redisha.yaml..");

        assertThatThrownBy(() -> rule.check(CLASSES))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("redisha.finding.");
    }

    @Test
    void packages_do_not_use_each_other_in_a_circle() {
        slices().matching("redisha.(*)..").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void every_package_is_in_the_table() {
        assertThat(CLASSES)
                .extracting(type -> type.getPackageName().split("\\.")[1])
                .isSubsetOf(PACKAGES.lines().map(line -> line.split(" ")[0]).toList());
    }

    @Test
    void every_package_is_described_in_one_sentence() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            assertThat(files.filter(file -> file.toString().endsWith(".java"))
                            .map(file -> file.resolveSibling("package-info.java"))
                            .distinct())
                    .isNotEmpty()
                    .allSatisfy(file ->
                            assertThat(file).content().startsWith("/** ").contains(". */\npackage "));
        }
    }

    @ParameterizedTest(name = "only {0} calls {1}")
    @CsvSource(delimiter = '|', textBlock = CALLS)
    void a_call_has_only_one_place(String place, String calls, String example) throws ClassNotFoundException {
        Pattern allowed = pattern(place);
        Pattern forbidden = pattern(calls);
        ArchRule rule = noClasses()
                .that(describe("are not " + place, type -> !allowed.matcher(type.getName())
                        .matches()))
                .should()
                .accessTargetWhere(describe(
                        "the call is " + calls,
                        access -> forbidden.matcher(target(access)).matches()));
        JavaClasses violation =
                new ClassFileImporter().importClasses(Class.forName(ForbiddenCode.class.getName() + "$" + example));

        rule.check(CLASSES);
        assertThatThrownBy(() -> rule.check(violation)).isInstanceOf(AssertionError.class);
    }

    private static ArchRule uses(String name, String... allowed) {
        return classes()
                .that()
                .resideInAPackage(name)
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(allowed)
                .allowEmptyShould(true);
    }

    private static String target(JavaAccess<?> access) {
        return access.getTargetOwner().getName() + "." + access.getTarget().getName();
    }

    private static Pattern pattern(String names) {
        return Pattern.compile(words(names)
                .map(name -> Pattern.quote(name).replace("*", "\\E.*\\Q"))
                .collect(Collectors.joining("|")));
    }

    private static Stream<String> words(String text) {
        return text == null ? Stream.empty() : Arrays.stream(text.split(" "));
    }
}
