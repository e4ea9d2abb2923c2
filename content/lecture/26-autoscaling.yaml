apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: autoscaling, title: Autoscaling}
cluster: {nodes: 1, provider: none, addons: [dns, metrics]}
opens: 60s
view: {diagram: autoscaler, focus: horizontalpodautoscaler/web}
images:
- {name: web, tags: [v1], size: 5M, listens: [80], requestCpu: 45ms, onSigterm: exit, routes: [{path: "*", body: ok}]}
files:
  hpa.yaml: |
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
      maxReplicas: 6
      metrics:
      - type: Resource
        resource:
          name: cpu
          target:
            type: Utilization
            averageUtilization: 50
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
          - name: web
            image: web:v1
            resources:
              requests:
                cpu: 100m
  no-request.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
          - name: web
            image: web:v1
manifests: |
  apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec:
    selector: {app: web}
    ports: [{port: 80}]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: load
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: load
    template:
      metadata:
        labels:
          app: load
      spec:
        terminationGracePeriodSeconds: 1
        containers:
        - name: load
          image: busybox:1.36
          command: [sh, -c, "while true; do wget -q -T 1 -O /dev/null http://web/; sleep 1; done"]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    selector:
      matchLabels:
        app: web
    template:
      metadata:
        labels:
          app: web
      spec:
        containers:
        - name: web
          image: web:v1
          resources:
            requests:
              cpu: 100m
scene:
  group: Traffic
  notes: |
    A HorizontalPodAutoscaler (HPA) sets a workload's `replicas`. By default, it compares the Pods' average
    usage with its target every 15 seconds. It multiplies the number of Pods by usage over target, and rounds
    up, unless the usage is within 10% of the target. The CPU metrics come from the metrics-server add-on.
    An HPA adds Pods, not nodes.

    Each Pod of the `load` Deployment is a client that sends about one HTTP request per second. Drag its slider
    to try other loads. Before scaling down, the HPA takes its highest recommendation of the last five
    minutes, so a short dip doesn't remove Pods. That period is the stabilization window.

    Utilization is a percentage of the CPU request, so it can exceed 100%. If a container has no CPU request,
    the utilization is undefined, and the HPA doesn't scale on it.
  question: If the load drops back to one client, when does the HPA remove the extra Pods?
  answer: By default, the HPA waits five minutes before it scales down, in case the load returns.
  choices:
  - {text: At its next check, why: "The HPA scales up quickly, but by default it waits before it scales down."}
  - {text: Never, why: "The HPA also scales down, as far as minReplicas."}
  - {text: After 5 minutes, right: true, why: "By default, the HPA waits five minutes, in case the load returns."}
  docs: https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/
  chapter:
    title: Autoscaling
    summary: >-
      A HorizontalPodAutoscaler adds Pods when they get busy, and removes them when the load has passed.
    intro: >-
      A shop is busy at noon and nearly empty at night. Run enough Pods for noon, and most of them sit idle for the
      rest of the day. Run enough for the night, and the lunchtime customers have to wait.
    outro: >-
      The measurements come from **metrics-server**, an add-on that some clusters need you to install. An HPA adds
      only Pods, so the nodes must have capacity for them.
    lesson: autoscaling
    task:
      text: >-
        The CPU request is back, and a sale is starting. Get the HPA to run at least seven Pods, without raising
        `minReplicas`.
      from: "2/2"
      hint: >-
        The HPA needs both a reason and permission. Raise `maxReplicas`, drag the load slider to 8, and allow half a
        minute for new measurements.
      checks:
      - expect: {kind: HorizontalPodAutoscaler, spec: {minReplicas: 1}}
      - expect: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: {$atLeast: 7}}}
      failed:
      - when: {expect: {kind: HorizontalPodAutoscaler, spec: {minReplicas: {$atLeast: 7}}}}
        text: >-
          That `minReplicas` forces seven Pods or more, even on a night without customers. The task was to give the HPA
          a reason to add them.
      hints:
      - when: {expect: {kind: HorizontalPodAutoscaler, spec: {minReplicas: {$atLeast: 2}}}}
        text: >-
          A higher `minReplicas` keeps Pods running whether or not they're needed. Set it back to 1, and let the load
          decide.
      - when:
          all:
          - expect: {kind: HorizontalPodAutoscaler, spec: {maxReplicas: {$atMost: 6}}}
          - expect: {kind: Deployment, metadata: {name: load}, spec: {replicas: {$atLeast: 7}}}
        text: >-
          There are more clients now, but the HPA never exceeds `maxReplicas`, which is below seven.
      - when:
          all:
          - expect: {kind: HorizontalPodAutoscaler, spec: {maxReplicas: {$atLeast: 7}}}
          - expect: {kind: Deployment, metadata: {name: load}, spec: {replicas: {$atMost: 6}}}
        text: >-
          The HPA may run seven Pods now, but this load doesn't need that many.
      - when:
          all:
          - expect: {kind: HorizontalPodAutoscaler, spec: {maxReplicas: {$atLeast: 7}}}
          - expect: {kind: Deployment, metadata: {name: load}, spec: {replicas: 7}}
          - expect: {kind: Deployment, metadata: {name: web}, spec: {replicas: 6}}
        text: >-
          Seven clients keep six Pods only a little above the target, and the HPA ignores a difference of up to 10%. Add
          another client.
      success: >-
        More clients pushed the usage over the target, so the HPA added Pods. It never exceeds `maxReplicas`, which is
        why you had to raise that too.
      solution:
      - kubectl scale deployment load --replicas=8
      - kubectl patch hpa web -p '{"spec":{"maxReplicas":7}}'
      wrong:
      - run: |-
          kubectl patch hpa web -p '{"spec":{"minReplicas":2}}'
        reply: A higher `minReplicas`
      - run: kubectl scale deployment load --replicas=8
        reply: There are more clients
      - run: |-
          kubectl patch hpa web -p '{"spec":{"maxReplicas":7}}'
        reply: The HPA may run seven
  steps:
  - name: Target
    text: The HPA aims to keep the Pods at 50% of their CPU request.
    stages:
    - text: The web Deployment has [one replica](deployment/default/web@spec.replicas), no matter how many customers come to the shop.
      passage: >-
        The `web` Deployment asks for [one replica](deployment/default/web@spec.replicas), so one Pod serves every
        customer. A Deployment keeps that number steady, however busy the Pod gets. You could change it by hand, but
        you'd have to watch the shop all day.
      view: {diagram: deployment, focus: deployment/web}
      show: [pod/default/web-*]
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: 1}}
    - text: This [autoscaler]('kind:') (HPA) asks for [1 to 6 Pods]('Replicas:'), to keep CPU usage near [50% of their request]('averageUtilization').
      passage: >-
        A [**HorizontalPodAutoscaler**]('kind:') (HPA) sets the number for you. "Horizontal" means more Pods, rather
        than bigger ones. This HPA may choose [1 to 6 Pods]('Replicas:') (`minReplicas` to `maxReplicas`), and aims for
        the average Pod to use [50% of its CPU request]('averageUtilization'), the amount of CPU reserved for it.
      view: {diagram: deployment, focus: deployment/web}
      manifest: {file: hpa.yaml, lines: "2, 10-11, 15, 18"}
    - text: With [one client](deployment/default/load), the CPU usage is below the [target](horizontalpodautoscaler/*@spec.metrics), so one Pod is enough.
      passage: >-
        You apply the HPA while [one client](deployment/default/load) from the `load` Deployment calls the shop about
        once a second. The gauge shows the Pod using 46% of its CPU request. That's just under the
        [target](horizontalpodautoscaler/*@spec.metrics), so one Pod is enough.
      show: [deployment/*, horizontalpodautoscaler/*, horizontalpodautoscaler/*@spec.metrics]
      timeline:
      - {at: 500ms, run: kubectl apply -f hpa.yaml}
      skip: [{from: 2s, to: 45s}]
      duration: 45s
      checks:
      - expect: {kind: HorizontalPodAutoscaler, status: {desiredReplicas: 1, currentMetrics: [{resource: {current: {averageUtilization: {$atMost: 49}}}}]}}
  - name: Load up
    text: More clients raise the CPU usage, so the HPA adds Pods.
    stages:
    - text: "[Four clients](deployment/default/load) push the CPU usage far above the [target](horizontalpodautoscaler/*@spec.metrics), so the HPA adds Pods."
      passage: >-
        Now [four clients](deployment/default/load) call, and usage jumps to 181%, since a Pod may use more than it
        requests. Every 15 seconds, the HPA multiplies the number of Pods by the usage, and divides by the
        [target](horizontalpodautoscaler/*@spec.metrics). Here, 1 × 181 ÷ 50 is 3.6, which it rounds up to four Pods.
      # The HPA's status still has the count from before it scaled.
      hide: [horizontalpodautoscaler/*@status.currentReplicas]
      show: [deployment/*, horizontalpodautoscaler/*, horizontalpodautoscaler/*@spec.metrics]
      timeline:
      - {at: 500ms, run: kubectl scale deployment load --replicas=4}
      skip: [{from: 2s, to: 15s}]
      duration: 15800ms
      pause: true
      checks:
      - expect: {kind: HorizontalPodAutoscaler, status: {currentMetrics: [{resource: {current: {averageUtilization: {$atLeast: 100}}}}]}}
    - text: The [four Pods](deployment/default/web) share the load, so the [usage of each](horizontalpodautoscaler/*@spec.metrics) falls below the target.
      passage: >-
        A minute later, [four Pods](deployment/default/web) share the work, and their
        [average usage](horizontalpodautoscaler/*@spec.metrics) is back at 46%. All the HPA did was change the
        Deployment's `replicas`. The new Pods started just as if you had scaled it yourself.
      show: [deployment/*, horizontalpodautoscaler/*, horizontalpodautoscaler/*@spec.metrics]
      skip: [{from: 500ms, to: 60s}]
      duration: 60s
      checks:
      - expect: {kind: HorizontalPodAutoscaler, status: {currentReplicas: 4, currentMetrics: [{resource: {current: {averageUtilization: {$atMost: 55}}}}]}}
    - prediction: ask
      text: If the [load](deployment/default/load) drops back to one client, when does the HPA remove the [extra Pods](deployment/default/web)?
      show: [horizontalpodautoscaler/*@spec.metrics]
  - name: Load down
    text: When the load drops, the HPA waits five minutes before it removes Pods.
    stages:
    - text: With [one client](deployment/default/load), the [usage](horizontalpodautoscaler/*@spec.metrics) drops, but the HPA keeps all [four Pods](deployment/default/web) for now.
      passage: >-
        You go back to [one client](deployment/default/load), and the [usage](horizontalpodautoscaler/*@spec.metrics)
        falls to 12%. The arithmetic says that one Pod would do, yet the HPA keeps [all four](deployment/default/web).
        Pods take time to start, so removing them during a short lull would hurt when the customers return.
      point: horizontalpodautoscaler/* '4 Pods'
      show: [deployment/*, horizontalpodautoscaler/*, horizontalpodautoscaler/*@spec.metrics]
      timeline:
      - {at: 500ms, run: kubectl scale deployment load --replicas=1}
      skip: [{from: 2s, to: 75s}]
      duration: 75s
      checks:
      - expect: {kind: HorizontalPodAutoscaler, status: {currentReplicas: 4, conditions: [{reason: ScaleDownStabilized}]}}
    - text: After five minutes of low usage, the HPA scales down to [one Pod](deployment/default/web).
      passage: >-
        Before scaling down, the HPA takes the highest Pod count that it calculated during the **stabilization window**,
        by default the last five minutes (shaded in the chart). Only when that whole window is quiet does it return to
        [one Pod](deployment/default/web). Had the customers come back sooner, all four would still have been there.
      show: [all]
      point: horizontalpodautoscaler/* '1 Pod'
      skip: [{from: 500ms, to: 5m}]
      duration: 5m
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, status: {replicas: 1}}
    - prediction: answer
      text: By default, the HPA [waits five minutes](line/current/*), in case the load returns.
      show: [all]
  - name: No request
    failure: true
    text: Without a CPU request, the HPA can't compute the utilization, and doesn't scale.
    stages:
    - text: "The target is a percentage of the [CPU request]('cpu: 100m'). This edit removes that request."
      manifest: {file: no-request.yaml, from: web.yaml, lines: 15-16}
    - text: Without a [CPU request]('ScalingActive'), the HPA can't compute the [percentage](horizontalpodautoscaler/*@spec.metrics).
      passage: >-
        One omission is enough to break all this. You remove the CPU request from the Deployment, and the
        [gauge](horizontalpodautoscaler/*@spec.metrics) shows a question mark. With nothing to take a percentage of,
        the HPA reports `missing request for cpu` and stops scaling.
      output: true
      show: [deployment/*, horizontalpodautoscaler/*, horizontalpodautoscaler/*@spec.metrics]
      timeline:
      - {at: 500ms, run: kubectl replace -f no-request.yaml}
      - {at: 50s, run: kubectl describe hpa web}
      skip: [{from: 2s, to: 50s}]
      duration: 51s
      checks:
      - expect: {kind: HorizontalPodAutoscaler, status: {conditions: [{type: ScalingActive, status: "False", message: {$matches: missing request for cpu}}]}}
    - text: The [four clients](deployment/default/load) return, but this time web stays at [one Pod](horizontalpodautoscaler/* '1 Pod').
      point: horizontalpodautoscaler/* '1 Pod'
      show: [deployment/*, horizontalpodautoscaler/*, horizontalpodautoscaler/*@spec.metrics]
      timeline:
      - {at: 500ms, run: kubectl scale deployment load --replicas=4}
      skip: [{from: 2s, to: 60s}]
      duration: 60s
      checks:
      - expect: {kind: Deployment, metadata: {name: load}, status: {readyReplicas: 4}}
      - expect: {kind: Deployment, metadata: {name: web}, spec: {replicas: 1}}
