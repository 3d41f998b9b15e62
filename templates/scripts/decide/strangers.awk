# What a member does when a server of another release is in the place of its master.

# The numbers are invariants of docs/internals/guard.md: [1] one writer, [2] no member's data is erased unseen, [5] the release heals.

# [5] If the Sentinel of this member names such a server, whom is it to name instead? It takes the master of the majority, or else
# the fittest member that answers. The answer is empty if this Sentinel is not misled.
function when_misled(    member, chosen) {
    if (!(me in misled)) return ""
    # [1] A minority may be cut off from the master, and a Redis that does not tell may be it.
    if (voters + misled_voters < majority) return "wait majority"
    if (named != "") return "announce " named " " higher(misled[me] + 0, newest)
    if (unknown != "") return "wait " unknown
    for (member in state) {
        if (vote[member] == "" && !(member in misled) && !runs(member)) continue
        if (chosen == "" || is_fitter(member, chosen)) chosen = member
    }
    return "announce " chosen " " higher(misled[me] + 0, newest)
}

# [5] Such a server answers at the address of the master, so the Sentinels miss nobody. The fittest member then takes over by itself.
# The answer is empty if there is no such server, or if no member can take over.
function when_impersonated(    member, chosen) {
    if (!(named in foreign) || vote[me] != named) return ""
    for (member in state) {
        # [1] The master still serves an old connection.
        if (linked[member] && follows[member] == named) return ""
        if (is_fit(member) && (chosen == "" || is_fitter(member, chosen))) chosen = member
    }
    if (chosen == "" || unknown != "") return ""
    # A failover of Sentinel could choose a replica of the other release.
    return chosen == me && last == "wait failover" ? "take-over" : "wait failover"
}

function is_fit(member) { return state[member] == "master" || (state[member] == "replica" && priority[member]) }

# [2] A master is fitter than a replica that may be promoted, and that is fitter than the rest. Then the higher offset decides, and at
# last the lower address, so that all guards come to the same member.
function is_fitter(one, other) {
    if ((state[one] == "master") != (state[other] == "master")) return state[one] == "master"
    if (is_fit(one) != is_fit(other)) return is_fit(one)
    return offset[one] + 0 != offset[other] + 0 ? offset[one] + 0 > offset[other] + 0 : one < other
}
