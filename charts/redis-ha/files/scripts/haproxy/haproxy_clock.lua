-- The time, and how tasks wait.
local state = require("haproxy_state")

-- One task cannot wake another, so each looks up this often. A hand-over takes longer than this from its announcement.
local NAP = 125

local clock = {}

-- Unlike HAProxy's 'date', this clock never steps back.
function clock.now()
    local time = core.now()
    return time.sec * 1000 + time.usec // 1000
end

function clock.tell_news()
    state.news, state.news_at = state.news + 1, clock.now()
end

-- Waits for an interval, or less if the verdict has a quicker pace, there is more than the known news, or is_due(time) says so.
-- All tasks wake at the same moments, which saves processor time.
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
