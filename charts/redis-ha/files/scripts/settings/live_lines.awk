# live_lines.awk in redisha's templates/scripts/settings has the comments.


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
