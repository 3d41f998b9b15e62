# Prints the first configuration file with the live settings of the second. The variable LIST of the environment has the entries
# SERVER|NAME|VALUE of live_list.sh, and 'group' is the name that this pod has for the master.

BEGIN {
    count = split(ENVIRON["LIST"], entries, ",")
    for (i = 1; i <= count; i++) {
        split(entries[i], field, "|")
        live[(field[1] == "sentinel" ? "sentinel " : "") field[2]] = 1
    }
}

{ is_live = ($1 in live) || (($1 " " $2) in live) }

FILENAME == ARGV[1] && !is_live

FILENAME != ARGV[1] && is_live {
    if ($1 == "sentinel") $3 = group
    print
}
