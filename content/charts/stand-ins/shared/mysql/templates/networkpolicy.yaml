{{- if .Values.networkPolicy.enabled }}
{{ include "stand-in.network-policy" (list . 3306) }}
{{- end }}
