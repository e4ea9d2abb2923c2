{{- define "podinfo.metadata" -}}
metadata:
  name: {{ include "stand-in.fullname" . }}
  namespace: {{ quote .Release.Namespace }}
  labels:
    app.kubernetes.io/name: {{ include "stand-in.fullname" . }}
    {{- include "stand-in.origin" . | nindent 4 }}
{{- end }}
