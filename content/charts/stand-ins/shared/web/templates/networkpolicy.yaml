{{- if .Values.networkPolicy.enabled }}
{{ include "stand-in.network-policy" (list . 8080) }}
{{- end }}
