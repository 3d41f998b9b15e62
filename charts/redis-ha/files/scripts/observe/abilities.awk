# abilities.awk in redisha's templates/scripts/observe has the comments.





BEGIN { FS = "[:,=\r]"; side = "replica" }
$0 == "-" { side = "master"; row = described = 0; next }

$1 == "# Modules" { described = 1 }
described && NF < 2 && !index($0, " ") { if ($0 + 0) found[side, last] = named[last] = 1; last = $0; next }
/^(BUSY|LOADING|NOAUTH)/ { incomplete = 1 }
{ row++ }
row == 1 { note("commands", $0 + 0) }
last == "databases" { note("databases", $0 + 0) }
/^[A-Za-z_][^ \r]*$/ && $0 != "databases" { note("command " $0, 1) }


$1 == "module" { note("module " $3, int($5 / 100) + 1) }
$1 ~ /^(redis|valkey)_version$/ { split($2, part, "."); note("version " $1, 1000 * part[1] + part[2]) }
$1 == "uptime_in_seconds" { uptime[side] = $2 + 0; answers++ }
{ last = $0 }

END {
    if (answers < 2 || incomplete) exit

    for (name in master) {

        if (name ~ /^command/ && !replica["commands"]) continue
        if (replica[name] + 0 < master[name] && name > lacking) lacking = name
    }
    if (lacking == "") for (name in named) if (is_renamed(name) && "name " name > lacking) lacking = "name " name
    if (lacking == "") print "able"
    else print (uptime["replica"] < uptime["master"] ? "holds" : "lacks"), in_words(lacking)
}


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
