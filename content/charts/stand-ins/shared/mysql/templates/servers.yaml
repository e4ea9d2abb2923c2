{{- if not (has .Values.architecture (list "standalone" "replication")) }}
{{- fail "architecture must be standalone or replication" }}
{{- end }}
{{- $name := include "stand-in.fullname" . }}
{{- $ownScripts := and .Values.initdbScripts (print $name "-init-scripts") }}
{{- include "<CHARTNAME>.servers" (dict "root" . "name" (include "<CHARTNAME>.primary" .) "role" "primary" "settings" .Values.primary
  "replicas" 1 "container" "<CHARTNAME>" "volume" "data" "dataPath" "/bitnami/<CHARTNAME>"
  "initScripts" (or .Values.initdbScriptsConfigMap $ownScripts)) }}
{{- if eq .Values.architecture "replication" }}
---
{{ include "<CHARTNAME>.servers" (dict "root" . "name" (print $name "-secondary") "role" "secondary" "settings" .Values.secondary
  "replicas" .Values.secondary.replicaCount "container" "<CHARTNAME>" "volume" "data" "dataPath" "/bitnami/<CHARTNAME>") }}
{{- end }}
