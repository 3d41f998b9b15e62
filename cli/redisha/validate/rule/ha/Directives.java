package redisha.validate.rule.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.redis.RedisConf;
import redisha.redis.RedisWords;

/** The lines of redis.conf or sentinel.conf, in their order; where Redis takes one value, the last line counts. */
record Directives(List<Directive> all) {
    /**
     * A line of redis.conf or sentinel.conf.
     *
     * @param name in lower case and by its current name; settings of Sentinel have two words, such as {@code sentinel monitor}
     * @param arguments without quotes
     * @param everywhere whether all pods have it; a script may write it in some
     */
    record Directive(String name, List<String> arguments, Field field, boolean everywhere) {

        Directive inSomePods() {
            return new Directive(name, arguments, field, false);
        }

        /** A setting of one group, whose name is the first argument. */
        boolean isOfGroup() {
            return name.startsWith("sentinel ") && arguments.size() == 2 && !name.endsWith("-hostnames");
        }

        /** The argument at an index, empty when there are fewer. */
        String argument(int index) {
            return index < arguments.size() ? arguments.get(index) : "";
        }

        /** The argument at an index when it is a whole number. */
        OptionalLong number(int index) {
            return argument(index).matches("\\d{1,18}")
                    ? OptionalLong.of(Long.parseLong(argument(index)))
                    : OptionalLong.empty();
        }
    }

    /** What these files say, then what the command line of a container adds: {@code --appendonly yes}. */
    static Directives of(List<ConfigText> texts, List<Field> commandLine) {
        List<Directive> all = new ArrayList<>();
        texts.stream().flatMap(text -> text.lines().stream()).forEach(line -> RedisConf.Line.read(0, line.text())
                .ifPresent(read -> add(read, line.field(), all)));
        List<String> words = new ArrayList<>();
        Field start = null;
        for (Field field : commandLine) {
            String word = field.text().orElse(field.written());
            if (word.startsWith("--") && word.length() > 2) {
                add(words, start, all);
                words = new ArrayList<>(RedisWords.split(word.substring(2)));
                start = field;
            } else if (start != null) {
                words.add(word);
            }
        }
        add(words, start, all);
        return new Directives(all);
    }

    /** Reads a line that is split into words. */
    static void add(List<String> line, Field field, List<Directive> all) {
        RedisConf.Line.of(line).ifPresent(read -> add(read, field, all));
    }

    private static void add(RedisConf.Line line, Field field, List<Directive> all) {
        all.add(new Directive(line.name(), line.arguments(), field, true));
    }

    Stream<Directive> named(String name) {
        return all.stream().filter(directive -> directive.name().equals(name));
    }

    Optional<Directive> last(String name) {
        return named(name).reduce((earlier, later) -> later);
    }

    /** Where the first of these directives that is given is written. */
    Field field(String... names) {
        return Stream.of(names)
                .flatMap(name -> last(name).stream())
                .findFirst()
                .orElseThrow()
                .field();
    }

    /** The whole number that a directive gives as its first argument. */
    OptionalLong number(String name) {
        return last(name).map(directive -> directive.number(0)).orElse(OptionalLong.empty());
    }

    /** The first argument of a directive, empty when there is none. */
    String text(String name) {
        return last(name).map(directive -> directive.argument(0)).orElse("");
    }

    /** Whether the server accepts only TLS. */
    boolean isTlsOnly() {
        return number("tls-port").orElse(0) > 0 && number("port").orElse(-1) == 0;
    }
}
