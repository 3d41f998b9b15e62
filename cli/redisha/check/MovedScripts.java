package redisha.check;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import redisha.render.ConfigFiles;
import redisha.render.ScriptSet;

/** The scripts that values may look for in the ConfigMap of the configuration, and the ConfigMap that has each of them. */
final class MovedScripts {
    /** The scripts up to version 1.8.0. Add no later script, since users may have patched in a file of the same name. */
    private static final String NAMES =
            """
            abilities.awk access.awk access.sh accounts.sh act.sh backup.sh calls.sh catch_up.sh certificates.sh
            connect.sh copies.awk copy.awk copy.sh data_files.sh dead_link.awk dead_link.sh disk.awk diverged.sh
            door.sh earlier_copy.sh earlier_hand_over.sh election.awk fix-split-brain.sh follow.awk gate.sh ground.sh
            hand_over.sh haproxy_act.lua haproxy_clock.lua haproxy_closing.lua haproxy_decide.lua haproxy_hold.lua
            haproxy_init.sh haproxy_listen.lua haproxy_main.lua haproxy_routing.lua haproxy_secrets.lua
            haproxy_state.lua haproxy_wire.lua identity.awk init.sh join.sh live_settings.sh logins.sh member.awk
            member.sh members.sh observation.awk observe.sh order.awk outsiders.awk outsiders.sh own_copy.sh
            own_state.sh passwords.sh position.awk record.awk redis_liveness.sh redis_readiness.sh redis_reply.awk
            redis_start.sh redisha.sh repair.awk replace.sh replace_request.sh room.awk rounds.sh samples.awk
            secrets.sh sentinel_liveness.sh sentinel_prestop.sh sentinel_readiness.sh sentinel_remember.sh
            sentinel_reply.awk sentinel_start.sh server_config.sh set_aside.sh side.awk side_reply.awk sides.sh
            source.sh standby.sh start.awk start.sh step_down.sh stop.awk store.sh strangers.awk strangers.sh
            swap_roles.sh switch.sh trigger-failover-if-master.sh upkeep.sh users.awk volume.sh why.awk
            write_block.sh
            """;

    private MovedScripts() {}

    /** The end of the name of each script's ConfigMap; empty for a script that this version does not have. */
    static Map<String, String> homes() {
        Map<String, String> homes = new TreeMap<>();
        List.of(NAMES.split("\\s+")).forEach(name -> homes.put(name, ""));
        ConfigFiles.HEALTH.forEach(path -> homes.replace(ConfigFiles.keyOf(path), "health-configmap"));
        for (ScriptSet set : ScriptSet.values()) {
            set.paths().forEach(path -> homes.replace(ConfigFiles.keyOf(path), "scripts-" + set.purpose()));
        }
        return homes;
    }
}
