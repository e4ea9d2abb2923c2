apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: does-not-scale
  title: "The shop is slow, and the autoscaler does nothing."
  minutes: 4
  concepts: [HorizontalPodAutoscaler, requests]
opens: 60s
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  spot:
  - resources: "{}"
    target: "{app}"
    cause: "60 % of what? Of the processor time that the pods request, and they request none: `kubectl set resources --help`{run}"
    repair: kubectl set resources deployment/{app} --requests=cpu=100m
  - resources: "{requests: {cpu: 100m}}"
    target: "{app}-old"
    cause: "It looks after the Deployment {app}-old, which does not exist. `kubectl edit hpa {app}`{run} or `kubectl patch` can change its `scaleTargetRef`."
    repair: "kubectl patch hpa {app} -p '{\"spec\":{\"scaleTargetRef\":{\"name\":\"{app}\"}}}'"
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
    annotations: {load.orrery.dev/cpu: 120m}
  spec:
    replicas: 2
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
          resources: {spot.resources}
  ---
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata:
    name: {app}
  spec:
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {spot.target}}
    minReplicas: 2
    maxReplicas: 8
    metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 60}
steps:
- name: repair
  text: |
    The autoscaler **{app}** is to keep the pods of the same name at 60 % of their processor. Find out what holds it back.
  checks:
  - expect: {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: "{app}"}, status: {conditions: [{type: ScalingActive, status: "True"}]}}
    hold: 5s
    text: The autoscaler knows how busy the pods are
    why: It does not.
  hints:
  - {after: 60s, text: "It says so itself: `kubectl describe hpa {app}`{run}"}
  - {after: 150s, text: "{spot.cause}"}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, spec: {replicas: 4}}}
    text: Four pods help today. The autoscaler is as blind as before.
  solution: ["{spot.repair}"]
  wrong:
  - {run: "kubectl scale deployment {app} --replicas=4", hint: Four pods}
next: |
  An autoscaler needs three things: figures, requests to compare them with, and some minutes before it scales down.
