apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: dark-node
  title: "A node went dark two minutes ago. Its pods are still listed."
  minutes: 4
  concepts: [Node, kubelet]
opens: 2m
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  node: [node-2, node-1, node-3]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 25s, fail: {node: "{node}"}}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: 6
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
          command: [sh, -c, "while true; do wget -q -O /dev/null http://{app}/; sleep 1; done"]
steps:
- name: repair
  text: |
    A third of the requests to **{app}** find nobody. Find the node, and bring it back.
  checks:
  - expect: {apiVersion: v1, kind: Node, metadata: {name: "{node}"}, status: {conditions: [{type: Ready, status: "True"}]}}
    hold: 2s
    text: All nodes are ready
    why: One does not answer.
  hints:
  - {after: 60s, text: "`kubectl get nodes`{run} says which one has fallen silent, and no more is known of it. Its pods stay where they are for five minutes, as it might come back."}
  - {after: 150s, text: "Its machine has no power: `Switch on {node}`{do}"}
  - when: {expect: {apiVersion: v1, kind: Node, metadata: {name: "{node}"}}, atLeast: 0, atMost: 0}
    text: Now the cluster has forgotten the node. The machine is still dark.
  solution: [{mend: {node: "{node}"}}]
  wrong:
  - {run: "kubectl delete node {node} --wait=false", hint: Now the cluster}
next: |
  Pods tolerate a silent node for 300 seconds. `tolerationSeconds` in the pod makes that shorter.
