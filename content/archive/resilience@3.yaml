apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: resilience
  title: "Capstone: make an application resilient"
  minutes: 20
  concepts: [preStop, RollingUpdate, PodDisruptionBudget, topologySpreadConstraints, ConfigMap]
cluster: {nodes: 3, zones: [a, b, c], proxyDelay: 2s}
seed: 1
view: {diagram: application}
glossary:
  drill: One experiment on a copy of your application, such as a rolling update or a node failure under traffic.
  finding: A problem that a drill observed, with its cause and a link that replays it.
  preStop hook: An action that the kubelet runs before it sends SIGTERM to a container.
  PodDisruptionBudget: A limit on how many of an application's Pods may be evicted at the same time.
  topology spread constraint: A rule that makes the scheduler spread Pods evenly over nodes or zones.
manifests: |
  apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    name: cafe-db
  spec:
    serviceName: cafe-db
    selector:
      matchLabels: {app: cafe-db}
    template:
      metadata:
        labels: {app: cafe-db}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-3}
        containers:
        - name: db
          image: orbit-cafe/db:1.0
          env:
          - {name: POSTGRES_PASSWORD, value: double-espresso}
          readinessProbe:
            tcpSocket: {port: 5432}
            periodSeconds: 2
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: cafe-db
  spec:
    selector: {app: cafe-db}
    ports:
    - {port: 5432, targetPort: 5432}
files:
  cafe.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: cafe
    data:
      GREETING: Fresh coffee, zero gravity
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: cafe
    spec:
      replicas: 1
      selector:
        matchLabels: {app: cafe}
      template:
        metadata:
          labels: {app: cafe}
        spec:
          containers:
          - name: web
            image: orbit-cafe/web:1.0
            env:
            - {name: API_URL, value: "http://cafe-api"}
            envFrom:
            - configMapRef: {name: cafe}
            readinessProbe:
              httpGet: {path: /healthz, port: 8080}
              periodSeconds: 2
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: cafe
    spec:
      selector: {app: cafe}
      ports:
      - {port: 80, targetPort: 8080}
    ---
    apiVersion: v1
    kind: Secret
    metadata:
      name: cafe-api
    stringData:
      password: double-espresso
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: cafe-api
    spec:
      replicas: 2
      strategy:
        type: Recreate
      selector:
        matchLabels: {app: cafe-api}
      template:
        metadata:
          labels: {app: cafe-api}
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: cafe-api}
          containers:
          - name: api
            image: orbit-cafe/api:1.0
            env:
            - name: DB_PASSWORD
              valueFrom:
                secretKeyRef: {name: cafe-api, key: password}
            readinessProbe:
              httpGet: {path: /healthz, port: 8080}
              periodSeconds: 2
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: cafe-api
    spec:
      selector: {app: cafe-api}
      ports:
      - {port: 80, targetPort: 8080}
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: cafe-api
    spec:
      minAvailable: 2
      selector:
        matchLabels: {app: cafe-api}
steps:
- name: test
  text: |
    # It runs, but will it keep running?

    You're taking Orbit Café to production. Another team runs its database. The frontend and the API are yours, in `cafe.yaml`.
    Deploy them, and open the file:

    - `kubectl apply -f cafe.yaml`{run}
    - `nano cafe.yaml`{run}

    Ready Pods don't tell you what happens during the next rollout or node upgrade. A **drill** does: it causes that event on a
    copy of your application, under traffic, and reports each problem as a **finding**.

    Choose **Resilience test** in the diagram picker, and click **Test the file in the editor**. Select each finding and read its
    cause. By the end of this lesson, there will be none.
  predict: {ask: "Which component stops sending connections to a terminating Pod?", pick: component, answer: kube-proxy}
  checks:
  - request: {get: "http://cafe/healthz", times: 3}
    text: The frontend responds
    why: The cafe Service has no ready Pod yet.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: cafe-api}, status: {readyReplicas: 2}}
    text: Both API Pods are ready
    why: The cafe-api Deployment isn't ready yet.
  hints:
  - {after: 60s, text: "Click the first command. The button above the diagram that names it opens the picker."}
  solution: [kubectl apply -f cafe.yaml]
  quiz:
    ask: What can the resilience test tell you?
    options:
    - Whether your application's code has bugs
    - How Kubernetes treats your Pods in a failure
    - How many users your real cluster can serve
    answer: 1
    explain:
    - The simulator doesn't run your code. It assumes how your containers behave, and lists those assumptions.
    - It simulates the controllers, the scheduler, the kubelets and kube-proxy acting on your manifests.
    - That depends on your code and your hardware, which the simulator doesn't measure.
- name: rollouts
  text: |
    # Roll out without losing requests

    Two findings come from the rolling update drill. The API has no ready Pod for several seconds, because of its update
    strategy. The frontend always has one, but still loses requests: the kubelet sends SIGTERM before kube-proxy has updated
    every node.

    A **preStop hook** delays SIGTERM, so the container keeps serving until no node routes to it:

    ```yaml
    containers:
    - name: web
      lifecycle:
        preStop:
          sleep: {seconds: 5}
    ```

    Change `cafe.yaml` so that **both** Deployments roll out without a failed request. To check, go back to the **Diagram**
    tab and click **Run again**. One finding can hide another, so test after every change. Then apply the file.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: cafe-api}, spec: {strategy: {type: RollingUpdate}}}
    text: cafe-api keeps old Pods until new ones are ready
    why: Its strategy still stops all Pods first.
  - script: kubectl get deployment cafe -o jsonpath='{.spec.template.spec.containers[0].lifecycle.preStop}' | grep -q 'sleep[^0-9]*[1-9]'
    text: The cafe Pods sleep in a preStop hook
    why: The applied Pod template has no sleep in lifecycle.preStop.
  - script: kubectl get deployment cafe-api -o jsonpath='{.spec.template.spec.containers[0].lifecycle.preStop}' | grep -q 'sleep[^0-9]*[1-9]'
    text: The cafe-api Pods sleep in a preStop hook
    why: The applied Pod template has no sleep in lifecycle.preStop.
  - all:
    - expect:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: cafe}
        spec: {template: {spec: {containers: [{readinessProbe: {$not: null}}]}}}
    - expect:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: cafe-api}
        spec: {replicas: {$atLeast: 2}, template: {spec: {containers: [{readinessProbe: {$not: null}}]}}}
    keep: true
    text: The readiness probes and both API replicas remain
  - all:
    - expect:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: cafe}
        status: {conditions: [{type: Progressing, reason: NewReplicaSetAvailable}]}
    - expect:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: cafe-api}
        status: {conditions: [{type: Progressing, reason: NewReplicaSetAvailable}]}
    hold: 2s
    keep: true
    text: Both Deployments are fully rolled out
    why: A rollout is in progress or stuck.
  hints:
  - {after: 90s, text: "Select the finding for `cafe-api`. Which field does its cause name?"}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: cafe-api}, spec: {strategy: {type: RollingUpdate}, template: {spec: {containers: [{name: api, lifecycle: null}]}}}}}
    text: The outage is gone. Run the test again, because the API now loses requests for the same reason as the frontend.
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: cafe
      spec:
        replicas: 1
        selector:
          matchLabels: {app: cafe}
        template:
          metadata:
            labels: {app: cafe}
          spec:
            containers:
            - name: web
              image: orbit-cafe/web:1.0
              env:
              - {name: API_URL, value: "http://cafe-api"}
              envFrom:
              - configMapRef: {name: cafe}
              readinessProbe:
                httpGet: {path: /healthz, port: 8080}
                periodSeconds: 2
              lifecycle:
                preStop:
                  sleep: {seconds: 5}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: cafe-api
      spec:
        replicas: 2
        strategy:
          type: RollingUpdate
        selector:
          matchLabels: {app: cafe-api}
        template:
          metadata:
            labels: {app: cafe-api}
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels: {app: cafe-api}
            containers:
            - name: api
              image: orbit-cafe/api:1.0
              env:
              - name: DB_PASSWORD
                valueFrom:
                  secretKeyRef: {name: cafe-api, key: password}
              readinessProbe:
                httpGet: {path: /healthz, port: 8080}
                periodSeconds: 2
              lifecycle:
                preStop:
                  sleep: {seconds: 5}
  alternatives:
  - - |-
      sed -i '/strategy:/d; /type: Recreate/d; s/^        image: .*/&\n        lifecycle: {preStop: {exec: {command: [sleep, "5"]}}}/' cafe.yaml
    - kubectl apply -f cafe.yaml
  wrong:
  - run: |-
      sed 's/Recreate/RollingUpdate/; s/web:1.0/&\n        lifecycle: {preStop: {sleep: {seconds: 5}}}/' cafe.yaml | kubectl apply -f -
    hint: The outage is gone
  accepted:
  - {change: change *.sleep.seconds, reason: Any delay that outlasts the update of kube-proxy works.}
- name: nodes
  text: |
    # Survive the loss of a node

    The frontend has one Pod. A drain takes it down for seconds. A node failure takes it down for six minutes, because by default
    Kubernetes waits five minutes before it evicts Pods from an unreachable node.

    A second replica helps only if it runs somewhere else. A **topology spread constraint** in the Pod spec requires that:

    ```yaml
    topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
      nodeTaintsPolicy: Honor  # (1)
      labelSelector:
        matchLabels: {app: cafe}
      matchLabelKeys: [pod-template-hash]  # (2)
    ```

    1. Don't count nodes that are cordoned or unreachable.
    2. Count each revision separately, so that a rollout ends evenly spread.

    Run at least two frontend Pods with such a constraint, and apply the file.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cafe}
      spec:
        template:
          spec:
            topologySpreadConstraints:
            - topologyKey: topology.kubernetes.io/zone
              labelSelector: {$pods: {$atLeast: 1, $every: {metadata: {labels: {app: cafe}}}}}
              maxSkew: 1
              whenUnsatisfiable: DoNotSchedule
    text: The frontend is spread over zones
  - request: {get: "http://cafe/healthz", times: 24, distinctPods: 2}
    hold: 15s
    text: At least two frontend Pods receive traffic
    why: "Pods receiving traffic: {pods} of 2."
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cafe}
      spec:
        template:
          spec:
            containers:
            - {lifecycle: {preStop: {$anyOf: [{sleep: {seconds: {$atLeast: 1}}}, {exec: {$command: {$matches: sleep}}}]}}}
    keep: true
    text: The frontend keeps its preStop hook
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cafe}
      status: {conditions: [{type: Progressing, reason: NewReplicaSetAvailable}]}
    hold: 2s
    keep: true
    text: The frontend is fully rolled out
    why: The rollout is in progress or stuck.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: cafe}, spec: {replicas: 2, template: {spec: {topologySpreadConstraints: null}}}}}
    text: The scheduler prefers to spread replicas, but without a constraint it may still put both in one zone.
  - {after: 90s, text: "You need two changes in the `cafe` Deployment: one in `spec`, and one in `spec.template.spec`."}
  - {after: 180s, text: "Select the node failure finding, and click **Open fix in editor** to see a verified change."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: cafe
      spec:
        replicas: 2
        selector:
          matchLabels: {app: cafe}
        template:
          metadata:
            labels: {app: cafe}
          spec:
            topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: topology.kubernetes.io/zone
              whenUnsatisfiable: DoNotSchedule
              nodeTaintsPolicy: Honor
              labelSelector:
                matchLabels: {app: cafe}
              matchLabelKeys: [pod-template-hash]
            containers:
            - name: web
              image: orbit-cafe/web:1.0
              env:
              - {name: API_URL, value: "http://cafe-api"}
              envFrom:
              - configMapRef: {name: cafe}
              readinessProbe:
                httpGet: {path: /healthz, port: 8080}
                periodSeconds: 2
              lifecycle:
                preStop:
                  sleep: {seconds: 5}
  alternatives:
  - - |-
      kubectl patch deployment cafe -p '
      spec:
        replicas: 3
        template:
          spec:
            topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: topology.kubernetes.io/zone
              whenUnsatisfiable: DoNotSchedule
              labelSelector: {matchExpressions: [{key: app, operator: In, values: [cafe]}]}'
  wrong:
  - {run: kubectl scale deployment cafe --replicas=2, hint: The scheduler prefers}
  accepted:
  - {change: change Deployment/cafe spec.replicas, reason: The text asks for at least two.}
  - {change: drop *.nodeTaintsPolicy, reason: The Pods are spread over zones without this refinement.}
  - {change: "*.matchLabelKeys*", reason: The Pods are spread over zones without this refinement.}
  - {change: change *.sleep.seconds, reason: Any delay that outlasts the update of kube-proxy works.}
- name: config
  text: |
    # Make configuration changes take effect

    The frontend reads its greeting from environment variables, which are set when a container starts. After you edit the
    ConfigMap, running Pods keep the old value and later Pods get the new one, so visitors see both.

    One remedy is to never edit a ConfigMap. Set `immutable: true` next to `data`, and put a version in its name. A change then
    needs a new name, which changes the Pod template and starts a rollout.

    Give the frontend an immutable ConfigMap named `cafe-v1`, and apply the file.
  checks:
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: cafe-v1}, immutable: true, data: {GREETING: {$not: null}}}
    text: An immutable ConfigMap named cafe-v1 exists
  - script: |
      kubectl get deployment cafe -o json | jq -e '.spec.template.spec.containers[0]
        | [.envFrom[]?.configMapRef.name, .env[]?.valueFrom.configMapKeyRef.name] - [null] | unique == ["cafe-v1"]'
    text: The frontend uses it
    why: Its Pod template doesn't refer to cafe-v1, or still refers to another ConfigMap.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cafe}
      status: {conditions: [{type: Progressing, reason: NewReplicaSetAvailable}]}
    hold: 2s
    keep: true
    text: The frontend is fully rolled out
    why: The rollout is in progress or stuck.
  hints:
  - when: {script: "kubectl get configmap cafe-v1 && ! kubectl get deployment cafe -o yaml | grep cafe-v1"}
    text: "`cafe-v1` exists, but the Deployment doesn't refer to it yet."
  - {after: 90s, text: "The name appears twice in `cafe.yaml`: in the ConfigMap, and under `envFrom`."}
  solution:
  - apply: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: cafe-v1
      immutable: true
      data:
        GREETING: Fresh coffee, zero gravity
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: cafe
      spec:
        replicas: 2
        selector:
          matchLabels: {app: cafe}
        template:
          metadata:
            labels: {app: cafe}
          spec:
            topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: topology.kubernetes.io/zone
              whenUnsatisfiable: DoNotSchedule
              nodeTaintsPolicy: Honor
              labelSelector:
                matchLabels: {app: cafe}
              matchLabelKeys: [pod-template-hash]
            containers:
            - name: web
              image: orbit-cafe/web:1.0
              env:
              - {name: API_URL, value: "http://cafe-api"}
              envFrom:
              - configMapRef: {name: cafe-v1}
              readinessProbe:
                httpGet: {path: /healthz, port: 8080}
                periodSeconds: 2
              lifecycle:
                preStop:
                  sleep: {seconds: 5}
  alternatives:
  - - apply: |
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: cafe-v1}
        immutable: true
        data: {GREETING: Fresh coffee}
    - "kubectl get deployment cafe -o json | jq 'del(.spec.template.spec.containers[0].envFrom)' | kubectl replace -f -"
    - kubectl set env deployment/cafe --from=configmap/cafe-v1
  wrong:
  - run: "kubectl get configmap cafe -o json | jq '.metadata = {name: \"cafe-v1\"} | .immutable = true' | kubectl create -f -"
    hint: "`cafe-v1` exists"
- name: drain
  text: |
    # Your turn: pass every drill

    Run the test again. One finding is left, and it would stop every node upgrade. Find its cause and fix it. The API must still
    have a **PodDisruptionBudget** that keeps at least one Pod available.

    When the test reports no findings, apply the file. Then do it for real: drain `node-1` and `node-2`, one after the other, and
    uncordon each afterward. Leave `node-3` alone, because it runs the database.
  checks:
  - script: kubectl get pdb cafe-api -o json | jq -e '.status | .desiredHealthy >= 1 and .disruptionsAllowed >= 1'
    text: The API's budget allows an eviction
    why: The budget must keep at least one Pod available, and let another be evicted.
  - ran: kubectl drain node-1
    text: You drained node-1
  - ran: kubectl drain node-2
    text: You drained node-2
  - history: {event: Deleted, kind: Pod, selector: app=cafe-api}
    text: A drain moved an API Pod
    why: No API Pod has been evicted yet.
  - expect: {apiVersion: v1, kind: Node, spec: {unschedulable: null}}
    atLeast: 3
    keep: true
    text: No node is left cordoned
    why: A drained node stays cordoned until you uncordon it.
  - request: {get: "http://cafe/healthz", times: 6}
    keep: true
    text: The frontend still responds
    why: "{good} of {times} requests succeeded."
  hints:
  - {after: 90s, text: "Compare the budget with the number of replicas: `kubectl get pdb`{run}"}
  - when: {expect: {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: cafe-api}}, atLeast: 0, atMost: 0}
    text: Without a budget, two drains at once could evict both API Pods. Create it again, with a limit that allows an eviction.
  - {after: 180s, text: "`kubectl drain NODE` evicts a node's Pods, and `kubectl uncordon NODE` lets it take Pods again."}
  solution:
  - apply: |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata:
        name: cafe-api
      spec:
        minAvailable: 1
        selector:
          matchLabels: {app: cafe-api}
  - kubectl drain node-1 --ignore-daemonsets && kubectl uncordon node-1
  - kubectl drain node-2 --ignore-daemonsets && kubectl uncordon node-2
  alternatives:
  - - kubectl delete pdb cafe-api
    - kubectl create pdb cafe-api --selector=app=cafe-api --max-unavailable=50%
    - kubectl drain node-2 && kubectl uncordon node-2
    - kubectl drain node-1 && kubectl uncordon node-1
  wrong:
  - run: kubectl delete pdb cafe-api && for node in node-1 node-2; do kubectl drain $node; kubectl uncordon $node; done
    hint: Without a budget
next: |
  # Recap

  - A **preStop hook** keeps a terminating Pod serving until kube-proxy has stopped routing to it.
  - The Recreate strategy always causes an outage. RollingUpdate keeps old Pods until new ones are ready.
  - Two replicas and a **topology spread constraint** survive the loss of a node or a zone.
  - A **PodDisruptionBudget** must allow at least one eviction, or no drain can finish.
  - An immutable ConfigMap with a versioned name turns every configuration change into a rollout.

  To test your own application, drop its manifests on this page, or run `orrery drill` in CI.

  In the Kubernetes documentation:

  - [Termination of Pods](https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination)
  - [Pod Topology Spread Constraints](https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/)
  - [Disruptions](https://kubernetes.io/docs/concepts/workloads/pods/disruptions/)
