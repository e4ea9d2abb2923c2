apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-every-node, title: Run an agent on every node, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [atlas, delta]
  app: [node-audit, disk-watch]
cluster:
  nodes: 2
  provider: none
  addons: [dns]
seed: 1
timeline:
- {at: 5s, run: 'kubectl taint node node-2 dedicated=batch:NoSchedule'}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
steps:
- name: task
  text: |
    Choose the workload kind that runs exactly one Pod on every node, including nodes that join later. Create it in the
    namespace `{ns}` with the name `{app}`.

    - Its container runs `sleep 86400` in the image `busybox:1.36`.
    - It mounts the node's `/var/log` directory read-only at `/host/log`.
    - It also runs on tainted nodes. Don't change any node.
  hideDiagnosis: true
  checks:
  - text: The workload is of the right kind, and runs sleep 86400 in busybox:1.36
    expect:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - {image: 'busybox:1.36', $command: sleep 86400}
  - text: The node's /var/log is mounted read-only
    expect:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - volumeMounts:
              - mountPath: /host/log
                readOnly: true
                subPath: ''
                $volume:
                  hostPath: {path: /var/log}
  - text: A Pod is ready on both nodes
    expect:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            tolerations:
              $tolerates: {key: dedicated, value: batch, effect: NoSchedule}
      status: {numberReady: 2, updatedNumberScheduled: 2}
  - text: The taints of the nodes are unchanged
    all:
    - expect:
        apiVersion: v1
        kind: Node
        metadata: {name: node-2}
        spec:
          taints:
            $exactly:
            - {key: dedicated, value: batch, effect: NoSchedule}
    - expect:
        apiVersion: v1
        kind: Node
        metadata: {name: node-1}
        spec: {taints: null}
    keep: true
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: {app}, namespace: {ns}}
      spec:
        selector:
          matchLabels: {app: {app}}
        template:
          metadata:
            labels: {app: {app}}
          spec:
            tolerations:
            - {key: dedicated, operator: Exists}
            volumes:
            - name: log
              hostPath: {path: /var/log}
            containers:
            - name: app
              image: busybox:1.36
              command: [sleep, '86400']
              volumeMounts:
              - {name: log, mountPath: /host/log, readOnly: true}
  alternatives:
  - - apply: |
        apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: {app}, namespace: {ns}}
        spec:
          selector:
            matchLabels: {app: {app}}
          template:
            metadata:
              labels: {app: {app}}
            spec:
              tolerations:
              - {operator: Exists}
              volumes:
              - name: host
                hostPath: {path: /var/log/}
              containers:
              - name: app
                image: busybox:1.36
                command: [sh, -c]
                args: [sleep 86400]
                volumeMounts:
                - {name: host, mountPath: /host/log, readOnly: true}
  wrong:
  - run: kubectl taint node node-2 dedicated-
    afterSolution: true
    rejected: true
next: |
  A DaemonSet runs one Pod on each eligible node. A node with a custom taint is eligible only if the Pod template
  tolerates it.
