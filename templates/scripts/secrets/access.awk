# Decides what a server demands of its user 'default'. A login goes only when the user says so.
# Each line of input is a question, as words key=value, and gets one line as its answer.
#
# An access is, from low to high: open (nothing), password, or off (only other users get in).
#   pod       the access for which this pod was made
#   had       the highest one that this member has enforced, or 'unknown'
#   now       the one that its server has
#   values    the one that the values ask for, or 'unknown'
#   written   true if the user has written that out, false if it is a default
#   open, password   what the other members say to a client with that access:
#             granted, refused by one, needed by one for its own logins, mixed (needed and refused), or unknown
#   overlap   runs or over
BEGIN {
    split("open password off", NAME, " ")
    for (level in NAME) LEVEL[NAME[level]] = level + 0
    LEVEL["unknown"] = 0
}

function fail(problem) {
    print "access.awk: " problem ": " $0 | "cat >&2"
    exit 2
}

function fact(key, choices) {
    if (!(key in given) || given[key] !~ "^(" choices ")$") fail(key " must be one of " choices)
    return given[key]
}

function access(key) { return LEVEL[fact(key, "open|password|off|unknown")] }

function others(level) { return fact(NAME[level] "", "granted|refused|needed|mixed|unknown") }

function lower(one, other) { return one < other ? one : other }

function is_written() { return fact("written", "true|false") == "true" && access("values") }

# In the end, the pod demands the access for which it was made. If the user has written a lower one, that counts at once: the pods
# that replace the others will have no login for this pod.
function goal() { return is_written() ? lower(access("pod"), access("values")) : access("pod") }

# Meanwhile, it demands at least what this member has enforced before, unless the goal is lower.
function least() { return access("had") ? lower(access("had"), goal()) : LEVEL["open"] }

# May a pod start, and with which access? It needs both the Secrets and the configuration for it, so it gets the lower of what the
# pod and the values have. If that is less than before, it starts only if the user has written that access out.
function start(    possible, before) {
    possible = lower(access("pod"), access("values"))
    before = access("had") ? access("had") : access("pod")
    if (possible >= before) return NAME[possible]
    if (is_written() && possible == access("values")) return NAME[possible]
    return "refuse"
}

# A new pod demands no more than the others do. If its server runs already, it lowers that only for a member that needs it.
function join(runs,    level) {
    for (level = least(); level < goal(); level++) {
        if (others(level) == "needed") return NAME[level]
        if (others(level) == "granted" && !runs) return NAME[level]
    }
    return NAME[goal()]
}

# The next access of a running server. It rises by one level when the overlap is over or another member has risen, but not while a
# member needs the present level for its logins. With 'extend', the overlap begins again.
function follow(    now) {
    now = access("now")
    if (now >= goal()) return NAME[goal()]
    if (now < least()) return NAME[least()]
    if (others(now) == "needed" || others(now) == "mixed") return NAME[now] " extend"
    # The first member whose overlap ends takes the others along.
    if (others(now) == "refused") return NAME[now + 1]
    if (fact("overlap", "runs|over") == "over") return NAME[now + 1]
    return NAME[now]
}

{
    split("", given)
    for (i = 1; i <= NF; i++) given[substr($i, 1, index($i, "=") - 1)] = substr($i, index($i, "=") + 1)
    question = fact("question", "start|goal|join|rejoin|follow")
    if (question == "start") print start()
    else if (question == "goal") print NAME[goal()]
    else if (question == "follow") print follow()
    else print join(question == "rejoin")
}
