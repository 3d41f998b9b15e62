package redisha.drill.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RandomFaultsTest {
    private static final int SEEDS = 300;

    private static List<List<RandomStep>> plans() {
        return IntStream.range(0, SEEDS)
                .mapToObj(seed -> RandomStep.planWithPeople(new Random(seed)::nextInt, 5000))
                .toList();
    }

    private static Stream<List<String>> runs() {
        return IntStream.range(0, SEEDS)
                .mapToObj(seed -> new FakeFaultTarget(seed, seed % 3).steps(Faults.named("random")));
    }

    @Test
    void a_seed_always_has_the_same_steps_and_no_other_seed_has_them() {
        assertThat(plans()).isEqualTo(plans()).doesNotHaveDuplicates();
    }

    @Test
    void every_action_occurs_and_most_runs_have_steps_that_overlap() {
        assertThat(plans().stream().flatMap(List::stream).map(RandomStep::action))
                .containsAll(Stream.of(RandomStep.Action.values())
                        .filter(action -> action.group() != RandomStep.Group.SLOW_DISK)
                        .filter(action -> action.group() != RandomStep.Group.CLOSING)
                        .toList());
        assertThat(plans())
                .allSatisfy(plan -> assertThat(plan).hasSizeBetween(5, 10))
                .filteredOn(plan -> plan.get(1).at() < plan.get(0).end())
                .hasSizeGreaterThan(SEEDS / 2);
    }

    @Test
    void people_add_two_to_four_steps_and_leave_the_faults_of_the_seed_as_they_are() {
        List<List<RandomStep>> plans = plans();
        for (int seed = 0; seed < SEEDS; seed++) {
            List<RandomStep> faults = RandomStep.plan(new Random(seed)::nextInt, 5000);

            assertThat(plans.get(seed))
                    .hasSizeBetween(faults.size() + 2, faults.size() + 4)
                    .filteredOn(step -> step.action().group() != RandomStep.Group.PERSON)
                    .usingRecursiveFieldByFieldElementComparatorIgnoringFields("number")
                    .containsExactlyElementsOf(faults);
        }
        assertThat(Faults.named("random-faults").seededAs())
                .isEqualTo(Faults.named("random").seededAs());
    }

    @Test
    void a_person_keeps_their_own_user_and_only_an_order_to_change_the_master_is_a_deposal() {
        assertThat(runs().flatMap(List::stream).filter(step -> step.contains("DELUSER")))
                .isNotEmpty()
                .allMatch(step -> step.endsWith("ACL DELUSER open@1"));
        assertThat(runs().flatMap(steps -> IntStream.range(1, steps.size())
                        .filter(i -> steps.get(i).startsWith("deposes"))
                        .mapToObj(i -> steps.get(i - 1))))
                .isNotEmpty()
                .allMatch(before -> before.matches(".*(SENTINEL FAILOVER|REPLICAOF 10\\..*)"));
    }

    @Test
    void the_old_key_is_read_until_two_disks_are_lost() {
        assertThat(runs()).allSatisfy(steps -> {
            boolean losesTwo = steps.stream().skip(overlapping(steps).size()).anyMatch(step -> step.startsWith("wipe"));
            assertThat(steps).contains("read redisha-drill:2");
            assertThat(steps.contains("stop reading")).isEqualTo(losesTwo);
        });
    }

    @Test
    void everything_that_does_not_heal_by_itself_is_undone() {
        assertThat(runs()).allSatisfy(steps -> {
            for (int i = 0; i < steps.size(); i++) {
                assertThat(repairs(steps.get(i))).isSubsetOf(steps.subList(i, steps.size()));
            }
        });
    }

    private static List<String> repairs(String step) {
        String[] words = step.split(" ", 2);
        return switch (words[0]) {
            case "freeze" -> List.of("thaw " + words[1]);
            case "halt" -> List.of("resume " + words[1]);
            case "attach" -> List.of("delete outside");
            case "cut" -> List.of("heal");
            case "lose" ->
                Stream.of(words[1].split(" ")).map("recover "::concat).toList();
            default -> step.contains("-delay") ? List.of(step.replaceAll("\\d+$", "0")) : List.of();
        };
    }

    @Test
    void the_redis_of_one_member_is_spared_and_at_most_one_disk_is_lost() {
        assertThat(runs().map(RandomFaultsTest::overlapping)).allSatisfy(steps -> {
            assertThat(steps.stream()
                            .filter(step ->
                                    step.matches("(freeze|crash|cut off|delete|lose) (redis of )?server-.( proxy-0)?"))
                            .map(step -> step.replaceAll(".*server-(.).*", "$1"))
                            .distinct())
                    .hasSizeLessThan(3);
            assertThat(steps).filteredOn(step -> step.startsWith("wipe")).hasSizeLessThan(2);
        });
    }

    @Test
    void two_disks_are_lost_only_when_the_release_has_recovered_and_the_third_has_all_writes() {
        assertThat(runs().map(steps -> steps.subList(overlapping(steps).size(), steps.size())))
                .filteredOn(last -> last.stream().anyMatch(step -> step.startsWith("wipe")))
                .isNotEmpty()
                .allSatisfy(
                        last -> assertThat(String.join("; ", last))
                                .matches(
                                        "await health;.* CLIENT PAUSE .*; lose \\S+ \\S+ \\S+; wipe (\\S+); wipe (\\S+); recover \\1; recover \\2; pass .*"));
    }

    @Test
    void a_snapshot_is_older_than_a_deletion_and_returns_while_no_member_runs() {
        assertThat(runs().map(steps -> String.join("; ", steps)))
                .filteredOn(steps -> steps.contains("; snapshot "))
                .isNotEmpty()
                .allSatisfy(steps -> assertThat(steps)
                        .containsPattern(
                                "; snapshot (\\S+); thaw .* DEL .*; lose \\S+ \\S+ \\S+; roll back \\1; recover"));
    }

    /** The number was computed with the code of version 1.3.0. */
    @Test
    void a_saved_seed_keeps_its_steps() {
        assertThat(plans().toString().hashCode()).isEqualTo(1468033583);
    }

    @Test
    void slow_disks_stay_slow_until_all_members_have_stopped_cleanly_and_are_back() {
        List<String> runs = IntStream.range(0, SEEDS)
                .mapToObj(seed -> new FakeFaultTarget(seed, 0).steps(Faults.named("random-slow")))
                .map(steps -> String.join("; ", steps).replaceAll("(strikes|mends) \\S+; ", ""))
                .toList();
        String update = "roll out";
        String restarts = "delete server-1; delete server-2; await new pods; delete server-0";

        assertThat(runs)
                .anyMatch(run -> run.contains(update))
                .anyMatch(run -> run.contains(restarts))
                .anyMatch(run -> run.contains("BGREWRITEAOF"))
                .allSatisfy(run -> assertThat(run.split("; hold; "))
                        .satisfiesExactly(
                                slow -> assertThat(slow)
                                        .contains("load; await writes; start Redis with [1500, 200, 1024]")
                                        .doesNotContainPattern("key-load-delay (?!200;)")
                                        .containsPattern(
                                                "await health; await writes; (" + update + "|" + restarts
                                                        + "); pass \\d+; scale to 0; scale to 3; await health(; await health; .*)?$"),
                                repair -> assertThat(repair)
                                        .containsPattern("start Redis with \\[](?!.*start Redis)")
                                        .contains("server-2: CONFIG SET rdb-key-save-delay 0")));
    }

    private static List<String> overlapping(List<String> steps) {
        return steps.stream().takeWhile(step -> !step.equals("await health")).toList();
    }
}
