{{- define "apache.image" -}}
like: httpd
user: 1001
listens: [8080]
staticFiles:
  root: /app
  server: Apache
  index: "<html><body><h1>It works!</h1></body></html>\n"
{{- end }}

{{- include "stand-in.web-server" (dict "root" . "name" (include "stand-in.fullname" .) "settings" .Values
  "container" "apache" "description" (include "apache.image" .)) }}
        readinessProbe:
          httpGet: {path: /, port: http}
          initialDelaySeconds: 30
        {{- with .Values.extraEnvVars }}
        env: {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.htdocsConfigMap }}
        volumeMounts:
        - {name: htdocs, mountPath: /app}
      volumes:
      - name: htdocs
        configMap: {name: {{ . }}}
      {{- end }}
