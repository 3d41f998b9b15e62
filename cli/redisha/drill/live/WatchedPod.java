package redisha.drill.live;

import redisha.drill.stage.StagePod;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.manifest.Manifest;

/** A pod and the newest that is known of it. Connections to it are opened by its name. */
final class WatchedPod implements StagePod {
    private final LiveRelease release;
    private volatile LivePod now;

    WatchedPod(LiveRelease release, LivePod now) {
        this.release = release;
        this.now = now;
    }

    LivePod now() {
        return now;
    }

    void update(LivePod newer) {
        now = newer;
    }

    boolean is(Manifest other) {
        return now.manifest()
                .at("metadata", "uid")
                .textOrEmpty()
                .equals(other.at("metadata", "uid").textOrEmpty());
    }

    /** Of a running container; each start gives another one. */
    String id(String container) {
        return now.manifest().at("status", "containerStatuses").items().stream()
                .filter(status -> status.at("name").textOrEmpty().equals(container))
                .filter(status -> status.at("state", "running").exists())
                .map(status -> status.at("containerID").textOrEmpty())
                .findFirst()
                .orElse("");
    }

    @Override
    public String name() {
        return now.name();
    }

    @Override
    public int ordinal() {
        String number = name().replaceFirst(".*-", "");
        return now.runs(Program.REDIS) && number.matches("\\d{1,9}") ? Integer.parseInt(number) : -1;
    }

    @Override
    public String address() {
        return name();
    }

    @Override
    public String announceAddress() {
        return release.announcedAddress(now);
    }

    @Override
    public boolean isAt(String address) {
        return release.isAt(now, address);
    }

    @Override
    public boolean ready() {
        return now.ready() && !now.state().equals("Terminating");
    }

    @Override
    public int redisPort() {
        return release.access().redisPort();
    }

    @Override
    public int sentinelPort() {
        return release.access().sentinelPort();
    }
}
