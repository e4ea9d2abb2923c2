apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: one-too-many
  title: "We pay for four pods, and five run. The fifth cannot be scaled away."
  minutes: 4
  concepts: [labels, Deployment]
opens: 40s
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  stray: [debug, test, spare]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 25s, run: "kubectl label $(kubectl get pod -l app={app} -o name | head -n 1) app={stray} --overwrite"}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: 4
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}, tier: front}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: cache
  spec:
    replicas: 2
    selector:
      matchLabels: {app: cache}
    template:
      metadata:
        labels: {app: cache, tier: data}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: redis
          image: redis:7
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: db
  spec:
    replicas: 1
    selector:
      matchLabels: {app: db}
    template:
      metadata:
        labels: {app: db, tier: data}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: redis
          image: redis:7
steps:
- name: repair
  text: |
    The Deployment **{app}** wants four, but five pods say **tier=front**. Make it four again, without a moment in which
    fewer answer.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {tier: front}}}
    atLeast: 4
    atMost: 4
    hold: 3s
    text: Four pods say tier=front
    why: There are {count}.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {readyReplicas: 4}}
    keep: true
    text: "Four pods of the Deployment {app} are ready"
    why: "{readyReplicas} are."
  hints:
  - {after: 60s, text: "A Deployment knows its pods by their labels, not by their names: `kubectl get pods --show-labels`{run}"}
  - {after: 150s, text: "One pod says app={stray}. To {app} it is a stranger, so a new one took its place. Delete it, or give it its label back."}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, spec: {replicas: 3}}}
    text: "Now {app} has three pods, and the stranger still runs."
  solution: ["kubectl delete pod -l app={stray} --wait=false"]
  wrong:
  - {run: "kubectl scale deployment {app} --replicas=3", hint: Now}
next: |
  Taking the label off a pod is a good way to look at it in peace: it gets no more requests, and another one works in its place.
