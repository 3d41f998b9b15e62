# The configuration of Redis and Sentinel with the passwords in it.
# shellcheck shell=sh

# with_passwords FILE: its text with the passwords in place of the marks, quoted as redis.conf wants it. A mark that stands in
# quotes is replaced with them. A pod that was made before auth was switched on has no password, and stays without one.
with_passwords() {
    read_login sentinel
    of_sentinel=${login_password?}
    read_login redis
    AUTH=$login_password SENTINELAUTH=$of_sentinel awk '
        function quoted(text) {
            gsub(/[\\"]/, "\\\\&", text)
            return "\"" text "\""
        }
        function fill(line, mark, password,    before) {
            while (password != "" && match(line, "\"?" mark "\"?")) {
                before = before substr(line, 1, RSTART - 1) quoted(password)
                line = substr(line, RSTART + RLENGTH)
            }
            return before line
        }
        /replace-default-auth/ && ENVIRON["AUTH"] == "" || /replace-default-sentinel-auth/ && ENVIRON["SENTINELAUTH"] == "" {
            if ($1 == "requirepass") print "protected-mode no"
            next
        }
        { $0 = fill($0, "replace-default-sentinel-auth", ENVIRON["SENTINELAUTH"])
          print fill($0, "replace-default-auth", ENVIRON["AUTH"]) }
    ' "$1"
}

# server_config redis|sentinel: the part of its configuration that comes from the values.
server_config() {
    with_passwords "/readonly-config/$1.conf"
}

# follows_secrets: whether this pod has a password or TLS, and the volumes and scripts to follow them.
follows_secrets() {
    [ -d "$STATE" ] && [ -e /readonly-config/secret_settings.sh ]
}
