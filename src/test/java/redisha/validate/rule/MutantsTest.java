package redisha.validate.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each rule finds the mistake that it is for in what redisha itself renders. */
@Tag("slow")
class MutantsTest {

    /** What schemas say, as far as the schemas of Kubernetes hold such demands. */
    private static final List<String> SCHEMA_CLASSES = List.of(
            "schema/closed-set",
            "schema/length",
            "schema/no-schema",
            "schema/pattern",
            "schema/range",
            "schema/removed-api",
            "schema/required",
            "schema/type",
            "schema/unknown-api",
            "schema/unknown-key",
            "schema/unknown-kind");

    static List<Mutant> mutants() {
        return RuleCases.all().stream()
                .flatMap(cases -> cases.mutants().stream())
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void a_mistake_is_found_by_its_rule(Mutant mutant) {
        List<Rule> rules = AllRules.RULES.stream()
                .filter(rule -> rule.id().equals(mutant.rule()))
                .toList();

        assertThat(mutant.before(rules)).as("before the mistake").isEmpty();
        assertThat(mutant.after(rules)).as("after the mistake").isNotEmpty();
    }

    @Test
    void every_rule_and_every_class_of_schema_findings_has_a_mutant() {
        Set<String> without = new TreeSet<>(SCHEMA_CLASSES);
        AllRules.RULES.forEach(rule -> without.add(rule.id()));
        mutants().forEach(mutant -> without.remove(mutant.rule()));
        assertThat(without).isEmpty();
    }

    @Test
    void there_are_enough_mutants_and_all_are_of_rules_that_exist() {
        Set<String> known = new TreeSet<>(SCHEMA_CLASSES);
        AllRules.RULES.forEach(rule -> known.add(rule.id()));
        assertThat(mutants())
                .hasSizeGreaterThanOrEqualTo(150)
                .extracting(Mutant::rule)
                .isSubsetOf(known);
    }
}
