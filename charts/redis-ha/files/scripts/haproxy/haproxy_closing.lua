-- 'filter lua.closing' makes HAProxy 3.0 and 3.1 close a client if shutdown-sessions hits it before its server has answered the
-- connect. Such a session is left without any time-out, unless a filter reads its request. This one does so until it is connected.

local Closing = { id = "closing", flags = 0 }
Closing.__index = Closing

function Closing:new()
    return setmetatable({}, self)
end

function Closing:start_analyze(txn, channel)
    if channel:is_resp() then
        filter.unregister_data_filter(self, txn.req)
    else
        filter.register_data_filter(self, channel)
    end
end

core.register_filter("closing", Closing, function(class)
    return class
end)
