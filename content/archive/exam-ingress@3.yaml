apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-ingress, title: Route two paths with an Ingress, minutes: 6}
opens: 30s
view: {diagram: cluster}
variants:
  ns: [atlas, delta]
  host: [books.example, games.example]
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
  metadata: {name: api, namespace: {ns}}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: api}
    template:
      metadata:
        labels: {app: api}
      spec:
        containers:
        - name: app
          image: hashicorp/http-echo:1.0
          args: [-text=api]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: api, namespace: {ns}}
  spec:
    selector: {app: api}
    ports:
    - {port: 8080, targetPort: 5678}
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
    - {port: 80, targetPort: 5678}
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
    In the namespace `{ns}`, create the Ingress `site` for the host `{host}`, with the IngressClass `nginx`.

    - `/api` and all paths below it go to the Service `api`.
    - All other paths go to the Service `web`.
    - Requests for other hosts reach neither Service.
  hideDiagnosis: true
  checks:
  - text: The Ingress has the class, and serves only {host}
    expect:
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: site, namespace: '{ns}'}
      spec:
        ingressClassName: nginx
        rules: {$exactly: [{host: '{host}'}]}
        defaultBackend: null
  - text: /api and the paths below it go to api
    all:
    - expect:
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: {name: site, namespace: '{ns}'}
        spec:
          rules:
          - http:
              paths:
              - backend:
                  service: {name: api}
    - script: |
        for path in /api /api/items; do
          echo $path: $(kubectl exec -n default client -- wget -q -T 1 -O - --header 'Host: {host}' http://ingress-nginx-controller.ingress-nginx$path 2>&1)
        done
      output: |
        /api: api
        /api/items: api
  - text: All other paths go to web
    all:
    - expect:
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: {name: site, namespace: '{ns}'}
        spec:
          rules:
          - http:
              paths:
              - backend:
                  service: {name: web}
    - script: |
        for path in / /about /apiary; do
          echo $path: $(kubectl exec -n default client -- wget -q -T 1 -O - --header 'Host: {host}' http://ingress-nginx-controller.ingress-nginx$path 2>&1)
        done
      output: |
        /: web
        /about: web
        /apiary: web
  - text: Other hosts get a 404
    all:
    - request: {get: 'http://ingress-nginx-controller.ingress-nginx/', host: other.example, status: 404}
    - request: {get: 'http://ingress-nginx-controller.ingress-nginx/api', host: other.example, status: 404}
    keep: true
  solution:
  - kubectl create ingress site -n {ns} --class=nginx --rule="{host}/api*=api:8080" --rule="{host}/*=web:80"
  alternatives:
  - - kubectl create ingress site -n {ns} --class=nginx --rule="{host}/api/*=api:8080" --rule="{host}/*=web:80"
  wrong:
  - run: kubectl create ingress site -n {ns} --class=nginx --rule="{host}/api=api:8080" --rule="{host}/*=web:80"
    rejected: true
next: |
  An Ingress backend names a port of the Service, not of the container, and the longest matching path wins. In
  `kubectl create ingress`, a trailing `*` selects `pathType: Prefix`.
