{{- if .Values.ingress.enabled }}
{{- $backend := dict "name" (include "stand-in.fullname" .) "port" (dict "number" .Values.service.externalPort) }}
apiVersion: networking.k8s.io/v1
kind: Ingress
{{ include "podinfo.metadata" . }}
  {{- with .Values.ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- with .Values.ingress.tls }}
  tls: {{- toYaml . | nindent 2 }}
  {{- end }}
  rules:
  {{- range .Values.ingress.hosts }}
  - host: {{ quote .host }}
    http:
      paths:
      {{- range .paths }}
      - path: {{ .path }}
        pathType: {{ .pathType }}
        backend:
          service: {{- toYaml $backend | nindent 12 }}
      {{- end }}
  {{- end }}
{{- end }}
