# after: 2m
# says: The mounted file has the new greeting. The env variable needs a Pod restart.
# symptom: configmap/web data.greeting
# cause: kubectl patch configmap web
# repair: kubectl rollout restart deployment/web
# then: 3 Pods use the current values of web.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: configmap
  title: Do running Pods see a changed ConfigMap?
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
view: {diagram: configmap, focus: configmap/web}
timeline:
- {at: 27s, run: "kubectl patch configmap web -p '{\"data\":{\"greeting\":\"Good evening\"}}'"}
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: web
  data:
    greeting: Good day
    log-level: info
    nginx.conf: |
      server {
        listen 80;
        root /usr/share/nginx/html;
      }
  ---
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
        volumes:
        - name: settings
          configMap:
            name: web
            items:
            - {key: greeting, path: greeting}
            - {key: nginx.conf, path: nginx.conf}
        containers:
        - name: nginx
          image: nginx:1.27
          env:
          - name: GREETING
            valueFrom:
              configMapKeyRef: {name: web, key: greeting}
          volumeMounts:
          - {name: settings, mountPath: /etc/web}
