{{- define "nginx.image" -}}
user: 1001
{{- if .Values.staticSiteConfigmap }}
files:
  /etc/nginx/conf.d/default.conf: "server { listen 8080; root /app; }"
{{- end }}
{{- end }}

{{- $name := include "stand-in.fullname" . }}
{{- $site := .Values.staticSiteConfigmap }}
{{- include "stand-in.web-server" (dict "root" . "name" $name "settings" .Values
  "container" "nginx" "description" (include "nginx.image" .)) }}
        readinessProbe:
          httpGet: {path: /, port: http}
          initialDelaySeconds: 5
          periodSeconds: 5
        {{- with .Values.extraEnvVars }}
        env: {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- if or .Values.serverBlock $site }}
        volumeMounts:
        {{- if .Values.serverBlock }}
        - {name: nginx-server-block, mountPath: /opt/bitnami/nginx/conf/server_blocks}
        {{- end }}
        {{- if $site }}
        - {name: staticsite, mountPath: /app}
        {{- end }}
      volumes:
      {{- if .Values.serverBlock }}
      - name: nginx-server-block
        configMap: {name: {{ $name }}-server-block}
      {{- end }}
      {{- if $site }}
      - name: staticsite
        configMap: {name: {{ $site }}}
      {{- end }}
      {{- end }}
