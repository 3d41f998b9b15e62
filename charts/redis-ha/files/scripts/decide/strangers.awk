# strangers.awk in redisha's templates/scripts/decide has the comments.





function when_misled(    member, chosen) {
    if (!(me in misled)) return ""

    if (voters + misled_voters < majority) return "wait majority"
    if (named != "") return "announce " named " " higher(misled[me] + 0, newest)
    if (unknown != "") return "wait " unknown
    for (member in state) {
        if (vote[member] == "" && !(member in misled) && !runs(member)) continue
        if (chosen == "" || is_fitter(member, chosen)) chosen = member
    }
    return "announce " chosen " " higher(misled[me] + 0, newest)
}



function when_impersonated(    member, chosen) {
    if (!(named in foreign) || vote[me] != named) return ""
    for (member in state) {

        if (linked[member] && follows[member] == named) return ""
        if (is_fit(member) && (chosen == "" || is_fitter(member, chosen))) chosen = member
    }
    if (chosen == "" || unknown != "") return ""

    return chosen == me && last == "wait failover" ? "take-over" : "wait failover"
}

function is_fit(member) { return state[member] == "master" || (state[member] == "replica" && priority[member]) }



function is_fitter(one, other) {
    if ((state[one] == "master") != (state[other] == "master")) return state[one] == "master"
    if (is_fit(one) != is_fit(other)) return is_fit(one)
    return offset[one] + 0 != offset[other] + 0 ? offset[one] + 0 > offset[other] + 0 : one < other
}
