# Turns the replies of one Sentinel into lines of a survey. The last reply is the address and port of the master.
# There may be thousands of clients, and musl is slow at patterns, so their lines skip the patterns below.
index($0, "id=") == 1 {
    # Any client may give itself a name.
    if (limited && !index($0, " user=member@")) next
    client = substr($0, index($0, " name=") + length(" name="))
    client = substr(client, 1, index(client, " ") - 1)
    if (client == "claim") claim = 1
    if (client == "joins") offer = "joins=yes"
    # Guards of earlier versions read this name up to the first slash, and send no more than that.
    if (index(client, "copy:") == 1) { offer = "rank=" substr(client, length("copy:") + 1); gsub(/\//, " ", offer) }
    next
}
{ value[last] = $1; master = last; last = $1 }
/^(member|protected)@/ { user = " user=" $1 }
user && $0 == "redisha-admin" { limited = " limited=yes" }
$0 ~ refusal { refused = 1 }
index($0, "max number of clients") { full = " full=yes" }

END {
    member = "member=" address
    # The Sentinels of every member announce an address, also those of other versions.
    if (name != "" && address != "-" && "announce-ip" in value && value["announce-ip"] == "") other = " is=another"
    # A limited Sentinel tells its address only after a login.
    else if (name != "" && limited && !("announce-ip" in value) && !index(user, "@" release)) other = " is=another"
    else other = other_identity(value["announce-ip"] "")
    # With headless Services, a member of another release announces the very address that it has taken over.
    if (other == "" && name != "" && user && !index(user, "@" release)) other = " is=another"
    # Somebody may have given a Sentinel of this release an outside address to announce.
    if (index(user, "@" release) && member_at(value["announce-ip"] "") ~ /^[?]?$/) other = ""
    if (other != "") { print "unheard", member other; exit }
    if (!("config-epoch" in value) || last !~ /^[0-9]+$/ || master !~ /[.:]/) {
        if (refused) print "locked", member full
        else if (!NR) print "unheard", member
        exit
    }
    known = value["num-other-sentinels"]
    if (value["num-slaves"] + 0 > known + 0) known = value["num-slaves"]
    print "vote", member, "index=" ordinal, "names=" master, "epoch=" value["config-epoch"],
        "master=" (value["flags"] ~ /s_down/ ? "down" : "up"), "known=" known user limited (member_at(master "") == "" ? " outside=yes" : "")
    if (value["flags"] ~ /failover_in_progress/) {
        print "failover", member, "replaces=" value["ip"], "elected=" (value["failover-state"] == "wait_start" ? "no" : "yes")
    }
    if (offer) print "offer", member, offer
    if (claim) print "claim", member
}
