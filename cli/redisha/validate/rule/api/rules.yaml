# ObjectNameRules

bad-object-name:
  promise: The name of an object is valid for its kind.
  why: >-
    Most names become part of a DNS name or a URL; the API server refuses the others (Kubernetes documentation,
    Object Names and IDs).
  remedy: Write a shorter name of lower-case letters, digits and '-'.
  facts: [META-02, META-03, META-04, META-06, META-07]

object-without-name:
  promise: An object has a name, or a generateName from which the API server makes one.
  why: The API server refuses an object that it cannot name (apimachinery, ValidateObjectMetaAccessor).
  remedy: Write metadata.name.
  facts: [META-01]

bad-namespace:
  promise: The namespace of an object is a DNS label.
  why: >-
    No namespace can have another name, so the API server refuses the object (apimachinery,
    ValidateObjectMetaAccessor).
  remedy: Write the name of an existing namespace, or leave it to kubectl's -n.
  facts: [META-09]

namespace-of-cluster-object:
  severity: info
  promise: An object that belongs to the whole cluster has no namespace.
  why: >-
    The API server silently drops the namespace, so releases in two namespaces overwrite each other's object
    (apiserver, EnsureObjectNamespaceMatchesRequestNamespace).
  remedy: Remove metadata.namespace, and put it into the name when each release needs an object of its own.
  facts: [META-10]

same-object-twice:
  severity: warning
  promise: No two documents describe the same object.
  why: >-
    With kubectl apply the later one silently replaces the earlier one, with helm install the release fails because
    the object already exists.
  remedy: Remove one, or give it another name or namespace.
  facts: [META-16]

statefulset-name-too-long:
  promise: The name of a StatefulSet has at most 52 characters.
  why: >-
    Each pod carries the label controller-revision-hash with the name, '-' and up to 10 characters; over 63 the API
    server refuses every pod while the StatefulSet itself is accepted (Kubernetes documentation, StatefulSets).
  remedy: Shorten the name to 52 characters.
  facts: [META-05]

surprising-host-name:
  severity: warning
  promise: The name of a Deployment, ReplicaSet or Pod is a DNS label.
  why: >-
    The name becomes the pod's host name, where dots and more than 63 characters cause problems; the API server
    warns (apps/deployment strategy, WarningsOnCreate).
  remedy: Write a name without dots, of at most 63 characters.
  facts: [META-08]

bad-owner:
  promise: An owner reference has an apiVersion, a kind, a name and a uid, and at most one owner is the controller.
  why: The API server refuses the object otherwise (apimachinery, ValidateOwnerReferences).
  remedy: Leave ownerReferences to the controller that makes the object, or give all four fields.
  facts: [META-15]

bad-finalizer:
  promise: A finalizer is a qualified name.
  why: The API server refuses others (apimachinery, ValidateFinalizerName).
  remedy: Write the name that its controller uses, such as 'example.com/name'.
  facts: [META-15]

# LabelRules

bad-label:
  promise: Labels and nodeSelector have valid keys and values.
  why: >-
    The API server refuses others (Kubernetes documentation, Labels and Selectors); in the template of a
    StatefulSet's claims it refuses them only when a pod is made.
  remedy: Write at most 63 letters, digits, '-', '_' and '.'; put longer text into an annotation.
  facts: [META-11, META-12]
  judges: value

bad-annotation:
  promise: The key of an annotation is a name of at most 63 characters, with an optional DNS name and '/' before it.
  why: The API server refuses other keys (apimachinery, ValidateAnnotations).
  remedy: Write the key as 'name' or 'example.com/name'.
  facts: [META-13]
  judges: key

annotations-too-large:
  promise: All annotations of an object together, keys and values, have at most 262144 bytes.
  why: The API server refuses the object otherwise (apimachinery, TotalAnnotationSizeLimitB).
  remedy: Move the text into a ConfigMap.
  facts: [META-14]

too-large-for-apply:
  severity: warning
  promise: A ConfigMap or Secret has at most 262144 bytes as JSON.
  why: Without --server-side, kubectl apply keeps a copy of the object in an annotation, and the API server refuses it (apimachinery, TotalAnnotationSizeLimitB).
  remedy: Use kubectl apply --server-side, or ServerSideApply=true in Argo CD. Helm and Flux need nothing.

null-entry:
  severity: warning
  promise: A label, a selector's label or an entry of a ConfigMap has a value.
  why: Kubernetes reads null as an empty text, which is rarely intended (sigs.k8s.io/yaml).
  remedy: Write the value, "" when it is meant to be empty, or remove the key.
  facts: [META-18]

bad-selector:
  promise: A selector has valid labels; In and NotIn have values, Exists and DoesNotExist have none.
  why: The API server refuses the object otherwise (apimachinery, ValidateLabelSelectorRequirement).
  remedy: Write keys and values that a label can have.
  facts: [SEL-03]

empty-selector:
  promise: The selector of a workload has at least one label.
  why: >-
    An empty selector would take every pod of the namespace; the API server refuses it (apps validation,
    ValidateStatefulSetSpec and ValidateDeploymentSpec).
  remedy: Give the template labels, and name them in the selector.
  facts: [SEL-01]

selector-misses-template:
  promise: The selector of a workload matches the labels of its own template.
  why: >-
    Otherwise the controller would not recognise its pods; the API server refuses the object (apps validation,
    ValidatePodTemplateSpecForStatefulSet and ValidatePodTemplateSpecForReplicaSet).
  remedy: Give the template every label that the selector names.
  facts: [SEL-02]
  reads: [labels]

selectors-overlap:
  severity: warning
  promise: No two workloads of a namespace select each other's pods.
  why: >-
    Their controllers, and whatever reads the selector (autoscaler, budget, kubectl), mistake the pods of one for
    those of the other (Kubernetes documentation, Deployments, Selector).
  remedy: Give the two different labels, in the selector and in the template.
  facts: [SEL-05]

# DataRules

bad-base64:
  promise: The values in data of a Secret and in binaryData of a ConfigMap are base64.
  why: The API server cannot read the object otherwise (decoding of bytes in JSON).
  remedy: >-
    Encode the value with 'base64 -w0', or write it as it is under stringData of a Secret or data of a ConfigMap.
  facts: [CM-04]
  judges: value

bad-data-key:
  promise: A key of a ConfigMap or Secret has letters, digits, '-', '_' and '.', at most 253 of them.
  why: >-
    The API server refuses the object otherwise; a key becomes the name of a file when it is mounted (apimachinery,
    IsConfigMapKey).
  remedy: Rename the key; to mount the file in a folder, set its path in the items of the volume.
  facts: [CM-01]
  judges: key

data-too-large:
  promise: All values of a ConfigMap or Secret together have at most 1 MiB.
  why: The API server refuses the object otherwise (core validation, MaxSecretSize).
  remedy: Split the object, or put large files into a volume.
  facts: [CM-03]

key-in-data-and-binary-data:
  promise: No key of a ConfigMap is in both data and binaryData.
  why: The API server refuses the ConfigMap otherwise (core validation, ValidateConfigMap).
  remedy: Remove the key from one of the two.
  facts: [CM-02]
  judges: key

key-in-data-and-string-data:
  severity: warning
  promise: No key of a Secret is in both data and stringData with different values.
  why: The value in stringData is used and the one in data is silently lost (Kubernetes documentation, Secrets).
  remedy: Remove the key from one of the two.
  facts: [CM-06]

secret-misses-keys:
  promise: A Secret has the keys that its type requires, such as tls.crt and tls.key for kubernetes.io/tls.
  why: The API server refuses the Secret otherwise (core validation, ValidateSecret).
  remedy: Add the key, or set the type to Opaque.
  facts: [CM-05]
  reads: [data, stringData]

# ReferenceRules

missing-data-key:
  promise: A ConfigMap, Secret or ExternalSecret of the input has the keys that pods read from it, unless they are optional.
  why: >-
    The kubelet cannot start the container: CreateContainerConfigError for a variable, FailedMount for a file
    (Kubernetes documentation, Configure a Pod to Use a ConfigMap).
  remedy: Write a key that the object has, or add the key to the object.
  facts: [ENV-06, VOL-11]
  reads: [data, stringData]

missing-file:
  promise: A file that a command, a probe or a hook names exists in the ConfigMap or Secret that is mounted there.
  why: >-
    The directory holds only the keys of that object: the container exits at once and restarts forever, or its probe
    never succeeds (Kubernetes documentation, ConfigMaps).
  remedy: Write the name of a key that the object has, or add the key to the object.
  reads: [data, stringData, volumes]

missing-sub-path-key:
  promise: The subPath of a mounted ConfigMap or Secret is one of its keys.
  why: >-
    For a missing file the kubelet creates an empty directory: the program reads nothing, or the container does not
    start (Kubernetes documentation, Volumes, Using subPath).
  remedy: Write a key that the object has, or add the key to the object.
  facts: [VOL-11]
  reads: [data, stringData, volumes]

misspelt-reference:
  severity: warning
  promise: >-
    A pod refers to no missing ConfigMap, Secret or PersistentVolumeClaim when the input has one with nearly the
    same name, or with the same name in another namespace.
  why: >-
    A pod whose ConfigMap, Secret or claim is missing waits for it forever, in ContainerCreating,
    CreateContainerConfigError or Pending (Kubernetes documentation, ConfigMaps and Persistent Volumes).
  remedy: Write the name of the object exactly.

missing-service-account:
  promise: If the input has ServiceAccounts, the serviceAccountName of each pod is one of them.
  why: >-
    Without the account the API server refuses every pod, while the workload that makes them is accepted (admission
    controller ServiceAccount).
  remedy: Write the name of a ServiceAccount of the input, unless this one exists in the cluster.
  facts: [RBAC-07]

# AccessRules

bad-role-ref:
  promise: The roleRef of a binding has a name, and that of a ClusterRoleBinding names a ClusterRole.
  why: The API server refuses the binding otherwise (rbac validation, ValidateRoleBinding).
  remedy: Write the kind and the name of the role.
  facts: [RBAC-03]

bad-subject:
  promise: >-
    A subject has a name; a ServiceAccount has no apiGroup, and in a ClusterRoleBinding a namespace; a User or Group
    has the apiGroup rbac.authorization.k8s.io.
  why: The API server refuses the binding otherwise (rbac validation, validateRoleBindingSubject).
  remedy: Write kind, name and, for a ServiceAccount, its namespace; leave apiGroup out.
  facts: [RBAC-04, RBAC-05]

binding-leads-nowhere:
  promise: If the input has accounts and roles, those that a binding names are among them.
  why: >-
    The API server accepts a binding to something that does not exist, and then denies the requests of the pods
    (Kubernetes documentation, RBAC).
  remedy: Write the name of an account or a role of the input, unless this one exists in the cluster.
  facts: [RBAC-05]

incomplete-policy-rule:
  promise: >-
    A rule of a Role has verbs, apiGroups and resources; only a ClusterRole has nonResourceURLs, in a rule without
    resources.
  why: The API server refuses the role otherwise (rbac validation, ValidatePolicyRule).
  remedy: Write verbs, apiGroups ("" for the core group) and resources.
  facts: [RBAC-01]

permission-for-nothing:
  severity: warning
  promise: A rule of a Role has groups without versions, and spells verbs and common resources as Kubernetes does.
  why: >-
    The API server accepts any words in a rule and compares them letter by letter, so a wrong one permits nothing
    (Kubernetes documentation, RBAC).
  remedy: Write the group without its version ("" for the core group), and resources in lower case and in the plural.

# ServiceRules

bad-cluster-ip:
  promise: >-
    clusterIP is None or an address and equals the first of clusterIPs, which has one address per IP family; a
    headless Service has the type ClusterIP.
  why: The API server refuses the Service otherwise (core validation, ValidateServiceClusterIPsRelatedFields).
  remedy: 'Leave clusterIP and clusterIPs out. A headless Service has only clusterIP: None.'
  facts: [SVC-07]

bad-external-ip:
  promise: Each of the externalIPs is an address that other machines can reach.
  why: >-
    The API server refuses texts that are not addresses, and loopback, link-local and unspecified addresses (core
    validation, ValidateEndpointIP).
  remedy: Write an address at which a node can be reached, or remove the entry.
  facts: [SVC-12]

bad-external-name:
  promise: A Service of type ExternalName has a DNS name, and neither a cluster address nor IP families.
  why: The API server refuses the Service otherwise (core validation, ValidateService).
  remedy: Write the DNS name in spec.externalName, and remove clusterIP, clusterIPs, ipFamilies and ipFamilyPolicy.
  facts: [SVC-08]

bad-traffic-distribution:
  promise: trafficDistribution is PreferClose or, from Kubernetes 1.34 on, PreferSameZone or PreferSameNode.
  why: The API server refuses any other value (core validation, validateServiceTrafficDistribution).
  remedy: Write a value that this Kubernetes release knows, or remove trafficDistribution.
  facts: [SVC-13]

external-traffic-fields:
  promise: >-
    externalTrafficPolicy is set only in a Service that can be reached from outside, healthCheckNodePort only in a
    LoadBalancer with the policy Local.
  why: The API server refuses the Service otherwise (core validation, validateServiceExternalTrafficPolicy).
  remedy: Remove the field, or set the type to NodePort or LoadBalancer.
  facts: [SVC-09]
  reads: [type]

load-balancer-fields:
  promise: >-
    loadBalancerSourceRanges (ranges of addresses), allocateLoadBalancerNodePorts and loadBalancerClass are set only
    in Services of type LoadBalancer.
  why: The API server refuses the Service otherwise (core validation, ValidateService).
  remedy: Remove the field, or set the type to LoadBalancer.
  facts: [SVC-10]
  reads: [type]

session-affinity-unused:
  promise: 'sessionAffinityConfig is set only together with sessionAffinity: ClientIP.'
  why: The API server refuses the Service otherwise (core validation, ValidateService).
  remedy: 'Set sessionAffinity: ClientIP, or remove sessionAffinityConfig.'
  facts: [SVC-11]

# ServiceTargetRules

service-selects-nothing:
  promise: A Service with a selector selects pods of the input.
  why: >-
    Without a matching pod the Service has no endpoints and every connection to it fails (Kubernetes documentation,
    Services).
  remedy: Write labels that the pod template of the workload has.
  facts: [SEL-06]
  reads: [labels]

governing-service:
  promise: serviceName of a StatefulSet names the headless Service that selects its pods, if there is one.
  why: >-
    Only such a Service gives each pod a stable DNS name; without it the pods cannot find each other by name
    (Kubernetes documentation, StatefulSets, Stable Network ID).
  remedy: 'Name a Service with clusterIP: None and the labels of the pod template.'
  facts: [STS-01]
  reads: [labels, selector, clusterIP]

bad-app-protocol:
  promise: The appProtocol of a port is a qualified name, such as redis or example.com/redis.
  why: The API server refuses the Service otherwise (core validation, validateServicePort).
  remedy: Write the name of a protocol, with a DNS name and '/' before it when it is not a standard one.
  facts: [SVC-12]

bad-node-port:
  promise: A nodePort is set only in a Service of type NodePort or LoadBalancer, and is in the range of the cluster.
  why: >-
    The API server refuses a nodePort in a Service of type ClusterIP, and one outside of --service-node-port-range,
    30000 to 32767 unless the cluster says otherwise (core validation, ValidateService; the port allocator).
  remedy: Remove nodePort, or set the type to NodePort and choose a port from 30000 to 32767.
  facts: [SVC-06]
  reads: [type]

bad-target-port:
  promise: The targetPort of a Service is a number from 1 to 65535 or a valid port name.
  why: >-
    The API server refuses the Service otherwise; it reads a number in quotes as a name (core validation,
    validateServicePort).
  remedy: Write a number without quotes, or the name of a container's port.
  facts: [SVC-04]
  judges: value

service-port-names:
  promise: If a Service has several ports, each has a unique name.
  why: The API server refuses the Service otherwise (core validation, validateServicePort).
  remedy: Give each port a different name.
  facts: [SVC-02]

service-port-twice:
  promise: No two ports of a Service have the same number and protocol, nor the same node port and protocol.
  why: The API server refuses the second one (core validation, ValidateService).
  remedy: Remove one of the two, or give it another number.
  facts: [SVC-03]

service-without-ports:
  promise: A Service has ports, unless it is headless or an ExternalName.
  why: The API server refuses a Service with a cluster address and no port (core validation, ValidateService).
  remedy: 'Write at least one entry with a port under spec.ports, or clusterIP: None.'
  facts: [SVC-01]

target-port-missing:
  promise: A targetPort that is a name is declared by a container of the selected pods.
  why: >-
    A name that no container declares gives the port no endpoints, and every connection to it fails (Kubernetes
    documentation, Services).
  remedy: Write the name of a declared port, or the number.
  facts: [SVC-05]
  reads: [ports]

target-port-undeclared:
  severity: info
  promise: A targetPort that is a number is declared by a container of the selected pods.
  why: >-
    A container may listen on a port it does not declare, but a number that differs from all declared ones is often
    a mistake (Kubernetes documentation, Services).
  remedy: Write the number of a declared port, or declare the port in the container.
  facts: [SVC-05]

# IngressRules

bad-ingress-backend:
  promise: >-
    A backend of an Ingress is a service or a resource; a service has a name and either the name or the number of a
    port.
  why: The API server refuses the Ingress otherwise (networking validation, validateIngressBackend).
  remedy: Write service.name and one of service.port.name and service.port.number.
  facts: [ING-03]

bad-ingress-host:
  promise: A host of an Ingress is a DNS name, optionally with '*.' in front, and not an IP address.
  why: The API server refuses the Ingress otherwise (networking validation, validateIngressRules).
  remedy: Write the DNS name alone, without scheme and port, or leave the host out for all names.
  facts: [ING-02]
  judges: value

bad-ingress-path:
  promise: A path of an Ingress begins with '/'; one of type Exact or Prefix has no '//', '/./', '/../' and '%2f'.
  why: The API server refuses the Ingress otherwise (networking validation, validateHTTPIngressPath).
  remedy: Write the path from the root, without repeated slashes and dots.
  facts: [ING-02]

ingress-leads-nowhere:
  promise: If the input has Services, the Service of each backend is one of them and has the port.
  why: The Ingress is accepted, but answers each request with an error (Kubernetes documentation, Ingress).
  remedy: Write the name and a port of a Service of the input, unless this one exists in the cluster.
  facts: [ING-04]
  reads: [ports]

ingress-without-backend:
  promise: An Ingress has rules or a defaultBackend, and each http of a rule has paths.
  why: The API server refuses the Ingress otherwise (networking validation, ValidateIngressSpec).
  remedy: Write a rule with a path, or a defaultBackend.
  facts: [ING-01]

# NetworkPolicyRules

bad-ip-block:
  promise: The cidr of an ipBlock is a range of addresses, and each except is a smaller range inside it.
  why: The API server refuses the policy otherwise (networking validation, ValidateIPBlock).
  remedy: Write an address and the length of its prefix, as in 10.0.0.0/8.
  facts: [NP-02]

bad-peer:
  promise: A peer of a NetworkPolicy has either only an ipBlock, or a podSelector, a namespaceSelector or both.
  why: The API server refuses the policy otherwise (networking validation, ValidateNetworkPolicyPeer).
  remedy: 'Write the range and the selector as two peers; write podSelector: {} for all pods of the namespace.'
  facts: [NP-01]

bad-policy-port:
  promise: >-
    A port of a NetworkPolicy is a number from 1 to 65535 or a valid port name; endPort needs a port number and is
    not below it.
  why: The API server refuses the policy otherwise (networking validation, ValidateNetworkPolicyPort).
  remedy: Write a number without quotes, or the name of a container's port.
  facts: [NP-03]

network-policy-selects-nothing:
  severity: warning
  promise: The podSelector of a NetworkPolicy selects pods of the input.
  why: >-
    A policy that selects no pod restricts nothing, although it seems to (Kubernetes documentation, Network
    Policies).
  remedy: Write labels that the pod template of the workload has.
  facts: [SEL-08]
  reads: [labels]

policy-port-missing:
  promise: A port that a NetworkPolicy gives by name is declared by a container of the pods that the rule is about.
  why: A name that no container declares allows no traffic at all (Kubernetes documentation, Network Policies).
  remedy: Write the name of a declared port, or the number.
  facts: [NP-05]
  reads: [ports]

policy-port-undeclared:
  severity: info
  promise: A port that a NetworkPolicy gives by number is declared by a container of the pods that the rule is about.
  why: >-
    A container may listen on a port it does not declare, but a number that differs from all declared ones is often
    a mistake; a policy sees the port of the pod, not that of the Service (Kubernetes documentation, Network
    Policies).
  remedy: Write the port of the pod, or declare the port in the container.
  facts: [NP-05]

policy-rules-ignored:
  severity: warning
  promise: A NetworkPolicy with egress rules has the policy type Egress, one with ingress rules the type Ingress.
  why: Rules of a type that is missing in policyTypes have no effect (Kubernetes documentation, Network Policies).
  remedy: Add the type to policyTypes, or remove the rules.
  facts: [NP-04]

# RolloutRules: budgets

bad-budget-limit:
  promise: minAvailable and maxUnavailable are whole numbers from 0 or percentages from 0% to 100%.
  why: >-
    The API server refuses anything else, a number in quotes too (policy validation,
    ValidatePodDisruptionBudgetSpec).
  remedy: Write a number such as 1 without quotes, or a percentage such as 25%.
  facts: [PDB-02]

budget-never-allows:
  severity: warning
  promise: A PodDisruptionBudget allows at least one of its pods to be evicted when all are healthy.
  why: >-
    Otherwise the nodes of its pods can never be drained, and an upgrade of the cluster stops there (Kubernetes
    documentation, Specifying a Disruption Budget).
  remedy: 'Write maxUnavailable: 1 and no minAvailable.'
  facts: [PDB-03]

budget-selects-nothing:
  promise: A PodDisruptionBudget selects pods of the input.
  why: >-
    A budget that selects no pod protects none: a drain may evict all of them at once (Kubernetes documentation,
    Specifying a Disruption Budget).
  remedy: Write labels that the pod template of the workload has.
  facts: [SEL-07]
  reads: [labels]

budget-with-two-limits:
  promise: A PodDisruptionBudget has minAvailable or maxUnavailable, not both.
  why: The API server refuses a budget with both (policy validation, ValidatePodDisruptionBudgetSpec).
  remedy: Keep maxUnavailable, which stays right when the number of pods changes.
  facts: [PDB-01]

budget-without-limit:
  severity: warning
  promise: A PodDisruptionBudget has minAvailable or maxUnavailable.
  why: >-
    Without a limit the controller expects no pods and allows no eviction: their nodes cannot be drained (disruption
    controller, getExpectedPodCount and updatePdbStatus).
  remedy: 'Write maxUnavailable: 1.'
  facts: [PDB-03]

budgets-overlap:
  promise: No two PodDisruptionBudgets select pods of the same workload.
  why: >-
    The eviction API answers with an error for a pod that has two budgets, so its node cannot be drained (Kubernetes
    documentation, Specifying a Disruption Budget).
  remedy: Remove one budget, or give each the labels of one workload only.
  facts: [SEL-07]
  reads: [labels, selector]

# AutoscalerRules

autoscaler-bounds:
  promise: minReplicas of a HorizontalPodAutoscaler, 1 by default, is not above maxReplicas.
  why: >-
    The API server refuses the autoscaler otherwise, and minReplicas: 0 before 1.37 (autoscaling validation,
    validateHorizontalPodAutoscalerSpec).
  remedy: Raise maxReplicas or lower minReplicas.
  facts: [HPA-01]
  reads: [minReplicas, maxReplicas]

autoscaler-target:
  promise: scaleTargetRef of a HorizontalPodAutoscaler names a workload of the input, with its apiVersion.
  why: >-
    If the workload does not exist, the autoscaler does nothing and reports FailedGetScale (Kubernetes
    documentation, Horizontal Pod Autoscaling).
  remedy: Write the kind and name of the workload.
  facts: [HPA-03]

bad-autoscaler-metric:
  promise: >-
    A metric of a HorizontalPodAutoscaler has only the source that its type names, and a positive target of a kind
    that this source allows.
  why: The API server refuses the autoscaler otherwise (autoscaling validation, validateMetricSpec).
  remedy: Write the source under the key of its type, with averageUtilization, averageValue or value in its target.
  facts: [HPA-02]

replicas-fought-over:
  severity: warning
  promise: A workload that a HorizontalPodAutoscaler scales does not set replicas.
  why: >-
    Each time the manifest is applied it resets the number, and pods that are needed are stopped (Kubernetes
    documentation, Horizontal Pod Autoscaling, Migrating to horizontal autoscaling).
  remedy: Remove replicas from the workload. For the proxies of redisha, put the autoscaler into extraObjects, which does that.
  facts: [DEP-04]

utilization-without-request:
  severity: warning
  promise: Every container of a workload that is scaled by utilization requests that resource.
  why: >-
    Without a request the utilization of the pod is undefined and the autoscaler does nothing, unless a LimitRange
    of the namespace sets one (Kubernetes documentation, Horizontal Pod Autoscaling).
  remedy: Give each container, including sidecars, a request of the resource.
  facts: [HPA-03]

# MonitoringRules

bad-prometheus-rule:
  promise: >-
    A rule has an expr and either record or alert; for and keep_firing_for are durations and are set only in alerts.
  why: >-
    The admission webhook of the Prometheus operator refuses the object; without the webhook Prometheus refuses to
    load its rules (Prometheus documentation, Recording rules).
  remedy: Write expr and one of record and alert; write durations such as 5m or 1h30m.
  facts: [MON-03]

rule-group-twice:
  promise: Each group of a PrometheusRule has a unique name.
  why: >-
    The name is the key of the list, and the API server refuses a second entry with the same key (PrometheusRule
    CRD, x-kubernetes-list-map-keys).
  remedy: Rename one of the groups, or put their rules into one.
  facts: [MON-04]

monitor-port-missing:
  promise: The port of a ServiceMonitor's endpoint is the name of a port of the Services that it selects.
  why: >-
    Otherwise Prometheus finds no target and reports no error (prometheus-operator documentation, ServiceMonitor:
    port is a name, never a number).
  remedy: Write the name of the Service's port, or the number of the pod's port as targetPort.
  facts: [MON-02]
  reads: [ports]

monitor-selects-nothing:
  severity: warning
  promise: If the labels of a Service nearly match the selector of a ServiceMonitor, they match it fully.
  why: >-
    Otherwise Prometheus finds no target and reports no error (prometheus-operator documentation, ServiceMonitor:
    the labels are those of the Service, not of its pods).
  remedy: Write labels that the Service itself has.
  reads: [labels]

scrape-timeout-over-interval:
  promise: The scrapeTimeout of a ServiceMonitor's endpoint is not longer than its interval.
  why: >-
    Otherwise the Prometheus operator ignores the whole ServiceMonitor (prometheus-operator, validation of scrape
    intervals).
  remedy: Write a scrapeTimeout that is not longer than the interval.
  facts: [MON-01]

# ContainerRules

no-containers:
  promise: A pod has at least one container.
  why: The API server refuses a pod without one (core validation, validateContainers).
  remedy: List the containers.
  facts: [POD-01]

container-name-twice:
  promise: No two containers of a pod, init containers included, have the same name.
  why: The API server refuses the pod (core validation, validateContainers and validateInitContainers).
  remedy: Rename one of the two.
  facts: [POD-03]

container-without-image:
  promise: A container has an image.
  why: The API server refuses the pod (core validation, validateContainerCommon).
  remedy: Write the image, with a tag or digest.
  facts: [POD-04]

bad-image:
  promise: The image of a container has the form [host/]repository[:tag][@digest].
  why: >-
    The kubelet cannot read other names and the container waits forever with InvalidImageName; the API server
    refuses a space at either end (grammar of references in the distribution project; core validation,
    validateContainerOnlyForPod).
  remedy: Write a name such as 'public.ecr.aws/docker/library/redis:8.2-alpine'.
  remedyInValues: Write the registry without a scheme, the repository without a tag, and the tag in its own key.
  facts: [POD-04, POD-05]
  judges: value

container-restart-policy:
  promise: Before Kubernetes 1.35 only init containers have a restartPolicy.
  why: >-
    The API server refuses the pod; 1.34 accepts it with the feature gate ContainerRestartRules (core validation,
    validateContainers). The field is often intended for a sidecar, which belongs to the init containers.
  remedy: Remove it, or move the container to initContainers when it is a sidecar.
  facts: [POD-09]

ephemeral-containers:
  promise: No manifest has ephemeralContainers.
  why: >-
    They can only be added to a running pod; the API server refuses them in a template and in a new pod (core
    validation, ValidatePodTemplateSpec and ValidatePodCreate).
  remedy: Remove them and use 'kubectl debug' when the pod runs.
  facts: [POD-10]

container-port-twice:
  severity: warning
  promise: No two entries of a pod declare the same port and protocol.
  why: >-
    All containers of a pod share one network, so only one can listen there; the API server warns (pod warnings,
    warningsForPodSpecAndMeta).
  remedy: Declare the port once, in the container that listens on it.
  facts: [PORT-05]

host-ip-without-host-port:
  severity: warning
  promise: A port with a hostIP has a hostPort.
  why: Without hostPort the hostIP has no effect; the API server warns (pod warnings, warningsForPodSpecAndMeta).
  remedy: Add hostPort, or remove hostIP.
  facts: [PORT-05]

host-network-port:
  promise: With hostNetwork, hostPort and containerPort are equal.
  why: >-
    The pod has no network of its own, so the two cannot differ; the API server refuses it (core validation,
    validatePodHostNetworkDeps).
  remedy: Remove hostPort, or give both the same number.
  facts: [POD-13]

host-port-twice:
  promise: No two ports of a pod use the same port of the host.
  why: The API server refuses the pod (core validation, AccumulateUniqueHostPorts).
  remedy: Give one of them another hostPort, or none.
  facts: [PORT-04]

port-name-shared:
  severity: warning
  promise: No two containers of a pod give different ports the same name.
  why: >-
    A Service, a probe of another tool or a NetworkPolicy that uses the name means the port of the first container
    only (Kubernetes documentation, Services).
  remedy: Rename one of the two ports.
  facts: [PORT-06]

port-name-twice:
  promise: No two ports of a container have the same name.
  why: The API server refuses the pod (core validation, validateContainerPorts).
  remedy: Rename one of the two ports.
  facts: [PORT-03]

# EnvironmentRules

bad-env-name:
  promise: An environment variable, and the prefix of an envFrom, has a name that this Kubernetes release allows.
  why: The API server refuses the pod (apimachinery, IsEnvVarName, and IsRelaxedEnvVarName from 1.32 on).
  remedy: Write letters, digits and '_', a letter first.
  facts: [ENV-01, ENV-04]
  judges: value

env-from-source:
  promise: An entry of envFrom names exactly one ConfigMap or Secret.
  why: The API server refuses the pod (core validation, ValidateEnvFrom).
  remedy: Write one of configMapRef and secretRef, with a name.
  facts: [ENV-04]

env-hidden:
  severity: warning
  promise: No environment variable is set twice in a container, unless the second value uses the first.
  why: >-
    The last one wins, and kubectl apply may drop one of the two at a later change; the API server warns (pod
    warnings, warningsForPodSpecAndMeta).
  remedy: Remove the one that is not intended.
  facts: [ENV-05]
  judges: variable

env-reference-undefined:
  severity: warning
  promise: $(NAME) in the value of a variable refers to a variable that is defined earlier in the list.
  why: Otherwise the text '$(NAME)' stays as it is (Kubernetes documentation, Define Dependent Environment Variables).
  remedy: Define the variable earlier, or write $$(NAME) for the text itself.
  facts: [ENV-07]
  judges: variable

env-source:
  promise: >-
    An environment variable has either a value or a valueFrom with exactly one source, and the source names the
    object and the key.
  why: The API server refuses the pod (core validation, validateEnvVarValueFrom).
  remedy: Keep one of value, fieldRef, resourceFieldRef, configMapKeyRef and secretKeyRef.
  facts: [ENV-02]

bad-field-reference:
  promise: A fieldPath is one that the downward API offers for variables or for files.
  why: >-
    The API server refuses the pod (core validation, validateObjectFieldSelector; Kubernetes documentation, Downward
    API).
  remedy: >-
    Write one of metadata.name, metadata.namespace, metadata.uid, spec.nodeName, spec.serviceAccountName,
    status.hostIP, status.hostIPs, status.podIP, status.podIPs, metadata.labels['KEY'] and
    metadata.annotations['KEY'].
  facts: [ENV-03]
  judges: value

bad-resource-reference:
  promise: >-
    A resourceFieldRef names limits or requests of cpu, memory, ephemeral-storage or hugepages, and its divisor is
    one unit.
  why: The API server refuses the pod (core validation, validateContainerResourceFieldSelector).
  remedy: Write a resource like limits.memory, and a divisor like 1m (cpu) or 1Mi (bytes).
  facts: [ENV-08]

# ProbeRules

handler-count:
  promise: A probe or lifecycle hook has exactly one handler.
  why: The API server refuses a probe or hook that has none, and one that has two (core validation, validateHandler).
  remedy: Write one of exec, httpGet, tcpSocket, and grpc for a probe or sleep for a hook.
  facts: [PROBE-01]

empty-command:
  promise: The exec of a probe or lifecycle hook has a command.
  why: The API server refuses an empty command (core validation, validateExecAction).
  remedy: Write the program and its arguments as a list.
  facts: [PROBE-05]

bad-probe-header:
  promise: The names of a probe's httpHeaders consist of letters, digits and '-'.
  why: The API server refuses other names (core validation, validateHTTPGetAction, IsHTTPHeaderName).
  remedy: Write the header's name without colon and spaces.
  facts: [PROBE-06]

bad-probe-port:
  promise: The port of a probe or lifecycle hook is a number from 1 to 65535 or the name of a port.
  why: The API server refuses anything else, a number in quotes too (core validation, ValidatePortNumOrName).
  remedy: Write the number without quotes, or the name of a port of the container.
  facts: [PROBE-06]
  judges: value

probe-port-missing:
  promise: A port that a probe or lifecycle hook names is declared by the same container.
  why: >-
    The kubelet looks for the name in this container only; the probe fails forever with "couldn't find port"
    (kubelet, pkg/probe ResolveContainerPort).
  remedy: Write the name of a port of this container, or a number.
  facts: [PROBE-07]
  reads: [ports]

probe-overlaps-itself:
  severity: info
  promise: timeoutSeconds of a probe is not above its periodSeconds.
  why: >-
    A probe that hangs delays the next one, so failures are counted more slowly than periodSeconds says (Kubernetes
    documentation, Configure Liveness, Readiness and Startup Probes).
  remedy: Lower timeoutSeconds to periodSeconds or less.
  facts: [PROBE-09]

success-threshold:
  promise: successThreshold of a liveness or startup probe is 1.
  why: The API server refuses any other number (core validation, validateLivenessProbe and validateStartupProbe).
  remedy: Remove successThreshold, or set it on the readiness probe.
  facts: [PROBE-03]

readiness-grace:
  promise: A readiness probe has no terminationGracePeriodSeconds.
  why: >-
    A failing readiness probe does not stop the container, so the API server refuses a grace period there (core
    validation, validateReadinessProbe).
  remedy: Set it on the liveness or startup probe, or on the pod.
  facts: [PROBE-04]

init-container-probe:
  promise: 'An init container has probes and lifecycle hooks only if it keeps running (restartPolicy: Always).'
  why: The API server refuses the pod (core validation, validateInitContainers).
  remedy: 'Remove it, or set restartPolicy: Always when the container is a sidecar.'
  facts: [POD-08]

hook-outlasts-grace:
  promise: A lifecycle hook sleeps no longer than the pod's terminationGracePeriodSeconds.
  why: >-
    The API server refuses a longer sleep (core validation, validateSleepAction); a command that sleeps longer is
    killed together with the container, which then cannot stop cleanly (Kubernetes documentation, Container
    Lifecycle Hooks).
  remedy: Raise terminationGracePeriodSeconds above the sleep and the time to stop, or sleep less.
  facts: [PROBE-08, PROBE-09]

# ResourceRules

bad-quantity:
  promise: >-
    An amount is a number, optionally followed by n, u, m, k, M, G, T, P, E, Ki, Mi, Gi, Ti, Pi, Ei or an exponent.
  why: The API server refuses the object otherwise (apimachinery api/resource, ParseQuantity).
  remedy: Write an amount such as 500m for cpu and 512Mi for memory.
  facts: [RES-01]
  judges: value

negative-quantity:
  promise: Amounts of cpu, memory and storage are not negative.
  why: The API server refuses them (core validation, ValidateResourceQuantityValue).
  remedy: Write a positive amount, or remove it.
  facts: [RES-02]
  judges: value

fraction-of-byte:
  severity: warning
  promise: Amounts of memory and storage are whole numbers of bytes.
  why: >-
    The suffix m is a thousandth: 200m of memory is a fifth of a byte, and the container is killed as soon as it
    starts (Kubernetes documentation, Resource Management for Pods and Containers; the API server warns).
  remedy: Write Mi or M for megabytes.
  facts: [RES-05]
  judges: value

unit-missing:
  severity: warning
  promise: Amounts of memory and storage below a mebibyte have a unit.
  why: >-
    A number without a unit is a number of bytes (Kubernetes documentation, Resource Management for Pods and
    Containers), and a container with a limit of 512 bytes cannot start.
  remedy: Add the unit, as in 512Mi.
  judges: value

cpu-too-fine:
  severity: warning
  promise: Amounts of cpu are whole thousandths of a core.
  why: >-
    1m is the smallest amount of cpu; anything finer is rounded up (Kubernetes documentation, Resource Management
    for Pods and Containers).
  remedy: Write the next whole number of thousandths, such as 100m.
  facts: [RES-06]
  judges: value

bad-resource-name:
  promise: >-
    A container's resources are cpu, memory, ephemeral-storage, hugepages-SIZE, or have a domain, such as
    nvidia.com/gpu.
  why: The API server refuses other names (core validation, validateContainerResourceName).
  remedy: Write one of these names; disk space is requested by a claim, not by a container.
  remedyInValues: Write cpu, memory or ephemeral-storage.
  facts: [RES-03]
  judges: value

request-over-limit:
  promise: A request is not above the limit of the same resource.
  why: The API server refuses the pod otherwise (core validation, ValidateResourceRequirements).
  remedy: Lower the request or raise the limit.
  facts: [RES-02]
  reads: [limits]
  judges: value

limit-range-order:
  promise: The amounts of a LimitRange ascend from min over defaultRequest and default to max.
  why: The API server refuses the LimitRange otherwise (core validation, ValidateLimitRange).
  remedy: Write the smaller amount first.

device-shared:
  promise: Huge pages and devices have a limit that equals the request; both are whole numbers.
  why: >-
    They cannot be overcommitted: the API server refuses a request without an equal limit (core validation,
    ValidateResourceRequirements).
  remedy: Write the same whole number as request and limit, or the limit alone.
  facts: [RES-03]

huge-pages-alone:
  promise: A container that asks for huge pages asks for cpu or memory as well.
  why: The API server refuses the pod otherwise (core validation, ValidateResourceRequirements).
  remedy: Add a request or limit of memory.
  facts: [RES-04]

# VolumeRules

volume-name-twice:
  promise: No two volumes of a pod have the same name.
  why: The API server refuses the pod (core validation, ValidateVolumes).
  remedy: Rename one of the two, and what mounts it.
  facts: [VOL-01]

volume-source:
  promise: A volume has exactly one source.
  why: >-
    The API server refuses a pod with a volume of two sources (core validation, validateVolumeSource), and makes an
    empty directory of a volume without one (core defaults, SetDefaults_Volume).
  remedy: "Keep the source that is meant; write 'emptyDir: {}' for an empty directory."
  facts: [VOL-02]

incomplete-volume:
  promise: A volume has the name of its ConfigMap, Secret or claim, or a path of the host without '..'.
  why: The API server refuses the pod (core validation, validateVolumeSource).
  remedy: Write the name or path.
  facts: [VOL-07]

bad-volume-item:
  promise: >-
    An item of a volume has a key and a relative path without '..'; no two items of a projected volume have the same
    path.
  why: The API server refuses the pod (core validation, validateKeyToPath and validateProjectionSources).
  remedy: Write a path below the root of the volume.
  facts: [VOL-10]

decimal-mode:
  severity: warning
  promise: >-
    The mode of a mounted file is written in octal digits with a leading 0, or as a decimal number that cannot be
    mistaken for octal digits.
  why: YAML reads 400 as a decimal number, which is the mode 0620 (Kubernetes documentation, Volumes).
  remedy: Write a leading 0.
  facts: [VOL-09]
  judges: value

unknown-medium:
  promise: The medium of an emptyDir is Memory, HugePages or HugePages with a size, or not given.
  why: >-
    The API server accepts any text, but the kubelet cannot create the volume: the pod waits forever in
    ContainerCreating (kubelet, emptyDir.SetUpAt: unknown storage medium).
  remedy: "Write medium: Memory, or leave it out for the node's disk."

unused-volume:
  severity: info
  promise: Each volume and each claim template is mounted by a container.
  why: >-
    The pod still waits for a volume that nothing mounts, and a claim still costs its storage (Kubernetes
    documentation, Volumes).
  remedy: Mount it, or remove it.
  facts: [VOL-13]

claim-access-modes:
  promise: A claim has an access mode, and ReadWriteOncePod is not combined with others.
  why: >-
    The API server refuses the claim otherwise (core validation, ValidatePersistentVolumeClaimSpec); a StatefulSet
    with such a claim template is accepted and never gets a pod.
  remedy: 'Write accessModes: [ReadWriteOnce].'
  facts: [PVC-01, STS-04]

claim-storage:
  promise: A claim requests more than 0 bytes of storage.
  why: >-
    The API server refuses the claim otherwise (core validation, ValidatePersistentVolumeClaimSpec); a StatefulSet
    with such a claim template is accepted and never gets a pod.
  remedy: Write resources.requests.storage, such as 10Gi.
  facts: [PVC-02, STS-04]

claim-template-name:
  promise: Each volumeClaimTemplate of a StatefulSet has a unique name that is valid for a volume.
  why: >-
    The API server accepts the StatefulSet without checking this, but refuses its pods, which have volumes of that
    name (StatefulSet controller, core validation ValidateVolumes).
  remedy: Write metadata.name, such as data, and mount it by this name.
  facts: [STS-04]

claim-hides-volume:
  severity: warning
  promise: No volume of a StatefulSet has the name of one of its claim templates.
  why: The claim silently replaces the volume (statefulset controller, updateStorage).
  remedy: Remove the volume, or rename it and what mounts it.
  facts: [VOL-14]

# MountRules

mount-without-volume:
  promise: A volumeMount names a volume of the pod, or a claim template of the StatefulSet.
  why: >-
    The API server refuses the pod (core validation, ValidateVolumeMounts); it accepts a StatefulSet, which then
    creates no pod.
  remedy: Write the name of a volume, or add the volume.
  facts: [VOL-03]
  reads: [volumes, volumeClaimTemplates]

bad-mount-path:
  promise: A mountPath is not empty, occurs once in its container, and has no options as Docker writes them.
  why: >-
    The API server refuses an empty or repeated path (core validation, ValidateVolumeMounts). In /data:ro the colon
    and what follows it belong to the path, so the volume is not where the program looks for it.
  remedy: Write another path.
  facts: [VOL-04]

bad-sub-path:
  promise: A subPath or subPathExpr is relative and without '..', and a mount has only one of the two.
  why: The API server refuses the pod (core validation, validateLocalDescendingPath).
  remedy: Write a path below the root of the volume, without a leading '/'.
  facts: [VOL-05]

mount-propagation:
  promise: Only a privileged container uses mountPropagation Bidirectional.
  why: The API server refuses the pod (core validation, validateMountPropagation).
  remedy: Write HostToContainer, or leave it out.
  facts: [VOL-06]

bad-volume-device:
  promise: A volumeDevice names a claim that the container does not also mount, and has a unique devicePath.
  why: The API server refuses the pod (core validation, ValidateVolumeDevices).
  remedy: Name a volume with a persistentVolumeClaim, and a path that is not used elsewhere.
  facts: [VOL-12]

# PodSecurityRules

bad-user-id:
  promise: runAsUser, runAsGroup, fsGroup and supplementalGroups are numbers from 0 to 2147483647.
  why: The API server refuses other numbers (apimachinery validation, IsValidUserID and IsValidGroupID).
  remedy: Write the number of a user or group.
  facts: [SEC-02]

root-though-non-root:
  promise: 'A container with runAsNonRoot: true has a runAsUser other than 0.'
  why: 'The kubelet does not start the container: CreateContainerConfigError (kubelet, verifyRunAsNonRoot).'
  remedy: 'Write another runAsUser, or set runAsNonRoot: false for this container.'
  facts: [SEC-04]

escalation-contradicted:
  promise: 'A container with allowPrivilegeEscalation: false is neither privileged nor given CAP_SYS_ADMIN.'
  why: The API server refuses the contradiction (core validation, ValidateSecurityContext).
  remedy: Remove privileged and CAP_SYS_ADMIN, or allow the escalation.
  facts: [SEC-01]

localhost-profile:
  promise: seccompProfile and appArmorProfile have a localhostProfile exactly when their type is Localhost.
  why: >-
    The API server refuses one without the other (core validation, validateSeccompProfileField and
    ValidateAppArmorProfileField).
  remedy: Set localhostProfile if the type is Localhost, and remove it otherwise.
  facts: [SEC-03]

bad-sysctl:
  promise: Each sysctl of a pod has a valid name, is set once, and belongs to the pod and not to its node.
  why: >-
    The API server refuses the pod otherwise (core validation, validateSysctls): with hostNetwork the net.*
    parameters are the node's, with hostIPC those of shared memory and queues. A parameter such as vm.* is always the
    node's, and the kubelet ends the pod as SysctlForbidden.
  remedy: Set each sysctl of the pod once, and set the node's own on the node.
  remedyInValues: Set it on the nodes. For the nodes of Redis, sysctlImage can do that.
  values: sysctlImage
  facts: [SEC-05]

unsafe-sysctl:
  severity: warning
  promise: A pod has only sysctls that a kubelet allows by default.
  why: >-
    A kubelet ends a pod with another one as SysctlForbidden, unless its allowedUnsafeSysctls has that name (Kubernetes
    documentation, Using sysctls in a Kubernetes Cluster).
  remedy: Remove it, or add it to allowedUnsafeSysctls of each kubelet that may run the pod.
  facts: [SEC-05]

host-namespace-conflict:
  promise: >-
    hostUsers: false is not combined with hostNetwork, hostPID or hostIPC, nor shareProcessNamespace with hostPID.
  why: The API server refuses the pod (core validation, validateHostUsers and validatePodSpecSecurityContext).
  remedy: Remove one of the two.
  facts: [POD-14, POD-18]

pod-security-enforced:
  promise: Pods reach the level of the Pod Security Standards that the Namespace in the input enforces.
  why: >-
    The API server accepts the workload but refuses each of its pods, so none ever starts (Kubernetes documentation,
    Pod Security Admission).
  remedy: Set what is named in the securityContext, or lower the label pod-security.kubernetes.io/enforce.

# PodRules

bad-name-in-pod:
  promise: >-
    hostname and subdomain of a pod are DNS labels; serviceAccountName, priorityClassName, nodeName and
    runtimeClassName are DNS names.
  why: The API server refuses the pod (core validation, ValidatePodSpec).
  remedy: Write a valid name.
  facts: [POD-11, POD-12]
  judges: value

bad-dns-config:
  promise: >-
    A pod has at most 3 nameservers, which are IP addresses, at least one with dnsPolicy None, and at most 32 search
    domains of 2048 characters together.
  why: The API server refuses the pod (core validation, validatePodDNSConfig).
  remedy: Write fewer entries, or leave dnsPolicy at ClusterFirst.
  facts: [POD-15]

bad-host-alias:
  promise: A host alias has an IP address and valid DNS names.
  why: The API server refuses the pod (core validation, ValidateHostAliases).
  remedy: Write an IP address in ip, and names in lower case in hostnames.
  facts: [POD-16]

repeated-pod-entry:
  severity: warning
  promise: No two host aliases have the same address, and no two pull secrets the same name.
  why: >-
    The API server warns, and tools that merge these lists keep only one of the entries (pod warnings,
    warningsForPodSpecAndMeta).
  remedy: Put all names of an address into one entry, and give each secret once.
  facts: [POD-17]

template-ends:
  promise: The pods of a StatefulSet or Deployment have the restartPolicy Always and no deadline.
  why: >-
    The API server refuses another restartPolicy, and activeDeadlineSeconds, in their templates (apps validation,
    ValidatePodTemplateSpecForStatefulSet and ValidatePodTemplateSpecForReplicaSet).
  remedy: Remove the line, or use a Job for work that ends.
  facts: [POD-07]

# SchedulingRules

bad-node-affinity:
  promise: >-
    In node affinity, In and NotIn have values, Exists and DoesNotExist have none, Gt and Lt have one whole number;
    keys are valid labels.
  why: >-
    The API server refuses the pod otherwise (core validation, ValidateNodeSelectorRequirement), or no node ever
    matches.
  remedy: Give the operator the values that it needs.
  facts: [SEL-04]

empty-node-affinity:
  promise: Required node affinity has at least one nodeSelectorTerm, and each term has requirements.
  why: >-
    The API server refuses an empty list (core validation, ValidateNodeSelector); an empty term matches no node, and
    the pod stays pending when no other term matches (API reference, NodeSelectorTerm).
  remedy: Write the requirement, or remove requiredDuringSchedulingIgnoredDuringExecution.
  facts: [SCH-03]

bad-toleration:
  promise: >-
    A toleration without a key has operator Exists, Exists has no value, tolerationSeconds has effect NoExecute; key
    and value are those of a label.
  why: The API server refuses the pod otherwise (core validation, ValidateTolerations).
  remedy: Write key, operator, value and effect as kubectl describe node shows the taint.
  facts: [SCH-01]

bad-topology-key:
  promise: topologyKey of pod affinity, anti-affinity and spread constraints is the key of a label.
  why: >-
    The API server refuses an empty or malformed key (core validation, validatePodAffinityTerm and
    validateTopologySpreadConstraints).
  remedy: Write kubernetes.io/hostname for nodes or topology.kubernetes.io/zone for zones.
  facts: [SCH-02, SCH-04]

bad-topology-spread:
  promise: >-
    Each pair of topologyKey and whenUnsatisfiable is used once; minDomains needs DoNotSchedule, and matchLabelKeys
    needs a labelSelector.
  why: The API server refuses the pod otherwise (core validation, validateTopologySpreadConstraints).
  remedy: Keep one constraint for each topology, and remove what does not fit its whenUnsatisfiable.
  facts: [SCH-04]

spread-counts-nothing:
  severity: warning
  promise: A topology spread constraint has a labelSelector.
  why: >-
    Without one it counts no pod and spreads nothing (Kubernetes documentation, Pod Topology Spread Constraints; the
    API server warns).
  remedy: Write the labels of the pod template as labelSelector.
  facts: [SCH-05]

spread-misses-own-pods:
  severity: warning
  promise: The anti-affinity and the spread constraints of a pod select the pods of the same workload.
  why: Otherwise all of them may run on one node (Kubernetes documentation, Assigning Pods to Nodes).
  remedy: Write labels of the pod template.
  facts: [SCH-06]

# RolloutRules

bad-rolling-update:
  promise: >-
    maxSurge and maxUnavailable are whole numbers or percentages, maxUnavailable is at most 100%, and at least one
    of them is above 0; in a DaemonSet exactly one.
  why: >-
    The API server refuses a strategy that could never replace a pod (apps validation,
    ValidateRollingUpdateDeployment and validateRollingUpdateStatefulSet).
  remedy: Write a number such as 1 or a percentage such as 25%, and at least one of the two above 0.
  facts: [STS-02, DEP-02]

strategy-mixed-up:
  promise: rollingUpdate is set only together with type RollingUpdate.
  why: >-
    The API server refuses rollingUpdate beside OnDelete or Recreate (apps validation, ValidateStatefulSetSpec and
    ValidateDeploymentStrategy).
  remedy: Remove rollingUpdate (in the values of a chart, set it to null), or write type RollingUpdate.
  facts: [STS-02, DEP-01]
  reads: [type]

deadline-before-ready:
  promise: progressDeadlineSeconds of a Deployment, 600 by default, is above minReadySeconds.
  why: The API server refuses the Deployment otherwise (apps validation, ValidateDeploymentSpec).
  remedy: Raise progressDeadlineSeconds or lower minReadySeconds.
  facts: [DEP-03]

partition-holds-all:
  severity: info
  promise: The partition of a StatefulSet's rolling update is below the number of its last pod.
  why: >-
    Only pods from the partition on are updated, so this update changes none; that can be intended during a staged
    roll-out (Kubernetes documentation, StatefulSets, Partitioned rolling updates).
  remedy: Lower the partition to continue the update.
  facts: [STS-05]

# FieldRules

contradicting-fields:
  promise: Fields that need or exclude each other are given as Kubernetes allows.
  why: >-
    The API server refuses the object, or every pod that is made from it (batch validation, ValidateJobSpec; core
    validation, ValidatePodSpec).
  remedy: Remove one of the two.

# JobRules

job-restart-policy:
  promise: The pods of a Job have the restartPolicy Never or OnFailure.
  why: A Job is work that ends. The API server refuses Always, which is the default (batch validation, validateJobSpec).
  remedy: 'Write restartPolicy: Never for a new pod after each failure, or OnFailure to restart the container.'

bad-job-policy:
  promise: >-
    An Indexed Job has completions; the policies of a Job count no more than these, and name its containers and sorted
    exit codes.
  why: The API server refuses the Job otherwise (batch validation, validatePodFailurePolicy and validateSuccessPolicy).
  remedy: Correct the policy.

bad-schedule:
  promise: schedule and timeZone of a CronJob are valid.
  why: The API server refuses others (batch validation, validateScheduleFormat and validateTimeZone).
  remedy: "Write for example '30 2 * * 1-5', which is 2:30 from Monday to Friday; Sunday is 0."
  judges: value

# UpdateRules

claim-changed:
  promise: The spec of an installed PersistentVolumeClaim does not change, except for a larger size.
  why: The API server refuses any other update of a claim (core validation, ValidatePersistentVolumeClaimUpdate).
  remedy: Keep the old spec, or create a claim with another name and move the data.
  facts: [PVC-03]

cluster-ip-changed:
  promise: The clusterIP of an installed Service does not change, and a headless Service stays headless.
  why: >-
    spec.clusterIP is immutable once it is set; the API server refuses the update, or keeps None when the field is
    left out (core validation, ValidateServiceUpdate).
  remedy: Keep the old clusterIP, or delete the Service and apply again; meanwhile its clients cannot connect.
  facts: [SVC-14]

fixed-field-changed:
  promise: >-
    Jobs, Pods, StorageClasses, PriorityClasses, IngressClasses, RuntimeClasses and PersistentVolumes keep the fields
    that are fixed once they are installed.
  why: >-
    The API server refuses the update: 'field is immutable' (batch validation, ValidateJobUpdate; core validation,
    ValidatePodUpdate).
  remedy: Give the object another name, or delete the old one and apply again.

immutable-data-changed:
  promise: 'An installed ConfigMap or Secret with immutable: true keeps its values and stays immutable.'
  why: The API server refuses the update (core validation, ValidateConfigMapUpdate and ValidateSecretUpdate).
  remedy: Give the object with the new values another name, or delete the old one and apply again.
  facts: [CM-07]

role-ref-changed:
  promise: The roleRef of an installed binding does not change.
  why: >-
    The API server refuses the update, so that nobody who may only add subjects can grant more rights (rbac
    validation, ValidateRoleBindingUpdate).
  remedy: Keep the old roleRef, or delete the binding and apply again ('kubectl auth reconcile' does both).
  facts: [RBAC-06]

secret-type-changed:
  promise: The type of an installed Secret does not change.
  why: The API server refuses the update (core validation, ValidateSecretUpdate).
  remedy: Keep the old type, or delete the Secret and apply again.
  facts: [CM-07]

selector-changed:
  promise: The selector of an installed Deployment, DaemonSet or ReplicaSet does not change.
  why: spec.selector is immutable; the API server refuses the update (apps/deployment strategy, ValidateUpdate).
  remedy: Keep the old selector, or delete the object with 'kubectl delete --cascade=orphan' and apply again.
  values: haproxy.componentInSelector
  facts: [SEL-09]

stateful-set-field-changed:
  promise: >-
    serviceName, podManagementPolicy, selector and volumeClaimTemplates of an installed StatefulSet do not change,
    and up to Kubernetes 1.32 neither does revisionHistoryLimit.
  why: They are immutable; the API server refuses the whole update (apps validation, ValidateStatefulSetUpdate).
  remedy: >-
    Keep the old value, or delete the StatefulSet with --cascade=orphan, which leaves its pods running, and apply
    again.
  facts: [STS-03]
