apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: dark-node
  title: "Only four of our six replicas are ready, but kubectl lists all six Pods as Running."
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
symptom:
- expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {replicas: 6, readyReplicas: 4}}
- script: test "$(kubectl get pods -l app={app} | grep -c Running)" -eq 6
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The Deployment is `{app}`. Find out what its two unready Pods have in common, and restore the cluster's full capacity.
    The fix isn't a command. Once you know the cause, use **Break something** above the diagram.
  checks:
  - expect: {apiVersion: v1, kind: Node, status: {conditions: [{type: Ready, status: "True"}]}}
    atLeast: 3
    hold: 2s
    text: The cluster is back at full capacity
    why: Some capacity is still unavailable.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {readyReplicas: 6}}
    text: Six {app} Pods are ready
    why: "Ready: {readyReplicas} of 6."
  hints:
  - {after: 60s, text: "Which component reports a Pod's status? What would you see if it stopped reporting?"}
  - {after: 120s, text: "Compare `kubectl get pods -A -o wide`{run} with `kubectl get nodes`{run}."}
  - {after: 180s, text: "`{node}` is NotReady because it has lost power: `Power on {node}`{do}"}
  - when: {expect: {apiVersion: v1, kind: Node, metadata: {name: "{node}"}}, atLeast: 0, atMost: 0}
    text: Deleting the Node object gets its Pods replaced sooner, but the machine is still off.
  solution: [{mend: {node: "{node}"}}]
  wrong:
  - {run: "kubectl delete node {node} --wait=false", hint: Deleting the Node}
next: |
  **Cause:** `{node}` lost power. Its Pods were marked not ready and stopped getting Service traffic, but they still showed Running, the
  last status that the kubelet reported. By default, they're evicted 300 seconds after the node becomes unreachable.

  **How to find it:** run `kubectl get nodes`, then `kubectl get pods -A -o wide` to see what else is affected. Add-ons such as
  CoreDNS run as Pods too, and survive the loss of a node only if their replicas are spread.

  Read more: [Taints and tolerations](https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/)
