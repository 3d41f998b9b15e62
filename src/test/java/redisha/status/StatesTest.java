package redisha.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.capacity.schedule.Node;
import redisha.cluster.NamespaceClient.Permission;
import redisha.live.BackupSchedule;
import redisha.live.LivePod;
import redisha.live.LiveRelease;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.redis.RedisAccess;
import redisha.report.StatusReport;
import redisha.report.Style;
import redisha.support.GoldenFile;
import redisha.support.ObjectEdit;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** What {@code redisha status} says about recorded releases: {@code healthy.yaml} with the changes in {@code states.yaml}. */
class StatesTest {
    private static final Path FOLDER = Path.of("src/test/resources/status");
    private static final Path DOCUMENT = Path.of("docs/reference/states.md");

    @Test
    void every_state_is_recognised_and_explained() throws IOException {
        List<Manifest> healthy = objects();
        StringBuilder text = new StringBuilder(report(healthy, Set.of()).write(Style.PLAIN));
        List<String> states = new ArrayList<>();
        for (Map.Entry<String, Field> change :
                new Field(null, "", tree("states.yaml").get(0), null).entries().entrySet()) {
            Said said = report(ObjectEdit.objects(healthy, change.getValue()), Set.of());
            assertThat(said.report().troubles())
                    .as(change.getKey())
                    .extracting(trouble -> trouble.state().id())
                    .contains(change.getKey());
            states.add(change.getKey());
            text.append("\n\n# ")
                    .append(change.getKey())
                    .append('\n')
                    .append(said.write(new Style(false, Style.Detail.QUIET)));
        }

        assertThat(states).containsExactlyInAnyOrderElementsOf(State.ALL.keySet());
        GoldenFile.holds(FOLDER.resolve("states.txt"), text.toString());
    }

    @Test
    void no_harm_comes_from_what_is_no_fault() throws IOException {
        List<Manifest> healthy = objects();
        StringBuilder text = new StringBuilder();
        for (Map.Entry<String, Field> change : new Field(
                        null, "", tree("situations.yaml").get(0), null)
                .entries()
                .entrySet()) {
            text.append("# ")
                    .append(change.getKey())
                    .append('\n')
                    .append(report(ObjectEdit.objects(healthy, change.getValue()), Set.of())
                            .write(new Style(false, Style.Detail.QUIET)))
                    .append("\n\n");
        }

        GoldenFile.holds(FOLDER.resolve("situations.txt"), text.toString());
    }

    @Test
    void no_fix_can_cost_data_and_no_lasting_state_says_wait() throws IOException {
        SoftAssertions all = new SoftAssertions();
        for (Map.Entry<String, Field> change :
                new Field(null, "", tree("risks.yaml").get(0), null).entries().entrySet()) {
            List<Trouble> troubles = report(ObjectEdit.objects(objects(), change.getValue()), Set.of())
                    .report()
                    .troubles();

            all.assertThat(troubles)
                    .as(change.getKey())
                    .allMatch(trouble -> trouble.state().isFault())
                    .extracting(trouble -> trouble.state().id())
                    .contains(change.getKey().split(",")[0]);
            all.assertThat(troubles)
                    .flatMap(Trouble::fixes)
                    .as(change.getKey())
                    .noneMatch(
                            fix -> fix.matches(
                                    ".*(delete pod .*server|sentinel failover|replicaof|config set|rollout|set resources|replicas=0|nosave| mv ).*"));
        }
        all.assertAll();
    }

    @Test
    void a_cause_is_named_once_without_its_effects_and_without_the_commands_of_the_guard() throws IOException {
        SoftAssertions all = new SoftAssertions();
        StringBuilder text = new StringBuilder();
        for (Map.Entry<String, Field> change :
                new Field(null, "", tree("causes.yaml").get(0), null).entries().entrySet()) {
            Said said = report(ObjectEdit.objects(objects(), change.getValue()), Set.of());
            all.assertThat(said.report().troubles())
                    .as(change.getKey())
                    .extracting(trouble -> trouble.state().id())
                    .containsExactly(change.getKey().split(",")[0]);
            text.append("# " + change.getKey() + "\n" + said.write(new Style(false, Style.Detail.QUIET)) + "\n\n");
        }

        all.assertThat(text.toString().lines()).noneMatch(line -> line.contains("/data/conf/master"));
        all.assertAll();
        GoldenFile.holds(FOLDER.resolve("causes.txt"), text.toString());
    }

    @Test
    void what_only_resembles_a_fault_is_not_named() throws IOException {
        SoftAssertions all = new SoftAssertions();
        for (Map.Entry<String, Field> change : new Field(
                        null, "", tree("lookalikes.yaml").get(0), null)
                .entries()
                .entrySet()) {
            String state = change.getKey().split(",")[0];
            all.assertThat(State.ALL).containsKey(state);
            all.assertThat(report(ObjectEdit.objects(objects(), change.getValue()), Set.of())
                            .report()
                            .troubles())
                    .as(change.getKey())
                    .extracting(trouble -> trouble.state().id())
                    .doesNotContain(state);
        }
        all.assertAll();
    }

    @Test
    void a_setting_that_waits_for_a_new_pod_is_not_set_by_hand() throws IOException {
        Trouble trouble = troubles(
                        """
                        StatefulSet/redis-ha-server status: {updateRevision: b}
                        Answers/redis-ha-server-2 config.maxclients: 4000
                        """)
                .get(0);

        assertThat(trouble.details()).anyMatch(line -> line.contains("has an earlier revision"));
        assertThat(trouble.fixes()).singleElement().asString().endsWith("get pods -l controller-revision-hash=a");
    }

    @Test
    void persistence_that_was_changed_in_all_members_differs_from_the_values() throws IOException {
        List<Trouble> troubles = troubles(
                """
                ConfigMap/conf data.'settings.sh': "REPLICAS=3\\nCUSTOM_COMMAND=false\\n"
                Answers/redis-ha-server-0 config.appendfsync: 'no'
                Answers/redis-ha-server-1 config.appendfsync: 'no'
                Answers/redis-ha-server-2 config.appendfsync: 'no'
                """);

        assertThat(troubles).extracting(trouble -> trouble.state().id()).containsExactly("config-differs");
        assertThat(troubles.get(0).details()).anyMatch(line -> line.contains("appendfsync no"));
    }

    @Test
    void a_master_with_other_data_is_not_taken_for_a_wrong_password() throws IOException {
        String refused =
                """
                Answers/redis-ha-server-2 redis.master_link_status: down
                Answers/redis-ha-server-2 log: ['Unable to AUTH to MASTER: -WRONGPASS']
                Answers/redis-ha-server-2 config.masteruser: %s
                """;

        assertThat(troubles(refused.formatted("default")).get(0).state().id()).isEqualTo("replica-password");
        assertThat(troubles(refused.formatted("default@a1")).get(0).state().id())
                .isNotEqualTo("replica-password");
    }

    @Test
    void a_roll_out_that_has_cost_the_quorum_comes_first_and_names_the_way_back() throws IOException {
        List<Trouble> troubles = troubles(
                """
                Pod/redis-ha-server-1 metadata.labels.controller-revision-hash: b
                Pod/redis-ha-server-2 metadata.labels.controller-revision-hash: b
                Pod/redis-ha-server-1 status: {phase: Pending, containerStatuses: [{name: redis, state: {waiting: {reason: ErrImagePull}}}]}
                Pod/redis-ha-server-2 status: {phase: Pending, containerStatuses: [{name: redis, state: {waiting: {reason: ErrImagePull}}}]}
                Answers/redis-ha-server-1 sentinel: {}
                Answers/redis-ha-server-2 sentinel: {}
                """);

        assertThat(troubles).extracting(trouble -> trouble.state().id()).startsWith("rollout-hangs", "no-quorum");
        assertThat(troubles.get(0).state().explanation()).contains("helm rollback");
    }

    /** Each member crashes, and waits for its role while its container runs. */
    private static String allCrash(String reason) {
        String member =
                """
                Pod/redis-ha-server-N status: {phase: Running, containerStatuses: [{name: redis, restartCount: 3, state: {running: {}},
                  lastState: {terminated: {exitCode: 137, reason: %s, finishedAt: '2027-01-15T07:59:00Z'}}}]}
                Answers/redis-ha-server-N redis: {}
                """
                        .formatted(reason);
        return member.replace("-N", "-0") + member.replace("-N", "-1") + member.replace("-N", "-2")
                + "Answers/redis-ha-haproxy-x redis: {}\n";
    }

    @Test
    void members_that_all_run_out_of_memory_get_one_state_and_one_command() throws IOException {
        String all = "delete pod redis-ha-server-0 redis-ha-server-1 redis-ha-server-2";
        String raised =
                """
                StatefulSet/redis-ha-server status: {updateRevision: b}
                StatefulSet/redis-ha-server spec.template: {spec: {containers: [{name: redis, resources: {limits: {memory: 1Gi}}}]}}
                """;

        assertThat(onlyFix("out-of-memory", allCrash("OOMKilled")))
                .contains("--limits=memory=128Mi && ")
                .endsWith(all);
        assertThat(onlyFix("out-of-memory", allCrash("OOMKilled") + raised))
                .doesNotContain("set resources")
                .endsWith(all);
    }

    @Test
    void after_a_rollback_the_pods_that_crash_are_replaced_unless_they_hold_the_only_copies() throws IOException {
        String rolledBack = allCrash("Error") + "StatefulSet/redis-ha-server status: {updateRevision: b}\n";
        String noVolume = "Pod/redis-ha-server-1 spec.volumes: [{name: data, emptyDir: {}}]";

        assertThat(onlyFix("update-blocked", rolledBack))
                .endsWith("delete pod redis-ha-server-0 redis-ha-server-1 redis-ha-server-2");
        assertThat(onlyFix("update-blocked", rolledBack + noVolume))
                .endsWith("delete pod redis-ha-server-0 redis-ha-server-2");
    }

    @Test
    void a_script_on_two_members_is_named_once_and_nobody_is_told_to_wait() throws IOException {
        List<Trouble> troubles = troubles(
                """
                Answers/redis-ha-server-0 redis: {}
                Answers/redis-ha-server-0 failures: {redis: BUSY Redis is busy running a script.}
                Answers/redis-ha-server-1 redis: {}
                Answers/redis-ha-server-1 failures: {redis: BUSY Redis is busy running a script. You can only call FUNCTION KILL}
                Answers/redis-ha-server-2 sentinel.flags: s_down,o_down,master
                Pod/redis-ha-server-0 status.conditions: [{type: Ready, status: 'False', lastTransitionTime: '2027-01-15T07:59:40Z'}]
                """);

        assertThat(troubles).extracting(trouble -> trouble.state().id()).containsExactly("script-busy");
        assertThat(troubles.get(0).fixes())
                .satisfiesExactly(
                        first -> assertThat(first).contains(" script kill ").endsWith(" shutdown nosave"),
                        second -> assertThat(second).contains(" function kill "));
    }

    @Test
    void a_full_volume_that_stops_writes_is_one_state() throws IOException {
        String full =
                """
                Answers/redis-ha-server-0 redis.aof_last_write_status: err
                Answers/redis-ha-server-0 volumes: {/data: 100}
                """;

        assertThat(onlyFix("cannot-save", full)).contains("patch pvc data-redis-ha-server-0");
    }

    @Test
    void the_advice_for_a_full_volume_goes_beyond_what_its_claim_has_now() throws IOException {
        String full =
                """
                Answers/redis-ha-server-0 volumes: {/data: 91}
                PersistentVolumeClaim/data-redis-ha-server-0 spec.resources.requests.storage: %s
                PersistentVolumeClaim/data-redis-ha-server-0 status.capacity.storage: %s
                """;

        assertThat(onlyFix("volume-full", full.formatted("20Gi", "20Gi"))).contains("\"30Gi\"");
        assertThat(onlyFix("volume-full", full.formatted("10Gi", "40Gi"))).contains("\"60Gi\"");
        assertThat(troubles(full.formatted("15Gi", "10Gi"))).singleElement().satisfies(growing -> {
            assertThat(growing.fixes()).isEmpty();
            assertThat(growing.details()).anyMatch(detail -> detail.contains("asks for 15Gi and has 10Gi"));
        });
    }

    @Test
    void a_node_is_not_suspected_while_a_container_of_the_pod_answers() throws IOException {
        String silent =
                """
                Answers/redis-ha-server-2 redis: {}
                Answers/redis-ha-server-2 volumes: {}
                Answers/redis-ha-server-2 silence: {redis: 40, volume: 40}
                """;

        assertThat(report(changed(silent), Set.of()).write(new Style(false, Style.Detail.QUIET)))
                .contains("(not-reached)")
                .doesNotContain("node");
    }

    @Test
    void a_slow_sentinel_beside_a_redis_that_crashes_still_counts_for_the_quorum() throws IOException {
        List<Trouble> troubles = troubles(
                """
                Pod/redis-ha-server-1 status: {phase: Running, containerStatuses: [{name: redis, state: {waiting: {reason: CrashLoopBackOff}}},
                  {name: sentinel, state: {running: {}}}]}
                Answers/redis-ha-server-1 sentinel: {}
                Answers/redis-ha-server-1 silence: {sentinel: 0}
                Answers/redis-ha-server-2 sentinel: {}
                """);

        assertThat(troubles).extracting(trouble -> trouble.state().id()).doesNotContain("no-quorum");
    }

    private static String onlyFix(String state, String changes) throws IOException {
        List<Trouble> troubles = troubles(changes);
        assertThat(troubles).extracting(trouble -> trouble.state().id()).containsExactly(state);
        assertThat(troubles.get(0).fixes()).hasSize(1);
        return troubles.get(0).fixes().iterator().next();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    pod-fails | FailedMount: MountVolume.SetUp failed for volume "a" : secret "b" not found
                    pod-fails | FailedMount: MountVolume.SetUp failed for volume "a" : configmap "b" not found
                    pod-fails | FailedMount: MountVolume.SetUp failed for volume "a" : references non-existent secret key: b
                    pod-fails | FailedMount: MountVolume.SetUp failed for volume "a" : configmap references non-existent config key: b
                    pod-fails | FailedMount: MountVolume.SetUp failed for volume "a" : hostPath type check failed: /b is not a directory
                    pod-fails | FailedMount: MountVolume.NewMounter initialization failed for volume "a" : path "/b" does not exist
                    pod-fails | FailedCreatePodSandBox: Failed to create pod sandbox: no runtime for "b" is configured
                    pod-fails | FailedCreatePodSandBox: Failed to create pod sandbox: failed to find runtime handler b from runtime list
                    starting  | FailedMount: MountVolume.SetUp failed for volume "a" : failed to sync secret cache: timed out waiting for the condition
                    starting  | FailedMount: MountVolume.MountDevice failed for volume "a" : driver name b not found in the list of registered CSI drivers
                    starting  | FailedAttachVolume: Multi-Attach error for volume "a" Volume is already exclusively attached to one node
                    starting  | FailedCreatePodSandBox: Failed to create pod sandbox: failed to assign an IP address to container
                    """)
    void a_cause_that_waiting_cannot_remove_is_a_fault_at_once_until_a_container_starts(String state, String event)
            throws IOException {
        String waits =
                """
                Answers/redis-ha-server-2 warnings: {redis-ha-server-2: '%s'}
                Pod/redis-ha-server-2 status:
                  conditions: [{type: Ready, status: 'False', lastTransitionTime: '2027-01-15T07:59:40Z'}]
                  initContainerStatuses: [{name: config-init, state: {%s: {}}}]
                """;

        assertThat(troubles(waits.formatted(event, "waiting")).get(0).state().id())
                .isEqualTo(state);
        assertThat(troubles(waits.formatted(event, "running")).get(0).state().id())
                .isEqualTo("starting");
    }

    @Test
    void a_password_in_a_file_counts_as_a_login_and_no_fix_takes_its_path_for_it() throws IOException {
        String asFile =
                """
                Pod/redis-ha-server-0 spec.containers[0].env: [{name: AUTH_FILE, value: /passwords/redis}]
                Pod/redis-ha-server-0 spec.containers[0].volumeMounts[+]: {name: redisha-passwords, mountPath: /passwords}
                Pod/redis-ha-server-0 spec.volumes[+]:
                  {name: redisha-passwords, projected: {sources: [{secret: {name: redis, items: [{key: auth, path: redis}]}}]}}
                """;
        String forgotten = "ConfigMap/conf data.'settings.sh': \"REDIS_ACCESS=open\\nREDIS_ACCESS_WRITTEN=false\\n\"";
        String refused =
                """
                Answers/redis-ha-server-0 redis: {}
                Answers/redis-ha-server-0 failures: {redis: WRONGPASS}
                Answers/redis-ha-server-1 redis: {}
                Answers/redis-ha-server-1 failures: {redis: WRONGPASS}
                """;

        assertThat(troubles(asFile)).isEmpty();
        assertThat(troubles(asFile + forgotten).get(0).details())
                .contains("redis-ha-server-0 keeps the password of Redis (auth).");
        Trouble changed = troubles(asFile + refused).get(0);
        assertThat(changed.state().id()).isEqualTo("old-password");
        assertThat(changed.fixes()).noneMatch(fix -> fix.contains("AUTH_FILE"));
    }

    @Test
    void a_standby_has_only_the_states_that_are_true_of_it() throws IOException {
        SoftAssertions all = new SoftAssertions();
        StringBuilder text = new StringBuilder(report(standby(), Set.of()).write(Style.PLAIN));
        for (Map.Entry<String, Field> change :
                new Field(null, "", tree("standby.yaml").get(1), null).entries().entrySet()) {
            Said said = report(ObjectEdit.objects(standby(), change.getValue()), Set.of());
            String expected = change.getKey().split(",")[0];
            all.assertThat(said.report().troubles())
                    .as(change.getKey())
                    .extracting(trouble -> trouble.state().id())
                    .isEqualTo(expected.equals("healthy") ? List.of() : List.of(expected.split(" ")));
            all.assertThat(said.report().healthy()).as(change.getKey()).contains(expected.equals("healthy"));
            text.append("\n\n# " + change.getKey() + "\n" + said.write(new Style(false, Style.Detail.QUIET)));
        }

        GoldenFile.holds(FOLDER.resolve("standby.txt"), text.toString());
        all.assertAll();
    }

    @Test
    void only_the_json_of_a_pair_has_its_role() throws IOException {
        assertThat(StatusReport.Format.json.write(report(standby(), Set.of()).report(), Style.PLAIN))
                .containsIgnoringWhitespaces(
                        """
                        "standby": {"role": "standby", "otherSide": "east.example:6379", "secondsBehind": 1, "nextTakeOver": 3}
                        """);
        assertThat(StatusReport.Format.json.write(report(objects(), Set.of()).report(), Style.PLAIN))
                .doesNotContain("standby");
    }

    private static List<Manifest> standby() throws IOException {
        return ObjectEdit.objects(
                objects(), new Field(null, "", tree("standby.yaml").get(0), null));
    }

    private static List<Trouble> troubles(String changes) throws IOException {
        return report(changed(changes), Set.of()).report().troubles();
    }

    private static List<Manifest> changed(String changes) throws IOException {
        Tree tree = YamlReader.read("changes", changes.getBytes(UTF_8)).get(0);
        return ObjectEdit.objects(objects(), new Field(null, "", tree, null));
    }

    @Test
    void errors_that_are_only_noted_leave_the_release_healthy_and_hide_no_outage() throws IOException {
        String noted =
                """
                Answers/redis-ha-server-1 redis.unexpected_error_replies: 3
                Answers/redis-ha-server-1 files: {conf/compared: 'yes'}
                """;

        assertThat(report(changed(noted), Set.of()).report().healthy()).contains(true);
        assertThat(troubles(noted + "Answers/redis-ha-server-0 redis.min_slaves_good_slaves: 0"))
                .extracting(trouble -> trouble.state().id())
                .containsExactly("no-writes", "replica-errors");
    }

    @Test
    void a_healthy_release_has_no_state() throws IOException {
        StatusReport report = report(objects(), Set.of()).report();

        assertThat(report.troubles()).isEmpty();
        assertThat(report.healthy()).contains(true);
    }

    @Test
    void the_votes_have_a_column_only_if_the_proxies_serve_statistics() throws IOException {
        String noVotes = "Answers/redis-ha-haproxy-x votes: null\n"
                + "Answers/redis-ha-haproxy-x failures: {votes: there is no page}\n";
        String statistics =
                "Pod/redis-ha-haproxy-x spec.containers[0].ports[+]: {name: metrics-port, containerPort: 9101}\n";

        assertThat(report(changed(noVotes), Set.of()).write(Style.PLAIN)).doesNotContainIgnoringCase("votes");
        assertThat(report(changed(statistics), Set.of()).write(Style.PLAIN)).contains("votes", "0=3");
        assertThat(report(changed(statistics + noVotes), Set.of()).write(Style.PLAIN))
                .contains("Votes are not known: there is no page.");
    }

    @Test
    void without_permissions_the_pods_are_shown_and_the_rest_is_not_known() throws IOException {
        List<Manifest> pods =
                objects().stream().filter(object -> object.kind().equals("Pod")).toList();
        Said said = report(
                pods, Set.of(new Permission("list", "services"), new Permission("get and create", "pods/portforward")));

        assertThat(said.report().healthy()).isEmpty();
        GoldenFile.holds(FOLDER.resolve("pods-only.txt"), said.write(Style.PLAIN));
    }

    @Test
    void the_document_has_a_section_for_each_state() throws IOException {
        String sections = State.ALL.values().stream().map(StatesTest::section).collect(Collectors.joining("\n"));
        String page = Files.readString(DOCUMENT);

        GoldenFile.holds(DOCUMENT, page.replaceFirst("(?s)(<!-- states[^\n]*\n\n).*", "$1") + sections);
    }

    /** The heading is the id that {@code status} prints, so that it is also the anchor. */
    private static String section(State state) {
        String fixes = state.fixes().stream()
                .map(fix -> "```\n" + fix + "\n```\n")
                .collect(Collectors.joining(state.isChoice() ? "\n" : "\nOtherwise:\n\n"));
        return "### %s\n\n**%s.** %s\n\n%s\n\n%s%s"
                .formatted(
                        state.id(),
                        state.state(),
                        state.seen(),
                        state.explanation(),
                        switch (state.health()) {
                            case HEALTHY -> "The release stays healthy.\n";
                            case UNKNOWN -> "Whether the release is healthy is not known.\n";
                            case UNHEALTHY ->
                                state.isFault() ? "" : "This is not a fault, but the release is not healthy yet.\n";
                        },
                        state.isFault() && state.health() != State.Health.UNHEALTHY ? "\n" + fixes : fixes);
    }

    private record Said(StatusReport report) {
        String write(Style style) {
            return StatusReport.Format.text.write(report, style);
        }
    }

    static List<Manifest> objects() throws IOException {
        return tree("healthy.yaml").stream()
                .map(document -> new Manifest("healthy.yaml", (Tree.Mapping) document))
                .toList();
    }

    private static List<Tree> tree(String file) throws IOException {
        return YamlReader.read(file, Files.readAllBytes(FOLDER.resolve(file)));
    }

    private static Said report(List<Manifest> objects, Set<Permission> missing) {
        // Objects with a namespace are not of the release.
        Manifests all = new Manifests(
                objects.stream().filter(each -> each.namespaceOr("").isEmpty()).toList());
        List<LivePod> pods = all.ofKind("Pod").map(LivePod::of).toList();
        Map<String, List<LiveRelease.Endpoint>> endpoints = new TreeMap<>();
        all.ofKind("Service")
                .forEach(service -> endpoints.put(
                        service.name(),
                        pods.stream()
                                .filter(pod ->
                                        selects(service, pod) && !pod.address().isEmpty())
                                .map(pod -> new LiveRelease.Endpoint(pod.address(), service.name() + "-x"))
                                .toList()));
        endpoints.putAll(LiveRelease.Endpoint.of(all.ofKind("EndpointSlice").toList()));
        Map<String, String> configs = new TreeMap<>();
        all.ofKind("ConfigMap")
                .forEach(map -> map.at("data").texts().forEach((key, text) -> configs.put("conf/" + key, text)));
        LiveRelease release = new LiveRelease(
                "redis-ha",
                "redis",
                pods,
                all.ofKind("StatefulSet", "Deployment").toList(),
                all.ofKind("Service").toList(),
                endpoints,
                configs,
                access(all.ofKind("Secret")
                        .findFirst()
                        .map(secret -> secret.at("stringData").texts())
                        .orElse(Map.of())));
        Map<String, Answers> answers = new LinkedHashMap<>();
        Map<String, Observation.NoNode> noNode = new TreeMap<>();
        Map<String, String> lost = new TreeMap<>();
        Map<String, String> warnings = new TreeMap<>();
        int steady = 60;
        for (LivePod pod : pods) {
            Field said = all.find("Answers", "", pod.name())
                    .map(Manifest::root)
                    .orElse(pod.manifest().at("answers"));
            answers.put(pod.name(), answers(said));
            warnings.putAll(said.at("warnings").texts());
            steady = said.at("steady").integerOr(steady);
            said.at("lost").text().ifPresent(node -> lost.put(pod.name(), node));
            if (said.at("noNode").exists()) {
                noNode.put(
                        pod.name(),
                        new Observation.NoNode(
                                said.at("noNode", "sentence").textOrEmpty(),
                                said.at("noNode", "opened").textOrEmpty()));
            }
        }
        Optional<BackupSchedule> backups = all.ofKind("CronJob").findFirst().map(cronJob -> new BackupSchedule(
                        cronJob, List.of())
                .with(all.ofKind("Job").toList()));
        Observation seen = new Observation(
                release,
                answers,
                noNode,
                lost,
                warnings,
                all.ofKind("Node").map(Node::of).toList(),
                all.ofKind("PersistentVolumeClaim").collect(Collectors.toMap(Manifest::name, claim -> claim)),
                backups,
                owners(objects),
                new TreeSet<>(missing),
                1_800_000_000,
                steady);
        String kubectl = "kubectl --context prod -n redis";
        return new Said(new StatusReport(Diagnosis.of(seen, kubectl), "context prod"));
    }

    private static boolean selects(Manifest service, LivePod pod) {
        return service.at("spec", "selector").texts().entrySet().stream().allMatch(label -> label.getValue()
                .equals(
                        label.getKey().equals(LiveRelease.POD_NAME)
                                ? pod.name()
                                : pod.labels().get(label.getKey())));
    }

    private static Map<String, Owner> owners(List<Manifest> objects) {
        Map<String, Owner> owners = new TreeMap<>();
        for (Manifest object : objects) {
            String namespace = object.namespaceOr("redis");
            String address = object.at("spec", "clusterIP")
                    .text()
                    .or(() -> object.at("status", "podIP").text())
                    .orElse(object.name() + "." + namespace + ".svc");
            Owner.of(address, List.of(object))
                    .ifPresent(owner ->
                            owners.put(address, new Owner(owner.kind(), namespace, owner.name(), owner.pod())));
        }
        return owners;
    }

    private static RedisAccess access(Map<String, String> secret) {
        return new RedisAccess(
                "mymaster",
                secret.getOrDefault("auth", ""),
                "",
                6379,
                26379,
                Optional.ofNullable(secret.get("crt")).map(pem -> new RedisAccess.Tls(pem, pem, "")));
    }

    private static Answers answers(Field said) {
        Map<String, String> failures = fields(said.at("failures"));
        numbers(said.at("silence")).forEach((what, seconds) -> failures.put(what, "no answer for " + seconds + " s"));
        Map<String, Instant> certificates = new TreeMap<>();
        said.at("certificates").texts().forEach((program, end) -> certificates.put(program, Instant.parse(end)));
        return new Answers(
                fields(said.at("redis")),
                fields(said.at("config")),
                fields(said.at("sentinel")),
                said.at("peers").items().stream().map(StatesTest::fields).toList(),
                numbers(said.at("votes")),
                numbers(said.at("volumes")),
                said.at("setAside").words(),
                said.at("files").texts(),
                failures,
                numbers(said.at("silence")),
                said.at("log").words(),
                said.at("logs").texts(),
                certificates,
                tables(said.at("diskWaits")),
                tables(said.at("clients")));
    }

    private static Map<String, Map<String, Integer>> tables(Field map) {
        Map<String, Map<String, Integer>> tables = new TreeMap<>();
        map.entries().forEach((key, table) -> tables.put(key, numbers(table)));
        return tables;
    }

    private static Map<String, Integer> numbers(Field map) {
        Map<String, Integer> numbers = new TreeMap<>();
        map.entries().forEach((key, value) -> numbers.put(key, value.integerOr(0)));
        return numbers;
    }

    /** Redis answers texts, also for numbers. */
    private static Map<String, String> fields(Field map) {
        Map<String, String> fields = new TreeMap<>();
        map.entries().forEach((key, value) -> fields.put(key, value.text().orElse(value.written())));
        return fields;
    }
}
