# Loads renewed certificates. Servers and scripts use a copy of the Secret in STATE/tls, which only files that work can replace.
# shellcheck shell=sh disable=SC3043

# copy_certificates FROM TO
copy_certificates() {
    rm -rf "$2" && mkdir "$2" && cp -L "$1"/* "$2"
}

# same_files ONE OTHER [FILE]: compares two folders, or one file in both.
same_files() {
    # shellcheck disable=SC2086
    [ "$(cd "$1" 2>/dev/null && sha256sum ./${3:-*})" = "$(cd "$2" && sha256sum ./${3:-*})" ]
}

# certificates_work FOLDER: the images have no openssl, so an empty Redis serves the files for a moment. Prints why they
# do not work.
certificates_work() {
    local trial trial_port problem
    trial_port=$((20000 + $(date +%s) % 5000))
    printf '%s\n' 'port 0' 'bind localhost' "tls-port $trial_port" 'save ""' "dir $1" 'loglevel warning' 'tls-auth-clients no' \
        "requirepass $(random_password)" "tls-cert-file ${TLS_CERT##*/}" "tls-key-file ${TLS_KEY##*/}" \
        ${TLS_CA:+"tls-ca-cert-file ${TLS_CA##*/}"} >"$STATE/trial.conf"
    if [ -n "$TLS_CA" ]; then set -- --cacert "$1/${TLS_CA##*/}"; else set -- --insecure; fi
    redis-server "$STATE/trial.conf" >"$STATE/trial.log" 2>&1 &
    trial=$!
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        sleep 0.3
        problem=$(exec_cli '' '' false --tls "$@" -h localhost -p "$trial_port" ping 2>&1)
        case $problem in NOAUTH* | *verify*) break ;; esac
    done
    kill -KILL "$trial" 2>/dev/null
    wait "$trial" 2>/dev/null
    case $problem in NOAUTH*) return 0 ;; esac
    grep -m 1 -o 'Failed to .*' "$STATE/trial.log" || echo "${problem##*: }"
    return 1
}

# take_certificates: notes a changed Secret in STATE/tls-new, and what was in use then in STATE/tls-old.
take_certificates() {
    local problem
    if same_files "$STATE/tls-new" /tls-certs; then return 0; fi
    copy_certificates /tls-certs "$STATE/tls-next" || return 1
    if ! problem=$(certificates_work "$STATE/tls-next"); then
        echo "The certificate in the Secret $TLS_SECRET is not loaded, and the one before stays in use: $problem." \
            "It must be valid now, match its key, and be signed by the CA in that Secret." >&2
        return 1
    fi
    copy_certificates "$STATE/tls" "$STATE/tls-old"
    copy_certificates "$STATE/tls-next" "$STATE/tls-new"
    date +%s >"$STATE/tls-since"
}

# next_certificates: writes to STATE/tls-next what is to be in use now, and fails if another step follows. When CA and certificate
# change together, all pods first trust both CAs, then show the new certificate, and then drop the old CA.
next_certificates() {
    local age other=old
    copy_certificates "$STATE/tls-new" "$STATE/tls-next"
    age=$(($(date +%s) - $(cat "$STATE/tls-since")))
    if [ -z "$TLS_CA" ] || [ "$age" -ge $((2 * SKEW)) ] || same_files "$STATE/tls-old" "$STATE/tls-new" "${TLS_CA##*/}" ||
        same_files "$STATE/tls-old" "$STATE/tls-new" "${TLS_CERT##*/}"; then return 0; fi
    if [ "$age" -lt "$SKEW" ] && certificates_work "$STATE/tls-old" >/dev/null; then
        copy_certificates "$STATE/tls-old" "$STATE/tls-next"
        other=new
    fi
    { echo; cat "$STATE/tls-$other/${TLS_CA##*/}"; } >>"$STATE/tls-next/${TLS_CA##*/}"
    return 1
}

# Setting one file has Redis read all again. The certificate that it still shows may have expired.
reload_redis() {
    local served
    if ! configures redis tls-cert-file; then return 0; fi
    served=$(redis_at localhost ${REDIS_TLS:+--insecure} config get tls-cert-file | tail -n 1)
    [ "$(redis_at localhost ${REDIS_TLS:+--insecure} config set tls-cert-file "$served")" = OK ]
}

# Sentinel reads certificates only when it starts. Members take turns by the clock, and none restarts during a failover.
reload_sentinel() {
    local member
    if ! configures sentinel tls-cert-file; then return 0; fi
    sleep $(((4 * (INDEX + REPLICAS) - $(date +%s) % (4 * REPLICAS)) % (4 * REPLICAS)))
    for member in $MEMBERS; do
        if leads_failover "$(host_of "$member")"; then return 1; fi
    done
    : >"$STATE/sentinel.restart"
    sentinel_at localhost ${SENTINEL_TLS:+--insecure} shutdown >/dev/null
}

# load_certificates: fails while something is left to do.
load_certificates() {
    local server finished=true
    if [ ! -e "$STATE/tls-since" ]; then return 0; fi
    if ! next_certificates; then finished=false; fi
    if ! same_files "$STATE/tls" "$STATE/tls-next"; then
        touch "$STATE/redis.reload" "$STATE/sentinel.reload"
        mv -f "$STATE/tls-next"/* "$STATE/tls"
    fi
    for server in redis sentinel; do
        if [ ! -e "$STATE/$server.reload" ]; then
            continue
        elif "reload_$server"; then
            rm "$STATE/$server.reload"
            echo "$server has loaded new certificates from the Secret $TLS_SECRET"
        else
            finished=false
        fi
    done
    [ "$finished" = true ] && rm "$STATE/tls-since"
}
