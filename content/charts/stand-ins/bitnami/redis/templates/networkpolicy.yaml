{{- if .Values.networkPolicy.enabled }}
{{ include "stand-in.network-policy" (list . 6379) }}
{{- end }}
