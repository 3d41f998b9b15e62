---
# Source: redisha/pod-disruption-budget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: redis-ha-pdb
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      release: redis-ha
      app: redis-ha
---
# Source: redisha/haproxy-pod-disruption-budget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: redis-ha-haproxy-pdb
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    component: haproxy
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/managed-by: redisha
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: redis-ha-haproxy
      release: redis-ha
      component: haproxy
---
# Source: redisha/service-account.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: redis-ha
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
---
# Source: redisha/haproxy-service-account.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: redis-ha-haproxy
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/managed-by: redisha
---
# Source: redisha/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis-ha-configmap
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  redis.conf: |
    dir "/data"
    port 6379
    # Else Redis answers to its own pod only. The official image is built this way, others are not.
    protected-mode no
    rename-command FLUSHDB ""
    rename-command FLUSHALL ""
    appendonly yes
    maxmemory 0
    maxmemory-policy volatile-lru
    min-replicas-max-lag 5
    min-replicas-to-write 1
    rdbchecksum yes
    rdbcompression yes
    repl-diskless-sync yes
    repl-diskless-sync-delay 0
    save 900 1
  sentinel.conf: |
    dir "/data"
    port 26379
    sentinel down-after-milliseconds mymaster 5000
    sentinel failover-timeout mymaster 30000
    maxclients 10000
    sentinel parallel-syncs mymaster 1
    sentinel client-reconfig-script mymaster /health/sentinel_remember.sh
  settings.sh: |
    # What the scripts know about this release. HAProxy's pods read the first paragraph, and restart only when that changes.
    # shellcheck disable=SC2034
    NAMESPACE=shop
    FULL_NAME=redis-ha
    REPLICAS=3
    BY_NAME=false
    TLS_CA=
    TLS_CERT=
    TLS_KEY=
    REDIS_TLS=
    SENTINEL_TLS=
    JOIN_TLS=
    REDIS_WANTS_CERTIFICATE=true
    SENTINEL_WANTS_CERTIFICATE=true

    GROUP=mymaster
    QUORUM=2
    # The ports that scripts connect to, that replicas connect to, and that Sentinel uses for Redis and for other Sentinels.
    REDIS_PORT=6379
    SENTINEL_PORT=26379
    REPLICATION_PORT=6379
    MONITORED_PORT=6379
    PEER_PORT=26379
    REDIS_SECRET=""
    SENTINEL_SECRET=""
    REDIS_ACCESS=open
    REDIS_ACCESS_WRITTEN=false
    SENTINEL_ACCESS=open
    SENTINEL_ACCESS_WRITTEN=false
    NEVER_MASTER=" "
    POD_MANAGEMENT=Parallel
    INTERVAL=30
    RETRY_INTERVAL=10
    HAND_OVER_SECONDS=15
    QUICK_HAND_OVER=true
    RESTORES=false
    BUNDLED_MODULES=false
    CUSTOM_COMMAND=false
    JOIN_HOST=
  connect.sh: |
    STATE=/run/redisha/state
    exec_cli() {
    local tls="$2" certificate="$3" files
    if [ -n "$1" ]; then export REDISCLI_AUTH="$1"; fi
    shift 3
    if [ -n "$tls" ]; then
    if [ -d $STATE/tls ]; then files=$STATE/tls; else files=${TLS_CERT%/*}; fi
    if [ "$certificate" != false ]; then set -- --cert "$files/${TLS_CERT##*/}" --key "$files/${TLS_KEY##*/}" "$@"; fi
    set -- "$tls" ${TLS_CA:+--cacert "$files/${TLS_CA##*/}"} "$@"
    fi
    exec ${LIMIT:+timeout "$LIMIT"} redis-cli "$@"
    }
    read_login() {
    if [ -e "${LOGIN_FILE:-$STATE/$1.login}" ]; then
    { read -r login_user; IFS= read -r login_password; } <"${LOGIN_FILE:-$STATE/$1.login}" || true
    elif [ "$1" = redis ]; then
    login_user=${AUTH_USER:-default} login_password=${AUTH-}
    else
    login_user=default login_password=${SENTINELAUTH-}
    fi
    }
    exec_redis() {
    local login_user login_password LOGIN_FILE="${LOGIN_FILE-}"
    if [ -z "$LOGIN_FILE" ] && [ "$1" = localhost ] && [ -e $STATE/redis.local ]; then LOGIN_FILE=$STATE/redis.local; fi
    read_login redis
    exec_cli "$login_password" "$REDIS_TLS" "$REDIS_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} -p "$REDIS_PORT" -h "$@"
    }
    exec_sentinel() {
    local login_user login_password
    read_login sentinel
    exec_cli "$login_password" "$SENTINEL_TLS" "$SENTINEL_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} \
    -p "$SENTINEL_PORT" -h "$@"
    }
  members.sh: |
    NAMESPACE=${POD_NAMESPACE:-$NAMESPACE}
    MAJORITY=$((REPLICAS / 2 + 1))
    DOMAIN=
    if [ "$BY_NAME" = true ]; then DOMAIN=.$NAMESPACE.svc; fi
    read -r POD </proc/sys/kernel/hostname
    INDEX=${POD##*-}
    OWN=$FULL_NAME-announce-$INDEX$DOMAIN
    name_of() {
    echo "$FULL_NAME-announce-$1$DOMAIN"
    }
    set_members() {
    local index=0
    MEMBERS=
    while [ "$index" -lt "$REPLICAS" ]; do
    MEMBERS="${MEMBERS:+$MEMBERS }$FULL_NAME-announce-$index$DOMAIN"
    index=$((index + 1))
    done
    }
    set_members
    is_read_only() {
    case $NEVER_MASTER in *" $INDEX "*) true ;; *) false ;; esac
    }
    host_of() {
    if [ "$1" = "$OWN" ]; then echo localhost; else last_address "$1" "$1"; fi
    }
    address_of() {
    local found
    if [ "$BY_NAME" = true ]; then
    echo "$1"
    else
    { timeout 10 getent ahosts "$1" | if read -r found _; then echo "$found"; fi; } 2>/dev/null
    fi
    }
    first_address() {
    local found=
    if [ "$BY_NAME" = false ]; then found=$(env | sed -n "s/^$(echo "$1" | tr 'a-z-' 'A-Z_')_SERVICE_HOST=//p"); fi
    if [ -n "$found" ]; then echo "$found"; else address_of "$1"; fi
    }
    await_address() {
    local found tries=30
    while [ "$tries" -gt 0 ]; do
    found=$(last_address "$1")
    if [ -z "$found" ]; then found=$(first_address "$1"); fi
    if [ -n "$found" ]; then
    echo "$found"
    return 0
    fi
    sleep 1
    tries=$((tries - 1))
    done
    echo "$1 does not resolve. Is there a Service of this name ('kubectl get service'), and may this pod reach the" \
    "cluster's DNS (NetworkPolicy, port 53 UDP and TCP)?" >&2
    return 1
    }
    last_address() {
    local member known
    if [ -e /data/conf/addresses ]; then
    while read -r member known; do
    if [ "$member" = "$1" ]; then echo "$known"; return; fi
    done </data/conf/addresses
    fi
    echo "${2-}"
    }
    known_address() {
    if [ -e /data/conf/addresses ]; then last_address "$1"; else first_address "$1"; fi
    }
    own_address() {
    known_address "$OWN"
    }
    member_at() {
    local member known
    if [ -e /data/conf/addresses ]; then
    while read -r member known; do
    if [ "$known" = "$1" ]; then echo "$member"; return; fi
    done </data/conf/addresses
    elif [ -n "$1" ]; then
    for member in $MEMBERS; do
    if [ "$(first_address "$member")" = "$1" ]; then echo "$member"; fi
    done
    fi
    }
    note_addresses() {
    local name now before
    : >>/data/conf/addresses
    for name in $MEMBERS; do
    now=$("$1" "$name")
    before=$(last_address "$name")
    if [ -n "$now" ] && [ "$now" != "$before" ]; then
    { echo "$name $now"; cat /data/conf/addresses; } >/data/conf/addresses.new
    mv /data/conf/addresses.new /data/conf/addresses
    if [ -n "$before" ]; then : >/data/conf/moved; fi
    fi
    done
    }
  redisha.sh: |
    SCRIPTS=${SCRIPTS:-/readonly-config}
    . "$SCRIPTS/settings.sh"
    . "$SCRIPTS/connect.sh"
    . "$SCRIPTS/members.sh"
    . "$SCRIPTS/server_config.sh"
    LIMIT=2
    PATIENCE=15
    redis_at() {
    (exec_redis "$@") 2>/dev/null
    }
    sentinel_at() {
    (exec_sentinel "$@") 2>/dev/null
    }
    has_no_guard() {
    [ -e /data/conf/redis.conf ] && ! grep -q '^# guarded' /data/conf/redis.conf
    }
    wake_guard() {
    true >/data/conf/woken || true
    kill -USR1 "$1"
    }
    remember() {
    local epoch name
    epoch=$(sed -n "s/^sentinel config-epoch $GROUP //p" /data/conf/sentinel.conf)
    name=$(member_at "$1")
    if [ -n "$name" ]; then store_line /data/last-master "$epoch $name"; fi
    }
    first_line() {
    local line=
    if [ -e "$1" ]; then IFS= read -r line <"$1" || true; fi
    printf '%s\n' "$line"
    }
    store_line() {
    if [ "$(first_line "$1")" = "$2" ]; then return 0; fi
    if ! echo "$2" >"$1.$$"; then
    rm -f "$1.$$"
    return 1
    fi
    mv "$1.$$" "$1" && sync "$1"
    }
  server_config.sh: |
    with_passwords() {
    local login_user login_password of_sentinel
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
    server_config() {
    if follows_secrets; then
    with_passwords "/readonly-config/$1.conf" | with_secrets "$1"
    else
    { cat "/readonly-config/$1.conf"; forgotten_passwords "$1"; } | with_passwords -
    fi
    }
    forgotten_passwords() {
    if [ "${REDIS_ACCESS-} ${REDIS_ACCESS_WRITTEN-}" = 'open false' ] && [ -n "${AUTH-}" ]; then
    if [ "$1" = redis ]; then
    printf '%s replace-default-auth\n' requirepass masterauth
    else
    printf '%s\n' "sentinel auth-pass $GROUP replace-default-auth"
    fi
    fi
    if [ "$1 ${SENTINEL_ACCESS-} ${SENTINEL_ACCESS_WRITTEN-}" = 'sentinel open false' ] && [ -n "${SENTINELAUTH-}" ]; then
    echo 'requirepass replace-default-sentinel-auth'
    fi
    }
    follows_secrets() {
    [ -d "$STATE" ] && [ -e "${SCRIPTS:-/readonly-config}/secret_settings.sh" ]
    }
  own_copy.sh: |
    SCRIPTS=/data/conf/scripts
    copy_scripts() {
    local from=/readonly-config new
    if [ -L $from/..data ]; then from=$from/$(readlink $from/..data); fi
    new=$(mktemp -d $SCRIPTS.XXXXXX)
    cp "$from"/*.sh "$from"/*.awk "$new"
    echo '. /readonly-config/settings.sh' >"$new/settings.next"
    mv -f "$new/settings.next" "$new/settings.sh"
    if [ -d $SCRIPTS ]; then rm -rf "$new"; else mv "$new" $SCRIPTS; fi
    }
    if [ ! -d $SCRIPTS ]; then copy_scripts; fi
    if [ "${0%/*}" != $SCRIPTS ]; then exec sh "$SCRIPTS/${0##*/}" "$@"; fi
  ground.sh: |
    PROGRAMS='awk cat chmod cp cut date df env find getent grep head ln mkdir mkfifo mktemp mv readlink rm sed sha256sum sleep sort stat sync'
    PROGRAMS="$PROGRAMS tail tee timeout touch tr wc redis-cli redis-server"
    stop_pod() {
    echo "$*" >&2
    exit 1
    }
    require_programs() {
    local program missing=
    for program in $PROGRAMS; do
    if ! command -v "$program" >/dev/null; then missing="$missing $program"; fi
    done
    if [ -n "$missing" ]; then
    stop_pod "This image lacks programs that the scripts need:$missing. Set image.repository and image.tag to an image" \
    "that has them, such as the official one of Redis or Valkey."
    fi
    }
    require_volume() {
    local folder
    for folder in /data /data/conf; do
    if ! { mkdir -p $folder 2>/dev/null && [ -w $folder ]; }; then
    stop_pod "The user $(id -u 2>/dev/null) of this pod cannot write to $folder. The volume may ignore fsGroup, as NFS and" \
    "CephFS often do: set persistentVolume.chown: true, or give the volume to that user."
    fi
    done
    }
    require_own_name() {
    if [ "$POD" != "$FULL_NAME-server-$INDEX" ]; then
    stop_pod "This pod is called $POD, but the release was rendered for $FULL_NAME-server-$INDEX. A name prefix or suffix" \
    "cannot work, since the names are inside the configuration: set fullnameOverride and render again."
    fi
    }
    require_own_addresses() {
    local shared
    shared=$(awk '{ names[$2] = names[$2] " " $1; if (++count[$2] == 2) twice = $2 } END { if (twice) print twice ":" names[twice] }' \
    /data/conf/addresses)
    if [ -n "$shared" ]; then
    stop_pod "Several members have the address $shared. Does each have its Service ('kubectl get service')? If so, a wildcard" \
    "in a search domain of the node answers first: remove it there, or with dnsConfig."
    fi
    }
  access.sh: |
    SAVED_LOGINS=/data/conf-logins
    decide_access() {
    local server="$1"
    shift
    echo "pod=$(pod_access "$server") $(values_access "$server") $*" | awk -f "${SCRIPTS:-/readonly-config}/access.awk"
    }
    pod_access() {
    if [ "$1" = redis ] && [ -n "${AUTH_USER-}" ]; then
    echo off
    elif { [ "$1" = redis ] && [ -n "${AUTH-}" ]; } || { [ "$1" = sentinel ] && [ -n "${SENTINELAUTH-}" ]; }; then
    echo password
    else
    echo open
    fi
    }
    values_access() {
    awk -F= -v key="$1_access" '
    tolower($1) == key { access = $2 }
    tolower($1) == key "_written" { written = $2 }
    END { print "values=" (access ? access : "unknown"), "written=" (written ? written : "false") }' /readonly-config/settings.sh
    }
    volume_access() {
    local access
    if [ -s "$SAVED_LOGINS/$1" ]; then
    read -r access _ <"$SAVED_LOGINS/$1"
    echo "$access"
    elif [ "$1" = redis ] && grep -qsE '^user default (.* )?off( |$)' /data/conf/redis.conf; then
    echo off
    elif grep -qsE "^requirepass +[\"']?[^\"' ]" "/data/conf/$1.conf" || has_saved_hash "$1"; then
    echo password
    else
    echo unknown
    fi
    }
    has_saved_hash() {
    grep -qs "^$1 .* current$" $SAVED_LOGINS/accepted &&
    [ "$(stat -c %Y /data/in-sync 2>/dev/null || echo 0)" -lt $(($(stat -c %Y $SAVED_LOGINS/accepted) + 900)) ]
    }
    save_access() {
    local file="$SAVED_LOGINS/$1"
    if [ "$2" != "$(cat "$file" 2>/dev/null)" ]; then
    { mkdir -p $SAVED_LOGINS && echo "$2" >"$file.new" && sync "$file.new" && mv "$file.new" "$file"; } 2>/dev/null || true
    fi
    }
    ask_as() {
    local server="$1" LOGIN_FILE="$2"
    shift 2
    ("exec_$server" "$@") 2>&1 </dev/null |
    awk '/WRONGPASS|NOAUTH/ { refused = 1 } NF { all = all (all ? " " : "") $0 } END { print refused ? "refused" : all }'
    }
    peers_access() {
    local peer host
    for peer in $2; do
    host=$(host_of "$peer")
    if [ "$(ask_as "$1" '' "$host" ping)" != refused ]; then
    continue
    elif [ "$(pod_access "$1")" = open ]; then
    echo password
    return
    elif [ "$1" = redis ] && [ "$(AUTH_USER=redisha && ask_as redis /nonexistent "$host" ping)" = PONG ]; then
    echo off
    return
    fi
    done
    }
    refuse_start() {
    local lost='Redis had a password' switch='auth: false'
    case $1:$2 in
    sentinel:*) lost='Sentinel had a password' switch='sentinel.auth: false' ;;
    redis:off) if [ -n "$REDIS_SECRET" ]; then lost="the user 'default' was off" switch='acl.defaultUser: true'; fi ;;
    esac
    echo "This member does not start without its login: $lost, and this pod or its values lack that. Apply the values of" \
    "the release again, and then: kubectl delete pod $POD. To give up the login, write '$switch' into them." >&2
    exit 1
    }
    require_logins() {
    local server had access password
    for password in "${AUTH-none}" "${SENTINELAUTH-none}"; do
    if ! follows_secrets && { [ -z "$password" ] || [ "$(printf %s "$password" | wc -l)" -gt 0 ]; }; then
    echo "A password in the Secret $REDIS_SECRET $SENTINEL_SECRET is empty or has a line break." \
    "Create it again with --from-literal." >&2
    exit 1
    fi
    done
    for server in redis sentinel; do
    for had in $(volume_access $server) $(peers_access $server "${1-}"); do
    access=$(decide_access $server question=start "had=$had")
    if [ "$access" = refuse ]; then refuse_start $server "$had"; fi
    done
    done
    for server in redis sentinel; do
    had=$(volume_access $server)
    access=$(decide_access $server question=start "had=$had")
    case $had:$access in
    password:open | off:open | off:password) save_access $server "$access $had $(date +%s)" ;;
    unknown:*) ;;
    *) if [ ! -s $SAVED_LOGINS/$server ]; then save_access $server "$had"; fi ;;
    esac
    done
    if [ -z "$REDIS_SECRET$SENTINEL_SECRET" ]; then rm -f $SAVED_LOGINS/accepted; fi
    }
  access.awk: |
    BEGIN {
    split("open password off", NAME, " ")
    for (level in NAME) LEVEL[NAME[level]] = level + 0
    LEVEL["unknown"] = 0
    }
    function fail(problem) {
    print "access.awk: " problem ": " $0 | "cat >&2"
    exit 2
    }
    function fact(key, choices) {
    if (!(key in given) || given[key] !~ "^(" choices ")$") fail(key " must be one of " choices)
    return given[key]
    }
    function access(key) { return LEVEL[fact(key, "open|password|off|unknown")] }
    function others(level) { return fact(NAME[level], "granted|refused|needed|mixed|unknown") }
    function lower(one, other) { return one < other ? one : other }
    function is_written() { return fact("written", "true|false") == "true" && access("values") }
    function goal() { return is_written() ? lower(access("pod"), access("values")) : access("pod") }
    function least() { return access("had") ? lower(access("had"), goal()) : LEVEL["open"] }
    function start(    possible, before) {
    possible = lower(access("pod"), access("values"))
    before = access("had") ? access("had") : access("pod")
    if (possible >= before) return NAME[possible]
    if (is_written() && possible == access("values")) return NAME[possible]
    return "refuse"
    }
    function join(runs,    level) {
    for (level = least(); level < goal(); level++) {
    if (others(level) == "needed") return NAME[level]
    if (others(level) == "granted" && !runs) return NAME[level]
    }
    return NAME[goal()]
    }
    function follow(    now) {
    now = access("now")
    if (now >= goal()) return NAME[goal()]
    if (now < least()) return NAME[least()]
    if (others(now) == "needed" || others(now) == "mixed") return NAME[now] " extend"
    if (others(now) == "refused") return NAME[now + 1]
    if (fact("overlap", "runs|over") == "over") return NAME[now + 1]
    return NAME[now]
    }
    {
    split("", given)
    for (i = 1; i <= NF; i++) given[substr($i, 1, index($i, "=") - 1)] = substr($i, index($i, "=") + 1)
    question = fact("question", "start|goal|join|rejoin|follow")
    if (question == "start") print start()
    else if (question == "goal") print NAME[goal()]
    else if (question == "follow") print follow()
    else print join(question == "rejoin")
    }
  init.sh: |
    #!/bin/sh
    set -eu
    umask 077
    if [ "${0%/*}" != /data/conf/scripts ]; then
    . /readonly-config/ground.sh
    require_programs
    require_volume
    rm -rf /data/conf/scripts /data/conf/scripts.*
    fi
    . "${0%/*}/own_copy.sh"
    for part in redisha.sh ground.sh observe.sh upkeep.sh access.sh; do . "$SCRIPTS/$part"; done
    require_own_name
    require_logins
    if follows_secrets; then
    . "$SCRIPTS/secrets.sh"
    prepare_secrets
    fi
    is_refused() {
    local peer
    {
    for peer in $(echo "$1" | pick member state=refusing); do (exec_redis "$peer" ping) || true; done
    for peer in $(echo "$1" | pick member locked); do (exec_sentinel "$peer" ping) || true; done
    } 2>&1 </dev/null | grep -qE 'WRONGPASS|NOAUTH'
    }
    await_admission() {
    local seen end told=false
    end=$(($(date +%s) + 12 * PATIENCE))
    while :; do
    seen=$(survey)
    if follows_secrets; then prepare_secrets "$(echo "$seen" | grep -E '^(vote|locked) ' | pick member)" >&2 || exit; fi
    require_logins "$(echo "$seen" | grep -E '^locked | state=refusing' | pick member)"
    if ! is_refused "$seen" || [ "$(date +%s)" -ge "$end" ]; then break; fi
    if ! $told; then echo "A member refuses the login of this pod. Waiting until it sees the same Secret and ConfigMap." >&2; fi
    told=true
    sleep 2
    done
    case $seen in *state=refusing* | *'locked '*) survey ;; *) echo "$seen" ;; esac
    }
    for file in redis.conf ready stopped waiting addresses moved starts damaged history gate unsynced live-settings memory-limit ../no-restore; do
    rm -f "/data/conf/$file"
    done
    ADDRESS=$(await_address "$OWN")
    echo "$OWN $ADDRESS" >/data/conf/addresses
    note_addresses first_address
    require_own_addresses
    epoch=0
    seen=$(await_admission)
    master=$(last_address "$(member_at "$(echo "$seen" | agreed)")")
    if [ -s /data/last-master ]; then
    read -r epoch name </data/last-master
    if [ -z "$master" ]; then master=$(last_address "${name%%.*}$DOMAIN"); fi
    if [ -z "$master" ] && ! echo "$seen" | grep -q ' state=master '; then epoch=$((epoch + 1)); fi
    fi
    if [ -z "$master" ]; then master=$(await_address "$(name_of 0)"); fi
    if echo "$seen" | grep -v ' joins=yes' | grep -qE ' state=(master|replica) '; then
    sentinel_config "$master" "$epoch" >/data/conf/sentinel.conf
    if [ "$RESTORES" = true ]; then : >/data/no-restore; fi
    else
    sentinel_config "$master" "$epoch" | without_quorum >/data/conf/sentinel.conf
    fi
    echo "$OWN ($ADDRESS) begins with $master as the master of epoch $epoch"
  redis_start.sh: |
    #!/bin/sh
    set -eu
    . "${0%/*}/own_copy.sh"
    . "$SCRIPTS/redisha.sh"
    . "$SCRIPTS/data_files.sh"
    . "$SCRIPTS/set_aside.sh"
    . "$SCRIPTS/catch_up.sh"
    conf=/data/conf/redis.conf
    trap 'exit 0' TERM
    if has_no_guard; then
    sh "$SCRIPTS/fix-split-brain.sh" once &
    wait $!
    else
    rm -f $conf /data/conf/ready /data/conf/rewrite.socket
    if has_started_twice; then
    check_files
    rm -f $conf
    fi
    until [ -e $conf ]; do sleep 0.2; done
    date >>/data/conf/starts
    fi
    NEXT_CONF=$conf
    prepare_files
    custom=true
    if [ $# = 0 ]; then
    custom=false
    set -- redis-server $conf
    fi
    if [ "$BUNDLED_MODULES" = true ]; then
    for module in /usr/local/lib/redis/modules/*.so; do
    if [ ! -e "$module" ]; then
    echo "redis.bundledModules is true, but this image has no modules in ${module%/*}." \
    "Use the official image of Redis 8 or newer, or set it to false." >&2
    exit 1
    fi
    grep -q "^loadmodule .*/${module##*/}" $conf || set -- "$@" --loadmodule "$module"
    done
    fi
    if $custom; then exec "$@"; fi
    note_memory_limit || true
    if skips_appended && will_append; then
    if grep -qx nothing /data/conf/unsynced; then rm -f "$(path_of dump)"; fi
    set -- "$@" --appendonly no
    elif has_started_twice && holds_disabled_command; then
    (shift 2 && rewrite_appended "$@") || true
    rm -f /data/conf/rewrite.socket
    fi
    exec "$@"
  fix-split-brain.sh: |
    #!/bin/sh
    set -eu
    umask 077
    . "${0%/*}/own_copy.sh"
    for part in redisha.sh observe.sh rounds.sh act.sh start.sh step_down.sh hand_over.sh data_files.sh volume.sh upkeep.sh \
    set_aside.sh gate.sh catch_up.sh replace.sh; do
    . "$SCRIPTS/$part"
    done
    if follows_secrets; then . "$SCRIPTS/secrets.sh"; fi
    if [ -n "$JOIN_HOST" ]; then . "$SCRIPTS/join.sh"; fi
    if [ -e "$SCRIPTS/live_settings.sh" ]; then . "$SCRIPTS/live_settings.sh"; fi
    keep_healthy() {
    local pause="$INTERVAL"
    if [ "$LAST" != healthy ]; then
    begin healthy
    rm -f /data/conf/starts /data/conf/damaged
    fi
    settle_gate "$1"
    if ! allow_promotion; then nap 2; return; fi
    size_buffers
    restore_timeout
    if ! await_record "$1"; then pause=1; fi
    tend_set_aside
    if ! allow_elections && [ "$(seconds_since_begin)" -lt "$PATIENCE" ]; then nap 0.5; return; fi
    : >/data/conf/ready
    if [ "$1" = "$ADDRESS" ] && [ -n "$JOIN_HOST" ]; then join_as_master; fi
    if [ "$2" -ge "$REPLICAS" ] && ! forget_strangers; then pause=3; fi
    if [ "$1" = "$ADDRESS" ] && is_read_only; then
    if [ "$(decide successor "$(survey)")" != none ]; then hand_over; fi
    pause=3
    fi
    rest "$pause"
    }
    repair() {
    rm -f /data/conf/ready
    consider repair
    set -- $ACTION
    case $1 in
    follow) change_role "$2" "$REPLICATION_PORT" || true ;;
    promote) change_role no one || true ;;
    failover) explain split; ask_failover "$SEEN" || true ;;
    open) set_gate open ;;
    restart) restart_redis "$2" ;;
    replace) replace_master "$2" "${3-}" ;;
    esac
    if [ "$TIMES" -gt 60 ] || { [ "$1" = confirm ] && { [ "$2" != replace ] || has_quorum; }; }; then rest "$RETRY_INTERVAL"; fi
    nap 1
    }
    replace_master() {
    local epoch
    epoch=$(next_epoch)
    if [ "$2" != by-another ] && [ -e /data/conf/unsynced ]; then
    if [ "$(echo "$SEEN" | pick link "member=$ADDRESS")" = never ]; then branch_off; fi
    allow_promotion || true
    fi
    if [ "$(named_here)" != "$1" ] || ask_failover "$SEEN"; then return 0; fi
    case $2 in
    or-promote) branch_off; change_role no one || true ;;
    or-announce) (tell_sentinels "$(find_senders "$SEEN")" "$ADDRESS" "$epoch"; wait) ;;
    esac
    }
    branch_off() {
    read_own_copy
    change_history "$(decide branch "${SEEN-}" "offer member=$ADDRESS $COPY")"
    }
    stop() {
    end_jobs
    withdraw_claim
    if [ -n "$JOIN_HOST" ]; then join_stop; fi
    leave
    [ "$REPLICAS" -eq 1 ] || record_end || true
    : >/data/conf/stopped
    exit 0
    }
    start_jobs() {
    local name
    start_job watch_addresses
    start_job record_position
    if follows_secrets; then start_job follow_secrets; fi
    if [ -n "${LIVE_LIST-}" ]; then start_live_settings; fi
    if [ "$REPLICAS" -gt 1 ]; then
    open_events
    for name in $MEMBERS; do start_job listen_to_sentinel "$name"; done
    start_job watch_elections
    fi
    }
    ADDRESS=$(await_address "$OWN")
    if [ ! -s /data/conf/addresses ]; then note_addresses first_address; fi
    if [ "${1-}" = once ]; then
    choose_role
    configure '' $ACTION
    withdraw_claim
    withdraw_offer
    rm -f /data/conf/ready
    exit 0
    fi
    trap 'stop >&2' TERM INT
    trap '' USR1
    rm -f /data/conf/stopped
    recover_restore
    take_over_links || true
    start_jobs
    begin start
    while :; do
    if [ -e /data/conf/woken ]; then rm -f /data/conf/woken; fi
    restore_if_requested
    calm_sentinel
    follow_addresses
    SEEN=$(survey_member "$OWN" "$ADDRESS")
    ACTION=$(decide check "$SEEN")
    if [ "$ACTION" = start ]; then
    start_redis
    elif [ -n "$JOIN_HOST" ] && join_step; then
    nap 1
    elif [ "$ACTION" = repair ]; then
    repair
    else
    keep_healthy ${ACTION#healthy }
    fi
    done
  observe.sh: |
    survey() {
    local name
    for name in $MEMBERS; do
    survey_member "$name" "$(known_address "$name")" &
    done
    wait
    }
    survey_member() {
    survey_sentinel "$1" "${2:-$1}" &
    survey_redis "$1" "${2:-$1}"
    wait $!
    }
    REFUSAL='NOAUTH|WRONGPASS|NOPERM|DENIED|max number|certificate|alert|wrong version|Protocol error'
    survey_sentinel() {
    local short="${1%%.*}"
    printf '%s\n' "sentinel master $GROUP" 'client list' "sentinel get-master-addr-by-name $GROUP" |
    (exec_sentinel "$(host_of "$1")") 2>&1 |
    awk -v address="$2" -v ordinal="${short##*-}" -v refusal="$REFUSAL" -f "$SCRIPTS/sentinel_reply.awk"
    } 2>/dev/null
    survey_redis() {
    local own=
    if [ "$1" = "$OWN" ]; then own=yes; fi
    printf '%s\n' 'config get proc-title-template' 'config get masteruser' info | (exec_redis "$(host_of "$1")") 2>&1 |
    awk -v address="$2" -v own="$own" -v joins="$JOIN_HOST" -v refusal="$REFUSAL" -f "$SCRIPTS/redis_reply.awk"
    } 2>/dev/null
    pick() {
    awk -v words="$*" '
    BEGIN { count = split(words, wanted, " "); key = wanted[1] "=" }
    {
    for (i = 2; i <= count; i++) if (!index(" " $0 " ", " " wanted[i] " ")) next
    for (i = 2; i <= NF; i++) if (index($i, key) == 1) print substr($i, length(key) + 1)
    }'
    }
    FIRST_HISTORY=$(echo "$NAMESPACE/$FULL_NAME" | sha256sum | cut -c 1-8).first
    decide() {
    local question="question ask=$1 me=$ADDRESS" random line
    if [ "$1" = branch ]; then
    read -r random </proc/sys/kernel/random/uuid
    question="$question random=$random"
    fi
    shift
    {
    echo "$question"
    for line; do
    if [ -n "$line" ]; then echo "$line"; fi
    done
    } | awk -v members="$REPLICAS" -v patience="$PATIENCE" -v restores="$RESTORES" -v never_master="$NEVER_MASTER" \
    -v interval="$INTERVAL" -v first_history="$FIRST_HISTORY" -f "$SCRIPTS/position.awk" -f "$SCRIPTS/follow.awk" \
    -f "$SCRIPTS/observation.awk" -f "$SCRIPTS/copies.awk" -f "$SCRIPTS/start.awk" -f "$SCRIPTS/repair.awk" \
    -f "$SCRIPTS/election.awk" -f "$SCRIPTS/stop.awk" -f "$SCRIPTS/room.awk" -f "$SCRIPTS/record.awk"
    }
    agreed() {
    pick names vote | awk -v majority="$MAJORITY" '++votes[$0] == majority'
    }
    agreed_master() {
    survey | agreed
    }
    named_here() {
    sentinel_at localhost sentinel get-master-addr-by-name "$GROUP" | head -n 1
    }
    redis_state() {
    local state
    state=$(survey_redis "$OWN" - | pick state)
    if [ "$state" = closing ]; then echo refusing; else echo "$state"; fi
    }
  sentinel_reply.awk: |
    { value[last] = $1; master = last; last = $1 }
    $0 ~ refusal { refused = 1 }
    / name=claim / { claim = 1 }
    / name=joins / { offer = "joins=yes" }
    match($0, / name=copy:[^ ]+/) { offer = "rank=" substr($0, RSTART + 11, RLENGTH - 11); gsub(/\//, " ", offer) }
    END {
    member = "member=" address
    if (!("config-epoch" in value) || last !~ /^[0-9]+$/ || master !~ /[.:]/) {
    if (refused) print "locked", member
    exit
    }
    known = value["num-other-sentinels"]
    if (value["num-slaves"] + 0 > known + 0) known = value["num-slaves"]
    print "vote", member, "index=" ordinal, "names=" master, "epoch=" value["config-epoch"],
    "master=" (value["flags"] ~ /s_down/ ? "down" : "up"), "known=" known
    if (value["flags"] ~ /failover_in_progress/) {
    print "failover", member, "replaces=" value["ip"], "elected=" (value["failover-state"] == "wait_start" ? "no" : "yes")
    }
    if (offer) print "offer", member, offer
    if (claim) print "claim", member
    }
  redis_reply.awk: |
    BEGIN { FS = ":"; state = "silent"; keys = "no" }
    { sub(/\r$/, ""); value[$1] = substr($0, length($1) + 2) }
    /^db[0-9]+:/ { keys = "yes" }
    / history=/ { history = substr($0, index($0, " history=")) }
    / gated=yes / { gate = " gated=yes" }
    /^(open|default|redisha)@/ { gate = gate " closed=yes" }
    /^NOPERM/ { gate = " hidden=yes" }
    /Connection refused/ || own && /^Could not connect/ { state = "absent" }
    /SSL|TLS|closed the conn|reset by peer|Broken pipe|I\/O error/ { state = "closing" }
    $0 ~ refusal { refused = 1 }
    /^BUSY/ { state = "busy" }
    /^(BUSY|Error|Could not connect)/ { incomplete = 1 }
    END {
    line = "redis member=" address " state="
    link = value["master_link_down_since_seconds"] == "-1" && value["slave_priority"] == "0" ? "never" : value["master_link_status"]
    if (value["aof_rewrite_in_progress"] + value["aof_rewrite_scheduled"]) unsaved = " unsaved=maybe"
    if (value["aof_last_bgrewrite_status"] == "err" || value["aof_last_write_status"] == "err") unsaved = " unsaved=yes"
    data = unsaved " keys=" keys " replid=" value["master_replid"] " replid2=" value["master_replid2"] \
    " backlog=" value["repl_backlog_first_byte_offset"] gate history
    if (value["role"] == "" || incomplete) print line (refused ? "refusing" : state)
    else if (value["role"] == "master" && value["loading"] == "1") print line "loading"
    else if (value["role"] == "master") print line "master offset=" value["master_repl_offset"] data
    else print line "replica offset=" value["slave_repl_offset"], "follows=" value["master_host"], "link=" link,
    "priority=" value["slave_priority"] (joins && value["slave_priority"] == "0" ? " joins=yes" : "") data
    }
  observation.awk: |
    BEGIN { RS = ""; FS = "\n"; majority = int(members / 2) + 1 }
    {
    forget()
    for (row = 1; row <= NF; row++) if ($row != "") read_line($row)
    sum_up()
    print answer()
    }
    function answer() {
    if (question == "check") return check()
    if (question == "start") return start()
    if (question == "branch") return branch()
    if (question == "record") return next_record()
    if (question == "describe") return describe()
    if (question == "facts") return facts()
    if (question == "follow") return follow()
    if (question == "settle") return settle()
    if (question == "tidy") return tidy()
    if (question == "leave") return leave()
    if (question == "repair") return repair()
    if (question == "election") return election()
    if (question == "stuck") return stuck()
    if (question == "successor") return successor()
    if (question == "told") return told()
    if (question == "stop") return stop()
    if (question == "copied") return copied()
    if (question == "buffers") return buffers()
    fail("the unknown question '" question "'")
    }
    function fail(problem) {
    print "The guard cannot decide with " problem > "/dev/stderr"
    exit 2
    }
    function forget() {
    delete state; delete offset; delete follows; delete linked; delete priority; delete has_keys; delete joins; delete replid
    delete vote; delete votes; delete known; delete finds_down; delete down; delete epoch; delete ordinal; delete replaced
    delete history; delete locked; delete claims; delete displaced; delete goal; delete unsaved; delete never_linked; delete memory
    delete rank; delete was_master; delete saved; delete copy_epoch; delete copy_history; delete copy_has_keys; delete in_sync_until;
    delete position; delete gated; delete closed; delete replid2; delete backlog_from; delete files; delete record; delete sample
    delete hidden
    question = named = last = unknown = refusing = furthest = ""
    by_hand = failovers = candidates = voters = newest = copies = joining = running = other_masters = synced = outvoted = undeclared = 0
    asides = earlier_guards = 0
    }
    function read_line(line,    words, i, f) {
    split(line, words, " ")
    read_fields(line, f)
    if (words[1] == "vote") read_vote(f)
    else if (words[1] == "redis") read_redis(f)
    else if (words[1] == "offer") read_offer(f)
    else if (words[1] == "files") read_fields(line, files)
    else if (words[1] == "record") read_fields(line, record)
    else if (words[1] == "sample") read_fields(line, sample)
    else if (words[1] == "aside") aside[++asides] = line
    else if (words[1] == "failover") { replaced[f["replaces"]] = 1; failovers++; candidates += f["elected"] == "no" }
    else if (words[1] == "claim") claims[f["member"]] = 1
    else if (words[1] == "locked") locked[f["member"]] = 1
    else if (words[1] == "question") { question = f["ask"]; me = f["me"]; random = f["random"] }
    else if (words[1] == "last") { times = f["times"] + 0; seconds = f["seconds"] + 0; last = substr(line, index(line, "action=") + 7) }
    else if (words[1] == "goal") read_fields(line, goal)
    else if (words[1] == "memory") { for (i in f) memory[i] = f[i] + 0 }
    else if (words[1] == "by-hand") by_hand = 1
    else fail("the unknown line '" line "'")
    }
    function read_vote(f,    member, master) {
    member = f["member"]
    master = f["names"]
    vote[member] = master
    known[member] = f["known"] + 0
    ordinal[member] = f["index"] + 0
    finds_down[member] = f["master"] == "down"
    down[master] += finds_down[member]
    voters++
    if (++votes[master] == majority) named = master
    if (f["epoch"] + 0 >= epoch[master] + 0) epoch[master] = f["epoch"] + 0
    if (f["epoch"] + 0 > newest) newest = f["epoch"] + 0
    }
    function read_redis(f,    member) {
    member = f["member"]
    if (f["state"] !~ /^(master|replica|loading|busy|refusing|closing|absent|silent)$/) fail("the unknown state '" f["state"] "'")
    state[member] = f["state"]
    offset[member] = f["offset"] + 0
    follows[member] = f["follows"]
    linked[member] = f["link"] == "up"
    priority[member] = f["priority"] + 0
    has_keys[member] = f["keys"] == "yes"
    history[member] = f["history"]
    replid[member] = f["replid"]
    replid2[member] = f["replid2"]
    backlog_from[member] = f["backlog"] + 0
    gated[member] = f["gated"] == "yes"
    hidden[member] = f["hidden"] == "yes"
    closed[member] = f["closed"] == "yes"
    unsaved[member] = f["unsaved"]
    never_linked[member] = f["link"] == "never"
    if (f["joins"] == "yes") { joins[member] = 1; joining++ }
    }
    function read_offer(f,    member, parts, others, i) {
    member = f["member"]
    if (f["joins"] == "yes") { joins[member] = 1; return }
    split(f["rank"], parts, ":")
    rank[member] = f["rank"]
    copy_epoch[member] = parts[1] + 0
    was_master[member] = parts[2] + 0
    saved[member] = parts[3] + 0
    in_sync_until[member] = (f["until"] == "" ? parts[3] : f["until"]) + 0
    position[member] = f["at"]
    copy_history[member] = f["history"]
    copy_has_keys[member] = f["keys"] == "yes"
    earlier_guards += f["at"] == "" && saved[member] > DAMAGED
    copies++
    for (i = split(f["displaces"], others, ","); i > 0; i--) displaced[others[i]] = 1
    }
    function sum_up(    member, rivals) {
    for (member in state) {
    state[member] = likely_state(member)
    if (is_unknown(member) && state[member] " " member > unknown) unknown = state[member] " " member
    if (locked[member] && member > refusing) refusing = member
    undeclared += vote[member] != "" && rank[member] == "" && !joins[member]
    if (!runs(member)) continue
    running++
    other_masters += member != me && state[member] == "master"
    synced += has_copied(member) || linked[member]
    if (furthest == "" || offset[member] > offset[furthest] || offset[member] == offset[furthest] && member < furthest) furthest = member
    }
    for (member in votes) if (epoch[member] == newest) { rivals++; outvoted += member != me }
    split_vote = rivals > 1
    }
    function likely_state(member,    pod_answers) {
    pod_answers = vote[member] != "" || locked[member]
    if (state[member] == "silent" && pod_answers) return "busy"
    if (state[member] != "closing") return state[member]
    if (rank[member] != "" || joins[member]) return "absent"
    return pod_answers ? "refusing" : "silent"
    }
    function runs(member) { return state[member] == "master" || state[member] == "replica" }
    function is_unknown(member) { return state[member] ~ /^(loading|busy|refusing)$/ }
    function is_read_only(member) { return vote[member] != "" && index(never_master, " " ordinal[member] " ") > 0 }
    function has_copied(member) { return offset[member] > 1 && !never_linked[member] }
    function lasted(action, limit) { return last == action && seconds >= limit }
    function count_of(set,    key, sum) { for (key in set) sum += set[key]; return sum + 0 }
  copies.awk: |
    BEGIN { DAMAGED = 1; ANCESTORS = 8; CLOSE = 2 }
    function line_of(member,    own) {
    own = branch_of(copy_history[member])
    return own "@" rank[member] "@" position[member] substr(copy_history[member], length(own) + 1)
    }
    function read_entry(text, copy,    parts, names, count, i) {
    count = split(text, parts, /[@:]/)
    for (i = split("branch heard master saved epoch id whole wrote parent fork", names, " "); i > 0; i--) copy[names[i]] = parts[i] ""
    if (count <= 5) copy["epoch"] = copy["heard"]
    }
    function is_behind(base, other,    counted, failovers_ahead, same_time) {
    same_time = higher(other["saved"] - base["saved"], base["saved"] - other["saved"]) <= CLOSE
    if (base["whole"] == "0" && other["whole"] + 0) return 1
    if (other["whole"] == "0" && same_time) return 0
    counted = base["whole"] + 0 && other["whole"] != ""
    if (counted && base["id"] == other["id"]) return other["wrote"] + 0 >= base["whole"] + 0
    if (base["epoch"] != "" && other["epoch"] != "" && base["whole"] != "0" && (base["id"] == "" || base["id"] != other["id"])) {
    failovers_ahead = other["epoch"] - base["epoch"]
    }
    if (failovers_ahead < 0) return 0
    if (counted && base["id"] == other["parent"]) return other["wrote"] + 0 >= lower(base["whole"] + 0, other["fork"] + 0)
    if (other["whole"] != "" && base["parent"] == other["id"]) return other["wrote"] + 0 >= base["fork"] + 0
    if (other["parent"] != "" && other["wrote"] - other["fork"] < 0) failovers_ahead = same_time || base["id"] == "" ? 0 : failovers_ahead - 1
    if (failovers_ahead > 0) {
    if (base["master"] == 1) return 1
    if (other["id"] == "" && other["wrote"] == "0") return 1
    if (counted && (other["wrote"] - base["whole"] >= 0 || other["whole"] - base["whole"] < 0)) return 1
    }
    return other["saved"] - base["saved"] > CLOSE
    }
    function lacks(line, member,    bases, count, others, length_of_others, i, j) {
    count = split(line, bases, ",")
    length_of_others = split(line_of(member), others, ",")
    for (j = 1; j <= length_of_others; j++) {
    read_entry(others[j], theirs)
    if (theirs["wrote"] == "none") continue
    for (i = 1; i <= count; i++) {
    read_entry(bases[i], ours)
    if (ours["branch"] != theirs["branch"] && (ours["id"] == "" || ours["id"] != theirs["id"])) continue
    if (ours["saved"] == "") return 0
    if (bases[i - 1] ~ /[.]empty/ && theirs["saved"] + 0 >= ours["saved"] + 0 && copy_has_keys[member]) return 1
    return is_behind(ours, theirs)
    }
    if (copy_has_keys[member]) return 1
    if (theirs["branch"] !~ /[.]empty/) return data_set_of(theirs["branch"]) == data_set_of(line)
    }
    return j > ANCESTORS
    }
    function would_erase(master,    own) {
    read_entry(line_of(me), own)
    if (!copy_has_keys[me] || own["id"] != "" && own["id"] == short_id(replid[master])) return 0
    if (own["parent"] != "" && own["parent"] == short_id(replid[master])) return own["wrote"] - own["fork"] >= 0
    if (may_be_new(master)) return own["id"] == "" || own["id"] != short_id(replid2[master])
    if (history[master] == "" || history[master] == first_history && own["wrote"] == "") return 0
    return lacks(history[master], me)
    }
    function reason_against(master) {
    if (data_set_of(history[master]) != data_set_of(copy_history[me])) return "other-data-set"
    return gsub(/,/, ",", history[master]) >= ANCESTORS && ours["branch"] != theirs["branch"] && saved[me] < ours["saved"] + 0 ? "older" : "newer"
    }
    function had_keys(master,    entries, count, i, had) {
    count = split(history[master], entries, ",")
    for (i = 1; i <= count; i++) {
    if (index("," line_of(me), "," branch_of(entries[i]) "@")) return had
    had += branch_of(entries[i]) !~ /[.]empty/
    }
    return 0
    }
    function may_be_new(master) { return hidden[master] && !has_keys[master] }
    function branch_of(text) { sub(/[,@].*/, "", text); return text }
    function data_set_of(text) { sub(/[.].*/, "", text); return text }
    function is_still_empty(master) { return !has_keys[master] && branch_of(history[master]) ~ /[.]empty/ }
    function facts(    text) {
    text = "written=" saved[me]
    if (!would_erase(named) || ours["branch"] != theirs["branch"]) return text
    text = text " since=" ours["saved"]
    return ours["id"] == theirs["id"] && ours["whole"] + 0 && theirs["whole"] - ours["whole"] > 0 ? text " ahead=" (theirs["whole"] - ours["whole"]) : text
    }
    function branch(    name, entries, count, i, text) {
    name = (copy_has_keys[me] ? "" : "empty-") substr(random, 1, 8)
    if (saved[me] <= DAMAGED) return substr(random, length(random) - 7) "." name
    count = split(line_of(me), entries, ",")
    text = data_set_of(entries[1]) "." name
    for (i = 1; i <= count && i <= ANCESTORS; i++) text = text "," entries[i]
    return text
    }
  start.awk: |
    function start(    action) {
    if (runs(me) || state[me] == "loading") return "running"
    if (by_hand) return "master"
    if (named == "" && split_vote && other_masters && voters == members && lasted("wait majority", patience)) return "failover"
    if (named == "" && !all_wait_in_a_tie()) return "wait majority"
    if (replaced[named]) return "wait failover"
    if (state[named] == "master") return start_as_replica()
    if (unknown != "") return "wait " unknown
    if (joins[me] && running == joining && !copies) return count_of(joins) == members ? "join " named : "wait join"
    best = best_copy()
    action = running ? start_beside_others() : start_first()
    if (action != "master") return action
    if (count_of(claims) > claims[me] + 0) return "wait claim"
    return claims[me] ? "master" : "claim"
    }
    function all_wait_in_a_tie() { return split_vote && copies == members && !running && !failovers }
    function start_as_replica(    member) {
    if (displaced[me] && is_still_empty(named)) return "wait failover"
    if (!would_erase(named)) return "replica " named "" (has_keys[named] || copy_has_keys[me] ? " keys" : "")
    if (!is_still_empty(named) || had_keys(named) || lasted("displace", patience)) return "set-aside " reason_against(named)
    if (unknown != "") return "wait " unknown
    for (member in state) if (has_keys[member]) return "set-aside " reason_against(named)
    return "displace"
    }
    function start_beside_others() {
    if (named != me || failovers || outvoted && !split_vote) return "wait failover"
    if (other_masters) return "failover"
    if (best != me) return "failover"
    if (!synced && saved[me] > DAMAGED) return "master"
    return was_master[me] && lasted("failover", patience) ? "master" : "failover"
    }
    function start_first() {
    if (refusing != "") return "wait refusing " refusing
    if (undeclared || rank[me] == "" && !joins[me]) return "wait offer"
    if (saved[best] == DAMAGED) return "wait damaged " best
    if (!saved[best] && restores == "true") return "wait restore"
    if (best != me) return "wait newest " best
    if (copies == members) return "master"
    if (named == me && saved[me]) return "master"
    return lasted("wait missing", patience) ? "master" : "wait missing"
    }
    function best_copy(    member, first, eligible) {
    for (member in rank) {
    if (rank[member] == "") continue
    if (first == "" || is_newer(member, first)) first = member
    if (!is_read_only(member) && (eligible == "" || is_newer(member, eligible))) eligible = member
    }
    if (eligible != "" && !earlier_guards) return saved[eligible] <= DAMAGED && saved[first] || lacks_more(eligible, first) ? first : eligible
    if (eligible == "" || copy_has_keys[first] && branch_of(copy_history[first]) != branch_of(copy_history[eligible])) return first
    return copy_epoch[eligible] == copy_epoch[first] && in_sync_until[eligible] >= saved[first] ? eligible : first
    }
    function lacks_more(one, other,    member) {
    for (member in copy_epoch) if (lacks(line_of(one), member) && (member == other || !lacks(line_of(other), member))) return 1
    return 0
    }
    function is_newer(one, other) {
    if (is_displaced(one) != is_displaced(other)) return is_displaced(other)
    if (is_outrun(one) != is_outrun(other)) return is_outrun(other)
    if (copy_epoch[one] != copy_epoch[other]) return copy_epoch[one] > copy_epoch[other]
    if (was_master[one] != was_master[other]) return was_master[one]
    if (saved[one] != saved[other]) return saved[one] > saved[other]
    return one == named || other != named && one < other
    }
    function is_outrun(member,    other, own, its, further) {
    if (earlier_guards) return 0
    if (saved[member] <= DAMAGED) return 1
    read_entry(line_of(member), own)
    for (other in copy_epoch) {
    if (other == member || saved[other] <= DAMAGED) continue
    read_entry(line_of(other), its)
    further = own["id"] != "" && (its["id"] == own["id"] || its["parent"] == own["id"]) &&
    its["whole"] - own["whole"] > (own["whole"] == "" || its["id"] != own["id"] ? 0 : NOISE)
    if (further && own["whole"] + 0 && own["wrote"] - own["whole"] > 0 && lacks(line_of(member), other)) return 1
    if (lacks(line_of(other), member) && !is_later_branch(other, member)) continue
    if (further || lacks(line_of(member), other)) return 1
    }
    return 0
    }
    function is_later_branch(one, other) {
    return data_set_of(copy_history[one]) == data_set_of(copy_history[other]) &&
    branch_of(copy_history[one]) != branch_of(copy_history[other]) && saved[one] - saved[other] > CLOSE
    }
    function is_displaced(member) { return displaced[member] || count_of(displaced) && !copy_has_keys[member] }
    function copied(    member) {
    for (member in joins) if (joins[member] && runs(member) && (replid[member] != goal["replid"] || offset[member] < goal["offset"] + 0)) return "no"
    return joining >= goal["replicas"] + 0 ? "yes" : "no"
    }
  repair.awk: |
    function check() {
    if (state[me] == "absent") return "start"
    if (state[me] == "master" && vote[me] == me) return "healthy " me " " known[me]
    if (linked[me] && follows[me] == vote[me]) return "healthy " vote[me] " " known[me]
    return "repair"
    }
    function repair() {
    if (when_refused() != "") return when_refused()
    if (failovers) return "wait failover"
    if (split_vote && runs(me) && is_in_the_way()) return make_way()
    if (split_vote) return lasted("wait split", 10) ? (is_lone_master() && voters == members ? "replace " vote[me] " or-announce" : "failover") : "wait split"
    if (named == "") return "wait majority"
    if (claims[named] && state[named] != "master") return "wait claim"
    if (!runs(me)) return "wait " state[me] " " me
    if (is_left_behind() && has_nothing_more()) return "follow " named
    if (is_left_behind() && last != "confirm follow " named && !lasted("wait sync " named, 5)) return "wait sync " named
    if (state[named] == "master") return named == me || follows[me] == named ? "wait sync " named : confirmed("follow " named)
    if (is_unknown(named)) return "wait " state[named] " " named
    if (named == me && may_promote_itself(me)) return confirmed("promote")
    if (state[named] == "silent" && down[named] < majority) return "wait silent " named
    if (is_in_the_way()) return make_way()
    if (never_linked[me] && (gated[me] || !has_keys[me])) return confirmed("replace " named " by-another")
    if (is_lone_master()) return confirmed("replace " named " or-announce")
    return confirmed("replace " named "" (furthest == me && priority[me] && !other_masters && unknown == "" ? " or-promote" : ""))
    }
    function is_lone_master() { return state[me] == "master" && running == 1 && unknown == "" }
    function may_promote_itself(member) { return state[member] == "replica" && !never_linked[member] && (has_copied(member) || !synced) }
    function is_in_the_way(    member, eligible_waits) {
    for (member in state) {
    if (state[member] == "master" || priority[member] || joins[member]) return 0
    eligible_waits += rank[member] != "" && !is_read_only(member)
    }
    if (never_linked[me] && gated[me]) return 1
    return is_read_only(me) ? eligible_waits : !has_keys[me]
    }
    function make_way() { return lasted("wait promotion", never_linked[me] && gated[me] ? 3 : 2 * patience) ? "restart promotion" : "wait promotion" }
    function is_left_behind() {
    if (state[me] != "replica" || state[follows[me]] == "" || follows[me] == named) return 0
    return state[named] == "master" && other_masters == 1 && votes[named] == voters
    }
    function has_nothing_more() {
    return offset[named] >= offset[me] || linked[me] && linked[follows[me]] && follows[follows[me]] == named
    }
    function confirmed(action) { return last == "confirm " action && times >= confirmations() ? action : "confirm " action }
    function confirmations() { return named != me && may_promote_itself(named) && !other_masters && state[me] == "replica" ? 6 : 2 }
  election.awk: |
    function election() {
    if (state[me] == "replica" || state[me] == "absent") return "resume"
    if (state[named] == "absent") return "resume"
    if (named != "" && named != me && epoch[named] == newest) return replaced[named] ? "hold" : "follow " named
    if (replaced[me] || outvoted) return "hold"
    return other_masters && voters < members ? "hold" : "resume"
    }
    function stuck(    member) {
    if (named != "" && !down[named]) return "over"
    if (down[named] < majority || votes[named] < voters || !finds_down[me]) return "wait"
    if (failovers > candidates) return "wait"
    for (member in vote) if (finds_down[member] && member != named && member < me) return "wait"
    return named == me ? "wait" : "elect"
    }
  stop.awk: |
    function successor(    member, chosen) {
    if (state[me] != "master" || named != me || votes[me] < voters || vote[me] == "") return "none"
    if (failovers || down[me] || other_masters) return "none"
    for (member in state) {
    if (!linked[member] || follows[member] != me || !priority[member] || vote[member] == "") continue
    if (chosen == "" || turn(member) < turn(chosen)) chosen = member
    }
    return chosen == "" ? "none" : "promote " chosen "" (closed[me] && !gated[chosen] ? " open" : "")
    }
    function turn(member) {
    return (unsaved[member] == "yes") * 1e13 + priority[member] * 1000 + (unsaved[member] == "maybe") * 500 + \
    (ordinal[member] < 3 ? 2 - ordinal[member] : ordinal[member])
    }
    function told() {
    if (named != "" && named != me) return "done " named
    return named == me && votes[me] == voters && !failovers ? "failover" : "wait"
    }
    function leave(    member, following, coming) {
    if (!linked[me]) return "go"
    for (member in state) {
    if (member == me) continue
    following += linked[member] && follows[member] == follows[me]
    coming += state[member] == "replica" || state[member] == "busy"
    }
    return following < goal["replicas"] + 0 && coming >= goal["replicas"] + 0 ? "stay" : "go"
    }
    function stop(    action, member, equal) {
    action = election()
    if (action != "resume" || state[me] == "replica" || state[me] == "absent") return action
    if (voters < majority) return "give-up fewer than " majority " Sentinels answer"
    if (state[me] != "master" || named != me) return "hold"
    for (member in state) {
    if (linked[member] && offset[member] < offset[me]) return "wait"
    equal += linked[member]
    }
    return equal ? "failover" : "wait"
    }
  position.awk: |
    function describe(    at, until, before, parts) {
    if (files["saved"] == "" || files["synced"] == 0 && files["keys"] == "no" && !(is_dump() && files["history"] != "" && is_copied())) {
    return "rank=0:0:0 at=::::: keys=no"
    }
    until = higher(files["synced"] + interval, files["synced"] == 0 || record["marks"] != "" ? files["saved"] + 0 : 0)
    gsub("/", " ", record["before"])
    read_fields(record["before"], before)
    if (record["marks"] == "") {
    at = files["synced"] == 0 ? position_after_record() : files["epoch"] ":" short_id(files["repl-id"]) "::::"
    } else if (is_as_before(before["files"]) || is_cut()) {
    split(before["rank"], parts, ":")
    at = before["at"]; until = before["until"] + 0; files["saved"] = parts[3]; files["history"] = before["history"]
    if (is_cut() && split(at, parts, ":")) at = parts[1] ":" parts[2] ":0:" parts[4] ":" parts[5] ":" parts[6]
    } else {
    at = is_dump() ? position_of_dump() : position_of_appended()
    files["history"] = record["loads"] == "" || is_copied() ? record["history"] : before["history"]
    }
    if (record["run"] != "" && record["epoch"] - files["epoch"] > 0) { files["epoch"] = record["epoch"]; files["master"] = 0 }
    return "rank=" files["epoch"] ":" files["master"] ":" lower(files["saved"] + 0, until) " until=" until " at=" at \
    " history=" (files["history"] == "" ? first_history : files["history"]) " keys=" files["keys"] " files=" fingerprint()
    }
    function fingerprint() {
    if (!is_dump()) return "aof:" files["base"] ":" files["size"]
    if (short_id(files["repl-id"]) != "") return "dump:" short_id(files["repl-id"]) ":" files["repl-offset"]
    return "dump:" (files["ctime"] == "" ? files["saved"] : files["ctime"])
    }
    function is_as_before(earlier) {
    if (earlier == fingerprint()) return 1
    if (record["loads"] != "files" || is_copied()) return 0
    return is_dump() ? is_dump_after_record() : record["base"] == "" && files["base"] == 1
    }
    function is_cut(    m) {
    if (record["run"] != "" || is_dump() || is_copied()) return 0
    split(record["marks"], m, ":")
    return files["base"] == record["base"] && files["size"] - m[2] < 0
    }
    function is_dump() { return files["kind"] == "dump" }
    function is_dump_after_record() { return files["ctime"] - files["synced"] >= 0 }
    function is_copied() {
    if (short_id(files["repl-id"]) == "" || !is_dump_after_record()) return 0
    if (is_dump()) return 1
    return files["base"] == "" ? files["saved"] - files["ctime"] >= 0 : files["base"] + 0 > higher(record["base"] + 0, 1)
    }
    function position_after_record(    id, whole) {
    if (!is_copied() || !is_dump() && files["ctime"] - files["saved"] > 0) return ":::::"
    id = short_id(files["repl-id"])
    whole = higher(files["repl-offset"] + 0, 1)
    return least_epoch(id) ":" id ":" (is_dump() ? whole ":" (whole - 1) : ":") "::"
    }
    function position_of_dump(    id, m, past) {
    id = short_id(files["repl-id"])
    split(record["marks"], m, /[:,]/)
    if (record["run"] == "") return position_after_record()
    if (id != record["id"]) {
    past = match(record["past"], "(^|,)" id ":[0-9]*,") ? substr(record["past"], RSTART, RLENGTH) : ""
    if (past == "" && files["saved"] - files["synced"] >= 0) return position_after_record()
    gsub(/.*:|,/, "", past)
    record["epoch"] = past; record["id"] = id; record["parent"] = record["fork"] = ""
    } else if (files["ctime"] - files["synced"] > LATE) {
    record["wrote"] = files["repl-offset"]
    } else if (files["repl-offset"] - m[1] > NOISE) {
    record["wrote"] = m[5]
    }
    if (record["wrote"] == "none" && is_dump_after_record()) record["wrote"] = 0
    if (id != "" && files["repl-offset"] - m[1] <= NOISE) files["saved"] = lower(files["saved"] + 0, files["synced"] + 0)
    return position_at(files["repl-offset"] + 0)
    }
    function position_of_appended(    m, count, i, rewrites) {
    count = split(record["marks"], m, /[:,]/)
    if (m[2] == "" || record["run"] == "") return position_after_record()
    rewrites = files["base"] - record["base"]
    if (rewrites > 0 || !rewrites && files["size"] - m[2] > 0) {
    if (record["heard"] != "yes" || files["saved"] - files["synced"] > LATE) {
    return rewrites ? position_after_record() : position_between(m[1] + files["size"] - m[2])
    }
    record["wrote"] = m[5]
    }
    if (files["master"] != 1 && (m[1] - m[3] == 1 || m[3] - m[5] == 1) && record["wrote"] == m[5]) {
    record["wrote"] = higher(m[5] - LATE * USUAL_NOISE, lower(record["fork"] + 0, m[5] + 0))
    }
    if (rewrites > 0) return position_at(m[1] + 0)
    for (i = 1; i < count; i += 2) {
    if (!rewrites && files["size"] - m[i + 1] >= 0) return position_at(m[i] + files["size"] - m[i + 1])
    files["master"] = 0
    }
    return position_at(-1)
    }
    function position_between(least,    most) {
    if (record["heard"] == "yes") most = least + NOISE * (files["saved"] - files["synced"])
    if (short_id(files["repl-id"]) == record["id"] && files["ctime"] - files["saved"] >= 0) most = files["repl-offset"] - 1
    if (most == "" || record["id"] == "" || record["base"] == "") return position_after_record()
    return record["epoch"] ":" record["id"] ":" least ":" most ":" record["parent"] ":" higher(record["fork"] + 0, 1)
    }
    function position_at(whole,    wrote) {
    whole = whole < 0 ? 0 : higher(whole, 1)
    wrote = record["wrote"] == "none" || !whole ? record["wrote"] : lower(record["wrote"] + 0, whole - 1)
    return record["epoch"] ":" record["id"] ":" (record["id"] == "" ? "" : whole) ":" wrote ":" record["parent"] ":" higher(record["fork"] + 0, 1)
    }
  record.awk: |
    BEGIN { NOISE = 4096; USUAL_NOISE = 250; LATE = 3; CONVFMT = OFMT = "%.0f" }
    function short_id(id) { return id ~ /^0*$/ ? "" : substr(id, 1, 8) }
    function lower(one, other) { return one < other ? one : other }
    function higher(one, other) { return one > other ? one : other }
    function read_fields(line, f,    words, count, i, at) {
    count = split(line, words, " ")
    for (i = 1; i <= count; i++) {
    at = index(words[i], "=")
    f[substr(words[i], 1, at - 1)] = substr(words[i], at + 1)
    }
    }
    function next_record(    same_run, continued, steady, gapless, whole, m, wrote, quiet) {
    same_run = sample["run"] == record["run"]
    continued = same_run && (record["id"] == sample["id"] || record["id"] == sample["parent"] || record["id"] == "")
    steady = continued && sample["uptime"] - record["uptime"] <= 2
    gapless = steady && record["heard"] == "yes"
    if (sample["link"] != "up" && (sample["size"] == "" || sample["id"] == "" && !continued)) return "none"
    whole = sample["disk"] == "whole" || sample["disk"] == "rewriting" && steady && record["whole"] == "yes"
    split(record["marks"] ":::::", m, /[:,]/)
    quiet = has_written(continued, gapless, m[2]) ? 0 : lower(record["quiet"] + 1, 9)
    if (!gapless) m[1] = m[3] = m[5] = higher(sample["offset"] - 1, sample["fork"] + 0)
    if (!gapless || !has_same_files()) m[2] = m[4] = sample["size"]
    wrote = quiet ? record["wrote"] : m[5]
    if (quiet == 3 && wrote != "none") wrote = higher(wrote + 0, m[5] - NOISE)
    return "whole=" (whole ? "yes" : "no") " quiet=" quiet " epoch=" epoch_of_sample() \
    " id=" sample["id"] " wrote=" wrote " parent=" sample["parent"] " fork=" sample["fork"] " base=" sample["base"] \
    " marks=" sample["offset"] ":" sample["size"] "," m[1] ":" m[2] "," m[3] ":" m[4] " run=" sample["run"] " uptime=" sample["uptime"] \
    " heard=" (sample["link"] == "up" ? "yes" : "no") " changes=" sample["changes"] " saves=" sample["saves"] " history=" sample["history"] \
    (sample["size"] == "" ? " before=" record["before"] " past=" past_streams() : "")
    }
    function epoch_of_sample() {
    return sample["epoch"] != "" || sample["link"] == "up" && sample["id"] != record["id"] ? sample["epoch"] : least_epoch(sample["id"])
    }
    function least_epoch(id) { return record["epoch"] == "" ? "" : record["epoch"] + (record["id"] != "" && record["id"] != id) }
    function past_streams() {
    if (record["id"] == sample["id"] || record["run"] == "") return record["past"]
    return record["id"] ":" record["epoch"] "," substr(record["past"], 1, 200)
    }
    function has_same_files() { return record["base"] == sample["base"] && record["whole"] != "no" && sample["disk"] != "behind" }
    function has_written(continued, gapless, size) {
    if (record["history"] != sample["history"] || !continued && (record["run"] != "" || record["loads"] != "")) return 1
    if (sample["size"] != "" && has_same_files()) return sample["size"] + 0 > size + 0
    if (continued && (record["saves"] != sample["saves"] || !gapless && sample["link"] == "up")) return 1
    return sample["changes"] + 0 != record["changes"] + 0
    }
  follow.awk: |
    function follow(    own, text) {
    read_entry(line_of(me), own)
    text = history[named]
    if (text == "") text = own["wrote"] == "" ? first_history : copy_history[me]
    return text " " (gated[named] ? "closed" : "open") " " what_to_load(own) " " epoch[named]
    }
    function what_to_load(own,    id, end) {
    if (!copy_has_keys[me]) return "files"
    if (files["base"] == "" || files["gated"] != "yes") return files["starts"] + 0 >= 3 ? "damaged" : "files"
    id = short_id(files["repl-id"])
    end = files["repl-offset"] + 1
    if (id == "" || files["starts"] + 0 || end <= own["wrote"] + 0 || end < backlog_from[named]) return "nothing"
    return id == short_id(replid[named]) || id == short_id(replid2[named]) ? "dump" : "nothing"
    }
    function when_refused() {
    if (!closed[me] || linked[me] || follows[me] != named || state[named] != "master") return ""
    if (history[named] != "" && branch_of(history[named]) != branch_of(history[me])) return "restart history"
    if (may_be_new(named) && has_keys[me]) return "restart history"
    return gated[named] ? "" : "open"
    }
    function settle(    master) {
    master = state[me] == "master" ? me : follows[me]
    if (master != me && (!linked[me] || state[master] != "master" || replid[master] != replid[me])) return "stay"
    if (history[master] != "" && history[master] != history[me]) return "adopt " history[master]
    return gated[me] && gated[master] ? "close" : "stay"
    }
  room.awk: |
    function buffers(    mb, data, spare, most) {
    mb = 1024 * 1024
    data = memory["used"] - memory["backlog"] - memory["waiting"]
    spare = memory["limit"] ? memory["limit"] - 2 * data : 16384 * mb
    most = lower(lower(higher(data / 3, 64 * mb), 1024 * mb), spare / 4)
    if (memory["max"]) most = lower(most, (memory["max"] - data) / 4)
    return rounded(most / mb) " " higher(256, rounded(lower(data, spare / 2) / mb))
    }
    function rounded(most,    size) {
    for (size = 1; 2 * size <= most; size *= 2) continue
    return size
    }
    function tidy(    i, f, kind, newer, expired, harmless, chosen, spared) {
    for (i = 1; i <= asides; i++) {
    read_fields(aside[i], f)
    kind = f["kind"]
    harmless = kind ~ /^(stale|older|restored):/
    if (expired[kind]) return "delete " f["path"] " a newer copy of its kind has been there for 30 days"
    expired[kind] = f["days"] + 0 >= 30
    if (f["bounded"] == "yes" && newer[kind] >= 3) return "delete " f["path"] " there are three newer copies of its kind"
    if (f["bounded"] == "yes" && f["free"] != "" && f["free"] - f["size"] < 0 && (harmless || newer[kind] && !spared)) {
    chosen = f["path"]
    spared = harmless
    }
    newer[kind]++
    }
    return chosen == "" ? "keep" : "delete " chosen " Redis needs the room"
    }
  rounds.sh: |
    SEEN='' ACTION=''
    LAST='' TIMES=0 SINCE=0
    JOBS=
    consider() {
    local by_hand=
    SEEN=$(survey)
    if [ -e /data/conf/master ]; then by_hand=by-hand; fi
    ACTION=$(decide "$1" "last times=$TIMES seconds=$(seconds_since_begin) action=$LAST" "$SEEN" "$by_hand")
    if [ "$ACTION" != "$LAST" ] && [ "$ACTION" != claim ]; then begin "$ACTION"; fi
    TIMES=$((TIMES + 1))
    case $TIMES:$ACTION in
    30:failover) explain promotion | tee /data/conf/waiting >&2 ;;
    6:set-aside*) explain set-aside | tee /data/conf/waiting >&2 ;;
    6:wait*)
    explain ${ACTION#wait } | tee /data/conf/waiting >&2
    ;;
    esac
    }
    begin() {
    LAST=$1 TIMES=0 SINCE=$(date +%s)
    rm -f /data/conf/waiting
    }
    seconds_since_begin() {
    echo $(($(date +%s) - SINCE))
    }
    explain() {
    local by_hand="start with the data of this member: kubectl exec $POD -c split-brain-fix -- touch /data/conf/master"
    case $1 in
    majority) echo "Fewer than $MAJORITY of $REPLICAS Sentinels answer and name the same master." \
    "Other members may have newer data, so a Redis that has not started waits. If they are lost, $by_hand" ;;
    failover | claim) echo "Redis waits until another member is the master" ;;
    promotion) echo "The master is gone, and the Sentinels promote no member that runs. If that lasts, let the newest data start:" \
    "kubectl delete pod $(all_pods)" ;;
    set-aside) echo "Redis waits: the master lacks the data of this member, which cannot be set aside. Is its disk full?" ;;
    newest) echo "Redis waits for the member with the newest data: ${2-}" ;;
    missing) echo "Redis waits $PATIENCE s for the members that do not answer" ;;
    offer) echo "Redis waits for a member that has not said how new its data is. If its containers cannot start, $by_hand" ;;
    restore) echo "Redis waits for the restore: no member has data yet. See the logs of the restore containers." \
    "They run only when a pod starts: kubectl delete pod $(all_pods)" ;;
    join) echo "Redis waits for all $REPLICAS members: they copy $JOIN_HOST only if none has data of its own" ;;
    damaged) echo "Redis waits: the append-only file or dump of $2 is damaged, and no member has a sound copy." \
    "The log of its container redis says how to repair it" ;;
    refusing) echo "The member $2 refuses this pod, so nothing is changed. Compare passwords and certificates, and check maxclients" ;;
    loading) echo "The member $2 is loading its data" ;;
    busy) echo "The Redis of $2 is busy" ;;
    split) echo "The Sentinels name different masters since the same failover" ;;
    sync) echo "Redis is still not in sync with $2" ;;
    *) echo "The member ${2-} does not answer" ;;
    esac
    }
    all_pods() {
    local name short
    for name in $MEMBERS; do
    short=${name%%.*}
    printf '%s ' "$FULL_NAME-server-${short##*-}"
    done
    }
    nap() {
    local sleeper
    watch_jobs
    sleep "$1" &
    sleeper=$!
    until wait $sleeper || ! kill -0 $sleeper 2>/dev/null; do :; done
    }
    rest() {
    if [ -e /data/conf/woken ]; then return 0; fi
    (LIMIT=$1 exec_redis localhost subscribe redisha) >/dev/null 2>&1 &
    trap : USR1
    wait $! 2>/dev/null || kill $! 2>/dev/null || true
    trap '' USR1
    nap 0.3
    }
    start_job() {
    (set +e; "$@") &
    JOBS="$JOBS $!:$1:${2-}"
    }
    watch_jobs() {
    local job call before="$JOBS"
    JOBS=
    for job in $before; do
    call=${job#*:}
    if kill -0 "${job%%:*}" 2>/dev/null; then
    JOBS="$JOBS $job"
    else
    echo "The job ${call%%:*} of the guard has ended and is started again" >&2
    start_job "${call%%:*}" "${call#*:}"
    fi
    done
    }
    end_jobs() {
    local job
    for job in $JOBS; do
    if [ "${job#*:}" != record_position: ]; then kill "${job%%:*}" 2>/dev/null || true; fi
    done
    JOBS=
    }
  start.sh: |
    GUARDED='# guarded: the container split-brain-fix decides the role'
    FILES='' COPY='' DISPLACED=''
    read_own_copy() {
    if [ -n "$JOIN_HOST" ] && join_is_pending "$(data_files)"; then
    FILES='' COPY=joins
    else
    FILES=$(observe_files)
    COPY=$(decide describe "$FILES")
    fi
    }
    choose_role() {
    rm -f /data/conf/master /data/conf/ready
    DISPLACED=''
    read_own_copy
    begin start
    while :; do
    offer_copy
    if [ "$POD_MANAGEMENT" = OrderedReady ]; then : >/data/conf/ready; fi
    consider start
    if [ "$ACTION" = claim ]; then
    claim
    consider start
    fi
    case $ACTION:$SEEN in replica*"offer member=$ADDRESS "*) ;; replica*) ACTION='wait offer' ;; esac
    case $ACTION in
    master | replica* | join* | running) return ;;
    failover) ask_failover "$SEEN" || true ;;
    displace) displace ;;
    set-aside*) leave_copy "${ACTION#* }" || true ;;
    esac
    withdraw_claim
    if [ "$TIMES" -lt 5 ]; then
    nap 0.5
    else
    calm_sentinel
    follow_addresses
    nap 1
    fi
    done
    }
    offer_copy() {
    if [ "$COPY" = joins ]; then
    offer joins
    elif [ -e /data/conf/damaged ]; then
    offer 'rank=0:0:1 keys=no'
    else
    offer "$COPY${DISPLACED:+ displaces=$DISPLACED}"
    fi
    }
    displace() {
    local master member members
    master=$(echo "$SEEN" | agreed)
    if [ "$(redis_at "$master" client pause "$PAUSE" write)" != OK ]; then return 0; fi
    consider start
    if [ "$ACTION" = displace ] && [ "$(echo "$SEEN" | agreed)" = "$master" ]; then
    members="$(echo "$SEEN" | pick member state=replica | tr '\n' ' ')$master"
    echo "The master $master has no key, and this member has data that it lacks. These members restart: $members"
    DISPLACED=$(echo "$DISPLACED $members" | tr -s ', ' '\n' | grep . | sort -u | tr '\n' ,)
    offer_copy
    for member in $members; do redis_at "$member" shutdown nosave >/dev/null || true; done
    fi
    redis_at "$master" client unpause >/dev/null || true
    }
    configure() {
    if [ "$2" = running ]; then return 0; fi
    if [ "$2" != master ] && [ -e /data/conf/damaged ]; then leave_copy damaged; fi
    rm -f /data/conf/history /data/conf/unsynced "$GATE"
    if [ -n "$1" ] && [ "$COPY" != joins ]; then
    if [ "$2" = master ]; then begin_branch; else agree_to_copy "${4-}"; fi
    fi
    write_config "$@"
    }
    begin_branch() {
    local history
    history=$(decide branch "${SEEN-}" "offer member=$ADDRESS $COPY")
    begin_record "$history" || true
    note_history "$history" || true
    if can_gate; then echo closed >"$GATE"; fi
    }
    agree_to_copy() {
    local keys="$1"
    set -- $(decide follow "$SEEN" "$FILES")
    if [ "$3" = damaged ]; then leave_copy damaged || true; fi
    case $COPY in
    rank=0:0:[01]' '*) note_history "$1" ;;
    *) begin_record "$1" "$3" "$4"; store_line /data/conf/history "$1" ;;
    esac || true
    if can_gate; then echo "$2" >"$GATE"; fi
    if [ -n "$keys" ] && [ -z "$JOIN_HOST" ]; then echo "$3" >/data/conf/unsynced; fi
    }
    configure_master() {
    rm -f /data/conf/unsynced
    if ! can_gate; then rm -f "$GATE"; fi
    write_config "$GUARDED" master
    }
    write_config() {
    BUFFERS=''
    case $2:${3-} in
    master:) echo "$OWN ($ADDRESS) starts as master" ;;
    "join:$ADDRESS") echo "$OWN ($ADDRESS) starts as replica of $JOIN_HOST:${JOIN_PORT:?}" ;;
    *) echo "$OWN ($ADDRESS) starts as replica of $3" ;;
    esac
    {
    echo "$1"
    echo 'rdb-del-sync-files yes'
    redis_config "${3:-$ADDRESS}"
    if [ -e "$GATE" ]; then gate_users | sed 's/^/user /'; fi
    if grep -qsx closed "$GATE"; then gate_login; fi
    if [ -e /data/conf/history ]; then echo "proc-title-template \"$(title)\""; fi
    if [ "$2" = join ]; then join_config "$3"; fi
    if [ -e /data/conf/unsynced ]; then echo "replica-priority 0"; fi
    } >/data/conf/redis.conf.new
    mv /data/conf/redis.conf.new /data/conf/redis.conf
    }
    start_redis() {
    local left=50
    choose_role
    configure "$GUARDED" $ACTION
    while [ "$left" -gt 0 ] && [ -e /data/conf/redis.conf ] && [ -z "$(redis_at localhost ping)" ]; do
    sleep 0.2
    left=$((left - 1))
    done
    withdraw_claim
    withdraw_offer
    left=10
    while [ "$ACTION" = master ] && [ "$left" -gt 0 ] && [ "$(echo "$SEEN" | agreed)" != "$ADDRESS" ]; do
    if echo "$SEEN" | grep -q '^failover ' || ask_failover "$SEEN"; then break; fi
    nap 1
    SEEN=$(survey)
    left=$((left - 1))
    done
    }
  act.sh: |
    ask_failover() {
    local name member reply
    for name in $MEMBERS; do
    member=$(known_address "$name")
    member=${member:-$name}
    case $1 in *"failover member=$member "*) continue ;; *"vote member=$member "*) ;; *) continue ;; esac
    if [ "$member" = "${2-}" ]; then continue; fi
    reply=$(sentinel_at "$(host_of "$name")" sentinel failover "$GROUP") || reply='no answer'
    echo "asked the Sentinel of $name for a failover: $reply"
    case $reply in OK* | INPROG* | 'no answer') return 0 ;; esac
    done
    return 1
    }
    change_role() {
    local reply
    reply=$(redis_at localhost replicaof "$@") || true
    echo "told Redis 'replicaof $*': $reply" >&2
    case $reply in OK*) ;; *) return 1 ;; esac
    reconnect_clients localhost
    }
    reconnect_clients() {
    printf '%s\n' 'client kill type normal' 'client kill type pubsub' 'client unpause' 'config rewrite' |
    redis_at "$1" >/dev/null || true
    }
    PAUSE=15000
    pause_writes() {
    case $(redis_at localhost client pause "$PAUSE" write) in
    OK) ;;
    BUSY*) redis_at localhost -r 200 -i 0.005 client pause "$PAUSE" write | grep -qx OK ;;
    *) false ;;
    esac
    }
    resume_writes() {
    redis_at localhost client unpause >/dev/null || true
    }
    OFFERED='' OFFER_PROCESS='' CLAIM_PROCESS=''
    offer() {
    if [ "$1" = "$OFFERED" ] && kill -0 "$OFFER_PROCESS" 2>/dev/null; then return 0; fi
    withdraw_offer
    if [ "$1" = joins ]; then
    keep_saying client setname joins
    else
    keep_saying client setname copy:"$(echo "${1#rank=}" | tr ' ' /)"
    fi
    OFFER_PROCESS=$! OFFERED=$1
    }
    withdraw_offer() {
    if [ -n "$OFFER_PROCESS" ]; then kill "$OFFER_PROCESS" 2>/dev/null || true; fi
    OFFER_PROCESS='' OFFERED=''
    }
    claim() {
    keep_saying client setname claim
    CLAIM_PROCESS=$!
    }
    withdraw_claim() {
    if [ -n "$CLAIM_PROCESS" ]; then kill "$CLAIM_PROCESS" 2>/dev/null || true; fi
    CLAIM_PROCESS=
    }
    keep_saying() {
    local _
    (LIMIT='' exec_sentinel localhost -r -1 -i 1 "$@") >/dev/null 2>&1 &
    for _ in 1 2 3 4 5 6 7 8 9 10; do
    if sentinel_at localhost client list | grep -qF " name=$3 " || ! kill -0 $! 2>/dev/null; then return; fi
    sleep 0.05
    done
    }
    redis_config() {
    server_config redis
    echo "replica-announce-ip $ADDRESS"
    echo "replica-announce-port $REPLICATION_PORT"
    if [ "$1" != "$ADDRESS" ]; then echo "replicaof $1 $REPLICATION_PORT"; fi
    if is_read_only; then echo "replica-priority 0"; fi
    }
    restart_redis() {
    local how=
    case $1 in
    history) echo "The master has another history than this member, so Redis restarts and the two are compared" ;;
    *) echo "No member that runs can be promoted, so Redis restarts" ;;
    esac
    case $(redis_at localhost info persistence) in
    *aof_enabled:1*aof_rewrite_scheduled:0*aof_last_write_status:ok*) how=nosave ;;
    *) if skips_appended; then how=nosave; fi ;;
    esac
    rm -f /data/conf/starts
    redis_at localhost shutdown $how >/dev/null || true
    }
  step_down.sh: |
    open_events() {
    local pipe=/data/conf/events
    rm -f $pipe
    if ! mkfifo $pipe 2>/dev/null; then
    pipe=/dev/shm/redisha-events
    mkfifo $pipe
    fi
    exec 3<>$pipe
    rm $pipe
    }
    listen_to_sentinel() {
    while :; do
    LIMIT='' sentinel_at "$(host_of "$1")" subscribe +odown +try-failover +switch-master >&3
    sleep 2
    done
    }
    watch_elections() {
    local event unblocker=
    while read -r event <&3; do
    ADDRESS=$(own_address)
    case $event in
    *' #quorum '*)
    if [ -z "$unblocker" ] || ! kill -0 "$unblocker" 2>/dev/null; then
    unblock_election &
    unblocker=$!
    fi
    ;;
    "master $GROUP $ADDRESS "* | "$GROUP $ADDRESS "*) sit_out_election ;;
    +switch-master) wake_guard $$ ;;
    esac
    done
    }
    sit_out_election() {
    local end action
    until pause_writes; do
    case $(LIMIT=1 redis_state) in
    absent | refusing | replica) return ;;
    master | loading) pause_writes || return 0 ;;
    esac
    done
    end=$(($(date +%s) + 60))
    while is_before "$end" && [ "$(redis_at localhost role | head -n 1)" != slave ]; do
    action=$(decide election "$(survey)")
    case $action in
    follow*) if change_role "${action#* }" "$REPLICATION_PORT"; then return 0; fi ;;
    resume) break ;;
    esac
    sleep 0.1
    pause_writes || true
    done
    resume_writes
    }
    survey_sentinels() {
    local name
    for name in $MEMBERS; do
    survey_sentinel "$name" "$(last_address "$name" "$name")" &
    done
    wait
    }
    unblock_election() {
    local pause usual
    for pause in 3 2 2 5; do
    sleep "$pause"
    case $(decide stuck "$(LIMIT=1 survey_sentinels)") in over) return 0 ;; elect) ;; *) continue ;; esac
    restore_timeout
    usual=$(sentinel_at localhost sentinel master "$GROUP" | awk 'last == "failover-timeout" { print } { last = $1 }')
    if [ -z "$usual" ] || [ -e /data/conf/failover-timeout ]; then continue; fi
    echo "No Sentinel has won the election, so that of this member begins another"
    echo "$usual" >/data/conf/failover-timeout
    sentinel_at localhost sentinel set "$GROUP" failover-timeout 1000 >/dev/null || true
    sleep 0.5
    restore_timeout
    done
    }
    restore_timeout() {
    local file=/data/conf/failover-timeout
    if [ -e $file ] && [ "$(sentinel_at localhost sentinel set "$GROUP" failover-timeout "$(cat $file)")" = OK ]; then rm -f $file; fi
    }
  hand_over.sh: |
    leave() {
    if [ "$REPLICAS" -eq 1 ]; then return 0; fi
    LIMIT=1 redis_at localhost publish redisha:leaving "$ADDRESS" >/dev/null || true
    if [ "$(LIMIT=1 redis_state)" = replica ]; then
    sleep 0.2
    printf '%s\n' 'client kill type normal' 'client kill type pubsub' | redis_at localhost >/dev/null || true
    fi
    hand_over
    }
    hand_over() {
    local end needed
    end=$(($(date +%s) + HAND_OVER_SECONDS))
    case $(redis_state) in
    master) if [ "$QUICK_HAND_OVER" != true ] || ! hand_over_quickly "$end"; then hand_over_by_sentinel "$end"; fi ;;
    busy | silent | refusing) if [ "$(named_here)" = "$ADDRESS" ]; then hand_over_by_sentinel "$end"; fi ;;
    *) return 0 ;;
    esac
    needed=$(redis_at localhost config get min-replicas-to-write | sed -n 2p)
    while [ "${needed:-0}" != 0 ] && is_before "$end" && [ "$(decide leave "goal replicas=$needed" "$(survey)")" = stay ]; do sleep 0.2; done
    }
    hold_clients() {
    redis_at localhost publish redisha:hand-over "$ADDRESS" >/dev/null || true
    sleep 0.1
    }
    is_before() {
    [ "$(date +%s)" -lt "$1" ]
    }
    hand_over_quickly() {
    local epoch seen action successor senders others each
    epoch=$(next_epoch)
    seen=$(survey)
    action=$(decide successor "$seen")
    case $action in promote*open) set_gate open ;; promote*) ;; *) return 1 ;; esac
    successor=${action#* }
    successor=${successor% *}
    senders=$(find_senders "$seen")
    others=$(echo "$seen" | pick member state=replica | grep -vxF "$successor") || true
    if [ "$(echo "$senders" | wc -w)" -lt "$MAJORITY" ]; then return 1; fi
    hold_clients
    if ! swap_roles "$successor"; then
    echo "$successor did not take over, so a Sentinel is asked"
    return 1
    fi
    (
    tell_sentinels "$senders" "$successor" "$epoch"
    redis_at "$successor" publish redisha:hand-over "$ADDRESS" >/dev/null &
    for each in $others; do redirect "$each" "$successor" & done
    reconnect_clients localhost
    wait
    )
    await_votes "$successor" "$1"
    }
    next_epoch() {
    echo $(($(sed -n 's/^sentinel current-epoch //p' /data/conf/sentinel.conf | tail -n 1) + 1))
    }
    find_senders() {
    local each
    for each in $(echo "$1" | pick index vote); do peer_of "$(name_of "$each")" & done
    wait
    }
    peer_of() {
    sentinel_at "$(host_of "$1")" sentinel sentinels "$GROUP" | awk -v name="$1" '
    { value[last] = $1; last = $1 }
    END { if (value["runid"]) print name "=" value["ip"] "," value["port"] "," value["runid"] }'
    }
    swap_roles() {
    local successor="$1" deadline reply
    deadline=$(($(date +%s) + LIMIT + 1))
    set -- $(printf '%s\n' "client pause $PAUSE write" role 'client kill type normal' | redis_at localhost)
    if [ "${1-} ${2-}" != 'OK master' ]; then return 1; fi
    until has_all_writes "$successor" "$3"; do is_before "$deadline" || return 1; done
    is_before "$deadline" || return 1
    reply=$(redis_at localhost failover to "$successor" "$REPLICATION_PORT" force timeout 1) || true
    while [ "$reply" = OK ] && is_before "$deadline"; do
    case $(redis_at localhost role) in slave*connected*) return 0 ;; esac
    done
    redis_at localhost failover abort >/dev/null || true
    follows localhost "$successor"
    }
    has_all_writes() {
    local goal="$2"
    set -- $(redis_at "$1" role)
    [ "${2-} ${4-}" = "$ADDRESS connected" ] && [ "$5" -ge "$goal" ]
    }
    follows() {
    local master="$2"
    set -- $(redis_at "$1" role)
    [ "${1-} ${2-}" = "slave $master" ]
    }
    tell_sentinels() {
    local each
    for each in $1; do
    sentinel_at "$(host_of "${each%%=*}")" publish __sentinel__:hello "${each#*=},$3,$GROUP,$2,$MONITORED_PORT,$3" >/dev/null &
    done
    }
    redirect() {
    if follows "$1" "$ADDRESS" && redis_at "$1" replicaof "$2" "$REPLICATION_PORT" >/dev/null; then reconnect_clients "$1"; fi
    }
    await_votes() {
    local seen action
    while is_before "$2"; do
    sleep 0.5
    seen=$(survey)
    action=$(decide told "$seen")
    case $action in
    done*) echo "handed over to ${action#* }"; return ;;
    failover) ask_failover "$seen" "$ADDRESS" || true ;;
    esac
    done
    echo "the Sentinels have not named $1 within $HAND_OVER_SECONDS s"
    }
    knows_only_unfit_replicas() {
    sentinel_at localhost sentinel replicas "$GROUP" |
    awk 'last == "slave-priority" { all++; fit += $1 } { last = $1 } END { exit fit || !all }'
    }
    hand_over_by_sentinel() {
    local seen action=
    while is_before $(($1 - 6)) && knows_only_unfit_replicas; do sleep 0.5; done
    hold_clients
    while is_before "$1"; do
    if pause_writes; then
    seen=$(survey)
    action=$(decide stop "$seen")
    case $action in
    failover) if ask_failover "$seen" "$ADDRESS"; then action=hold; fi ;;
    follow*) if change_role "${action#* }" "$REPLICATION_PORT"; then echo "handed over to ${action#* }"; return; fi ;;
    give-up*) echo "no hand-over: ${action#* }"; resume_writes; return ;;
    resume) resume_writes; return ;;
    esac
    fi
    sleep 0.1
    done
    echo "no hand-over within $HAND_OVER_SECONDS s"
    case $action in hold | follow*) ;; *) resume_writes ;; esac
    }
  volume.sh: |
    observe_files() {
    local files saved epoch=0 master='' was_master=0 keys=no kind=dump unused=.manifest file
    files=$(data_files)
    if will_append && echo "$files" | grep -q '[.]aof$'; then kind="appended $(appended_size)" unused=$(path_of dump); fi
    files=$(echo "$files" | grep -v '[.]manifest$' | grep -vxF "$unused") || true
    saved=$(echo "$files" | while IFS= read -r file; do stat -c %Y "$file"; done 2>/dev/null | sort -n | tail -n 1)
    if [ ! -e /data/in-sync ] || [ -z "$saved" ]; then forget_record "${saved:-0}"; fi
    if [ -s /data/last-master ]; then read -r epoch master </data/last-master; fi
    if [ "${master%%.*}" = "${OWN%%.*}" ]; then was_master=1; fi
    if holds_keys "$files"; then keys=yes; fi
    echo "files kind=$kind saved=$saved synced=$(stat -c %Y /data/in-sync) epoch=$epoch master=$was_master keys=$keys" \
    "history=$(first_line /data/data-set) starts=$(grep -cs . /data/conf/starts) gated=$(can_gate && echo yes) $(dump_header)"
    echo "record $(first_line /data/in-sync)"
    }
    appended_size() {
    local place part
    place=$(path_of aof)
    if [ ! -e "$place" ]; then place=$(path_of aof-folder); fi
    awk '/ type b/ { printf "base=%s ", $4; exit }' "$place"/*.manifest || true
    appended_parts "$place" | while IFS= read -r part; do stat -c %s "$part"; done | awk '{ sum += $1 } END { printf "size=%.0f", sum }'
    } 2>/dev/null
    dump_header() {
    head -c 300 "$(path_of dump)" >/data/conf/format.head || return 0
    redis-check-rdb /data/conf/format.head | awk '/AUX FIELD (ctime|repl-id|repl-offset) / { gsub(/[^0-9a-f]/, "", $7); printf "%s=%s ", $5, $7 }'
    } 2>/dev/null
    holds_keys() {
    local file
    echo "$1" | while IFS= read -r file; do
    if [ "${file##*.}" != manifest ] && [ -s "$file" ] && ! is_empty_dump "$file"; then echo "$file"; fi
    done | grep -q .
    }
    is_empty_dump() {
    local report
    if [ "$(stat -c %s "$1")" -gt 1000 ] || grep -q SELECT "$1"; then return 1; fi
    report=$(redis-check-rdb "$1" 2>&1) && echo "$report" | grep -q ' 0 keys read'
    }
    write_record() {
    echo "$1" 1<>/data/in-sync && sync /data/in-sync
    }
    begin_record() {
    local sizes
    sizes="base=$(echo "$FILES" | pick base files) marks=0:$(echo "$FILES" | pick size files)"
    write_record "wrote=none $sizes history=$1 loads=${2-} epoch=${3-} before=$(echo "$COPY" | tr ' ' /)"
    }
    forget_record() {
    true >/data/in-sync && touch -d "@$1" /data/in-sync
    }
    record_position() {
    while sleep 0.3; do
    if [ ! -e /data/conf/redis.conf ]; then continue; fi
    if [ -z "$(redis_at localhost ping)" ]; then sleep 0.5; continue; fi
    LIMIT='' redis_at localhost -r 300 -i 1 info | record_replies
    done 2>/dev/null
    }
    record_end() {
    LIMIT=1 redis_at localhost info | record_replies
    } 2>/dev/null
    record_replies() {
    local record
    FOLDER=$(path_of aof-folder) awk -W interactive -v address="$(own_address)" \
    -v name="$(will_append && next_setting appendfilename appendonly.aof)" \
    -f "$SCRIPTS/record.awk" -f "$SCRIPTS/samples.awk" | while read -r record; do write_record "$record"; done
    }
    await_record() {
    local stream _
    stream=$(redis_at localhost info | awk -F '[:\r]' '
    { value[$1] = substr($2, 1, 8) }
    END { print "id=" (value["repl_backlog_active"] == 1 ? value["master_replid"] : ".*") " .* run=" value["run_id"] " " }')
    for _ in 1 2 3 4 5 6 7 8; do
    if head -n 1 /data/in-sync | grep -q " $stream"; then
    store_line /data/data-set "$(first_line /data/conf/history)" || true
    remember "$1" || true
    return
    fi
    sleep 0.2
    done
    return 1
    }
    leave_copy() {
    tidy_set_aside || true
    FACTS=$(decide facts "$SEEN") set_aside "$1" || return
    rm -f /data/in-sync /data/data-set /data/conf/damaged /data/conf/starts
    tidy_set_aside || true
    read_own_copy
    }
    take_over_links() {
    local held="$ASIDE/held" next=/data/data-set.next copy
    if [ -e $next ] && find "$(path_of aof-folder)" -name '*.base.*' -newer $next 2>/dev/null | grep -q .; then mv $next /data/data-set; fi
    if [ -d "$held" ] && [ "$(first_line "$held/last-master")" != "$(first_line /data/last-master)" ] && [ -n "$(data_files)" ] &&
    ! holds_keys "$(data_files)" && holds_keys "$(find "$held" -type f ! -name data-set ! -name last-master)"; then
    copy=$ASIDE/$(date -u +%Y%m%dT%H%M%SZ)-other-data-set
    mv "$held" "$copy" || return
    say_set_aside "$copy"
    fi
    rm -rf "$held" "$held.new" $next
    }
  data_files.sh: |
    config_lines() {
    local name value included
    while read -r name value || [ -n "$name" ]; do
    case $name in
    [Ii][Nn][Cc][Ll][Uu][Dd][Ee])
    value=${value#[\"\']}
    for included in ${value%[\"\']}; do
    if [ -r "$included" ]; then config_lines "$included"; fi
    done
    ;;
    *) printf '%s %s\n' "$name" "$value" ;;
    esac
    done <"$1"
    }
    next_setting() {
    (cd /data && config_lines "${NEXT_CONF:-/readonly-config/redis.conf}") | awk -v name="$1" -v value="$2" '
    tolower($1) == name { value = substr($0, length(name) + 2) }
    END { gsub(/^["\047]|["\047]?\r?$/, "", value); print value }'
    }
    will_append() {
    next_setting appendonly no | grep -qix yes
    }
    path_of() {
    local dir
    dir=$(next_setting dir /data)
    case $dir in /*) ;; *) dir=/data/$dir ;; esac
    case $1 in
    dump) echo "${dir%/}/$(next_setting dbfilename dump.rdb)" ;;
    aof-folder) echo "${dir%/}/$(next_setting appenddirname appendonlydir)" ;;
    aof) echo "${dir%/}/$(next_setting appendfilename appendonly.aof)" ;;
    esac
    }
    is_data() {
    case $1 in *.rdb | *.aof | *.manifest) return 0 ;; esac
    if head -c 9 "$1" | grep -qE '^(REDIS0|VALKEY0|\*[0-9]|#TS:)'; then return 0; fi
    [ "$1" = "$(path_of dump)" ] || [ "$1" = "$(path_of aof)" ]
    }
    data_files() {
    local file
    finish_set_aside >&2 || true
    find /data \( -path /data/conf -o -path /data/conf-logins -o -path '/data/damaged*' -o -path /data/restore -o -path "$ASIDE" \
    -o -path "/data/$(next_setting backupdirname backupdir)" -o -name .snapshot -o -name .zfs \) -prune \
    -o -type f ! -name 'temp-*' ! -name dump.rdb_ \
    ! -name 'last-master*' ! -name 'data-set*' ! -name in-sync -print 2>/dev/null | sort | while IFS= read -r file; do
    if is_data "$file"; then echo "$file"; fi
    done
    }
    appended_parts() {
    local manifest
    manifest=$(find "$1" -name '*.manifest' ! -path "*/$(next_setting backupdirname backupdir)/*" | head -n 1)
    if [ -n "$manifest" ]; then
    awk -v folder="${manifest%/*}" '$1 == "file" && !/ type h/ { print folder "/" $2 }' "$manifest"
    else
    find "$1" -type f \( -name '*.aof' -o -name "$(next_setting appendfilename appendonly.aof)" \) | head -n 1
    fi
    }
    prepare_files() {
    local dump folder file appended
    finish_set_aside || return
    dump=$(path_of dump) folder=$(path_of aof-folder) file=$(path_of aof)
    rm -f "${dump%/*}"/temp-[0-9]*.rdb "${dump%/*}"/temp-rewriteaof-*.aof "$folder"/temp-*
    appended=$(find "$folder" "$file" -type f 2>/dev/null) || true
    if will_append; then
    if [ -z "$appended" ] && [ -e "$dump" ]; then ln "$dump" "$file"; fi
    elif [ -n "$appended" ]; then
    if grep -qs '^replicaof ' /data/conf/redis.conf ||
    { [ -e "$dump" ] && [ -z "$(find "$folder" "$file" -type f ! -name '*.manifest' -newer "$dump" 2>/dev/null)" ]; }; then
    move_aside stale "$appended"
    else
    move_aside newer "$appended"
    fi
    fi
    }
    has_started_twice() {
    [ -n "$(sed -n 2p /data/conf/starts 2>/dev/null)" ]
    }
    check_files() {
    local tool=redis-check-aof file status=0
    rm -f /data/conf/damaged
    file=$(path_of aof)
    if ! will_append; then
    tool=redis-check-rdb file=$(path_of dump)
    elif [ ! -e "$file" ]; then
    file=$(path_of aof-folder)/${file##*/}.manifest
    fi
    if [ -e "$file" ]; then $tool "$file" >/dev/null 2>&1 || status=$?; fi
    if [ $status -eq 1 ]; then
    echo "$file" >/data/conf/damaged
    echo "The data in $file is damaged. It is set aside as soon as another member is the master. If none has a copy, save the" \
    "files. Cut an append-only file at the damage (redis-check-aof --fix), or put a backup in their place and delete" \
    "/data/in-sync. Then delete this pod."
    fi
    }
    DISABLED="^rename-command +[\"']?([a-z_]+)[\"']? +(\"\"|'')"
    holds_disabled_command() {
    local name
    will_append || return 1
    for name in $(config_lines /data/conf/redis.conf | grep -iE "$DISABLED" | tr -d "\"'" | awk '{ print $2 }'); do
    if grep -qsiE "^$name.$" "$(path_of aof-folder)"/*.aof "$(path_of aof)"; then return 0; fi
    done
    return 1
    }
    rewrite_appended() {
    local socket=/data/conf/rewrite.socket state
    echo "The append-only files have a command that is disabled now, so they are rewritten first."
    config_lines /data/conf/redis.conf | grep -viE "$DISABLED" |
    grep -iE '^(dir|databases|loadmodule|rename-command|append(only|filename|dirname)|proto-max-bulk-len) ' |
    awk -v socket=$socket '{ print } END { print "port 0\nsave \"\"\nloglevel warning\nunixsocket", socket }' | redis-server - "$@" &
    until redis-cli -s $socket bgrewriteaof 2>/dev/null | grep -q '^Background'; do
    kill -0 $! 2>/dev/null || return 1
    sleep 0.2
    done
    while state=$(redis-cli -s $socket info persistence) && echo "$state" | grep -qE '^aof_rewrite_(in_progress|scheduled):1'; do sleep 0.2; done
    kill $!
    wait $!
    }
  set_aside.sh: |
    ASIDE=/data/set-aside
    MOVING=$ASIDE/moving
    set_aside() {
    local files
    files=$(data_files)
    if [ -n "$files" ]; then move_aside "$1" "$files"; fi
    }
    move_aside() {
    local copy
    finish_set_aside || return
    while copy=$ASIDE/$(date -u +%Y%m%dT%H%M%SZ)-$1 && [ -e "$copy" ]; do sleep 1; done
    if ! begin_move "$copy" "$2"; then
    rm -rf "$copy" $MOVING.new
    return 1
    fi
    sync $ASIDE /data && finish_set_aside
    }
    begin_move() {
    local mark
    mkdir -p "$1" && echo "${FACTS-}" >"$1/facts" || return
    for mark in /data/data-set /data/last-master; do
    if [ -e $mark ]; then cp -p $mark "$1" || return; fi
    done
    printf '%s\n' "$1" "$2" >$MOVING.new && sync $MOVING.new && mv $MOVING.new $MOVING
    }
    finish_set_aside() {
    local copy file target
    if [ ! -e $MOVING ]; then return 0; fi
    {
    read -r copy
    while IFS= read -r file; do
    target=$copy${file#/data}
    if [ -e "$file" ]; then
    mkdir -p "${target%/*}" && mv "$file" "$target" && sync "$target" "${target%/*}" "${file%/*}" || return
    fi
    done
    } <$MOVING
    sync "$copy" && rm $MOVING && sync $ASIDE || return
    say_set_aside "$copy"
    }
    say_set_aside() {
    local copy="$1" why
    case $copy in
    *-damaged) why="The append-only file or dump was damaged" ;;
    *-stale) why="Redis no longer appends, and its dump or its master is newer than its append-only files" ;;
    *-older) why="This member has missed too many starts to be compared with the master" ;;
    *-newer) why="This member had newer data than it starts with" ;;
    *) why="This member had the data of another data set than the master" ;;
    esac
    echo "$why. The files are now in $copy; 'redisha status' says what you can do with them."
    }
    tend_set_aside() {
    local copy
    for copy in "$ASIDE"/*Z-newer "$ASIDE"/*Z-other-data-set; do
    if [ -d "$copy" ]; then
    redis_at localhost eval "return redis.error_reply('SETASIDE see redisha status')" 0 >/dev/null || true
    break
    fi
    done
    tidy_set_aside || true
    }
    observe_set_aside() {
    local copy kind size
    for copy in "$ASIDE"/*Z-* /data/restore/before-*.rdb; do
    if [ ! -e "$copy" ]; then continue; fi
    case $copy in
    *' '*) continue ;;
    *.rdb) kind=$(find "$copy" -newer /data/restore/expire-from | sed 's/.*/restore/') ;;
    *) kind=${copy##*Z-}:$(first_line "$copy/data-set" | cut -d . -f 1) ;;
    esac
    size=$(find "$copy" -type f ! -name data-set ! -name last-master ! -name facts -exec stat -c %s {} \; |
    awk '{ sum += $1 } END { if (NR) printf "%.0f", sum / 1024 }')
    if [ -z "$kind" ] || [ -z "$size" ]; then continue; fi
    echo "aside path=$copy kind=$kind days=$((($(date +%s) - $(stat -c %Y "$copy")) / 86400)) size=$size" \
    "free=$(df -Pk /data | awk 'END { print $(NF - 2) }') bounded=$(if [ -e "$copy/facts" ]; then echo yes; fi)"
    done
    } 2>/dev/null
    tidy_set_aside() {
    local copies copy
    while copies=$(observe_set_aside) && [ -n "$copies" ]; do
    set -- $(decide tidy "$(echo "$copies" | sort -r)")
    if [ "${1-}" != delete ]; then return 0; fi
    copy=$2
    shift 2
    rm -r "$copy" || return
    echo "Deleted $copy: $*."
    done
    }
  gate.sh: |
    GATE=/data/conf/gate
    can_gate() {
    if [ -n "$JOIN_HOST" ] || [ "${CUSTOM_COMMAND:-true}" = true ]; then return 1; fi
    if [ -n "${AUTH-}" ] && ! has_own_login; then return 1; fi
    ! tr -d "\"'\r" </readonly-config/redis.conf | awk '{ name = tolower($1); print name, (name == "rename-command" ? tolower($2) : $2) }' |
    grep -vxE '(aclfile|requirepass|(master|primary)auth) (replace-default-auth)?' |
    grep -qxE '(aclfile|include|requirepass|(master|primary)(user|auth)) .*|user default|rename-command (config|shutdown)'
    }
    has_own_login() {
    follows_secrets && [ -e "$STATE/redis.login" ]
    }
    gate_name() {
    local history
    history=$(first_line /data/conf/history)
    echo "$1@${history%%,*}"
    }
    gate_users() {
    local rights='+psync +sync +replconf +ping' open='on nopass' passwords=' nopass'
    if [ ! -e $GATE ]; then return 0; fi
    if has_own_login; then
    passwords=$(password_rules redis)
    if ! grep -qx open "$STATE/redis.access"; then open=off; fi
    echo "$(gate_name redisha) reset on$passwords $rights"
    fi
    echo "$(gate_name default) reset on$passwords $rights"
    echo "$(gate_name open) reset $open $rights"
    }
    gate_login() {
    if has_own_login; then
    links redis
    elif grep -qsx closed $GATE; then
    printf '%s\n' "masteruser $(gate_name open)" 'masterauth none'
    else
    printf '%s\n' 'masterauth ""' 'masteruser ""'
    fi
    }
    set_gate() {
    echo "$1" >$GATE
    gate_login | sed 's/^/config set /' | redis_at localhost >/dev/null || true
    }
    title() {
    echo "{title} {listen-addr} {server-mode}$(if [ -e $GATE ]; then echo ' gated=yes'; fi) history=$(first_line /data/conf/history)"
    }
    note_history() {
    store_line /data/conf/history "$1" && store_line /data/data-set "$1"
    }
    change_history() {
    note_history "$1" || true
    if [ -e $GATE ]; then
    if replace_gate_users; then
    set_gate "$(first_line $GATE)"
    elif has_own_login; then
    return 0
    else
    echo "Redis does not accept the command ACL. Until it restarts, this member follows any master that the Sentinels name."
    set_gate open
    rm $GATE
    fi
    fi
    redis_at localhost config set proc-title-template "$(title)" >/dev/null || true
    }
    replace_gate_users() {
    local acl users
    acl=$(first_line "$STATE/acl-command" | grep . || echo acl)
    users=$(echo "$acl users" | redis_at localhost) || return
    {
    echo "$users" | grep -E '^(open|default|redisha)@[0-9a-f]{8}[.]' | sed 's/^/deluser /'
    gate_users | sed 's/^/setuser /'
    } | ACL=$acl awk '{ print ENVIRON["ACL"], $0 }' | redis_at localhost | tail -n 1 | grep -qx OK
    }
    settle_gate() {
    local history action
    history=$(first_line /data/conf/history)
    history=${history:-$(first_line /data/data-set | grep . || echo "$FIRST_HISTORY")}
    case $SEEN in
    *" closed=yes history=$history"*) return ;;
    *" history=$history"*) ;;
    *) change_history "$history" ;;
    esac
    action=$(decide settle "$(survey_redis "$OWN" "$ADDRESS")" "$(survey_redis "$(member_at "$1" | grep . || echo "$1")" "$1")")
    case $action in
    adopt*) change_history "${action#* }" ;;
    close) set_gate closed ;;
    esac
    }
  samples.awk: |
    BEGIN { FS = "[:\r]"; folder = ENVIRON["FOLDER"] }
    /^(NOAUTH|NOPERM|ERR)/ { exit }
    /^(run_id|uptime_in_seconds|loading|role|rdb_|repl_|aof_|master_|second_)/ { info[$1] = $2 }
    /^master_host:/ { info[$1] = substr($0, 13, length($0) - 13) }
    /^# Keyspace/ {
    if (!taken++) read_fields(find("/data/in-sync", "", 0), record)
    take_sample()
    line = info["loading"] == 1 || sample["history"] == "" ? "none" : next_record()
    delete info
    if (line == "none") next
    read_fields(line, record)
    if (record["whole"] == "yes") print line
    fflush()
    }
    function take_sample(    master, first) {
    master = info["role"] == "master"
    read_fields("run=" short_id(info["run_id"]) " uptime=" info["uptime_in_seconds"] " offset=" info["master_repl_offset"] \
    " id=" (info["repl_backlog_active"] == 1 ? short_id(info["master_replid"] "") : "") " parent=" short_id(info["master_replid2"] "") \
    " fork=" higher(info["second_repl_offset"] - 1, 0) " changes=" info["rdb_changes_since_last_save"] " saves=" info["rdb_last_save_time"] \
    " history=" find("/data/conf/history", "", 1) " epoch= base= size= disk=whole", sample)
    sample["link"] = master ? "up" : info["master_last_io_seconds_ago"] > LATE ? "silent" : info["master_link_status"]
    if (sample["link"] == "up" && find("/data/conf/sentinel.conf", "^sentinel monitor ", 4) == (master ? address : info["master_host"])) {
    sample["epoch"] = find("/data/conf/sentinel.conf", "^sentinel config-epoch ", 4)
    }
    if (name == "" || info["loading"] == 1) return
    sample["base"] = find(folder "/" name ".manifest", " type b", 4)
    if (info["aof_base_size"] == "0" && measure == "") {
    measure = "stat -c %s \"$FOLDER\"/*.base.*"
    measure | getline uncounted
    close(measure)
    }
    sample["size"] = (info["aof_current_size"] + info["aof_buffer_length"] + (info["aof_base_size"] == "0" ? uncounted : 0)) ""
    first = folder "/temp-" name ".incr"
    if (info["aof_rewrite_in_progress"] == 1) sample["disk"] = (getline line <first) < 0 ? "rewriting" : "behind"
    close(first)
    if (info["aof_enabled"] != 1 || info["aof_rewrite_scheduled"] == 1 || info["aof_last_write_status"] != "ok") sample["disk"] = "behind"
    }
    function find(file, pattern, number,    text, words, found) {
    while (found == "" && (getline text <file) > 0) if (pattern == "" || text ~ pattern) found = text
    close(file)
    split(found, words, " ")
    return number ? words[number] "" : found
    }
  upkeep.sh: |
    sentinel_config() {
    local master="$1" name peer id other=0
    echo "sentinel myid $(env | sed -n "s/^SENTINEL_ID_$INDEX=//p")"
    echo "sentinel monitor $GROUP $master $MONITORED_PORT $QUORUM"
    server_config sentinel
    echo "sentinel announce-ip $ADDRESS"
    echo "sentinel announce-port $PEER_PORT"
    echo "sentinel config-epoch $GROUP $2"
    echo "sentinel leader-epoch $GROUP $2"
    echo "sentinel current-epoch $2"
    for name in $MEMBERS; do
    peer=$(last_address "$name")
    id=$(env | sed -n "s/^SENTINEL_ID_$other=//p")
    other=$((other + 1))
    if [ -z "$peer" ]; then continue; fi
    if [ "$peer" != "$master" ]; then echo "sentinel known-replica $GROUP $peer $MONITORED_PORT"; fi
    if [ "$name" != "$OWN" ] && [ -n "$id" ]; then echo "sentinel known-sentinel $GROUP $peer $PEER_PORT $id"; fi
    done
    }
    without_quorum() {
    sed "/^sentinel monitor /s/ [0-9]*\$/ $((REPLICAS + 1))/"
    }
    has_quorum() {
    ! grep -q "^sentinel monitor $GROUP .* $((REPLICAS + 1))$" /data/conf/sentinel.conf
    }
    allow_elections() {
    if has_quorum; then return 0; fi
    if [ -n "$JOIN_HOST" ] && ! is_known; then return 1; fi
    if sentinel_at localhost sentinel master "$GROUP" | grep -q s_down; then return 1; fi
    if survey_sentinel "$(member_at "$(named_here)")" - | grep -q '^claim '; then return 1; fi
    [ "$(sentinel_at localhost sentinel set "$GROUP" quorum "$QUORUM")" = OK ]
    }
    watch_addresses() {
    local before
    while :; do
    if [ -e /data/conf/ready ]; then sleep "$INTERVAL"; else sleep 2; fi
    before=$(first_line /data/conf/addresses)
    note_addresses address_of
    if [ "$(first_line /data/conf/addresses)" != "$before" ]; then wake_guard $$; fi
    done
    }
    present() {
    last_address "$(member_at "$1")" "$1"
    }
    follow_addresses() {
    local view named master
    if [ ! -e /data/conf/moved ]; then return 0; fi
    ADDRESS=$(own_address)
    readdress_redis
    view=$(survey_sentinel "$OWN" "$ADDRESS")
    case $view in *"failover "*) return ;; vote*) ;; *) return ;; esac
    named=$(echo "$view" | pick names vote)
    master=$(present "$named")
    if [ "$master" = "$named" ] && [ "$(cat /data/conf/moved)" = followed ]; then return; fi
    echo followed >/data/conf/moved
    echo "An announce Service has a new address; Sentinel restarts with $master as the master"
    sentinel_config "$master" "$(echo "$view" | pick epoch vote)" |
    if has_quorum; then cat; else without_quorum; fi >/data/conf/sentinel.conf.next
    cp /data/conf/sentinel.conf.next /data/conf/sentinel.conf
    sentinel_at localhost shutdown >/dev/null || true
    mv /data/conf/sentinel.conf.next /data/conf/sentinel.conf
    }
    readdress_redis() {
    local announced followed
    announced=$(redis_at localhost config get replica-announce-ip | tail -n 1)
    if [ "$(present "$announced")" != "$announced" ]; then
    printf '%s\n' "config set replica-announce-ip $ADDRESS" 'client kill type master' | redis_at localhost >/dev/null || true
    fi
    followed=$(survey_redis "$OWN" "$ADDRESS" | pick follows)
    if [ "$(present "$followed")" != "$followed" ]; then
    redis_at localhost replicaof "$(present "$followed")" "$REPLICATION_PORT" >/dev/null || true
    fi
    }
    FORGOTTEN=
    forget_strangers() {
    local strangers seen
    strangers=$(printf '%s\n' "sentinel sentinels $GROUP" "sentinel replicas $GROUP" | sentinel_at localhost |
    awk 'NR == FNR { if (!named[$1]++) member[$2] = 1; next }
    last == "ip" { ip = $1 }
    last == "flags" && /s_down/ && !(ip in member) { print ip }
    { last = $1 }' /data/conf/addresses - | sort -u | tr '\n' ' ')
    if [ -z "$strangers" ] || [ "$strangers" = "$FORGOTTEN" ]; then return 0; fi
    if [ $(($(date +%s) / PATIENCE % REPLICAS)) -ne "$INDEX" ]; then return 1; fi
    seen=$(survey)
    case $seen in *'failover '*) return 0 ;; esac
    if [ "$(echo "$seen" | grep -cE ' (master=up|state=master|link=up) ')" -lt $((2 * REPLICAS)) ]; then return 0; fi
    echo "Sentinel forgets what is no longer a member: $strangers"
    if [ "$(sentinel_at localhost sentinel reset "$GROUP")" = 1 ]; then FORGOTTEN=$strangers; fi
    }
    CALM_SINCE=0 USED_BEFORE=
    calm_sentinel() {
    local now used
    now=$(date +%s)
    if [ $((now - CALM_SINCE)) -lt 10 ]; then return 0; fi
    used=$(sentinel_at localhost info cpu | awk -F: '/^used_cpu_(sys|user):/ { sub(/\r/, ""); sum += $2 } END { if (NR) print int(sum) }')
    if [ -n "$USED_BEFORE" ] && [ $(((used - USED_BEFORE) * 2)) -gt $((now - CALM_SINCE)) ] &&
    sentinel_at localhost sentinel master "$GROUP" | grep -x -A 1 flags | grep -qx master; then
    echo "Sentinel used $((used - USED_BEFORE)) s of processor time in $((now - CALM_SINCE)) s; it gets new connections"
    sentinel_at localhost sentinel reset "$GROUP" >/dev/null || true
    fi
    CALM_SINCE=$now USED_BEFORE=$used
    }
  catch_up.sh: |
    BUFFERS=
    size_buffers() {
    local memory sizes most
    if [ "$REPLICAS" -eq 1 ] || [ ! -s /data/conf/memory-limit ]; then return 0; fi
    memory=$(redis_at localhost info memory | awk -F '[:\r]' '
    { value[$1] = $2 }
    END {
    if (!value["used_memory"]) exit
    print "used=" value["used_memory"], "backlog=" value["mem_replication_backlog"], "waiting=" value["mem_not_counted_for_evict"],
    "max=" value["maxmemory"]
    }')
    if [ -z "$memory" ]; then return 0; fi
    sizes=$(decide buffers "memory $memory${1:+ max=$1} limit=$(first_line /data/conf/memory-limit)")
    most=${sizes#* }
    if [ "${sizes% *}" != "${BUFFERS% *}" ]; then set_unless_configured repl-backlog-size '' "${sizes% *}mb" || return 0; fi
    if [ "$most" != "${BUFFERS#* }" ]; then
    set_unless_configured client-output-buffer-limit '.*(replica|slave)' "replica ${most}mb $((most / 4))mb 60" || return 0
    fi
    BUFFERS=$sizes
    }
    set_unless_configured() {
    (cd /data && config_lines /readonly-config/redis.conf) | grep -qiE "^$1 $2" || [ "$(redis_at localhost config set "$1" "$3")" = OK ]
    }
    note_memory_limit() {
    cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null |
    awk '{ limit = $1 } END { print limit ~ /^[0-9]+$/ ? limit : 0 }' >/data/conf/memory-limit
    }
    skips_appended() {
    grep -qsxE 'dump|nothing' /data/conf/unsynced
    }
    allow_promotion() {
    local reply priority
    if [ ! -e /data/conf/unsynced ]; then return 0; fi
    if skips_appended && { ! reply=$(redis_at localhost config set appendonly yes) || [ "$reply" != OK ]; }; then
    echo "This member is not ready, since Redis does not switch its append-only files on again: ${reply:-no answer}"
    return 1
    fi
    priority=$(if is_read_only; then echo 0; else next_setting replica-priority "$(next_setting slave-priority 100)"; fi)
    if [ "$(redis_at localhost config set replica-priority "$priority")" = OK ]; then rm /data/conf/unsynced; fi
    }
  trigger-failover-if-master.sh: |
    #!/bin/sh
    set -eu
    . "${0%/*}/own_copy.sh"
    . "$SCRIPTS/redisha.sh"
    if has_no_guard; then
    for part in observe.sh act.sh hand_over.sh; do . "$SCRIPTS/$part"; done
    ADDRESS=$(own_address)
    leave
    exit 0
    fi
    end=$(($(date +%s) + HAND_OVER_SECONDS))
    until [ -e /data/conf/stopped ] || [ "$(date +%s)" -ge "$end" ]; do sleep 0.2; done
  join.sh: |
    join_is_pending() {
    [ ! -e /data/last-master ] && { [ -z "$1" ] || [ -e /data/joining ]; } && ! is_shut old
    }
    join_config() {
    : >/data/joining
    echo "replica-priority 0"
    [ "$1" = "$ADDRESS" ] || return 0
    echo "replica-announce-ip port=99999"
    [ -z "$TLS_REPLICATION" ] || echo "tls-replication $(old_has_tls)"
    echo "replicaof $JOIN_HOST $JOIN_PORT"
    }
    join_as_master() {
    if [ ! -d /data/moved-back ] && is_open old && is_open redis_at localhost; then shut_old; fi
    }
    join_stop() {
    [ -e /data/last-master ] || old client unpause >/dev/null || true
    forget_flushes
    }
    old_has_tls() {
    if [ -n "$JOIN_TLS" ]; then echo yes; else echo no; fi
    }
    old() {
    (exec_cli "${AUTH-}" "$JOIN_TLS" "$REDIS_WANTS_CERTIFICATE" -h "$JOIN_HOST" -p "$JOIN_PORT" "$@") 2>/dev/null
    }
    refuse_writes() {
    printf '%s\n' 'config set min-replicas-max-lag 10' 'config set min-replicas-to-write 1000' | old | tail -n 1
    }
    shut_old() {
    echo "$JOIN_HOST:$JOIN_PORT refuses writes from now on: $(refuse_writes)"
    old client unpause >/dev/null || true
    disconnect_old
    }
    disconnect_old() {
    printf '%s\n' 'client kill type normal' 'client kill type pubsub' | old >/dev/null || true
    }
    is_open() {
    "$@" config get min-replicas-to-write | grep -qxE '[0-9]{1,3}'
    }
    FLUSHES_FORGOTTEN=
    forget_flushes() {
    local flushes
    grep -q '^# without join: rename-command' /readonly-config/redis.conf || return 0
    flushes=$(redis_at localhost info commandstats | grep '^cmdstat_flush') || return 0
    if [ "$flushes" != "$FLUSHES_FORGOTTEN" ] && redis_at localhost info persistence | grep -q '^aof_enabled:1' &&
    redis_at localhost bgrewriteaof | grep -q '^Background'; then
    FLUSHES_FORGOTTEN=$flushes
    fi
    }
    note_rejections() {
    case $1 in *unexpected_error_replies:[1-9]*) mkdir -p /data/rejected-writes ;; esac
    }
    is_exact() {
    local stats
    stats=$(redis_at localhost info stats | grep '^unexpected_error_replies:') || { stay "Redis does not answer"; return 1; }
    note_rejections "$stats"
    [ -d /data/rejected-writes ] || return 0
    stay "this member rejected commands of $JOIN_HOST, so its data differs. The log of Redis names them. Delete the StatefulSet and its volume claims, and begin again with these commands or modules"
    return 1
    }
    is_shut() {
    [ "$("$@" config get min-replicas-to-write | tail -n 1)" = 1000 ]
    }
    is_known() {
    local name
    for name in $MEMBERS; do
    sentinel_at "$(host_of "$name")" sentinel master "$GROUP" | awk 'before == "role-reported" { print } { before = $1 }'
    done | awk -v majority="$MAJORITY" '{ roles[$1]++ } END { exit roles["slave"] || roles["master"] < majority }'
    }
    join_step() {
    local stats first
    forget_flushes
    [ -e /data/joining ] && [ ! -e /data/last-master ] || return 1
    stats=$(redis_at localhost info) || true
    note_rejections "$stats"
    if echo "$stats" | grep -q '^master_link_status:up'; then
    : >/data/conf/ready
    else
    rm -f /data/conf/ready
    fi
    first=$(known_address "$(name_of 0)")
    if [ "$first" = "$ADDRESS" ]; then
    if [ -e /data/conf/switch ] || [ -e /data/conf/master ] || is_shut old || has_waiting_copy; then take_over; fi
    elif case $(redis_at "$first" role | head -n 1) in master) is_known ;; slave) false ;; *) is_heir ;; esac; then
    [ "$(redis_at localhost config set replica-priority "$REPLICA_PRIORITY")" != OK ] || remember "$first"
    fi
    }
    has_waiting_copy() {
    survey | grep -q '^offer .* rank='
    }
    stay() {
    old client unpause >/dev/null || true
    rm -f /data/conf/switch
    echo "did not take over: $1"
    }
    position() {
    old info replication | tr -d '\r' |
    awk -F: '$1 == "master_replid" { id = $2 } $1 == "master_repl_offset" { print id, $2 }'
    }
    has_all() {
    local goal
    goal=$(position)
    redis_at localhost info replication | tr -d '\r' | awk -F: -v id="${goal% *}" -v goal="${goal#* }" '
    { value[$1] = $2 }
    END { exit id == "" || value["master_replid"] != id || value["slave_repl_offset"] < goal + 0 }'
    }
    get_all() {
    local end goal reason
    is_exact || return 1
    end=$(($(date +%s) + 10))
    until goal=$(position) && [ "$(decide copied "goal replid=${goal% *} offset=${goal#* } replicas=$1" "$(survey)")" = yes ]; do
    [ "$(date +%s)" -lt "$end" ] || {
    reason="a member is behind"
    [ -n "$goal" ] || reason="$JOIN_HOST does not answer. If it is lost, go on with the data of this member: kubectl exec $POD -c split-brain-fix -- touch /data/conf/master"
    stay "$reason"
    return 1
    }
    done
    [ "$(old client pause 15000 write)" = OK ] || { stay "$JOIN_HOST does not pause writes"; return 1; }
    end=$(($(date +%s) + 5))
    until has_all; do
    [ "$(date +%s)" -lt "$end" ] || { stay "the last writes did not arrive"; return 1; }
    done
    is_exact || return 1
    [ "$(refuse_writes)" = OK ] || { stay "$JOIN_HOST does not refuse writes"; return 1; }
    has_all
    }
    is_heir() {
    is_shut old || {
    has_waiting_copy &&
    printf '%s\n' 'config set replica-announce-ip port=99999' ${TLS_REPLICATION:+"config set tls-replication $(old_has_tls)"} \
    "replicaof $JOIN_HOST $JOIN_PORT" |
    redis_at localhost >/dev/null && get_all 1
    }
    }
    take_over() {
    local goal=
    if [ ! -e /data/conf/master ]; then
    get_all "$MAJORITY" || return 0
    goal=$(redis_at localhost info replication | tr -d '\r' | sed -n 's/^slave_repl_offset://p')
    fi
    remember "$ADDRESS"
    for _ in 1 2 3; do
    printf '%s\n' multi 'replicaof no one' "config set replica-priority $REPLICA_PRIORITY" "config set replica-announce-ip $ADDRESS" \
    ${TLS_REPLICATION:+"config set tls-replication $TLS_REPLICATION"} exec |
    redis_at localhost >/dev/null || true
    [ "$(redis_at localhost role | head -n 1)" != master ] || break
    done
    rm -f /data/conf/master
    echo "took over from $JOIN_HOST:$JOIN_PORT${goal:+ at $goal}"
    sleep 0.3
    disconnect_old
    sleep 1
    shut_old
    rm -f /data/conf/switch
    }
  replace.sh: |
    REQUEST=/data/conf/restore
    ROLLBACK=/data/restore/rollback
    recover_restore() {
    if [ -e $ROLLBACK ] && [ "$(redis_state)" = absent ]; then
    echo "A restore was interrupted; the data from before it is used"
    put_in_place $ROLLBACK
    fi
    if [ -d /data/restore ]; then rm -f $ROLLBACK $REQUEST /data/restore/*.new; fi
    echo $$ >/data/conf/guard-pid || true
    }
    restore_if_requested() {
    local kept progress=
    if [ -e $REQUEST ]; then read -r kept progress <$REQUEST || true; fi
    if [ "$progress" != requested ]; then return 0; fi
    begin restore
    if [ $(($(date +%s) - $(stat -c %Y $REQUEST))) -ge 60 ]; then
    end_restore "$kept" "failed the guard was busy for a minute"
    else
    claim
    replace_data "$kept" || true
    withdraw_claim
    fi
    }
    replace_data() {
    local differing
    differing=$(differing_setting)
    report_restore "$1" saving
    if [ "$(agreed_master)" != "$(own_address)" ]; then
    give_up "$1" "the Sentinels do not agree that $POD is the master"
    elif [ -n "$differing" ]; then
    give_up "$1" "the Redis of $POD runs with another $differing than redis.conf has, so it would not find the data after a restart"
    elif ! save_present_data "$1"; then
    give_up "$1" "$POD could not save the present data: its disk is full, or BGSAVE is disabled"
    elif [ "$(named_here)" != "$(own_address)" ] || ! stop_redis; then
    give_up "$1" "the Redis of $POD did not stop: SHUTDOWN is disabled, or a failover has begun"
    elif ! { ln "/data/restore/$1" $ROLLBACK && sync /data/restore; }; then
    give_up "$1" "$POD cannot write to its disk"
    else
    load_or_roll_back "$1" "$(find /data/restore -name "$1*.new")"
    fi
    }
    load_or_roll_back() {
    local problem='' outcome
    report_restore "$1" loading
    count_as_failover
    if ! start_with "$2"; then
    problem="the Redis of $POD did not start with the dump; see: kubectl logs -n $NAMESPACE $POD -c redis --previous"
    elif ! has_keys_of "$2"; then
    problem="the Redis of $POD loaded no key; see: kubectl logs -n $NAMESPACE $POD -c redis --previous"
    fi
    if [ -z "$problem" ]; then
    outcome="done $(info_field run_id)"
    if ! will_append; then redis_at localhost bgsave schedule >/dev/null; fi
    elif stop_redis && start_with $ROLLBACK && has_keys_of $ROLLBACK; then
    outcome="failed $problem"
    else
    outcome="stuck $problem"
    fi
    rm $ROLLBACK
    sync /data/restore
    end_restore "$1" "$outcome"
    }
    count_as_failover() {
    local epoch seen
    epoch=$(next_epoch)
    seen=$(survey)
    if [ "$(echo "$seen" | agreed)" != "$ADDRESS" ] || echo "$seen" | grep -q '^failover '; then return 0; fi
    (tell_sentinels "$(find_senders "$seen")" "$ADDRESS" "$epoch"; wait)
    prevent_failover
    remember "$ADDRESS"
    }
    give_up() {
    rm -f /data/restore/*.new
    if [ "$(info_field rdb_last_bgsave_status)" = err ]; then redis_at localhost bgsave; fi
    resume_writes
    end_restore "$1" "failed $2"
    }
    end_restore() {
    rm -f /data/restore/*.new
    report_restore "$1" "$2" || true
    }
    report_restore() {
    echo "restore: $2"
    echo "$1 $2" >$REQUEST.$$ && mv $REQUEST.$$ $REQUEST
    }
    info_field() {
    redis_at localhost info | tr -d '\r' | sed -n "s/^$1://p"
    }
    running_setting() {
    redis_at localhost config get "$1" | sed -n "1{/^$1\$/!q;}; 2p"
    }
    differing_setting() {
    local setting running
    for setting in dbfilename=dump.rdb appendfilename=appendonly.aof appenddirname=appendonlydir; do
    running=$(running_setting "${setting%=*}")
    if [ -n "$running" ] && [ "$running" != "$(next_setting "${setting%=*}" "${setting#*=}")" ]; then
    echo "${setting%=*}"
    return
    fi
    done
    running=$(running_setting dir)
    if [ -n "$running" ] && [ "$running" != "$(cd /data && cd "$(next_setting dir .)" && pwd -P)" ]; then echo dir; fi
    }
    has_keys_of() {
    if redis_at localhost info keyspace | grep -q '^db'; then return 0; fi
    case $1 in *.aof.new) return 1 ;; esac
    redis-check-rdb "$1" | awk '/ keys read/ { known = 1; left += $2 } / already expired/ { left -= $2 } END { exit !known || left }'
    }
    prevent_failover() (
    for name in $MEMBERS; do
    sentinel_at "$(host_of "$name")" sentinel set "$GROUP" quorum $((REPLICAS + 1)) >/dev/null &
    done
    wait
    )
    save_present_data() {
    local saving=
    if [ ! -e /data/restore/expire-from ]; then touch -d "@$(($(date +%s) - 1))" /data/restore/expire-from; fi
    while prevent_failover && pause_writes; do
    if [ -z "$saving" ]; then
    case $(LIMIT=10 redis_at localhost bgsave) in
    *started*) saving=yes ;;
    *'in progress'* | *'child process'*) ;;
    *) return 1 ;;
    esac
    elif [ "$(info_field rdb_bgsave_in_progress)" = 0 ]; then
    [ "$(info_field rdb_last_bgsave_status)" = ok ] && ln "$(path_of dump)" "/data/restore/$1"
    return
    fi
    nap 0.5
    done
    return 1
    }
    stop_redis() {
    local _
    LIMIT=30 redis_at localhost shutdown nosave
    for _ in 1 2 3 4 5; do
    if [ "$(redis_state)" = absent ]; then return 0; fi
    nap 1
    done
    return 1
    }
    put_in_place() {
    local kind=dump
    case $1 in *.aof.new) kind=aof ;; esac
    forget_record "$(date +%s)"
    rm -rf "$(path_of aof-folder)" "$(path_of aof)" "$(path_of dump)" && ln "$1" "$(path_of $kind)" && touch "$1" && sync /data
    }
    start_with() {
    local end
    put_in_place "$1" || return
    rm -f /data/conf/starts
    end=$(($(date +%s) + 400))
    while :; do
    case $(redis_state) in
    master | replica | busy) return 0 ;;
    loading | silent) ;;
    *) if [ "$(date +%s)" -ge "$end" ]; then return 1; fi ;;
    esac
    if [ ! -e /data/conf/redis.conf ]; then
    if [ -s /data/conf/starts ] || [ "$(named_here)" != "$(own_address)" ]; then return 1; fi
    configure_master
    fi
    prevent_failover
    nap 0.5
    done
    }
  replace_request.sh: |
    #!/bin/sh
    set -eu
    umask 077
    . "${0%/*}/own_copy.sh"
    for part in redisha.sh observe.sh data_files.sh set_aside.sh volume.sh upkeep.sh replace.sh; do . "$SCRIPTS/$part"; done
    fail() {
    echo "$1" >&2
    exit 1
    }
    require_idle() {
    if [ ! -s /data/conf/guard-pid ]; then fail "its guard is of an older version; finish the update of the release"; fi
    if grep -qsE '^[^ ]+ (requested|saving|loading)$' "$REQUEST"; then fail "another restore is running"; fi
    }
    reads() {
    local check tries=200
    PROBE=/data/conf/format.$$
    trap 'rm -rf "$PROBE"' EXIT
    mkdir "$PROBE"
    printf '%s\377\0\0\0\0\0\0\0\0' "$1" >"$PROBE/dump.rdb"
    check=$(running_setting rdb-version-check)
    : >"$PROBE/log"
    redis-server --dir "$PROBE" --port 0 --unixsocket socket --save '' ${check:+--rdb-version-check "$check"} >>"$PROBE/log" 2>&1 &
    while [ $tries -gt 0 ] && ! grep -qE 'DB loaded|RDB format|signature' "$PROBE/log"; do
    sleep 0.1
    tries=$((tries - 1))
    done
    kill -9 $! 2>/dev/null || true
    wait 2>/dev/null
    case $(cat "$PROBE/log") in
    *'DB loaded'*) echo yes ;;
    *'RDB format'* | *signature*) echo no ;;
    *) fail "a server that was to try the format says: $(tail -n 1 "$PROBE/log")" ;;
    esac
    }
    submit() {
    local new="/data/restore/$1.new"
    if [ "$3" = aof ]; then new=/data/restore/$1.aof.new; fi
    mkdir -p /data/restore
    rm -f /data/restore/*.new
    trap "rm -f '$new'" EXIT
    trap 'exit 1' HUP PIPE TERM
    head -c "$2" >"$new" || fail "the dump could not be written; the disk may be full"
    if [ "$(stat -c %s "$new")" != "$2" ]; then fail "the dump did not arrive whole"; fi
    sync "$new"
    require_idle
    report_restore "$1" requested >/dev/null
    trap - EXIT
    wake_guard "$(cat /data/conf/guard-pid)"
    }
    settle() {
    await_record "$(named_here)" || fail "the data is not on its disk yet"
    if ! JOIN_HOST='' allow_elections && [ "$(info_field role)" != master ]; then fail "its Sentinel has not found the master yet"; fi
    }
    place_of() {
    case $1 in
    before-*) echo "/data/restore/$1" ;;
    *) if [ -d "$ASIDE/$1" ]; then echo "$ASIDE/$1"; else echo "/data/damaged/${1%-damaged}"; fi ;;
    esac
    }
    parts() {
    if appended_parts "$1" | grep .; then return 0; fi
    { find "$1" -name "$(next_setting dbfilename dump.rdb)"; find "$1" -type f ! -name data-set ! -name last-master ! -name facts; } | head -n 1
    }
    list() {
    local place name part bytes
    for place in /data/restore/before-*.rdb "$ASIDE"/*Z-* /data/damaged/*Z; do
    if [ ! -e "$place" ]; then continue; fi
    name=${place##*/}
    case $name in *Z) name=$name-damaged ;; esac
    bytes=$(parts "$place" | while IFS= read -r part; do stat -c %s "$part"; done | awk '{ sum += $1 } END { printf "%.0f", sum }')
    if [ -n "$(appended_parts "$place")" ]; then echo "$name;$bytes;aof"; elif [ "$bytes" != 0 ]; then echo "$name;$bytes"; fi
    done
    }
    print_copy() {
    local place part
    place=$(place_of "$1")
    case $1 in
    *-damaged)
    appended_parts "$place" | while IFS= read -r part; do
    redis-check-aof "$part" >/dev/null 2>&1 ||
    fail "$part is damaged. Save it, then cut it at the damage with 'redis-check-aof --fix', and restore it again"
    done
    ;;
    esac
    parts "$place" | while IFS= read -r part; do cat "$part"; done
    }
    mark_restored() {
    local place
    place=$(place_of "$1")
    case $1 in
    *-newer | *-other-data-set)
    mv "$place" "${place%Z-*}Z-restored"
    place=${place%Z-*}Z-restored
    ;;
    esac
    echo "$place"
    }
    case $1 in
    free-kib) df -Pk /data | awk 'END { print $(NF - 2) }' ;;
    appends) if will_append; then echo yes; else echo no; fi ;;
    reads) require_idle; reads "$2" ;;
    submit) require_idle; submit "$2" "$3" "${4:-dump}" ;;
    progress) if [ -e "$REQUEST" ]; then cat "$REQUEST"; fi ;;
    settle) settle ;;
    list) list ;;
    cat) print_copy "$2" ;;
    restored) mark_restored "$2" ;;
    *) fail "there is no request '$1'" ;;
    esac
  backup.sh: |
    #!/bin/sh
    set -eu
    DUMP=/scratch/dump.rdb
    fail() {
    echo "backup: $1" >&2
    exit 1
    }
    best_source() {
    local seen master offset
    seen=$(survey)
    master=$(echo "$seen" | agreed)
    offset=$(echo "$seen" | pick offset "follows=$master" link=up | sort -n | tail -n 1)
    {
    echo "$seen" | pick member "member=$master" state=master
    echo "$seen" | pick member "follows=$master" link=up "offset=$offset"
    } | tail -n 1
    }
    take_dump() {
    local pause from
    for pause in 0 2 4 8 16; do
    sleep $pause
    from=$(best_source)
    if [ -n "$from" ]; then break; fi
    done
    if [ -z "$from" ]; then fail "no member answers that is the master or in sync with it. 'redisha status' says why"; fi
    echo "backup: dump of $(member_at "$from")"
    if ! (LIMIT='' exec_redis "$from" --rdb $DUMP); then
    echo "backup: trying again as a replica"
    copy_as_replica "$from" || fail "the dump failed"
    fi
    redis-check-rdb $DUMP || fail "the dump is damaged"
    }
    copy_as_replica() {
    local log=/scratch/replica.log server
    rm -f $DUMP
    : >$log
    replica_config "$1" | redis-server - >>$log 2>&1 &
    server=$!
    while [ ! -e $DUMP ] && kill -0 $server 2>/dev/null && [ "$(grep -c 'sync started' $log)" -lt 2 ]; do sleep 0.2; done
    kill -9 $server 2>/dev/null || true
    wait 2>/dev/null
    if [ ! -e $DUMP ]; then tail $log; return 1; fi
    }
    replica_config() {
    read_login redis
    printf '%s\n' "dir ${DUMP%/*}" 'port 0' 'unixsocket socket' 'save ""' 'key-load-delay 1000000' \
    "replicaof $1 $REDIS_PORT" 'replica-priority 0' 'replica-announce-ip port=99999'
    if [ -n "${login_password?}" ]; then
    echo "masteruser ${login_user?}"
    printf '%s\n' "$login_password" | sed 's/[\\"]/\\&/g; s/.*/masterauth "&"/'
    fi
    if [ -n "$REDIS_TLS" ]; then
    printf '%s\n' 'tls-replication yes' "tls-cert-file $TLS_CERT" "tls-key-file $TLS_KEY" ${TLS_CA:+"tls-ca-cert-file $TLS_CA"}
    fi
    }
    store_dump() {
    local name part all old
    name=$(date -u +%Y%m%dT%H%M%SZ)_$OWNER.rdb
    part=$STORE/$name.part
    if ! { rclone copyto $DUMP "$part" && flush "$part" && rclone moveto "$part" "$STORE/$name" && flush "$STORE"; }; then
    rclone deletefile "$part" 2>/dev/null || true
    fail "the store is down, is full or refuses the login. No backup was deleted"
    fi
    echo "backup: stored $name"
    all=$(backups_in "$STORE")
    for old in $(echo "$all" | cut -d';' -f1 | grep -F "Z_$OWNER.rdb" | grep -vxF "$name" | sort -r | tail -n "+$KEEP"); do
    rclone deletefile "$STORE/$old"
    echo "backup: deleted $old"
    done
    rclone delete --max-depth 1 --include "*Z_$OWNER.rdb.part*" "$STORE"
    }
    flush() {
    case $1 in :s3:*) ;; *) sync "$1" ;; esac
    }
    if [ "$1" = dump ]; then
    . /readonly-config/redisha.sh
    . /readonly-config/observe.sh
    take_dump
    exit
    fi
    . /readonly-config/store.sh
    case $STORE in
    s3://*)
    if [ -z "${AWS_ACCESS_KEY_ID-}${AWS_ROLE_ARN-}${AWS_CONTAINER_CREDENTIALS_FULL_URI-}${RCLONE_S3_ENV_AUTH-}" ]; then
    fail "there is no login for the bucket. Put AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY into backup.s3.existingSecret"
    fi
    use_s3
    STORE=$(s3_path "$STORE")
    ;;
    esac
    case $1 in
    store) store_dump ;;
    list) backups_in "$STORE" || fail "the store is down or refuses the login" ;;
    newest) backups_in "$STORE" | newest || fail "the folder has backups of several releases; name the one that you want" ;;
    cat) rclone cat "$STORE/$2" ;;
    esac
  store.sh: |
    variable() {
    awk 'BEGIN { value = ENVIRON[ARGV[1]]; print (value == "" ? ARGV[2] : value) }' "$@"
    }
    RCLONE_LOG_LEVEL=$(variable RCLONE_LOG_LEVEL ERROR)
    export RCLONE_CONFIG=/dev/null RCLONE_LOG_LEVEL RCLONE_CONTIMEOUT=10s RCLONE_RETRIES=1 RCLONE_LOW_LEVEL_RETRIES=3
    use_s3() {
    local provider=AWS
    if [ -n "$ENDPOINT" ]; then export RCLONE_S3_ENDPOINT="$ENDPOINT"; fi
    if [ -n "$REGION" ]; then export RCLONE_S3_REGION="$REGION"; fi
    if [ -n "$(variable RCLONE_S3_ENDPOINT)" ]; then provider=Other; fi
    RCLONE_S3_PROVIDER=$(variable RCLONE_S3_PROVIDER $provider)
    export RCLONE_S3_PROVIDER RCLONE_S3_ENV_AUTH=true RCLONE_S3_NO_CHECK_BUCKET=true
    }
    s3_path() {
    printf '%s\n' "$1" | sed 's|^[^/]*://||; s|/$||; s|^|:s3:|'
    }
    backups_in() {
    local listed status=0
    listed=$(rclone lsf --files-only --format ps "$1") || status=$?
    if [ $status -ne 0 ] && [ $status -ne 3 ]; then return 1; fi
    printf '%s\n' "$listed" | grep -E '^[0-9]{8}T[0-9]{6}Z_[a-z0-9_-]+\.rdb;' | sort
    }
    newest() {
    awk -F';' -v own="$OWNER.rdb" '
    NF { name = $1; owner = substr(name, 18); owners += !seen[owner]++ }
    END { if (owners != 1 && owner != own) exit 1; print name }'
    }
  haproxy.cfg: |+
    # A member gets clients if it says that it is the master (bk_redis_master) and most Sentinels name it (check_if_redis_is_master_N).
    # Lua listens to all of them, and tells these checks of a change at once.
    global
      set-var proc.address_0 str(REPLACE_ANNOUNCE0)
      set-var proc.address_1 str(REPLACE_ANNOUNCE1)
      set-var proc.address_2 str(REPLACE_ANNOUNCE2)
    .if feature(LUA) && version_atleast(3.1)
      tune.lua.bool-sample-conversion pre-3.1-bug
    .endif
    .if feature(LUA)
      setenv REDISHA_MEMBERS 3
      setenv REDISHA_GROUP mymaster
      setenv REDISHA_MAXCONN 4096
      setenv REDISHA_CONNECT_TIMEOUT 1500
      setenv REDISHA_CHECK_TIMEOUT 1000
      setenv REDISHA_CHECK_INTERVAL 1000
      setenv REDISHA_VOTE_INTERVAL 250
      setenv REDISHA_RECHECK_INTERVAL 5000
      stats socket /run/haproxy/redisha.sock mode 600 level admin
      lua-prepend-path /usr/local/etc/haproxy/?.lua
      lua-load /usr/local/etc/haproxy/haproxy_main.lua
    .else
      setenv REDISHA_RECHECK_INTERVAL 250
    .warning "This HAProxy has no Lua. It routes by votes and roles alone, and no connection waits for a master."
    .endif
    .if feature(LUA) && version_atleast(3.0) && version_before(3.2)
      lua-load /usr/local/etc/haproxy/haproxy_closing.lua
    .endif
      # 4096 for clients, and the rest for Lua.
      maxconn 4120
    .if version_atleast(3.0)
      thread-hard-limit 4
    .endif
      hard-stop-after 20s

    defaults REDIS
      mode tcp
      timeout connect 1500ms
      timeout server 330s
      timeout client 330s
      timeout check 1s
      timeout tunnel 1h
      default-server check inter 1s init-addr last,libc,none resolvers kubernetes

    resolvers kubernetes
      parse-resolv-conf
      timeout resolve 10s
      hold other 24d
      hold refused 24d
      hold nx 24d
      hold timeout 24d

    # /healthz says that HAProxy runs, /readyz that it would let a client through to a master. /clients says how full it is.
    listen health_check_http_url
      bind [::]:8888 v4v6
      mode http
      monitor-uri /healthz
      option dontlognull
      http-request return status 200 content-type text/plain lf-string "%[fe_conn(ft_redis_master)] of 4096\n" if { path /clients }
      http-request set-var(txn.master) str(R0) if { srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 } !{ var(proc.closed_0) -m bool }
      http-request set-var(txn.master) str(R1) if { srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 } !{ var(proc.closed_1) -m bool }
      http-request set-var(txn.master) str(R2) if { srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 } !{ var(proc.closed_2) -m bool }
      http-request return status 200 content-type text/plain lf-string "%[var(txn.master)] is master\n" if { path /readyz } { var(txn.master) -m found }
      http-request return status 503 content-type text/plain string "no master with 2 votes\n"

    # Each backend asks all Sentinels whether one member is the master: a server that is up is a vote for it. Most are down in a
    # healthy release.
    backend check_if_redis_is_master_0
      option tcp-check
      tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nQUIT\r\n
      tcp-check expect min-recv 1 string-lf *2\r\n$%[var(proc.address_0),length]\r\n%[var(proc.address_0)]\r\n
      default-server fall 1 rise 1 downinter "$REDISHA_RECHECK_INTERVAL"
      server R0 redis-ha-announce-0.shop.svc:26379
      server R1 redis-ha-announce-1.shop.svc:26379
      server R2 redis-ha-announce-2.shop.svc:26379

    backend check_if_redis_is_master_1
      option tcp-check
      tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nQUIT\r\n
      tcp-check expect min-recv 1 string-lf *2\r\n$%[var(proc.address_1),length]\r\n%[var(proc.address_1)]\r\n
      default-server fall 1 rise 1 downinter "$REDISHA_RECHECK_INTERVAL"
      server R0 redis-ha-announce-0.shop.svc:26379
      server R1 redis-ha-announce-1.shop.svc:26379
      server R2 redis-ha-announce-2.shop.svc:26379

    backend check_if_redis_is_master_2
      option tcp-check
      tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nQUIT\r\n
      tcp-check expect min-recv 1 string-lf *2\r\n$%[var(proc.address_2),length]\r\n%[var(proc.address_2)]\r\n
      default-server fall 1 rise 1 downinter "$REDISHA_RECHECK_INTERVAL"
      server R0 redis-ha-announce-0.shop.svc:26379
      server R1 redis-ha-announce-1.shop.svc:26379
      server R2 redis-ha-announce-2.shop.svc:26379

    .if feature(LUA)
    listen lua_to_sentinel
      retries 0
      timeout tunnel 2m
      timeout server-fin 1s
      default-server no-check weight 0
      use-server %[so_name] if TRUE
      bind unix@/run/haproxy/sentinel_R0.sock mode 600 name R0
      server R0 redis-ha-announce-0.shop.svc:26379
      bind unix@/run/haproxy/sentinel_R1.sock mode 600 name R1
      server R1 redis-ha-announce-1.shop.svc:26379
      bind unix@/run/haproxy/sentinel_R2.sock mode 600 name R2
      server R2 redis-ha-announce-2.shop.svc:26379

    listen lua_to_redis
      retries 0
      timeout tunnel 2m
      timeout server-fin 1s
      default-server no-check weight 0
      use-server %[so_name] if TRUE
      bind unix@/run/haproxy/redis_R0.sock mode 600 name R0
      server R0 redis-ha-announce-0.shop.svc:6379
      bind unix@/run/haproxy/redis_R1.sock mode 600 name R1
      server R1 redis-ha-announce-1.shop.svc:6379
      bind unix@/run/haproxy/redis_R2.sock mode 600 name R2
      server R2 redis-ha-announce-2.shop.svc:6379
    .endif

    frontend ft_redis_master
      bind [::]:6379 v4v6
      option clitcpka
      clitcpka-idle 300s
      clitcpka-intvl 100s
      clitcpka-cnt 3
      acl full fe_conn(ft_redis_master),mul(100),div(99) ge 4096
      tcp-request connection reject if full
    .if feature(LUA)
      bind unix@/run/haproxy/second_try.sock mode 600 name second_try
      acl in_doubt so_name -m str second_try
      acl in_doubt var(proc.in_doubt) -m bool
      tcp-request inspect-delay 12s
      tcp-request content accept if { srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 } !{ var(proc.closed_0) -m bool } !in_doubt
      tcp-request content accept if { srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 } !{ var(proc.closed_1) -m bool } !in_doubt
      tcp-request content accept if { srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 } !{ var(proc.closed_2) -m bool } !in_doubt
      tcp-request content lua.hold 10000
    .endif
      tcp-request content accept if { srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 } !{ var(proc.closed_0) -m bool }
      tcp-request content accept if { srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 } !{ var(proc.closed_1) -m bool }
      tcp-request content accept if { srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 } !{ var(proc.closed_2) -m bool }
      tcp-request content reject
      use_backend bk_redis_master

    backend bk_redis_master
    .if feature(LUA)
      option redispatch 1
      force-persist if { so_name -m str second_try }
      server second_try unix@/run/haproxy/second_try.sock no-check backup
    .endif
      default-server fall 3 rise 1 fastinter 250ms on-marked-down shutdown-sessions
      option tcp-check
      tcp-check send PING\r\nINFO\ replication\r\nQUIT\r\n
      tcp-check expect rstring repl_backlog_active|max\ number\ of\ clients|-NOAUTH
    .if !feature(LUA)
      tcp-check set-var-fmt(check.address) %[bc_dst]
      tcp-check set-var(proc.address_0,ifnotempty) srv_id,sub(1),iif(other,own=),concat(,check.address),field(2,=)
      tcp-check set-var(proc.address_1,ifnotempty) srv_id,sub(2),iif(other,own=),concat(,check.address),field(2,=)
      tcp-check set-var(proc.address_2,ifnotempty) srv_id,sub(3),iif(other,own=),concat(,check.address),field(2,=)
    .endif
      tcp-check expect min-recv 1 rstring role:master\r\n|max\ number\ of\ clients|-NOAUTH
      tcp-check expect min-recv 1 ! string -LOADING
      default-server downinter "$REDISHA_RECHECK_INTERVAL"
    .if feature(LUA)
      tcp-request content lua.refuse master if { be_conn(bk_redis_master),sub(proc.limit_master) gt 0 }
    .endif
    .if feature(LUA) && version_atleast(3.0) && version_before(3.2)
      filter lua.closing
      tcp-request inspect-delay 7300ms
      tcp-request content accept if { req.len gt 0 }
    .endif
      default-server weight 0
      use-server R0 if { srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 } !{ var(proc.closed_0) -m bool }
      use-server R1 if { srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 } !{ var(proc.closed_1) -m bool }
      use-server R2 if { srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 } !{ var(proc.closed_2) -m bool }
      server R0 redis-ha-announce-0.shop.svc:6379
      server R1 redis-ha-announce-1.shop.svc:6379
      server R2 redis-ha-announce-2.shop.svc:6379


  haproxy_closing.lua: |
    local Closing = { id = "closing", flags = 0 }
    Closing.__index = Closing
    function Closing:new()
    return setmetatable({}, self)
    end
    function Closing:start_analyze(txn, channel)
    if channel:is_resp() then
    filter.unregister_data_filter(self, txn.req)
    else
    filter.register_data_filter(self, channel)
    end
    end
    core.register_filter("closing", Closing, function(class)
    return class
    end)
  haproxy_main.lua: |
    local clock, listen, state = require("haproxy_clock"), require("haproxy_listen"), require("haproxy_state")
    local review_checks = require("haproxy_act").review_checks
    local QUIET = 10000
    local WATCHFUL = 2000
    local servers = { table.unpack(state.members) }
    table.move(state.sentinels, 1, #state.sentinels, #servers + 1, servers)
    local quiet_until = {}
    local function complain(line)
    if clock.now() < (quiet_until[line] or 0) then return end
    quiet_until[line] = clock.now() + QUIET
    io.stderr:write(line .. "\n")
    end
    local function check_of(backend, name)
    local server = core.backends[backend].servers[name]
    server:check_force_down()
    return { server = server, status = "down" }
    end
    core.register_init(function()
    for _, member in ipairs(state.members) do
    member.role = check_of("bk_redis_master", member.name)
    member.reader = core.backends.bk_redis_slave and check_of("bk_redis_slave", member.name)
    for position, sentinel in ipairs(state.sentinels) do
    member.votes[position] = check_of("check_if_redis_is_master_" .. member.index, sentinel.name)
    end
    end
    end)
    local function may_change(time)
    for _, server in ipairs(servers) do
    if server.answer and time > (server.asked_at or time) + 50 then return true end
    end
    return time < (state.news_at or 0) + WATCHFUL
    end
    local refused_at_maxconn = 0
    local function watch()
    local news, time = state.news, clock.now()
    local front, readers = core.frontends.ft_redis_master:get_stats(), core.frontends.ft_redis_slave
    state.started_at, state.is_stopping = state.started_at or time, front.status == "STOP"
    for _, server in ipairs(servers) do
    local asked_at = server.asked_at
    if state.is_stopping or asked_at and time > asked_at + server.patience then
    core.backends["lua_to_" .. server.kind].servers[server.name]:shut_sess()
    end
    end
    local refused = front.dcon + (readers and readers:get_stats().dcon or 0)
    if refused > refused_at_maxconn then
    complain(("Refused new clients: this proxy is at its maxconn of %s. Raise haproxy.maxconn, or close idle connections."):format(state.maxconn))
    end
    refused_at_maxconn = refused
    review_checks()
    clock.rest(math.min(state.check_interval, 1000), news, may_change)
    end
    local function keep_running(task, server)
    core.register_task(function()
    while not state.is_stopping do
    local is_done, problem = pcall(task, server)
    if not is_done then
    if task == listen.ask then server.answer = nil end
    complain("A Lua task starts again after an error: " .. tostring(problem))
    core.msleep(250)
    end
    end
    end)
    end
    keep_running(watch)
    for _, server in ipairs(servers) do
    keep_running(listen.ask, server)
    keep_running(listen.hear, server)
    end
    local function may_pass(txn)
    local master = state.verdict.master
    if not master or txn:get_var("proc.in_doubt") == 1 then return false end
    if txn.f:so_name() == "second_try" and (master.reached_at or 0) <= txn:get_var("sess.arrived_at") then return false end
    return txn.f:srv_is_up("bk_redis_master/" .. master.name) == 1
    and (state.trusts_role or txn.f:nbsrv("check_if_redis_is_master_" .. master.index) > #state.sentinels // 2)
    end
    core.register_action("hold", { "tcp-req" }, function(txn, limit)
    local has_waited = txn:get_var("sess.arrived_at") ~= nil
    if not has_waited then
    txn:set_var("sess.arrived_at", clock.now())
    if txn.f:so_name() == "second_try" then state.connect_failed_at = clock.now() end
    if state.verdict.master then clock.tell_news() end
    end
    local passes = may_pass(txn)
    if (has_waited or not passes) and not txn.req:may_recv() and not txn.req:is_full() then return act.DENY end
    if passes or txn.req:is_full() or clock.now() >= txn:get_var("sess.arrived_at") + tonumber(limit) then return act.CONTINUE end
    act.wake_time(math.min(15 + txn.f:fe_conn() // 10, 500))
    return act.YIELD
    end, 1)
    core.register_action("refuse", { "tcp-req" }, function(_, whose)
    complain(("Refused new clients: too close to maxclients of the %s. Raise redis.config.maxclients, or close idle connections."):format(whose))
    return act.DENY
    end, 1)
  haproxy_state.lua: |
    local function number(name)
    return tonumber(os.getenv("REDISHA_" .. name) or "")
    end
    local state = {
    check_interval = number("CHECK_INTERVAL"),
    vote_interval = number("VOTE_INTERVAL"),
    recheck_interval = number("RECHECK_INTERVAL"),
    check_timeout = number("CHECK_TIMEOUT"),
    connect_timeout = number("CONNECT_TIMEOUT"),
    maxconn = number("MAXCONN"),
    group = os.getenv("REDISHA_GROUP"),
    trusts_role = os.getenv("REDISHA_ON_NO_QUORUM") == "role",
    members = {},
    sentinels = {},
    overtaken = {},
    verdict = { members = {}, pace = 100 },
    news = 0,
    news_at = nil,
    started_at = nil,
    connect_failed_at = 0,
    is_stopping = false,
    }
    for index = 0, number("MEMBERS") - 1 do
    local name = "R" .. index
    table.insert(state.members, { kind = "redis", name = name, index = index, host = os.getenv("REDISHA_HOST_" .. index), votes = {} })
    table.insert(state.sentinels, { kind = "sentinel", name = name, index = index })
    end
    return state
  haproxy_clock.lua: |
    local state = require("haproxy_state")
    local NAP = 125
    local clock = {}
    function clock.now()
    local time = core.now()
    return time.sec * 1000 + time.usec // 1000
    end
    function clock.tell_news()
    state.news, state.news_at = state.news + 1, clock.now()
    end
    function clock.rest(interval, known_news, is_due)
    local began = clock.now()
    local time = began
    repeat
    local span = math.min(interval, state.verdict.pace or interval)
    local nap, ends = math.min(span, NAP), began - began % span + span
    core.msleep(math.max(math.min(nap - time % nap, ends - time), 1))
    time = clock.now()
    until time >= ends or state.news ~= known_news or is_due and is_due(time)
    end
    return clock
  haproxy_wire.lua: |
    local IDLE = 60
    local LOST = "the connection is lost"
    local wire = {}
    function wire.need(value)
    return value or error(LOST, 0)
    end
    function wire.talk(name, conversation)
    local socket = core.tcp()
    socket:settimeout(IDLE)
    local is_done, problem = pcall(function()
    wire.need(socket:connect("unix@/run/haproxy/" .. name .. ".sock"))
    conversation(socket)
    end)
    socket:close()
    if not is_done and problem ~= LOST then error(problem, 0) end
    return is_done
    end
    function wire.read(socket)
    local kind, rest = wire.need(socket:receive("*l")):match("^(.?)(.*)")
    if kind == "+" or kind == ":" then return rest end
    if kind == "-" then return false, rest end
    local size = wire.need(tonumber(rest, 10))
    if size < 0 then return false end
    if kind == "$" then
    local text = wire.need(socket:receive(size + 2))
    return wire.need(#text == size + 2 and text:sub(1, size))
    end
    local list = {}
    for position = 1, size do list[position] = wire.read(socket) end
    return list
    end
    function wire.read_fields(socket)
    local list, fields = wire.read(socket) or {}, {}
    for position = 1, #list, 2 do fields[list[position]] = list[position + 1] end
    return fields
    end
    function wire.log_in(socket, kind)
    local logins = LOGINS and LOGINS[kind]
    if not logins then return end
    socket:send(table.concat(logins))
    for _ = 1, #logins do wire.read(socket) end
    end
    return wire
  haproxy_listen.lua: |
    local clock, state, wire = require("haproxy_clock"), require("haproxy_state"), require("haproxy_wire")
    local review = require("haproxy_act").review
    local ANNOUNCEMENTS = { ["redisha:hand-over"] = "hands_over_at", ["redisha:leaving"] = "leaves_at" }
    local function ask_sentinel(socket, sentinel)
    socket:send(("SENTINEL get-master-addr-by-name %s\r\nSENTINEL master %s\r\n"):format(state.group, state.group))
    local named, record = wire.read(socket), wire.read_fields(socket)
    if not named or not record.flags then return end
    local step = (record["failover-state"] or ""):match("^%a*")
    local is_hand_over = record.flags:find("force_failover") and not record.flags:find("_down")
    local answer = {
    master = named[1],
    silent = tonumber(record["last-ping-sent"]) >= 1000 and record.ip,
    down = record.flags:find("o_down") and record.ip,
    replaced = (step == "wait" or step == "select" or step == "send") and not is_hand_over and record.ip,
    }
    local passes = {}
    for position, its in ipairs(state.verdict.members) do
    passes[state.members[position].votes[sentinel.index + 1]] = its.address == answer.master
    end
    return answer, passes
    end
    local function has_enough_replicas(socket, replication)
    local good = replication:match("\nmin_slaves_good_slaves:(%d+)")
    if not good then return true end
    socket:send("CONFIG GET min-replicas-to-write\r\n")
    return tonumber(good) >= tonumber(wire.read_fields(socket)["min-replicas-to-write"] or 1)
    end
    local function limit_of(clients, backend)
    local most, connected = clients:match("\nmaxclients:(%d+)"), clients:match("\nconnected_clients:(%d+)")
    return backend and most and backend:get_stats().scur + (tonumber(most) * 995 // 1000 - tonumber(connected) - 8) // 3
    end
    local function ask_member(socket, member)
    socket:send("PING\r\nINFO clients\r\nINFO replication\r\n")
    local _, refusal = wire.read(socket)
    if refusal and (refusal:find("^LOADING") or refusal:find("max number")) then return end
    local clients, replication = wire.read(socket), wire.read(socket)
    if not clients or not replication then return end
    local is_master = replication:find("\nrole:master\r") ~= nil
    local answer = {
    limit = limit_of(clients, core.backends[is_master and "bk_redis_master" or "bk_redis_slave"]),
    takes_writes = is_master and (member == state.verdict.master or has_enough_replicas(socket, replication)),
    }
    return answer, { [member.role] = is_master }
    end
    local KINDS = {
    redis = { ask = ask_member, channels = "redisha:hand-over redisha:leaving" },
    sentinel = { ask = ask_sentinel, channels = "+sdown +odown -odown +try-failover +vote-for-leader +promoted-slave +switch-master" },
    }
    local function overtake(passes, earlier)
    local agrees = true
    for check, passed in pairs(passes) do
    local status = passed and "up" or "down"
    if passed ~= earlier[check] then
    state.overtaken[check] = status
    elseif status ~= (state.overtaken[check] or check.status) then
    agrees = false
    end
    end
    return agrees
    end
    local function interval_of(server)
    local has_clients = server.role and (server.role.status ~= "down" or server.reader)
    return has_clients and state.check_interval or state.recheck_interval
    end
    local function take_back(member)
    local patience = state.check_interval + state.connect_timeout + 1000
    if member.role.is_pending and clock.now() > (member.answered_at or math.huge) + patience then
    state.overtaken[member.role] = "down"
    review()
    end
    end
    local listen = {}
    function listen.ask(server)
    local began, news, earlier = clock.now(), state.news, nil
    server.asked_at, server.patience = began, state.connect_timeout + state.check_timeout
    wire.talk(server.kind .. "_" .. server.name, function(socket)
    wire.log_in(socket, server.kind)
    repeat
    news, server.asked_at = state.news, server.asked_at or clock.now()
    local answer, passes = KINDS[server.kind].ask(socket, server)
    server.asked_at, server.patience, server.reached_at = nil, state.check_timeout, began
    server.answer, server.answered_at = wire.need(answer), clock.now()
    wire.need(overtake(passes, earlier or {}))
    earlier = passes
    review()
    clock.rest(interval_of(server), news)
    until state.is_stopping or server.role and began <= state.connect_failed_at
    end)
    server.asked_at = nil
    if earlier then return end
    if server.role and server.reached_at ~= began then take_back(server) end
    if server.answer then clock.tell_news() end
    server.answer = nil
    clock.rest(state.check_interval, news)
    end
    function listen.hear(server)
    local has_subscribed, is_refused = false, false
    wire.talk(server.kind .. "_" .. server.name, function(socket)
    wire.log_in(socket, server.kind)
    socket:send("SUBSCRIBE " .. KINDS[server.kind].channels .. "\r\n")
    while true do
    local reply, refusal = wire.read(socket)
    is_refused = (refusal or ""):find("^NOPERM") or (refusal or ""):find("^NOAUTH")
    local kind, channel, text = table.unpack(wire.need(reply))
    has_subscribed = true
    for position, its in ipairs(state.verdict.members) do
    if ANNOUNCEMENTS[channel] and text == its.address then state.members[position][ANNOUNCEMENTS[channel]] = clock.now() end
    end
    if kind == "message" then
    clock.tell_news()
    review()
    end
    end
    end)
    if is_refused and not server.has_refused then
    io.stderr:write(("The %s %s refuses SUBSCRIBE, so its events are noticed later. Check its password and ACL.\n"):format(server.kind, server.name))
    end
    server.has_refused = is_refused
    if is_refused then core.msleep(1000) end
    if has_subscribed then clock.tell_news() end
    clock.rest(has_subscribed and 10 or state.check_interval, state.news)
    end
    return listen
  haproxy_decide.lua: |
    local CAUTION = 1000
    local WAKING = 3000
    local REPLACED = 3000
    local HAND_OVER = 3000
    local LEAVING = 30000
    local AWAIT_REPLICAS = 2000
    local SLOW = 250
    local HURRY, QUICK = 2000, 20
    local function within(time, span, since)
    return since ~= nil and time < since + span
    end
    local function count(list, matches)
    local found = 0
    for position, each in ipairs(list) do
    if matches(each, position) then found = found + 1 end
    end
    return found
    end
    local function says(sentinel, what, address)
    return sentinel.answer ~= nil and address ~= nil and sentinel.answer[what] == address
    end
    local function anyone_says(state, what, address)
    return count(state.sentinels, function(sentinel) return says(sentinel, what, address) end) > 0
    end
    local function address_of(state, member, old)
    if not old or old == member.resolved then return member.resolved end
    local keeps_old = anyone_says(state, "master", old) and not anyone_says(state, "master", member.resolved)
    return keeps_old and old or member.resolved or old
    end
    local function judge_election(state, member, before, time)
    local address = address_of(state, member, before.address)
    local is_silent = anyone_says(state, "silent", address)
    local its = { address = address }
    its.replaced_at = anyone_says(state, "replaced", address) and time or before.replaced_at
    its.asleep_at = is_silent and member.role.status == "down" and time or before.asleep_at
    its.unheard_at = is_silent and within(time, WAKING, its.asleep_at) and time or before.unheard_at
    its.is_cut = within(time, REPLACED, its.replaced_at)
    local majority = #state.sentinels // 2 + 1
    local trusting = count(member.votes, function(vote, position)
    return vote.status == "up" and not says(state.sentinels[position], "down", address)
    end)
    its.has_votes = count(member.votes, function(vote) return vote.status == "up" end) >= majority
    if its.is_cut then
    its.closed = "is being replaced by the Sentinels"
    elseif within(time, CAUTION, its.unheard_at) then
    its.closed = "has been silent, so an election may begin"
    elseif its.has_votes and trusting < majority and not state.trusts_role then
    its.closed = "is down for the Sentinels"
    elseif within(time, CAUTION, state.started_at) and count(state.sentinels, function(each) return not each.answer end) > 0 then
    its.closed = "is not yet confirmed by all Sentinels"
    end
    return its
    end
    local function doubt_about(state, member, elected_at, time)
    local answer, last = member.answer, state.verdict.last_master
    if within(time, HAND_OVER, member.hands_over_at) then return "hands over" end
    if member.role.status == "failing" then return "has failed a check" end
    if member.role.is_pending and not within(time, state.check_interval + 2 * SLOW, member.answered_at) then return "has stopped answering" end
    local is_successor = last and last ~= member and not state.trusts_role and within(time, AWAIT_REPLICAS, elected_at)
    if is_successor and answer and not answer.takes_writes then return "has too few replicas to take writes" end
    end
    local function choose_master(state, judged)
    local reason, claimant, has_doubt = "no member has a majority of the votes", nil, false
    for position, member in ipairs(state.members) do
    local its = judged[position]
    local objection = its.closed or its.doubt or member.role.status == "down" and "does not answer as a master"
    if its.has_votes and not objection then return member end
    if its.has_votes then reason = member.name .. " " .. objection end
    if not objection then claimant = claimant or member end
    has_doubt = has_doubt or its.doubt
    end
    if state.trusts_role and claimant and not has_doubt then return claimant end
    return nil, reason
    end
    local function steer_readers(state, judged, time)
    local objections, least = {}, math.huge
    for position, member in ipairs(state.members) do
    local status = member.reader and member.reader.status or "down"
    local leaving = within(time, LEAVING, member.leaves_at) and member.leaves_at + LEAVING - time or 0
    objections[position] = status == "failing" and 2 * LEAVING or leaving
    if status ~= "down" then least = math.min(least, objections[position]) end
    end
    for position, objection in ipairs(objections) do judged[position].is_avoided = objection > least end
    end
    local function pace_of(state, verdict, time)
    local master = verdict.master
    local answers = master and master.answer and within(time, SLOW, master.asked_at or time)
    if not answers and within(time, HURRY, state.news_at) then return math.min(QUICK, state.vote_interval) end
    if not answers or count(verdict.members, function(its) return its.closed end) > 0 then return state.vote_interval end
    end
    return function(state, time)
    local verdict = { members = {} }
    for position, member in ipairs(state.members) do
    local before = state.verdict.members[position] or {}
    local its = judge_election(state, member, before, time)
    its.elected_at = its.has_votes and (before.elected_at or time) or nil
    its.doubt = doubt_about(state, member, its.elected_at, time)
    verdict.members[position] = its
    end
    verdict.master, verdict.reason = choose_master(state, verdict.members)
    verdict.last_master = verdict.master or state.verdict.last_master
    verdict.pace = pace_of(state, verdict, time)
    steer_readers(state, verdict.members, time)
    return verdict
    end
  haproxy_act.lua: |
    local clock, decide = require("haproxy_clock"), require("haproxy_decide")
    local state, wire = require("haproxy_state"), require("haproxy_wire")
    local NO_LIMIT = 1 << 30
    local published = {}
    local function read_check(check)
    local stats = check.server:get_stats()
    local is_failing = stats.status:find("^UP %d") and not stats.check_status:find("L7TOUT")
    check.status = is_failing and "failing" or stats.status:find("^UP") and "up" or "down"
    check.is_pending = stats.status == "UP" and not stats.check_status:find("L7OK")
    end
    local function read_checks()
    for _, member in ipairs(state.members) do
    member.resolved = member.host or member.role.server:get_addr():match("(.+):%d+$")
    if member.reader then read_check(member.reader) end
    if state.verdict.pace or member.role.status ~= "down" then
    read_check(member.role)
    for _, vote in ipairs(member.votes) do read_check(vote) end
    end
    end
    end
    local function limit_of(check, old)
    local limit = NO_LIMIT
    for _, member in ipairs(state.members) do
    local serves = member[check] and member[check].status ~= "down"
    limit = math.min(limit, serves and member.answer and member.answer.limit or NO_LIMIT)
    end
    return old and old <= limit and limit < old * 1.01 and old or limit
    end
    local function publish(name, form, value)
    if value == nil or value == published[name] then return end
    published[name] = nil
    assert(wire.talk("redisha", function(socket)
    socket:send(("experimental-mode on; set var proc.%s %s(%s)\n"):format(name, form, value))
    assert(not wire.need(socket:receive("*a")):find("%S"), "HAProxy refuses 'set var'")
    end), "HAProxy's command socket does not answer")
    published[name] = value
    end
    local function log_change(verdict, before)
    local master = verdict.master
    if master and master ~= before.master then
    io.stderr:write(("Clients go to the master %s at %s.\n"):format(master.name, master.resolved))
    elseif not master and verdict.reason ~= before.reason then
    io.stderr:write(("No confirmed master: %s.\n"):format(verdict.reason))
    end
    end
    local function carry_out(verdict, before, overtaken)
    if not verdict.master then publish("in_doubt", "int", 1) end
    for check, status in pairs(overtaken) do
    if status == "down" then check.server:check_force_down() end
    end
    for position, member in ipairs(state.members) do
    local its, was_avoided = verdict.members[position], (before.members[position] or {}).is_avoided or false
    publish("address_" .. member.index, "str", its.address)
    publish("closed_" .. member.index, "int", its.closed and 1 or 0)
    if its.is_cut then member.role.server:shut_sess() end
    if its.is_avoided ~= was_avoided then member.reader.server:set_weight(its.is_avoided and "0" or "100%") end
    end
    publish("limit_master", "int", limit_of("role", published.limit_master))
    publish("limit_slave", "int", limit_of("reader", published.limit_slave))
    for check, status in pairs(overtaken) do
    if status == "up" then check.server:check_force_up() end
    end
    if verdict.master then publish("in_doubt", "int", 0) end
    log_change(verdict, before)
    end
    local is_busy, is_wanted, are_checks_stale = false, false, true
    local STUCK = 30000
    local failing_since
    local function end_if_stuck(is_done)
    failing_since = not is_done and (failing_since or clock.now()) or nil
    if failing_since and state.verdict.reason and clock.now() > failing_since + STUCK then
    io.stderr:write("HAProxy ends, since Lua has been unable to let clients in for 30 s.\n")
    os.exit(1)
    end
    end
    local function review_once()
    if are_checks_stale then
    are_checks_stale = false
    read_checks()
    end
    local overtaken = state.overtaken
    state.overtaken = {}
    for check, status in pairs(overtaken) do check.status, check.is_pending = status, false end
    local verdict = decide(state, clock.now())
    carry_out(verdict, state.verdict, overtaken)
    state.verdict = verdict
    end
    local function review()
    is_wanted = true
    while is_wanted and not is_busy do
    is_busy, is_wanted = true, false
    local is_done, problem = pcall(review_once)
    is_busy = false
    end_if_stuck(is_done or state.is_stopping)
    if not is_done and not state.is_stopping then error(problem, 0) end
    end
    end
    local function review_checks()
    are_checks_stale = true
    review()
    end
    return { review = review, review_checks = review_checks }
  haproxy_init.sh: |
    #!/bin/sh
    set -eu
    . /readonly/settings.sh
    PATIENCE=15
    stop() {
    echo "$*" >&2
    exit 1
    }
    check_programs() {
    local program
    for program in awk cat getent grep sed sleep timeout; do
    if ! command -v "$program" >/dev/null; then
    stop "The image of HAProxy has no '$program'. Set haproxy.image to one that has it, such as the official image."
    fi
    done
    }
    check_name() {
    local workload="$FULL_NAME-haproxy" pod="${POD_NAME-}"
    if [ -n "$pod" ] && ! echo "$pod" | grep -qE "^$workload-(([4-9bcdf]+|[2-9b-df-hj-np-tv-z]{8,10})-)?[^-]+\$"; then
    stop "This pod is called $pod, but its configuration is for $workload and would lead clients to another release." \
    "Remove the name prefix or suffix, and render with the name that you want (fullnameOverride)."
    fi
    }
    check_passwords() {
    if [ -e /readonly/secret_settings.sh ]; then
    . /readonly/secret_settings.sh
    . /readonly/passwords.sh
    each_password check_mounted
    fi
    }
    check_mounted() {
    if [ -e "/run/redisha/passwords/$1" ]; then check_password "$@"; fi
    }
    cluster_domain() {
    awk '$1 == "search" { for (i = 2; i <= NF; i++) if (sub(/^([^.]+[.])?svc[.]/, ".", $i)) { print $i; exit } }' /etc/resolv.conf
    }
    look_up() {
    local name="$FULL_NAME-announce-$1.$OWN_NAMESPACE.svc${DOMAIN:+${DOMAIN%.}.}"
    timeout 3 getent ahosts "$name" | awk 'NR == 1 { print $1 }'
    }
    addresses() {
    local index="$REPLICAS" address
    while [ "$index" -gt 0 ]; do
    index=$((index - 1))
    address=$(look_up "$index")
    echo "$index ${address:-none}"
    done
    }
    await_addresses() {
    local rounds="$PATIENCE" found
    found=$(addresses)
    while [ "$rounds" -gt 0 ] && echo "$found" | grep -q ' none$'; do
    sleep 1
    rounds=$((rounds - 1))
    found=$(addresses)
    done
    echo "$found"
    }
    check_majority() {
    local missing
    missing=$(echo "$1" | awk -v name="$FULL_NAME-announce-" '$2 == "none" { printf " %s%s", name, $1 }')
    if [ -z "$missing" ]; then return 0; fi
    echo "These names do not resolve:$missing. Is there a Service of each name ('kubectl get service -n $OWN_NAMESPACE'), and may" \
    "this pod reach the cluster's DNS (NetworkPolicy, port 53 UDP and TCP)?" >&2
    if [ "$(echo "$1" | grep -vc ' none$')" -le $((REPLICAS / 2)) ]; then exit 1; fi
    echo "Going on without them: HAProxy keeps trying, but a haproxy.customConfig gets addresses only when this pod starts." >&2
    }
    edits() {
    local index address name
    printf '%s\n' "s/\\($FULL_NAME-announce-[0-9]*\\)[.]${RENDERED_NAMESPACE}[.]svc/\\1.$OWN_NAMESPACE.svc/g"
    echo "s/[.]${OWN_NAMESPACE}[.]svc:/.$OWN_NAMESPACE.svc$DOMAIN:/g"
    echo "s/[.]${RENDERED_NAMESPACE}[.]svc:/.$RENDERED_NAMESPACE.svc$DOMAIN:/g"
    echo "$1" | while read -r index address; do
    name=$FULL_NAME-announce-$index.$OWN_NAMESPACE.svc
    if grep -q '^resolvers kubernetes$' /readonly/haproxy.cfg; then
    echo "s/^  server R$index $name$DOMAIN:[0-9]*\$/& init-addr $address/"
    fi
    if [ "$BY_NAME" = true ]; then address=$name; fi
    if [ "$address" != none ]; then
    printf '%s\n' "s/@VOTE_$index@/\$${#address}\\\\r\\\\n$address\\\\r\\\\n/g" "s/REPLACE_ANNOUNCE$index/$address/g"
    fi
    done
    }
    check_programs
    check_name
    check_passwords
    RENDERED_NAMESPACE=$(unset POD_NAMESPACE && . /readonly/settings.sh && echo "$NAMESPACE")
    OWN_NAMESPACE=${POD_NAMESPACE:-$RENDERED_NAMESPACE}
    DOMAIN=$(cluster_domain)
    ADDRESSES=$(await_addresses)
    check_majority "$ADDRESSES"
    sed "$(edits "$ADDRESSES")" /readonly/haproxy.cfg >/data/haproxy.cfg
    for file in /readonly/haproxy_*.lua; do
    cat "$file" >"/data/${file##*/}"
    done
    if [ -e /readonly/haproxy_secrets.lua ]; then
    { echo "local SKEW = $SKEW"; cat /readonly/haproxy_secrets.lua; } >/data/haproxy_secrets.lua
    fi
    if [ -e /readonly/haproxy_hold.lua ]; then cat /readonly/haproxy_hold.lua >/data/hold.lua; fi
    if [ -n "$REDIS_TLS$JOIN_TLS$SENTINEL_TLS" ]; then
    (umask 077 && { cat "$TLS_CERT" && echo && cat "$TLS_KEY"; } >/data/client.pem)
    fi
---
# Source: redisha/health-configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis-ha-health-configmap
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  settings.sh: |
    # What the scripts know about this release. HAProxy's pods read the first paragraph, and restart only when that changes.
    # shellcheck disable=SC2034
    NAMESPACE=shop
    FULL_NAME=redis-ha
    REPLICAS=3
    BY_NAME=false
    TLS_CA=
    TLS_CERT=
    TLS_KEY=
    REDIS_TLS=
    SENTINEL_TLS=
    JOIN_TLS=
    REDIS_WANTS_CERTIFICATE=true
    SENTINEL_WANTS_CERTIFICATE=true

    GROUP=mymaster
    QUORUM=2
    # The ports that scripts connect to, that replicas connect to, and that Sentinel uses for Redis and for other Sentinels.
    REDIS_PORT=6379
    SENTINEL_PORT=26379
    REPLICATION_PORT=6379
    MONITORED_PORT=6379
    PEER_PORT=26379
    REDIS_SECRET=""
    SENTINEL_SECRET=""
    REDIS_ACCESS=open
    REDIS_ACCESS_WRITTEN=false
    SENTINEL_ACCESS=open
    SENTINEL_ACCESS_WRITTEN=false
    NEVER_MASTER=" "
    POD_MANAGEMENT=Parallel
    INTERVAL=30
    RETRY_INTERVAL=10
    HAND_OVER_SECONDS=15
    QUICK_HAND_OVER=true
    RESTORES=false
    BUNDLED_MODULES=false
    CUSTOM_COMMAND=false
    JOIN_HOST=
  connect.sh: |
    STATE=/run/redisha/state
    exec_cli() {
    local tls="$2" certificate="$3" files
    if [ -n "$1" ]; then export REDISCLI_AUTH="$1"; fi
    shift 3
    if [ -n "$tls" ]; then
    if [ -d $STATE/tls ]; then files=$STATE/tls; else files=${TLS_CERT%/*}; fi
    if [ "$certificate" != false ]; then set -- --cert "$files/${TLS_CERT##*/}" --key "$files/${TLS_KEY##*/}" "$@"; fi
    set -- "$tls" ${TLS_CA:+--cacert "$files/${TLS_CA##*/}"} "$@"
    fi
    exec ${LIMIT:+timeout "$LIMIT"} redis-cli "$@"
    }
    read_login() {
    if [ -e "${LOGIN_FILE:-$STATE/$1.login}" ]; then
    { read -r login_user; IFS= read -r login_password; } <"${LOGIN_FILE:-$STATE/$1.login}" || true
    elif [ "$1" = redis ]; then
    login_user=${AUTH_USER:-default} login_password=${AUTH-}
    else
    login_user=default login_password=${SENTINELAUTH-}
    fi
    }
    exec_redis() {
    local login_user login_password LOGIN_FILE="${LOGIN_FILE-}"
    if [ -z "$LOGIN_FILE" ] && [ "$1" = localhost ] && [ -e $STATE/redis.local ]; then LOGIN_FILE=$STATE/redis.local; fi
    read_login redis
    exec_cli "$login_password" "$REDIS_TLS" "$REDIS_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} -p "$REDIS_PORT" -h "$@"
    }
    exec_sentinel() {
    local login_user login_password
    read_login sentinel
    exec_cli "$login_password" "$SENTINEL_TLS" "$SENTINEL_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} \
    -p "$SENTINEL_PORT" -h "$@"
    }
  members.sh: |
    NAMESPACE=${POD_NAMESPACE:-$NAMESPACE}
    MAJORITY=$((REPLICAS / 2 + 1))
    DOMAIN=
    if [ "$BY_NAME" = true ]; then DOMAIN=.$NAMESPACE.svc; fi
    read -r POD </proc/sys/kernel/hostname
    INDEX=${POD##*-}
    OWN=$FULL_NAME-announce-$INDEX$DOMAIN
    name_of() {
    echo "$FULL_NAME-announce-$1$DOMAIN"
    }
    set_members() {
    local index=0
    MEMBERS=
    while [ "$index" -lt "$REPLICAS" ]; do
    MEMBERS="${MEMBERS:+$MEMBERS }$FULL_NAME-announce-$index$DOMAIN"
    index=$((index + 1))
    done
    }
    set_members
    is_read_only() {
    case $NEVER_MASTER in *" $INDEX "*) true ;; *) false ;; esac
    }
    host_of() {
    if [ "$1" = "$OWN" ]; then echo localhost; else last_address "$1" "$1"; fi
    }
    address_of() {
    local found
    if [ "$BY_NAME" = true ]; then
    echo "$1"
    else
    { timeout 10 getent ahosts "$1" | if read -r found _; then echo "$found"; fi; } 2>/dev/null
    fi
    }
    first_address() {
    local found=
    if [ "$BY_NAME" = false ]; then found=$(env | sed -n "s/^$(echo "$1" | tr 'a-z-' 'A-Z_')_SERVICE_HOST=//p"); fi
    if [ -n "$found" ]; then echo "$found"; else address_of "$1"; fi
    }
    await_address() {
    local found tries=30
    while [ "$tries" -gt 0 ]; do
    found=$(last_address "$1")
    if [ -z "$found" ]; then found=$(first_address "$1"); fi
    if [ -n "$found" ]; then
    echo "$found"
    return 0
    fi
    sleep 1
    tries=$((tries - 1))
    done
    echo "$1 does not resolve. Is there a Service of this name ('kubectl get service'), and may this pod reach the" \
    "cluster's DNS (NetworkPolicy, port 53 UDP and TCP)?" >&2
    return 1
    }
    last_address() {
    local member known
    if [ -e /data/conf/addresses ]; then
    while read -r member known; do
    if [ "$member" = "$1" ]; then echo "$known"; return; fi
    done </data/conf/addresses
    fi
    echo "${2-}"
    }
    known_address() {
    if [ -e /data/conf/addresses ]; then last_address "$1"; else first_address "$1"; fi
    }
    own_address() {
    known_address "$OWN"
    }
    member_at() {
    local member known
    if [ -e /data/conf/addresses ]; then
    while read -r member known; do
    if [ "$known" = "$1" ]; then echo "$member"; return; fi
    done </data/conf/addresses
    elif [ -n "$1" ]; then
    for member in $MEMBERS; do
    if [ "$(first_address "$member")" = "$1" ]; then echo "$member"; fi
    done
    fi
    }
    note_addresses() {
    local name now before
    : >>/data/conf/addresses
    for name in $MEMBERS; do
    now=$("$1" "$name")
    before=$(last_address "$name")
    if [ -n "$now" ] && [ "$now" != "$before" ]; then
    { echo "$name $now"; cat /data/conf/addresses; } >/data/conf/addresses.new
    mv /data/conf/addresses.new /data/conf/addresses
    if [ -n "$before" ]; then : >/data/conf/moved; fi
    fi
    done
    }
  redisha.sh: |
    SCRIPTS=${SCRIPTS:-/readonly-config}
    . "$SCRIPTS/settings.sh"
    . "$SCRIPTS/connect.sh"
    . "$SCRIPTS/members.sh"
    . "$SCRIPTS/server_config.sh"
    LIMIT=2
    PATIENCE=15
    redis_at() {
    (exec_redis "$@") 2>/dev/null
    }
    sentinel_at() {
    (exec_sentinel "$@") 2>/dev/null
    }
    has_no_guard() {
    [ -e /data/conf/redis.conf ] && ! grep -q '^# guarded' /data/conf/redis.conf
    }
    wake_guard() {
    true >/data/conf/woken || true
    kill -USR1 "$1"
    }
    remember() {
    local epoch name
    epoch=$(sed -n "s/^sentinel config-epoch $GROUP //p" /data/conf/sentinel.conf)
    name=$(member_at "$1")
    if [ -n "$name" ]; then store_line /data/last-master "$epoch $name"; fi
    }
    first_line() {
    local line=
    if [ -e "$1" ]; then IFS= read -r line <"$1" || true; fi
    printf '%s\n' "$line"
    }
    store_line() {
    if [ "$(first_line "$1")" = "$2" ]; then return 0; fi
    if ! echo "$2" >"$1.$$"; then
    rm -f "$1.$$"
    return 1
    fi
    mv "$1.$$" "$1" && sync "$1"
    }
  server_config.sh: |
    with_passwords() {
    local login_user login_password of_sentinel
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
    server_config() {
    if follows_secrets; then
    with_passwords "/readonly-config/$1.conf" | with_secrets "$1"
    else
    { cat "/readonly-config/$1.conf"; forgotten_passwords "$1"; } | with_passwords -
    fi
    }
    forgotten_passwords() {
    if [ "${REDIS_ACCESS-} ${REDIS_ACCESS_WRITTEN-}" = 'open false' ] && [ -n "${AUTH-}" ]; then
    if [ "$1" = redis ]; then
    printf '%s replace-default-auth\n' requirepass masterauth
    else
    printf '%s\n' "sentinel auth-pass $GROUP replace-default-auth"
    fi
    fi
    if [ "$1 ${SENTINEL_ACCESS-} ${SENTINEL_ACCESS_WRITTEN-}" = 'sentinel open false' ] && [ -n "${SENTINELAUTH-}" ]; then
    echo 'requirepass replace-default-sentinel-auth'
    fi
    }
    follows_secrets() {
    [ -d "$STATE" ] && [ -e "${SCRIPTS:-/readonly-config}/secret_settings.sh" ]
    }
  redis_liveness.sh: |
    #!/bin/sh
    if [ ! -e /data/conf/redis.conf ] || [ -e /data/conf/rewrite.socket ]; then exit 0; fi
    . /health/settings.sh
    . /health/connect.sh
    unset LIMIT
    exec_redis localhost ping
  redis_readiness.sh: |
    #!/bin/sh
    [ ! -e /data/conf/ready ] || exit 0
    export SCRIPTS=/health
    . /health/redisha.sh
    unset LIMIT
    has_no_guard && redis_at localhost role | grep -qx -e master -e connected
  sentinel_liveness.sh: |
    #!/bin/sh
    . /health/settings.sh
    . /health/connect.sh
    unset LIMIT
    exec_sentinel localhost ping
  sentinel_readiness.sh: |
    #!/bin/sh
    exec sh /health/sentinel_liveness.sh
  sentinel_remember.sh: |
    #!/bin/sh
    set -eu
    export SCRIPTS=/health
    . /health/redisha.sh
    case $(redis_at localhost info) in
    *master_link_down_since_seconds:-1* | *aof_rewrite_in_progress:1* | *aof_rewrite_scheduled:1*) ;;
    *role:master* | *slave_repl_offset:[0-9][0-9]*) remember "$6" ;;
    esac
  sentinel_prestop.sh: |
    #!/bin/sh
    set -eu
    export SCRIPTS=/health
    . /health/redisha.sh
    end=$(($(date +%s) + HAND_OVER_SECONDS))
    until [ -e /data/conf/stopped ] || [ "$(date +%s)" -ge "$end" ]; do
    if has_no_guard && [ "$(redis_at localhost role | head -n 1)" != master ]; then exit 0; fi
    sleep 0.2
    done
  sentinel_start.sh: |
    #!/bin/sh
    set -eu
    umask 077
    export SCRIPTS=/health
    . /health/redisha.sh
    conf=/data/conf/sentinel.conf
    quote_passwords() {
    if [ -s "$STATE/sentinel.links" ]; then
    awk 'function key() { return $1 " " $2 " " ($2 ~ /^auth/ ? $3 : "") }
    NR == FNR { line[key()] = $0; next }
    { print key() in line ? line[key()] : $0 }' "$STATE/sentinel.links" $conf
    elif [ -d "$STATE" ]; then
    cat $conf
    else
    sed "s/^sentinel auth-pass $GROUP .*/sentinel auth-pass $GROUP replace-default-auth/" $conf | with_passwords -
    fi >$conf.new
    mv $conf.new $conf
    }
    quote_passwords
    [ -d "$STATE/tls" ] || exec redis-sentinel $conf
    trap 'kill $! 2>/dev/null; wait; exit 0' TERM INT
    while :; do
    rm -f "$STATE/sentinel.restart"
    redis-sentinel $conf &
    wait $!
    [ -e "$STATE/sentinel.restart" ] || exit 0
    quote_passwords
    done
---
# Source: redisha/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-ha
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  type: ClusterIP
  clusterIP: None
  ports:
  - name: tcp-server
    port: 6379
    protocol: TCP
    targetPort: redis
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: sentinel
  selector:
    release: redis-ha
    app: redis-ha
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-ha-announce-0
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  ports:
  - name: tcp-server
    port: 6379
    protocol: TCP
    targetPort: redis
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: sentinel
  selector:
    release: redis-ha
    app: redis-ha
    statefulset.kubernetes.io/pod-name: redis-ha-server-0
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-ha-announce-1
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  ports:
  - name: tcp-server
    port: 6379
    protocol: TCP
    targetPort: redis
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: sentinel
  selector:
    release: redis-ha
    app: redis-ha
    statefulset.kubernetes.io/pod-name: redis-ha-server-1
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-ha-announce-2
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  ports:
  - name: tcp-server
    port: 6379
    protocol: TCP
    targetPort: redis
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: sentinel
  selector:
    release: redis-ha
    app: redis-ha
    statefulset.kubernetes.io/pod-name: redis-ha-server-2
---
# Source: redisha/haproxy-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-ha-haproxy
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    component: haproxy
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/managed-by: redisha
spec:
  type: ClusterIP
  ports:
  - name: tcp-haproxy
    port: 6379
    protocol: TCP
    targetPort: redis
  selector:
    app: redis-ha-haproxy
    release: redis-ha
---
# Source: redisha/haproxy-deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis-ha-haproxy
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    component: haproxy
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/managed-by: redisha
spec:
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
  revisionHistoryLimit: 1
  replicas: 3
  selector:
    matchLabels:
      app: redis-ha-haproxy
      release: redis-ha
      component: haproxy
  template:
    metadata:
      name: redis-ha-haproxy
      labels:
        app: redis-ha-haproxy
        release: redis-ha
        component: haproxy
        app.kubernetes.io/name: redis-ha
        app.kubernetes.io/instance: redis-ha
        app.kubernetes.io/component: haproxy
        app.kubernetes.io/managed-by: redisha
      annotations:
        checksum/config: 8c3b814699818e28ba9ddd6a561515c5a08c1f69bc0330c68aa42deaa76de162
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: data,shared-socket
    spec:
      serviceAccountName: redis-ha-haproxy
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsUser: 99
        fsGroup: 99
        runAsNonRoot: true
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: redis-ha-haproxy
                release: redis-ha
                component: haproxy
            topologyKey: kubernetes.io/hostname
      initContainers:
      - name: config-init
        image: public.ecr.aws/docker/library/haproxy:3.2.26-alpine
        imagePullPolicy: IfNotPresent
        command:
        - sh
        args:
        - /readonly/haproxy_init.sh
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        resources: {}
        securityContext:
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          seccompProfile:
            type: RuntimeDefault
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: config-volume
          mountPath: /readonly
          readOnly: true
        - name: data
          mountPath: /data
      containers:
      - name: haproxy
        image: public.ecr.aws/docker/library/haproxy:3.2.26-alpine
        imagePullPolicy: IfNotPresent
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        livenessProbe:
          httpGet:
            path: /healthz
            port: probe
          initialDelaySeconds: 5
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        readinessProbe:
          httpGet:
            path: /readyz
            port: probe
          initialDelaySeconds: 5
          periodSeconds: 3
          failureThreshold: 6
        ports:
        - name: probe
          containerPort: 8888
        - name: redis
          containerPort: 6379
        resources:
          requests:
            cpu: 20m
            memory: 48Mi
        securityContext:
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          seccompProfile:
            type: RuntimeDefault
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: data
          mountPath: /usr/local/etc/haproxy
        - name: shared-socket
          mountPath: /run/haproxy
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - -c
              - sleep 3; kill -USR1 1; while kill -0 1; do sleep 1; done
      volumes:
      - name: config-volume
        configMap:
          name: redis-ha-configmap
      - name: shared-socket
        emptyDir: {}
      - name: data
        emptyDir: {}
---
# Source: redisha/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis-ha-server
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
    redis-ha: replica
spec:
  serviceName: redis-ha
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      release: redis-ha
      app: redis-ha
  template:
    metadata:
      labels:
        release: redis-ha
        app: redis-ha
        redis-ha: replica
        app.kubernetes.io/name: redis-ha
        app.kubernetes.io/instance: redis-ha
        app.kubernetes.io/component: redis
        app.kubernetes.io/managed-by: redisha
      annotations:
        checksum/init-config: 8b2173b5499d29f54abcad39467ef4f7185bd2a29b292479e52b646b69ea2c77
    spec:
      serviceAccountName: redis-ha
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsUser: 1000
        fsGroup: 1000
        runAsNonRoot: true
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                release: redis-ha
                app: redis-ha
                redis-ha: replica
            topologyKey: kubernetes.io/hostname
      initContainers:
      - name: config-init
        image: public.ecr.aws/docker/library/redis:8.12.0-alpine
        imagePullPolicy: IfNotPresent
        command:
        - sh
        args:
        - /readonly-config/init.sh
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: SENTINEL_ID_0
          value: fc4bd0d93bb926df3820c450b0df359398d4903a
        - name: SENTINEL_ID_1
          value: 0e187789715add426b6969f6277da133021864b8
        - name: SENTINEL_ID_2
          value: c2e18073d8e87f6927ad06b970b39cdeed13a47b
        resources: {}
        securityContext:
          readOnlyRootFilesystem: true
          runAsUser: 1000
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          seccompProfile:
            type: RuntimeDefault
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: config
          mountPath: /readonly-config
          readOnly: true
        - name: data
          mountPath: /data
        - name: conf
          mountPath: /data/conf
      containers:
      - name: redis
        image: public.ecr.aws/docker/library/redis:8.12.0-alpine
        imagePullPolicy: IfNotPresent
        command:
        - sh
        args:
        - /readonly-config/redis_start.sh
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        livenessProbe:
          initialDelaySeconds: 0
          periodSeconds: 30
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 3
          exec:
            command:
            - sh
            - /health/redis_liveness.sh
        readinessProbe:
          initialDelaySeconds: 0
          periodSeconds: 30
          timeoutSeconds: 5
          successThreshold: 1
          failureThreshold: 2
          exec:
            command:
            - sh
            - /health/redis_readiness.sh
        startupProbe:
          initialDelaySeconds: 1
          periodSeconds: 2
          timeoutSeconds: 2
          successThreshold: 1
          failureThreshold: 300
          exec:
            command:
            - sh
            - /health/redis_readiness.sh
        resources:
          requests:
            cpu: 50m
            memory: 64Mi
        securityContext:
          readOnlyRootFilesystem: true
          runAsUser: 1000
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          seccompProfile:
            type: RuntimeDefault
          capabilities:
            drop:
            - ALL
        ports:
        - name: redis
          containerPort: 6379
        volumeMounts:
        - name: config
          mountPath: /readonly-config
          readOnly: true
        - name: data
          mountPath: /data
        - name: conf
          mountPath: /data/conf
        - name: health
          mountPath: /health
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - /readonly-config/trigger-failover-if-master.sh
      - name: sentinel
        image: public.ecr.aws/docker/library/redis:8.12.0-alpine
        imagePullPolicy: IfNotPresent
        command:
        - redis-sentinel
        args:
        - /data/conf/sentinel.conf
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        livenessProbe:
          initialDelaySeconds: 0
          periodSeconds: 60
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 3
          exec:
            command:
            - sh
            - /health/sentinel_liveness.sh
        startupProbe:
          initialDelaySeconds: 1
          periodSeconds: 2
          timeoutSeconds: 2
          successThreshold: 1
          failureThreshold: 60
          exec:
            command:
            - sh
            - /health/sentinel_liveness.sh
        resources:
          requests:
            cpu: 20m
            memory: 32Mi
        securityContext:
          readOnlyRootFilesystem: true
          runAsUser: 1000
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          seccompProfile:
            type: RuntimeDefault
          capabilities:
            drop:
            - ALL
        ports:
        - name: sentinel
          containerPort: 26379
        volumeMounts:
        - name: data
          mountPath: /data
        - name: conf
          mountPath: /data/conf
        - name: health
          mountPath: /health
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - /health/sentinel_prestop.sh
      - name: split-brain-fix
        image: public.ecr.aws/docker/library/redis:8.12.0-alpine
        imagePullPolicy: IfNotPresent
        command:
        - sh
        args:
        - /readonly-config/fix-split-brain.sh
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: SENTINEL_ID_0
          value: fc4bd0d93bb926df3820c450b0df359398d4903a
        - name: SENTINEL_ID_1
          value: 0e187789715add426b6969f6277da133021864b8
        - name: SENTINEL_ID_2
          value: c2e18073d8e87f6927ad06b970b39cdeed13a47b
        resources:
          requests:
            cpu: 10m
            memory: 32Mi
        securityContext:
          readOnlyRootFilesystem: true
          runAsUser: 1000
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          seccompProfile:
            type: RuntimeDefault
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: config
          mountPath: /readonly-config
          readOnly: true
        - name: data
          mountPath: /data
        - name: conf
          mountPath: /data/conf
      volumes:
      - name: config
        configMap:
          name: redis-ha-configmap
      - name: health
        configMap:
          name: redis-ha-health-configmap
          defaultMode: 493
      - name: conf
        emptyDir:
          medium: Memory
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 10Gi
