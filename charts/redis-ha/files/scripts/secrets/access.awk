# access.awk in redisha's templates/scripts/secrets has the comments.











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



function goal() { return is_written() ? lower(access("pod"), access("values")) : access("pod") }


function least() { return access("had") ? lower(access("had"), goal()) : LEVEL["open"] }



function start(    possible, before) {
    possible = lower(access("pod"), access("values"))
    before = access("had") ? access("had") : access("pod")
    if (possible >= before) return NAME[possible]
    if (is_written() && possible == access("values")) return NAME[possible]
    return "refuse"
}


function join(runs,    level) {
    for (level = least(); level < goal(); level++) {
        if (others(level) == "needed") return NAME[level]
        if (others(level) == "granted" && !runs) return NAME[level]
    }
    return NAME[goal()]
}



function follow(    now) {
    now = access("now")
    if (now >= goal()) return NAME[goal()]
    if (now < least()) return NAME[least()]
    if (others(now) == "needed" || others(now) == "mixed") return NAME[now] " extend"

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
