# Three web servers behind a Service, and a client that sends a request every second.
apiVersion: v1
kind: Namespace
metadata: {name: orrery-examples}
---
apiVersion: v1
kind: Service
metadata: {name: shop, namespace: orrery-examples}
spec:
  selector: {app: shop}
  ports:
  - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop, namespace: orrery-examples}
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
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shopper, namespace: orrery-examples}
spec:
  replicas: 1
  selector:
    matchLabels: {app: shopper}
  template:
    metadata:
      labels: {app: shopper}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: client
        image: busybox:1.36
        command:
        - sh
        - -c
        - |
          # The kubelet sets this variable to the Service's IP address, with or without cluster DNS.
          until nc -z -w 1 $SHOP_SERVICE_HOST 80; do sleep 1; done
          while true; do wget -q -O /dev/null http://$SHOP_SERVICE_HOST/; sleep 1; done
