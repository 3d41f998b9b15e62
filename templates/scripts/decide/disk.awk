# Does the disk have the data? The answer is one word:
#   whole       the append-only files have every write
#   cramped     they have, but the last rewrite has failed
#   rewriting   they have, and Redis makes them smaller
#   scheduled   a rewrite waits for its turn, and INFO does not tell whether the files are still written
#   failing     Redis cannot write them
#   first       Redis has not finished the first ones since its start or a full copy
#   skipped     a restarted replica has not loaded them, and appends again when it is in sync
#   off         somebody has switched them off in the running Redis
#   dumps       the release keeps none
#
# info has fields of INFO. volume has what only the member itself can see:
#   appends=yes|no|later   what Redis was started with
#   temporary=yes          the file is there to which Redis 7 appends during a first rewrite
#   recorded=no            the record does not describe this Redis, which is the only sign of that in Redis 6
function disk_state(info, volume,    rewrites, is_scheduled, rewrite_failed, write_failed) {
    if (info["aof_enabled"] == "0") return volume["appends"] == "no" ? "dumps" : volume["appends"] == "later" ? "skipped" : "off"
    rewrites = info["aof_rewrite_in_progress"] == "1"
    is_scheduled = info["aof_rewrite_scheduled"] == "1"
    rewrite_failed = info["aof_last_bgrewrite_status"] == "err"
    write_failed = info["aof_last_write_status"] == "err"
    if (!rewrites && !is_scheduled && !rewrite_failed && !write_failed) return "whole"
    if (volume["temporary"] == "yes" || volume["recorded"] == "no") return "first"
    if (write_failed || (is_scheduled && rewrite_failed)) return "failing"
    if (is_scheduled) return "scheduled"
    return rewrites ? "rewriting" : "cramped"
}
