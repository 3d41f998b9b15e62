package redisha.move;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.live.LivePod.Program;
import redisha.redis.RedisConf;
import redisha.redis.RedisWords;
import redisha.values.GivenValues;
import redisha.values.MergedValues;

/** Compares what applications notice of the old server with the values of the release. */
final class OldSettings {
    private static final String COMMANDS = "redis.disableCommands";
    private static final String BUNDLED = "redis.bundledModules";
    private static final String LOAD = "redis.config.loadmodule";
    private static final String EVENTS = "notify-keyspace-events";

    /** The settings that are taken over, with the defaults of Redis. */
    private static final Map<String, String> DEFAULTS = new TreeMap<>(Map.of(
            "databases",
            "16",
            "maxmemory",
            "0",
            "maxmemory-policy",
            "noeviction",
            "maxmemory-samples",
            "5",
            EVENTS,
            ""));

    private final OldServer old;
    private final GivenValues given;
    private final MergedValues values;
    private final Map<String, String> config;
    private final Map<String, Object> adopted = new TreeMap<>();
    private final List<String> missingModules;

    OldSettings(OldServer old, List<String> modules, GivenValues given) {
        this.old = old;
        this.given = given;
        values = given.merged();
        config = old.master().config("*");
        missingModules = new ArrayList<>(modules);
        adoptSettings();
        adoptCommands();
        adoptModules();
    }

    AdoptedSettings adopted() {
        return new AdoptedSettings(adopted);
    }

    /** Those that cannot be taken over, and about which the values say nothing. */
    List<String> missingModules() {
        return missingModules;
    }

    private void adopt(String key, Object value) {
        if (!AdoptedSettings.isChosen(given, key)) {
            adopted.put(key, value);
        }
    }

    private void adoptSettings() {
        DEFAULTS.forEach((name, standard) -> {
            String key = "redis.config." + name;
            String value = config.getOrDefault(name, standard);
            if (!value.equals(values.has(key) ? values.plain(key).toString() : standard)) {
                adopt(key, value);
            }
        });
    }

    private List<String> disabled() {
        return values.items(COMMANDS).stream()
                .map(command -> String.valueOf(command.plain()))
                .toList();
    }

    private void adoptCommands() {
        List<String> disabledInBoth = disabled().stream().filter(old::lacks).toList();
        if (!disabledInBoth.equals(disabled())) {
            adopt(COMMANDS, disabledInBoth);
        }
    }

    /** What the user loads is compared before the switch, when it runs. */
    private void adoptModules() {
        String repository = values.text("image.repository");
        String tag = values.text("image.tag");
        boolean bundles = repository.matches("(docker\\.io/|(.*/)?library/)?redis")
                && ServerVersion.ofImage(repository, tag).number().orElse(800) >= 800;
        if (values.has(LOAD)
                || RedisConf.parse(values.text("redis.customConfig"))
                        .last("loadmodule")
                        .isPresent()) {
            missingModules.clear();
        } else if ((bundles || AdoptedSettings.isChosen(given, BUNDLED)) && missingModules.removeAll(Modules.BUNDLED)) {
            adopt(BUNDLED, true);
        }
        boolean sameImage = old.pods().stream()
                .limit(1)
                .flatMap(pod -> pod.container(Program.REDIS).stream())
                .anyMatch(container -> container.image().equals(repository + ":" + tag));
        if (!missingModules.isEmpty() && sameImage && !AdoptedSettings.isChosen(given, LOAD)) {
            Map<String, String> files = Modules.files(old);
            files.keySet().retainAll(missingModules);
            missingModules.removeAll(files.keySet());
            adopt(LOAD, List.copyOf(files.values()));
        }
    }

    /** A sentence for each choice in the values that applications will notice. */
    List<String> differences(RedisConf conf) {
        List<String> differences = new ArrayList<>();
        DEFAULTS.forEach((name, standard) -> {
            String before = config.getOrDefault(name, standard);
            String after = conf.last(name).map(RedisConf.Line::value).orElse(standard);
            if (!comparable(name, before).equals(comparable(name, after))) {
                differences.add("The values change " + name + " from " + RedisWords.quoted(before) + " to "
                        + RedisWords.quoted(after) + ".");
            }
        });
        Stream<String> disabled = values.text("redis.customConfig").isEmpty() && !adopted.containsKey(COMMANDS)
                ? disabled().stream()
                : Stream.empty();
        Stream.concat(disabled, conf.named("rename-command").map(line -> line.argument(0)))
                .distinct()
                .filter(command -> !old.lacks(command))
                .forEach(command -> differences.add("The values disable " + command + ", which the old server has."));
        return differences;
    }

    private static Object comparable(String name, String value) {
        if (name.equals(EVENTS)) {
            return value.chars().boxed().collect(Collectors.toSet());
        }
        return RedisConf.bytes(value).isPresent() ? RedisConf.bytes(value) : value.toLowerCase(Locale.ROOT);
    }
}
