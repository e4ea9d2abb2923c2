apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: deployment
  title: Deployments, rollout and rollback
  minutes: 6
  concepts: [Deployment, ReplicaSet, Rollout]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 13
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
          readinessProbe:
            httpGet: {path: /, port: 80}
            initialDelaySeconds: 3
            periodSeconds: 2
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - port: 80
view: {diagram: deployment, focus: deployment/web}
steps:
- name: rollout
  text: |
    # Bring a new version

    A **Deployment** keeps a number of equal pods running. Four pods of web run nginx 1.26. Ask for 1.27:

    - `kubectl set image deployment/web nginx=nginx:1.27`{run}

    No pod is changed. New pods are made, and old ones go as the new ones become **ready**. Each version has its
    **ReplicaSet**, a row in the diagram.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{image: "nginx:1.27"}]}}}
      status: {updatedReplicas: 4, readyReplicas: 4, replicas: 4}
    hold: 2s
    text: All four pods run nginx:1.27
    why: "{updatedReplicas} of 4 are new."
  hints:
  - {after: 60s, text: "`kubectl set image deployment/web nginx=nginx:1.27`{run}"}
  solution: [kubectl set image deployment/web nginx=nginx:1.27]
- name: broken
  text: |
    # Bring a version that does not exist

    Somebody mixes up two digits and asks for 1.72. Make a guess first: will web still answer?

    - `kubectl set image deployment/web nginx=nginx:1.72`{run}
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {labels: {app: web}}
      spec: {containers: [{image: "nginx:1.72"}]}
      status: {containerStatuses: [{state: {waiting: {reason: ImagePullBackOff}}}]}
    text: New pods cannot get their image
    why: No pod says ImagePullBackOff yet.
  - request: {get: "http://web/", times: 8}
    keep: true
    text: Web answers every request
  hints:
  - {after: 60s, text: "`kubectl set image deployment/web nginx=nginx:1.72`{run}"}
  solution: [kubectl set image deployment/web nginx=nginx:1.72]
  quiz:
    ask: Why does web still answer?
    options:
    - The old pods stay until new ones are ready.
    - The new pods answer without their image.
    - The Deployment noticed the mistake and went back.
    answer: 0
- name: undo
  text: |
    # Go back

    The rollout stands still. It does not go back by itself. That is for you to say:

    - `kubectl rollout undo deployment/web`{run}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{image: "nginx:1.27"}]}}}
      status: {updatedReplicas: 4, readyReplicas: 4, replicas: 4}
    hold: 2s
    text: All four pods run nginx:1.27
    why: "{updatedReplicas} of 4 run the version that is asked for."
  hints:
  - {after: 60s, text: "`kubectl rollout undo deployment/web`{run}"}
  solution: [kubectl rollout undo deployment/web]
  quiz:
    ask: What did the undo change?
    options:
    - It wrote the version before into the Deployment again.
    - It brought deleted pods back.
    - It removed the last line of a log.
    answer: 0
- name: history
  text: |
    # Go back further

    ReplicaSets of older versions are kept, with no pods. They are the history:

    - `kubectl rollout history deployment/web`{run}
    - `kubectl get replicasets -o wide`{run}

    Revision 1 is nginx 1.26. Go there:

    - `kubectl rollout undo deployment/web --to-revision=1`{run}
  predict:
    ask: Which ReplicaSet will get the pods? Select it.
    pick: replicaset
    first: {event: Modified}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{image: "nginx:1.26"}]}}}
      status: {updatedReplicas: 4, readyReplicas: 4, replicas: 4}
    hold: 2s
    text: All four pods run nginx:1.26
    why: "{updatedReplicas} of 4 run the version that is asked for."
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{image: "nginx:1.72"}]}}}}}
    text: "Without a number, an undo goes back one version, and that was the broken one. Say `--to-revision=1`."
  - {after: 60s, text: "`kubectl rollout undo deployment/web --to-revision=1`{run}"}
  solution: [kubectl rollout undo deployment/web --to-revision=1]
  wrong:
  - {run: kubectl rollout undo deployment/web, hint: Without a number}
next: "Replace all pods without a new version: `kubectl rollout restart deployment/web`{run}"
