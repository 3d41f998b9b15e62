{{- include "redis-ha.prepare" . }}
apiVersion: v1
kind: Pod
{{- include "redis-ha.lib.metadata" (dict "name" (printf "%v-service-test" .release.names.full) "labels" .release.labels.testPod "annotations" (include "redis-ha.merge" (list (.Values.podAnnotations | default dict) (dict "helm.sh/hook" "test-success")) | fromJson) "namespace" .release.names.namespace) }}
spec:
  restartPolicy: Never
  {{- if .Values.imagePullSecrets }}
  imagePullSecrets: {{- include "redis-ha.yaml" .Values.imagePullSecrets | nindent 4 }}
  {{- end }}
  {{- if .release.pods.nodeSelector }}
  nodeSelector: {{- include "redis-ha.yaml" .release.pods.nodeSelector | nindent 4 }}
  {{- end }}
  {{- if .release.pods.tolerations }}
  tolerations: {{- include "redis-ha.yaml" .release.pods.tolerations | nindent 4 }}
  {{- end }}
  containers:
    - name: {{ printf "%v-service-test" (replace "." "-" .release.names.release) | quote }}
      image: {{ printf "%v:%v" .Values.image.repository .Values.image.tag | quote }}
      command: [sh, -c]
      args:
        - {{ .serviceTestScript | quote }}
      {{- if .release.hasPasswords }}
      env:
        {{- include "redis-ha.lib.passwords" . }}
      {{- end }}
      resources: {{- include "redis-ha.yaml" (.Values.haproxy.tests.resources | default dict) | nindent 8 }}
      securityContext: {{- include "redis-ha.yaml" .release.pods.containerSecurityContext | nindent 8 }}
      {{- if .release.testDialsWithTls }}
      volumeMounts:
        - name: tls-certs
          mountPath: /tls-certs
          readOnly: true
      {{- end }}
  {{- if .release.testDialsWithTls }}
  volumes:
    - name: tls-certs
      secret:
        secretName: {{ .release.tls.secretName | quote }}
  {{- end }}
