# after: 25s
# says: The namespace default has no Pods, but shop has 2.
# symptom: pod/shop/app=web metadata.namespace
# cause: kubectl create deployment web -n shop
# act: deployment/shop/web
# repair: kubectl create deployment web --image=nginx:1.27
# then: The namespace default has 1 Pod.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: other-namespace
  title: Where did my Deployment go?
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
view: {diagram: namespace, focus: namespace/default}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: shop
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
    namespace: shop
  spec:
    replicas: 2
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
