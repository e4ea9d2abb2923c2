apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: first
  title: A running cluster
cluster: {nodes: 3, provider: none, addons: [dns, metrics, ingress, gateway, storage], controlPlane: node}
seed: 1
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
    labels: {app: web}
  spec:
    replicas: 3
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 5
        containers:
        - name: nginx
          image: nginx:1.27
          ports:
          - containerPort: 80
          readinessProbe:
            httpGet: {path: /, port: 80}
            periodSeconds: 2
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
    labels: {app: client}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: client}
    template:
      metadata:
        labels: {app: client}
      spec:
        terminationGracePeriodSeconds: 1
        containers:
        - name: client
          image: curlimages/curl:8.16.0
          command: [sh, -c, "while true; do wget -q -O /dev/null http://web/; sleep 1; done"]
