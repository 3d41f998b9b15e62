# Can a replica run all that its master can? It reads the replies of the replica and of the master (compare_with in abilities.sh), each
# with a dash at its end. Redis lifts its other limits, such as those of memory and logins, for the commands of a master. It prints:
#   able          it can
#   lacks WORDS   it cannot, and why
#   holds WORDS   the same, and it has started after the master, as a new pod does in a rollout
# It prints nothing if one of the two has not answered.
BEGIN { FS = "[:,=\r]"; side = "replica" }
$0 == "-" { side = "master"; row = described = 0; next }
# The reply to COMMAND INFO follows that about the modules, and is long. A command that was found has its name there before its arity.
$1 == "# Modules" { described = 1 }
described && NF < 2 && !index($0, " ") { if ($0 + 0) found[side, last] = named[last] = 1; last = $0; next }
/^(BUSY|LOADING|NOAUTH)/ { incomplete = 1 }
{ row++ }
row == 1 { note("commands", $0 + 0) }
last == "databases" { note("databases", $0 + 0) }
/^[A-Za-z_][^ \r]*$/ && $0 != "databases" { note("command " $0, 1) }
# A patch release adds nothing. Modules give their version as a number such as 80201, whose last two digits are the patch.
# The version 8.2 of a server becomes 8002, so that it compares as a number.
$1 == "module" { note("module " $3, int($5 / 100) + 1) }
$1 ~ /^(redis|valkey)_version$/ { split($2, part, "."); note("version " $1, 1000 * part[1] + part[2]) }
$1 == "uptime_in_seconds" { uptime[side] = $2 + 0; answers++ }
{ last = $0 }

END {
    if (answers < 2 || incomplete) exit
    # The last in the alphabet is named, which is the most general.
    for (name in master) {
        # COMMAND itself may be disabled.
        if (name ~ /^command/ && !replica["commands"]) continue
        if (replica[name] + 0 < master[name] && name > lacking) lacking = name
    }
    if (lacking == "") for (name in named) if (is_renamed(name) && "name " name > lacking) lacking = "name " name
    if (lacking == "") print "able"
    else print (uptime["replica"] < uptime["master"] ? "holds" : "lacks"), in_words(lacking)
}

# Both have the command, but only one has found it by the name that was asked. Redis 6 only counts its commands.
function is_renamed(name) {
    if (!replica["commands"] || found["replica", name] + found["master", name] == 2) return 0
    return ("command " name) in master || (!("command ping" in replica) && replica["commands"] == master["commands"])
}

function note(name, amount) {
    if (side == "replica") replica[name] = amount
    else master[name] = amount
}

function in_words(name) {
    if (name ~ /^name /) return "it has another name for the command " substr(name, length("name ") + 1)
    if (name ~ /^version /) return "it has an older or another kind of server"
    if (name ~ /^module /) return "it lacks the " name " in the version of the master"
    return name ~ /^command / ? "it lacks the " name : "it has only " (replica[name] + 0) " of " master[name] " " name
}
