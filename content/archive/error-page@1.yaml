apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: error-page
  title: "shop.example shows an error page, though all pods of the shop are fine."
  minutes: 4
  concepts: [Ingress]
opens: 40s
view: {diagram: cluster}
steps:
- name: repair
  text: |
    The Ingress is called **web**. Find out why nobody follows it, and put that right.
  checks:
  - request: {get: "http://ingress-nginx-controller.ingress-nginx/", host: shop.example, times: 3}
    text: shop.example answers through the ingress controller
    why: "{good} of {times} requests were answered."
  hints:
  - {after: 60s, text: "An Ingress is a wish. Who fulfils it? `kubectl get ingress,ingressclass`{run}"}
  - {after: 150s, text: "It is written for the class traefik, and the controller that runs here serves nginx. `kubectl edit ingress web` or `kubectl patch` can change `spec.ingressClassName`."}
  - when: {history: {event: Added, kind: Pod, selector: app=web}}
    text: The pods were fine. The request does not even come to them.
  solution: ["kubectl patch ingress web -p '{\"spec\":{\"ingressClassName\":\"nginx\"}}'"]
  wrong:
  - {run: kubectl rollout restart deployment web, hint: The pods were fine}
next: |
  Without a controller of its class an Ingress is a note that nobody reads.
cluster: {nodes: 3, provider: none, addons: [dns, ingress]}
seed: 1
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
        - name: nginx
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
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: web
  spec:
    ingressClassName: traefik
    rules:
    - host: shop.example
      http:
        paths:
        - path: /
          pathType: Prefix
          backend: {service: {name: web, port: {number: 80}}}
