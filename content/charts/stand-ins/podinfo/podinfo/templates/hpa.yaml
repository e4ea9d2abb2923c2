{{- if .Values.hpa.enabled }}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
{{ include "podinfo.metadata" . }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ include "stand-in.fullname" . }}}
  minReplicas: {{ .Values.replicaCount }}
  maxReplicas: {{ .Values.hpa.maxReplicas }}
  {{- with .Values.hpa.cpu }}
  metrics: {{- include "stand-in.utilization" (list "cpu" .) | nindent 2 }}
  {{- end }}
{{- end }}
