# after: 50s
# says: NetworkPolicy web-in blocks traffic that the application needs.
# symptom: networkpolicy/web-in spec.ingress
# cause: the NetworkPolicy doesn't allow the Ingress controller, which proxies all external requests
# act: networkpolicy/default/web-in spec.ingress
# repair: kubectl patch networkpolicy web-in --type=json -p '[{"op":"add","path":"/spec/ingress/-","value":{"from":[{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"ingress-nginx"}}}],"ports":[{"port":80}]}}]'
# then: 1 of 8 connections is denied by web-in.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: reach-ingress
  title: Does an Ingress bypass NetworkPolicies?
cluster: {nodes: 3, provider: none, addons: [dns, ingress]}
seed: 1
view: {diagram: reach, focus: namespace/default}
timeline:
- at: 30s
  run: "at=$(kubectl get ingress shop -o jsonpath='{.status.loadBalancer.ingress[0].ip}'); while true; do curl -s -m 2 -H 'Host: shop.example' http://$at/; sleep 1; done"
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
    name: shop
  spec:
    ingressClassName: nginx
    rules:
    - host: shop.example
      http:
        paths:
        - path: /
          pathType: Prefix
          backend: {service: {name: web, port: {number: 80}}}
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: web-in
  spec:
    podSelector:
      matchLabels: {app: web}
    ingress:
    - from:
      - podSelector:
          matchLabels: {app: client}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: client
  spec:
    replicas: 1
    selector:
      matchLabels: {app: client}
    template:
      metadata:
        labels: {app: client}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: client
          image: busybox:1.36
          command: [sh, -c, "while true; do wget -q -T 2 -O /dev/null http://web/; sleep 1; done"]
