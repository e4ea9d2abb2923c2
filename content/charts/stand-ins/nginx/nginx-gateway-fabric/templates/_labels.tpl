{{- define "gateway-fabric.selector" -}}
app.kubernetes.io/instance: {{ quote .Release.Name }}
app.kubernetes.io/name: {{ include "stand-in.name" . }}
{{- end }}

{{- define "gateway-fabric.labels" -}}
{{ include "gateway-fabric.selector" . }}
{{ include "stand-in.origin" . }}
{{- end }}
