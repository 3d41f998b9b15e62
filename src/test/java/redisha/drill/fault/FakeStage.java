package redisha.drill.fault;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redisha.drill.stage.Neighbour;
import redisha.drill.stage.Stage;
import redisha.drill.stage.Stage.Endpoint;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.Event.ProcessCount;

/** A stage of three members and two proxies on which nothing runs; it writes down what is done to it. */
public final class FakeStage implements Stage {
    private final List<String> steps;
    private final List<StagePod> members = IntStream.range(0, 3)
            .mapToObj(i -> (StagePod) new SimulatedPod("server-" + i, i, "10.43.0.1" + "0".repeat(i)))
            .toList();
    private final List<StagePod> proxies = IntStream.range(0, 2)
            .mapToObj(i -> (StagePod) new SimulatedPod("proxy-" + i, -1, "10.42.9." + i))
            .toList();

    /** What a container came to that does not stay up. */
    public Optional<String> crashLoop = Optional.empty();

    /** What containers have. */
    public List<ProcessCount> processes = List.of();

    public FakeStage(List<String> steps) {
        this.steps = steps;
    }

    /** A pod that is ready for good. */
    record SimulatedPod(String name, int ordinal, String announceAddress) implements StagePod {
        @Override
        public String address() {
            return ordinal < 0 ? announceAddress : "10.42." + ordinal + ".2";
        }

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public int redisPort() {
            return 6379;
        }

        @Override
        public int sentinelPort() {
            return 26379;
        }
    }

    @Override
    public List<StagePod> members() {
        return members;
    }

    @Override
    public List<StagePod> proxies() {
        return proxies;
    }

    @Override
    public Optional<StagePod> old() {
        return Optional.empty();
    }

    @Override
    public StagePod addOutsideReplica() {
        steps.add("attach outside to the Service");
        return new SimulatedPod("outside", -1, "10.42.99.1");
    }

    @Override
    public StagePod addOutsideReplica(StagePod member) {
        steps.add("attach outside to " + member.name());
        return new SimulatedPod("outside", -1, "10.42.99.1");
    }

    @Override
    public StagePod addNeighbour(Neighbour neighbour) {
        steps.add("start neighbour with epoch " + neighbour.epoch() + " that knows " + neighbour.known());
        return new SimulatedPod("neighbour", -1, "10.42.99.2");
    }

    @Override
    public Runnable misroute(StagePod member, StagePod other) {
        steps.add("misroute " + member.name() + " to " + other.name());
        return () -> steps.add("correct " + member.name());
    }

    @Override
    public String exec(StagePod pod, String container, String... command) {
        steps.add(String.join(" ", command) + " in " + container + " of " + pod.name());
        return "";
    }

    @Override
    public List<Endpoint> endpoints(String service, String port) {
        return List.of();
    }

    @Override
    public void delete(StagePod pod) {
        steps.add("delete " + pod.name());
    }

    @Override
    public void lose(StagePod... pods) {
        steps.add("lose " + Stream.of(pods).map(StagePod::name).collect(Collectors.joining(" ")));
    }

    @Override
    public void recover(StagePod pod) {
        steps.add("recover " + pod.name());
    }

    @Override
    public void crash(StagePod pod, String container) {
        steps.add("crash " + container + " of " + pod.name());
    }

    @Override
    public void halt(StagePod pod, String container) {
        steps.add("halt " + container + " of " + pod.name());
    }

    @Override
    public void resume(StagePod pod, String container) {
        steps.add("resume " + container + " of " + pod.name());
    }

    @Override
    public Runnable snapshot(StagePod pod) {
        steps.add("snapshot " + pod.name());
        return () -> steps.add("roll back " + pod.name());
    }

    @Override
    public void wipe(StagePod pod) {
        steps.add("wipe " + pod.name());
    }

    @Override
    public void freeze(StagePod pod, String... containers) {
        steps.add("freeze " + names(pod, containers));
    }

    @Override
    public void thaw(StagePod pod, String... containers) {
        steps.add("thaw " + names(pod, containers));
    }

    private static String names(StagePod pod, String... containers) {
        return containers.length == 0 ? pod.name() : String.join(" ", containers) + " of " + pod.name();
    }

    @Override
    public void cut(Set<StagePod> minority) {
        steps.add(
                minority.isEmpty()
                        ? "heal"
                        : "cut off " + minority.stream().map(StagePod::name).collect(Collectors.joining(" ")));
    }

    @Override
    public void rollOut() {
        steps.add("roll out");
    }

    @Override
    public void startRedisWith(Map<String, String> settings) {
        steps.add("start Redis with " + settings.values());
    }

    @Override
    public void scale(int members) {
        steps.add("scale to " + members);
    }

    @Override
    public void callProbes(int times) {
        steps.add("call probes " + times);
    }

    @Override
    public List<ProcessCount> processes() {
        return processes;
    }

    @Override
    public Optional<String> crashLoop() {
        return crashLoop;
    }

    @Override
    public Path logs() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
        steps.add("close");
    }

    @Override
    public List<String> containers(StagePod pod) {
        return List.of("redis", "sentinel", "split-brain-fix");
    }
}
