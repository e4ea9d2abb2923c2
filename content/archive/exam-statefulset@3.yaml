apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-statefulset, title: Run a StatefulSet with its own storage, minutes: 9}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [atlas, delta]
  app: [queue, scores]
cluster:
  nodes: 1
  provider: none
  addons: [dns, storage]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
steps:
- name: task
  text: |
    In the namespace `{ns}`, create the StatefulSet `{app}` with 2 replicas of `redis:7`. Its Pods have the label
    `app={app}`.

    - A headless Service named `{app}`, with port 6379, gives each Pod a stable DNS name.
    - Each Pod gets its own 1Gi ReadWriteOnce volume from the default StorageClass. Name the claim template `data`, and mount it at `/data`.
  hideDiagnosis: true
  checks:
  - text: The headless Service selects the Pods
    expect:
      apiVersion: v1
      kind: Service
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        clusterIP: None
        selector:
          $pods: {$atLeast: 1, $every: {metadata: {labels: {app: '{app}'}}}}
        ports: {$exactly: [{port: 6379, protocol: TCP}]}
  - text: The StatefulSet uses the Service and has two ready replicas
    expect:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        serviceName: '{app}'
        template:
          spec:
            containers:
            - {image: 'redis:7'}
          metadata:
            labels: {app: '{app}'}
      status: {readyReplicas: 2, replicas: 2, updatedReplicas: 2}
  - text: The second Pod has a bound 1Gi claim
    expect:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: 'data-{app}-1', namespace: '{ns}'}
      spec:
        accessModes: {$exactly: [ReadWriteOnce]}
        resources:
          requests: {storage: 1Gi}
        storageClassName: standard
      status: {phase: Bound}
  - text: The volume is mounted at /data, and is writable
    expect:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - volumeMounts:
              - {mountPath: /data, readOnly: false, $volume: {metadata: {name: data}}}
  solution:
  - apply: |
      apiVersion: v1
      kind: Service
      metadata: {name: {app}, namespace: {ns}}
      spec:
        selector: {app: {app}}
        ports:
        - {port: 6379}
        clusterIP: None
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: {app}, namespace: {ns}}
      spec:
        replicas: 2
        serviceName: {app}
        volumeClaimTemplates:
        - metadata: {name: data}
          spec:
            accessModes: [ReadWriteOnce]
            resources:
              requests: {storage: 1Gi}
        selector:
          matchLabels: {app: {app}}
        template:
          metadata:
            labels: {app: {app}}
          spec:
            containers:
            - name: app
              image: redis:7
              volumeMounts:
              - {name: data, mountPath: /data}
  wrong:
  - run: kubectl patch statefulset {app} -n {ns} --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/volumeMounts/0/readOnly","value":true}]'
    afterSolution: true
    rejected: true
  - apply: |
      apiVersion: v1
      kind: Service
      metadata: {name: {app}, namespace: {ns}}
      spec:
        selector: {app: {app}}
        ports:
        - {port: 6379}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: {app}, namespace: {ns}}
      spec:
        replicas: 2
        serviceName: {app}
        volumeClaimTemplates:
        - metadata: {name: data}
          spec:
            accessModes: [ReadWriteOnce]
            resources:
              requests: {storage: 1Gi}
        selector:
          matchLabels: {app: {app}}
        template:
          metadata:
            labels: {app: {app}}
          spec:
            containers:
            - name: app
              image: redis:7
              volumeMounts:
              - {name: data, mountPath: /data}
    rejected: true
next: |
  The StatefulSet controller creates one PVC per Pod from each entry in `volumeClaimTemplates`. The headless Service in
  `serviceName` gives the Pods DNS names such as `{app}-0.{app}`.
