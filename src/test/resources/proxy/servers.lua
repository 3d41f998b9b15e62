-- Members and Sentinels as the listeners of the proxy hear them. A case changes the fields of a server.

local function bulk(text) return ("$%d\r\n%s\r\n"):format(#text, text) end

local function array(...)
    local items = { ... }
    for position, item in ipairs(items) do items[position] = bulk(item) end
    return "*" .. #items .. "\r\n" .. table.concat(items)
end

local function answer_as_member(member, command)
    if member.is_loading and command == "PING" then return "-LOADING Redis is loading the dataset in memory\r\n" end
    local good = member.needs and "min_slaves_good_slaves:" .. member.good .. "\r\n" or ""
    return ({
        ["PING"] = "+PONG\r\n",
        ["INFO clients"] = bulk(("# Clients\r\nconnected_clients:%d\r\nmaxclients:1000\r\n"):format(member.clients or 0)),
        ["INFO replication"] = bulk("# Replication\r\nrole:" .. member.role .. "\r\n" .. good),
        ["CONFIG GET min-replicas-to-write"] = array("min-replicas-to-write", tostring(member.needs)),
        ["CONFIG GET proc-title-template"] = array("proc-title-template", member.title or ""),
    })[command]
end

local function answer_as_sentinel(sentinel, command)
    if command == "SENTINEL get-master-addr-by-name mymaster" then return array(sentinel.names, "6379") end
    if command ~= "SENTINEL master mymaster" then return nil end
    local step = sentinel.step and { "failover-state", sentinel.step } or {}
    return array("ip", sentinel.names, "flags", sentinel.flags or "master", "last-ping-sent", sentinel.unheard_for or "0", table.unpack(step))
end

local function answer(server, socket, command)
    local name, argument = command:match("^(%S+) ?(.*)")
    if name == "AUTH" then
        socket.is_logged_in = socket.is_logged_in or argument == "default " .. tostring(server.password)
        return socket.is_logged_in and "+OK\r\n" or "-WRONGPASS invalid username-password pair\r\n"
    end
    if name == "QUIT" then return "+OK\r\n" end
    if server.password and not socket.is_logged_in then return "-NOAUTH Authentication required.\r\n" end
    if name == "SUBSCRIBE" or name == "UNSUBSCRIBE" then
        local replies = ""
        for channel in argument:gmatch("%S+") do
            socket.channels[channel] = name == "SUBSCRIBE"
            replies = replies .. array(name:lower(), channel, "1")
        end
        return replies
    end
    return (server.role and answer_as_member or answer_as_sentinel)(server, command) or "-ERR unknown command\r\n"
end

local Server = {}
Server.__index = Server

-- A login comes as an array, and all else as lines.
function Server:take(socket, text)
    local lines = text:gsub("%*3\r\n%$4\r\nAUTH\r\n%$%d+\r\n(.-)\r\n%$%d+\r\n(.-)\r\n", "AUTH %1 %2\r\n")
    for command in lines:gmatch("(.-)\r\n") do
        if not socket.is_cut and not self.is_silent then socket.input = socket.input .. answer(self, socket, command) end
    end
end

function Server:subscribers(channel)
    local found = {}
    for _, socket in ipairs(self.sockets) do
        if socket.channels[channel] and not socket.is_closed and not socket.is_cut then table.insert(found, socket) end
    end
    return found
end

function Server:publish(channel, text)
    for _, socket in ipairs(self:subscribers(channel)) do socket.input = socket.input .. array("message", channel, text) end
end

function Server:close_connections()
    for _, socket in ipairs(self.sockets) do socket.is_closed = true end
end

-- The connections stay open and carry nothing, as when a firewall has forgotten them.
function Server:cut_in_silence()
    for _, socket in ipairs(self.sockets) do socket.is_cut = true end
end

function Server:crash()
    self.is_down = true
    self:close_connections()
end

return function(fields)
    fields.sockets = {}
    return setmetatable(fields, Server)
end
