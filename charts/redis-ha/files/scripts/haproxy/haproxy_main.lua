-- haproxy_main.lua in redisha's templates/scripts/haproxy has the comments.

local clock, listen, state = require("haproxy_clock"), require("haproxy_listen"), require("haproxy_state")
local review_checks = require("haproxy_act").review_checks


local QUIET = 10000

local WATCHFUL = 2000

local servers = { table.unpack(state.members) }
table.move(state.sentinels, 1, #state.sentinels, #servers + 1, servers)

local quiet_until = {}

local function complain(line)
    if clock.now() < (quiet_until[line] or 0) then return end
    quiet_until[line] = clock.now() + QUIET
    io.stderr:write(line .. "\n")
end

local checks = {}


local function check_of(backend, name)
    local check = { server = core.backends[backend].servers[name], status = "down" }
    check.server:check_force_down()
    table.insert(checks, check)
    return check
end



local function release_servers()
    for _, check in ipairs(checks) do check.server = nil end
    collectgarbage()
    collectgarbage()
end

core.register_init(function()
    for _, member in ipairs(state.members) do
        member.role = check_of("bk_redis_master", member.name)
        member.reader = core.backends.bk_redis_slave and check_of("bk_redis_slave", member.name)
        member.forwards = core.backends.check_if_standby and check_of("check_if_standby", member.name)
        for position, sentinel in ipairs(state.sentinels) do
            member.votes[position] = check_of("check_if_redis_is_master_" .. member.index, sentinel.name)
        end
    end
end)

local function may_change(time)
    for _, server in ipairs(servers) do
        if server.answer and time > (server.asked_at or time) + 50 then return true end
    end
    return time < (state.news_at or 0) + WATCHFUL
end

local refused_at_maxconn = 0

local function watch()
    local news, time = state.news, clock.now()
    local front, readers = core.frontends.ft_redis_master:get_stats(), core.frontends.ft_redis_slave
    state.started_at, state.is_stopping = state.started_at or time, front.status == "STOP"

    for _, server in ipairs(servers) do
        local asked_at = server.asked_at
        if state.is_stopping or asked_at and time > asked_at + server.patience then
            core.backends["lua_to_" .. server.kind].servers[server.name]:shut_sess()
        end
    end
    if state.is_stopping then return release_servers() end
    local refused = front.dcon + (readers and readers:get_stats().dcon or 0)
    if refused > refused_at_maxconn then
        complain(("Refused new clients: this proxy is at its maxconn of %s. Raise haproxy.maxconn, or close idle connections."):format(state.maxconn))
    end
    refused_at_maxconn = refused
    review_checks()
    clock.rest(math.min(state.check_interval, 1000), news, may_change)
end

local function keep_running(task, server)
    core.register_task(function()
        while not state.is_stopping do
            local is_done, problem = pcall(task, server)
            if not is_done then
                if task == listen.ask then server.answer = nil end
                complain("A Lua task starts again after an error: " .. tostring(problem))
                core.msleep(250)
            end
        end
    end)
end

keep_running(watch)
for _, server in ipairs(servers) do
    keep_running(listen.ask, server)
    keep_running(listen.hear, server)
end


local function leads_to_source(txn)
    if not core.backends.bk_source or txn.f:nbsrv("bk_source") == 0 then return false end
    for _, member in ipairs(state.members) do
        if txn.f:srv_is_up("bk_redis_master/" .. member.name) == 1 then return false end
    end
    return true
end

local function may_pass(txn)
    if leads_to_source(txn) then return true end
    local master = state.verdict.master
    if not master or txn:get_var("proc.in_doubt") == 1 then return false end

    if txn.f:so_name() == "second_try" and (master.reached_at or 0) <= txn:get_var("sess.arrived_at") then return false end

    return txn.f:srv_is_up("bk_redis_master/" .. master.name) == 1
        and (state.trusts_role or txn.f:nbsrv("check_if_redis_is_master_" .. master.index) > #state.sentinels // 2)
end



core.register_action("hold", { "tcp-req" }, function(txn, limit)
    local has_waited = txn:get_var("sess.arrived_at") ~= nil
    if not has_waited then
        txn:set_var("sess.arrived_at", clock.now())
        if txn.f:so_name() == "second_try" then state.connect_failed_at = clock.now() end
        if state.verdict.master then clock.tell_news() end
    end
    local passes = may_pass(txn)

    if (has_waited or not passes) and not txn.req:may_recv() and not txn.req:is_full() then return act.DENY end

    if passes or txn.req:is_full() or clock.now() >= txn:get_var("sess.arrived_at") + tonumber(limit) then return act.CONTINUE end

    act.wake_time(math.min(15 + txn.f:fe_conn() // 10, 500))
    return act.YIELD
end, 1)

core.register_action("refuse", { "tcp-req" }, function(_, whose)
    complain(("Refused new clients: too close to maxclients of the %s. Raise redis.config.maxclients, or close idle connections."):format(whose))
    return act.DENY
end, 1)
