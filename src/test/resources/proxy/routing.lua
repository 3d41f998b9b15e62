-- Where the scripts lead clients. Run it from the root of the repository: lua5.3 src/test/resources/proxy/routing.lua
package.path = "src/test/resources/proxy/?.lua"
local cases, new_world = require("cases"), require("world")
local expect, settled = cases.expect, cases.settled

local function cuts(world) return world:check_of("bk_redis_master", "R0").cuts end

local function report(world, sentinel, flags, step)
    world[sentinel].flags, world[sentinel].step = flags, step
    world[sentinel]:publish(step and "+try-failover" or "+odown", "mymaster")
    world:pass(150)
end

local function name(world, address, ...)
    for _, sentinel in ipairs({ ... }) do
        world[sentinel].names = address
        world[sentinel]:publish("+switch-master", "mymaster")
    end
    world:pass(300)
end

local function swap_roles(world)
    world.R0.role, world.R1.role = "slave", "master"
    world.R0:close_connections()
    world.R1:close_connections()
    name(world, "a1", "S0", "S1", "S2")
end

local all = {}

all["a new proxy leads nobody to a member before it has asked"] = function()
    local world = new_world()
    expect(world:elected(), nil)
    world.R1.role = "master"
    for _, sentinel in ipairs({ "S0", "S1", "S2" }) do world[sentinel].names = "a1" end
    world:pass(500)
    expect(world:route(), "R1")
    expect(world.reached.R0, nil)
end

all["a new proxy leads nobody to a master that is being replaced"] = function()
    local world = new_world()
    world.S2.flags, world.S2.step = "master,failover_in_progress", "wait_start"
    world:pass(2000)
    expect(world.reached.R0, nil)
end

all["a new proxy waits a second for a Sentinel that does not answer"] = function()
    local world = new_world()
    world.S2.is_silent = true
    world:pass(900)
    expect(world:route(), "waits")
    world:pass(500)
    expect(world:route(), "R0")
end

all["the listeners find a new master without any check"] = function()
    local world = settled()
    expect(world:route(), "R0")
    swap_roles(world)
    expect(world:route(), "R1")
    expect(world:is_up("bk_redis_master", "R0"), false)
    expect(world:count_up("check_if_redis_is_master_0"), 0)
end

all["of two masters only the one with a majority of the votes gets clients"] = function()
    local world = settled()
    world.R1.role = "master"
    name(world, "a1", "S0")
    expect(world:route(), "R0")
    name(world, "a2", "S1")
    expect(world:route(), "waits")
    name(world, "a1", "S1")
    expect(world:route(), "R1")
end

all["votes for a replica or for a member that loads lead nobody there"] = function()
    for _, role in ipairs({ "slave", "master" }) do
        local world = settled()
        world.R1.role, world.R1.is_loading = role, role == "master"
        name(world, "a1", "S0", "S1", "S2")
        world:pass(3000)
        expect(world.reached.R1, nil)
    end
end

all["each step of an election before the promotion cuts the master's clients"] = function()
    for _, step in ipairs({ "wait_start", "select_slave", "send_slaveof_noone", "wait_promotion" }) do
        local world = settled()
        report(world, "S2", "master,failover_in_progress", step)
        expect(cuts(world) > 0, true)
        local client = world:connect()
        expect(client(), "waits")
        world:pass(5000)
        expect(client(), "refused")
        report(world, "S2", "master")
        world:pass(3300)
        expect(world:route(), "R0")
    end
end

all["a forced failover cuts nobody unless the master is down"] = function()
    local world = settled()
    report(world, "S0", "master,failover_in_progress,force_failover", "wait_promotion")
    report(world, "S1", "master,failover_in_progress", "reconf_slaves")
    expect(cuts(world), 0)
    expect(world:route(), "R0")
    report(world, "S0", "s_down,master,failover_in_progress,force_failover", "wait_promotion")
    expect(cuts(world) > 0, true)
end

all["a majority that agrees that the master is down keeps new clients away"] = function()
    local world = settled()
    report(world, "S0", "s_down,o_down,master")
    report(world, "S1", "s_down,master")
    expect(world:route(), "R0")
    report(world, "S1", "s_down,o_down,master")
    expect(world:elected(), nil)
    expect(cuts(world), 0)
end

all["a master that wakes up gets clients when the Sentinels hear it again"] = function()
    local world = settled()
    world.R0:crash()
    world.S0.unheard_for = "1000"
    world:run_checks()
    world:pass(1500)
    world.R0.is_down = false
    world:run_checks()
    world:pass(1000)
    expect(world:elected(), nil)
    world.S0.unheard_for = "999"
    world:pass(1500)
    expect(world:route(), "R0")
end

all["clients wait from the announcement of a hand-over, and the guard learns that only then"] = function()
    local world = settled()
    world.R0:publish("redisha:hand-over", "a9")
    world:pass(200)
    expect(world:route(), "R0")
    expect(#world.R0:subscribers("redisha:routing"), 1)
    world.R0:publish("redisha:hand-over", "a0")
    world:pass(5)
    expect(#world.R0:subscribers("redisha:routing"), 0)
    local client = world:connect()
    expect(client(), "waits")
    swap_roles(world)
    expect(client(), "R1")
end

all["a proxy that cannot hold its clients does not tell the guard that it does"] = function()
    local world = settled()
    world.refuses_variables = true
    world.R0:publish("redisha:hand-over", "a0")
    world:pass(100)
    for _, socket in ipairs(world.R0.sockets) do expect(socket.channels["redisha:routing"] ~= false, true) end
end

all["a successor gets clients when it has the replicas that writes need"] = function()
    local world = settled()
    world.R1.needs, world.R1.good = 2, 1
    swap_roles(world)
    expect(world.reached.R1, nil)
    world.R1.good = 2
    world:pass(300)
    expect(world:route(), "R1")
end

all["the request of a client that has given up never runs"] = function()
    local world = settled()
    world.R0:publish("redisha:hand-over", "a0")
    world:pass(5)
    expect(world:connect({ has_left = true })(), "refused")
    local impatient = {}
    local client = world:connect(impatient)
    swap_roles(world)
    impatient.has_left = true
    expect(client(), "refused")
end

all["a client whose request fills the buffer cannot wait, and gets no unconfirmed master"] = function()
    local world = settled()
    report(world, "S2", "master,failover_in_progress", "wait_start")
    expect(world:connect({ is_full = true })(), "refused")
end

all["a client waits if a check has failed since the last verdict"] = function()
    local world = settled()
    world:check_of("bk_redis_master", "R0").status = "DOWN"
    expect(world:route(), "waits")
    world:run_checks()
    world:check_of("check_if_redis_is_master_0", "R0").status = "DOWN"
    world:check_of("check_if_redis_is_master_0", "R1").status = "DOWN"
    expect(world:route(), "waits")
end

all["clients wait from the first failed check, but not for a master that is only slow"] = function()
    for result, fate in pairs({ L4CON = "waits", L7TOUT = "R0" }) do
        local world = settled()
        local check = world:check_of("bk_redis_master", "R0")
        world.R0.is_silent, check.status, check.check_status = true, "UP 1/2", result
        world:pass(1100)
        expect(world:route(), fate)
    end
end

all["after a failed connect only a new connection shows that the master can be reached"] = function()
    local world = settled()
    local client = world:connect({ socket = "second_try" })
    expect(client(), "waits")
    world:pass(500)
    expect(client(), "R0")
    world.R0.is_down = true
    client = world:connect({ socket = "second_try" })
    world:pass(500)
    expect(client(), "waits")
end

all["a listener takes its word back if the new master is lost before its first check"] = function()
    local world = settled()
    swap_roles(world)
    world.R1:crash()
    world:pass(2000)
    expect(world:route(), "waits")
    world:pass(2000)
    expect(world:is_up("bk_redis_master", "R1"), false)
end

all["a listener that gets no answer overrules no check"] = function()
    local world = settled()
    for _, server in pairs(world.servers) do server:crash() end
    world:pass(10000)
    expect(world:route(), "R0")
end

all["an old connection does not overrule a check that new ones fail"] = function()
    local world = settled()
    world.R0.is_down = true
    world:run_checks()
    world:pass(3000)
    expect(world:is_up("bk_redis_master", "R0"), false)
end

all["a Sentinel whose connections are cut in silence is heard again"] = function()
    local world = settled()
    world.S2:cut_in_silence()
    world.S2.flags, world.S2.step = "master,failover_in_progress", "wait_start"
    world:pass(8500)
    expect(cuts(world) > 0, true)
end

all["an election that a lost Sentinel has reported does not count for ever"] = function()
    local world = settled()
    report(world, "S2", "master,failover_in_progress", "wait_start")
    world.S2:crash()
    world:pass(5000)
    expect(world:route(), "R0")
end

all["votes follow a member to its new address"] = function()
    local world = settled()
    world.R0.address = "b0"
    world:pass(1100)
    expect(world.variables.address_0, "a0")
    name(world, "b0", "S0", "S1", "S2")
    world:pass(500)
    expect(world.variables.address_0, "b0")
    expect(world:route(), "R0")
end

all["the limit of clients leaves room for Sentinels and replicas"] = function()
    local world = settled()
    world.R0.clients, world.R2.clients = 687, 957
    world:pass(1100)
    expect(world.variables.limit_master, 100)
    expect(world.variables.limit_slave, 10)
    expect(world.actions.refuse(nil, "master"), "deny")
end

all["readers avoid a replica that leaves, for half a minute"] = function()
    local world = settled()
    world.R1:publish("redisha:leaving", "a1")
    world:pass(5)
    expect(world:check_of("bk_redis_slave", "R1").weight, "0")
    world:pass(31000)
    expect(world:check_of("bk_redis_slave", "R1").weight, "100%")
end

all["a standby leads clients to its source only while it forwards and has no master"] = function()
    local world = settled({ STANDBY = true })
    world.leads_to_source = true
    report(world, "S2", "master,failover_in_progress", "wait_start")
    expect(world:route(), "waits")
    world.R0.role, world.R0.title = "slave", "{title} side=standby forwards=yes"
    world:pass(1100)
    expect(world:is_up("check_if_standby", "R0"), true)
    expect(world:route(), "source")
    world.R0.title, world.leads_to_source = "{title} side=standby", false
    world:pass(1100)
    expect(world:is_up("check_if_standby", "R0"), false)
    expect(world:route(), "waits")
end

all["a proxy that cannot let clients in again ends after half a minute"] = function()
    local world = settled()
    report(world, "S2", "master,failover_in_progress", "wait_start")
    world.refuses_variables = true
    report(world, "S2", "master")
    world:pass(30000)
    expect(world.has_exited, nil)
    world:pass(5000)
    expect(world.has_exited, true)
end

all["the listeners do not keep a proxy from stopping"] = function()
    local world = settled()
    world.front.status = "STOP"
    world:pass(7000)
    for _, server in pairs(world.servers) do
        for _, socket in ipairs(server.sockets) do expect(socket.is_closed, true) end
    end
    expect(world.log:find("error"), nil)
end

cases.run(all)
