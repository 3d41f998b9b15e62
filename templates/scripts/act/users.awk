# Turns the reply to ACL LIST into the ACL commands that put the gate right. WANTED has a line 'NAME RULES' for each of its users.
BEGIN {
    gated = split(ENVIRON["WANTED"], lines, "\n")
    for (n = gated; n; n--) { $0 = lines[n]; wanted[$1] = $0 }
}

$2 in wanted { if (has_rules(wanted[$2] "")) delete wanted[$2]; next }
$2 ~ /^((open|default|redisha)@|standby:)[0-9a-f]+[.]/ { print "deluser", $2; next }

# A Sentinel of another release gives its orders with this command (door.sh).
gated && $2 == "default" && (door == "closed") != (index($0 " ", " -slaveof ") > 0) {
    print "setuser default", (door == "closed" ? "-" : "+") "slaveof"
}

# Only users of the gate may tell a master their port. Any other replica is served, but has the port 0, so no Sentinel reaches it.
# Members need the other users while a password is switched on or off.
gated && can_hide && access != "open" && $2 != "redisha-guard" && may_tell_port() {
    print "setuser", $2, "-replconf +replconf|ack +replconf|capa +replconf|ip-address +replconf|rdb-only +replconf|rdb-filter-only",
        "+replconf|rdb-no-compress +replconf|compression +replconf|version +replconf|set-rdb-client-id"
}

END { for (name in wanted) print "setuser", wanted[name] }

function has_rules(rules,    words, i) {
    # An expired password is added and removed.
    gsub(/ #[0-9a-f]+ ![0-9a-f]+| reset/, "", rules)
    for (i = split(rules, words, " "); i > 1; i--) if (!index($0 " ", " " words[i] " ")) return 0
    return 1
}

# The last rule that covers REPLCONF counts.
function may_tell_port(    i, may) {
    for (i = 3; i <= NF && $i !~ /^[(]/; i++) if ($i ~ /^[-+](@all|@admin|@slow|@dangerous|replconf)$/) may = $i ~ /^[+]/
    return may
}
