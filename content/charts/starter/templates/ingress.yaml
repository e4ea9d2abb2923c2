{{- $ingress := .Values.ingress }}
{{- if $ingress.enabled }}
{{- $name := include "<CHARTNAME>.fullname" . }}
{{- $port := .Values.service.port -}}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  labels: {{- include "<CHARTNAME>.labels" . | nindent 4 }}
  {{- if $ingress.annotations }}
  annotations: {{- toYaml $ingress.annotations | nindent 4 }}
  {{- end }}
spec:
  {{- if $ingress.className }}
  ingressClassName: {{ $ingress.className }}
  {{- end }}
  {{- /* Every path of every host routes to the chart's Service. */}}
  rules:
    {{- range $rule := $ingress.hosts }}
    - host: {{ quote $rule.host }}
      http:
        paths:
          {{- range $path := $rule.paths }}
          - backend:
              service:
                name: {{ $name }}
                port:
                  number: {{ $port }}
            path: {{ $path.path }}
            {{- if $path.pathType }}
            pathType: {{ $path.pathType }}
            {{- end }}
          {{- end }}
    {{- end }}
  {{- if $ingress.tls }}
  tls:
    {{- range $certificate := $ingress.tls }}
    - secretName: {{ $certificate.secretName }}
      hosts: {{ toJson $certificate.hosts }}
    {{- end }}
  {{- end }}
{{- end }}
