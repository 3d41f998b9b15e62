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
  jobTemplate:
    spec:
      backoffLimit: 2
      activeDeadlineSeconds: {{ $backup.timeout }}
      template:
        metadata:
          labels: {{- include "redis-ha.yaml" .derived.labels.backup | nindent 12 }}
          {{- if $backup.podAnnotations }}
          annotations: {{- include "redis-ha.yaml" ($backup.podAnnotations | default dict) | nindent 12 }}
          {{- end }}
        spec:
          restartPolicy: Never
          serviceAccountName: {{ .derived.names.serviceAccount | quote }}
          automountServiceAccountToken: false
          {{- /* rclone would read the variables of a Service named rclone as its options. */}}
          enableServiceLinks: false
          terminationGracePeriodSeconds: 1
          securityContext: {{- include "redis-ha.yaml" $pods.securityContext | nindent 12 }}
          {{- if .Values.imagePullSecrets }}
          imagePullSecrets: {{- include "redis-ha.yaml" .Values.imagePullSecrets | nindent 12 }}
          {{- end }}
          {{- if $pods.nodeSelector }}
          nodeSelector: {{- include "redis-ha.yaml" $pods.nodeSelector | nindent 12 }}
          {{- end }}
          {{- if $pods.tolerations }}
          tolerations: {{- include "redis-ha.yaml" $pods.tolerations | nindent 12 }}
          {{- end }}
          initContainers:
          - name: dump
            image: {{ printf "%v:%v" .Values.image.repository .Values.image.tag | quote }}
            imagePullPolicy: {{ .Values.image.pullPolicy | quote }}
            command: [sh, /readonly-config/backup.sh, dump]
            {{- if .derived.hasPasswords }}
            env:
            {{- include "redis-ha.lib.passwords" . }}
            {{- end }}
            resources: {{- include "redis-ha.yaml" ($backup.resources | default dict) | nindent 14 }}
            securityContext: {{- include "redis-ha.yaml" $pods.containerSecurityContext | nindent 14 }}
            volumeMounts:
            - {name: config, mountPath: /readonly-config, readOnly: true}
            - {name: work, mountPath: /scratch}
            {{- if .derived.hasTls }}
            - {name: tls-certs, mountPath: /tls-certs, readOnly: true}
            {{- end }}
          containers:
          - name: store
            image: {{ printf "%v:%v" $backup.image.repository $backup.image.tag | quote }}
            imagePullPolicy: {{ .Values.image.pullPolicy | quote }}
            command: [sh, /readonly-config/backup.sh, store]
            env:
            - name: OWNER
              value: {{ printf "%v_%v" .derived.names.namespace .derived.names.full | quote }}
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
            resources: {{- include "redis-ha.yaml" ($backup.resources | default dict) | nindent 14 }}
            securityContext: {{- include "redis-ha.yaml" $pods.containerSecurityContext | nindent 14 }}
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
