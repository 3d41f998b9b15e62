package redisha.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.DottedPath;
import redisha.support.Namespace;
import redisha.support.RenderResult;

/** The scripts and functions that docs/reference/scripts.md allows users to call. These lists never get shorter. */
class PublicScriptsTest {
    private static final List<String> SCRIPTS = List.of(
            "/readonly-config/settings.sh",
            "/readonly-config/connect.sh",
            "/readonly-config/redis_start.sh",
            "/readonly-config/trigger-failover-if-master.sh",
            "/readonly-config/replace_request.sh",
            "/health/settings.sh",
            "/health/connect.sh",
            "/health/redis_liveness.sh",
            "/health/redis_readiness.sh",
            "/health/sentinel_liveness.sh",
            "/health/sentinel_start.sh",
            "/health/sentinel_prestop.sh");

    private static final List<String> FUNCTIONS = List.of("exec_redis", "exec_sentinel");

    private static final RenderResult DEFAULT =
            RenderResult.with("--profile", "recommended").of("{}");

    @Test
    void a_default_release_has_each_script_in_its_folder() {
        Map<String, Object> health = DottedPath.cast(DEFAULT.at("ConfigMap/redis-ha-health-configmap", "data"));

        for (String script : SCRIPTS) {
            String name = Path.of(script).getFileName().toString();
            assertThat(script.startsWith("/health/") ? (String) health.get(name) : DEFAULT.file(name))
                    .as(script)
                    .isNotBlank()
                    .doesNotContain("exec sh /readonly-config/adopted_member.sh");
        }
    }

    @Test
    void the_functions_need_only_the_settings(@TempDir Path folder) throws IOException {
        for (String name : List.of("settings.sh", "connect.sh")) {
            Files.writeString(folder.resolve(name), DEFAULT.file(name));
        }
        Files.writeString(folder.resolve("redis-cli"), "#!/bin/sh\necho \"$*\"\n")
                .toFile()
                .setExecutable(true);
        Path calls = Files.writeString(
                folder.resolve("calls"),
                """
                set -eu
                cd "${0%/*}"
                PATH=$PWD:$PATH
                . ./settings.sh
                . ./connect.sh
                (exec_redis localhost info)
                (exec_sentinel localhost ping)
                """);

        assertThat(Namespace.run("", "sh " + calls).lines())
                .containsExactly("-p 6379 -h localhost info", "-p 26379 -h localhost ping");
    }

    @Test
    void the_manual_names_each() {
        assertThat(Path.of("docs/reference/scripts.md"))
                .content()
                .contains(SCRIPTS)
                .contains(FUNCTIONS);
    }

    @Test
    void the_runbook_calls_nothing_else() throws IOException {
        String runbook = Files.readString(Path.of("docs/runbook.md"));
        List<String> defined = DEFAULT.files().values().stream()
                .flatMap(text -> found("(?m)^[a-z]+_\\w+(?=\\(\\))", text))
                .toList();

        assertThat(found("/(readonly-config|health)/[\\w-]+\\.sh", runbook))
                .isNotEmpty()
                .isSubsetOf(SCRIPTS);
        assertThat(found("(?<![\\w/])[a-z]+_\\w+\\b(?!\\.sh)", runbook).filter(defined::contains))
                .isNotEmpty()
                .isSubsetOf(FUNCTIONS);
    }

    private static Stream<String> found(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(MatchResult::group);
    }
}
