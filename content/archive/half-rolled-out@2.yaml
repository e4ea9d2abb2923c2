apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: half-rolled-out
  title: "The new version has been rolling out for an hour. What now?"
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
steps:
- name: repair
  text: |
    The shop still answers: old pods of **{app}** are there. Bring the Deployment to rest, with {size} pods of one version.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {updatedReplicas: "{size}", readyReplicas: "{size}", replicas: "{size}"}}
    hold: 2s
    text: "{size} pods of one version are ready"
    why: "{updatedReplicas} have the wanted version, {readyReplicas} are ready."
  hints:
  - {after: 60s, text: "Which pods do not start, and why? `kubectl get pods`{run}, `kubectl describe pods`{run}"}
  - {after: 150s, text: "{spot.cause} Go back to the version before with `kubectl rollout undo deployment {app}`, or ask for something that exists."}
  - when: {history: {event: Deleted, kind: Pod, selector: "app={app}", atLeast: "{size}"}}
    text: Among these pods were those that answered. Deleting changes nothing of what the Deployment asks for.
  solution: ["kubectl rollout undo deployment {app}"]
  wrong:
  - {run: "kubectl delete pod -l app={app} --wait=false", hint: Among these pods}
next: |
  A rollout stops by itself where new pods do not become ready. It never takes the last old ones away.
