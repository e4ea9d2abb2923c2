{{- define "wordpress.image" -}}
like: wordpress
user: 1001
listens: [8080]
knownInputs: [$WORDPRESS_USERNAME, $WORDPRESS_PASSWORD]
# The other routes would create a missing database, which Bitnami's image doesn't do.
routes:
- path: /wp-login.php
  body: "Orrery doesn't run WordPress, so there is no login.\n"
  calls:
  - name: database
    url: {{ `"mysql://{{$WORDPRESS_DB_USER}}:{{$WORDPRESS_DB_PASSWORD}}@{{$WORDPRESS_DB_HOST}}/{{$WORDPRESS_DB_NAME}}"` }}
    query: select 1
  onFailure: {status: 500, body: {{ `"{{@error}}\n"` }}}
{{- end }}

{{- $name := include "stand-in.fullname" . }}
{{- $site := dict "root" . "name" $name "settings" .Values "container" "wordpress" "description" (include "wordpress.image" .) }}

{{- $database := .Values.externalDatabase }}
{{- $secret := "" }}
{{- if .Values.mariadb.enabled }}
{{- $mariadb := .Subcharts.mariadb }}
{{- $auth := $mariadb.Values.auth }}
{{- $database = dict "host" (include "mariadb.primary" $mariadb) "port" $mariadb.Values.primary.service.ports.mysql
  "database" $auth.database "user" $auth.username }}
{{- $secret = $auth.existingSecret | default (include "stand-in.fullname" $mariadb) }}
{{- else }}
{{- $secret = $database.existingSecret | default (print $name "-externaldb") }}
{{- end }}

{{- include "stand-in.web-server" $site }}
        readinessProbe:
          httpGet: {path: /wp-login.php, port: http}
          initialDelaySeconds: 30
        env:
        - {name: WORDPRESS_DB_HOST, value: "{{ $database.host }}:{{ $database.port }}"}
        - {name: WORDPRESS_DB_NAME, value: {{ quote $database.database }}}
        - {name: WORDPRESS_DB_USER, value: {{ quote $database.user }}}
        {{- include "stand-in.from-secret" (list "WORDPRESS_DB_PASSWORD" $secret "mariadb-password") | nindent 8 }}
        - {name: WORDPRESS_USERNAME, value: {{ quote .Values.wordpressUsername }}}
        {{- include "stand-in.from-secret" (list "WORDPRESS_PASSWORD" (.Values.existingSecret | default $name) "wordpress-password") | nindent 8 }}
        {{- with .Values.extraEnvVars }}{{ toYaml . | nindent 8 }}{{ end }}
        volumeMounts:
        - {name: wordpress-data, mountPath: /bitnami/wordpress}
      volumes:
      - name: wordpress-data
        {{ include "stand-in.data-source" $site }}
