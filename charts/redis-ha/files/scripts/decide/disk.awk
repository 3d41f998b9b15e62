# disk.awk in redisha's templates/scripts/decide has the comments.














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
