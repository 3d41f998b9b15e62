package redisha.pod;

import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import redisha.support.Await;

/** Waits for the records that guards keep of their volumes. On a busy machine, a member is ready before it has one. */
final class Records {
    /** A start may lose the writes of three seconds, as a failover may. */
    private static final int OLD_SECONDS = 4;

    private Records() {}

    /** Waits until these members are recorded in one stream, and none seems ahead only because it was sampled later. */
    static void awaitLevel(Members members, int... indexes) {
        Await.seen("level records", () -> {
            List<String> records =
                    IntStream.of(indexes).mapToObj(index -> of(members, index)).toList();
            boolean current =
                    IntStream.range(0, indexes.length).allMatch(i -> isCurrent(members, indexes[i], records.get(i)));
            return current && records.stream().allMatch(one -> records.stream().allMatch(other -> reaches(one, other)))
                    ? "level records"
                    : records;
        });
    }

    /** Waits until the writes so far are old, by the clock and in the records of these members. */
    static void letWritesAge(Members members, int... indexes) {
        Instant end = Instant.now().plusSeconds(OLD_SECONDS);
        awaitSampleAfter(OLD_SECONDS, members, indexes);
        Await.until("the last write is old", () -> Instant.now().isAfter(end));
    }

    static void awaitNext(Members members, int... indexes) {
        awaitSampleAfter(1, members, indexes);
    }

    private static void awaitSampleAfter(int seconds, Members members, int... indexes) {
        long[] goals = IntStream.of(indexes)
                .mapToLong(index -> number("uptime_in_seconds:", members.askRedis(index, "INFO")) + seconds)
                .toArray();
        Await.until("the guards have recorded a later sample", () -> IntStream.range(0, indexes.length)
                .allMatch(i -> number(" uptime=", of(members, indexes[i])) >= goals[i]));
    }

    private static boolean isCurrent(Members members, int index, String record) {
        String info = members.askRedis(index, "INFO");
        return !word(" id=", record).isEmpty()
                && info.contains("master_replid:" + word(" id=", record))
                && info.contains("run_id:" + word(" run=", record))
                && Files.exists(members.data(index).resolve("last-master"));
    }

    /** Compares the newest mark of one record with the oldest of the other, from which its writes count. */
    private static boolean reaches(String one, String other) {
        return word(" id=", one).equals(word(" id=", other)) && number(" marks=", one) > number(" marks=\\S*,", other);
    }

    static String of(Members members, int index) {
        return Members.read(members.data(index).resolve("in-sync"))
                .lines()
                .findFirst()
                .orElse("");
    }

    static long number(String before, String text) {
        return Long.parseLong("0" + word(before, text));
    }

    private static String word(String before, String text) {
        Matcher matcher = Pattern.compile(before + "(\\w*)").matcher(text);
        return matcher.find() ? matcher.group(1) : "";
    }
}
