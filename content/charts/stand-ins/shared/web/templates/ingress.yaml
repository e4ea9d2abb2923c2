{{- if .Values.ingress.enabled }}
{{- $name := include "stand-in.fullname" . }}
apiVersion: networking.k8s.io/v1
kind: Ingress
{{ include "stand-in.metadata" (dict "root" . "name" $name) }}
  {{- with .Values.ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.ingressClassName }}
  ingressClassName: {{ . }}
  {{- end }}
  rules:
  - host: {{ quote .Values.ingress.hostname }}
    http:
      paths:
      - path: {{ .Values.ingress.path }}
        pathType: {{ .Values.ingress.pathType }}
        backend:
          service:
            name: {{ $name }}
            port: {name: http}
{{- end }}
