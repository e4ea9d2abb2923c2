apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: half-rolled-out
  title: "The rollout is stuck. Old Pods are still running, and the new ones never become ready."
  minutes: 4
  concepts: [Deployment, rollout]
opens: 60s
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  size: [4, 5, 6]
  spot:
  - {run: "kubectl set image deployment/{app} nginx=nginx:1.82", cause: "There is no image nginx:1.82."}
  - {run: "kubectl set resources deployment/{app} --requests=memory=640Gi", cause: "The new pods request 640Gi of memory, and no node has so much."}
  - {run: "kubectl set image deployment/{app} nginx=ngnix:1.28", cause: "There is no image ngnix:1.28."}
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 2
timeline:
- {at: 15s, run: "kubectl set image deployment/{app} nginx=nginx:1.27"}
- {at: 40s, run: "{spot.run}"}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: {size}
    strategy:
      rollingUpdate: {maxSurge: 1, maxUnavailable: 1}
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.26
symptom:
- expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {updatedReplicas: 2, unavailableReplicas: 2}}
- {expect: {apiVersion: v1, kind: Pod, status: {phase: Pending}}, atLeast: 2}
- {expect: {apiVersion: v1, kind: Pod, status: {phase: Running}}, atLeast: 3}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    Find out why the rollout of `{app}` has stalled. Get the Deployment to {size} ready Pods, all of the same revision.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {updatedReplicas: "{size}", readyReplicas: "{size}", replicas: "{size}"}}
    hold: 2s
    text: "{size} Pods of one revision are ready"
    why: "Up to date: {updatedReplicas}. Ready: {readyReplicas}."
  hints:
  - {after: 60s, text: "A rolling update waits for its new Pods. What are they waiting for, and what changed in this revision?"}
  - {after: 120s, text: "Find a new Pod with `kubectl get pods`{run}, then read its events with `kubectl describe pod NAME`."}
  - {after: 180s, text: "Check `image` and `resources.requests` in the Pod template. Correct the wrong one, or roll back with `kubectl rollout undo deployment {app}`."}
  - when: {ran: kubectl delete pod}
    text: Deleted Pods are recreated from the same templates. Deleting the old ones also removes the only Pods that work.
  solution: ["kubectl rollout undo deployment {app}"]
  alternatives:
  - - kubectl set image deployment/{app} nginx=nginx:1.28
    - kubectl set resources deployment/{app} --requests=memory=64Mi
  wrong:
  - {run: "kubectl delete pod -l app={app} --wait=false", hint: Deleted Pods are recreated}
next: |
  **Cause:** the last change, `{spot.run}`, produced Pods that couldn't start. Kubernetes doesn't roll back automatically.
  `maxUnavailable: 1` kept all but one of the old Pods running. With the `Recreate` strategy, or a `maxUnavailable` of 100%, none would have
  been left.

  **How to find it:** read the events of a new Pod, and compare revisions with `kubectl rollout history --revision`.

  Read more: [Deployments](https://kubernetes.io/docs/concepts/workloads/controllers/deployment/)
