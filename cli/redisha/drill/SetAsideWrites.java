package redisha.drill;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import redisha.drill.stage.Stage;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Recorder;

/** The writes in the copies that members have set aside and that {@code redisha status} reports. A Redis loads each to tell. */
record SetAsideWrites(Stage stage, Recorder recorder) {
    /** Takes the names of the writers, and prints a paragraph for each copy: its path, then {@code WRITER NUMBER} for each write. The next run begins without these copies. */
    private static final String READ =
            """
            for copy in /data/set-aside/*Z-newer /data/set-aside/*Z-other-data-set; do
                [ -d "$copy" ] && mv "$copy" /data/conf/drill && cd /data/conf/drill || continue
                printf '\\n%s\\n' "$copy"
                if find . -name '*.aof' | grep -q .; then appends=yes; else appends=no; fi
                redis-server --port 0 --unixsocket socket --save '' --appendonly $appends >/dev/null &
                until redis-cli -s socket dbsize 2>/dev/null | grep -q '^[0-9]' || ! kill -0 $!; do sleep 0.1; done
                for writer; do
                    for key in "$writer" "redisha-drill:$writer"; do
                        redis-cli -s socket lrange "$key" 0 -1 | sed -n "s/^\\([0-9][0-9]*\\):.*/$writer \\1/p"
                    done
                done
                kill $!; wait; cd /data; rm -r /data/conf/drill
            done""";

    /** @param written the numbers that the master has in the list of each writer */
    Map<String, List<Long>> addTo(Map<String, List<Long>> written) {
        Map<String, List<Long>> all = new LinkedHashMap<>();
        written.forEach((writer, numbers) -> all.put(writer, new ArrayList<>(numbers)));
        String[] command = Stream.concat(Stream.of("sh", "-c", READ, "sh"), written.keySet().stream())
                .toArray(String[]::new);
        for (StagePod member : stage.members()) {
            for (String copy : stage.exec(member, "redis", command).strip().split("\n\n")) {
                if (copy.startsWith("/data/")) {
                    judge(member, copy.lines().toList(), written, all);
                }
            }
        }
        all.values().forEach(numbers -> numbers.sort(null));
        return all;
    }

    private void judge(
            StagePod member, List<String> copy, Map<String, List<Long>> written, Map<String, List<Long>> all) {
        int lacked = 0;
        for (String writer : written.keySet()) {
            Set<Long> numbers = new HashSet<>();
            copy.stream()
                    .filter(line -> line.startsWith(writer + " "))
                    .forEach(line -> numbers.add(Long.valueOf(line.split(" ")[1])));
            written.get(writer).forEach(numbers::remove);
            lacked += numbers.size();
            all.get(writer).forEach(numbers::remove);
            all.get(writer).addAll(numbers);
        }
        recorder.happens(
                member.name(),
                lacked == 0 ? Event.Kind.FALSE_ALARM : Event.Kind.NOTE,
                "reports " + copy.get(0) + ", with " + lacked + " writes that the master lacks");
    }
}
