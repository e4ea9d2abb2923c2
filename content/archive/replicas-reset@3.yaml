apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: replicas-reset
  title: "Every time we deploy, most of our Pods are terminated and the autoscaler has to start over."
  minutes: 7
  concepts: [HorizontalPodAutoscaler, Deployment]
opens: 150s
view: {diagram: cluster}
variants:
  app: [web, shop, blog]
  size: [2, 1]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 15s, run: "kubectl apply -f deployment.yaml"}
- {at: 90s, run: "kubectl apply -f deployment.yaml"}
files:
  deployment.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: {app}
      annotations: {load.orrery.dev/cpu: 360m}
    spec:
      replicas: {size}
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
            resources:
              requests: {cpu: 100m}
manifests: |
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
  spec:
    selector: {app: {app}}
    ports:
    - port: 80
  ---
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata:
    name: {app}
  spec:
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {app}}
    minReplicas: {size}
    maxReplicas: 8
    metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 60}
symptom:
- history: {event: Deleted, kind: Pod, selector: "app={app}", atLeast: 4}
- script: |
    replicas() { kubectl get deployment {app} -o jsonpath='{.spec.replicas}'; }
    test "$(replicas)" -ge 5 && kubectl apply -f deployment.yaml && test "$(replicas)" -eq {size}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The pipeline deploys `{app}` with `kubectl apply -f deployment.yaml`, and that file is in your terminal's working directory.
    Make deploys leave the number of Pods alone, then deploy once.
  checks:
  - script: |
      keeps() {
        kubectl scale deployment {app} --replicas=$1 && kubectl apply -f deployment.yaml &&
          test "$(kubectl get deployment {app} -o jsonpath='{.spec.replicas}')" -eq $1
      }
      keeps 7 && keeps 8
    text: Applying deployment.yaml doesn't change the replica count
    why: The next deploy would reset it.
  - expect: {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: "{app}"}}
    keep: true
    text: The HPA still scales {app}
    why: The HPA was deleted.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: "{app}"}, deletionTimestamp: null}, status: {containerStatuses: [{ready: true}]}}
    atLeast: 5
    keep: true
    text: At least five {app} Pods are ready for the current load
    why: "Ready: {count}."
  - any:
    - ran: kubectl apply -f
    - ran: kubectl apply --filename
    - ran: k apply -f
    text: You deployed once
    why: You haven't applied deployment.yaml yet.
  hints:
  - {after: 60s, text: "The HorizontalPodAutoscaler (HPA) scales a Deployment by writing one field. What else writes that field?"}
  - {after: 120s, text: "Preview the next deploy with `kubectl diff -f deployment.yaml`{run}."}
  - {after: 180s, text: "Remove `spec.replicas` with `nano deployment.yaml`{run}. To avoid one last drop, run `kubectl apply set-last-applied -f deployment.yaml` before you apply it."}
  - when: {expect: {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: "{app}"}}, atLeast: 0, atMost: 0}
    text: Without the HPA, the next deploy scales `{app}` down for good. Recreate it with `kubectl autoscale`, or start over.
  solution:
  - sed -i '/replicas:/d' deployment.yaml
  - kubectl apply set-last-applied -f deployment.yaml
  - kubectl apply -f deployment.yaml
  alternatives:
  - - sed -i '/replicas:/d' deployment.yaml
    - kubectl apply -f deployment.yaml
  wrong:
  - {run: "kubectl delete hpa {app}", hint: Without the HPA}
  - run: "sed -i 's/replicas: .*/replicas: 7/' deployment.yaml; kubectl apply -f deployment.yaml"
    rejected: true
  accepted:
  - {change: drop action 2, reason: "Without it, the count drops once more, but later deploys leave it alone."}
next: |
  **Cause:** the manifest had `replicas: {size}`, so every `kubectl apply` overwrote the count that the HPA had set. Leave `replicas` out when an
  HPA manages it. The first apply without the field resets the count to 1, unless you first remove it from the last-applied configuration too.

  **How to find it:** `kubectl diff` shows the change before it happens, and the Deployment's events show a scale-down at each deploy.

  Read more: [Horizontal Pod autoscaling](https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/)
