apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: error-page
  title: "shop.example shows an error page, even though all its Pods are ready."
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
symptom:
- expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {readyReplicas: 2}}
- script: |
    curl -s -H 'Host: shop.example' http://ingress-nginx-controller.ingress-nginx/ | grep -qE '404|503'
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The Ingress `{app}` should route `shop.example` to the `{app}` Pods. Find out why it doesn't, and fix it.
  checks:
  - request: {get: "http://ingress-nginx-controller.ingress-nginx/", host: shop.example, times: 3}
    text: shop.example responds through the Ingress controller
    why: "{good} of {times} requests succeeded."
  - request: {get: "http://ingress-nginx-controller.ingress-nginx/", host: shop.example}
    afterReplacingPods: true
    text: The fix survives replacing the Pods
    why: The request fails now, or would fail with new Pods. A change to a running Pod is lost with that Pod.
  hints:
  - {after: 60s, text: "An Ingress refers to an IngressClass, a Service and a Service port. Do all three exist?"}
  - {after: 120s, text: "Compare `kubectl describe ingress {app}`{run} with `kubectl get ingressclasses,services`{run}."}
  - {after: 180s, text: "The Ingress has `ingressClassName: {spot.class}` and the backend `{spot.service}:{spot.port}`. It needs `nginx` and `{app}:80`: `kubectl edit ingress {app}`{run}"}
  - when: {history: {event: Added, kind: Pod, selector: "app={app}"}}
    text: The Pods were healthy. Requests fail before they reach one.
  solution: ["{spot.repair}"]
  alternatives:
  - - kubectl delete ingress {app}
    - kubectl create ingress {app} --class=nginx --rule='shop.example/*={app}:80'
  wrong:
  - {run: "kubectl rollout restart deployment {app}", hint: The Pods were healthy}
next: |
  **Cause:** the Ingress referred to something that didn't exist. It had the class `{spot.class}` and the backend
  `{spot.service}:{spot.port}`, and needed `nginx` and `{app}:80`. The API server doesn't check these references.

  **How to find it:** with this controller, 404 means that no rule matched, so check the class, host and path. 503 means that the backend
  has no endpoints, so check the Service name and port.

  Read more: [Ingress](https://kubernetes.io/docs/concepts/services-networking/ingress/)
