#!/usr/bin/env bash
# The scenarios of 'record'. Each has the step NAME_fault, and may have the others, which run in this order:
#   values (prints them), prepare (before the install), settle (after it), fault, repair, clean (also after a failure)
# A scenario that follows another on its release runs only fault and repair.

scale() { kube scale "$1" --replicas="$2"; }
master() { client config get replica-announce-ip | tail -n 1; }
master_pod() { kube get services | awk -v ip="$(master)" '$3 == ip { sub(/announce/, "server", $1); print $1 }'; }

# fill KEYS: of 10 kB each.
fill() { seq "$1" | awk -v run="$RANDOM" '{ print "setrange", run ":" $1, 10000, "x" }' | client | sort | uniq -c; }

# leak PORT HOST: takes each connection that becomes free, for as long as the fault lasts.
leak() {
    # shellcheck disable=SC2016
    $IN_CLUSTER bash -c '
        trap "" PIPE
        until grep -q ^repair "$3"; do
            exec {socket}<>"/dev/tcp/$2/$1" || { sleep 1; continue; }
            echo PING >&$socket
            if ! read -r -t 2 -u $socket answer || [[ $answer != +PONG* ]]; then exec {socket}>&-; sleep 0.2; fi
        done' - "$@" "$FOLDER/$SCENARIO.events" 2>/dev/null
}

# on_nodes SCRIPT: runs it on each node, with a folder of that node as $1 and the members' volume as $2.
on_nodes() {
    local node failed=0
    for node in $(kubectl get nodes -o 'jsonpath={.items[*].metadata.name}'); do
        ${ON_NODE:?} "$node" sh -ec "$1" - "/tmp/$NS/$node" "/tmp/$NS/volume" || failed=1
    done
    return $failed
}
host_volumes() { echo "{persistentVolume: {enabled: false}, hostPath: {path: /tmp/$NS/volume, chown: false}}"; }

# issue SECONDS: puts a certificate with this lifetime into the Secret tls. A changed pod gets its Secrets without delay.
issue() (
    cd "$OWN" && : >issued || exit
    key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes)
    names="$(printf 'DNS:redis-ha%s,' '' -haproxy -announce-{0,1,2})DNS:localhost"
    printf '%s\n' '[ca]' default_ca=own '[own]' database=issued new_certs_dir=. rand_serial=yes default_md=sha256 \
        copy_extensions=copy policy=names '[names]' commonName=supplied >ca.conf
    [ -e ca.crt ] || openssl req -x509 "${key[@]}" -subj /CN=ca -keyout ca.key -out ca.crt
    openssl req "${key[@]}" -subj /CN=redis -addext "subjectAltName=$names" -keyout tls.key -out request
    openssl ca -batch -notext -config ca.conf -cert ca.crt -keyfile ca.key -in request -out tls.crt \
        -enddate "$(date -u -d "+$1 seconds" +%y%m%d%H%M%SZ)"
    cat tls.crt tls.key >front.pem
    kube create secret generic tls --from-file=tls.crt,tls.key,ca.crt,front.pem --dry-run=client -o yaml | kube apply -f - &&
        kube annotate pods --all --overwrite "lifetime=$1"
)
await_expiry() { while openssl x509 -checkend 0 -in "$OWN/tls.crt" >/dev/null; do sleep 2; done; }

# Outages. Some have only one member, so that a small machine can run more of them at once.

no_proxy_fault() { scale deployment/redis-ha-haproxy 0; }
no_proxy_repair() { scale deployment/redis-ha-haproxy 1; }

two_members_gone_fault() { scale statefulset/redis-ha-server 1; }
two_members_gone_repair() { scale statefulset/redis-ha-server 3; }

all_members_gone_fault() { scale statefulset/redis-ha-server 0; }
all_members_gone_repair() { scale statefulset/redis-ha-server 3; }

memory_full_fault() { client config set maxmemory 20mb maxmemory-policy noeviction; fill 3000; }
memory_full_repair() { client config set maxmemory 40mb; }

sentinels_full_values() { echo '{replicas: 1, sentinel: {config: {maxclients: 100}}}'; }
sentinels_full_fault() { leak 26379 "$(address announce-0)"; }

master_full_fault() { client config set maxclients 100; leak 6379 "$ENDPOINT"; }

proxies_full_values() { echo '{replicas: 1, haproxy: {maxconn: 100}}'; }
proxies_full_fault() { leak 6379 "$ENDPOINT"; }

# With more members, Sentinel would replace the master.
writes_paused_values() { echo 'replicas: 1'; }
writes_paused_fault() { client client pause 600000 write; }
writes_paused_repair() { redis_at "$(address announce-0)" client unpause; }

# shellcheck disable=SC2016
{
    # The volume is a file in a second file system. To freeze that one stops the device, but not the calls that only reach the cache.
    disks_hang_values() { host_volumes; }
    disks_hang_prepare() {
        on_nodes 'mkdir -p "$1" "$2"; mkfs.ext4 -qF "$1.img" 200M; mount "$1.img" "$1"
            mkfs.ext4 -q "$1/disk" 60M; mount "$1/disk" "$2"; chmod 777 "$2"'
    }
    disks_hang_fault() { on_nodes 'mountpoint "$1" && fsfreeze -f "$1"'; client -r 100 -i 0.1 incr counter | tail -n 1; }
    disks_hang_repair() { on_nodes 'mountpoint "$1" && fsfreeze -u "$1"'; }
    disks_hang_clean() { disks_hang_repair; on_nodes 'umount -l "$2" "$1"; rm "$1.img"'; }

    volumes_full_values() { disks_hang_values; }
    volumes_full_prepare() { disks_hang_prepare; }
    volumes_full_fault() { on_nodes 'head -c 60M /dev/zero >"$2/ballast" || true'; client set large "$(printf %100000s x)"; }
    volumes_full_repair() { on_nodes 'rm "$2/ballast"'; }
    volumes_full_clean() { disks_hang_clean; }
}

proxy_tls() { echo 'haproxy: {tls: {enabled: true, secretName: tls, keyName: front.pem, certMountPath: /front/}}'; }

proxy_certificate_expired_values() { proxy_tls; echo 'replicas: 1'; }
proxy_certificate_expired_prepare() { issue 150; }
proxy_certificate_expired_settle() { await_expiry; }
proxy_certificate_expired_fault() { :; }
proxy_certificate_expired_repair() { issue 86400; }

certificate_expired_values() {
    proxy_tls
    echo 'replicas: 1'
    echo 'redis: {port: 0, tlsPort: 6379, tlsReplication: true, authClients: "no"}'
    echo 'sentinel: {port: 0, tlsPort: 26379, tlsReplication: true, authClients: "no"}'
    echo 'tls: {secretName: tls, certFile: tls.crt, keyFile: tls.key, caCertFile: ca.crt}'
}
certificate_expired_prepare() { issue 150; }
certificate_expired_settle() { await_expiry; }
certificate_expired_fault() { :; }
certificate_expired_repair() { issue 86400; }

# What must wake nobody.

roll_out_values() { echo 'haproxy: {replicas: 2}'; }
roll_out_fault() { kube rollout restart statefulset/redis-ha-server deployment/redis-ha-haproxy; }
roll_out_repair() { kube rollout status statefulset/redis-ha-server --timeout=5m; }

master_deleted_fault() { kube delete pod "$(master_pod)"; }

cache_full_fault() {
    client config set maxmemory 20mb maxmemory-policy allkeys-lru
    fill 3000
    for _ in {1..12}; do sleep 5; fill 100; done
}

node_of_master() { kube get pod "$(master_pod)" -o 'jsonpath={.spec.nodeName}'; }
node_lost_values() { roll_out_values; }
node_lost_fault() { node_of_master >"$OWN/node" && eval "${NODE_POWER:?} crash $(cat "$OWN/node")"; }
node_lost_repair() { eval "$NODE_POWER start $(cat "$OWN/node")"; }

# The release copies an old server and has no master of its own.
move_values() { echo "join: {host: old.$NS.svc.cluster.local}"; }
move_prepare() {
    local image
    image=$(jq -r 'select(.kind == "StatefulSet").spec.template.spec.containers[0].image' "$OWN/objects.json")
    kube run old --image="$image" --port=6379 --command \
        --overrides="{\"spec\": {\"nodeName\": \"${SAFE_NODE-}\"}}" -- redis-server --protected-mode no && kube expose pod old
}
move_fault() { :; }
