# after: 2m
# says: node-2 is down: its status is NotReady.
# symptom: node/node-2 Ready
# cause: node-2 loses power
# repair: restore node/node-2
# then: 3 Pods are ready in the namespace default.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: shop
  title: What do customers notice when a node fails?
cluster: {nodes: 3, provider: none}
seed: 1
view: {diagram: shop, focus: service/shop}
timeline:
- {at: 25s, fail: {node: node-2}}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: shop
  spec:
    replicas: 3
    selector:
      matchLabels: {app: shop}
    template:
      metadata:
        labels: {app: shop}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
          resources:
            requests: {cpu: 400m}
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: shop
  spec:
    clusterIP: 10.96.0.80
    selector: {app: shop}
    ports:
    - port: 80
  ---
  apiVersion: v1
  kind: Namespace
  metadata:
    name: street
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: customers
    namespace: street
  spec:
    nodeName: node-1
    terminationGracePeriodSeconds: 0
    containers:
    - name: busybox
      image: busybox:1.36
      command: [sh, -c, "sleep 10; while true; do wget -q -T 2 -O /dev/null http://10.96.0.80/; sleep 0.5; done"]
