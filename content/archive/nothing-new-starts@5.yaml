apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: nothing-new-starts
  title: "The site is still up, but no new Pod starts when we scale it."
  minutes: 4
  concepts: [scheduler, control plane]
opens: 40s
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  spot:
  - part: kube-scheduler
    look: "One pod is Pending and has no events at all: `kubectl get events`{run}. Who would have written them?"
    cause: The scheduler is off, so nobody picks a node for new pods.
  - part: kube-controller-manager
    look: "The Deployment wants four pods, its ReplicaSet still three: `kubectl get deployments,replicasets`{run}. Who would have told it?"
    cause: The controller manager is off, so nobody makes new pods.
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 15s, run: "while true; do for n in 11 12 13; do curl -s -o /dev/null http://172.18.0.$n:30080/; done; sleep 0.2; done"}
- {at: 20s, fail: {component: "{spot.part}"}}
- {at: 39.6s, run: "kubectl scale deployment {app} --replicas=4"}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: 3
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
          resources: {requests: {cpu: 700m}}
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
  spec:
    type: NodePort
    selector: {app: {app}}
    ports:
    - {port: 80, nodePort: 30080}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: cache
  spec:
    replicas: 1
    selector:
      matchLabels: {app: cache}
    template:
      metadata:
        labels: {app: cache}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: redis
          image: redis:7
          resources: {requests: {cpu: "1"}}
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
- part: {name: "{spot.part}", is: stopped}
- expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, spec: {replicas: 4}, status: {readyReplicas: 3}}
- request: {get: "http://{app}/", times: 3}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The Deployment `{app}` should have four replicas, but only three are running. Find out why, and fix it.
    The fix isn't a command. Once you know the cause, use **Break something** above the diagram.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {readyReplicas: 4}}
    text: "Four {app} Pods are ready"
    why: "Ready: {readyReplicas} of 4."
  # A `component` check would mark the stopped component in the diagram.
  - script: test "$(kubectl get componentstatuses | grep -cE '^(scheduler|controller-manager) +Healthy')" -eq 2
    text: Other workloads can start new Pods too
    why: A new Deployment wouldn't get a running Pod.
  hints:
  - {after: 60s, text: "One component creates a Pod, another assigns it to a node, and a third starts it. How far did the fourth Pod get?"}
  - {after: 120s, text: "Run `kubectl get deployments,replicasets,pods -o wide`{run}. A ReplicaSet that wasn't scaled points to the controller manager. A Pending Pod with no events points to the scheduler."}
  - {after: 180s, text: "`{spot.part}` isn't running. Select it in the diagram, or `Plug in {spot.part}`{do}"}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, spec: {replicas: 3}}}
    text: Scaling back only hides the problem. The next new Pod won't start either.
  solution: [{mend: {component: "{spot.part}"}}]
  wrong:
  - {run: "kubectl scale deployment {app} --replicas=3", hint: Scaling back}
  - run: kubectl patch deployment {app} -p '{"spec":{"template":{"spec":{"nodeName":"node-2"}}}}'
    rejected: true
next: |
  **Cause:** `{spot.part}` was down. Running Pods kept serving traffic, but a new Pod needs the controller manager to create it and the
  scheduler to assign it to a node.

  **How to find it:** follow the change from Deployment to ReplicaSet to Pod to node. The first step that's missing tells you which
  component to check.

  Read more: [Kubernetes components](https://kubernetes.io/docs/concepts/overview/components/)
