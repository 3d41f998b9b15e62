package redisha.repository;

import java.util.function.Predicate;
import java.util.stream.Stream;

/** A question about the text of a file. {@link WorkTree} keeps the answer, and not the text. */
public final class Sign {
    private final Predicate<String> isIn;

    public Sign(Predicate<String> isIn) {
        this.isIn = isIn;
    }

    public static Sign anyOf(String... words) {
        return new Sign(text -> Stream.of(words).anyMatch(text::contains));
    }

    boolean isIn(String text) {
        return isIn.test(text);
    }
}
