-- haproxy_listen.lua in redisha's templates/scripts/haproxy has the comments.

local clock, state, wire = require("haproxy_clock"), require("haproxy_state"), require("haproxy_wire")
local review = require("haproxy_act").review


local ANNOUNCEMENTS = { ["redisha:hand-over"] = "hands_over_at", ["redisha:leaving"] = "leaves_at" }



local function ask_sentinel(socket, sentinel)
    socket:send(("SENTINEL get-master-addr-by-name %s\r\nSENTINEL master %s\r\n"):format(state.group, state.group))
    local named, record = wire.read(socket), wire.read_fields(socket)
    if not named or not record.flags then return end
    local step = (record["failover-state"] or ""):match("^%a*")
    local is_hand_over = record.flags:find("force_failover") and not record.flags:find("_down")
    local answer = {
        master = named[1],
        silent = tonumber(record["last-ping-sent"]) >= 1000 and record.ip,
        down = record.flags:find("o_down") and record.ip,
        replaced = (step == "wait" or step == "select" or step == "send") and not is_hand_over and record.ip,
    }
    local passes = {}
    for position, its in ipairs(state.verdict.members) do
        passes[state.members[position].votes[sentinel.index + 1]] = its.address == answer.master
    end
    return answer, passes
end


local function has_enough_replicas(socket, replication)
    local good = replication:match("\nmin_slaves_good_slaves:(%d+)")
    if not good then return true end
    socket:send("CONFIG GET min-replicas-to-write\r\n")
    return tonumber(good) >= tonumber(wire.read_fields(socket)["min-replicas-to-write"] or 1)
end



local function limit_of(clients, backend)
    local most, connected = clients:match("\nmaxclients:(%d+)"), clients:match("\nconnected_clients:(%d+)")
    return backend and most and backend:get_stats().scur + (tonumber(most) * 995 // 1000 - tonumber(connected) - 8) // 3
end

local function title_of(socket)
    socket:send("CONFIG GET proc-title-template\r\n")
    return wire.read_fields(socket)["proc-title-template"] or ""
end

local function ask_member(socket, member)
    socket:send("PING\r\nINFO clients\r\nINFO replication\r\n")
    local _, refusal = wire.read(socket)
    if refusal and (refusal:find("^LOADING") or refusal:find("max number")) then return end
    local clients, replication = wire.read(socket), wire.read(socket)
    if not clients or not replication then return end
    local is_master = replication:find("\nrole:master\r") ~= nil
    local answer = {
        limit = limit_of(clients, core.backends[is_master and "bk_redis_master" or "bk_redis_slave"]),
        takes_writes = is_master and (member == state.verdict.master or has_enough_replicas(socket, replication)),
    }
    local passes = { [member.role] = is_master }
    if member.forwards then
        local title = is_master and "" or title_of(socket)
        answer.is_standby, passes[member.forwards] = title:find(" side=standby") ~= nil, title:find(" forwards=yes") ~= nil
    end
    return answer, passes
end

local KINDS = {
    redis = { ask = ask_member, channels = "redisha:hand-over redisha:leaving redisha:routing" },
    sentinel = { ask = ask_sentinel, channels = "+sdown +odown -odown +try-failover +vote-for-leader +promoted-slave +switch-master" },
}



local function overtake(passes, earlier)
    local agrees = true
    for check, passed in pairs(passes) do
        local status = passed and "up" or "down"
        if passed ~= earlier[check] then
            state.overtaken[check] = status
        elseif status ~= (state.overtaken[check] or check.status) then
            agrees = false
        end
    end
    return agrees
end


local function interval_of(server)
    local has_clients = server.role and (server.role.status ~= "down" or server.reader)
    return has_clients and state.check_interval or state.recheck_interval
end



local function take_back(member)
    local patience = state.check_interval + state.connect_timeout + 1000
    if member.role.is_pending and clock.now() > (member.answered_at or math.huge) + patience then
        state.overtaken[member.role] = "down"
        review()
    end
end

local listen = {}


function listen.ask(server)
    local began, news, earlier = clock.now(), state.news, nil
    server.asked_at, server.patience = began, state.connect_timeout + state.check_timeout
    wire.talk(server.kind .. "_" .. server.name, function(socket)
        wire.log_in(socket, server.kind)
        repeat
            news, server.asked_at = state.news, server.asked_at or clock.now()
            local answer, passes = KINDS[server.kind].ask(socket, server)
            server.asked_at, server.patience, server.reached_at = nil, state.check_timeout, began
            server.answer, server.answered_at = wire.need(answer), clock.now()
            wire.need(overtake(passes, earlier or {}))
            earlier = passes
            review()
            clock.rest(interval_of(server), news)
        until state.is_stopping or server.role and began <= state.connect_failed_at
    end)
    server.asked_at = nil
    if earlier then return end
    if server.role and server.reached_at ~= began then take_back(server) end
    if server.answer then clock.tell_news() end
    server.answer = nil
    clock.rest(state.check_interval, news)
end


local function confirm_hold(socket, member)
    for _ = 1, 10 do
        if state.verdict.master ~= member then return socket:send("UNSUBSCRIBE redisha:routing\r\n") end
        core.msleep(5)
    end
end


function listen.hear(server)
    local has_subscribed, is_refused = false, false
    wire.talk(server.kind .. "_" .. server.name, function(socket)
        wire.log_in(socket, server.kind)
        socket:send("SUBSCRIBE " .. KINDS[server.kind].channels .. "\r\n")
        while true do
            local reply, refusal = wire.read(socket)
            is_refused = (refusal or ""):find("^NOPERM") or (refusal or ""):find("^NOAUTH")
            local kind, channel, text = table.unpack(wire.need(reply))
            has_subscribed = true
            for position, its in ipairs(state.verdict.members) do
                if ANNOUNCEMENTS[channel] and text == its.address then state.members[position][ANNOUNCEMENTS[channel]] = clock.now() end
            end
            if kind == "message" then
                clock.tell_news()
                review()
                local own = state.verdict.members[server.index + 1]
                if channel == "redisha:hand-over" and own and text == own.address then confirm_hold(socket, server) end
            end
        end
    end)
    if is_refused and not server.has_refused then
        io.stderr:write(("The %s %s refuses SUBSCRIBE, so its events are noticed later. Check its password and ACL.\n"):format(server.kind, server.name))
    end
    server.has_refused = is_refused
    if is_refused then core.msleep(1000) end
    if has_subscribed then clock.tell_news() end
    clock.rest(has_subscribed and 10 or state.check_interval, state.news)
end

return listen
