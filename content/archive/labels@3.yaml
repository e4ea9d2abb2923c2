apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: labels
  title: Labels and selectors
  minutes: 15
  concepts: [Label, Selector, ReplicaSet, Service]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 11
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 3
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web, tier: front}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: blog
  spec:
    replicas: 2
    selector:
      matchLabels: {app: blog}
    template:
      metadata:
        labels: {app: blog, tier: front}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - port: 80
files:
  service.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector:
        app: web
      ports:
      - port: 80
  blog.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: blog
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: blog
      template:
        metadata:
          labels:
            app: blog
            tier: front
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: nginx
            image: nginx:1.27
  docs.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: docs
      labels:
        app: docs
        env: production
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: docs
      template:
        metadata:
          labels:
            app: docs
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: nginx
            image: nginx:1.27
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: docs
    spec:
      selector:
        app: docs
        env: production
      ports:
      - port: 80
glossary:
  label: A key-value pair on an object, used to group and select objects.
  selector: A query that matches objects by their labels.
  Pod template: The part of a workload's spec from which its Pods are created.
  Service: An object that gives the Pods matching its selector one stable address.
  endpoints: The IP addresses and ports of the Pods behind a Service.
  equality-based: A selector requirement that compares a label with one value, using = or !=.
  set-based: A selector requirement that uses in, notin or the existence of a key.
  annotation: A key-value pair for information that selectors can't match.
view: {diagram: labels, focus: deployment/web}
steps:
- name: relabel
  text: |
    # Change a Pod's label

    Pod names change with every replacement, so Kubernetes finds Pods by label. A **label** is a key-value pair, such as
    `app=web`. A **selector** matches the objects that have certain labels. The `web` Deployment uses both:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 3
      selector:
        matchLabels: # (1)
          app: web
      template:
        metadata:
          labels: # (2)
            app: web
            tier: front
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: nginx
            image: nginx:1.27
    ```

    1. The ReplicaSet counts the Pods that match everything in `matchLabels`.
    2. Each new Pod gets the labels in the **Pod template**. They must satisfy the selector, and can include more.

    Change the `app` label on one Pod. A key can have only one value on an object, so you need `--overwrite`:

    - `kubectl label $(kubectl get pod -l app=web -o name | head -n 1) app=debug --overwrite`{run}
    - `kubectl get pods --show-labels`{run}

    This is a useful debugging technique: the Pod stops receiving traffic for `web`, and you can inspect it at leisure.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: debug}}, status: {phase: Running}}
    text: A Pod has the label app=debug
    why: No Pod has that label yet.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, status: {phase: Running}}
    atLeast: 3
    hold: 2s
    keep: true
    text: Three Pods have the label app=web
    why: "{count} of 3 have it."
  hints:
  - when: {history: {event: Deleted, kind: Pod, selector: app=web}}
    text: A Pod was deleted. Keep the Pod running and change only its label.
  - {after: 60s, text: "The `$(…)` only picks a Pod name. You can also pick one yourself: `kubectl label pod NAME app=debug --overwrite`"}
  solution: ["kubectl label $(kubectl get pod -l app=web -o name | head -n 1) app=debug --overwrite"]
  wrong:
  - {run: "kubectl delete pod -l app=web --wait=false", hint: A Pod was deleted}
  quiz:
    ask: Why did a new Pod appear?
    options:
    - Only two Pods still matched the selector.
    - Changing a label always recreates the Pod.
    - Each app label needs a ReplicaSet of its own.
    answer: 0
    explain:
    - The ReplicaSet released the Pod that no longer matched, and created another to get back to three.
    - Labels change in place, and the relabeled Pod is still running.
    - Labels don't create anything, and the app=debug Pod now has no owner at all.
- name: back
  text: |
    # Restore the label

    A ReplicaSet also adopts any Pod that matches its selector and has no controller. If you restore the label, four
    Pods will match and only three are desired, so the ReplicaSet will delete one.

    Among ready Pods, it prefers one that shares a node with another replica, and of those usually the newer one. Look at
    the nodes and make your prediction. Then restore the label:

    - `kubectl get pods -o wide`{run}
    - `kubectl label pod -l app=debug app=web --overwrite`{run}
  predict: {ask: "Which Pod will the ReplicaSet delete?", pick: pod}
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: debug}}}
    atLeast: 0
    atMost: 0
    text: No Pod has the label app=debug
    why: "Pods with that label: {count}."
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}}
    atLeast: 3
    atMost: 3
    hold: 3s
    keep: true
    text: Exactly three Pods have the label app=web
    why: "Pods with that label: {count}."
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {tier: front}, ownerReferences: null}}
    atLeast: 0
    atMost: 0
    text: Every Pod has an owner again
    why: One Pod matches no ReplicaSet.
  hints:
  - {after: 60s, text: "In the second command, `-l app=debug` selects the Pod, and `app=web` is the label to set."}
  solution: [kubectl label pod -l app=debug app=web --overwrite]
- name: service
  text: |
    # Your turn: select across Deployments

    A **Service** sends traffic to the Pods that match its selector, called its **endpoints**. It doesn't matter which
    Deployment owns them. This is `service.yaml`:

    ```yaml
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector: # (1)
        app: web
      ports:
      - port: 80
    ```

    1. A Service's selector is a plain map, without `matchLabels`. A Pod must have every label in it.

    Change the Service so that it routes to all five Pods of `web` and `blog`. Don't change the Pods or their Deployments.

    Open the file with `nano service.yaml`{run}. After you apply it, check the result:

    - `kubectl describe service web`{run}
  checks:
  - request: {get: "http://web/", times: 40, distinctPods: 5}
    text: Five Pods receive the Service's traffic
    why: "Pods receiving traffic: {pods} of 5."
  - expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {$exactly: {tier: front}}}}
    text: The selector uses a label that the Pods already share
    why: The selector doesn't match both Pod templates.
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {tier: front, app: web}}}}
    text: "A Pod must match every label in a selector, so `app: web` still excludes the `blog` Pods."
  - {after: 60s, text: "Which label do all five Pods share? `kubectl get pods --show-labels`{run}"}
  - {after: 150s, text: "Under `spec.selector`, replace the `app` label with the `tier` label."}
  solution:
  - apply: |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector:
          tier: front
        ports:
        - port: 80
  alternatives:
  - [kubectl set selector service web tier=front]
  wrong:
  - {run: "kubectl set selector service web app=web,tier=front", hint: A Pod must match every label}
- name: many
  text: |
    # Query with selectors

    kubectl takes selectors with `-l`. An **equality-based** requirement uses `=` or `!=`. A **set-based** one uses `in`,
    `notin`, or just a key to test that it exists. Guess what each query returns before you run it:

    - `kubectl get pods -l 'tier=front,app!=web'`{run}
    - `kubectl get pods -l 'app in (web,blog)'`{run}
    - `kubectl get pods -l '!team'`{run}

    Deployments accept set-based requirements under `matchExpressions`. Services don't accept them.

    Selectors also let you change many objects at once. Label five Pods, and show labels as columns with `-L`:

    - `kubectl label pods -l tier=front team=shop`{run}
    - `kubectl get pods -L app,team`{run}
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {tier: front, team: shop}}}
    atLeast: 5
    text: Five Pods have the label team=shop
    why: "{count} of 5 have it."
  hints:
  - {after: 60s, text: "The `get` commands only read. It's `kubectl label` that adds `team=shop` to every matching Pod."}
  solution: [kubectl label pods -l tier=front team=shop]
  quiz:
    ask: Which Pods does the selector app=web,app=blog match?
    options:
    - The Pods of both web and blog
    - None of the Pods
    - Only the blog Pods
    answer: 1
    explain:
    - A comma means AND, so to match either value you need app in (web,blog).
    - Both requirements must hold, and the app key can't have two values on one Pod.
    - A later requirement doesn't override an earlier one.
- name: template
  text: |
    # Your turn: make a label last

    Replace the `blog` Pods, and look at the TEAM column again:

    - `kubectl delete pods -l app=blog`{run}
    - `kubectl get pods -L app,team`{run}

    The label is gone. Change `blog.yaml` so that every `blog` Pod, now and in the future, has the label `team=shop`.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: blog}
      spec: {template: {metadata: {labels: {team: shop}}}}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
    hold: 2s
    text: Current and future blog Pods have team=shop
    why: "{updatedReplicas} of 2 Pods were created with that label."
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: blog, labels: {team: shop}}, spec: {template: {metadata: {labels: {team: null}}}}}}
    text: You labeled the Deployment itself. Pods don't inherit the labels in its top-level `metadata`.
  - {after: 60s, text: "Where does a new Pod get its labels? Open the manifest with `nano blog.yaml`{run}"}
  - {after: 150s, text: "Add the label under `spec.template.metadata.labels`. Leave the selector alone, because a Deployment's selector is immutable."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: blog
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: blog
        template:
          metadata:
            labels:
              app: blog
              tier: front
              team: shop
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: nginx
              image: nginx:1.27
  alternatives:
  - ["kubectl patch deployment blog -p '{\"spec\":{\"template\":{\"metadata\":{\"labels\":{\"team\":\"shop\"}}}}}'"]
  wrong:
  - {run: kubectl label deployment blog team=shop, hint: You labeled the Deployment}
  quiz:
    ask: What happened to the running blog Pods when you applied the change?
    options:
    - They were relabeled and kept running.
    - They were replaced with new Pods.
    - They were left exactly as they were.
    answer: 1
    explain:
    - A Deployment doesn't copy template changes to existing Pods.
    - Any change to the Pod template starts a rollout, even if it's only a label.
    - They no longer matched the template, so the Deployment replaced them.
- name: diagnose
  text: |
    # A Service with no endpoints

    A colleague's `docs.yaml` has a Deployment and a Service. The Pods start, but the Service has no endpoints:

    - `kubectl apply -f docs.yaml`{run}
    - `kubectl describe service docs`{run}

    Find the cause and fix it. Your fix must still work after the Pods are replaced.
  hideDiagnosis: true
  checks:
  - request: {get: "http://docs/", times: 16, distinctPods: 2}
    text: Both docs Pods receive traffic
    why: "{good} of {times} requests succeeded."
  - script: "kubectl get deployment/docs service/docs -o json | jq -e '.items[0].spec.template.metadata.labels as $pod | .items[1].spec.selector | to_entries | all(.value == $pod[.key])'"
    text: Replacement Pods will match too
    why: A new docs Pod wouldn't match the Service's selector.
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: docs, env: production}}}}
    text: A Pod matches now. If you labeled it by hand, its replacement won't, so make the change in the manifest.
  - {after: 60s, text: "Does the Service's selector match any Pods? Try it: `kubectl get pods -l app=docs,env=production`{run}"}
  - {after: 120s, text: "Compare the selector with the Pods' labels: `kubectl get pods -l app=docs --show-labels`{run}"}
  - {after: 200s, text: "`env: production` is on the Deployment, but not in its Pod template. Add it there, or remove it from the Service's selector."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: docs
        labels:
          app: docs
          env: production
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: docs
        template:
          metadata:
            labels:
              app: docs
              env: production
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: nginx
              image: nginx:1.27
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: docs
      spec:
        selector:
          app: docs
          env: production
        ports:
        - port: 80
  alternatives:
  - [kubectl apply -f docs.yaml, kubectl set selector service docs app=docs]
  wrong:
  - {run: "kubectl apply -f docs.yaml && sleep 5 && kubectl label pods -l app=docs env=production", hint: A Pod matches now}
  accepted:
  - {change: drop Service/docs spec.selector.app, reason: The remaining label selects the same Pods.}
next: |
  # Recap

  - A **label** is a key-value pair. A **selector** matches the objects that meet all of its requirements.
  - ReplicaSets and Services find their Pods by selector, not by name.
  - Pods get their labels from the **Pod template**. A label that you add by hand is lost with the Pod.
  - To test a selector, pass it to `kubectl get pods -l`.
  - For information that you won't select by, such as a description, use an **annotation** instead.

  Any object can have labels. Look at those of the nodes: `kubectl get nodes --show-labels`{run}

  In the Kubernetes documentation:

  - [Labels and Selectors](https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/)
  - [Recommended Labels](https://kubernetes.io/docs/concepts/overview/working-with-objects/common-labels/)
  - [Annotations](https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations/)
