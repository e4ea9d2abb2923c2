# A namespace whose ResourceQuota allows four Pods, of which three are running.
apiVersion: v1
kind: Namespace
metadata: {name: orrery-team}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: team, namespace: orrery-team}
spec:
  hard: {pods: "4"}
---
apiVersion: v1
kind: Service
metadata: {name: shop, namespace: orrery-team}
spec:
  selector: {app: shop}
  ports:
  - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop, namespace: orrery-team}
spec:
  replicas: 3
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: nginx
        image: nginx:1.27
        ports:
        - containerPort: 80
        readinessProbe:
          httpGet: {path: /, port: 80}
          periodSeconds: 2
        resources:
          requests: {cpu: 100m, memory: 64Mi}
