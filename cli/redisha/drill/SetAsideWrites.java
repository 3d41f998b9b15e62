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
    /** Takes the names of the writers, and prints {@code WRITER NUMBER} for each write. */
    private static final String READ =
            """
            for copy in /data/set-aside/*Z-newer /data/set-aside/*Z-other-data-set; do
                [ -d "$copy" ] && cp -r "$copy" /data/conf/drill && cd /data/conf/drill || continue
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
        Set<String> known = new HashSet<>();
        written.forEach((writer, numbers) -> numbers.forEach(number -> known.add(writer + " " + number)));
        String[] command = Stream.concat(Stream.of("sh", "-c", READ, "sh"), written.keySet().stream())
                .toArray(String[]::new);
        for (StagePod member : stage.members()) {
            int before = known.size();
            for (String line : stage.exec(member, "redis", command).lines().toList()) {
                String[] words = line.split(" ");
                if (line.matches("\\S+ \\d+") && all.containsKey(words[0]) && known.add(line)) {
                    all.get(words[0]).add(Long.parseLong(words[1]));
                }
            }
            if (known.size() > before) {
                recorder.happens(
                        member.name(),
                        Event.Kind.NOTE,
                        known.size() - before + " writes are only in a copy that it has set aside");
            }
        }
        all.values().forEach(numbers -> numbers.sort(null));
        return all;
    }
}
