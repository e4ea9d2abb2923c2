# The templates read these settings as .Values. Override them with --set or -f:
#   helm install demo ./<CHARTNAME> --set replicaCount=2

# The number of Pods. Ignored while autoscaling is on.
replicaCount: 1

image:
  repository: nginx
  pullPolicy: IfNotPresent
  # If empty, the appVersion in Chart.yaml is used.
  tag: ""

# Secrets with registry credentials, such as [{name: registry-login}].
imagePullSecrets: []

# Objects are named RELEASE-CHART. The first setting replaces CHART, and the second the whole name.
nameOverride: ""
fullnameOverride: ""

serviceAccount:
  # Turn this off to run the Pods as an existing ServiceAccount.
  create: true
  # Whether the Pods get a token for the API server.
  automount: true
  annotations: {}
  # If empty, a new ServiceAccount is named like the other objects, and the existing one is `default`.
  name: ""

# Extra metadata for each Pod. A change here replaces the Pods.
podAnnotations: {}
podLabels: {}

# For the whole Pod, such as {seccompProfile: {type: RuntimeDefault}}.
podSecurityContext: {}

# For the container, such as {allowPrivilegeEscalation: false}.
securityContext: {}

service:
  # NodePort and LoadBalancer make the Service reachable from outside the cluster.
  type: ClusterIP
  # Also the containerPort, so the application must listen on it.
  port: 80

# Routes HTTP requests to the Service. Needs an Ingress controller.
ingress:
  enabled: false
  # If empty, the cluster's default IngressClass is used.
  className: ""
  annotations: {}
  hosts:
    - host: chart-example.local
      paths:
        - path: /
          pathType: ImplementationSpecific
  # Certificates, such as [{hosts: [shop.example], secretName: shop-tls}].
  tls: []

# An alternative to the Ingress. Needs the Gateway API's CRDs and a Gateway.
httpRoute:
  enabled: false
  annotations: {}
  # sectionName selects one listener of the Gateway.
  parentRefs:
  - name: gateway
    sectionName: http
  hostnames:
  - chart-example.local
  # A rule can have matches and filters. Its backend is always the chart's Service.
  rules:
  - matches:
    - path:
        type: PathPrefix
        value: /headers

# The container's requests and limits, such as {requests: {cpu: 50m}, limits: {memory: 64Mi}}.
resources: {}

# If this probe keeps failing, the kubelet restarts the container.
livenessProbe:
  httpGet:
    path: /
    port: http
# While this probe fails, the Service sends the Pod no traffic.
readinessProbe:
  httpGet:
    path: /
    port: http

# Adds a HorizontalPodAutoscaler. A target is a percentage of the container's request, so set
# resources.requests too. To scale on memory, add targetMemoryUtilizationPercentage.
autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 100
  targetCPUUtilizationPercentage: 80

# The Pod's volumes, such as [{name: cache, emptyDir: {}}].
volumes: []

# Where the container sees them, such as [{name: cache, mountPath: /cache}].
volumeMounts: []

# These three control which nodes the scheduler may choose.
nodeSelector: {}
tolerations: []
affinity: {}
