{{- if and .Values.auth.enabled (not .Values.auth.existingSecret) }}
{{ include "stand-in.secret" . }}
data:
  {{ include "stand-in.password" (list . "redis-password" ((.Values.global.redis).password | default .Values.auth.password)) }}
{{- end }}
