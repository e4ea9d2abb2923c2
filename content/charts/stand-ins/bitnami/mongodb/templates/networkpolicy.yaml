{{- if .Values.networkPolicy.enabled }}
{{ include "stand-in.network-policy" (list . 27017) }}
{{- end }}
