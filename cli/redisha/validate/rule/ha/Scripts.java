package redisha.validate.rule.ha;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.redis.RedisWords;
import redisha.validate.rule.ha.Directives.Directive;

/** The shell scripts that a pod can read from its ConfigMaps. Safe for several threads. */
final class Scripts {
    /** A here-document: where it goes to, and its text. */
    private static final Pattern DOCUMENT =
            Pattern.compile("<<-?[ \\t]*(['\"]?)([\\w.]+)\\1([^\\n]*)\\n(?s:(.*?))\\n[ \\t]*\\2[ \\t]*(?=\\n|$)");

    /** What {@code echo} or {@code printf} prints, and the file. */
    private static final Pattern PRINT = Pattern.compile(
            "(?:echo|printf)[ \\t]+(?:-\\w+[ \\t]+)*+(?:\"([^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+)\"|'([^']*+)'|([^\\n;|&>\"'()]++))"
                    + "([^\\n;|&>]*+(?:>>?[ \\t]*[^\\s;|&]+)?)",
            Pattern.DOTALL);

    /** A line, which {@code \\n} ends as well. */
    private static final Pattern LINE = Pattern.compile("(?:^|\\n|\\\\n)([^\\n\\\\]*+(?:\\\\[^n\\n][^\\n\\\\]*+)*+)");

    private static final Pattern STARTS_SERVER = Pattern.compile("(redis|valkey|keydb)-(server|sentinel)\\s");

    /** {@code --replicaof redis-0 6379}. */
    private static final Pattern OPTION = Pattern.compile(
            "(?<![\\w-])--([a-z][a-z0-9-]*+(?:[ \\t]+(?!--)(?:\"[^\"\\n]*+\"|'[^'\\n]*+'|[^\\s;|&\"')]++))*+)");

    private static final Pattern ASSIGNMENT =
            Pattern.compile("\\w+=(?:\"([^\\s\"'$`;&|]*)\"|([^\\s\"'$`;&|]*))(?=\\s|$)");
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)(?::?[-=]([^}]*))?}|(\\w+))");

    private static final Pattern DEADLINE = Pattern.compile("date \\+%s\\) *\\+ *\\$?(\\w+)");
    private static final Pattern PAUSE = Pattern.compile("client pause (\\d{1,6})\\d{3}\\b", Pattern.CASE_INSENSITIVE);
    private static final Pattern SLEEP = Pattern.compile("sleep (\\d{1,6})\\b(?!\\.)");
    private static final Pattern LOOP = Pattern.compile("\\b(while|until|for)\\b");

    private final List<Script> all;
    private final List<String> names;

    /** The environment variables of the pod that have a plain value. */
    private final Map<String, String> variables = new HashMap<>();

    private final Map<String, Optional<Setting>> settings = new ConcurrentHashMap<>();

    private Scripts(List<Script> all, List<Container> containers) {
        this.all = all;
        this.names = all.stream().map(Script::name).toList();
        containers.forEach(container -> variables(container)
                .forEach((name, value) -> value.text().ifPresent(text -> variables.putIfAbsent(name, text))));
    }

    static Scripts of(List<ConfigText> texts, List<Container> containers) {
        List<ConfigText> scripts = ConfigText.ofKind(ConfigText.TextKind.SCRIPT, texts);
        return new Scripts(scripts.stream().map(Script::of).toList(), containers);
    }

    List<Script> all() {
        return all;
    }

    private static Map<String, Field> variables(Container container) {
        Map<String, Field> variables = new HashMap<>();
        container
                .at("env")
                .items()
                .forEach(each -> variables.put(each.at("name").textOrEmpty(), each.at("value")));
        return variables;
    }

    /** What a command runs: its own words, then the scripts that it names, and those that they name. */
    List<Script> run(List<Field> command) {
        List<Script> run = new ArrayList<>();
        command.stream().filter(word -> word.text().isPresent()).forEach(word -> run.add(Script.of(word)));
        Set<String> seen = new HashSet<>();
        for (int index = 0; index < run.size(); index++) {
            for (int named : run.get(index).indexesOfNamed(names)) {
                // A name that two ConfigMaps hold is one script.
                if (seen.add(names.get(named))) {
                    run.add(all.get(named));
                }
            }
        }
        return run;
    }

    /**
     * The lines of a configuration file that scripts write, with the options that they start the server with.
     *
     * @param before what the init containers run
     * @param own what the server's container runs
     * @param both whether the pod runs Redis and Sentinel, so that each line is for one of them
     */
    List<Directive> written(List<Field> before, List<Field> own, boolean sentinel, boolean both) {
        List<Script> starting = run(own);
        List<Script> scripts = new ArrayList<>(run(before));
        starting.stream().filter(script -> !scripts.contains(script)).forEach(scripts::add);
        if (scripts.stream().allMatch(Script::isCommand)) {
            scripts.addAll(all);
        }
        List<Directive> written = new ArrayList<>();
        ShellFlow flow = new ShellFlow(Stream.concat(scripts.stream().filter(Script::isCommand), all.stream())
                .toList());
        for (Script script : scripts) {
            for (MatchResult document : script.matches("<<", DOCUMENT)) {
                int start = script.text().lastIndexOf('\n', document.start()) + 1;
                String line = script.text().substring(start, document.start(4));
                boolean watches = line.contains("sentinel") || document.group(4).contains("sentinel monitor");
                if ((watches == sentinel || sentinel && !both) && flow.mayRun(script, start)) {
                    addLines(script, document.start(4), document.group(4), any -> true, written);
                }
            }
            for (Print print : script.shell().answer(Print.class, Print::ofSettings)) {
                Predicate<String> forServer = line -> line.startsWith("sentinel ")
                        ? sentinel
                        : print.isKept && (print.watches == sentinel || sentinel && !both);
                // Following the calls of a function is slow.
                Predicate<String> wanted = line -> forServer.test(line) && flow.mayRun(script, print.command);
                addLines(script, print.start, print.text, wanted, written);
            }
        }
        for (Script script : starting) {
            if (script.startsServer(STARTS_SERVER)) {
                script.matches("--", OPTION).stream()
                        .filter(option -> flow.mayRun(script, option.start()))
                        .forEach(option -> addLines(script, option.start(1), option.group(1), any -> true, written));
            }
        }
        return written;
    }

    /**
     * What a script prints.
     *
     * @param command the offset of {@code echo} or {@code printf}
     * @param start the offset of the text
     * @param isKept whether it goes to a file
     * @param watches whether it is for Sentinel
     */
    private record Print(int command, int start, String text, boolean isKept, boolean watches) {
        /** Most of what is printed is no configuration. */
        static List<Print> ofSettings(ShellText shell) {
            return Stream.of("echo ", "printf ")
                    .flatMap(begin -> shell.matches(begin, PRINT).stream())
                    .map(Print::of)
                    .filter(print -> print.isKept || print.text.contains("sentinel "))
                    .toList();
        }

        private static Print of(MatchResult print) {
            int group = print.group(1) != null ? 1 : print.group(2) != null ? 2 : 3;
            String text = print.group(group);
            boolean watches = print.group(4).contains("sentinel") || text.contains("sentinel monitor");
            return new Print(
                    print.start(), print.start(group), text, print.group(4).contains(">"), watches);
        }
    }

    private void addLines(Script script, int start, String text, Predicate<String> wanted, List<Directive> written) {
        LINE.matcher(text).results().forEach(match -> {
            String line = match.group(1).strip().replace("\\\"", "\"");
            if (!line.isEmpty() && !line.startsWith("#") && wanted.test(line)) {
                List<Directive> read = new ArrayList<>();
                List<String> words =
                        RedisWords.split(line).stream().map(this::filled).toList();
                Directives.add(words, script.placeOf(start + match.start(1)), read);
                read.forEach(directive -> written.add(directive.inSomePods()));
            }
        });
    }

    /** The lines of a template whose variables the container has or that have a default; passwords stay variables. */
    static List<Directive> filledLines(String template, Container container) {
        Map<String, Field> variables = variables(container);
        if (variables.containsKey("REDIS_REPLICATION_MODE")
                && variables.get("REDIS_REPLICATION_MODE").textOrEmpty().equals("master")) {
            variables.remove("REDIS_MASTER_HOST");
            variables.computeIfAbsent("REDIS_MASTER_PASSWORD", key -> variables.get("REDIS_PASSWORD"));
        }
        List<Directive> lines = new ArrayList<>();
        template.lines().forEach(line -> {
            List<MatchResult> used = VARIABLE.matcher(line).results().toList();
            if (used.stream().allMatch(each -> each.group(2) != null || variables.containsKey(name(each)))) {
                Field place = used.stream()
                        .map(each -> variables.get(name(each)))
                        .filter(Objects::nonNull)
                        .reduce(container, (earlier, later) -> later);
                String text = VARIABLE.matcher(line)
                        .replaceAll(each -> Matcher.quoteReplacement(
                                variables.containsKey(name(each))
                                        ? variables
                                                .get(name(each))
                                                .text()
                                                .filter(any -> !name(each).endsWith("PASSWORD"))
                                                .orElse("$" + name(each))
                                        : each.group(2)));
                Directives.add(RedisWords.split(text), place, lines);
            }
        });
        return lines;
    }

    private static String name(MatchResult variable) {
        return variable.group(1) == null ? variable.group(3) : variable.group(1);
    }

    /** A text with the variables put in that some script sets to plain text. */
    String filled(String text) {
        if (text.indexOf('$') < 0) {
            return text;
        }
        return VARIABLE.matcher(text).replaceAll(match -> {
            String name = name(match);
            return Matcher.quoteReplacement(setting(name)
                    .map(Setting::value)
                    .filter(value -> !value.isEmpty())
                    .or(() -> Optional.ofNullable(variables.get(name)))
                    .or(() -> Optional.ofNullable(match.group(2)).filter(other -> other.indexOf('$') < 0))
                    .orElse(match.group()));
        });
    }

    /** A plain text, with the line that sets it. */
    record Setting(Field field, String value) {}

    /** The first plain text that some script gives a variable. */
    Optional<Setting> setting(String variable) {
        return settings.computeIfAbsent(variable, name -> firstSetting(name + "="));
    }

    private Optional<Setting> firstSetting(String begin) {
        for (Script script : all) {
            for (MatchResult set : script.matches(begin, ASSIGNMENT)) {
                if (set.start() == 0 || Character.isWhitespace(script.text().charAt(set.start() - 1))) {
                    return Optional.of(new Setting(
                            script.placeOf(set.start()), set.group(1) == null ? set.group(2) : set.group(1)));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * How many seconds a hook may take, judging by its text: its deadline, or the sum of its pauses before the first loop, as
     * it is not known how often a loop runs; 0 when nothing is known.
     */
    long seconds(List<Script> hook) {
        long seconds = 0;
        for (Script script : hook) {
            List<MatchResult> loops = script.matches(LOOP);
            int end = loops.isEmpty() ? script.text().length() : loops.get(0).start();
            long slept = script.matches("sleep ", SLEEP).stream()
                    .filter(sleep -> sleep.start() < end)
                    .mapToLong(sleep -> Long.parseLong(sleep.group(1)))
                    .sum();
            long waited = Stream.of(
                            script.matches("date +%s", DEADLINE),
                            script.matches("client pause ", PAUSE),
                            script.matches("CLIENT PAUSE ", PAUSE))
                    .flatMap(List::stream)
                    .map(wait -> setting(wait.group(1)).map(Setting::value).orElse(wait.group(1)))
                    .filter(wait -> wait.matches("\\d{1,6}"))
                    .mapToLong(Long::parseLong)
                    .max()
                    .orElse(0);
            seconds = Math.max(seconds, Math.max(slept, waited));
        }
        return seconds;
    }
}
