apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: one-too-many
  title: "The Deployment has four replicas, but five of its Pods seem to be running."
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
symptom:
- expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {replicas: 4}}
- {expect: {apiVersion: v1, kind: Pod, metadata: {labels: {tier: front}}, status: {phase: Running}}, atLeast: 5, atMost: 5}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The Deployment `{app}` has four replicas, but five Pods have the label `tier=front`. Get back to four without scaling the Deployment down.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {tier: front}}}
    atLeast: 4
    atMost: 4
    hold: 3s
    text: Four Pods have the label tier=front
    why: "Found: {count}."
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {readyReplicas: 4}}
    keep: true
    text: "The Deployment {app} has four ready Pods"
    why: "Ready: {readyReplicas} of 4."
  - expect: {apiVersion: v1, kind: Pod, metadata: {ownerReferences: null, $anyOf: [{labels: {tier: front}}, {$original: true}]}}
    atLeast: 0
    atMost: 0
    text: The extra Pod is deleted and won't be created again
    why: Five Pods are still running, or there would be five again when Pods are replaced.
  hints:
  - {after: 60s, text: "All five Pods have similar names. Is that how a ReplicaSet counts its Pods?"}
  - {after: 120s, text: "Compare `kubectl get pods --show-labels`{run} with the selector in `kubectl get replicasets -o wide`{run}."}
  - {after: 180s, text: "One Pod has the label `app={stray}`, so the ReplicaSet no longer manages it. Delete that Pod, or change its label back."}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, spec: {replicas: 3}}}
    text: "Now `{app}` has only three replicas, and the extra Pod is still running. Scale back to 4."
  solution: ["kubectl delete pod -l app={stray} --wait=false"]
  alternatives:
  - ["kubectl label pod -l app={stray} app={app} --overwrite"]
  wrong:
  - {run: "kubectl scale deployment {app} --replicas=3", hint: Now}
  - {run: "kubectl label $(kubectl get pods -l app={app} -o name | head -n 1) tier-", rejected: true}
  - {run: "kubectl label pod -l app={stray} tier-", rejected: true}
next: |
  **Cause:** one Pod was relabeled `app={stray}`, so the ReplicaSet released it and created a replacement. That's a useful way to isolate a
  Pod for debugging, but you have to delete the Pod afterward.

  **How to find it:** use `kubectl get pods --show-labels`. The unmanaged Pod also has no `ownerReferences`.

  Read more: [ReplicaSet](https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/)
