apiVersion: v1
kind: ConfigMap
metadata:
  name: cafe
data:
  greeting: ""  # The headline. Read from an environment variable, so Pods need a restart.
  theme: ""     # cream, night or mint. Also an environment variable.
  notice: ""    # A banner. Read from a mounted file, so running Pods pick it up.
---
apiVersion: v1
kind: Secret
metadata:
  name: cafe-db
stringData:
  password: double-espresso
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cafe
spec:
  replicas: 3
  selector:
    matchLabels: {app: cafe}
  template:
    metadata:
      labels: {app: cafe}
    spec:
      containers:
      - name: web
        image: orbit-cafe/web:1.0
        ports:
        - containerPort: 8080
        env:
        - name: API_URL
          value: http://cafe-api
        - name: GREETING
          valueFrom:
            configMapKeyRef: {name: cafe, key: greeting}
        - name: THEME
          valueFrom:
            configMapKeyRef: {name: cafe, key: theme}
        readinessProbe:
          httpGet: {path: /healthz, port: 8080}
          periodSeconds: 2
        volumeMounts:
        - {name: config, mountPath: /etc/cafe}
      volumes:
      - name: config
        configMap: {name: cafe}
---
apiVersion: v1
kind: Service
metadata:
  name: cafe
spec:
  selector: {app: cafe}
  ports:
  - {name: http, port: 80, targetPort: 8080}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: cafe
spec:
  rules:
  - host: cafe.example
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service:
            name: cafe
            port: {name: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cafe-api
spec:
  replicas: 2
  selector:
    matchLabels: {app: cafe-api}
  template:
    metadata:
      labels: {app: cafe-api}
    spec:
      containers:
      - name: api
        image: orbit-cafe/api:1.0
        ports:
        - containerPort: 8080
        env:
        - name: DB_HOST
          value: cafe-db
        - name: DB_PASSWORD
          valueFrom:
            secretKeyRef: {name: cafe-db, key: password}
        readinessProbe:
          httpGet: {path: /healthz, port: 8080}
          periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: cafe-api
spec:
  selector: {app: cafe-api}
  ports:
  - {name: http, port: 80, targetPort: 8080}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cafe-db
spec:
  serviceName: cafe-db
  replicas: 1
  selector:
    matchLabels: {app: cafe-db}
  template:
    metadata:
      labels: {app: cafe-db}
    spec:
      containers:
      - name: db
        image: orbit-cafe/db:1.0
        ports:
        - containerPort: 5432
        env:
        - name: POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef: {name: cafe-db, key: password}
        readinessProbe:
          tcpSocket: {port: 5432}
          periodSeconds: 2
        volumeMounts:
        - {name: data, mountPath: /var/lib/postgresql/data}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
---
apiVersion: v1
kind: Service
metadata:
  name: cafe-db
spec:
  selector: {app: cafe-db}
  ports:
  - {name: postgres, port: 5432}
