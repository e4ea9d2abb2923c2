apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  name: {{ .Values.nginxGateway.gatewayClassName }}
  labels: {{- include "gateway-fabric.labels" . | nindent 4 }}
spec:
  controllerName: gateway.nginx.org/nginx-gateway-controller
