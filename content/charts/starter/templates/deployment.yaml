{{- $labels := include "<CHARTNAME>.labels" . }}
{{- $tag := coalesce .Values.image.tag .Chart.AppVersion }}

{{- /* Values that are copied unchanged into the container or the Pod, unless they are empty. */}}
{{- $containerFields := pick .Values "livenessProbe" "readinessProbe" "resources" "securityContext" "volumeMounts" }}
{{- $podFields := pick .Values "affinity" "imagePullSecrets" "nodeSelector" "tolerations" "volumes" }}
{{- $_ := set $podFields "securityContext" .Values.podSecurityContext -}}

apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "<CHARTNAME>.fullname" . }}
  labels: {{- nindent 4 $labels }}
spec:
  {{- /* With an autoscaler, a fixed count would undo its work at each upgrade. */}}
  {{- if empty .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicaCount }}
  {{- end }}
  selector:
    matchLabels: {{- include "<CHARTNAME>.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- nindent 8 $labels }}
        {{- range $key, $value := .Values.podLabels }}
        {{- dict $key $value | toYaml | nindent 8 }}
        {{- end }}
      {{- if .Values.podAnnotations }}
      annotations: {{- toYaml .Values.podAnnotations | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ include "<CHARTNAME>.serviceAccountName" . }}
      containers:
        - name: {{ .Chart.Name }}
          image: "{{ .Values.image.repository }}:{{ $tag }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - name: http
              protocol: TCP
              containerPort: {{ .Values.service.port }}
          {{- range $field, $value := $containerFields }}
          {{- if $value }}
          {{ $field }}: {{- toYaml $value | nindent 12 }}
          {{- end }}
          {{- end }}
      {{- range $field, $value := $podFields }}
      {{- if $value }}
      {{ $field }}: {{- toYaml $value | nindent 8 }}
      {{- end }}
      {{- end }}
