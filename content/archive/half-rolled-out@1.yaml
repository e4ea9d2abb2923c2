apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: half-rolled-out
  title: "The new version has been rolling out for an hour. What now?"
  minutes: 4
  concepts: [Deployment, rollout]
opens: 60s
view: {diagram: cluster}
steps:
- name: repair
  text: |
    The shop still answers: the old pods of **web** are there. Bring the Deployment to rest, with four pods of one version.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {updatedReplicas: 4, readyReplicas: 4, replicas: 4}}
    hold: 2s
    text: Four pods of one version are ready
    why: "{updatedReplicas} have the wanted version, {readyReplicas} are ready."
  hints:
  - {after: 60s, text: "Look at the pods that do not start: `kubectl get pods`{run}, `kubectl rollout history deployment web`{run}"}
  - {after: 150s, text: "There is no image nginx:1.82. Go back to the version before with `kubectl rollout undo deployment web`, or name an image that exists."}
  - when: {history: {event: Deleted, kind: Pod, selector: app=web, atLeast: 4}}
    text: Among these pods were those that answered. Deleting changes nothing of what the Deployment asks for.
  solution: [kubectl rollout undo deployment web]
  wrong:
  - {run: kubectl delete pod -l app=web --wait=false, hint: Among these pods}
next: |
  A rollout stops by itself where new pods do not become ready. It never takes the last old ones away.
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 2
timeline:
- {at: 15s, run: kubectl set image deployment/web nginx=nginx:1.27}
- {at: 40s, run: kubectl set image deployment/web nginx=nginx:1.82}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 4
    strategy:
      rollingUpdate: {maxSurge: 1, maxUnavailable: 1}
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.26
