# Tries to use two cores and is throttled to its limit of one.
apiVersion: v1
kind: Pod
metadata:
  name: cpu-demo
  namespace: cpu-example
spec:
  containers:
  - name: cpu-demo-ctr
    image: vish/stress
    args:
    - -cpus
    - "2"
    resources:
      requests:
        cpu: 500m
      limits:
        cpu: "1"
