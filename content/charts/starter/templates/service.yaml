{{- $service := .Values.service -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "<CHARTNAME>.fullname" . }}
  labels: {{- include "<CHARTNAME>.labels" . | nindent 4 }}
spec:
  selector: {{- include "<CHARTNAME>.selectorLabels" . | nindent 4 }}
  type: {{ $service.type }}
  ports:
    - name: http
      protocol: TCP
      port: {{ $service.port }}
      {{- /* The name of the container's port in deployment.yaml. */}}
      targetPort: http
