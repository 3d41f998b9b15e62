{{- $redis := .Subcharts.redis -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-application
spec:
  selector:
    matchLabels: {app: application, release: {{ quote .Release.Name }}}
  template:
    metadata:
      labels: {app: application, release: {{ quote .Release.Name }}}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: application
          image: {{ quote .Values.image }}
          env:
            - name: REDIS_HOST
              value: {{ include "redis-ha.host" $redis | quote }}
            - name: REDIS_PORT
              value: {{ include "redis-ha.port" $redis | quote }}
            {{- with include "redis-ha.secretName" $redis }}
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  name: {{ quote . }}
                  key: {{ include "redis-ha.secretKey" $redis | quote }}
            {{- end }}
          command:
            - sh
            - -c
            - |
              trap exit TERM
              while sleep 0.2; do timeout 10 redis-cli -h "$REDIS_HOST" -p "$REDIS_PORT" incr visits 2>&1 || echo failed; done
          resources:
            requests: {cpu: 10m, memory: 16Mi}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
