{{/* The CronJob that saves the data to a bucket or a volume. */}}
{{- include "redis-ha.prepare" . }}
{{- if .Values.backup.enabled }}
{{- $backup := .Values.backup }}
{{- $pods := .derived.pods }}
{{- $toS3 := ne (.Values.backup.s3.destination | default "") "" }}
{{- if not (kindIs "invalid" .derived.networkPolicy) }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{- include "redis-ha.lib.metadata" (dict
    "name" (printf "%v-backup" .derived.names.full)
    "labels" (include "redis-ha.merge" (list .derived.labels.backup (.Values.networkPolicy.labels | default dict)) | fromJson)
    "annotations" (.Values.networkPolicy.annotations | default dict)
    "namespace" .derived.names.namespace) }}
spec:
  podSelector:
    matchLabels: {{- include "redis-ha.yaml" .derived.labels.backupSelector | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {{- include "redis-ha.yaml" .derived.labels.redisSelector | nindent 14 }}
      ports:
{{- include "redis-ha.lib.policyPorts" . }}
    {{- range $rule := .derived.networkPolicy.egress }}
    - {{- include "redis-ha.yaml" (include "redis-ha.merge" (list
        (dict "to" $rule.selectors)
        (ternary (dict "ports" $rule.ports) dict (not (empty $rule.ports)))) | fromJson) | nindent 6 }}
    {{- end }}
    {{- if $toS3 }}
    {{- /* A policy cannot name a host, and the port behind a Service is not known here. */}}
    - ports:
        - protocol: TCP
    {{- end }}
---
{{- end }}
apiVersion: batch/v1
kind: CronJob
{{- include "redis-ha.lib.metadata" (dict
    "name" (printf "%v-backup" .derived.names.full)
    "labels" .derived.labels.backup
    "annotations" dict
    "namespace" .derived.names.namespace) }}
spec:
  schedule: {{ $backup.schedule | quote }}
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  {{- /* One space a level puts the pod where the macros for pods expect it. */}}
  jobTemplate:
   spec:
    backoffLimit: 2
    activeDeadlineSeconds: {{ $backup.timeout }}
    template:
     metadata:
      labels: {{- include "redis-ha.yaml" .derived.labels.backup | nindent 8 }}
      {{- $annotations := include "redis-ha.merge" (list
          (include "redis-ha.merge" (list
            (ternary (dict "sidecar.istio.io/nativeSidecar" "true") dict (eq .Values.serviceMesh "istio"))
            (ternary (dict
              "config.alpha.linkerd.io/proxy-enable-native-sidecar" "true"
              "config.beta.linkerd.io/proxy-enable-native-sidecar" "true") dict
              (eq .Values.serviceMesh "linkerd"))) | fromJson)
          ($backup.podAnnotations | default dict)) | fromJson }}
      {{- if $annotations }}
      annotations: {{- include "redis-ha.yaml" $annotations | nindent 8 }}
      {{- end }}
     spec:
      restartPolicy: Never
      serviceAccountName: {{ .derived.names.serviceAccount | quote }}
      automountServiceAccountToken: false
      {{- /* rclone would read the variables of a Service named rclone as its options. */}}
      {{- include "redis-ha.lib.podSettings" (dict "pullSecrets" (.Values.imagePullSecrets | default list) "withoutServiceLinks" true "Values" .Values) }}
      terminationGracePeriodSeconds: 1
      securityContext: {{- include "redis-ha.yaml" $pods.securityContext | nindent 8 }}
      {{- if $pods.nodeSelector }}
      nodeSelector: {{- include "redis-ha.yaml" $pods.nodeSelector | nindent 8 }}
      {{- end }}
      {{- if $pods.tolerations }}
      tolerations: {{- include "redis-ha.yaml" $pods.tolerations | nindent 8 }}
      {{- end }}
      initContainers:
        - name: dump
          {{- include "redis-ha.lib.image" (dict "of" .Values.image "Values" .Values) }}
          command: [sh, /readonly-config/backup.sh, dump]
          env:
            {{- include "redis-ha.lib.podNamespace" . }}
            {{- include "redis-ha.lib.passwords" . }}
          resources: {{- include "redis-ha.yaml" ($backup.resources | default dict) | nindent 12 }}
          {{- include "redis-ha.lib.securityContext" (dict "of" $pods "custom" false "Values" .Values) }}
          volumeMounts:
            - {name: config, mountPath: /readonly-config, readOnly: true}
            - {name: work, mountPath: /scratch}
            {{- if .derived.hasTls }}
            - {name: tls-certs, mountPath: /tls-certs, readOnly: true}
            {{- end }}
      containers:
        - name: store
          {{- include "redis-ha.lib.image.in.backup" (dict
              "of" (include "redis-ha.merge" (list $backup.image (dict "pullPolicy" .Values.image.pullPolicy)) | fromJson)
              "Values" .Values) }}
          command: [sh, /readonly-config/backup.sh, store]
          env:
            {{- include "redis-ha.lib.podNamespace" . }}
            - name: OWNER
              value: {{ printf "$(POD_NAMESPACE)_%v" .derived.names.full | quote }}
            - name: KEEP
              value: {{ toString $backup.keep | quote }}
            {{- /* The kubelet reads $$ as $. */}}
            - name: STORE
              value: {{ ternary (replace "$" "$$" ($backup.s3.destination | default "")) "/backups" $toS3 | quote }}
          {{- if $toS3 }}
            - name: ENDPOINT
              value: {{ replace "$" "$$" ($backup.s3.endpoint | default "") | quote }}
            - name: REGION
              value: {{ replace "$" "$$" ($backup.s3.region | default "") | quote }}
          {{- if ne ($backup.s3.existingSecret | default "") "" }}
          envFrom:
            - secretRef:
                name: {{ $backup.s3.existingSecret | default "" | quote }}
          {{- end }}
          {{- end }}
          resources: {{- include "redis-ha.yaml" ($backup.resources | default dict) | nindent 12 }}
          {{- include "redis-ha.lib.securityContext" (dict "of" $pods "custom" false "Values" .Values) }}
          volumeMounts:
            - {name: config, mountPath: /readonly-config, readOnly: true}
            - {name: work, mountPath: /scratch}
            {{- if not $toS3 }}
            - {name: backups, mountPath: /backups}
            {{- end }}
      volumes:
        - name: config
          configMap:
            name: {{ .derived.names.configMap | quote }}
        - name: work
          emptyDir: {}
        {{- if .derived.hasTls }}
        - name: tls-certs
          secret:
            secretName: {{ .derived.tls.secretName | quote }}
        {{- end }}
        {{- if not $toS3 }}
        - name: backups
          persistentVolumeClaim:
            claimName: {{ $backup.existingClaim | quote }}
        {{- end }}
{{- end }}
