# A HorizontalPodAutoscaler that follows a load that rises and falls.
apiVersion: v1
kind: Namespace
metadata: {name: orrery-examples}
---
apiVersion: v1
kind: Service
metadata: {name: search, namespace: orrery-examples}
spec:
  selector: {app: search}
  ports:
  - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: search, namespace: orrery-examples}
spec:
  replicas: 1
  selector:
    matchLabels: {app: search}
  template:
    metadata:
      labels: {app: search}
    spec:
      terminationGracePeriodSeconds: 5
      containers:
      - name: search
        image: registry.k8s.io/hpa-example
        ports:
        - containerPort: 80
        readinessProbe:
          tcpSocket: {port: 80}
          periodSeconds: 2
        lifecycle:
          preStop:
            sleep: {seconds: 3}
        resources:
          requests: {cpu: 100m}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: search, namespace: orrery-examples}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: search}
  minReplicas: 1
  maxReplicas: 6
  metrics:
  - type: Resource
    resource:
      name: cpu
      target: {type: Utilization, averageUtilization: 60}
  behavior:
    scaleDown: {stabilizationWindowSeconds: 30}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: load, namespace: orrery-examples}
spec:
  replicas: 1
  selector:
    matchLabels: {app: load}
  template:
    metadata:
      labels: {app: load}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: load
        image: busybox:1.36
        command:
        - sh
        - -c
        - |
          until nc -z -w 1 $SEARCH_SERVICE_HOST 80; do sleep 1; done
          while true; do
            for i in $(seq 450); do wget -q -O /dev/null http://$SEARCH_SERVICE_HOST/; sleep 0.15; done
            for i in $(seq 90); do wget -q -O /dev/null http://$SEARCH_SERVICE_HOST/; sleep 1; done
          done
