{{- define "postgresql.image" -}}
database:
  settings:
  - local-auth md5
  {{- if include "postgresql.user" . }}
  - {{ `"user postgres {{$POSTGRES_POSTGRES_PASSWORD}}"` }}
  - {{ `"user {{$POSTGRES_USER}} {{$POSTGRES_PASSWORD}}"` }}
  {{- else }}
  - {{ `"user postgres {{$POSTGRES_PASSWORD}}"` }}
  {{- end }}
  - {{ `"database {{$POSTGRES_DATABASE|postgres}}"` }}
{{- end }}

{{- $name := include "stand-in.fullname" . }}
{{- $secret := include "postgresql.secret" . }}
{{- $service := .Values.primary.service }}
{{- $initdb := .Values.primary.initdb }}
{{- $primary := dict "root" . "name" $name "role" "primary" "settings" .Values.primary
  "container" "postgresql" "description" (include "postgresql.image" .) "volume" "data" "dataPath" "/bitnami/postgresql"
  "initScripts" (or $initdb.scriptsConfigMap (and $initdb.scripts (print $name "-init-scripts")))
  "portName" "tcp-postgresql" "port" $service.ports.postgresql "targetPort" "tcp-postgresql" "nodePort" $service.nodePorts.postgresql }}
{{- include "stand-in.service" $primary }}
---
{{ include "stand-in.headless-service" (dict "root" . "name" (print $name "-hl") "role" "primary" "portName" "tcp-postgresql" "port" 5432) }}
---
apiVersion: apps/v1
kind: StatefulSet
{{ include "stand-in.metadata" $primary }}
spec:
  replicas: 1
  serviceName: {{ $name }}-hl
  {{- include "stand-in.pod" $primary | nindent 2 }}
        ports:
        - {name: tcp-postgresql, containerPort: 5432}
        env:
        {{- with include "postgresql.user" . }}
        - {name: POSTGRES_USER, value: {{ quote . }}}
        {{- include "stand-in.from-secret" (list "POSTGRES_PASSWORD" $secret "password") | nindent 8 }}
        {{- include "stand-in.from-secret" (list "POSTGRES_POSTGRES_PASSWORD" $secret "postgres-password") | nindent 8 }}
        {{- else }}
        {{- include "stand-in.from-secret" (list "POSTGRES_PASSWORD" $secret "postgres-password") | nindent 8 }}
        {{- end }}
        {{- with include "postgresql.auth" (list . "database") }}
        - {name: POSTGRES_DATABASE, value: {{ quote . }}}
        {{- end }}
        readinessProbe:
          exec:
            command: [pg_isready, -h, 127.0.0.1]
          initialDelaySeconds: 5
        {{- include "stand-in.storage" $primary }}
{{- if and $initdb.scripts (not $initdb.scriptsConfigMap) }}
---
apiVersion: v1
kind: ConfigMap
{{ include "stand-in.metadata" (dict "root" . "name" $primary.initScripts) }}
data: {{- tpl (toYaml $initdb.scripts) . | nindent 2 }}
{{- end }}
