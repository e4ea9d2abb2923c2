{{- $name := include "stand-in.fullname" . -}}
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-service-test
  namespace: {{ quote .Release.Namespace }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  containers:
  - name: curl
    image: curlimages/curl
    command: [curl, -fsS, "http://{{ $name }}:{{ .Values.service.externalPort }}/version"]
