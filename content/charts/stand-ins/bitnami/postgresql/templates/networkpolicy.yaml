{{- if .Values.primary.networkPolicy.enabled }}
{{ include "stand-in.network-policy" (list . 5432) }}
{{- end }}
