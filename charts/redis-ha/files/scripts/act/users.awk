# users.awk in redisha's templates/scripts/act has the comments.
BEGIN {
    gated = split(ENVIRON["WANTED"], lines, "\n")
    for (n = gated; n; n--) { $0 = lines[n]; wanted[$1] = $0 }
}

$2 in wanted { if (has_rules(wanted[$2] "")) delete wanted[$2]; next }
$2 ~ /^((open|default|redisha)@|standby:)[0-9a-f]+[.]/ { print "deluser", $2; next }


gated && $2 == "default" && (door == "closed") != (index($0 " ", " -slaveof ") > 0) {
    print "setuser default", (door == "closed" ? "-" : "+") "slaveof"
}



gated && can_hide && access != "open" && $2 != "redisha-guard" && may_tell_port() {
    print "setuser", $2, "-replconf +replconf|ack +replconf|capa +replconf|ip-address +replconf|rdb-only +replconf|rdb-filter-only",
        "+replconf|rdb-no-compress +replconf|compression +replconf|version +replconf|set-rdb-client-id"
}

END { for (name in wanted) print "setuser", wanted[name] }

function has_rules(rules,    words, i) {

    gsub(/ #[0-9a-f]+ ![0-9a-f]+| reset/, "", rules)
    for (i = split(rules, words, " "); i > 1; i--) if (!index($0 " ", " " words[i] " ")) return 0
    return 1
}


function may_tell_port(    i, may) {
    for (i = 3; i <= NF && $i !~ /^[(]/; i++) if ($i ~ /^[-+](@all|@admin|@slow|@dangerous|replconf)$/) may = $i ~ /^[+]/
    return may
}
