# Evictions may take down only one ZooKeeper Pod at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: zk-pdb
spec:
  selector:
    matchLabels:
      app: zookeeper
  maxUnavailable: 1
