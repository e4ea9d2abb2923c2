{{/* The name of the primary's StatefulSet and Service. */}}
{{- define "<CHARTNAME>.primary" -}}
{{ include "stand-in.fullname" . }}{{ if eq .Values.architecture "replication" }}-primary{{ end }}
{{- end }}

{{/* The Services and the StatefulSet of a component, which also has a number of replicas. */}}
{{- define "<CHARTNAME>.servers" -}}
{{- $auth := .root.Values.auth }}
{{- $secret := $auth.existingSecret | default (include "stand-in.fullname" .root) }}
{{- $prefix := upper "<CHARTNAME>" }}
{{- $service := .settings.service }}
{{- include "stand-in.service" (dict "root" .root "name" .name "role" .role "settings" .settings
  "portName" "mysql" "port" $service.ports.mysql "targetPort" "mysql" "nodePort" $service.nodePorts.mysql) }}
---
{{ include "stand-in.headless-service" (dict "root" .root "name" (print .name "-headless") "role" .role "portName" "mysql" "port" 3306) }}
---
apiVersion: apps/v1
kind: StatefulSet
{{ include "stand-in.metadata" . }}
spec:
  replicas: {{ .replicas }}
  serviceName: {{ .name }}-headless
  {{- include "stand-in.pod" . | nindent 2 }}
        ports:
        - {name: mysql, containerPort: 3306}
        env:
        {{- include "stand-in.from-secret" (list (print $prefix "_ROOT_PASSWORD") $secret "<CHARTNAME>-root-password") | nindent 8 }}
        {{- with $auth.username }}
        - {name: {{ $prefix }}_USER, value: {{ quote . }}}
        {{- include "stand-in.from-secret" (list (print $prefix "_PASSWORD") $secret "<CHARTNAME>-password") | nindent 8 }}
        {{- end }}
        - {name: {{ $prefix }}_DATABASE, value: {{ quote $auth.database }}}
        {{- $login := printf `-uroot -p"$%s_ROOT_PASSWORD"` $prefix }}
        {{- $admin := eq $prefix "MYSQL" | ternary "mysqladmin" "mariadb-admin" }}
        readinessProbe:
          exec:
            command: [bash, -c, '{{ $admin }} status {{ $login }}']
          initialDelaySeconds: 5
        {{- if eq .role "secondary" }}
        lifecycle:
          postStart:
            exec:
              command:
              - bash
              - -c
              - |
                until {{ $admin }} ping {{ $login }}; do sleep 1; done
                <CHARTNAME> {{ $login }} -e "stop slave; change master to master_host='{{ include "<CHARTNAME>.primary" .root }}',
                  master_user='root', master_password='${{ $prefix }}_ROOT_PASSWORD'; start slave"
        {{- end }}
        {{- include "stand-in.storage" . }}
{{- end }}
