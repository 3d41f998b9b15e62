-- haproxy_act.lua in redisha's templates/scripts/haproxy has the comments.
local clock, decide = require("haproxy_clock"), require("haproxy_decide")
local state, wire = require("haproxy_state"), require("haproxy_wire")

local NO_LIMIT = 1 << 30

local published = {}


local function read_check(check)
    local stats = check.server:get_stats()
    local is_failing = stats.status:find("^UP %d") and not stats.check_status:find("L7TOUT")
    check.status = is_failing and "failing" or stats.status:find("^UP") and "up" or "down"
    check.is_pending = stats.status == "UP" and not stats.check_status:find("L7OK")
end


local function read_checks()
    for _, member in ipairs(state.members) do
        member.resolved = member.host or member.role.server:get_addr():match("(.+):%d+$")
        if member.reader then read_check(member.reader) end
        if state.verdict.pace or member.role.status ~= "down" then
            read_check(member.role)
            for _, vote in ipairs(member.votes) do read_check(vote) end
        end
    end
end


local function limit_of(check, old)
    local limit = NO_LIMIT
    for _, member in ipairs(state.members) do
        local serves = member[check] and member[check].status ~= "down"
        limit = math.min(limit, serves and member.answer and member.answer.limit or NO_LIMIT)
    end
    return old and old <= limit and limit < old * 1.01 and old or limit
end


local function publish(name, form, value)
    if value == nil or value == published[name] then return end

    published[name] = nil
    assert(wire.talk("redisha", function(socket)
        socket:send(("experimental-mode on; set var proc.%s %s(%s)\n"):format(name, form, value))
        assert(not wire.need(socket:receive("*a")):find("%S"), "HAProxy refuses 'set var'")
    end), "HAProxy's command socket does not answer")
    published[name] = value
end

local function log_change(verdict, before)
    local master = verdict.master
    if master and master ~= before.master then
        io.stderr:write(("Clients go to the master %s at %s.\n"):format(master.name, master.resolved))
    elseif not master and verdict.reason ~= before.reason then
        io.stderr:write(("No confirmed master: %s.\n"):format(verdict.reason))
    end
end


local function carry_out(verdict, before, overtaken)
    if not verdict.master then publish("in_doubt", "int", 1) end
    for check, status in pairs(overtaken) do
        if status == "down" then check.server:check_force_down() end
    end
    for position, member in ipairs(state.members) do
        local its, was_avoided = verdict.members[position], (before.members[position] or {}).is_avoided or false
        publish("address_" .. member.index, "str", its.address)
        publish("closed_" .. member.index, "int", its.closed and 1 or 0)
        if its.is_cut then member.role.server:shut_sess() end
        if its.is_avoided ~= was_avoided then member.reader.server:set_weight(its.is_avoided and "0" or "100%") end
    end
    publish("limit_master", "int", limit_of("role", published.limit_master))
    publish("limit_slave", "int", limit_of("reader", published.limit_slave))
    for check, status in pairs(overtaken) do
        if status == "up" then check.server:check_force_up() end
    end
    if verdict.master then publish("in_doubt", "int", 0) end
    log_change(verdict, before)
end

local is_busy, is_wanted, are_checks_stale = false, false, true


local STUCK = 30000
local failing_since

local function end_if_stuck(is_done)
    failing_since = not is_done and (failing_since or clock.now()) or nil
    if failing_since and state.verdict.reason and clock.now() > failing_since + STUCK then
        io.stderr:write("HAProxy ends, since Lua has been unable to let clients in for 30 s.\n")
        os.exit(1)
    end
end

local function review_once()
    if are_checks_stale then
        are_checks_stale = false
        read_checks()
    end
    local overtaken = state.overtaken
    state.overtaken = {}
    for check, status in pairs(overtaken) do check.status, check.is_pending = status, false end
    local verdict = decide(state, clock.now())
    carry_out(verdict, state.verdict, overtaken)
    state.verdict = verdict
end


local function review()
    is_wanted = true
    while is_wanted and not is_busy do
        is_busy, is_wanted = true, false
        local is_done, problem = pcall(review_once)
        is_busy = false
        end_if_stuck(is_done or state.is_stopping)
        if not is_done and not state.is_stopping then error(problem, 0) end
    end
end

local function review_checks()
    are_checks_stale = true
    review()
end

return { review = review, review_checks = review_checks }
