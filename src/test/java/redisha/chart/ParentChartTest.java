package redisha.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.model.Project;

/** What the application of a parent chart gets from the helpers and from the Secret. */
@Tag("slow")
class ParentChartTest {
    private static final String CALLS =
            """
            kind: Helpers
            metadata: {name: %s}
            said: "{{ range list "host" "port" "scheme" "secretName" "secretKey" }} {{ include (print "redis-ha." .) %s }}{{ end }}"
            """;

    @TempDir
    private static Path folder;

    private static Installation parent;

    /** Helm renders the template in the deep folder before those of the subchart. */
    @BeforeAll
    static void make() {
        Installation.of(folder.resolve("shop/charts"), Given.profile("recommended"));
        Map<String, String> files = Map.of(
                "Chart.yaml",
                "{apiVersion: v2, name: shop, version: 1.0.0, dependencies: [{name: redis-ha, alias: kv, version: '>0.0.0-0'}]}",
                "templates/late.yaml",
                CALLS.formatted("late", "(ternary $ $.Subcharts.kv (hasKey $.Values \"wrong\"))"),
                "templates/a/b/c/d/e/early.yaml",
                CALLS.formatted("early", "$.Subcharts.kv"));
        parent = new Installation(folder, new Chart("shop", "1.0.0", new TreeMap<>(files)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {}                                                                | s-kv-haproxy 6379 redis s-kv auth
                    {auth: false}                                                     | s-kv-haproxy 6379 redis
                    {profile: argo-cd, fullnameOverride: r, haproxy: {servicePort: 1}} | r-haproxy 1 redis argocd-redis auth
                    {auth: true, existingSecret: '{{ .Release.Name }}-own', authKey: k} | s-kv-haproxy 6379 redis s-own k
                    {haproxy: {tls: {enabled: true, secretName: t, keyName: k}}}       | s-kv-haproxy 6379 rediss s-kv auth
                    {replicas: 1, haproxy: {enabled: false}, redis: {port: 0, tlsPort: 7}, sentinel: {tlsPort: 8}, tls: {secretName: t}} | s-kv 7 rediss s-kv auth
                    """)
    void the_helpers_give_address_and_secret(String values, String expected) throws IOException {
        Map<String, Object> objects = render("kv: " + values);

        assertThat(List.of("Helpers/late", "Helpers/early"))
                .extracting(id ->
                        ((Map<?, ?>) objects.get(id)).get("said").toString().strip())
                .containsOnly(expected);
        assertThat(objects).containsKey("Service/" + expected.split(" ")[0]);
    }

    @Test
    void they_name_no_service_that_reaches_replicas_and_refuse_the_context_of_the_parent() {
        assertThatThrownBy(() -> render("kv: {profile: redis-ha}"))
                .hasMessageContaining("no Service leads only to the master")
                .hasMessageContaining("ask Sentinel at s-kv:26379");
        assertThatThrownBy(() -> render("wrong: true")).hasMessageContaining("Pass .Subcharts.ALIAS");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    profile: single           | auth=a@b/c d host=s-kv-haproxy port=6379 uri=redis://default:a%40b%2Fc%20d@s-kv-haproxy:6379
                    authKey: uri              | host=s-kv-haproxy port=6379 uri=a@b/c d
                    haproxy: {enabled: false} | auth=a@b/c d
                    acl: {defaultUser: false, users: [{name: a, rules: +ping, existingSecret: s}]} | auth=a@b/c d host=s-kv-haproxy port=6379
                    """)
    void the_secret_has_the_address_where_it_is_right(String values, String expected) throws IOException {
        Path file = Files.writeString(
                folder.resolve("own.yaml"),
                "{auth: true, redisPassword: a@b/c d, fullnameOverride: s-kv, " + values + "}");
        Given given = Given.file("recommended", file.toString());
        Object secret = new Installation(folder.resolve("shop/charts/redis-ha"))
                .template("s", given)
                .get("Secret/s-kv");

        assertThat(secret).isEqualTo(given.render("s", "prod").get("Secret/s-kv"));
        assertThat(((Map<?, ?>) ((Map<?, ?>) secret).get("data"))
                        .entrySet().stream()
                                .map(entry -> entry.getKey() + "="
                                        + new String(Base64.getDecoder().decode((String) entry.getValue()), UTF_8))
                                .sorted()
                                .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    /** Of two templates with one name, Helm keeps one for all charts. Only those that parent charts call may lack the version. */
    @Test
    void another_version_in_the_same_umbrella_replaces_no_template_of_this_one() {
        Pattern definition = Pattern.compile("define \"([^\"]+)\"");
        Chart chart = ChartMaker.make(Given.profile("recommended").request(), new ArrayList<>());

        assertThat(chart.files().values().stream()
                        .flatMap(text -> definition.matcher(text).results())
                        .map(found -> found.group(1))
                        .filter(name -> !name.startsWith("redis-ha-" + Project.VERSION + "."))
                        .map(name -> name.replace("redis-ha.", "")))
                .containsExactlyInAnyOrder(("chartName name fullname serviceAccountName masterGroupName chartref"
                                + " labels.standard host port scheme secretName secretKey statefulSetName dataVolumeName")
                        .split(" "));
    }

    private static Map<String, Object> render(String values) throws IOException {
        Path file = Files.writeString(folder.resolve("values.yaml"), values);
        return parent.template("s", Given.file("recommended", file.toString()));
    }
}
