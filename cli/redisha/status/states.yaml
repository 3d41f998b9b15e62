# The states that `redisha status` knows, the most urgent first. State.java describes the fields and the traits, and
# docs/internals/recipes.md how to add a state. {spare-pod} and {workload} are known only if DataSafety allows their restart.
# A fix that changes a field which Helm has set says what the next upgrade needs.

change-stalled:
  state: A rollout has stalled, since new and old members cannot work together
  health: unhealthy
  traits: [forbids-restarts, explains-all-pods]
  seen: A member that is ready differs from the applied values in TLS, a port or the group name.
  why: Waiting does not help. The old members keep their settings and their data, but no new member can take the place of one.
  step: >-
    Delete no pod and drain no node, since a member may come back with the new settings. Revert the change, or finish it with a
    downtime. For that, set 'replicas: 0' in the values, which keeps the data, and set it
    back when the pods are gone.
  explains: [starting, not-ready, rollout-hangs, changing, failover, no-answer, slow, refuses, not-reached, network-broken, dead-peers,
    sentinels-disagree, proxy-astray, replica-tls, replica-link, wrong-master, two-masters, certificate-not-loaded, config-differs,
    setting-pending, strangers-counted]
  fix: "{kubectl} get pods -L controller-revision-hash"

login-missing:
  state: The applied values lack a login that the members have
  health: unhealthy
  traits: [forbids-restarts]
  seen: The ConfigMap has no password, or turns the user default on, although the values did not ask for that. A new pod that stops in
    its init container for this reason also counts.
  why: The release was upgraded without its values, or was rolled back. Running members keep their passwords and users, and go on
    serving. New pods do not start, so do not delete a running member.
  step: Apply the values of the release again, and then delete each pod that still stops in its init container. If you did mean to turn
    authentication off, set auth or sentinel.auth to false. To turn the user default on, set acl.defaultUser to true.
  fix: "{kubectl} get pods -L controller-revision-hash"

secret-awaited:
  state: The members wait for the Secret with their password
  health: unhealthy
  traits: [forbids-restarts]
  seen: The StatefulSet names a Secret that you have to create. It does not exist, and no running member has used it.
  why: >-
    Only helm install generates the password. With kubectl or Argo CD, new pods start when the Secret exists, and running members go
    on serving until then.
  step: >-
    Create the Secret with a random password, which all clients then need. If the release has clients without a password, write
    'auth: false' into its values instead.
  fix: "{create}"

secret-key-missing:
  state: A Secret with a password is missing, or lacks its key
  health: unhealthy
  traits: [forbids-restarts]
  seen: The members mount a Secret, or a key of a Secret, that does not exist.
  why: While a key is missing, Kubernetes updates none of the members' password files. Running members keep all their passwords,
    including the one whose key is missing, and new pods do not start. Put the key back. If the key belongs to an ACL user, the command
    gives that user a new random password, which locks its clients out. To remove a user, take it out of acl.users before you remove its
    key.
  fix:
    - >-
      head -c 24 /dev/urandom | base64 | sed 's/.*/{"stringData":{"{key}":"&"}}/' | {kubectl} patch secret {secret} --patch-file /dev/stdin
    - "head -c 24 /dev/urandom | base64 | tr -d '\\n' | {kubectl} create secret generic {new-secret} --from-file={key}=/dev/stdin"
    - "{kubectl} describe pod {pod}"

old-password:
  state: Redis does not accept the password in the Secret
  health: unhealthy
  traits: [forbids-restarts]
  seen: Redis refuses the password that the Secret of its pod has now.
  why: These pods read the Secret only when they start, and members with different passwords cannot replicate. If more members refuse the
    Secret's password than accept it, the command writes the password of a refusing member back into the Secret. If not, it deletes each
    refusing pod that is safe to delete, and the new pod reads the Secret. To change the password, stop the clients, scale the
    StatefulSet to 0, change the Secret, scale up again and restart the proxies. Scaling to 0 erases the data, unless Redis saves it to
    volumes that are kept after a scale-down.
  fix:
    - >-
      {kubectl} exec {pod} -c {container} -- sh -c 'printf %s "${variable}"' | base64 | tr -d '\n' | sed 's/.*/{"data":{"{key}":"&"}}/' | {kubectl} patch secret {secret} --patch-file /dev/stdin
    - "{kubectl} delete pod {spare-pod}"

password-not-loaded:
  state: A member has not loaded the password of the Secret
  health: unhealthy
  traits: [forbids-restarts]
  seen: Redis refuses the password that the Secret has now, although its pod reloads changed Secrets while it runs.
  why: A pod sees a changed Secret within 2 minutes, and until then clients need the old password. The command makes the pod read the
    Secret now. If this state lasts, the log of the container split-brain-fix says why. An empty password is never loaded.
  fix: "{kubectl} annotate --overwrite pod {pod} redisha/refresh=$(date +%s)"

password-changing:
  state: The password is being switched on or off
  health: unhealthy
  seen: Only some pods have a password, and those pods reload changed Secrets while they run.
  why: Until all pods are replaced, clients can connect without a password.
  step: Wait until the rollout has finished.

port-open:
  state: A port is open to clients without the password
  health: healthy
  seen: Redis or Sentinel answers without a login, although members have a password for it.
  why: The password is being turned on or off. After you turn it on, the port stays open until authOverlapSeconds have passed since the
    last pod was replaced. Until then, everybody who can reach the port can read and write.

password-differs:
  state: Some members have a password and others have none
  health: unhealthy
  traits: [forbids-restarts]
  seen: Only some pods have the environment variable with the password.
  why: The value auth was turned on or off. A new member cannot replicate from the old master, so the rollout stops.
  step: Apply the previous values, and delete the pod that is not ready. Do not delete the other pods, which have the data.
  fix: "{kubectl} get pods -L controller-revision-hash"

password-line-break:
  state: The password has a line break
  health: unhealthy
  traits: [forbids-restarts]
  seen: The password in the Secret has a line break, and a member is not ready or has refused to load it.
  why: A line break usually comes from echo without -n. No pod can start with such a password, and pods of other charts may write it to
    their logs. The command removes the line break from the Secret. After that, delete the pods that have never been ready. In kubectl
    get pods, their STATUS usually begins with Init. To be sure, check in the pod's YAML that its condition Ready has been False since
    its startTime.
  fix: >-
      {kubectl} get secret {secret} -o 'go-template={{index .data "{key}" | base64decode}}' | tr -d '\r\n' | base64 | tr -d '\n' | sed 's/.*/{"data":{"{key}":"&"}}/' | {kubectl} patch secret {secret} --patch-file /dev/stdin

certificate-expired:
  state: The certificate in the Secret has expired
  health: unhealthy
  traits: [forbids-restarts]
  seen: The certificate that the members mount has expired.
  why: The certificate was not renewed in time. New connections fail, including those between members.
  step: Renew the certificate in the Secret, wait up to 2 minutes until the pods have the new files, and run status again. Do not restart
    members until they have the new files. The command lists the Secrets that the pod mounts.
  fix: "{kubectl} get pod {pod} -o 'jsonpath={.spec.volumes[*].secret.secretName}'"

certificate-refused:
  state: The Secret has a certificate that does not work
  health: unhealthy
  traits: [forbids-restarts]
  seen: The guard of a member has tested the new certificate, and reports why it has not loaded it.
  why: Running pods keep using the previous certificate, which works until it expires. A new pod would start with the faulty
    certificate.
  step: Correct the Secret, and restart no pod until then. redisha connects with the same Secret, so it may be unable to reach the
    servers. The command lists the Secrets of a member.
  explains: [no-master, failover, no-quorum]
  fix: "{kubectl} get pod {pod} -o 'jsonpath={.spec.volumes[*].secret.secretName}'"

certificate-not-loaded:
  state: A program still uses an expired certificate
  health: unhealthy
  traits: [forbids-restarts]
  seen: The Secret has a valid certificate, but Redis, Sentinel or HAProxy still presents an expired certificate.
  why: The program has not loaded the new files. For Redis, the command makes it read them again while it runs. For Sentinel or HAProxy,
    the command restarts the program.
  fix:
    - "{redis-cli} config set tls-cert-file {file}"
    - "{sentinel-cli} shutdown"
    - "{kubectl} delete pod {spare-pod}"

certificate-expires:
  state: A certificate expires within 14 days
  health: healthy
  seen: Redis, Sentinel or HAProxy presents a certificate that expires within 14 days.
  why: New connections will fail once the certificate has expired, so renew it in the Secret. If you have already renewed it, the logs
    of the containers split-brain-fix and haproxy say why it is not loaded. Pods of other charts load it only when they restart.

announce-changed:
  state: An announce Service has a new address
  health: unhealthy
  traits: [forbids-restarts]
  seen: A member announces an address that its Service does not have.
  why: The Service was deleted and created again. Open connections to the member still work, but new connections fail. If this lasts for
    more than 2 minutes, run the command, which gives the Service its old address back. Do not restart the master until the Service has
    that address again.
  fix: "echo {service} | {kubectl} replace --force -f -"

announce-astray:
  state: An announce Service leads to another pod
  health: unhealthy
  seen: An EndpointSlice of the Service has an address that its member does not have.
  why: The endpoint was left behind by a pod that is gone, or was written by hand. The other members mistake any server that answers at
    that address for this member, which is how two releases mix. The command deletes the EndpointSlice. Kubernetes then writes a correct
    one, as long as the Service has its selector.
  fix: "{kubectl} delete endpointslice {slice}"

stranger-followed:
  state: Members follow a master that does not belong to this release
  health: unhealthy
  traits: [forbids-restarts, explains-all-pods]
  seen: A Sentinel names, or a member replicates, a server that answers and belongs to no announce Service of the release.
  why: Two releases with the same Sentinel group name have mixed, or somebody has sent REPLICAOF. Run the commands in the order shown,
    since the first ones save the data. If the Sentinels name the foreign master, all members of this release must be stopped. While they
    are stopped, run status on the other release and reset its Sentinels as that status advises. Only then start the members again. If
    all members now have the data of the foreign master, restore a backup. See "Two releases have mixed" in the runbook.
  explains: [two-masters, no-master, failover, failover-stuck, too-few-members, no-quorum, sentinels-disagree, changing, wrong-master,
    replica-link, syncing, dead-peers, outside-replica, starting, not-ready, proxy-astray, no-writes]
  choice: true
  fix:
    - "{save}"
    - "{redis-cli} replicaof {master} {port}"
    - "{kubectl} scale statefulset {statefulset} --replicas=0 && {kubectl} wait --for=delete {members} --timeout=5m"
    - "redisha status {neighbour}"
    - "{kubectl} get services,pods --all-namespaces -o wide | grep -wF {address}"
    - "{kubectl} scale statefulset {statefulset} --replicas={count}"

strangers-counted:
  state: The Sentinels count Sentinels of another release
  health: unhealthy
  traits: [forbids-restarts, explains-all-pods]
  seen: A Sentinel lists a Sentinel that answers and belongs to no announce Service of the release.
  why: Two releases with the same Sentinel group name have mixed. After the next failover or switchover, one release can follow the
    master of the other, so do not restart or upgrade either of them. Run status on the other release first. If the members of the other
    release already follow the master of this release, repair the other release first. If they do not, run the remaining commands. The
    command sentinel reset makes a Sentinel forget the foreign Sentinels. The command acl setuser, if it is offered, makes a Sentinel
    refuse direct messages from other Sentinels. The members still find each other through Redis, and clients notice nothing. Do the same
    in the other release, and repeat until neither release shows this state. See "Two releases have mixed" in the runbook.
  explains: [too-few-members, no-quorum, dead-peers]
  choice: true
  fix:
    - "redisha status {neighbour}"
    - "{kubectl} get services,pods --all-namespaces -o wide | grep -wF {address}"
    - "{sentinel-cli} acl setuser {user} -publish"
    - "{sentinel-cli} sentinel reset {group}"

network-broken:
  state: The network between members is broken
  health: unhealthy
  traits: [must-last, forbids-restarts]
  seen: A member answers redisha, but the Sentinel of another member gets no reply from it. No password, certificate or Service explains
    that.
  why: redisha can reach these members, but they cannot reach each other.
  step: Check firewalls, NetworkPolicies, the network plugin, kube-proxy and the MTU on these nodes. Do not delete a pod or promote a
    member, since the release recovers by itself when the network works again.
  explains: [two-masters, no-master, failover, failover-stuck, sentinels-disagree, wrong-master, replica-link, syncing, dead-peers,
    starting, not-ready, proxy-astray, no-writes]
  choice: true
  fix:
    - "{kubectl} get networkpolicies,nodes -o wide"
    - "{redis-cli} --rdb - >{old-master}-$(date +%s).rdb"

disk-hangs:
  state: A disk does not answer
  health: unhealthy
  seen: Redis or Sentinel does not answer, and a thread of the member has waited for a disk for 5 seconds without once running.
  why: The storage has stalled, or the node cannot reach it.
  step: Repair the storage, and the member continues by itself. Do not delete the pod or its PVC, since a blocked process cannot be
    stopped and its last writes are not on the disk yet.
  explains: [no-answer, not-reached, slow, no-quorum, sentinels-disagree, starting, not-ready, guard-stuck]
  fix:
    - "{kubectl} describe pvc/{claim} node/{node}"
    - "{kubectl} describe node {node}"

maxclients:
  state: Clients have used up all connections
  health: unhealthy
  traits: [forbids-restarts]
  seen: Redis or Sentinel says that it has reached maxclients, or closes a TLS connection while it has that many.
  why: An application leaks connections, or needs more than maxclients allows. HAProxy and the other members then cannot connect either.
  step: Find the application that holds the connections, and restart it or scale it down. Nothing is wrong with the members and proxies,
    so do not delete them.
  explains: [failover-stuck, starting, not-ready, proxy-astray, no-writes]
  fix:
    - "{kubectl} get pods,nodes --all-namespaces -o wide | grep -wF {address}"
    - "{kubectl} logs {pod} --all-containers --tail=20"

two-sources:
  state: Both sides take writes
  health: unhealthy
  seen: The guard of the master finds another master at standby.host. That master has different data, and its writes are not blocked.
  why: Both sides were installed as the source, the standby was promoted while the source went on running, or standby.host is wrong.
    Neither side gets the writes of the other.
  step: Send all clients to one side, and save the data of both sides. The command saves the data of this side. See "Both sides take
    writes" in the runbook.
  fix: "{save}"

writes-blocked:
  state: The master is blocked, because another Redis replaces it
  health: unhealthy
  seen: The master has min-replicas-to-write 1000, so it refuses all writes.
  why: A standby that takes over, or redisha move, has set that number. While the other Redis may take writes, do not lower the number
    or restart members, since both would then take writes.
  step: If this release has standby.enabled, it becomes the standby as soon as its standby.host leads to the new source, so check that
    value and the network. See "Come back" in docs/standby.md. For a move, see docs/move.md.
  fix: "{kubectl} logs {pod} --all-containers --tail=20"

standby-forgotten:
  state: The applied values lack the standby
  health: unhealthy
  seen: The members are part of a standby, and the ConfigMap was rendered without standby.enabled.
  why: The section standby was left out of the values, or was rolled back. That does not promote the standby. Each new pod keeps its
    data but does not start Redis, so do not delete any other pod.
  step: Apply the values with the section standby again, and then delete each pod that still waits. To make the release independent,
    promote it first; see docs/runbook.md#promote-the-standby.
  explains: [starting, not-ready, rollout-hangs]
  fix: "{kubectl} get pods -L controller-revision-hash"

two-standbys:
  state: Both sides are standbys
  health: unhealthy
  seen: The guard of a standby finds another standby at standby.host.
  why: Both sides were installed as a standby, a lost source was reinstalled as a standby, or a switchover was interrupted. Neither side
    takes writes.
  step: Run status on the other side too. If that side reports the same state, promote only the side with the newer copy. See
    docs/runbook.md#promote-the-standby.
  fix: "{kubectl} logs {pod} -c split-brain-fix --tail=20"

source-changed:
  state: The source no longer has the data of the standby
  health: unhealthy
  seen: The guard of a standby finds a master at standby.host that is empty, is unrelated, or has older data.
  why: The source has lost data or was replaced, or standby.host is wrong. The standby has stopped copying, and may have the only copy
    of the data. The command saves that copy to a file.
  step: To go on with the standby's data, promote the standby; see docs/runbook.md#promote-the-standby. To erase the standby's data and
    copy the source as it is now, create the file /data/conf/accept-source in every member.
  fix: "{save}"

take-over-waits:
  state: The promotion of the standby waits
  health: unhealthy
  seen: standby.takeOver was raised, or a member has the file /data/conf/take-over, and the release is still the standby.
  why: The standby is promoted as soon as the reason above has ended. A promotion without the source loses the writes that the standby
    has not received.
  step: Wait, or do what the lines above say. To cancel the promotion, lower standby.takeOver or delete the file. See "The promotion
    waits" in the runbook.
  fix: "{kubectl} logs {pod} -c split-brain-fix --tail=20"

source-password:
  state: The source refuses the password of the standby
  health: unhealthy
  seen: The standby's HAProxy forwards clients to the source, but the source refuses the password in the standby's Secret.
  why: The password was changed on one side only. Clients that use the source's password are still served. Once the standby has dropped
    the source's password, it cannot reconnect to the source.
  step: Put the same password into the Secrets of both sides, and wait up to 2 minutes. Give the new password to applications only after
    that.
  fix: "{kubectl} logs {pod} -c split-brain-fix --tail=20"

standby-sync-fails:
  state: The full syncs of the standby fail
  health: unhealthy
  seen: A member of a standby has begun a full sync from the source, but has not received the data.
  why: The member waits longer after each failure, since each try makes the source fork. The other members keep their old data, but get
    no new writes.
  step: Remove the cause, which the log of Redis names. The standby needs a Redis version and modules that can read the source's dump,
    and enough memory and disk. See "The standby is behind" in the runbook.
  fix: "{kubectl} logs {pod} -c redis | grep ' # ' | grep -v AUTH | tail -n 20"

standby-behind:
  state: The standby is behind
  health: unhealthy
  seen: A member of a standby has no link to the source, has not been in sync yet, or is more than 30 seconds behind.
  why: If the source is lost now, the writes that no member of the standby has received are lost too.
  step: If a full sync is running, wait for it. Otherwise check the source and the network to it, and that both sides have the same
    password and CA. The standby keeps its data meanwhile. See "The standby is behind" in the runbook.
  fix: "{kubectl} logs {pod} -c split-brain-fix --tail=20"

joining:
  state: The release has not taken over yet
  health: unhealthy
  seen: Its first member is a replica of the server that join.host names.
  why: The release was installed by redisha move, or its values have the key join. Until the release takes over, its clients are routed
    to the old server.
  step: Finish the move, or go back; see "Move the data" in docs/move.md.

join-fails:
  state: The release does not get all writes of the old server
  health: unhealthy
  seen: The first member of the release has rejected commands, or has had no replication link for 10 seconds. During a full sync, the
    limit is an hour.
  why: The old server is gone, has a different password, is behind a NetworkPolicy, or uses commands that the release lacks. A server
    with much data may also still be writing the dump for the full sync.
  step: docs/move.md says how to continue without the old server, and how to start the move again.
  fix: "{kubectl} logs {pod} --all-containers --tail=20"

out-of-memory:
  state: A container was killed for lack of memory
  health: unhealthy
  seen: The container ended with OOMKilled within the last hour.
  why: While Redis saves its data or sends it to a replica, it needs up to twice as much memory as the data takes. If the container has a
    memory limit and a restart is safe, the command doubles that limit, unless an update has already raised it. The command also replaces
    the members that are down, since Kubernetes may never replace them. Write the new limit into the values too, for example as
    redis.containerMemory for the container redis. If the values have a different limit than the command has set, the next
    upgrade with Helm 4 needs --force-conflicts.
  fix:
    - "{kubectl} delete pod {outdated-pods}"
    - "{kubectl} set resources {workload} -c {container} --limits=memory={more} && {kubectl} delete pod {down-pods}"
    - "{kubectl} set resources {workload} -c {container} --limits=memory={more}"
    - "{kubectl} describe pod {pod}; {kubectl} logs {pod} --all-containers --tail=20"

script-busy:
  state: A script does not end
  health: unhealthy
  seen: Redis answers BUSY.
  why: Redis serves no client until the script ends, and it cannot kill a script that has already written. The command tries to kill the
    script. If the script has written, the command stops Redis, which starts again without the writes of the script. Stopping Redis is
    part of the command only if another member or the append-only files have the data. Keep the application from sending the script
    again.
  fix:
    - "{redis-cli} {kind} kill | grep UNKILLABLE && {redis-cli} shutdown {nosave}"
    - "{redis-cli} {kind} kill"

cannot-save:
  state: A member cannot write to its volume
  health: unhealthy
  seen: Redis reports a failed dump, append or rewrite, or a container crashes with an error of the disk.
  why: A master that cannot save usually refuses writes. If the volume is full, it has to grow, which needs a StorageClass with
    allowVolumeExpansion. For other disk errors, replacing the pod mounts the volume again. A master hands its role to a replica before
    its pod stops. If the error returns, repair the storage. After the repair, BGSAVE and BGREWRITEAOF clear the error at once.
  fix:
    - "{kubectl} patch pvc {claim} -p '{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"{size}\"}}}}'"
    - "{kubectl} delete pod {movable-pod}"
    - "{kubectl} describe pod {pod}; {kubectl} logs {pod} --all-containers --tail=20"

update-blocked:
  state: An update does not reach the members that fail
  health: unhealthy
  seen: A member crashes or cannot start, and the pod template of its StatefulSet has changed since the pod was created.
  why: Kubernetes does not continue a rollout while a pod is not ready, so corrected values or a rollback may never reach these members.
    The command replaces the outdated pods that are down, as far as that costs no data, and keeps their volumes.
  fix:
    - "{kubectl} delete pod {outdated-pods}"
    - "{kubectl} describe pod {pod}; {kubectl} logs {pod} --all-containers --tail=20"

order-blocked:
  state: A member waits for members that Kubernetes does not create
  health: unhealthy
  traits: [explains-all-pods]
  seen: With OrderedReady, a replica has no master and is not ready, and most members do not exist. Its pod may be of another chart.
  why: Kubernetes creates the next member only when this member is ready, but this member becomes ready only when there is a master.
    Waiting does not help. First bring the nodes of the other members back. Then replace this pod, which lets the other members start.
    The new pod has the data only if Redis saves the data to a PVC. If Redis does not, the command saves the data to a file instead of
    deleting the pod. With DandyDeveloper's chart up to 4.53.0, member 0 can become the master after the replacement, even if another
    member has newer data.
  explains: [no-master, failover, failover-stuck, no-quorum, changing, starting, not-ready, pods-missing, proxy-astray, no-writes]
  fix:
    - "{kubectl} delete pod {stored-pod}"
    - "{save}"

two-masters:
  state: Two masters
  health: unhealthy
  traits: [must-last]
  seen: A member reports role:master, but most Sentinels name another member as the master.
  why: The member has missed a failover, has started without finding the others, or was sent REPLICAOF NO ONE. The real master lacks
    whatever clients wrote to this member. If status has found the real master, the command stops writes to the false master, saves its
    data to a file on this machine, and makes it a replica.
  fix:
    - "{redis-cli} config set min-replicas-to-write 99 && {redis-cli} --rdb - >{pod}-$(date +%s).rdb && {redis-cli} replicaof {master} {port}; {redis-cli} config set min-replicas-to-write {replicas}"
    - "{kubectl} logs {pod} --all-containers --tail=20"

no-master:
  state: No master
  health: unhealthy
  traits: [must-last, follows-held-master]
  seen: All members that answer report role:slave. Either no failover is in progress, or a failover has already taken a minute.
  why: Sentinel found no replica that it may promote, or the master was made a replica. status offers to promote only the member that
    Sentinel names, and only if all members answer and no other member has newer data. If members are missing, bring them back first.
  fix:
    - "{redis-cli} replicaof no one"
    - "{kubectl} logs {pod} --all-containers --tail=20"

failover-stuck:
  state: Sentinel does not replace the master
  health: unhealthy
  traits: [must-last, follows-outage, follows-held-master]
  seen: Sentinel has not reached its master for a minute, or names an address that no member has.
  why: The Sentinels cannot reach each other or the replicas, or their connections are refused. Do not force a failover, since that can
    promote a replica with old data.
  step: Repair what the log names; see "No master" in the runbook.
  fix: "{kubectl} logs {pod} --all-containers --tail=20"

too-few-members:
  state: No quorum, because members were taken away
  health: unhealthy
  seen: The StatefulSet has fewer replicas than there are Sentinels that know each other, and too few of them answer.
  why: Sentinel still counts the Sentinels of the removed members, and a failover needs a majority of all that it counts. The command
    scales the StatefulSet up again.
  fix: "{kubectl} scale statefulset {statefulset} --replicas={count}"

rollout-hangs:
  state: A roll-out hangs
  health: unhealthy
  seen: A pod of the new revision cannot start, or has not been ready for 5 minutes.
  why: The new pod template has a mistake, such as an image that does not exist. Kubernetes does not roll back by itself. Run helm
    rollback or deploy corrected values, and then run status again. If kubectl rollout undo is offered below, it rolls back without Helm,
    but does not undo a change of redis.conf. After kubectl rollout undo, the next upgrade with Helm 4 needs --force-conflicts.
  fix:
    - "{kubectl} rollout undo {workload} && {kubectl} delete pod {spare-pod} --wait=false"
    - "{kubectl} describe pod {pod}; {kubectl} logs {pod} --all-containers --tail=20"

no-quorum:
  state: No quorum
  health: unhealthy
  seen: A failover needs a majority of all Sentinels, and fewer than that run and answer within 10 seconds.
  why: Too many Sentinels are down, hang or are cut off. If the master fails now, no replica is promoted.
  step: Bring back the pods or nodes of those Sentinels.
  fix:
    - "{kubectl} delete pod {spare-pod} --grace-period=5"
    - "{kubectl} logs {pod} --all-containers --tail=20"

sentinels-disagree:
  state: Sentinels name different masters
  health: unhealthy
  traits: [must-last]
  seen: Two Sentinels name different masters, and no failover is in progress.
  why: Two Sentinels began a failover at the same moment, or a Sentinel was cut off or was told to monitor another member. The command
    replaces the pod of the Sentinel that disagrees, if that pod is safe to delete. The new pod asks the others which member is the
    master.
  fix:
    - "{kubectl} delete pod {spare-pod}"
    - "{kubectl} logs {pod} --all-containers --tail=20"

failover:
  state: Failover in progress
  health: unhealthy
  traits: [follows-held-master]
  seen: The master does not answer or Sentinel says failover_in_progress, and there is a quorum.
  why: Sentinel waits for the master (down-after-milliseconds), then promotes a replica.
  step: Wait. If the failover takes more than a minute, status reports a fault.

changing:
  state: Roles are changing
  health: unhealthy
  traits: [follows-held-master]
  seen: For less than 3 seconds, there have been two masters or none, or a proxy or replica has pointed at a member that is not the
    master.
  why: A failover is just ending, or status has only just begun to watch the release.
  step: Wait. If the roles stay like this for 3 seconds, status reports a fault.

announce-missing:
  state: A member has no announce Service
  health: unhealthy
  seen: Each of the other members has a Service of its own, but this member has none.
  why: The Service was deleted. The other members know this member only by the address of that Service, so the command creates the
    Service again with the same address.
  fix: "echo {service} | {kubectl} apply -f -"

announce-empty:
  state: An announce Service routes to no pod
  health: unhealthy
  seen: The pod runs, but the Service that should select it has no endpoint.
  why: The selector of the Service or the labels of the pod were changed. The other members and the proxies cannot reach this member.
  fix: "echo {service} | {kubectl} apply -f -"

node-lost:
  state: The node of a pod is lost
  health: unhealthy
  seen: The pod is not ready, and neither is its node.
  why: The node is powered off or cut off from the network. A new pod starts on another node only after this pod has been deleted. Delete
    the pod only if you know that the node is powered off and will not come back soon.
  fix: "{kubectl} delete pod {spare-pod} --force --grace-period=0"

pending-cordoned:
  state: A pod is Pending, because a node is cordoned
  health: unhealthy
  seen: The pod fits on no node, but it would fit on a node that is cordoned.
  why: The node was drained and has not been uncordoned since.
  fix: "{kubectl} uncordon {node}"

pending:
  state: A pod is Pending
  health: unhealthy
  seen: The scheduler finds no node for the pod.
  why: The lines above give the reason of the scheduler.
  step: redisha capacity finds out which change would help.
  fix: "{kubectl} get statefulset,deployment,daemonset,pdb -o yaml | redisha capacity --manifests - {options} -v"

damaged-file:
  state: Redis cannot read its data file
  health: unhealthy
  seen: Redis crashes, and its log reports a damaged append-only file or dump.
  why: A crash or a disk error has damaged the file. If the master has data, the command moves the damaged files to another folder, and
    the member does a full sync. If no master has data, these files may be the only copy of the data, so back them up before you try
    redis-check-aof --fix.
  fix:
    - >-
      {kubectl} exec {spare-pod} -c {container} -- sh -c 'cd "$0" && to=$(mktemp -d damaged.XXXXXX) && for f in appendonly* *.rdb; do [ ! -e "$f" ] || mv "$f" "$to"; done' {data} && {kubectl} delete pod {spare-pod}
    - "{kubectl} logs {pod} --all-containers --tail=20"

restore-fails:
  state: A restore fails
  health: unhealthy
  seen: The init container that fetches the data has failed.
  why: The source of the restore is gone, refuses the login, or takes longer than restore.timeout.
  step: Correct the source or the values under restore. If the release already has its data, remove restore from the values, apply them,
    and delete the pod whose restore fails.
  fix: "{kubectl} describe pod {pod}; {kubectl} logs {pod} --all-containers --tail=20"

restore-empty:
  state: The release is empty after a restore
  health: unhealthy
  seen: A member has fetched data within the last hour, and the master has no keys.
  why: The source of the restore is empty, or empty members elected a master before the data arrived.
  step: Do not delete the source of the restore. Restore from it again into a new release.
  fix: "{kubectl} logs {pod} --all-containers --tail=20"

data-set-aside:
  state: A copy may have writes that the release lacks
  health: unhealthy
  seen: The volume of a member has a folder in /data/set-aside whose name ends with newer or other-data-set.
  why: The member's files may hold writes that the master lacks, so the member moved them to this folder before its full sync. The first
    command saves this copy to a file, and you should run it in any case. To keep the release's present data, run the second command
    next, which deletes the copy. Clients notice neither of these two commands. To replace the present data with the copy instead, run
    the third command, which asks for confirmation.
  choice: true
  fix:
    - "{kubectl} exec {pod} -c split-brain-fix -- tar -C {folder} -cf - . >{pod}-{copy}-$(date +%s).tar"
    - "{kubectl} exec {pod} -c split-brain-fix -- rm -r {folder}"
    - "redisha restore {release} {options} --from-backup {copy} --member {pod}"

starting:
  state: A pod is starting or stopping
  health: unhealthy
  traits: [follows-outage]
  seen: A pod is not ready, or there are fewer pods than there should be.
  why: The pod was deleted, evicted or restarted, or one of its probes fails.
  step: Wait. After 5 minutes, status reports a fault. A pod that is loading data or writing its first append-only files gets an hour.

pod-fails:
  state: A pod does not start
  health: unhealthy
  seen: A container crashes again and again, or something that it needs is missing. That can be its image, a Secret, a ConfigMap, a key
    in either, a folder of the node, or its container runtime.
  why: Waiting does not help. The lines above quote the container and the last warning of Kubernetes.
  step: Once a missing object exists, Kubernetes tries again by itself. A wrong image or name must be corrected in the values.
  fix: "{kubectl} describe pod {pod}; {kubectl} logs {pod} --all-containers --tail=20"

not-ready:
  state: A pod does not become ready
  health: unhealthy
  traits: [follows-outage]
  seen: The pod has been starting or stopping for 5 minutes, or has been loading or writing its data for an hour.
  why: A probe fails, a volume is missing, or the pod waits for other members. The pod's last warning and log lines are above.
  step: Repair what those lines name; see "A member is not ready" in the runbook.
  fix: "{kubectl} describe pod {pod}; {kubectl} logs {pod} --all-containers --tail=20"

pods-missing:
  state: Kubernetes does not create a pod
  health: unhealthy
  seen: A StatefulSet, Deployment or DaemonSet has too few pods. Its controller reports a failure, or creates none for 3 seconds although its other pods are ready.
  why: A quota, pod security or an admission webhook refuses the pod, or the controller is slow or does not run.
  step: Raise the quota, or correct the values that the events name. Kubernetes then tries again by itself.
  fix: "{kubectl} describe {object}"

no-answer:
  state: A pod hangs
  health: unhealthy
  seen: Redis or Sentinel in the pod has not answered repeated requests for 10 seconds, and the other Sentinels do not reach it either.
  why: A command is taking very long, the pod's disk does not answer, or the process has been paused or stopped.
  explains: [starting, not-ready]
  fix:
    - "{kubectl} delete pod {spare-pod} --grace-period=5"
    - "{kubectl} logs {pod} --all-containers --tail=20"

refuses:
  state: A pod refuses new clients
  health: unhealthy
  seen: The pod answers with an error, or the TLS handshake fails.
  why: The pod most likely uses a different certificate or password than its Secret has. It still has its data, so do not delete it.
  step: See "A password or certificate is refused" in the runbook.
  fix: "{kubectl} logs {pod} --all-containers --tail=20"

not-reached:
  state: redisha does not reach a pod
  health: unknown
  seen: The API server gives no connection to the pod. Or the pod has not answered for 10 seconds, but the Sentinels still reach it, or
    its node does not answer either.
  why: redisha connects through the API server and the kubelet, and that path is broken or slow. The pod itself may be healthy.
  step: Check your connection to the cluster, and run status again.
  fix:
    - "{kubectl} get node {silent-node}"
    - "{kubectl} logs {pod} --all-containers --tail=20"

slow:
  state: A pod has not answered yet
  health: unhealthy
  traits: [follows-held-master]
  seen: Redis or Sentinel in the pod does not answer within 2 seconds.
  why: The machine is busy, or a command or the disk takes long.
  step: Wait. After 10 seconds without an answer, status reports a fault.

guard-stuck:
  state: The guard of a member has stopped making rounds
  health: unhealthy
  seen: The container split-brain-fix runs, but its next round is more than a minute late.
  why: The guard waits for a slow disk or a program, its node has no CPU to spare, or its shell hangs. Redis and Sentinel keep running, but
    nothing corrects the role or the readiness of this member. If only the shell hangs, the guard starts its loop again within a minute.
  step: The log of the guard says what it waits for. If it waits for the disk, or for a restore to copy its file, wait or repair the
    storage. In any other case, delete the pod once the other members are ready. If the member is the master, it still hands its role to
    a replica before it stops.
  fix: "{kubectl} logs {pod} -c split-brain-fix --tail=20"

wrong-master:
  state: A replica follows a member that is not the master
  health: unhealthy
  traits: [must-last]
  seen: The replica's master_host is not the address of the master.
  why: The member has missed a failover, or got a REPLICAOF command. Its data lags behind the master, or is out of date.
  fix: "{redis-cli} replicaof {master} {port}"

replica-diverged:
  state: A replica has rejected a command of its master
  health: unhealthy
  seen: The replica's volume has the folder /data/diverged. Or its INFO shows unexpected_error_replies above 0, and no guard has
    compared the replica with its master.
  why: The replica has fewer commands, modules or databases than the master, or an older Redis, as can happen during a rollout. Its data
    now differs from the master's, so a failover to it would lose writes. The command gives one replica a full sync, if that sync is
    safe. In pods of other charts, a restart alone would not cause a full sync. Afterwards, run status again
    to get the command for the next replica. See "A replica has rejected a command" in the runbook.
  explains: [starting, not-ready, rollout-hangs, no-master]
  fix:
    - "{kubectl} delete pod {marked-pod}"
    - "{save} && {redis-cli} replicaof no one && {redis-cli} replicaof {master} {port} && {redis-cli} config resetstat"
    - "{save} && {kubectl} delete pod {spare-pod} && until {kubectl} wait --for=condition=Ready pod/{pod}; do sleep 2; done && {redis-cli} replicaof no one && {redis-cli} replicaof {master-of-new-pod} {port} && {redis-cli} config resetstat"
    - "{save}"
    - "{kubectl} logs {pod} --all-containers --tail=20"

promoted-diverged:
  state: A replica that had rejected a command has become the master
  health: unhealthy
  seen: The member's pod has the file /data/conf/promoted.
  why: No member with better data was available when the former master went away. The writes that the new master had rejected are
    missing, or are in the wrong database. When the former master returns, it moves its data files to /data/set-aside and keeps them
    there. Check your data, since the command only clears this report and its alert. See "A replica has rejected a command" in the
    runbook.
  fix: "{kubectl} exec {pod} -c split-brain-fix -- rm /data/conf/promoted"

data-differs:
  state: A replica and the master have different keys
  health: unhealthy
  seen: A connected replica has a different number of keys in a database than the master, and writes that are still in transit cannot
    explain the difference.
  why: The replica or the master has rejected commands in the past, and a restart has reset its error count. Clients see the data of the
    master. The command saves the data of one replica to a file, and then forces a full sync of that replica, if that sync is safe. Keep
    the file, since it may be the master whose data is wrong. Afterwards, run status again to get the command for the next replica. See
    "A replica has rejected a command" in the runbook.
  fix:
    - "{save} && {redis-cli} replicaof no one && {redis-cli} replicaof {master} {port} && {redis-cli} config resetstat"
    - "{save} && {kubectl} delete pod {spare-pod} && until {kubectl} wait --for=condition=Ready pod/{pod}; do sleep 2; done && {redis-cli} replicaof no one && {redis-cli} replicaof {master-of-new-pod} {port} && {redis-cli} config resetstat"
    - "{save}"

replica-password:
  state: A replica has the wrong password for the master
  health: unhealthy
  seen: The replica's masterauth is not the password in the Secret, or the master refuses it.
  why: The password was changed on only one member, this replica or the master, so the replica receives no data. The guard, which is the
    container split-brain-fix, usually corrects the password within a minute. If this state lasts, replace the replica's pod, since a new
    pod reads the Secret again.
  fix: "{kubectl} delete pod {spare-pod}"

replica-too-old:
  state: A replica cannot read the data of a newer Redis
  health: unhealthy
  seen: The link is down, and the replica's log says that it cannot handle the RDB format.
  why: An update or a rollback has lowered the version of Redis.
  step: Apply the newer image again, and then delete the pod of this replica.
  explains: [starting, not-ready, rollout-hangs]
  fix: "{kubectl} get pods -o 'custom-columns=POD:.metadata.name,IMAGE:.spec.containers[0].image'"

replica-output-buffer:
  state: A replica never completes its full sync, because of the output buffer
  health: unhealthy
  seen: The link is down, and the master's log has 'output buffer limits'.
  why: During a full sync, new writes wait in the master's output buffer for that replica. When the buffer reaches its limit, the full
    sync starts over. The command raises the limit.
  fix: "{redis-cli} config set client-output-buffer-limit 'slave {more} 0 0'"

replica-disk:
  state: A replica has no space for its copy of the data
  health: unhealthy
  seen: The link is down, and the replica's log has 'No space left' or 'short write'.
  why: During a full sync, the volume must hold both the old data and the new. The command asks for a larger volume.
  fix: "{kubectl} patch pvc {claim} -p '{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"{size}\"}}}}'"

replica-tls:
  state: A replica cannot connect to the master with TLS
  health: unhealthy
  seen: The link is down, and the replica's log has an error of SSL or TLS.
  why: The certificate of the replica or of the master has expired, or comes from a different CA. The command replaces the pod, and the
    new pod reads the Secret again.
  fix: "{kubectl} delete pod {spare-pod}"

replica-link:
  state: A replica has no link to the master
  health: unhealthy
  seen: The replication link has been down for 10 seconds, or for an hour during a full sync. Or the link is open, but the master's
    writes have not arrived for 30 seconds.
  why: If redisha may read the log of the replica, the last log line about the link is shown above. If ACL users were deleted on the
    master, the master's guard creates them again within a minute. Replace the replica's pod only if the link is still down after that
    minute.
  fix: "{kubectl} delete pod {spare-pod}"

syncing:
  state: A replica is syncing with the master
  health: unhealthy
  traits: [follows-held-master]
  seen: The replication link is down, and either a full sync is in progress or the link broke less than 10 seconds ago.
  why: The replica has just started, or has missed more writes than the master's replication backlog holds.
  step: Wait. If the sync takes more than an hour, status reports a fault.

dead-peers:
  state: A Sentinel remembers members that are gone
  health: unhealthy
  seen: A Sentinel lists a replica or another Sentinel as down, and no pod has that address.
  why: Sentinel never forgets a member by itself, and Sentinels that are gone still count towards the majority that a failover needs.
    The command makes the Sentinel forget them.
  fix: "{sentinel-cli} sentinel reset {group}"

proxy-astray:
  state: A proxy does not route to the master
  health: unhealthy
  traits: [must-last, follows-outage, follows-held-master]
  seen: HAProxy is ready and refuses clients, or routes them to another member.
  why: The proxy does not see the votes of the Sentinels, or does not know the address of the master.
  fix: "{kubectl} delete pod {spare-pod}"

clients-cut-off:
  state: The proxies turn clients away at the TLS handshake
  health: unhealthy
  seen: More handshakes have failed at a proxy than have succeeded, and at least one more fails each second. Behind a load balancer, whose health
    checks fail in the same way, this is only reported as handshakes-failed.
  why: An update has turned TLS on, or has begun to demand client certificates, and these clients still connect as before. A client that
    does not trust the certificate fails too.
  step: >-
    Switch the clients to TLS. To go back instead, stop the release with 'replicas: 0', which keeps the data, and start it with the
    earlier values.
  explains: [handshakes-failed]
  fix: "{kubectl} get pods -L controller-revision-hash"

handshakes-failed:
  state: Clients may be cut off by TLS
  health: healthy
  seen: More handshakes have failed at a proxy than have succeeded, and no application is connected to it.
  why: If an update has turned TLS on, clients that still connect without it are cut off. A check that only opens the port counts as
    a failed handshake too.

proxy-full:
  state: A proxy is at or near its limit of connections
  health: unhealthy
  seen: HAProxy has 90 % or more of haproxy.maxconn clients.
  why: When a proxy reaches 99 % of haproxy.maxconn, it refuses new clients.
  step: Raise haproxy.maxconn in the values, which restarts only the proxies, or run more proxies. If an application leaks connections,
    CLIENT LIST shows them as idle.
  fix:
    - "{redis-cli} client list"
    - "{kubectl} logs {pod} --all-containers --tail=20"

volume-full:
  state: A volume is nearly full
  health: unhealthy
  seen: df shows that 85 % or more of the volume is used.
  why: When the volume is full, Redis cannot save and the master refuses writes. The command asks for a larger volume, which needs a
    StorageClass with allowVolumeExpansion.
  fix: "{kubectl} patch pvc {claim} -p '{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"{size}\"}}}}'"

scratch-full:
  state: An emptyDir is nearly full
  health: unhealthy
  seen: The pod keeps its data on no PVC, and df shows that 85 % or more is used. For an emptyDir on the disk of the node, the limit is
    90 %.
  why: When the emptyDir is full, Redis cannot save and the master refuses writes. If the emptyDir is in memory, replacing the pod of a
    replica gives that replica a new emptyDir and a full sync. If the new emptyDir soon fills up too, raise emptyDir.sizeLimit. If the
    emptyDir is on the disk of the node, make room on that disk.
  fix: "{kubectl} delete pod {spare-pod}"

memory-limit:
  state: Memory near the limit of the container
  health: unhealthy
  seen: used_memory_rss is 90 % or more of the container's limit.
  why: At the limit, the kernel kills Redis. A full sync or a save briefly needs more memory than Redis uses now. The command raises the
    limit, which restarts the members. Write the new limit into the values too. If the values have a different limit than the command has
    set, the next upgrade with Helm 4 needs --force-conflicts.
  fix: "{kubectl} set resources {workload} -c {container} --limits=memory={more}"

maxmemory:
  state: Memory near maxmemory, and nothing may be evicted
  health: unhealthy
  seen: used_memory is 90 % or more of maxmemory, and maxmemory-policy is noeviction.
  why: At maxmemory, Redis refuses writes. The command raises maxmemory until Redis restarts, and leaves less room for a save. For a
    lasting fix, raise redis.containerMemory in the values, of which maxmemory is half. If your values have their own maxmemory or
    memory limit, raise both, and keep maxmemory at half of the limit.
  fix: "{redis-cli} config set maxmemory {more}"

setting-refused:
  state: A server has refused a live setting
  health: unhealthy
  seen: With liveSettings, Redis or Sentinel has answered a changed setting with an error.
  why: The server keeps running with its previous value, but it may fail to start with the new value.
  step: Correct the values and apply them before you restart a member.
  fix: "{kubectl} logs {pod} -c split-brain-fix --tail=20"

config-differs:
  state: Redis runs with settings that differ from its ConfigMap
  health: unhealthy
  seen: CONFIG GET returns a different value than redis.conf has.
  why: If an update has not replaced the pod yet, as with updateStrategy OnDelete, finish the update. If the pod is up to date, somebody
    has sent CONFIG SET, or the ConfigMap has changed without a restart. At its next restart, Redis takes the settings of the ConfigMap.
    If appendonly was turned off by hand, turn it on again, since a crash would lose all writes since the last dump.
  fix:
    - "{kubectl} get pods -l controller-revision-hash={revision}"
    - "{redis-cli} config set {setting} {value}"

no-writes:
  state: Clients cannot write
  health: unhealthy
  traits: [must-last, follows-outage, follows-held-master]
  seen: Writes would fail, and no other state explains it.
  why: The reason is shown above, and the log may say more.
  step: See "Clients cannot write" in the runbook.
  fix: "{kubectl} logs {pod} --all-containers --tail=20"

backup-failed:
  state: The last backup has failed
  health: healthy
  seen: The last Job of the CronJob has failed, and none has succeeded since.
  why: Clients are not affected, but your newest backup keeps getting older. The command shows the log of the Job, which has the cause.
    Once you have removed the cause, start a backup with kubectl create job JOB --from=cronjob/NAME.
  fix: "{kubectl} logs -l app={cronjob} --all-containers --ignore-errors --tail=20"

standby-not-reached:
  state: The source cannot reach the standby that copies it
  health: unhealthy
  seen: A standby copies the master, but the master's guard gets no answer from standby.host, or is refused there.
  why: A switchover would wait. After a disaster, this release would not learn that it was replaced, and would take writes until the
    new source blocks it.
  step: Correct standby.host, standby.port and standby.tls in the values of this release, or open the network from here to the HAProxy of
    the standby. Both sides need the same password and CA.
  fix: "{kubectl} logs {pod} -c split-brain-fix --tail=20"

source-not-reached:
  state: New connections to the source fail
  health: healthy
  seen: The writes of the source still arrive at the standby, but a new connection to standby.host gets no answer or is refused.
  why: The standby stays in sync only as long as its present connection lasts, and a switchover would wait.
  step: Check DNS and the network to the source, and that both sides have the same password and CA.

standby-missing:
  state: The source does not find a standby that copies it
  health: healthy
  seen: The guard of the master gets no answer from standby.host or is refused there. Or it finds a blocked master there, or a standby
    that has stopped copying.
  why: Clients of this release are not affected, but the other side may have no current copy of the data.
  step: Run status on the other side. If that side is the former source, see "Come back" in docs/standby.md.

volume-smaller:
  state: A volume is smaller than the values say
  health: healthy
  seen: The PVC of a member has less capacity than the claim template of its StatefulSet asks for.
  why: Kubernetes gives a new size only to new PVCs. The command resizes this one, which needs a StorageClass with allowVolumeExpansion.
  fix: >-
    {kubectl} patch pvc {claim} -p '{"spec":{"resources":{"requests":{"storage":"{size}"}}}}'

setting-pending:
  state: A live setting has not reached a server yet
  health: healthy
  seen: With liveSettings, the ConfigMap has a value that Redis or Sentinel has not taken.
  why: A pod sees a changed ConfigMap within 2 minutes. If this state lasts longer, read the log of the pod's container split-brain-fix.

members-differ:
  state: Members run with different settings
  health: healthy
  seen: CONFIG GET returns different values on a replica and on the master, for a setting that status does not compare with redis.conf.
  why: CONFIG SET, which some applications send too, changes only one member, and only until that member restarts. After the next
    switchover, clients get the value that the replica has. To keep a setting, write it into the values under redis.config.

replica-errors:
  state: A replica has had errors for commands of its master
  health: healthy
  seen: The replica's INFO shows unexpected_error_replies above 0, but its guard has found that it lacks none of the master's commands,
    modules or databases.
  why: The master most likely returned the same errors, as with BF.ADD on a full filter, in which case the data is equal. The log of the
    container redis names the commands. If those commands succeeded on the master, see "A replica has rejected a command" in the
    runbook.

outside-replica:
  state: A replica is not a member of the release
  health: healthy
  seen: A member has a replica whose address is not that of a member.
  why: The outside replica receives the data. If the members are pods of another chart, it counts for
    min-replicas-to-write. A master that is cut off together with that replica then goes on taking writes, which are lost. Sentinel never
    promotes an outside replica that has announced no port. If the replica has announced a port, Sentinel may promote it, so set its
    replica-announce-port to a port on which nothing listens.

zone-has-one-proxy:
  state: The clients of a zone depend on one proxy
  health: healthy
  seen: The Service of HAProxy has a trafficDistribution, and only one of the nodes in a zone has a proxy.
  why: Clients on the other nodes of that zone use only this proxy, even when they retry. Run a proxy on every node (haproxy.kind and
    haproxy.tolerations), or set haproxy.service.trafficDistribution to none.

copy-kept:
  state: A member keeps old data files
  health: healthy
  seen: The member's volume has a folder in /data/damaged, or a folder in /data/set-aside that data-set-aside does not cover.
  why: These files were damaged, out of date or too old to compare, or they have already been restored. Files in a folder whose name ends
    with diverged lack a command that Redis had rejected. Delete the folder when you no longer need it.
