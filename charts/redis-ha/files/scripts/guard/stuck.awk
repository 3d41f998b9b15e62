# stuck.awk in redisha's templates/scripts/guard has the comments.


{
    name = substr($0, index($0, "(") + 1)
    sub(/\) [^)]*$/, "", name)
    split(substr($0, length($1 " (" name ") ") + 1), field, " ")
    names[$1] = name
    state[$1] = field[1]
    parent[$1] = field[2]

    faults[$1] = field[9]

    if (field[1] != "Z") processes[++count] = $1
}

END {
    if (question == "verdict") print verdict()
    for (i = 1; question == "others" && i <= count; i++) {
        if (processes[i] != loop && is_below_loop(processes[i], watcher)) print processes[i]
    }
}

function verdict(    i, id, shells) {
    for (i = 1; i <= count; i++) {
        id = processes[i]
        if (!is_below_loop(id, beside)) continue
        if (state[id] == "D") return "waits for a disk"
        if (names[id] != names[loop]) return "waits for the program " names[id]
        shells = shells " " id "/" faults[id]
    }
    return "runs no program:" shells
}


function is_below_loop(id, excluded,    steps) {
    for (steps = 0; steps < count && id in parent && !index(" " excluded " ", " " id " "); steps++) {
        if (id == loop) return 1
        id = parent[id]
    }
    return 0
}
