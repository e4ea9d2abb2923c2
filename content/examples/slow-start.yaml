# after: 50s
# says: web-… took … s to start: it waited … s for an init container.
# symptom: pod/app=web Initialized at 26s
# cause: an init container sleeps before the others may start
# act: deployment/default/web spec.template.spec.initContainers[migrate]
# repair: kubectl patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/initContainers"}]'
# then: web-… took … s to start: it waited … s for its readiness probe.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: slow-start
  title: Why does a pod take so long to start?
cluster: {nodes: 1, provider: none, addons: [dns]}
seed: 1
view: {diagram: race, focus: service/web}
timeline:
- {at: 20s, run: kubectl scale deployment web --replicas=1}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 0
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        initContainers:
        - {name: migrate, image: "busybox:1.36", command: [sleep, "6"]}
        containers:
        - name: nginx
          image: nginx:1.27
          readinessProbe:
            httpGet: {path: /, port: 80}
            initialDelaySeconds: 2
            periodSeconds: 1
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - port: 80
