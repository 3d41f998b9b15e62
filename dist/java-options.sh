#!/bin/sh
# Chooses the locale and the options of Java for a command. Both launchers read it with their arguments in "$@": ../redisha in a
# checkout, and launcher in a release. It sets:
#
#   options   the options for this command
#   quick     the options for any short run
# shellcheck disable=SC2034 # the launchers read options

# In the C locale, Java cannot read file names or arguments that are not ASCII. A locale that is not installed is the C locale;
# "locale" then prints a complaint, which has spaces in it.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
    C | POSIX) export LC_ALL=C.UTF-8 ;;
    *)
        case $({ locale charmap; } 2>&1) in
            *' '* | ANSI_X3.4-1968 | US-ASCII) export LC_ALL=C.UTF-8 ;;
        esac
        ;;
esac

# Whether a run is long enough for Java's optimising compiler and its parallel garbage collector. With --release-from, a
# small heap is enough, because each release is forgotten when it is printed, and fewer than about 1,500 releases are faster
# without the optimising compiler. For the files of validate it costs more than it saves, even with 64 MB of manifests.
is_long() {
    case ${1:-} in
        drill) return 0 ;;
        backup | restore) heap='-Xms96m -Xmn48m'; return 0 ;;
        render | validate | capacity | check) ;;
        *) return 1 ;;
    esac
    before=
    releases=
    for word; do
        case $before in
            --output-dir | --schema-location) ;;
            --release-from) releases=$word ;;
            *)
                case $word in
                    --release-from=*) releases=${word#*=} ;;
                esac
                if [ "$1" != validate ] && { [ -d "$word" ] || is_large "$word"; }; then
                    return 0
                fi
                ;;
        esac
        before=$word
    done
    [ -n "$releases" ] || return 1
    heap=-Xmx384m
    has_many "$releases" || heap="$heap -XX:TieredStopAtLevel=1"
}

has_many() {
    set -- "$1"/*
    [ $# -ge 1500 ]
}

is_large() {
    [ -f "$1" ] && [ -n "$(find -H "$1" -prune -size +4095k 2>/dev/null)" ]
}

# Java prints its warnings on standard output, where the manifests go.
always='-XX:-UsePerfData -Xlog:disable'
if [ -t 2 ]; then
    always="$always -Dredisha.terminal=true"
fi
if [ -t 1 ] && { size=$(stty size <&3 2>/dev/null); } 3<&1; then
    always="$always -Dredisha.columns=${size#* }"
fi
quick="$always -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Djdk.reflect.useNativeAccessorOnly=true"
heap=
if is_long "$@"; then
    options="$always -XX:+UseParallelGC $heap"
elif [ "${1:-}" = render ]; then
    # A second compiler thread would take the processor from the thread that loads rules and templates.
    options="$quick -XX:CICompilerCount=1"
else
    options=$quick
fi
