-- All that the scripts know, in one table. Times are in milliseconds, on a clock that never steps back.
-- A member, and a Sentinel, has:
--   name           R0, R1 and so on, as in haproxy.cfg
--   answer         what it told its listener last; nil if it cannot be asked. See ask_member and ask_sentinel
--   answered_at    when that was
--   asked_at       when it got a question that it has not yet answered
--   reached_at     when the last connection began on which it has replied
--   has_refused    whether it refused the last SUBSCRIBE
-- A member also has:
--   host           its host name, if the Sentinels use names
--   resolved       that name, or else the address that DNS gave last
--   role, reader   its checks in bk_redis_master and bk_redis_slave
--   forwards       its check in check_if_standby, in one side of a pair
--   votes          its checks in check_if_redis_is_master_N, in the order of the Sentinels
--   hands_over_at, leaves_at   when it announced that
-- A check has HAProxy's 'server' until HAProxy stops, and a 'status': "up", "down", or "failing" from its first failure until it is down.
-- It 'is_pending' while it is up on the word of a listener, and has not run since.

local function number(name)
    return tonumber(os.getenv("REDISHA_" .. name) or "")
end

local state = {
    check_interval = number("CHECK_INTERVAL"),
    vote_interval = number("VOTE_INTERVAL"),
    recheck_interval = number("RECHECK_INTERVAL"),
    check_timeout = number("CHECK_TIMEOUT"),
    connect_timeout = number("CONNECT_TIMEOUT"),
    maxconn = number("MAXCONN"),
    group = os.getenv("REDISHA_GROUP"),
    trusts_role = os.getenv("REDISHA_ON_NO_QUORUM") == "role",
    members = {},
    sentinels = {},

    overtaken = {},

    verdict = { members = {}, pace = 100 },

    news = 0,
    news_at = nil,
    started_at = nil,

    connect_failed_at = 0,
    is_stopping = false,
}

for index = 0, number("MEMBERS") - 1 do
    local name = "R" .. index
    table.insert(state.members, { kind = "redis", name = name, index = index, host = os.getenv("REDISHA_HOST_" .. index), votes = {} })
    table.insert(state.sentinels, { kind = "sentinel", name = name, index = index })
end

return state
