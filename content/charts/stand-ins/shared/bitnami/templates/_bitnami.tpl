{{/*
Most of these templates take a component of the chart, which is a dictionary:
  root      The chart's dot
  name      The name of the object
  role      The value of the label app.kubernetes.io/component, if it has one
  settings  The values that configure it
*/}}

{{- define "stand-in.selector" -}}
app.kubernetes.io/instance: {{ quote .root.Release.Name }}
app.kubernetes.io/name: {{ include "stand-in.name" .root }}
{{- with .role }}
app.kubernetes.io/component: {{ . }}
{{- end }}
{{- end }}

{{- define "stand-in.labels" -}}
{{ include "stand-in.selector" . }}
{{ include "stand-in.origin" .root }}
{{- with .root.Values.commonLabels }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "stand-in.metadata" -}}
metadata:
  name: {{ .name }}
  namespace: {{ quote .root.Release.Namespace }}
  labels: {{- include "stand-in.labels" . | nindent 4 }}
{{- end }}

{{- define "stand-in.image" -}}
{{ .Values.global.imageRegistry | default .Values.image.registry }}/{{ .Values.image.repository }}:{{ .Values.image.tag }}
{{- end }}

{{/*
A workload's selector and its Pod template, up to the first fields of its container.
The component also has the name of that container, and may have a description of Bitnami's image.
*/}}
{{- define "stand-in.pod" -}}
selector:
  matchLabels: {{- include "stand-in.selector" . | nindent 4 }}
template:
  metadata:
    labels: {{- include "stand-in.labels" . | nindent 6 }}
      {{- with .settings.podLabels }}{{ toYaml . | nindent 6 }}{{ end }}
    {{- $annotations := deepCopy (.settings.podAnnotations | default dict) }}
    {{- if and .description (contains "bitnami" .root.Values.image.repository) }}
    {{- $_ := set $annotations "orrery.dev/images" (print .container ":" (nindent 2 .description) "\n") }}
    {{- end }}
    {{- with $annotations }}
    annotations: {{- toYaml . | nindent 6 }}
    {{- end }}
  spec:
    automountServiceAccountToken: false
    securityContext: {fsGroup: 1001}
    {{- with include "stand-in.placement" .settings | trim }}{{ nindent 4 . }}{{ end }}
    containers:
    - name: {{ .container }}
      image: {{ include "stand-in.image" .root }}
      imagePullPolicy: {{ .root.Values.image.pullPolicy }}
      securityContext:
        runAsUser: 1001
        runAsNonRoot: true
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
        seccompProfile: {type: RuntimeDefault}
      resources: {{- include "stand-in.resources" .settings | nindent 8 }}
{{- end }}

{{/* Takes a component's settings. */}}
{{- define "stand-in.resources" -}}
{{- $presets := dict
  "nano" "100m 128Mi 150m 192Mi" "micro" "250m 256Mi 375m 384Mi" "small" "500m 512Mi 750m 768Mi"
  "medium" "500m 1Gi 750m 1536Mi" "large" "1 2Gi 1500m 3Gi" "xlarge" "1 3Gi 3 6Gi" "2xlarge" "1 3Gi 6 12Gi" }}
{{- if or .resources (eq .resourcesPreset "none") }}
{{- toYaml .resources }}
{{- else }}
{{- $sizes := get $presets .resourcesPreset | required (print "there is no resourcesPreset " .resourcesPreset) | splitList " " -}}
requests: {cpu: {{ index $sizes 0 }}, memory: {{ index $sizes 1 }}}
limits: {cpu: {{ index $sizes 2 }}, memory: {{ index $sizes 3 }}}
{{- end }}
{{- end }}

{{/* The component also has a portName, a port, a targetPort, and a nodePort that may be empty. */}}
{{- define "stand-in.service" -}}
apiVersion: v1
kind: Service
{{ include "stand-in.metadata" . }}
  {{- with .settings.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .settings.service.type }}
  selector: {{- include "stand-in.selector" . | nindent 4 }}
  ports:
  - name: {{ .portName }}
    port: {{ .port }}
    targetPort: {{ .targetPort }}
    {{- if and .nodePort (ne .settings.service.type "ClusterIP") }}
    nodePort: {{ .nodePort }}
    {{- end }}
{{- end }}

{{/* The component also has a portName and the container's port. */}}
{{- define "stand-in.headless-service" -}}
apiVersion: v1
kind: Service
{{ include "stand-in.metadata" . }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "stand-in.selector" . | nindent 4 }}
  ports:
  - {name: {{ .portName }}, port: {{ .port }}}
{{- end }}

{{/* Allows all egress, and ingress only to one port. Takes the chart's dot and that port. */}}
{{- define "stand-in.network-policy" -}}
{{- $all := dict "root" (first .) "name" (include "stand-in.fullname" (first .)) -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "stand-in.metadata" $all }}
spec:
  podSelector:
    matchLabels: {{- include "stand-in.selector" $all | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
  - ports: [{port: {{ last . }}}]
  egress:
  - {}
{{- end }}

{{/* The spec of a component's PersistentVolumeClaim. */}}
{{- define "stand-in.claim" -}}
{{- $global := .root.Values.global -}}
accessModes: {{ toJson .settings.persistence.accessModes }}
resources:
  requests: {storage: {{ quote .settings.persistence.size }}}
{{- with coalesce $global.storageClass .settings.persistence.storageClass $global.defaultStorageClass }}
storageClassName: {{ eq . "-" | ternary "" . | quote }}
{{- end }}
{{- end }}

{{/* The source of a component's data volume, if that doesn't come from a claim template. */}}
{{- define "stand-in.data-source" -}}
{{- if .settings.persistence.enabled -}}
persistentVolumeClaim: {claimName: {{ .settings.persistence.existingClaim | default .name }}}
{{- else -}}
emptyDir: {}
{{- end }}
{{- end }}

{{/* The PersistentVolumeClaim of a Deployment, if the chart has to create one. */}}
{{- define "stand-in.own-claim" -}}
{{- if and .settings.persistence.enabled (not .settings.persistence.existingClaim) -}}
apiVersion: v1
kind: PersistentVolumeClaim
{{ include "stand-in.metadata" . }}
spec: {{- include "stand-in.claim" . | nindent 2 }}
{{- end }}
{{- end }}

{{/*
The end of a StatefulSet's spec, from its container's mounts on. The component also has the name of
its data volume and a dataPath, and may have the name of a ConfigMap with initScripts.
*/}}
{{- define "stand-in.storage" -}}
{{- $hasTemplate := and .settings.persistence.enabled (not .settings.persistence.existingClaim) }}
        volumeMounts:
        - {name: {{ .volume }}, mountPath: {{ .dataPath }}}
        {{- if .initScripts }}
        - {name: custom-init-scripts, mountPath: /docker-entrypoint-initdb.d}
        {{- end }}
      {{- if or .initScripts (not $hasTemplate) }}
      volumes:
      {{- end }}
      {{- with .initScripts }}
      - name: custom-init-scripts
        configMap: {name: {{ . }}}
      {{- end }}
      {{- if not $hasTemplate }}
      - name: {{ .volume }}
        {{ include "stand-in.data-source" . }}
      {{- else }}
  volumeClaimTemplates:
  - metadata: {name: {{ .volume }}}
    spec: {{- include "stand-in.claim" . | nindent 6 }}
      {{- end }}
{{- end }}

{{/*
A line of the data of the chart's Secret. Takes the chart's dot, a key and the user's password.
Without one, an upgrade keeps the Secret's password, and an installation generates one.
*/}}
{{- define "stand-in.password" -}}
{{- $root := index . 0 }}
{{- $key := index . 1 }}
{{- $secret := lookup "v1" "Secret" $root.Release.Namespace (include "stand-in.fullname" $root) }}
{{- $kept := dig "data" $key "" $secret | b64dec }}
{{- $key }}: {{ coalesce (index . 2) $kept (randAlphaNum 10) | toString | b64enc | quote }}
{{- end }}

{{/* The start of the chart's Secret. Takes the chart's dot. */}}
{{- define "stand-in.secret" -}}
apiVersion: v1
kind: Secret
{{ include "stand-in.metadata" (dict "root" . "name" (include "stand-in.fullname" .)) }}
type: Opaque
{{- end }}

{{/* An environment variable. Takes its name, a Secret and a key. */}}
{{- define "stand-in.from-secret" -}}
- name: {{ index . 0 }}
  valueFrom:
    secretKeyRef: {name: {{ index . 1 }}, key: {{ index . 2 }}}
{{- end }}
