apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-fix-ingress, title: Fix an Ingress that returns errors, minutes: 6}
opens: 30s
view: {diagram: cluster}
variants:
  ns: [payroll, support]
  host: [tours.example, recipes.example]
cluster:
  nodes: 1
  provider: none
  addons: [dns, ingress]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, namespace: {ns}}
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
  metadata: {name: web, namespace: {ns}}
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
  metadata: {name: site, namespace: {ns}}
  spec:
    ingressClassName: public
    rules:
    - host: {host}
      http:
        paths:
        - path: /
          pathType: Prefix
          backend:
            service:
              name: web
              port: {number: 5678}
steps:
- name: task
  text: |
    Requests for `http://{host}/` don't reach the application in the namespace `{ns}`.

    Fix the Ingress `site`. Don't change the Service or the Ingress controller.
  hideDiagnosis: true
  checks:
  - text: The Ingress uses an existing IngressClass
    expect:
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: site, namespace: '{ns}'}
      spec:
        ingressClassName: {$anyOf: [nginx, null]}
  - text: '{host} answers through the Ingress controller'
    all:
    - request: {get: 'http://ingress-nginx-controller.ingress-nginx/', host: '{host}'}
    - expect:
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: {name: site, namespace: '{ns}'}
        spec:
          rules:
          - host: '{host}'
            http:
              paths:
              - backend:
                  service:
                    name: web
                    port: {number: 8080}
                path: /
                pathType: {$not: Exact}
  - text: The Service is unchanged
    expect:
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: '{ns}'}
      spec:
        ports: {$exactly: [{port: 8080, targetPort: 5678}]}
        type: ClusterIP
        selector: {$exactly: {app: web}}
    keep: true
  - text: The Ingress controller is unchanged
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: ingress-nginx-controller, namespace: ingress-nginx, generation: 1, $original: true}
    keep: true
  solution:
  - kubectl get ingressclass; kubectl get service web -n {ns}
  - apply: |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: site, namespace: {ns}}
      spec:
        ingressClassName: nginx
        rules:
        - host: {host}
          http:
            paths:
            - path: /
              pathType: Prefix
              backend:
                service:
                  name: web
                  port: {number: 8080}
  wrong:
  - run: kubectl patch ingress site -n {ns} --type=json -p '[{"op":"add","path":"/spec/rules/0/host","value":""}]'
    afterSolution: true
    rejected: true
next: |
  A controller ignores an Ingress of another class, so clients get its default 404. The backend must also name the
  Service's `port`, not its `targetPort`.
