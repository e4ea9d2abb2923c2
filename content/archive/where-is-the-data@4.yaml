apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: where-is-the-data
  title: "We scaled the database down, and its last Pod is gone. Did we lose that Pod's data?"
  minutes: 4
  concepts: [StatefulSet, PersistentVolumeClaim]
opens: 65s
view: {diagram: cluster}
variants:
  app: [db, store, ledger, stock, mail]
  size: [{all: 4, less: 3}, {all: 3, less: 2}]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 55s, run: "kubectl scale statefulset {app} --replicas={size.less}"}
- {at: 60s, run: "kubectl delete pod {app}-1 --wait=false"}
manifests: |
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: standard
    annotations:
      storageclass.kubernetes.io/is-default-class: "true"
  provisioner: rancher.io/local-path
  reclaimPolicy: Retain
  volumeBindingMode: WaitForFirstConsumer
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
  spec:
    clusterIP: None
    selector: {app: {app}}
    ports:
    - port: 6379
  ---
  apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    name: {app}
  spec:
    serviceName: {app}
    replicas: {size.all}
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: redis
          image: redis:7
          readinessProbe:
            tcpSocket: {port: 6379}
            initialDelaySeconds: 8
            periodSeconds: 2
          volumeMounts:
          - {name: data, mountPath: /data}
    volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10G}}
symptom:
- expect: {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: "{app}"}, spec: {replicas: "{size.less}"}}
- {expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}-{size.less}"}}, atLeast: 0, atMost: 0}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    Bring the StatefulSet `{app}` back to {size.all} Pods, each with its original data.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: "{app}"}
      spec: {replicas: "{size.all}"}
      status: {readyReplicas: "{size.all}"}
    text: "{size.all} {app} Pods are ready"
    why: "Ready: {readyReplicas} of {size.all}."
  - expect:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: "data-{app}-{size.less}", $original: true}
      status: {phase: Bound}
    keep: true
    text: "{app}-{size.less} has its original volume"
  hints:
  - {after: 60s, text: "Where does a StatefulSet's Pod store its data? Is that deleted with the Pod?"}
  - {after: 120s, text: "Compare `kubectl get pods`{run} with `kubectl get pvc`{run}."}
  - {after: 180s, text: "The PVC `data-{app}-{size.less}` still exists, and a Pod with the old name will mount it. Raise `replicas`: `kubectl scale statefulset {app} --replicas={size.all}`"}
  failed:
    when: {expect: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: "data-{app}-{size.less}"}}, atLeast: 0, atMost: 0}
    text: "You deleted the PVC of {app}-{size.less}, so a new Pod would get an empty volume. The old PersistentVolume is retained, but it would have to be bound again by hand."
  solution: ["kubectl scale statefulset {app} --replicas={size.all}"]
  alternatives:
  - ["kubectl get statefulset {app} -o json | jq '.spec.replicas = {size.all}' | kubectl replace -f -"]
  wrong:
  - {run: "kubectl delete pvc data-{app}-{size.less} --wait=false", failed: true}
  - {run: "kubectl delete pvc data-{app}-{size.less}; kubectl scale statefulset {app} --replicas={size.all}", rejected: true}
next: |
  **Cause:** scaling down deleted the Pod but not its PersistentVolumeClaim, so no data was lost. A StatefulSet keeps its PVCs unless
  `persistentVolumeClaimRetentionPolicy` says to delete them.

  **How to find it:** `kubectl get pvc` lists one PVC for each Pod, including the Pods that were scaled away.

  Read more: [StatefulSets](https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/)
