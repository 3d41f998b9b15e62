package redisha.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.command.Main;

/** {@code helm upgrade} and {@code --from} refuse the same updates: those that would stop a member which the majority needs. */
@Tag("slow")
class LostMajorityTest {
    private static final String SET = "cache-redis-ha-server";
    private static final String REFUSAL = "To update anyway, set redis.forceUpdate=true.";
    private static final String VERSION = "v1.36.0";
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private static Path folder;

    private static Installation chart;

    @BeforeAll
    static void make() throws IOException {
        chart = Installation.of(folder, Given.profile("recommended")).upgrading();
    }

    /**
     * Members are + when ready and - when not. The cluster shows the StatefulSet alone, also its pods, or a StatefulSet whose
     * roll-out has not ended.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # case                    | members | shown   | installed | new values | refused
                    all are ready             | +++     | pods    | | CHANGE | false
                    the first is down         | -++     | pods    | | CHANGE | true
                    the second is down        | +-+     | pods    | | CHANGE | true
                    the last goes first       | ++-     | pods    | | CHANGE | false
                    which one is not known    | ++-     | set     | | CHANGE | true
                    forced                    | -++     | pods    | | CHANGE, redis: {forceUpdate: true} | false
                    a rollback                | ++-     | rollout | CHANGE | | false
                    a rollback, later         | +-+     | rollout | CHANGE | | false
                    no majority to lose       | --+     | pods    | | CHANGE | false
                    one member                | +       | pods    | replicas: 1 | replicas: 1, CHANGE | false
                    one of five               | -++++   | set     | replicas: 5 | replicas: 5, CHANGE | false
                    two of five               | -+-++   | pods    | replicas: 5 | replicas: 5, CHANGE | true
                    new members come first    | -++     | pods    | | replicas: 5 | false
                    fewer, and one stays down | -++++   | pods    | replicas: 5 | | true
                    fewer, without the lost   | +++--   | pods    | replicas: 5 | | false
                    Kubernetes waits          | -++     | pods    | ORDERED | ORDERED, CHANGE | false
                    the user deletes the pod  | -++     | pods    | | CHANGE, MANUAL | false
                    the option goes too early | -++     | rollout | CHANGE, MANUAL | CHANGE | true
                    the option goes in time   | +++     | rollout | CHANGE, MANUAL | CHANGE | false
                    the way back from it      | -++     | rollout | CHANGE, MANUAL | | false
                    a partition keeps all     | -++     | pods    | | CHANGE, redis: {updateStrategy: {rollingUpdate: {partition: 3}}} | false
                    a partition keeps two     | -++     | pods    | | CHANGE, redis: {updateStrategy: {rollingUpdate: {partition: 2}}} | true
                    no change                 | -++     | pods    | | | false
                    only the proxies change   | -++     | pods    | | haproxy: {replicas: 2} | false
                    a setting of Redis        | -++     | pods    | | redis: {config: {timeout: 5}} | true
                    something is taken away   | -++     | pods    | nodeSelector: {a: b} | | true
                    a default is left         | -++     | pods    | | redis: {readinessProbe: {successThreshold: 2}} | true
                    the same amounts          | -++     | pods    | init: {resources: {limits: {cpu: 500m, memory: 1Gi}}} | init: {resources: {limits: {cpu: 0.5, memory: 1024Mi}}} | false
                    other amounts             | -++     | pods    | init: {resources: {limits: {cpu: 500m}}} | init: {resources: {limits: {cpu: 500}}} | true
                    """)
    void both_ways_agree(String name, String members, String shown, String before, String after, boolean refused)
            throws IOException {
        Map<String, ObjectNode> pods = shown.equals("set") ? Map.of() : pods(members);
        ObjectNode set = stored(values("before", before), members, shown.equals("rollout"));
        Given given = values("after", after);
        List<ObjectNode> objects = new ArrayList<>(pods.values());
        objects.add(set);
        chart.finds(VERSION, Map.of("StatefulSet", Map.of(SET, set), "Pod", pods));

        Throwable helm = catchThrowable(() -> chart.template("cache", given));

        if (refused) {
            assertThat(helm).hasMessageContaining(REFUSAL);
        } else {
            assertThat(helm).isNull();
        }
        for (String verb : List.of("render --no-validate", "validate --only api/selector-changed")) {
            String answer = run(verb, given, objects);
            assertThat(answer).startsWith(refused ? "exit 2" : "exit 0");
            assertThat(answer.contains(REFUSAL)).isEqualTo(refused);
        }
    }

    /** Helm would delete the installed StatefulSet, and start an empty one that has none of its logins. */
    @ParameterizedTest
    @CsvSource({"cache, '', true", "cache, 'redis: {forceUpdate: true}', false", "another, '', false"})
    void an_upgrade_that_forgets_the_name_of_its_objects_is_refused(String owner, String after, boolean refused)
            throws IOException {
        Map<String, ?> metadata =
                Map.of("name", "old-server", "annotations", Map.of("meta.helm.sh/release-name", owner));
        chart.finds(VERSION, Map.of("StatefulSet", Map.of("", Map.of("items", List.of(Map.of("metadata", metadata))))));
        Given given = values("after", after);

        Throwable helm = catchThrowable(() -> chart.template("cache", given));

        if (refused) {
            assertThat(helm).hasMessageContainingAll("old-server", "fullnameOverride", REFUSAL);
        } else {
            assertThat(helm).isNull();
        }
    }

    private static Given values(String name, String entries) throws IOException {
        String text = (entries == null ? "" : entries)
                .replace("CHANGE", "labels: {a: b}")
                .replace("MANUAL", "redis: {updateStrategy: {type: OnDelete}}")
                .replace("ORDERED", "podManagementPolicy: OrderedReady");
        return Given.file(
                "recommended",
                Files.writeString(folder.resolve(name + ".yaml"), "{" + text + "}")
                        .toString());
    }

    /** The StatefulSet with a status, and with what the API server and 'kubectl rollout restart' add to its pods. */
    private static ObjectNode stored(Given given, String members, boolean isRollingOut) {
        ObjectNode set = JSON.valueToTree(given.render("cache", "prod").get("StatefulSet/" + SET));
        set.putObject("status")
                .put("readyReplicas", members.replace("-", "").length())
                .put("currentRevision", "one")
                .put("updateRevision", isRollingOut ? "two" : "one");
        set.withObject("/spec/template/metadata").putNull("creationTimestamp");
        set.withObject("/spec/template/metadata/annotations").put("kubectl.kubernetes.io/restartedAt", "today");
        ObjectNode pod = set.withObject("/spec/template/spec")
                .put("dnsPolicy", "ClusterFirst")
                .put("restartPolicy", "Always")
                .put("schedulerName", "default-scheduler");
        pod.set("serviceAccount", pod.get("serviceAccountName"));
        for (JsonNode container : pod.findParents("image")) {
            ((ObjectNode) container)
                    .put("terminationMessagePath", "/dev/termination-log")
                    .put("terminationMessagePolicy", "File");
        }
        pod.findParents("containerPort").forEach(port -> ((ObjectNode) port).put("protocol", "TCP"));
        pod.findValues("fieldRef").forEach(field -> ((ObjectNode) field).put("apiVersion", "v1"));
        pod.findValues("configMap")
                .forEach(map -> map.withObject("").putIfAbsent("defaultMode", JSON.valueToTree(420)));
        return set;
    }

    private static Map<String, ObjectNode> pods(String members) {
        Map<String, ObjectNode> pods = new LinkedHashMap<>();
        for (int index = 0; index < members.length(); index++) {
            ObjectNode pod = JSON.createObjectNode().put("apiVersion", "v1").put("kind", "Pod");
            pod.putObject("metadata").put("name", SET + "-" + index).put("namespace", "prod");
            pod.putObject("status")
                    .putArray("conditions")
                    .addObject()
                    .put("type", "Ready")
                    .put("status", members.charAt(index) == '+' ? "True" : "False");
            pods.put(SET + "-" + index, pod);
        }
        return pods;
    }

    private static String run(String verb, Given given, List<ObjectNode> installed) throws IOException {
        byte[] list = JSON.writeValueAsBytes(Map.of("apiVersion", "v1", "kind", "List", "items", installed));
        List<String> words = new ArrayList<>(List.of((verb + " cache -n prod --from - -f").split(" ")));
        words.addAll(given.files());
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int code = Main.run(
                new ByteArrayInputStream(list),
                new PrintStream(OutputStream.nullOutputStream(), false, UTF_8),
                new PrintStream(errors, true, UTF_8),
                words.toArray(String[]::new));
        return "exit " + code + "\n" + errors.toString(UTF_8);
    }
}
