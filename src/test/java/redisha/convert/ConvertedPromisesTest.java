package redisha.convert;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.finding.Position;
import redisha.support.Cases;
import redisha.support.CommandRun;
import redisha.support.DottedPath;
import redisha.support.RenderResult;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;
import redisha.yaml.YamlWriter;

/** A converted release is never more open than its source, runs the same image, and gives no warning if that was sound. */
@Tag("cases")
@Tag("slow")
class ConvertedPromisesTest {
    private static final Map<String, Object> TOPICS =
            DottedPath.cast(YamlReader.read(Path.of("src/test/resources/converted-promises.yaml"))
                    .get(0)
                    .plain());

    private static final String MEMBERS = "NetworkPolicy/redis-ha-network-policy";
    private static final String PROXIES = "NetworkPolicy/redis-ha-haproxy-network-policy";
    private static final String SERVICE = "Service/redis-ha-haproxy";
    private static final String CONTAINERS = "spec.template.spec.containers";

    /** The labels of a pod in another namespace, and those of that namespace. */
    private static final Map<String, String> SHOP =
            Map.of("app", "shop", "team", "shop", "kubernetes.io/metadata.name", "shop");

    private static final Map<String, String> STRANGER = Map.of("kubernetes.io/metadata.name", "other");

    private static final Map<String, Predicate<RenderResult>> FACTS = Map.ofEntries(
            entry("password", release -> has(release, "redis.conf", "requirepass .+")),
            entry("no-password", release -> !has(release, "redis.conf", "requirepass .+")),
            entry("sentinel-password", release -> has(release, "sentinel.conf", "requirepass .+")),
            entry(
                    "tls",
                    release -> has(release, "redis.conf", "port 0")
                            && has(release, "sentinel.conf", "port 0")
                            && has(release, "haproxy.cfg", "bind \\S*:6379 ssl .*")),
            entry(
                    "client-certificates",
                    release -> !has(release, "redis.conf", "tls-auth-clients no")
                            && !has(release, "sentinel.conf", "tls-auth-clients no")
                            && has(release, "haproxy.cfg", "bind \\S*:6379 .*verify required.*")),
            entry("admits-shop", release -> admits(release, PROXIES, SHOP, 6379)),
            entry("bars-strangers", release -> Stream.of(6379, 6380, 6390, 26379, 26380)
                    .noneMatch(port ->
                            admits(release, PROXIES, STRANGER, port) || admits(release, MEMBERS, STRANGER, port))),
            entry(
                    "hides-metrics",
                    release -> release.at("StatefulSet/redis-ha-server", CONTAINERS + "[redis-exporter]") == null
                            || !admits(release, MEMBERS, STRANGER, 9121)),
            entry("limits-egress", release -> release.objects().keySet().containsAll(List.of(MEMBERS, PROXIES))),
            entry("inside", release -> "ClusterIP".equals(release.at(SERVICE, "spec.type"))),
            entry(
                    "private-balancer",
                    release -> !has(release, "redis.conf", "requirepass .+")
                                    && "ClusterIP".equals(release.at(SERVICE, "spec.type"))
                            || "example.com/private".equals(release.at(SERVICE, "spec.loadBalancerClass"))
                                    && List.of("10.0.0.0/8")
                                            .equals(release.at(SERVICE, "spec.loadBalancerSourceRanges"))));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            bitnami             | false | master.  | master.service   | master.configuration
            bitnami             | true  | replica. | sentinel.service | commonConfiguration
            bitnami-valkey      | false | primary. | primary.service  | commonConfiguration
            cloudpirates        | true  | ''       | service          | extraConfig
            cloudpirates-valkey | true  | ''       | service          | config.extraConfig
            valkey              | false | ''       | service          | valkeyConfig
            """)
    void the_new_release_keeps_what_the_old_one_has(
            String chart, boolean sentinel, String member, String service, String config) {
        Random random = new Random((chart + sentinel).hashCode());
        List<List<Map<String, Object>>> topics = TOPICS.values().stream()
                .map(rows -> items(rows)
                        .filter(row -> (chart + " " + sentinel).matches(row.getOrDefault("charts", "") + ".*"))
                        .toList())
                .<List<Map<String, Object>>>map(ArrayList::new)
                .toList();
        SoftAssertions softly = new SoftAssertions();
        int longest = topics.stream().mapToInt(List::size).max().orElseThrow();
        for (int round = 0; round < longest * Cases.of("promises", 1, 2); round++) {
            // Each row comes up once before any comes again.
            List<Map<String, Object>> rows = new ArrayList<>();
            for (List<Map<String, Object>> topic : topics) {
                if (round % topic.size() == 0) {
                    Collections.shuffle(topic, random);
                }
                rows.add(topic.get(round % topic.size()));
            }
            check(chart, source(rows, sentinel, member, service, config), rows, softly);
        }
        softly.assertAll();
    }

    private static void check(String chart, String source, List<Map<String, Object>> rows, SoftAssertions softly) {
        CommandRun converted = CommandRun.of(source, "convert", "-", "--chart", chart);
        String story = " of\n" + source + converted.errors() + converted.output();
        assertThat(converted.exitCode()).as(story).isZero();
        assertThat(converted.output()).doesNotContain("hunter2");
        List<?> facts = rows.stream()
                .flatMap(row -> ((List<?>) row.getOrDefault("holds", List.of())).stream())
                .toList();
        boolean isSound = rows.stream().noneMatch(row -> row.containsKey("unsound"))
                && !facts.containsAll(List.of("no-password", "private-balancer"));
        RenderResult release = RenderResult.with("--profile", "recommended", "--fail-on", isSound ? "warning" : "error")
                .of(converted.output());
        assertThat(release.exitCode())
                .as("the findings" + story + release.errors())
                .isZero();
        facts.forEach(fact -> softly.assertThat(FACTS.get(fact).test(release))
                .as("the fact " + fact + story)
                .isTrue());
        rows.stream().filter(row -> row.containsKey("image")).forEach(row -> softly.assertThat(
                        (String) release.at("StatefulSet/redis-ha-server", CONTAINERS + "[redis].image"))
                .as("the image" + story)
                .matches((String) row.get("image")));
    }

    private static String source(
            List<Map<String, Object>> rows, boolean sentinel, String member, String service, String config) {
        Map<String, Object> values = new LinkedHashMap<>();
        List<String> lines = new ArrayList<>();
        if (sentinel) {
            values.put("architecture", "replication");
            DottedPath.put(values, "sentinel.enabled", true);
        }
        rows.forEach(row -> DottedPath.cast(row.get("from")).forEach((key, value) -> {
            if (key.equals("CONFIG")) {
                ((List<?>) value).forEach(line -> lines.add(line.toString()));
                DottedPath.put(values, config, String.join("\n", lines));
            } else {
                Object copy = Tree.of(value, Position.of("source")).plain();
                DottedPath.put(values, key.replace("MEMBER.", member).replace("SERVICE", service), copy);
            }
        }));
        return YamlWriter.write(Tree.of(values, Position.of("source")));
    }

    private static boolean has(RenderResult release, String file, String line) {
        return release.lines(file).stream().anyMatch(each -> each.matches(line));
    }

    /** Whether a pod of another namespace gets through a policy, as Kubernetes decides it. */
    private static boolean admits(RenderResult release, String policy, Map<String, String> labels, int port) {
        return !release.objects().containsKey(policy)
                || items(release.at(policy, "spec.ingress"))
                        .filter(rule -> noneOrAny(
                                rule.get("ports"),
                                one -> one.get("port").toString().equals("" + port)))
                        .anyMatch(rule -> noneOrAny(
                                rule.get("from"),
                                peer -> peer.containsKey("namespaceSelector")
                                        && selects(peer.get("namespaceSelector"), labels)
                                        && selects(peer.get("podSelector"), labels)));
    }

    private static boolean selects(Object selector, Map<String, String> labels) {
        return !(selector instanceof Map<?, ?> map && map.get("matchLabels") instanceof Map<?, ?> wanted)
                || labels.entrySet().containsAll(wanted.entrySet());
    }

    private static boolean noneOrAny(Object list, Predicate<Map<String, Object>> test) {
        return items(list).findAny().isEmpty() || items(list).anyMatch(test);
    }

    private static Stream<Map<String, Object>> items(Object list) {
        return list instanceof List<?> all ? all.stream().map(DottedPath::cast) : Stream.empty();
    }
}
