# An HPA can scale a ReplicaSet directly. This one targets the ReplicaSet in frontend.yaml.
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata:
  name: frontend-scaler
spec:
  minReplicas: 3
  maxReplicas: 10
  targetCPUUtilizationPercentage: 50
  scaleTargetRef:
    apiVersion: apps/v1
    kind: ReplicaSet
    name: frontend
