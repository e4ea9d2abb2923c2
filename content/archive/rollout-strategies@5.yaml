apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: rollout-strategies
  title: "Rollout strategies: rolling, Recreate, blue/green and canary"
  minutes: 20
  concepts: [RollingUpdate, maxSurge, maxUnavailable, Recreate, Blue/green, Canary]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 44
opens: 30s
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: batch
  ---
  apiVersion: v1
  kind: ResourceQuota
  metadata: {name: pods, namespace: batch}
  spec:
    hard: {pods: "3"}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: worker
    namespace: batch
  spec:
    replicas: 3
    strategy:
      rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
    selector:
      matchLabels: {app: worker}
    template:
      metadata:
        labels: {app: worker}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: worker
          image: nginx:1.26
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 4
    minReadySeconds: 5
    strategy:
      type: RollingUpdate
      rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        containers:
        - name: web
          image: gcr.io/google-samples/hello-app:1.0
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - port: 80
      targetPort: 8080
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: ledger
  spec:
    replicas: 2
    selector:
      matchLabels: {app: ledger}
    template:
      metadata:
        labels: {app: ledger}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: ledger
          image: nginx:1.26
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: shop-blue
  spec:
    replicas: 2
    selector:
      matchLabels: {app: shop, color: blue}
    template:
      metadata:
        labels: {app: shop, color: blue}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: shop
          image: gcr.io/google-samples/hello-app:1.0
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: shop
  spec:
    selector: {app: shop, color: blue}
    ports:
    - port: 80
      targetPort: 8080
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: cart-stable
  spec:
    replicas: 4
    selector:
      matchLabels: {app: cart, track: stable}
    template:
      metadata:
        labels: {app: cart, track: stable}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: cart
          image: gcr.io/google-samples/hello-app:1.0
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: cart
  spec:
    selector: {app: cart}
    ports:
    - port: 80
      targetPort: 8080
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: client
  spec:
    replicas: 1
    selector:
      matchLabels: {app: client}
    template:
      metadata:
        labels: {app: client}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: client
          image: busybox:1.36
          command: [sleep, infinity]
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 4
      minReadySeconds: 5
      strategy:
        type: RollingUpdate
        rollingUpdate:
          maxSurge: 1
          maxUnavailable: 0
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
          - name: web
            image: gcr.io/google-samples/hello-app:2.0
  ledger.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: ledger
    spec:
      replicas: 2
      selector:
        matchLabels: {app: ledger}
      template:
        metadata:
          labels: {app: ledger}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: ledger
            image: nginx:1.26
  shop-green.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop-green
    spec:
      replicas: 2
      selector:
        matchLabels: {app: shop, color: green}
      template:
        metadata:
          labels: {app: shop, color: green}
        spec:
          containers:
          - name: shop
            image: gcr.io/google-samples/hello-app:2.0
  cart-stable.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: cart-stable
    spec:
      replicas: 4
      selector:
        matchLabels: {app: cart, track: stable}
      template:
        metadata:
          labels: {app: cart, track: stable}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: cart
            image: gcr.io/google-samples/hello-app:1.0
glossary:
  rolling update: A rollout that replaces Pods gradually, so old and new versions run side by side.
  Recreate: A Deployment strategy that terminates all old Pods before it creates new ones.
  blue/green: A release that runs two complete versions and switches all traffic from one to the other.
  canary: A small number of Pods that receive a share of real traffic to test a new version.
view: {diagram: deployment, focus: deployment/web}
steps:
- name: rolling
  text: |
    # Tune a rolling update

    Every release is a trade-off between downtime, extra capacity and the number of users that a bad version can affect.
    The default strategy, a **rolling update**, replaces Pods gradually. This manifest updates `web` from 1.0 to 2.0:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 4
      minReadySeconds: 5  # (1)
      strategy:
        type: RollingUpdate
        rollingUpdate:
          maxSurge: 1  # (2)
          maxUnavailable: 0  # (3)
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
          - name: web
            image: gcr.io/google-samples/hello-app:2.0
    ```

    1. A new Pod must be ready for this long before it counts as available.
    2. How many Pods may exist above `replicas`. The default is 25%, rounded up.
    3. How many of the desired Pods may be unavailable. The default is 25%, rounded down.

    Apply it and send requests during the rollout. Watch the diagram, and note which versions respond:

    - `kubectl apply -f web.yaml`{run}
    - `kubectl exec deploy/client -- sh -c 'for i in $(seq 25); do wget -qO- web | grep Version; sleep 1; done'`{run}
    - `kubectl rollout status deployment web`{run}

    To see this and later releases as a user would, open the **Browser** tab, go to `http://web`, and leave **Auto-reload** on.
  predict: {ask: "Which component decides when the next old Pod is removed?", pick: part, answer: kube-controller-manager}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{image: "gcr.io/google-samples/hello-app:2.0"}]}}}
      status: {availableReplicas: 4, updatedReplicas: 4, replicas: 4}
    hold: 2s
    text: All four web Pods run version 2.0
    why: "Updated Pods: {updatedReplicas} of 4."
  hints:
  - {after: 90s, text: "Apply `web.yaml`. Each of the four Pods takes a little over five seconds."}
  solution: [kubectl apply -f web.yaml]
  quiz:
    ask: With 10 replicas and the default settings, how many Pods must stay available during a rollout?
    options: [At least 7, At least 8, At least 10]
    answer: 1
    explain:
    - 25% of 10 is 2.5, but maxUnavailable rounds down, not up.
    - maxUnavailable rounds down to 2, while maxSurge rounds up to 3.
    - That's only the case with maxUnavailable set to 0.
- name: stuck
  hideDiagnosis: true
  text: |
    # Diagnose a stuck rollout

    The `worker` Deployment in the `batch` namespace has the same strategy. Update it:

    - `kubectl set image deployment/worker worker=nginx:1.27 -n batch`{run}
    - `kubectl get deployments,replicasets -n batch`{run}

    No new Pod appears. Find out why, and change the Deployment so that the rollout completes. It must keep three replicas,
    and you may not change any other object.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: worker, namespace: batch}
      spec: {template: {spec: {containers: [{image: "nginx:1.27"}]}}}
      status: {readyReplicas: 3, updatedReplicas: 3, replicas: 3}
    hold: 2s
    text: All three worker Pods run nginx:1.27
    why: "Updated Pods: {updatedReplicas} of 3."
  - expect: {apiVersion: v1, kind: ResourceQuota, metadata: {namespace: batch}, spec: {hard: {pods: "3"}}}
    keep: true
    text: The namespace's settings are unchanged
    why: The ResourceQuota must stay at three Pods.
  hints:
  - when: {expect: {apiVersion: v1, kind: ResourceQuota, metadata: {namespace: batch}, spec: {hard: {pods: "3"}}}, atLeast: 0, atMost: 0}
    text: "The quota isn't yours to change. Restore it to three Pods, and roll out within that limit."
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: worker, namespace: batch}, spec: {strategy: {rollingUpdate: {maxUnavailable: 1}}}}}
    text: "That frees a place in the quota. The ReplicaSet retries with growing delays, so speed up the clock if nothing happens."
  - {after: 60s, text: "Why can't the new ReplicaSet create a Pod? `kubectl events -n batch --types=Warning`{run}"}
  - {after: 150s, text: "An old Pod has to terminate first. Set `maxSurge: 0` and `maxUnavailable: 1` with `kubectl edit deployment worker -n batch`{run}"}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: worker
        namespace: batch
      spec:
        replicas: 3
        strategy:
          rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
        selector:
          matchLabels: {app: worker}
        template:
          metadata:
            labels: {app: worker}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: worker
              image: nginx:1.27
  alternatives:
  - - kubectl set image deployment/worker worker=nginx:1.27 -n batch
    - "kubectl patch deployment worker -n batch -p '{\"spec\":{\"strategy\":{\"type\":\"Recreate\",\"rollingUpdate\":null}}}'"
  wrong:
  - {run: kubectl delete resourcequota pods -n batch, hint: The quota isn't yours}
- name: recreate
  text: |
    # Your turn: never run two versions

    During a rolling update, both versions run at once. The new version of `ledger` changes its data format, so that must
    not happen. The **Recreate** strategy terminates all old Pods before it creates any new ones, at the cost of downtime.

    Run `nano ledger.yaml`{run}, and update `ledger` to `nginx:1.27` with that strategy. To see the order of events afterward:

    - `kubectl events --for deployment/ledger`{run}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: ledger}
      spec: {strategy: {type: Recreate}, template: {spec: {containers: [{image: "nginx:1.27"}]}}}
      status: {readyReplicas: 2, updatedReplicas: 2, replicas: 2}
    hold: 2s
    text: ledger runs nginx:1.27 with the Recreate strategy
    why: The strategy or the image is different, or the Pods aren't ready yet.
  # Only a rolling update scales the old ReplicaSet down one Pod at a time.
  - expect: {apiVersion: v1, kind: Event, involvedObject: {kind: Deployment, name: ledger}, message: {$matches: from 2 to 1$}}
    atLeast: 0
    atMost: 0
    keep: true
    text: No rolling update has mixed the versions
    why: The old Pods were stopped one at a time, as in a rolling update. Choose Reset step to try again.
  failed:
    when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: ledger}, spec: {paused: false, strategy: {type: RollingUpdate}, template: {spec: {containers: [{image: "nginx:1.27"}]}}}}}
    text: That was a rolling update, so the versions overlapped. The strategy has to change before the image, or along with it.
  hints:
  - {after: 90s, text: "Which field selects the strategy? `kubectl explain deployment.spec.strategy`{run}"}
  - {after: 180s, text: "Set `spec.strategy.type`. If you use `kubectl edit`, also remove the `rollingUpdate` block."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: ledger
      spec:
        replicas: 2
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: ledger}
        template:
          metadata:
            labels: {app: ledger}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: ledger
              image: nginx:1.27
  alternatives:
  - - "kubectl patch deployment ledger -p '{\"spec\":{\"strategy\":{\"type\":\"Recreate\",\"rollingUpdate\":null}}}'"
    - kubectl set image deployment/ledger ledger=nginx:1.27
  - - kubectl rollout pause deployment ledger
    - kubectl set image deployment/ledger ledger=nginx:1.27
    - "kubectl patch deployment ledger -p '{\"spec\":{\"strategy\":{\"type\":\"Recreate\",\"rollingUpdate\":null}}}'"
    - kubectl rollout resume deployment ledger
  wrong:
  - {run: "kubectl set image deployment/ledger ledger=nginx:1.27", failed: true}
- name: blue-green
  text: |
    # Your turn: blue/green

    A **blue/green** release avoids both downtime and a long period of mixed versions, but needs twice the capacity. It
    isn't a built-in strategy: you build it from two Deployments and one Service.

    The `shop` Service routes to `shop-blue`. Start the new version next to it, and confirm that it gets no traffic yet:

    - `kubectl apply -f shop-green.yaml`{run}
    - `kubectl get pods -l app=shop --show-labels`{run}
    - `kubectl exec deploy/client -- sh -c 'for i in $(seq 8); do wget -qO- shop | grep Version; done'`{run}

    Now switch all traffic to green in one change. Leave blue running, so that you can switch back.
  checks:
  - script: "test $(kubectl exec deploy/client -- sh -c 'for i in $(seq 12); do wget -qO- -T 1 shop; done' | grep -c 'Version: 2') = 12"
    text: Every request to shop gets version 2.0
    why: Some requests fail or still get version 1.0.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: shop-blue}, status: {readyReplicas: 2, updatedReplicas: 2, replicas: 2}}
    keep: true
    text: The blue Pods are still running
    why: Without them, you can't switch back immediately.
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: {app: shop, color: null}}}}
    text: "That selector matches both colors, so the traffic is split between them."
  - {after: 90s, text: "What decides which Pods get the traffic? `kubectl describe service shop`{run}"}
  - {after: 180s, text: "Change `spec.selector.color` with `kubectl edit service shop`{run}"}
  solution: [kubectl apply -f shop-green.yaml, kubectl rollout status deployment shop-green, "kubectl set selector service shop app=shop,color=green"]
  alternatives:
  - [kubectl apply -f shop-green.yaml, "kubectl patch service shop -p '{\"spec\":{\"selector\":{\"color\":\"green\"}}}'"]
  wrong:
  - {run: "kubectl apply -f shop-green.yaml; kubectl set selector service shop app=shop", hint: That selector matches}
  accepted:
  - {change: drop action 3 app=shop, reason: color=green alone selects the same Pods.}
  quiz:
    ask: Green turns out to be broken. What's the fastest way back?
    options:
    - Run kubectl rollout undo on shop-green
    - Set the Service's selector back to color=blue
    - Delete the shop-green Deployment
    answer: 1
    explain:
    - shop-green has only one revision, so there's nothing to undo.
    - The blue Pods are still ready, so new connections reach them within seconds.
    - The Service would still select green, and would have no endpoints.
- name: canary
  view: {diagram: service, focus: service/cart}
  text: |
    # Your turn: a canary

    A **canary** exposes only a share of the traffic to the new version. If one Service selects the Pods of two Deployments,
    connections are split roughly by their numbers of Pods.

    The `cart` Service has four Pods, from `cart-stable.yaml`. Add a Deployment named `cart-canary` that runs
    `gcr.io/google-samples/hello-app:2.0` and gets about 25% of the traffic. Keep four Pods in total. Each connection
    goes to a random Pod, so your count won't be exactly 10 of 40.

    - `kubectl exec deploy/client -- sh -c 'for i in $(seq 40); do wget -qO- cart | grep Version; done' | sort | uniq -c`{run}
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: cart}}, spec: {containers: [{image: "gcr.io/google-samples/hello-app:2.0"}]}, status: {phase: Running}}
    atLeast: 1
    atMost: 1
    text: The cart Service selects one Pod with version 2.0
    why: "Matching Pods with version 2.0: {count}."
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: cart-canary}, status: {readyReplicas: 1, updatedReplicas: 1, replicas: 1}}
    text: The cart-canary Deployment is ready
    why: It's missing, or doesn't have exactly one ready Pod.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: cart-stable}, status: {readyReplicas: 3, updatedReplicas: 3, replicas: 3}}
    text: The stable version gets the other 75%
    why: "Stable Pods: {readyReplicas}."
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: cart-canary}}}}
    text: "Your Pod has the label `app=cart-canary`. Does the Service select that?"
  - {after: 90s, text: "Which label must the two Deployments share, and which must differ? `kubectl get service cart -o wide`{run}"}
  - {after: 180s, text: "Copy `cart-stable.yaml`. Change the name, image, replicas and both `track` labels. Then scale `cart-stable` to three."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: cart-canary
      spec:
        replicas: 1
        selector:
          matchLabels: {app: cart, track: canary}
        template:
          metadata:
            labels: {app: cart, track: canary}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: cart
              image: gcr.io/google-samples/hello-app:2.0
  - kubectl scale deployment cart-stable --replicas=3
  alternatives:
  - [kubectl scale deployment cart-stable --replicas=3, "sed 's/cart-stable/cart-canary/; s/stable/next/; s/app:1.0/app:2.0/; s/replicas: 4/replicas: 1/' cart-stable.yaml | kubectl apply -f -"]
  wrong:
  - {run: "kubectl create deployment cart-canary --image=gcr.io/google-samples/hello-app:2.0", hint: Your Pod has}
  accepted:
  - {change: "change *.containers[0].name", reason: "In the text, cart is the Service."}
- name: promote
  text: |
    # Your turn: promote the canary

    The canary's error rate looks fine. Finish the release: `cart-stable` should run four Pods of version 2.0, and the
    canary should be gone.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cart-stable}
      spec: {template: {spec: {containers: [{image: "gcr.io/google-samples/hello-app:2.0"}]}}}
      status: {readyReplicas: 4, updatedReplicas: 4, replicas: 4}
    hold: 2s
    text: cart-stable runs four Pods of version 2.0
    why: "Updated Pods: {updatedReplicas} of 4."
  - script: "test -z \"$(kubectl get deployment cart-canary --ignore-not-found -o jsonpath='{.status.readyReplicas}')\""
    text: No canary Pods are left
    why: cart-canary still has a ready Pod.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: cart-canary}, spec: {replicas: 4}}}
    text: "Scaling up the canary shifts traffic, but `cart-stable` still has the old version. Update that Deployment."
  - {after: 90s, text: "Change the image in `cart-stable.yaml` and apply it. Then delete `cart-canary`."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: cart-stable
      spec:
        replicas: 4
        selector:
          matchLabels: {app: cart, track: stable}
        template:
          metadata:
            labels: {app: cart, track: stable}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: cart
              image: gcr.io/google-samples/hello-app:2.0
  - kubectl delete deployment cart-canary
  alternatives:
  - ["kubectl set image deployment/cart-stable cart=gcr.io/google-samples/hello-app:2.0", kubectl scale deployment cart-stable --replicas=4, kubectl scale deployment cart-canary --replicas=0]
  wrong:
  - {run: kubectl scale deployment cart-canary --replicas=4, hint: Scaling up the canary}
next: |
  # Recap

  - A **rolling update** mixes versions. `maxSurge` needs spare capacity, and `maxUnavailable` gives up some availability instead.
  - **Recreate** keeps versions apart during an update, but causes downtime.
  - **Blue/green** switches a Service's selector between two Deployments. Connections that are already open stay on the old Pods.
  - A **canary** shares a Service with the stable Pods. For percentages that don't depend on replicas, use HTTPRoute weights in the Gateway API.

  In the Kubernetes documentation:

  - [Deployments: Strategy](https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#strategy)
  - [Managing Workloads: Canary deployments](https://kubernetes.io/docs/concepts/workloads/management/#canary-deployments)
