{{- $name := include "stand-in.fullname" . -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "gateway-fabric.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.nginx.replicas }}
  selector:
    matchLabels: {{- include "gateway-fabric.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "gateway-fabric.selector" . | nindent 8 }}
      annotations:
        orrery.dev/images: |
          nginx-gateway:
            listens: [80, 443]
            knownInputs: [--service]
            logs: ["Orrery's Gateway controller serves the Gateways in this Pod. It logs errors, but has no access log."]
    spec:
      containers:
      - name: nginx-gateway
        # Orrery runs its Gateway controller while a Pod has this image.
        image: registry.orrery.example/gateway-controller:{{ .Chart.AppVersion }}
        args: [--service={{ $name }}]
        ports:
        - {name: http, containerPort: 80}
        - {name: https, containerPort: 443}
        readinessProbe:
          tcpSocket: {port: http}
          initialDelaySeconds: 3
        securityContext:
          runAsUser: 101
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
