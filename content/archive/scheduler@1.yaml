apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: scheduler
  title: The scheduler
  minutes: 8
  concepts: [Scheduler, Requests, Taint, Node selector]
cluster: {nodes: 3, provider: none, addons: []}
seed: 7
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        nodeSelector: {kubernetes.io/hostname: node-1}
        containers:
        - name: nginx
          image: nginx:1.27
          resources: {requests: {cpu: 1500m}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: cache
  spec:
    selector:
      matchLabels: {app: cache}
    template:
      metadata:
        labels: {app: cache}
      spec:
        terminationGracePeriodSeconds: 2
        nodeSelector: {kubernetes.io/hostname: node-2}
        containers:
        - name: redis
          image: redis:7
          resources: {requests: {cpu: 2500m}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: db
  spec:
    selector:
      matchLabels: {app: db}
    template:
      metadata:
        labels: {app: db}
      spec:
        terminationGracePeriodSeconds: 2
        nodeSelector: {kubernetes.io/hostname: node-3}
        containers:
        - name: redis
          image: redis:7
          resources: {requests: {cpu: "3"}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: report
  spec:
    replicas: 0
    strategy: {type: Recreate}
    selector:
      matchLabels: {app: report}
    template:
      metadata:
        labels: {app: report}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: report
          image: nginx:1.27
          resources: {requests: {cpu: "3"}}
view: {diagram: cluster}
steps:
- name: pending
  text: |
    # Ask for more than one node has

    Each pod says how much CPU it **requests**. The scheduler adds up the requests on a node. It does not look at how
    busy the node is.

    Each node here has four cores. A pod of report requests three:

    - `kubectl scale deployment report --replicas=1`{run}

    Five cores are free in all, but no node has three of them. So the pod is **Pending**. It is not broken: it waits for
    room.
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {labels: {app: report}}
      status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: Unschedulable}]}
    text: A pod of report waits for a node
    why: No pod of report waits.
  hints:
  - {after: 45s, text: "`kubectl scale deployment report --replicas=1`{run}"}
  solution: [kubectl scale deployment report --replicas=1]
- name: room
  text: |
    # Ask for less

    Read what the nodes said:

    - `kubectl events --types=Warning`{run}

    Report can do its work with one core. Say so:

    - `kubectl set resources deployment report --requests=cpu=1`{run}

    Now it fits on all three nodes. The scheduler prefers the one with the most room.
  predict:
    ask: On which node will it start? Select it.
    pick: node
    first: {event: Added, kind: Pod, selector: app=report}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: report}
      status: {readyReplicas: 1, updatedReplicas: 1, replicas: 1}
    text: A pod of report runs
    why: "{readyReplicas} of 1 is ready."
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: report}, spec: {replicas: 0}}}
    text: Now nobody asks for report. Ask for one pod, which requests less.
  - {after: 60s, text: "`kubectl set resources deployment report --requests=cpu=1`{run}"}
  solution: [kubectl set resources deployment report --requests=cpu=1]
  wrong:
  - {run: kubectl scale deployment report --replicas=0, hint: Now nobody asks}
  quiz:
    ask: A node is idle, and still a pod does not fit on it. Why?
    options:
    - Other pods have requested its CPU, even if they do not use it.
    - The scheduler keeps one node free.
    - An idle node is switched off.
    answer: 0
- name: taint
  text: |
    # Close a node

    Say that node-3 has a graphics card, and you keep it for pods that need one. A **taint** keeps pods away:

    - `kubectl taint node node-3 gpu=true:NoSchedule`{run}

    Then ask for four pods of report. There is room for exactly four, one of them on node-3:

    - `kubectl scale deployment report --replicas=4`{run}

    The pod of db was on node-3 before, and stays. This kind of taint only stops new ones.
  checks:
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-3}, spec: {taints: [{key: gpu, effect: NoSchedule}]}}
    text: node-3 has a taint
    why: It has no taint called gpu.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: report}
      spec: {replicas: 4}
      status: {readyReplicas: 3}
    hold: 5s
    text: Three pods of report run, the fourth waits
    why: "{replicas} are asked for, {readyReplicas} are ready."
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: report}, status: {readyReplicas: 4}}}
    text: "The fourth pod came to node-3 before the taint, so it may stay. Set the taint, and replace the pods: `kubectl delete pod -l app=report --wait=false`{run}"
  - {after: 90s, text: "First `kubectl taint node node-3 gpu=true:NoSchedule`{run}, then `kubectl scale deployment report --replicas=4`{run}"}
  solution:
  - kubectl taint node node-3 gpu=true:NoSchedule
  - kubectl scale deployment report --replicas=4
  wrong:
  - {run: kubectl scale deployment report --replicas=4, hint: The fourth pod}
- name: toleration
  text: |
    # Let report in

    A pod may **tolerate** a taint. Then the node no longer refuses it:

    - `kubectl patch deployment report -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"gpu","operator":"Exists"}]}}}}'`{run}
    - `kubectl get pods -l app=report -o wide`{run}

    Only one of the four is on node-3. To tolerate a taint is not to be drawn to it.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: report}
      spec: {replicas: 4}
      status: {updatedReplicas: 4, readyReplicas: 4, replicas: 4}
    hold: 2s
    text: Four pods of report run
    why: "{readyReplicas} of 4 are ready."
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-3}, spec: {taints: [{key: gpu}]}}
    keep: true
    text: node-3 still has its taint
    why: The taint is gone. Set it again, so that there is something to tolerate.
  hints:
  - when: {expect: {apiVersion: v1, kind: Node, metadata: {name: node-3}, spec: {taints: null}}}
    text: "Without the taint everybody may come. Keep it: `kubectl taint node node-3 gpu=true:NoSchedule`{run}"
  - {after: 90s, text: Run the first line above. It adds a toleration for the taint to each pod of report.}
  solution:
  - "kubectl patch deployment report -p '{\"spec\":{\"template\":{\"spec\":{\"tolerations\":[{\"key\":\"gpu\",\"operator\":\"Exists\"}]}}}}'"
  wrong:
  - {run: kubectl taint node node-3 gpu-, hint: Without the taint}
- name: selector
  text: |
    # Send it to one node

    To choose a node, a pod needs a **node selector**. It names a label that the node must have. Give node-3 a label,
    ask for one pod, and let it select the label:

    - `kubectl label node node-3 gpu=true`{run}
    - `kubectl scale deployment report --replicas=1`{run}
    - `kubectl patch deployment report -p '{"spec":{"template":{"spec":{"nodeSelector":{"gpu":"true"}}}}}'`{run}
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {labels: {app: report}}
      spec: {nodeName: node-3, nodeSelector: {gpu: "true"}}
      status: {phase: Running}
    text: Report runs on node-3, since it selects it
    why: No pod of report selects node-3 and runs there.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: report}}}
    atMost: 1
    hold: 2s
    text: There is one pod of report
    why: "There are {count}."
  hints:
  - when:
      expect:
        apiVersion: v1
        kind: Pod
        metadata: {labels: {app: report}}
        spec: {nodeSelector: {gpu: "true"}}
        status: {phase: Pending}
      hold: 5s
    text: "A pod waits for a node with the label gpu that has room: `kubectl get nodes -L gpu`{run}"
  - {after: 90s, text: "Run the three lines above, in this order."}
  solution:
  - kubectl label node node-3 gpu=true
  - kubectl scale deployment report --replicas=1
  - "kubectl patch deployment report -p '{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"gpu\":\"true\"}}}}}'"
  wrong:
  - run: "kubectl patch deployment report -p '{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"gpu\":\"true\"}}}}}'"
    hint: A pod waits
  quiz:
    ask: Training needs the graphics card, and nothing else shall run on node-3. What do you need?
    options:
    - A taint on the node is enough.
    - A toleration in the pods of the training is enough.
    - The node needs a taint and a label, the pods a toleration and a selector.
    answer: 2
next: "Open the diagram **Room on a node**. It draws what each pod requests, uses, and may use at most."
