apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: autoscaling
  title: Autoscaling with the HorizontalPodAutoscaler
  minutes: 20
  concepts: [HorizontalPodAutoscaler, Metrics Server, CPU utilization, Stabilization window]
cluster: {nodes: 3, provider: none, addons: [dns, metrics]}
seed: 43
opens: 60s
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 1
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: web
          image: registry.k8s.io/hpa-example
          resources:
            requests: {cpu: 100m}
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - port: 80
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: load
  spec:
    replicas: 0
    selector:
      matchLabels: {app: load}
    template:
      metadata:
        labels: {app: load}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: load
          image: busybox:1.36
          command: [sh, -c, "while sleep 0.25; do wget -qO /dev/null http://web/; done"]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: api
  spec:
    replicas: 1
    selector:
      matchLabels: {app: api}
    template:
      metadata:
        labels: {app: api}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: api
          image: nginx:1.27
files:
  web-hpa.yaml: |
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata:
      name: web
    spec:
      scaleTargetRef:
        apiVersion: apps/v1
        kind: Deployment
        name: web
      minReplicas: 1
      maxReplicas: 4
      metrics:
      - type: Resource
        resource:
          name: cpu
          target:
            type: Utilization
            averageUtilization: 60
glossary:
  HorizontalPodAutoscaler: An object that adjusts a workload's number of replicas to keep a metric near a target.
  Metrics Server: An add-on that collects CPU and memory usage from the kubelets and serves it through the API.
  utilization: Resource usage as a percentage of the Pod's request.
  stabilization window: The period over which the HPA considers its earlier recommendations before it scales.
view: {diagram: autoscaler, focus: horizontalpodautoscaler/web}
steps:
- name: create
  text: |
    # Let the load set the replicas

    A fixed number of replicas is too many at night and too few during a sale. A **HorizontalPodAutoscaler** (HPA) adjusts
    it for you. It gets CPU and memory usage from **Metrics Server**, an add-on that also powers `kubectl top`:

    - `kubectl top pods`{run}

    ```yaml
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata:
      name: web
    spec:
      scaleTargetRef:  # (1)
        apiVersion: apps/v1
        kind: Deployment
        name: web
      minReplicas: 1
      maxReplicas: 4  # (2)
      metrics:
      - type: Resource
        resource:
          name: cpu
          target:
            type: Utilization
            averageUtilization: 60  # (3)
    ```

    1. The workload whose `spec.replicas` the HPA sets.
    2. The HPA stays between the minimum and the maximum, whatever the load.
    3. The target **utilization**, as a percentage of the CPU request. Each `web` Pod requests 100m, so the target is an average of 60m.

    Apply it. TARGETS shows the current value and the target once the HPA has read the metrics:

    - `kubectl apply -f web-hpa.yaml`{run}
    - `kubectl get hpa`{run}

    The simulator models CPU usage from the HTTP requests that each Pod serves.
  checks:
  - expect: {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, status: {conditions: [{type: ScalingActive, status: "True"}]}}
    text: The web HPA is reading metrics
    why: The HPA doesn't exist or has no metrics yet.
  hints:
  - {after: 90s, text: "Apply `web-hpa.yaml`. The first reading can take 15 seconds."}
  solution: [kubectl apply -f web-hpa.yaml]
- name: load
  text: |
    # Add load

    Each Pod of the `load` Deployment sends about three HTTP requests per second to `web`. Start one, and watch:

    - `kubectl scale deployment load --replicas=1`{run}
    - `kubectl get hpa web --watch`{run}

    By default, every 15 seconds the HPA controller calculates:

    ```
    desired = ceil(current replicas × current value / target value)
    ```

    It ignores deviations of up to 10%. Check its arithmetic against the TARGETS column, then press Ctrl-C.
  predict: {ask: "Which component changes the Deployment's replicas?", pick: part, answer: kube-controller-manager}
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, status: {phase: Running}}
    atLeast: 3
    text: web has scaled up to at least three Pods
    why: "Running Pods: {count}."
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: load}, spec: {replicas: 1}}
    text: One Pod generates load
  hints:
  - {after: 90s, text: "Metrics lag behind the load by up to a minute. The events list each decision: `kubectl describe hpa web`{run}"}
  solution: [kubectl scale deployment load --replicas=1]
  quiz:
    ask: Four Pods average 90% utilization, and the target is 60%. How many replicas does the formula give?
    options: [Five replicas, Six replicas, Eight replicas]
    answer: 1
    explain:
    - The HPA doesn't add one Pod at a time, but scales in proportion to the load.
    - 4 × 90 / 60 is 6.
    - Doubling would be right at 120% utilization.
- name: limit
  hideDiagnosis: true
  text: |
    # Diagnose an HPA that stops scaling

    The sale begins. Triple the load, and wait about a minute:

    - `kubectl scale deployment load --replicas=3`{run}
    - `kubectl get hpa web`{run}

    Utilization stays far above the target, but the HPA stops adding Pods. Find out why, and let `web` grow to at least
    seven Pods. Keep the 60% target.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, status: {phase: Running}}
    atLeast: 7
    hold: 20s
    text: At least seven web Pods keep running
    why: "Running Pods: {count}."
  - expect: {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {metrics: [{resource: {target: {averageUtilization: 60}}}]}}
    keep: true
    text: The HPA still targets 60%
    why: The HPA is missing or has another target.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: load}, spec: {replicas: 3}}
    text: Three Pods generate load
  hints:
  - when: {ran: kubectl scale web}
    text: "The HPA controls `spec.replicas`, so it overwrites your change at its next check."
  - {after: 90s, text: "What does the ScalingLimited condition say? `kubectl describe hpa web`{run}"}
  - {after: 180s, text: "Raise `spec.maxReplicas` in `web-hpa.yaml`, and apply it."}
  solution:
  - kubectl scale deployment load --replicas=3
  - apply: |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata:
        name: web
      spec:
        scaleTargetRef:
          apiVersion: apps/v1
          kind: Deployment
          name: web
        minReplicas: 1
        maxReplicas: 10
        metrics:
        - type: Resource
          resource:
            name: cpu
            target:
              type: Utilization
              averageUtilization: 60
  alternatives:
  - [kubectl scale deployment load --replicas=3, kubectl delete hpa web, kubectl autoscale deployment web --cpu=60% --max=8]
  wrong:
  - {run: kubectl scale deployment web --replicas=8, hint: The HPA controls}
  quiz:
    ask: An HPA has scaled web to 8. You apply a manifest for web that says replicas 2. What happens?
    options:
    - The API server rejects the conflicting value.
    - It drops to 2 until the HPA scales it up again.
    - It stays at 8, and the HPA's minimum becomes 2.
    answer: 1
    explain:
    - A plain kubectl apply overwrites the field without an error.
    - That's why you should leave replicas out of the manifest of an autoscaled workload.
    - Applying a Deployment never changes its HPA.
- name: down
  text: |
    # Your turn: scale down sooner

    The sale is over. Stop the load:

    - `kubectl scale deployment load --replicas=0`{run}
    - `kubectl get hpa web`{run}

    Utilization falls, but the Pods stay. To avoid flapping, the HPA uses its highest recommendation within a
    **stabilization window**, which for scaling down is five minutes by default.

    Shorten that window to 60 seconds, and watch `web` return to one Pod. To find the field:

    - `kubectl explain hpa.spec.behavior --recursive`{run}
  checks:
  - expect: {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {behavior: {scaleDown: {stabilizationWindowSeconds: 60}}}}
    text: The scale-down window is 60 seconds
    why: The HPA has a different window.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: 1, updatedReplicas: 1, replicas: 1}}
    text: web is back to one Pod
    why: "Ready Pods: {readyReplicas}."
  - expect:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: web}
      spec: {metrics: [{resource: {target: {averageUtilization: 60}}}]}
    keep: true
    text: The HPA still targets 60%
  hints:
  - when: {expect: {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, spec: {behavior: {scaleUp: {stabilizationWindowSeconds: 60}}}}}
    text: "You delayed scaling up. Each direction has its own window."
  - {after: 120s, text: "Set `spec.behavior.scaleDown.stabilizationWindowSeconds`, and make sure that the load has stopped."}
  solution:
  - kubectl scale deployment load --replicas=0
  - apply: |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata:
        name: web
      spec:
        scaleTargetRef:
          apiVersion: apps/v1
          kind: Deployment
          name: web
        minReplicas: 1
        maxReplicas: 10
        behavior:
          scaleDown:
            stabilizationWindowSeconds: 60
        metrics:
        - type: Resource
          resource:
            name: cpu
            target:
              type: Utilization
              averageUtilization: 60
  alternatives:
  - [kubectl delete deployment load, "kubectl patch hpa web -p '{\"spec\":{\"behavior\":{\"scaleDown\":{\"stabilizationWindowSeconds\":60}}}}'"]
  wrong:
  - {run: "kubectl patch hpa web -p '{\"spec\":{\"behavior\":{\"scaleUp\":{\"stabilizationWindowSeconds\":60}}}}'", hint: You delayed}
- name: write
  text: |
    # Your turn: write an HPA

    Create an HPA named `api` for the `api` Deployment. It should keep between 2 and 6 replicas, and target an average CPU
    utilization of 70%.

    The Deployment has one replica and no load. Watch what the HPA does first.
  checks:
  - expect:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: api}
      spec: {scaleTargetRef: {name: api}, minReplicas: 2, maxReplicas: 6, metrics: [{resource: {name: cpu, target: {averageUtilization: 70}}}]}
    text: The api HPA has the right range and target
    why: The HPA is missing, or one of its values is different.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: api}, status: {readyReplicas: 2, updatedReplicas: 2, replicas: 2}}
    text: api runs its minimum of two Pods
    why: "Ready Pods: {readyReplicas}."
  hints:
  - when: {expect: {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: api}, spec: {minReplicas: 1}}}
    text: "Your minimum is 1, which is also the default. Set `minReplicas`."
  - {after: 90s, text: "Could you adapt `web-hpa.yaml`? The name appears twice. Or see `kubectl autoscale --help`{run}"}
  solution:
  - apply: |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata:
        name: api
      spec:
        scaleTargetRef:
          apiVersion: apps/v1
          kind: Deployment
          name: api
        minReplicas: 2
        maxReplicas: 6
        metrics:
        - type: Resource
          resource:
            name: cpu
            target:
              type: Utilization
              averageUtilization: 70
  alternatives:
  - [kubectl autoscale deployment api --cpu=70% --min=2 --max=6]
  wrong:
  - {run: kubectl autoscale deployment api --cpu=70% --max=6, hint: Your minimum}
- name: unknown
  hideDiagnosis: true
  text: |
    # Diagnose an unknown target

    Your new HPA shows `<unknown>`, although Metrics Server has numbers for its Pods. It won't react to load like this:

    - `kubectl get hpa`{run}
    - `kubectl top pods -l app=api`{run}

    Find the cause and fix it. Keep the 70% utilization target.
  checks:
  - expect:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: api}
      spec: {metrics: [{resource: {target: {averageUtilization: 70}}}]}
      status: {conditions: [{type: ScalingActive, status: "True"}]}
    text: The api HPA can calculate utilization
    why: Its ScalingActive condition isn't True yet.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: api}, spec: {template: {spec: {containers: [{resources: {requests: {memory: 64Mi, cpu: null}}}]}}}}}
    text: "That sets a memory request. Which resource does this HPA measure?"
  - {after: 60s, text: "Utilization is a percentage of what? `kubectl describe hpa api`{run}"}
  - {after: 150s, text: "Give the container a `resources.requests.cpu` with `kubectl edit deployment api`{run}, then wait for new metrics."}
  solution: [kubectl set resources deployment api --requests=cpu=100m]
  alternatives:
  - [kubectl set resources deployment api --limits=cpu=250m]
  wrong:
  - {run: kubectl set resources deployment api --requests=memory=64Mi, hint: That sets a memory}
next: |
  # Recap

  - A **HorizontalPodAutoscaler** scales in proportion to a metric, between `minReplicas` and `maxReplicas`.
  - A CPU **utilization** target needs **Metrics Server** and CPU requests. Without them, the HPA shows `<unknown>`.
  - By default, scaling down waits for a five-minute **stabilization window**.
  - Leave `replicas` out of an autoscaled Deployment's manifest. If you remove it from a manifest that is already applied,
    the next `kubectl apply` can drop the Deployment to one Pod until the HPA scales it up again.
  - An HPA adds Pods, not nodes. If the new Pods stay Pending, you need a node autoscaler too.

  In the Kubernetes documentation:

  - [Horizontal Pod Autoscaling](https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/)
  - [HorizontalPodAutoscaler Walkthrough](https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale-walkthrough/)
