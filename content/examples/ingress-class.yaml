# after: 40s
# says: Ingress web isn't working: No Ingress controller.
# symptom: ingress/web status.loadBalancer
# cause: the Ingress was written for another controller
# act: ingress/default/web spec.ingressClassName
# repair: kubectl patch ingress web -p '{"spec":{"ingressClassName":"nginx"}}'
# then: shop.example routes to the Service web.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: ingress-class
  title: Does an Ingress work without a controller?
cluster: {nodes: 3, provider: none, addons: [dns, ingress]}
seed: 1
view: {diagram: ingress, focus: ingress/web}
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
