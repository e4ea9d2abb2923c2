{{- define "stand-in.name" -}}
{{ .Values.nameOverride | default .Chart.Name }}
{{- end }}

{{- define "stand-in.fullname" -}}
{{- $name := include "stand-in.name" . }}
{{- $usual := contains $name .Release.Name | ternary .Release.Name (print .Release.Name "-" $name) }}
{{- .Values.fullnameOverride | default $usual | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The labels that say which chart made an object. */}}
{{- define "stand-in.origin" -}}
app.kubernetes.io/managed-by: {{ .Release.Service }}
app.kubernetes.io/version: {{ quote .Chart.AppVersion }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* The fields of a Pod's spec that choose its node. Takes the values that have them. */}}
{{- define "stand-in.placement" -}}
{{- range $field := list "nodeSelector" "tolerations" "affinity" }}
{{- with get $ $field }}
{{ $field }}: {{ toYaml . | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}

{{/* One of a HorizontalPodAutoscaler's metrics. Takes a resource and a percentage. */}}
{{- define "stand-in.utilization" -}}
- type: Resource
  resource:
    name: {{ first . }}
    target: {type: Utilization, averageUtilization: {{ last . }}}
{{- end }}
