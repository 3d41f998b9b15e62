<#-- The scripts that the probes of Redis and Sentinel run. -->
<#import "lib.yaml.ftl" as lib>
apiVersion: v1
kind: ConfigMap
<@lib.metadata name=release.names.healthConfigMap labels=release.labels.shared annotations=lib.verbatim()/>
data: [=node(healthFiles)]
