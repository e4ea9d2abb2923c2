{{- if .Values.autoscaling.enabled }}
{{- $name := include "stand-in.fullname" . }}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
{{ include "stand-in.metadata" (dict "root" . "name" $name) }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ $name }}}
  minReplicas: {{ .Values.autoscaling.minReplicas }}
  maxReplicas: {{ .Values.autoscaling.maxReplicas }}
  metrics:
  {{- with .Values.autoscaling.targetCPU }}{{ include "stand-in.utilization" (list "cpu" .) | nindent 2 }}{{ end }}
  {{- with .Values.autoscaling.targetMemory }}{{ include "stand-in.utilization" (list "memory" .) | nindent 2 }}{{ end }}
{{- end }}
