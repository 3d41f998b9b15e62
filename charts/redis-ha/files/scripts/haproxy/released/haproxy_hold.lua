-- haproxy_hold.lua in redisha's templates/scripts/haproxy/released has the comments.



local function is_true(value)

    return value == 1 or value == true
end

local function takes_clients(txn, member, majority)
    local address = txn:get_var("proc.address_" .. member)
    return is_true(txn.f:srv_is_up("bk_redis_master/R" .. member))
        and txn.f:nbsrv("check_if_redis_is_master_" .. member) >= majority
        and (txn:get_var("proc.open_for_" .. member) or -1) >= 0
        and txn:get_var("proc.replaced") ~= address
        and txn:get_var("proc.leaving") ~= address
end

core.register_action("hold", { "tcp-req" }, function(txn, members, majority, limit)

    if not txn.req:may_recv() and not txn.req:is_full() then
        return act.DENY
    end
    for member = 0, tonumber(members) - 1 do
        if takes_clients(txn, member, tonumber(majority)) then
            return act.CONTINUE
        end
    end

    if txn.req:is_full() or txn.f:date(0, "ms") - txn:get_var("sess.arrived") >= tonumber(limit) then
        return act.CONTINUE
    end

    act.wake_time(math.min(15 + txn.f:fe_conn() // 10, 500))
    return act.YIELD
end, 3)
