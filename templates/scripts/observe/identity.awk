# Who answers? An announce Service can lead to a pod that has been given the address of a lost member. Each server tells the
# address that it announces. The variables name and address are those of the member that was asked; name is empty for the own one.

# What a line of a survey says about a server that is another one; nothing if it is this member, or may be.
function other_identity(announced,    theirs, ours) {
    if (name == "" || announced == "" || announced == address || announced ~ /[= ]/ || address == "-") return ""
    # While sentinel.announceHostnames changes, some members go by name and some by number.
    if (is_number(announced) != is_number(address)) return ""
    if (is_number(announced)) return member_at(announced) == name ? "" : " is=" announced
    split(announced, theirs, ".")
    split(address, ours, ".")
    return theirs[1] == ours[1] && (theirs[2] == ours[2] || theirs[2] == "" || ours[2] == "") ? "" : " is=" announced
}

function is_number(host) { return host ~ /^[0-9.]+$|:/ }

# The name of the member with this address, or nothing, as in members.sh. It is "?" in a pod that stores no addresses.
function member_at(host,    file, entry, words, status, found) {
    file = "/data/conf/addresses"
    do {
        status = (getline entry <file)
        if (status > 0 && split(entry, words, " ") == 2 && words[2] == host && found == "") found = words[1]
    } while (status > 0)
    close(file)
    return status < 0 ? "?" : found ""
}
