# Question: how large may the replication backlog be? A replica that falls further behind needs a full copy.
function backlog(    mb, data, most, size) {
    mb = 1024 * 1024
    data = memory["used"] - memory["backlog"]
    most = lower(data / 3 > 64 * mb ? data / 3 : 64 * mb, 1024 * mb)
    # Redis counts the backlog against maxmemory, so it gives way before a key has to.
    if (memory["max"]) most = lower(most, (memory["max"] - data) / 4)
    # A fork may need the data a second time.
    if (memory["limit"]) most = lower(most, (memory["limit"] - 2 * data) / 4)
    # Few sizes, since Redis 6 empties the backlog at each change.
    for (size = 1; 2 * size * mb <= most; size *= 2) continue
    return size "mb"
}
