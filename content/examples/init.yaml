# after: 30s
# says: wait-for-db runs first: the others start when it is done.
# symptom: pod/web Initialized
# cause: it waits for a Service that does not exist
# act: pod/default/web spec.initContainers[wait-for-db]
# repair: kubectl create service clusterip db --tcp=5432
# then: Its container runs and is ready.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: init
  title: Init containers run beside the others?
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
