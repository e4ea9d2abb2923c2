apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: does-not-scale
  title: "The autoscaler shows CPU usage as unknown, and never adds a Pod."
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
symptom:
- script: kubectl get hpa {app} | grep -q unknown
- expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, spec: {replicas: 2}}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The HorizontalPodAutoscaler (HPA) `{app}` should keep the Pods of the Deployment `{app}` at 60% CPU utilization. Get it working.
  checks:
  - expect: {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: "{app}"}, status: {conditions: [{type: ScalingActive, status: "True"}]}}
    hold: 5s
    text: The HPA can calculate a replica count
    why: Its ScalingActive condition isn't True.
  - expect:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: "{app}"}
      spec: {metrics: [{resource: {name: cpu, target: {averageUtilization: 60}}}]}
    keep: true
    text: The HPA still targets 60% CPU utilization
  hints:
  - {after: 60s, text: "Which workload is the HPA measuring? And 60% of what?"}
  - {after: 120s, text: "Read the conditions and events in `kubectl describe hpa {app}`{run}."}
  - {after: 180s, text: "Check two fields. The HPA's `scaleTargetRef.name` must be `{app}` (`kubectl edit hpa {app}`{run}), and the container needs `resources.requests.cpu` (`kubectl set resources --help`{run})."}
  - when: {ran: kubectl scale}
    text: Scaling by hand adds capacity for now, but doesn't fix the HPA.
  solution: ["{spot.repair}"]
  alternatives:
  - - kubectl set resources deployment {app} --requests=cpu=200m
    - kubectl delete hpa {app}
    - kubectl autoscale deployment {app} --min=2 --max=8 --cpu=60%
  wrong:
  - {run: "kubectl scale deployment {app} --replicas=4", hint: Scaling by hand}
  - run: kubectl set resources deployment {app} --requests=cpu=200m; kubectl delete hpa {app}; kubectl autoscale deployment {app} --max=8 --cpu=90%
    rejected: true
next: |
  **Cause:** the HPA couldn't calculate utilization, which is CPU usage divided by the CPU request. It needs a `scaleTargetRef` that exists
  and a CPU request on each container, and one of those was missing.

  **How to find it:** in `kubectl describe hpa`, `FailedGetScale` points to the target, and `FailedGetResourceMetric` to requests or
  metrics.

  Read more: [Horizontal Pod autoscaling](https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/)
