apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: created-but-empty
  title: "kubectl said that my Deployment was created, but there isn't a single Pod."
  minutes: 4
  concepts: [ServiceAccount, ReplicaSet]
opens: 25s
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  size: [{all: 2, more: 3}, {all: 3, more: 4}, {all: 4, more: 5}]
  account: [robot, builder, courier]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: {size.all}
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        terminationGracePeriodSeconds: 2
        serviceAccountName: {account}
        containers:
        - name: nginx
          image: nginx:1.27
symptom:
- expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}}
- {expect: {apiVersion: v1, kind: Pod}, atLeast: 0, atMost: 0}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The Deployment `{app}` should have {size.all} replicas. Find out why it has none, and fix it.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: "{app}"}
      spec: {replicas: "{size.all}"}
      status: {readyReplicas: "{size.all}"}
    text: "{size.all} {app} Pods are ready"
    why: "Ready: {readyReplicas} of {size.all}."
  hints:
  - {after: 60s, text: "A Deployment doesn't create Pods directly. What does, and where would it report an error?"}
  - {after: 120s, text: "Read the events in `kubectl describe replicaset --show-events`{run}."}
  - {after: 180s, text: "The Pod template has `serviceAccountName: {account}`, and that ServiceAccount doesn't exist: `kubectl create serviceaccount {account}`. The next retry can take a few minutes."}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, spec: {replicas: "{size.more}"}}}
    text: More replicas won't help, because each Pod is rejected for the same reason. Scale back to {size.all}.
  solution: ["kubectl create serviceaccount {account}"]
  alternatives:
  - ["kubectl set serviceaccount deployment {app} default"]
  wrong:
  - {run: "kubectl scale deployment {app} --replicas={size.more}", hint: More replicas}
next: |
  **Cause:** the Pod template named the ServiceAccount `{account}`, which didn't exist. The API server accepted the Deployment, but
  admission rejected each Pod.

  **How to find it:** when Pods are missing rather than Pending, look for `FailedCreate` events on the ReplicaSet.

  Read more: [Configure ServiceAccounts for Pods](https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/)
