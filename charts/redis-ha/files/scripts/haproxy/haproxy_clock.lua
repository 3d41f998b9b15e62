-- haproxy_clock.lua in redisha's templates/scripts/haproxy has the comments.
local state = require("haproxy_state")


local NAP = 125

local clock = {}


function clock.now()
    local time = core.now()
    return time.sec * 1000 + time.usec // 1000
end

function clock.tell_news()
    state.news, state.news_at = state.news + 1, clock.now()
end



function clock.rest(interval, known_news, is_due)
    local began = clock.now()
    local time = began
    repeat
        local span = math.min(interval, state.verdict.pace or interval)
        local nap, ends = math.min(span, NAP), began - began % span + span
        core.msleep(math.max(math.min(nap - time % nap, ends - time), 1))
        time = clock.now()
    until time >= ends or state.news ~= known_news or is_due and is_due(time)
end

return clock
