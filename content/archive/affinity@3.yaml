apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: affinity
  title: Affinity, topology spread and priority
  minutes: 20
  concepts: [Node affinity, Pod affinity, Pod anti-affinity, Topology spread constraint, PriorityClass, Preemption]
cluster: {nodes: 4, zones: [zone-a, zone-b], provider: none, addons: [dns]}
seed: 47
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: batch
  spec:
    replicas: 4
    selector:
      matchLabels: {app: batch}
    template:
      metadata:
        labels: {app: batch}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: batch
          image: busybox:1.36
          command: [sleep, infinity]
          resources:
            requests: {cpu: "3"}
files:
  db.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: db
    spec:
      replicas: 1
      selector:
        matchLabels: {app: db}
      template:
        metadata:
          labels: {app: db}
        spec:
          containers:
          - name: db
            image: redis:7
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                - matchExpressions:
                  - key: storage
                    operator: In
                    values: [ssd, nvme]
  cache.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: cache
    spec:
      replicas: 5
      strategy: {type: Recreate}
      selector:
        matchLabels: {app: cache}
      template:
        metadata:
          labels: {app: cache}
        spec:
          containers:
          - name: cache
            image: redis:7
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - labelSelector:
                  matchLabels: {app: cache}
                topologyKey: kubernetes.io/hostname
  reports.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: reports
    spec:
      replicas: 2
      selector:
        matchLabels: {app: reports}
      template:
        metadata:
          labels: {app: reports}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: reports
            image: nginx:1.27
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 6
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
          - name: web
            image: nginx:1.27
          topologySpreadConstraints:
          - topologyKey: zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {app: web}
  checkout.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: checkout
    spec:
      replicas: 1
      selector:
        matchLabels: {app: checkout}
      template:
        metadata:
          labels: {app: checkout}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: checkout
            image: nginx:1.27
            resources:
              requests: {cpu: "2"}
  priority.yaml: |
    apiVersion: scheduling.k8s.io/v1
    kind: PriorityClass
    metadata:
      name: business-critical
    value: 1000
    preemptionPolicy: PreemptLowerPriority
glossary:
  node affinity: A rule that attracts a Pod to nodes with certain labels.
  Pod anti-affinity: A rule that keeps a Pod out of the nodes or zones where certain other Pods run.
  Pod affinity: A rule that places a Pod in the same node or zone as certain other Pods.
  topology spread constraint: A rule that limits how unevenly matching Pods are distributed across nodes or zones.
  PriorityClass: A cluster-scoped object that gives a name to a Pod priority.
  preemption: The scheduler's removal of lower-priority Pods so that a pending Pod fits on a node.
view: {diagram: dense}
steps:
- name: node
  text: |
    # Choose nodes by label

    The scheduler doesn't know that your database needs fast storage, or that your replicas shouldn't fail together. You
    have to say so in the Pod template. **Node affinity** is a more expressive form of `nodeSelector`:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: db
    spec:
      replicas: 1
      selector:
        matchLabels: {app: db}
      template:
        metadata:
          labels: {app: db}
        spec:
          containers:
          - name: db
            image: redis:7
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:  # (1)
                nodeSelectorTerms:
                - matchExpressions:
                  - key: storage
                    operator: In  # (2)
                    values: [ssd, nvme]
    ```

    1. A `required…` rule filters out nodes. A `preferred…` rule only affects their scores.
    2. The other operators are NotIn, Exists, DoesNotExist, Gt and Lt.

    No node has that label yet. Apply the manifest, read the FailedScheduling event, and then label two nodes:

    - `kubectl apply -f db.yaml`{run}
    - `kubectl describe pod -l app=db`{run}
    - `kubectl label node node-1 storage=hdd`{run}
    - `kubectl label node node-3 storage=nvme`{run}
  predict: {ask: "Which node will run the db Pod?", pick: node, answer: node-3}
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: db}, status: {readyReplicas: 1, updatedReplicas: 1, replicas: 1}}
    text: The db Pod is ready
    why: The Pod doesn't exist or is still Pending.
  - all:
    - expect: {apiVersion: v1, kind: Node, metadata: {name: node-1, labels: {storage: hdd}}}
    - expect: {apiVersion: v1, kind: Node, metadata: {name: node-3, labels: {storage: nvme}}}
    text: node-1 and node-3 have their storage labels
  hints:
  - {after: 90s, text: "The Pod stays Pending until a node has a matching label: `kubectl get nodes -L storage`{run}"}
  solution: [kubectl apply -f db.yaml, kubectl label node node-1 storage=hdd, kubectl label node node-3 storage=nvme]
  quiz:
    ask: You remove the label from the node. What happens to the db Pod?
    options: [It's evicted and becomes Pending., It keeps running on the same node., It moves to the closest match.]
    answer: 1
    explain:
    - The rule applies only when a Pod is scheduled, so only a replacement would be Pending.
    - That's what IgnoredDuringExecution means.
    - The scheduler never moves a running Pod, and a required rule has no partial matches.
- name: anti-affinity
  hideDiagnosis: true
  text: |
    # Keep replicas apart

    **Pod anti-affinity** looks at other Pods instead of the node's labels:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: cache
    spec:
      replicas: 5
      strategy: {type: Recreate}
      selector:
        matchLabels: {app: cache}
      template:
        metadata:
          labels: {app: cache}
        spec:
          containers:
          - name: cache
            image: redis:7
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - labelSelector:  # (1)
                  matchLabels: {app: cache}
                topologyKey: kubernetes.io/hostname  # (2)
    ```

    1. The Pods to stay away from. Here, they're the Deployment's own.
    2. The node label that defines "the same place". This one is different on every node.

    The strategy is Recreate because, in a rolling update, the old Pods would keep the new ones off their nodes.

    - `kubectl apply -f cache.yaml`{run}
    - `kubectl get pods -l app=cache -o wide`{run}

    One Pod stays Pending. Find out why, and get all five running. They should still avoid each other where possible.
    A `preferred…` rule has different fields than a `required…` one, so look them up with
    `kubectl explain pod.spec.affinity.podAntiAffinity --recursive`{run}.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: cache}, status: {readyReplicas: 5, updatedReplicas: 5, replicas: 5}}
    hold: 2s
    text: All five cache Pods are ready
    why: "Ready Pods: {readyReplicas} of 5."
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cache}
      spec:
        template:
          spec:
            $anyOf:
            - affinity:
                podAntiAffinity:
                  preferredDuringSchedulingIgnoredDuringExecution:
                  - podAffinityTerm:
                      topologyKey: kubernetes.io/hostname
                      labelSelector: {$pods: {$atLeast: 1, $every: {metadata: {labels: {app: cache}}}}}
            - topologySpreadConstraints:
              - topologyKey: kubernetes.io/hostname
                labelSelector: {$pods: {$atLeast: 1, $every: {metadata: {labels: {app: cache}}}}}
    text: A rule still spreads them across nodes
    why: The Deployment has no such rule.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: cache}, spec: {template: {spec: {affinity: null, topologySpreadConstraints: null}}}}}
    text: "Without any rule, several replicas could end up on one node. Soften the rule instead of removing it."
  - {after: 90s, text: "How many nodes are there? Look for a softer rule in `kubectl explain pod.spec.affinity.podAntiAffinity`{run}"}
  - {after: 180s, text: "Use `preferredDuringSchedulingIgnoredDuringExecution`. Each item has a `weight` from 1 to 100, and a `podAffinityTerm` with the selector and key."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: cache
      spec:
        replicas: 5
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: cache}
        template:
          metadata:
            labels: {app: cache}
          spec:
            containers:
            - name: cache
              image: redis:7
            affinity:
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                - weight: 100
                  podAffinityTerm:
                    labelSelector:
                      matchLabels: {app: cache}
                    topologyKey: kubernetes.io/hostname
  alternatives:
  - - kubectl apply -f cache.yaml
    - apply: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: cache
        spec:
          replicas: 5
          strategy: {type: Recreate}
          selector:
            matchLabels: {app: cache}
          template:
            metadata:
              labels: {app: cache}
            spec:
              containers:
              - name: cache
                image: redis:7
              topologySpreadConstraints:
              - {topologyKey: kubernetes.io/hostname, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: cache}}}
  wrong:
  - {run: "kubectl create deployment cache --image=redis:7 --replicas=5", hint: Without any rule}
  accepted:
  - {change: "* Deployment/cache spec.strategy*", reason: Only the required rule needs Recreate.}
- name: together
  view: {diagram: inside-scheduler}
  handles: false
  text: |
    # Your turn: keep Pods together

    **Pod affinity** is the opposite of anti-affinity, and has the same fields.

    The `reports` Pods read a lot of data from `db`, and traffic between zones costs money. Run `nano reports.yaml`{run},
    require them to run in the same zone as the `db` Pod, whichever zone that is, and apply the file.

    - `kubectl get nodes -L topology.kubernetes.io/zone`{run}
    - `kubectl get pods -l 'app in (db,reports)' -o wide`{run}
  checks:
  - script: |-
      kubectl get deployment reports -o jsonpath='{.spec.template.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution}' | grep '"db"' | grep -q topology.kubernetes.io/zone
    text: reports requires the same zone as db
    why: The Deployment has no required Pod affinity to db by zone.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: reports}, status: {readyReplicas: 2, updatedReplicas: 2, replicas: 2}}
    text: Both reports Pods are ready
    why: "Ready Pods: {readyReplicas} of 2."
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: reports}}, spec: {nodeSelector: {topology.kubernetes.io/zone: zone-a}}}}
    text: "That names today's zone. If `db` moved, new Pods wouldn't follow it. Refer to the Pod instead."
  - {after: 90s, text: "Which three things in the `affinity` block of `cache.yaml` would have to change?"}
  - {after: 180s, text: "Use `podAffinity`, select `app: db`, and set `topologyKey: topology.kubernetes.io/zone`."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: reports
      spec:
        replicas: 2
        selector:
          matchLabels: {app: reports}
        template:
          metadata:
            labels: {app: reports}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: reports
              image: nginx:1.27
            affinity:
              podAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector:
                    matchLabels: {app: db}
                  topologyKey: topology.kubernetes.io/zone
  alternatives:
  - - apply: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: reports
        spec:
          replicas: 2
          selector:
            matchLabels: {app: reports}
          template:
            metadata:
              labels: {app: reports}
            spec:
              terminationGracePeriodSeconds: 2
              containers:
              - name: reports
                image: nginx:1.27
              affinity:
                podAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                  - {labelSelector: {matchExpressions: [{key: app, operator: In, values: [db]}]}, topologyKey: topology.kubernetes.io/zone}
  wrong:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: reports
      spec:
        replicas: 2
        selector:
          matchLabels: {app: reports}
        template:
          metadata:
            labels: {app: reports}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: reports
              image: nginx:1.27
            nodeSelector: {topology.kubernetes.io/zone: zone-a}
    hint: That names today's
- name: spread
  hideDiagnosis: true
  text: |
    # Spread across zones

    Required anti-affinity by zone would allow only one Pod per zone. A **topology spread constraint** balances any number of them:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 6
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
          - name: web
            image: nginx:1.27
          topologySpreadConstraints:
          - topologyKey: zone  # (1)
            maxSkew: 1  # (2)
            whenUnsatisfiable: DoNotSchedule  # (3)
            labelSelector:
              matchLabels: {app: web}
    ```

    1. Nodes with the same value for this label form one domain.
    2. A domain may have at most this many more matching Pods than the emptiest one.
    3. Leave the Pod Pending rather than exceed the skew. `ScheduleAnyway` makes it a preference.

    - `kubectl apply -f web.yaml`{run}
    - `kubectl get pods -l app=web -o wide`{run}

    All six Pods are Pending. Fix the manifest so that each zone is guaranteed three.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        template:
          spec:
            topologySpreadConstraints:
            - topologyKey: topology.kubernetes.io/zone
              maxSkew: 1
              whenUnsatisfiable: DoNotSchedule
              labelSelector: {$pods: {$atLeast: 1, $every: {metadata: {labels: {app: web}}}}}
      status: {readyReplicas: 6, updatedReplicas: 6, replicas: 6}
    text: Six web Pods run under a strict zone constraint
    why: The Pods aren't ready, or the constraint doesn't enforce a skew of 1 across zones.
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, spec: {topologySpreadConstraints: [{whenUnsatisfiable: ScheduleAnyway}]}}}
    text: "`ScheduleAnyway` hides the problem and guarantees nothing. Keep `DoNotSchedule`."
  - {after: 60s, text: "What does the scheduler say is missing? `kubectl events --types=Warning | tail -3`{run}"}
  - {after: 150s, text: "Compare `topologyKey` with `kubectl get node node-1 --show-labels`{run}"}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 6
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
            - name: web
              image: nginx:1.27
            topologySpreadConstraints:
            - topologyKey: topology.kubernetes.io/zone
              maxSkew: 1
              whenUnsatisfiable: DoNotSchedule
              labelSelector:
                matchLabels: {app: web}
  alternatives:
  - [kubectl apply -f web.yaml, "sed 's|Key: zone|Key: topology.kubernetes.io/zone|' web.yaml | kubectl replace -f -"]
  wrong:
  - {run: "sed s/DoNotSchedule/ScheduleAnyway/ web.yaml | kubectl apply -f -", hint: "`ScheduleAnyway` hides"}
  quiz:
    ask: Three zones have 2, 2 and 1 matching Pods, and maxSkew is 1. Where can the next Pod go?
    options: [Into any of the three zones, Only into the zone that has one Pod, Into either of the first two]
    answer: 1
    explain:
    - In the first or second zone, it would make the skew 3 − 1 = 2.
    - That gives 2, 2 and 2, and any other choice exceeds maxSkew.
    - The constraint favors the emptiest zone, not the fullest.
- name: priority
  view: {diagram: inside-scheduler}
  handles: false
  text: |
    # Your turn: decide who runs first

    The `batch` Pods request three of the four CPUs on every node. `checkout` needs two, so it stays Pending:

    - `kubectl apply -f checkout.yaml`{run}
    - `kubectl get pods -l app=checkout`{run}

    A **PriorityClass** tells the scheduler which Pods matter more. This is `priority.yaml`:

    ```yaml
    apiVersion: scheduling.k8s.io/v1
    kind: PriorityClass
    metadata:
      name: business-critical
    value: 1000  # (1)
    preemptionPolicy: PreemptLowerPriority  # (2)
    ```

    1. Higher values are scheduled first. By default, a Pod without a class has priority 0.
    2. The default policy. If the Pod doesn't fit, **preemption** removes Pods of lower priority.

    Get `checkout` running without changing any CPU requests or the `batch` Deployment. Then see which Pod was preempted:

    - `kubectl get events | grep -i preempted`{run}

    In the diagram, **Previous decision** takes you back to the preemption.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: checkout}}, spec: {containers: [{resources: {requests: {cpu: "2"}}}]}, status: {phase: Running}}
    text: checkout runs with its two CPUs
    why: No such Pod is running.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: batch}, spec: {replicas: 4, template: {spec: {containers: [{resources: {requests: {cpu: "3"}}}]}}}}
    keep: true
    text: The batch Deployment is unchanged
    why: Restore its four replicas with three CPUs each.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: checkout}, status: {readyReplicas: 1}}
    text: The checkout Deployment is ready
  hints:
  - when: {expect: {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: business-critical}}}
    after: 45s
    text: "The class exists, but it only affects Pods that name it. See `kubectl explain pod.spec.priorityClassName`{run}"
  - {after: 150s, text: "Apply `priority.yaml`, then set `priorityClassName` next to `containers` in `checkout.yaml`."}
  solution:
  - kubectl apply -f priority.yaml
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: checkout
      spec:
        replicas: 1
        selector:
          matchLabels: {app: checkout}
        template:
          metadata:
            labels: {app: checkout}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: checkout
              image: nginx:1.27
              resources:
                requests: {cpu: "2"}
            priorityClassName: business-critical
  alternatives:
  - [kubectl create priorityclass high --value=10, kubectl apply -f checkout.yaml, "kubectl patch deployment checkout -p '{\"spec\":{\"template\":{\"spec\":{\"priorityClassName\":\"high\"}}}}'"]
  wrong:
  - {run: kubectl apply -f priority.yaml -f checkout.yaml, hint: The class exists}
next: |
  # Recap

  - **Node affinity** selects nodes by their labels. **Pod affinity** and **Pod anti-affinity** place Pods relative to other Pods.
  - `topologyKey` is the node label that defines a domain, such as a node or a zone.
  - A **topology spread constraint** balances replicas across domains.
  - Required rules can leave Pods Pending. The FailedScheduling event says which rule rejected the nodes.
  - A **PriorityClass** orders the scheduling queue and allows **preemption**.

  In the Kubernetes documentation:

  - [Assigning Pods to Nodes](https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/)
  - [Pod Topology Spread Constraints](https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/)
  - [Pod Priority and Preemption](https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/)
