# after: 30s
# says: The init container wait-for-db must finish before the app starts.
# symptom: pod/web Initialized
# cause: the init container waits for a Service that doesn't exist
# act: pod/default/web spec.initContainers[wait-for-db]
# repair: kubectl create service clusterip db --tcp=5432
# then: The container is running and ready.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: init
  title: Do init containers run alongside the app?
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
view: {diagram: pod, focus: pod/web}
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: web
  spec:
    initContainers:
    - name: wait-for-db
      image: busybox:1.36
      command: [sh, -c, "until nslookup db.default.svc.cluster.local; do sleep 2; done"]
    containers:
    - name: nginx
      image: nginx:1.27
