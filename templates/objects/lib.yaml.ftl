<#-- What several objects share. -->

<#-- The metadata of an object. -->
<#macro metadata name labels annotations={} namespace=release.names.namespace>
metadata:
  name: [=name]
  <#if namespace?has_content>
  namespace: [=namespace]
  </#if>
  labels: [=node(labels)]
  <#if annotations?has_content>
  annotations: [=node(texts(annotations))]
  </#if>
</#macro>

<#-- Members that an update has not yet replaced may listen on the default ports, so Services and policies keep those. -->
<#function keptPorts>
  <#return keptPort(6379) + keptPort(26379)>
</#function>

<#function keptPort port>
  <#return (values.keepMemberPorts && release.replicas gt 1 && !release.memberPorts?seq_contains(port)
      && values.exporter.port != port)?then([port], [])>
</#function>

<#-- By name, a Service would lose the old members when TLS changes, and would let a new member with another port join them half-way. -->
<#macro memberTarget name number>
      <#if values.keepMemberPorts>
      targetPort: [=number]
      <#else>
      targetPort: [=name]
      </#if>
</#macro>

<#-- The address families of the Services that lead to the Redis pods. -->
<#macro memberFamilies>
  <#if values.ipFamilyPolicy?has_content>
  ipFamilyPolicy: [=values.ipFamilyPolicy]
  </#if>
  <#if values.ipFamilies?has_content>
  ipFamilies: [=node(values.ipFamilies)]
  </#if>
</#macro>

<#-- The ports of the Services that lead to the Redis pods. -->
<#macro memberPorts exporterPort>
  ports:
    <#if release.redis.ports.hasPlain>
    - name: tcp-server
      port: [=release.redis.ports.plain]
      protocol: TCP
      <@memberTarget name="redis" number=release.redis.ports.plain/>
    </#if>
    <#if release.redis.ports.hasTls>
    - name: server-tls
      port: [=release.redis.ports.tls]
      protocol: TCP
      <@memberTarget name="redis-tls" number=release.redis.ports.tls/>
      <@meshProtocol/>
    </#if>
    <#if release.sentinel.ports.hasPlain>
    - name: tcp-sentinel
      port: [=release.sentinel.ports.plain]
      protocol: TCP
      <@memberTarget name="sentinel" number=release.sentinel.ports.plain/>
    </#if>
    <#if release.sentinel.ports.hasTls>
    - name: sentinel-tls
      port: [=release.sentinel.ports.tls]
      protocol: TCP
      <@memberTarget name="sentinel-tls" number=release.sentinel.ports.tls/>
      <@meshProtocol/>
    </#if>
    <#if release.hasExporter>
    - name: [=exporterPort]
      port: [=values.exporter.port]
      protocol: TCP
      targetPort: [=values.exporter.portName]
    </#if>
</#macro>

<#-- Ports of the release's pods as a policy names them; by default those on which the Redis pods listen. -->
<#macro policyPorts ports=release.memberPorts>
        <#list ports as port>
        - port: [=port]
          protocol: TCP
        </#list>
        <#if values.serviceMesh == "linkerd">
        <#-- Connections to opaque ports arrive at the port of Linkerd's proxy. -->
        - port: 4143
          protocol: TCP
        </#if>
</#macro>

<#-- Lets the pods of networkPolicy.clients in. Without a namespace, a selector means that of the release. -->
<#macro policyClients ports>
    <#if values.networkPolicy.clients?has_content>
    - from:
        <#list values.networkPolicy.clients as client>
        - podSelector: [=node(optional("matchLabels", texts(client.podLabels)))]
          <#if client.namespace?has_content>
          namespaceSelector:
            matchLabels: [=node({"kubernetes.io/metadata.name": client.namespace})]
          </#if>
        </#list>
      ports:
<@policyPorts ports=ports/>
    </#if>
</#macro>

<#-- Lets the pod of "helm test" and the writer of a live drill in. -->
<#macro policyTests ports>
    - from:
        - podSelector:
            matchLabels: [=node(release.labels.testSelector)]
      ports:
<@policyPorts ports=ports/>
</#macro>

<#-- Lets pods out to the old server for as long as the release joins it, and to standby.host. A policy cannot name a host. -->
<#macro policyOtherServer>
    <#assign other = release.joins?then(values.join, values.standby), isNamed = release.joins || release.hasOtherSide>
    <#if isNamed && (text(other.host) + ".")?contains("." + release.names.namespace + ".svc.")>
    <#-- The port behind a Service is not known here. -->
    - to:
        - podSelector: {}
      ports:
        - protocol: TCP
    <#elseif isNamed>
    - ports:
        - port: [=other.port]
          protocol: TCP
    </#if>
</#macro>

<#-- Lets everybody read the metrics; where Prometheus runs is not known here. -->
<#macro policyMonitoring port>
    - from:
        - namespaceSelector: {}
      ports:
        - port: [=port]
          protocol: TCP
</#macro>

<#-- A generated password is in no values, and the volumes outlive the release. So neither Helm nor a later Argo CD may delete its Secret,
     and Flux must not take a rotation for drift. -->
<#function keptIfGenerated password>
  <#return password.generated?then({"helm.sh/resource-policy": "keep", "helm.toolkit.fluxcd.io/driftDetection": "disabled",
      "argocd.argoproj.io/sync-options": "Prune=false", "argocd.argoproj.io/compare-options": "IgnoreExtraneous"}, {})>
</#function>

<#-- The command that gives a Secret a random password, which is in no argument. With the line break, YAML does not fold it. -->
<#function secretCommand password>
  <#return "od -An -N16 -tx1 /dev/urandom | tr -d ' \\n' | kubectl create secret generic " + password.secret + " -n " + release.names.namespace
      + " --from-file=" + password.key + "=/dev/stdin\n">
</#function>

<#-- The commands for the Secrets that the pods wait for. They are annotations, since a comment would not survive JSON or kustomize. -->
<#function awaitedSecrets>
  <#return on((release.redis.password!{}).awaited)?then({"redisha.dev/create-redis-secret": secretCommand(release.redis.password!{})}, {})
      + on((release.sentinel.password!{}).awaited)?then({"redisha.dev/create-sentinel-secret": secretCommand(release.sentinel.password!{})}, {})>
</#function>

<#-- An environment variable from a Secret. -->
<#macro secretVariable name password>
            - name: [=name]
              valueFrom:
                secretKeyRef:
                  name: [=password.secret]
                  key: [=password.key]
</#macro>

<#-- Scripts ask the pod for its namespace, since kustomize and others may move the objects after they were rendered. -->
<#macro podNamespace>
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
</#macro>

<#-- Tells the backups of this cluster from those of another one with the same values. Kubernetes puts it into every namespace. -->
<#macro clusterCa>
            - name: CLUSTER_CA
              valueFrom:
                configMapKeyRef: {name: kube-root-ca.crt, key: ca.crt, optional: true}
</#macro>

<#-- A password in a variable, or the path of its file in the variable NAME_FILE. -->
<#macro passwordVariable name password file>
            <#if values.passwordsAsFiles>
            - name: [=name + "_FILE"]
              value: [="/run/redisha/passwords/" + file]
            <#else>
            <@secretVariable name=name password=password/>
            </#if>
</#macro>

<#-- The passwords that scripts and checks need. -->
<#macro passwords>
            <#if release.redis.hasPassword>
            <@passwordVariable name="AUTH" password=release.redis.password file="redis"/>
            </#if>
            <#if !release.hasDefaultUser>
            - name: AUTH_USER
              value: redisha
            </#if>
            <#if release.sentinel.hasPassword>
            <@passwordVariable name="SENTINELAUTH" password=release.sentinel.password file="sentinel"/>
            </#if>
</#macro>

<#macro passwordFile secret key path>
              - secret: {name: [=secret], items: [{key: [=key], path: [=path]}]}
</#macro>

<#-- The same as files, which follow their Secrets. -->
<#macro passwordVolume users>
        <#if release.hasPasswords>
        - name: redisha-passwords
          projected:
            sources:
              <#if release.redis.hasPassword>
              <@passwordFile release.redis.password.secret release.redis.password.key "redis"/>
              </#if>
              <#if release.sentinel.hasPassword>
              <@passwordFile release.sentinel.password.secret release.sentinel.password.key "sentinel"/>
              </#if>
              <#if users>
              <#list values.acl.users![] as user>
              <@passwordFile secret=user.existingSecret key=(user.key!"password") path="user-" + user.name/>
              </#list>
              </#if>
        </#if>
</#macro>

<#macro passwordMount>
            <#if release.hasPasswords>
            - name: redisha-passwords
              mountPath: /run/redisha/passwords
              readOnly: true
            </#if>
</#macro>

<#-- The Secret with the login of a bucket or of the source of a restore, as files for store.sh. -->
<#macro storeLoginVolume name secret>
        - name: [=name]
          projected:
            sources:
              - secret: {name: [=secret]}
</#macro>

<#macro storeLoginMount name>
            - name: [=name]
              mountPath: /run/redisha/store
              readOnly: true
</#macro>

<#-- The id that each Sentinel keeps for life. -->
<#macro sentinelIds>
            <#list release.sentinel.ids as id>
            - name: [="SENTINEL_ID_" + id?index?c]
              value: [=id]
            </#list>
</#macro>

<#function scriptsName purpose>
  <#return release.names.full + "-scripts-" + purpose>
</#function>

<#-- The configuration and the scripts of some purposes in one folder. Of two files with the same name, the kubelet keeps the
     later one; so the real scripts hide those for earlier pods. Listing items instead would hide the files that users patch in.
     A rollback, or a feature that is switched off, deletes a ConfigMap of scripts while pods still mount it. It is optional, so that
     these pods go on seeing changes of the configuration, and can start again. -->
<#macro configVolume purposes>
        - name: config
          projected:
            sources:
              - configMap: {name: [=release.names.healthConfigMap]}
              - configMap: {name: [=release.names.configMap]}
              <#list purposes as purpose>
              - configMap: {name: [=scriptsName(purpose)], optional: true}
              </#list>
</#macro>

<#-- A checksum, and the configuration that an init container takes if the ConfigMap has another checksum by then. -->
<#macro templateFiles of>
            <#if of.files != "">
            - name: TEMPLATE_FILES
              value: [=of.checksum + " " + of.files]
            </#if>
</#macro>

<#-- A probe as the user has written it. Behind a key that is a variable, the chart would write it in one line. -->
<#macro copiedProbe kind probe>
          <#if kind == "livenessProbe">
          livenessProbe: [=node(probe)]
          <#elseif kind == "readinessProbe">
          readinessProbe: [=node(probe)]
          <#else>
          startupProbe: [=node(probe)]
          </#if>
</#macro>

<#-- A probe that runs a script of the health ConfigMap. One that is unlimited has the highest threshold that Kubernetes takes. -->
<#macro probe of kind script arguments=[] unlimited=false>
          <#if on(of[kind].override)>
          <@copiedProbe kind=kind probe=of[kind].override/>
          <#elseif of[kind].enabled>
          [=kind]:
            initialDelaySeconds: [=of[kind].initialDelaySeconds]
            periodSeconds: [=of[kind].periodSeconds]
            timeoutSeconds: [=of[kind].timeoutSeconds]
            successThreshold: [=of[kind].successThreshold]
            <#if unlimited>
            failureThreshold: 2147483647
            <#else>
            failureThreshold: [=of[kind].failureThreshold]
            </#if>
            exec:
              command: [=node(["sh", "/health/" + script] + arguments)]
          </#if>
</#macro>

<#-- What the values say about every pod of a release. For the proxies, "section" is values.haproxy, which may override a key. -->
<#macro podSettings section=values withoutServiceLinks=false>
      <#if section.imagePullSecrets?has_content>
      imagePullSecrets: [=node(section.imagePullSecrets)]
      <#elseif values.global.imagePullSecrets?has_content && values.global.imagePullSecrets?is_sequence>
        <#-- Expressions, and entries without a name, are meant for other charts. -->
        <#assign isFirst = true>
        <#list values.global.imagePullSecrets as secret>
          <#assign name = secret?is_string?then({"name": secret}, secret).name!"">
          <#if name?is_string && name != "" && !name?contains("{{")>
            <#if isFirst>
      imagePullSecrets:
            </#if>
            <#assign isFirst = false>
        - name: [=name]
          </#if>
        </#list>
      </#if>
      <#if withoutServiceLinks || !values.enableServiceLinks>
      enableServiceLinks: false
      </#if>
      <#if values.runtimeClassName?has_content>
      runtimeClassName: [=values.runtimeClassName]
      </#if>
      <#if values.dnsPolicy?has_content>
      dnsPolicy: [=values.dnsPolicy]
      </#if>
      <#if values.dnsConfig?has_content>
      dnsConfig: [=node(values.dnsConfig)]
      </#if>
</#macro>

<#-- On which nodes pods may and should run. -->
<#macro placement of>
      <#if of.nodeSelector?has_content>
      nodeSelector: [=node(of.nodeSelector)]
      </#if>
      <#if of.tolerations?has_content>
      tolerations: [=node(of.tolerations)]
      </#if>
      <#if of.affinity?has_content>
      affinity: [=node(of.affinity)]
      </#if>
      <#if of.spread?has_content>
      topologySpreadConstraints: [=node(of.spread)]
      </#if>
      <#if of.priorityClassName?has_content>
      priorityClassName: [=of.priorityClassName]
      </#if>
</#macro>

<#-- A ServiceMonitor of the Prometheus operator. -->
<#macro serviceMonitor monitor name port selector>
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
<@metadata name=name labels=release.labels.object + texts(monitor.labels) namespace=or(monitor.namespace, release.names.namespace)/>
spec:
  jobLabel: [=name]
  <#-- Without a selector a monitor looks into its own namespace, wherever it is applied. -->
  <#if values.pinMonitorNamespace || or(monitor.namespace, release.names.namespace) != release.names.namespace>
  namespaceSelector:
    matchNames: [ [=release.names.namespace] ]
  </#if>
  selector:
    matchLabels: [=node(selector)]
  endpoints:
    - [=node({"targetPort": port}
        + optional("interval", monitor.interval)
        + optional("path", monitor.telemetryPath)
        + optional("scrapeTimeout", monitor.timeout)
        + (monitor.endpointAdditionalProperties!{})
        + optional("metricRelabelings", monitor.metricRelabelings)
        + optional("relabelings", monitor.relabelings))]
</#macro>

<#-- A map with one entry, or an empty one when the value is missing or empty. -->
<#function optional key value="">
  <#return value?has_content?then({key: value}, {})>
</#function>

<#-- The first value, or the second one when the first is missing or empty. -->
<#function or value="" fallback="">
  <#return value?has_content?then(value, fallback)>
</#function>

<#-- An image as the kubelet pulls it. The first part of its name is a registry if it looks like a host. A digest goes to the end,
     also if the repository has it, or if it stands for the tag. -->
<#macro image of>
          <#assign first = of.repository?split("/")[0]>
          <#assign name = of.repository>
          <#if values.imageRegistry?has_content>
          <#assign isHost = first != of.repository && (first?contains(".") || first?contains(":") || first == "localhost")>
          <#assign path = isHost?then((" " + of.repository)?replace(" " + first + "/", ""), of.repository)>
          <#assign name = (values.imageRegistry + "/" + path)?replace("([^:])//", "$1/", "r")>
          </#if>
          image: [=(name + ":" + of.tag)?replace(r":@?(sha\d+:\w+)$", "@$1", "r")?replace(r"(@sha\d+:\w+)(:[^@]*)?(@.*)?$", "$2$1", "r")]
          <#if of.pullPolicy??>
          imagePullPolicy: [=of.pullPolicy]
          </#if>
</#macro>

<#-- The security settings of a container. Its root stays writable if the values give it something to run or a path of their own. -->
<#macro securityContext of custom=false>
          securityContext: [=node((values.readOnlyRoot && !custom)?then({"readOnlyRootFilesystem": true}, {}) + of.containerSecurityContext)]
</#macro>

<#-- Whether a lifecycle has another hook than the default one: a shell that runs this text, at most after a pause. -->
<#function hasCustomHook default lifecycle={}>
  <#return lifecycle.postStart?? || (((lifecycle.preStop!{}).exec!{}).command![default])?join(" ")
      ?replace(r"^(/bin/)?sh (-c )?(sleep \d+; )?", "", "r") != default>
</#function>

<#-- For the annotations of an object that holds scripts, whose variables Flux would take for its own. -->
<#function verbatim>
  <#return {"kustomize.toolkit.fluxcd.io/substitute": "disabled"}>
</#function>

<#-- The annotations that make the proxy of a mesh start before the init containers and stop after the other containers. -->
<#function meshSidecar>
  <#return (values.serviceMesh == "istio")?then({"sidecar.istio.io/nativeSidecar": "true"}, {})
      + (values.serviceMesh == "linkerd")?then({
          "config.alpha.linkerd.io/proxy-enable-native-sidecar": "true",
          "config.beta.linkerd.io/proxy-enable-native-sidecar": "true"}, {})>
</#function>

<#-- The annotation of a pod and its Services that keeps Linkerd from waiting for a client's first bytes. -->
<#function meshPorts ports>
  <#return (values.serviceMesh == "linkerd")?then({"config.linkerd.io/opaque-ports": ports}, {})>
</#function>

<#-- Two ports as a list in a text; 0 stands for none. -->
<#function portList first second>
  <#return (first == 0)?then(second?c, (second == 0)?then(first?c, first?c + "," + second?c))>
</#function>

<#function meshMemberPorts>
  <#return meshPorts(portList(release.redis.ports.plain, release.redis.ports.tls) + "," + portList(release.sentinel.ports.plain, release.sentinel.ports.tls))>
</#function>

<#function meshProxyPorts port>
  <#return meshPorts(portList(port, release.haproxy.readOnlyPort))>
</#function>

<#-- Istio reads the protocol of a port from the start of its name, or from this. -->
<#macro meshProtocol>
      <#if values.serviceMesh == "istio">
      appProtocol: tcp
      </#if>
</#macro>
