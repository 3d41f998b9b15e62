package redisha.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Commands and ACL categories, in lower case, and the commands that a release needs: {@code schemas/commands.txt}. */
public final class RedisCommands {
    public static final List<String> NAMES;

    /** The newest version of each product whose commands {@link #NAMES} has. */
    public static final Map<String, String> NEWEST;

    /** What Sentinel, replication, HAProxy's checks and the scripts send to Redis. */
    public static final List<String> NEEDED;

    /** What the scripts also send when there is a password. */
    public static final List<String> NEEDED_WITH_PASSWORD;

    /** For each command that the user {@code default} needs: its name and its categories, with {@code |} between. */
    public static final List<String> NEEDED_RIGHTS;

    static {
        List<String> names = new ArrayList<>();
        Map<String, String> newest = new TreeMap<>();
        List<String> needed = new ArrayList<>();
        List<String> withPassword = new ArrayList<>();
        List<String> rights = new ArrayList<>();
        for (String line : lines("commands.txt")) {
            List<String> words = List.of(line.split(" "));
            switch (words.get(0)) {
                case "newest:" -> newest.put(words.get(1), words.get(2));
                case "needed:" -> needed.add(words.get(1));
                case "needed-with-password:" -> withPassword.add(words.get(1));
                default -> names.addAll(words);
            }
            if (words.get(0).equals("needed:") && words.size() > 2) {
                rights.add(String.join("|", words.subList(1, words.size())));
            }
        }
        NAMES = List.copyOf(names);
        NEWEST = Collections.unmodifiableMap(newest);
        NEEDED = List.copyOf(needed);
        NEEDED_WITH_PASSWORD = List.copyOf(withPassword);
        NEEDED_RIGHTS = List.copyOf(rights);
    }

    private RedisCommands() {}

    /** @param withPassword whether the scripts of redisha look after a password */
    public static boolean isNeeded(String command, boolean withPassword) {
        String name = command.toLowerCase(Locale.ROOT);
        return NEEDED.contains(name) || withPassword && NEEDED_WITH_PASSWORD.contains(name);
    }

    /** The lines of a file in {@code schemas/}, without its comments. */
    static List<String> lines(String file) {
        try (InputStream in = RedisCommands.class.getResourceAsStream("/schemas/" + file)) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
