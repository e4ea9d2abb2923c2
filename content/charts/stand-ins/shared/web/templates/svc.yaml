{{- $service := .Values.service }}
{{- include "stand-in.service" (dict "root" . "name" (include "stand-in.fullname" .) "settings" .Values
  "portName" "http" "port" $service.ports.http "targetPort" "http" "nodePort" $service.nodePorts.http) }}
