{{- $autoscaling := .Values.autoscaling }}
{{- if $autoscaling.enabled }}
{{- $name := include "<CHARTNAME>.fullname" . }}
{{- $targets := dict "cpu" $autoscaling.targetCPUUtilizationPercentage "memory" $autoscaling.targetMemoryUtilizationPercentage -}}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $name }}
  labels: {{- include "<CHARTNAME>.labels" . | nindent 4 }}
spec:
  minReplicas: {{ $autoscaling.minReplicas }}
  maxReplicas: {{ $autoscaling.maxReplicas }}
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ $name }}
  {{- /* With two metrics, the one that needs more replicas decides. */}}
  metrics:
    {{- range $resource, $percent := $targets }}
    {{- if $percent }}
    - type: Resource
      resource:
        name: {{ $resource }}
        target:
          type: Utilization
          averageUtilization: {{ $percent }}
    {{- end }}
    {{- end }}
{{- end }}
