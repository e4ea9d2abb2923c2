# after: 3m
# says: The selector matches no Pod, so the Ingress controller answered 503.
# symptom: endpointslice/cart-* endpoints
# cause: kubectl set selector service cart app=kart
# repair: kubectl set selector service cart app=cart && sleep 2 && curl -k https://shop.example/cart
# then: The Ingress controller routed to cart-…, which answered 200.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: request-path
  title: Where does a request fail?
cluster: {nodes: 3, provider: aws, addons: [dns, ingress]}
seed: 1
view: {diagram: request-path}
timeline:
- {at: 165s, run: "curl -k https://shop.example/cart"}
- {at: 170s, run: kubectl set selector service cart app=kart}
- {at: 175s, run: "curl -k https://shop.example/cart"}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: cart
  spec:
    selector:
      matchLabels: {app: cart}
    template:
      metadata:
        labels: {app: cart}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: cart
          image: traefik/whoami
          args: [--port, "8080"]
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: cart
  spec:
    selector: {app: cart}
    ports:
    - {port: 80, targetPort: 8080}
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: shop
  spec:
    ingressClassName: nginx
    rules:
    - host: shop.example
      http:
        paths:
        - path: /cart
          pathType: Prefix
          backend: {service: {name: cart, port: {number: 80}}}
