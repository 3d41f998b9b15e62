package redisha.compare;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import redisha.compare.Revision.Kind;

/** Which release of an earlier commit has become which of today. Several clusters may have the same name for theirs. */
final class Pairing {
    private final UnaryOperator<Path> present;
    private final Map<Revision, Revision> earlierOnes = new IdentityHashMap<>();
    private final List<Revision> added = new ArrayList<>();
    private final List<Revision> gone = new ArrayList<>();

    /** @param present gives the place that an earlier file has now */
    Pairing(List<Revision> now, List<Revision> earlier, UnaryOperator<Path> present) {
        this.present = present;
        Map<Revision.Name, List<Revision>> old = byName(earlier);
        byName(now).forEach((name, namesakes) -> pairNamesakes(namesakes, old.getOrDefault(name, new ArrayList<>())));
        earlier.stream().filter(each -> has(old.get(each.name()), each)).forEach(gone::add);
        pair(added, gone, this::isNowDeclared, true);
    }

    private static Map<Revision.Name, List<Revision>> byName(List<Revision> releases) {
        return releases.stream()
                .collect(Collectors.groupingBy(Revision::name, Collectors.toCollection(ArrayList::new)));
    }

    Optional<Revision> earlier(Revision now) {
        return Optional.ofNullable(earlierOnes.get(now));
    }

    boolean isAdded(Revision now) {
        return has(added, now);
    }

    List<Revision> gone() {
        return gone;
    }

    /** Leaves the earlier releases that are gone in their list. */
    private void pairNamesakes(List<Revision> now, List<Revision> earlier) {
        BiPredicate<Revision, Revision> atSameDestination =
                (one, old) -> one.destination().equals(old.destination());
        BiPredicate<Revision, Revision> isUnchanged =
                atSameDestination.and((one, old) -> one.content().equals(old.content()));
        pair(now, earlier, isUnchanged.and(this::hasSamePlace), false);
        pair(now, earlier, atSameDestination.and(this::hasSamePlace), true);
        pair(now, earlier, atSameDestination.and(this::hasSameOverlay), true);
        pair(now, earlier, atSameDestination.and((one, _) -> !one.destination().isEmpty()), true);
        List<Revision> moved = List.copyOf(earlier);
        pair(now, earlier, isUnchanged, false);
        pair(now, earlier, (_, _) -> true, true);
        for (Revision one : now) {
            // Beside an unchanged copy of a release that has moved, a changed one may be the original.
            boolean mayHaveMoved = moved.stream().anyMatch(old -> atSameDestination.test(one, old))
                    && moved.stream().noneMatch(old -> isUnchanged.test(one, old));
            if (earlier.isEmpty() && !mayHaveMoved) {
                added.add(one);
            }
        }
        if (now.size() >= earlier.size()) {
            earlier.clear();
        }
    }

    /**
     * Takes the releases that belong together out of both lists.
     *
     * @param mustBeUnique whether a release that has several candidates stays
     */
    private void pair(
            List<Revision> now, List<Revision> earlier, BiPredicate<Revision, Revision> fits, boolean mustBeUnique) {
        for (Revision one : List.copyOf(now)) {
            List<Revision> candidates =
                    earlier.stream().filter(old -> fits.test(one, old)).toList();
            if (candidates.isEmpty()) {
                continue;
            }
            Revision old = candidates.getFirst();
            if (!mustBeUnique
                    || candidates.size() == 1
                            && now.stream()
                                            .filter(other -> fits.test(other, old))
                                            .count()
                                    == 1) {
                earlierOnes.put(one, old);
                now.removeIf(each -> each == one);
                earlier.removeIf(each -> each == old);
            }
        }
    }

    private boolean hasSamePlace(Revision one, Revision old) {
        return one.place().equals(old.place().stream().map(present).toList());
    }

    /** A patch that names the chart takes the place of the declaration. */
    private boolean hasSameOverlay(Revision one, Revision old) {
        return !one.overlay().isEmpty()
                && one.overlay().equals(old.overlay().stream().map(present).toList());
    }

    /** A parent chart with its values files gets a declaration, and with that its real name. */
    private boolean isNowDeclared(Revision one, Revision old) {
        return old.kind() == Kind.UNDECLARED
                && one.kind() == Kind.VALUES
                && one.name().chart().equals(old.name().chart())
                && old.files().stream().map(present).allMatch(one.files()::contains);
    }

    private static boolean has(List<Revision> releases, Revision release) {
        return releases.stream().anyMatch(each -> each == release);
    }
}
