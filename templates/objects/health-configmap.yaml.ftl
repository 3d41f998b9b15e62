<#-- The scripts that the probes and Sentinel run, and those that all scripts share. -->
<#import "lib.yaml.ftl" as lib>
apiVersion: v1
kind: ConfigMap
<@lib.metadata name=release.names.healthConfigMap labels=release.labels.shared annotations=lib.verbatim()/>
data: [=node(files.health)]
