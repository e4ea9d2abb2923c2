{{- $account := .Values.serviceAccount }}
{{- if $account.create -}}
apiVersion: v1
kind: ServiceAccount
automountServiceAccountToken: {{ $account.automount }}
metadata:
  name: {{ include "<CHARTNAME>.serviceAccountName" . }}
  labels: {{- include "<CHARTNAME>.labels" . | nindent 4 }}
  {{- if $account.annotations }}
  annotations: {{- toYaml $account.annotations | nindent 4 }}
  {{- end }}
{{- end }}
