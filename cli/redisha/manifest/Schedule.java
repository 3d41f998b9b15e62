package redisha.manifest;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The schedule of a CronJob, as robfig/cron reads it. */
public record Schedule(String text) {
    private static final Map<String, String> WORDS = Map.of(
            "@yearly", "0 0 1 1 *",
            "@annually", "0 0 1 1 *",
            "@monthly", "0 0 1 * *",
            "@weekly", "0 0 * * 0",
            "@daily", "0 0 * * *",
            "@midnight", "0 0 * * *",
            "@hourly", "0 * * * *");

    private static final List<Unit> UNITS = List.of(
            new Unit("minute", 0, 59, ""),
            new Unit("hour", 0, 23, ""),
            new Unit("day of the month", 1, 31, ""),
            new Unit("month", 1, 12, "--- jan feb mar apr may jun jul aug sep oct nov dec"),
            new Unit("day of the week", 0, 6, "sun mon tue wed thu fri sat"));

    /**
     * One of the five fields of a schedule.
     *
     * @param names of four characters each, the first for 0
     */
    public record Unit(String name, int least, int most, String names) {
        /** What {@code 5}, {@code 1-5}, {@code mon-fri}, {@code *}{@code /10} or the like stands for; nothing if it is not valid. */
        private List<Integer> numbers(String item) {
            String[] step = item.split("/", -1);
            String[] ends = step[0].split("-", -1);
            boolean all = ends[0].equals("*") || ends[0].equals("?");
            int first = all ? least : number(ends[0]);
            int last = all || step.length > 1 && ends.length == 1 ? most : number(ends[ends.length - 1]);
            boolean valid = least <= first
                    && last <= most
                    && (all || ends.length <= 2)
                    && (step.length == 1 || step.length == 2 && step[1].matches("\\+?0*[1-9]\\d{0,8}"));
            if (!valid) {
                return List.of();
            }
            int by = step.length == 1 ? 1 : Integer.parseInt(step[1]);
            return IntStream.iterate(first, n -> n <= last, n -> n + by).boxed().toList();
        }

        private int number(String word) {
            int index = word.matches("[A-Za-z]{3}") ? names.indexOf(word.toLowerCase(Locale.ROOT)) : -1;
            return word.matches("\\+?\\d{1,9}") ? Integer.parseInt(word) : index < 0 ? index : index / 4;
        }
    }

    /** What stands between two commas of a field. */
    public record Item(Unit unit, String text) {}

    /** Such as {@code @every 6h}. */
    public boolean isInterval() {
        return text.matches("@every ([0-9.]+(ns|us|ms|s|m|h))+");
    }

    /** It has five fields, or is a word that stands for them. */
    public boolean hasFields() {
        return parts().length == UNITS.size() && !parts()[0].startsWith("@");
    }

    /** The first item that is not valid, of a schedule that {@link #hasFields}. */
    public Optional<Item> wrongItem() {
        return IntStream.range(0, UNITS.size())
                .boxed()
                .flatMap(this::items)
                .filter(item -> item.unit.numbers(item.text).isEmpty())
                .findFirst();
    }

    /** The minutes, hours, days, months and weekdays on which it runs, each ascending. Empty without five valid fields. */
    public List<List<Integer>> fields() {
        if (!hasFields() || wrongItem().isPresent()) {
            return List.of();
        }
        return IntStream.range(0, UNITS.size())
                .mapToObj(index -> items(index)
                        .flatMap(item -> item.unit.numbers(item.text).stream())
                        .distinct()
                        .sorted()
                        .toList())
                .toList();
    }

    private Stream<Item> items(int index) {
        return Stream.of(parts()[index].split(","))
                .filter(item -> !item.isEmpty())
                .map(item -> new Item(UNITS.get(index), item));
    }

    private String[] parts() {
        return WORDS.getOrDefault(text, text).strip().split("\\s+");
    }
}
