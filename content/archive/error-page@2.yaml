apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: error-page
  title: "shop.example shows an error page, though all pods of the shop are fine."
  minutes: 4
  concepts: [Ingress]
opens: 40s
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  spot:
  - class: traefik
    service: "{app}"
    port: 80
    look: "An Ingress is a wish. Who fulfils it? `kubectl get ingress,ingressclass`{run}"
    cause: "It is written for the class traefik, and the controller that runs here serves nginx. `kubectl edit ingress {app}` or `kubectl patch` can change `spec.ingressClassName`."
    repair: "kubectl patch ingress {app} -p '{\"spec\":{\"ingressClassName\":\"nginx\"}}'"
  - class: nginx
    service: "{app}"
    port: 8080
    look: "An Ingress leads to a port of a Service. Compare them: `kubectl describe ingress,service {app}`{run}"
    cause: "It leads to port 8080 of the Service, and that has only port 80. `kubectl edit ingress {app}` or `kubectl patch` can change it."
    repair: "kubectl patch ingress {app} --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/rules/0/http/paths/0/backend/service/port/number\",\"value\":80}]'"
  - class: nginx
    service: "{app}-old"
    port: 80
    look: "An Ingress leads to a Service. Compare them: `kubectl describe ingress {app}`{run}, `kubectl get services`{run}"
    cause: "It leads to the Service {app}-old, which does not exist. `kubectl edit ingress {app}` or `kubectl patch` can change it."
    repair: "kubectl patch ingress {app} --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/rules/0/http/paths/0/backend/service/name\",\"value\":\"{app}\"}]'"
cluster: {nodes: 3, provider: none, addons: [dns, ingress]}
seed: 1
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
  spec:
    selector: {app: {app}}
    ports:
    - port: 80
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: {app}
  spec:
    ingressClassName: {spot.class}
    rules:
    - host: shop.example
      http:
        paths:
        - path: /
          pathType: Prefix
          backend: {service: {name: {spot.service}, port: {number: {spot.port}}}}
steps:
- name: repair
  text: |
    The Ingress is called **{app}**. Find out why it does not lead to the shop, and put that right.
  checks:
  - request: {get: "http://ingress-nginx-controller.ingress-nginx/", host: shop.example, times: 3}
    text: shop.example answers through the ingress controller
    why: "{good} of {times} requests were answered."
  hints:
  - {after: 60s, text: "{spot.look}"}
  - {after: 150s, text: "{spot.cause}"}
  - when: {history: {event: Added, kind: Pod, selector: "app={app}"}}
    text: The pods were fine. The request does not even come to them.
  solution: ["{spot.repair}"]
  wrong:
  - {run: "kubectl rollout restart deployment {app}", hint: The pods were fine}
next: |
  A request needs a controller that serves the class, a rule for its address, and a Service with ready pods behind that.
