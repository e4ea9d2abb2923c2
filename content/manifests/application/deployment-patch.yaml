# Has two lists to patch. A strategic merge patch merges containers by name, but replaces
# tolerations as a whole.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: patch-demo
spec:
  replicas: 2
  selector:
    matchLabels:
      app: nginx
  template:
    metadata:
      labels:
        app: nginx
    spec:
      containers:
      - name: patch-demo-ctr
        image: nginx
      tolerations:
      - key: example.com/before-patch
        operator: Exists
