{{/* The HAProxy pods, which lead clients to the master. */}}

{{- define "redis-ha.haproxy-deployment.certificates" }}
            {{- if .derived.proxyHasMemberCertificates }}
            - name: tls-certs
              mountPath: /tls-certs
              readOnly: true
            {{- end }}
{{- end }}

{{- define "redis-ha.haproxy-deployment.volumeMounts" }}
            - name: data
              mountPath: /usr/local/etc/haproxy
            - name: shared-socket
              mountPath: /run/haproxy
            {{- if .haproxy.hasTls }}
            - name: pemfile
              mountPath: {{ .given.tls.certMountPath | quote }}
            {{- end }}
{{- end }}
