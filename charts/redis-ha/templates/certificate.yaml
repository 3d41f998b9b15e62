{{- include "redis-ha.prepare" . }}
{{- if and .release.hasTls .Values.tls.issuerRef.name }}
apiVersion: cert-manager.io/v1
kind: Certificate
{{- include "redis-ha.lib.metadata" (dict "name" .release.names.full "labels" .release.labels.object "annotations" dict "namespace" .release.names.namespace) }}
spec:
  secretName: {{ .release.tls.secretName | quote }}
  issuerRef: {{- include "redis-ha.yaml" .Values.tls.issuerRef | nindent 4 }}
  commonName: {{ .release.names.full | quote }}
  usages: [digital signature, key encipherment, server auth, client auth]
  {{- if and .release.hasHaproxy .release.haproxy.hasTls }}
  additionalOutputFormats:
    - type: CombinedPEM
  {{- end }}
  dnsNames:
    - localhost
    {{- include "redis-ha.certificate.names" (dict "service" .release.names.full "release" .release "Values" .Values) }}
    {{- range $i := .release.indexes }}
    {{- include "redis-ha.certificate.names" (dict "service" (index $.release.names.announce $i) "release" $.release "Values" $.Values) }}
    {{- include "redis-ha.certificate.names" (dict "service" (printf "%v.%v" (index $.release.names.member $i) $.release.names.full) "release" $.release "Values" $.Values) }}
    {{- end }}
    {{- if .release.hasHaproxy }}
    {{- include "redis-ha.certificate.names" (dict "service" .release.names.haproxy "release" .release "Values" .Values) }}
    {{- end }}
    {{- range $name := .Values.tls.extraDnsNames | default list }}
    - {{ $name | quote }}
    {{- end }}
{{- end }}
