-- The cases of haproxy_decide.lua. Run them from the root of the repository: lua5.3 src/test/resources/proxy/decisions.lua
--
-- Each case begins with a healthy release: R0 is the master, the members have the addresses a0, a1 and a2, and the Sentinels are
-- S0, S1 and S2. A step has a time, what has changed since the last step, and the verdict: who takes clients or "wait", the
-- members that are closed, cut or avoided, and the pace. 'votes' has a 1 for each Sentinel that names the member.

local NEW_MASTER = "R0.role=down R0.votes=000 R1.role=up R1.votes=111 "

local CASES = {
    { "a healthy release is calm", { 0, "", "R0" } },
    { "a majority is enough", { 0, "R0.votes=101", "R0" }, { 1, "R0.votes=100", "wait every:250" } },
    { "votes without the role are not enough", { 0, "R0.role=down", "wait every:250" } },
    { "of two masters the one with the votes wins", { 0, "R1.role=up", "R0" }, { 1, "R0.votes=001 R1.votes=110 R1.answer.takes_writes=true", "R1" } },
    { "the checks decide without any listener", { 0, NEW_MASTER .. "S0.answer= S1.answer= S2.answer= R0.answer= R1.answer=", "R1 every:250" } },
    { "clients wait from the first failed check", { 0, "R0.role=failing", "wait every:250" }, { 1, "R0.role=up", "R0" } },
    { "a slow master keeps its clients, and is watched", { 249, "R0.asked_at=0", "R0" }, { 250, "", "R0 every:250" } },
    { "a master falls silent before its first check", { 1499, "R0.role.is_pending=true R0.answered_at=0", "R0" }, { 1500, "", "wait every:250" } },
    { "a hand-over",
        { 0, "R0.hands_over_at=0 news_at=0", "wait every:20" },
        { 100, NEW_MASTER, "wait every:20" },
        { 120, "R1.answer.takes_writes=true", "R1" } },
    { "a hand-over that does not happen", { 2999, "R0.hands_over_at=0 news_at=0", "wait every:250" }, { 3000, "", "R0" } },
    { "a successor that gets too few replicas", { 0, NEW_MASTER, "wait every:250" }, { 1999, "", "wait every:250" }, { 2000, "", "R1" } },
    { "nobody waits for the replicas of the same master",
        { 0, "R0.votes=000", "wait every:250" },
        { 1, "R0.votes=111 R0.answer.takes_writes=", "R0" } },
    { "an election that fails",
        { 0, "S2.answer.replaced=a0", "wait cut:R0 every:250" },
        { 2999, "S2.answer.replaced=", "wait cut:R0 every:250" },
        { 3000, "", "R0" } },
    { "the winner of an election does not wait",
        { 0, "S2.answer.replaced=a0", "wait cut:R0 every:250" },
        { 1, NEW_MASTER .. "R1.answer.takes_writes=true", "R1 cut:R0 every:250" } },
    { "an election about a stranger", { 0, "R0.votes=110 S2.answer.replaced=a9", "R0" } },
    { "a master is down when a majority says so", { 0, "S0.answer.down=a0", "R0" }, { 1, "S1.answer.down=a0", "wait closed:R0 every:250" } },
    { "one Sentinel that is cut off from the master", { 0, "S0.answer.silent=a0", "R0" } },
    { "a master wakes up",
        { 0, "R0.role=down S0.answer.silent=a0", "wait closed:R0 every:250" },
        { 500, "R0.role=up", "wait closed:R0 every:250" },
        { 1499, "S0.answer.silent=", "wait closed:R0 every:250" },
        { 1500, "", "R0" } },
    { "a master wakes up, and one Sentinel never hears it",
        { 0, "R0.role=down S0.answer.silent=a0", "wait closed:R0 every:250" },
        { 2999, "R0.role=up", "wait closed:R0 every:250" },
        { 4000, "", "R0" } },
    { "a new proxy waits a moment for the last Sentinel",
        { 0, "started_at=0", "R0" },
        { 999, "S2.answer=", "wait closed:R0 closed:R1 closed:R2 every:250" },
        { 1000, "", "R0" } },
    { "a member keeps its old address until a Sentinel names the new one",
        { 0, "R0.resolved=b0 S0.answer.replaced=b0", "R0" },
        { 1, "S0.answer.master=b0", "wait cut:R0 every:250" } },
    { "role: the first master without votes", { 0, "trusts_role=true R0.votes=000 R1.role=up", "R0" }, { 1, "R1.votes=011", "R1" } },
    { "role: only an election closes",
        { 0, "trusts_role=true S0.answer.down=a0 S1.answer.down=a0", "R0" },
        { 1, "S1.answer.replaced=a0", "wait cut:R0 every:250" } },
    { "role: a hand-over needs votes", { 0, "trusts_role=true R0.hands_over_at=0 R1.role=up", "wait every:250" }, { 1, NEW_MASTER, "R1" } },
    { "readers avoid a replica that leaves", { 29999, "R1.leaves_at=0", "R0 avoided:R1" }, { 30000, "", "R0" } },
    { "readers take the replica that left first", { 9, "R1.leaves_at=0 R2.leaves_at=5", "R0 avoided:R2" } },
    { "readers take a replica that leaves before one that fails", { 0, "R1.leaves_at=0 R2.reader=failing", "R0 avoided:R2" } },
    { "readers keep the last replica", { 0, "R1.leaves_at=0 R2.reader=down", "R0" } },
}

local decide = dofile("templates/scripts/haproxy/haproxy_decide.lua")

local function parsed(key, text)
    if key == "role" or key == "reader" then return { status = text } end
    if key ~= "votes" then return text == "true" or tonumber(text) or text:match(".+") end
    local votes = {}
    for digit in text:gmatch(".") do table.insert(votes, { status = digit == "1" and "up" or "down" }) end
    return votes
end

local function change(state, changes)
    for path, key, text in changes:gmatch("(%S-)([%w_]+)=(%S*)") do
        local owner = state
        for name in path:gmatch("[^.]+") do owner = owner[name] end
        owner[key] = parsed(key, text)
    end
end

local function healthy()
    local state = { members = {}, sentinels = {}, verdict = { members = {} }, vote_interval = 250, check_interval = 1000 }
    for index = 0, 2 do
        local member, sentinel = { name = "R" .. index, resolved = "a" .. index, answer = {} }, { answer = { master = "a0" } }
        state.members[index + 1], state.sentinels[index + 1], state["R" .. index], state["S" .. index] = member, sentinel, member, sentinel
        change(member, index == 0 and "role=up reader=down votes=111 answer.takes_writes=true" or "role=down reader=up votes=000")
    end
    state.verdict = decide(state, -60000)
    return state
end

local function described(verdict)
    local words = { verdict.master and verdict.master.name or verdict.reason and "wait" }
    for position, its in ipairs(verdict.members) do
        if its.closed then table.insert(words, (its.is_cut and "cut:R" or "closed:R") .. position - 1) end
        if its.is_avoided then table.insert(words, "avoided:R" .. position - 1) end
    end
    if verdict.pace then table.insert(words, "every:" .. verdict.pace) end
    return table.concat(words, " ")
end

local failures = 0
for _, case in ipairs(CASES) do
    local state = healthy()
    for step = 2, #case do
        local time, changes, expected = table.unpack(case[step])
        change(state, changes)
        state.verdict = decide(state, time)
        if described(state.verdict) ~= expected then
            failures = failures + 1
            print(("%s, at %d: expected '%s' but got '%s'"):format(case[1], time, expected, described(state.verdict)))
        end
    end
end
print(("%d cases, %d failures"):format(#CASES, failures))
os.exit(failures == 0)
