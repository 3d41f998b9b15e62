<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
  <testsuite name="redisha capacity" tests="7" failures="6" errors="0" skipped="0">
    <testcase classname="redisha.capacity" name="install: StatefulSet/default/redis-server">
      <failure type="capacity/install" message="does not fit">default/redis-server-2 stays Pending: 0/2 nodes are available: 2 node(s) didn't match pod anti-affinity rules.</failure>
    </testcase>
    <testcase classname="redisha.capacity" name="rollout: StatefulSet/default/redis-server">
      <failure type="capacity/rollout" message="does not fit">2 of 3 pods run before the change</failure>
    </testcase>
    <testcase classname="redisha.capacity" name="rollout: PodDisruptionBudget/default/redis-server">
    </testcase>
    <testcase classname="redisha.capacity" name="survive: node node-1 lost">
      <failure type="capacity/survive" message="does not survive">1 of 3 pods of StatefulSet/default/redis-server are left, and 2 must be
default/redis-server-0 stays Pending: 0/2 nodes are available: 1 node(s) didn't match pod anti-affinity rules, 1 node(s) had untolerated taint(s).
default/redis-server-0 stays Terminating until the node is deleted (kubectl delete node node-1) or marked as shut down (kubectl taint node node-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute)</failure>
    </testcase>
    <testcase classname="redisha.capacity" name="survive: node node-1 drained">
      <failure type="capacity/survive" message="does not survive">1 of 3 pods of StatefulSet/default/redis-server are left, and 2 must be
default/redis-server-0 stays Pending: 0/2 nodes are available: 1 node(s) didn't match pod anti-affinity rules, 1 node(s) were unschedulable.</failure>
    </testcase>
    <testcase classname="redisha.capacity" name="survive: node node-2 lost">
      <failure type="capacity/survive" message="does not survive">1 of 3 pods of StatefulSet/default/redis-server are left, and 2 must be
default/redis-server-1 stays Pending: 0/2 nodes are available: 1 node(s) didn't match pod anti-affinity rules, 1 node(s) had untolerated taint(s).
default/redis-server-1 stays Terminating until the node is deleted (kubectl delete node node-2) or marked as shut down (kubectl taint node node-2 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute)</failure>
    </testcase>
    <testcase classname="redisha.capacity" name="survive: node node-2 drained">
      <failure type="capacity/survive" message="does not survive">1 of 3 pods of StatefulSet/default/redis-server are left, and 2 must be
default/redis-server-1 stays Pending: 0/2 nodes are available: 1 node(s) didn't match pod anti-affinity rules, 1 node(s) were unschedulable.</failure>
    </testcase>
  </testsuite>
</testsuites>
