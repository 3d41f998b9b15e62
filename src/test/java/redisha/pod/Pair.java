package redisha.pod;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A source and its standby under writes, and what their users can do and see. It reads no record or note of the guards. */
final class Pair implements AutoCloseable {
    static final int LIMIT_SECONDS = 60;

    final Random random;

    /** The roles that users expect now. */
    Site source;

    Site standby;

    private final Path folder;
    private final String title;
    private final Shell shell;
    private final List<Site> sites = new ArrayList<>();
    private final long begin = System.nanoTime();

    /** The writes that the standby was last seen to have. No event may lose one. */
    private Set<String> copied = Set.of();

    private String password;
    private int marks;

    /** What a site gets before its pods start. */
    interface Preparation {
        void prepare(Site site) throws IOException;
    }

    Pair(Path folder, String title, Random random) {
        this.folder = folder;
        this.title = title;
        this.random = random;
        shell = oneOf(List.of(Shell.values()));
        password = random.nextBoolean() ? "a 'secret' word" : null;
    }

    /** Returns the round trip of the link, in milliseconds. */
    int install(boolean fromBackup) throws IOException {
        return install(site -> {
            if (fromBackup && site == source) {
                site.restore();
            }
        });
    }

    void installWithoutPassword(Preparation preparation) throws IOException {
        password = null;
        install(preparation);
    }

    private int install(Preparation preparation) throws IOException {
        int trip = Integer.getInteger("pair.trip", oneOf(List.of(0, 30, 150, 400)));
        tell("install with %s, %s password, a round trip of %d ms", shell, password == null ? "no" : "a", trip);
        source = addSite("east", "source");
        standby = addSite("west", "standby");
        source.link = source.side.linkTo(standby.side);
        standby.link = standby.side.linkTo(source.side);
        for (Site site : both()) {
            preparation.prepare(site);
            site.link.delay(Duration.ofMillis(trip));
            site.start();
            site.proxy = site.members.proxy();
            await("the source takes writes", () -> set(PairClient.OLD_KEY, "yes"));
        }
        both().forEach(site -> site.client = new PairClient(site.toString(), site.proxy));
        judge();
        return trip;
    }

    private Site addSite(String name, String startAs) throws IOException {
        Site site = new Site(folder.resolve(name), startAs, shell, password);
        sites.add(site);
        return site;
    }

    /** A further release with the values of the standby, which the source does not name. */
    Site installThird() throws IOException {
        Site third = addSite("third" + sites.size(), standby.startAs);
        tell("%s is installed with the values of %s", third, standby);
        third.takeOver = standby.takeOver;
        third.link = third.side.linkTo(source.side);
        third.side.update("standby: {takeOver: %d}".formatted(third.takeOver));
        third.start();
        awaitCopy(third);
        return third;
    }

    List<Site> both() {
        return List.of(source, standby);
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    List<Integer> podsInAnyOrder() {
        List<Integer> pods = new ArrayList<>(Site.ALL);
        Collections.shuffle(pods, random);
        return pods;
    }

    boolean set(String key, String value) {
        return source.proxy.ask("SET", key, value).equals("OK");
    }

    void raiseTakeOver(Site site) throws IOException {
        change(site, "takeOver: " + ++site.takeOver, oneOf(List.of(0, 1, 4)));
    }

    void detach(Site site) throws IOException {
        change(site, "host: '', takeOver: " + ++site.takeOver, oneOf(List.of(3, 8)));
    }

    /** One pod sees the new keys of {@code standby} so many seconds before the others. */
    void change(Site site, String keys, int lead) throws IOException {
        int first = oneOf(Site.ALL);
        tell("%s gets {%s}; pod %d sees that %d s before the others", site, keys, first, lead);
        site.side.update("standby: {" + keys + "}", first);
        pass(lead);
        site.side.update("{}");
    }

    void mend() {
        tell("the link is mended");
        both().forEach(site -> site.link.mend());
    }

    void awaitTakeOver() {
        await(standby + " has taken over", standby::takesWrites);
        swapRoles();
    }

    void swapRoles() {
        Site old = source;
        source = standby;
        standby = old;
    }

    /** The mark goes to the master itself: just after a take-over, its proxies may still lead to the old source. */
    void awaitCopy(Site site) {
        String mark = "" + ++marks;
        demand(
                within(LIMIT_SECONDS, () -> source.askMaster("SET", "key", mark).equals("OK")),
                source + " takes no writes");
        await(
                site + " copies " + source + " and is ready",
                () -> site.side.keys().stream().allMatch(mark::equals) && !site.hasMaster() && site.isReady());
    }

    /** What must hold after every event. */
    void judge() {
        both().forEach(site -> site.client.resume());
        long now = System.nanoTime();
        await("clients write at both addresses", () -> both().stream()
                .allMatch(site -> site.client.hasWrittenSince(now)));
        for (Site site : both()) {
            demand(site.client.emptyReads.get() == 0, "reads at " + site + " have found no keys");
        }
        Set<String> writes = acknowledged().keySet();
        awaitCopy(standby);
        await(source + " has one master and is ready", () -> source.side.masters() == 1 && source.isReady());
        int lost = lost().size();
        demand(lost == 0, lost + " acknowledged writes are lost");
        copied = writes;
        await(
                "all members have all " + writes.size() + " writes",
                () -> membersWithCopy(source) + membersWithCopy(standby) == 2L * Site.ALL.size());
    }

    long membersWithCopy(Site site) {
        return site.side.askAll("SMEMBERS", PairClient.SET).stream()
                .filter(reply -> reply.lines().collect(Collectors.toSet()).containsAll(copied))
                .count();
    }

    /** Whether the Redis of this member has all that clients were told is written. */
    boolean hasAllWrites(Site site, int index) {
        Set<String> writes =
                site.members.askRedis(index, "SMEMBERS", PairClient.SET).lines().collect(Collectors.toSet());
        return writes.containsAll(acknowledged().keySet());
    }

    Map<String, Integer> acknowledged() {
        Map<String, Integer> writes = new HashMap<>(source.client.acknowledged);
        writes.putAll(standby.client.acknowledged);
        return writes;
    }

    Map<String, Integer> lost() {
        Map<String, Integer> writes = acknowledged();
        source.askMaster("SMEMBERS", PairClient.SET).lines().forEach(writes::remove);
        return writes;
    }

    /** After a take-over without the source: gives up the writes that only the old source has had, and returns them. */
    Set<String> giveUpUncopiedWrites() {
        Map<String, Integer> lost = lost();
        long erased = lost.keySet().stream().filter(copied::contains).count();
        demand(erased == 0, erased + " writes are lost that the standby once had");
        lost.values().retainAll(Set.of(standby.members.release().redis().ports().plain()));
        tell("%d writes had not reached %s", lost.size(), source);
        both().forEach(site -> site.client.acknowledged.keySet().removeAll(lost.keySet()));
        return lost.keySet();
    }

    int noReplicas() {
        return source.client.noReplicas.get() + standby.client.noReplicas.get();
    }

    /** A guard raises an alarm again in each round, so a count that stands still is none. */
    void awaitNoAlarm() {
        await("no alarm is raised", () -> {
            List<Integer> before = alarms();
            return !within(6, () -> !alarms().equals(before));
        });
    }

    private List<Integer> alarms() {
        return Stream.of("STANDBYBEHIND", "TWOSOURCES", "SETASIDE", "DIVERGED")
                .map(word -> source.alarms(word) + standby.alarms(word))
                .toList();
    }

    void await(String what, BooleanSupplier condition) {
        demand(within(LIMIT_SECONDS, condition), "waited in vain until " + what);
        tell("  %s", what);
    }

    /** That something does not happen can only be seen by watching. */
    void watch(int seconds, String what, BooleanSupplier condition) {
        demand(!within(seconds, () -> !condition.getAsBoolean()), "it is not true that " + what);
        tell("  for %d s, %s", seconds, what);
    }

    void pass(int seconds) {
        within(seconds, () -> false);
    }

    /** Whether the condition comes true in that time. The kubelets work meanwhile. */
    boolean within(int seconds, BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        while (!condition.getAsBoolean()) {
            demand(!Thread.interrupted(), "the test's time is over");
            if (System.nanoTime() > end) {
                return false;
            }
            sites.forEach(Site::restartEndedContainers);
            LockSupport.parkNanos(100_000_000);
        }
        return true;
    }

    void demand(boolean holds, String otherwise) {
        if (!holds) {
            tell("FOUND: %s", otherwise);
            throw new AssertionError(title + ": " + otherwise
                    + sites.stream().map(Site::describe).collect(Collectors.joining()));
        }
    }

    void tell(String format, Object... arguments) {
        System.out.printf("%s %5.1f s  %s%n", title, (System.nanoTime() - begin) / 1e9, format.formatted(arguments));
    }

    /** The number after a label in a reply to INFO, or 0. */
    static int number(String info, String label) {
        Matcher found = Pattern.compile(label + "(\\d+)").matcher(info);
        return found.find() ? Integer.parseInt(found.group(1)) : 0;
    }

    @Override
    public void close() {
        sites.forEach(Site::close);
    }
}
