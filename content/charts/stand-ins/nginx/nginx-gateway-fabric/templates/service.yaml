{{- $service := .Values.nginx.service }}
{{- /* Before version 2, the real chart had this one Service too, and its values were at the top. */}}
{{- $type := and (semverCompare "<2" .Chart.Version) (.Values.service).type | default $service.type -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "stand-in.fullname" . }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "gateway-fabric.labels" . | nindent 4 }}
spec:
  type: {{ $type }}
  {{- if ne $type "ClusterIP" }}
  externalTrafficPolicy: {{ $service.externalTrafficPolicy }}
  {{- end }}
  selector: {{- include "gateway-fabric.selector" . | nindent 4 }}
  ports:
  {{- range $name, $port := dict "http" 80 "https" 443 }}
  - name: {{ $name }}
    port: {{ $port }}
    {{- range and (ne $type "ClusterIP") $service.nodePorts | default list }}
    {{- if eq (int .listenerPort) $port }}
    nodePort: {{ .port }}
    {{- end }}
    {{- end }}
  {{- end }}
