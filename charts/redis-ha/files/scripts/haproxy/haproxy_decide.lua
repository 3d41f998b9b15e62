-- haproxy_decide.lua in redisha's templates/scripts/haproxy has the comments.











local CAUTION = 1000

local WAKING = 3000

local REPLACED = 3000
local HAND_OVER = 3000
local LEAVING = 30000

local AWAIT_REPLICAS = 2000

local SLOW = 250

local HURRY, QUICK = 2000, 20

local function within(time, span, since)
    return since ~= nil and time < since + span
end

local function count(list, matches)
    local found = 0
    for position, each in ipairs(list) do
        if matches(each, position) then found = found + 1 end
    end
    return found
end

local function says(sentinel, what, address)
    return sentinel.answer ~= nil and address ~= nil and sentinel.answer[what] == address
end

local function anyone_says(state, what, address)
    return count(state.sentinels, function(sentinel) return says(sentinel, what, address) end) > 0
end


local function address_of(state, member, old)
    if not old or old == member.resolved then return member.resolved end
    local keeps_old = anyone_says(state, "master", old) and not anyone_says(state, "master", member.resolved)
    return keeps_old and old or member.resolved or old
end


local function judge_election(state, member, before, time)
    local address = address_of(state, member, before.address)
    local is_silent = anyone_says(state, "silent", address)
    local its = { address = address }
    its.replaced_at = anyone_says(state, "replaced", address) and time or before.replaced_at
    its.asleep_at = is_silent and member.role.status == "down" and time or before.asleep_at
    its.unheard_at = is_silent and within(time, WAKING, its.asleep_at) and time or before.unheard_at
    its.is_cut = within(time, REPLACED, its.replaced_at)

    local majority = #state.sentinels // 2 + 1
    local trusting = count(member.votes, function(vote, position)
        return vote.status == "up" and not says(state.sentinels[position], "down", address)
    end)
    its.has_votes = count(member.votes, function(vote) return vote.status == "up" end) >= majority
    if its.is_cut then
        its.closed = "is being replaced by the Sentinels"
    elseif within(time, CAUTION, its.unheard_at) then
        its.closed = "has been silent, so an election may begin"
    elseif its.has_votes and trusting < majority and not state.trusts_role then
        its.closed = "is down for the Sentinels"
    elseif within(time, CAUTION, state.started_at) and count(state.sentinels, function(each) return not each.answer end) > 0 then
        its.closed = "is not yet confirmed by all Sentinels"
    end
    return its
end

local function doubt_about(state, member, elected_at, time)
    local answer, last = member.answer, state.verdict.last_master
    if within(time, HAND_OVER, member.hands_over_at) then return "hands over" end
    if member.role.status == "failing" then return "has failed a check" end
    if member.role.is_pending and not within(time, state.check_interval + 2 * SLOW, member.answered_at) then return "has stopped answering" end
    local is_successor = last and last ~= member and not state.trusts_role and within(time, AWAIT_REPLICAS, elected_at)
    if within(time, AWAIT_REPLICAS, state.verdict.stood_by_at) then is_successor = member.role.status ~= "down" end
    if is_successor and answer and not answer.takes_writes then return "has too few replicas to take writes" end
end


local function choose_master(state, judged)
    local reason, claimant, has_doubt = "no member has a majority of the votes", nil, false
    for position, member in ipairs(state.members) do
        local its = judged[position]
        local objection = its.closed or its.doubt or member.role.status == "down" and "does not answer as a master"
        if its.has_votes and not objection then return member end
        if its.has_votes then reason = member.name .. " " .. objection end
        if not objection then claimant = claimant or member end
        has_doubt = has_doubt or its.doubt
    end
    if state.trusts_role and claimant and not has_doubt then return claimant end
    return nil, reason
end


local function steer_readers(state, judged, time)
    local objections, least = {}, math.huge
    for position, member in ipairs(state.members) do
        local status = member.reader and member.reader.status or "down"
        local leaving = within(time, LEAVING, member.leaves_at) and member.leaves_at + LEAVING - time or 0
        objections[position] = status == "failing" and 2 * LEAVING or leaving
        if status ~= "down" then least = math.min(least, objections[position]) end
    end
    for position, objection in ipairs(objections) do judged[position].is_avoided = objection > least end
end


local function is_standby(state)
    return count(state.members, function(member) return member.role.status ~= "down" end) == 0
        and count(state.members, function(member) return member.answer and member.answer.is_standby end) > 0
end

local function pace_of(state, verdict, time)

    if verdict.stands_by then return nil end
    local master = verdict.master
    local answers = master and master.answer and within(time, SLOW, master.asked_at or time)
    if not answers and within(time, HURRY, state.news_at) then return math.min(QUICK, state.vote_interval) end
    if not answers or count(verdict.members, function(its) return its.closed end) > 0 then return state.vote_interval end
end

return function(state, time)
    local verdict = { members = {} }
    for position, member in ipairs(state.members) do
        local before = state.verdict.members[position] or {}
        local its = judge_election(state, member, before, time)
        its.elected_at = its.has_votes and (before.elected_at or time) or nil
        its.doubt = doubt_about(state, member, its.elected_at, time)
        verdict.members[position] = its
    end
    verdict.master, verdict.reason = choose_master(state, verdict.members)
    verdict.last_master = verdict.master or state.verdict.last_master
    verdict.stands_by = is_standby(state)
    verdict.stood_by_at = verdict.stands_by and time or state.verdict.stood_by_at
    verdict.pace = pace_of(state, verdict, time)
    steer_readers(state, verdict.members, time)
    return verdict
end
