# after: 25s
# says: No pod lives in default, but 2 live in shop.
# symptom: pod/shop/app=web metadata.namespace
# cause: kubectl create deployment web -n shop
# act: deployment/shop/web
# repair: kubectl create deployment web --image=nginx:1.27
# then: 1 pod lives in default.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: other-namespace
  title: The object has vanished?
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
