{{- /* Only `helm test` creates this Pod. The test passes if wget gets a page from the Service. */}}
{{- $service := include "<CHARTNAME>.fullname" . -}}
apiVersion: v1
kind: Pod
metadata:
  name: {{ $service }}-test-connection
  annotations:
    helm.sh/hook: test
  labels: {{- include "<CHARTNAME>.labels" . | nindent 4 }}
spec:
  restartPolicy: Never
  containers:
    - name: wget
      image: busybox
      command: [wget]
      args: ["{{ $service }}:{{ .Values.service.port }}"]
