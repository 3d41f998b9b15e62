bad-role-ref:
  of:
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: cache}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: 'system:cache'}
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: cache}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cache}
  breaks:
    - RoleBinding/cache roleRef.name: ''
    - RoleBinding/cache roleRef.name: roles/cache
      RoleBinding/cache metadata.name: cache-path
    - ClusterRoleBinding/cache roleRef.kind: Role
  mutants:
    - of: surrounded
      RoleBinding/cache-redis-ha roleRef.name: roles/cache-redis-ha
    - of: surrounded
      ClusterRoleBinding/insight-nodes roleRef.kind: Role

bad-subject:
  of:
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: cache}
      subjects:
        - {kind: ServiceAccount, name: cache}
        - {kind: ServiceAccount, apiGroup: '', name: cache}
        - {kind: Group, apiGroup: rbac.authorization.k8s.io, name: operators}
        - {kind: User, name: someone@example.com}
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: cache}
      subjects: [{kind: ServiceAccount, name: cache, namespace: data}]
  breaks:
    - RoleBinding/cache subjects[0].name: Cache_Account
      RoleBinding/cache subjects[1].apiGroup: rbac.authorization.k8s.io
      RoleBinding/cache subjects[2].apiGroup: v1
      RoleBinding/cache subjects[3].name: ''
    - ClusterRoleBinding/cache subjects[cache].namespace: null
  mutants:
    - of: surrounded
      RoleBinding/cache-redis-ha subjects[0].apiGroup: rbac.authorization.k8s.io
    - of: surrounded
      ClusterRoleBinding/insight-nodes subjects[0].namespace: null

binding-leads-nowhere:
  of:
    - {apiVersion: v1, kind: ServiceAccount, metadata: {name: cache-redis-ha, namespace: data}}
    - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: cache-redis-ha, namespace: data}}
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: cache, namespace: data}
      roleRef: {kind: Role, name: cache-redis-ha}
      subjects:
        - {kind: ServiceAccount, name: cache-redis-ha}
        - {kind: ServiceAccount, name: default}
        - {kind: Group, name: cache-redis-hq}
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: viewers, namespace: data}
      roleRef: {kind: ClusterRole, name: view}
    - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: views}}
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: viewers}
      roleRef: {kind: ClusterRole, name: view}
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: operator}
      roleRef: {kind: ClusterRole, name: prometheus-operator}
  keeps:
    - each: [cluster-admin, admin, edit]
      ClusterRole/views metadata.name: EACHs
      ClusterRoleBinding/viewers roleRef.name: EACH
    - RoleBinding/cache roleRef.name: extension-apiserver-authentication-reader
  breaks:
    - RoleBinding/cache roleRef.name: cache-redisha1
      RoleBinding/cache subjects: [{kind: ServiceAccount, name: cache-redis-hq}]
      RoleBinding/cache metadata.name: mistyped
      RoleBinding/viewers roleRef: {kind: Role, name: cache-redis-ha}
      RoleBinding/viewers subjects:
        - {kind: ServiceAccount, name: cache-redis-ha, namespace: default}
        - {kind: ServiceAccount, name: monitoring}
      RoleBinding/viewers metadata.name: elsewhere
      ClusterRole/views metadata.name: cache-nodes
      ClusterRoleBinding/viewers roleRef.name: cache-node
      ClusterRoleBinding/viewers metadata.name: cache-nodes
      ClusterRoleBinding/operator: null
  mutants:
    - of: surrounded
      RoleBinding/cache-redis-ha roleRef.name: cache-redis-hq
    - of: surrounded
      ServiceAccount/cache-redis-ha metadata.name: cach-redis-ha
      about: RoleBinding/cache-redis-ha
    - of: surrounded
      ClusterRole/insight-nodes metadata.name: insight-node
      about: ClusterRoleBinding/insight-nodes

incomplete-policy-rule:
  of:
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: cache}
      rules: [{apiGroups: [''], resources: [endpoints], verbs: [get]}]
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: cache}
      rules: [{nonResourceURLs: [/metrics], verbs: [get]}]
  breaks:
    - Role/cache rules:
        - {apiGroups: [''], resources: [endpoints], verbs: []}
        - {resources: [endpoints], verbs: [get]}
        - {apiGroups: [''], verbs: [get]}
        - {nonResourceURLs: [/metrics], verbs: [get]}
    - ClusterRole/cache rules[0].resources: [endpoints]
  mutants:
    - of: surrounded
      Role/cache-redis-ha rules[0].verbs: []
    - of: surrounded
      Role/cache-redis-ha-haproxy rules[0].apiGroups: null

permission-for-nothing:
  of:
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: cache}
      rules:
        - {apiGroups: ['', apps], resources: [pods, pods/log, deployments], verbs: [get, use, '*']}
        - {apiGroups: [example.org], resources: [pod, jobs], verbs: [approve]}
        - {nonResourceURLs: [/metrics], verbs: [put]}
  keeps:
    - rules: [{apiGroups: [batch], resources: [jobs, cronjobs], verbs: [get, list, watch, create, update, patch, delete, deletecollection]}]
  breaks:
    - ClusterRole/cache rules:
        - {apiGroups: [v1, apps/v1], resources: [pods], verbs: [get]}
        - {apiGroups: [''], resources: [pod, Secrets], verbs: [lists, GET]}
        - {apiGroups: [''], resources: [deployments/scale], verbs: [get]}
    - rules: [{apiGroups: [apps], resources: [services, endpoints, configmaps, nodes, namespaces, events, serviceaccounts, persistentvolumeclaims, cronjobs], verbs: [get]}]
    - rules: [{apiGroups: [batch], resources: [statefulsets, daemonsets, replicasets], verbs: [get]}]
  mutants:
    - of: surrounded
      Role/cache-redis-ha rules[0].apiGroups: [v1]
