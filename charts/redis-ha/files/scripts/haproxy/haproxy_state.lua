-- haproxy_state.lua in redisha's templates/scripts/haproxy has the comments.

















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
