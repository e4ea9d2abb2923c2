# A Pod that reads a ConfigMap and a Secret, each as a file and as an environment variable.
apiVersion: v1
kind: Namespace
metadata: {name: orrery-examples}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: greeter, namespace: orrery-examples}
data:
  greeting: hello
---
apiVersion: v1
kind: Secret
metadata: {name: db, namespace: orrery-examples}
stringData:
  password: example
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: greeter, namespace: orrery-examples}
spec:
  replicas: 1
  selector:
    matchLabels: {app: greeter}
  template:
    metadata:
      labels: {app: greeter}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: nginx
        image: nginx:1.27
        env:
        - name: GREETING
          valueFrom:
            configMapKeyRef: {name: greeter, key: greeting}
        - name: DB_PASSWORD
          valueFrom:
            secretKeyRef: {name: db, key: password}
        volumeMounts:
        - {name: config, mountPath: /etc/greeter}
        - {name: db, mountPath: /etc/db}
      volumes:
      - name: config
        configMap: {name: greeter}
      - name: db
        secret: {secretName: db}
