-- What HAProxy offers the real scripts, with a clock that only a case moves. Its checks run only when a case says so, which shows what
-- the scripts do by themselves. ProxyTest has the real HAProxy.
local new_server = require("servers")

local SETTINGS = {
    REDISHA_MEMBERS = "3", REDISHA_GROUP = "mymaster", REDISHA_MAXCONN = "100", REDISHA_CHECK_INTERVAL = "1000", REDISHA_VOTE_INTERVAL = "250",
    REDISHA_RECHECK_INTERVAL = "5000", REDISHA_CHECK_TIMEOUT = "2000", REDISHA_CONNECT_TIMEOUT = "1000", REDISHA_OVERLAP = "900",
}
local HOLD = "5000"

local World = {}
World.__index = World

local function wait_until(is_due)
    while not is_due() do coroutine.yield() end
end

local function take_input(socket, pattern)
    local size = tonumber(pattern) or pattern == "*l" and socket.input:find("\n") or pattern == "*a" and socket.is_closed and #socket.input
    if not size or size > #socket.input then return nil end
    local text = socket.input:sub(1, size)
    socket.input = socket.input:sub(size + 1)
    return pattern == "*l" and text:gsub("\r?\n$", "") or text
end

function World:new_socket()
    local socket = { input = "", channels = {} }
    function socket.settimeout(_, seconds) socket.patience = 1000 * seconds end
    function socket.close() socket.is_closed = true end
    function socket.connect(_, address)
        socket.server = self.servers[address:match("^unix@/run/haproxy/(.*)%.sock$")]
        if socket.server then table.insert(socket.server.sockets, socket) end
        socket.is_closed = socket.server and socket.server.is_down
        return 1
    end
    function socket.send(_, text)
        if socket.is_closed then return end
        if socket.server then return socket.server:take(socket, text) end
        socket.input, socket.is_closed = self:command(text), true
    end
    function socket.receive(_, pattern)
        local ends, text = self.now + socket.patience, nil
        wait_until(function()
            text = take_input(socket, pattern)
            return text or socket.is_closed or self.now >= ends
        end)
        return text
    end
    return socket
end

-- The command socket. A case may answer further commands in 'on_command'.
function World:command(text)
    local name, form, value = text:match("set var proc%.(%S+) (%a+)%((.*)%)")
    if not name then return self.on_command(text) end
    if self.refuses_variables then return "Permission denied\n" end
    self.variables[name] = form == "bin" and value:gsub("..", function(hex) return string.char(tonumber(hex, 16)) end) or tonumber(value) or value
    self:note_route()
    return "\n"
end

function World:add_backend(name, new_check)
    local backend = { servers = {}, get_stats = function() return { scur = 0 } end }
    for index = 0, 2 do
        local check = new_check(index)
        check.status, check.check_status, check.cuts, check.weight = "UP", "INI", 0, "100%"
        function check.get_stats() return check end
        function check.get_addr() return self["R" .. index].address .. ":6379" end
        function check.set_weight(_, weight) check.weight = weight end
        function check.check_force_down() check.status = "DOWN"; self:note_route() end
        function check.check_force_up() check.status = "UP"; self:note_route() end
        check.shut_sess = check.shut_sess or function() check.cuts = check.cuts + 1 end
        backend.servers["R" .. index] = check
    end
    self.backends[name] = backend
end

function World:add_backends()
    local function of_member(passes)
        return function(index)
            local member = self["R" .. index]
            return { passes = function() return not member.is_down and not member.is_loading and passes(member) end }
        end
    end
    self:add_backend("bk_redis_master", of_member(function(member) return member.role == "master" end))
    self:add_backend("bk_redis_slave", of_member(function(member) return member.role == "slave" end))
    if self.settings.STANDBY then
        self:add_backend("check_if_standby", of_member(function(member) return (member.title or ""):find("forwards=yes") end))
        self.backends.bk_source = { servers = {} }
    end
    for voted = 0, 2 do
        self:add_backend("check_if_redis_is_master_" .. voted, function(index)
            return { passes = function() return self["S" .. index].names == self.variables["address_" .. voted] end }
        end)
    end
    for kind, letter in pairs({ redis = "R", sentinel = "S" }) do
        self:add_backend("lua_to_" .. kind, function(index)
            return { shut_sess = function() self[letter .. index]:close_connections() end }
        end)
    end
end

function World:check_of(backend, name) return self.backends[backend].servers[name] end

function World:is_up(backend, name) return self:check_of(backend, name).status:find("^UP") ~= nil end

function World:count_up(backend)
    if backend == "bk_source" then return self.leads_to_source and 1 or 0 end
    local count = 0
    for name in pairs(self.backends[backend].servers) do count = count + (self:is_up(backend, name) and 1 or 0) end
    return count
end

function World:run_checks()
    for _, backend in pairs(self.backends) do
        for _, check in pairs(backend.servers) do
            if check.passes then
                check.status, check.check_status = table.unpack(check.passes() and { "UP", "L7OK" } or { "DOWN", "L7RSP" })
            end
        end
    end
end

-- As ELECTED_N in haproxy.cfg.
function World:elected()
    for index = 0, 2 do
        local has_votes = self:count_up("check_if_redis_is_master_" .. index) >= 2
        if has_votes and self:is_up("bk_redis_master", "R" .. index) and self.variables["closed_" .. index] ~= 1 then return "R" .. index end
    end
end

-- A client may arrive between any two steps of the scripts. 'reached' has each member that one would have got at once.
function World:note_route()
    local member = self.variables.in_doubt ~= 1 and self:elected()
    if member then self.reached[member] = true end
end

-- Returns a function that says what has become of the new client: the name of its member, "source", "waits" or "refused".
function World:connect(client)
    local variables = {}
    client = client or {}
    local txn = {
        get_var = function(_, name) return variables[name] or self.variables[name:match("^proc%.(.*)") or ""] end,
        set_var = function(_, name, value) variables[name] = value end,
        req = { may_recv = function() return not client.has_left end, is_full = function() return client.is_full end },
        f = {
            so_name = function() return client.socket end,
            fe_conn = function() return 1 end,
            nbsrv = function(_, backend) return self:count_up(backend) end,
            srv_is_up = function(_, path) return self:is_up(path:match("(.*)/(.*)")) and 1 or 0 end,
        },
    }
    local fate = self.variables.in_doubt ~= 1 and not client.socket and self:elected() or "waits"
    local function look()
        local result = fate == "waits" and self.actions.hold(txn, HOLD)
        if result == "deny" then fate = "refused" end
        if result == "continue" then fate = self:elected() or self.leads_to_source and "source" or "refused" end
        return fate
    end
    look()
    return look
end

-- What becomes of a client that arrives now.
function World:route() return self:connect()() end

function World:pass(milliseconds)
    for _ = 1, milliseconds // 5 do
        self.now = self.now + 5
        for _, task in ipairs(self.tasks) do
            if coroutine.status(task) == "suspended" and not self.has_exited then assert(coroutine.resume(task)) end
        end
    end
end

function World:new_core()
    local function sleep(milliseconds)
        local ends = self.now + milliseconds
        wait_until(function() return self.now >= ends end)
    end
    return {
        backends = self.backends,
        frontends = { ft_redis_master = { get_stats = function() return self.front end } },
        now = function() return { sec = self.now // 1000, usec = self.now % 1000 * 1000 } end,
        msleep = sleep,
        sleep = function(seconds) sleep(1000 * seconds) end,
        tcp = function() return self:new_socket() end,
        register_init = function(start) table.insert(self.starts, start) end,
        register_task = function(task) table.insert(self.tasks, coroutine.create(task)) end,
        register_action = function(name, _, action) self.actions[name] = action end,
    }
end

function World:load_scripts()
    local loaded, globals = {}, setmetatable({ core = self:new_core(), SKEW = 180 }, { __index = _G })
    globals.act = { CONTINUE = "continue", DENY = "deny", YIELD = "yield", wake_time = function() end }
    globals.os = {
        getenv = function(name) return self.settings[name] end,
        time = function() return self.now // 1000 end,
        date = function(form) return os.date(form, self.now // 1000) end,
        exit = function() self.has_exited = true; coroutine.yield() end,
    }
    globals.io = {
        stderr = { write = function(_, ...) self.log = self.log .. table.concat({ ... }) end },
        open = function(path)
            return self.files[path] and { read = function() return self.files[path] end, close = function() end }
        end,
    }
    function globals.require(name)
        loaded[name] = loaded[name] or assert(loadfile("templates/scripts/haproxy/" .. name .. ".lua", "t", globals))()
        return loaded[name]
    end
    globals.require("haproxy_main")
    globals.require("haproxy_secrets")
    for _, start in ipairs(self.starts) do start() end
end

-- A proxy that has just started. The members R0 to R2 have the addresses a0 to a2, and the Sentinels S0 to S2 name the master R0.
return function(settings, files)
    local self = setmetatable({
        now = 1800000000000, settings = setmetatable(settings or {}, { __index = SETTINGS }), files = files or {}, log = "", front = { dcon = 0 },
        servers = {}, backends = {}, variables = {}, tasks = {}, starts = {}, actions = {}, reached = {},
    }, World)
    for index = 0, 2 do
        self["R" .. index] = new_server({ address = "a" .. index, role = index == 0 and "master" or "slave", password = self.settings.AUTH })
        self["S" .. index] = new_server({ names = "a0" })
        self.servers["redis_R" .. index], self.servers["sentinel_R" .. index] = self["R" .. index], self["S" .. index]
        self.variables["address_" .. index] = "a" .. index
    end
    self:add_backends()
    self:load_scripts()
    self.reached = {}
    return self
end
