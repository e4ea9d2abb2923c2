# after: 20s
# says: There are no PersistentVolumeClaims.
# symptom: storageclass/standard volumeBindingMode
# cause: there is a StorageClass, but no PVC uses it
# act: storageclass/standard
# gap: the cause is that nobody did anything, so there is no write to leave out
# repair: echo '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1G"}}}}' | kubectl apply -f -
# then: The PVC data stays Pending until a Pod uses it.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: no-claims
  title: Does a StorageClass contain volumes?
cluster: {nodes: 1, provider: none, addons: []}
seed: 1
view: {diagram: storage}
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
