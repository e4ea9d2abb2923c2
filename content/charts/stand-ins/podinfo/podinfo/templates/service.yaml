{{- if .Values.service.enabled }}
apiVersion: v1
kind: Service
{{ include "podinfo.metadata" . }}
spec:
  type: {{ .Values.service.type }}
  selector: {app.kubernetes.io/name: {{ include "stand-in.fullname" . }}}
  ports:
  - name: http
    port: {{ .Values.service.externalPort }}
    targetPort: http
    {{- if and (eq .Values.service.type "NodePort") .Values.service.nodePort }}
    nodePort: {{ .Values.service.nodePort }}
    {{- end }}
  - {name: grpc, port: 9999, targetPort: grpc}
{{- end }}
