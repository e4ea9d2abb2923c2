{{- if not .Values.existingSecret }}
{{ include "stand-in.secret" . }}
data:
  {{ include "stand-in.password" (list . "wordpress-password" .Values.wordpressPassword) }}
{{- end }}
{{- if not (or .Values.mariadb.enabled .Values.externalDatabase.existingSecret) }}
---
apiVersion: v1
kind: Secret
{{ include "stand-in.metadata" (dict "root" . "name" (print (include "stand-in.fullname" .) "-externaldb")) }}
data:
  mariadb-password: {{ .Values.externalDatabase.password | toString | b64enc | quote }}
{{- end }}
