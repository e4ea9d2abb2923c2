{{- if not (include "postgresql.auth" (list . "existingSecret")) }}
{{- $password := include "postgresql.auth" (list . "postgresPassword") }}
{{- if eq (include "postgresql.auth" (list . "username")) "postgres" }}
{{- $password = include "postgresql.auth" (list . "password") | default $password }}
{{- end }}
{{ include "stand-in.secret" . }}
data:
  {{ include "stand-in.password" (list . "postgres-password" $password) }}
  {{- if include "postgresql.user" . }}
  {{ include "stand-in.password" (list . "password" (include "postgresql.auth" (list . "password"))) }}
  {{- end }}
{{- end }}
