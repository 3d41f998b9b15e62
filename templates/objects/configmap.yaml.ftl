<#-- The configuration of Redis, Sentinel and HAProxy, and the scripts that pods of DandyDeveloper's chart call. -->
<#import "lib.yaml.ftl" as lib>
apiVersion: v1
kind: ConfigMap
<@lib.metadata name=release.names.configMap labels=release.labels.shared + texts(values.configmap.labels) annotations=lib.verbatim()/>
<#-- A pod tells by them whether these files are meant for it. -->
<#assign checksums = {"members.checksum": mounts.members.checksum} + release.hasHaproxy?then({"proxies.checksum": mounts.proxies.checksum}, {})>
data: [=node(files.main + checksums)]
