apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-hpa, title: Autoscale a Deployment, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [harbor, summit]
  app:
  - {name: suggest, max: 6, cpu: 60}
  - {name: preview, max: 8, cpu: 70}
cluster:
  nodes: 1
  provider: none
  addons: [dns, metrics]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app.name}, namespace: {ns}}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: {app.name}}
    template:
      metadata:
        labels: {app: {app.name}}
      spec:
        containers:
        - {name: app, image: 'nginx:1.27'}
steps:
- name: task
  text: |
    Create the HorizontalPodAutoscaler `{app.name}` for the Deployment of that name in the namespace `{ns}`.

    - It keeps between 2 and {app.max} replicas, at an average CPU utilization of {app.cpu}%.
    - Its stabilization window for scaling down is 60 seconds.
    - It must be able to compute the utilization. Each Pod needs `100m` of CPU.
  hideDiagnosis: true
  checks:
  - text: The replica range and the target are set
    expect:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: '{app.name}'}
        minReplicas: 2
        maxReplicas: '{app.max}'
        metrics:
          $exactly:
          - resource:
              name: cpu
              target: {type: Utilization, averageUtilization: '{app.cpu}'}
  - text: The stabilization window is set
    expect:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        behavior:
          scaleDown: {stabilizationWindowSeconds: 60}
  - text: The container requests 100m of CPU
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - resources:
                requests: {cpu: 100m}
              image: nginx:1.27
      status:
        readyReplicas: {$atLeast: 2}
        updatedReplicas: {$atLeast: 2}
  solution:
  - kubectl set resources deployment {app.name} -n {ns} --requests=cpu=100m
  - apply: |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: {app.name}, namespace: {ns}}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {app.name}}
        minReplicas: 2
        maxReplicas: {app.max}
        metrics:
        - type: Resource
          resource:
            name: cpu
            target: {type: Utilization, averageUtilization: {app.cpu}}
        behavior:
          scaleDown: {stabilizationWindowSeconds: 60}
  wrong:
  - run: kubectl patch hpa {app.name} -n {ns} --type=json -p '[{"op":"add","path":"/spec/scaleTargetRef/kind","value":"StatefulSet"}]'
    afterSolution: true
    rejected: true
next: |
  Utilization is a percentage of the CPU request, so the HPA can't compute it for Pods without one. `kubectl autoscale`
  has no flag for `behavior`, so that part needs a manifest.
