# after: 40s
# says: The kernel picked one of 3 endpoints and rewrote the destination.
# symptom: endpointslice/web-* endpoints
# cause: kubectl label pod web-c app=web
# repair: kubectl label pod web-c app-
# then: The rules on node-1 now route Service web to 2 endpoints.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: inside-kube-proxy
  title: How does a packet for a Service reach a Pod?
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
view: {diagram: inside-kube-proxy}
timeline:
- {at: 25s, run: kubectl label pod web-c app=web}
- {at: 36s, run: "kubectl exec client -- curl http://web"}
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-a
    labels: {app: web}
  spec:
    terminationGracePeriodSeconds: 2
    nodeName: node-2
    containers:
    - name: web
      image: traefik/whoami
      args: [--port, "8080"]
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-b
    labels: {app: web}
  spec:
    terminationGracePeriodSeconds: 2
    nodeName: node-2
    containers:
    - name: web
      image: traefik/whoami
      args: [--port, "8080"]
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-c
  spec:
    terminationGracePeriodSeconds: 2
    nodeName: node-2
    containers:
    - name: web
      image: traefik/whoami
      args: [--port, "8080"]
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - {port: 80, targetPort: 8080}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: client
  spec:
    terminationGracePeriodSeconds: 1
    nodeName: node-1
    containers:
    - name: client
      image: curlimages/curl
      command: [sleep, infinity]
