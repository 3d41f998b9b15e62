-- haproxy_wire.lua in redisha's templates/scripts/haproxy has the comments.


local IDLE = 60
local LOST = "the connection is lost"

local wire = {}


function wire.need(value)
    return value or error(LOST, 0)
end


function wire.talk(name, conversation)
    local socket = core.tcp()
    socket:settimeout(IDLE)
    local is_done, problem = pcall(function()
        wire.need(socket:connect("unix@/run/haproxy/" .. name .. ".sock"))
        conversation(socket)
    end)
    socket:close()
    if not is_done and problem ~= LOST then error(problem, 0) end
    return is_done
end


function wire.read(socket)
    local kind, rest = wire.need(socket:receive("*l")):match("^(.?)(.*)")
    if kind == "+" or kind == ":" then return rest end
    if kind == "-" then return false, rest end
    local size = wire.need(tonumber(rest, 10))
    if size < 0 then return false end
    if kind == "$" then
        local text = wire.need(socket:receive(size + 2))
        return wire.need(#text == size + 2 and text:sub(1, size))
    end
    local list = {}
    for position = 1, size do list[position] = wire.read(socket) end
    return list
end


function wire.read_fields(socket)
    local list, fields = wire.read(socket) or {}, {}
    for position = 1, #list, 2 do fields[list[position]] = list[position + 1] end
    return fields
end


function wire.log_in(socket, kind)
    local logins = LOGINS and LOGINS[kind]
    if not logins then return end
    socket:send(table.concat(logins))
    for _ = 1, #logins do wire.read(socket) end
end

return wire
