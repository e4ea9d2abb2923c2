apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-traffic-split, title: Split traffic with an HTTPRoute, minutes: 7}
opens: 30s
view: {diagram: cluster}
variants:
  split:
  - {old: 90, new: 10}
  - {old: 75, new: 25}
cluster:
  nodes: 1
  provider: none
  addons: [dns, gateway]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: media}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: stable, namespace: media}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: stable}
    template:
      metadata:
        labels: {app: stable}
      spec:
        containers:
        - name: app
          image: hashicorp/http-echo:1.0
          args: [-text=stable]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: stable, namespace: media}
  spec:
    selector: {app: stable}
    ports:
    - {port: 80, targetPort: 5678}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: next, namespace: media}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: next}
    template:
      metadata:
        labels: {app: next}
      spec:
        containers:
        - name: app
          image: hashicorp/http-echo:1.0
          args: [-text=next]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: next, namespace: media}
  spec:
    selector: {app: next}
    ports:
    - {port: 80, targetPort: 5678}
  ---
  apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  metadata: {name: edge, namespace: media}
  spec:
    gatewayClassName: nginx
    listeners:
    - {name: http, protocol: HTTP, port: 80}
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
steps:
- name: task
  text: |
    In the namespace `media`, create the HTTPRoute `app` for the host `app.example`, attached to the Gateway `edge`.

    - Requests with the header `x-preview: yes` always go to the Service `next`.
    - Other requests are split between the Services `stable` and `next`, with the weights {split.old} and {split.new}.
  hideDiagnosis: true
  checks:
  - text: app.example answers through the Gateway
    all:
    - expect:
        apiVersion: gateway.networking.k8s.io/v1
        kind: HTTPRoute
        metadata: {name: app, namespace: media}
        spec:
          parentRefs:
          - {name: edge, namespace: media}
          hostnames: {$exactly: [app.example]}
    - request: {get: 'http://ingress-nginx-controller.ingress-nginx/', host: app.example, times: 3}
  - text: The header routes to next
    expect:
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: app, namespace: media}
      spec:
        rules:
        - matches:
            $exactly:
            - path: {type: PathPrefix, value: /}
              method: null
              queryParams: null
              headers: {$exactly: [{name: x-preview, value: 'yes'}]}
          backendRefs:
            $allOf:
            - - name: next
                port: 80
                weight: {$atLeast: 1}
            $every: {$anyOf: [{name: next}, {weight: 0}]}
  - text: All other requests are split with the weights
    expect:
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: app, namespace: media}
      spec:
        rules:
          $atMost: 2
          $allOf:
          - - matches:
                $every:
                  path: {type: PathPrefix, value: /}
                  method: null
                  queryParams: null
                  headers: null
              backendRefs:
                $exactly:
                - {name: stable, port: 80, weight: '{split.old}'}
                - {name: next, port: 80, weight: '{split.new}'}
  solution:
  - apply: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: app, namespace: media}
      spec:
        parentRefs:
        - {name: edge}
        hostnames: [app.example]
        rules:
        - matches:
          - headers:
            - {name: x-preview, value: 'yes'}
          backendRefs:
          - {name: next, port: 80}
        - backendRefs:
          - {name: stable, port: 80, weight: {split.old}}
          - {name: next, port: 80, weight: {split.new}}
  alternatives:
  - - apply: |
        apiVersion: gateway.networking.k8s.io/v1
        kind: HTTPRoute
        metadata: {name: app, namespace: media}
        spec:
          parentRefs:
          - {name: edge}
          hostnames: [app.example]
          rules:
          - matches:
            - headers:
              - {name: X-Preview, value: 'yes'}
            backendRefs:
            - {name: next, port: 80}
          - backendRefs:
            - {name: stable, port: 80, weight: {split.old}}
            - {name: next, port: 80, weight: {split.new}}
  wrong:
  - apply: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: app, namespace: media}
      spec:
        parentRefs:
        - {name: edge}
        rules:
        - matches:
          - headers:
            - {name: x-preview, value: 'yes'}
          backendRefs:
          - {name: next, port: 80}
        - backendRefs:
          - {name: stable, port: 80, weight: {split.old}}
          - {name: next, port: 80, weight: {split.new}}
    rejected: true
next: |
  Each backend of a rule gets a share of the requests in proportion to its `weight`. When two rules match the same path,
  the one with more header matches wins.
