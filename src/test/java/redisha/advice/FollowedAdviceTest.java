package redisha.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.advice.Situation.Complaint;
import redisha.advice.Situation.Followed;
import redisha.capacity.schedule.Reason;
import redisha.chart.CheckCase;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.support.Cases;
import redisha.validate.rule.AllRules;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;
import redisha.validate.rule.RuleCases;
import redisha.validate.rule.api.ApiRules;
import redisha.validate.rule.ha.HaRules;
import tools.jackson.databind.JsonNode;

/**
 * Does what redisha advises, and asks again: the complaint is gone, and no error or warning has come. Which advice was
 * followed, and which needs a person, is written to {@code target/advice}.
 */
@Tag("cases")
@Tag("slow")
class FollowedAdviceTest {
    /** Advice that says what it gives up may bring the finding about just that. */
    private static final Map<String, String> STATED_COSTS = Map.of("ha/too-few-members", "nothing takes over");

    /** These cases have a second mistake, which the first hides: a limit as wrong as the request, no ports, or TLS without a Secret. */
    private static final Map<String, String> HIDDEN = Map.of(
            "api/cpu-too-fine", "api/request-over-limit",
            "api/fraction-of-byte", "api/request-over-limit",
            "api/unit-missing", "api/request-over-limit",
            "api/bad-cluster-ip", "api/service-without-ports",
            "empty-protection", "no-certificate");

    private final List<String> faults = new ArrayList<>();

    /** How often the advice for each id was followed. */
    private final Map<String, Integer> counts = new TreeMap<>();

    @TempDir
    private Path folder;

    @Test
    void the_remedy_of_a_rule_ends_its_finding() throws IOException {
        for (RuleCases cases : RuleCases.all()) {
            List<Rule> own = AllRules.RULES.stream()
                    .filter(rule -> rule.id().equals(cases.rule()))
                    .toList();
            Optional<Manifests> installed = own.stream()
                    .filter(rule -> ApiRules.OF_UPDATES.contains(rule) || HaRules.OF_UPDATES.contains(rule))
                    .findFirst()
                    .map(rule -> new Manifests(cases.objects()));
            for (List<Manifest> objects : cases.breaks()) {
                counts.putIfAbsent(cases.rule(), 0);
                // All rules take longer than one, so they run only where there is something to follow.
                if (Findings.of(new Input(new Manifests(objects), installed, cases.minor()), own).stream()
                        .anyMatch(finding -> !Remedy.in(finding.hint()).isEmpty())) {
                    follow(cases.rule(), new GivenManifests(objects, installed, cases.minor()), Optional.empty());
                }
            }
        }

        assertFollowed("rules");
        assertThat(counts.get("api/bad-object-name")).isPositive();
    }

    @Test
    void the_remedy_of_a_check_of_values_ends_its_finding() throws IOException {
        for (CheckCase check : Cases.sample(20, CheckCase.all())) {
            follow(
                    check.id().replace("values/", ""),
                    new GivenValuesFile(check.breaks()),
                    Optional.of(new GivenValuesFile(check.keeps())));
        }

        assertFollowed("checks");
    }

    @Test
    void each_change_that_capacity_proposes_lets_all_pods_start() throws IOException {
        List<Map.Entry<Reason, JsonNode>> cases = new ArrayList<>();
        for (Reason reason : Reason.values()) {
            GivenCluster.cases(reason).forEach(each -> cases.add(Map.entry(reason, each)));
        }
        for (Map.Entry<Reason, JsonNode> each : Cases.sample(6, cases)) {
            follow(each.getKey().name(), GivenCluster.of(each.getValue(), folder), Optional.empty());
        }

        assertFollowed("reasons");
    }

    /** @param sound the same without the mistake: an error hides the findings of later stages, which no remedy has caused */
    private void follow(String id, Situation given, Optional<Situation> sound) {
        counts.putIfAbsent(id, 0);
        List<Complaint> before = given.check();
        List<Complaint> own =
                before.stream().filter(complaint -> complaint.id().equals(id)).toList();
        for (Complaint complaint : own) {
            for (Followed followed : complaint.followed().get()) {
                counts.merge(id, 1, Integer::sum);
                for (Complaint left : followed.after().check()) {
                    boolean isCaused = isNew(left, before)
                            && !isStated(left, followed)
                            && !left.id().equals(HIDDEN.get(id))
                            && sound.map(each -> isNew(left, each.check())).orElse(true);
                    if (isCaused || isLeft(complaint, left, own)) {
                        faults.add("[%s] %s: %s%n  after: %s%n  there is: [%s] %s"
                                .formatted(
                                        id,
                                        complaint.place(),
                                        complaint.text(),
                                        followed.words(),
                                        left.id(),
                                        left.text()));
                    }
                }
            }
        }
    }

    /** One text or list may have several mistakes of one kind. Then another of them may stay. */
    private static boolean isLeft(Complaint complaint, Complaint left, List<Complaint> own) {
        return left.id().equals(complaint.id())
                && left.place().equals(complaint.place())
                && (left.serious() || !complaint.serious())
                && (left.text().equals(complaint.text())
                        || own.stream().noneMatch(other -> other.text().equals(left.text())));
    }

    private static boolean isNew(Complaint left, List<Complaint> before) {
        return left.serious()
                && before.stream().noneMatch(earlier -> earlier.id().equals(left.id()));
    }

    private static boolean isStated(Complaint left, Followed followed) {
        return STATED_COSTS.containsKey(left.id()) && followed.words().contains(STATED_COSTS.get(left.id()));
    }

    private void assertFollowed(String name) throws IOException {
        Files.writeString(
                Files.createDirectories(Path.of("target/advice")).resolve(name + ".txt"),
                counts.entrySet().stream()
                        .map(each -> each.getKey() + " " + each.getValue() + "\n")
                        .collect(Collectors.joining()));
        assertThat(String.join("\n", faults)).isEmpty();
        assertThat(counts.values()).as("some advice was understood").anyMatch(count -> count > 0);
    }
}
