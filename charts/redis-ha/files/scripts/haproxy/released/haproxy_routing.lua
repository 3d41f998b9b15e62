-- haproxy_routing.lua in redisha's templates/scripts/haproxy/released has the comments.




local CAUTION = 1000

local WAKING = 3000

local REPLACED = 3000
local HAND_OVER = 3000
local LEAVING = 30000

local FIRST_REPLICA = 2000


local function now()
    local time = core.now()
    return time.sec * 1000 + time.usec // 1000
end

local members

local function all_members()
    if not members then
        local found, masters, readers = {}, core.backends.bk_redis_master, core.backends.bk_redis_slave
        while masters.servers["R" .. #found] do
            local name = "R" .. #found
            table.insert(found, {
                index = #found, as_master = masters.servers[name], as_reader = readers and readers.servers[name],
                waking_until = 0, closed_until = 0, down_until = 0, hands_over_until = 0, leaves_until = 0,
            })
        end
        members = found
    end
    return members
end

local function set_flag(txn, variable, is_set)
    if is_set then txn:set_var(variable, 1) else txn:unset_var(variable) end
end


local function address_of(txn, member)
    return txn:get_var("proc.address_" .. member.index)
end

local function is_named_in(txn, variable, member)
    local address = txn:get_var(variable)
    return address ~= nil and address == address_of(txn, member)
end

local function is_up(txn, backend, member)
    return txn.f:srv_is_up(backend .. "/R" .. member.index) == 1
end


local function failed_last_check(server)
    local status = server:get_stats().check_status or "L7OK"
    return not status:find("L7OK") and not status:find("L7TOUT")
end


local function follow_address(txn, member)
    local named, resolved = txn:get_var("proc.named"), txn:get_var("proc.resolved_" .. member.index)
    local is_current = not address_of(txn, member)
    for _, each in ipairs(all_members()) do
        is_current = is_current or (named ~= nil and named == txn:get_var("proc.resolved_" .. each.index))
    end
    if is_current and resolved then txn:set_var("proc.address_" .. member.index, resolved) end
end

local function follow_election(txn, member)
    local time = now()
    local is_silent, is_replaced = is_named_in(txn, "proc.silent", member), is_named_in(txn, "proc.replaced", member)
    if is_silent and not is_up(txn, "bk_redis_master", member) then member.waking_until = time + WAKING end
    if is_replaced then member.down_until = time + REPLACED end
    if is_replaced or not address_of(txn, member) or (is_silent and time < member.waking_until) then
        member.closed_until = time + CAUTION
    end
    set_flag(txn, "proc.open_" .. member.index, time >= member.closed_until)
    set_flag(txn, "txn.down", time < member.down_until)
    if is_silent then txn:unset_var("proc.silent") end
    if is_replaced then txn:unset_var("proc.replaced") end
end

local masters_seen_at = 0


local function look_at_masters(txn)
    local time, announced = now(), txn:get_var("proc.hands_over")

    if not announced and time < masters_seen_at + 10 then return end
    masters_seen_at = time
    local has_doubt = false
    for _, member in ipairs(all_members()) do
        if announced and announced == address_of(txn, member) then member.hands_over_until = time + HAND_OVER end
        member.is_in_doubt = time < member.hands_over_until
            or (is_up(txn, "bk_redis_master", member) and failed_last_check(member.as_master))
        has_doubt = has_doubt or member.is_in_doubt
    end
    set_flag(txn, "proc.master_in_doubt", has_doubt)
    if announced then txn:unset_var("proc.hands_over") end
end


local function look_at_readers(txn)
    local time, announced = now(), txn:get_var("proc.leaves")
    local objections, least, has_objection = {}, math.huge, false
    for _, member in ipairs(all_members()) do
        if announced and announced == address_of(txn, member) then member.leaves_until = time + LEAVING end
        local objection = math.max(member.leaves_until - time, 0)
        if is_up(txn, "bk_redis_slave", member) then
            if failed_last_check(member.as_reader) then objection = 2 * LEAVING end
            least = math.min(least, objection)
        end
        objections[member] = objection
        has_objection = has_objection or objection > 0
    end
    for member, objection in pairs(objections) do
        local is_avoided = objection > least
        if is_avoided ~= (member.is_avoided or false) then member.as_reader:set_weight(is_avoided and "0" or "100%") end
        member.is_avoided = is_avoided
    end
    set_flag(txn, "proc.reader_in_doubt", has_objection)
    if announced then txn:unset_var("proc.leaves") end
end


local function has_master(txn, evidence)
    local needs_votes = evidence == "votes" or txn:get_var("proc.master_in_doubt")
    for _, member in ipairs(all_members()) do
        if is_up(txn, "bk_redis_master", member)
            and not member.is_in_doubt
            and txn:get_var("proc.open_" .. member.index)
            and not is_named_in(txn, "proc.replaced", member)
            and (not needs_votes or txn.f:nbsrv("check_if_redis_is_master_" .. member.index) > #members // 2) then
            return true
        end
    end
    return false
end


local function name_calm_master(txn)
    local masters = {}
    for _, member in ipairs(all_members()) do
        if is_up(txn, "bk_redis_master", member) then table.insert(masters, "R" .. member.index) end
    end
    if #masters == 1 and not txn:get_var("proc.master_in_doubt") and has_master(txn, "votes") then
        txn:set_var("proc.calm_master", masters[1])
    else
        txn:unset_var("proc.calm_master")
    end
end

local successor_voted_at


local function remember_last_master(txn)
    local calm, last = txn:get_var("proc.calm_master"), txn:get_var("proc.last_master")
    if calm then
        txn:set_var("proc.last_master", calm)
        successor_voted_at = nil
        return
    end
    for _, member in ipairs(all_members()) do
        if "R" .. member.index ~= last and txn.f:nbsrv("check_if_redis_is_master_" .. member.index) > 0 then
            successor_voted_at = successor_voted_at or now()
        end
    end
    if successor_voted_at and now() > successor_voted_at + FIRST_REPLICA then txn:unset_var("proc.last_master") end
end


core.register_action("review", { "http-req" }, function(txn)
    local member = all_members()[tonumber(txn.f:path():match("%d+$") or -1) + 1]
    if not member then return end
    follow_election(txn, member)
    follow_address(txn, member)
    look_at_masters(txn)
    name_calm_master(txn)
    remember_last_master(txn)
    if member.as_reader then look_at_readers(txn) end
end)

core.register_action("steer_readers", { "tcp-req" }, look_at_readers)



core.register_action("hold", { "tcp-req" }, function(txn, limit, evidence)
    local answers, has_waited = txn:get_var("proc.master_answers") or 0, txn:get_var("sess.waits_until") ~= nil
    if not has_waited then
        txn:set_var("sess.waits_until", now() + tonumber(limit))

        if txn.f:so_name() == "second_try" then txn:set_var("sess.stale_answers", answers) end
    end
    look_at_masters(txn)
    local may_pass = answers ~= txn:get_var("sess.stale_answers") and has_master(txn, evidence)

    if (has_waited or not may_pass) and not txn.req:may_recv() and not txn.req:is_full() then
        return act.DENY
    end

    if may_pass or txn.req:is_full() or now() >= txn:get_var("sess.waits_until") then
        return act.CONTINUE
    end

    act.wake_time(math.min(15 + txn.f:fe_conn() // 10, 500))
    return act.YIELD
end, 2)
