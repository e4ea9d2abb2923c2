apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-node-affinity, title: Require newer nodes, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [maple, cedar]
  app: [solver, sampler]
cluster:
  nodes: 3
  provider: none
  addons: [dns]
seed: 1
timeline:
- {at: 5s, run: kubectl label node node-1 hardware=gen3; kubectl label node node-2 hardware=gen4; kubectl label node node-3 hardware=gen5}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app}, namespace: {ns}}
  spec:
    replicas: 3
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        containers:
        - {name: app, image: 'nginx:1.27'}
steps:
- name: task
  text: |
    The Deployment `{app}` in the namespace `{ns}` must run only on nodes whose `hardware` label is `gen4` or `gen5`.

    Add a required node affinity rule that lists these two values, and let the rollout finish. Don't change any node.
  hideDiagnosis: true
  checks:
  - text: The Pod template requires gen4 or gen5
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                    $anyOf:
                    - $exactly:
                      - matchExpressions:
                        - key: hardware
                          operator: In
                          values: {$exactly: [gen4, gen5]}
                    - $exactly:
                      - matchExpressions:
                        - key: hardware
                          operator: In
                          values: {$exactly: [gen4]}
                      - matchExpressions:
                        - key: hardware
                          operator: In
                          values: {$exactly: [gen5]}
  - text: Three replicas with node affinity are ready
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms: []
            containers:
            - {image: 'nginx:1.27'}
      status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}
  - text: No Pod is left on the gen3 node
    expect:
      apiVersion: v1
      kind: Pod
      metadata:
        namespace: '{ns}'
        labels: {app: '{app}'}
      spec: {nodeName: node-1}
    atLeast: 0
    atMost: 0
  - text: The nodes are unchanged
    all:
    - expect:
        apiVersion: v1
        kind: Node
        metadata:
          name: node-1
          labels: {hardware: gen3}
        spec: {unschedulable: false, taints: null}
    - expect:
        apiVersion: v1
        kind: Node
        metadata:
          name: node-2
          labels: {hardware: gen4}
        spec: {unschedulable: false, taints: null}
    - expect:
        apiVersion: v1
        kind: Node
        metadata:
          name: node-3
          labels: {hardware: gen5}
        spec: {unschedulable: false, taints: null}
    keep: true
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app}, namespace: {ns}}
      spec:
        replicas: 3
        selector:
          matchLabels: {app: {app}}
        template:
          metadata:
            labels: {app: {app}}
          spec:
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions:
                    - key: hardware
                      operator: In
                      values: [gen4, gen5]
            containers:
            - {name: app, image: 'nginx:1.27'}
  wrong:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app}, namespace: {ns}}
      spec:
        replicas: 3
        selector:
          matchLabels: {app: {app}}
        template:
          metadata:
            labels: {app: {app}}
          spec:
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions:
                    - key: hardware
                      operator: In
                      values: [gen4, gen5, gen6]
            containers:
            - {name: app, image: 'nginx:1.27'}
    rejected: true
next: |
  Unlike a node selector, node affinity can accept several values with the `In` operator. It applies only at scheduling
  time, so the Pods move because the rollout replaces them.
