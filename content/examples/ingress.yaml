# after: 60s
# says: A Pod of Deployment api isn't ready: Readiness probe failing.
# symptom: endpointslice/api-* endpoints
# cause: the readiness probe of api checks a port that nothing listens on
# act: deployment/default/api spec…readinessProbe
# repair: kubectl patch deployment api --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/port","value":80}]'
# then: The TLS certificate for shop.example expires in 12 days.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: ingress
  title: Does an Ingress wait for its Pods?
cluster: {nodes: 3, provider: none, addons: [dns, ingress]}
seed: 1
view: {diagram: ingress, focus: ingress/shop}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 2
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: web
          image: nginx:1.27
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - port: 80
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: api
  spec:
    replicas: 2
    selector:
      matchLabels: {app: api}
    template:
      metadata:
        labels: {app: api}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: api
          image: nginx:1.27
          readinessProbe:
            httpGet: {path: /, port: 8080}
            periodSeconds: 2
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: api
  spec:
    selector: {app: api}
    ports:
    - port: 80
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: blog
  spec:
    replicas: 2
    selector:
      matchLabels: {app: blog}
    template:
      metadata:
        labels: {app: blog}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: blog
          image: nginx:1.27
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: blog
  spec:
    selector: {app: blog}
    ports:
    - port: 80
  ---
  apiVersion: v1
  kind: Secret
  metadata:
    name: shop
  type: kubernetes.io/tls
  stringData:
    tls.key: |  # A public demo key. Never use it for a real site.
      -----BEGIN PRIVATE KEY-----
      MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgD/tVgNIvhJb8dvMf
      GdGljFrG6LXK3OGedrBJm9uMramhRANCAAR1kciyRIkZ07fn6rs02+8tUi6dTZrI
      m5gt2BMyKpOG9Vrhd3e2jqfvI86VoI+vD74q3xewznxVnKQhLTyPSsXs
      -----END PRIVATE KEY-----
    tls.crt: |
      -----BEGIN CERTIFICATE-----
      MIIBQTCB56ADAgECAgEDMAoGCCqGSM49BAMCMBIxEDAOBgNVBAMMB1Nob3AgQ0Ew
      HhcNMjUxMDE1MDAwMDAwWhcNMjYwMTEzMTIwMDAwWjAXMRUwEwYDVQQDDAxzaG9w
      LmV4YW1wbGUwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAR1kciyRIkZ07fn6rs0
      2+8tUi6dTZrIm5gt2BMyKpOG9Vrhd3e2jqfvI86VoI+vD74q3xewznxVnKQhLTyP
      SsXsoykwJzAlBgNVHREEHjAcggxzaG9wLmV4YW1wbGWCDGJsb2cuZXhhbXBsZTAK
      BggqhkjOPQQDAgNJADBGAiEA8HA8OXVGXCI6LLW1zT4J4nmlBX+AjNlmUpP7ijos
      QykCIQD6jwc+SgE61o2IHYyadvZAFiwtHS76UweGVg+sMlKucg==
      -----END CERTIFICATE-----
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: shop
    annotations: {nginx.ingress.kubernetes.io/rewrite-target: /}
  spec:
    ingressClassName: nginx
    tls:
    - hosts: [shop.example, blog.example]
      secretName: shop
    rules:
    - host: shop.example
      http:
        paths:
        - path: /
          pathType: Prefix
          backend: {service: {name: web, port: {number: 80}}}
        - path: /api
          pathType: Prefix
          backend: {service: {name: api, port: {number: 80}}}
    - host: blog.example
      http:
        paths:
        - path: /
          pathType: Prefix
          backend: {service: {name: blog, port: {number: 80}}}
