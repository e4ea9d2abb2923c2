# This server starts to return 500 from /healthz after 10 seconds, so the kubelet keeps restarting
# it.
apiVersion: v1
kind: Pod
metadata:
  name: liveness-http
  labels:
    test: liveness
spec:
  containers:
  - name: liveness
    image: registry.k8s.io/e2e-test-images/agnhost:2.40
    args:
    - liveness
    livenessProbe:
      httpGet:
        port: 8080
        path: /healthz
      initialDelaySeconds: 3
      periodSeconds: 3
