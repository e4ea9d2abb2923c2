{{- if and .Values.auth.enabled (not .Values.auth.existingSecret) }}
{{ include "stand-in.secret" . }}
data:
  {{ include "stand-in.password" (list . "mongodb-root-password" .Values.auth.rootPassword) }}
{{- end }}
