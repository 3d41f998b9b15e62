# identity.awk in redisha's templates/scripts/observe has the comments.



function other_identity(announced,    theirs, ours) {
    if (name == "" || announced == "" || announced == address || announced ~ /[= ]/ || address == "-") return ""

    if (is_number(announced) != is_number(address)) return ""
    if (is_number(announced)) return member_at(announced) == name ? "" : " is=" announced
    split(announced, theirs, ".")
    split(address, ours, ".")
    return theirs[1] == ours[1] && (theirs[2] == ours[2] || theirs[2] == "" || ours[2] == "") ? "" : " is=" announced
}

function is_number(host) { return host ~ /^[0-9.]+$|:/ }


function member_at(host,    file, entry, words, status, found) {
    file = "/data/conf/addresses"
    do {
        status = (getline entry <file)
        if (status > 0 && split(entry, words, " ") == 2 && words[2] == host && found == "") found = words[1]
    } while (status > 0)
    close(file)
    return status < 0 ? "?" : found ""
}
