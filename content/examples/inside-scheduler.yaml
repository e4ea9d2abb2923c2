# after: 22s
# says: 2 nodes could take the Pod, and node-3 scored highest.
# symptom: pod/report spec.containers[report]
# cause: the command that creates the Pod report
# act: name: report
# repair: kubectl run cache --image=redis:7
# then: … nodes …
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: inside-scheduler
  title: Why did the Pod land on this node?
cluster: {nodes: 3, provider: none, controlPlane: node, addons: []}
seed: 1
view: {diagram: inside-scheduler}
timeline:
- at: 15s
  run: "echo '{apiVersion: v1, kind: Pod, metadata: {name: report, labels: {orrery.dev/demo: scheduler}}, spec: {terminationGracePeriodSeconds: 0, containers: [{name: report, image: \"nginx:1.27\", resources: {requests: {cpu: 1500m, memory: 1Gi}}}]}}' | kubectl replace --force -f -"
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: web
  spec:
    nodeSelector: {kubernetes.io/hostname: node-1}
    containers:
    - name: nginx
      image: nginx:1.28
      resources: {requests: {cpu: "2", memory: 2Gi}}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: db
  spec:
    nodeSelector: {kubernetes.io/hostname: node-2}
    containers:
    - name: redis
      image: redis:7
      resources: {requests: {cpu: "3", memory: 2Gi}}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: mailer
  spec:
    nodeSelector: {kubernetes.io/hostname: node-3}
    containers:
    - name: nginx
      image: nginx:1.28
      resources: {requests: {cpu: 500m, memory: 512Mi}}
