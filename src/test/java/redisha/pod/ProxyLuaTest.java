package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.Programs;

/** The Lua of HAProxy without HAProxy, on a clock that only the cases move. */
@Tag("servers")
@Tag("gate")
class ProxyLuaTest {
    private static final String CASES = "src/test/resources/proxy";

    @ParameterizedTest
    @ValueSource(strings = {"decisions", "routing", "secrets"})
    void each_case_passes(String name) throws Exception {
        assertThat(said("lua5.3", CASES + "/" + name + ".lua")).matches("[1-9]\\d* cases, 0 failures\n");
    }

    @Test
    void the_linter_finds_nothing() throws Exception {
        assertThat(said("luacheck", "--no-color", "--config", "src/lint/luacheckrc", "templates/scripts", CASES))
                .contains("haproxy_decide.lua", "Total: 0 warnings / 0 errors");
    }

    private static String said(String program, String... arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(Programs.path(program).toString()).redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }
}
