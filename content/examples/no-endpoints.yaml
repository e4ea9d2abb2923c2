# after: 30s
# says: Nobody answers: the pods say app=web, not app=frontend.
# symptom: endpointslice/web-* endpoints
# cause: the selector of the Service names another label than the pods have
# act: service/default/web spec.selector
# repair: kubectl patch service web -p '{"spec":{"selector":{"app":"web"}}}'
# then: All 3 pods answer at web.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: no-endpoints
  title: A Service exists, so it answers?
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
view: {diagram: service, focus: service/web}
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
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: frontend}
    ports:
    - port: 80
