contradicting-fields:
  of:
    - apiVersion: batch/v1
      kind: Job
      metadata: {name: import}
      spec:
        completionMode: Indexed
        completions: 4
        backoffLimitPerIndex: 1
        podFailurePolicy: {rules: [{action: FailIndex, onExitCodes: {operator: In, values: [3]}}]}
        template: {spec: {restartPolicy: Never, containers: [{name: import, image: 'import:1'}]}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: desk}
      spec: {os: {name: windows}, hostPID: false, containers: [{name: desk, image: 'desk:1'}]}
  breaks:
    - Job/import spec.completionMode: null
    - Job/import spec.podFailurePolicy.rules[0].onExitCodes: null
    - Pod/desk spec.hostPID: true
      Pod/desk spec.containers[0].securityContext: {runAsUser: 1000}
    - each: [{hostIPC: true}, {hostUsers: true}, {securityContext: {runAsGroup: 1, fsGroup: 1, seccompProfile: {type: RuntimeDefault}}}]
      Pod/desk spec: EACH
      Pod/desk spec.os: {name: windows}
    - Pod/desk spec.containers[0].securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
    - Pod/desk spec: {hostnameOverride: desk, setHostnameAsFQDN: true}
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.os: {name: windows}
