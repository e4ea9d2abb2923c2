{{- define "redis.secret" -}}
{{ .Values.auth.existingSecret | default (include "stand-in.fullname" .) }}
{{- end }}

{{- define "redis.secret-key" -}}
{{ and .Values.auth.existingSecret .Values.auth.existingSecretPasswordKey | default "redis-password" }}
{{- end }}

{{/* The Service and the StatefulSet of a component, which also has a number of replicas. */}}
{{- define "redis.servers" -}}
{{- $name := include "stand-in.fullname" .root }}
{{- $service := .settings.service }}
{{- $servers := dict "root" .root "name" .name "role" .role "settings" .settings
  "container" "redis" "description" "dataDir: {path: /data}" "volume" "redis-data" "dataPath" "/data"
  "portName" "tcp-redis" "port" $service.ports.redis "targetPort" "redis" "nodePort" $service.nodePorts.redis }}
{{- include "stand-in.service" $servers }}
---
apiVersion: apps/v1
kind: StatefulSet
{{ include "stand-in.metadata" $servers }}
spec:
  replicas: {{ .replicas }}
  serviceName: {{ $name }}-headless
  {{- include "stand-in.pod" $servers | nindent 2 }}
        args:
        - redis-server
        - --appendonly
        - "yes"
        {{- if eq .role "replica" }}
        - --replicaof
        - {{ $name }}-master-0.{{ $name }}-headless
        - "6379"
        - --replica-read-only
        - "yes"
        {{- end }}
        ports:
        - {name: redis, containerPort: 6379}
        env:
        {{- if .root.Values.auth.enabled }}
        {{- include "stand-in.from-secret" (list "REDIS_PASSWORD" (include "redis.secret" .root) (include "redis.secret-key" .root)) | nindent 8 }}
        {{- else }}
        - {name: ALLOW_EMPTY_PASSWORD, value: "yes"}
        {{- end }}
        readinessProbe:
          tcpSocket: {port: redis}
          initialDelaySeconds: 20
          periodSeconds: 5
        {{- include "stand-in.storage" $servers }}
{{- end }}
