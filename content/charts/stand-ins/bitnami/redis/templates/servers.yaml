{{- if not (has .Values.architecture (list "standalone" "replication")) }}
{{- fail "architecture must be standalone or replication" }}
{{- end }}
{{- $name := include "stand-in.fullname" . }}
{{- include "stand-in.headless-service" (dict "root" . "name" (print $name "-headless") "portName" "tcp-redis" "port" 6379) }}
---
{{ include "redis.servers" (dict "root" . "name" (print $name "-master") "role" "master" "settings" .Values.master "replicas" 1) }}
{{- if eq .Values.architecture "replication" }}
---
{{ include "redis.servers" (dict "root" . "name" (print $name "-replicas") "role" "replica" "settings" .Values.replica
  "replicas" .Values.replica.replicaCount) }}
{{- end }}
