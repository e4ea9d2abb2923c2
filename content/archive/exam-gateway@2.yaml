apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-gateway, title: Migrate an Ingress to the Gateway API, minutes: 8}
opens: 40s
view: {diagram: cluster}
variants:
  host: [maps.example, radio.example]
cluster:
  nodes: 1
  provider: none
  addons: [dns, gateway]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: harbor}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, namespace: harbor}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        containers:
        - name: app
          image: hashicorp/http-echo:1.0
          args: [-text=web]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: web, namespace: harbor}
  spec:
    selector: {app: web}
    ports:
    - {port: 8080, targetPort: 5678}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: client
    namespace: default
    labels: {app: client}
  spec:
    containers:
    - name: app
      image: busybox:1.36
      command: [sleep, '86400']
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: site, namespace: harbor}
  spec:
    ingressClassName: nginx
    rules:
    - host: {host}
      http:
        paths:
        - path: /app
          pathType: Prefix
          backend:
            service:
              name: web
              port: {number: 8080}
steps:
- name: task
  text: |
    Replace the Ingress `site` in the namespace `harbor` with Gateway API objects in the same namespace.

    - The Gateway `edge` uses the GatewayClass `nginx` and has an HTTP listener on port 80.
    - The HTTPRoute `site` attaches to it, with the same host, path and backend as the Ingress.
    - Delete the Ingress. The site must still answer.
  hideDiagnosis: true
  checks:
  - text: The Gateway has an HTTP listener
    expect:
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge, namespace: harbor}
      spec:
        gatewayClassName: nginx
        listeners:
        - {protocol: HTTP, port: 80}
  - text: The HTTPRoute has the same host, path and backend
    expect:
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: site, namespace: harbor}
      spec:
        parentRefs:
        - {name: edge, namespace: harbor}
        hostnames: {$exactly: ['{host}']}
        rules:
          $exactly:
          - matches: {$exactly: [{path: {type: PathPrefix, value: /app}}]}
            backendRefs: {$exactly: [{name: web, port: 8080}]}
  - text: The Ingress is gone
    expect:
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {namespace: harbor}
    atLeast: 0
    atMost: 0
  - text: The site still answers
    request: {get: 'http://ingress-nginx-controller.ingress-nginx/app/home', host: '{host}'}
    keep: true
  solution:
  - apply: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge, namespace: harbor}
      spec:
        gatewayClassName: nginx
        listeners:
        - {name: http, protocol: HTTP, port: 80}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: site, namespace: harbor}
      spec:
        parentRefs:
        - {name: edge}
        hostnames: [{host}]
        rules:
        - matches:
          - path: {type: PathPrefix, value: /app}
          backendRefs:
          - {name: web, port: 8080}
  - kubectl delete ingress site -n harbor
  alternatives:
  - - apply: |
        apiVersion: gateway.networking.k8s.io/v1
        kind: Gateway
        metadata: {name: edge, namespace: harbor}
        spec:
          gatewayClassName: nginx
          listeners:
          - {name: http, protocol: HTTP, port: 80}
        ---
        apiVersion: gateway.networking.k8s.io/v1
        kind: HTTPRoute
        metadata: {name: site, namespace: harbor}
        spec:
          parentRefs:
          - {name: edge}
          hostnames: [{host}]
          rules:
          - matches:
            - path: {value: /app}
            backendRefs:
            - {name: web, port: 8080}
    - kubectl delete ingress site -n harbor
  wrong:
  - run: kubectl patch httproute site -n harbor --type=json -p '[{"op":"add","path":"/spec/rules/0/matches/0/path/value","value":"/"}]'
    afterSolution: true
    rejected: true
next: |
  The Gateway API splits an Ingress in two: the Gateway holds the listeners, and the HTTPRoute holds the hostnames,
  matches and backends. `parentRefs` attaches the route to the Gateway.
