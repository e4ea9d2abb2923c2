{{- define "mongodb.image" -}}
like: mongo
user: 1001
dataDir: {path: /bitnami/mongodb/data/db}
database:
  settings: [{{ `"user {{$MONGODB_ROOT_USER}} {{$MONGODB_ROOT_PASSWORD}}"` }}]
{{- end }}

{{- $name := include "stand-in.fullname" . }}
{{- $service := .Values.service }}
{{- $server := dict "root" . "name" $name "role" "mongodb" "settings" .Values
  "container" "mongodb" "description" (include "mongodb.image" .)
  "portName" "mongodb" "port" $service.ports.mongodb "targetPort" "mongodb" "nodePort" $service.nodePorts.mongodb }}
{{- include "stand-in.service" $server }}
---
apiVersion: apps/v1
kind: Deployment
{{ include "stand-in.metadata" $server }}
spec:
  replicas: 1
  {{- include "stand-in.pod" $server | nindent 2 }}
        ports:
        - {name: mongodb, containerPort: 27017}
        {{- if .Values.auth.enabled }}
        env:
        - {name: MONGODB_ROOT_USER, value: {{ quote .Values.auth.rootUser }}}
        {{- $secret := .Values.auth.existingSecret | default $name }}
        {{- include "stand-in.from-secret" (list "MONGODB_ROOT_PASSWORD" $secret "mongodb-root-password") | nindent 8 }}
        {{- end }}
        readinessProbe:
          tcpSocket: {port: mongodb}
          initialDelaySeconds: 5
        volumeMounts:
        - {name: datadir, mountPath: /bitnami/mongodb}
      volumes:
      - name: datadir
        {{ include "stand-in.data-source" $server }}
{{- with include "stand-in.own-claim" $server }}
---
{{ . }}
{{- end }}
