package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Writer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What the member a of a healthy pair observes, and how a row of {@link SideDecisionTest} is put to side.awk. */
abstract class SideTables {
    static final String BOTH =
            "own: member=a now=1000 address=far:1 port=2 start_as=standby take_over=0 on_disk=yes random=K answers=true;"
                    + " other a b c: keys=yes loading=0 replid=S offset=500 needs=1 uptime=99;"
                    + " other: state=master history=D.x; a b c: state=replica link=up follows=a:2; record a b c: term=0 used=0;";
    static final String STANDBY = BOTH
            + "record a b c: side=standby source=D.x stream=S reached=500 synced=999; a: follows=far:1; note: heard=999;";
    static final String ORDERED = STANDBY + "own: take_over=1; note: orders=1 told=950; a: claim=yes;";
    static final String SOURCE = BOTH + "record a b c: side=source; a: state=master; own: history=D.x;";

    void check(String observation, String action, String words) throws IOException {
        String answer = decide(observation);
        List<String> said = List.of(answer.split("\\s+"));

        assertThat(answer).startsWith(action + "\n");
        assertThat(words.split(" "))
                .as(answer)
                .allMatch(word -> word.startsWith("!") ? !said.contains(word.substring(1)) : said.contains(word));
    }

    /** The command that decides, for the tests that run these tables with another awk or with changed rules. */
    List<String> awk(List<String> arguments) throws IOException {
        return Stream.concat(Stream.of("awk"), arguments.stream()).toList();
    }

    /** Of two fields with one name, the later counts. A member has a vote unless it has {@code sentinel=gone}. */
    private String decide(String observation) throws IOException {
        Map<String, String> lines = new LinkedHashMap<>();
        for (String change : observation.split(";")) {
            String[] parts = change.strip().split(":", 2);
            for (String name : parts[0].split(" ")) {
                String start = name.length() == 1 ? "vote member=" + name + "\nredis member=" + name : name;
                lines.put(name, lines.getOrDefault(name, start) + parts[1]);
            }
        }
        lines.replaceAll((name, text) -> text.contains(" sentinel=gone") ? text.replaceFirst(".*\n", "") : text);
        String arguments =
                "-v members=3 -v patience=" + ScriptTimes.PATIENCE + " -f templates/scripts/decide/record.awk"
                        + " -f templates/scripts/standby/side.awk -f templates/scripts/standby/copy.awk"
                        + " -f templates/scripts/standby/order.awk";
        Process awk = new ProcessBuilder(awk(List.of(arguments.split(" "))))
                .redirectErrorStream(true)
                .start();
        try (Writer input = awk.outputWriter()) {
            input.write(String.join("\n", lines.values()) + "\n");
        }
        return new String(awk.getInputStream().readAllBytes(), UTF_8);
    }
}
