package redisha.capacity.schedule;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Shown;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Quantity;

/**
 * Amounts by resource name: cpu in thousandths of a core, memory and storage in bytes, everything else in pieces.
 *
 * @param amounts sorted by name; an amount of zero is not the same as none
 */
public record Resources(Map<String, Long> amounts) {
    public static final String CPU = "cpu";
    public static final String MEMORY = "memory";
    public static final String EPHEMERAL_STORAGE = "ephemeral-storage";

    /** How many pods a node holds. */
    public static final String PODS = "pods";

    public static final Resources NONE = new Resources(Map.of());

    public Resources {
        amounts = Collections.unmodifiableMap(new TreeMap<>(amounts));
    }

    /**
     * The amounts of a map such as {@code allocatable}.
     *
     * @throws UserError when one of them is not an amount
     */
    static Resources at(Field map) {
        Map<String, Long> amounts = new TreeMap<>();
        map.entries().forEach((resource, amount) -> amounts.put(resource, amount(resource, amount)));
        return new Resources(amounts);
    }

    /** The same without the amounts for which a placeholder stands. {@link NotJudged} names those. */
    static Resources knownAt(Field map) {
        Map<String, Long> amounts = new TreeMap<>();
        map.entries().forEach((resource, amount) -> {
            if (amount.placeholders().findAny().isEmpty()) {
                amounts.put(resource, amount(resource, amount));
            }
        });
        return new Resources(amounts);
    }

    /** Whether no placeholder stands in the {@code resources} of a container, or of the spec of a pod or claim. */
    static boolean areKnownIn(Field holder) {
        return holder.at("resources").placeholders().findAny().isEmpty();
    }

    /** Plain numbers by resource name, in thousandths. */
    static Resources thousandths(Field map) {
        Map<String, Long> amounts = new TreeMap<>();
        map.entries().forEach((resource, number) -> amounts.put(resource, amount(CPU, number)));
        return new Resources(amounts);
    }

    /** In thousandths for cpu and in whole units for the rest, rounded up. A quota says {@code requests.cpu}. */
    static long amount(String resource, Field amount) {
        BigDecimal number = Quantity.at(amount)
                .orElseThrow(() -> notAnAmount(amount))
                .number()
                .scaleByPowerOfTen(digits(resource))
                .setScale(0, RoundingMode.UP);
        return number.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue();
    }

    private static int digits(String resource) {
        return resource.equals(CPU) || resource.endsWith("." + CPU) ? 3 : 0;
    }

    /** An amount as Kubernetes writes it: {@code 500m}, {@code 2Gi}; of {@code 512M} and {@code 500000Ki} the shorter. */
    public static String written(String resource, long amount) {
        BigDecimal number = BigDecimal.valueOf(amount, digits(resource));
        return Stream.of(Quantity.Notation.BINARY, Quantity.Notation.DECIMAL)
                .map(notation -> new Quantity(number, notation).toString())
                .min(Comparator.comparingInt(String::length))
                .orElseThrow();
    }

    /** Each amount as Kubernetes writes it. */
    Map<String, String> written() {
        Map<String, String> texts = new TreeMap<>();
        amounts.forEach((resource, amount) -> texts.put(resource, written(resource, amount)));
        return texts;
    }

    /** {@code cpu=500m, memory=2Gi}. */
    @Override
    public String toString() {
        return amounts.entrySet().stream()
                .map(each -> each.getKey() + "=" + written(each.getKey(), each.getValue()))
                .collect(Collectors.joining(", "));
    }

    private static UserError notAnAmount(Field amount) {
        return new UserError(
                amount + ": '" + Shown.value(amount.written()) + "' is not an amount",
                Quantity.meant(amount.written())
                        .map(meant -> "Did you mean " + meant + "?")
                        .orElse("An amount is a number with a unit of Kubernetes, such as 500m or 2Gi."));
    }

    /** Zero for a resource that is not named. */
    public long of(String resource) {
        return amounts.getOrDefault(resource, 0L);
    }

    public boolean has(String resource) {
        return amounts.containsKey(resource);
    }

    public boolean isEmpty() {
        return amounts.isEmpty();
    }

    /** Whether it has more of any resource. */
    public boolean exceeds(Resources other) {
        return amounts.keySet().stream().anyMatch(resource -> of(resource) > other.of(resource));
    }

    Resources plus(Resources other) {
        return with(other, Resources::sum);
    }

    /** The larger amount of each resource. */
    public Resources max(Resources other) {
        return with(other, Math::max);
    }

    /** The same with no more than this of one resource. */
    public Resources atMost(String resource, long most) {
        return of(resource) > most ? new Resources(Map.of(resource, most)).orElse(this) : this;
    }

    /** These amounts, and those of the other for resources that are not named here. */
    public Resources orElse(Resources other) {
        return with(other, (mine, theirs) -> mine);
    }

    private Resources with(Resources other, BinaryOperator<Long> both) {
        if (other.isEmpty()) {
            return this;
        }
        TreeMap<String, Long> all = new TreeMap<>(amounts);
        other.amounts.forEach((resource, amount) -> all.merge(resource, amount, both));
        return new Resources(all);
    }

    /** Never beyond the largest number, which a single amount may already be. */
    private static long sum(long a, long b) {
        long sum = a + b;
        return a > 0 && b > 0 && sum < 0 ? Long.MAX_VALUE : sum;
    }
}
