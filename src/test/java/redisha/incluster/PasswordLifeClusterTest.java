package redisha.incluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.support.Namespace;
import redisha.yaml.JsonWriter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What each step of Helm does to the passwords of Redis and Sentinel. No pod starts: the test reads the Secrets that pods would mount. */
@Tag("cluster")
class PasswordLifeClusterTest {
    /**
     * A row is where the passwords are, and a column is the next step. "own" is a Secret of the user, and "named" is existingSecret
     * with the name of the chart's Secret. "given" is the password that the step gives, and "new" a generated one. "refused" changes
     * no object, and the commands of its message then let the step keep the password. "gone" is for the user to put back.
     */
    private static final String TABLE =
            """
            from      none values generated rotated own   named   rollback uninstall deleted
            none      open given  new       given   given -       open     open      -
            values    open given  kept      given   given refused kept     kept      kept
            generated open given  kept      given   given kept    kept     kept      refused
            rotated   open given  kept      given   given kept    kept     kept      refused
            own       open given  kept      given   given -       kept     kept      gone
            """;

    private static final String AUTH = "auth=true,sentinel.auth=true";
    private static final List<String> KEYS = List.of("auth", "sentinel-password");
    private static final String GONE = "gone";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Namespace namespace = Namespace.create();

    @AfterEach
    void delete() {
        namespace.close();
    }

    @Test
    void the_steps_that_could_lose_a_password_keep_it_or_are_refused() {
        assertTable(ClusterTest.helms().get(0), "(values|generated) (named|deleted)|own generated|rotated rollback");
    }

    @Timeout(900)
    @ParameterizedTest
    @MethodSource("redisha.incluster.ClusterTest#helms")
    void each_step_keeps_the_passwords_changes_them_as_asked_or_is_refused(String helm) {
        assertTable(helm, ".*");
    }

    /** @param chosen matches the row and the column of each cell to try */
    private void assertTable(String helm, String chosen) {
        List<List<String>> table =
                TABLE.lines().map(line -> List.of(line.split(" +"))).toList();
        Map<String, String> expected = new LinkedHashMap<>();
        for (List<String> row : table.subList(1, table.size())) {
            IntStream.range(1, row.size())
                    .forEach(column ->
                            expected.put(row.get(0) + " " + table.get(0).get(column), row.get(column)));
        }
        expected.entrySet()
                .removeIf(cell -> cell.getValue().equals("-") || !cell.getKey().matches(chosen));
        boolean isHelm3 = Namespace.run("", helm + " version --short").startsWith("v3");

        Map<String, String> seen = expected.keySet().parallelStream()
                .collect(Collectors.toMap(
                        cell -> cell,
                        cell -> new Cell(helm, isHelm3, cell.split(" ")[0], cell.split(" ")[1]).result()));

        expected.keySet().forEach(cell -> System.out.println(helm + " " + cell + ": " + seen.get(cell)));
        assertThat(seen).isNotEmpty().isEqualTo(expected);
    }

    /** A release of its own that takes one step. */
    private final class Cell {
        private final String helm;
        private final boolean isHelm3;
        private final String from;
        private final String step;
        private final String name;

        Cell(String helm, boolean isHelm3, String from, String step) {
            this.helm = helm;
            this.isHelm3 = isHelm3;
            this.from = from;
            this.step = step;
            name = from + "-" + step;
        }

        String result() {
            String installed = values(from, "first");
            helm("install", installed);
            if (from.equals("rotated")) {
                rotate("first");
            }
            List<String> before = passwords();
            prepare(installed);
            String objects = versions();
            Throwable refusal = catchThrowable(() -> take(installed));
            if (refusal != null) {
                assertThat(versions()).as("%s: %s", name, refusal).isEqualTo(objects);
                followAdvice(refusal, before, installed);
                assertThat(passwords()).as(name).isEqualTo(before);
                return "refused";
            }
            List<String> after = passwords();
            if (!step.matches("rollback|uninstall|deleted|rotated")) {
                Namespace.run("", helm + " rollback " + name + " -n " + namespace + overrulingKubectl());
                assertThat(passwords()).as("%s, rolled back", name).isEqualTo(before);
            }
            return compared(before, after);
        }

        private String compared(List<String> before, List<String> after) {
            if (after.isEmpty()) {
                return "open";
            } else if (after.equals(before)) {
                return "kept";
            } else if (after.equals(given("next"))) {
                return "given";
            }
            return after.size() == 2 && after.stream().allMatch(each -> each.matches("[A-Za-z0-9]{32}"))
                    ? "new"
                    : after.stream().distinct().collect(Collectors.joining("/"));
        }

        private void prepare(String installed) {
            switch (step) {
                case "rollback" -> helm("upgrade", installed + ",serviceLabels.changed=once");
                case "uninstall" -> Namespace.run("", helm + " uninstall " + name + " -n " + namespace);
                case "deleted" ->
                    namespace.kubectl("delete secret "
                            + (from.equals("own") ? name + "-first" : name + " " + name + "-sentinel"));
                default -> {}
            }
        }

        private void take(String installed) {
            switch (step) {
                case "rollback" -> Namespace.run("", helm + " rollback " + name + " -n " + namespace);
                case "uninstall" -> helm("install", installed);
                case "deleted" -> helm("upgrade", installed);
                case "rotated" -> {
                    helm("upgrade", AUTH);
                    rotate("next");
                }
                default -> helm("upgrade", values(step, "next") + overrulingKubectl());
            }
        }

        /** The manual names this option for a password that goes into the values after a rotation. */
        private String overrulingKubectl() {
            return !isHelm3 && from.equals("rotated") && step.equals("values") ? " --force-conflicts" : "";
        }

        /** Runs the commands of each refusal until the step passes. No pod runs, so the test has the password that one would print. */
        private void followAdvice(Throwable first, List<String> passwords, String installed) {
            Throwable refusal = first;
            for (int server = 0; server < KEYS.size() && refusal != null; server++) {
                for (String line : refusal.getMessage().lines().toList()) {
                    if (line.matches(" +kubectl (create|label|annotate) .*")) {
                        Namespace.run(passwords.get(server), line.strip());
                    }
                }
                refusal = catchThrowable(() -> take(installed));
            }
            assertThat(refusal).as(name).isNull();
        }

        /** As the manual says. */
        private void rotate(String word) {
            for (int server = 0; server < KEYS.size(); server++) {
                Namespace.run(
                        JsonWriter.compact(Map.of(
                                "stringData",
                                Map.of(KEYS.get(server), given(word).get(server)))),
                        "kubectl patch secret %s%s -n %s --patch-file /dev/stdin"
                                .formatted(name, server == 0 ? "" : "-sentinel", namespace));
            }
            helm("upgrade", AUTH);
        }

        private List<String> given(String word) {
            return List.of(word + "-redis", word + "-sentinel");
        }

        private String values(String place, String word) {
            List<String> given = given(word);
            return switch (place) {
                case "none" -> "auth=false,sentinel.auth=false";
                case "values" -> AUTH + ",redisPassword=" + given.get(0) + ",sentinel.password=" + given.get(1);
                case "own" -> {
                    namespace.secret(name + "-" + word, Map.of(KEYS.get(0), given.get(0), KEYS.get(1), given.get(1)));
                    yield AUTH + ",existingSecret=%1$s,sentinel.existingSecret=%1$s".formatted(name + "-" + word);
                }
                case "named" -> AUTH + ",existingSecret=%1$s,sentinel.existingSecret=%1$s-sentinel".formatted(name);
                default -> AUTH;
            };
        }

        private void helm(String verb, String values) {
            Namespace.run(
                    "",
                    "%s %s %s charts/redis-ha -n %s --set fullnameOverride=%3$s,profile=single,haproxy.enabled=false"
                                    .formatted(helm, verb, name, namespace)
                            + ",persistentVolume.enabled=false,nodeSelector.no-node=has-it," + values);
        }

        /** Those that a new member would get, Redis first. */
        private List<String> passwords() {
            List<String> passwords = new ArrayList<>();
            for (JsonNode volume : get("statefulset " + name + "-server").at("/spec/template/spec/volumes")) {
                if (volume.path("name").asString().equals("redisha-passwords")) {
                    for (JsonNode source : volume.findValues("secret")) {
                        JsonNode data =
                                get("secret " + source.path("name").asString()).path("data");
                        source.findValuesAsString("key")
                                .forEach(key -> passwords.add(
                                        data.has(key)
                                                ? new String(
                                                        Base64.getDecoder()
                                                                .decode(data.get(key)
                                                                        .asString()),
                                                        UTF_8)
                                                : GONE));
                    }
                }
            }
            return passwords;
        }

        /** Changes with each change of the Secrets or the members' pods. */
        private String versions() {
            return namespace.kubectl(Stream.of("secret/%s", "secret/%s-sentinel", "statefulset/%s-server")
                    .map(each -> each.formatted(name))
                    .collect(
                            Collectors.joining(" ", "get ", " --ignore-not-found -o jsonpath={..generation}{..data}")));
        }

        private JsonNode get(String object) {
            return JSON.readTree(namespace.kubectl("get " + object + " --ignore-not-found -o json"));
        }
    }
}
