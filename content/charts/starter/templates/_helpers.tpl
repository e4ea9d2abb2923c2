{{- /* Named templates for `include`. Helm renders no object from a file whose name starts with _. */}}

{{- /* The name of the release's objects: RELEASE-CHART, or only RELEASE if that has CHART in it. */}}
{{- define "<CHARTNAME>.fullname" }}
  {{- $application := coalesce .Values.nameOverride .Chart.Name }}
  {{- $name := .Release.Name }}
  {{- if not (contains $application $name) }}
    {{- $name = print $name "-" $application }}
  {{- end }}
  {{- coalesce .Values.fullnameOverride $name | include "<CHARTNAME>.shorten" }}
{{- end }}

{{- /* The application's name, which is the same in every release. */}}
{{- define "<CHARTNAME>.name" }}
  {{- coalesce .Values.nameOverride .Chart.Name | include "<CHARTNAME>.shorten" }}
{{- end }}

{{- /* CHART-VERSION. A version may contain +, but a label value may not. */}}
{{- define "<CHARTNAME>.chart" }}
  {{- $version := replace "+" "_" .Chart.Version }}
  {{- print .Chart.Name "-" $version | include "<CHARTNAME>.shorten" }}
{{- end }}

{{- /* The ServiceAccount that the Pods run as. */}}
{{- define "<CHARTNAME>.serviceAccountName" }}
  {{- $account := .Values.serviceAccount }}
  {{- if $account.name }}
    {{- $account.name }}
  {{- else if $account.create }}
    {{- include "<CHARTNAME>.fullname" . }}
  {{- else }}
    {{- "default" }}
  {{- end }}
{{- end }}

{{- /* The labels that select the Pods. A Deployment's selector is immutable, so they have no version. */}}
{{- define "<CHARTNAME>.selectorLabels" -}}
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/name: {{ include "<CHARTNAME>.name" . }}
{{- end }}

{{- /* The labels of every object. */}}
{{- define "<CHARTNAME>.labels" -}}
{{ include "<CHARTNAME>.selectorLabels" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- with .Chart.AppVersion }}
app.kubernetes.io/version: {{ quote . }}
{{- end }}
helm.sh/chart: {{ include "<CHARTNAME>.chart" . }}
{{- end }}

{{- /* Fits a string into a label value or a Service name: at most 63 characters, and no final dash. */}}
{{- define "<CHARTNAME>.shorten" }}
  {{- trimSuffix "-" (trunc 63 .) }}
{{- end }}
