# A NetworkPolicy that lets frontend connect to api, and denies guest.
apiVersion: v1
kind: Namespace
metadata: {name: orrery-policies}
---
apiVersion: v1
kind: Service
metadata: {name: api, namespace: orrery-policies}
spec:
  selector: {app: api}
  ports:
  - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: orrery-policies}
spec:
  replicas: 1
  selector:
    matchLabels: {app: api}
  template:
    metadata:
      labels: {app: api}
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
metadata: {name: frontend, namespace: orrery-policies}
spec:
  replicas: 1
  selector:
    matchLabels: {app: frontend}
  template:
    metadata:
      labels: {app: frontend}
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
          until nc -z -w 1 $API_SERVICE_HOST 80; do sleep 1; done
          while true; do wget -q -O /dev/null http://$API_SERVICE_HOST/; sleep 1; done
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: guest, namespace: orrery-policies}
spec:
  replicas: 1
  selector:
    matchLabels: {app: guest}
  template:
    metadata:
      labels: {app: guest}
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
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: api, namespace: orrery-policies}
spec:
  podSelector:
    matchLabels: {app: api}
  ingress:
  - from:
    - podSelector:
        matchLabels: {app: frontend}
