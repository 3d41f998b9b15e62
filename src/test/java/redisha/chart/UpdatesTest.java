package redisha.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.support.CommandRun;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code helm upgrade}, {@code render --from} and {@code validate --from} get each update of {@code settings/updates.txt}. */
@Tag("slow")
@Tag("gate")
class UpdatesTest extends Upgrades {
    private static final String RULES =
            "--only api/stateful-set-field-changed --only ha/image-cannot-read-data --only ha/change-splits-members --only update";

    /** Whether Helm refuses, and the exit codes of render and validate. */
    private enum Verdict {
        PASSES(false, 0, 0),
        /** The notes of Helm and the warnings of the others say what to do after the update. */
        ADVISED(false, 0, 0),
        /** They give no command, since it could cost data. */
        WARNED(false, 0, 0),
        /** The same warnings, and validate fails, since clients are sure to be cut off. */
        CUT(false, 0, 1),
        REFUSED(true, 2, 1),
        /** A rule about objects finds it, so validate has its own words. */
        FIELD(true, 2, 1),
        /** Helm and render keep the installed value. What validate judges is the rendering without --from. */
        KEPT(false, 0, 1),
        /** The same for the ids of the Sentinels. */
        IDS(false, 0, 1),
        /** Nothing is replaced, but the release that --from should give is not there. */
        NEW(false, 2, 1),
        /** Old and new members cannot work together. Render warns before anything is applied, which Helm can do only by stopping. */
        SPLIT(true, 0, 1),
        /** The same where the update may be a repair, or may work: Helm says it in its notes. */
        NOTED(false, 0, 1),
        /** The chart does not know the formats of the data. */
        IMAGE(false, 2, 1);

        private final List<Object> answers;

        Verdict(boolean helm, int render, int validate) {
            answers = List.of(helm, render, validate);
        }
    }

    private record Answer(int exitCode, String errors) {}

    static List<Arguments> updates() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/settings/updates.txt")).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> Arguments.of((Object[]) line.split(" *\\| *", -1)))
                .toList();
    }

    @ParameterizedTest(name = "{0}: {3} to {4}")
    @MethodSource("updates")
    void each_way_gives_its_verdict(
            String name, String verdict, String cluster, String before, String after, String message)
            throws IOException {
        List<ObjectNode> objects = install(values("before", before), cluster.split(" ")[0], cluster.split(" ")[1]);
        Given given = values("after", after);

        Throwable helm = catchThrowable(() -> chart.template("cache", given));
        Answer render = run("render --no-validate", given, objects);
        Answer validate = run("validate " + RULES, given, objects);

        assertThat(List.<Object>of(helm != null, render.exitCode, validate.exitCode))
                .as("%s%n%s%n%s", helm, render, validate)
                .isEqualTo(Verdict.valueOf(verdict.toUpperCase(Locale.ROOT)).answers);
        assertThat(render.errors).contains(message);
        if (helm != null) {
            assertThat(helm).hasMessageContaining(message);
        }
        if (validate.exitCode == 0 || verdict.matches("refused|cut|new")) {
            assertThat(validate.errors).contains(message);
        }
        if (verdict.matches("advised|noted")) {
            assertThat(chart.notes(given)).contains(message);
        } else if (verdict.matches("warned|cut")) {
            assertThat(List.of(chart.notes(given).split("ATTENTION", 2)[1], render.errors, validate.errors))
                    .allSatisfy(text -> assertThat(text).contains(message).doesNotContain("kubectl delete"));
        } else if (!cluster.contains("-") || name.equals("nothing to replace")) {
            assertThat(render.errors).doesNotContain("may never reach");
        }
        if (name.equals("nobody is cut off")) {
            assertThat(chart.notes(given)).doesNotContain("ATTENTION");
            assertThat(render.errors).doesNotContain("redisha: warning");
        }
        if (verdict.matches("passes|cut") && name.equals("a login")) {
            Map<String, Object> byHelm = chart.template("cache", given);
            byHelm.remove("Notes/all");
            Installation.assertSame(byHelm, given.render("cache", "prod"));
        }
    }

    /** Shows the objects to the chart, and returns them. */
    private static List<ObjectNode> install(Given given, String members, String shown) throws IOException {
        String release = shown.equals("stranger") ? "other" : "cache";
        Map<String, Object> rendered = given.render(release, "prod");
        ObjectNode set = stored(release, rendered, members, shown.equals("rollout"));
        String name = set.at("/metadata/name").asString();
        Map<String, ObjectNode> pods = shown.matches("set|bare|stopped") ? Map.of() : pods(name, members);
        List<ObjectNode> objects = new ArrayList<>(pods.values());
        if (!shown.equals("orphans")) {
            objects.add(set);
        }
        if (!shown.matches("orphans|bare")) {
            objects.add(JSON.valueToTree(rendered.get("ConfigMap/" + name.replaceFirst("server$", "configmap"))));
        }
        if (shown.equals("stopped")) {
            set.withObject("/spec").put("replicas", 0);
        }
        rendered.keySet().stream()
                .filter(id -> id.startsWith("NetworkPolicy/"))
                .forEach(id -> objects.add(JSON.valueToTree(rendered.get(id))));
        chart.finds(Stream.concat(
                        objects.stream(),
                        Stream.of(name.replaceFirst("-server$", ""), "s").map(UpdatesTest::secret))
                .toList());
        return objects;
    }

    /** As the user has created it. */
    private static ObjectNode secret(String name) {
        return JSON.valueToTree(Map.of(
                "apiVersion",
                "v1",
                "kind",
                "Secret",
                "metadata",
                Map.of("name", name),
                "data",
                Map.of("auth", "cA==")));
    }

    private static Given values(String name, String entries) throws IOException {
        String text = entries.replace("FORCE", "redis: {forceUpdate: true}")
                .replace(
                        "ONLY_TLS",
                        "redis: {port: 0, tlsPort: 6379, authClients: 'no'}, sentinel: {port: 0, tlsPort: 26379}, tls: {secretName: t}")
                .replace("BOTH_PORTS", "redis: {tlsPort: 6380}, sentinel: {tlsPort: 26380}, tls: {secretName: t}")
                .replace("FRONT_TLS", "tls: {enabled: true, secretName: f, keyName: f.pem}")
                .replace("POLICY", "networkPolicy: {enabled: true}")
                .replace("CHANGE", "labels: {a: b}")
                .replace("UNSAVED", "redis: {config: {appendonly: 'no', save: '\"\"'}}")
                .replace("MANUAL", "redis: {updateStrategy: {type: OnDelete}}")
                .replace("ORDERED", "podManagementPolicy: OrderedReady");
        for (Map.Entry<String, String> word : LostLoginsTest.WORDS.entrySet()) {
            text = text.replace(word.getKey(), word.getValue());
        }
        return Given.file(
                "recommended",
                Files.writeString(folder.resolve(name + ".yaml"), "{" + text + "}")
                        .toString());
    }

    /** The StatefulSet with a status, and with what the API server and 'kubectl rollout restart' add to its pods. */
    private static ObjectNode stored(
            String release, Map<String, Object> rendered, String members, boolean isRollingOut) {
        ObjectNode set = JSON.valueToTree(rendered.entrySet().stream()
                .filter(object -> object.getKey().startsWith("StatefulSet/"))
                .findFirst()
                .orElseThrow()
                .getValue());
        set.withObject("/metadata/annotations").put("meta.helm.sh/release-name", release);
        set.findParents("accessModes").forEach(claim -> ((ObjectNode) claim).put("volumeMode", "Filesystem"));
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

    private static Map<String, ObjectNode> pods(String set, String members) {
        Map<String, ObjectNode> pods = new LinkedHashMap<>();
        for (int index = 0; index < members.length(); index++) {
            ObjectNode pod = JSON.createObjectNode().put("apiVersion", "v1").put("kind", "Pod");
            pod.putObject("metadata").put("name", set + "-" + index).put("namespace", "prod");
            pod.putObject("status")
                    .putArray("conditions")
                    .addObject()
                    .put("type", "Ready")
                    .put("status", members.charAt(index) == '+' ? "True" : "False");
            pods.put(set + "-" + index, pod);
        }
        return pods;
    }

    private static Answer run(String verb, Given given, List<ObjectNode> installed) throws IOException {
        CommandRun run = redisha(verb + " --from -", given, installed);
        return new Answer(run.exitCode(), (verb.startsWith("validate") ? run.output() : "") + run.errors());
    }
}
