{{- if .Values.serverBlock }}
apiVersion: v1
kind: ConfigMap
{{ include "stand-in.metadata" (dict "root" . "name" (print (include "stand-in.fullname" .) "-server-block")) }}
data:
  server-block.conf: {{ tpl .Values.serverBlock . | quote }}
{{- end }}
