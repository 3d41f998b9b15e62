package redisha.validate.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.finding.Finding;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.support.GoldenFile;
import redisha.validate.rule.api.ApiRules;
import redisha.validate.rule.ha.HaRules;

/** Each rule speaks when its promise is broken and is silent when it is kept; {@link RuleCases} holds both. */
class RuleCasesTest {

    static Stream<Rule> rules() {
        return Stream.of(ApiRules.ALL, HaRules.ALL).flatMap(List::stream);
    }

    static Stream<String> ids() {
        return rules().map(Rule::id);
    }

    static Stream<RuleCases> cases() {
        return RuleCases.all().stream().filter(cases -> !cases.rule().startsWith("schema/"));
    }

    static Stream<Path> files() {
        return RuleCases.files().stream().filter(file -> !file.endsWith("schema.yaml"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("files")
    void a_broken_promise_is_found(Path file) throws IOException {
        StringBuilder found = new StringBuilder();
        for (RuleCases cases : RuleCases.in(file)) {
            found.append(found.isEmpty() ? "" : "\n").append(cases.rule()).append('\n');
            int number = 0;
            for (List<Manifest> objects : cases.breaks()) {
                number++;
                List<Finding> findings = check(cases, objects);
                assertThat(findings).as("%s, breaks %d", cases.rule(), number).isNotEmpty();
                for (Finding finding : findings) {
                    String severity = finding.severity().name().toLowerCase(Locale.ROOT);
                    found.append(number + " " + severity + " " + withoutLines(finding.textWithoutPlace()) + "\n");
                }
            }
        }
        GoldenFile.holds(Path.of(file.toString().replace(".yaml", ".txt")), found.toString());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void nothing_is_found_where_the_promise_is_kept(RuleCases cases) {
        assertThat(check(cases, cases.objects())).as("of").isEmpty();
        int number = 0;
        for (List<Manifest> objects : cases.keeps()) {
            number++;
            assertThat(check(cases, objects)).as("keeps %d", number).isEmpty();
        }
    }

    /** The rules run side by side for a large input. */
    @Test
    void many_other_objects_hide_no_finding() {
        RuleCases cases = cases().filter(each -> each.rule().equals("ha/too-few-members"))
                .findFirst()
                .orElseThrow();
        List<Manifest> few = cases.breaks().get(0);
        List<Manifest> many = new ArrayList<>(few);
        many.addAll(Collections.nCopies(1_000, few.get(0)));

        assertThat(check(cases, many)).isNotEmpty().isEqualTo(check(cases, few));
    }

    @Test
    void every_rule_has_cases_that_break_it() {
        Set<String> broken = cases().filter(cases -> !cases.breaks().isEmpty())
                .map(RuleCases::rule)
                .collect(Collectors.toSet());
        assertThat(ids().filter(id -> !broken.contains(id))).isEmpty();
    }

    @Test
    void every_rule_has_texts_and_every_text_a_rule() {
        Set<String> rules = ids().collect(Collectors.toSet());
        Set<String> texts = RuleText.all().stream()
                .map(RuleText::id)
                .filter(id -> id.startsWith("api/") || id.startsWith("ha/"))
                .collect(Collectors.toSet());
        assertThat(rules.stream().filter(id -> !texts.contains(id)))
                .as("rules that are not in rules.yaml")
                .isEmpty();
        assertThat(texts.stream().filter(id -> !rules.contains(id)))
                .as("texts in rules.yaml without a rule")
                .isEmpty();
    }

    /** The places in these files move with each new case. */
    private static String withoutLines(String text) {
        return text.replaceAll("(\\.yaml):\\d+:\\d+", "$1");
    }

    private static List<Finding> check(RuleCases cases, List<Manifest> objects) {
        Rule rule = rules().filter(each -> each.id().equals(cases.rule()))
                .findFirst()
                .orElseThrow();
        Optional<Manifests> installed = ApiRules.OF_UPDATES.contains(rule) || HaRules.OF_UPDATES.contains(rule)
                ? Optional.of(new Manifests(cases.objects()))
                : Optional.empty();
        return Findings.of(new Input(new Manifests(objects), installed, cases.minor()), List.of(rule));
    }
}
