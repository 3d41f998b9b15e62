{{/* The pod of "helm test", which connects to the release as a client does. */}}
{{- include "redis-ha.prepare" . }}
apiVersion: v1
kind: Pod
{{- include "redis-ha.lib.metadata" (dict
    "name" (printf "%v-service-test" .derived.names.full)
    "labels" .derived.labels.testPod
    "annotations" (include "redis-ha.merge" (list
      (dict "kustomize.toolkit.fluxcd.io/substitute" "disabled")
      (include "redis-ha.merge" (list
        (ternary (dict "sidecar.istio.io/nativeSidecar" "true") dict (eq .Values.serviceMesh "istio"))
        (ternary (dict
          "config.alpha.linkerd.io/proxy-enable-native-sidecar" "true"
          "config.beta.linkerd.io/proxy-enable-native-sidecar" "true") dict
          (eq .Values.serviceMesh "linkerd"))) | fromJson)
      (.Values.podAnnotations | default dict)
      (dict "helm.sh/hook" "test-success")) | fromJson)
    "namespace" .derived.names.namespace) }}
{{- /* Indented like the pods of the other objects, whose macros it uses. */}}
spec:
      restartPolicy: Never
      {{- include "redis-ha.lib.podSettings" (dict "pullSecrets" (.Values.imagePullSecrets | default list) "withoutServiceLinks" false "Values" .Values) }}
      {{- if .derived.pods.nodeSelector }}
      nodeSelector: {{- include "redis-ha.yaml" .derived.pods.nodeSelector | nindent 8 }}
      {{- end }}
      {{- if .derived.pods.tolerations }}
      tolerations: {{- include "redis-ha.yaml" .derived.pods.tolerations | nindent 8 }}
      {{- end }}
      containers:
        - name: {{ printf "%v-service-test" (replace "." "-" .derived.names.release) | quote }}
          {{- include "redis-ha.lib.image.in.test-service" (dict "of" (dict "repository" .Values.image.repository "tag" .Values.image.tag) "Values" .Values) }}
          command: [sh, -c]
          args:
            - {{ .serviceTestScript | quote }}
          env:
            {{- include "redis-ha.lib.podNamespace" . }}
            {{- include "redis-ha.lib.passwords" . }}
          resources: {{- include "redis-ha.yaml" (.Values.haproxy.tests.resources | default dict) | nindent 12 }}
          {{- include "redis-ha.lib.securityContext" (dict "of" .derived.pods "custom" false "Values" .Values) }}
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
