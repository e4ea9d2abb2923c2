# A patch to the Recreate strategy is rejected unless it also removes rollingUpdate, which is what
# $retainKeys does.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: retainkeys-demo
spec:
  strategy:
    rollingUpdate:
      maxSurge: 1
  selector:
    matchLabels:
      app: nginx
  template:
    metadata:
      labels:
        app: nginx
    spec:
      containers:
      - name: retainkeys-demo-ctr
        image: nginx
