{{/* The pod of "helm test", which connects to the release as a client does. */}}
{{- include "redis-ha.prepare" . }}
apiVersion: v1
kind: Pod
{{- include "redis-ha.lib.metadata" (dict
    "name" (printf "%v-service-test" .derived.names.full)
    "labels" .derived.labels.testPod
    "annotations" (include "redis-ha.merge" (list (.Values.podAnnotations | default dict) (dict "helm.sh/hook" "test-success")) | fromJson)
    "namespace" .derived.names.namespace) }}
spec:
  restartPolicy: Never
  {{- if .Values.imagePullSecrets }}
  imagePullSecrets: {{- include "redis-ha.yaml" .Values.imagePullSecrets | nindent 4 }}
  {{- end }}
  {{- if .derived.pods.nodeSelector }}
  nodeSelector: {{- include "redis-ha.yaml" .derived.pods.nodeSelector | nindent 4 }}
  {{- end }}
  {{- if .derived.pods.tolerations }}
  tolerations: {{- include "redis-ha.yaml" .derived.pods.tolerations | nindent 4 }}
  {{- end }}
  containers:
    - name: {{ printf "%v-service-test" (replace "." "-" .derived.names.release) | quote }}
      image: {{ printf "%v:%v" .Values.image.repository .Values.image.tag | quote }}
      command: [sh, -c]
      args:
        - {{ .serviceTestScript | quote }}
      {{- if .derived.hasPasswords }}
      env:
        {{- include "redis-ha.lib.passwords" . }}
      {{- end }}
      resources: {{- include "redis-ha.yaml" (.Values.haproxy.tests.resources | default dict) | nindent 8 }}
      securityContext: {{- include "redis-ha.yaml" .derived.pods.containerSecurityContext | nindent 8 }}
      {{- if .derived.testDialsWithTls }}
      volumeMounts:
        - name: tls-certs
          mountPath: /tls-certs
          readOnly: true
      {{- end }}
  {{- if .derived.testDialsWithTls }}
  volumes:
    - name: tls-certs
      secret:
        secretName: {{ .derived.tls.secretName | quote }}
  {{- end }}
