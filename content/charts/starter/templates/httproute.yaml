{{- $route := .Values.httpRoute }}
{{- if $route.enabled }}
{{- $name := include "<CHARTNAME>.fullname" . -}}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ $name }}
  labels: {{- include "<CHARTNAME>.labels" . | nindent 4 }}
  {{- if $route.annotations }}
  annotations: {{- toYaml $route.annotations | nindent 4 }}
  {{- end }}
spec:
  {{- range $field, $value := pick $route "hostnames" "parentRefs" }}
  {{- if $value }}
  {{ $field }}: {{- toYaml $value | nindent 4 }}
  {{- end }}
  {{- end }}
  {{- /* Every rule routes to the chart's Service. One without matches gets all requests. */}}
  rules:
    {{- range $rule := $route.rules }}
    - backendRefs:
        - name: {{ $name }}
          port: {{ $.Values.service.port }}
          weight: 1
      {{- range $field, $value := pick $rule "filters" "matches" }}
      {{- if $value }}
      {{ $field }}: {{- toYaml $value | nindent 8 }}
      {{- end }}
      {{- end }}
    {{- end }}
{{- end }}
