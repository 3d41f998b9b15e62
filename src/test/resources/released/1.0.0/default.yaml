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
    REDIS_SECRET=
    SENTINEL_SECRET=
    NEVER_MASTER=" "
    POD_MANAGEMENT=Parallel
    INTERVAL=30
    RETRY_INTERVAL=10
    HAND_OVER_SECONDS=15
    QUICK_HAND_OVER=true
    RESTORES=false
    BUNDLED_MODULES=false
    JOIN_HOST=
  connect.sh: |
    # How scripts reach Redis and Sentinel. Each function exec_* replaces the shell that calls it.
    # shellcheck shell=sh

    # In members with a password or TLS: the logins and certificates that the guard keeps current.
    STATE=/run/redisha/state

    # exec_cli PASSWORD TLS WANTS_CERTIFICATE ARGUMENT...: ends after LIMIT seconds, if that is set.
    exec_cli() {
        # A server without a password counts every login as an error.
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

    # read_login redis|sentinel: sets login_user and login_password. The variables of a container never change, so a file comes first.
    read_login() {
        if [ -e "${LOGIN_FILE:-$STATE/$1.login}" ]; then
            { read -r login_user; IFS= read -r login_password; } <"${LOGIN_FILE:-$STATE/$1.login}" || true
        elif [ "$1" = redis ]; then
            login_user=${AUTH_USER:-default} login_password=${AUTH-}
        else
            login_user=default login_password=${SENTINELAUTH-}
        fi
    }

    # exec_redis HOST COMMAND...
    exec_redis() {
        read_login redis
        exec_cli "$login_password" "$REDIS_TLS" "$REDIS_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} -p "$REDIS_PORT" -h "$@"
    }

    # exec_sentinel HOST COMMAND...
    exec_sentinel() {
        read_login sentinel
        exec_cli "$login_password" "$SENTINEL_TLS" "$SENTINEL_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} -p "$SENTINEL_PORT" -h "$@"
    }
  redisha.sh: |
    # Functions that the scripts share. They read this file with `.`, and set SCRIPTS to its folder unless that is /readonly-config.
    # shellcheck shell=sh disable=SC2034

    # shellcheck source=/dev/null
    . "${SCRIPTS:-/readonly-config}/settings.sh"
    # shellcheck source=/dev/null
    . "${SCRIPTS:-/readonly-config}/connect.sh"

    MAJORITY=$((REPLICAS / 2 + 1))
    DOMAIN=
    [ "$BY_NAME" = false ] || DOMAIN=.$NAMESPACE.svc
    MEMBERS=
    member=0
    while [ "$member" -lt "$REPLICAS" ]; do
        MEMBERS="${MEMBERS:+$MEMBERS }$FULL_NAME-announce-$member$DOMAIN"
        member=$((member + 1))
    done
    POD=$(cat /proc/sys/kernel/hostname)
    INDEX=${POD##*-}
    OWN=$FULL_NAME-announce-$INDEX$DOMAIN
    # Seconds that one call to a server may take.
    LIMIT=2
    # Seconds that a start waits for members that do not answer.
    PATIENCE=15

    # redis_at HOST COMMAND..., sentinel_at HOST COMMAND...: one command to one server. Only for containers whose first process
    # is a shell: BusyBox's timeout leaves a process behind for up to a second, and a shell cleans up after it.
    redis_at() {
        (exec_redis "$@") 2>/dev/null
    }

    sentinel_at() {
        (exec_sentinel "$@") 2>/dev/null
    }

    # host_of NAME: where to connect. Not every network routes a pod to itself through a Service.
    host_of() {
        if [ "$1" = "$OWN" ]; then echo localhost; else echo "$1"; fi
    }

    name_of() {
        echo "$FULL_NAME-announce-$1$DOMAIN"
    }

    # address_of NAME: what Sentinel calls a member: its name, or the address of its announce Service; nothing if there is none.
    address_of() {
        if [ "$BY_NAME" = true ]; then
            echo "$1"
        else
            getent hosts "$1" | { read -r found _ && echo "$found"; } || true
        fi
    }

    # await_address NAME: the same, but waits for a Service that is younger than this pod.
    await_address() {
        tries=30
        while [ "$tries" -gt 0 ]; do
            found=$(address_of "$1")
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

    # last_address NAME: the address of a member when the guard last looked.
    last_address() {
        while read -r member known; do
            [ "$member" != "$1" ] || { echo "$known"; break; }
        done </data/conf/addresses
    }

    # member_at ADDRESS: the name of the member that has or had this address.
    member_at() {
        if [ -e /data/conf/addresses ]; then
            while read -r member known; do
                [ "$known" != "$1" ] || { echo "$member"; return; }
            done </data/conf/addresses
        fi
        for member in $MEMBERS; do
            [ -z "$1" ] || [ "$(address_of "$member")" != "$1" ] || echo "$member"
        done
    }

    # has_no_guard: whether the redis-ha chart or the first redisha made this pod. It runs these scripts until it is replaced.
    has_no_guard() {
        [ -e /data/conf/redis.conf ] && ! grep -q '^# guarded' /data/conf/redis.conf
    }

    # wake_guard PID: the signal ends its rest, and the file keeps it from beginning one.
    wake_guard() {
        true >/data/conf/woken || true
        kill -USR1 "$1"
    }

    # on_disk: whether Redis, from 7 on, has written to the disk what it has copied. Until then a power cut leaves what was there before.
    on_disk() {
        set -- /data/*/temp-*.incr
        [ ! -e "$1" ]
    }

    # remember ADDRESS: writes to the volume which member is the master, and since which failover.
    remember() {
        epoch=$(sed -n "s/^sentinel config-epoch $GROUP //p" /data/conf/sentinel.conf)
        name=$(member_at "$1")
        if [ -n "$name" ] && [ "$(cat /data/last-master 2>/dev/null)" != "$epoch $name" ]; then
            # Sentinel and the guard may do this at the same time.
            echo "$epoch $name" >/data/last-master.$$
            mv /data/last-master.$$ /data/last-master
            sync /data/last-master
        fi
    }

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
  init.sh: |
    #!/bin/sh
    # Writes sentinel.conf. Sentinel starts with the master that it knew last.
    # shellcheck source=/dev/null
    set -eu
    umask 077
    . /readonly-config/redisha.sh
    . /readonly-config/observe.sh
    . /readonly-config/upkeep.sh

    if follows_secrets; then
        . /readonly-config/secrets.sh
        prepare_secrets
    else
        prepare_secrets() { :; }
        rm -rf /data/conf-logins
        # A pod of an earlier version has its passwords only in variables.
        for password in "${AUTH-none}" "${SENTINELAUTH-none}"; do
            [ -z "$password" ] || [ "$(printf %s "$password" | wc -l)" -gt 0 ] || continue
            echo "A password in the Secret $REDIS_SECRET $SENTINEL_SECRET is empty or has a line break. Create it again with --from-literal." >&2
            exit 1
        done
    fi

    # is_refused: whether a member in the survey 'seen' refuses the login of this pod.
    is_refused() {
        echo "$seen" | while read -r what peer _; do
            case $what in
                refuses) (exec_redis "$peer" ping) || true ;;
                locked) (exec_sentinel "$peer" ping) || true ;;
            esac 2>&1 </dev/null
        done | grep -qE 'WRONGPASS|NOAUTH'
    }

    # await_admission: sets 'seen' to a survey. A new pod has a changed Secret or ConfigMap before the others do. If it started now,
    # its Sentinel would take them for dead.
    await_admission() {
        end=$(($(date +%s) + 12 * PATIENCE))
        while :; do
            seen=$(survey)
            prepare_secrets "$(echo "$seen" | awk '/^vote / { print $4 } /^locked / { print $2 }')"
            if ! is_refused || [ "$(date +%s)" -ge "$end" ]; then break; fi
            [ -n "${told-}" ] || echo "A member refuses the login of this pod. Waiting until it sees the same Secret and ConfigMap."
            told=yes
            sleep 2
        done
        if echo "$seen" | grep -qE '^(refuses|locked) '; then seen=$(survey); fi
    }

    address=$(await_address "$OWN")
    mkdir -p /data/conf
    (cd /data/conf && rm -f redis.conf ready stopped waiting addresses moved starts damaged ../no-restore)
    echo "$OWN $address" >/data/conf/addresses
    note_addresses

    # Who runs already knows best; after that the volume, and in a new release the first member begins.
    epoch=0
    await_admission
    master=$(last_address "$(member_at "$(echo "$seen" | agreed)")")
    if [ -s /data/last-master ]; then
        read -r epoch name </data/last-master
        [ -n "$master" ] || master=$(address_of "$name")
    fi
    [ -n "$master" ] || master=$(await_address "$(name_of 0)")

    if echo "$seen" | grep -q '^runs '; then
        sentinel_config "$master" "$epoch" >/data/conf/sentinel.conf
        [ "$RESTORES" = false ] || : >/data/no-restore
    else
        sentinel_config "$master" "$epoch" | without_quorum >/data/conf/sentinel.conf
    fi
    echo "$OWN ($address) begins with $master as the master of epoch $epoch"
  redis_start.sh: |
    #!/bin/sh
    # Starts Redis when the container split-brain-fix beside it has decided its role and written redis.conf.
    # shellcheck source=/dev/null
    set -eu
    . /readonly-config/redisha.sh
    . /readonly-config/volume.sh

    conf=/data/conf/redis.conf
    # The first process of a container gets no signal that it does not ask for, and the pod would take its whole grace period.
    trap 'exit 0' TERM
    if has_no_guard; then
        sh /readonly-config/fix-split-brain.sh once &
        wait $!
    else
        rm -f $conf /data/conf/ready
        # One line for each start since Redis was last healthy. A single failure proves nothing: the check also rejects a file that a
        # power cut has only shortened, which Redis repairs.
        if [ -n "$(sed -n 2p /data/conf/starts 2>/dev/null)" ]; then
            check_files
            rm -f $conf
        fi
        until [ -e $conf ]; do sleep 0.2; done
        date >>/data/conf/starts
    fi
    adopt_dump

    # The entrypoint of the official image would load these. Redis refuses a module twice.
    set --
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
    exec redis-server $conf "$@"
  fix-split-brain.sh: |
    #!/bin/sh
    # The guard of this member: chooses the role in which Redis starts, checks that the role stays what the Sentinels say, and hands
    # over to another member when the pod stops. Each round observes, decides and acts.
    # With the argument 'once' it only writes redis.conf, for a pod that has no guard.
    # shellcheck source=/dev/null
    set -eu
    umask 077
    for part in redisha.sh observe.sh decide.sh act.sh step_down.sh hand_over.sh volume.sh upkeep.sh replace.sh; do . "/readonly-config/$part"; done
    if follows_secrets; then . /readonly-config/secrets.sh; fi
    if [ -n "$JOIN_HOST" ]; then
        . /readonly-config/join.sh
    else
        join_is_pending() { false; }
        join_step() { false; }
        join_allows_election() { :; }
        join_as_master() { :; }
        join_stop() { :; }
    fi

    # consider QUESTION: sets 'seen' to a survey and 'action' to what follows from it. Patience counts only while the action stays
    # the same, so time spent on one reason never excuses another.
    consider() {
        seen=$(survey)
        action=$({
            printf '%s\n' "question $1 $address" "last $times $(($(date +%s) - since)) $last" "$seen"
            [ ! -e /data/conf/master ] || echo by-hand
        } | decide)
        [ "$action" = "$last" ] || [ "$action" = claim ] || begin "$action"
        times=$((times + 1))
        case $times:$action in
            6:wait*)
                # shellcheck disable=SC2086
                explain ${action#wait } | tee /data/conf/waiting >&2
                ;;
        esac
    }

    # begin ACTION
    begin() {
        last=$1
        times=0
        since=$(date +%s)
        rm -f /data/conf/waiting
    }

    # choose_role: waits until 'action' is a role.
    choose_role() {
        # What somebody has decided counts for one start: at the next one another member may be the master.
        rm -f /data/conf/master /data/conf/ready
        saved=$(last_saved)
        if join_is_pending "$saved"; then copy=joins; else copy=$(describe_copy "$saved"); fi
        begin start
        while :; do
            if [ -e /data/conf/damaged ] && [ "$copy" != joins ]; then offer 0:0:1; else offer "$copy"; fi
            # The other members are created only when this one is ready.
            [ "$POD_MANAGEMENT" != OrderedReady ] || : >/data/conf/ready
            consider start
            if [ "$action" = claim ]; then
                claim
                consider start
            fi
            case $action in
                master | replica* | join* | running) return ;;
                failover) ask_failover "$seen" || true ;;
            esac
            withdraw_claim
            if [ "$times" -lt 5 ]; then
                nap 0.5
            else
                calm_sentinel
                follow_addresses
                nap 1
            fi
        done
    }

    GUARDED='# guarded: the container split-brain-fix decides the role'

    # configure FIRST_LINE master|replica|join [MASTER [keys]]: Redis starts when the file is there.
    configure() {
        [ "$2" != running ] || return 0
        if [ "$2" != master ] && [ -e /data/conf/damaged ]; then
            set_aside
            copy=0:0:0
        fi
        # Redis does not remove what a power cut left, and on_disk would take it for a copy in progress.
        rm -f /data/*/temp-*.incr /data/conf/unsynced
        case $2:${3-} in
            master:) echo "$OWN ($address) starts as master" ;;
            "join:$address") echo "$OWN ($address) starts as replica of $JOIN_HOST:${JOIN_PORT:?}" ;;
            *) echo "$OWN ($address) starts as replica of $3" ;;
        esac
        {
            echo "$1"
            redis_config "${3:-$address}"
            [ "$2" != join ] || join_config "$3"
            # Sentinel would promote even a replica that has not copied anything yet.
            if [ -n "$1" ] && [ "${4-}" = keys ] && [ -z "$JOIN_HOST" ]; then
                echo "$copy" >/data/conf/unsynced
                echo "replica-priority 0"
            fi
        } >/data/conf/redis.conf.new
        mv /data/conf/redis.conf.new /data/conf/redis.conf
    }

    start_redis() {
        choose_role
        # shellcheck disable=SC2086
        configure "$GUARDED" $action
        tries=50
        while [ "$tries" -gt 0 ] && [ -e /data/conf/redis.conf ] && [ -z "$(redis_at localhost ping)" ]; do
            sleep 0.2
            tries=$((tries - 1))
        done
        withdraw_claim
        withdraw_offer
        # The Sentinels may still name a member that is not there. They need a second to see this one.
        tries=10
        while [ "$action" = master ] && [ "$tries" -gt 0 ] && [ "$(echo "$seen" | agreed)" != "$address" ]; do
            if echo "$seen" | grep -q '^failover ' || ask_failover "$seen"; then break; fi
            nap 1
            seen=$(survey)
            tries=$((tries - 1))
        done
    }

    # keep_healthy MASTER KNOWN: Redis is in its place, and Sentinel knows so many other members.
    keep_healthy() {
        [ "$last" = healthy ] || { begin healthy; rm -f /data/conf/starts /data/conf/damaged; }
        pause=$INTERVAL
        allow_promotion
        restore_timeout
        record_in_sync "$1" || pause=1
        # In a network that does not route a pod to itself, the master's own Sentinel never finds it.
        allow_elections || [ $(($(date +%s) - since)) -ge "$PATIENCE" ] || { nap 0.5; return; }
        : >/data/conf/ready
        [ "$1" != "$address" ] || join_as_master
        [ "$2" -lt "$REPLICAS" ] || forget_strangers || pause=3
        rest "$pause"
    }

    repair() {
        rm -f /data/conf/ready
        consider repair
        # shellcheck disable=SC2086
        set -- $action
        case $1 in
            follow) change_role "$2" "$REPLICATION_PORT" || true ;;
            promote) change_role no one || true ;;
            failover) explain split; ask_failover "$seen" || true ;;
            replace)
                # The master is gone for good, and an old copy is better than none.
                grep -qsx 0:0:0 /data/conf/unsynced || allow_promotion
                # The survey took seconds if a member did not answer. Another guard may have been faster.
                [ "$(named_here)" != "$2" ] || ask_failover "$seen" || [ -z "${3-}" ] || change_role no one || true
                ;;
        esac
        # The rest leaves time for an election, but a Sentinel without a quorum begins none.
        if { [ "$1" = confirm ] && { [ "$2" != replace ] || has_quorum; }; } || [ "$times" -gt 60 ]; then rest "$RETRY_INTERVAL"; fi
        nap 1
    }

    # nap SECONDS: a shell answers a signal at once only while it waits for a process in the background.
    nap() {
        sleep "$1" &
        until wait $! || ! kill -0 $! 2>/dev/null; do :; done
    }

    # rest SECONDS: ends early when the guard is woken, and when Redis ends or changes its role, since that closes the connection.
    rest() {
        [ ! -e /data/conf/woken ] || return 0
        (LIMIT=$1 exec_redis localhost subscribe redisha) >/dev/null 2>&1 &
        trap : USR1
        wait $! 2>/dev/null || kill $! 2>/dev/null || true
        trap '' USR1
        nap 0.3
    }

    # The hooks of Redis and Sentinel wait for the file.
    stop() {
        [ -z "${watcher-}" ] || kill "$watcher" 2>/dev/null || true
        withdraw_claim
        join_stop
        hand_over
        : >/data/conf/stopped
        exit 0
    }

    address=$(await_address "$OWN")
    note_addresses
    if [ "${1-}" = once ]; then
        choose_role
        # shellcheck disable=SC2086
        configure '' $action
        withdraw_claim
        withdraw_offer
        rm -f /data/conf/ready
        exit 0
    fi

    # Standard output may be /dev/null at the moment of the signal: a shell redirects itself for a function.
    trap 'stop >&2' TERM INT
    # Only rest listens: bash 5.2 ends with a syntax error if a trap runs while it reads a command substitution.
    trap '' USR1
    rm -f /data/conf/stopped
    recover_restore
    if follows_secrets; then follow_secrets & fi
    if [ "$REPLICAS" -gt 1 ]; then
        sentinel_events | watch_elections &
        watcher=$!
    fi
    begin start
    while :; do
        [ ! -e /data/conf/woken ] || rm -f /data/conf/woken
        restore_if_requested
        calm_sentinel
        follow_addresses
        action=$({ echo "question check $address"; survey_member "$OWN" "$address"; } | decide)
        if [ "$action" = start ]; then
            start_redis
        elif join_step; then
            nap 1
        elif [ "$action" = repair ]; then
            repair
        else
            # shellcheck disable=SC2086
            keep_healthy ${action#healthy }
        fi
    done
  observe.sh: |
    # What the guard observes. Nothing here changes anything.
    # shellcheck shell=sh

    # survey: asks all members at the same time and prints what each answers, in any order. ADDRESS is that of the member.
    #
    # From its Sentinel:
    #   vote MASTER EPOCH ADDRESS NAME up|down KNOWN   it names this master since the failover of this number, finds it up or down,
    #                                                  and knows so many other Sentinels or replicas
    #   failover MASTER NAME                           it leads a failover that replaces this master
    #   candidate ADDRESS                              it has not won the election for that failover yet
    #   copy EPOCH MASTER SAVED ADDRESS                the member waits to start with this copy of the data
    #   claim ADDRESS                                  the member is about to start as master
    #   joins - ADDRESS                                the member waits, and has no data but that of the old server
    #   locked ADDRESS                                 it refuses this pod: password, TLS or maxclients
    # From its Redis, one of:
    #   runs ROLE ADDRESS OFFSET MASTER up|down PRIORITY keys|empty
    #   joins slave ADDRESS OFFSET HISTORY MASTER up|down
    #                                                  it has no data but that of the old server
    #   loads ADDRESS                                  a master reads its files
    #   busy ADDRESS                                   it runs a script
    #   refuses ADDRESS                                password, TLS or maxclients
    #   absent ADDRESS                                 nothing listens
    #   silent ADDRESS                                 no answer in time
    survey() {
        for name in $MEMBERS; do
            survey_member "$name" "$(address_of "$name")" &
        done
        wait
    }

    # survey_member NAME ADDRESS
    survey_member() {
        survey_sentinel "$1" "${2:-$1}" &
        survey_redis "$1" "${2:-$1}"
        wait $!
    }

    # What redis-cli says about a server that is there but does not let it in.
    REFUSAL='NOAUTH|WRONGPASS|NOPERM|DENIED|max number|SSL|TLS|closed the conn|reset by peer|Broken pipe|Protocol error|I/O error'

    # Both functions have no standard error, on which a shell would report each call that timeout has ended.
    # The epoch is asked before the master, so that an old master never appears with a new epoch.
    survey_sentinel() {
        printf '%s\n' "sentinel master $GROUP" 'client list' "sentinel get-master-addr-by-name $GROUP" |
            (exec_sentinel "$(host_of "$1")") 2>&1 |
            awk -v name="$1" -v address="$2" -v refusal="$REFUSAL" '
                { value[last] = $1; master = last; last = $1 }
                $0 ~ refusal { refused = 1 }
                / name=claim / { claim = 1 }
                / name=joins / { joins = 1 }
                match($0, / name=copy:[0-9:]+/) { copy = substr($0, RSTART + 6, RLENGTH - 6); gsub(/:/, " ", copy) }
                END {
                    if (!("config-epoch" in value) || last !~ /^[0-9]+$/ || master !~ /[.:]/) {
                        if (refused) print "locked", address
                        exit
                    }
                    known = value["num-other-sentinels"]
                    if (value["num-slaves"] + 0 > known + 0) known = value["num-slaves"]
                    print "vote", master, value["config-epoch"], address, name, (value["flags"] ~ /s_down/ ? "down" : "up"), known
                    if (value["flags"] ~ /failover_in_progress/) print "failover", value["ip"], name
                    if (value["failover-state"] == "wait_start") print "candidate", address
                    if (copy) print copy, address
                    else if (joins) print "joins -", address
                    if (claim) print "claim", address
                }'
    } 2>/dev/null

    # Offsets are printed as text: some awks round a number above 2^31.
    survey_redis() {
        (exec_redis "$(host_of "$1")" info) 2>&1 |
            awk -F: -v address="$2" -v joins="$JOIN_HOST" -v refusal="$REFUSAL" -v name="$1" -v own="$OWN" '
                { sub(/\r$/, ""); value[$1] = substr($0, length($1) + 2) }
                /^db[0-9]+:/ { keys = 1 }
                /Connection refused/ || name == own && /^Could not connect/ { state = "absent" }
                $0 ~ refusal { state = "refuses" }
                /^BUSY/ { state = "busy" }
                END {
                    data = keys ? "keys" : "empty"
                    if (!("role" in value)) print (state ? state : "silent"), address
                    else if (value["role"] == "master" && value["loading"] == "1") print "loads", address
                    else if (value["role"] == "master") print "runs master", address, value["master_repl_offset"], "- up 0", data
                    else if (joins && value["slave_priority"] == "0")
                        print "joins slave", address, value["slave_repl_offset"], value["master_replid"], value["master_host"],
                            value["master_link_status"]
                    else print "runs slave", address, value["slave_repl_offset"], value["master_host"],
                        value["master_link_status"], value["slave_priority"], data
                }'
    } 2>/dev/null

    # agreed: of a survey on standard input, the master that a majority of all Sentinels names.
    agreed() {
        awk -v majority="$MAJORITY" '$1 == "vote" && ++votes[$2] == majority { print $2 }'
    }

    # named_here: the master that the Sentinel of this member names.
    named_here() {
        sentinel_at localhost sentinel get-master-addr-by-name "$GROUP" | head -n 1
    }
  decide.sh: |
    # What the guard decides: a function from an observation to an action. It asks nobody and changes nothing.
    # shellcheck shell=sh

    # decide: prints one action for each paragraph on standard input. A paragraph has the lines of a survey, and:
    #   question FUNCTION ADDRESS    what the member at this address wants to know: one of the functions below
    #   last TIMES SECONDS ACTION    the action before, how often in a row and since when
    #   by-hand                      somebody has chosen the data of this member
    decide() {
        awk -v members="$REPLICAS" -v majority="$MAJORITY" -v patience="$PATIENCE" -v restores="$RESTORES" '
            # Is this Redis in its place, judged by its own Sentinel alone?
            function check() {
                if (redis[me] == "absent") return "start"
                if (redis[me] == "master" && vote[me] == me) return "healthy " me " " known[me]
                if (linked[me] && follows[me] == vote[me]) return "healthy " vote[me] " " known[me]
                return "repair"
            }

            # In which role does Redis start? Of two members that claim and then look again, at least one sees the other.
            function start(    action) {
                if (runs(me) || redis[me] == "loads") return "running"
                if (by_hand) return "master"
                if (named == "") return "wait majority"
                if (replaced[named]) return "wait failover"
                if (redis[named] == "master") return "replica " named "" (has_keys[named] ? " keys" : "")
                if (unknown != "") return "wait " unknown
                if (joins[me] && running == joining && !copies) return count(joins) == members ? "join " named : "wait join"
                action = running ? start_beside_others() : start_first()
                if (action != "master") return action
                if (count(claims) > claims[me] + 0) return "wait claim"
                return claims[me] ? "master" : "claim"
            }

            # Those that run have in memory what this member may not have on its disk, so one of them becomes the master if it can.
            function start_beside_others() {
                if (named != me || failovers || outvoted && !split_vote) return "wait failover"
                if (other_masters || best != me) return "failover"
                if (!synced && saved[me] > DAMAGED) return "master"
                return was_master[me] && lasted("failover", patience) ? "master" : "failover"
            }

            function start_first() {
                if (refusing != "") return "wait refuses " refusing
                if (undeclared || rank[me] == "" && !joins[me]) return "wait offer"
                if (saved[best] == DAMAGED) return "wait damaged " best
                if (!saved[best] && restores == "true") return "wait restore"
                if (best != me) return "wait newest " best
                if (copies == members || named == me && saved[me] || lasted("wait missing", patience)) return "master"
                return "wait missing"
            }

            # Of equal copies, as in a new release, that of the named member is the best.
            function is_newer(one, other) {
                if (rank[one] != rank[other]) return rank[one] > rank[other]
                return one == named || other != named && one < other
            }

            # What does a Redis need that is not in its place?
            function repair() {
                if (failovers) return "wait failover"
                if (split_vote) return lasted("wait split", 10) ? "failover" : "wait split"
                if (named == "") return "wait majority"
                if (claims[named] && redis[named] != "master") return "wait claim"
                if (!runs(me)) return "wait " redis[me] " " me
                if (is_left_behind() && has_nothing_more()) return "follow " named
                # The members answer at different moments, so a replica can seem to be ahead once.
                if (is_left_behind() && last != "confirm follow " named && !lasted("wait sync " named, 5)) return "wait sync " named
                if (redis[named] == "master") return named == me || follows[me] == named ? "wait sync " named : confirmed("follow " named)
                if (is_unknown(named)) return "wait " redis[named] " " named
                if (named == me && may_promote_itself(me)) return confirmed("promote")
                if (redis[named] == "silent" && down[named] < majority) return "wait silent " named
                # Sentinel promotes no replica that was without a master for too long. The one with most data then has to go ahead.
                return confirmed("replace " named "" (furthest == me && priority[me] && !other_masters && unknown == "" ? " or-promote" : ""))
            }

            function may_promote_itself(member) { return redis[member] == "slave" && (offset[member] > 1 || !synced) }

            # This replica missed a change of master. Nobody disputes the new one.
            function is_left_behind() {
                return redis[me] == "slave" && (follows[me] in redis) && follows[me] != named && redis[named] == "master" &&
                    other_masters == 1 && votes[named] == voters
            }

            # The master has all that this replica has: it is further, or the replica gets its data through another replica.
            function has_nothing_more() {
                return offset[named] >= offset[me] || linked[me] && linked[follows[me]] && follows[follows[me]] == named
            }

            # The Sentinels have begun to replace this master, and its writes are paused. May it go on?
            function election() {
                if (redis[me] == "slave" || redis[me] == "absent") return "resume"
                # Sentinels that return from a power cut name a member that has not started. It must find this one still a master.
                if (redis[named] == "absent") return "resume"
                if (named != "" && named != me && epoch[named] == newest) return replaced[named] ? "hold" : "follow " named
                if (replaced[me] || outvoted) return "hold"
                # The leader may be the Sentinel that does not answer.
                return other_masters && voters < members ? "hold" : "resume"
            }

            # The pod of this master stops, and its writes are paused.
            function stop(    action, member, equal) {
                action = election()
                if (action != "resume" || redis[me] == "slave" || redis[me] == "absent") return action
                if (voters < majority) return "give-up fewer than " majority " Sentinels answer"
                if (redis[me] != "master" || named != me) return "hold"
                for (member in redis) {
                    if (linked[member] && offset[member] < offset[me]) return "wait"
                    equal += linked[member]
                }
                return equal ? "failover" : "wait"
            }

            # The pod of this master stops. Which replica can take over without an election? Only if nothing else is going on.
            function successor(    member, chosen) {
                if (redis[me] != "master" || named != me || votes[me] < voters || vote[me] == "") return "none"
                if (failovers || down[me] || other_masters) return "none"
                for (member in redis)
                    if (linked[member] && follows[member] == me && priority[member] && vote[member] != "" &&
                        (chosen == "" || turn(member) < turn(chosen))) chosen = member
                return chosen == "" ? "none" : "promote " chosen
            }

            # The lowest replica-priority first. Then 2, 1, 0: an update replaces pods in this order. Higher ones may be scaled away.
            function turn(member) { return priority[member] * 1000 + (ordinal[member] < 3 ? 2 - ordinal[member] : ordinal[member]) }

            # This member has handed over and has told the Sentinels. Do they agree?
            function told() {
                if (named != "" && named != me) return "done " named
                return named == me && votes[me] == voters && !failovers ? "failover" : "wait"
            }

            # The master has been down for seconds. Should the Sentinel of this member begin another election? Only one does.
            function stuck(    member) {
                if (named != "" && !down[named]) return "over"
                if (down[named] < majority || votes[named] < voters || failovers > candidates || !finds_down[me]) return "wait"
                for (member in vote) if (finds_down[member] && member != named && member < me) return "wait"
                return named == me ? "wait" : "elect"
            }

            # A named member that can promote itself goes first. A failover at the same time would make two masters.
            function confirmations() { return named != me && may_promote_itself(named) && !other_masters && redis[me] == "slave" ? 6 : 2 }
            function confirmed(action) { return last == "confirm " action && times >= confirmations() ? action : "confirm " action }
            function lasted(action, limit) { return last == action && seconds >= limit }
            function runs(member) { return redis[member] == "master" || redis[member] == "slave" }
            function is_unknown(member) { return redis[member] ~ /^(loads|busy|refuses)$/ }
            function count(set,    key, sum) { for (key in set) sum += set[key]; return sum + 0 }

            function read_line(line,    w) {
                split(line, w, " ")
                if (w[1] == "question") { question = w[2]; me = w[3] }
                else if (w[1] == "last") { times = w[2] + 0; seconds = w[3] + 0; last = line; sub(/^last [^ ]+ [^ ]+ /, "", last) }
                else if (w[1] == "by-hand") by_hand = 1
                else if (w[1] == "failover") { replaced[w[2]] = 1; failovers++ }
                else if (w[1] == "candidate") candidates++
                else if (w[1] == "claim") claims[w[2]] = 1
                else if (w[1] == "locked") locked[w[2]] = 1
                else if (w[1] == "vote") {
                    vote[w[4]] = w[2]; known[w[4]] = w[7]; finds_down[w[4]] = w[6] == "down"; down[w[2]] += w[6] == "down"; voters++
                    sub(/[.].*/, "", w[5]); sub(/.*-/, "", w[5]); ordinal[w[4]] = w[5] + 0
                    if (++votes[w[2]] == majority) named = w[2]
                    if (w[3] + 0 >= epoch[w[2]] + 0) epoch[w[2]] = w[3] + 0
                    if (w[3] + 0 > newest) newest = w[3] + 0
                } else if (w[1] == "copy") {
                    rank[w[5]] = sprintf("r%20s%s%20s", w[2], w[3], w[4]); gsub(/ /, "0", rank[w[5]])
                    was_master[w[5]] = w[3] + 0; saved[w[5]] = w[4] + 0; copies++
                } else if (w[1] == "joins") {
                    joins[w[3]] = 1
                    if (w[2] == "slave") { redis[w[3]] = "slave"; offset[w[3]] = w[4] + 0; follows[w[3]] = w[6]; linked[w[3]] = w[7] == "up"; joining++ }
                } else if (w[1] == "runs") {
                    redis[w[3]] = w[2]; offset[w[3]] = w[4] + 0; follows[w[3]] = w[5]; linked[w[3]] = w[2] == "slave" && w[6] == "up"
                    priority[w[3]] = w[7] + 0; has_keys[w[3]] = w[8] == "keys"
                } else redis[w[2]] = w[1]
            }

            function sum_up(    member, rivals) {
                for (member in redis) {
                    # Its pod is there, so this Redis only hangs.
                    if (redis[member] == "silent" && (vote[member] != "" || locked[member])) redis[member] = "busy"
                    if (is_unknown(member) && redis[member] " " member > unknown) unknown = redis[member] " " member
                    if (locked[member] && member > refusing) refusing = member
                    undeclared += vote[member] != "" && rank[member] == "" && !joins[member]
                    if (rank[member] != "" && (best == "" || is_newer(member, best))) best = member
                    if (!runs(member)) continue
                    running++
                    other_masters += member != me && redis[member] == "master"
                    # A replica that has copied nothing since its start has the offset 0 or 1.
                    synced += offset[member] > 1 || linked[member]
                    if (furthest == "" || offset[member] > offset[furthest] || offset[member] == offset[furthest] && member < furthest)
                        furthest = member
                }
                for (member in votes) if (epoch[member] == newest) { rivals++; outvoted += member != me }
                # Two Sentinels that start a failover at the same time give it the same number, and neither gives in.
                split_vote = rivals > 1
            }

            BEGIN { RS = ""; FS = "\n"; DAMAGED = 1 }
            {
                delete redis; delete offset; delete follows; delete linked; delete priority; delete has_keys; delete joins
                delete vote; delete votes; delete known; delete down; delete epoch; delete replaced; delete locked
                delete rank; delete was_master; delete saved; delete claims; delete finds_down; delete ordinal
                named = last = unknown = refusing = best = furthest = ""
                by_hand = failovers = voters = newest = copies = joining = running = other_masters = synced = outvoted = undeclared = 0
                candidates = 0
                for (i = 1; i <= NF; i++) read_line($i)
                sum_up()
                if (question == "check") print check()
                else if (question == "start") print start()
                else if (question == "repair") print repair()
                else if (question == "election") print election()
                else if (question == "successor") print successor()
                else if (question == "told") print told()
                else if (question == "stuck") print stuck()
                else print stop()
            }'
    }
  act.sh: |
    # What the guard does to the Redis of its member, whose address is in the variable 'address'.
    # shellcheck shell=sh disable=SC2154

    # ask_failover SURVEY [NAME]: has a Sentinel start a failover, but not that of the member NAME, which is stopping. Everybody asks
    # them in the same order: two that start one at the same time may name two masters for good. One that did not answer is not asked,
    # since it would act when it wakes up; nor is one that still finishes the failover before.
    ask_failover() {
        for name in $MEMBERS; do
            if [ "$name" = "${2-}" ] || ! echo "$1" | grep -q "^vote .* $name " || echo "$1" | grep -q "^failover .* $name$"; then
                continue
            fi
            reply=$(sentinel_at "$(host_of "$name")" sentinel failover "$GROUP") || reply='no answer'
            echo "asked the Sentinel of $name for a failover: $reply"
            case $reply in OK* | INPROG* | 'no answer') return 0 ;; esac
        done
        return 1
    }

    # change_role ADDRESS PORT, change_role no one: as Sentinel does it: the role outlives a restart, and clients reconnect.
    change_role() {
        reply=$(redis_at localhost replicaof "$@") || true
        echo "told Redis 'replicaof $*': $reply" >&2
        case $reply in OK*) ;; *) return 1 ;; esac
        reconnect_clients localhost
    }

    # reconnect_clients HOST: of a Redis whose role has changed.
    reconnect_clients() {
        printf '%s\n' 'client kill type normal' 'client kill type pubsub' 'client unpause' 'config rewrite' |
            redis_at "$1" >/dev/null || true
    }

    # Milliseconds. A pause is renewed while it is needed, so that a guard that dies leaves no master paused for ever.
    PAUSE=15000

    pause_writes() {
        case $(redis_at localhost client pause "$PAUSE" write) in
            OK) ;;
            # Clients can write from the moment at which the script ends.
            BUSY*) redis_at localhost -r 200 -i 0.005 client pause "$PAUSE" write | grep -qx OK ;;
            *) false ;;
        esac
    }

    resume_writes() {
        redis_at localhost client unpause >/dev/null || true
    }

    # offer COPY: tells the other guards how new the data is. The message is the name of a connection to this member's Sentinel, so it
    # ends with the guard.
    offer() {
        if [ "$1" != "${offered-}" ] || ! kill -0 "${offer_process-}" 2>/dev/null; then
            withdraw_offer
            if [ "$1" = joins ]; then keep_saying client setname joins; else keep_saying client setname copy:"$1"; fi
            offer_process=$!
            offered=$1
        fi
    }

    withdraw_offer() {
        [ -z "${offer_process-}" ] || kill "$offer_process" 2>/dev/null || true
        offer_process=
        offered=
    }

    # claim: tells them in the same way that this member is about to start as master.
    claim() {
        keep_saying client setname claim
        claim_process=$!
    }

    withdraw_claim() {
        [ -z "${claim_process-}" ] || kill "$claim_process" 2>/dev/null || true
        claim_process=
    }

    # keep_saying client setname NAME: returns when others can see the name.
    keep_saying() {
        (LIMIT='' exec_sentinel localhost -r -1 -i 1 "$@") >/dev/null 2>&1 &
        for _ in 1 2 3 4 5 6 7 8 9 10; do
            if sentinel_at localhost client list | grep -q " name=$3 " || ! kill -0 $! 2>/dev/null; then return; fi
            sleep 0.05
        done
    }

    # redis_config MASTER: redis.conf for a member that follows MASTER, or is MASTER.
    redis_config() {
        server_config redis
        echo "replica-announce-ip $address"
        echo "replica-announce-port $REPLICATION_PORT"
        [ "$1" = "$address" ] || echo "replicaof $1 $REPLICATION_PORT"
        case $NEVER_MASTER in *" $INDEX "*) echo "replica-priority 0" ;; esac
    }

    # allow_promotion: a replica starts with priority 0; this gives it the configured one.
    allow_promotion() {
        [ -e /data/conf/unsynced ] || return 0
        priority=$(redis_config "$address" | awk '$1 ~ /^(replica|slave)-priority$/ { value = $2 } END { gsub(/"/, "", value); print value }')
        [ "$(redis_at localhost config set replica-priority "${priority:-100}")" != OK ] || rm /data/conf/unsynced
    }

    # explain REASON [ADDRESS]: why the guard waits, for people.
    explain() {
        by_hand="start with the data of this member: kubectl exec $POD -c split-brain-fix -- touch /data/conf/master"
        case $1 in
            majority) echo "Fewer than $MAJORITY of $REPLICAS Sentinels answer and name the same master." \
                "Other members may have newer data, so a Redis that has not started waits. If they are lost, $by_hand" ;;
            failover | claim) echo "Redis waits until another member is the master" ;;
            newest) echo "Redis waits for the member with the newest data: ${2-}" ;;
            missing) echo "Redis waits $PATIENCE s for the members that do not answer" ;;
            offer) echo "Redis waits for a member that has not said how new its data is. If its containers cannot start, $by_hand" ;;
            restore) echo "Redis waits for the restore: no member has data yet. See the logs of the restore containers" ;;
            join) echo "Redis waits for all $REPLICAS members: they copy $JOIN_HOST only if none has data of its own" ;;
            damaged) echo "Redis waits: the append-only file or dump of $2 is damaged, and no member has a sound copy." \
                "The log of its container redis says how to repair it" ;;
            refuses) echo "The member $2 refuses this pod, so nothing is changed. Compare passwords and certificates, and check maxclients" ;;
            loads) echo "The member $2 is loading its data" ;;
            busy) echo "The Redis of $2 is busy" ;;
            split) echo "The Sentinels name different masters since the same failover" ;;
            sync) echo "Redis is still not in sync with $2" ;;
            *) echo "The member ${2-} does not answer" ;;
        esac
    }
  step_down.sh: |
    # What the guard does during an election of the Sentinels: a master steps down without losing a write, and a tie is broken.
    # shellcheck shell=sh

    # sentinel_events: what all Sentinels say about failovers, for ever. The own one may hear of a failover only after the promotion.
    sentinel_events() {
        for name in $MEMBERS; do
            while :; do
                LIMIT='' sentinel_at "$(host_of "$name")" subscribe +odown +try-failover +switch-master || true
                sleep 2
            done &
        done
        wait
    }

    # watch_elections: reads those events. It runs beside the guard's loop, which may be waiting for a member that does not answer,
    # and wakes that loop when the master has changed or a Sentinel is back.
    watch_elections() {
        while read -r event; do
            address=$(last_address "$OWN")
            case $event in
                *' #quorum '*)
                    if [ -z "${unblocker-}" ] || ! kill -0 "$unblocker" 2>/dev/null; then
                        unblock_election &
                        unblocker=$!
                    fi
                    ;;
                "master $GROUP $address "* | "$GROUP $address "*) sit_out_election || true ;;
                +switch-master) wake_guard $$ ;;
            esac
        done
    }

    # sit_out_election: a master that was only busy would take writes that its successor never gets.
    sit_out_election() {
        until pause_writes; do
            case $(LIMIT=1 survey_redis "$OWN" "$address") in
                absent* | refuses* | 'runs slave'* | joins*) return ;;
                runs* | loads*) pause_writes || return 0 ;;
            esac
        done
        began=$(date +%s)
        while [ $(($(date +%s) - began)) -lt 60 ] && [ "$(redis_at localhost role | head -n 1)" != slave ]; do
            action=$({ echo "question election $address"; survey; } | decide)
            case $action in
                follow*) ! change_role "${action#* }" "$REPLICATION_PORT" || return 0 ;;
                resume) break ;;
            esac
            sleep 0.1
            pause_writes || true
        done
        resume_writes
    }

    # unblock_election: when no Sentinel wins an election, none tries again for twice failover-timeout. So one of them gets a short
    # time-out for a moment, and begins the next election at once. The file lets a guard that is killed meanwhile undo that.
    unblock_election() {
        for pause in 3 2 2 5; do
            sleep "$pause"
            action=$({
                echo "question stuck $address"
                for name in $MEMBERS; do LIMIT=1 survey_sentinel "$name" "$(last_address "$name")" & done
                wait
            } | decide)
            [ "$action" != over ] || return 0
            [ "$action" = elect ] || continue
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
        [ ! -e /data/conf/failover-timeout ] ||
            [ "$(sentinel_at localhost sentinel set "$GROUP" failover-timeout "$(cat /data/conf/failover-timeout)")" != OK ] ||
            rm -f /data/conf/failover-timeout
    }
  hand_over.sh: |
    # How a master hands over when its pod stops. Writes wait meanwhile, and the successor has all of them before it is promoted.
    # shellcheck shell=sh disable=SC2154

    # hand_over: has a replica take over if this member is the master.
    hand_over() {
        [ "$REPLICAS" -gt 1 ] || return 0
        end=$(($(date +%s) + HAND_OVER_SECONDS))
        case $(survey_redis "$OWN" "$address") in
            'runs master'*) if [ "$QUICK_HAND_OVER" = true ] && hand_over_quickly; then return; fi ;;
            busy* | silent* | refuses*) [ "$(named_here)" = "$address" ] || return 0 ;;
            *) return 0 ;;
        esac
        hand_over_by_sentinel
    }

    # hold_clients: HAProxy listens to this channel, and lets new connections wait for the successor. Those that it has just let
    # through get a moment to finish.
    hold_clients() {
        redis_at localhost publish redisha:hand-over "$address" >/dev/null || true
        sleep 0.1
    }

    # hand_over_quickly: Redis swaps the roles, and the Sentinels are told. Fails only while this member is still the master.
    hand_over_quickly() {
        # Read before the survey: a failover that the survey does not show has at least this number, so it is never overruled.
        epoch=$(($(sed -n 's/^sentinel current-epoch //p' /data/conf/sentinel.conf | tail -n 1) + 1))
        seen=$(survey)
        action=$(printf '%s\n' "question successor $address" "$seen" | decide)
        case $action in promote*) successor=${action#* } ;; *) return 1 ;; esac
        senders=$(for name in $(echo "$seen" | awk '$1 == "vote" { print $5 }'); do peer_of "$name" & done; wait)
        others=$(echo "$seen" | awk -v successor="$successor" '$1 $2 == "runsslave" && $3 != successor { print $3 }')
        [ "$(echo "$senders" | wc -w)" -ge "$MAJORITY" ] || return 1
        hold_clients
        swap_roles || { echo "$successor did not take over, so a Sentinel is asked"; return 1; }
        (
            for sender in $senders; do tell_sentinel "${sender%%=*}" "${sender#*=}" & done
            for other in $others; do redirect "$other" & done
            reconnect_clients localhost
            wait
        )
        await_votes
    }

    # peer_of NAME: 'NAME=ADDRESS,PORT,ID' of another Sentinel that the Sentinel of this member knows.
    peer_of() {
        sentinel_at "$(host_of "$1")" sentinel sentinels "$GROUP" | awk -v name="$1" '
            { value[last] = $1; last = $1 }
            END { if (value["runid"]) print name "=" value["ip"] "," value["port"] "," value["runid"] }'
    }

    # swap_roles: with FAILOVER there are never two masters, and it promotes only a connected replica with the same history. It is
    # forced because a replica reports its offset only once a second; has_all_writes asks instead. Clients reconnect before it, since
    # they retry after a closed connection but not after READONLY.
    swap_roles() {
        deadline=$(($(date +%s) + LIMIT + 1))
        # shellcheck disable=SC2046
        set -- $(printf '%s\n' "client pause $PAUSE write" role 'client kill type normal' | redis_at localhost)
        [ "${1-} ${2-}" = 'OK master' ] || return 1
        until has_all_writes "$3"; do in_time || return 1; done
        in_time || return 1
        reply=$(redis_at localhost failover to "$successor" "$REPLICATION_PORT" force timeout 1) || true
        while [ "$reply" = OK ] && in_time; do
            ! is_swapped || return 0
        done
        redis_at localhost failover abort >/dev/null || true
        # shellcheck disable=SC2046
        set -- $(redis_at localhost role)
        [ "${1-} ${2-}" = "slave $successor" ]
    }

    in_time() {
        [ "$(date +%s)" -lt "$deadline" ]
    }

    # has_all_writes OFFSET
    has_all_writes() {
        # shellcheck disable=SC2046
        set -- "$1" $(redis_at "$successor" role)
        [ "${3-} ${5-}" = "$address connected" ] && [ "$6" -ge "$1" ]
    }

    is_swapped() {
        case $(redis_at localhost role) in slave*connected*) ;; *) false ;; esac
    }

    # tell_sentinel NAME PEER: the message in which Sentinels tell each other the result of a failover. One is enough: it spreads.
    tell_sentinel() {
        sentinel_at "$(host_of "$1")" publish __sentinel__:hello "$2,$epoch,$GROUP,$successor,$MONITORED_PORT,$epoch" >/dev/null
    }

    # redirect ADDRESS: has a replica of this member follow the successor.
    redirect() {
        # shellcheck disable=SC2046
        set -- "$1" $(redis_at "$1" role)
        [ "${2-} ${3-}" != "slave $address" ] || {
            redis_at "$1" replicaof "$successor" "$REPLICATION_PORT" >/dev/null && reconnect_clients "$1"
        }
    }

    # await_votes: if no Sentinel has accepted the message, they choose for themselves. No member gets clients until then.
    await_votes() {
        while [ "$(date +%s)" -lt "$end" ]; do
            sleep 0.5
            seen=$(survey)
            action=$(printf '%s\n' "question told $address" "$seen" | decide)
            case $action in
                done*) echo "handed over to ${action#* }"; return ;;
                failover) ask_failover "$seen" "$OWN" || true ;;
            esac
        done
        echo "the Sentinels have not named $successor within $HAND_OVER_SECONDS s"
    }

    # hand_over_by_sentinel: takes a second longer, since Sentinel asks the successor for its role once a second.
    hand_over_by_sentinel() {
        # Sentinel learns only every 10 s that a new replica may be promoted. Writes need not wait for that.
        while [ "$(date +%s)" -lt $((end - 6)) ] && sentinel_at localhost sentinel replicas "$GROUP" |
            awk 'last == "slave-priority" { all++; fit += $1 } { last = $1 } END { exit fit || !all }'; do sleep 0.5; done
        action=
        hold_clients
        while [ "$(date +%s)" -lt "$end" ]; do
            if pause_writes; then
                seen=$(survey)
                action=$(printf '%s\n' "question stop $address" "$seen" | decide)
                case $action in
                    failover) ! ask_failover "$seen" "$OWN" || action=hold ;;
                    # Sentinel would tell this Redis only after some 10 s, and its clients would stay as long.
                    follow*) ! change_role "${action#* }" "$REPLICATION_PORT" || { echo "handed over to ${action#* }"; return; } ;;
                    give-up*) echo "no hand-over: ${action#* }"; resume_writes; return ;;
                    resume) resume_writes; return ;;
                esac
            fi
            sleep 0.1
        done
        echo "no hand-over within $HAND_OVER_SECONDS s"
        # A failover that has begun may still succeed.
        case $action in hold | follow*) ;; *) resume_writes ;; esac
    }
  volume.sh: |
    # What the data volume holds: how new it is, and whether Redis can read it.
    # shellcheck shell=sh

    # last_saved: the time of the last write to the data; nothing if there is no data.
    last_saved() {
        find /data \( -path /data/conf -o -path /data/conf-logins -o -path /data/damaged -o -path /data/restore \) -prune -o -type f ! -name 'temp-*' \
            ! -name 'last-master*' ! -name in-sync ! -name no-restore ! -name dump.rdb_ -exec stat -c %Y {} + 2>/dev/null | sort -n | tail -n 1
    }

    # describe_copy SAVED: how new the data is, as 'EPOCH:MASTER:SAVED'. EPOCH counts failovers, MASTER is 1 if this member was the
    # master then, SAVED is the time of the last write to the data, or of the last check that found this member in sync when it
    # wrote later than that: what a member writes that has lost its master is not new. No data is 0:0:0, damaged data 0:0:1.
    describe_copy() {
        # Data that somebody else put here counts as it is. What Redis copies to a new disk counts once in-sync says so.
        [ -e /data/in-sync ] || touch -d "@${1:-0}" /data/in-sync
        synced=$(stat -c %Y /data/in-sync)
        if [ "$synced" -eq 0 ] || [ -z "$1" ]; then
            echo 0:0:0
            return
        fi
        epoch=0
        master=
        [ ! -s /data/last-master ] || read -r epoch master </data/last-master
        if [ "$master" = "$OWN" ]; then master=1; else master=0; fi
        echo "$epoch:$master:$(($1 < synced + INTERVAL ? $1 : synced + INTERVAL))"
    }

    # record_in_sync MASTER: fails while the copy is not on the disk.
    record_in_sync() {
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

    # setting NAME DEFAULT: of redis.conf.
    setting() {
        awk -v name="$1" -v value="$2" '$1 == name { value = $2 } END { gsub(/"/, "", value); print value }' /readonly-config/redis.conf
    }

    # name_files: sets 'dump', 'folder' (append-only files from Redis 7 on) and 'file' (the one before).
    name_files() {
        dump=/data/$(setting dbfilename dump.rdb)
        folder=/data/$(setting appenddirname appendonlydir)
        file=/data/$(setting appendfilename appendonly.aof)
    }

    # adopt_dump: a Redis that appends, and has no append-only file yet, starts empty even beside a full dump. So the dump becomes
    # that file.
    adopt_dump() {
        name_files
        if [ "$(setting appendonly no)" = yes ] && [ -e "$dump" ] && [ ! -e "$file" ] && [ ! -e "$folder" ]; then
            ln "$dump" "$file"
        fi
    }

    # check_files: writes /data/conf/damaged if Redis' own tool rejects what Redis would load.
    check_files() {
        name_files
        rm -f /data/conf/damaged
        if [ "$(setting appendonly no)" != yes ]; then
            set -- redis-check-rdb "$dump"
        elif [ -d "$folder" ]; then
            set -- redis-check-aof "$folder/${file##*/}.manifest"
        else
            set -- redis-check-aof "$file"
        fi
        # Any other exit code says nothing about the file: the tool is missing, or was killed.
        [ ! -e "$2" ] || "$@" >/dev/null 2>&1 || [ $? -ne 1 ] || {
            echo "$2" >/data/conf/damaged
            echo "The data in $2 is damaged. It is set aside as soon as another member is the master. If none has a copy, save the" \
                "files, then put a backup in their place or cut an append-only file at the damage (redis-check-aof --fix), and" \
                "delete this pod."
        }
    }

    # set_aside: keeps damaged files out of Redis' way. Nothing deletes them.
    set_aside() {
        name_files
        aside=/data/damaged/$(date -u +%Y%m%dT%H%M%SZ)
        mkdir -p "$aside"
        touch -d @0 /data/in-sync
        for each in "$dump" "$file" "$folder"; do
            [ ! -e "$each" ] || mv "$each" "$aside"
        done
        rm /data/conf/damaged
        echo "The append-only file or dump was damaged and is now in $aside. Delete it when you no longer need it."
    }
  upkeep.sh: |
    # What the Sentinel of this member knows: its configuration, its quorum, the members and their addresses.
    # shellcheck shell=sh

    # sentinel_config MASTER EPOCH: Sentinel knows all members from the start. The group comes first, since other lines refer to it.
    sentinel_config() {
        master=$1
        echo "sentinel myid $(env | sed -n "s/^SENTINEL_ID_$INDEX=//p")"
        echo "sentinel monitor $GROUP $master $MONITORED_PORT $QUORUM"
        server_config sentinel
        echo "sentinel announce-ip $address"
        echo "sentinel announce-port $PEER_PORT"
        echo "sentinel config-epoch $GROUP $2"
        echo "sentinel leader-epoch $GROUP $2"
        echo "sentinel current-epoch $2"
        other=0
        for name in $MEMBERS; do
            peer=$(last_address "$name")
            id=$(env | sed -n "s/^SENTINEL_ID_$other=//p")
            if [ -n "$peer" ]; then
                [ "$peer" = "$master" ] || echo "sentinel known-replica $GROUP $peer $MONITORED_PORT"
                [ "$name" = "$OWN" ] || [ -z "$id" ] || echo "sentinel known-sentinel $GROUP $peer $PEER_PORT $id"
            fi
            other=$((other + 1))
        done
    }

    # without_quorum: edits a configuration on standard input. Before any Redis runs an election can only fail, and after that
    # Sentinel replaces no master for twice failover-timeout. So it gets a quorum that cannot be reached, until allow_elections.
    without_quorum() {
        sed "/^sentinel monitor /s/ [0-9]*\$/ $((REPLICAS + 1))/"
    }

    has_quorum() {
        ! grep -q "^sentinel monitor $GROUP .* $((REPLICAS + 1))$" /data/conf/sentinel.conf
    }

    # allow_elections: fails until Sentinel has found the master, and while that claims its role for a start or a restore.
    allow_elections() {
        has_quorum || {
            join_allows_election && ! sentinel_at localhost sentinel master "$GROUP" | grep -q s_down &&
                ! survey_sentinel "$(member_at "$(named_here)")" - | grep -q '^claim ' &&
                [ "$(sentinel_at localhost sentinel set "$GROUP" quorum "$QUORUM")" = OK ]
        }
    }

    # note_addresses: keeps /data/conf/addresses, a line 'NAME ADDRESS' for each address that a member has had, the newest first.
    # Writes /data/conf/moved when one has changed.
    note_addresses() {
        : >>/data/conf/addresses
        for name in $MEMBERS; do
            now=$(address_of "$name")
            before=$(last_address "$name")
            if [ -n "$now" ] && [ "$now" != "$before" ]; then
                [ -z "$before" ] || : >/data/conf/moved
                { echo "$name $now"; cat /data/conf/addresses; } >/data/conf/addresses.new
                mv /data/conf/addresses.new /data/conf/addresses
            fi
        done
    }

    # present ADDRESS: the address that the member has now which once had this one.
    present() {
        last_address "$(member_at "$1")" | grep . || echo "$1"
    }

    # follow_addresses: an announce Service that is created again has a new address. Redis and Sentinel would live on their open
    # connections until the first restart. No command changes the addresses that Sentinel knows, so its container restarts.
    follow_addresses() {
        note_addresses
        [ -e /data/conf/moved ] || return 0
        address=$(last_address "$OWN")
        readdress_redis
        view=$(survey_sentinel "$OWN" "$address")
        case $view in *"failover "*) return ;; vote*) ;; *) return ;; esac
        # shellcheck disable=SC2086
        set -- $view
        # A Sentinel that was slower may have spread an old address with a failover.
        if [ "$(present "$2")" = "$2" ] && [ "$(cat /data/conf/moved)" = followed ]; then return; fi
        echo "An announce Service has a new address; Sentinel restarts with $(present "$2") as the master"
        sentinel_config "$(present "$2")" "$3" | if has_quorum; then cat; else without_quorum; fi >/data/conf/sentinel.conf.next
        # Twice, since Sentinel may write the file before it ends.
        cp /data/conf/sentinel.conf.next /data/conf/sentinel.conf
        sentinel_at localhost shutdown >/dev/null || true
        mv /data/conf/sentinel.conf.next /data/conf/sentinel.conf
        echo followed >/data/conf/moved
    }

    readdress_redis() {
        announced=$(redis_at localhost config get replica-announce-ip | tail -n 1)
        if [ "$(present "$announced")" != "$announced" ]; then
            # A replica announces itself when it connects.
            printf '%s\n' "config set replica-announce-ip $address" 'client kill type master' | redis_at localhost >/dev/null || true
        fi
        followed=$(redis_at localhost info replication | tr -d '\r' | sed -n 's/^master_host://p')
        [ "$(present "$followed")" = "$followed" ] ||
            redis_at localhost replicaof "$(present "$followed")" "$REPLICATION_PORT" >/dev/null || true
    }

    # forget_strangers: Sentinel counts a removed member for ever, and needs a majority of all that it counts. After a reset it knows
    # no replica for up to 10 s, so members take turns, and only while all are there. Fails while there is something left to do.
    forget_strangers() {
        strangers=$(printf '%s\n' "sentinel sentinels $GROUP" "sentinel replicas $GROUP" | sentinel_at localhost |
            awk 'NR == FNR { if (!named[$1]++) member[$2] = 1; next }
                last == "ip" { ip = $1 }
                last == "flags" && /s_down/ && !(ip in member) { print ip }
                { last = $1 }' /data/conf/addresses - | sort -u | tr '\n' ' ')
        # A replica of somebody else that Sentinel cannot reach comes back after each reset.
        [ -n "$strangers" ] && [ "$strangers" != "${forgotten-}" ] || return 0
        [ $(($(date +%s) / PATIENCE % REPLICAS)) -eq "$INDEX" ] || return 1
        survey | awk -v members="$REPLICAS" '/^(vote|runs) .* up / { up++ } /^failover/ { up-- } END { exit up < 2 * members }' || return 0
        echo "Sentinel forgets what is no longer a member: $strangers"
        [ "$(sentinel_at localhost sentinel reset "$GROUP")" != 1 ] || forgotten=$strangers
    }

    # calm_sentinel: Sentinel may use a whole processor once the Service of a member had no endpoints for a moment
    # (redis/redis#9956). New connections end that. It forgets the other members then and finds them through the master, so it keeps
    # them while there is none.
    calm_sentinel() {
        now=$(date +%s)
        [ $((now - ${calm_since:-0})) -ge 10 ] || return 0
        used=$(sentinel_at localhost info cpu | awk -F: '/^used_cpu_(sys|user):/ { sub(/\r/, ""); sum += $2 } END { if (NR) print int(sum) }')
        if [ -n "${used_before-}" ] && [ $(((used - used_before) * 2)) -gt $((now - calm_since)) ] &&
            sentinel_at localhost sentinel master "$GROUP" | grep -x -A 1 flags | grep -qx master; then
            echo "Sentinel used $((used - used_before)) s of processor time in $((now - calm_since)) s; it gets new connections"
            sentinel_at localhost sentinel reset "$GROUP" >/dev/null || true
        fi
        calm_since=$now
        used_before=$used
    }
  trigger-failover-if-master.sh: |
    #!/bin/sh
    # preStop of Redis: it stays until the container split-brain-fix beside it has handed over.
    # shellcheck source=/dev/null
    set -eu
    . /readonly-config/redisha.sh

    if has_no_guard; then
        for part in observe.sh decide.sh act.sh hand_over.sh; do . "/readonly-config/$part"; done
        # shellcheck disable=SC2034
        address=$(address_of "$OWN")
        hand_over
        exit 0
    fi
    end=$(($(date +%s) + HAND_OVER_SECONDS))
    until [ -e /data/conf/stopped ] || [ "$(date +%s)" -ge "$end" ]; do sleep 0.2; done
  join.sh: |
    # How a release that copies another Redis takes over from it (values 'join'). The guard reads this file and calls the functions
    # named join_*. They may read its variable 'address', the address of this member.
    # shellcheck shell=sh disable=SC2154

    # join_is_pending SAVED: whether this member has no data but that of the old server. SAVED is empty if its volume has none.
    join_is_pending() {
        [ ! -e /data/last-master ] && { [ -z "$1" ] || [ -e /data/joining ]; } && ! is_shut old
    }

    # join_config MASTER: more lines for redis.conf of a member that starts to copy. The member at MASTER copies the old server.
    join_config() {
        : >/data/joining
        # Nobody promotes a member before this release takes over.
        echo "replica-priority 0"
        [ "$1" = "$address" ] || return 0
        # Sentinels of the old server read this as a port that cannot be, and leave the member alone.
        echo "replica-announce-ip port=99999"
        [ -z "$TLS_REPLICATION" ] || echo "tls-replication $(old_has_tls)"
        echo "replicaof $JOIN_HOST $JOIN_PORT"
    }

    # join_allows_election: whether the Sentinel of this member may get its quorum.
    join_allows_election() {
        is_known
    }

    # join_as_master: called at each check of a healthy master. The old server may have restarted. If this one refuses writes
    # instead, or 'redisha move --back' has left its mark, the clients use the old server again. Without an answer nothing changes.
    join_as_master() {
        if [ ! -d /data/moved-back ] && is_open old && is_open redis_at localhost; then shut_old; fi
    }

    # join_stop: called when the pod stops.
    join_stop() {
        [ -e /data/last-master ] || old client unpause >/dev/null || true
        forget_flushes
    }

    old_has_tls() {
        if [ -n "$JOIN_TLS" ]; then echo yes; else echo no; fi
    }

    # old COMMAND...: one command to the old server.
    old() {
        (exec_cli "${AUTH-}" "$JOIN_TLS" "$REDIS_WANTS_CERTIFICATE" -h "$JOIN_HOST" -p "$JOIN_PORT" "$@") 2>/dev/null
    }

    # refuse_writes: has the old server do so from now on, since it never has as many replicas; prints its answer.
    refuse_writes() {
        printf '%s\n' 'config set min-replicas-max-lag 10' 'config set min-replicas-to-write 1000' | old | tail -n 1
    }

    # shut_old: the same, and its clients have to reconnect.
    shut_old() {
        echo "$JOIN_HOST:$JOIN_PORT refuses writes from now on: $(refuse_writes)"
        old client unpause >/dev/null || true
        disconnect_old
    }

    disconnect_old() {
        printf '%s\n' 'client kill type normal' 'client kill type pubsub' | old >/dev/null || true
    }

    # is_open COMMAND: whether the server to which 'COMMAND ...' talks says that it takes writes.
    is_open() {
        "$@" config get min-replicas-to-write | grep -qxE '[0-9]{1,3}'
    }

    # forget_flushes: where the values disable a flush, it is enabled only while the release joins (see redis.conf). Afterwards Redis
    # could not load an append-only file that holds one, so that file is rewritten.
    flushes_forgotten=
    forget_flushes() {
        grep -q '^# without join: rename-command' /readonly-config/redis.conf || return 0
        flushes=$(redis_at localhost info commandstats | grep '^cmdstat_flush') || return 0
        if [ "$flushes" != "$flushes_forgotten" ] && redis_at localhost info persistence | grep -q '^aof_enabled:1' &&
            redis_at localhost bgrewriteaof | grep -q '^Background'; then
            flushes_forgotten=$flushes
        fi
    }

    # note_rejections INFO: a replica drops a command that it does not have, and its offset moves on. A restart resets the count, so
    # the volume keeps a mark. Marks are folders, since the guard takes files for data.
    note_rejections() {
        case $1 in *unexpected_error_replies:[1-9]*) mkdir -p /data/rejected-writes ;; esac
    }

    # is_exact: whether this member is known to have run every command of the old server. If not, the clients stay there.
    is_exact() {
        stats=$(redis_at localhost info stats | grep '^unexpected_error_replies:') || { stay "Redis does not answer"; return 1; }
        note_rejections "$stats"
        [ -d /data/rejected-writes ] || return 0
        stay "this member rejected commands of $JOIN_HOST, so its data differs. The log of Redis names them. Delete the StatefulSet and its volume claims, and begin again with these commands or modules"
        return 1
    }

    # is_shut COMMAND: whether the server to which 'COMMAND ...' talks refuses writes.
    is_shut() {
        [ "$("$@" config get min-replicas-to-write | tail -n 1)" = 1000 ]
    }

    # is_known: whether no Sentinel takes the master for a replica any more. They ask for its role every 10 s, and one that has not
    # heard of the new role would replace it.
    is_known() {
        for name in $MEMBERS; do
            sentinel_at "$(host_of "$name")" sentinel master "$GROUP" | awk 'before == "role-reported" { print } { before = $1 }'
        done | awk -v majority="$MAJORITY" '{ roles[$1]++ } END { exit roles["slave"] || roles["master"] < majority }'
    }

    # join_step: called before each check of the guard, which is left out if this succeeds. Says
    # whether this member still copies the old server: the first member does, and the others copy the first one.
    join_step() {
        forget_flushes
        [ -e /data/joining ] && [ ! -e /data/last-master ] || return 1
        stats=$(redis_at localhost info) || true
        note_rejections "$stats"
        if echo "$stats" | grep -q '^master_link_status:up'; then
            : >/data/conf/ready
        else
            rm -f /data/conf/ready
        fi
        first=$(address_of "$(name_of 0)")
        if [ "$first" = "$address" ]; then
            # Who waits with a copy was started without 'join' in the values. An old server that is shut waits for this member.
            if [ -e /data/conf/switch ] || [ -e /data/conf/master ] || is_shut old || survey | grep -q '^copy '; then take_over; fi
        elif case $(redis_at "$first" role | head -n 1) in master) is_known ;; slave) false ;; *) is_heir ;; esac; then
            [ "$(redis_at localhost config set replica-priority "$REPLICA_PRIORITY")" != OK ] || remember "$first"
        fi
    }

    # stay REASON: clients go on with the old server.
    stay() {
        old client unpause >/dev/null || true
        rm -f /data/conf/switch
        echo "did not take over: $1"
    }

    # position: which history of writes the old server has, and how much of it there is.
    position() {
        old info replication | tr -d '\r' |
            awk -F: '$1 == "master_replid" { id = $2 } $1 == "master_repl_offset" { print id, $2 }'
    }

    # has_all: whether this member has what the old server has.
    has_all() {
        goal=$(position)
        redis_at localhost info replication | tr -d '\r' | awk -F: -v id="${goal% *}" -v goal="${goal#* }" '
            { value[$1] = $2 }
            END { exit id == "" || value["master_replid"] != id || value["slave_repl_offset"] < goal + 0 }'
    }

    # get_all NUMBER: when so many members have what the old server has, this one gets its last write, and the old server refuses
    # writes from then on: there is no way back.
    get_all() {
        is_exact || return 1
        end=$(($(date +%s) + 10))
        until goal=$(position) && survey | awk -v id="${goal% *}" -v goal="${goal#* }" -v number="$1" '
            $1 == "joins" && $2 == "slave" { n++; behind += $5 != id || $4 < goal }
            END { exit behind || n < number }'; do
            [ "$(date +%s)" -lt "$end" ] || {
                reason="a member is behind"
                [ -n "$goal" ] || reason="$JOIN_HOST does not answer. If it is lost, go on with the data of this member: kubectl exec $(cat /proc/sys/kernel/hostname) -c split-brain-fix -- touch /data/conf/master"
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
        # The pause may have ended before.
        has_all
    }

    # is_heir: whether this member can replace the first one, which is lost: it has all data, since the first one got the last write,
    # or it gets that itself because a member waits that was started without 'join' in the values.
    is_heir() {
        is_shut old || {
            survey | grep -q '^copy ' &&
                printf '%s\n' 'config set replica-announce-ip port=99999' ${TLS_REPLICATION:+"config set tls-replication $(old_has_tls)"} \
                    "replicaof $JOIN_HOST $JOIN_PORT" |
                redis_at localhost >/dev/null && get_all 1
        }
    }

    # take_over: this member becomes the master, and the old server stops to take writes.
    take_over() {
        [ -e /data/conf/master ] || get_all "$MAJORITY" || return 0
        # First, so that this member never copies the old server again once it has taken a write.
        remember "$address"
        for _ in 1 2 3; do
            printf '%s\n' multi 'replicaof no one' "config set replica-priority $REPLICA_PRIORITY" "config set replica-announce-ip $address" \
                ${TLS_REPLICATION:+"config set tls-replication $TLS_REPLICATION"} exec |
                redis_at localhost >/dev/null || true
            [ "$(redis_at localhost role | head -n 1)" != master ] || break
        done
        rm -f /data/conf/master
        echo "took over from $JOIN_HOST:$JOIN_PORT${goal:+ at ${goal#* }}"
        # HAProxy needs a moment to see it. Then clients that reconnect get here.
        sleep 0.3
        disconnect_old
        sleep 1
        shut_old
        # Last, since 'redisha move' waits for this. A way back that began earlier would be cut off, or find the old server blocked again.
        rm -f /data/conf/switch
    }
  replace.sh: |
    # How the master's guard replaces the data with a dump that replace_request.sh has received: it saves the present data, restarts
    # Redis with the dump, and prevents a failover meanwhile. The replicas then copy the master.
    # shellcheck shell=sh disable=SC2154

    # One line: the name under which the present data is kept, then 'requested', 'saving', 'loading', 'done RUN_ID' or 'failed WHY'.
    REQUEST=/data/conf/restore
    # While this link to the present data exists, an interruption brings that data back. Its removal commits the restore.
    ROLLBACK=/data/restore/rollback

    # recover_restore: at the start of the guard.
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
                # After a failed save Redis refuses writes until one succeeds.
                [ "$(info_field rdb_last_bgsave_status)" != err ] || redis_at localhost bgsave || true
                resume_writes
            fi
            withdraw_claim
        fi
        rm -f "/data/restore/$kept.new"
        report_restore "$outcome" || true
    }

    # replace_data: sets 'outcome'.
    replace_data() {
        name_files
        outcome="failed the Sentinels do not agree that $POD is the master"
        report_restore saving && [ "$(survey | agreed)" = "$address" ] || return
        outcome="failed $POD could not save the present data: its disk is full, or BGSAVE is disabled"
        save_paused && ln "$dump" "/data/restore/$kept" || return
        outcome="failed the Redis of $POD did not stop: SHUTDOWN is disabled, or a failover has begun"
        [ "$(named_here)" = "$address" ] && stop_redis || return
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
        [ "$(survey_redis "$OWN" -)" = 'absent -' ]
    }

    # prevent_failover: each guard gives its Sentinel the quorum back when this one's claim has ended, and replaces a master that is gone.
    prevent_failover() (
        for name in $MEMBERS; do
            sentinel_at "$(host_of "$name")" sentinel set "$GROUP" quorum $((REPLICAS + 1)) >/dev/null &
        done
        wait
    )

    # save_paused: writes wait from here on, so the dump has every acknowledged one.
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

    # put_in_place DUMP
    put_in_place() {
        name_files
        rm -rf "$folder" "$file" "$dump" && ln "$1" "$dump" && sync /data
    }

    # start_with DUMP: fails if Redis ends while it loads. The kubelet delays a restart by up to 300 s.
    start_with() {
        put_in_place "$1" || return
        rm -f /data/conf/starts
        end=$(($(date +%s) + 400))
        while :; do
            case $(survey_redis "$OWN" -) in
                absent*) [ "$(date +%s)" -lt "$end" ] || return ;;
                loads* | silent*) ;;
                *) return 0 ;;
            esac
            if [ ! -e /data/conf/redis.conf ]; then
                [ ! -s /data/conf/starts ] && [ "$(named_here)" = "$address" ] || return
                configure "$GUARDED" master
            fi
            prevent_failover
            nap 0.5
        done
    }
  replace_request.sh: |
    #!/bin/sh
    # What 'redisha restore' runs in the container of the guard. The guard does the rest (replace.sh), also if the command is killed.
    # shellcheck source=/dev/null
    set -eu
    umask 077
    for part in redisha.sh observe.sh volume.sh upkeep.sh replace.sh; do . "/readonly-config/$part"; done

    fail() {
        echo "$1" >&2
        exit 1
    }

    require_idle() {
        [ -s /data/conf/guard-pid ] || fail "its guard is of an older version; finish the update of the release"
        ! grep -qsE '^[^ ]+ (requested|saving|loading)$' "$REQUEST" || fail "another restore is running"
    }

    case $1 in
        free-kib) df -Pk /data | awk 'END { print $(NF - 2) }' ;;
        # reads HEADER: tries an empty dump of this format.
        reads)
            require_idle
            probe=/data/conf/format.$$
            trap 'rm -f $probe' EXIT
            printf '%s\377\0\0\0\0\0\0\0\0' "$2" >$probe
            if redis-check-rdb $probe >/dev/null; then echo yes; elif [ $? -eq 1 ]; then echo no; else exit 1; fi
            ;;
        # submit NAME BYTES: the dump is on standard input.
        submit)
            require_idle
            kept=$2
            new=/data/restore/$kept.new
            mkdir -p /data/restore
            rm -f /data/restore/*.new
            trap 'rm -f "$new"' EXIT
            trap 'exit 1' HUP PIPE TERM
            head -c "$3" >"$new" || fail "the dump could not be written; the disk may be full"
            [ "$(stat -c %s "$new")" = "$3" ] || fail "the dump did not arrive whole"
            sync "$new"
            require_idle
            report_restore requested >/dev/null
            trap - EXIT
            wake_guard "$(cat /data/conf/guard-pid)"
            ;;
        progress) [ ! -e "$REQUEST" ] || cat "$REQUEST" ;;
        # The guard would do this at its next check.
        settle)
            join_allows_election() { :; }
            record_in_sync "$(named_here)" || fail "the data is not on its disk yet"
            allow_elections || [ "$(info_field role)" = master ] || fail "its Sentinel has not found the master yet"
            ;;
        list)
            for kept in /data/restore/before-*.rdb; do
                [ ! -e "$kept" ] || echo "${kept##*/};$(stat -c %s "$kept")"
            done
            ;;
        cat) cat "/data/restore/$2" ;;
    esac
  backup.sh: |
    #!/bin/sh
    # A scheduled backup: 'dump' runs in the image of Redis, then 'store' in that of rclone. redisha reads the backups with the others.
    # shellcheck source=/dev/null
    set -eu

    dump=/scratch/dump.rdb

    fail() {
        echo "backup: $1" >&2
        exit 1
    }

    # take_dump: from the replica that is furthest; from the master only if none is in sync.
    take_dump() {
        . /readonly-config/redisha.sh
        . /readonly-config/observe.sh
        # A network policy may take some seconds to admit a new pod.
        for pause in 0 2 4 8; do
            sleep $pause
            seen=$(survey)
            from=$(echo "$seen" | awk -v master="$(echo "$seen" | agreed)" '
                $1 == "runs" && $5 == master && $6 == "up" { print $4, $3 }
                $1 == "runs" && $2 == "master" && $3 == master { print -1, $3 }' | sort -n | tail -n 1)
            [ -z "$from" ] || break
        done
        [ -n "$from" ] || fail "no member answers that is the master or in sync with it. 'redisha status' says why"
        echo "backup: dump of $(member_at "${from#* }")"
        (LIMIT='' exec_redis "${from#* }" --rdb $dump) || fail "the dump failed"
        redis-check-rdb $dump || fail "the dump is damaged"
    }

    store_dump() {
        name=$(date -u +%Y%m%dT%H%M%SZ)_$OWNER.rdb
        part=$STORE/$name.part
        # rclone compares size and checksum.
        if ! { rclone copyto $dump "$part" && flush "$part" && rclone moveto "$part" "$STORE/$name" && flush "$STORE"; }; then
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
        take_dump
        exit
    fi
    . /readonly-config/store.sh
    case $STORE in
        s3://*)
            [ -n "${AWS_ACCESS_KEY_ID-}${AWS_ROLE_ARN-}${AWS_CONTAINER_CREDENTIALS_FULL_URI-}${RCLONE_S3_ENV_AUTH-}" ] ||
                fail "there is no login for the bucket. Put AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY into backup.s3.existingSecret"
            use_s3
            STORE=${STORE%/}
            STORE=:s3:${STORE#s3://}
            ;;
    esac
    case $1 in
        store) store_dump ;;
        list) backups_in "$STORE" || fail "the store is down or refuses the login" ;;
        newest) backups_in "$STORE" | newest || fail "the folder has backups of several releases; name the one that you want" ;;
        cat) rclone cat "$STORE/$2" ;;
    esac
  store.sh: |
    # A folder of backups, which rclone reaches. Their names are TIME_OWNER.rdb, where OWNER is NAMESPACE_NAME of a release.
    # shellcheck shell=sh

    export RCLONE_CONFIG=/dev/null RCLONE_LOG_LEVEL="${RCLONE_LOG_LEVEL:-ERROR}"
    export RCLONE_CONTIMEOUT=10s RCLONE_RETRIES=1 RCLONE_LOW_LEVEL_RETRIES=3

    # use_s3: from ENDPOINT, REGION and the variables of AWS.
    use_s3() {
        if [ -n "$ENDPOINT" ]; then provider=Other; else provider=AWS; fi
        export RCLONE_S3_PROVIDER="${RCLONE_S3_PROVIDER:-$provider}" RCLONE_S3_ENDPOINT="$ENDPOINT" RCLONE_S3_REGION="$REGION"
        export RCLONE_S3_ENV_AUTH=true RCLONE_S3_NO_CHECK_BUCKET=true
    }

    # backups_in FOLDER: 'NAME;BYTES' of each, the oldest first. 3 is rclone's exit code for a folder that does not exist.
    backups_in() {
        listed=$(rclone lsf --files-only --format ps "$1") || [ $? -eq 3 ] || return 1
        printf '%s\n' "$listed" | grep -E '^[0-9]{8}T[0-9]{6}Z_[a-z0-9_-]+\.rdb;' | sort
    }

    # newest: the name of the last backup on standard input. Fails if it may be that of the wrong release.
    newest() {
        awk -F';' -v own="$OWNER.rdb" '
            NF { name = $1; owner = substr(name, 18); owners += !seen[owner]++ }
            END { if (owners != 1 && owner != own) exit 1; print name }'
    }
  haproxy.cfg: |+
    global
    .if feature(LUA)
      lua-load /usr/local/etc/haproxy/haproxy_closing.lua
      lua-load /usr/local/etc/haproxy/hold.lua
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
      # A check cannot decide for another server. So checks only store what they see, and the agent check of each member asks here.
      acl agent path_beg /agent/
      http-request deny if agent !{ src 127.0.0.1 }
      http-request set-var(txn.now) date(0,ms)
      acl names_current_address var(proc.named),strcmp(proc.resolved_0) eq 0
      acl names_current_address var(proc.named),strcmp(proc.resolved_1) eq 0
      acl names_current_address var(proc.named),strcmp(proc.resolved_2) eq 0
      acl R0 path /agent/0
      acl silent_0 var(proc.silent),strcmp(proc.address_0) eq 0
      acl replaced_0 var(proc.replaced),strcmp(proc.address_0) eq 0
      acl known_0 var(proc.address_0) -m found
      acl R1 path /agent/1
      acl silent_1 var(proc.silent),strcmp(proc.address_1) eq 0
      acl replaced_1 var(proc.replaced),strcmp(proc.address_1) eq 0
      acl known_1 var(proc.address_1) -m found
      acl R2 path /agent/2
      acl silent_2 var(proc.silent),strcmp(proc.address_2) eq 0
      acl replaced_2 var(proc.replaced),strcmp(proc.address_2) eq 0
      acl known_2 var(proc.address_2) -m found
      # No new clients for 1 s after HAProxy starts or a master wakes up: an election may have begun that no check has seen yet.
      # A Sentinel that got BUSY notices the waking only with its next PING, so wait for the Sentinels too, but at most 3 s.
      http-request set-var(proc.waking_until_0) date(3000,ms) if R0 silent_0 !{ srv_is_up(bk_redis_master/R0) }
      http-request set-var(proc.opens_at_0) date(1000,ms) if R0 !known_0 || R0 replaced_0 || R0 silent_0 { var(proc.waking_until_0),sub(txn.now) gt 0 }
      http-request set-var(proc.open_for_0) var(txn.now),sub(proc.opens_at_0) if R0
      http-request unset-var(proc.silent) if R0 silent_0
      http-request set-var(proc.waking_until_1) date(3000,ms) if R1 silent_1 !{ srv_is_up(bk_redis_master/R1) }
      http-request set-var(proc.opens_at_1) date(1000,ms) if R1 !known_1 || R1 replaced_1 || R1 silent_1 { var(proc.waking_until_1),sub(txn.now) gt 0 }
      http-request set-var(proc.open_for_1) var(txn.now),sub(proc.opens_at_1) if R1
      http-request unset-var(proc.silent) if R1 silent_1
      http-request set-var(proc.waking_until_2) date(3000,ms) if R2 silent_2 !{ srv_is_up(bk_redis_master/R2) }
      http-request set-var(proc.opens_at_2) date(1000,ms) if R2 !known_2 || R2 replaced_2 || R2 silent_2 { var(proc.waking_until_2),sub(txn.now) gt 0 }
      http-request set-var(proc.open_for_2) var(txn.now),sub(proc.opens_at_2) if R2
      http-request unset-var(proc.silent) if R2 silent_2
      # A master that is being replaced is down, and for 3 s more, in which the other Sentinels learn the result.
      http-request set-var(proc.down_until_0) date(3000,ms) if R0 replaced_0
      http-request set-var(txn.down_for) var(proc.down_until_0),sub(txn.now) if R0
      http-request unset-var(proc.replaced) if R0 replaced_0
      http-request set-var(proc.down_until_1) date(3000,ms) if R1 replaced_1
      http-request set-var(txn.down_for) var(proc.down_until_1),sub(txn.now) if R1
      http-request unset-var(proc.replaced) if R1 replaced_1
      http-request set-var(proc.down_until_2) date(3000,ms) if R2 replaced_2
      http-request set-var(txn.down_for) var(proc.down_until_2),sub(txn.now) if R2
      http-request unset-var(proc.replaced) if R2 replaced_2
      # When Services get new addresses, votes for the old ones count until a Sentinel names a new one.
      http-request set-var(proc.address_0) var(proc.resolved_0) if R0 !known_0 || R0 names_current_address
      http-request set-var(proc.address_1) var(proc.resolved_1) if R1 !known_1 || R1 names_current_address
      http-request set-var(proc.address_2) var(proc.resolved_2) if R2 !known_2 || R2 names_current_address
      http-request unset-var(proc.leaving) if { var(proc.leaving_until),sub(txn.now) lt 0 }
      # An agent check reads the words of the first line.
      http-request return status 204 if agent
      http-after-response set-status 204 reason up if { status 204 }
      http-after-response set-status 204 reason down if { var(txn.down_for) -m int gt 0 }
      http-request return status 200 content-type text/plain string "R0 is master\n" if { path /readyz } { srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 } { var(proc.open_for_0) -m int ge 0 } !{ var(proc.replaced),strcmp(proc.address_0) eq 0 }
      http-request return status 200 content-type text/plain string "R1 is master\n" if { path /readyz } { srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 } { var(proc.open_for_1) -m int ge 0 } !{ var(proc.replaced),strcmp(proc.address_1) eq 0 }
      http-request return status 200 content-type text/plain string "R2 is master\n" if { path /readyz } { srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 } { var(proc.open_for_2) -m int ge 0 } !{ var(proc.replaced),strcmp(proc.address_2) eq 0 }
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
      server R0 redis-ha-announce-0.shop.svc:26379
      server R1 redis-ha-announce-1.shop.svc:26379
      server R2 redis-ha-announce-2.shop.svc:26379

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
      server R0 redis-ha-announce-0.shop.svc:26379
      server R1 redis-ha-announce-1.shop.svc:26379
      server R2 redis-ha-announce-2.shop.svc:26379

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
      server R0 redis-ha-announce-0.shop.svc:26379
      server R1 redis-ha-announce-1.shop.svc:26379
      server R2 redis-ha-announce-2.shop.svc:26379

    # A master publishes its address before it hands over. New connections then wait for its successor, for up to 3 s.
    # These checks only listen, so their servers are down most of the time.
    backend check_for_hand_over
      option tcp-check
      timeout check 5m
      tcp-check send SUBSCRIBE\ redisha:hand-over\r\n
      tcp-check expect rstring (^|\n)-(NOAUTH|NOPERM|BUSY)|\nmessage\r
      tcp-check expect min-recv 1 string \nmessage\r
      tcp-check set-var(proc.leaving_until) date(3000,ms)
      tcp-check set-var(proc.leaving) 'res.payload(0,0),word(-1,"\r\n")'
      default-server downinter 250ms fall 1 rise 1
      server R0 redis-ha-announce-0.shop.svc:6379
      server R1 redis-ha-announce-1.shop.svc:6379
      server R2 redis-ha-announce-2.shop.svc:6379

    frontend ft_redis_master
      bind [::]:6379 v4v6
      # 1 % of the connections stays free for the health listener.
      tcp-request connection reject if { fe_conn(ft_redis_master),mul(100),div(99) ge 4096 }
    .if feature(LUA)
      tcp-request inspect-delay 12s
      tcp-request content set-var(sess.arrived) date(0,ms) unless { var(sess.arrived) -m found }
      tcp-request content accept if { srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 } { var(proc.open_for_0) -m int ge 0 } !{ var(proc.replaced),strcmp(proc.address_0) eq 0 } !{ var(proc.leaving),strcmp(proc.address_0) eq 0 }
      tcp-request content accept if { srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 } { var(proc.open_for_1) -m int ge 0 } !{ var(proc.replaced),strcmp(proc.address_1) eq 0 } !{ var(proc.leaving),strcmp(proc.address_1) eq 0 }
      tcp-request content accept if { srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 } { var(proc.open_for_2) -m int ge 0 } !{ var(proc.replaced),strcmp(proc.address_2) eq 0 } !{ var(proc.leaving),strcmp(proc.address_2) eq 0 }
      tcp-request content lua.hold 3 2 10000
    .endif
      # Without votes nobody knows which of two masters is right.
      tcp-request content accept if { srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 } { var(proc.open_for_0) -m int ge 0 } !{ var(proc.replaced),strcmp(proc.address_0) eq 0 }
      tcp-request content accept if { srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 } { var(proc.open_for_1) -m int ge 0 } !{ var(proc.replaced),strcmp(proc.address_1) eq 0 }
      tcp-request content accept if { srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 } { var(proc.open_for_2) -m int ge 0 } !{ var(proc.replaced),strcmp(proc.address_2) eq 0 }
      tcp-request content reject
      use_backend bk_redis_master

    backend bk_redis_master
      default-server fall 3 rise 1 fastinter 250ms on-marked-down shutdown-sessions
      option tcp-check
      tcp-check send PING\r\nINFO\ clients\r\nINFO\ replication\r\nQUIT\r\n
      tcp-check expect rstring repl_backlog_active|max\ number\ of\ clients
      default-server downinter 250ms
      tcp-check set-var-fmt(check.server) %[srv_name]/%[bc_dst]
      tcp-check set-var(proc.resolved_0,ifnotempty) var(check.server),regsub(^R0/,!),field(2,!)
      tcp-check set-var(proc.resolved_1,ifnotempty) var(check.server),regsub(^R1/,!),field(2,!)
      tcp-check set-var(proc.resolved_2,ifnotempty) var(check.server),regsub(^R2/,!),field(2,!)
      # A Redis that is full cannot tell its role; the votes decide then.
      tcp-check expect min-recv 1 rstring role:master\r\n|max\ number\ of\ clients
      tcp-check expect min-recv 1 ! string -LOADING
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
      use-server R0 if { srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 } { var(proc.open_for_0) -m int ge 0 } !{ var(proc.replaced),strcmp(proc.address_0) eq 0 } { var(proc.named),strcmp(proc.address_0) eq 0 }
      use-server R1 if { srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 } { var(proc.open_for_1) -m int ge 0 } !{ var(proc.replaced),strcmp(proc.address_1) eq 0 } { var(proc.named),strcmp(proc.address_1) eq 0 }
      use-server R2 if { srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 } { var(proc.open_for_2) -m int ge 0 } !{ var(proc.replaced),strcmp(proc.address_2) eq 0 } { var(proc.named),strcmp(proc.address_2) eq 0 }
      use-server R0 if { srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 } { var(proc.open_for_0) -m int ge 0 } !{ var(proc.replaced),strcmp(proc.address_0) eq 0 }
      use-server R1 if { srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 } { var(proc.open_for_1) -m int ge 0 } !{ var(proc.replaced),strcmp(proc.address_1) eq 0 }
      use-server R2 if { srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 } { var(proc.open_for_2) -m int ge 0 } !{ var(proc.replaced),strcmp(proc.address_2) eq 0 }
      default-server agent-send "GET /agent/0 HTTP/1.0\r\n\r\n"
      server R0 redis-ha-announce-0.shop.svc:6379
      default-server agent-send "GET /agent/1 HTTP/1.0\r\n\r\n"
      server R1 redis-ha-announce-1.shop.svc:6379
      default-server agent-send "GET /agent/2 HTTP/1.0\r\n\r\n"
      server R2 redis-ha-announce-2.shop.svc:6379


  haproxy_closing.lua: |
    -- 'filter lua.closing' makes HAProxy 3.0 and 3.1 close a client if shutdown-sessions hits it before its server has answered the
    -- connect. Such a session is left without any time-out, unless a filter reads its request. This one does so until it is connected.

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
  haproxy_hold.lua: |
    -- 'tcp-request content lua.hold MEMBERS MAJORITY MILLISECONDS' lets a new connection wait for a master. HAProxy looks at its rules
    -- again only when a client sends something, so waiting needs Lua. The rules after this one decide where the connection goes.

    local function is_true(value)
        -- Newer versions of HAProxy can pass a boolean where older ones pass a number.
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
        -- A client that has given up may have sent a write, which must not run after its next one.
        if not txn.req:may_recv() and not txn.req:is_full() then
            return act.DENY
        end
        for member = 0, tonumber(members) - 1 do
            if takes_clients(txn, member, tonumber(majority)) then
                return act.CONTINUE
            end
        end
        -- HAProxy cannot wait with a full buffer.
        if txn.req:is_full() or txn.f:date(0, "ms") - txn:get_var("sess.arrived") >= tonumber(limit) then
            return act.CONTINUE
        end
        -- The more connections wait, the less often each one looks.
        act.wake_time(math.min(15 + txn.f:fe_conn() // 10, 500))
        return act.YIELD
    end, 3)
  haproxy_init.sh: |
    #!/bin/sh
    # Completes haproxy.cfg with what is known only inside the cluster: the cluster's domain and, for a haproxy.customConfig, the
    # members' addresses.
    set -eu
    export SCRIPTS=/readonly
    # shellcheck source=/dev/null
    . /readonly/redisha.sh

    # shellcheck source=/dev/null
    if [ -e /readonly/secret_settings.sh ]; then
        . /readonly/secret_settings.sh
        . /readonly/passwords.sh
        check_mounted() { [ ! -e "/run/redisha/passwords/$1" ] || check_password "$@"; }
        each_password check_mounted
    fi

    # edit INDEX: puts the member's address where the configuration waits for it, or notes that it has none.
    edit() {
        name=$(name_of "$1")
        address=$(address_of "$name")
        if [ -z "$address" ]; then
            missing="$missing $name"
            return 0
        fi
        # The address as Sentinel sends it, with length and line ends, and the address alone.
        edits="$edits;s/@VOTE_$1@/\$${#address}\\\\r\\\\n$address\\\\r\\\\n/g"
        edits="$edits;s/REPLACE_ANNOUNCE$1/$address/g"
    }

    # HAProxy's own resolver asks for names as they stand, without the search list of resolv.conf.
    domain=$(awk '$1 == "search" { for (i = 2; i <= NF; i++) if ($i ~ /^svc[.]/) { print substr($i, 4); exit } }' /etc/resolv.conf)
    rounds=$PATIENCE
    while :; do
        edits="s/[.]${NAMESPACE}[.]svc:/.${NAMESPACE}.svc$domain:/g"
        missing=
        # The highest index first: REPLACE_ANNOUNCE1 is how REPLACE_ANNOUNCE10 begins.
        index=$REPLICAS
        while [ "$index" -gt 0 ]; do
            index=$((index - 1))
            edit "$index"
        done
        if [ -z "$missing" ] || [ "$rounds" -eq 0 ]; then break; fi
        sleep 1
        rounds=$((rounds - 1))
    done

    if [ -n "$missing" ]; then
        echo "These names do not resolve:$missing. Is there a Service of each name ('kubectl get service'), and may this pod" \
            "reach the cluster's DNS (NetworkPolicy, port 53 UDP and TCP)?" >&2
        # shellcheck disable=SC2086
        set -- $missing
        [ "$#" -le $((REPLICAS - MAJORITY)) ] || exit 1
        echo "Going on without them: HAProxy keeps trying, but a haproxy.customConfig gets addresses only when this pod starts." >&2
    fi
    sed "$edits" /readonly/haproxy.cfg >/data/haproxy.cfg
    cat /readonly/haproxy_closing.lua >/data/haproxy_closing.lua
    cat /readonly/haproxy_hold.lua >/data/hold.lua

    # HAProxy shows this certificate to Redis and Sentinel; it wants it in one file.
    if [ -n "$REDIS_TLS$JOIN_TLS$SENTINEL_TLS" ]; then
        (umask 077 && { cat "$TLS_CERT" && echo && cat "$TLS_KEY"; } >/data/client.pem)
    fi
    [ ! -e /readonly/haproxy_secrets.lua ] || cat /readonly/haproxy_secrets.lua >/data/haproxy_secrets.lua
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
    REDIS_SECRET=
    SENTINEL_SECRET=
    NEVER_MASTER=" "
    POD_MANAGEMENT=Parallel
    INTERVAL=30
    RETRY_INTERVAL=10
    HAND_OVER_SECONDS=15
    QUICK_HAND_OVER=true
    RESTORES=false
    BUNDLED_MODULES=false
    JOIN_HOST=
  connect.sh: |
    # How scripts reach Redis and Sentinel. Each function exec_* replaces the shell that calls it.
    # shellcheck shell=sh

    # In members with a password or TLS: the logins and certificates that the guard keeps current.
    STATE=/run/redisha/state

    # exec_cli PASSWORD TLS WANTS_CERTIFICATE ARGUMENT...: ends after LIMIT seconds, if that is set.
    exec_cli() {
        # A server without a password counts every login as an error.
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

    # read_login redis|sentinel: sets login_user and login_password. The variables of a container never change, so a file comes first.
    read_login() {
        if [ -e "${LOGIN_FILE:-$STATE/$1.login}" ]; then
            { read -r login_user; IFS= read -r login_password; } <"${LOGIN_FILE:-$STATE/$1.login}" || true
        elif [ "$1" = redis ]; then
            login_user=${AUTH_USER:-default} login_password=${AUTH-}
        else
            login_user=default login_password=${SENTINELAUTH-}
        fi
    }

    # exec_redis HOST COMMAND...
    exec_redis() {
        read_login redis
        exec_cli "$login_password" "$REDIS_TLS" "$REDIS_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} -p "$REDIS_PORT" -h "$@"
    }

    # exec_sentinel HOST COMMAND...
    exec_sentinel() {
        read_login sentinel
        exec_cli "$login_password" "$SENTINEL_TLS" "$SENTINEL_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} -p "$SENTINEL_PORT" -h "$@"
    }
  redisha.sh: |
    # Functions that the scripts share. They read this file with `.`, and set SCRIPTS to its folder unless that is /readonly-config.
    # shellcheck shell=sh disable=SC2034

    # shellcheck source=/dev/null
    . "${SCRIPTS:-/readonly-config}/settings.sh"
    # shellcheck source=/dev/null
    . "${SCRIPTS:-/readonly-config}/connect.sh"

    MAJORITY=$((REPLICAS / 2 + 1))
    DOMAIN=
    [ "$BY_NAME" = false ] || DOMAIN=.$NAMESPACE.svc
    MEMBERS=
    member=0
    while [ "$member" -lt "$REPLICAS" ]; do
        MEMBERS="${MEMBERS:+$MEMBERS }$FULL_NAME-announce-$member$DOMAIN"
        member=$((member + 1))
    done
    POD=$(cat /proc/sys/kernel/hostname)
    INDEX=${POD##*-}
    OWN=$FULL_NAME-announce-$INDEX$DOMAIN
    # Seconds that one call to a server may take.
    LIMIT=2
    # Seconds that a start waits for members that do not answer.
    PATIENCE=15

    # redis_at HOST COMMAND..., sentinel_at HOST COMMAND...: one command to one server. Only for containers whose first process
    # is a shell: BusyBox's timeout leaves a process behind for up to a second, and a shell cleans up after it.
    redis_at() {
        (exec_redis "$@") 2>/dev/null
    }

    sentinel_at() {
        (exec_sentinel "$@") 2>/dev/null
    }

    # host_of NAME: where to connect. Not every network routes a pod to itself through a Service.
    host_of() {
        if [ "$1" = "$OWN" ]; then echo localhost; else echo "$1"; fi
    }

    name_of() {
        echo "$FULL_NAME-announce-$1$DOMAIN"
    }

    # address_of NAME: what Sentinel calls a member: its name, or the address of its announce Service; nothing if there is none.
    address_of() {
        if [ "$BY_NAME" = true ]; then
            echo "$1"
        else
            getent hosts "$1" | { read -r found _ && echo "$found"; } || true
        fi
    }

    # await_address NAME: the same, but waits for a Service that is younger than this pod.
    await_address() {
        tries=30
        while [ "$tries" -gt 0 ]; do
            found=$(address_of "$1")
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

    # last_address NAME: the address of a member when the guard last looked.
    last_address() {
        while read -r member known; do
            [ "$member" != "$1" ] || { echo "$known"; break; }
        done </data/conf/addresses
    }

    # member_at ADDRESS: the name of the member that has or had this address.
    member_at() {
        if [ -e /data/conf/addresses ]; then
            while read -r member known; do
                [ "$known" != "$1" ] || { echo "$member"; return; }
            done </data/conf/addresses
        fi
        for member in $MEMBERS; do
            [ -z "$1" ] || [ "$(address_of "$member")" != "$1" ] || echo "$member"
        done
    }

    # has_no_guard: whether the redis-ha chart or the first redisha made this pod. It runs these scripts until it is replaced.
    has_no_guard() {
        [ -e /data/conf/redis.conf ] && ! grep -q '^# guarded' /data/conf/redis.conf
    }

    # wake_guard PID: the signal ends its rest, and the file keeps it from beginning one.
    wake_guard() {
        true >/data/conf/woken || true
        kill -USR1 "$1"
    }

    # on_disk: whether Redis, from 7 on, has written to the disk what it has copied. Until then a power cut leaves what was there before.
    on_disk() {
        set -- /data/*/temp-*.incr
        [ ! -e "$1" ]
    }

    # remember ADDRESS: writes to the volume which member is the master, and since which failover.
    remember() {
        epoch=$(sed -n "s/^sentinel config-epoch $GROUP //p" /data/conf/sentinel.conf)
        name=$(member_at "$1")
        if [ -n "$name" ] && [ "$(cat /data/last-master 2>/dev/null)" != "$epoch $name" ]; then
            # Sentinel and the guard may do this at the same time.
            echo "$epoch $name" >/data/last-master.$$
            mv /data/last-master.$$ /data/last-master
            sync /data/last-master
        fi
    }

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
  redis_liveness.sh: |
    #!/bin/sh
    # Alive is a Redis that answers, whatever it says, or one that waits for its role. This shell becomes redis-cli, so that nothing
    # is left behind: the first process of this container, Redis, does not clean up after others.
    [ -e /data/conf/redis.conf ] || exit 0
    # shellcheck source=/dev/null
    . /health/settings.sh
    # shellcheck source=/dev/null
    . /health/connect.sh
    unset LIMIT
    exec_redis localhost ping
  redis_readiness.sh: |
    #!/bin/sh
    # Ready is a master, or a replica in sync; the container split-brain-fix writes the file.
    # shellcheck source=/dev/null
    [ ! -e /data/conf/ready ] || exit 0

    export SCRIPTS=/health
    . /health/redisha.sh
    unset LIMIT
    has_no_guard && redis_at localhost role | grep -qx -e master -e connected
  sentinel_liveness.sh: |
    #!/bin/sh
    # Alive is a Sentinel that answers. This shell becomes redis-cli, so that nothing is left behind.
    # shellcheck source=/dev/null
    . /health/settings.sh
    # shellcheck source=/dev/null
    . /health/connect.sh
    unset LIMIT
    exec_sentinel localhost ping
  sentinel_readiness.sh: |
    #!/bin/sh
    # Pods that an earlier redisha made call this script until they are replaced.
    exec sh /health/sentinel_liveness.sh
  sentinel_remember.sh: |
    #!/bin/sh
    # Called by Sentinel when the master changes, with its new address as the sixth argument.
    set -eu
    export SCRIPTS=/health
    # shellcheck source=/dev/null
    . /health/redisha.sh

    # The number of this failover makes the data count as new. It is not new if Redis does not run, has copied nothing since its start
    # (offset 0 or 1), or has not written its copy to the disk yet. The guard records the failover later.
    if on_disk && redis_at localhost info replication | grep -qE '^(role:master|slave_repl_offset:[0-9][0-9])'; then
        remember "$6"
    fi
  sentinel_prestop.sh: |
    #!/bin/sh
    # preStop of Sentinel: it stays until the master beside it has handed over.
    set -eu
    export SCRIPTS=/health
    # shellcheck source=/dev/null
    . /health/redisha.sh

    end=$(($(date +%s) + HAND_OVER_SECONDS))
    until [ -e /data/conf/stopped ] || [ "$(date +%s)" -ge "$end" ]; do
        if has_no_guard && [ "$(redis_at localhost role | head -n 1)" != master ]; then exit 0; fi
        sleep 0.2
    done
  sentinel_start.sh: |
    #!/bin/sh
    # Starts Sentinel where the release has a password or TLS.
    set -eu
    umask 077
    export SCRIPTS=/health
    # shellcheck source=/dev/null
    . /health/redisha.sh

    conf=/data/conf/sentinel.conf

    # Sentinel writes its configuration itself, and passwords without quotes: with a blank or a quote in one, it could not read that
    # line at its next start.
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

    # A new certificate needs a new process. A new container would take the pod out of its Service for many seconds.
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
        checksum/config: d2da4cd8afc66132a4a0138c911c82ddcbf8f0ab8b786409c4d957b603a5ee79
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
        image: public.ecr.aws/docker/library/haproxy:3.0.26-alpine
        imagePullPolicy: IfNotPresent
        command:
        - sh
        args:
        - /readonly/haproxy_init.sh
        resources: {}
        securityContext:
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
        checksum/init-config: 0b21b2042dc553c79a4190ae2642dfa2ddd49948d62952dd71bb9248e554602c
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
        - name: SENTINEL_ID_0
          value: fc4bd0d93bb926df3820c450b0df359398d4903a
        - name: SENTINEL_ID_1
          value: 0e187789715add426b6969f6277da133021864b8
        - name: SENTINEL_ID_2
          value: c2e18073d8e87f6927ad06b970b39cdeed13a47b
        resources: {}
        securityContext:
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
        resources: {}
        securityContext:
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
        - name: SENTINEL_ID_0
          value: fc4bd0d93bb926df3820c450b0df359398d4903a
        - name: SENTINEL_ID_1
          value: 0e187789715add426b6969f6277da133021864b8
        - name: SENTINEL_ID_2
          value: c2e18073d8e87f6927ad06b970b39cdeed13a47b
        resources: {}
        securityContext:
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
