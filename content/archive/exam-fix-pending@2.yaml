apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-fix-pending, title: Fix Pods that stay Pending, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  app:
  - {name: forecast, disk: nvme}
  - {name: routing, disk: flash}
cluster:
  nodes: 2
  provider: none
  addons: [dns]
seed: 1
timeline:
- {at: 5s, run: kubectl label node node-2 disk=ssd; kubectl label node node-1 disk=hdd}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: atlas}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app.name}, namespace: atlas}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: {app.name}}
    template:
      metadata:
        labels: {app: {app.name}}
      spec:
        nodeSelector: {disk: {app.disk}}
        containers:
        - name: app
          image: nginx:1.27
          resources:
            requests: {cpu: '500'}
steps:
- name: task
  text: |
    The Pods of the Deployment `{app.name}` in the namespace `atlas` stay Pending. They need `500m` of CPU each, and must run
    only on nodes with SSDs.

    Fix the Deployment. Don't change any node.
  hideDiagnosis: true
  checks:
  - text: The container requests 500m of CPU
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: atlas}
      spec:
        template:
          spec:
            containers:
            - resources:
                requests: {cpu: 500m}
  - text: Two Pods run on the node with SSDs
    all:
    - expect:
        apiVersion: v1
        kind: Pod
        metadata: {namespace: atlas}
        spec: {nodeName: node-2}
        status: {phase: Running}
      atLeast: 2
    - expect:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: '{app.name}', namespace: atlas}
        spec:
          template:
            spec:
              containers:
              - {image: 'nginx:1.27'}
        status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
  - text: The Pod template requires the SSD label
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: atlas}
      spec:
        template:
          spec:
            $anyOf:
            - nodeSelector: {disk: ssd}
            - affinity:
                nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    nodeSelectorTerms:
                      $atLeast: 1
                      $every:
                        matchExpressions:
                        - key: disk
                          operator: In
                          values: {$exactly: [ssd]}
  - text: The nodes are unchanged
    all:
    - expect:
        apiVersion: v1
        kind: Node
        metadata:
          name: node-1
          labels: {disk: hdd}
        spec: {unschedulable: false, taints: null}
    - expect:
        apiVersion: v1
        kind: Node
        metadata:
          name: node-2
          labels: {disk: ssd}
        spec: {unschedulable: false, taints: null}
    keep: true
  solution:
  - kubectl get nodes --show-labels
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app.name}, namespace: atlas}
      spec:
        replicas: 2
        selector:
          matchLabels: {app: {app.name}}
        template:
          metadata:
            labels: {app: {app.name}}
          spec:
            nodeSelector: {disk: ssd}
            containers:
            - name: app
              image: nginx:1.27
              resources:
                requests: {cpu: 500m}
  alternatives:
  - - kubectl delete deployment {app.name} -n atlas
    - apply: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: {app.name}, namespace: atlas}
        spec:
          replicas: 2
          selector:
            matchLabels: {app: {app.name}}
          template:
            metadata:
              labels: {app: {app.name}}
            spec:
              affinity:
                nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    nodeSelectorTerms:
                    - matchExpressions:
                      - key: disk
                        operator: In
                        values: [ssd]
              containers:
              - name: app
                image: nginx:1.27
                resources:
                  requests: {cpu: 500m}
  wrong:
  - run: |
      kubectl get nodes --show-labels
      kubectl apply -f - <<'EOF'
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app.name}, namespace: atlas}
      spec:
        replicas: 2
        selector:
          matchLabels: {app: {app.name}}
        template:
          metadata:
            labels: {app: {app.name}}
          spec:
            nodeSelector: {kubernetes.io/hostname: node-2}
            containers:
            - name: app
              image: nginx:1.27
              resources:
                requests: {cpu: 500m}
      EOF
    rejected: true
  - run: kubectl label node node-1 disk=ssd --overwrite
    afterSolution: true
    rejected: true
next: |
  The FailedScheduling event says why each node was rejected. The node selector matched no node, and a CPU request of
  `500` means 500 cores, not 500 millicores.
