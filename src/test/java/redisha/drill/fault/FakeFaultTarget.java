package redisha.drill.fault;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import redisha.drill.stage.Platform;
import redisha.drill.stage.Stage;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.RunSettings.Timers;

/** A release that writes down what a fault does, says and asks, in its order. */
final class FakeFaultTarget implements FaultTarget {
    static final Timers TIMERS = new Timers(5000, 30_000, 5000, 1000, 1000);

    /** By the beginning of a command, what each member answers to it. */
    final Map<String, String> answers = new HashMap<>(Map.of(
            "ACL WHOAMI", "person",
            "ACL USERS", "default\nopen@1\nperson",
            "CONFIG GET databases", "databases\n16",
            "MOVE redisha-drill:moved:none", "0",
            "MOVE redisha-drill:moved ", "1"));

    /** By what a fault has waited for, what says why it is not so. */
    final Map<String, Supplier<String>> awaited = new HashMap<>();

    private final List<String> steps = new ArrayList<>();
    private final Stage stage = new FakeStage(steps);
    private final Deque<Runnable> mending = new ArrayDeque<>();
    private final int run;
    private int master;

    FakeFaultTarget(int run, int master) {
        this.run = run;
        this.master = master;
    }

    /** The fault from beginning to end, a step a word. */
    List<String> steps(Fault fault) {
        fault.prepare(this);
        steps.add("load");
        return steps(() -> fault.inject(this));
    }

    /** The same for a part of a fault. */
    List<String> steps(Runnable part) {
        part.run();
        steps.add("hold");
        while (!mending.isEmpty()) {
            mending.pop().run();
        }
        return steps;
    }

    @Override
    public Platform platform() {
        return stage;
    }

    @Override
    public Timers timers() {
        return TIMERS;
    }

    @Override
    public int run() {
        return run;
    }

    @Override
    public StagePod master() {
        return stage.members().get(master);
    }

    @Override
    public List<StagePod> replicas() {
        return stage.members().stream().filter(pod -> pod != master()).toList();
    }

    /** As high as can be. */
    @Override
    public int random(int bound) {
        return bound - 1;
    }

    @Override
    public StagePod proxy() {
        return stage.proxies().get(0);
    }

    @Override
    public String redis(StagePod member, String... command) {
        steps.add(member.name() + ": " + String.join(" ", List.of(command).subList(0, Math.min(4, command.length))));
        return answers.keySet().stream()
                .filter(String.join(" ", command)::startsWith)
                .findFirst()
                .map(answers::get)
                .orElse("OK");
    }

    @Override
    public String sentinel(StagePod member, String command) {
        return redis(member, "SENTINEL", command);
    }

    @Override
    public Runnable readOldKey(String key) {
        steps.add("read " + key);
        return () -> steps.add("stop reading");
    }

    @Override
    public void recordNote(StagePod pod, String what) {
        steps.add("notes " + pod.name());
    }

    @Override
    public void recordDeposal(String member) {
        steps.add("deposes " + member);
    }

    @Override
    public void command(StagePod member, String... command) {
        redis(member, command);
    }

    @Override
    public void delete(StagePod member, String key) {
        redis(member, "DEL", key);
    }

    @Override
    public void recordDeletion(String key) {
        steps.add("watch " + key);
    }

    @Override
    public void await(String expected, Duration limit, Supplier<String> missing) {
        steps.add("await that " + expected);
        awaited.put(expected, missing);
    }

    @Override
    public void prefer(StagePod replica) {
        steps.add("prefer " + replica.name());
    }

    @Override
    public void promote(StagePod member) {
        master = member.ordinal();
        steps.add("promote " + member.name());
    }

    @Override
    public void recordFault(StagePod pod, String what) {
        steps.add("strikes " + pod.name());
    }

    @Override
    public void recordRepair(StagePod pod, String what) {
        steps.add("mends " + pod.name());
    }

    @Override
    public void repairLater(StagePod pod, String what, Runnable step) {
        mending.push(step);
    }

    @Override
    public void setQuorum(StagePod member, int quorum) {
        steps.add("quorum " + quorum + " for " + member.name());
    }

    @Override
    public void awaitWrites() {
        steps.add("await writes");
    }

    @Override
    public void awaitHealthy() {
        steps.add("await health");
    }

    @Override
    public void awaitReplaced(List<StagePod> members) {
        steps.add("await new pods");
    }

    @Override
    public void sleep(Duration time) {
        steps.add("pass " + time.toMillis());
    }

    /** The number of the run is the seed. */
    @Override
    public IntUnaryOperator choices() {
        return new Random(run)::nextInt;
    }

    @Override
    public String lastMaster() {
        return master().name();
    }

    @Override
    public CompletableFuture<Void> inBackground(Runnable work) {
        return CompletableFuture.runAsync(work, Runnable::run);
    }

    @Override
    public Runnable recordAbsence(StagePod pod) {
        return () -> {};
    }
}
