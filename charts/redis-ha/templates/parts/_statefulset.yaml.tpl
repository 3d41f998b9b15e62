{{/* The members: pods with a Redis server, a Sentinel and the guard each. */}}

{{- define "redis-ha.statefulset.config" }}
            - name: config
              mountPath: /readonly-config
              readOnly: true
{{- end }}

{{- define "redis-ha.statefulset.data" }}
            - name: data
              mountPath: /data
            {{- if .Values.configInMemory }}
            - name: conf
              mountPath: /data/conf
            {{- end }}
{{- end }}

{{- define "redis-ha.statefulset.certificates" }}
            {{- if .derived.hasTls }}
            - name: tls-certs
              mountPath: /tls-certs
            {{- end }}
{{- end }}

{{- define "redis-ha.statefulset.secrets" }}
            {{- include "redis-ha.statefulset.certificates" . }}
            {{- include "redis-ha.lib.passwordMount" . }}
            {{- if .derived.membersHaveSecrets }}
            - name: redisha-state
              mountPath: /run/redisha/state
            {{- end }}
{{- end }}

{{- define "redis-ha.statefulset.extra" }}
            {{- range $item := .of }}
            - {{- include "redis-ha.yaml" $item | nindent 14 }}
            {{- end }}
{{- end }}
