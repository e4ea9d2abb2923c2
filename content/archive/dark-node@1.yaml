apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: dark-node
  title: "node-2 went dark two minutes ago. Its pods are still listed."
  minutes: 4
  concepts: [Node, kubelet]
opens: 2m
view: {diagram: cluster}
steps:
- name: repair
  text: |
    A third of the requests to **web** find nobody. Bring the node back.
  checks:
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-2}, status: {conditions: [{type: Ready, status: "True"}]}}
    hold: 2s
    text: node-2 is ready
    why: It does not answer.
  hints:
  - {after: 60s, text: "The cluster only knows that the node has fallen silent: `kubectl describe node node-2`{run}. Its pods stay where they are for five minutes, as it might come back."}
  - {after: 150s, text: "Its machine has no power: `Switch on node-2`{do}"}
  - when: {expect: {apiVersion: v1, kind: Node, metadata: {name: node-2}}, atLeast: 0, atMost: 0}
    text: Now the cluster has forgotten the node. The machine is still dark.
  solution: [{mend: {node: node-2}}]
  wrong:
  - {run: kubectl delete node node-2 --wait=false, hint: Now the cluster}
next: |
  Pods tolerate a silent node for 300 seconds. `tolerationSeconds` in the pod makes that shorter.
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 25s, fail: {node: node-2}}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 6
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
        - name: busybox
          image: busybox:1.36
          command: [sh, -c, "while true; do wget -q -O /dev/null http://web/; sleep 1; done"]
