{{- if and .Values.initdbScripts (not .Values.initdbScriptsConfigMap) }}
apiVersion: v1
kind: ConfigMap
{{ include "stand-in.metadata" (dict "root" . "name" (print (include "stand-in.fullname" .) "-init-scripts")) }}
data: {{- tpl (toYaml .Values.initdbScripts) . | nindent 2 }}
{{- end }}
