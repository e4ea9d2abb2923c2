# after: 41s
# says: The controller wanted 4 Pods and found 3, so it created 1 Pod.
# symptom: deployment/web status.replicas
# cause: kubectl scale deployment web --replicas=4
# repair: kubectl scale deployment web --replicas=3
# then: The controller wanted 3 Pods and found 4, so it deleted 1 Pod.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: inside-controllers
  title: What creates the Pod when you scale a Deployment?
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 6
view: {diagram: inside-controllers}
timeline:
- {at: 40s, run: kubectl scale deployment web --replicas=4}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 3
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
