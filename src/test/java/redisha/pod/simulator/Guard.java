package redisha.pod.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The loop of loop.sh and its actions. Each decision is left to the real rules; a question takes a second or more. */
final class Guard {
    static final int LAST_PLACE = Integer.MAX_VALUE;

    private final World world;
    private final Member own;

    private String question;
    private Consumer<String> then;
    private Survey survey;
    private int restsUntil;
    private boolean woken;
    private boolean election;

    private String last = "start";
    private int times;
    private int since;

    private boolean offers;
    private boolean claims;
    private boolean unsynced;
    private boolean skipsAppended;
    private String files;
    private String copy;

    /** The lines of a question that needs no survey. */
    private String given;

    /** For the judge: what each Redis had when it answered the last survey. */
    private final Copy[] surveyed = new Copy[Plan.MOST_MEMBERS];

    private final Set<String> displaced = new TreeSet<>();
    private String seen = "";
    private String logged = "";

    Guard(World world, Member own) {
        this.world = world;
        this.own = own;
        check();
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
        return (offers ? "offer member=" + own.address + " " + offer() + "\n" : "")
                + (claims ? "claim member=" + own.address + "\n" : "");
    }

    /** As offer_copy. */
    private String offer() {
        if (own.disk.damaged) {
            return "rank=0:0:1 keys=no";
        }
        if (own.disk.marked) {
            return copy.replaceFirst("rank=(\\S+) .*at=(\\S+).*", "rank=0:0:1 keys=no diverged=yes marked=$1@$2");
        }
        return displaced.isEmpty() ? copy : copy + " displaces=" + String.join(",", displaced);
    }

    private void ask(String name, Consumer<String> action) {
        question = name;
        then = action;
        survey = null;
        given = null;
    }

    private void ask(String name, String lines, Consumer<String> action) {
        ask(name, action);
        given = lines;
    }

    /** The observation that is complete in this second, or null. */
    String observe() {
        if (question.isEmpty() || world.now < restsUntil || world.now < own.guardAwayUntil) {
            return null;
        }
        if (given != null) {
            String random = question.equals("branch") ? " random=%1$08d%1$08d".formatted(world.nextId()) : "";
            return "question ask=" + question + " me=" + own.address + random + "\n" + given;
        }
        if (election && (question.equals("check") || question.equals("repair"))) {
            ask("election", this::stepDown);
        }
        return survey();
    }

    private String survey() {
        if (survey == null || !survey.fits()) {
            survey = new Survey(world, own, surveyed);
            woken = false;
        }
        if (!survey.ask(question)) {
            return null;
        }
        seen = survey.lines();
        return "question ask=" + question + " me=" + own.address + "\nlast times=" + times + " seconds="
                + (world.now - since) + " action=" + last + "\n" + seen;
    }

    void act(String action) {
        Consumer<String> next = then;
        if (question.equals("start") || question.equals("repair")) {
            if (!action.equals(last) && !action.equals("claim")) {
                begin(action);
            }
            times++;
        }
        if (!question.equals("check") && !action.equals(logged)) {
            logged = action;
            world.log(own, question + ": " + action);
        }
        // Saves most of the work of awk, and real rounds take longer than a second too.
        if (times > 6 && action.startsWith("wait")) {
            rest(3);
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
                case "repair" -> {
                    reconcile("recovering");
                    ask("repair", this::repair);
                }
                default -> settle(world.at(words[1]));
            }
        });
    }

    private void chooseRole() {
        election = false;
        displaced.clear();
        begin("start");
        if (own.isUnrecorded() || own.disk.behind.isEmpty() || own.disk.dump == null) {
            readOwnCopy(() -> ask("start", this::start));
            return;
        }
        ask("further", own.disk.observe(own.index, world.clockError(own)), further -> {
            if (further.equals("dump")) {
                world.judge.overwrite(own.disk.content(), own.disk.dump.copy());
                own.disk.appended = null;
            }
            readOwnCopy(() -> ask("start", this::start));
        });
    }

    private void readOwnCopy(Runnable afterwards) {
        files = own.disk.observe(own.index, world.clockError(own));
        Consumer<String> offer = text -> {
            copy = text;
            own.disk.marked &= own.redis != null || !text.startsWith("rank=0:0:0 ");
            offers = true;
            afterwards.run();
        };
        if (own.isUnrecorded()) {
            offer.accept(own.disk.unrecordedOffer(own.index));
        } else {
            ask("describe", files, offer);
        }
    }

    private void start(String action) {
        String[] words = action.split(" ");
        if (words[0].equals("master")) {
            inNewBranch(this::startAsMaster);
            return;
        }
        if (words[0].equals("replica")) {
            startAsReplica(world.at(words[1]), words.length > 2);
            return;
        }
        claims = action.equals("claim");
        ask("start", this::start);
        switch (words[0]) {
            case "failover" -> askFailover();
            case "give-way" -> nameMaster(world.at(words[1]), Integer.parseInt(words[2]));
            case "set-aside" -> {
                if (words[1].equals("diverged")) {
                    ask("reason", withOwnCopy(), this::setAside);
                } else {
                    setAside(words[1]);
                }
            }
            case "displace" -> displace();
            default -> world.require(claims || words[0].equals("wait"), "the unknown action " + action);
        }
    }

    private void inNewBranch(Consumer<String> action) {
        ask("branch", withOwnCopy(), history -> {
            own.disk.marked = false;
            action.accept(history);
        });
    }

    private String withOwnCopy() {
        return seen + "offer member=" + own.address + " " + copy + "\n";
    }

    /** A copy that is too old to be compared raises no alert, nor does one that only has the mark. */
    private void setAside(String reason) {
        if (own.disk.content().data().hasKeys()) {
            world.requireKeysElsewhere(own, agreed());
        }
        if (reason.equals("older") || reason.equals("diverged")) {
            world.judge.overwrite(own.disk.content(), surveyed[agreed().index]);
        } else {
            world.judge.report(own.disk.content(), surveyed[agreed().index]);
        }
        own.disk.setAside();
        readOwnCopy(() -> ask("start", this::start));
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
                        .forEach(Member::stopRedis);
            } else if (master.redis != null) {
                master.redis.paused = false;
            }
        });
    }

    private boolean hasNoData() {
        return copy.matches("rank=0:0:[01] .*");
    }

    private void beginRecord(String history, String loads, int epoch) {
        own.disk.write(Position.first(history, loads, epoch, copy, own.disk.appended), world.now);
    }

    private void startAsMaster(String history) {
        if (!own.isUnrecorded()) {
            beginRecord(history, "", Position.EMPTY);
        }
        unsynced = false;
        startRedis(null, history, !own.isUnrecorded(), "files");
        world.startFromDisk(own, seen);
        if (agreed() != own && !seen.contains("failover ")) {
            askFailover();
        }
    }

    private void startAsReplica(Member master, boolean keys) {
        if (own.disk.damaged) {
            own.disk.setAside();
            files = own.disk.observe(own.index, world.clockError(own));
            copy = "rank=0:0:1 keys=no";
        }
        unsynced = keys;
        if (own.isUnrecorded()) {
            world.judge.overwrite(own.disk.content(), surveyed[master.index]);
            inNewBranch(history -> startRedis(master, history, false, "files"));
        } else {
            ask("follow", seen + files, action -> {
                String[] words = action.split(" ");
                if (!hasNoData()) {
                    beginRecord(words[0], words[2], Integer.parseInt(words[3]));
                }
                startRedis(master, words[0], words[1].equals("closed"), keys ? words[2] : "files");
                if (!own.redis.copy.data().hasKeys()
                        && !surveyed[master.index].data().hasKeys()) {
                    own.redis.beginAsEqualOf(surveyed[master.index]);
                }
            });
        }
    }

    private void startRedis(Member master, String history, boolean closed, String load) {
        own.redis = new Redis(world, own, master, load);
        reconcile("recovering");
        own.redis.closed = closed;
        own.redis.history = history;
        if (master == null || hasNoData()) {
            changeHistory(history);
        }
        skipsAppended = !load.equals("files");
        offers = false;
        claims = false;
    }

    private void changeHistory(String history) {
        if (own.redis != null) {
            own.redis.history = history;
            own.disk.history = own.isUnrecorded() ? own.disk.history : history;
        }
    }

    /** As replace.sh. One that is interrupted leaves the data from before. */
    void restore() {
        if (!question.equals("check")
                || own.sentinel.named != own
                || world.now < own.fullUntil
                || world.now < own.guardAwayUntil
                || world.plan.persistence() == Plan.Persistence.NONE) {
            return;
        }
        Redis before = own.redis;
        own.redis = null;
        world.around(own).stream().filter(each -> each.isLinkedTo(own)).forEach(each -> each.redis.linked = false);
        own.disk.appended = null;
        own.disk.dump = new Disk.File(before.copy, world.now, 0, 0);
        own.disk.write(Position.NONE, world.now);
        if (!own.isUnrecorded()
                && world.members.size() > 1
                && world.isNamed(own, own)
                && world.around(own).stream().noneMatch(each -> each.sentinel.leads())) {
            own.sentinel.epoch = own.sentinel.nextEpoch();
            own.remember(own);
        }
        claims = true;
        unsynced = false;
        world.around(own).forEach(member -> member.sentinel.hasQuorum = false);
        restsUntil = world.now + 4;
        int earlier = world.promotions.size();
        ask("check", ignored -> {
            if (own.sentinel.named == own) {
                startRedis(null, before.history, before.closed, "files");
                // A failover that has come meanwhile drops the restore, as it drops any write to a replaced master.
                world.promotions.stream().skip(earlier).forEach(epoch -> own.redis.replacedIn = epoch);
                world.change(own, before.copy.data().keys + 1, 1);
                own.disk.dump = new Disk.File(own.redis.copy, world.now, 0, 0);
                own.redis.storage.load("files");
                own.redis.storage.save();
            }
            claims = false;
        });
    }

    private void settle(Member master) {
        if (own.redis == null || own.redis.closed || own.isUnrecorded()) {
            keepHealthy(master);
            return;
        }
        ask("settle", action -> {
            if (action.startsWith("adopt")) {
                changeHistory(action.split(" ")[1]);
            } else if (action.equals("close") && own.redis != null) {
                own.redis.closed = true;
            }
            keepHealthy(master);
        });
    }

    private void keepHealthy(Member master) {
        if (own.redis == null) {
            return;
        }
        begin("healthy");
        endSyncing();
        reconcile("serving");
        boolean recorded = own.isUnrecorded() ? noteSync(master) : own.redis.storage.isRecorded();
        if (recorded) {
            changeHistory(own.redis.history);
            own.remember(master);
        }
        own.sentinel.hasQuorum |= !own.sentinel.findsDown() && !(master.isUp() && master.guard.claims);
        if (master == own && own.readOnly) {
            handOver(() -> {});
        } else if (own.sentinel.hasQuorum && recorded) {
            rest(Settings.INTERVAL);
        }
    }

    private boolean noteSync(Member master) {
        if (master.redis == null || own.redis.storage.rewrites() && world.now >= own.fullUntil) {
            return false;
        }
        own.redis.history = master.redis.history;
        own.disk.history = master.redis.history;
        own.disk.write(Position.NONE, world.now);
        return true;
    }

    private void endSyncing() {
        if (unsynced && skipsAppended && own.redis != null) {
            own.redis.storage.setAppending(true);
        }
        unsynced = false;
    }

    private List<String> wanted(String phase) {
        Storage storage = own.redis.storage;
        return world.table.wanted(
                world.members.size(),
                "phase=" + phase + (unsynced ? " unsynced=yes" : "") + (own.readOnly ? " read_only=yes " : " ")
                        + (own.disk.marked ? "diverged=yes " : "")
                        + storage.volume(unsynced && skipsAppended),
                (own.isMaster() ? "state=master" : "state=replica") + storage.unsaved());
    }

    /** As in member.sh. Neither reads nor the startup probe are modelled, and Redis always has a rule to save. */
    void reconcile(String phase) {
        if (!own.answers()) {
            return;
        }
        for (String cell : wanted(phase)) {
            switch (cell) {
                case "promotable=yes" -> own.redis.priority = 100;
                case "promotable=last" -> own.redis.priority = LAST_PLACE;
                case "promotable=no" -> own.redis.priority = 0;
                case "writable=no" -> own.redis.refusesWrites = true;
                case "writable=paused" -> own.redis.paused = true;
                case "ready=yes" -> world.require(!own.redis.storage.lacksData(), World.READY_EARLY);
                default -> {}
            }
        }
    }

    /** The pod stops. */
    void endRounds() {
        ask("", null);
    }

    void handOver(Runnable afterwards) {
        chooseSuccessor(swap -> {
            swap.run();
            afterwards.run();
        });
    }

    /** @param chosen gets the change of roles, which it may run later */
    void chooseSuccessor(Consumer<Runnable> chosen) {
        wake();
        ask("successor", action -> chosen.accept(new HandOver(world, own).prepare(action)));
    }

    private void repair(String action) {
        String[] words = action.split(" ");
        if (own.redis == null) {
            return;
        }
        switch (words[0]) {
            case "follow" -> own.follow(world.at(words[1]));
            case "promote" -> promote();
            case "failover" -> askFailover();
            case "give-way" -> nameMaster(world.at(words[1]), Integer.parseInt(words[2]));
            case "take-over" -> {
                nameMaster(own, own.sentinel.nextEpoch());
                promote();
            }
            case "hand-over" -> handOver(() -> {});
            case "accept" -> branchOff(() -> world.around(own).forEach(member -> member.guard.wake()));
            case "adopt" -> changeHistory(words[1]);
            case "open" -> own.redis.closed = false;
            case "restart" -> restart();
            case "replace" -> replace(world.at(words[1]), words.length > 2 ? words[2] : "");
            case "confirm" -> rest(!words[1].equals("replace") || own.sentinel.hasQuorum ? Settings.INTERVAL : 0);
            default -> world.require(words[0].equals("wait"), "the unknown action " + action);
        }
    }

    private void promote() {
        if (own.answers()) {
            world.promote(own, own.sentinel.epoch);
        }
    }

    private void restart() {
        if (!wanted("restarting").contains("dump=no")) {
            own.redis.storage.save();
        }
        own.stopRedis();
    }

    /** As replace_master. */
    private void replace(Member master, String how) {
        boolean steps = unsynced && !how.equals("by-another");
        Runnable rest = () -> {
            if (steps) {
                endSyncing();
                reconcile("recovering");
            }
            if (own.sentinel.named != master || askFailover()) {
                return;
            }
            if (how.equals("or-promote")) {
                branchOff(this::promote);
            } else if (how.equals("or-announce")) {
                nameMaster(own, own.sentinel.nextEpoch());
            }
        };
        if (steps && !own.redis.wasLinked) {
            branchOff(rest);
        } else {
            rest.run();
        }
    }

    /** As name_master. */
    private void nameMaster(Member master, int epoch) {
        own.sentinel = new Sentinel(world, own, master, epoch, own.sentinel.hasQuorum).withUnusedEpoch();
    }

    private void branchOff(Runnable afterwards) {
        readOwnCopy(() -> {
            offers = false;
            inNewBranch(history -> {
                changeHistory(history);
                if (own.redis != null) {
                    world.startFromDisk(own, "");
                    afterwards.run();
                }
            });
        });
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
