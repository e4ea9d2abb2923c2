{{- if not .Values.auth.existingSecret }}
{{ include "stand-in.secret" . }}
data:
  {{ include "stand-in.password" (list . "<CHARTNAME>-root-password" .Values.auth.rootPassword) }}
  {{- if or .Values.auth.username (eq "<CHARTNAME>" "mysql") }}
  {{ include "stand-in.password" (list . "<CHARTNAME>-password" .Values.auth.password) }}
  {{- end }}
{{- end }}
