apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: node-maintenance
  title: "Node maintenance: cordon, drain and PodDisruptionBudgets"
  minutes: 20
  concepts: [Cordon, Drain, Eviction, PodDisruptionBudget]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 46
opens: 40s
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
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: web
          image: nginx:1.27
          readinessProbe:
            httpGet: {path: /, port: 80}
            initialDelaySeconds: 10
            periodSeconds: 2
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
  kind: DaemonSet
  metadata:
    name: log-agent
  spec:
    selector:
      matchLabels: {app: log-agent}
    template:
      metadata:
        labels: {app: log-agent}
      spec:
        containers:
        - name: agent
          image: busybox:1.36
          command: [sleep, infinity]
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: scratch
  spec:
    nodeName: node-1
    terminationGracePeriodSeconds: 2
    containers:
    - name: shell
      image: busybox:1.36
      command: [sleep, infinity]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: api
  spec:
    replicas: 3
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
  ---
  apiVersion: v1
  kind: Namespace
  metadata:
    name: finance
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: ledger
    namespace: finance
  spec:
    replicas: 1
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
          readinessProbe:
            httpGet: {path: /, port: 80}
            initialDelaySeconds: 10
            periodSeconds: 2
        affinity:
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              preference:
                matchExpressions:
                - {key: kubernetes.io/hostname, operator: In, values: [node-3]}
  ---
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: ledger, namespace: finance}
  spec:
    minAvailable: 1
    selector:
      matchLabels: {app: ledger}
files:
  web-pdb.yaml: |
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: web
    spec:
      maxUnavailable: 1
      selector:
        matchLabels: {app: web}
glossary:
  cordon: To mark a node as unschedulable, without affecting the Pods that already run on it.
  drain: To cordon a node and evict its Pods.
  eviction: An API request to delete a Pod, which the API server refuses if it would violate a PodDisruptionBudget.
  PodDisruptionBudget: An object that limits how many of an application's Pods voluntary evictions can take down at once.
view: {diagram: dense}
steps:
- name: cordon
  text: |
    # Cordon a node

    All three nodes need a kernel update and a reboot. If you simply turned one off, its Pods would stop abruptly, and by
    default they'd only be replaced after more than five minutes. It's better to evict them first, so that their controllers
    replace them right away.

    Start with a **cordon**, which marks the node as unschedulable. Then add Pods, and see where they run:

    - `kubectl cordon node-1`{run}
    - `kubectl get nodes`{run}
    - `kubectl scale deployment web --replicas=6`{run}
    - `kubectl get pods -o wide`{run}
  predict: {ask: "Which component keeps new Pods off a cordoned node?", pick: part, answer: kube-scheduler}
  checks:
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-1}, spec: {unschedulable: true}}
    text: node-1 is cordoned
    why: The node is still schedulable.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: 6, updatedReplicas: 6, replicas: 6}}
    text: Six web Pods are ready
    why: "Ready Pods: {readyReplicas} of 6."
  hints:
  - {after: 60s, text: "Run the commands in order. Each `web` Pod takes about ten seconds to become ready."}
  solution: [kubectl cordon node-1, kubectl scale deployment web --replicas=6]
  quiz:
    ask: What happened to the Pods that were already on node-1?
    options:
    - They were moved to the other nodes.
    - They still run and receive traffic.
    - They still run, but receive no traffic.
    answer: 1
    explain:
    - A cordon doesn't evict anything.
    - A cordon only affects the scheduling of new Pods.
    - They're still ready, so they're still endpoints of their Services.
- name: drain
  text: |
    # Your turn: drain the node

    A **drain** cordons the node and requests an **eviction** for each Pod. The Pods terminate gracefully, and their
    controllers create replacements elsewhere. Try it:

    - `kubectl drain node-1`{run}

    kubectl refuses, for two reasons. Read both, and complete the drain. The `scratch` Pod is left over from a debugging
    session and can be deleted. The `log-agent` DaemonSet must stay.
  checks:
  - script: "test -z \"$(kubectl get pods -A --field-selector spec.nodeName=node-1 -o name | grep -v log-agent)\""
    text: Only the DaemonSet's Pod is left on node-1
    why: Other Pods still run on the node.
  - expect: {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: log-agent}}
    keep: true
    text: The log-agent DaemonSet still exists
    why: The DaemonSet was deleted.
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-1}, spec: {unschedulable: true}}
    keep: true
    text: node-1 stays cordoned
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: {$atLeast: 6}}}
    keep: true
    text: Six web Pods are ready
    why: "Ready Pods: {readyReplicas} of 6."
  hints:
  - when: {ran: kubectl drain --ignore-daemonsets}
    after: 20s
    text: "No controller would recreate `scratch`, so kubectl won't evict it unless you insist. You can also delete it yourself."
  - {after: 90s, text: "Which flags does the error suggest? `kubectl drain --help`{run} explains them."}
  solution: [kubectl drain node-1 --ignore-daemonsets --force]
  alternatives:
  - [kubectl delete pod scratch, kubectl drain node-1 --ignore-daemonsets]
  wrong:
  - {run: kubectl drain node-1 --ignore-daemonsets, hint: No controller would}
  - {run: "kubectl delete deployment web; kubectl drain node-1 --ignore-daemonsets --force", rejected: true}
- name: uncordon
  text: |
    # Return the node to service

    On a real cluster, you'd now update and reboot the node. It stays cordoned until you say otherwise:

    - `kubectl uncordon node-1`{run}
    - `kubectl get pods -o wide`{run}

    Look for `scratch`, and count the `web` Pods on each node.
  checks:
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-1}, spec: {unschedulable: null}}
    text: node-1 is schedulable again
    why: The node is still cordoned.
  hints:
  - {after: 60s, text: "After you uncordon the node, its STATUS no longer includes SchedulingDisabled."}
  solution: [kubectl uncordon node-1]
  quiz:
    ask: When will web Pods run on node-1 again?
    options:
    - The next time that new Pods have to be scheduled
    - When the scheduler next rebalances the nodes
    - As soon as the evicted Pods have restarted
    answer: 0
    explain:
    - A rollout, a scale-up or another drain creates Pods that can go there.
    - The scheduler places each Pod once, and never moves running Pods.
    - Evicted Pods are deleted, and their replacements already run elsewhere.
- name: budget
  text: |
    # Limit the disruption

    By default, a drain evicts all of a node's Pods at once, even if they're every replica of an application. A
    **PodDisruptionBudget** (PDB) sets a limit:

    ```yaml
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: web
    spec:
      maxUnavailable: 1  # (1)
      selector:  # (2)
        matchLabels: {app: web}
    ```

    1. At most one Pod may be unavailable. Alternatively, set `minAvailable`. Both accept percentages.
    2. The Pods that the budget covers, usually the same as the Deployment's selector.

    Apply it, note ALLOWED DISRUPTIONS, and drain the next node:

    - `kubectl apply -f web-pdb.yaml`{run}
    - `kubectl get pdb`{run}
    - `kubectl drain node-2 --ignore-daemonsets`{run}

    The errors are expected. The API server refuses each further eviction until a replacement is ready, and kubectl
    retries. When the drain has finished:

    - `kubectl uncordon node-2`{run}
  checks:
  - expect: {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}}
    text: The web PDB exists
    why: The PDB hasn't been applied.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, spec: {nodeName: node-2}}
    atLeast: 0
    atMost: 0
    text: No web Pods are left on node-2
    why: "Remaining Pods: {count}."
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-2}, spec: {unschedulable: null}}
    keep: true
    text: node-2 is schedulable
    why: Uncordon the node when the drain has finished.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: {$atLeast: 6}}}
    keep: true
    text: Six web Pods are ready
    why: "Ready Pods: {readyReplicas} of 6."
  - staysAvailable: {deployment: web, atLeast: 5}
    keep: true
    text: At most one web Pod was down at a time
    why: More Pods were down at once than the PDB allows. Choose Reset step to try again.
  failed:
    when: {ran: kubectl drain --disable-eviction}
    text: "With `--disable-eviction`, kubectl deletes the Pods instead of evicting them, which bypasses the PDB."
  hints:
  - {after: 120s, text: "The drain waits for each replacement Pod to become ready. Afterward, uncordon `node-2`."}
  solution: [kubectl apply -f web-pdb.yaml, kubectl drain node-2 --ignore-daemonsets, kubectl uncordon node-2]
  wrong:
  - {run: "kubectl apply -f web-pdb.yaml; kubectl scale deployment web --replicas=0", rejected: true}
  - {run: "kubectl apply -f web-pdb.yaml; kubectl drain node-2 --ignore-daemonsets --disable-eviction", failed: true}
  quiz:
    ask: Which of these does the PDB limit?
    options: [Deleting Pods with kubectl delete, Evictions by a node autoscaler, Losing Pods when a node crashes]
    answer: 1
    explain:
    - A direct deletion bypasses the Eviction API, and so bypasses the budget.
    - Node autoscalers use the Eviction API, just like kubectl drain.
    - A crash counts against the budget, but a PDB can't prevent it.
- name: write
  text: |
    # Your turn: write a PDB

    The `api` Deployment has three replicas, and needs two of them to handle its load. Create a PDB named `api` that
    guarantees that during drains, but doesn't block them.
  checks:
  - expect: {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: api}, status: {expectedPods: 3, desiredHealthy: 2, disruptionsAllowed: 1}}
    text: The api PDB covers three Pods and allows one disruption
    why: "Pods covered: {expectedPods}. Allowed disruptions: {disruptionsAllowed}."
  hints:
  - when: {expect: {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: api}, spec: {maxUnavailable: 2}}}
    text: "That allows two Pods to be down, which leaves only one."
  - {after: 90s, text: "Which label do the `api` Pods have? Start from `web-pdb.yaml`."}
  - {after: 180s, text: "Select `app: api`, and set either `minAvailable: 2` or `maxUnavailable: 1`."}
  solution:
  - apply: |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata:
        name: api
      spec:
        minAvailable: 2
        selector:
          matchLabels: {app: api}
  alternatives:
  - [kubectl create pdb api --selector=app=api --max-unavailable=1]
  wrong:
  - {run: kubectl create pdb api --selector=app=api --max-unavailable=2, hint: That allows two}
- name: diagnose
  hideDiagnosis: true
  text: |
    # Diagnose a drain that never finishes

    One node is left. Without a timeout, this drain would retry forever:

    - `kubectl drain node-3 --ignore-daemonsets --timeout=60s`{run}

    Find the Pod that blocks it, and finish the drain. That application must have a ready Pod at all times, and you may
    not weaken its protection.
  checks:
  - script: "test -z \"$(kubectl get pods -A --field-selector spec.nodeName=node-3 -o name | grep -v log-agent)\""
    text: Only the DaemonSet's Pod is left on node-3
    why: Other Pods still run on the node.
  - expect: {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: ledger, namespace: finance}, status: {desiredHealthy: 1}}
    keep: true
    text: The application is still protected
    why: Its PDB no longer requires a ready Pod.
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-3}, spec: {unschedulable: true}}
    text: node-3 is cordoned
    why: The node is still schedulable.
  - staysAvailable: {deployment: ledger, namespace: finance, atLeast: 1}
    keep: true
    text: The application always had a ready Pod
    why: It had none for a while. Choose Reset step to try again.
  failed:
    when:
      expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: ledger, namespace: finance}, status: {readyReplicas: {$atLeast: 1}}}
      atLeast: 0
      atMost: 0
    text: "`ledger` had no ready Pod, which is the outage that its PDB was meant to prevent."
  hints:
  - {after: 90s, text: "Which PDB allows no disruptions, and why? `kubectl get pdb,deployments -A`{run}"}
  - {after: 180s, text: "With one replica and `minAvailable: 1`, no eviction is ever allowed. Add a replica while the node is cordoned, then drain again."}
  solution:
  - kubectl cordon node-3
  - kubectl scale deployment ledger -n finance --replicas=2
  - kubectl drain node-3 --ignore-daemonsets
  alternatives:
  - [kubectl cordon node-3, kubectl rollout restart deployment ledger -n finance, kubectl drain node-3 --ignore-daemonsets]
  wrong:
  - {run: kubectl delete pod -n finance -l app=ledger, failed: true}
  - {run: kubectl delete deployment ledger -n finance, failed: true}
  accepted:
  - {change: "* action 1*", reason: The drain cordons node-3 too.}
next: |
  # Recap

  - A **cordon** keeps new Pods off a node. A **drain** also evicts the existing ones, except DaemonSet and static Pods.
  - `--force` deletes unmanaged Pods for good, and `--delete-emptydir-data` discards `emptyDir` contents. Neither overrides a PDB.
  - A **PodDisruptionBudget** limits evictions. One that allows no disruptions blocks drains, and so blocks cluster upgrades.
  - Pods don't move back on their own. Remember the last step: `kubectl uncordon node-3`{run}

  In the Kubernetes documentation:

  - [Safely Drain a Node](https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/)
  - [Disruptions](https://kubernetes.io/docs/concepts/workloads/pods/disruptions/)
  - [Specifying a Disruption Budget for your Application](https://kubernetes.io/docs/tasks/run-application/configure-pdb/)
