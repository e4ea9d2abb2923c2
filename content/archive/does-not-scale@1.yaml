apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: does-not-scale
  title: "The shop is slow, and the autoscaler does nothing."
  minutes: 4
  concepts: [HorizontalPodAutoscaler, requests]
opens: 60s
view: {diagram: cluster}
steps:
- name: repair
  text: |
    It is to keep the pods of **web** at 60 % of their processor. Find out what it misses.
  checks:
  - expect: {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, status: {conditions: [{type: ScalingActive, status: "True"}]}}
    hold: 5s
    text: The autoscaler knows how busy web is
    why: It does not.
  hints:
  - {after: 60s, text: "It says so itself: `kubectl describe hpa web`{run}"}
  - {after: 150s, text: "60 % of what? Of the processor time that the pods ask for, and they ask for none: `kubectl set resources --help`{run}"}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 4}}}
    text: Four pods help today. The autoscaler is as blind as before.
  solution: [kubectl set resources deployment/web --requests=cpu=100m]
  wrong:
  - {run: kubectl scale deployment web --replicas=4, hint: Four pods}
next: |
  An autoscaler needs three things: figures, requests to compare them with, and some minutes before it scales down.
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
    annotations: {load.orrery.dev/cpu: 120m}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
  ---
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata:
    name: web
  spec:
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
    minReplicas: 2
    maxReplicas: 8
    metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 60}
