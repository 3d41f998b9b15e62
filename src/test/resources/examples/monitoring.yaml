---
# Source: redisha/pod-disruption-budget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: metrics-redis-ha-pdb
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      release: metrics
      app: redis-ha
---
# Source: redisha/haproxy-pod-disruption-budget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: metrics-redis-ha-haproxy-pdb
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    component: haproxy
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/managed-by: redisha
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: redis-ha-haproxy
      release: metrics
      component: haproxy
---
# Source: redisha/service-account.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: metrics-redis-ha
  namespace: observability
  labels:
    app: metrics-redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
---
# Source: redisha/haproxy-service-account.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: metrics-redis-ha-haproxy
  namespace: observability
  labels:
    app: metrics-redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/managed-by: redisha
---
# Source: redisha/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: metrics-redis-ha-configmap
  namespace: observability
  labels:
    app: metrics-redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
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
    maxmemory 512mb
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
    NAMESPACE=observability
    FULL_NAME=metrics-redis-ha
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
    JOIN_HOST=
  connect.sh: |2

    STATE=/run/redisha/state

    exec_cli() {
        [ -z "$1" ] || export REDISCLI_AUTH="$1"
        tls=$2
        certificate=$3
        shift 3
        if [ -n "$tls" ]; then
            if [ -d $STATE/tls ]; then files=$STATE/tls; else files=${TLS_CERT%/*}; fi
            [ "$certificate" = false ] || set -- --cert "$files/${TLS_CERT##*/}" --key "$files/${TLS_KEY##*/}" "$@"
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
        read_login redis
        exec_cli "$login_password" "$REDIS_TLS" "$REDIS_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} -p "$REDIS_PORT" -h "$@"
    }

    exec_sentinel() {
        read_login sentinel
        exec_cli "$login_password" "$SENTINEL_TLS" "$SENTINEL_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} -p "$SENTINEL_PORT" -h "$@"
    }
  members.sh: |2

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
  redisha.sh: |2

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

    on_disk() {
        set -- /data/*/temp-*.incr
        [ ! -e "$1" ]
    }

    remember() {
        local epoch name
        epoch=$(sed -n "s/^sentinel config-epoch $GROUP //p" /data/conf/sentinel.conf)
        name=$(member_at "$1")
        if [ -s /data/conf/history ]; then store_line /data/data-set "$(first_line /data/conf/history)"; fi
        if [ -n "$name" ]; then store_line /data/last-master "$epoch $name"; fi
    }

    first_line() {
        local line=
        if [ -e "$1" ]; then IFS= read -r line <"$1" || true; fi
        printf '%s\n' "$line"
    }

    store_line() {
        if [ "$(first_line "$1")" != "$2" ]; then
            echo "$2" >"$1.$$"
            mv "$1.$$" "$1"
            sync "$1"
        fi
    }
  server_config.sh: |2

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

    server_config() {
        with_passwords "/readonly-config/$1.conf"
    }

    follows_secrets() {
        [ -d "$STATE" ] && [ -e /readonly-config/secret_settings.sh ]
    }
  own_copy.sh: |2

    SCRIPTS=/data/conf/scripts

    copy_scripts() {
        local from=/readonly-config new
        if [ -L $from/..data ]; then from=$from/$(readlink $from/..data); fi
        new=$(mktemp -d $SCRIPTS.XXXXXX)
        cp "$from"/*.sh "$from"/*.awk "$new"
        echo '. /readonly-config/settings.sh' >"$new/settings.next"
        mv -f "$new/settings.next" "$new/settings.sh"
        mv -T "$new" $SCRIPTS 2>/dev/null || rm -rf "$new"
    }

    if [ ! -d $SCRIPTS ]; then copy_scripts; fi
    if [ "${0%/*}" != $SCRIPTS ]; then exec sh "$SCRIPTS/${0##*/}" "$@"; fi
  ground.sh: |2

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
  init.sh: the script
  redis_start.sh: the script
  fix-split-brain.sh: the script
  observe.sh: |2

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
        printf '%s\n' info 'config get proc-title-template' | (exec_redis "$(host_of "$1")") 2>&1 |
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
            -f "$SCRIPTS/observation.awk" -f "$SCRIPTS/copies.awk" -f "$SCRIPTS/start.awk" -f "$SCRIPTS/repair.awk" \
            -f "$SCRIPTS/election.awk" -f "$SCRIPTS/stop.awk"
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
  sentinel_reply.awk: the script
  redis_reply.awk: the script
  observation.awk: |2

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
        if (question == "keep") return keep()
        if (question == "repair") return repair()
        if (question == "election") return election()
        if (question == "stuck") return stuck()
        if (question == "successor") return successor()
        if (question == "told") return told()
        if (question == "stop") return stop()
        if (question == "copied") return copied()
        fail("the unknown question '" question "'")
    }

    function fail(problem) {
        print "The guard cannot decide with " problem > "/dev/stderr"
        exit 2
    }

    function forget() {
        delete state; delete offset; delete follows; delete linked; delete priority; delete has_keys; delete joins; delete replid
        delete vote; delete votes; delete known; delete finds_down; delete down; delete epoch; delete ordinal; delete replaced
        delete history; delete locked; delete claims; delete displaced; delete goal
        delete rank; delete was_master; delete saved; delete copy_epoch; delete copy_history; delete copy_has_keys; delete in_sync_until
        question = named = last = unknown = refusing = furthest = ""
        by_hand = failovers = candidates = voters = newest = copies = joining = running = other_masters = synced = outvoted = undeclared = 0
    }

    function read_line(line,    words, count, i, at, f) {
        count = split(line, words, " ")
        for (i = 2; i <= count; i++) {
            at = index(words[i], "=")
            f[substr(words[i], 1, at - 1)] = substr(words[i], at + 1)
        }
        if (words[1] == "vote") read_vote(f)
        else if (words[1] == "redis") read_redis(f)
        else if (words[1] == "offer") read_offer(f)
        else if (words[1] == "held") read_copy("held", f)
        else if (words[1] == "failover") { replaced[f["replaces"]] = 1; failovers++; candidates += f["elected"] == "no" }
        else if (words[1] == "claim") claims[f["member"]] = 1
        else if (words[1] == "locked") locked[f["member"]] = 1
        else if (words[1] == "question") { question = f["ask"]; me = f["me"]; random = f["random"] }
        else if (words[1] == "last") { times = f["times"] + 0; seconds = f["seconds"] + 0; last = substr(line, index(line, "action=") + 7) }
        else if (words[1] == "goal") { for (i in f) goal[i] = f[i] }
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
        if (f["joins"] == "yes") { joins[member] = 1; joining++ }
    }

    function read_offer(f,    others, i) {
        if (f["joins"] == "yes") { joins[f["member"]] = 1; return }
        read_copy(f["member"], f)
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
    function has_copied(member) { return offset[member] > 1 }
    function lasted(action, limit) { return last == action && seconds >= limit }
    function count_of(set,    key, sum) { for (key in set) sum += set[key]; return sum + 0 }
  copies.awk: |2

    BEGIN { DAMAGED = 1; ANCESTORS = 8 }

    function read_copy(owner, f,    parts) {
        split(f["rank"], parts, ":")
        rank[owner] = f["rank"]
        copy_epoch[owner] = parts[1] + 0
        was_master[owner] = parts[2] + 0
        saved[owner] = parts[3] + 0
        in_sync_until[owner] = (f["until"] == "" ? parts[3] : f["until"]) + 0
        copy_history[owner] = f["history"]
        copy_has_keys[owner] = f["keys"] == "yes"
    }

    function order_of(text,    parts) {
        split(text, parts, ":")
        text = sprintf("r%20s%s%20s", parts[1], parts[2], parts[3])
        gsub(/ /, "0", text)
        return text
    }

    function branch_of(text) { sub(/,.*/, "", text); return text }
    function data_set_of(text) { sub(/[.].*/, "", text); return text }

    function is_part_of(text, owner,    own, entries, i, parts) {
        own = branch_of(copy_history[owner])
        if (own == branch_of(text)) return 1
        for (i = split(text, entries, ","); i > 1; i--) {
            split(entries[i], parts, "@")
            if (parts[1] == own) return order_of(rank[owner]) <= order_of(parts[2])
        }
        return 0
    }

    function would_erase(master, owner) {
        return copy_has_keys[owner] && history[master] != "" && !is_part_of(history[master], owner)
    }

    function reason_against(master, owner) {
        return data_set_of(history[master]) == data_set_of(copy_history[owner]) ? "newer" : "other-data-set"
    }

    function is_still_empty(master) { return !has_keys[master] && branch_of(history[master]) ~ /[.]empty/ }

    function branch(    name, entries, count, i, text) {
        name = (copy_has_keys[me] ? "" : "empty-") substr(random, 1, 8)
        if (saved[me] <= DAMAGED) return substr(random, length(random) - 7) "." name
        count = split(copy_history[me], entries, ",")
        text = data_set_of(entries[1]) "." name "," entries[1] "@" rank[me]
        for (i = 2; i <= count && i <= ANCESTORS; i++) text = text "," entries[i]
        return text
    }

    function keep(    master) {
        master = follows[me]
        if (!linked[me] || state[master] != "master" || replid[master] != replid[me]) return "wait"
        if (history[master] == "") return "hold"
        if (!would_erase(master, "held")) return "adopt " history[master]
        return (is_still_empty(master) ? "put-back " : "set-aside ") history[master] " " reason_against(master, "held")
    }
  start.awk: the script
  repair.awk: the script
  election.awk: the script
  stop.awk: the script
  rounds.sh: |2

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
                "kubectl delete pod $(for name in $MEMBERS; do echo "${name%%.*}"; done | sed 's/-announce-/-server-/' | tr '\n' ' ')" ;;
            newest) echo "Redis waits for the member with the newest data: ${2-}" ;;
            missing) echo "Redis waits $PATIENCE s for the members that do not answer" ;;
            offer) echo "Redis waits for a member that has not said how new its data is. If its containers cannot start, $by_hand" ;;
            restore) echo "Redis waits for the restore: no member has data yet. See the logs of the restore containers" ;;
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
        for job in $JOBS; do kill "${job%%:*}" 2>/dev/null || true; done
        JOBS=
    }
  start.sh: |2

    GUARDED='# guarded: the container split-brain-fix decides the role'
    COPY='' DISPLACED=''

    read_own_copy() {
        local files
        files=$(data_files)
        if [ -n "$JOIN_HOST" ] && join_is_pending "$files"; then COPY=joins; else COPY=$(describe_copy /data "$files"); fi
    }

    choose_role() {
        rm -f /data/conf/master /data/conf/ready
        DISPLACED=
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
                set-aside*) if leave_copy "${ACTION#* }"; then read_own_copy; fi ;;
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

    new_branch() {
        decide branch "offer member=$ADDRESS $1"
    }

    configure() {
        if [ "$2" = running ]; then return 0; fi
        if [ "$2" != master ] && [ -e /data/conf/damaged ]; then
            leave_copy damaged
            COPY='rank=0:0:0 keys=no'
        fi
        rm -f /data/conf/history
        if [ -n "$1" ] && [ "$COPY" != joins ]; then store_line /data/conf/history "$(new_branch "$COPY")"; fi
        if [ -n "$1" ] && [ "$2" = replica ] && [ -z "$(held_files)" ]; then hold_copy || true; fi
        write_config "$@"
    }

    configure_master() {
        write_config "$GUARDED" master
    }

    write_config() {
        rm -f /data/*/temp-*.incr /data/conf/unsynced
        case $2:${3-} in
            master:) echo "$OWN ($ADDRESS) starts as master" ;;
            "join:$ADDRESS") echo "$OWN ($ADDRESS) starts as replica of $JOIN_HOST:${JOIN_PORT:?}" ;;
            *) echo "$OWN ($ADDRESS) starts as replica of $3" ;;
        esac
        {
            echo "$1"
            redis_config "${3:-$ADDRESS}"
            if [ -e /data/conf/history ]; then echo "proc-title-template \"$(title_for "$(first_line /data/conf/history)")\""; fi
            if [ "$2" = join ]; then join_config "$3"; fi
            if [ -n "$1" ] && [ "${4-}" = keys ] && [ -z "$JOIN_HOST" ]; then
                : >/data/conf/unsynced
                echo "replica-priority 0"
            fi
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
  act.sh: |2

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

    allow_promotion() {
        local priority
        if [ ! -e /data/conf/unsynced ]; then return 0; fi
        priority=$(redis_config "$ADDRESS" |
            awk 'tolower($1) ~ /^(replica|slave)-priority$/ { value = $2 } END { gsub(/[^0-9]/, "", value); print value }')
        if [ "$(redis_at localhost config set replica-priority "${priority:-100}")" = OK ]; then rm /data/conf/unsynced; fi
    }
  step_down.sh: |2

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
  hand_over.sh: |2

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
        local end
        end=$(($(date +%s) + HAND_OVER_SECONDS))
        case $(redis_state) in
            master) if [ "$QUICK_HAND_OVER" = true ] && hand_over_quickly "$end"; then return; fi ;;
            busy | silent | refusing) if [ "$(named_here)" != "$ADDRESS" ]; then return 0; fi ;;
            *) return 0 ;;
        esac
        hand_over_by_sentinel "$end"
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
        epoch=$(($(sed -n 's/^sentinel current-epoch //p' /data/conf/sentinel.conf | tail -n 1) + 1))
        seen=$(survey)
        action=$(decide successor "$seen")
        case $action in promote*) successor=${action#* } ;; *) return 1 ;; esac
        senders=$(for each in $(echo "$seen" | pick index vote); do peer_of "$(name_of "$each")" & done; wait)
        others=$(echo "$seen" | pick member state=replica | grep -vxF "$successor") || true
        if [ "$(echo "$senders" | wc -w)" -lt "$MAJORITY" ]; then return 1; fi
        hold_clients
        if ! swap_roles "$successor"; then
            echo "$successor did not take over, so a Sentinel is asked"
            return 1
        fi
        (
            for each in $senders; do tell_sentinel "${each%%=*}" "${each#*=},$epoch,$GROUP,$successor,$MONITORED_PORT,$epoch" & done
            for each in $others; do redirect "$each" "$successor" & done
            reconnect_clients localhost
            wait
        )
        await_votes "$successor" "$1"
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

    tell_sentinel() {
        sentinel_at "$(host_of "$1")" publish __sentinel__:hello "$2" >/dev/null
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
  volume.sh: |2

    HELD=$ASIDE/held

    last_saved() {
        local file
        echo "$1" | while IFS= read -r file; do
            if [ -n "$file" ]; then stat -c %Y "$file"; fi
        done 2>/dev/null | sort -n | tail -n 1
    }

    describe_copy() {
        local saved synced until epoch=0 master='' was_master=0 keys=no
        saved=$(last_saved "$2")
        if [ ! -e /data/in-sync ]; then touch -d "@${saved:-0}" /data/in-sync; fi
        synced=$(stat -c %Y /data/in-sync)
        if [ "$synced" -eq 0 ] || [ -z "$saved" ]; then
            echo 'rank=0:0:0 keys=no'
            return
        fi
        if [ -s "$1/last-master" ]; then read -r epoch master <"$1/last-master"; fi
        if [ "${master%%.*}" = "${OWN%%.*}" ]; then was_master=1; fi
        if holds_keys "$2"; then keys=yes; fi
        until=$((synced + INTERVAL))
        echo "rank=$epoch:$was_master:$((saved < until ? saved : until)) until=$until history=$(history_in "$1") keys=$keys"
    }

    holds_keys() {
        local file
        echo "$1" | while IFS= read -r file; do
            case $file in
                *.manifest) ;;
                *.rdb) if [ "$(stat -c %s "$file")" -gt 1000 ] || ! is_empty_dump "$file"; then echo "$file"; fi ;;
                *) if [ -s "$file" ]; then echo "$file"; fi ;;
            esac
        done | grep -q .
    }

    is_empty_dump() {
        local report
        report=$(redis-check-rdb "$1" 2>&1) && echo "$report" | grep -q ' 0 keys read'
    }

    history_in() {
        if [ -s "$1/data-set" ]; then
            first_line "$1/data-set"
        else
            echo "$(echo "$NAMESPACE/$FULL_NAME" | sha256sum | cut -c 1-8).first"
        fi
    }

    title_for() {
        echo "{title} {listen-addr} {server-mode} history=$1"
    }

    publish_history() {
        store_line /data/conf/history "$1"
        [ "$(redis_at localhost config set proc-title-template "$(title_for "$1")")" = OK ]
    }

    record_in_sync() {
        local _
        for _ in 1 2 3 4 5 6 7 8 9 10; do
            if on_disk; then
                : >/data/in-sync
                remember "$1"
                return
            fi
            sleep 0.1
        done
        return 1
    }

    held_files() {
        find "$HELD" -type f ! -name data-set ! -name last-master 2>/dev/null || true
    }

    holds_present_files() {
        local file found=false
        for file in "$HELD"/* "$HELD"/*/*; do
            case $file in "$HELD/data-set" | "$HELD/last-master") continue ;; esac
            if [ ! -f "$file" ]; then continue; fi
            if ! [ "$file" -ef "/data${file#"$HELD"}" ]; then return 1; fi
            found=true
        done
        $found
    }

    hold_copy() {
        local file unused=
        if ! holds_present_files; then
            if will_append; then unused=$(path_of dump); fi
            rm -rf "$HELD.new"
            mkdir -p "$HELD.new"
            data_files | while IFS= read -r file; do
                if [ "$file" != "$unused" ]; then link_below "$HELD.new" "${file#/data}" "$file" || exit; fi
            done || return
            rm -rf "$HELD"
            mv "$HELD.new" "$HELD"
        fi
        store_line "$HELD/data-set" "$(history_in /data)"
        store_line "$HELD/last-master" "$(first_line /data/last-master | grep . || echo 0)"
    }

    link_below() {
        local target="$1$2"
        mkdir -p "${target%/*}" && ln "$3" "$target" 2>/dev/null
    }

    leave_copy() {
        if holds_present_files; then rm -rf "$HELD"; else set_held_aside "$1"; fi
        set_aside "$1" || return
        touch -d @0 /data/in-sync
        rm -f /data/data-set /data/conf/damaged
    }

    set_held_aside() {
        local copy
        if [ -z "$(held_files)" ]; then return 0; fi
        while copy=$ASIDE/$(date -u +%Y%m%dT%H%M%SZ)-$1 && [ -e "$copy" ]; do sleep 1; done
        mv "$HELD" "$copy" && sync "$ASIDE" && say_set_aside "$copy"
    }

    put_held_back() {
        local file
        data_files | while IFS= read -r file; do rm -f "$file"; done
        held_files | while IFS= read -r file; do link_below /data "${file#"$HELD"}" "$file"; done
        store_line /data/data-set "$(history_in "$HELD")"
        store_line /data/last-master "$(first_line "$HELD/last-master")"
    }

    keep_copy() {
        local own master
        own=$(first_line /data/conf/history)
        own=${own:-$(history_in /data)}
        case $2 in *" history=$own"*) ;; *) if ! publish_history "$own"; then echo settled; return; fi ;; esac
        if [ "$1" = "$ADDRESS" ]; then echo settled; return; fi
        master=$(survey_redis "$(member_at "$1" | grep . || echo "$1")" "$1")
        case $master in *" history=$own") echo settled; return ;; esac
        set -- $(decide keep "$(survey_redis "$OWN" "$ADDRESS")" "$master" "held $(describe_copy "$HELD" "$(held_files)")")
        if [ "$1" = put-back ] && stop_empty_redis; then
            echo "The Sentinels made this member copy an empty master. It starts again with the data that it had before." >&2
            put_held_back
            set -- wait
        fi
        case $1 in
            adopt) if publish_history "$2"; then echo settled; else echo wait; fi ;;
            put-back | set-aside) if set_held_aside "$3" >&2 && publish_history "$2"; then echo settled; else echo wait; fi ;;
            hold) publish_history "$(history_in /data)" || true; echo held ;;
            *) echo wait ;;
        esac
    }

    stop_empty_redis() {
        redis_at localhost shutdown nosave >/dev/null || true
        sleep 1
        [ "$(redis_state)" = absent ]
    }
  data_files.sh: |2

    ASIDE=/data/set-aside
    MOVING=$ASIDE/moving
    ASIDE_DAYS=30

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
        local conf=/data/conf/redis.conf
        if [ ! -e $conf ]; then conf=/readonly-config/redis.conf; fi
        (cd /data && config_lines $conf) | awk -v name="$1" -v value="$2" '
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
        find /data \( -path /data/conf -o -path /data/conf-logins -o -path '/data/damaged*' -o -path /data/restore -o -path $ASIDE \) -prune \
            -o -type f ! -name 'temp-*' ! -name dump.rdb_ ! -name 'last-master*' ! -name 'data-set*' ! -name in-sync -print 2>/dev/null |
            sort | while IFS= read -r file; do
            if is_data "$file"; then echo "$file"; fi
        done
    }

    prepare_files() {
        local dump folder file appended
        finish_set_aside || return
        dump=$(path_of dump) folder=$(path_of aof-folder) file=$(path_of aof)
        appended=$(find "$folder" "$file" -type f ! -name 'temp-*' 2>/dev/null) || true
        if will_append; then
            if [ -z "$appended" ] && [ -e "$dump" ]; then ln "$dump" "$file"; fi
        elif [ -n "$appended" ]; then
            if [ -e "$dump" ] && [ -z "$(find "$folder" "$file" -type f -newer "$dump" 2>/dev/null)" ]; then
                move_aside stale "$appended"
            else
                move_aside newer "$appended"
            fi
        fi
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
                "files, then put a backup in their place or cut an append-only file at the damage (redis-check-aof --fix), and" \
                "delete this pod."
        fi
    }

    set_aside() {
        local files
        files=$(data_files)
        if [ -n "$files" ]; then move_aside "$1" "$files"; fi
    }

    move_aside() {
        local copy mark
        finish_set_aside || return
        while copy=$ASIDE/$(date -u +%Y%m%dT%H%M%SZ)-$1 && [ -e "$copy" ]; do sleep 1; done
        mkdir -p "$copy" || return
        for mark in /data/data-set /data/last-master; do
            if [ -e $mark ]; then cp -p $mark "$copy" || return; fi
        done
        printf '%s\n' "$copy" "$2" >$MOVING.new && sync $MOVING.new && mv $MOVING.new $MOVING && sync $ASIDE /data && finish_set_aside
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
            *-stale) why="Redis no longer appends, and its dump is newer than its append-only files" ;;
            *-newer) why="This member had newer data than it starts with" ;;
            *) why="This member had the data of another data set than the master" ;;
        esac
        echo "$why. The files are now in $copy; 'redisha restore --from-backup ${copy##*/}' brings them back."
    }

    tend_set_aside() {
        local copy
        for copy in "$ASIDE"/*Z-newer "$ASIDE"/*Z-other-data-set; do
            if [ -d "$copy" ]; then
                redis_at localhost eval "return redis.error_reply('SETASIDE see redisha status')" 0 >/dev/null || true
                break
            fi
        done
        for copy in "$ASIDE"/*Z-* /data/restore/before-*.rdb; do
            if [ -e "$copy" ]; then
                delete_superseded || true
                break
            fi
        done
    }

    kinds_of_copies() {
        local copy
        for copy in "$ASIDE"/*Z-*; do
            if [ -n "$(find "$copy" -type f ! -name data-set ! -name last-master 2>/dev/null)" ]; then
                echo "$copy ${copy##*Z-}:$(head -n 1 "$copy/data-set" 2>/dev/null | cut -d . -f 1)"
            fi
        done
        find /data/restore -name 'before-*.rdb' -newer /data/restore/expire-from 2>/dev/null | sort | sed 's/$/ restore/'
    }

    delete_superseded() {
        local copy kind aged=' '
        kinds_of_copies | sort -r | while read -r copy kind; do
            case $aged in
                *" $kind "*) rm -r "$copy" && echo "Deleted $copy: a newer copy of its kind has been there for $ASIDE_DAYS days." ;;
                *) if [ -n "$(find "$copy" -prune -mtime +$((ASIDE_DAYS - 1)))" ]; then aged="$aged$kind "; fi ;;
            esac
        done
    }
  upkeep.sh: |2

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
  trigger-failover-if-master.sh: the script
  join.sh: |2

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
  replace.sh: |2

    REQUEST=/data/conf/restore
    ROLLBACK=/data/restore/rollback

    recover_restore() {
        if [ -e $ROLLBACK ] && is_stopped; then
            echo "A restore was interrupted; the data from before it is used"
            put_in_place $ROLLBACK
        fi
        [ ! -d /data/restore ] || rm -f $ROLLBACK $REQUEST /data/restore/*.new
        echo $$ >/data/conf/guard-pid || true
    }

    restore_if_requested() {
        [ -e $REQUEST ] && read -r kept progress <$REQUEST && [ "$progress" = requested ] || return 0
        begin restore
        outcome="failed the guard was busy for a minute"
        if [ $(($(date +%s) - $(stat -c %Y $REQUEST))) -lt 60 ]; then
            claim
            if ! replace_data; then
                rm -f "/data/restore/$kept.new"
                [ "$(info_field rdb_last_bgsave_status)" != err ] || redis_at localhost bgsave || true
                resume_writes
            fi
            withdraw_claim
        fi
        rm -f "/data/restore/$kept.new"
        report_restore "$outcome" || true
    }

    replace_data() {
        outcome="failed the Sentinels do not agree that $POD is the master"
        report_restore saving && [ "$(agreed_master)" = "$ADDRESS" ] || return
        outcome="failed $POD could not save the present data: its disk is full, or BGSAVE is disabled"
        save_paused && ln "$(path_of dump)" "/data/restore/$kept" || return
        outcome="failed the Redis of $POD did not stop: SHUTDOWN is disabled, or a failover has begun"
        [ "$(named_here)" = "$ADDRESS" ] && stop_redis || return
        outcome="failed the Redis of $POD did not start with the dump; see: kubectl logs -n $NAMESPACE $POD -c redis --previous"
        ln "/data/restore/$kept" $ROLLBACK && sync /data/restore || return
        report_restore loading
        if start_with "/data/restore/$kept.new"; then
            outcome="done $(info_field run_id)"
        else
            start_with $ROLLBACK
        fi
        rm $ROLLBACK
        sync /data/restore
    }

    report_restore() {
        echo "restore: $1"
        echo "$kept $1" >$REQUEST.$$ && mv $REQUEST.$$ $REQUEST
    }

    info_field() {
        redis_at localhost info | tr -d '\r' | sed -n "s/^$1://p"
    }

    is_stopped() {
        [ "$(redis_state)" = absent ]
    }

    prevent_failover() (
        for name in $MEMBERS; do
            sentinel_at "$(host_of "$name")" sentinel set "$GROUP" quorum $((REPLICAS + 1)) >/dev/null &
        done
        wait
    )

    save_paused() {
        saving=
        while prevent_failover && pause_writes; do
            if [ -z "$saving" ]; then
                case $(LIMIT=10 redis_at localhost bgsave) in
                    *started*) saving=yes ;;
                    *'in progress'* | *'child process'*) ;;
                    *) return 1 ;;
                esac
            elif [ "$(info_field rdb_bgsave_in_progress)" = 0 ]; then
                [ "$(info_field rdb_last_bgsave_status)" = ok ]
                return
            fi
            nap 0.5
        done
        return 1
    }

    stop_redis() {
        LIMIT=30 redis_at localhost shutdown nosave
        for _ in 1 2 3 4 5; do
            if is_stopped; then return 0; fi
            nap 1
        done
        return 1
    }

    put_in_place() {
        rm -rf "$(path_of aof-folder)" "$(path_of aof)" "$(path_of dump)" && ln "$1" "$(path_of dump)" && sync /data
    }

    start_with() {
        put_in_place "$1" || return
        rm -f /data/conf/starts
        end=$(($(date +%s) + 400))
        while :; do
            case $(redis_state) in
                absent) [ "$(date +%s)" -lt "$end" ] || return ;;
                loading | silent) ;;
                *) return 0 ;;
            esac
            if [ ! -e /data/conf/redis.conf ]; then
                [ ! -s /data/conf/starts ] && [ "$(named_here)" = "$ADDRESS" ] || return
                configure_master
            fi
            prevent_failover
            nap 0.5
        done
    }
  replace_request.sh: the script
  backup.sh: the script
  store.sh: |2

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
    global
    .if feature(LUA) && version_atleast(3.1)
      # Scripts see booleans as in all earlier versions.
      tune.lua.bool-sample-conversion pre-3.1-bug
    .endif
    .if feature(LUA)
      lua-load /usr/local/etc/haproxy/haproxy_routing.lua
    .else
    .warning "This HAProxy has no Lua. It routes by votes and roles alone, and no connection waits for a master."
    .endif
    .if feature(LUA) && version_atleast(3.0) && version_before(3.2)
      lua-load /usr/local/etc/haproxy/haproxy_closing.lua
    .endif
      maxconn 4096
      hard-stop-after 20s

    defaults REDIS
      mode tcp
      timeout connect 4s
      timeout server 330s
      timeout client 330s
      timeout check 1s
      timeout tunnel 1h
      # A name that does not resolve at the start may do so later.
      default-server check inter 1s init-addr last,libc,none resolvers kubernetes

    # Follows names whose address changes (so no 'hold obsolete'). Trouble with DNS never takes away an address that is known.
    resolvers kubernetes
      parse-resolv-conf
      timeout resolve 10s
      hold other 24d
      hold refused 24d
      hold nx 24d
      hold timeout 24d

    # /healthz says that HAProxy runs, /readyz that it would let a client through to a master.
    listen health_check_http_url
      bind [::]:8888 v4v6
      mode http
      monitor-uri /healthz
      option dontlognull
      # The agent check of each member asks here. lua.review sets its proc.address_N and proc.open_N, and says whether it is down.
      acl agent path_beg /agent/
      http-request deny if agent !{ src 127.0.0.1 }
    .if feature(LUA)
      http-request lua.review if agent
    .else
      http-request unset-var(proc.replaced)
      http-request set-var(proc.address_0) var(proc.resolved_0)
      http-request set-var(proc.open_0) var(proc.resolved_0)
      http-request set-var(proc.address_1) var(proc.resolved_1)
      http-request set-var(proc.open_1) var(proc.resolved_1)
      http-request set-var(proc.address_2) var(proc.resolved_2)
      http-request set-var(proc.open_2) var(proc.resolved_2)
    .endif
      # An agent check reads the words of the first line.
      http-request return status 204 if agent
      http-after-response set-status 204 reason up if { status 204 }
      http-after-response set-status 204 reason down if { var(txn.down) -m found }
      http-request return status 200 content-type text/plain string "R0 is master\n" if { path /readyz } { srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 } { var(proc.open_0) -m found } !{ var(proc.replaced),strcmp(proc.address_0) eq 0 }
      http-request return status 200 content-type text/plain string "R1 is master\n" if { path /readyz } { srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 } { var(proc.open_1) -m found } !{ var(proc.replaced),strcmp(proc.address_1) eq 0 }
      http-request return status 200 content-type text/plain string "R2 is master\n" if { path /readyz } { srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 } { var(proc.open_2) -m found } !{ var(proc.replaced),strcmp(proc.address_2) eq 0 }
      http-request return status 503 content-type text/plain string "no master with 2 votes\n"

    # Each backend asks all Sentinels whether one member is the master: a server that is up is a vote for it. Most are down in a
    # healthy release. Only the whole answer counts, length and line ends included, for 10.0.0.1 is how 10.0.0.12 begins.
    # min-recv makes a wrong answer final: without it a check waits for more until its time is over.
    # Each check also stores the address of the master that this Sentinel
    #   named     names,
    #   silent    has not heard from for a second or more,
    #   replaced  is replacing. A forced failover of a master that answers is a hand-over, in which clients wait instead.
    # regsub marks a match with '!', and field(-2,!) yields nothing without that mark.
    # 'inter' also limits the time to connect, so only the votes that are down use the short interval.
    # While a member has no vote and the Sentinel names a master that answers, the check first waits for any event of that Sentinel.
    backend check_if_redis_is_master_0
      option tcp-check
      tcp-check send SENTINEL\ master\ mymaster\r\nPSUBSCRIBE\ *\r\n
      tcp-check expect string psubscribe
      tcp-check set-var(check.calm,ifnotempty) 'res.payload(0,0),regsub("last-ping-sent\r\n.[1-3]\r",!),field(-2,!),regsub("\nflags\r\n.6\r",!),field(-2,!),regsub("\nip\r\n",!),field(2,!),word(2,"\r\n")'
      tcp-check set-var(check.other) var(check.calm),strcmp(proc.address_0),bool
      tcp-check set-var(check.await) nbsrv(check_if_redis_is_master_0),not,and(check.other),iif(pmessage,psubscribe)
      tcp-check expect string-lf %[var(check.await,psubscribe)]
      tcp-check send PUNSUBSCRIBE\r\n
      tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nSENTINEL\ master\ mymaster\r\nQUIT\r\n
      tcp-check expect string \nparallel-syncs\r
      tcp-check set-var(proc.named) 'res.payload(0,0),regsub("[*]2\r\n",!),field(2,!),word(2,"\r\n")'
      tcp-check set-var(proc.silent,ifnotempty) 'res.payload(0,0),regsub("last-ping-sent\r\n.[4-9]",!),field(-2,!),regsub("\nip\r\n",!),field(2,!),word(2,"\r\n")'
      tcp-check set-var(proc.replaced,ifnotempty) 'res.payload(0,0),regsub("\nmaster,[a-z_,]*force_failover",!),field(1,!),regsub("failover-state\r\n.[0-9]+\r\n(wait|select|send)_",!),field(-2,!),regsub("\nip\r\n",!),field(2,!),word(2,"\r\n")'
      tcp-check expect min-recv 1 string-lf *2\r\n$%[var(proc.address_0),length]\r\n%[var(proc.address_0)]\r\n
      tcp-check expect min-recv 1 ! rstring o_down,master(,disconnected)?\r
      default-server fall 1 rise 1 downinter 250ms
      server R0 metrics-redis-ha-announce-0.observability.svc:26379
      server R1 metrics-redis-ha-announce-1.observability.svc:26379
      server R2 metrics-redis-ha-announce-2.observability.svc:26379

    backend check_if_redis_is_master_1
      option tcp-check
      tcp-check send SENTINEL\ master\ mymaster\r\nPSUBSCRIBE\ *\r\n
      tcp-check expect string psubscribe
      tcp-check set-var(check.calm,ifnotempty) 'res.payload(0,0),regsub("last-ping-sent\r\n.[1-3]\r",!),field(-2,!),regsub("\nflags\r\n.6\r",!),field(-2,!),regsub("\nip\r\n",!),field(2,!),word(2,"\r\n")'
      tcp-check set-var(check.other) var(check.calm),strcmp(proc.address_1),bool
      tcp-check set-var(check.await) nbsrv(check_if_redis_is_master_1),not,and(check.other),iif(pmessage,psubscribe)
      tcp-check expect string-lf %[var(check.await,psubscribe)]
      tcp-check send PUNSUBSCRIBE\r\n
      tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nSENTINEL\ master\ mymaster\r\nQUIT\r\n
      tcp-check expect string \nparallel-syncs\r
      tcp-check set-var(proc.named) 'res.payload(0,0),regsub("[*]2\r\n",!),field(2,!),word(2,"\r\n")'
      tcp-check set-var(proc.silent,ifnotempty) 'res.payload(0,0),regsub("last-ping-sent\r\n.[4-9]",!),field(-2,!),regsub("\nip\r\n",!),field(2,!),word(2,"\r\n")'
      tcp-check set-var(proc.replaced,ifnotempty) 'res.payload(0,0),regsub("\nmaster,[a-z_,]*force_failover",!),field(1,!),regsub("failover-state\r\n.[0-9]+\r\n(wait|select|send)_",!),field(-2,!),regsub("\nip\r\n",!),field(2,!),word(2,"\r\n")'
      tcp-check expect min-recv 1 string-lf *2\r\n$%[var(proc.address_1),length]\r\n%[var(proc.address_1)]\r\n
      tcp-check expect min-recv 1 ! rstring o_down,master(,disconnected)?\r
      default-server fall 1 rise 1 downinter 250ms
      server R0 metrics-redis-ha-announce-0.observability.svc:26379
      server R1 metrics-redis-ha-announce-1.observability.svc:26379
      server R2 metrics-redis-ha-announce-2.observability.svc:26379

    backend check_if_redis_is_master_2
      option tcp-check
      tcp-check send SENTINEL\ master\ mymaster\r\nPSUBSCRIBE\ *\r\n
      tcp-check expect string psubscribe
      tcp-check set-var(check.calm,ifnotempty) 'res.payload(0,0),regsub("last-ping-sent\r\n.[1-3]\r",!),field(-2,!),regsub("\nflags\r\n.6\r",!),field(-2,!),regsub("\nip\r\n",!),field(2,!),word(2,"\r\n")'
      tcp-check set-var(check.other) var(check.calm),strcmp(proc.address_2),bool
      tcp-check set-var(check.await) nbsrv(check_if_redis_is_master_2),not,and(check.other),iif(pmessage,psubscribe)
      tcp-check expect string-lf %[var(check.await,psubscribe)]
      tcp-check send PUNSUBSCRIBE\r\n
      tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nSENTINEL\ master\ mymaster\r\nQUIT\r\n
      tcp-check expect string \nparallel-syncs\r
      tcp-check set-var(proc.named) 'res.payload(0,0),regsub("[*]2\r\n",!),field(2,!),word(2,"\r\n")'
      tcp-check set-var(proc.silent,ifnotempty) 'res.payload(0,0),regsub("last-ping-sent\r\n.[4-9]",!),field(-2,!),regsub("\nip\r\n",!),field(2,!),word(2,"\r\n")'
      tcp-check set-var(proc.replaced,ifnotempty) 'res.payload(0,0),regsub("\nmaster,[a-z_,]*force_failover",!),field(1,!),regsub("failover-state\r\n.[0-9]+\r\n(wait|select|send)_",!),field(-2,!),regsub("\nip\r\n",!),field(2,!),word(2,"\r\n")'
      tcp-check expect min-recv 1 string-lf *2\r\n$%[var(proc.address_2),length]\r\n%[var(proc.address_2)]\r\n
      tcp-check expect min-recv 1 ! rstring o_down,master(,disconnected)?\r
      default-server fall 1 rise 1 downinter 250ms
      server R0 metrics-redis-ha-announce-0.observability.svc:26379
      server R1 metrics-redis-ha-announce-1.observability.svc:26379
      server R2 metrics-redis-ha-announce-2.observability.svc:26379

    # A master publishes its address before it hands over. New connections then wait for its successor, for up to 3 s.
    # These checks only listen, so their servers are down most of the time.
    backend check_for_hand_over
      option tcp-check
      timeout check 5m
      tcp-check send SUBSCRIBE\ redisha:hand-over\r\n
      tcp-check expect rstring (^|\n)-(NOAUTH|NOPERM|BUSY)|\nmessage\r
      tcp-check expect min-recv 1 string \nmessage\r
      tcp-check set-var(proc.hands_over) 'res.payload(0,0),word(-1,"\r\n")'
      default-server downinter 250ms fall 1 rise 1
      server R0 metrics-redis-ha-announce-0.observability.svc:6379
      server R1 metrics-redis-ha-announce-1.observability.svc:6379
      server R2 metrics-redis-ha-announce-2.observability.svc:6379

    frontend ft_redis_master
      bind [::]:6379 v4v6
      # 1 % of the connections stays free for the health listener.
      tcp-request connection reject if { fe_conn(ft_redis_master),mul(100),div(99) ge 4096 }
    .if feature(LUA)
      # A connection that could not reach the master arrives here again.
      bind unix@/run/haproxy/second_try.sock mode 600 name second_try
      acl in_doubt so_name -m str second_try
      acl in_doubt var(proc.master_in_doubt) -m found
      acl in_doubt var(proc.hands_over) -m found
      tcp-request inspect-delay 12s
      tcp-request content accept if { srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 } { var(proc.open_0) -m found } !{ var(proc.replaced),strcmp(proc.address_0) eq 0 } !in_doubt
      tcp-request content accept if { srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 } { var(proc.open_1) -m found } !{ var(proc.replaced),strcmp(proc.address_1) eq 0 } !in_doubt
      tcp-request content accept if { srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 } { var(proc.open_2) -m found } !{ var(proc.replaced),strcmp(proc.address_2) eq 0 } !in_doubt
      tcp-request content lua.hold 10000 votes
    .endif
      # Without votes nobody knows which of two masters is right.
      tcp-request content accept if { srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 } { var(proc.open_0) -m found } !{ var(proc.replaced),strcmp(proc.address_0) eq 0 }
      tcp-request content accept if { srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 } { var(proc.open_1) -m found } !{ var(proc.replaced),strcmp(proc.address_1) eq 0 }
      tcp-request content accept if { srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 } { var(proc.open_2) -m found } !{ var(proc.replaced),strcmp(proc.address_2) eq 0 }
      tcp-request content reject
      use_backend bk_redis_master

    backend bk_redis_master
    .if feature(LUA)
      # After a failed connect nothing has been sent, so the connection can go back to the frontend and wait. It does so only once.
      option redispatch 1
      force-persist if { so_name -m str second_try }
      server second_try unix@/run/haproxy/second_try.sock no-check backup
    .endif
      default-server fall 3 rise 1 fastinter 250ms on-marked-down shutdown-sessions
      option tcp-check
      tcp-check send PING\r\nINFO\ clients\r\nINFO\ replication\r\nQUIT\r\n
      tcp-check expect rstring repl_backlog_active|max\ number\ of\ clients|-NOAUTH
      default-server downinter 250ms
      tcp-check set-var-fmt(check.server) %[srv_name]/%[bc_dst]
      tcp-check set-var(proc.resolved_0,ifnotempty) var(check.server),regsub(^R0/,!),field(2,!)
      tcp-check set-var(proc.resolved_1,ifnotempty) var(check.server),regsub(^R1/,!),field(2,!)
      tcp-check set-var(proc.resolved_2,ifnotempty) var(check.server),regsub(^R2/,!),field(2,!)
      # A Redis that is full, or has kept a password that the values have lost, does not tell its role. The votes decide then.
      tcp-check expect min-recv 1 rstring role:master\r\n|max\ number\ of\ clients|-NOAUTH
      tcp-check expect min-recv 1 ! string -LOADING
      tcp-check set-var(proc.master_answers) var(proc.master_answers,0),add(1)
      # A Redis at maxclients refuses checks, Sentinels and replicas too. So 8 connections and 0.5 % stay free, and until its next
      # check this HAProxy takes at most a third of the rest.
      tcp-check set-var(check.own) be_conn(bk_redis_master)
      tcp-check set-var(check.all) 'res.payload(0,0),regsub("\nconnected_clients:",!),field(2,!),add(8)'
      tcp-check set-var(proc.limit_master) 'res.payload(0,0),regsub("\nmaxclients:",!),field(2,!),mul(995),div(1000),sub(check.all),div(3),add(check.own)'
      tcp-request content reject if { be_conn(bk_redis_master),sub(proc.limit_master) gt 0 }
    .if feature(LUA) && version_atleast(3.0) && version_before(3.2)
      filter lua.closing
      # With a filter, HAProxy drops a first command that arrives during the connect together with the end of the connection.
      # So it connects when there is a command. The limit for a silent client is a time that no usual timer has.
      tcp-request inspect-delay 7300ms
      tcp-request content accept if { req.len gt 0 }
    .endif
      default-server agent-check agent-addr 127.0.0.1 agent-port 8888 agent-inter 500ms
      # Weight 0: servers are chosen by rule alone. Balancing over all that call themselves master would be a split brain.
      default-server weight 0
      # A new master wins its votes sooner than the old one loses them. Of the two, take the one that was named last.
      use-server R0 if { srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 } { var(proc.open_0) -m found } !{ var(proc.replaced),strcmp(proc.address_0) eq 0 } { var(proc.named),strcmp(proc.address_0) eq 0 }
      use-server R1 if { srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 } { var(proc.open_1) -m found } !{ var(proc.replaced),strcmp(proc.address_1) eq 0 } { var(proc.named),strcmp(proc.address_1) eq 0 }
      use-server R2 if { srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 } { var(proc.open_2) -m found } !{ var(proc.replaced),strcmp(proc.address_2) eq 0 } { var(proc.named),strcmp(proc.address_2) eq 0 }
      use-server R0 if { srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 } { var(proc.open_0) -m found } !{ var(proc.replaced),strcmp(proc.address_0) eq 0 }
      use-server R1 if { srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 } { var(proc.open_1) -m found } !{ var(proc.replaced),strcmp(proc.address_1) eq 0 }
      use-server R2 if { srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 } { var(proc.open_2) -m found } !{ var(proc.replaced),strcmp(proc.address_2) eq 0 }
      default-server agent-send "GET /agent/0 HTTP/1.0\r\n\r\n"
      server R0 metrics-redis-ha-announce-0.observability.svc:6379
      default-server agent-send "GET /agent/1 HTTP/1.0\r\n\r\n"
      server R1 metrics-redis-ha-announce-1.observability.svc:6379
      default-server agent-send "GET /agent/2 HTTP/1.0\r\n\r\n"
      server R2 metrics-redis-ha-announce-2.observability.svc:6379

    frontend stats
      mode http
      bind [::]:9101 v4v6
      http-request use-service prometheus-exporter if { path /metrics }
      stats enable
      stats uri /stats
      stats refresh 10s


  haproxy_closing.lua: |2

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
  haproxy_hold.lua: |2

    local function is_true(value)
        return value == 1 or value == true
    end

    local function takes_clients(txn, member, majority)
        local address = txn:get_var("proc.address_" .. member)
        return is_true(txn.f:srv_is_up("bk_redis_master/R" .. member))
            and txn.f:nbsrv("check_if_redis_is_master_" .. member) >= majority
            and (txn:get_var("proc.open_for_" .. member) or -1) >= 0
            and txn:get_var("proc.replaced") ~= address
            and txn:get_var("proc.leaving") ~= address
    end

    core.register_action("hold", { "tcp-req" }, function(txn, members, majority, limit)
        if not txn.req:may_recv() and not txn.req:is_full() then
            return act.DENY
        end
        for member = 0, tonumber(members) - 1 do
            if takes_clients(txn, member, tonumber(majority)) then
                return act.CONTINUE
            end
        end
        if txn.req:is_full() or txn.f:date(0, "ms") - txn:get_var("sess.arrived") >= tonumber(limit) then
            return act.CONTINUE
        end
        act.wake_time(math.min(15 + txn.f:fe_conn() // 10, 500))
        return act.YIELD
    end, 3)
  haproxy_routing.lua: |2

    local CAUTION = 1000
    local WAKING = 3000
    local REPLACED = 3000
    local HAND_OVER = 3000
    local LEAVING = 30000

    local function now()
        local time = core.now()
        return time.sec * 1000 + time.usec // 1000
    end

    local members

    local function all_members()
        if not members then
            local found, masters, readers = {}, core.backends.bk_redis_master, core.backends.bk_redis_slave
            while masters.servers["R" .. #found] do
                local name = "R" .. #found
                table.insert(found, {
                    index = #found, as_master = masters.servers[name], as_reader = readers and readers.servers[name],
                    waking_until = 0, closed_until = 0, down_until = 0, hands_over_until = 0, leaves_until = 0,
                })
            end
            members = found
        end
        return members
    end

    local function set_flag(txn, variable, is_set)
        if is_set then txn:set_var(variable, 1) else txn:unset_var(variable) end
    end

    local function address_of(txn, member)
        return txn:get_var("proc.address_" .. member.index)
    end

    local function is_named_in(txn, variable, member)
        local address = txn:get_var(variable)
        return address ~= nil and address == address_of(txn, member)
    end

    local function is_up(txn, backend, member)
        return txn.f:srv_is_up(backend .. "/R" .. member.index) == 1
    end

    local function failed_last_check(server)
        local status = server:get_stats().check_status or "L7OK"
        return not status:find("L7OK") and not status:find("L7TOUT")
    end

    local function follow_address(txn, member)
        local named, resolved = txn:get_var("proc.named"), txn:get_var("proc.resolved_" .. member.index)
        local is_current = not address_of(txn, member)
        for _, each in ipairs(all_members()) do
            is_current = is_current or (named ~= nil and named == txn:get_var("proc.resolved_" .. each.index))
        end
        if is_current and resolved then txn:set_var("proc.address_" .. member.index, resolved) end
    end

    local function follow_election(txn, member)
        local time = now()
        local is_silent, is_replaced = is_named_in(txn, "proc.silent", member), is_named_in(txn, "proc.replaced", member)
        if is_silent and not is_up(txn, "bk_redis_master", member) then member.waking_until = time + WAKING end
        if is_replaced then member.down_until = time + REPLACED end
        if is_replaced or not address_of(txn, member) or (is_silent and time < member.waking_until) then
            member.closed_until = time + CAUTION
        end
        set_flag(txn, "proc.open_" .. member.index, time >= member.closed_until)
        set_flag(txn, "txn.down", time < member.down_until)
        if is_silent then txn:unset_var("proc.silent") end
        if is_replaced then txn:unset_var("proc.replaced") end
    end

    local masters_seen_at = 0

    local function look_at_masters(txn)
        local time, announced = now(), txn:get_var("proc.hands_over")
        if not announced and time < masters_seen_at + 10 then return end
        masters_seen_at = time
        local has_doubt = false
        for _, member in ipairs(all_members()) do
            if announced and announced == address_of(txn, member) then member.hands_over_until = time + HAND_OVER end
            member.is_in_doubt = time < member.hands_over_until
                or (is_up(txn, "bk_redis_master", member) and failed_last_check(member.as_master))
            has_doubt = has_doubt or member.is_in_doubt
        end
        set_flag(txn, "proc.master_in_doubt", has_doubt)
        if announced then txn:unset_var("proc.hands_over") end
    end

    local function look_at_readers(txn)
        local time, announced = now(), txn:get_var("proc.leaves")
        local objections, least, has_objection = {}, math.huge, false
        for _, member in ipairs(all_members()) do
            if announced and announced == address_of(txn, member) then member.leaves_until = time + LEAVING end
            local objection = math.max(member.leaves_until - time, 0)
            if is_up(txn, "bk_redis_slave", member) then
                if failed_last_check(member.as_reader) then objection = 2 * LEAVING end
                least = math.min(least, objection)
            end
            objections[member] = objection
            has_objection = has_objection or objection > 0
        end
        for member, objection in pairs(objections) do
            local is_avoided = objection > least
            if is_avoided ~= (member.is_avoided or false) then member.as_reader:set_weight(is_avoided and "0" or "100%") end
            member.is_avoided = is_avoided
        end
        set_flag(txn, "proc.reader_in_doubt", has_objection)
        if announced then txn:unset_var("proc.leaves") end
    end

    local function has_master(txn, evidence)
        local needs_votes = evidence == "votes" or txn:get_var("proc.master_in_doubt")
        for _, member in ipairs(all_members()) do
            if is_up(txn, "bk_redis_master", member)
                and not member.is_in_doubt
                and txn:get_var("proc.open_" .. member.index)
                and not is_named_in(txn, "proc.replaced", member)
                and (not needs_votes or txn.f:nbsrv("check_if_redis_is_master_" .. member.index) > #members // 2) then
                return true
            end
        end
        return false
    end

    core.register_action("review", { "http-req" }, function(txn)
        local member = all_members()[tonumber(txn.f:path():match("%d+$") or -1) + 1]
        if not member then return end
        follow_election(txn, member)
        follow_address(txn, member)
        look_at_masters(txn)
        if member.as_reader then look_at_readers(txn) end
    end)

    core.register_action("steer_readers", { "tcp-req" }, look_at_readers)

    core.register_action("hold", { "tcp-req" }, function(txn, limit, evidence)
        local answers, has_waited = txn:get_var("proc.master_answers") or 0, txn:get_var("sess.waits_until") ~= nil
        if not has_waited then
            txn:set_var("sess.waits_until", now() + tonumber(limit))
            if txn.f:so_name() == "second_try" then txn:set_var("sess.stale_answers", answers) end
        end
        look_at_masters(txn)
        local may_pass = answers ~= txn:get_var("sess.stale_answers") and has_master(txn, evidence)
        if (has_waited or not may_pass) and not txn.req:may_recv() and not txn.req:is_full() then
            return act.DENY
        end
        if may_pass or txn.req:is_full() or now() >= txn:get_var("sess.waits_until") then
            return act.CONTINUE
        end
        act.wake_time(math.min(15 + txn.f:fe_conn() // 10, 500))
        return act.YIELD
    end, 2)
  haproxy_init.sh: the script
---
# Source: redisha/health-configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: metrics-redis-ha-health-configmap
  namespace: observability
  labels:
    app: metrics-redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  settings.sh: |
    # What the scripts know about this release. HAProxy's pods read the first paragraph, and restart only when that changes.
    # shellcheck disable=SC2034
    NAMESPACE=observability
    FULL_NAME=metrics-redis-ha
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
    JOIN_HOST=
  connect.sh: |2

    STATE=/run/redisha/state

    exec_cli() {
        [ -z "$1" ] || export REDISCLI_AUTH="$1"
        tls=$2
        certificate=$3
        shift 3
        if [ -n "$tls" ]; then
            if [ -d $STATE/tls ]; then files=$STATE/tls; else files=${TLS_CERT%/*}; fi
            [ "$certificate" = false ] || set -- --cert "$files/${TLS_CERT##*/}" --key "$files/${TLS_KEY##*/}" "$@"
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
        read_login redis
        exec_cli "$login_password" "$REDIS_TLS" "$REDIS_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} -p "$REDIS_PORT" -h "$@"
    }

    exec_sentinel() {
        read_login sentinel
        exec_cli "$login_password" "$SENTINEL_TLS" "$SENTINEL_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} -p "$SENTINEL_PORT" -h "$@"
    }
  members.sh: |2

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
  redisha.sh: |2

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

    on_disk() {
        set -- /data/*/temp-*.incr
        [ ! -e "$1" ]
    }

    remember() {
        local epoch name
        epoch=$(sed -n "s/^sentinel config-epoch $GROUP //p" /data/conf/sentinel.conf)
        name=$(member_at "$1")
        if [ -s /data/conf/history ]; then store_line /data/data-set "$(first_line /data/conf/history)"; fi
        if [ -n "$name" ]; then store_line /data/last-master "$epoch $name"; fi
    }

    first_line() {
        local line=
        if [ -e "$1" ]; then IFS= read -r line <"$1" || true; fi
        printf '%s\n' "$line"
    }

    store_line() {
        if [ "$(first_line "$1")" != "$2" ]; then
            echo "$2" >"$1.$$"
            mv "$1.$$" "$1"
            sync "$1"
        fi
    }
  server_config.sh: |2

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

    server_config() {
        with_passwords "/readonly-config/$1.conf"
    }

    follows_secrets() {
        [ -d "$STATE" ] && [ -e /readonly-config/secret_settings.sh ]
    }
  redis_liveness.sh: the script
  redis_readiness.sh: the script
  sentinel_liveness.sh: the script
  sentinel_readiness.sh: the script
  sentinel_remember.sh: the script
  sentinel_prestop.sh: the script
  sentinel_start.sh: the script
---
# Source: redisha/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: metrics-redis-ha
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
    exporter: enabled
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
  - name: http-exporter-port
    port: 9121
    protocol: TCP
    targetPort: exporter-port
  selector:
    release: metrics
    app: redis-ha
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: metrics-redis-ha-announce-0
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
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
  - name: http-exporter
    port: 9121
    protocol: TCP
    targetPort: exporter-port
  selector:
    release: metrics
    app: redis-ha
    statefulset.kubernetes.io/pod-name: metrics-redis-ha-server-0
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: metrics-redis-ha-announce-1
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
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
  - name: http-exporter
    port: 9121
    protocol: TCP
    targetPort: exporter-port
  selector:
    release: metrics
    app: redis-ha
    statefulset.kubernetes.io/pod-name: metrics-redis-ha-server-1
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: metrics-redis-ha-announce-2
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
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
  - name: http-exporter
    port: 9121
    protocol: TCP
    targetPort: exporter-port
  selector:
    release: metrics
    app: redis-ha
    statefulset.kubernetes.io/pod-name: metrics-redis-ha-server-2
---
# Source: redisha/haproxy-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: metrics-redis-ha-haproxy
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    component: haproxy
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/managed-by: redisha
spec:
  type: ClusterIP
  ports:
  - name: tcp-haproxy
    port: 6379
    protocol: TCP
    targetPort: redis
  - name: http-exporter-port
    port: 9101
    protocol: TCP
    targetPort: metrics-port
  selector:
    app: redis-ha-haproxy
    release: metrics
---
# Source: redisha/haproxy-deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: metrics-redis-ha-haproxy
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    component: haproxy
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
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
      release: metrics
      component: haproxy
  template:
    metadata:
      name: metrics-redis-ha-haproxy
      labels:
        app: redis-ha-haproxy
        release: metrics
        component: haproxy
        app.kubernetes.io/name: redis-ha
        app.kubernetes.io/instance: metrics
        app.kubernetes.io/component: haproxy
        app.kubernetes.io/managed-by: redisha
      annotations:
        checksum/config: the checksum
    spec:
      serviceAccountName: metrics-redis-ha-haproxy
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
                release: metrics
                component: haproxy
            topologyKey: kubernetes.io/hostname
      initContainers:
      - name: config-init
        image: public.ecr.aws/docker/library/haproxy:3.0.26-alpine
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
        image: public.ecr.aws/docker/library/haproxy:3.0.26-alpine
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
        - name: metrics-port
          containerPort: 9101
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
          name: metrics-redis-ha-configmap
      - name: shared-socket
        emptyDir: {}
      - name: data
        emptyDir: {}
---
# Source: redisha/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: metrics-redis-ha-server
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
    metrics-redis-ha: replica
spec:
  serviceName: metrics-redis-ha
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      release: metrics
      app: redis-ha
  template:
    metadata:
      labels:
        release: metrics
        app: redis-ha
        metrics-redis-ha: replica
        app.kubernetes.io/name: redis-ha
        app.kubernetes.io/instance: metrics
        app.kubernetes.io/component: redis
        app.kubernetes.io/managed-by: redisha
      annotations:
        checksum/init-config: the checksum
    spec:
      serviceAccountName: metrics-redis-ha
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
                release: metrics
                app: redis-ha
                metrics-redis-ha: replica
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
          value: cecfc7d23abc6f9442d3758e3190a8a95547c1ea
        - name: SENTINEL_ID_1
          value: f01f0aa29b72f0d2d5eaad4003ed52bae95e997e
        - name: SENTINEL_ID_2
          value: 206fa5b87817fcf707e8f7ba83483dc98a1da445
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
          value: cecfc7d23abc6f9442d3758e3190a8a95547c1ea
        - name: SENTINEL_ID_1
          value: f01f0aa29b72f0d2d5eaad4003ed52bae95e997e
        - name: SENTINEL_ID_2
          value: 206fa5b87817fcf707e8f7ba83483dc98a1da445
        resources:
          requests:
            cpu: 10m
            memory: 16Mi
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
      - name: redis-exporter
        image: quay.io/oliver006/redis_exporter:v1.97.0
        imagePullPolicy: IfNotPresent
        env:
        - name: REDIS_ADDR
          value: redis://localhost:6379
        livenessProbe:
          httpGet:
            path: /metrics
            port: 9121
          initialDelaySeconds: 15
          timeoutSeconds: 3
          periodSeconds: 15
        readinessProbe:
          httpGet:
            path: /metrics
            port: 9121
          initialDelaySeconds: 15
          timeoutSeconds: 3
          periodSeconds: 15
          successThreshold: 2
        resources:
          requests:
            cpu: 10m
            memory: 32Mi
          limits:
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
        - name: exporter-port
          containerPort: 9121
      volumes:
      - name: config
        configMap:
          name: metrics-redis-ha-configmap
      - name: health
        configMap:
          name: metrics-redis-ha-health-configmap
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
---
# Source: redisha/service-monitor.yaml
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: metrics-redis-ha
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: kube-prometheus-stack
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  jobLabel: metrics-redis-ha
  selector:
    matchLabels:
      app: redis-ha
      release: metrics
      exporter: enabled
  endpoints:
  - targetPort: 9121
    interval: 15s
---
# Source: redisha/haproxy-service-monitor.yaml
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: metrics-redis-ha-haproxy
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: kube-prometheus-stack
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  jobLabel: metrics-redis-ha-haproxy
  selector:
    matchLabels:
      app: redis-ha
      release: metrics
      component: haproxy
  endpoints:
  - targetPort: 9101
    interval: 15s
---
# Source: redisha/prometheus-rule.yaml
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: metrics-redis-ha
  labels:
    release: kube-prometheus-stack
spec:
  groups:
  - name: metrics-redis-ha
    interval: 30s
    rules:
    - alert: RedisHasNoMaster
      expr: |
        absent(redis_instance_info{role="master", job="metrics-redis-ha", namespace="observability"})
      for: 1m
      labels:
        severity: critical
      annotations:
        summary: metrics has had no master for a minute and takes no writes
    - alert: RedisHasTwoMasters
      expr: |
        count(redis_instance_info{role="master", job="metrics-redis-ha", namespace="observability"}) > 1
      for: 1m
      labels:
        severity: critical
      annotations:
        summary: metrics has more than one master; what one of them takes will be lost
    - alert: RedisReplicaLinkDown
      expr: |
        redis_master_link_up{job="metrics-redis-ha", namespace="observability"} == 0
      for: 2m
      labels:
        severity: warning
      annotations:
        summary: Replica {{ $labels.pod }} of metrics does not follow the master
    - alert: RedisMemoryNearlyFull
      expr: |
        redis_memory_used_bytes{job="metrics-redis-ha", namespace="observability"}
          / (redis_memory_max_bytes{job="metrics-redis-ha", namespace="observability"} > 0) > 0.9
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: Redis in {{ $labels.pod }} uses more than nine tenths of its maxmemory
