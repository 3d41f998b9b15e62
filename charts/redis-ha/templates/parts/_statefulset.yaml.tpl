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
            {{- if .release.hasTls }}
            - name: tls-certs
              mountPath: /tls-certs
            {{- end }}
{{- end }}

{{- define "redis-ha.statefulset.secrets" }}
            {{- include "redis-ha.statefulset.certificates" . }}
            {{- include "redis-ha.lib.passwordMount" . }}
            {{- if .release.membersHaveSecrets }}
            - name: redisha-state
              mountPath: /run/redisha/state
            {{- end }}
{{- end }}

{{- define "redis-ha.statefulset.extra" }}
            {{- range $item := .of }}
            - {{- include "redis-ha.yaml" $item | nindent 14 }}
            {{- end }}
{{- end }}
