---
# Source: redisha/health-configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: RELEASE-redis-ha-health-configmap
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
    heritage: redisha
    release: RELEASE
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  settings.sh: |
    # What the scripts know about this release.
    # shellcheck disable=SC2034
    NAMESPACE=NAMESPACE
    FULL_NAME=RELEASE-redis-ha
    STATEFUL_SET=RELEASE-redis-ha-server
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
    REDIS_ACCESS=open
    REDIS_ACCESS_WRITTEN=false
    SENTINEL_ACCESS=open
    SENTINEL_ACCESS_WRITTEN=false
    NEVER_MASTER=" "
    POD_MANAGEMENT=OrderedReady
    INTERVAL=60
    RETRY_INTERVAL=10
    HAND_OVER_SECONDS=15
    QUICK_HAND_OVER=true
    RESTORES=true
    BUNDLED_MODULES=false
    CUSTOM_COMMAND=false
    JOIN_HOST=
  connect.sh: the script
  members.sh: the script
  redisha.sh: the script
  server_config.sh: the script
  disk.awk: the script
  cli.sh: the script
  redis_liveness.sh: the script
  redis_readiness.sh: the script
  sentinel_liveness.sh: the script
  sentinel_remember.sh: the script
  sentinel_prestop.sh: the script
  sentinel_start.sh: the script
  adopted_hand_over.sh: the script
  adopted_restart.sh: the script
---
# Source: redisha/scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: RELEASE-redis-ha-scripts-guard
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
    heritage: redisha
    release: RELEASE
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  lines.sh: the script
  release_id.sh: the script
  data_files.sh: the script
  gate.sh: the script
  pauses.sh: the script
  record.sh: the script
  redis_conf.sh: the script
  rounds.sh: the script
  sentinel_conf.sh: the script
  set_aside.sh: the script
  files.sh: the script
  identity.awk: the script
  observe.sh: the script
  questions.sh: the script
  redis_reply.awk: the script
  samples.awk: the script
  sentinel_reply.awk: the script
  copies.awk: the script
  decide.sh: the script
  election.awk: the script
  follow.awk: the script
  observation.awk: the script
  position.awk: the script
  record.awk: the script
  repair.awk: the script
  room.awk: the script
  start.awk: the script
  stop.awk: the script
  act.sh: the script
  own_state.sh: the script
  upkeep.sh: the script
  users.awk: the script
  volume.sh: the script
  healthy.sh: the script
  recording.sh: the script
  repair.sh: the script
  start.sh: the script
  fix-split-brain.sh: the script
  layers.sh: the script
  loop.sh: the script
---
# Source: redisha/scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: RELEASE-redis-ha-scripts-member
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
    heritage: redisha
    release: RELEASE
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  own_copy.sh: the script
  live_lines.awk: the script
  door.sh: the script
  mark.sh: the script
  processes.sh: the script
  abilities.awk: the script
  abilities.sh: the script
  member.awk: the script
  strangers.awk: the script
  why.awk: the script
  connections.sh: the script
  dead_link.awk: the script
  dead_link.sh: the script
  diverged.sh: the script
  member.sh: the script
  offers.sh: the script
  outsiders.awk: the script
  outsiders.sh: the script
  peers.sh: the script
  proxies.sh: the script
  sentinels.sh: the script
  strangers.sh: the script
  swap_roles.sh: the script
  write_block.sh: the script
  hand_over.sh: the script
  step_down.sh: the script
  stuck.awk: the script
  stuck.sh: the script
  ground.sh: the script
  init.sh: the script
  redis_start.sh: the script
  trigger-failover-if-master.sh: the script
  access.awk: the script
  access.sh: the script
  replace.sh: the script
  replace_request.sh: the script
---
# Source: redisha/service-account.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: RELEASE-redis-ha
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
    heritage: redisha
    release: RELEASE
---
# Source: redisha/restore-secret.yaml
apiVersion: v1
kind: Secret
metadata:
  name: RELEASE-redis-ha-secret
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
    heritage: redisha
    release: RELEASE
type: Opaque
data:
  SSH_KEY: LS0tLS1CRUdJTiBLRVktLS0tLVxubGluZTFcbmxpbmUyXG4tLS0tLUVORCBLRVktLS0tLQ==
---
# Source: redisha/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: RELEASE-redis-ha-configmap
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
    heritage: redisha
    release: RELEASE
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
    maxmemory 0
    maxmemory-policy volatile-lru
    min-replicas-max-lag 5
    min-replicas-to-write 1
    rdbchecksum yes
    rdbcompression yes
    repl-diskless-sync yes
    save 900 1
  sentinel.conf: |
    dir "/data"
    port 26379
    sentinel down-after-milliseconds mymaster 10000
    sentinel failover-timeout mymaster 180000
    maxclients 10000
    sentinel parallel-syncs mymaster 5
    sentinel client-reconfig-script mymaster /health/sentinel_remember.sh
  settings.sh: |
    # What the scripts know about this release.
    # shellcheck disable=SC2034
    NAMESPACE=NAMESPACE
    FULL_NAME=RELEASE-redis-ha
    STATEFUL_SET=RELEASE-redis-ha-server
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
    REDIS_ACCESS=open
    REDIS_ACCESS_WRITTEN=false
    SENTINEL_ACCESS=open
    SENTINEL_ACCESS_WRITTEN=false
    NEVER_MASTER=" "
    POD_MANAGEMENT=OrderedReady
    INTERVAL=60
    RETRY_INTERVAL=10
    HAND_OVER_SECONDS=15
    QUICK_HAND_OVER=true
    RESTORES=true
    BUNDLED_MODULES=false
    CUSTOM_COMMAND=false
    JOIN_HOST=
  init.sh: the script
  fix-split-brain.sh: the script
  trigger-failover-if-master.sh: the script
  redis-start.sh: the script
  adopted_member.sh: the script
  members.checksum: the checksum
---
# Source: redisha/role.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: RELEASE-redis-ha
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
rules:
- apiGroups:
  - ""
  resources:
  - endpoints
  verbs:
  - get
- apiGroups:
  - discovery.k8s.io
  resources:
  - endpointslices
  verbs:
  - get
---
# Source: redisha/role-binding.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: RELEASE-redis-ha
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
subjects:
- kind: ServiceAccount
  name: RELEASE-redis-ha
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: RELEASE-redis-ha
---
# Source: redisha/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: RELEASE-redis-ha
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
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
    release: RELEASE
    app: redis-ha
    RELEASE-redis-ha: replica
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: RELEASE-redis-ha-announce-0
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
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
    release: RELEASE
    app: redis-ha
    statefulset.kubernetes.io/pod-name: RELEASE-redis-ha-server-0
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: RELEASE-redis-ha-announce-1
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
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
    release: RELEASE
    app: redis-ha
    statefulset.kubernetes.io/pod-name: RELEASE-redis-ha-server-1
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: RELEASE-redis-ha-announce-2
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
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
    release: RELEASE
    app: redis-ha
    statefulset.kubernetes.io/pod-name: RELEASE-redis-ha-server-2
---
# Source: redisha/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: RELEASE-redis-ha-server
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
    RELEASE-redis-ha: replica
  annotations:
    redisha.dev/version: 2.1.0
spec:
  serviceName: RELEASE-redis-ha
  replicas: 3
  podManagementPolicy: OrderedReady
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      release: RELEASE
      app: redis-ha
  template:
    metadata:
      labels:
        release: RELEASE
        app: redis-ha
        RELEASE-redis-ha: replica
        redisha.dev/stateful-set: RELEASE-redis-ha-server
      annotations:
        checksum/init-config: the checksum
    spec:
      serviceAccountName: RELEASE-redis-ha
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
                release: RELEASE
                app: redis-ha
                RELEASE-redis-ha: replica
            topologyKey: kubernetes.io/hostname
      initContainers:
      - name: config-init
        image: public.ecr.aws/docker/library/redis:8.8.6-alpine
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
          value: 6deaa98a77080ba1b3cba697a665287168cf8c3a
        - name: SENTINEL_ID_1
          value: 00363593f9f01d428461461c6f7a7095a603af9e
        - name: SENTINEL_ID_2
          value: 8b133fe7db43af28be04727a39416893fbe7c69d
        - name: TEMPLATE_FILES
          value: the copy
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
      - name: restore-ssh
        image: docker.io/rclone/rclone:1.76.1
        imagePullPolicy: IfNotPresent
        command:
        - sh
        args:
        - -c
        - |
          KIND=ssh
          NAMESPACE=NAMESPACE
          if [ -n "$POD_NAMESPACE" ]; then NAMESPACE=$POD_NAMESPACE; fi
          SERVICE=RELEASE-redis-ha.$NAMESPACE.svc
          TIMEOUT=90
          SOURCE=backup@nas.example.org:/exports/dump.rdb
          KNOWN_HOSTS=''
          # store.sh in redisha's templates/scripts/backup has the comments.


          # shellcheck shell=sh disable=SC3043


          variable() {
              awk 'BEGIN { value = ENVIRON[ARGV[1]]; print (value == "" ? ARGV[2] : value) }' "$@"
          }


          export_login() {
              local file name
              for file in /run/redisha/store/*; do
                  name=$(printf '%s\n' "$file" | sed 's|.*/||')
                  case $name in
                      *[.-]*) ;;
                      AWS_* | RCLONE_* | *_PROXY | *_proxy | SSH_KEY | REDIS_PASSWORD) export "$name=$(cat "$file")" ;;
                  esac
              done
          }

          if [ -d /run/redisha/store ]; then export_login; fi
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


          own_cluster() {
              if [ -z "$(variable CLUSTER_CA)" ]; then return 0; fi
              variable CLUSTER_CA | sed '/END CERTIFICATE/q' | sha256sum | sed 's/\(........\).*/cluster-\1_/'
          }






          judge() {
              awk -F';' -v judged="$1" -v keep="$2" -v own="$OWNER.rdb" -v here="$(own_cluster)" '
                  function take(pattern,    part) {
                      if (rest !~ "^" pattern "_.*_") return ""
                      part = substr(rest, 1, index(rest, "_"))
                      rest = substr(rest, length(part) + 1)
                      return part
                  }
                  function has_lost(newer, older) {
                      if (bytes[older] > 2 * bytes[newer]) return 1
                      if (keys[newer] == "") return 0
                      if (keys[older] == "") return keys[newer] + 0 == 0 && bytes[older] > bytes[newer]
                      return keys[older] + 0 > 2 * keys[newer]
                  }
                  function is_held(older,    newer) {
                      if (!has_lost(after[older] + 0, older)) return 0
                      for (newer in held) if (cluster[newer] == cluster[older] && !has_lost(newer, older)) return 0
                      return 1
                  }
                  NF {
                      name[++count] = $1
                      bytes[count] = $2 + 0
                      rest = substr($1, 18)
                      keys[count] = take("[0-9]+-keys")
                      cluster[count] = take("cluster-[0-9a-f]+")
                      owner[count] = rest
                      if ($1 == judged) it = count
                  }
                  END {
                      if (!it) exit

                      home = cluster[it] == "" ? here : cluster[it]
                      for (i = 1; i <= count; i++) if (owner[i] == owner[it]) {
                          if (cluster[i] == "" && has_begun) is_shared = 1
                          if (cluster[i] == home) has_begun = 1
                      }
                      for (i = count; i > 0; i--) {
                          if (cluster[i] == "" && !is_shared) cluster[i] = home
                          if (owner[i] != owner[it] || cluster[i] != cluster[it]) has_others = 1
                          if (owner[i] != owner[it]) continue
                          after[i] = last[cluster[i]]
                          last[cluster[i]] = i
                          if (after[i] && is_held(i)) {
                              held[i] = 1

                              needed[i] = needed[after[i]] = 1
                              if (cluster[i] == cluster[it]) print "held", name[i]
                          }
                          if ((i in held || !after[i]) && has_lost(it, i)) print "fuller", name[i]
                      }
                      if (has_others && (owner[it] != own || cluster[it] != here)) print "foreign", judged
                      for (i = count; i > 0; i--) {
                          if (i != it && owner[i] == owner[it] && cluster[i] == cluster[it] && ++rank >= keep + 0 && !needed[i]) print "outdated", name[i]
                      }
                  }'
          }


          judged_as() {
              printf '%s\n' "$2" | sed -n "s/^$1 //p"
          }


          newest() {
              local name verdict other
              name=$(printf '%s\n' "$1" | sed -n '$s/;.*//p')
              verdict=$(printf '%s\n' "$1" | judge "$name" 0)
              if [ -n "$(judged_as foreign "$verdict")" ]; then
                  echo "the folder has backups of several releases or clusters, and the newest, $name, may not be of this one"
                  return 1
              fi
              for other in $(judged_as fuller "$verdict"); do
                  echo "the newest backup, $name, has less than half of the data of $other"
                  return 1
              done
              for other in $(judged_as held "$verdict"); do
                  echo "$name is the newest backup. The release lost most of its data after $other." >&2
              done
              echo "$name"
          }


          source_config() {
              echo "replicaof $1 $2"
              if [ -n "$4" ]; then
                  if [ -n "$3" ]; then printf '%s\n' "$3" | sed 's/[\\"]/\\&/g; s/.*/masteruser "&"/'; fi
                  printf '%s\n' "$4" | sed 's/[\\"]/\\&/g; s/.*/masterauth "&"/'
              fi
          }




          copy_as_replica() {
              local log="$1/temp-replica.log" server
              rm -f "$1/$2"
              : >"$log"
              printf '%s\n' "dir $1" "dbfilename $2" 'port 0' 'unixsocket temp-socket' 'save ""' 'key-load-delay 1000000' \
                  'replica-priority 0' 'replica-announce-ip port=99999' "$3" | redis-server - >>"$log" 2>&1 &
              server=$!
              while [ ! -e "$1/$2" ] && kill -0 $server 2>/dev/null; do
                  if [ "$(grep -c -e 'sync started' -e 'Unable to connect' "$log")" -gt 1 ]; then break; fi
                  if [ -n "$4" ] && [ "$(date +%s)" -ge "$4" ]; then break; fi
                  sleep 0.2
              done
              kill -9 $server 2>/dev/null || true
              wait 2>/dev/null
              if [ ! -e "$1/$2" ]; then tail "$log"; fi
              rm -f "$1"/temp-*
              [ -e "$1/$2" ]
          }
          #!/bin/sh
          # restore.sh in redisha's templates/scripts/backup has the comments.

          # shellcheck disable=SC3043
          set -eu

          export LC_ALL=C
          NEW=/data/dump.rdb_


          absolute() {
              awk -v host="$1" '$1 == "search" && host ~ /[.]svc$/ && sub(/^[^.]*[.]svc/, host, $2) { host = $2 ($2 ~ /[.]$/ ? "" : ".") }
                  END { print host }' /etc/resolv.conf
          }


          cut_from() {
              printf '%s\n' "$1" | sed "s|$2||"
          }

          fetch_s3() {
              local from all name
              if [ -z "$ENDPOINT$(variable RCLONE_S3_ENDPOINT)" ] && command -v s3cmd >/dev/null; then
                  if [ -n "$REGION" ]; then set -- "--region=$REGION"; fi
                  timeout "$TIMEOUT" s3cmd --no-progress --force "$@" get "$SOURCE" "$NEW"
                  return
              fi
              use_s3
              from=$(s3_path "$SOURCE")
              if [ "$(cut_from "$from" '\.rdb$')" = "$from" ] && all=$(backups_in "$from") && [ -n "$all" ]; then
                  name=$(newest "$all") || fail "$name. Add one of these names to $SOURCE in restore.s3.source: $all"
                  echo "restore: the newest backup is $name"
                  from=$from/$name
              fi
              download "$from"
          }


          download() {
              RCLONE_INPLACE=true timeout "$TIMEOUT" rclone copyto --max-depth 1 "$@" "$NEW"
          }


          fetch_sftp() {
              local keys="$1" port=22 login path types
              case $SOURCE in
                  scp://*)
                      login=$(cut_from "$(cut_from "$SOURCE" '^scp://')" '/.*')
                      path=$(cut_from "$SOURCE" '^scp://[^/]*/')
                      if [ "$(cut_from "$login" ':[0-9]*$')" != "$login" ]; then
                          port=$(cut_from "$login" '.*:')
                          login=$(cut_from "$login" ':[0-9]*$')
                      fi
                      ;;
                  *@\[*) login=$(cut_from "$SOURCE" ']:.*')] path=$(cut_from "$SOURCE" '^[^]]*]:') ;;
                  *) login=$(cut_from "$SOURCE" ':.*') path=$(cut_from "$SOURCE" '^[^:]*:') ;;
              esac
              set -- --sftp-user "$(cut_from "$login" '@[^@]*$')" --sftp-host "$(cut_from "$login" '.*@')" --sftp-port "$port" \
                  --sftp-key-file "$keys/key" --sftp-shell-type none
              if [ -n "$KNOWN_HOSTS" ]; then

                  types=$(awk '/^[^#@]/ { printf "%s%s", (n++ ? " " : ""), ($2 == "ssh-rsa" ? "rsa-sha2-512 ssh-rsa" : $2) }' "$keys/known_hosts")
                  set -- "$@" --sftp-known-hosts-file "$keys/known_hosts" --sftp-host-key-algorithms "$types"
              fi
              download ":sftp:$(cut_from "$path" '^~/')" "$@"
          }

          fetch_ssh() (
              local check=yes
              umask 077

              keys=$(mktemp -d 2>/dev/null || mktemp -d -p /dev/shm) || exit
              trap 'rm -rf "$keys"' EXIT

              printf '%b\n' "$SSH_KEY" >"$keys/key"
              printf '%s\n' "$KNOWN_HOSTS" >"$keys/known_hosts"
              if [ -z "$KNOWN_HOSTS" ]; then
                  check=accept-new
                  echo "restore: the host key is not checked; give restore.ssh.knownHosts to have it checked"
              fi
              if command -v scp >/dev/null; then
                  timeout "$TIMEOUT" scp -i "$keys/key" -o "UserKnownHostsFile=$keys/known_hosts" \
                      -o "StrictHostKeyChecking=$check" -o BatchMode=yes "$SOURCE" "$NEW"
              else
                  fetch_sftp "$keys"
              fi
          )

          fetch_redis() {
              local deadline host password="$SOURCE_PASSWORD"
              if ! grep -q -e '-0$' /proc/sys/kernel/hostname; then
                  echo "restore: member 0 fetches the data, the others copy it from there"
                  exit 0
              fi
              if [ -z "$password" ]; then password=$(variable REDIS_PASSWORD); fi
              if [ -n "$password" ]; then export REDISCLI_AUTH="$password"; else unset REDISCLI_AUTH; fi
              if [ -n "$SOURCE_USER" ]; then set -- --user "$SOURCE_USER"; fi
              host=$(absolute "$SOURCE") deadline=$(($(date +%s) + TIMEOUT))
              if timeout "$TIMEOUT" redis-cli -h "$host" -p "$SOURCE_PORT" "$@" --rdb "$NEW"; then return 0; fi
              echo "restore: trying again as a replica"
              copy_as_replica /data dump.rdb_ "$(source_config "$host" "$SOURCE_PORT" "$SOURCE_USER" "$password")" $deadline
          }


          fail() {
              echo "restore: $1" >&2
              rm -rf "$NEW"
              if [ -z "$(getent hosts "$(absolute "$SERVICE")" 2>/dev/null)" ]; then exit 1; fi
              echo "restore: another member is ready, so this one copies its data"
              exit 0
          }

          if [ -s /data/dump.rdb ] || [ -d /data/appendonlydir ] || [ -s /data/appendonly.aof ] || [ -e /data/set-aside/moving ]; then
              echo "restore: /data holds data already, nothing is fetched; empty the volumes of all members to restore again"
              exit 0
          fi
          if [ -e /data/no-restore ]; then
              echo "restore: other members run, so this one copies their data"
              exit 0
          fi
          rm -rf "$NEW"
          "fetch_$KIND" || fail "fetching $SOURCE failed or took longer than $TIMEOUT s. With network policies, networkPolicy.egressRules must allow it"
          if [ ! -f "$NEW" ]; then fail "$SOURCE is neither a file nor a folder with backups"; fi
          if [ ! -s "$NEW" ]; then fail "$SOURCE is empty"; fi

          rm -rf /data/in-sync /data/last-master /data/data-set /data/diverged
          touch -t 200001010000 "$NEW"
          mv "$NEW" /data/dump.rdb
          echo "restore: done"
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        envFrom:
        - secretRef:
            name: RELEASE-redis-ha-secret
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
        - name: data
          mountPath: /data
      containers:
      - name: redis
        image: public.ecr.aws/docker/library/redis:8.8.6-alpine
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
        - name: REQUESTED_MEBIBYTES
          valueFrom:
            resourceFieldRef:
              resource: requests.memory
              divisor: 1Mi
        livenessProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - sh
            - /health/redis_liveness.sh
        readinessProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - sh
            - /health/redis_readiness.sh
        startupProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - sh
            - /health/redis_readiness.sh
            - startup
            - "2"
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
        - name: redis
          containerPort: 6379
        volumeMounts:
        - name: config
          mountPath: /readonly-config
          readOnly: true
        - name: data
          mountPath: /data
        - name: health
          mountPath: /health
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - /readonly-config/trigger-failover-if-master.sh
      - name: sentinel
        image: public.ecr.aws/docker/library/redis:8.8.6-alpine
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
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - sh
            - /health/sentinel_liveness.sh
        readinessProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 3
          failureThreshold: 5
          exec:
            command:
            - sh
            - /health/sentinel_liveness.sh
        startupProbe:
          initialDelaySeconds: 5
          periodSeconds: 10
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 3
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
        - name: health
          mountPath: /health
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - /health/sentinel_prestop.sh
      - name: split-brain-fix
        image: public.ecr.aws/docker/library/redis:8.8.6-alpine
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
          value: 6deaa98a77080ba1b3cba697a665287168cf8c3a
        - name: SENTINEL_ID_1
          value: 00363593f9f01d428461461c6f7a7095a603af9e
        - name: SENTINEL_ID_2
          value: 8b133fe7db43af28be04727a39416893fbe7c69d
        - name: SENTINEL_MILLICORES
          valueFrom:
            resourceFieldRef:
              containerName: sentinel
              resource: limits.cpu
              divisor: 1m
        livenessProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - cat
            - /readonly-config/redis.conf
        readinessProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - sh
            - -c
            - test -d /proc/1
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
      volumes:
      - name: config
        projected:
          sources:
          - configMap:
              name: RELEASE-redis-ha-health-configmap
          - configMap:
              name: RELEASE-redis-ha-configmap
          - configMap:
              name: RELEASE-redis-ha-scripts-guard
              optional: true
          - configMap:
              name: RELEASE-redis-ha-scripts-member
              optional: true
      - name: health
        configMap:
          name: RELEASE-redis-ha-health-configmap
          defaultMode: 493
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
