# after: 40s
# says: … requests failed: the Pod stopped … s before all rules were updated.
# symptom: endpointslice/web-* endpoints
# cause: a rollout stops Pods immediately, and nodes keep routing to them for a moment
# act: kubectl rollout restart deployment web
# repair: kubectl patch deployment web -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":30,"containers":[{"name":"nginx","lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'
# then: No request failed: all nodes updated their rules before the Pod stopped.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: race
  title: A rollout loses no request?
cluster: {nodes: 3, provider: none, addons: [dns], proxyDelay: 1500ms}
seed: 1
view: {diagram: race, focus: service/web}
timeline:
- {at: 30s, run: kubectl rollout restart deployment web}
- {at: 120s, run: kubectl rollout restart deployment web}
- {at: 210s, run: kubectl rollout restart deployment web}
- {at: 300s, run: kubectl rollout restart deployment web}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 1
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
          readinessProbe:
            httpGet: {path: /, port: 80}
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
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: client
  spec:
    replicas: 3
    selector:
      matchLabels: {app: client}
    template:
      metadata:
        labels: {app: client}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: client
          image: busybox:1.36
          command: [sh, -c, "while true; do (wget -q -T 1 -O /dev/null http://web/ || echo lost) & sleep 0.55; done"]
