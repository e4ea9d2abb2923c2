apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-persist-data, title: Replace an emptyDir with a claim, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [payroll, support]
  app:
  - {name: counters, size: 2Gi}
  - {name: presence, size: 3Gi}
cluster:
  nodes: 1
  provider: none
  addons: [dns, storage]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app.name}, namespace: {ns}}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: {app.name}}
    template:
      metadata:
        labels: {app: {app.name}}
      spec:
        volumes:
        - name: data
          emptyDir: {}
        containers:
        - name: app
          image: redis:7
          volumeMounts:
          - {name: data, mountPath: /data}
steps:
- name: task
  text: |
    The Deployment `{app.name}` in the namespace `{ns}` loses the contents of `/data` whenever its Pod is replaced.

    Create the PersistentVolumeClaim `{app.name}-data` with {app.size}, the access mode ReadWriteOnce and the default
    StorageClass. Use it for the existing volume `data`. You don't need to copy any data.
  hideDiagnosis: true
  checks:
  - text: The claim has the size, access mode and class
    expect:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: '{app.name}-data', namespace: '{ns}'}
      spec:
        accessModes: {$exactly: [ReadWriteOnce]}
        storageClassName: standard
        resources:
          requests: {storage: '{app.size}'}
  - text: The claim is bound
    expect:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: '{app.name}-data', namespace: '{ns}'}
      status: {phase: Bound}
  - text: A ready Pod can write to the claim at /data
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - volumeMounts:
              - mountPath: /data
                $volume:
                  persistentVolumeClaim: {claimName: '{app.name}-data', readOnly: false}
                name: data
                readOnly: false
              image: redis:7
      status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
  solution:
  - apply: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: {app.name}-data, namespace: {ns}}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: {app.size}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app.name}, namespace: {ns}}
      spec:
        replicas: 1
        selector:
          matchLabels: {app: {app.name}}
        template:
          metadata:
            labels: {app: {app.name}}
          spec:
            volumes:
            - name: data
              persistentVolumeClaim: {claimName: {app.name}-data}
            containers:
            - name: app
              image: redis:7
              volumeMounts:
              - {name: data, mountPath: /data}
  wrong:
  - run: kubectl patch deployment {app.name} -n {ns} --type=json -p '[{"op":"add","path":"/spec/template/spec/volumes/0/persistentVolumeClaim/readOnly","value":true}]'
    afterSolution: true
    rejected: true
  - run: kubectl patch deployment {app.name} -n {ns} --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/volumeMounts/0/readOnly","value":true}]'
    afterSolution: true
    rejected: true
  - run: kubectl patch deployment {app.name} -n {ns} --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/volumeMounts/0/mountPath","value":"/mnt"}]'
    afterSolution: true
    rejected: true
next: |
  An `emptyDir` volume is deleted with its Pod, but a claim outlives it. A volume has exactly one source, so remove
  `emptyDir` when you add `persistentVolumeClaim`.
