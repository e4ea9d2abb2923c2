# An Ingress that routes two paths of one host to different Services.
apiVersion: v1
kind: Namespace
metadata: {name: orrery-examples}
---
apiVersion: v1
kind: Service
metadata: {name: pages, namespace: orrery-examples}
spec:
  selector: {app: pages}
  ports:
  - {port: 80, targetPort: 8080}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: pages, namespace: orrery-examples}
spec:
  replicas: 2
  selector:
    matchLabels: {app: pages}
  template:
    metadata:
      labels: {app: pages}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: pages
        image: hashicorp/http-echo:1.0
        args: [-listen=:8080, -text=pages]
        ports:
        - containerPort: 8080
        readinessProbe:
          tcpSocket: {port: 8080}
          periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata: {name: api, namespace: orrery-examples}
spec:
  selector: {app: api}
  ports:
  - {port: 80, targetPort: 8080}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: orrery-examples}
spec:
  replicas: 2
  selector:
    matchLabels: {app: api}
  template:
    metadata:
      labels: {app: api}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: api
        image: hashicorp/http-echo:1.0
        args: [-listen=:8080, -text=api]
        ports:
        - containerPort: 8080
        readinessProbe:
          tcpSocket: {port: 8080}
          periodSeconds: 2
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: store, namespace: orrery-examples}
spec:
  ingressClassName: nginx
  rules:
  - host: store.orrery.example
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service: {name: pages, port: {number: 80}}
      - path: /api
        pathType: Prefix
        backend:
          service: {name: api, port: {number: 80}}
