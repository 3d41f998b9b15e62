#!/bin/sh
# Makes an older redis-cli or Sentinel act as those of Redis 8.12 are documented to: they want the address that they dial in the
# certificate, unless a switch that only they know says otherwise.
#
#   checks-names.sh CERTIFICATE cli|sentinel PROGRAM ARGUMENT...      CERTIFICATE is the one that all servers show
set -eu
certificate=$1 kind=$2 program=$3
shift 3
SWITCH='sentinel tls-verify-hostnames'

is_in_certificate() {
    case $1 in *[!0-9.]*) set -- -checkhost "$1" ;; *) set -- -checkip "$1" ;; esac
    openssl x509 -noout -in "$certificate" "$@" | grep -q 'does match'
}

run_cli() {
    host=127.0.0.1 before='' tls=false checks=true
    for word; do
        shift
        case $before:$word in
            -h:*) host=$word ;;
            *:--tls) tls=true ;;
            *:--insecure | *:--no-verify-hostname) checks=false ;;
        esac
        if [ "$word" != --no-verify-hostname ]; then set -- "$@" "$word"; fi
        before=$word
    done
    if $tls && $checks && ! is_in_certificate "$host"; then
        echo "Could not connect to $host: certificate verify failed" >&2
        exit 1
    fi
    exec "$program" "$@"
}

run_sentinel() {
    if [ "$1" = - ]; then
        grep -vxE "$SWITCH (yes|no)" | "$program" "$@"
        exit
    fi
    if ! grep -qx "$SWITCH no" "$1" && ! is_in_certificate "$(awk '$2 == "monitor" { print $4 }' "$1")"; then
        # It still answers its clients, but none of its own connections succeeds.
        set -- "$@" --tls-replication no
    fi
    sed -i "/^$SWITCH /d" "$1"
    exec "$program" "$@"
}

"run_$kind" "$@"
