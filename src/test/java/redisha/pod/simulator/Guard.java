package redisha.pod.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The loop of fix-split-brain.sh and its actions. Each decision is left to the real rules; a question takes a second or more. */
final class Guard {
    private static final int SLOW_SURVEY = 3;
    private static final List<String> QUICK = List.of("check", "keep", "branch");

    private final World world;
    private final Member own;

    private String question;
    private Consumer<String> then;
    private String[] answers;
    private int asksSince;
    private int restsUntil;
    private boolean woken;
    private boolean election;

    private String last = "start";
    private int times;
    private int since;

    private boolean offers;
    private boolean claims;
    private boolean unsynced;
    private int syncedReplid;
    private final Set<String> displaced = new TreeSet<>();
    private String seen = "";
    private String logged = "";

    Guard(World world, Member own) {
        this.world = world;
        this.own = own;
        check();
    }

    String waitsFor() {
        return last;
    }

    void wake() {
        woken = true;
        restsUntil = 0;
    }

    void sitOutElection() {
        own.redis.paused = true;
        election = true;
        wake();
    }

    String lines() {
        String copy = own.disk.damaged
                ? "rank=0:0:1 keys=no"
                : own.disk.describe(own.index) + " displaces=" + String.join(",", displaced);
        return (offers ? "offer member=" + own.address + " " + copy + "\n" : "")
                + (claims ? "claim member=" + own.address + "\n" : "");
    }

    private void ask(String name, Consumer<String> action) {
        question = name;
        then = action;
        answers = null;
    }

    /** The observation that is complete in this second, or null. In a slow survey each server answers at its own moment. */
    String observe() {
        if (world.now < restsUntil) {
            return null;
        }
        if (election && question.equals("check")) {
            ask("election", this::stepDown);
        }
        int size = world.settings.members();
        if (answers == null) {
            answers = new String[2 * size];
            asksSince = world.now;
            woken = false;
        }
        int waited = world.now - asksSince;
        boolean slow = world.now < own.slowUntil && !QUICK.contains(question);
        for (Member member : world.members) {
            boolean heard =
                    own.reaches(member) && !(world.now < own.partialUntil && member.index == (own.index + 1) % size);
            for (int server = 0; server < 2; server++) {
                int slot = 2 * member.index + server;
                if (answers[slot] == null && (!slow || waited >= (slot + asksSince + own.index) % SLOW_SURVEY)) {
                    answers[slot] = answer(member, server == 0, heard);
                }
            }
        }
        return slow && waited < SLOW_SURVEY ? null : observation();
    }

    private String answer(Member member, boolean ofRedis, boolean heard) {
        if (question.equals("check") && member != own) {
            return "";
        }
        if (!heard) {
            return ofRedis ? "redis member=" + member.address + " state=silent\n" : "";
        }
        return ofRedis ? member.redisLine() : member.sentinelLines();
    }

    private String observation() {
        String head = "question ask=" + question + " me=" + own.address;
        seen = String.join("", answers);
        return switch (question) {
            case "branch" ->
                head
                        + " random=%1$08x%1$08x\noffer member=%2$s %3$s\n"
                                .formatted(world.nextId(), own.address, own.disk.describe(own.index));
            case "keep" ->
                head + "\nheld " + (own.disk.held == null ? new Disk() : own.disk.held).describe(own.index) + "\n"
                        + seen;
            default ->
                head + "\nlast times=" + times + " seconds=" + (world.now - since) + " action=" + last + "\n" + seen;
        };
    }

    void act(String action) {
        Consumer<String> next = then;
        if (question.equals("start") || question.equals("repair")) {
            if (!action.equals(last) && !action.equals("claim")) {
                begin(action);
            }
            times++;
        }
        if (!question.equals("check") && !question.equals("branch") && !action.equals(logged)) {
            logged = action;
            world.log(own, question + ": " + action);
        }
        check();
        next.accept(action);
    }

    private void begin(String action) {
        last = action;
        times = 0;
        since = world.now;
    }

    private void rest(int seconds) {
        restsUntil = woken ? 0 : world.now + seconds;
    }

    private void check() {
        ask("check", action -> {
            String[] words = action.split(" ");
            switch (words[0]) {
                case "start" -> chooseRole();
                case "repair" -> ask("repair", this::repair);
                default -> keepCopy(world.at(words[1]));
            }
        });
    }

    private void chooseRole() {
        offers = true;
        election = false;
        displaced.clear();
        syncedReplid = 0;
        sortOutFiles();
        begin("start");
        ask("start", this::start);
    }

    private void start(String action) {
        String[] words = action.split(" ");
        if (words[0].equals("master") || words[0].equals("replica")) {
            Member master = words.length > 1 ? world.at(words[1]) : null;
            String survey = seen;
            if (master != null && own.disk.damaged) {
                world.setAside(own);
            }
            inNewBranch(history -> startRedis(master, words.length > 2, history, survey));
            return;
        }
        claims = action.equals("claim");
        ask("start", this::start);
        switch (words[0]) {
            case "failover" -> askFailover();
            case "set-aside" -> world.giveWay(own, agreed());
            case "displace" -> displace();
            default -> world.require(claims || words[0].equals("wait"), "the unknown action " + action);
        }
    }

    private void inNewBranch(Consumer<String> action) {
        if (world.knowsHistories) {
            ask("branch", action);
        } else {
            action.accept(null);
        }
    }

    private void displace() {
        Member master = agreed();
        if (!master.isMaster() || !own.reaches(master)) {
            return;
        }
        master.redis.paused = true;
        ask("start", action -> {
            ask("start", this::start);
            if (action.equals("displace") && agreed() == master) {
                List<Member> running = world.members.stream()
                        .filter(member -> member == master || seen.contains(member.address + " state=replica"))
                        .toList();
                running.forEach(member -> displaced.add(member.address));
                running.stream()
                        .filter(member -> own.reaches(member) && member.redis != null)
                        .forEach(world::stopRedis);
            } else if (master.redis != null) {
                master.redis.paused = false;
            }
        });
    }

    private void startRedis(Member master, boolean keys, String history, String survey) {
        if (master == null) {
            world.requireMayLead(own, survey);
        } else if (world.knowsHistories && own.disk.data != null) {
            prepareToCopy(master, survey);
        }
        world.load(own, master, history);
        unsynced = keys;
        own.redis.priority = keys || own.readOnly ? 0 : 100;
        offers = false;
        claims = false;
        seen = survey;
        if (master == null && agreed() != own && !survey.contains("failover ")) {
            askFailover();
        }
    }

    private void prepareToCopy(Member master, String survey) {
        if (own.disk.held == null) {
            hold();
        }
        if (own.disk.holdsPresentFiles()) {
            own.disk.next = survey.lines()
                    .filter(line -> line.startsWith("redis member=" + master.address + " "))
                    .map(line -> line.replaceFirst(".* history=", ""))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** As replace.sh. */
    void restore(Data dump) {
        String history = own.redis.history;
        own.disk.data = dump;
        own.disk.saved = world.now;
        own.disk.held = null;
        own.redis = null;
        claims = true;
        world.around(own).forEach(member -> member.sentinel.hasQuorum = false);
        restsUntil = world.now + 4;
        ask("check", ignored -> {
            if (own.sentinel.named == own) {
                world.load(own, null, history);
                own.redis.data = dump;
                own.redis.priority = own.readOnly ? 0 : 100;
            }
            claims = false;
        });
    }

    private void keepCopy(Member master) {
        if (own.redis == null) {
            return;
        }
        if (master == own
                || !world.knowsHistories
                || master.redis != null && own.redis.history.equals(master.redis.history)) {
            keepHealthy(master);
            return;
        }
        ask("keep", action -> {
            String[] words = action.split(" ");
            if (own.redis == null) {
                return;
            }
            if (words[0].equals("put-back")) {
                world.putHeldBack(own);
            } else if (words.length > 1) {
                if (words[0].equals("set-aside")) {
                    own.disk.held = null;
                }
                own.redis.history = words[1];
                keepHealthy(master);
            }
        });
    }

    private void keepHealthy(Member master) {
        begin("healthy");
        allowPromotion();
        own.disk.inSync = world.now;
        own.remember(master);
        if (world.knowsHistories) {
            hold();
            syncedReplid = own.redis.replid;
        }
        own.sentinel.hasQuorum |=
                !own.sentinel.findsDown() && !master.sentinelLines().contains("claim ");
        if (master == own && own.readOnly && world.knowsHistories) {
            handOver(() -> {});
        } else if (own.sentinel.hasQuorum) {
            rest(Settings.INTERVAL);
        }
    }

    private void hold() {
        if (own.disk.held != null) {
            world.requireNotErased(own.disk.held, own.disk.data);
        }
        own.disk.held = null;
        own.disk.next = null;
        own.disk.held = own.disk.copy();
    }

    private boolean lostANewMaster() {
        return own.redis != null
                && !own.isMaster()
                && !own.redis.linked
                && !seen.contains(own.redis.follows.address + " state=master")
                && (own.disk.next != null || syncedReplid != 0 && syncedReplid != own.redis.replid);
    }

    private void sortOutFiles() {
        Disk disk = own.disk;
        if (disk.next != null) {
            holdNewFiles();
            disk.next = null;
        }
        if (disk.mayHoldOtherData() && !disk.damaged && !disk.data.hasKeys()) {
            world.putHeldBack(own);
        }
    }

    private void holdNewFiles() {
        Disk disk = own.disk;
        if (disk.holdsPresentFiles() || !disk.data.hasKeys()) {
            return;
        }
        if (disk.next != null) {
            disk.history = disk.next;
        } else {
            disk.held = null;
        }
        hold();
    }

    private void allowPromotion() {
        if (unsynced && !own.readOnly) {
            own.redis.priority = 100;
        }
        unsynced = false;
    }

    void handOver(Runnable afterwards) {
        wake();
        ask("successor", action -> {
            Member successor = action.equals("none") ? null : world.at(action.split(" ")[1]);
            if (successor != null
                    && own.isMaster()
                    && successor.redis != null
                    && successor.redis.follows == own
                    && successor.redis.linked) {
                world.promote(successor);
                int epoch = own.sentinel.nextEpoch();
                for (Member member : world.around(own)) {
                    if (member == own || member.redis != null && member.redis.follows == own) {
                        member.follow(successor);
                    }
                    if (epoch > member.sentinel.epoch) {
                        member.sentinel.name(successor, epoch);
                    }
                }
            }
            afterwards.run();
        });
    }

    private void repair(String action) {
        String[] words = action.split(" ");
        if (own.redis == null) {
            return;
        }
        if (lostANewMaster()) {
            holdNewFiles();
        }
        switch (words[0]) {
            case "follow" -> own.follow(world.at(words[1]));
            case "promote" -> world.promote(own);
            case "failover" -> askFailover();
            case "restart" -> world.stopRedis(own);
            case "replace" -> replace(world.at(words[1]), words.length > 2);
            case "confirm" -> rest(!words[1].equals("replace") || own.sentinel.hasQuorum ? Settings.INTERVAL : 0);
            default -> world.require(words[0].equals("wait"), "the unknown action " + action);
        }
    }

    private void replace(Member master, boolean orPromote) {
        if (own.redis.data.hasKeys()) {
            allowPromotion();
        }
        if (own.sentinel.named == master && !askFailover() && orPromote) {
            inNewBranch(history -> {
                if (own.redis != null) {
                    own.redis.history = history;
                    own.redis.data = new Data(own.redis.data.writes(), world.nextId());
                    world.promote(own);
                }
            });
        }
    }

    private void stepDown(String action) {
        election = action.equals("hold") && own.isMaster();
        if (!election && own.redis != null) {
            own.redis.paused = false;
            if (action.startsWith("follow")) {
                own.follow(world.at(action.split(" ")[1]));
            }
        }
    }

    private boolean askFailover() {
        for (Member member : world.members) {
            if (seen.contains("vote member=" + member.address + " ")
                    && !seen.contains("failover member=" + member.address + " ")
                    && member.isUp()
                    && (!own.reaches(member) || member.sentinel.failOver())) {
                return true;
            }
        }
        return false;
    }

    /** The master that a majority named in the last survey. */
    private Member agreed() {
        List<Member> named = new ArrayList<>(world.members);
        named.removeIf(member -> seen.lines()
                        .filter(line -> line.contains(" names=" + member.address + " "))
                        .count()
                < world.settings.majority());
        return named.isEmpty() ? null : named.get(0);
    }
}
