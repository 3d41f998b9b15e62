package redisha.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.CommandRun;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;
import redisha.yaml.YamlWriter;

/** {@code redisha values} hides passwords and nothing else, and no mask reaches a cluster. */
@Tag("slow")
@Tag("gate")
class MaskedValuesTest {
    /** A password with every kind of character stands in each of these. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "PASSWORD=%s",
                "export DB_PWD=%s",
                "API_KEY=%s ./run",
                "REDISCLI_AUTH=\"%s\" redis-cli ping",
                "redisPassword=%s",
                "redis-cli -h cache -a %s ping",
                "redis-cli \\\n  -a %s",
                "redis-server --requirepass %s",
                "sentinel auth-pass ${GROUP} %s",
                "user shop on >%s ~* +@all",
                "curl -H 'Authorization: Bearer %s'",
                "{\"token\": \"%s\"}",
                "redis://shop:%s@cache:6379",
                "echo \"auth %s\" | nc cache 6379",
                "redis-cli acl setuser shop on '>%s' +@all"
            })
    void no_password_in_a_text_is_printed(String form) {
        Random random = new Random(form.hashCode());
        List<String> texts = IntStream.rangeClosed('!', 0x17f)
                .filter(sign -> sign <= '~' || sign > 0xa0 && random.nextInt(20) == 0)
                .mapToObj(Character::toString)
                .flatMap(sign -> Stream.of(sign + "zq7x" + random.nextInt(), "zq7x" + sign + "zq7x"))
                .map(form::formatted)
                .toList();

        assertThat(printed(Map.of("command", texts))).contains("********").doesNotContain("zq7x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DB_PWD",
                "API_KEY",
                "PGPASSWORD",
                "dbpass",
                "AWS_SECRET_ACCESS_KEY",
                "githubToken",
                "REDIS_PASSWORD_USER"
            })
    void nor_is_the_value_of_a_variable(String name) {
        assertThat(printed(Map.of("env", List.of(Map.of("name", name, "value", "$ecret zq7x")))))
                .contains("********")
                .doesNotContain("zq7x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cp -a /seed/. /data/",
                "redis-cli ping && ls -a /data",
                "vault read with secret kv/redis",
                "echo done >status",
                "echo \"********\"",
                "redis-cli --no-auth-warning -a \"$REDIS_PASSWORD\" ping",
                "redis-cli -a \"${LOGIN:-}\" ping; redis-cli -a ${LOGIN:?is missing} ping",
                "PASSWORD=${LOGIN:-$OTHER} ./run --password ${kubernetes.my-shop.login}",
                "PASSWORD=$(cat /run/secret) ./run --password-file /run/password",
                "BYPASS=1 AUTHOR=me ALLOW_EMPTY_PASSWORD=yes SECRET_NAME=login ./run",
                "curl https://auth:8443/users/me@example.org ssh://git@example.org/a",
                "user shop on nopass ~* +@all",
                "tls-auth-clients no",
                "echo '{\"password\":\"$REDIS_PASSWORD\"}'",
                "echo '{\"password\": \"\", \"port\": 6379}'",
                "echo '[{\"password\": \"%%env_LOGIN%%\"}]'",
                "echo '[{\"password\": \"ENC[k8s_secret@shop/cache/login]\"}]'",
                "PASSWORD=vault:secret/data/cache#login ./run",
                "PASSWORD=<path:secret/data/cache#login> ./run",
                "PASSWORD=ref+vault://secret/cache#/login ./run",
                "PASSWORD=op://shop/cache/login ./run"
            })
    void a_harmless_command_stays(String command) {
        assertThat(container(printed(Map.of("command", List.of("sh", "-c", command)))))
                .isEqualTo(Map.of("name", "seed", "command", List.of("sh", "-c", command)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"redis-cli CONFIG SET requirepass zq7x", "redis-cli AUTH default zq7x", "redis-cli auth zq7x"})
    void nor_is_an_argument_of_a_command_of_redis(String command) {
        assertThat(printed(Map.of("command", List.of(command.split(" ")))))
                .contains("********")
                .doesNotContain("zq7x");
    }

    /** Each X is a password. The stars take the rest of the line too, unless that is surely harmless. */
    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            quoteCharacter = '`',
            textBlock =
                    """
            [{"password": "X X", "port": 6379}]     => [{"password": "********", "port": 6379}]
            {"token":"X\\" X","host":"%%host%%"}    => {"token":"********","host":"%%host%%"}
            PASSWORD='X X'                          => PASSWORD='********'
            redis-cli -a X ping                     => redis-cli -a ******** ping
            redis-server --requirepass "X X"        => redis-server --requirepass "********"
            user shop on >X ~* +@all                => user shop on >******** ~* +@all
            user shop on >X #X <X ~*                => user shop on >********
            redis-cli -a X MIGRATE h 1 AUTH2 u X    => redis-cli -a ********
            redis-cli -a X ping; curl -u u:X h      => redis-cli -a ********
            PASSWORD='X X' mysql -pX                => PASSWORD=********
            {"password": "X", "pin": "X"}           => {"password": ********
            {"password": "X", "host": "u:X@db"}     => {"password": ********
            {"pass": "ENC[a]", "db": "u:X@tcp(h)"}  => {"pass": "ENC[a]", "db": "u:********@tcp(h)"}
            password: ${PW:-X}                      => password: ********
            password: ${PW-X}                       => password: ********
            password: ${env:PW:-X}                  => password: ********
            password: ${cache.login:X}              => password: ********
            password: {{ .login | default "X" }}    => password: ********
            redis-cli -a "${PW:=X}" ping            => redis-cli -a "********" ping
            redis://:${PW:-X}@cache                 => redis://:********@cache
            ./run redis://:X@cache,password=X@X     => ./run redis://:********
            password: X X                           => password: ********
            password: 'X'' X'                       => password: ********
            PASSWORD="X"' X' ./run                  => PASSWORD=********
            redis-cli -a X\\ X ping                 => redis-cli -a ********
            redis-cli acl setuser shop ">X X" on    => redis-cli acl setuser shop ">********
            redis-cli AUTH "X" "X"                  => redis-cli AUTH ********
            """)
    void the_stars_take_what_may_be_a_password_and_are_found_again(String command, String shown) {
        String values = printed(Map.of("image", "busybox", "command", List.of(command.replace("X", "zq7x"))));

        assertThat(container(values)).isEqualTo(named(Map.of("image", "busybox", "command", List.of(shown))));
        assertThat(CommandRun.of(values, "render", "-f", "-").errors()).contains("[stars]");
    }

    @Test
    void so_do_harmless_arguments_and_references() {
        Map<String, Object> fields = Map.of(
                "command", List.of("cp"),
                "args", List.of("-a", "/seed/.", "/data/"),
                "env",
                        List.of(
                                Map.of("name", "PASSWORD", "value", "$(FROM_SECRET)"),
                                Map.of("name", "TOKEN_FILE", "value", "/run/token"),
                                Map.of(
                                        "name",
                                        "FROM_SECRET",
                                        "valueFrom",
                                        Map.of("secretKeyRef", Map.of("name", "a", "key", "password")))));

        assertThat(container(printed(fields))).isEqualTo(named(fields));
    }

    private static Map<String, Object> named(Map<String, ?> fields) {
        Map<String, Object> container = new TreeMap<>(fields);
        container.put("name", "seed");
        return container;
    }

    private static String printed(Map<String, ?> fields) {
        String values = YamlWriter.write(Map.of("extraInitContainers", List.of(named(fields))));
        return CommandRun.of(values, "values", "-f", "-").output();
    }

    private static Object container(String values) {
        Tree.Mapping all = (Tree.Mapping) YamlReader.read("", values).get(0);
        return ((List<?>) all.get("extraInitContainers").plain()).get(0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{auth: true, redisPassword: '********'}",
                "exporter: {address: 'redis://:********@cache'}",
                "redis: {config: {'user bob on >******** ~*': +@read}}"
            })
    void a_mask_in_the_input_is_refused(String values) {
        CommandRun run = CommandRun.of(values, "render", "-f", "-");

        assertThat(run.errors()).contains("<stdin>:1:", "--show-secrets");
        assertThat(run.exitCode()).isEqualTo(2);
    }
}
