{{/* A web server's Deployment, up to its probes. Takes a component, as stand-in.pod does. */}}
{{- define "stand-in.web-server" -}}
apiVersion: apps/v1
kind: Deployment
{{ include "stand-in.metadata" . }}
spec:
  {{- if not .settings.autoscaling.enabled }}
  replicas: {{ .settings.replicaCount }}
  {{- end }}
  {{- include "stand-in.pod" . | nindent 2 }}
        ports:
        - {name: http, containerPort: 8080}
        livenessProbe:
          tcpSocket: {port: http}
          initialDelaySeconds: 30
{{- end }}
