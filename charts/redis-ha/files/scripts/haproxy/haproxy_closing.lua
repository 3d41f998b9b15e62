-- haproxy_closing.lua in redisha's templates/scripts/haproxy has the comments.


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
