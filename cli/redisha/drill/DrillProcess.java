package redisha.drill;

import java.io.DataOutputStream;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import redisha.drill.fault.Faults;
import redisha.drill.release.DrillRelease;
import redisha.drill.stage.ClusterStage;
import redisha.drill.stage.Programs;
import redisha.drill.stage.Stage;
import redisha.drill.timeline.Recorder;
import redisha.drill.timeline.RunSettings.Timers;
import redisha.finding.UserError;
import redisha.manifest.Manifests;
import redisha.redis.Await;

/**
 * The part of a drill that runs inside namespaces, with the release, its node and its clients.
 *
 * @param nanos a clock that only goes forward
 * @param progress takes a few words about what happens now
 */
public record DrillProcess(Programs programs, LongSupplier nanos, Consumer<String> progress) {

    /**
     * Makes the runs of a plan on one release, until that does not recover.
     *
     * @param json the plan as {@link DrillLauncher} sends it
     * @param out takes results as {@link DrillLauncher} reads them
     * @throws UserError when the release does not become healthy
     */
    public void run(String json, OutputStream out) {
        progress.accept("preparing pods, with programs of this machine for their images");
        DrillPlan plan = DrillPlan.fromJson(json);
        DataOutputStream results = new DataOutputStream(out);
        Manifests manifests = new Manifests(plan.manifests());
        DrillRelease release = DrillRelease.read(manifests, plan.seed());
        Recorder recorder = new Recorder(nanos);
        Await await = new Await(nanos);
        try (Stage stage = ClusterStage.start(programs, release, serviceAddresses(plan, release), recorder, nanos)) {
            RunningRelease running =
                    new RunningRelease(stage, new RedisClients(stage, release, plan.load(), recorder, await));
            Timers timers = TimersReader.read(manifests);
            Map<String, String> versions = programs.versions();
            try {
                new Drill(running, recorder, await, progress)
                        .run(plan.runs(), run -> plan.settings(run, timers, versions), timeline -> RunResult.of(
                                        Optional.of(timeline), stage.logs())
                                .write(results));
            } catch (UserError notHealthy) {
                RunResult.of(Optional.empty(), stage.logs()).write(results);
                throw notHealthy;
            }
        }
    }

    /** By name of the Service, the addresses that the faults want; all runs on one release want the same. */
    private static Map<String, String> serviceAddresses(DrillPlan plan, DrillRelease release) {
        Map<String, String> addresses = new LinkedHashMap<>();
        Faults.named(plan.runs().get(0).scenario()).announceAddresses().forEach((ordinal, address) -> {
            String pod = release.members().name() + "-" + ordinal;
            release.services().stream()
                    .filter(service -> service.announces(pod))
                    .forEach(service -> addresses.put(service.name(), address));
        });
        return addresses;
    }
}
