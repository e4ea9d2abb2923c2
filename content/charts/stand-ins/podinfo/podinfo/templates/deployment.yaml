{{- $name := include "stand-in.fullname" . }}
{{- $faults := .Values.faults -}}
apiVersion: apps/v1
kind: Deployment
{{ include "podinfo.metadata" . }}
spec:
  {{- if not .Values.hpa.enabled }}
  replicas: {{ .Values.replicaCount }}
  {{- end }}
  strategy:
    rollingUpdate: {maxUnavailable: 1}
  selector:
    matchLabels: {app.kubernetes.io/name: {{ $name }}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: {{ $name }}}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9898"
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
        {{- if or $faults.unhealthy $faults.unready }}
        orrery.dev/images: |
          podinfo:
            routes:
            {{- if $faults.unhealthy }}
            - {path: /healthz, status: 503}
            {{- end }}
            {{- if $faults.unready }}
            - {path: /readyz, status: 503}
            {{- end }}
        {{- end }}
    spec:
      {{- with include "stand-in.placement" .Values | trim }}{{ nindent 6 . }}{{ end }}
      containers:
      - name: podinfo
        image: {{ .Values.image.repository }}:{{ .Values.image.tag }}
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        env:
        - {name: PODINFO_UI_COLOR, value: {{ quote .Values.ui.color }}}
        {{- with .Values.ui.message }}
        - {name: PODINFO_UI_MESSAGE, value: {{ quote . }}}
        {{- end }}
        ports:
        - {name: http, containerPort: 9898}
        - {name: http-metrics, containerPort: 9797}
        - {name: grpc, containerPort: 9999}
        livenessProbe:
          httpGet: {path: /healthz, port: http}
          initialDelaySeconds: 1
        readinessProbe:
          httpGet: {path: /readyz, port: http}
          initialDelaySeconds: 1
        resources: {{- toYaml .Values.resources | nindent 10 }}
