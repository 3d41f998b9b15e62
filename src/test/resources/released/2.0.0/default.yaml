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
    # What the scripts know about this release.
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
    REDIS_SECRET=redis-ha
    SENTINEL_SECRET=
    REDIS_ACCESS=password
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
    # connect.sh in redisha's templates/scripts/lib has the comments.
    # shellcheck shell=sh source=/dev/null disable=SC3043


    if [ -r /data/conf/scripts/redis.conf ]; then . /data/conf/scripts/settings.sh; fi


    STATE=/run/redisha/state


    case $PATH in /usr/local/sbin:*) PATH=${PATH#*:}:/usr/local/sbin ;; esac


    if [ -n "${AUTH_FILE-}" ]; then IFS= read -r AUTH <"$AUTH_FILE" || true; fi
    if [ -n "${SENTINELAUTH_FILE-}" ]; then IFS= read -r SENTINELAUTH <"$SENTINELAUTH_FILE" || true; fi



    ANY_NAME=
    if [ -n "${TLS_CERT-}" ] && redis-cli --no-verify-hostname --version >/dev/null 2>&1; then ANY_NAME=--no-verify-hostname; fi


    exec_cli() {
        local tls="$2" certificate="$3" files

        if [ -n "$1" ]; then export REDISCLI_AUTH="$1"; fi
        shift 3
        if [ -n "$tls" ]; then
            if [ -d $STATE/tls ]; then files=$STATE/tls; else files=${TLS_CERT%/*}; fi
            if [ "$certificate" != false ]; then set -- --cert "$files/${TLS_CERT##*/}" --key "$files/${TLS_KEY##*/}" "$@"; fi
            case " $* " in *' --insecure '*) ;; *) set -- ${ANY_NAME:+"$ANY_NAME"} "$@" ;; esac
            case ${SERVER_NAME-} in *:*) ;; *[!0-9.]*) set -- --sni "${SERVER_NAME%.}" "$@" ;; esac
            set -- "$tls" ${TLS_CA:+--cacert "$files/${TLS_CA##*/}"} "$@"
        fi

        exec ${LIMIT:+timeout "$LIMIT"} redis-cli "$@" 9>&-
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
    # members.sh in redisha's templates/scripts/lib has the comments.
    # shellcheck shell=sh disable=SC2034,SC3043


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
        local index=0 key domain
        MEMBERS='' ABSOLUTE=''
        while [ "$index" -lt "$REPLICAS" ]; do
            MEMBERS="${MEMBERS:+$MEMBERS }$FULL_NAME-announce-$index$DOMAIN"
            index=$((index + 1))
        done
        while read -r key domain _; do
            case $key:$domain in search:*.svc.*) ABSOLUTE=.${domain%.}. ;; esac
        done </etc/resolv.conf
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
            { timeout 10 getent ahosts "$1$ABSOLUTE" | if read -r found _; then echo "$found"; fi; } 2>/dev/null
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
        echo "$1 does not resolve. Is there a Service of this name ('kubectl get service -n $NAMESPACE'), and may this pod reach the" \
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
    # redisha.sh in redisha's templates/scripts/lib has the comments.
    # shellcheck shell=sh source=/dev/null disable=SC2034,SC3043


    export LC_ALL=C
    SCRIPTS=${SCRIPTS:-/readonly-config}
    . "$SCRIPTS/settings.sh"
    . "$SCRIPTS/connect.sh"
    . "$SCRIPTS/members.sh"
    . "$SCRIPTS/server_config.sh"


    LIMIT=2

    FAR_LIMIT=8

    PATIENCE=15
    PROCESSES=/data/conf/processes




    redis_at() {
        (exec_redis "$@") || return
    } 2>/dev/null

    sentinel_at() {
        (exec_sentinel "$@") || return
    } 2>/dev/null


    has_no_guard() {
        [ -e /data/conf/redis.conf ] && ! grep -q '^# guarded' /data/conf/redis.conf
    }


    is_standby() {
        local side=
        if [ -s /data/side ]; then read -r side _ </data/side; fi
        [ "$side" = side=standby ]
    }


    is_stuck() {
        [ ! -e /data/conf/ready ] && printf '%s\n' ping 'hello 2' | LIMIT='' redis_at localhost | tr '\n' ' ' | grep -q '^BUSY.* role master ' &&
            member_at "$(LIMIT='' sentinel_at localhost sentinel get-master-addr-by-name "$GROUP" | head -n 1)" | grep -qvxF "$OWN"
    }


    wake_guard() {
        true >/data/conf/woken || true
        end_process rest
    }


    end_process() {
        local process
        { read -r process <"$PROCESSES/$1.pid" && kill "$process"; } 2>/dev/null || true
    }


    remember() {
        local pair name
        pair=$(awk -v group="$GROUP" '$3 == group { line[$2] = $4 } END { print line["config-epoch"], line["monitor"] }' /data/conf/sentinel.conf)
        name=$(member_at "${pair#* }")
        if [ -n "$name" ] && [ -n "${pair% *}" ]; then store_line /data/last-master "${pair% *} $name"; fi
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
    # server_config.sh in redisha's templates/scripts/lib has the comments.
    # shellcheck shell=sh disable=SC2034,SC3043



    with_passwords() {
        local login_user login_password of_sentinel=
        read_login sentinel

        if [ "${login_user?}" = default ]; then of_sentinel=${login_password?}; fi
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
            (/replace-default-auth/ && ENVIRON["AUTH"] == "") || (/replace-default-sentinel-auth/ && ENVIRON["SENTINELAUTH"] == "") {
                if ($1 == "requirepass") print "protected-mode no"
                next
            }
            { $0 = fill($0, "replace-default-sentinel-auth", ENVIRON["SENTINELAUTH"] "")
              print fill($0, "replace-default-auth", ENVIRON["AUTH"] "") }
        ' "$1"
    }


    is_outdated() {
        [ "$(cat /readonly-config/settings.sh)" != "$(cat "${SCRIPTS:-/readonly-config}/settings.sh")" ]
    }


    config_file() {
        if is_outdated; then echo "$SCRIPTS/$1.conf"; else echo "/readonly-config/$1.conf"; fi
    }


    server_config() {
        if follows_secrets; then
            with_passwords "$(config_file "$1")" | with_secrets "$1" | if [ "$1" = sentinel ]; then with_any_name; else cat; fi
        else
            { cat "$(config_file "$1")"; forgotten_passwords "$1"; } | with_passwords -
        fi
    }


    sentinel_accepts() {

        local program=redis-sentinel
        printf '%s\n' "$1" 'sentinel end-of-trial now' | "$program" - 2>&1 | grep -q end-of-trial
    }



    with_any_name() {
        local setting='sentinel tls-verify-hostnames'
        if [ ! -d "$STATE/tls" ]; then
            cat
        elif sentinel_accepts "$setting no"; then
            awk -v setting="$setting" '$1 " " $2 == setting { chosen = 1 } { print } END { if (!chosen) print setting, "no" }'
        else
            awk -v setting="$setting" '$1 " " $2 != setting'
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
  disk.awk: |
    # disk.awk in redisha's templates/scripts/decide has the comments.














    function disk_state(info, volume,    rewrites, is_scheduled, rewrite_failed, write_failed) {
        if (info["aof_enabled"] == "0") return volume["appends"] == "no" ? "dumps" : volume["appends"] == "later" ? "skipped" : "off"
        rewrites = info["aof_rewrite_in_progress"] == "1"
        is_scheduled = info["aof_rewrite_scheduled"] == "1"
        rewrite_failed = info["aof_last_bgrewrite_status"] == "err"
        write_failed = info["aof_last_write_status"] == "err"
        if (!rewrites && !is_scheduled && !rewrite_failed && !write_failed) return "whole"
        if (volume["temporary"] == "yes" || volume["recorded"] == "no") return "first"
        if (write_failed || (is_scheduled && rewrite_failed)) return "failing"
        if (is_scheduled) return "scheduled"
        return rewrites ? "rewriting" : "cramped"
    }
  cli.sh: |
    #!/bin/sh
    # cli.sh in redisha's templates/scripts/hooks has the comments.

    # shellcheck source=/dev/null disable=SC2154


    PATH=$PATH:
    PATH=${PATH#*"${0%/*}":}
    PATH=${PATH%:}
    if [ -n "${REDISCLI_AUTH+given}${VALKEYCLI_AUTH+given}" ]; then exec redis-cli "$@"; fi

    export SCRIPTS=/health
    . /health/redisha.sh


    is_ours() {
        case $1 in localhost | 127.0.0.1 | ::1) return 0 ;; esac
        case ${1#"${1%%.*}"} in
            '' | ".$NAMESPACE" | ".$NAMESPACE.svc" | ".$NAMESPACE.svc".*)
                case ${1%%.*} in "$FULL_NAME" | "$FULL_NAME-haproxy" | "$FULL_NAME"-announce-[0-9]*) return 0 ;; esac
                ;;
        esac
        [ -n "$(member_at "$1")" ]
    }


    port='' before=
    for word; do
        case $before in
            -h) is_ours "$word" || exec redis-cli "$@" ;;
            -p) port=$word ;;
        esac
        case $word in
            -a | --pass | --askpass | --user | -u | -s | --cluster) exec redis-cli "$@" ;;
            -*) ;;
            *) case $before in -*) ;; *) break ;; esac ;;
        esac
        before=$word
    done

    if [ "$port" = "$SENTINEL_PORT" ]; then read_login sentinel; else read_login redis; fi
    if [ -n "$login_password" ]; then
        export REDISCLI_AUTH="$login_password"
        set -- --user "$login_user" "$@"
    fi
    exec redis-cli "$@"
  redis_liveness.sh: |
    #!/bin/sh
    # redis_liveness.sh in redisha's templates/scripts/hooks has the comments.

    # shellcheck source=/dev/null
    if [ ! -e /data/conf/redis.conf ] || [ -e /data/conf/rewrite.socket ]; then exit 0; fi
    SCRIPTS=/health && . "$SCRIPTS/redisha.sh"
    if is_stuck; then echo 'Another member is the master now, and Redis still runs a script.' && exit 1; fi
    unset LIMIT
    exec_redis localhost ping
  redis_readiness.sh: |
    #!/bin/sh
    # redis_readiness.sh in redisha's templates/scripts/hooks has the comments.
    # shellcheck source=/dev/null
    [ ! -e /data/conf/ready ] || exit 0



    if [ "${1-}" = startup ]; then
        if echo >>/data/conf/tries && [ "$(grep -c '' /data/conf/tries)" -lt "$2" ]; then exit 1; fi
        if [ -e /data/conf/started ] || [ -e /data/conf/rewrite.socket ]; then exit 0; fi
    fi

    export SCRIPTS=/health
    . /health/redisha.sh
    unset LIMIT
    has_no_guard && redis_at localhost role | grep -qx -e master -e connected
  sentinel_liveness.sh: |
    #!/bin/sh
    # sentinel_liveness.sh in redisha's templates/scripts/hooks has the comments.
    # shellcheck source=/dev/null
    . /health/settings.sh
    # shellcheck source=/dev/null
    . /health/connect.sh
    unset LIMIT
    exec_sentinel localhost ping
  sentinel_remember.sh: |
    #!/bin/sh
    # sentinel_remember.sh in redisha's templates/scripts/hooks has the comments.
    set -eu
    export SCRIPTS=/health
    # shellcheck source=/dev/null
    . /health/redisha.sh



    has_current_files() {
        redis_at localhost info | awk -F '[:\r]' "$(cat /health/disk.awk)"'
            { reply[$1] = $2 }
            END {
                if (reply["master_link_down_since_seconds"] == -1 || disk_state(reply) ~ /^(rewriting|scheduled|failing)$/) exit 1
                exit reply["role"] != "master" && reply["slave_repl_offset"] + 0 < 10
            }'
    }

    if has_current_files; then remember; fi
  sentinel_prestop.sh: |
    #!/bin/sh
    # sentinel_prestop.sh in redisha's templates/scripts/hooks has the comments.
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
    # sentinel_start.sh in redisha's templates/scripts/hooks has the comments.
    set -eu
    umask 077
    export SCRIPTS=/health
    # shellcheck source=/dev/null
    . /health/redisha.sh

    conf=/data/conf/sentinel.conf



    mend_config() {
        if [ -s "$STATE/sentinel.links" ]; then
            awk 'function key() { return $1 " " $2 " " ($2 ~ /^auth/ ? $3 : "") }
                NR == FNR { line[key()] = $0; next }
                { print key() in line ? line[key()] : $0 }' "$STATE/sentinel.links" $conf
        elif [ -d "$STATE" ]; then
            cat $conf
        else
            sed "s/^sentinel auth-pass $GROUP .*/sentinel auth-pass $GROUP replace-default-auth/" $conf | with_passwords -
        fi | with_any_name >$conf.new
        mv $conf.new $conf
    }

    mend_config
    [ -d "$STATE/tls" ] || exec redis-sentinel $conf



    trap 'kill $! 2>/dev/null; wait; exit 0' TERM INT
    while :; do
        rm -f "$STATE/sentinel.restart"
        redis-sentinel $conf &
        wait $!
        [ -e "$STATE/sentinel.restart" ] || exit 0
        mend_config &
        wait $!
    done
  adopted_hand_over.sh: |
    #!/bin/sh
    # adopted_hand_over.sh in redisha's templates/scripts/adopted has the comments.

    # shellcheck source=/dev/null disable=SC3043
    set -eu
    export SCRIPTS=/health
    . /health/redisha.sh
    ADDRESS=$(own_address)
    END=$(($(date +%s) + HAND_OVER_SECONDS))


    await() {
        until "$@"; do
            if [ "$(date +%s)" -ge $END ]; then return 1; fi
            sleep 0.1
        done
    }


    replicas_have_all_writes() {
        redis_at localhost info replication | awk -F '[:,=\r]' '
            $1 ~ /^slave[0-9]/ && $7 == "online" { offset[++replicas] = $9 }
            $1 == "master_repl_offset" { for (i in offset) behind += offset[i] < $2 }
            END { exit !replicas || behind }'
    }


    begin_failover() {
        for LEADER in $MEMBERS; do
            if [ "$LEADER" = "$OWN" ]; then continue; fi
            case $(sentinel_at "$LEADER" sentinel failover "$GROUP") in
                OK*) return 0 ;;

                INPROG*) find_successor; return ;;
            esac
        done
        return 1
    }

    find_successor() {
        SUCCESSOR=$(sentinel_at "$LEADER" sentinel get-master-addr-by-name "$GROUP" | head -n 1)
        [ "${SUCCESSOR:-$ADDRESS}" != "$ADDRESS" ]
    }

    if [ "$REPLICAS" -gt 1 ] && [ "$(redis_at localhost role | head -n 1)" = master ]; then
        printf '%s\n' "publish redisha:hand-over $ADDRESS" "client pause $((HAND_OVER_SECONDS * 1000)) write" | redis_at localhost >/dev/null
        if await replicas_have_all_writes && await begin_failover && await find_successor; then
            printf '%s\n' "replicaof $SUCCESSOR $REPLICATION_PORT" 'client kill type normal' 'client unpause' | redis_at localhost >/dev/null
            echo "handed over to $SUCCESSOR"
        else
            echo "no hand-over within $HAND_OVER_SECONDS s"
        fi
    fi
---
# Source: redisha/scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis-ha-scripts-proxy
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
  haproxy_init.sh: |
    #!/bin/sh
    # haproxy_init.sh in redisha's templates/scripts/haproxy has the comments.
    # shellcheck disable=SC3043,SC1091
    set -eu
    export LC_ALL=C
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
                stop "This image has no '$program'. Set haproxy.init.image to one that has it, such as the official image of HAProxy."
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

    # shellcheck disable=SC2317
    check_mounted() {
        if [ -e "/run/redisha/passwords/$1" ]; then secret_password "$@" >/dev/null; fi
    }

    check_certificates() {
        local file
        for file in $TLS_CERT $TLS_KEY $TLS_CA; do

            if [ "$file" = "$TLS_CA" ] && ! grep -qF "$file" /readonly/haproxy.cfg; then continue; fi
            if [ ! -s "$file" ]; then
                stop "The Secret ${TLS_SECRET-} has nothing in its key ${file##*/}. Add it, or name the keys of the certificate, its" \
                    "private key and the CA in tls.certFile, tls.keyFile and tls.caCertFile."
            fi
        done
    }


    password_setting() {
        if [ -n "$2" ]; then
            printf "global\n  setenv %s '%s'\n" "$1" "$(sed "s/'/'\\\\''/g; q" "$2")"
        fi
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
        local index address name family seconds
        seconds=$(sed -n 's/^  # The init container adds tcp-ut \([0-9]*\)s.*/\1/p' /readonly/haproxy.cfg | head -n 1)
        printf '%s\n' "s/\\($FULL_NAME-announce-[0-9]*\\)[.]${RENDERED_NAMESPACE}[.]svc/\\1.$OWN_NAMESPACE.svc/g"
        echo "s/[.]${OWN_NAMESPACE}[.]svc:/.$OWN_NAMESPACE.svc$DOMAIN:/g"
        echo "s/[.]${RENDERED_NAMESPACE}[.]svc:/.$RENDERED_NAMESPACE.svc$DOMAIN:/g"
        echo "$1" | while read -r index address; do
            name=$FULL_NAME-announce-$index.$OWN_NAMESPACE.svc

            if grep -q '^resolvers kubernetes$' /readonly/haproxy.cfg; then
                echo "s/^  server R$index $name$DOMAIN:[0-9]*\$/& init-addr $address/"
            fi

            case $address in *:*) family=ipv6 ;; *) family=ipv4 ;; esac
            if [ -n "$seconds" ] && [ "$address" != none ]; then
                printf '%s\n' "/^  srvtcpka-idle /,/^\$/s/^\\(  server R$index\\) \\($name$DOMAIN:[0-9]*\\) init-addr/\\1 $family@\\2 tcp-ut ${seconds}s init-addr/"
            fi

            if [ "$BY_NAME" = true ]; then address=$name; fi
            if [ "$address" != none ]; then
                printf '%s\n' "s/@VOTE_$index@/\$${#address}\\\\r\\\\n$address\\\\r\\\\n/g" "s/REPLACE_ANNOUNCE$index/$address/g"
            fi
        done
    }



    listener_edits() {
        if [ -e /proc/net/tcp ] && [ ! -e /proc/net/if_inet6 ]; then
            echo "This node has no IPv6, so HAProxy listens on IPv4 only." >&2
            printf '%s\n' '/^[[:space:]]*bind[[:space:]]/ {' '/v6only/ b' 's/\([[:space:],]\)\[::\]:/\1:/g' \
                's/\([[:space:],]\):::/\1:/g' 's/[[:space:]]v4v6//' '}'
        fi
    }

    check_programs
    check_name
    check_passwords


    RENDERED_NAMESPACE=$(unset POD_NAMESPACE && . /readonly/settings.sh && echo "$NAMESPACE")
    OWN_NAMESPACE=${POD_NAMESPACE:-$RENDERED_NAMESPACE}
    DOMAIN=$(cluster_domain)
    ADDRESSES=$(await_addresses)
    check_majority "$ADDRESSES"
    {
        password_setting AUTH "${AUTH_FILE-}"
        password_setting SENTINELAUTH "${SENTINELAUTH_FILE-}"
        sed "$(edits "$ADDRESSES"; listener_edits)" /readonly/haproxy.cfg
    } >/data/haproxy.cfg
    for file in /readonly/haproxy_*.lua; do
        cat "$file" >"/data/${file##*/}"
    done
    if [ -e /readonly/haproxy_secrets.lua ]; then
        { echo "local SKEW = $SKEW"; cat /readonly/haproxy_secrets.lua; } >/data/haproxy_secrets.lua
    fi



    if [ -n "$REDIS_TLS$JOIN_TLS$SENTINEL_TLS" ]; then
        check_certificates
        (umask 077 && { cat "$TLS_CERT" && echo && cat "$TLS_KEY"; } >/data/client.pem && cat /data/client.pem >/data/front.pem)
    fi
  haproxy_main.lua: |
    -- haproxy_main.lua in redisha's templates/scripts/haproxy has the comments.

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

    local checks = {}


    local function check_of(backend, name)
        local check = { server = core.backends[backend].servers[name], status = "down" }
        check.server:check_force_down()
        table.insert(checks, check)
        return check
    end



    local function release_servers()
        for _, check in ipairs(checks) do check.server = nil end
        collectgarbage()
        collectgarbage()
    end

    core.register_init(function()
        for _, member in ipairs(state.members) do
            member.role = check_of("bk_redis_master", member.name)
            member.reader = core.backends.bk_redis_slave and check_of("bk_redis_slave", member.name)
            member.forwards = core.backends.check_if_standby and check_of("check_if_standby", member.name)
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
        if state.is_stopping then return release_servers() end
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


    local function leads_to_source(txn)
        if not core.backends.bk_source or txn.f:nbsrv("bk_source") == 0 then return false end
        for _, member in ipairs(state.members) do
            if txn.f:srv_is_up("bk_redis_master/" .. member.name) == 1 then return false end
        end
        return true
    end

    local function may_pass(txn)
        if leads_to_source(txn) then return true end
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
    -- haproxy_state.lua in redisha's templates/scripts/haproxy has the comments.

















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
  haproxy_listen.lua: |
    -- haproxy_listen.lua in redisha's templates/scripts/haproxy has the comments.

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

    local function title_of(socket)
        socket:send("CONFIG GET proc-title-template\r\n")
        return wire.read_fields(socket)["proc-title-template"] or ""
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
        local passes = { [member.role] = is_master }
        if member.forwards then
            local title = is_master and "" or title_of(socket)
            answer.is_standby, passes[member.forwards] = title:find(" side=standby") ~= nil, title:find(" forwards=yes") ~= nil
        end
        return answer, passes
    end

    local KINDS = {
        redis = { ask = ask_member, channels = "redisha:hand-over redisha:leaving redisha:routing" },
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


    local function confirm_hold(socket, member)
        for _ = 1, 10 do
            if state.verdict.master ~= member then return socket:send("UNSUBSCRIBE redisha:routing\r\n") end
            core.msleep(5)
        end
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
                    local own = state.verdict.members[server.index + 1]
                    if channel == "redisha:hand-over" and own and text == own.address then confirm_hold(socket, server) end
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
    -- haproxy_decide.lua in redisha's templates/scripts/haproxy has the comments.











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
        if within(time, AWAIT_REPLICAS, state.verdict.stood_by_at) then is_successor = member.role.status ~= "down" end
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


    local function is_standby(state)
        return count(state.members, function(member) return member.role.status ~= "down" end) == 0
            and count(state.members, function(member) return member.answer and member.answer.is_standby end) > 0
    end

    local function pace_of(state, verdict, time)

        if verdict.stands_by then return nil end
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
        verdict.stands_by = is_standby(state)
        verdict.stood_by_at = verdict.stands_by and time or state.verdict.stood_by_at
        verdict.pace = pace_of(state, verdict, time)
        steer_readers(state, verdict.members, time)
        return verdict
    end
  haproxy_act.lua: |
    -- haproxy_act.lua in redisha's templates/scripts/haproxy has the comments.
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
  haproxy_clock.lua: |
    -- haproxy_clock.lua in redisha's templates/scripts/haproxy has the comments.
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
    -- haproxy_wire.lua in redisha's templates/scripts/haproxy has the comments.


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
  haproxy_closing.lua: |
    -- haproxy_closing.lua in redisha's templates/scripts/haproxy has the comments.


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
---
# Source: redisha/scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis-ha-scripts-guard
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
  lines.sh: |
    # lines.sh in redisha's templates/scripts/lib has the comments.
    # shellcheck shell=sh disable=SC3043


    for_each() {
        local call="$1" word="$2"
        shift 2
        if [ $# -eq 0 ]; then "$call" "$word"; else for_each "$call" "$@" | beside "$call" "$word"; fi
    }


    beside() {
        local lines
        lines=$("$@" </dev/null) || true
        cat
        if [ -n "$lines" ]; then printf '%s\n' "$lines"; fi
    }


    pick() {
        awk -v words="$*" '
            BEGIN { count = split(words, wanted, " "); key = wanted[1] "=" }
            {
                for (i = 2; i <= count; i++) if (!index(" " $0 " ", " " wanted[i] " ")) next
                for (i = 2; i <= NF; i++) if (index($i, key) == 1) print substr($i, length(key) + 1)
            }'
    }


    with_names() {
        awk -v pod="$FULL_NAME-server-" '
            NR == FNR { sub(/[.].*/, "", $1); sub(/.*-/, pod, $1); name[$2] = $1; next }
            {
                for (i = 1; i <= NF; i++) {
                    address = $i
                    sub(/[.,:]$/, "", address)
                    if (address in name) $i = name[address] substr($i, length(address) + 1)
                }
                print
            }' /data/conf/addresses -
    }


    say() {
        echo "$*" | with_names
    }
  release_id.sh: |
    # release_id.sh in redisha's templates/scripts/lib has the comments.
    # shellcheck shell=sh disable=SC2034

    RELEASE_ID=$(echo "$NAMESPACE/$FULL_NAME" | sha256sum | cut -c 1-8)

    FIRST_HISTORY=$RELEASE_ID.first
  data_files.sh: |
    # data_files.sh in redisha's templates/scripts/state has the comments.
    # shellcheck shell=sh disable=SC3043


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


    set_aside() {
        local files
        files=$(data_files)
        if [ -n "$files" ]; then move_aside "$1" "$files"; fi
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


    copy_through() {
        local file="$1" new="$2" part="${2%/*}/temp-0.rdb"
        shift 2
        if ! { "$@" "$file" >"$part" && touch -r "$file" "$part" && sync "$part" && mv "$part" "$new"; }; then
            rm -f "$part"
            echo "Could not copy $file, which needs room for $(wc -c <"$file") bytes. See 'A volume is full' in the runbook." >&2
            return 1
        fi
    }


    link_or_copy() {
        ln "$1" "$2" 2>/dev/null || copy_through "$1" "$2" cat
    }



    dump_to_appended() {
        local mark=40
        if [ "$(tail -c $mark "$1" | tr -cd 0-9a-f | wc -c)" -eq $mark ]; then
            copy_through "$1" "$2" head -c $(($(wc -c <"$1") - mark))
        else
            link_or_copy "$1" "$2"
        fi
    }


    skips_appended() {
        grep -qsxE 'dump|nothing' /data/conf/unsynced
    }


    prepare_files() {
        local dump folder file appended
        finish_set_aside || return
        dump=$(path_of dump) folder=$(path_of aof-folder) file=$(path_of aof)

        rm -f "${dump%/*}"/temp-[0-9]*.rdb "${dump%/*}"/temp-rewriteaof-*.aof "$folder"/temp-*
        appended=$(find "$folder" "$file" -type f 2>/dev/null) || true
        if will_append; then

            if [ -z "$appended" ] && [ -e "$dump" ]; then dump_to_appended "$dump" "$file"; fi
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
            echo "The data in $file is damaged. It is set aside as soon as another member is the master. If none has a copy, see" \
                "'The only copy is damaged' in the runbook."
        fi
    }

    DISABLED="^rename-command +[\"']?([a-z_]+)[\"']? +(\"\"|'')"


    holds_disabled_command() {
        local name
        will_append || return 1
        for name in $(config_lines /data/conf/redis.conf | grep -iE "$DISABLED" | tr -d "\"'" | awk '{ print $2 }'); do
            if grep -qsixF "$(printf '%s\r' "$name")" "$(path_of aof-folder)"/*.aof "$(path_of aof)"; then return 0; fi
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
  gate.sh: |
    # gate.sh in redisha's templates/scripts/state has the comments.

    # shellcheck shell=sh disable=SC3043


    GATE=/data/conf/gate


    can_gate() {
        if [ -n "$JOIN_HOST" ] || [ "${CUSTOM_COMMAND:-true}" = true ]; then return 1; fi
        if [ -n "${AUTH-}" ] && ! has_own_login; then return 1; fi
        ! tr -d "\"'\r" <"$(config_file redis)" | awk '{ name = tolower($1); print name, (name == "rename-command" ? tolower($2) : $2) }' |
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
        echo "$(gate_name standby | tr @ :) reset on$passwords $rights"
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


    title() {
        local marks=
        if [ -e $GATE ]; then marks=' gated=yes'; fi
        if [ -d /data/diverged ]; then marks="$marks diverged=yes"; fi
        echo "{title} {listen-addr} {server-mode}$marks history=$(first_line /data/conf/history)${SIDE:+ $(source_fields)}"
    }
  pauses.sh: |
    # pauses.sh in redisha's templates/scripts/state has the comments.
    # shellcheck shell=sh disable=SC3043


    ROUND_SECONDS=60



    expect_round() {
        local now seconds=$(($1 + ROUND_SECONDS))
        { read -r now _ </proc/uptime && echo "$((${now%.*} + seconds)) $seconds" >"$PROCESSES/round-due"; } 2>/dev/null || true
    }

    is_overdue() {
        local now due
        read -r due _ <"$PROCESSES/round-due" && read -r now _ </proc/uptime && [ "${now%.*}" -gt "$due" ]
    } 2>/dev/null


    nap() {
        watch_jobs
        expect_round "${1%.*}"
        sleep "$1" 9>&- || true
    }


    rest() {
        if [ -e /data/conf/woken ]; then return 0; fi
        expect_round "$1"
        (LIMIT=$1 exec_redis localhost subscribe redisha) >/dev/null 2>&1 &

        note_process rest
        if [ -e /data/conf/woken ]; then kill $! 2>/dev/null || true; fi
        wait $! 2>/dev/null || true
        forget_process rest
        nap 0.3
    }

    is_before() {
        [ "$(date +%s)" -lt "$1" ]
    }
  record.sh: |
    # record.sh in redisha's templates/scripts/state has the comments.
    # shellcheck shell=sh disable=SC3043


    write_record() {
        echo "$1" 1<>/data/in-sync && sync /data/in-sync
    }


    begin_record() {
        local sizes
        sizes="base=$(echo "$FILES" | pick base files) marks=0:$(echo "$FILES" | pick size files)"
        write_record "wrote=none $sizes history=$1 loads=${2-} epoch=${3-} before=$(echo "$COPY" | tr ' ' /) checked=yes"
    }


    forget_record() {
        true >/data/in-sync && touch -d "@$1" /data/in-sync
    }


    note_behind() {
        local record time

        if [ ! -e /data/in-sync ]; then forget_record 0; fi
        record=$(first_line /data/in-sync)
        if [ "${record##* }" = "$1" ]; then return 0; fi
        time=$(stat -c %Y /data/in-sync) && write_record "${record% behind=*} $1" && touch -d "@$time" /data/in-sync
    }


    note_history() {
        store_line /data/conf/history "$1" && store_line /data/data-set "$1"
    }
  redis_conf.sh: |
    # redis_conf.sh in redisha's templates/scripts/state has the comments.
    # shellcheck shell=sh disable=SC3043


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
        (cd /data && config_lines "${NEXT_CONF:-$(config_file redis)}") | awk -v name="$1" -v value="$2" '
            tolower($1) == name { value = substr($0, length(name) + 2) }
            END { gsub(/^["\047]|["\047]?\r?$/, "", value); print value }'
    }


    configured_value() {
        next_setting "$1" "$(next_setting "$(echo "$1" | sed s/replica/slave/)" "$2")"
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
  rounds.sh: |
    # rounds.sh in redisha's templates/scripts/state has the comments.
    # shellcheck shell=sh disable=SC2034,SC3043


    SEEN='' ACTION=''

    LAST='' TIMES=0 SINCE=0


    TROUBLES=


    note_wait() {
        if [ ! -e /data/conf/waiting ]; then explain "$@" | tee /data/conf/waiting >&2; fi
    }


    begin() {
        LAST=$1 TIMES=0 SINCE=$(date +%s)
        if [ "$1" = healthy ]; then TROUBLES=; fi
        rm -f /data/conf/waiting
    }

    seconds_since_begin() {
        echo $(($(date +%s) - SINCE))
    }



    explain() {
        local by_hand='see "Nothing starts after a power cut" in the runbook'
        case $1 in
            majority) echo "Fewer than $MAJORITY of $REPLICAS Sentinels answer and name the same master." \
                "Other members may have newer data, so a Redis that has not started waits. If they are lost, $by_hand" ;;
            failover | claim) echo "Redis waits until another member is the master" ;;
            promotion) echo "The master is gone, and the Sentinels promote no member that runs. If that lasts, see \"No master\" in the runbook" ;;
            set-aside) echo "Redis waits: the master lacks the data of this member, which cannot be set aside. Is its disk full?" ;;
            newest) echo "Redis waits for the member with the newest data: ${2-}" ;;
            missing) echo "Redis waits $PATIENCE s for the members that do not answer" ;;
            offer) echo "Redis waits for a member that has not said how new its data is. If fewer than $MAJORITY guards can start, $by_hand" ;;
            restore) echo "Redis waits for the restore: no member has data yet. See the logs of the restore containers." \
                "They run only when a pod starts: kubectl delete pod -n $NAMESPACE $(all_pods)" ;;
            join) echo "Redis waits for all $REPLICAS members: they copy $JOIN_HOST only if none has data of its own" ;;
            standby) echo "Redis waits for all $REPLICAS members: they begin as a standby only if none has data of its own" ;;
            forgotten) echo "Redis waits: this volume belongs to a standby, and the values lack standby.enabled. Put that back; see docs/standby.md" ;;
            damaged) echo "Redis waits: the append-only file or dump of $2 is damaged, and no member has a sound copy." \
                "The log of its container redis says how to repair it" ;;
            rejects) echo "This member has started after its master and rejects commands of it. It stays unready, so that a rollout waits here." \
                'See "A replica has rejected a command" in the runbook' ;;
            refusing) echo "The member $2 refuses this pod, so nothing is changed. Compare passwords and certificates, and check maxclients" ;;
            loading) echo "The member $2 is loading its data" ;;
            busy) echo "The Redis of $2 is busy" ;;
            split) echo "The Sentinels name different masters since the same failover" ;;
            disk) echo "Redis writes its first append-only files. This member is ready when they are on its disk, which must have room for them" ;;
            sync) echo "Redis is still not in sync with $2" ;;
            *) echo "The member ${2-} does not answer" ;;
        esac | with_names
    }

    all_pods() {
        local name short
        for name in $MEMBERS; do
            short=${name%%.*}
            printf '%s ' "$FULL_NAME-server-${short##*-}"
        done
    }
  sentinel_conf.sh: |
    # sentinel_conf.sh in redisha's templates/scripts/state has the comments.
    # shellcheck shell=sh disable=SC3043


    sentinel_config() {
        local master="$1" masters_name name peer id other=0

        masters_name=$(member_at "$master")
        echo "sentinel myid $(env | sed -n "s/^SENTINEL_ID_$INDEX=//p")"
        echo "sentinel monitor $GROUP $master $MONITORED_PORT $QUORUM"
        server_config sentinel
        door_config
        echo "sentinel announce-ip $ADDRESS"
        echo "sentinel announce-port $PEER_PORT"
        echo "sentinel config-epoch $GROUP $2"
        echo "sentinel leader-epoch $GROUP $2"
        echo "sentinel current-epoch ${3:-$(unused_epoch "$2")}"
        for name in $MEMBERS; do
            peer=$(last_address "$name")
            id=$(env | sed -n "s/^SENTINEL_ID_$other=//p")
            other=$((other + 1))
            if [ -z "$peer" ] || is_taken "$name"; then continue; fi
            if [ "$peer" != "$master" ] && [ "$name" != "$masters_name" ]; then echo "sentinel known-replica $GROUP $peer $MONITORED_PORT"; fi
            if [ "$name" != "$OWN" ] && [ -n "$id" ]; then echo "sentinel known-sentinel $GROUP $peer $PEER_PORT $id"; fi
        done
    }



    unused_epoch() {
        local now
        now=$(date +%s)
        echo $((now > $1 ? now : now + $1))
    }

    next_epoch() {
        echo $(($(sed -n 's/^sentinel current-epoch //p' /data/conf/sentinel.conf | tail -n 1) + 1))
    }



    remembered() {
        local epoch=0 name master=
        if [ -s /data/last-master ] && read -r epoch name </data/last-master; then
            master=$(last_address "${name%%.*}$DOMAIN")
            if [ -z "$master" ]; then epoch=$(unused_epoch "$epoch"); fi
        fi
        if [ -z "$master" ]; then master=$(await_address "$(name_of 0)") || return; fi
        echo "$master $epoch"
    }



    without_quorum() {
        sed "/^sentinel monitor /s/ [0-9]*\$/ $((REPLICAS + 1))/"
    }

    has_quorum() {
        ! grep -q "^sentinel monitor $GROUP .* $((REPLICAS + 1))$" /data/conf/sentinel.conf
    }
  set_aside.sh: |
    # set_aside.sh in redisha's templates/scripts/state has the comments.
    # shellcheck shell=sh disable=SC2034,SC3043


    ASIDE=/data/set-aside

    MOVING=$ASIDE/moving

    LAST_ASIDE=


    move_aside() {
        local copy
        finish_set_aside || return
        while copy=$ASIDE/$(date -u +%Y%m%dT%H%M%SZ)-$1 && [ -e "$copy" ]; do sleep 1; done
        if ! begin_move "$copy" "$2"; then
            rm -rf "$copy" $MOVING.new
            return 1
        fi
        sync $ASIDE /data && finish_set_aside && LAST_ASIDE=$copy
    }


    begin_move() {
        local mark
        { mkdir -p "$1" && echo "${FACTS-}" >"$1/facts"; } || return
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
                    { mkdir -p "${target%/*}" && mv "$file" "$target" && sync "$target" "${target%/*}" "${file%/*}"; } || return
                fi
            done
        } <$MOVING
        { sync "$copy" && rm $MOVING && sync $ASIDE; } || return
        say_set_aside "$copy"
    }

    say_set_aside() {
        local copy="$1" why
        case $copy in
            *-damaged) why="The append-only file or dump was damaged" ;;
            *-diverged) why="This member had rejected a command of its master" ;;
            *-stale) why="The dump or the master is further than the append-only files, to which Redis did not append" ;;
            *-older) why="This member has missed too many starts to be compared with the master" ;;
            *-newer) why="This member may have had writes that the release lacks" ;;
            *) why="This member had the data of another data set than the master" ;;
        esac
        echo "$why. The files are now in $copy; 'redisha status' says what you can do with them."
    }
  files.sh: |
    # files.sh in redisha's templates/scripts/observe has the comments.
    # shellcheck shell=sh disable=SC2153,SC3043


    EMPTY_DUMP_BYTES=1000 HEADER_BYTES=300 TAIL_BYTES=100000


    observe_files() {
        local files saved epoch=0 master='' was_master=0 keys=no kind=dump unused=.manifest file record unchecked=
        files=$(data_files)
        if will_append && echo "$files" | grep -q '[.]aof$'; then kind="appended $(appended_size) deletions=$(final_deletions)" unused=$(path_of dump); fi

        files=$(echo "$files" | grep -v '[.]manifest$' | grep -vxF "$unused") || true
        saved=$(echo "$files" | while IFS= read -r file; do stat -c %Y "$file"; done 2>/dev/null | sort -n | tail -n 1)

        if [ ! -e /data/in-sync ] || [ -z "$saved" ]; then forget_record "${saved:-0}"; fi
        if [ -s /data/last-master ]; then read -r epoch master </data/last-master; fi
        master=${master%%.*}
        if [ "$master" = "${OWN%%.*}" ]; then was_master=1; fi
        if holds_keys "$files"; then keys=yes; fi
        record=$(first_line /data/in-sync)
        case $record in *' checked=yes'*) ;; *) unchecked=yes ;; esac
        echo "files kind=$kind saved=$saved synced=$(stat -c %Y /data/in-sync) epoch=$epoch leader=${master##*-} master=$was_master" \
            "keys=$keys history=$(first_line /data/data-set) starts=$(grep -cs . /data/conf/starts) gated=$(can_gate && echo yes)" \
            "unchecked=$unchecked $(dump_header)"
        echo "record $record"
    }


    appended_files() {
        if [ -e "$(path_of aof)" ]; then path_of aof; else appended_parts "$(path_of aof-folder)"; fi
    }


    appended_size() {
        local part
        [ -e "$(path_of aof)" ] || awk '/ type b/ { printf "base=%s ", $4; exit }' "$(path_of aof-folder)"/*.manifest || true
        appended_files | while IFS= read -r part; do stat -c %s "$part"; done | awk '{ sum += $1 } END { printf "size=%.0f", sum }'
    } 2>/dev/null


    final_deletions() {
        tail -c $TAIL_BYTES "$(appended_files | tail -n 1)" | awk '
            /^\*[0-9]+\r$/ { name_row = NR + 2; if (!deletes) bytes = 0 }
            NR == name_row { deletes = $0 ~ /^(DEL|UNLINK|SELECT|MULTI|EXEC)\r$/ }
            { bytes += length($0) + 1 }
            END { print deletes ? bytes : 0 }'
    } 2>/dev/null



    dump_header() {
        { head -c $HEADER_BYTES "$(path_of dump)" || head -c $HEADER_BYTES "$(appended_files | head -n 1)"; } >/data/conf/format.head || return 0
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
        if [ "$(stat -c %s "$1")" -gt $EMPTY_DUMP_BYTES ] || grep -q SELECT "$1"; then return 1; fi
        report=$(redis-check-rdb "$1" 2>&1) && echo "$report" | grep -q ' 0 keys read'
    }


    observe_volume() {
        if skips_appended; then printf appends=later; elif will_append; then printf appends=yes; else printf appends=no; fi
        if ls "$(path_of aof-folder)"/temp-*.incr >/dev/null 2>&1; then echo ' temporary=yes'; fi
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
  identity.awk: |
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
  observe.sh: |
    # observe.sh in redisha's templates/scripts/observe has the comments.
    # shellcheck shell=sh disable=SC2153,SC3043



    drop_service_links() {
        # shellcheck disable=SC2046
        set -- $(awk -v own="$FULL_NAME-announce-" 'BEGIN {
            own = toupper(own)
            gsub(/-/, "_", own)
            for (name in ENVIRON) {
                if (index(name, own) == 1 || name !~ /^[A-Z][A-Z0-9_]*$/) continue
                if (name ~ /_SERVICE_(HOST$|PORT$|PORT_)|_PORT_[0-9]+_(TCP|UDP|SCTP)/) print name
                else if (name ~ /_PORT$/ && ENVIRON[name] ~ /^(tcp|udp|sctp):/) print name
            }
        }')
        if [ $# -gt 0 ]; then unset "$@"; fi
    }
    drop_service_links

























    survey() {
        # shellcheck disable=SC2086
        for_each survey_sentinel $MEMBERS | beside for_each survey_redis $MEMBERS
    }


    survey_own() {
        survey_sentinel "$OWN" "$ADDRESS" ping
        own_redis
    }

    own_redis() {
        survey_redis "$OWN" "$ADDRESS"
    }


    REFUSAL='NOAUTH|WRONGPASS|NOPERM|DENIED|max number|certificate|alert|wrong version|Protocol error'



    survey_sentinel() {
        local view
        view=$(ask_sentinel "$@")
        case $view in
            *' outside=yes'*) if is_neighbour "$(echo "$view" | pick names vote)"; then view=misled${view#vote}; fi ;;
        esac
        if [ -n "$view" ]; then printf '%s\n' "$view"; fi
    }


    ask_sentinel() {
        local name="$1" short="${1%%.*}" address="${2:-$(known_address "$1")}"
        if [ "$1" = "$OWN" ]; then name=; fi
        printf '%s\n' "sentinel master $GROUP" 'sentinel config get announce-ip' 'acl users' "${3:-client list}" "sentinel get-master-addr-by-name $GROUP" |
            (exec_sentinel "$(host_of "$1")") 2>&1 | awk -v name="$name" -v address="${address:-$1}" -v ordinal="${short##*-}" \
            -v release="$RELEASE_ID" -v refusal="$REFUSAL" -f "$SCRIPTS/identity.awk" -f "$SCRIPTS/sentinel_reply.awk"
    } 2>/dev/null


    survey_redis() {
        local name="$1" marked='' address="${2:-$(known_address "$1")}"
        if [ "$1" = "$OWN" ]; then name=; fi
        if [ -z "$name" ] && [ -d /data/diverged ]; then marked=yes; fi
        printf '%s\n' 'config get proc-title-template' 'config get masteruser' 'config get replica-announce-ip' info |
            (exec_redis "$(host_of "$1")") 2>&1 | awk -v name="$name" -v address="${address:-$1}" -v marked="$marked" -v joins="$JOIN_HOST" \
            -v refusal="$REFUSAL" -f "$SCRIPTS/identity.awk" -f "$SCRIPTS/redis_reply.awk"
    } 2>/dev/null



    is_neighbour() {
        local found index=0
        if [ -n "$(member_at "$1")" ]; then return 1; fi
        case $1 in "$FULL_NAME"-announce-*".$NAMESPACE".*) return 1 ;; esac
        case $(LIMIT=1 sentinel_at "$1" acl users </dev/null) in '' | *"@$RELEASE_ID"*) return 1 ;; esac
        while found=$(BY_NAME=false address_of "$FULL_NAME-announce-$index") && [ -n "$found" ]; do
            case $1 in "$found" | "$FULL_NAME-announce-$index") return 1 ;; esac
            index=$((index + 1))
        done
        [ "$index" -ge "$REPLICAS" ]
    }


    agreed() {
        pick names vote | awk -v majority="$MAJORITY" '++votes[$0] == majority'
    }


    named_here() {
        sentinel_at localhost sentinel get-master-addr-by-name "$GROUP" | head -n 1
    }


    redis_state() {
        local state
        state=$(survey_redis "$OWN" - | pick state)
        if [ "$state" = closing ]; then echo refusing; else echo "$state"; fi
    }
  questions.sh: |
    # questions.sh in redisha's templates/scripts/observe has the comments.
    # shellcheck shell=sh disable=SC3043


    running_setting() {
        redis_at localhost config get "$1" | sed -n "1{/^$1\$/!q;}; 2p"
    }

    info_field() {
        redis_at localhost info | tr -d '\r' | sed -n "s/^$1://p"
    }


    master_position() {
        awk -F '[:\r]' '{ value[$1] = $2 } END { if (value["role"] == "master") print value["master_replid"], value["master_repl_offset"] }'
    }


    follows() {
        local master="$2"
        # shellcheck disable=SC2046
        set -- $(redis_at "$1" role)
        [ "${1-} ${2-}" = "slave $master" ]
    }


    is_outside() {
        [ -z "$(member_at "$1")" ] && ! sentinel_at localhost sentinel sentinels "$GROUP" | grep -qxF "$1"
    }



    is_known() {
        local name
        for name in $MEMBERS; do
            sentinel_at "$(host_of "$name")" sentinel master "$GROUP" | awk 'before == "role-reported" { print } { before = $1 }'
        done | awk -v majority="$MAJORITY" '{ roles[$1]++ } END { exit roles["slave"] || roles["master"] < majority }'
    }


    knows_only_unfit_replicas() {
        sentinel_at localhost sentinel replicas "$GROUP" |
            awk 'last == "flags" { down = $0 ~ /s_down/ } last == "slave-priority" && !down { all++; fit += $1 } { last = $1 } END { exit fit || !all }'
    }


    find_senders() {
        # shellcheck disable=SC2046
        for_each peer_of $(echo "$1" | pick index vote)
    }


    peer_of() {
        sentinel_at "$(host_of "$(name_of "$1")")" sentinel sentinels "$GROUP" | awk -v name="$(name_of "$1")" '
            { value[last] = $1; last = $1 }
            END { if (value["runid"]) print name "=" value["ip"] "," value["port"] "," value["runid"] }'
    }
  redis_reply.awk: |
    # redis_reply.awk in redisha's templates/scripts/observe has the comments.
    BEGIN { FS = ":"; state = "silent"; keys = "no" }
    index($0, ":keys=") && /^db[0-9]+:/ { keys = "yes" }

    substr($0, length($0)) == "\r" { value[$1] = substr($0, length($1) + 2, length($0) - length($1) - 2); next }
    last == "replica-announce-ip" { other = other_identity($0) }
    { last = $0 }
    / history=/ { history = substr($0, index($0, " history=")) }
    / diverged=yes / { marked = "yes" }
    / gated=yes / { gate = " gated=yes" }
    /^(open|default|redisha)@/ { gate = gate " closed=yes" }
    /^NOPERM/ { gate = " hidden=yes" }
    /Connection refused/ || (name == "" && /^Could not connect/) { state = "absent" }
    /SSL|TLS|closed the conn|reset by peer|Broken pipe|I\/O error/ { state = "closing" }
    $0 ~ refusal { refused = 1 }
    /max number of clients/ { full = " full=yes" }
    /^BUSY/ { state = "busy" }
    /^(BUSY|Error|Could not connect)/ { incomplete = 1 }

    END {
        line = "redis member=" address " state="

        link = value["master_link_down_since_seconds"] == "-1" && value["slave_priority"] == "0" ? "never" : value["master_link_status"]
        count = split("aof_enabled aof_rewrite_in_progress aof_rewrite_scheduled aof_last_bgrewrite_status aof_last_write_status", names, " ")
        for (i = 1; i <= count; i++) disk = disk " " names[i] "=" value[names[i]]
        if (marked) disk = disk " diverged=yes"
        data = disk " keys=" keys " replid=" value["master_replid"] " replid2=" value["master_replid2"] \
            " fork=" value["second_repl_offset"] " backlog=" value["repl_backlog_first_byte_offset"] gate history
        if (other != "") print line "foreign" other
        else if (value["role"] == "" || incomplete) print line (refused ? "refusing" full : state)
        else if (value["role"] == "master" && value["loading"] == "1") print line "loading"
        else if (value["role"] == "master") print line "master offset=" value["master_repl_offset"] data
        else print line "replica offset=" value["slave_repl_offset"], "follows=" value["master_host"], "link=" link,
            "priority=" value["slave_priority"] (joins && value["slave_priority"] == "0" ? " joins=yes" : "") data
    }
  samples.awk: |
    # samples.awk in redisha's templates/scripts/observe has the comments.




    BEGIN { FS = "[:\r]"; folder = ENVIRON["FOLDER"]; errors = substr(find("/data/conf/compared", "", 2), length("errors=") + 1) + 0 }
    /^(NOAUTH|NOPERM|ERR)/ { exit }
    /^(run_id|uptime_in_seconds|loading|role|rdb_|repl_|aof_|master_|second_|unexpected_)/ { info[$1] = $2 }
    /^master_host:/ { info[$1] = substr($0, length($1) + 2, length($0) - length($1) - 2) }
    /^slave[0-9]/ { count_replica() }
    /^# Keyspace/ {
        report_outsiders()
        if (!has_record) read_fields(find("/data/in-sync", "", 0), record)
        has_record = 1
        report_errors()
        report_silence()
        take_sample()
        if (has_left_its_stream() && !is_standby) print "replaced id=" record["id"] " marks=" record["marks"]
        line = info["loading"] == 1 || sample["history"] == "" ? "none" : next_record()
        delete info
        if (line == "none") next
        read_fields(line, record)
        if (record["whole"] == "yes") print line

        else if (sample["link"] == "up" && (sample["disk"] == "behind" || sample["base"] == ""))
            print "behind=" record["epoch"] ":" record["id"] ":" record["parent"] ":" record["fork"]
        fflush()
    }


    function count_replica() {
        if (index($0, ",port=0,") || index($0, STANDBY_IP)) outsiders++
        else if (is_online_within($0, HEALTHY_LAG) && !index($0, ",lag=-")) current++
    }


    function report_outsiders(    lacks_members) {
        lacks_members = info["role"] == "master" && current + 1 < members + 0
        if ((outsiders && lacks_members) || find("/data/conf/held-min-replicas-to-write", "", 1) != "") report("outsiders")
        outsiders = current = 0
    }

    function report(text) { print text; fflush() }



    function report_errors() {
        if (info["role"] == "slave") followed = info["master_replid"] " " info["master_host"]
        if (followed != "" && info["unexpected_error_replies"] + 0 > errors) report("errors " followed " " info["unexpected_error_replies"])
        errors = info["unexpected_error_replies"] + 0
        if (info["role"] != "slave") followed = ""
    }


    function report_silence(    is_silent) {
        is_silent = info["master_last_io_seconds_ago"] + 0 >= LATE
        if (is_silent && silences % LATE == 0) report("silent " info["master_host"] " " info["master_repl_offset"])
        silences = is_silent ? silences + 1 : 0
    }


    function has_left_its_stream() {
        if (info["role"] != "slave" || sample["link"] != "up" || sample["run"] != record["run"] || sample["history"] == "") return 0
        return record["id"] != "" && record["id"] != sample["id"] && record["id"] != sample["parent"]
    }

    function take_sample(    master, temporary, volume, disk) {
        master = info["role"] == "master"
        read_fields("run=" short_id(info["run_id"] "") " uptime=" info["uptime_in_seconds"] " offset=" info["master_repl_offset"] \
            " id=" (info["repl_backlog_active"] == 1 ? short_id(info["master_replid"] "") : "") " parent=" short_id(info["master_replid2"] "") \
            " fork=" higher(info["second_repl_offset"] - 1, 0) " changes=" info["rdb_changes_since_last_save"] \
            " saves=" info["rdb_last_save_time"] " history=" find("/data/conf/history", "", 1) " epoch= base= size= disk=whole", sample)

        is_standby = find("/data/side", "", 1) == "side=standby"
        if (is_standby) sample["history"] = "standby"
        sample["slack"] = is_standby * NOISE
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
        temporary = folder "/temp-" name ".incr"
        volume["temporary"] = (getline line <temporary) < 0 ? "no" : "yes"
        close(temporary)
        disk = disk_state(info, volume)
        if (disk != "whole" && disk != "cramped") sample["disk"] = disk == "rewriting" ? disk : "behind"
    }


    function find(file, pattern, number,    text, words, found) {
        while (found == "" && (getline text <file) > 0) if (pattern == "" || text ~ pattern) found = text
        close(file)
        split(found, words, " ")
        return number ? words[number] "" : found
    }
  sentinel_reply.awk: |
    # sentinel_reply.awk in redisha's templates/scripts/observe has the comments.

    index($0, "id=") == 1 {

        if (limited && !index($0, " user=member@")) next
        client = substr($0, index($0, " name=") + length(" name="))
        client = substr(client, 1, index(client, " ") - 1)
        if (client == "claim") claim = 1
        if (client == "joins") offer = "joins=yes"

        if (index(client, "copy:") == 1) { offer = "rank=" substr(client, length("copy:") + 1); gsub(/\//, " ", offer) }
        next
    }
    { value[last] = $1; master = last; last = $1 }
    /^(member|protected)@/ { user = " user=" $1 }
    user && $0 == "redisha-admin" { limited = " limited=yes" }
    $0 ~ refusal { refused = 1 }
    index($0, "max number of clients") { full = " full=yes" }

    END {
        member = "member=" address

        if (name != "" && address != "-" && "announce-ip" in value && value["announce-ip"] == "") other = " is=another"

        else if (name != "" && limited && !("announce-ip" in value) && !index(user, "@" release)) other = " is=another"
        else other = other_identity(value["announce-ip"] "")

        if (index(user, "@" release) && member_at(value["announce-ip"] "") ~ /^[?]?$/) other = ""
        if (other != "") { print "unheard", member other; exit }
        if (!("config-epoch" in value) || last !~ /^[0-9]+$/ || master !~ /[.:]/) {
            if (refused) print "locked", member full
            else if (!NR) print "unheard", member
            exit
        }
        known = value["num-other-sentinels"]
        if (value["num-slaves"] + 0 > known + 0) known = value["num-slaves"]
        print "vote", member, "index=" ordinal, "names=" master, "epoch=" value["config-epoch"],
            "master=" (value["flags"] ~ /s_down/ ? "down" : "up"), "known=" known user limited (member_at(master "") == "" ? " outside=yes" : "")
        if (value["flags"] ~ /failover_in_progress/) {
            print "failover", member, "replaces=" value["ip"], "elected=" (value["failover-state"] == "wait_start" ? "no" : "yes")
        }
        if (offer) print "offer", member, offer
        if (claim) print "claim", member
    }
  copies.awk: |
    # copies.awk in redisha's templates/scripts/decide has the comments.







    BEGIN { ANCESTORS = 8; CLOSE = 2 }


    function line_of(member,    own) {
        own = branch_of(copy_history[member] "")
        return own "@" rank[member] "@" position[member] substr(copy_history[member], length(own) + 1)
    }


    function read_entry(text, copy) {
        sub(/,.*/, "", text)
        name_parts(text, "branch " RANK " " POSITION, copy)
        if (text !~ /@.*@./) copy["epoch"] = copy["heard"]
    }


    function by(name, result) { deciding_case = name; return result }



    function has_more(copy, base,    is_base_whole, can_compare, failovers_ahead, has_epochs) {
        is_base_whole = base["whole"] != LOST_END
        can_compare = is_counted(copy) && has_offset(base)
        failovers_ahead = same_id(copy["id"], base["id"]) ? 0 : last_epoch(copy) - first_epoch(base)
        has_epochs = copy["epoch"] != "" && base["epoch"] != ""

        if (!is_base_whole && has_offset(copy)) return by("lost end", 1)
        if (can_compare && copy["id"] == base["id"]) return by("same stream", wrote_from(copy, base["whole"]))

        if (failovers_ahead < 0 && has_epochs && is_base_whole) return by("earlier failover", 0)

        if (can_compare && copy["parent"] == base["id"]) {
            return by("parent stream", wrote_from(copy, base["whole"]) || wrote_from(copy, copy["fork"]))
        }
        if (is_counted(copy) && copy["id"] == base["parent"]) return by("parent stream", wrote_from(copy, base["fork"]))
        if (failovers_ahead > 0) return by("later failover", 1)
        if (failovers_ahead == 0 && copy["epoch"] != "" && has_offset(copy) && has_offset(base)) return by("unrelated streams", 1)

        if (base["wrote"] != "" && base["id"] == "" && copy["id"] != "") return by("first replica", 1)
        return by("time only", copy["saved"] - base["saved"] > CLOSE)
    }


    function is_counted(copy) { return copy["whole"] != "" }

    function has_offset(copy) { return is_counted(copy) && copy["whole"] != LOST_END }

    function is_estimate(copy) { return has_offset(copy) && copy["wrote"] - copy["whole"] > 0 }

    function wrote_from(copy, place) { return copy["wrote"] - place >= 0 }


    function first_epoch(copy) { return (copy["epoch"] == "" ? copy["heard"] : copy["epoch"]) + 0 }
    function last_epoch(copy) {
        return !is_counted(copy) || is_estimate(copy) ? higher(first_epoch(copy), copy["heard"] + 0) : first_epoch(copy)
    }




    function lacks(line, member,    bases, count, others, length_of_others, i, j) {
        count = split(line, bases, ",")
        length_of_others = split(line_of(member), others, ",")
        for (j = 1; j <= length_of_others; j++) {
            read_entry(others[j], theirs)

            if (theirs["wrote"] == "none") continue
            for (i = 1; i <= count; i++) {
                read_entry(bases[i], ours)
                if (ours["branch"] != theirs["branch"] && !same_id(ours["id"], theirs["id"])) continue

                if (ours["saved"] == "") return is_forgotten(theirs) ? by("forgotten failover", 1) : by("running branch", 0)

                if (began_empty(bases[i - 1] "") && theirs["saved"] - ours["saved"] >= 0 && copy_has_keys[member]) return by("empty start", 1)
                return has_more(theirs, ours)
            }
            if (copy_has_keys[member]) return by("other branch", 1)

            if (!began_empty(theirs["branch"])) return by("other branch", data_set_of(theirs["branch"]) == data_set_of(line))
        }

        return by("no common start", j > ANCESTORS)
    }



    function is_forgotten(copy) {
        if (is_stream_of_named(copy["id"]) || leader[me] == ordinal[named] "") return 0
        return last_epoch(copy) >= epoch[named]
    }


    function is_stream_of_named(id) { return same_id(id, replid[named] "") || same_id(id, replid2[named] "") }



    function would_erase(    own, is_unrecorded) {
        read_entry(line_of(me), own)
        if (!copy_has_keys[me]) return by("no keys", 0)
        if (predates_doubt()) return by("doubt", 1)
        if (same_id(own["id"], replid[named] "")) return by("same stream", 0)
        if (same_id(own["parent"], replid[named] "")) return by("parent stream", wrote_from(own, own["fork"]))
        if (may_be_new(named)) return by("hidden history", !same_id(own["id"], replid2[named] ""))

        is_unrecorded = history[named] == first_history && own["wrote"] == ""
        if (history[named] == "" || is_unrecorded) return by("no history", 0)
        return lacks(history[named] "", me)
    }



    function predates_doubt(    entries, i) {
        for (i = split(history[named], entries, ","); i > 0; i--) {
            if (index(branch_of(entries[i]), "doubt-") && !is_in_own_line(entries[i])) return 1
        }
        return 0
    }



    function reason_against(master,    entries, is_history_full) {
        if (data_set_of(history[master] "") != data_set_of(copy_history[me] "")) return "other-data-set"
        is_history_full = split(history[master], entries, ",") > ANCESTORS
        return is_history_full && ours["branch"] != theirs["branch"] && saved[me] < ours["saved"] + 0 ? "older" : "newer"
    }



    function had_keys(master,    has_later_epoch, has_later_files, entries, count, i, had) {
        has_later_epoch = has_offset(ours) && ours["epoch"] - last_epoch(theirs) > 0
        has_later_files = is_estimate(theirs) && ours["saved"] - theirs["saved"] > 0
        if ((has_later_epoch || has_later_files) && ours["branch"] == theirs["branch"]) return 1
        count = split(history[master], entries, ",")
        for (i = 1; i <= count; i++) {
            if (is_in_own_line(entries[i])) return had
            had += !began_empty(branch_of(entries[i]))
        }
        return 0
    }


    function may_be_new(master) { return hidden[master] && !has_keys[master] }
    function branch_of(text) { sub(/[,@].*/, "", text); return text }
    function data_set_of(text) { sub(/[.].*/, "", text); return text }
    function began_empty(text) { return text ~ /[.]empty/ }
    function is_in_own_line(entry) { return index("," line_of(me), "," branch_of(entry) "@") }
    function is_still_empty(master) { return !has_keys[master] && began_empty(branch_of(history[master] "")) }



    function facts(    ahead) {
        if (!would_erase() || ours["branch"] != theirs["branch"] || ours["saved"] == "") return "written=" saved[me]
        ahead = ours["id"] == theirs["id"] && has_offset(ours) ? theirs["whole"] - ours["whole"] : 0
        return "written=" saved[me] " since=" ours["saved"] "" (ahead > 0 ? " ahead=" ahead : "")
    }



    function branch(    name, entries, count, i, text) {
        name = (copy_has_keys[me] ? "" : "empty-") (diverged[me] ? "doubt-" : "") substr(random, 1, SHORT_ID_LENGTH)
        if (!has_sound_files(me)) return substr(random, length(random) - SHORT_ID_LENGTH + 1) "." name
        count = split(line_of(me), entries, ",")
        text = data_set_of(copy_history[me] "") "." name
        for (i = 1; i <= count && i <= ANCESTORS; i++) text = text "," entries[i]
        return text
    }
  decide.sh: |
    # decide.sh in redisha's templates/scripts/decide has the comments.
    # shellcheck shell=sh disable=SC2034,SC2153,SC3043


    decide() {
        local question="question ask=$1 me=$ADDRESS" random line why=
        if [ "$1" = why ]; then why=yes; fi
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
            -f "$SCRIPTS/election.awk" -f "$SCRIPTS/stop.awk" -f "$SCRIPTS/room.awk" -f "$SCRIPTS/record.awk" \
            -f "$SCRIPTS/disk.awk" -f "$SCRIPTS/member.awk" -f "$SCRIPTS/strangers.awk" ${why:+-f "$SCRIPTS/why.awk"}
    }



    consider() {
        local by_hand=
        SEEN=$(survey)
        note_troubles
        if [ -e /data/conf/master ]; then by_hand=by-hand; fi
        ACTION=$(decide "$1" "last times=$TIMES seconds=$(seconds_since_begin) action=$LAST" "$SEEN" "$by_hand")
        if [ "$ACTION" != "$LAST" ] && [ "$ACTION" != claim ]; then
            begin "$ACTION"
            decide why "last action=$ACTION" "$SEEN" "$by_hand" | tr '\t' '\n' | with_names >&2
        fi
        TIMES=$((TIMES + 1))
        # shellcheck disable=SC2086
        case $TIMES:$ACTION in
            30:failover) note_wait promotion ;;
            6:set-aside*) note_wait set-aside ;;
            6:wait*) note_wait ${ACTION#wait } ;;
        esac
    }


    note_troubles() {
        local new
        case $SEEN in *unheard* | *state=silent* | *state=foreign* | *full=yes*) ;; *) return 0 ;; esac
        new=$(echo "$SEEN" | TOLD=$TROUBLES awk -v limit="$LIMIT" -v own="$ADDRESS" '
            { member = substr($2, length("member=") + 1); text = "" }
            $NF == "full=yes" { text = "has reached maxclients, and refuses new connections. Look for a client that leaks them." }
            $1 == "unheard" || $NF == "state=silent" { text = "does not answer within " limit " s." }
            $NF == "state=silent" && member == own { text = text " Its disk may hang, or a command takes long." }
            $NF ~ /^is=/ { text = "is not there. Another server answers at its address, and the guard leaves it alone." }
            text == "" { next }
            { text = "The " ($1 == "redis" ? "Redis" : "Sentinel") " of " member " " text }
            !index(ENVIRON["TOLD"], text) { print text }')
        if [ -n "$new" ]; then say "$new" >&2; fi
        TROUBLES=$TROUBLES$new
    }


    wanted_state() {
        local facts="phase=$1 index=$INDEX policy=$POD_MANAGEMENT ${3-}"
        if is_read_only; then facts="$facts read_only=yes"; fi
        if [ -e /data/conf/unsynced ]; then facts="$facts unsynced=yes"; fi
        if is_diverged; then facts="$facts diverged=yes $(first_line "$COMPARED")"; fi

        case $1 in waiting | recovering | leaving) ;; *) facts="$facts $(observe_volume)" ;; esac
        decide wanted "own $facts" "last seconds=$(seconds_since_begin) action=$LAST" "$2"
    }


    FILES='' COPY='' DISPLACED=''

    read_own_copy() {
        if [ -n "$JOIN_HOST" ] && join_is_pending "$(data_files)"; then
            FILES='' COPY=joins
        else
            FILES=$(observe_files)
            COPY=$(decide describe "$FILES")
        fi
    }
  election.awk: |
    # election.awk in redisha's templates/scripts/decide has the comments.






    function election(    member) {
        if (state[me] == "replica" || state[me] == "absent") return "resume"

        if (state[named] == "absent") return "resume"

        if (named != "" && named != me && epoch[named] == newest) return replaced[named] ? "hold" : "follow " named
        if (replaced[me]) return "hold"
        for (member in votes) if (member != me && epoch[member] == newest) return "hold"

        return other_masters && voters < members ? "hold" : "resume"
    }




    function when_outvoted(    member, leading, winner) {
        for (member in vote) {
            if (vote[member] == "" || epoch[vote[member]] != newest) continue
            if (leading == "" || outvotes(member, leading)) leading = member
        }
        if (leading != "") winner = vote[leading]
        if (failovers || voters < majority || vote[me] == "" || epoch[vote[me]] != newest || vote[me] == winner) return ""
        return lasted("wait split", 1) ? "give-way " winner " " newest : "wait split"
    }



    function outvotes(one, other) {
        if (votes[vote[one]] != votes[vote[other]]) return votes[vote[one]] > votes[vote[other]]
        if (names_a_master(one) != names_a_master(other)) return names_a_master(one)
        return vote[one] < vote[other]
    }

    function names_a_master(member) { return state[vote[member]] == "master" }



    function stuck(    member) {
        if (named != "" && !down[named]) return "over"
        if (down[named] < majority || votes[named] < voters || !finds_down[me]) return "wait"

        if (failovers > candidates) return "wait"

        for (member in vote) if (finds_down[member] && member != named && member < me) return "wait"
        return named == me ? "wait" : "elect"
    }
  follow.awk: |
    # follow.awk in redisha's templates/scripts/decide has the comments.




    BEGIN { MOST_STARTS = 3 }



    function follow(    own, text) {
        read_entry(line_of(me), own)
        text = history[named]

        if (text == "") text = own["wrote"] == "" ? first_history : copy_history[me]
        return text " " (gated[named] ? "closed" : "open") " " what_to_load(own) " " epoch[named]
    }



    function what_to_load(own,    end, has_all_writes, is_in_backlog) {
        if (!copy_has_keys[me]) return "files"

        if (files["base"] == "" || files["gated"] != "yes") return files["starts"] + 0 >= MOST_STARTS ? "damaged" : "files"

        if (files["unchecked"] == "yes") return "nothing"

        if (files["starts"] + 0) return "nothing"
        end = files["repl-offset"] + 1
        has_all_writes = end > own["wrote"] + 0
        is_in_backlog = end >= backlog_from[named]
        return has_all_writes && is_in_backlog && is_stream_of_named(files["repl-id"] "") ? "dump" : "nothing"
    }



    function when_refused() {
        if (!closed[me] || linked[me] || follows[me] != named || state[named] != "master") return ""


        if (diverged[me] && replid[me] == replid[named] && has_other_branch()) return "adopt " history[named]

        if (has_other_branch()) return "restart history"
        if (may_be_new(named) && has_keys[me]) return "restart history"
        return gated[named] ? "" : "open"
    }

    function has_other_branch() { return history[named] != "" && branch_of(history[named] "") != branch_of(history[me] "") }



    function settle(    master, is_in_stream) {
        master = state[me] == "master" ? me : follows[me]
        is_in_stream = linked[me] && state[master] == "master" && replid[master] == replid[me]
        if (master != me && !is_in_stream) return "stay"
        if (history[master] != "" && history[master] != history[me]) return "adopt " history[master]
        return gated[me] && gated[master] ? "close" : "stay"
    }
  observation.awk: |
    # observation.awk in redisha's templates/scripts/decide has the comments.




































    BEGIN {
        RS = ""
        FS = "\n"
        majority = int(members / 2) + 1
    }

    {
        forget()
        for (row = 1; row <= NF; row++) if ($row != "") read_line($row)
        sum_up()
        if (question != "why") print answer()
    }

    function answer() {
        if (question == "check") return check()
        if (question == "wanted") return wanted()
        if (question == "start") return start()
        if (question == "branch") return branch()
        if (question == "record") return next_record()
        if (question == "describe") return describe()
        if (question == "further") return further()
        if (question == "facts") return facts()
        if (question == "reason") return reason_to_leave()
        if (question == "follow") return follow()
        if (question == "settle") return settle()
        if (question == "tidy") return tidy()
        if (question == "leave") return leave()
        if (question == "last-writes") return last_writes()
        if (question == "repair") return repair()
        if (question == "election") return election()
        if (question == "stuck") return stuck()
        if (question == "caught-up") return caught_up()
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
        delete history; delete locked; delete claims; delete displaced; delete goal; delete disk; delete never_linked
        delete rank; delete was_master; delete saved; delete copy_epoch; delete copy_history; delete copy_has_keys;
        delete position; delete gated; delete closed; delete replid2; delete backlog_from; delete files; delete record; delete sample
        delete hidden; delete leader; delete ours; delete theirs; delete self; delete forked_at
        delete misled; delete foreign; delete diverged; delete marked
        question = named = last = unknown = refusing = furthest = ""
        by_hand = failovers = candidates = voters = newest = copies = joining = running = doubted = other_masters = synced = undeclared = 0
        asides = misled_voters = surveyed = 0
    }

    function read_line(line,    words, f) {
        split(line, words, " ")
        read_fields(line, f)
        if (words[1] == "vote") read_vote(f)
        else if (words[1] == "misled") { misled[f["member"]] = f["epoch"] + 0; misled_voters++ }
        else if (words[1] == "redis") read_redis(f)
        else if (words[1] == "offer") read_offer(f)
        else if (words[1] == "own") read_fields(line, self)
        else if (words[1] == "files") read_fields(line, files)
        else if (words[1] == "record") { read_fields(line, record); name_parts(record["behind"] "", "epoch id parent fork", behind) }
        else if (words[1] == "sample") read_fields(line, sample)
        else if (words[1] == "aside") aside[++asides] = line
        else if (words[1] == "failover") { replaced[f["replaces"]] = 1; failovers++; candidates += f["elected"] == "no" }
        else if (words[1] == "claim") claims[f["member"]] = 1
        else if (words[1] == "locked") locked[f["member"]] = 1
        else if (words[1] == "question") { question = f["ask"]; me = f["me"]; random = f["random"] }
        else if (words[1] == "last") read_last(line, f)
        else if (words[1] == "goal") read_fields(line, goal)
        else if (words[1] == "by-hand") by_hand = 1
        else if (words[1] == "unheard") { if (f["is"] != "") foreign[f["member"]] = 1 }
        else fail("the unknown line '" line "'")
    }

    function read_last(line, f) {
        times = f["times"] + 0
        seconds = f["seconds"] + 0
        last = substr(line, index(line, "action=") + length("action="))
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
        votes[master]++
        if (votes[master] == majority) named = master
        if (f["epoch"] + 0 >= epoch[master] + 0) epoch[master] = f["epoch"] + 0
        if (f["epoch"] + 0 > newest) newest = f["epoch"] + 0
    }

    function read_redis(f,    member) {
        member = f["member"]
        if (f["state"] !~ /^(master|replica|loading|busy|refusing|closing|absent|silent|foreign)$/) fail("the unknown state '" f["state"] "'")
        if (f["state"] == "foreign") foreign[member] = 1
        state[member] = f["state"]
        if (f["diverged"] == "yes") diverged[member] = 1
        offset[member] = f["offset"] + 0
        follows[member] = f["follows"]
        linked[member] = f["link"] == "up"
        priority[member] = f["priority"] + 0
        has_keys[member] = f["keys"] == "yes"
        history[member] = f["history"]
        replid[member] = f["replid"]
        replid2[member] = f["replid2"]
        forked_at[member] = f["fork"] + 0
        backlog_from[member] = f["backlog"] + 0
        gated[member] = f["gated"] == "yes"
        hidden[member] = f["hidden"] == "yes"
        closed[member] = f["closed"] == "yes"
        disk[member] = disk_state(f, self)
        never_linked[member] = f["link"] == "never"
        if (f["joins"] == "yes") { joins[member] = 1; joining++ }
    }

    function read_offer(f,    member, others, i) {
        member = f["member"]
        if (f["joins"] == "yes") { joins[member] = 1; return }
        name_parts(f["rank"] "", RANK, f)
        rank[member] = f["rank"]
        if (f["diverged"] == "yes") diverged[member] = 1
        marked[member] = f["marked"] ""
        copy_epoch[member] = f["heard"] + 0
        was_master[member] = f["master"] + 0
        saved[member] = f["saved"] + 0
        leader[member] = f["leader"]
        position[member] = f["at"]
        copy_history[member] = f["history"]
        copy_has_keys[member] = f["keys"] == "yes"
        copies++
        for (i = split(f["displaces"], others, ","); i > 0; i--) displaced[others[i]] = 1
    }

    function sum_up(    member) {
        for (member in state) {
            surveyed++
            state[member] = likely_state(member)
            if (member in foreign) linked[member] = priority[member] = has_keys[member] = 0
            if (is_unknown(member) && state[member] " " member > unknown) unknown = state[member] " " member
            if (locked[member] && member > refusing) refusing = member
            undeclared += vote[member] != "" && rank[member] == "" && !joins[member]
            if (!runs(member)) continue
            running++
            doubted += diverged[member]
            other_masters += member != me && state[member] == "master"
            synced += has_copied(member) || linked[member]
            if (!is_read_only(member) && (furthest == "" || is_further(member, furthest))) furthest = member
        }
    }


    function is_further(one, other) {
        if (diverged[one] + 0 != diverged[other] + 0) return diverged[other] + 0
        return offset[one] != offset[other] ? offset[one] > offset[other] : one < other
    }


    function likely_state(member,    pod_answers) {
        pod_answers = vote[member] != "" || locked[member]

        if (member in foreign) return "silent"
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
  position.awk: |
    # position.awk in redisha's templates/scripts/decide has the comments.








    BEGIN {
        RANK = "heard master saved"
        POSITION = "epoch id whole wrote parent fork"
        UNKNOWN = ":::::"

        DAMAGED = 1

        LOST_END = "0"
    }

    function position_text(part) {
        return part["epoch"] ":" part["id"] ":" part["whole"] ":" part["wrote"] ":" part["parent"] ":" part["fork"]
    }


    function position_in(stream, whole, wrote,    part, name) {
        for (name in stream) part[name] = stream[name]
        part["whole"] = whole
        part["wrote"] = wrote
        part["fork"] = not_lost(stream["fork"] "")
        return position_text(part)
    }



    function describe(    at, until, before, was) {
        if (has_no_data()) return "rank=0:0:0 at=" UNKNOWN " keys=no"

        until = higher(files["synced"] + interval, is_new_volume() || record["marks"] != "" ? files["saved"] + 0 : 0)
        gsub("/", " ", record["before"])
        read_fields(record["before"] "", before)
        read_marks()
        if (record["marks"] == "") {

            was["epoch"] = files["epoch"]
            was["id"] = dump_id()
            at = is_new_volume() ? position_after_record() : position_text(was)
        } else if (is_as_before(before["files"] "") || is_cut()) {
            name_parts(before["rank"] "@" before["at"], RANK " " POSITION, was)
            if (is_cut()) was["whole"] = LOST_END
            at = position_text(was)
            until = before["until"] + 0
            files["saved"] = was["saved"]
            files["history"] = before["history"]
        } else {
            at = record["run"] == "" ? position_after_record() : is_dump() ? position_of_dump() : position_of_appended()
            files["history"] = record["loads"] == "" || is_copied() ? record["history"] : before["history"]
        }

        return "rank=" files["epoch"] ":" files["master"] ":" lower(files["saved"] + 0, until) " until=" until " at=" at \
            " leader=" files["leader"] " history=" (files["history"] == "" ? first_history : files["history"]) \
            " keys=" files["keys"] " files=" fingerprint()
    }



    function has_no_data() {
        if (files["saved"] == "") return 1
        if (!is_new_volume() || files["keys"] != "no") return 0
        return !(is_dump() && files["history"] != "" && is_copied())
    }




    function further(    is_dump_later) {
        is_dump_later = is_dump_after_record() && files["ctime"] - files["saved"] >= 0
        if (is_dump() || record["behind"] == "" || !is_dump_later) return "appended"
        return dump_id() != "" || behind["id"] == "" ? "dump" : "appended"
    }


    function fingerprint() {
        if (!is_dump()) return "aof:" files["base"] ":" files["size"]
        if (dump_id() != "") return "dump:" dump_id() ":" files["repl-offset"]
        return "dump:" (files["ctime"] == "" ? files["saved"] : files["ctime"])
    }



    function is_as_before(earlier) {
        if (earlier == fingerprint()) return 1
        if (record["loads"] != "files" || is_copied()) return 0
        return is_dump() ? is_dump_after_record() : files["base"] - record["base"] == 1
    }


    function is_cut() {
        if (record["run"] != "" || is_dump() || is_copied()) return 0
        return files["base"] == record["base"] && files["size"] - mark["size"] < 0
    }


    function dump_id() { return short_id(files["repl-id"] "") }

    function is_new_volume() { return files["synced"] == 0 }
    function is_dump() { return files["kind"] == "dump" }
    function is_dump_after_record() { return files["ctime"] - files["synced"] >= 0 }
    function has_first_base() { return files["base"] == 1 }


    function is_copied() {
        if (dump_id() == "" || !is_dump_after_record()) return 0
        if (is_dump()) return 1

        if (files["base"] == "") return files["saved"] - files["ctime"] >= 0
        return files["base"] - record["base"] > 0 && !has_first_base()
    }



    function position_after_record(    id, whole, part) {
        if (!is_copied()) return UNKNOWN

        if (!is_dump() && files["ctime"] - files["saved"] > 0) return UNKNOWN
        id = dump_id()
        whole = not_lost(files["repl-offset"] "")
        if (is_dump() && id == behind["id"]) return position_in(behind, whole, whole - 1)
        part["epoch"] = recorded_epoch(id)
        part["id"] = id
        if (is_dump()) {
            part["whole"] = whole
            part["wrote"] = whole - 1
        }
        return position_text(part)
    }


    function find_past_stream(id, stream,    entries, count, i) {
        count = split(record["past"], entries, ",")
        for (i = 1; i < count; i++) {
            name_parts(entries[i], "id epoch", stream)
            if (stream["id"] == id) return 1
        }
        stream["epoch"] = ""
        return 0
    }


    function position_of_dump(    id, past) {
        id = dump_id()
        if (id != record["id"]) {
            if (!find_past_stream(id, past) && files["saved"] - files["synced"] >= 0) return position_after_record()
            record["epoch"] = past["epoch"]
            record["id"] = id
            record["parent"] = record["fork"] = ""
        } else if (files["ctime"] - files["synced"] > LATE) {

            record["wrote"] = files["repl-offset"]
        } else if (files["repl-offset"] - mark["offset"] > 0) {

            record["wrote"] = mark["third_offset"]
        }
        if (record["wrote"] == "none" && is_dump_after_record()) record["wrote"] = 0
        return position_at(not_lost(files["repl-offset"] ""))
    }



    function position_of_appended(    rewrites, grown, has_changed, is_recorded) {
        if (mark["size"] == "") return position_after_record()
        rewrites = files["base"] - record["base"]
        grown = rewrites ? 0 : files["size"] - mark["size"]
        has_changed = rewrites > 0 || grown > 0
        is_recorded = record["heard"] == "yes" && files["saved"] - files["synced"] <= LATE
        if (has_changed && !is_recorded) return rewrites ? position_after_record() : position_between(mark["offset"] + grown)

        if (rewrites > 0 || grown - files["deletions"] > 0) record["wrote"] = mark["third_offset"]
        if (rewrites >= 0 && grown >= 0) return position_at(not_lost(mark["offset"] + grown))

        files["master"] = 0
        if (rewrites || mark["third_size"] - files["size"] > 0) return position_at(LOST_END)
        if (mark["second_size"] - files["size"] > 0) return position_at(not_lost(mark["third_offset"] + files["size"] - mark["third_size"]))
        return position_at(not_lost(mark["second_offset"] + files["size"] - mark["second_size"]))
    }


    function position_between(least,    most) {
        if (record["heard"] == "yes") most = least + NOISE * (files["saved"] - files["synced"])
        if (dump_id() == record["id"] && files["ctime"] - files["saved"] >= 0) most = files["repl-offset"] - 1
        if (most == "" || record["id"] == "" || record["base"] == "") return position_after_record()
        return position_in(record, least, most)
    }


    function position_at(whole,    wrote) {
        wrote = record["wrote"] == "none" || whole == LOST_END ? record["wrote"] : lower(record["wrote"] + 0, whole - 1)
        return position_in(record, record["id"] == "" ? "" : whole, wrote)
    }


    function not_lost(place) { return higher(place + 0, LOST_END + 1) }
  record.awk: |
    # record.awk in redisha's templates/scripts/decide has the comments.




    BEGIN {

        NOISE = 4096

        LATE = 3
        SHORT_ID_LENGTH = 8

        PAST_LENGTH = 200

        HEALTHY_LAG = 2

        STANDBY_IP = "port=99999"
        CONVFMT = OFMT = "%.0f"
    }

    function short_id(id) { return id ~ /^0*$/ ? "" : substr(id, 1, SHORT_ID_LENGTH) }
    function same_id(one, other) { return short_id(one) != "" && short_id(one) == short_id(other) }
    function lower(one, other) { return one < other ? one : other }
    function higher(one, other) { return one > other ? one : other }


    function read_fields(line, f,    words, count, i, at) {
        count = split(line, words, " ")
        for (i = 1; i <= count; i++) {
            at = index(words[i], "=")
            f[substr(words[i], 1, at - 1)] = substr(words[i], at + 1)
        }
    }


    function name_parts(text, names, f,    parts, keys, i) {
        split(text, parts, /[@:,]| +/)
        for (i = split(names, keys, " "); i > 0; i--) f[keys[i]] = parts[i] ""
    }


    function is_online_within(line, limit,    f) {
        gsub(/,/, " ", line)
        read_fields(line, f)
        return f["state"] == "online" && f["lag"] + 0 < limit
    }


    function read_marks() { name_parts(record["marks"] "", "offset size second_offset second_size third_offset third_size", mark) }



    function next_record(    continued, steady, gapless, has_place, whole, writes) {

        continued = sample["run"] == record["run"] && (record["id"] == sample["id"] || record["id"] == sample["parent"] || record["id"] == "")
        steady = continued && sample["uptime"] - record["uptime"] < LATE
        gapless = steady && record["heard"] == "yes"
        has_place = sample["size"] != "" && (sample["id"] != "" || continued)
        if (sample["link"] != "up" && !has_place) return "none"

        whole = sample["disk"] == "whole" || (sample["disk"] == "rewriting" && steady && record["whole"] == "yes")
        read_marks()
        writes = has_written(continued, gapless)

        if (!gapless) {
            mark["offset"] = mark["second_offset"] = mark["third_offset"] = higher(sample["offset"] - 1 - sample["slack"], sample["fork"] + 0)
        }
        if (!gapless || !has_same_files()) mark["size"] = mark["second_size"] = sample["size"]

        return "whole=" (whole ? "yes" : "no") " epoch=" (sample["epoch"] == "" ? recorded_epoch(sample["id"] "") : sample["epoch"]) \
            " id=" sample["id"] " wrote=" (writes ? mark["third_offset"] : record["wrote"]) \
            " parent=" sample["parent"] " fork=" sample["fork"] " base=" sample["base"] \
            " marks=" sample["offset"] ":" sample["size"] "," mark["offset"] ":" mark["size"] \
            "," mark["second_offset"] ":" mark["second_size"] \
            " run=" sample["run"] " uptime=" sample["uptime"] " heard=" (sample["link"] == "up" ? "yes" : "no") \
            " changes=" sample["changes"] " saves=" sample["saves"] " history=" sample["history"] \
            (sample["size"] == "" ? " before=" record["before"] " past=" past_streams() : "")
    }


    function recorded_epoch(id) { return record["id"] == "" || record["id"] == id ? record["epoch"] : "" }


    function past_streams() {
        if (record["id"] == sample["id"] || record["run"] == "") return record["past"]
        return record["id"] ":" record["epoch"] "," substr(record["past"], 1, PAST_LENGTH)
    }


    function has_same_files() { return record["base"] == sample["base"] && record["whole"] != "no" && sample["disk"] != "behind" }




    function has_written(continued, gapless,    may_have_copied, changed, has_saved, may_hide_change) {
        may_have_copied = !continued && (record["run"] != "" || record["loads"] != "")
        if (record["history"] != sample["history"] || may_have_copied) return 1
        changed = sample["changes"] - record["changes"] != 0
        has_saved = sample["saves"] != record["saves"]
        if (sample["size"] != "" && has_same_files()) return sample["size"] - mark["size"] > 0 && (changed || has_saved)
        may_hide_change = has_saved || (!gapless && sample["link"] == "up")
        return changed || (continued && may_hide_change)
    }
  repair.awk: |
    # repair.awk in redisha's templates/scripts/decide has the comments.



    BEGIN {

        CONFIRMATIONS = 2
        MORE_CONFIRMATIONS = 6

        AHEAD_WAIT = 5

        UNLINKED_WAIT = 3
    }



    function check() {
        if (state[me] == "absent") return "start"
        if (diverged[me] && state[me] == "master") return "repair"
        if (state[me] == "master" && vote[me] == me) return "healthy " me " " known[me]
        if (linked[me] && follows[me] == vote[me]) return "healthy " vote[me] " " known[me]
        return "repair"
    }




    function repair(    may_go_ahead) {
        if (when_misled() != "") return when_misled()

        if (when_refused() != "") return when_refused()

        if (failovers) return "wait failover"
        if (when_outvoted() != "") return when_outvoted()
        if (named == "") return "wait majority"
        if (claims[named] && state[named] != "master") return "wait claim"
        if (!runs(me)) return "wait " state[me] " " me
        if (when_impersonated() != "") return when_impersonated()
        if (diverged[me] && state[me] == "master" && named == me) return when_doubted()
        if (is_left_behind() && has_nothing_more()) return "follow " named

        if (is_left_behind() && last != "confirm follow " named && !lasted("wait sync " named, AHEAD_WAIT)) return "wait sync " named
        if (state[named] == "master") return named == me || follows[me] == named ? "wait sync " named : confirmed("follow " named)

        if (is_unknown(named)) return "wait " state[named] " " named
        if (named == me && may_promote_itself(me)) return confirmed("promote")

        if (state[named] == "silent" && down[named] < majority) return "wait silent " named
        if (is_in_the_way()) return make_way()

        if (never_linked[me] && (gated[me] || !has_keys[me])) return confirmed("replace " named " by-another")


        if (is_only_master() && (has_all_of_the_others() || state[named] == "")) return confirmed("replace " named " or-announce")

        may_go_ahead = furthest == me && priority[me] && !other_masters && unknown == ""
        return confirmed("replace " named "" (may_go_ahead ? " or-promote" : ""))
    }



    function when_doubted(    member, coming) {

        if (last == "hand-over") return "accept"

        for (member in state) {
            if (state[member] != "replica" || !priority[member] || diverged[member]) continue

            if (history[member] == "") continue
            if (linked[member] && follows[member] == me) return "hand-over"
            if (member > coming) coming = member
        }
        return coming == "" || lasted("wait sync " coming, patience) ? "accept" : "wait sync " coming
    }


    function has_all_of_the_others(    member) {
        for (member in state) {
            if (!runs(member) || same_id(replid[member] "", replid[me] "")) continue
            if (!same_id(replid[member] "", replid2[me] "") || offset[member] >= forked_at[me]) return 0
        }
        return 1
    }

    function is_only_master() { return state[me] == "master" && !other_masters && unknown == "" }


    function may_promote_itself(member) { return state[member] == "replica" && !never_linked[member] && (has_copied(member) || !synced) }



    function is_in_the_way(    member, eligible_waits) {
        for (member in state) {
            if (state[member] == "master" || priority[member] || joins[member]) return 0
            eligible_waits += rank[member] != "" && !is_read_only(member)
        }
        if (never_linked[me] && gated[me]) return 1
        return is_read_only(me) ? eligible_waits : !has_keys[me]
    }


    function make_way(    limit) {
        limit = never_linked[me] && gated[me] ? UNLINKED_WAIT : 2 * patience
        return lasted("wait promotion", limit) ? "restart promotion" : "wait promotion"
    }


    function is_left_behind() {
        if (state[me] != "replica" || state[follows[me]] == "" || follows[me] == named) return 0
        return state[named] == "master" && other_masters == 1 && votes[named] == voters
    }


    function has_nothing_more(    is_chained) {
        is_chained = linked[me] && linked[follows[me]] && follows[follows[me]] == named
        return offset[named] >= offset[me] || is_chained
    }


    function confirmed(action) { return last == "confirm " action && times >= confirmations() ? action : "confirm " action }


    function confirmations(    is_named_first) {
        is_named_first = named != me && may_promote_itself(named) && !other_masters && state[me] == "replica"
        return is_named_first ? MORE_CONFIRMATIONS : CONFIRMATIONS
    }
  room.awk: |
    # room.awk in redisha's templates/scripts/decide has the comments.


    BEGIN { KEPT_DAYS = 30; KEPT_COPIES = 3 }






    function tidy(    i, f, kind, newer, expired, is_harmless, is_bounded, needs_room, chosen, chose_harmless) {
        for (i = 1; i <= asides; i++) {
            read_fields(aside[i], f)
            kind = f["kind"]
            if (expired[kind]) return "delete " f["path"] " a newer copy of its kind has been there for " KEPT_DAYS " days"
            expired[kind] = f["days"] + 0 >= KEPT_DAYS

            is_bounded = f["bounded"] == "yes"
            if (is_bounded && newer[kind] >= KEPT_COPIES) return "delete " f["path"] " there are three newer copies of its kind"
            is_harmless = kind ~ /^(stale|older|restored|diverged):/
            needs_room = f["free"] != "" && f["free"] - f["size"] < 0
            if (is_bounded && needs_room && (is_harmless || (newer[kind] && !chose_harmless))) {
                chosen = f["path"]
                chose_harmless = is_harmless
            }
            newer[kind]++
        }
        return chosen == "" ? "keep" : "delete " chosen " Redis needs the room"
    }
  start.awk: |
    # start.awk in redisha's templates/scripts/decide has the comments.






    function start(    action) {
        if (runs(me) || state[me] == "loading") return "running"
        if (by_hand) return "master"
        if (when_misled() != "") return when_misled()
        if (when_outvoted() != "") return when_outvoted()

        if (named == "") return "wait majority"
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



    function start_as_replica(    member, may_displace) {

        if (diverged[named]) return "wait failover"

        if (displaced[me] && is_still_empty(named)) return "wait failover"

        if (diverged[me]) return "set-aside diverged"
        if (!would_erase()) return "replica " named "" (has_keys[named] || copy_has_keys[me] ? " keys" : "")

        may_displace = is_still_empty(named) && !had_keys(named) && !lasted("displace", patience)
        if (!may_displace) return "set-aside " reason_against(named)
        if (unknown != "") return "wait " unknown
        for (member in state) if (has_keys[member]) return "set-aside " reason_against(named)
        return "displace"
    }


    function reason_to_leave() { return would_erase() ? reason_against(named) : "diverged" }



    function start_beside_others() {
        if (named != me || failovers || epoch[me] < newest) return "wait failover"

        if (other_masters) return "failover"

        if (best != me) return "failover"

        if (was_master[me] && has_sound_files(me) && doubted == running) return "master"

        if (!synced && has_sound_files(me)) return "master"

        return was_master[me] && lasted("failover", patience) ? "master" : "failover"
    }



    function start_first(    has_waited) {

        if (refusing != "") return "wait refusing " refusing
        if (rank[me] == "" && !joins[me]) return "wait offer"

        if (undeclared) {
            has_waited = lasted("wait offer", 2 * patience)
            return has_waited && copies >= majority && best == me && can_start(me) ? "master" : "wait offer"
        }

        if (saved[best] == DAMAGED && !can_start(best)) return "wait damaged " best
        if (!saved[best] && restores == "true") return "wait restore"
        if (best != me) return "wait newest " best
        if (copies == members) return "master"

        if (named == me && saved[me]) return "master"

        return lasted("wait missing", patience) ? "master" : "wait missing"
    }


    function has_sound_files(member) { return saved[member] > DAMAGED }
    function can_start(member) { return has_sound_files(member) || marked[member] != "" }


    function best_copy(    member, first, eligible) {
        for (member in rank) {
            if (rank[member] == "") continue
            if (first == "" || is_newer(member, first)) first = member
            if (!is_read_only(member) && (eligible == "" || is_newer(member, eligible))) eligible = member
        }
        return eligible != "" && is_as_good(eligible, first) ? eligible : first
    }


    function is_as_good(one, other,    member) {
        if (!has_sound_files(one) && saved[other]) return 0
        for (member in copy_epoch) if (lacks(line_of(one), member) && (member == other || !lacks(line_of(other), member))) return 0
        return 1
    }



    function is_newer(one, other) {
        if (is_displaced(one) != is_displaced(other)) return by("found empty", is_displaced(other))
        if (is_outrun(one) != is_outrun(other)) return is_outrun(other)
        if (copy_epoch[one] != copy_epoch[other]) return by("last failover heard", copy_epoch[one] > copy_epoch[other])
        if (was_master[one] != was_master[other]) return by("last master", was_master[one] + 0)
        if (saved[one] != saved[other]) return by("later files", saved[one] > saved[other])
        if (marked[one] != marked[other] && reach(one) != reach(other)) return by("further in the stream", reach(one) > reach(other))
        return by("equal", one == named || (other != named && one < other))
    }


    function reach(member,    copy) {
        if (marked[member] == "") return ""
        name_parts(marked[member] "", RANK " " POSITION, copy)
        return sprintf("%20.0f %20.0f %20.0f", copy["heard"], copy["whole"], copy["saved"])
    }


    function is_outrun(member,    other) {
        if (!has_sound_files(member)) return by("no sound files", 1)
        for (other in copy_epoch) if (other != member && has_sound_files(other) && outruns(other, member)) return 1
        return 0
    }


    function outruns(one, other,    first, second, ahead) {
        read_entry(line_of(one), first)
        read_entry(line_of(other), second)

        if (same_id(second["id"], first["id"])) ahead = first["whole"] - second["whole"] > (second["whole"] == "" ? 0 : NOISE)
        if (same_id(second["id"], first["parent"])) ahead = first["whole"] - second["whole"] > 0

        if (ahead && is_estimate(second) && lacks(line_of(other), one)) return 1
        if (lacks(line_of(one), other) && !is_later(one, other, first)) return 0
        return ahead ? by("further in the stream", 1) : lacks(line_of(other), one)
    }



    function is_later(one, other, copy,    lacks_epoch) {
        if (data_set_of(copy_history[one] "") != data_set_of(copy_history[other] "") || saved[one] - saved[other] <= CLOSE) return 0
        lacks_epoch = copy["epoch"] == "" && has_offset(copy)
        return branch_of(copy_history[one] "") != branch_of(copy_history[other] "") || lacks_epoch
    }



    function is_displaced(member) { return displaced[member] || (count_of(displaced) && !copy_has_keys[member]) }


    function copied(    member) {
        for (member in joins) {
            if (joins[member] && runs(member) && (replid[member] != goal["replid"] || offset[member] < goal["offset"] + 0)) return "no"
        }
        return joining >= goal["replicas"] + 0 ? "yes" : "no"
    }
  stop.awk: |
    # stop.awk in redisha's templates/scripts/decide has the comments.






    function caught_up(    member, ready, coming) {
        if (state[me] != "master") return "yes"
        for (member in state) {
            if (is_own_replica(member)) {
                if (offset[member] < goal["offset"] + 0) return "no"
                ready++
            } else {
                coming += may_connect(member)
            }
        }
        return coming && ready <= goal["replicas"] + 0 ? "no" : "yes"
    }



    function successor(    member, chosen) {

        if (state[me] != "master" || named != me || votes[me] < voters || vote[me] == "") return "none"
        if (failovers || down[me] || other_masters) return "none"
        for (member in state) {
            if (!is_own_replica(member) || !priority[member] || vote[member] == "") continue
            if (chosen == "" || goes_before(member, chosen)) chosen = member
        }
        return chosen == "" ? "none" : "promote " chosen "" (closed[me] && !gated[chosen] ? " open" : "")
    }


    function goes_before(one, other) {

        if (diverged[one] + 0 != diverged[other] + 0) return diverged[other] + 0
        if (lacks_room(one) != lacks_room(other)) return lacks_room(other)
        if (priority[one] != priority[other]) return priority[one] < priority[other]


        if (is_below(one) != is_below(other)) return is_below(one)

        if (is_writing(one) != is_writing(other)) return is_writing(other)

        return ordinal[one] < ordinal[other]
    }

    function is_own_replica(member) { return linked[member] && follows[member] == me }
    function may_connect(member) { return state[member] ~ /^(replica|busy|loading)$/ }
    function is_below(member) { return ordinal[member] < ordinal[me] }
    function lacks_room(member) { return disk[member] == "failing" || disk[member] == "cramped" }
    function is_writing(member) { return disk[member] == "rewriting" || disk[member] == "scheduled" }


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



    function last_writes(    member, has_master) {
        has_master = linked[me] || other_masters
        if (state[me] != "replica" || joins[me] || !has_master) return "go"

        if (state[follows[me]] != "master") return "stay"

        for (member in state) if (member != me && linked[member] && (priority[member] || is_read_only(member))) return "go"

        return members > 2 ? "stay" : "go"
    }



    function stop(    action, member, equal, hopeful) {
        action = election()
        if (action != "resume" || state[me] == "replica" || state[me] == "absent") return action
        if (voters < majority) return "give-up fewer than " majority " Sentinels answer"
        if (state[me] != "master" || named != me) return "hold"

        for (member in state) {
            if (linked[member] && offset[member] < offset[me]) return "wait"
            equal += linked[member]
            hopeful += linked[member] ? priority[member] > 0 : member != me && may_connect(member)
        }

        if (equal && !hopeful) return "give-up no replica may take over"
        return equal ? "failover" : "wait"
    }
  act.sh: |
    # act.sh in redisha's templates/scripts/act has the comments.
    # shellcheck shell=sh disable=SC3043


    TRY_AGAIN=2


    tell_redis() {
        case $(redis_at localhost "$@") in
            OK) ;;
            '' | BUSY* | LOADING*) return $TRY_AGAIN ;;
            *) return 1 ;;
        esac
    }


    change_role() {
        local reply
        reply=$(set_master localhost "$@")
        echo "told Redis 'replicaof $*': $reply" >&2
        case $reply in OK*) ;; *) return 1 ;; esac
        reconnect_clients localhost
    }



    set_master() {
        printf '%s\n' 'client kill type normal' "replicaof $2 $3" | redis_at "$1" --csv | sed -n '2{s/"//g;p;}'
    }


    reconnect_clients() {
        # shellcheck disable=SC2086
        { printf 'client kill type %s\n' ${2:-normal pubsub}; printf '%s\n' 'client unpause' 'config rewrite'; } |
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


    restart_redis() {
        local how=
        case $1 in
            history) echo "The master has another history than this member, so Redis restarts and the two are compared" ;;
            *) echo "No member that runs can be promoted, so Redis restarts" ;;
        esac
        case $(wanted_state restarting "$(own_redis)") in *dump=no*) how=nosave ;; esac
        rm -f /data/conf/starts
        redis_at localhost shutdown $how >/dev/null || true
    }


    raise_alert() {
        redis_at localhost eval "return redis.error_reply('$1 see redisha status')" 0 >/dev/null || true
    }
  own_state.sh: |
    # own_state.sh in redisha's templates/scripts/act has the comments.
    # shellcheck shell=sh disable=SC3043


    own_settings() {
        echo "replica-announce-ip $ADDRESS"
        echo "replica-announce-port $REPLICATION_PORT"
        if [ -e "$GATE" ]; then gate_login; fi
        if [ -e /data/conf/history ]; then echo "proc-title-template \"$(title)\""; fi

        if [ "${CUSTOM_COMMAND:-true}" = true ]; then return 0; fi

        if [ -z "$(next_setting shutdown-on-sigterm '')" ] && redis-server --version | grep -qE ' v=([7-9]|[1-9][0-9])\.'; then
            echo 'shutdown-on-sigterm force'
        fi
    }


    keep_settings() {
        local wanted differing
        wanted=$(own_settings)
        differing=$(printf '%s\n' "$wanted" | awk '{ print "config get", $1 }' | redis_at localhost | WANTED=$wanted awk '
            BEGIN { for (n = split(ENVIRON["WANTED"], lines, "\n"); n; n--) { $0 = lines[n]; wanted[$1] = $0 } }
            { quoted = $0; gsub(/[\\"]/, "\\\\&", quoted) }
            name in wanted && wanted[name] != name " " $0 && wanted[name] != name " \"" quoted "\"" { print wanted[name] }
            { name = $0 }')
        if [ -z "$differing" ]; then return 0; fi
        echo "The guard sets these settings of Redis:$(printf '%s\n' "$differing" | awk '{ printf " %s", $1 }')"

        printf '%s\n' "$differing" |
            awk '{ print "config set", $0 } $1 ~ /announce|masteruser/ { link = 1 } END { if (link) print "client kill type master" }' |
            redis_at localhost >/dev/null || true
    }


    keep_users() {
        local acl users verb name rules reply door=open
        acl=$(first_line "$STATE/acl-command" | grep . || echo acl)
        users=$(echo "$acl list" | redis_at localhost) || return
        case $users in 'user '* | NOAUTH* | NOPERM*) keep_accounts "$users" ;; esac
        case $users in 'user '*) ;; *) return 1 ;; esac
        if is_door_closed; then door=closed; fi
        printf '%s\n' "$users" | WANTED=$(gate_users) awk -v access="$(first_line "$STATE/redis.access")" -v door=$door -f "$SCRIPTS/users.awk" |
            while read -r verb name rules; do
                reply=$(printf '%s\n' "$acl $verb $name $rules" | redis_at localhost) || true
                case $reply:$rules in
                    OK:-slaveof) echo "Redis takes no orders from the Sentinels of other releases" ;;
                    OK:-replconf*)
                        echo "Redis hides outside replicas of the user $name from Sentinel"
                        redis_at localhost client kill type replica user "$name" </dev/null >/dev/null || true
                        ;;
                    *) echo "The guard has told Redis 'acl $verb $name': $reply" ;;
                esac
            done
    }


    keep_accounts() {
        local name
        if [ ! -e "$STATE/redis.user-sent" ]; then return 0; fi
        awk '$2 == "setuser" && $3 ~ /^redisha[^@]*$/ { print $3 }' "$STATE/redis.user-sent" | while read -r name; do
            case $1 in *"user $name on "*) continue ;; esac
            echo "The guard sets the user $name of Redis again"
            rm -f "$STATE/redis.user-sent" "$STATE/checked"
        done
    }


    set_gate() {
        echo "$1" >"$GATE"
        keep_settings
    }


    change_history() {
        note_history "$1" || true
        if [ -e "$GATE" ] && ! keep_users && ! has_own_login; then
            echo "Redis does not accept the command ACL. Until it restarts, this member follows any master that the Sentinels name."
            set_gate open
            rm "$GATE"
        fi
        keep_settings
    }


    settle_gate() {
        local action
        if [ ! -s /data/conf/history ]; then change_history "$(first_line /data/data-set | grep . || echo "$FIRST_HISTORY")"; fi
        case $SEEN in *' closed=yes history='*) return ;; esac
        action=$(decide settle "$(survey_redis "$OWN" "$ADDRESS")" "$(survey_redis "$(member_at "$1" | grep . || echo "$1")" "$1")")
        case $action in
            adopt*) change_history "${action#* }" ;;
            close) set_gate closed ;;
        esac
    }
  upkeep.sh: |
    # upkeep.sh in redisha's templates/scripts/act has the comments.
    # shellcheck shell=sh disable=SC3043


    watch_addresses() {
        local before
        while :; do
            if [ -e /data/conf/ready ]; then sleep "$INTERVAL"; else sleep 2; fi
            before=$(first_line /data/conf/addresses)
            note_addresses address_of
            if [ "$(first_line /data/conf/addresses)" != "$before" ]; then wake_guard; fi
        done
    }


    present() {
        last_address "$(member_at "$1")" "$1"
    }



    follow_addresses() {
        local view named master followed
        if [ ! -e /data/conf/moved ]; then return 0; fi
        ADDRESS=$(own_address)
        followed=$(survey_redis "$OWN" "$ADDRESS" | pick follows)
        if [ "$(present "$followed")" != "$followed" ]; then
            redis_at localhost replicaof "$(present "$followed")" "$REPLICATION_PORT" >/dev/null || true
        fi
        view=$(survey_sentinel "$OWN" "$ADDRESS" ping)
        case $view in *"failover "*) return ;; vote*) ;; *) return ;; esac
        named=$(echo "$view" | pick names vote)
        master=$(present "$named")

        if [ "$master" = "$named" ] && [ "$(cat /data/conf/moved)" = followed ]; then return; fi

        echo followed >/data/conf/moved
        echo "An announce Service has a new address; Sentinel restarts with $master as the master"
        name_master "$master" "$(echo "$view" | pick epoch vote)"
    }


    GROUP_LINE=$(grep -so '^sentinel client-reconfig-script ' /data/conf/sentinel.conf || echo "sentinel monitor $GROUP ")


    keep_group() {
        local pair
        if grep -q "^$GROUP_LINE" /data/conf/sentinel.conf; then return 0; fi
        pair=$(remembered) || return 0
        echo "The group $GROUP was removed from Sentinel, so Sentinel restarts with it"
        sentinel_config "${pair% *}" "${pair#* }" | without_quorum | restart_sentinel
    }


    CALM_SINCE=0 USED_BEFORE='' CALM_FOR=10




    calm_sentinel() {
        local now used most=$((${SENTINEL_MILLICORES:-0} * 4 / 5))
        now=$(date +%s)
        if [ $((now - CALM_SINCE)) -lt "$CALM_FOR" ]; then return 0; fi
        if [ "$most" -eq 0 ] || [ "$most" -gt 500 ]; then most=500; fi
        used=$(sentinel_at localhost info cpu | awk -F: '/^used_cpu_(sys|user):/ { sub(/\r/, ""); sum += $2 } END { if (NR) printf "%.0f", 1000 * sum }')
        if [ -z "$USED_BEFORE" ] || [ $((used - USED_BEFORE)) -le $((most * (now - CALM_SINCE))) ]; then
            CALM_FOR=10
        elif sentinel_at localhost sentinel master "$GROUP" | grep -x -A 1 flags | grep -qx master; then
            echo "Sentinel used $((used - USED_BEFORE)) ms of processor time in $((now - CALM_SINCE)) s; it gets new connections"
            sentinel_at localhost sentinel reset "$GROUP" >/dev/null || true
            CALM_FOR=$((2 * CALM_FOR))
        fi
        CALM_SINCE=$now USED_BEFORE=$used
    }
  users.awk: |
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



    gated && access != "open" && $2 != "redisha-guard" && may_tell_port() {
        print "setuser", $2, "-replconf +replconf|ack +replconf|capa +replconf|ip-address +replconf|rdb-only +replconf|rdb-filter-only",
            "+replconf|version +replconf|set-rdb-client-id"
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
  volume.sh: |
    # volume.sh in redisha's templates/scripts/act has the comments.
    # shellcheck shell=sh disable=SC2153,SC3043



    leave_stale_files() {
        if [ -e "$(path_of dump)" ] && grep -qs ' behind=' /data/in-sync && [ "$(decide further "$(observe_files)")" = dump ]; then
            move_aside stale "$(find "$(path_of aof-folder)" "$(path_of aof)" -type f 2>/dev/null)" && return
            if ! redis-check-rdb "$(path_of dump)" >/dev/null 2>&1; then
                echo "The dump has later writes, but redis-check-rdb does not accept it. Redis loads the older append-only files."
                return 1
            fi
            echo "The append-only files could not be set aside. They are deleted, since the dump is sound and further."
            rm -rf "$(path_of aof-folder)" "$(path_of aof)"
        fi
    }


    leave_copy() {

        tidy_set_aside || true

        FACTS=$(decide facts "$SEEN") set_aside "$1" || return
        rm -f /data/in-sync /data/data-set /data/conf/damaged /data/conf/starts
        forget_divergence
        tidy_set_aside || true

        read_own_copy
    }


    leave_diverged_copy() {
        local reason LAST_ASIDE=
        SEEN=$(printf '%s\n' "$SEEN" "offer member=$ADDRESS $COPY")
        reason=$(decide reason "$SEEN")
        leave_copy "$reason" || return
        if [ "$reason" = diverged ] && [ -n "$LAST_ASIDE" ]; then echo "$LAST_ASIDE" >"$REPLACED"; fi
    }


    tend_set_aside() {
        local copy
        for copy in "$ASIDE"/*Z-newer "$ASIDE"/*Z-other-data-set; do
            if [ -d "$copy" ]; then
                raise_alert SETASIDE
                break
            fi
        done
        tidy_set_aside || true
    }

    tidy_set_aside() {
        local copies copy
        while copies=$(observe_set_aside) && [ -n "$copies" ]; do
            # shellcheck disable=SC2046
            set -- $(decide tidy "$(echo "$copies" | sort -r)")
            if [ "${1-}" != delete ]; then return 0; fi
            copy=$2
            shift 2
            rm -r "$copy" || return
            echo "Deleted $copy: $*."
        done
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
  healthy.sh: |
    # healthy.sh in redisha's templates/scripts/tasks has the comments.
    # shellcheck shell=sh disable=SC3043


    keep_healthy() {
        local pause="$INTERVAL" recorded=yes
        if [ "$LAST" != healthy ]; then
            begin healthy
            rm -f /data/conf/starts /data/conf/damaged
        fi
        settle_gate "$1"
        if [ -e /data/conf/unsynced ]; then
            if ! end_syncing; then reconcile recovering "$SEEN" || true; nap 2; return; fi
            SEEN=$(survey_own)
        fi
        restore_timeout
        if ! await_record; then pause=1 recorded=no; fi
        tend_set_aside

        if ! allow_elections && [ "$(seconds_since_begin)" -lt "$PATIENCE" ]; then nap 0.5; return; fi
        review_hold "$1" || pause=1
        reconcile serving "$SEEN" recorded=$recorded || if [ $? = "$TRY_AGAIN" ]; then pause=1; fi
        tend_divergence
        if ! explain_readiness; then pause=1; fi
        if [ "$1" = "$ADDRESS" ] && [ -n "$JOIN_HOST" ]; then join_as_master; fi
        if { [ "$2" -ge "$REPLICAS" ] || has_stranger_as_peer; } && ! forget_strangers "$1"; then pause=3; fi

        if [ "$1" = "$ADDRESS" ] && is_read_only; then
            if [ "$(decide successor "$(survey)")" != none ]; then hand_over; fi
            pause=3
        fi
        rest "$pause"
    }


    explain_readiness() {
        if [ -e /data/conf/ready ]; then
            rm -f /data/conf/waiting
        elif grep -qs '^holds=' "$COMPARED"; then
            note_wait rejects
        else
            note_wait disk
            return 1
        fi
    }
  recording.sh: |
    # recording.sh in redisha's templates/scripts/tasks has the comments.
    # shellcheck shell=sh disable=SC3043


    record_position() {
        while sleep 0.3; do
            if [ ! -e /data/conf/redis.conf ]; then continue; fi
            if [ -z "$(redis_at localhost ping)" ]; then sleep 0.5; continue; fi
            LIMIT='' redis_at localhost -r 300 -i 1 info | record_replies
        done 2>/dev/null
    }



    record_end() {
        LIMIT=1 redis_at localhost info | record_replies
        if [ "$(LIMIT=1 redis_state)" = master ] && [ "$(LIMIT=1 named_here)" = "$ADDRESS" ]; then remember; fi
    } 2>/dev/null


    record_replies() {
        local record stream master count offset
        FOLDER=$(path_of aof-folder) awk -W interactive -v address="$(own_address)" -v members="$REPLICAS" \
            -v name="$(will_append && next_setting appendfilename appendonly.aof)" \
            -f "$SCRIPTS/record.awk" -f "$SCRIPTS/disk.awk" -f "$SCRIPTS/samples.awk" | while read -r record; do
            case $record in
                outsiders) tend_outsiders </dev/null || true ;;
                behind=*) note_behind "$record" ;;
                errors*) echo "$record" | { read -r _ stream master count && note_errors "$stream" "$master" "$count"; } ;;
                silent*) echo "$record" | { read -r _ master offset && check_link "$master" "$offset"; } & ;;
                replaced*) report_loss "${record#* }" & ;;
                *) write_record "$record checked=yes" ;;
            esac
        done
    }


    report_loss() {
        decide why 'last action=copy' "record $1" "$(survey)" | grep . | with_names
    }


    await_record() {
        local stream _
        stream=$(redis_at localhost info | awk -F '[:\r]' '
            { value[$1] = substr($2, 1, 8) }
            END { print "id=" (value["repl_backlog_active"] == 1 ? value["master_replid"] : ".*") " .* run=" value["run_id"] " " }')
        for _ in 1 2 3 4 5 6 7 8; do
            if head -n 1 /data/in-sync | grep -q " $stream"; then
                store_line /data/data-set "$(first_line /data/conf/history)" || true
                remember || true
                return
            fi
            sleep 0.2
        done
        return 1
    }
  repair.sh: |
    # repair.sh in redisha's templates/scripts/tasks has the comments.
    # shellcheck shell=sh disable=SC2153,SC3043

    repair() {
        local before="$LAST"

        if [ "$before" != 'wait majority' ]; then reconcile recovering "$SEEN" || true; fi
        consider repair
        if [ "$before" = 'wait majority' ] || [ "$ACTION" = 'wait majority' ]; then reconcile recovering "$SEEN" || true; fi
        # shellcheck disable=SC2086
        set -- $ACTION
        case $1 in
            follow) change_role "$2" "$REPLICATION_PORT" || true ;;
            promote) change_role no one || true ;;
            give-way) give_way ;;
            announce) announce "$2" "$3" ;;
            take-over) replace_stranger ;;
            hand-over) hand_over ;;
            accept) lead_with_doubt ;;
            adopt) change_history "$2" ;;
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
            end_syncing || true
        fi

        if [ "$(named_here)" != "$1" ] || ask_failover "$SEEN"; then return 0; fi
        case $2 in
            or-promote) branch_off; change_role no one || true ;;
            or-announce) echo "Sentinel restarts with this member as the master"; name_master "$ADDRESS" "$epoch" ;;
        esac
    }

    branch_off() {
        read_own_copy
        change_history "$(decide branch "${SEEN-}" "offer member=$ADDRESS $COPY")"
        accept_divergence
    }


    lead_with_doubt() {
        local replica
        branch_off
        keep_settings
        for replica in $(echo "$SEEN" | pick member state=replica); do reconnect_clients "$replica" pubsub; done
    }
  start.sh: |
    # start.sh in redisha's templates/scripts/tasks has the comments.
    # shellcheck shell=sh disable=SC2034,SC3043


    PROTOCOL=4

    DAMAGED_RANK=0:0:1


    choose_role() {

        rm -f /data/conf/master
        reconcile waiting '' || true
        DISPLACED=''
        leave_stale_files || true
        read_own_copy

        case $COPY in rank=0:0:0' '* | joins) forget_divergence ;; esac
        begin start
        while :; do

            if [ -e /data/conf/side-news ]; then ACTION=running; return; fi
            offer_copy
            consider start
            if [ "$ACTION" = claim ]; then
                claim
                consider start
            fi

            case $ACTION:$SEEN in replica*"offer member=$ADDRESS "*) ;; replica*) ACTION='wait offer' ;; esac
            case $ACTION in
                master | replica* | join* | running) return ;;
                failover) ask_failover "$SEEN" || true ;;
                give-way*) give_way ;;
                displace) displace ;;
                announce*) announce "$(echo "$ACTION" | cut -d ' ' -f 2)" "${ACTION##* }" ;;
                'set-aside diverged') leave_diverged_copy || true ;;
                set-aside*) leave_copy "${ACTION#* }" || true ;;
            esac
            withdraw_claim
            keep_door
            reconcile waiting "$SEEN" || true
            if [ "$TIMES" -lt 5 ]; then
                nap 0.5
            else
                calm_sentinel
                follow_addresses
                keep_group
                nap 1
            fi
        done
    }

    offer_copy() {
        if [ "$COPY" = joins ]; then
            offer joins
        elif [ -e /data/conf/damaged ]; then
            offer "rank=$DAMAGED_RANK keys=no protocol=$PROTOCOL"
        elif is_diverged; then

            offer "rank=$DAMAGED_RANK keys=no diverged=yes marked=$(echo "offer $COPY" | pick rank)@$(echo "offer $COPY" | pick at) protocol=$PROTOCOL"
        else
            offer "$COPY protocol=$PROTOCOL${DISPLACED:+ displaces=$DISPLACED}${SIDE:+ $(side_fields)}"
        fi
    }


    displace() {
        local master member members
        master=$(echo "$SEEN" | agreed)
        if [ "$(redis_at "$master" client pause "$PAUSE" write)" != OK ]; then return 0; fi
        consider start
        if [ "$ACTION" = displace ] && [ "$(echo "$SEEN" | agreed)" = "$master" ]; then
            members="$(echo "$SEEN" | pick member state=replica | tr '\n' ' ')$master"
            say "The master $master has no key, and this member has data that it lacks. These members restart: $members"
            DISPLACED=$(echo "$DISPLACED $members" | tr -s ', ' '\n' | grep . | sort -u | tr '\n' ,)
            offer_copy
            for member in $members; do redis_at "$member" shutdown nosave >/dev/null || true; done
        fi
        redis_at "$master" client unpause >/dev/null || true
    }


    configure() {
        if [ "$1" = running ]; then return 0; fi
        if [ "$1" != master ] && [ -e /data/conf/damaged ]; then leave_copy damaged; fi
        rm -f /data/conf/history /data/conf/unsynced "$GATE" "$COMPARED"

        if [ "$COPY" != joins ]; then
            if [ "$1" = master ]; then begin_branch; else agree_to_copy "${3-}"; fi
        fi
        write_config "$@"
    }

    begin_branch() {
        local history
        history=$(decide branch "${SEEN-}" "offer member=$ADDRESS $COPY")
        if [ -n "${SIDE-}" ]; then history=$(name_skipped_branch "$history"); fi
        begin_record "$history" || true
        note_history "$history" || true
        accept_divergence
        if can_gate; then echo closed >"$GATE"; fi
    }


    agree_to_copy() {
        local keys="$1"

        # shellcheck disable=SC2046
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
        forget_divergence
        rm -f /data/conf/unsynced
        if ! can_gate; then rm -f "$GATE"; fi
        write_config master
    }


    write_config() {
        local phase=recovering
        case $1 in join) phase=joining ;; standby) phase=copying ;; esac
        case $1:${2-} in
            master:) echo "$POD ($ADDRESS) starts as master" ;;
            standby:) echo "$POD ($ADDRESS) starts as part of the standby" ;;
            "join:$ADDRESS") echo "$POD ($ADDRESS) starts as replica of $JOIN_HOST:${JOIN_PORT:?}" ;;
            *) say "$POD ($ADDRESS) starts as replica of $2" ;;
        esac >&2
        {
            echo '# guarded: the container split-brain-fix decides the role'

            echo 'rdb-del-sync-files yes'
            server_config redis
            own_settings
            first_settings $phase
            gate_users | sed 's/^/user /'
            if [ "${2:-$ADDRESS}" != "$ADDRESS" ]; then echo "replicaof $2 $REPLICATION_PORT"; fi
            case $1 in join) join_config "$2" ;; standby) standby_config ;; esac
        } >/data/conf/redis.conf.new
        mv /data/conf/redis.conf.new /data/conf/redis.conf
        reconcile $phase '' || true
    }

    start_redis() {
        local left=50
        choose_role
        # shellcheck disable=SC2086
        configure $ACTION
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
  fix-split-brain.sh: |
    #!/bin/sh
    # fix-split-brain.sh in redisha's templates/scripts/guard has the comments.

    # shellcheck source=/dev/null disable=SC2034,SC2094,SC2317,SC2329,SC3043
    set -eu
    umask 077
    . "${0%/*}/own_copy.sh"
    . "$SCRIPTS/layers.sh"
    . "$SCRIPTS/replace.sh"
    if follows_secrets; then . "$SCRIPTS/secrets.sh"; fi

    if [ -e "$SCRIPTS/join.sh" ]; then . "$SCRIPTS/join.sh"; else JOIN_HOST=; fi
    if [ -e "$SCRIPTS/standby.sh" ] && [ -e "$SCRIPTS/standby_settings.sh" ]; then . "$SCRIPTS/standby.sh"; else SIDE=; fi
    if [ -e "$SCRIPTS/live_settings.sh" ]; then . "$SCRIPTS/live_settings.sh"; fi



    await_stop() {
        local spare=$((HAND_OVER_SECONDS - LAST_SECONDS)) swap=$((3 * LIMIT))


        trap '' TERM
        read -r _ || return 0
        (
            trap - TERM

            { timeout $((spare > swap ? spare : swap)) cat || true; } 2>/dev/null
            end_jobs
            end_process claim
            ADDRESS=$(own_address)
            stop </dev/null
        )

        return 0
    }



    pass_on_signal() {
        trap '' TERM INT
        if [ $! != "$STOPPER" ]; then kill -KILL $! || true; fi
        echo >&9
        exec 9>&-
        wait "$STOPPER"
    } 2>/dev/null

    ADDRESS=$(await_address "$OWN")
    if [ ! -s /data/conf/addresses ]; then note_addresses first_address; fi
    rm -f /data/conf/stopped
    choose_folder
    forget_processes


    pipes=$(make_pipes stop)
    exec 9<>"$pipes/stop" 8<"$pipes/stop"
    rm -r "$pipes"
    (exec <&8 8<&- 9>&- && await_stop) &
    STOPPER=$!
    exec 8<&-

    trap 'pass_on_signal; exit 0' TERM INT
    while :; do
        make_rounds &
        if wait $! 2>/dev/null; then status=0; else status=$?; fi

        if ! rm "$PROCESSES/restart" 2>/dev/null; then break; fi
    done
    kill -KILL "$STOPPER" || true
    exit "$status"
  layers.sh: |
    # layers.sh in redisha's templates/scripts/guard has the comments.
    # shellcheck shell=sh source=/dev/null

    for part in redisha.sh lines.sh release_id.sh \
        redis_conf.sh set_aside.sh data_files.sh record.sh mark.sh gate.sh door.sh sentinel_conf.sh processes.sh pauses.sh rounds.sh \
        observe.sh questions.sh files.sh abilities.sh \
        decide.sh \
        act.sh offers.sh sentinels.sh proxies.sh write_block.sh member.sh own_state.sh volume.sh diverged.sh outsiders.sh dead_link.sh \
        peers.sh strangers.sh upkeep.sh connections.sh swap_roles.sh \
        start.sh hand_over.sh step_down.sh recording.sh healthy.sh repair.sh \
        stuck.sh loop.sh; do
        . "$SCRIPTS/$part"
    done
  loop.sh: |
    # loop.sh in redisha's templates/scripts/guard has the comments.
    # shellcheck shell=sh disable=SC2034,SC3043


    make_rounds() {
        forget_processes
        expect_round 0

        read -r LOOP _ </proc/self/stat || LOOP=
        recover_restore
        take_over_links || true
        allow_rejections || true
        start_jobs
        begin start
        while :; do
            if [ -e /data/conf/woken ]; then rm -f /data/conf/woken; fi
            expect_round 0
            restore_if_requested
            calm_sentinel
            follow_addresses
            keep_group
            keep_door
            SEEN=$(survey_own)
            ACTION=$(decide check "$SEEN")
            if [ -n "$SIDE" ] && standby_step; then
                continue
            elif is_standby; then
                note_wait forgotten
                nap 5
            elif [ "$ACTION" = start ]; then
                start_redis
            elif [ -n "$JOIN_HOST" ] && join_step; then
                nap 1
            else
                case $SEEN in *state=master* | *state=replica* | *state=refusing*) keep_users || true; keep_settings ;; esac
                # shellcheck disable=SC2086
                if [ "$ACTION" = repair ] || is_outside ${ACTION#healthy }; then repair; else keep_healthy ${ACTION#healthy }; fi
            fi
        done
    }

    start_jobs() {
        local name
        if [ -n "$LOOP" ]; then start_job watch_rounds; fi
        start_job watch_addresses
        start_job record_position
        if follows_secrets; then start_job follow_secrets; fi
        if [ -n "${LIVE_LIST-}" ]; then start_live_settings; fi
        if [ -n "$SIDE" ]; then start_job watch_other_side && start_job listen_for_calls; fi
        if [ "$REPLICAS" -gt 1 ]; then
            open_events
            for name in $MEMBERS; do start_job listen_to_sentinel "$name"; done
            start_job watch_elections
        fi
    }
---
# Source: redisha/scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis-ha-scripts-secrets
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
  secrets.sh: |
    # secrets.sh in redisha's templates/scripts/secrets has the comments.
    # shellcheck shell=sh source=/dev/null disable=SC2034,SC2153,SC3043


    if [ ! -e "$STATE/secret_settings.sh" ]; then cp /readonly-config/secret_settings.sh "$STATE"; fi
    . "$STATE/secret_settings.sh"
    for part in access.sh passwords.sh accounts.sh logins.sh limits.sh certificates.sh; do . "${SCRIPTS:-/readonly-config}/$part"; done


    wants_limits() {
        [ -n "${LIMITS_SENTINEL-}" ] && [ "$(pod_access sentinel)" = open ] && [ -e "$STATE/redis.password" ] &&
            ! configures sentinel 'user +.?default.? |aclfile|include|requirepass|rename-command +.?(acl|auth|sentinel)|sentinel +sentinel-'
    }


    prepare_secrets() {
        local server
        if [ ! -e "$STATE/hashes" ]; then
            cp -f /readonly-config/redis.conf /readonly-config/sentinel.conf "$STATE"
            create_pod_passwords
            restore_hashes
        fi
        each_password take_password
        for server in $PROTECTED; do join_access "$server" join "${1-}"; done
        if wants_limits; then write_member_login login; fi
        links sentinel >"$STATE/sentinel.links"
        link_commands sentinel >"$STATE/sentinel.link-sent"
        if [ -n "$TLS_SECRET" ]; then
            require_certificates
            copy_certificates /tls-certs "$STATE/tls"
            copy_certificates "$STATE/tls" "$STATE/tls-new"
        fi
    }


    with_secrets() {
        rm -f "$STATE/$1.user-sent" "$STATE/redis.link-sent" "$STATE/checked"
        sed "${TLS_SECRET:+/^[[:space:]]*tls-/s| \(\"*\)/tls-certs/| \1$STATE/tls/|}" | with_accounts "$1" |
            if [ "$1" = redis ]; then with_acl_command; else cat; fi
        if [ "$1" != redis ]; then return 0; fi
        if has_acl_file redis; then rm -f "$STATE/redis.local"; else use_guard_user; fi
    }


    follow_passwords() {
        local server behind='' result=0
        each_password take_password
        save_hashes
        for server in $PROTECTED; do
            if ! follow_access "$server" "$1"; then result=2; fi
            update_server "$server" user
            if ! follow_login "$server" "$1"; then behind="$behind $server" result=2; fi
        done
        if is_limited; then
            update_server sentinel user
            if ! follow_login sentinel "$1"; then behind="$behind redis" result=2; fi
            end_failed_logins
        fi
        expire_passwords "$behind"
        for server in redis sentinel; do
            if ! update_server $server user || ! update_server $server link; then result=1; fi
        done
        return $result
    }


    has_news() {
        local volume
        for volume in /readonly-config /run/redisha/passwords /tls-certs "$PEERS"; do
            # shellcheck disable=SC3013
            if [ -e "$volume" ] && ! [ "$volume" -ot "$STATE/checked" ]; then return 0; fi
        done
        return 1
    }


    earliest() {
        printf '%s\n' "$@" | sort -n | head -n 1
    }


    follow_secrets() {
        local peers server expiry due=0 failures=0
        set +e
        peers=$(echo "$MEMBERS" | tr ' ' '\n' | grep -vxF "$OWN")
        while sleep 4; do
            due=$((due - 4))

            if [ -e /data/conf/ready ] && [ ! -e "$STATE/matched" ]; then
                for server in $PROTECTED; do join_access "$server" rejoin "$peers"; done
                : >"$STATE/matched"
                due=0
            fi
            if [ "$due" -gt 0 ] && ! has_news; then continue; fi
            touch "$STATE/checked"
            due=$REFRESH
            if [ -n "$PROTECTED" ]; then
                follow_passwords "$peers"
                case $? in
                    0) failures=0 ;;
                    1) failures=$((failures + 1)) due=$(earliest "$failures" 15) ;;
                    *) failures=0 due=0 ;;
                esac
                if [ "$failures" = 15 ]; then
                    echo "Redis or Sentinel does not run, or refuses the commands ACL and CONFIG that keep its passwords current" >&2
                fi
                expiry=$(next_expiry)
                if [ -n "$expiry" ]; then due=$(earliest "$due" $((expiry - $(date +%s)))); fi
            fi
            if [ -n "$TLS_SECRET" ]; then
                if [ ! -e /data/conf/redis.conf ]; then explain_certificates; fi
                if ! take_certificates; then due=$(earliest "$due" 30); fi
                if ! load_certificates; then due=$(earliest "$due" 8); fi
            fi
        done
    }
  passwords.sh: |
    # passwords.sh in redisha's templates/scripts/secrets has the comments.



    # shellcheck shell=sh disable=SC2034,SC3043


    SAVED_HASHES=/data/conf-logins/accepted

    REFRESH=300

    SKEW=180


    secret_password() {
        local given=

        if ! IFS= read -r given <"/run/redisha/passwords/$1"; then
            case $given in '' | *"$(printf '\r')"*) ;; *) printf %s "$given"; return 0 ;; esac
        fi
        echo "The password in the Secret $2, key $3, is empty or has a line break. Create it again with --from-literal, or with" \
            "printf instead of echo." >&2
        return 1
    }


    put() {
        cat >"$1.new" && mv "$1.new" "$1"
    }

    hash_of() {
        printf %s "$1" | sha256sum | cut -c -64
    }

    random_password() {
        head -c 32 /dev/urandom | sha256sum | cut -c -64
    }


    quoted() {
        printf '"%s"' "$(printf %s "$1" | sed 's/[\\"]/\\&/g')"
    }


    restore_hashes() {
        if [ -s $SAVED_HASHES ]; then
            awk -v last="$(($(stat -c %Y $SAVED_HASHES) + REFRESH))" -v now="$(date +%s)" -v overlap="$OVERLAP" '
                $3 == "current" || $3 + 0 > now + overlap { $3 = sprintf("%.0f", (last < now ? last : now) + overlap) }
                NF == 3 && length($2) == 64 && $3 + 0 > now' $SAVED_HASHES
        fi >"$STATE/hashes"
    }


    save_hashes() {
        { mkdir -p "${SAVED_HASHES%/*}" && put $SAVED_HASHES <"$STATE/hashes" && sync $SAVED_HASHES; } 2>/dev/null || true
    }



    check_change() {
        case $1:$4 in user-*) return 0 ;; *[[:cntrl:]]*) ;; *) return 0 ;; esac
        if ! grep -q "^$1 " "$STATE/hashes" || grep -q "^$1 $(hash_of "$4") " "$STATE/hashes"; then return 0; fi
        echo "The new password in the Secret $2, key $3, has a tab or another control character. Use printable characters only." >&2
        return 1
    }


    take_password() {
        local given
        given=$(secret_password "$@") || return 1
        check_change "$1" "$2" "$3" "$given" || return 1
        if [ -e "$STATE/$1.password" ]; then
            if [ "$given" = "$(cat "$STATE/$1.password")" ]; then return 0; fi
            echo "The Secret $2 has a new password in the key $3; the one before is accepted for $OVERLAP s more"
        fi
        HASH=$(hash_of "$given") awk -v name="$1" -v until="$(($(date +%s) + OVERLAP))" '
            $1 == name && $3 == "current" { $3 = until }
            $1 != name || $2 != ENVIRON["HASH"]
            END { print name, ENVIRON["HASH"], "current" }' "$STATE/hashes" | put "$STATE/hashes"
        printf %s "$given" | put "$STATE/$1.password"
    }


    expire_passwords() {
        awk -v now="$(date +%s)" -v kept=" $1 " '
            $3 ~ /^[0-9]/ && index(kept, " " $1 " ") && $3 < now + 10 { $3 = sprintf("%.0f", now + 10) }
            $3 ~ /^[0-9]/ && $3 <= now { $3 = "expired"; print "An earlier password of " $1 " is refused from now on" | "cat >&2" }
            { print }' "$STATE/hashes" | put "$STATE/hashes"
    }


    next_expiry() {
        awk '$3 ~ /^[0-9]/ { print $3 }' "$STATE/hashes" | sort -n | head -n 1
    }


    password_rules() {
        awk -v name="$1" '$1 == name { printf " #%s%s", $2, ($3 == "expired" ? " !" $2 : "") }' "$STATE/hashes"
    }
  accounts.sh: |
    # accounts.sh in redisha's templates/scripts/secrets has the comments.




    # shellcheck shell=sh disable=SC2154,SC3043


    RELEASE_RULES='&__sentinel__:hello &redisha* +ping +info +role +config +client +replicaof +slaveof +failover +psync +sync'
    RELEASE_RULES="$RELEASE_RULES +replconf +multi +exec +discard +wait +publish +subscribe +psubscribe +unsubscribe +script|kill +save +bgsave"
    RELEASE_RULES="$RELEASE_RULES +bgrewriteaof +dbsize +select +time +module|list +shutdown +pubsub +command"
    RELEASE_RULES="$RELEASE_RULES ~redisha* +eval +get +set +del +unlink +incr +expire +rpush +llen +lrange"

    EXPORTER_RULES='+ping +info +select +command|info +client|setname +client|list +slowlog +latency'

    mark_of() {
        if [ "$1" = redis ]; then echo replace-default-auth; else echo replace-default-sentinel-auth; fi
    }


    configures() {
        grep -qiE "^[[:space:]]*($2)" "$STATE/$1.conf"
    }


    has_acl_file() {
        configures "$1" 'aclfile[[:space:]]+"?[^"]|include'
    }


    has_guard_user() {
        [ -e "$STATE/$1.opened" ] || [ "$(pod_access "$1")" = off ]
    }



    hiding_rules() {
        local each
        if [ "$1" = redis ]; then
            echo '-acl -debug -module -config +config|set +config|rewrite +module|list +replconf'
        elif redis-server --version | grep -q ' v=6\.'; then
            printf %s '-acl -sentinel'
            for each in master masters replicas slaves sentinels get-master-addr-by-name is-master-down-by-addr ckquorum failover reset set; do
                printf %s " +sentinel|$each"
            done
        else
            echo '-acl -sentinel|config'
        fi
    }


    default_rules() {
        case $(cat "$STATE/$1.access") in
            open) printf %s 'on nopass' ;;
            off) printf %s "off$(password_rules "$1")" ;;
            *) printf %s "on$(password_rules "$1")" ;;
        esac
        if grep -qx open "$STATE/$1.access" || [ -e "$STATE/$1.disconnect" ]; then
            printf %s " $(hiding_rules "$1")"
        elif [ -e "$STATE/$1.opened" ]; then
            if [ "$1" = redis ]; then printf %s ' +acl +debug +module +config'; else printf %s ' +acl +sentinel'; fi
            awk '$1 == "user" && $2 == "default" { for (i = 3; i <= NF; i++) if ($i ~ /^([-+]|allcommands$)/) printf " %s", $i }' "$STATE/$1.conf"
        fi
    }


    shared_users() {
        if [ "$1" = sentinel ] && is_limited; then echo "default $(anonymous_rules)"; fi
        if [ ! -e "$STATE/$1.access" ]; then return 0; fi
        RULES=$(password_rules "$1") awk -v mark="$(mark_of "$1")" '
            $1 == "user" && $2 != "default" && index($0, mark) { print $2 ENVIRON["RULES"] }' "$STATE/$1.conf"
        printf '%s\n' "default $(default_rules "$1")"
    }


    own_users() {
        if has_guard_user "$1"; then echo "redisha-guard reset on #$(hash_of "$(cat "$STATE/guard.password")") ~* &* +@all"; fi
        if [ "$1" = sentinel ] && is_limited; then privileged_users; fi
        if [ "$1" != redis ]; then return 0; fi
        each_password user_of_values
        if [ "$HAS_ACCOUNT" = true ]; then echo "redisha reset resetchannels on$(password_rules redis) $RELEASE_RULES"; fi
        if [ -n "$EXPORTER_ADDRESS" ]; then
            printf %s "redisha-exporter reset on #$(hash_of "$(cat "$STATE/exporter.password")") $EXPORTER_KEY_RULES $EXPORTER_RULES"

            if redis-server --version | grep -qE '^Valkey .*v=(8\.[1-9]|9|[1-9][0-9])'; then echo ' +commandlog|len'; else echo; fi
        fi
    }


    user_of_values() {
        case $1 in user-*) printf '%s\n' "${1#user-} reset resetchannels on $4$(password_rules "$1")" ;; esac
    }


    leaves_to_pod() {
        configures "$1" "$2.*replace-default-auth" || ! configures "$1" "$2|include"
    }


    links() {
        local login_user login_password
        if [ -e "$STATE/redis.login" ]; then
            read_login redis
            if [ "$1" = redis ]; then
                if grep -qsx closed "$GATE"; then login_user=$(gate_name "$login_user"); fi
                if ! configures redis '(master|primary)user' && ! is_standby; then echo "masteruser $login_user"; fi
                if leaves_to_pod redis '(master|primary)auth'; then printf '%s\n' "masterauth $(quoted "$login_password")"; fi
            elif leaves_to_pod sentinel 'sentinel auth-pass'; then
                if ! configures sentinel 'sentinel auth-user'; then echo "sentinel auth-user $GROUP $login_user"; fi
                printf '%s\n' "sentinel auth-pass $GROUP $(quoted "$login_password")"
            fi
        fi
        if [ "$1" = sentinel ] && [ -e "$STATE/sentinel.login" ] && ! configures sentinel 'sentinel sentinel-(user|pass)'; then
            read_login sentinel
            printf '%s\n' "sentinel sentinel-user $login_user" "sentinel sentinel-pass $(quoted "$login_password")"
        fi
    }


    with_accounts() {
        if has_acl_file "$1"; then
            cat
            if grep -qsxE 'password|off' "$STATE/$1.access"; then printf '%s\n' "requirepass $(quoted "$(cat "$STATE/$1.password")")"; fi
        else
            SHARED=$(shared_users "$1") awk '
                BEGIN { for (n = split(ENVIRON["SHARED"], lines, "\n"); n; n--) { $0 = lines[n]; name = $1; $1 = ""; more[name] = $0 } }
                { name = $2; gsub(/["\047]/, "", name) }
                tolower($1) == "user" && name in more { sub(/\r$/, ""); $0 = $0 more[name]; delete more[name] }
                { print }
                END { if ("default" in more) print "user default ~* &* +@all" more["default"] }'
            own_users "$1" | sed 's/^/user /'
        fi
        if grep -qsx open "$STATE/$1.access"; then echo 'protected-mode no'; fi
        links "$1"
    }



    with_acl_command() {
        rm -f "$STATE/acl-command"
        SECRET=$(random_password) awk -v file="$STATE/acl-command" '
            tolower($0) ~ /^[ \t]*rename-command[ \t]+["\047]?acl["\047]?[ \t]/ {
                gsub(/["\047\r]/, "")
                if (NF < 3) $3 = ENVIRON["SECRET"]
                print $3 >file
            }
            { print }'
    }


    use_guard_user() {
        if has_guard_user redis; then printf '%s\n' redisha-guard "$(cat "$STATE/guard.password")" | put "$STATE/redis.local"; fi
    }

    user_commands() {
        local acl=acl
        if [ "$1" = redis ] && [ -s "$STATE/acl-command" ]; then acl=$(cat "$STATE/acl-command"); fi
        if [ "$1" = redis ] && grep -qsx open "$STATE/redis.access"; then echo 'config set protected-mode no'; fi
        { own_users "$1"; shared_users "$1"; if [ "$1" = redis ]; then gate_users; fi; } | ACL=$acl awk '{ print ENVIRON["ACL"], "setuser", $0 }'
        if [ -e "$STATE/$1.disconnect" ]; then echo 'client kill user default'; fi
        if [ "$1" = redis ] && [ -e "$STATE/$1.disconnect" ] && [ -e "$GATE" ]; then echo "client kill user $(gate_name open)"; fi
        if [ "$1" = sentinel ]; then echo 'sentinel flushconfig'; fi
    }


    link_commands() {
        local hide=false
        if [ "$1" = sentinel ] && is_limited && redis-server --version | grep -q ' v=6\.'; then hide=true; fi
        if $hide; then echo 'acl setuser default resetchannels'; fi
        links "$1" | sed -e 's/^master/config set &/' -e 's/^sentinel \(auth-[a-z]*\) \([^ ]*\)/sentinel set \2 \1/' \
            -e 's/^sentinel sentinel-/sentinel config set sentinel-/'
        if $hide; then printf '%s\n' 'acl setuser default allchannels' 'sentinel flushconfig'; fi
    }



    command_server() {
        local first=ping
        if has_guard_user "$1"; then first="auth redisha-guard $(cat "$STATE/guard.password")"; fi
        [ "$(printf '%s\n' "$first" "$2" | LOGIN_FILE=$STATE/$1.login "$1_at" localhost | sed 1d | grep -cxE 'OK|[0-9]+')" = \
            "$(printf '%s\n' "$2" | grep -c .)" ]
    }


    update_server() {
        local commands
        commands=$("$2_commands" "$1")
        if [ "$commands" = "$(cat "$STATE/$1.$2-sent" 2>/dev/null)" ]; then return 0; fi
        command_server "$1" "$commands" || return 1
        printf '%s\n' "$commands" >"$STATE/$1.$2-sent"
        if [ "$1 $2" = 'redis user' ]; then use_guard_user; wake_guard; fi
        if [ "$2" = user ] && [ -e "$STATE/$1.disconnect" ]; then
            rm "$STATE/$1.disconnect"
            update_server "$1" user
        fi
    }


    create_pod_passwords() {
        local password
        random_password >"$STATE/guard.password"
        if [ -z "$EXPORTER_ADDRESS" ]; then return 0; fi
        password=$(random_password | tee "$STATE/exporter.password")

        printf '{"%s": "%s", "%s": "%s"}\n' "$EXPORTER_ADDRESS" "$password" \
            "${EXPORTER_ADDRESS%%/*}//redisha-exporter@${EXPORTER_ADDRESS##*/}" "$password" >"$STATE/exporter.json"
        chmod 644 "$STATE/exporter.json"
    }
  logins.sh: |
    # logins.sh in redisha's templates/scripts/secrets has the comments.

    # shellcheck shell=sh disable=SC3043


    write_login() {
        printf '%s\n' "$2" "$(cat "$STATE/$1.password")" | put "$STATE/$1.$3"
    }


    user_for() {
        if [ "$1" = off ]; then echo "$AUTH_USER"; else echo default; fi
    }



    survey_access() {
        local peer login=/dev/null question='config get masteruser'
        if [ "$1" = sentinel ]; then question='sentinel config get sentinel-user'; fi
        if [ "$2" = password ]; then
            write_login "$1" default default
            login=$STATE/$1.default
        fi
        {
            for peer in $3; do
                # shellcheck disable=SC2086
                ask_as "$1" "$login" "$(host_of "$peer")" $question &

                if [ "$1" = sentinel ]; then ask_as "$1" "$login" "$(host_of "$peer")" acl users & fi
            done
            wait
        } | awk -v access="$2" '
            $1 == "masteruser" { sub(/^open@.*|@.*/, "", $2) }
            $1 == "sentinel-user" { sub(/^member@.*/, "", $2) }
            $1 ~ /^(master|sentinel-)user$/ { granted = 1; if ($2 == "" || (access == "password" && $2 == "default")) needed = 1 }
            / member@/ { needed = 1 }
            /NOPERM/ { granted = 1 }
            $1 == "refused" { refused = 1 }
            END { print access "=" (needed && refused ? "mixed" : needed ? "needed" : refused ? "refused" : granted ? "granted" : "unknown") }'
    }


    survey_below() {
        survey_access "$1" open "$2"
        if [ "$(pod_access "$1")" = off ]; then survey_access "$1" password "$2"; fi
    }


    recent_access() {
        local earlier='' since=0
        if [ -s "$SAVED_LOGINS/$1" ]; then read -r _ earlier since <"$SAVED_LOGINS/$1"; fi
        if [ $((${since:-0} + OVERLAP)) -gt "$(date +%s)" ] && [ -n "$earlier" ]; then echo "$earlier"; else volume_access "$1"; fi
    }

    begin_overlap() {
        echo $(($(date +%s) + OVERLAP)) >"$STATE/$1.access-until"
    }


    set_access() {
        if [ "$2" = open ]; then : >"$STATE/$1.opened"; fi
        echo "$2" | put "$STATE/$1.access"
    }


    join_access() {
        local access goal
        if [ ! -e "$STATE/$1.had" ]; then recent_access "$1" >"$STATE/$1.had"; fi
        # shellcheck disable=SC2046
        access=$(decide_access "$1" "question=$2" "had=$(cat "$STATE/$1.had")" $(survey_below "$1" "$3"))
        goal=$(decide_access "$1" question=goal)
        if [ -z "$access" ] || { [ "$2" = rejoin ] && [ "$access" = "$goal" ]; }; then return 0; fi
        set_access "$1" "$access"
        if [ "$goal" != open ]; then save_access "$1" "$access"; fi
        begin_overlap "$1"
        write_login "$1" "$(user_for "$access")" login
        if [ "$access" != "$goal" ]; then
            echo "The user 'default' of $1 has the access '$access' as on other members, until $OVERLAP s after all are updated"
        fi
    }


    follow_access() {
        local now goal next phase=runs others=
        now=$(cat "$STATE/$1.access")
        goal=$(decide_access "$1" question=goal)
        if [ "$now" != "$goal" ]; then
            if [ "$now" != off ]; then others=$(survey_access "$1" "$now" "$2"); fi
            if [ "$now" = password ] && [ "$(head -n 1 "$STATE/$1.login")" = default ]; then others="$now=needed"; fi
            if [ "$(date +%s)" -ge "$(cat "$STATE/$1.access-until")" ]; then phase=over; fi
            next=$(decide_access "$1" question=follow "now=$now" "had=$(volume_access "$1")" overlap=$phase "$others")
            case $next in
                *extend) begin_overlap "$1" ;;
                '' | "$now") ;;
                *)
                    if [ "$now" = open ] || [ "$next" = off ]; then : >"$STATE/$1.disconnect"; fi
                    echo "The user 'default' of $1 has the access '$next' from now on"
                    now=$next
                    ;;
            esac
        fi
        set_access "$1" "$now"

        case $(volume_access "$1"):$now in
            unknown:* | open:* | *:off) save_access "$1" "$now" ;;
        esac
        [ "$now" = "$goal" ]
    }


    follow_login() {
        local peer host
        if [ "$1" = sentinel ] && is_limited; then
            write_member_login next
        else
            write_login "$1" "$(user_for "$(decide_access "$1" question=goal)")" next
        fi
        if [ "$(cat "$STATE/$1.next")" = "$(cat "$STATE/$1.login")" ]; then return 0; fi
        case $(ask_as "$1" "$STATE/$1.next" localhost ping) in refused | '') return 1 ;; esac

        if [ "$(ask_as "$1" "$STATE/$1.login" localhost ping)" != refused ]; then
            for peer in $2; do
                host=$(host_of "$peer")
                if [ "$(ask_as "$1" "$STATE/$1.next" "$host" ping)" = refused ] &&
                    [ "$(ask_as "$1" "$STATE/$1.login" "$host" ping)" != refused ]; then return 1; fi
            done

            if leads_failover localhost; then return 1; fi
        fi
        mv "$STATE/$1.next" "$STATE/$1.login"
        links sentinel | put "$STATE/sentinel.links"
        echo "This member uses the new login for $1"
    }


    leads_failover() {
        sentinel_at "$1" sentinel master "$GROUP" | grep -q failover_in_progress
    }
  limits.sh: |
    # limits.sh in redisha's templates/scripts/secrets has the comments.

    # shellcheck shell=sh disable=SC3043



    ASKING_RULES='+@connection -@dangerous +@pubsub -publish +info +role +acl|users +client|list +client|id +client|getname +client|setname'
    QUESTIONS_TO_SENTINEL='master masters replicas slaves sentinels get-master-addr-by-name ckquorum myid'

    VOTING_RULES='+publish +sentinel|is-master-down-by-addr +sentinel|failover +sentinel|set'


    write_member_login() {
        printf '%s\n' "member@$RELEASE_ID" "$(cat "$STATE/redis.password")" | put "$STATE/sentinel.$1"
    }


    anonymous_rules() {
        local each questions="$QUESTIONS_TO_SENTINEL"
        if redis-server --version | grep -qE '^Valkey .*v=([89]|[1-9][0-9])'; then
            questions="$questions primary primaries get-primary-addr-by-name"
        fi
        printf %s "on nopass -@all $ASKING_RULES"
        for each in $questions; do printf %s " +sentinel|$each"; done
        if has_peer_without_login; then printf %s " $VOTING_RULES"; fi
    }


    privileged_users() {
        local name
        for name in "member@$RELEASE_ID" redisha-admin; do echo "$name reset on$(password_rules redis) ~* &* +@all"; done
    }



    end_failed_logins() {
        if has_peer_without_login; then return 0; fi
        sentinel_at localhost client list </dev/null |
            awk '/ name=sentinel-[^ ]*-cmd / && / user=default / { print "client kill id", substr($1, 4) }' |
            sentinel_at localhost >/dev/null
    }
  certificates.sh: |
    # certificates.sh in redisha's templates/scripts/secrets has the comments.
    # shellcheck shell=sh disable=SC3043


    copy_certificates() (
        umask 022
        rm -rf "$2" && mkdir "$2" && cp -L "$1"/* "$2"
    )


    same_files() {
        # shellcheck disable=SC2086
        [ "$(cd "$1" 2>/dev/null && sha256sum ./${3:-*})" = "$(cd "$2" && sha256sum ./${3:-*})" ]
    }


    missing_key() {
        local file
        for file in $TLS_CERT $TLS_KEY $TLS_CA; do
            if [ -s "$1/${file##*/}" ]; then continue; fi
            if [ -n "$REDIS_TLS$SENTINEL_TLS" ] || configures redis "tls-.*$file" || configures sentinel "tls-.*$file"; then
                echo "${file##*/}"
                return
            fi
        done
    }

    require_certificates() {
        local key
        key=$(missing_key /tls-certs)
        if [ -z "$key" ]; then return 0; fi
        if [ "$key" = "${TLS_CA##*/}" ]; then
            echo "The Secret $TLS_SECRET has nothing in its key $key. Add the certificate of the CA there, or name its key in tls.caCertFile." \
                "Neither 'kubectl create secret tls' nor an ACME issuer writes one."
        else
            echo "The Secret $TLS_SECRET has nothing in its key $key. Name the keys that it has in tls.certFile and tls.keyFile."
        fi >&2
        exit 1
    }


    checks_members() {
        if configures "$1" 'tls-auth-clients +"?no'; then return 1; fi
        if [ -n "$2" ]; then return 0; fi
        configures "$1" 'tls-replication +"?yes' && ! configures "$1" tls-client-cert-file
    }


    trial_config() {
        printf '%s\n' 'port 0' 'bind localhost' "tls-port $2" 'save ""' "dir $1" 'loglevel warning' "requirepass $(random_password)" \
            "tls-cert-file ${TLS_CERT##*/}" "tls-key-file ${TLS_KEY##*/}"
        if [ -n "$TLS_CA" ]; then
            printf '%s\n' 'tls-auth-clients optional' "tls-ca-cert-file ${TLS_CA##*/}"
        else
            echo 'tls-auth-clients no'
        fi

        grep -iE '^[[:space:]]*tls-(protocols|ciphers|ciphersuites) ' "$STATE/redis.conf" || true
    }


    ask_trial() {
        local folder="$1" port="$2"
        shift 2
        if [ -n "$TLS_CA" ]; then set -- ${ANY_NAME:+"$ANY_NAME"} --cacert "$folder/${TLS_CA##*/}" "$@"; else set -- --insecure "$@"; fi
        (exec_cli '' '' false --tls "$@" -h localhost -p "$port" ping) 2>&1
    }


    trial_problem() {
        local answer
        for _ in 1 2 3 4 5 6 7 8 9 10; do
            sleep 0.3
            answer=$(ask_trial "$1" "$2")
            case $answer in NOAUTH* | *verify*) break ;; esac
        done
        if [ "${answer#NOAUTH}" = "$answer" ]; then
            grep -m 1 -o 'Failed to .*' "$STATE/trial.log" ||
                echo "it must be valid now and for servers, and ${TLS_CA##*/} must have the root of its chain, not only an intermediate CA" \
                    "($(echo "${answer##*: }" | head -n 1))"
        elif checks_members redis "$REDIS_TLS" || checks_members sentinel "$SENTINEL_TLS"; then
            if ! ask_trial "$1" "$2" --cert "$1/${TLS_CERT##*/}" --key "$1/${TLS_KEY##*/}" | grep -q ^NOAUTH; then
                echo "it lacks the usage 'client auth', or is otherwise not valid for clients, and members ask for a client certificate"
            fi
        fi
    }



    certificate_problem() {
        local key trial port
        key=$(missing_key "$1")
        if [ -n "$key" ]; then
            echo "the Secret has nothing in its key $key"
            return
        fi
        port=$((20000 + $(date +%s) % 5000))
        trial_config "$1" "$port" >"$STATE/trial.conf"
        redis-server "$STATE/trial.conf" >"$STATE/trial.log" 2>&1 &
        trial=$!
        trial_problem "$1" "$port"
        kill -KILL "$trial" 2>/dev/null
        wait "$trial" 2>/dev/null
    }


    explain_certificates() {
        local problem
        problem=$(certificate_problem "$STATE/tls")
        if [ -n "$problem" ]; then echo "The certificate that this pod has from the Secret $TLS_SECRET does not work: $problem." >&2; fi
    }


    take_certificates() {
        local problem
        if same_files "$STATE/tls-new" /tls-certs; then
            rm -f "$STATE/tls-refused"
            return 0
        fi
        copy_certificates /tls-certs "$STATE/tls-next" || return 1
        problem=$(certificate_problem "$STATE/tls-next")
        if [ -n "$problem" ]; then
            store_line "$STATE/tls-refused" "$problem"
            echo "The certificate in the Secret $TLS_SECRET is not loaded, and the one before stays in use: $problem." >&2
            return 1
        fi
        rm -f "$STATE/tls-refused"
        copy_certificates "$STATE/tls" "$STATE/tls-old"
        copy_certificates "$STATE/tls-next" "$STATE/tls-new"
        date +%s >"$STATE/tls-since"
        rm -f "$STATE/tls-together"
        if changes_ca && take_step new && [ -n "$(certificate_problem "$STATE/tls-next")" ]; then : >"$STATE/tls-together"; fi
    }


    changes_ca() {
        [ -n "$TLS_CA" ] && ! same_files "$STATE/tls-old" "$STATE/tls-new" "${TLS_CA##*/}" &&
            ! same_files "$STATE/tls-old" "$STATE/tls-new" "${TLS_CERT##*/}"
    }


    take_step() {
        copy_certificates "$STATE/tls-$1" "$STATE/tls-next"
        awk 1 "$STATE/tls-old/${TLS_CA##*/}" "$STATE/tls-new/${TLS_CA##*/}" >"$STATE/tls-next/${TLS_CA##*/}"
    }


    await_others() {
        local member
        : >"$STATE/tls-waits"
        for member in $MEMBERS; do
            while [ -e "$STATE/tls-waits" ]; do
                if (exec_redis "$(host_of "$member")" ping) </dev/null 2>&1 | grep -q 'verify failed'; then rm -f "$STATE/tls-waits"; fi
                sleep 0.1
            done &
        done
        while [ -e "$STATE/tls-waits" ] && [ "$(date +%s)" -lt "$1" ]; do sleep 0.05; done
        rm -f "$STATE/tls-waits"
    }





    next_certificates() {
        local since age shown=new
        since=$(cat "$STATE/tls-since")
        age=$(($(date +%s) - since))
        if changes_ca && [ "$age" -lt "$SKEW" ] && [ -z "$(certificate_problem "$STATE/tls-old")" ]; then shown=old; fi
        if [ -e "$STATE/tls-together" ] && [ $shown = old ]; then
            copy_certificates "$STATE/tls-old" "$STATE/tls-next"
            if [ "$age" -lt $((SKEW / 3)) ]; then return 1; fi
            await_others $((since + SKEW))
            echo 0 >"$STATE/tls-since"
        elif [ ! -e "$STATE/tls-together" ] && changes_ca && [ "$age" -lt $((2 * SKEW)) ]; then
            take_step $shown
            return 1
        fi
        copy_certificates "$STATE/tls-new" "$STATE/tls-next"
    }


    reload_redis() {
        local served
        if ! configures redis tls-cert-file; then return 0; fi
        served=$(redis_at localhost ${REDIS_TLS:+--insecure} config get tls-cert-file | tail -n 1)
        [ "$(redis_at localhost ${REDIS_TLS:+--insecure} config set tls-cert-file "$served")" = OK ]
    }



    reload_sentinel() {
        local member
        if ! configures sentinel tls-cert-file; then return 0; fi
        if [ ! -e "$STATE/tls-together" ]; then sleep $(((4 * (INDEX + REPLICAS) - $(date +%s) % (4 * REPLICAS)) % (4 * REPLICAS))); fi
        for member in $MEMBERS; do
            if leads_failover "$(host_of "$member")"; then return 1; fi
        done
        : >"$STATE/sentinel.restart"
        sentinel_at localhost ${SENTINEL_TLS:+--insecure} shutdown >/dev/null
    }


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
  haproxy_secrets.lua: |
    -- haproxy_secrets.lua in redisha's templates/scripts/haproxy has the comments.


    local CLIENT = "/usr/local/etc/haproxy/client.pem"
    local state, wire = require("haproxy_state"), require("haproxy_wire")

    local SEE_MEMBERS = "see the log of their split-brain-fix"


    LOGINS = {}

    local function read(path)
        local file = path and io.open(path, "rb")
        if not file then return nil end
        local text = file:read("a")
        file:close()
        return text
    end

    local function command(text)
        local socket = core.tcp()
        socket:settimeout(10)
        assert(socket:connect("unix@/run/haproxy/redisha.sock"))
        socket:send(text .. "\n")
        local answer = socket:receive("*a")
        socket:close()
        return answer or ""
    end

    local function say(text)
        io.stderr:write(text, "\n")
    end


    local function password_follower(variable, name)
        local current, earlier, sent = os.getenv(variable), {}, nil
        return current and function()
            local given = read("/run/redisha/passwords/" .. name) or current
            local usable = given == current or given:find("^%C+$")
            if usable and given ~= current then
                table.insert(earlier, {password = current, ends = os.time() + math.max(tonumber(os.getenv("REDISHA_OVERLAP")), SKEW)})
                current = given
                say("The checks of " .. name .. " have a new password")
            end
            if earlier[1] and earlier[1].ends < os.time() then table.remove(earlier, 1) end
            local user = name == "redis" and os.getenv("AUTH_USER") or "default"
            local function login(password)
                return ("*3\r\n$4\r\nAUTH\r\n$%d\r\n%s\r\n$%d\r\n%s\r\n"):format(#user, user, #password, password)
            end
            local commands = {login(current)}
            for _, each in ipairs(earlier) do table.insert(commands, login(each.password)) end
            LOGINS[name] = commands
            local logins = table.concat(commands)
            if logins ~= sent then
                local hex = logins:gsub(".", function(byte) return ("%02x"):format(byte:byte()) end)
                local answer = command("experimental-mode on; set var proc." .. variable .. " bin(" .. hex .. ")")
                assert(not answer:find("%S"), "HAProxy refuses 'set var'")
                sent = logins
            end
            assert(usable, "the password of " .. name .. " is empty or has a line break or another control character")
        end
    end



    local function stage(kind, path, text)
        local parts = {""}
        for block in text:gsub("\r", ""):gmatch("%-%-%-%-%-BEGIN.-%-END[^\n-]*%-%-%-%-%-") do
            if kind == "ca-file" and #parts[#parts] + #block > 14000 then table.insert(parts, "") end
            parts[#parts] = parts[#parts] .. block:gsub("\n%s*", "\n") .. "\n"
        end
        for number, part in ipairs(parts) do
            local answer = command((number == 1 and "set" or "add") .. " ssl " .. kind .. " " .. path .. " <<\n" .. part)
            assert(answer:find("ransaction [cu]"), path .. ": " .. answer:match("[^\n]*"))
        end
        return command("show ssl " .. kind .. " *" .. path)
    end

    local has_new_ca = false



    local function load(kind, path, text)
        if kind == "cert" and has_new_ca and command("show ssl cert " .. path):find("Status: Unused") then
            say("This version of HAProxy cannot load a certificate after a new CA, so its container restarts")
            local ends = os.time() + core.now().usec % (SKEW // 3)
            while state.verdict.master and os.time() < ends do core.msleep(100) end
            os.exit(1)
        end
        stage(kind, path, text)
        local answer = command("commit ssl " .. kind .. " " .. path)
        assert(answer:find("Success"), answer)
    end

    local function replace(kind, path, text)
        local done, problem = pcall(load, kind, path, text)
        command("abort ssl " .. kind .. " " .. path)
        assert(done, problem)
        has_new_ca = has_new_ca or kind == "ca-file"
        say("Loaded " .. path)
    end

    local function time_of(description, field)
        local month, day, clock, year = description:match(field .. ": (%a+) +(%d+) (%S+) (%d+)")
        return ("%s-%02d-%02d %s"):format(year, (("JanFebMarAprMayJunJulAugSepOctNovDec"):find(month) + 2) // 3, day, clock)
    end

    local function check_dates(path, certificate)
        local done, description = pcall(stage, "cert", path, certificate)
        command("abort ssl cert " .. path)
        assert(done, description)
        local now = os.date("!%Y-%m-%d %H:%M:%S")
        assert(time_of(description, "notBefore") <= now and now < time_of(description, "notAfter"), "the certificate is not valid now")
    end

    local function file_follower(kind, path)
        local loaded = read(path)
        return loaded and function()
            local given = read(path) or loaded
            if given == loaded then return end
            if kind == "cert" then check_dates(path, given) end
            replace(kind, path, given)
            loaded = given
        end
    end


    local KIND = os.getenv("REDISHA_TRIES_REDIS") and "redis" or os.getenv("REDISHA_TRIES_SENTINEL") and "sentinel" or nil


    local function answers(name)
        return wire.talk(KIND .. "_" .. name, function(socket)
            socket:settimeout(3)
            socket:send("QUIT\r\n")
            wire.need(wire.need(socket:receive("*l")):find("^[+-]"))
        end)
    end


    local function shows(member, pem)
        local certificate = pem:match("BEGIN CERTIFICATE%-+([^-]*)"):gsub("%s", "")
        return KIND and answers(member.name) and command("get var proc.shown_" .. member.name):find(certificate, 1, true)
    end



    local function try_on(member, texts, accept)
        if not KIND then return accept() end
        local copies = {cert = "trial.pem", ["ca-file"] = texts["ca-file"] and "trial-ca.pem"}
        local backend = "lua_to_" .. KIND
        local done, problem = pcall(function()
            for kind, name in pairs(copies) do
                command("new ssl " .. kind .. " " .. name)
                load(kind, name, texts[kind])
            end
            local added = command(("add server %s/trial %s weight 0 ssl verify required crt %s ca-file %s; enable server %s/trial"):format(
                backend, core.backends[backend].servers[member.name]:get_addr(), copies.cert, copies["ca-file"] or "@system-ca", backend))
            assert(added:find("New server registered"), added)
            assert(answers("trial"), "no " .. KIND .. " of the members can be reached with the new certificate and CA; " .. SEE_MEMBERS)
            accept()
        end)

        core.sleep(1)
        command((("disable server NAME; shutdown sessions server NAME; del server NAME"):gsub("NAME", backend .. "/trial")))
        for kind, name in pairs(copies) do command(("abort ssl %s %s; del ssl %s %s"):format(kind, name, kind, name)) end
        assert(done, problem)
    end


    local hurries_until = 0




    local function members_follower(certificate, key, ca)
        local loaded = {cert = read(CLIENT), ["ca-file"] = read(ca)}
        local seen, trusted = loaded, loaded["ca-file"]
        local seen_at, next_trial, turn = 0, 0, 0
        local function trust(text)
            if text ~= trusted then replace("ca-file", ca, text) end
            trusted = text
        end
        return certificate and function()
            local given = {cert = (read(certificate) or "") .. "\n" .. (read(key) or ""), ["ca-file"] = read(ca) or loaded["ca-file"]}
            local has_other_ca = given["ca-file"] ~= loaded["ca-file"]
            if given.cert ~= seen.cert or given["ca-file"] ~= seen["ca-file"] then
                seen, seen_at = given, os.time()
                if has_other_ca then hurries_until = seen_at + 3 * SKEW end
            end
            turn = turn % #state.members + 1
            local member = state.verdict.last_master or state.members[turn]
            if given.cert ~= loaded.cert then
                if has_other_ca then trust(loaded["ca-file"] .. "\n" .. given["ca-file"]) end
                if shows(member, loaded.cert) then
                    assert(os.time() < seen_at + 2 * SKEW, "the members keep their certificate; " .. SEE_MEMBERS)
                    return
                end
                try_on(member, given, function()
                    check_dates(CLIENT, given.cert)
                    if os.getenv("REDISHA_SHOWS_CERT") then replace("cert", CLIENT, given.cert) end
                    if os.getenv("REDISHA_FRONT_COPY") then replace("cert", os.getenv("REDISHA_FRONT_COPY"), given.cert) end
                    if has_other_ca then trust(given["ca-file"] .. "\n" .. loaded["ca-file"]) end
                    loaded, next_trial, hurries_until = given, os.time() + SKEW, 0
                end)
            elseif given["ca-file"] ~= trusted and os.time() >= next_trial then
                next_trial = os.time() + SKEW // 6
                try_on(member, given, function() trust(given["ca-file"]) end)
                loaded, hurries_until = given, 0
            end
        end
    end

    local followers = {
        redis = password_follower("AUTH", "redis"),
        sentinel = password_follower("SENTINELAUTH", "sentinel"),
        members = members_follower(os.getenv("REDISHA_CERT"), os.getenv("REDISHA_KEY"), os.getenv("REDISHA_CA")),
        front = file_follower("cert", os.getenv("REDISHA_FRONT_CERT")),
        clients = file_follower("ca-file", os.getenv("REDISHA_FRONT_CA")),
    }

    core.register_task(function()
        local problems = {}
        while true do
            for _, name in ipairs({"redis", "sentinel", "front", "clients", "members"}) do
                local problem = followers[name] and select(2, pcall(followers[name]))
                if problem and problem ~= problems[name] then
                    say("A changed Secret is not loaded, and what it had before stays in use: " .. problem:gsub("%S+%.lua:%d+: ", ""))
                end
                problems[name] = problem
            end
            core.msleep(os.time() < hurries_until and 100 or 2000)
        end
    end)
---
# Source: redisha/scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis-ha-scripts-member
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
  own_copy.sh: |
    # own_copy.sh in redisha's templates/scripts/lib has the comments.
    # shellcheck shell=sh disable=SC3043

    SCRIPTS=/data/conf/scripts

    copy_scripts() {
        local from=/readonly-config new

        if [ -L $from/..data ]; then from=$from/$(readlink $from/..data); fi
        new=$(mktemp -d $SCRIPTS.XXXXXX)
        cp "$from"/*.sh "$from"/*.awk "$from/redis.conf" "$from/sentinel.conf" "$new"
        mv "$new" $SCRIPTS
    }

    if [ ! -d $SCRIPTS ]; then copy_scripts; fi
    if [ "${0%/*}" != $SCRIPTS ]; then exec sh "$SCRIPTS/${0##*/}" "$@"; fi
  door.sh: |
    # door.sh in redisha's templates/scripts/state has the comments.





    # shellcheck shell=sh disable=SC2034,SC3043


    PEERS=/data/conf/peers


    is_limited() {
        [ -z "${SENTINELAUTH-}" ] && [ -e "$STATE/sentinel.login" ]
    }

    has_no_login() {
        [ -z "${SENTINELAUTH-}" ] && ! is_limited
    }


    has_peer_without_login() {
        grep -qsx anonymous "$PEERS"/*.login
    }


    can_have_door() {
        can_gate && ! grep -qiE "^rename-command +[\"']?(psubscribe|replicaof)" "$(config_file redis)" &&
            ! grep -vF replace-default- "$(config_file sentinel)" |
            grep -qiE '^ *(user +.?default|aclfile|include|requirepass|rename-command|sentinel +(rename-command|auth-user|sentinel-))'
    }


    door_user() {
        if [ -n "${SENTINELAUTH-}" ]; then echo "protected@$RELEASE_ID"; else echo "member@$RELEASE_ID"; fi
    }


    is_taken() {
        [ "$(first_line "$PEERS/$1")" = stranger ]
    }

    has_stranger_as_peer() {
        grep -qsx stranger "$PEERS"/*
    }

    has_door() {
        grep -qs "^user $(door_user) " /data/conf/sentinel.conf && ! grep -q '^user member@without-door@' /data/conf/sentinel.conf
    }


    wants_door_closed() {
        is_standby || ! grep -qsx different $PEERS/*
    }

    is_door_closed() {
        grep -qiE '^sentinel rename-command .* PSUBSCRIBE"?$' /data/conf/sentinel.conf
    }


    door_config() {
        if ! can_have_door; then

            if is_limited; then echo "user member@without-door@$RELEASE_ID off"; fi
            return 0
        fi
        echo "sentinel rename-command $GROUP SLAVEOF REPLICAOF"
        if wants_door_closed; then echo "sentinel rename-command $GROUP SUBSCRIBE PSUBSCRIBE"; fi
        if is_limited; then return 0; fi
        if [ -n "${SENTINELAUTH-}" ]; then

            echo "user $(door_user) on"
            return
        fi
        printf '%s\n' "user $(door_user) on nopass ~* &* +@all" "sentinel sentinel-user $(door_user)" 'sentinel sentinel-pass none'
        if wants_door_closed; then echo 'user default on nopass ~* &* +@all -publish'; fi
    }


    door_login() {
        if has_no_login && has_door; then echo "auth $(door_user) none"; fi
    }
  mark.sh: |
    # mark.sh in redisha's templates/scripts/state has the comments.
    # shellcheck shell=sh disable=SC2034,SC3043


    DIVERGED=/data/diverged


    COMPARED=/data/conf/compared

    PROMOTED=/data/conf/promoted

    REPLACED=/data/conf/replaced

    RESYNC=/data/conf/resync

    LEFT_SOURCE=

    is_diverged() {
        [ -d $DIVERGED ]
    }


    needs_resync() {
        is_diverged && [ ! -e "$COMPARED" ] && [ ! -e "$RESYNC" ]
    }

    forget_divergence() {
        rm -rf $DIVERGED $RESYNC
    }


    end_resync() {
        if [ ! -e $RESYNC ] || [ ! -e /data/conf/ready ]; then return 0; fi
        forget_divergence
        echo "A full sync has replaced the data in which this member had rejected a command."
    }


    accept_divergence() {
        if ! is_diverged; then return 0; fi
        true >$PROMOTED || true
        forget_divergence
        echo "There is no better copy, so the release goes on without the commands that this member has rejected." \
            'See "A replica has rejected a command" in the runbook.'
    }
  processes.sh: |
    # processes.sh in redisha's templates/scripts/state has the comments.

    # shellcheck shell=sh disable=SC3043


    JOBS=



    choose_folder() {
        local link="$PROCESSES"
        if [ -d "$link" ]; then PROCESSES=$(readlink "$link") && return; fi
        if ! { PROCESSES=$(mktemp -d /dev/shm/redisha.XXXXXX) && echo >"$PROCESSES/trial"; } 2>/dev/null; then
            PROCESSES=$(mktemp -d "$link.XXXXXX")
        fi
        rm -f "$link"
        ln -s "$PROCESSES" "$link" || true
    }


    note_process() {
        if ! { echo $! >"$PROCESSES/$1.pid"; } 2>/dev/null; then
            echo "The guard cannot note its process '$1' in $PROCESSES, so it may react late. Make room there." >&2
        fi
    }


    forget_process() {
        true >"$PROCESSES/$1.pid" || true
    } 2>/dev/null

    forget_processes() {
        rm -rf "${PROCESSES:?}"/*
    }



    start_job() {
        (set +e; exec 9>&-; "$@") &
        JOBS="$JOBS $!:$1:${2-}"
        note_process "job-$1${2:+-$2}"
    }

    watch_jobs() {
        local job call before="$JOBS"
        if ! kill -0 "$STOPPER" 2>/dev/null; then
            echo "The shell that would hand over has ended, so the container of the guard restarts" >&2
            exit 1
        fi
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
        local name
        for name in "$PROCESSES"/job-*.pid; do
            name=${name##*/}

            if [ "$name" != job-record_position.pid ]; then end_process "${name%.pid}"; fi
        done
    }


    make_pipes() {
        local folder
        folder=$(mktemp -d "$PROCESSES/pipes.XXXXXX") && (cd "$folder" && mkfifo "$@") && echo "$folder"
    }
  abilities.awk: |
    # abilities.awk in redisha's templates/scripts/observe has the comments.





    BEGIN { FS = "[:,=\r]"; side = "replica" }
    $0 == "-" { side = "master"; row = described = 0; next }

    $1 == "# Modules" { described = 1 }
    described && NF < 2 && !index($0, " ") { if ($0 + 0) found[side, last] = named[last] = 1; last = $0; next }
    /^(BUSY|LOADING|NOAUTH)/ { incomplete = 1 }
    { row++ }
    row == 1 { note("commands", $0 + 0) }
    last == "databases" { note("databases", $0 + 0) }
    /^[A-Za-z_][^ \r]*$/ && $0 != "databases" { note("command " $0, 1) }


    $1 == "module" { note("module " $3, int($5 / 100) + 1) }
    $1 ~ /^(redis|valkey)_version$/ { split($2, part, "."); note("version " $1, 1000 * part[1] + part[2]) }
    $1 == "uptime_in_seconds" { uptime[side] = $2 + 0; answers++ }
    { last = $0 }

    END {
        if (answers < 2 || incomplete) exit

        for (name in master) {

            if (name ~ /^command/ && !replica["commands"]) continue
            if (replica[name] + 0 < master[name] && name > lacking) lacking = name
        }
        if (lacking == "") for (name in named) if (is_renamed(name) && "name " name > lacking) lacking = "name " name
        if (lacking == "") print "able"
        else print (uptime["replica"] < uptime["master"] ? "holds" : "lacks"), in_words(lacking)
    }


    function is_renamed(name) {
        if (!replica["commands"] || found["replica", name] + found["master", name] == 2) return 0
        return ("command " name) in master || (!("command ping" in replica) && replica["commands"] == master["commands"])
    }

    function note(name, amount) {
        if (side == "replica") replica[name] = amount
        else master[name] = amount
    }

    function in_words(name) {
        if (name ~ /^name /) return "it has another name for the command " substr(name, length("name ") + 1)
        if (name ~ /^version /) return "it has an older or another kind of server"
        if (name ~ /^module /) return "it lacks the " name " in the version of the master"
        return name ~ /^command / ? "it lacks the " name : "it has only " (replica[name] + 0) " of " master[name] " " name
    }
  abilities.sh: |
    # abilities.sh in redisha's templates/scripts/observe has the comments.
    # shellcheck shell=sh disable=SC3043


    compare_with() {
        local host names
        names=$(write_commands) || return 0
        for host in localhost "$1"; do
            printf '%s\n' 'command count' 'command list' 'config get databases' 'info modules' "command info $names" 'info server' |
                if [ "$host" != localhost ] && is_standby; then read_standby_settings && other_side; else LIMIT=1 redis_at "$host"; fi || true
            echo '-'
        done | awk -f "$SCRIPTS/abilities.awk"
    }


    write_commands() {
        local listed
        listed=$(LIMIT=1 redis_at localhost command) || return
        printf '%s\n' "$listed" | awk '
            FNR == NR { if (tolower($1) == "rename-command") { gsub(/["\047]/, "", $2); renamed[tolower($2)] = $3 }; next }
            $0 == "write" { sub(/[|].*/, "", name); if (!seen[name]++) printf "%s ", (name in renamed) ? renamed[name] : name }
            { name = arity; arity = $0 }' /data/conf/redis.conf -
    }
  member.awk: |
    # member.awk in redisha's templates/scripts/decide has the comments.





























    BEGIN {
        COLUMNS = "phase      role    disk      started ready promotable stale-reads writable dump"
        add_state("waiting    any     any       no      no    -          -           -        -")
        add_state("gathering  any     any       yes     yes   -          -           -        -")

        add_state("joining    any     any       yes     no    no         no          yes      -")
        add_state("mirroring  any     first     yes     no    no         no          yes      -")
        add_state("mirroring  any     any       yes     yes   no         no          yes      -")

        add_state("copying    any     any       yes     no    no         yes         yes      -")
        add_state("standing   any     first     yes     no    no         yes         yes      -")
        add_state("standing   any     any       yes     yes   no         yes         yes      -")

        add_state("syncing    any     any       yes     no    no         no          yes      -")

        add_state("rejecting  any     any       yes     no    yes        yes         yes      -")
        add_state("recovering any     any       yes     no    yes        yes         yes      -")

        add_state("serving    any     first     yes     no    yes        yes         yes      -")
        add_state("serving    any     any       yes     yes   yes        yes         yes      -")

        add_state("restarting any     whole     -       -     -          -           -        no")
        add_state("restarting any     cramped   -       -     -          -           -        no")
        add_state("restarting any     skipped   -       -     -          -           -        no")
        add_state("restarting any     any       -       -     -          -           -        -")

        add_state("leaving    replica any       -       -     no         -           -        -")
        add_state("leaving    any     any       -       -     -          -           -        -")

        add_state("ending     alone   behind    -       -     -          -           -        yes")
        add_state("ending     alone   any       -       -     -          -           -        -")
        add_state("ending     master  behind    -       -     -          -           paused   yes")
        add_state("ending     master  any       -       -     -          -           paused   -")

        add_state("ending     replica behind    -       -     no         -           no       yes")
        add_state("ending     replica rewriting -       -     no         -           no       yes")
        add_state("ending     any     any       -       -     no         -           no       -")
    }

    function add_state(text) { member_states[++state_count] = text }


    function wanted(    i, cell) {
        for (i = 1; i <= state_count; i++) {
            name_parts(member_states[i], COLUMNS, cell)
            if (cell["phase"] != own_phase() || !fits(cell["role"], own_role()) || !fits(cell["disk"], own_disk())) continue
            if (cell["promotable"] == "yes" && self["read_only"] == "yes") cell["promotable"] = "no"
            if (cell["promotable"] == "yes" && self["diverged"] == "yes") cell["promotable"] = "last"
            if (is_copied_by_others()) cell["stale-reads"] = "yes"
            return "writable=" cell["writable"] " promotable=" cell["promotable"] " stale-reads=" cell["stale-reads"] \
                " dump=" cell["dump"] " started=" cell["started"] " ready=" cell["ready"]
        }
        fail("the unknown phase '" self["phase"] "'")
    }



    function is_copied_by_others() { return self["phase"] == "joining" && self["index"] == "0" }

    function fits(text, word) {
        return text == "any" || text == word || (text == "behind" && word ~ /^(first|skipped|off|scheduled|failing)$/)
    }

    function own_phase() {
        if (self["phase"] == "waiting" && self["policy"] == "OrderedReady" && holds_up_a_member()) return "gathering"
        if (self["phase"] == "recovering" && self["policy"] == "OrderedReady" && is_stranded() && holds_up_a_member()) return "gathering"
        if (self["phase"] == "serving" && self["holds"] != "") return "rejecting"
        if (self["phase"] == "joining" && linked[me]) return "mirroring"
        if (self["phase"] == "recovering" && self["unsynced"] == "yes") return "syncing"
        return self["phase"]
    }


    function is_stranded() { return last == "wait majority" && surveyed == members }

    function own_role() {
        if (members == 1) return "alone"
        return runs(me) ? state[me] : state[me] == "loading" ? "master" : "unknown"
    }

    function own_disk() {
        if (runs(me)) return disk[me]
        return self["appends"] == "later" ? "skipped" : "unknown"
    }



    function holds_up_a_member(    member, earlier, present, silent) {
        if (last !~ /^(wait|failover)/ || vote[me] == "" || (named != "" && state[named] == "master")) return 0
        for (member in state) {
            earlier += vote[member] != "" && ordinal[member] < ordinal[me]
            present += vote[member] != "" || locked[member]
            silent += state[member] == "silent"
        }

        if (present == 1 && silent && seconds < patience) return 0
        return earlier == ordinal[me] && present < members
    }
  strangers.awk: |
    # strangers.awk in redisha's templates/scripts/decide has the comments.





    function when_misled(    member, chosen) {
        if (!(me in misled)) return ""

        if (voters + misled_voters < majority) return "wait majority"
        if (named != "") return "announce " named " " higher(misled[me] + 0, newest)
        if (unknown != "") return "wait " unknown
        for (member in state) {
            if (vote[member] == "" && !(member in misled) && !runs(member)) continue
            if (chosen == "" || is_fitter(member, chosen)) chosen = member
        }
        return "announce " chosen " " higher(misled[me] + 0, newest)
    }



    function when_impersonated(    member, chosen) {
        if (!(named in foreign) || vote[me] != named) return ""
        for (member in state) {

            if (linked[member] && follows[member] == named) return ""
            if (is_fit(member) && (chosen == "" || is_fitter(member, chosen))) chosen = member
        }
        if (chosen == "" || unknown != "") return ""

        return chosen == me && last == "wait failover" ? "take-over" : "wait failover"
    }

    function is_fit(member) { return state[member] == "master" || (state[member] == "replica" && priority[member]) }



    function is_fitter(one, other) {
        if ((state[one] == "master") != (state[other] == "master")) return state[one] == "master"
        if (is_fit(one) != is_fit(other)) return is_fit(one)
        return offset[one] + 0 != offset[other] + 0 ? offset[one] + 0 > offset[other] + 0 : one < other
    }
  why.awk: |
    # why.awk in redisha's templates/scripts/decide has the comments.

    question == "why" { print why() }

    function why(    words, text) {
        if (last == "copy") {
            read_marks()
            return loss(record["id"] "", mark["offset"], follows[me] "")
        }
        split(last, words, " ")
        text = action_in_words(words[1] "", words[2] "", words[3] "") \
            ". The Sentinels name " (named == "" ? "no master" : named ", whose Redis is " state_in_words()) "."
        if (last ~ /^(replica|set-aside|displace)/ && !diverged[me]) {
            if (!would_erase()) return text " " what_is_replaced()
            return text " This member may have writes that the master lacks: " doubt() ".\tRecords:" record_of(me) " master=" history[named]
        }
        return by_hand || !copies || last !~ /^(master|wait (newest|missing))/ ? text : text comparison()
    }

    function what_is_replaced(    own, text) {
        if (!copy_has_keys[me]) return "This member has no keys."
        read_entry(line_of(me), own)
        text = loss(own["id"], own["whole"], named)
        return text == "" ? "The master has all writes of this member." : text
    }


    function loss(id, end, master,    bytes) {
        if (!same_id(id, replid2[master] "") || forked_at[master] < 1) return ""
        bytes = end - forked_at[master] + 1
        if (bytes <= 0) return ""
        return "This member gives up " bytes " bytes of the replication stream, which the new master " master " never received." \
            " The writes among them are lost; the rest are messages, such as those of the Sentinels."
    }

    function action_in_words(verb, what, member) {
        if (verb == "master") return by_hand ? "This member becomes the master, as somebody has asked" : "This member becomes the master"
        if (verb == "replica" || verb == "follow") return "This member becomes a replica of " what
        if (verb == "set-aside") return "This member sets its data aside"
        if (verb == "displace") return "This member replaces the empty master"
        if (verb == "failover" || verb == "replace") return "The guard asks for a failover"
        if (verb == "give-way") return "The Sentinel of this member is outvoted, and restarts with " what " as the master"
        if (verb == "confirm") {
            return "The guard looks again before it " (what == "replace" ? "asks for a failover" : "changes the role of Redis")
        }
        if (verb == "promote") return "The guard promotes this member"
        if (verb == "open") return "This member logs in to a master that has no users for its replicas"
        if (verb == "announce" || verb == "take-over") return "A server of another release is in the place of the master"
        if (verb == "hand-over") return "This master had rejected a command as a replica, and hands over to one that has not"
        if (verb == "accept") return "This master had rejected a command as a replica, and stays"
        if (verb == "adopt") return "This member goes on following its master, which has begun a branch"
        if (verb == "join") return "This member copies the old server"
        if (verb != "wait") return verb == "restart" ? "Redis has to restart" : "Redis already runs"
        if (what ~ /^(majority|split)$/) return "The guard waits until the Sentinels agree"
        if (what ~ /^(failover|claim|promotion)$/) return "The guard waits for a new master"
        if (what ~ /^(missing|offer|join)$/) return "The guard waits for the other members"
        return "The guard waits for " (member == "" ? "the " what : what == "sync" ? "Redis to be in sync with " member : member)
    }

    function state_in_words() {
        if (runs(named)) return state[named] == "master" ? "the master" : "a replica"
        return state[named] == "" ? "outside the release" : state[named] == "absent" ? "not running" : state[named]
    }


    function doubt() {
        if (deciding_case ~ /^(same|parent) stream$/) return "it wrote after the point at which the data of the master ends"
        if (deciding_case ~ /failover|streams/) return "its data comes from a failover that the master does not know of"
        if (deciding_case ~ /^(empty start|hidden history)$/) return "the master has begun without keys"
        if (deciding_case == "doubt") return "the data of the master comes from a replica that had rejected a command"
        if (deciding_case == "lost end") return "the files of the master had lost their end"
        return deciding_case ~ /^(time only|first replica)$/ ? "its files are later" : "the master has begun from other data"
    }

    function comparison(    member, text, records) {
        best = best_copy()
        text = " The best copy of the data is that of " best "."
        for (member in copy_epoch) {
            if (member == best) continue
            text = text " It goes before that of " member ", " (is_newer(best, member) ? advantage() : "which is in ro_replicas") "."
            if (lacks(line_of(member), best) || lacks(line_of(best), member)) records = records record_of(member)
        }
        return text (records == "" ? "" : "\tRecords:" record_of(best) records)
    }


    function advantage() {
        if (deciding_case == "equal") return "which is just as new"
        if (deciding_case == "no sound files") return "which has no data, damaged files or a rejected command"
        if (deciding_case == "found empty") return "whose Redis had no keys"
        if (deciding_case == "last failover heard") return "which has missed the last failover"
        if (deciding_case == "last master") return "which was only a replica"
        return deciding_case == "later files" ? "whose files are older" : "which lacks its latest writes"
    }

    function record_of(member) { return " " member " " rank[member] "@" position[member] }
  connections.sh: |
    # connections.sh in redisha's templates/scripts/act has the comments.

    # shellcheck shell=sh disable=SC3043


    open_connections() {
        local pipes
        pipes=$(make_pipes to-master from-master to-successor from-successor) || return
        LIMIT=$((3 * LIMIT)) exec_redis localhost --csv <"$pipes/to-master" >"$pipes/from-master" 2>&1 &
        LIMIT=$((2 * LIMIT)) "$@" --csv <"$pipes/to-successor" >"$pipes/from-successor" 2>&1 &
        exec 5>"$pipes/to-master" 6<"$pipes/from-master" 7>"$pipes/to-successor" 8<"$pipes/from-successor"
        rm -r "$pipes"
    }

    ask_master() {
        echo "$*" >&5 2>/dev/null && read_reply <&6
    }

    ask_successor() {
        echo "$*" >&7 2>/dev/null && read_reply <&8
    }


    to_successor() {
        "$@" >&7
    }


    from_successor() {
        "$@" <&8
    }

    replication_of_master() {
        echo info replication >&5 && read_info <&6
    }

    info_of_successor() {
        echo info >&7 && read_info <&8
    }


    read_reply() {
        local line
        while read -r line; do
            case $line in
                '"'* | [0-9]* | ERROR,*) echo "$line"; return ;;
                Error:* | 'Could not'*) return 1 ;;
            esac
        done
        return 1
    }


    read_info() {
        local line
        while read -r line; do
            case $line in repl_backlog_active:*) return 0 ;; Error:* | 'Could not'*) break ;; esac
            printf '%s\n' "$line"
        done
        return 1
    }



    await_offset() {
        local goal="$1" end="$2" offset
        shift 2
        while offset=$("$@"); do
            if [ -n "$offset" ] && [ "$offset" -ge "$goal" ]; then return 0; fi
            if [ -n "$end" ] && ! is_before "$end"; then break; fi
            sleep 0.002
        done
        return 1
    }
  dead_link.awk: |
    # dead_link.awk in redisha's templates/scripts/act has the comments.

    BEGIN { FS = ":" }
    $0 == "-" { is_replica = 1 }
    { value = substr($0, length($1) + 2, length($0) - length($1) - 2) }
    is_replica { replica[$1] = value; next }
    { master[$1] = value }
    index($0, ",state=") && !index($0, ",state=online") { syncs++ }
    END { print verdict() }



    function verdict(    missing, silence) {
        if (replica["master_host"] != host || replica["master_link_status"] != "up") return "keep"
        silence = replica["master_last_io_seconds_ago"] + 0

        if (silence < LATE || replica["master_repl_offset"] - offset != 0) return "keep"

        if (master["master_replid"] != replica["master_replid"]) return master["master_replid2"] == replica["master_replid"] ? "dead" : "keep"
        missing = master["master_repl_offset"] - offset

        if (missing <= 0) return "keep"

        if (2 * missing <= master["repl_backlog_size"] + 0) return "dead"


        if (!has_waited) return "wait " silence

        return (master["min_slaves_good_slaves"] == "0" && !syncs) ? "dead" : "keep"
    }
  dead_link.sh: |
    # dead_link.sh in redisha's templates/scripts/act has the comments.

    # shellcheck shell=sh disable=SC3043


    check_link() {
        local verdict
        verdict=$(judge_link "$1" "$2" 0)
        case $verdict in wait*) sleep "${verdict#wait }" && verdict=$(judge_link "$1" "$2" 1) ;; esac
        if [ "$verdict" = dead ] && [ "$(redis_at localhost client kill type master)" = 1 ]; then
            say "The master $1 answers, but its writes do not arrive. Redis connects again."
        fi
    }



    judge_link() {
        local master
        master=$(info_of_master "$1") || return 0
        sleep 1
        printf '%s\n' "$master" - "$(redis_at localhost info replication)" |
            awk -v host="$1" -v offset="$2" -v has_waited="$3" -f "$SCRIPTS/record.awk" -f "$SCRIPTS/dead_link.awk"
    }


    info_of_master() {
        if [ -n "$(member_at "$1")" ]; then
            redis_at "$1" info
        else
            is_standby && read_standby_settings && [ "$1" = "$OTHER_HOST" ] && other_side info
        fi
    }
  diverged.sh: |
    # diverged.sh in redisha's templates/scripts/act has the comments.

    # shellcheck shell=sh disable=SC3043



    note_errors() {
        local before result

        if [ -e /data/joining ] && [ ! -e /data/last-master ]; then return 0; fi
        before=$(first_line "$COMPARED")
        case $before in
            able="$1 "* | lacks="$1 "* | holds="$1 "*) echo "${before% *} errors=$3" >"$COMPARED"; return ;;
        esac
        result=$(compare_with "$2")

        if [ "$result" != able ]; then rm -f "$RESYNC"; fi
        if [ -z "$result" ] && is_diverged; then return 0; fi
        if [ "$result" = able ]; then
            echo "Redis has had an error for a command of its master. It can do all that the master can, so the master most likely had that error too."
            case $before in unknown="$1 "*) forget_divergence ;; esac
        else
            echo "Redis has rejected a command of its master${result:+, and ${result#* }}. The log of the container redis names the command."
            mkdir -p "$DIVERGED" || return 0
            sync /data || true
        fi
        result=${result:-unknown}
        echo "${result%% *}=$1 errors=$3" >"$COMPARED"
        wake_guard
    }


    review_hold() {
        local before
        if [ -n "$LEFT_SOURCE" ] && before=$(grep -s '^holds=' "$COMPARED"); then
            case $(compare_with "$1") in
                '') return 1 ;;
                able) echo "lacks=${before#holds=}" >"$COMPARED" || return ;;
            esac
        fi
        LEFT_SOURCE=
    }


    tend_divergence() {
        local stream
        case $SEEN in *' link=up '*) end_resync ;; esac
        if is_diverged && stream=$(echo "$SEEN" | pick replid state=replica) && grep -qs "^unknown=$stream " "$COMPARED"; then
            note_errors "$stream" "$(echo "$SEEN" | pick follows)" "$(sed 's/.*=//' "$COMPARED")" || true
        fi
        if is_diverged || [ -e "$PROMOTED" ]; then raise_alert DIVERGED; fi
        if [ -s "$REPLACED" ] && [ -e /data/conf/ready ] && rm -rf "$(first_line "$REPLACED")"; then
            echo "Deleted $(first_line "$REPLACED"): the full sync has replaced it."
            rm "$REPLACED"
        fi
    }



    end_on_rejection() {
        local master
        if [ "$REPLICAS" -eq 1 ] || is_diverged; then return 0; fi
        master=$(LIMIT=1 own_redis | pick follows)
        if [ -z "$master" ] || ! compare_with "$master" | grep -qv '^able'; then return 0; fi
        LIMIT=1 tell_redis config set use-exit-on-panic yes crash-memcheck-enabled no && hold propagation-error-behavior panic-on-replicas
    }


    allow_rejections() {
        put_back propagation-error-behavior ignore
    }
  member.sh: |
    # member.sh in redisha's templates/scripts/act has the comments.
    # shellcheck shell=sh disable=SC3043


    HELD=/data/conf/held-

    LAST_PLACE=2147483647



    reconcile() {
        local row cell status
        row=$(wanted_state "$@") || return 1
        case $(echo "$2" | pick state "member=$ADDRESS") in
            master | replica | loading) status=0 ;;
            busy | silent) status=$TRY_AGAIN ;;
            *) status=1 ;;
        esac
        for cell in $row; do
            case $cell in
                started=yes | ready=yes) true >"/data/conf/${cell%=*}" ;;
                started=no | ready=no) rm -f "/data/conf/${cell%=*}" ;;
                dump=yes) save_at_end || status=$? ;;
                *) if [ "$status" = 0 ]; then apply_cell "$cell" || status=$?; fi ;;
            esac
        done
        return "$status"
    }

    apply_cell() {
        case $1 in

            writable=no) hold min-replicas-max-lag 10 && set_needed_replicas refuse ;;
            writable=yes) if [ -e ${HELD}min-replicas-max-lag ]; then set_needed_replicas allow && put_back min-replicas-max-lag 10; fi ;;
            writable=paused) tell_redis client pause $((LIMIT * 1000)) write ;;
            promotable=no) hold replica-priority 0 ;;
            promotable=last) if [ "$(usual_value replica-priority 100)" != 0 ]; then hold replica-priority $LAST_PLACE; fi ;;
            promotable=yes) put_back replica-priority 100 ;;
            stale-reads=no) hold replica-serve-stale-data no ;;
            stale-reads=yes) put_back replica-serve-stale-data yes ;;
        esac
    }


    first_settings() {
        local cell
        rm -f $HELD*
        for cell in $(wanted_state "$1" ''); do
            case $cell in
                promotable=no) : >${HELD}replica-priority && echo 'replica-priority 0' ;;
                stale-reads=no)

                    if [ "${CUSTOM_COMMAND:-true}" = true ]; then continue; fi
                    : >${HELD}replica-serve-stale-data && echo 'replica-serve-stale-data no'
                    ;;
            esac
        done
    }


    hold() {
        if [ ! -e "$HELD$1" ]; then running_setting "$1" >"$HELD$1" || true; fi
        tell_redis config set "$1" "$2"
    }


    put_back() {
        if [ ! -e "$HELD$1" ]; then return 0; fi
        tell_redis config set "$1" "$(usual_value "$@")" && rm "$HELD$1"
    }


    usual_value() {
        if [ -e "$HELD$1" ]; then first_line "$HELD$1"; else running_setting "$1"; fi | grep . || configured_value "$@"
    }


    save_at_end() {
        if [ -z "$(running_setting save)" ]; then tell_redis config set save '900 1' || return; fi
        if ! running_setting shutdown-on-sigterm | grep -q force; then tell_redis config set appendonly no; fi
    }


    end_syncing() {
        local reply
        if skips_appended && { ! reply=$(redis_at localhost config set appendonly yes) || [ "$reply" != OK ]; }; then
            echo "This member is not ready, since Redis does not switch its append-only files on again: ${reply:-no answer}"
            return 1
        fi
        rm /data/conf/unsynced
        reconcile recovering "$SEEN" || true
    }


    prepare_end() {
        local recorded=yes told=false
        if grep -qs ' behind=' /data/in-sync; then recorded=no; fi
        until reconcile ending "$(LIMIT=1 own_redis)" recorded=$recorded || [ $? != "$TRY_AGAIN" ] || ! is_before "$1"; do
            if ! $told; then echo "Redis is busy or does not answer. The guard waits for it, since it must take no more writes before it ends."; fi
            told=true
            sleep 0.1
        done
    }
  offers.sh: |
    # offers.sh in redisha's templates/scripts/act has the comments.
    # shellcheck shell=sh disable=SC3043


    OFFERED='' OFFER_PROCESS='' CLAIM_PROCESS=''


    offer() {
        if [ "$1" = "$OFFERED" ] && kill -0 "$OFFER_PROCESS" 2>/dev/null; then return 0; fi
        withdraw_offer
        if [ "$1" = joins ]; then
            keep_saying offer client setname joins
        else

            keep_saying offer client setname copy:"$(echo "${1#rank=}" | tr ' ' /)"
        fi
        OFFER_PROCESS=$! OFFERED=$1
    }

    withdraw_offer() {
        if [ -n "$OFFER_PROCESS" ]; then kill "$OFFER_PROCESS" 2>/dev/null || true; forget_process offer; fi
        OFFER_PROCESS='' OFFERED=''
    }


    claim() {
        keep_saying claim client setname claim
        CLAIM_PROCESS=$!
    }

    withdraw_claim() {
        if [ -n "$CLAIM_PROCESS" ]; then kill "$CLAIM_PROCESS" 2>/dev/null || true; forget_process claim; fi
        CLAIM_PROCESS=
    }


    keep_saying() {
        local _ process="$1"
        shift
        (LIMIT='' exec_sentinel localhost -r -1 -i 1 "$@") >/dev/null 2>&1 &
        note_process "$process"
        for _ in 1 2 3 4 5 6 7 8 9 10; do
            if sentinel_at localhost client list | grep -qF " name=$3 " || ! kill -0 $! 2>/dev/null; then return; fi
            sleep 0.05
        done
    }
  outsiders.awk: |
    # outsiders.awk in redisha's templates/scripts/act has the comments.






    NR == FNR { is_member[$2] = 1; next }
    { sub(/\r$/, ""); setting[last] = $0; last = $0 }
    /^(role|master_repl_offset|min_slaves_good_slaves):/ { split($0, part, ":"); info[part[1]] = part[2] }
    /^slave[0-9]+:/ { count_replica() }
    /^id=/ { read_fields($0, client); if (client["user"] ~ /@/) gated++; else command[client["id"]] = client["cmd"] }

    END {
        needs = setting["min-replicas-to-write"]
        if (info["role"] == "" || needs == "" || usual == "") exit
        is_master = info["role"] == "master"

        lacks_members = is_master && in_sync + 0 < usual && usual < members + 0
        extra = lacks_members ? counted + 0 : 0
        if (goal == "") print "add", extra

        if (gated + 0 < connected + 0) exit
        good = info["min_slaves_good_slaves"]

        is_stalled = is_master && needs + 0 == usual + extra && good != "" && good - needs < 0

        is_deserted = is_stalled || (extra && needs + 0 == usual + 0)
        if (goal != "") {

            if (is_deserted && !behind) close_all("replconf")
            exit
        }
        if (is_deserted && has_standby) print "doubt", info["master_repl_offset"]

        is_urgent = is_paused || (members_sync && (lacks_members || (is_master && !in_sync)))
        if (is_urgent && outsiders_sync) close_all("psync")
    }


    function close_all(last_command,    id) { for (id in command) if (command[id] == last_command) print "close", id }

    function count_replica(    text, f, is_standby, awaits_dump, lag, confirms) {
        text = substr($0, index($0, ":") + 1)
        gsub(/,/, " ", text)
        read_fields(text, f)
        is_standby = f["ip"] == STANDBY_IP
        awaits_dump = f["state"] != "online" && f["state"] != "send_bulk"
        lag = setting["min-replicas-max-lag"] + 0

        if (f["ip"] in is_member || (f["port"] != 0 && !is_standby)) {
            connected++
            members_sync += awaits_dump

            in_sync += is_online_within(text, higher(lag, HEALTHY_LAG))
        } else {
            confirms = f["offset"] + 0 > 0
            has_standby += is_standby && confirms

            behind += confirms && f["offset"] - goal < 0 && (is_standby || is_online_within(text, higher(lag, HEALTHY_LAG)))
            outsiders_sync += awaits_dump

            counted += lag && is_online_within(text, lag + 1)
        }
    }
  outsiders.sh: |
    # outsiders.sh in redisha's templates/scripts/act has the comments.
    # shellcheck shell=sh disable=SC3043


    tend_outsiders() {
        local action first
        judge_outsiders "${1:-0}" | while read -r action first; do
            case $action in
                add) set_needed_replicas "$first" ;;
                close) close_outsider "$first" 'the release waits for the end of its full sync' ;;
                doubt) hang_up "$first" & ;;
            esac </dev/null
        done
    }



    hang_up() {
        local id
        if [ "$(LIMIT=1 survey | agreed)" = "$(own_address)" ]; then return 0; fi
        sleep "$LIMIT"
        judge_outsiders 0 "$1" | while read -r _ id; do
            close_outsider "$id" 'it has all writes, and no majority names this master' </dev/null
        done
    }


    judge_outsiders() {
        local usual
        usual=$(usual_replicas "$(LIMIT=1 running_setting min-replicas-to-write)")
        printf '%s\n' 'config get min-replicas-*' 'client list type replica' 'info replication' | LIMIT=1 redis_at localhost |
            awk -v members="$REPLICAS" -v usual="$usual" -v is_paused="$1" -v goal="${2-}" \
                -f "$SCRIPTS/record.awk" -f "$SCRIPTS/outsiders.awk" /data/conf/addresses -
    }


    close_outsider() {
        echo "An outside replica is disconnected, since $2"
        redis_at localhost client kill id "$1" >/dev/null
    }
  peers.sh: |
    # peers.sh in redisha's templates/scripts/act has the comments.
    # shellcheck shell=sh disable=SC2034,SC3043


    look_at_peer() {
        local kind before view
        IS_MEMBER=true
        if [ "$1" = "$OWN" ]; then return 1; fi
        before=$(first_line "$PEERS/$1")
        view=$(ask_sentinel "$1" '' ping) || true
        if is_limited; then note_login "$1" "$view" || true; fi
        case $view in
            *' is='*) kind=stranger IS_MEMBER=false ;;
            *" user=$(door_user)"*) kind=member ;;
            vote*) kind=different ;;
            *)
                IS_MEMBER=false
                if [ "$before" = different ]; then kind=different; else kind=member; fi
                ;;
        esac
        [ "$kind" != "${before:-member}" ] && mkdir -p "$PEERS" && echo "$kind" >"$PEERS/$1"
    }


    note_login() {
        case $2 in
            *' is='* | *' limited=yes'*) rm -f "$PEERS/$1.login" ;;
            vote*) mkdir -p "$PEERS" && store_line "$PEERS/$1.login" anonymous ;;
        esac
    }


    keep_door() {
        if ! has_door; then return 0; fi
        if ! wants_door_closed; then
            if is_door_closed; then set_door + SUBSCRIBE 'A member has other logins or an earlier version, so Sentinel accepts messages from anybody'; fi
        elif is_door_closed; then
            introduce_members
        else
            set_door - PSUBSCRIBE 'Sentinel accepts messages only from the members of this release'
            # shellcheck disable=SC2086
            if is_door_closed; then for_each end_subscription $MEMBERS; fi
        fi
    }


    set_door() {
        if has_no_login && [ "$(sentinel_at localhost acl setuser default "$1publish")" != OK ]; then return 0; fi
        if [ "$(sentinel_at localhost sentinel set "$GROUP" rename-command SUBSCRIBE "$2")" = OK ]; then echo "$3"; fi
    }


    end_subscription() {
        local id
        id=$(sed -n 's/^sentinel myid \(........\).*/\1/p' /data/conf/sentinel.conf)
        redis_at "$(host_of "$1")" client list type pubsub |
            awk -v name=" name=sentinel-$id-pubsub " 'index($0, name) && / psub=0 / { print "client kill id", substr($1, 4) }' |
            redis_at "$(host_of "$1")" >/dev/null || true
    }



    introduce_members() {
        local known name peer id index=0
        known=$(grep '^sentinel known-sentinel ' /data/conf/sentinel.conf) || true
        for name in $MEMBERS; do
            eval "id=\${SENTINEL_ID_$index-}"
            index=$((index + 1))
            case $name:$known in "$OWN":* | *" $id"*) continue ;; esac
            peer=$(last_address "$name")
            case $known in *" $peer "*) continue ;; esac
            if [ -z "$peer" ] || [ -z "$id" ] || is_taken "$name"; then continue; fi
            { door_login; echo "publish __sentinel__:hello $peer,$PEER_PORT,$id,0,$GROUP,$ADDRESS,$MONITORED_PORT,0"; } |
                sentinel_at localhost >/dev/null || true
        done
    }
  proxies.sh: |
    # proxies.sh in redisha's templates/scripts/act has the comments.
    # shellcheck shell=sh disable=SC3043



    renew_hold() {
        redis_at "$1" publish redisha:hand-over "$ADDRESS" >/dev/null || true
    }



    hold_clients() {
        local _
        for _ in 1 2 3 4 5 6 7 8 9 10; do
            "$@" publish redisha:hand-over "$ADDRESS" >/dev/null || return 0
            sleep 0.1
            case $("$@" pubsub numsub redisha:routing) in '"redisha:routing",'[1-9]*) ;; *) return 0 ;; esac
        done
    }


    send_clients_on() {
        renew_hold "$1"
        redis_at localhost client kill type normal >/dev/null || true
    }
  sentinels.sh: |
    # sentinels.sh in redisha's templates/scripts/act has the comments.
    # shellcheck shell=sh disable=SC3043




    ask_failover() {
        local name member reply
        for name in $MEMBERS; do
            member=$(known_address "$name")
            member=${member:-$name}
            case $1 in *"failover member=$member "*) continue ;; *"vote member=$member "*) ;; *) continue ;; esac
            if [ "$member" = "${2-}" ]; then continue; fi
            reply=$(sentinel_at "$(host_of "$name")" sentinel failover "$GROUP") || reply='no answer'
            say "asked the Sentinel of $member for a failover: $reply"
            case $reply in OK* | INPROG* | 'no answer') return 0 ;; esac
        done
        return 1
    }


    allow_elections() {
        if has_quorum; then return 0; fi
        if [ -n "$JOIN_HOST" ] && ! is_known; then return 1; fi

        if [ -n "${SIDE-}" ] && [ "$(running_setting min-replicas-to-write)" = "${BLOCKED?}" ]; then return 1; fi
        if sentinel_at localhost sentinel master "$GROUP" | grep -q s_down; then return 1; fi
        if survey_sentinel "$(member_at "$(named_here)")" - | grep -q '^claim '; then return 1; fi
        [ "$(sentinel_at localhost sentinel set "$GROUP" quorum "$QUORUM")" = OK ]
    }

    restore_timeout() {
        local file=/data/conf/failover-timeout
        if [ -e $file ] && [ "$(sentinel_at localhost sentinel set "$GROUP" failover-timeout "$(cat $file)")" = OK ]; then rm -f $file; fi
    }


    name_master() {
        sentinel_config "$1" "$2" | if has_quorum; then cat; else without_quorum; fi | restart_sentinel
    }

    give_way() {
        # shellcheck disable=SC2086
        name_master ${ACTION#give-way }
    }


    restart_sentinel() {

        cat >/data/conf/sentinel.conf.next || return 0
        cp /data/conf/sentinel.conf.next /data/conf/sentinel.conf
        sentinel_at localhost shutdown >/dev/null || true
        mv /data/conf/sentinel.conf.next /data/conf/sentinel.conf
    }



    reserve_epoch() {
        local accepted
        accepted=$(go_ahead | tell_sentinels "$1" "$2" "$ADDRESS" 0 | grep -cx 1) || true
        [ "$accepted" -ge "$MAJORITY" ] && [ "$(next_epoch)" != "$2" ]
    }



    tell_sentinels() {
        local each
        for each in $1; do
            { door_login; read -r _ <&4 && echo "publish __sentinel__:hello ${each#*=},$2,$GROUP,$3,$MONITORED_PORT,$4"; } |
                sentinel_at "$(host_of "${each%%=*}")" &
        done
        wait
    } 4<&0


    go_ahead() {
        for _ in $MEMBERS; do echo; done
    }
  strangers.sh: |
    # strangers.sh in redisha's templates/scripts/act has the comments.
    # shellcheck shell=sh disable=SC3043


    announce() {
        say "Sentinel restarts with $1 as the master. See \"Two releases have mixed\" in the runbook."
        name_master "$1" "$2"
    }


    replace_stranger() {
        announce "$ADDRESS" "$(next_epoch)"
        change_role no one || true
    }


    TALKING=



    find_neighbours() {
        local name peer quiet
        NEIGHBOURS=
        for name in $MEMBERS; do
            peer=$(last_address "$name")
            if is_taken "$name" && grep -qF "known-replica $GROUP $peer " /data/conf/sentinel.conf; then
                NEIGHBOURS="$NEIGHBOURS $peer (another server has this address)"
            fi
        done
        for peer in $(sentinel_at localhost sentinel sentinels "$GROUP" | awk '
            { value[last] = $1 }
            last == "last-hello-message" && value["flags"] == "sentinel" { print value["ip"] "/" ($1 > 10000) }
            { last = $1 }'); do
            quiet=${peer#*/} peer=${peer%/*}
            if ! is_neighbour "$peer"; then continue; fi
            case $quiet:$TALKING in
                1:*) NEIGHBOURS="$NEIGHBOURS $peer (of another release)" ;;
                *" $peer "*) ;;
                *)
                    TALKING="$TALKING $peer "
                    echo "The Sentinel at $peer belongs to another release. If this lasts, see \"Two releases have mixed\" in the runbook."
                    ;;
            esac
        done
    }


    find_leftovers() {
        local linked
        linked=$(redis_at "$(host_of "$(member_at "$1" | grep . || echo "$1")")" info replication | grep -E '^(role|slave[0-9]+):') || return 0
        printf '%s\n' "sentinel sentinels $GROUP" "sentinel replicas $GROUP" | sentinel_at localhost | LINKED=$linked awk '
            NR == FNR { if (!named[$1]++) member[$2] = 1; next }
            { value[last] = $1; ip = value["ip"] }
            last == "flags" && $1 == "sentinel" { member[ip] = 1 }
            last == "flags" && /s_down|^slave$/ && !(ip in member) && !index(ENVIRON["LINKED"], "=" ip ",port=" value["port"] ",") {
                printf " %s:%s%s", ip, value["port"], ($1 == "slave" ? " (answers)" : "")
            }
            { last = $1 }' /data/conf/addresses -
    }



    forget_strangers() {
        local leftovers seen
        find_neighbours
        leftovers=$(find_leftovers "$1")

        case $NEIGHBOURS$leftovers in
            '') return 0 ;;
            *'('*) ;;
            *) if [ $(($(date +%s) / PATIENCE % REPLICAS)) -ne "$INDEX" ]; then return 1; fi ;;
        esac
        seen=$(survey)
        case $seen in *'failover '*) return 0 ;; esac
        if [ -z "$NEIGHBOURS" ] && [ "$(echo "$seen" | grep -cE ' (master=up|state=master|link=up) ')" -lt $((2 * REPLICAS)) ]; then return 0; fi
        echo "Sentinel forgets what is no longer a member:$NEIGHBOURS$leftovers"
        sentinel_at localhost sentinel reset "$GROUP" >/dev/null || true
    }
  swap_roles.sh: |
    # swap_roles.sh in redisha's templates/scripts/act has the comments.
    # shellcheck shell=sh disable=SC3043


    swap_roles() (
        trap '' PIPE
        open_connections exec_redis "$1" || return
        knows_failover || return
        if ask_successor ping >/dev/null && hold_clients ask_master && await_writes && order_failover "$1" && await_promotion; then
            go_ahead
        else
            redis_at localhost failover abort >/dev/null
            if follows localhost "$1"; then go_ahead; fi
        fi
    )


    knows_failover() {
        case $(ask_master failover abort) in *'unknown command'* | *NOPERM*) return 1 ;; esac
    }



    await_writes() {
        local role
        [ "$(ask_master client pause "$PAUSE" write)" = '"OK"' ] || return
        role=$(ask_master role)
        [ "${role%%,*}" = '"master"' ] || return
        role=${role#*,}
        await_offset "${role%%,*}" '' offset_of_successor
    }


    offset_of_successor() {
        local role
        { ask_successor publish redisha:hand-over "$ADDRESS" >/dev/null && role=$(ask_successor role); } || return
        case $role in *",\"$ADDRESS\","*',"connected",'*) echo "${role##*,}" ;; esac
    }



    order_failover() {
        ask_master client kill type normal >/dev/null &&
            [ "$(ask_master failover to "$1" "$REPLICATION_PORT" force timeout 1)" = '"OK"' ]
    }

    await_promotion() {
        local role
        while role=$(ask_successor role); do
            if [ "${role%%,*}" = '"master"' ]; then return 0; fi
            sleep 0.002
        done
        return 1
    }
  write_block.sh: |
    # write_block.sh in redisha's templates/scripts/act has the comments.
    # shellcheck shell=sh disable=SC3043


    BLOCKED=1000

    UNREACHABLE=2000

    RAISED=/data/conf/held-min-replicas-to-write


    usual_replicas() {
        local numbers
        numbers=$(first_line "$RAISED")
        case " $numbers $BLOCKED $UNREACHABLE " in
            *" $1 "*) if [ -n "$numbers" ]; then echo "${numbers%% *}"; else configured_value min-replicas-to-write 0; fi ;;
            *) echo "$1" ;;
        esac
    }



    needed_replicas() {
        case $1:$3 in
            "$BLOCKED:unblock" | "$UNREACHABLE:allow") echo "$2" ;;
            "$BLOCKED":* | "$UNREACHABLE":* | *:allow | *:unblock) echo "$1" ;;
            *:refuse) echo $UNREACHABLE ;;
            *) echo $(($2 + $3)) ;;
        esac
    }


    set_needed_replicas() {
        local present usual wanted
        present=$(running_setting min-replicas-to-write)

        if [ -z "$present" ] && [ "$1" != refuse ]; then return "$TRY_AGAIN"; fi
        usual=$(usual_replicas "${present:-$UNREACHABLE}")
        wanted=$(needed_replicas "$present" "$usual" "$1")
        if [ "$wanted" != "$present" ]; then

            if [ "$wanted" != "$usual" ] && ! echo "$usual $present $wanted" >"$RAISED" && [ "$1" != refuse ]; then return 1; fi
            tell_redis config set min-replicas-to-write "$wanted" || return
            case $1 in [1-9]*) echo "Too few members are in sync, and outside replicas do not count: min-replicas-to-write is $wanted for now" ;; esac
        fi
        if [ "$wanted" = "$usual" ]; then rm -f "$RAISED"; fi
    }


    block_writes() {
        local replies
        replies=$(printf '%s\n' 'config set min-replicas-max-lag 10' "config set min-replicas-to-write $BLOCKED" 'info replication' | "$@") || true
        case $replies in OK?OK?*) echo "$replies" | master_position ;; *) return 1 ;; esac
    }


    lift_block() {
        local replicas="$1" lag="$2"
        shift 2
        [ "$(printf '%s\n' "config set min-replicas-max-lag $lag" "config set min-replicas-to-write $replicas" | "$@" | grep -cx OK)" = 2 ]
    }


    disconnect_clients() {
        printf '%s\n' 'client kill type normal' 'client kill type pubsub' | "$@" >/dev/null || true
    }
  hand_over.sh: |
    # hand_over.sh in redisha's templates/scripts/tasks has the comments.
    # shellcheck shell=sh disable=SC3043


    stop() {
        local end
        end=$(($(date +%s) + HAND_OVER_SECONDS))
        if [ -n "$JOIN_HOST" ]; then join_stop; fi
        if ! is_standby; then leave; fi
        prepare_end "$end"
        end_on_rejection || true
        record_end || true

        prepare_end "$end"
        : >/data/conf/stopped
    }


    leave() {
        local seen end spread
        if [ "$REPLICAS" -eq 1 ]; then return 0; fi
        end=$(($(date +%s) + HAND_OVER_SECONDS))
        sleep "$STOP_SPREAD" &
        spread=$!
        LIMIT=1 redis_at localhost publish redisha:leaving "$ADDRESS" >/dev/null || true
        seen=$(LIMIT=1 own_redis)
        reconcile leaving "$seen" || true
        if [ "$(echo "$seen" | pick state)" = replica ]; then
            sleep 0.2
            printf '%s\n' 'client kill type normal' 'client kill type pubsub' | redis_at localhost >/dev/null || true
        fi
        hand_over
        if [ "$INDEX" = 0 ] && [ "$(LIMIT=1 redis_state)" = replica ] && is_before "$end"; then

            prepare_end "$end"
            wait "$spread" || true
            stay_for_last_writes "$end"
        fi
    }


    STOP_SPREAD=2


    stay_for_last_writes() {
        local told=false
        while is_before "$1" && [ "$(decide last-writes "$(LIMIT=1 survey)")" = stay ]; do
            if ! $told; then echo "The other members may be stopping too, so this one stays as a replica until the master has ended"; fi
            told=true
            sleep 0.2
        done
    }


    LAST_SECONDS=6


    hand_over() {
        local end needed
        end=$(($(date +%s) + HAND_OVER_SECONDS))
        case $(redis_state) in
            master)
                while is_before $((end - LAST_SECONDS)) && ! have_caught_up; do :; done
                if [ "$QUICK_HAND_OVER" != true ] || ! hand_over_quickly "$end"; then hand_over_by_sentinel "$end"; fi
                ;;
            busy | silent | refusing) if [ "$(named_here)" = "$ADDRESS" ]; then hand_over_by_sentinel "$end"; fi ;;
            *) return 0 ;;
        esac
        needed=$(redis_at localhost config get min-replicas-to-write | sed -n 2p)
        while [ "${needed:-0}" != 0 ] && is_before "$end" && [ "$(decide leave "goal replicas=$needed" "$(survey)")" = stay ]; do sleep 0.2; done
    }


    withdraw_as_successor() {
        reconcile leaving "$(LIMIT=1 own_redis)" || true
    }


    have_caught_up() {
        local goal
        goal=$(printf '%s\n' 'config get min-replicas-to-write' role | redis_at localhost |
            awk 'last == "min-replicas-to-write" { printf " replicas=%s", $1 } last == "master" { printf " offset=%s", $1 } { last = $1 }')
        sleep 0.1
        [ "$(decide caught-up "goal$goal" "$(LIMIT=1 survey)")" = yes ]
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
        if ! reserve_epoch "$senders" "$epoch"; then
            echo "The Sentinels do not accept a message of the guard, so one of them is asked"
            return 1
        fi
        swap_roles "$successor" | LIMIT=$((3 * LIMIT)) tell_sentinels "$senders" "$epoch" "$successor" "$epoch" >/dev/null
        if ! follows localhost "$successor"; then
            say "$successor did not take over, so a Sentinel is asked"
            return 1
        fi
        (

            renew_hold "$successor" &
            for each in $others; do redirect "$each" "$successor" & done
            reconnect_clients localhost
            withdraw_as_successor
            wait
        )
        await_votes "$successor" "$1"
    }


    redirect() {
        if follows "$1" "$ADDRESS" && set_master "$1" "$2" "$REPLICATION_PORT" | grep -q '^OK'; then reconnect_clients "$1" pubsub; fi
    }


    await_votes() {
        local seen action
        while is_before "$2"; do
            sleep 0.5
            seen=$(survey)
            action=$(decide told "$seen")
            case $action in
                done*) say "handed over to ${action#* }"; return ;;
                failover) ask_failover "$seen" "$ADDRESS" || true ;;
            esac
        done
        say "the Sentinels have not named $1 within $HAND_OVER_SECONDS s"
    }


    hand_over_by_sentinel() {
        local seen other action=
        while is_before $(($1 - LAST_SECONDS)) && knows_only_unfit_replicas; do sleep 0.5; done
        hold_clients redis_at localhost --csv
        while is_before "$1"; do
            if pause_writes; then
                seen=$(survey)
                action=$(decide stop "$seen")
                other=$(echo "$seen" | grep -E ' state=(master|replica) ' | pick member | grep -vxF "$ADDRESS" | head -n 1)
                case $action in
                    failover)
                        send_clients_on "$other"
                        if ask_failover "$seen" "$ADDRESS"; then action=hold; fi
                        ;;

                    follow*)
                        if change_role "${action#* }" "$REPLICATION_PORT"; then
                            withdraw_as_successor
                            say "handed over to ${action#* }"
                            return
                        fi
                        ;;
                    give-up*) echo "no hand-over: ${action#* }"; resume_writes; return ;;
                    resume) resume_writes; return ;;
                esac

                if [ "$action" = hold ] && [ -n "$other" ]; then renew_hold "$other" & fi
            fi
            sleep 0.1
        done
        echo "no hand-over within $HAND_OVER_SECONDS s"

        case $action in hold | follow*) ;; *) resume_writes ;; esac
    }
  step_down.sh: |
    # step_down.sh in redisha's templates/scripts/tasks has the comments.
    # shellcheck shell=sh disable=SC3043


    open_events() {
        local pipes
        pipes=$(make_pipes events)
        exec 3<>"$pipes/events"
        rm -r "$pipes"
    }



    listen_to_sentinel() {
        while :; do
            if look_at_peer "$1"; then wake_guard; fi
            if [ "${IS_MEMBER?}" = true ]; then
                LIMIT='' sentinel_at "$(host_of "$1")" subscribe +odown +try-failover +switch-master +reset-master >&3
            fi
            sleep 2
        done
    }


    watch_elections() {
        local event unblocker=
        while read -r event <&3; do
            if [ "$event" = +reset-master ]; then

                read -r _ <&3

                sentinel_at localhost sentinel flushconfig >/dev/null
                wake_guard
                continue
            fi
            ADDRESS=$(own_address)
            case $event in
                *' #quorum '*)
                    if [ -z "$unblocker" ] || ! kill -0 "$unblocker" 2>/dev/null; then
                        unblock_election &
                        unblocker=$!
                    fi
                    ;;
                "master $GROUP $ADDRESS "* | "$GROUP $ADDRESS "*) sit_out_election ;;

                +switch-master) wake_guard ;;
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
                follow*)

                    renew_hold "${action#* }"
                    if change_role "${action#* }" "$REPLICATION_PORT"; then return 0; fi
                    ;;
                resume) break ;;
            esac
            sleep 0.1
            pause_writes || true
        done
        resume_writes
    }



    unblock_election() {
        local pause usual
        for pause in 3 2 2 5; do
            sleep "$pause"
            # shellcheck disable=SC2086
            case $(decide stuck "$(LIMIT=1 for_each survey_sentinel $MEMBERS)") in over) return 0 ;; elect) ;; *) continue ;; esac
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
  stuck.awk: |
    # stuck.awk in redisha's templates/scripts/guard has the comments.


    {
        name = substr($0, index($0, "(") + 1)
        sub(/\) [^)]*$/, "", name)
        split(substr($0, length($1 " (" name ") ") + 1), field, " ")
        names[$1] = name
        state[$1] = field[1]
        parent[$1] = field[2]

        faults[$1] = field[9]

        if (field[1] != "Z") processes[++count] = $1
    }

    END {
        if (question == "verdict") print verdict()
        for (i = 1; question == "others" && i <= count; i++) {
            if (processes[i] != loop && is_below_loop(processes[i], watcher)) print processes[i]
        }
    }

    function verdict(    i, id, shells) {
        for (i = 1; i <= count; i++) {
            id = processes[i]
            if (!is_below_loop(id, beside)) continue
            if (state[id] == "D") return "waits for a disk"
            if (names[id] != names[loop]) return "waits for the program " names[id]
            shells = shells " " id "/" faults[id]
        }
        return "runs no program:" shells
    }


    function is_below_loop(id, excluded,    steps) {
        for (steps = 0; steps < count && id in parent && !index(" " excluded " ", " " id " "); steps++) {
            if (id == loop) return 1
            id = parent[id]
        }
        return 0
    }
  stuck.sh: |
    # stuck.sh in redisha's templates/scripts/guard has the comments.
    # shellcheck shell=sh disable=SC3043



    watch_rounds() {
        local now before='' said=''
        while sleep $((ROUND_SECONDS / 2)); do
            if ! is_overdue; then
                if [ -n "$said" ]; then echo "The guard makes rounds again"; fi
                before='' said=''
                continue
            fi
            now=$(look_at_loop verdict)
            if [ -z "$said" ]; then echo "The guard has stopped making rounds. It ${now%%:*}."; fi
            said=yes
            case $now in

                'runs no program:'*) if [ "$now" = "$before" ] && find /data -maxdepth 1 >/dev/null && is_overdue; then restart_loop; fi ;;
            esac
            before=$now
        done
    }


    restart_loop() {
        true >"$PROCESSES/restart" || return
        echo "The guard starts its loop again. Redis and Sentinel go on as they are."
        # shellcheck disable=SC2046
        kill -KILL "$LOOP" $(look_at_loop others) 2>/dev/null
        exit
    }


    look_at_loop() {
        cat /proc/[0-9]*/stat 2>/dev/null | awk -v question="$1" -v loop="$LOOP" -v beside="$(cat "$PROCESSES"/*.pid | tr '\n' ' ')" \
            -v watcher="$(first_line "$PROCESSES/job-watch_rounds.pid")" -f "$SCRIPTS/stuck.awk"
    }
  ground.sh: |
    # ground.sh in redisha's templates/scripts/hooks has the comments.
    # shellcheck shell=sh disable=SC3043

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


    require_membership() {
        if [ "$INDEX" -ge "$REPLICAS" ] && ! env | grep -q "^SENTINEL_ID_$INDEX="; then
            stop_pod "$POD is no member, since the release was rendered for $REPLICAS. Remove its autoscaler or undo 'kubectl scale'," \
                "and change the number of members only with the value replicas."
        fi
    }


    require_host_names() {
        if [ "$BY_NAME" = true ] && timeout 2 getent ahosts "${OWN%%.*}$ABSOLUTE" && { timeout 2 getent ahosts "$OWN"; [ $? = 2 ]; }; then
            stop_pod "$OWN resolves only with the cluster's domain. An image of Alpine needs the option ndots of 3 or more, and a search" \
                "list of less than 256 characters. Set these in dnsConfig, or switch sentinel.announceHostnames off."
        fi >/dev/null
    }
  init.sh: |
    #!/bin/sh
    # init.sh in redisha's templates/scripts/hooks has the comments.
    # shellcheck source=/dev/null disable=SC3043
    set -eu
    umask 077
    if [ "${0%/*}" != /data/conf/scripts ]; then
        . /readonly-config/ground.sh
        require_programs
        require_volume
        rm -rf /data/conf/scripts /data/conf/scripts.* /data/earlier-scripts*
    fi
    . "${0%/*}/own_copy.sh"
    for part in redisha.sh lines.sh release_id.sh gate.sh door.sh sentinel_conf.sh observe.sh peers.sh access.sh ground.sh; do
        . "$SCRIPTS/$part"
    done
    require_own_name
    require_membership
    require_host_names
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

    for file in redis.conf started ready stopped waiting addresses moved starts damaged history gate unsynced live-settings ../no-restore; do
        rm -f "/data/conf/$file"
    done
    rm -rf /data/conf/peers /data/conf/compared /data/conf/promoted /data/conf/replaced
    rm -f /data/conf/side-note /data/conf/side-news /data/conf/take-over /data/conf/accept-source
    ADDRESS=$(await_address "$OWN")
    echo "$OWN $ADDRESS" >/data/conf/addresses
    note_addresses first_address


    seen=$(await_admission)
    for peer in $(echo "$seen" | grep -E '^(vote|misled|locked) | is=' | pick member | sort -u); do
        look_at_peer "$(member_at "$peer" | grep . || echo "$peer")" &
    done
    wait
    named=$(echo "$seen" | agreed)
    master=$(last_address "$(member_at "$named")")
    epoch=$(echo "$seen" | pick epoch "names=$named" | sort -n | tail -n 1)
    counter=$epoch
    if [ -z "$master" ]; then
        pair=$(remembered)
        master=${pair% *} epoch=${pair#* } counter=
    fi

    if echo "$seen" | grep -v ' joins=yes' | grep -qE ' state=(master|replica) '; then
        sentinel_config "$master" "$epoch" "$counter" >/data/conf/sentinel.conf
        if [ "$RESTORES" = true ]; then : >/data/no-restore; fi
    else
        sentinel_config "$master" "$epoch" "$counter" | without_quorum >/data/conf/sentinel.conf
    fi
    echo "$OWN ($ADDRESS) begins with $master as the master of epoch $epoch"
  redis_start.sh: |
    #!/bin/sh
    # redis_start.sh in redisha's templates/scripts/hooks has the comments.

    # shellcheck source=/dev/null disable=SC3043
    set -eu
    . "${0%/*}/own_copy.sh"

    locale=${LC_ALL-}
    . "$SCRIPTS/redisha.sh"
    . "$SCRIPTS/redis_conf.sh"
    . "$SCRIPTS/set_aside.sh"
    . "$SCRIPTS/data_files.sh"

    conf=/data/conf/redis.conf



    backlog_size() {
        local size=0 room=32
        if [ "$1" -gt 0 ]; then
            size=$(($1 / 16)) room=$(($1 / 8))
        elif [ "$2" -gt 0 ]; then
            size=$(($2 / 16)) room=$(($2 / 2))
        fi
        if [ $size -lt 32 ]; then echo $((room < 32 ? room : 32)); else echo $((size < 1024 ? size : 1024)); fi
    }



    add_sizes() {
        local limit backlog
        limit=$(cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null |
            awk '/^[0-9]+$/ && length($1) < 16 { megabytes = int($1 / 1048576) } END { print megabytes }')
        backlog=$(backlog_size "${limit:-0}" "${REQUESTED_MEBIBYTES:-0}") limit=${limit:-4096}
        if [ "$REPLICAS" -gt 1 ] && [ "$backlog" -gt 0 ] && [ "$(next_setting maxmemory 0)$(next_setting repl-backlog-size '')" = 0 ]; then
            echo "repl-backlog-size ${backlog}mb" >>$conf
        fi
        if [ "$limit" -gt 1024 ] && ! (cd /data && config_lines $conf) | grep -qiE '^client-output-buffer-limit .*(replica|slave)'; then
            echo "client-output-buffer-limit replica $((limit / 4))mb $((limit / 16))mb 60" >>$conf
        fi
    }



    trap 'exit 0' TERM
    rm -f $conf /data/conf/started /data/conf/ready /data/conf/tries /data/conf/rewrite.socket

    if (has_started_twice); then
        (check_files)
        rm -f $conf
    fi
    until [ -e $conf ]; do sleep 0.2; done
    date >>/data/conf/starts

    # shellcheck disable=SC2034
    NEXT_CONF=$conf
    (prepare_files)


    case ${1:-} in -* | *.conf) set -- ;; esac
    case $* in *redis_start.sh) set -- ;; esac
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

    if $custom; then LC_ALL=$locale exec "$@"; fi

    (add_sizes)
    if (skips_appended && will_append); then
        if grep -qx nothing /data/conf/unsynced; then rm -f "$(path_of dump)"; fi
        set -- "$@" --appendonly no
    elif (has_started_twice && holds_disabled_command); then
        (shift 2 && rewrite_appended "$@") || true
        rm -f /data/conf/rewrite.socket
    fi
    LC_ALL=$locale exec "$@"
  trigger-failover-if-master.sh: |
    #!/bin/sh
    # trigger-failover-if-master.sh in redisha's templates/scripts/hooks has the comments.
    # shellcheck source=/dev/null
    set -eu
    . "${0%/*}/own_copy.sh"
    . "$SCRIPTS/redisha.sh"

    if is_stuck; then LIMIT='' redis_at localhost shutdown nosave; fi
    end=$(($(date +%s) + HAND_OVER_SECONDS))
    until [ -e /data/conf/stopped ] || [ "$(date +%s)" -ge "$end" ]; do sleep 0.2; done
  access.awk: |
    # access.awk in redisha's templates/scripts/secrets has the comments.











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

    function others(level) { return fact(NAME[level] "", "granted|refused|needed|mixed|unknown") }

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
  access.sh: |
    # access.sh in redisha's templates/scripts/secrets has the comments.

    # shellcheck shell=sh disable=SC2034,SC3043


    SAVED_LOGINS=/data/conf-logins


    decide_access() {
        local server="$1"
        shift
        echo "pod=$(pod_access "$server") $(values_access "$server") $*" | awk -f "${SCRIPTS:-/readonly-config}/access.awk"
    }


    pod_access() {
        if [ "$1" = redis ] && [ -n "${AUTH_USER-}" ]; then
            echo off
        elif [ "$1" = redis ] && [ -n "${AUTH-}${AUTH_FILE-}" ]; then
            echo password
        elif [ "$1" = sentinel ] && [ -n "${SENTINELAUTH-}${SENTINELAUTH_FILE-}" ]; then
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
        local peer host login=

        if [ "$(pod_access "$1")" = open ]; then login=/dev/null; fi
        for peer in $2; do
            host=$(host_of "$peer")
            if [ "$(ask_as "$1" "$login" "$host" ping)" != refused ]; then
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
            "the release again, and then: kubectl delete pod -n $NAMESPACE $POD. To give up the login, write '$switch' into them." >&2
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
  replace.sh: |
    # replace.sh in redisha's templates/scripts/backup has the comments.

    # shellcheck shell=sh disable=SC3043


    REQUEST=/data/conf/restore


    ROLLBACK=/data/restore/rollback

    REQUEST_SECONDS=60

    RESTART_SECONDS=400



    recover_restore() {
        if can_roll_back && [ "$(redis_state)" = absent ]; then
            echo "A restore was interrupted; the data from before it is used"
            put_in_place $ROLLBACK
        fi
        drop_rollback
        rm -f $REQUEST /data/restore/*.new /data/restore/temp-* || true
    }

    can_roll_back() {
        [ -e $ROLLBACK ] && [ ! -s /data/in-sync ] && [ "$(stat -c %Y $ROLLBACK)" = "$(stat -c %Y /data/in-sync 2>/dev/null)" ]
    }


    drop_rollback() {
        if [ -e $ROLLBACK ] && ! rm -f $ROLLBACK && can_roll_back; then echo >>/data/in-sync && sync /data/in-sync; fi
    }

    restore_if_requested() {
        local kept progress=
        if [ -e $REQUEST ]; then read -r kept progress <$REQUEST || true; fi
        if [ "$progress" != requested ]; then return 0; fi
        begin restore
        if [ $(($(date +%s) - $(stat -c %Y $REQUEST))) -ge $REQUEST_SECONDS ]; then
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
        if [ "$(survey | agreed)" != "$(own_address)" ]; then
            give_up "$1" "the Sentinels do not agree that $POD is the master"
        elif [ -n "$differing" ]; then
            give_up "$1" "the Redis of $POD runs with another $differing than redis.conf has, so it would not find the data after a restart"
        elif ! save_present_data "$1"; then
            give_up "$1" "$POD could not save the present data: its disk is full, or BGSAVE is disabled"
        elif [ "$(named_here)" != "$(own_address)" ] || ! stop_redis; then
            give_up "$1" "the Redis of $POD did not stop: SHUTDOWN is disabled, or a failover has begun"
        elif ! { link_or_copy "/data/restore/$1" $ROLLBACK && sync /data/restore; }; then
            give_up "$1" "$POD cannot write to its disk"
        else
            load_or_roll_back "$1" "$(find /data/restore -name "$1*.new")"
        fi
    }


    load_or_roll_back() {
        local problem='' outcome epoch
        report_restore "$1" loading
        epoch=$(next_epoch)
        count_as_failover "$epoch"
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
        drop_rollback
        sync /data/restore

        if [ "$REPLICAS" -gt 1 ] && [ "$(next_epoch) $(named_here)" = "$epoch $ADDRESS" ]; then name_master "$ADDRESS" "$epoch"; fi
        end_restore "$1" "$outcome"
    }


    count_as_failover() {
        local seen
        seen=$(survey)
        if [ "$(echo "$seen" | agreed)" != "$ADDRESS" ] || echo "$seen" | grep -q '^failover '; then return 0; fi
        go_ahead | tell_sentinels "$(find_senders "$seen")" "$1" "$ADDRESS" "$1" >/dev/null

        prevent_failover
        remember
    }


    give_up() {
        drop_rollback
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
                    *'in progress'* | *'child process'*) tend_outsiders 1 || true ;;
                    *) return 1 ;;
                esac
            elif [ "$(info_field rdb_bgsave_in_progress)" = 0 ]; then
                [ "$(info_field rdb_last_bgsave_status)" = ok ] && keep_dump "$1"
                return
            fi
            nap 0.5
        done
        return 1
    }


    keep_dump() (
        link_or_copy "$(path_of dump)" "/data/restore/$1" &
        paused=true
        while sleep 0.1 && kill -0 $! 2>/dev/null; do
            if ! pause_writes; then paused=false; fi
        done
        wait $! && $paused
    )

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
        local kind=dump now
        case $1 in *.aof.new) kind=aof ;; esac
        now=$(date +%s)
        forget_record "$now"
        touch -c -d "@$now" "$1" $ROLLBACK && rm -rf "$(path_of aof-folder)" "$(path_of aof)" "$(path_of dump)" &&
            link_or_copy "$1" "$(path_of $kind)" && sync /data
    }


    start_with() {
        local end
        put_in_place "$1" || return
        rm -f /data/conf/starts
        end=$(($(date +%s) + RESTART_SECONDS))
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
    # replace_request.sh in redisha's templates/scripts/backup has the comments.
    # shellcheck source=/dev/null disable=SC3043
    set -eu
    umask 077
    . "${0%/*}/own_copy.sh"
    . "$SCRIPTS/layers.sh"
    . "$SCRIPTS/replace.sh"

    fail() {
        echo "$1" >&2
        exit 1
    }

    require_idle() {
        if [ ! -e "$PROCESSES/job-record_position.pid" ]; then fail "its guard has not started yet; try again in a moment"; fi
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
        # shellcheck disable=SC2064
        trap "rm -f '$new'" EXIT

        trap 'exit 1' HUP PIPE TERM
        (
            head -c "$2" >"$new" || fail "the dump could not be written; the disk may be full"
            if [ "$(stat -c %s "$new")" != "$2" ]; then fail "the dump did not arrive whole"; fi
            sync "$new"
            require_idle
        )
        report_restore "$1" requested >/dev/null
        trap - EXIT
        wake_guard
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
secrets:
- name: redis-ha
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
    rename-command FLUSHDB ""
    rename-command FLUSHALL ""
    appendonly yes
    maxmemory-policy noeviction
    min-replicas-max-lag 5
    min-replicas-to-write 1
    rdbchecksum yes
    rdbcompression yes
    repl-diskless-sync yes
    repl-diskless-sync-delay 0
    save 900 1
    maxmemory 0
    # init.sh puts the password here; it is in the Secret only.
    requirepass replace-default-auth
    masterauth replace-default-auth
  sentinel.conf: |
    dir "/data"
    port 26379
    sentinel down-after-milliseconds mymaster 5000
    sentinel failover-timeout mymaster 30000
    maxclients 10000
    sentinel parallel-syncs mymaster 1
    sentinel client-reconfig-script mymaster /health/sentinel_remember.sh
    # init.sh puts the passwords here; they are in the Secrets only.
    sentinel auth-pass mymaster replace-default-auth
  settings.sh: |
    # What the scripts know about this release.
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
    REDIS_SECRET=redis-ha
    SENTINEL_SECRET=
    REDIS_ACCESS=password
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
  secret_settings.sh: |
    # What the scripts know about the Secrets and users of this release.
    # shellcheck disable=SC2034
    PROTECTED=" redis"
    LIMITS_SENTINEL=true
    OVERLAP=900
    TLS_SECRET=
    HAS_ACCOUNT=false
    EXPORTER_ADDRESS=

    # each_password FUNCTION: calls it with the name of the file, the Secret, the key and, for a user, the rules.
    each_password() {
        "$1" redis redis-ha auth
        :
    }
  haproxy.cfg: |+
    # A member gets clients if it says that it is the master (bk_redis_master) and most Sentinels name it (check_if_redis_is_master_N).
    # The checks find that out by themselves. Lua listens to the Sentinels and members, and tells the checks of a change at once.
    #
    # A hand-over from R0 to R1 goes like this:
    #   1. The guard of R0 announces it. Lua sets proc.in_doubt, so new clients wait in ft_redis_master, at the rule lua.hold.
    #   2. R0 closes its clients, and swaps roles with R1. In bk_redis_master, R0 goes down and R1 comes up.
    #   3. The Sentinels name R1, so the servers of check_if_redis_is_master_1 come up. Now ELECTED_1 is true.
    #   4. Lua clears proc.in_doubt. The clients that have waited go on to bk_redis_master, where 'use-server R1' takes them.
    global
      # The routing condition of each member. Rules use it as "${ELECTED_N[*]}", which HAProxy replaces with these words.
      # Lua sets proc.closed_N while member N must get no clients whatever its votes are, as during an election.
      setenv ELECTED_0 "{ srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 } !{ var(proc.closed_0) -m bool }"
      setenv ELECTED_1 "{ srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 } !{ var(proc.closed_1) -m bool }"
      setenv ELECTED_2 "{ srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 } !{ var(proc.closed_2) -m bool }"
      # What the Sentinels call each member. The init container fills this in, and HAProxy follows later changes.
      set-var proc.address_0 str(REPLACE_ANNOUNCE0)
      set-var proc.address_1 str(REPLACE_ANNOUNCE1)
      set-var proc.address_2 str(REPLACE_ANNOUNCE2)
    .if feature(LUA) && version_atleast(3.1)
      # Lua sees booleans as in all earlier versions of HAProxy.
      tune.lua.bool-sample-conversion pre-3.1-bug
    .endif
    .if feature(LUA)
      # The settings of the Lua scripts. Times are in milliseconds.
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
      # Without this script, these versions leave a client hanging if its master goes down during the connect.
      lua-load /usr/local/etc/haproxy/haproxy_closing.lua
    .endif
      # 4096 for clients, and the rest for Lua.
      maxconn 4120
    .if version_atleast(3.0)
      # HAProxy would start a thread for each processor of the node, whatever the limits of its container are.
      thread-hard-limit 4
    .endif
      hard-stop-after 20s
      # haproxy_secrets.lua keeps logins and certificates current. A login is an array of byte strings, for blanks and quotes.
      set-var-fmt proc.AUTH *3\r\n$4\r\nAUTH\r\n$7\r\ndefault\r\n$%[env(AUTH),length]\r\n%[env(AUTH)]\r\n
      setenv REDISHA_OVERLAP 900
    .if feature(LUA)
      lua-load /usr/local/etc/haproxy/haproxy_secrets.lua
    .else
    .warning "This HAProxy has no Lua. Restart its pods after each change of a password or certificate."
    .endif

    defaults REDIS
      mode tcp
      timeout connect 1500ms
      timeout server 330s
      timeout client 330s
      timeout check 1s
      timeout tunnel 1h
      # A name that does not resolve at the start may do so later.
      default-server check inter 1s init-addr last,libc,none resolvers kubernetes

    # HAProxy follows a name whose address changes. Trouble with DNS never takes away an address that is known.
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
      option disable-h2-upgrade
      monitor-uri /healthz
      option dontlognull
      http-request return status 200 content-type text/plain lf-string "%[fe_conn(ft_redis_master)] of 4096\n" if { path /clients }
      http-request set-var(txn.master) str(R0) if "${ELECTED_0[*]}"
      http-request set-var(txn.master) str(R1) if "${ELECTED_1[*]}"
      http-request set-var(txn.master) str(R2) if "${ELECTED_2[*]}"
      http-request return status 200 content-type text/plain lf-string "%[var(txn.master)] is master\n" if { path /readyz } { var(txn.master) -m found }
      http-request return status 503 content-type text/plain string "no master with 2 votes\n"

    # Each backend asks all Sentinels whether one member is the master: a server that is up is a vote for it. Most are down in a
    # healthy release. Only the whole answer counts, with its length and line ends, because 10.0.0.12 begins like 10.0.0.1.
    # min-recv makes a wrong answer final: without it, a check waits for more until its time is over.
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
    # These two sections carry no clients. Lua reaches each server through a socket here, so that HAProxy does the DNS and TLS.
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

    # Clients connect here. They go on only when there is a master for them.
    frontend ft_redis_master
      bind [::]:6379 v4v6
      # Without keep-alive, a client that has vanished stays blocked in Redis and takes the next job.
      option clitcpka
      clitcpka-idle 300s
      clitcpka-intvl 100s
      clitcpka-cnt 3
      # 1 % of the connections stays free for the health listener.
      acl full fe_conn(ft_redis_master),mul(100),div(99) ge 4096
      tcp-request connection reject if full
    .if feature(LUA)
      # A connection that could not reach the master arrives here again, and waits for the next one.
      bind unix@/run/haproxy/second_try.sock mode 600 name second_try
      # Lua sets proc.in_doubt while the master hands over or has failed a check.
      acl in_doubt so_name -m str second_try
      acl in_doubt var(proc.in_doubt) -m bool
      tcp-request inspect-delay 12s
      tcp-request content accept if "${ELECTED_0[*]}" !in_doubt
      tcp-request content accept if "${ELECTED_1[*]}" !in_doubt
      tcp-request content accept if "${ELECTED_2[*]}" !in_doubt
      # The others wait until Lua knows a master, at most for so many milliseconds.
      tcp-request content lua.hold 10000
    .endif
      # Without votes nobody knows which of two masters is right, so the client is turned away.
      tcp-request content accept if "${ELECTED_0[*]}"
      tcp-request content accept if "${ELECTED_1[*]}"
      tcp-request content accept if "${ELECTED_2[*]}"
      tcp-request content reject
      use_backend bk_redis_master

    # A server here is up if its Redis says that it is the master and has loaded its data.
    backend bk_redis_master
    .if feature(LUA)
      # After a failed connect nothing has been sent, so the connection can go back to the frontend and wait. It does so only once.
      option redispatch 1
      force-persist if { so_name -m str second_try }
      server second_try unix@/run/haproxy/second_try.sock no-check backup
    .endif
      default-server fall 3 rise 1 fastinter 250ms on-marked-down shutdown-sessions
      option tcp-check
      tcp-check send-lf %[var(proc.AUTH)]
      tcp-check send PING\r\nINFO\ replication\r\nQUIT\r\n
      tcp-check expect rstring repl_backlog_active|max\ number\ of\ clients
    .if !feature(LUA)
      # Without Lua, the checks follow new addresses. Only that of member N puts '=' before its address, and so sets proc.address_N.
      tcp-check set-var-fmt(check.address) %[bc_dst]
      tcp-check set-var(proc.address_0,ifnotempty) srv_id,sub(1),iif(other,own=),concat(,check.address),field(2,=)
      tcp-check set-var(proc.address_1,ifnotempty) srv_id,sub(2),iif(other,own=),concat(,check.address),field(2,=)
      tcp-check set-var(proc.address_2,ifnotempty) srv_id,sub(3),iif(other,own=),concat(,check.address),field(2,=)
    .endif
      # A Redis that is full, or has kept a password that the values have lost, does not tell its role. The votes decide then.
      tcp-check expect min-recv 1 rstring role:master\r\n|max\ number\ of\ clients
      tcp-check expect min-recv 1 ! string -LOADING
      default-server downinter "$REDISHA_RECHECK_INTERVAL"
      # The connection of a waiting client can die in silence while the checks pass. These probes are answered even if Redis is busy.
      option srvtcpka
      srvtcpka-idle 5s
      srvtcpka-intvl 1s
      srvtcpka-cnt 6
      # The init container adds tcp-ut 11s to each member, which does the same for a client that sends.
    .if feature(LUA)
      # Lua keeps this limit a little below maxclients of Redis, so that checks, Sentinels and replicas still get in.
      tcp-request content lua.refuse master if { be_conn(bk_redis_master),sub(proc.limit_master) gt 0 }
    .endif
    .if feature(LUA) && version_atleast(3.0) && version_before(3.2)
      filter lua.closing
      # With a filter, HAProxy drops a first command that arrives during the connect together with the end of the connection.
      # So it connects only when there is a command. A silent client waits 7.3 s, a time that coincides with no usual timer.
      tcp-request inspect-delay 7300ms
      tcp-request content accept if { req.len gt 0 }
    .endif
      # With the weight 0, only the rules choose a server. Balancing over all that call themselves master would be a split brain.
      default-server weight 0
      use-server R0 if "${ELECTED_0[*]}"
      use-server R1 if "${ELECTED_1[*]}"
      use-server R2 if "${ELECTED_2[*]}"
      server R0 redis-ha-announce-0.shop.svc:6379
      server R1 redis-ha-announce-1.shop.svc:6379
      server R2 redis-ha-announce-2.shop.svc:6379


  init.sh: |
    #!/bin/sh
    # init.sh in redisha's templates/scripts/adopted has the comments.
    exec sh /readonly-config/adopted_member.sh "${0##*/}"
  fix-split-brain.sh: |
    #!/bin/sh
    # fix-split-brain.sh in redisha's templates/scripts/adopted has the comments.
    exec sh /readonly-config/adopted_member.sh "${0##*/}"
  trigger-failover-if-master.sh: |
    #!/bin/sh
    # trigger-failover-if-master.sh in redisha's templates/scripts/adopted has the comments.
    exec sh /readonly-config/adopted_member.sh "${0##*/}"
  adopted_member.sh: |
    #!/bin/sh
    # adopted_member.sh in redisha's templates/scripts/adopted has the comments.

    # shellcheck source=/dev/null disable=SC3043
    set -eu
    umask 077
    . /readonly-config/settings.sh
    SCRIPT=$1 CONF=/data/conf/redis.conf

    fail() {
        echo "$*" >&2
        exit 1
    }

    if [ -e /readonly-config/redisha.sh ]; then fail "The ConfigMap $FULL_NAME-scripts-member is missing. Apply all objects of the release."; fi


    read -r POD </proc/sys/kernel/hostname
    OWN=$FULL_NAME-announce-${POD##*-}.${POD_NAMESPACE:-$NAMESPACE}.svc
    if [ "$BY_NAME" = false ]; then OWN=$(getent ahosts "${OWN%%.*}" | awk 'NR == 1 { print $1 }'); fi


    ask() (
        local tls="$2" port="$3"
        if [ -n "$1" ]; then export REDISCLI_AUTH="$1"; fi
        shift 3
        timeout 2 redis-cli ${tls:+--tls --cert "$TLS_CERT" --key "$TLS_KEY" ${TLS_CA:+--cacert "$TLS_CA"}} -p "$port" -h "$@" 2>/dev/null
    )


    find_master() {
        local master branch
        if [ "$REPLICAS" -eq 1 ]; then echo "$OWN"; return; fi
        master=$(ask "${SENTINELAUTH-}" "$SENTINEL_TLS" "$SENTINEL_PORT" "$FULL_NAME" sentinel get-master-addr-by-name "$GROUP" | head -n 1)
        branch=$(cut -d, -f1 /data/data-set 2>/dev/null || true)
        case $(printf '%s\n' role 'config get proc-title-template' | ask "${AUTH-}" "$REDIS_TLS" "$REDIS_PORT" "$master") in
            master*"history=$branch"*) ;;
            master*history=*) return 1 ;;
            master*) ;;
            *) return 1 ;;
        esac
        [ "$master" != "$OWN" ] && echo "$master"
    }


    with_login() {
        local line
        grep -v 'replace-default-.*auth' "$1"
        shift
        for line; do
            if [ -n "${line#*:}" ]; then printf '%s "%s"\n' "${line%%:*}" "$(printf %s "${line#*:}" | sed 's/[\\"]/\\&/g')"; fi
        done
    }

    configure_redis() {
        local help="Finish the update or roll it back. Its data stays as it is."
        if [ -z "$OWN" ]; then fail "The announce Service of this pod does not resolve."; fi
        if grep -qs '^HAS_ACCOUNT=true' /readonly-config/secret_settings.sh; then fail "This pod cannot create its users. $help"; fi
        until MASTER=$(find_master); do
            echo "This pod is of DandyDeveloper's chart, and waits for a master with its data. If none comes: $help"
            sleep 2
        done
        {
            with_login /readonly-config/redis.conf "requirepass:${AUTH-}" "masterauth:${AUTH-}"
            printf '%s\n' "replica-announce-ip $OWN" "replica-announce-port $REPLICATION_PORT"
            if [ "$MASTER" != "$OWN" ]; then echo "replicaof $MASTER $REPLICATION_PORT"; fi
            case $NEVER_MASTER in *" ${POD##*-} "*) echo 'replica-priority 0' ;; esac
        } >$CONF.new
        mv $CONF.new $CONF
    }

    prepare_pod() {
        mkdir -p /data/conf
        rm -f /data/conf/ready /data/conf/stopped
        configure_redis
        {
            echo "sentinel myid $(env | sed -n "s/^SENTINEL_ID_${POD##*-}=//p")"
            echo "sentinel monitor $GROUP $MASTER $MONITORED_PORT $QUORUM"
            with_login /readonly-config/sentinel.conf "sentinel auth-pass $GROUP:${AUTH-}" "requirepass:${SENTINELAUTH-}"
            printf '%s\n' "sentinel announce-ip $OWN" "sentinel announce-port $PEER_PORT"
        } >/data/conf/sentinel.conf
    }


    trap 'exit 0' TERM
    case $SCRIPT in
        init.sh) prepare_pod & wait $! ;;
        fix-split-brain.sh) while :; do sleep 60 & wait $!; done ;;
        trigger-failover-if-master.sh) exec sh /health/adopted_hand_over.sh ;;
    esac
  haproxy_init.sh: |
    #!/bin/sh
    # haproxy_init.sh in redisha's templates/scripts/adopted has the comments.

    # shellcheck source=/dev/null
    set -eu
    . /readonly/settings.sh
    if [ -e /data/haproxy.cfg ]; then exit 0; fi
    namespace=${POD_NAMESPACE:-$NAMESPACE}
    domain=$(awk '$1 == "search" { for (i = 2; i <= NF; i++) if (sub(/^([^.]+[.])?svc[.]/, ".", $i)) { print $i; exit } }' /etc/resolv.conf)
    edits="s/feature(LUA)/feature(NONE)/; s/[.]${NAMESPACE}[.]svc/.$namespace.svc/g; s/[.]svc:/.svc$domain:/g"
    index=$REPLICAS
    while index=$((index - 1)) && [ $index -ge 0 ]; do
        address=$FULL_NAME-announce-$index.$namespace.svc
        if [ "$BY_NAME" = false ]; then address=$(getent ahosts "$address$domain" | awk 'NR == 1 { print $1 }'); fi
        edits="$edits; s/REPLACE_ANNOUNCE$index/${address:?}/g"
    done
    if [ -n "$REDIS_TLS$JOIN_TLS$SENTINEL_TLS" ]; then (umask 077 && awk 1 "$TLS_CERT" "$TLS_KEY" | tee /data/front.pem >/data/client.pem); fi
    sed "$edits" /readonly/haproxy.cfg >/data/haproxy.cfg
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
    targetPort: 6379
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: 26379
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
    targetPort: 6379
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: 26379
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
    targetPort: 6379
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: 26379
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
    targetPort: 6379
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: 26379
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
        checksum/config: b43987cd1c38f93aac696471feb14f7b7016dfd0bc7b3a46bc01e9433064a1e1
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
        image: public.ecr.aws/docker/library/haproxy:3.2.27-alpine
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
        - name: redisha-passwords
          mountPath: /run/redisha/passwords
          readOnly: true
      containers:
      - name: haproxy
        image: public.ecr.aws/docker/library/haproxy:3.2.27-alpine
        imagePullPolicy: IfNotPresent
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: AUTH
          valueFrom:
            secretKeyRef:
              name: redis-ha
              key: auth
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
        - name: redisha-passwords
          mountPath: /run/redisha/passwords
          readOnly: true
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - -c
              - sleep 3; kill -USR1 1; while kill -0 1; do sleep 1; done
      volumes:
      - name: redisha-passwords
        projected:
          sources:
          - secret:
              name: redis-ha
              items:
              - key: auth
                path: redis
      - name: config-volume
        projected:
          sources:
          - configMap:
              name: redis-ha-configmap
          - configMap:
              name: redis-ha-scripts-proxy
          - configMap:
              name: redis-ha-scripts-secrets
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
  annotations:
    redisha.dev/create-redis-secret: |
      od -An -N16 -tx1 /dev/urandom | tr -d ' \n' | kubectl create secret generic redis-ha -n shop --from-file=auth=/dev/stdin
    redisha.dev/version: 2.0.0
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
        checksum/init-config: 3a8d4c702b3ebe6faca86f315c909811d1577e26956847ea72d74de32ed2181a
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
        - name: AUTH
          valueFrom:
            secretKeyRef:
              name: redis-ha
              key: auth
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
        - name: redisha-passwords
          mountPath: /run/redisha/passwords
          readOnly: true
        - name: redisha-state
          mountPath: /run/redisha/state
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
        - name: AUTH
          valueFrom:
            secretKeyRef:
              name: redis-ha
              key: auth
        - name: REQUESTED_MEBIBYTES
          valueFrom:
            resourceFieldRef:
              resource: requests.memory
              divisor: 1Mi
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
            - startup
            - "150"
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
        - name: redisha-passwords
          mountPath: /run/redisha/passwords
          readOnly: true
        - name: redisha-state
          mountPath: /run/redisha/state
        - name: health
          mountPath: /health
        - name: health
          mountPath: /usr/local/sbin/redis-cli
          subPath: cli.sh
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
        - sh
        args:
        - /health/sentinel_start.sh
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: AUTH
          valueFrom:
            secretKeyRef:
              name: redis-ha
              key: auth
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
        - name: redisha-passwords
          mountPath: /run/redisha/passwords
          readOnly: true
        - name: redisha-state
          mountPath: /run/redisha/state
        - name: health
          mountPath: /health
        - name: health
          mountPath: /usr/local/sbin/redis-cli
          subPath: cli.sh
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
        - name: AUTH
          valueFrom:
            secretKeyRef:
              name: redis-ha
              key: auth
        - name: SENTINEL_MILLICORES
          valueFrom:
            resourceFieldRef:
              containerName: sentinel
              resource: limits.cpu
              divisor: 1m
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
        - name: redisha-passwords
          mountPath: /run/redisha/passwords
          readOnly: true
        - name: redisha-state
          mountPath: /run/redisha/state
      volumes:
      - name: config
        projected:
          sources:
          - configMap:
              name: redis-ha-health-configmap
          - configMap:
              name: redis-ha-configmap
          - configMap:
              name: redis-ha-scripts-secrets
              optional: true
          - configMap:
              name: redis-ha-scripts-guard
              optional: true
          - configMap:
              name: redis-ha-scripts-member
              optional: true
      - name: redisha-passwords
        projected:
          sources:
          - secret:
              name: redis-ha
              items:
              - key: auth
                path: redis
      - name: redisha-state
        emptyDir:
          medium: Memory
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
