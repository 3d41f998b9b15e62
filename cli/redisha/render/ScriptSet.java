package redisha.render;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import redisha.model.Release;

/** The scripts of one purpose. They have a ConfigMap of their own, which is the same for every release that needs it. */
public enum ScriptSet {
    /** Comes first, since new proxies wait for it. */
    PROXY(
            "haproxy/haproxy_init.sh",
            "haproxy/haproxy_main.lua",
            "haproxy/haproxy_state.lua",
            "haproxy/haproxy_listen.lua",
            "haproxy/haproxy_decide.lua",
            "haproxy/haproxy_act.lua",
            "haproxy/haproxy_clock.lua",
            "haproxy/haproxy_wire.lua",
            "haproxy/haproxy_closing.lua"),

    /** The Lua of released versions, for a {@code haproxy.customConfig} that names it. */
    CUSTOM_PROXY("haproxy/released/haproxy_hold.lua", "haproxy/released/haproxy_routing.lua"),

    SECRETS(
            "secrets/secrets.sh",
            "secrets/passwords.sh",
            "secrets/accounts.sh",
            "secrets/logins.sh",
            "secrets/certificates.sh",
            "haproxy/haproxy_secrets.lua"),

    LIVE_SETTINGS("settings/live_settings.sh"),

    JOIN("guard/join.sh"),

    STANDBY(
            "standby/standby.sh",
            "standby/sides.sh",
            "standby/copy.sh",
            "standby/switch.sh",
            "standby/source.sh",
            "standby/reasons.sh",
            "standby/calls.sh",
            "standby/side_reply.awk",
            "standby/copy.awk",
            "standby/order.awk",
            "standby/side.awk"),

    BACKUP("backup/backup.sh", "backup/store.sh"),

    GUARD(
            "guard/fix-split-brain.sh",
            "guard/loop.sh",
            "guard/rounds.sh",
            "guard/observe.sh",
            "guard/identity.awk",
            "guard/sentinel_reply.awk",
            "guard/redis_reply.awk",
            "guard/start.sh",
            "guard/act.sh",
            "guard/volume.sh",
            "guard/data_files.sh",
            "guard/set_aside.sh",
            "guard/gate.sh",
            "guard/samples.awk",
            "guard/upkeep.sh",
            "guard/own_state.sh",
            "guard/users.awk",
            "decide/observation.awk",
            "decide/copies.awk",
            "decide/start.awk",
            "decide/repair.awk",
            "decide/election.awk",
            "decide/stop.awk",
            "decide/position.awk",
            "decide/record.awk",
            "decide/follow.awk",
            "decide/room.awk"),

    /**
     * How a member starts and stops, and what {@code redisha restore} calls, which can come at any time. It is applied last: a
     * member that finds it has all its other scripts too.
     */
    MEMBER(
            "hooks/init.sh",
            "hooks/ground.sh",
            "hooks/redis_start.sh",
            "hooks/trigger-failover-if-master.sh",
            "decide/member.awk",
            "guard/member.sh",
            "guard/processes.sh",
            "guard/stuck.sh",
            "guard/stuck.awk",
            "guard/hand_over.sh",
            "guard/swap_roles.sh",
            "guard/step_down.sh",
            "guard/write_block.sh",
            "guard/outsiders.sh",
            "guard/outsiders.awk",
            "guard/door.sh",
            "guard/strangers.sh",
            "guard/diverged.sh",
            "guard/abilities.awk",
            "guard/dead_link.sh",
            "guard/dead_link.awk",
            "guard/why.awk",
            "decide/strangers.awk",
            "lib/own_copy.sh",
            "secrets/access.sh",
            "secrets/access.awk",
            "backup/replace.sh",
            "backup/replace_request.sh");

    /** What each kind of pod mounts, as far as the release has it. */
    public static final List<ScriptSet> OF_MEMBERS = List.of(SECRETS, LIVE_SETTINGS, JOIN, STANDBY, GUARD, MEMBER);

    public static final List<ScriptSet> OF_PROXIES = List.of(PROXY, CUSTOM_PROXY, SECRETS);

    /** The scripts of released versions that this one does not have. Values that name one get a message. */
    public static final List<String> RETIRED = List.of("catch_up.sh");

    private final List<String> paths = new ArrayList<>();

    ScriptSet(String... paths) {
        for (String path : paths) {
            this.paths.add("scripts/" + path);
        }
    }

    /** The end of the name of its ConfigMap. */
    public String purpose() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Below {@code templates/}. */
    public List<String> paths() {
        return List.copyOf(paths);
    }

    /** {@code templates/chart/_files.tpl} says the same for Helm. */
    boolean isUsedBy(Release release) {
        return switch (this) {
            case PROXY -> release.hasHaproxy();
            case CUSTOM_PROXY ->
                release.hasHaproxy()
                        && Stream.of("hold.lua", "routing.lua")
                                .anyMatch(release.haproxy().customConfig()::contains);
            case SECRETS -> release.hasSecrets();
            case LIVE_SETTINGS -> Boolean.TRUE.equals(release.values().get("liveSettings"));
            case JOIN -> release.joins();
            case STANDBY -> release.hasStandby();
            case BACKUP -> release.hasBackups();
            case GUARD, MEMBER -> true;
        };
    }
}
