{{/* The certificate that cert-manager issues for Redis, Sentinel and HAProxy. */}}
{{- include "redis-ha.prepare" . }}
{{- if and .derived.hasTls .Values.tls.issuerRef.name }}
apiVersion: cert-manager.io/v1
kind: Certificate
{{- include "redis-ha.lib.metadata" (dict "name" .derived.names.full "labels" .derived.labels.object "annotations" dict "namespace" .derived.names.namespace) }}
spec:
  secretName: {{ .derived.tls.secretName | quote }}
  issuerRef: {{- include "redis-ha.yaml" .Values.tls.issuerRef | nindent 4 }}
  commonName: {{ .derived.names.full | quote }}
  usages: [digital signature, key encipherment, server auth, client auth]
  {{- if and .derived.hasHaproxy .derived.haproxy.hasTls }}
  additionalOutputFormats:
    - type: CombinedPEM
  {{- end }}
  dnsNames:
    - localhost
    {{- include "redis-ha.certificate.names" (dict "service" .derived.names.full "derived" .derived "Values" .Values) }}
    {{- range $i := .derived.indexes }}
    {{- include "redis-ha.certificate.names" (dict "service" (index $.derived.names.announce $i) "derived" $.derived "Values" $.Values) }}
    {{- include "redis-ha.certificate.names" (dict
        "service" (printf "%v.%v" (index $.derived.names.member $i) $.derived.names.full)
        "derived" $.derived
        "Values" $.Values) }}
    {{- end }}
    {{- if .derived.hasHaproxy }}
    {{- include "redis-ha.certificate.names" (dict "service" .derived.names.haproxy "derived" .derived "Values" .Values) }}
    {{- end }}
    {{- range $name := .Values.tls.extraDnsNames | default list }}
    - {{ $name | quote }}
    {{- end }}
{{- end }}
