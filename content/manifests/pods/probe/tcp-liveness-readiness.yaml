# Both probes open a TCP connection. A failed readiness probe stops traffic to the Pod, and a failed
# liveness probe restarts the container.
apiVersion: v1
kind: Pod
metadata:
  name: goproxy
  labels:
    app: goproxy
spec:
  containers:
  - name: goproxy
    image: registry.k8s.io/goproxy:0.1
    ports:
    - containerPort: 8080
    readinessProbe:
      tcpSocket:
        port: 8080
      initialDelaySeconds: 15
    livenessProbe:
      tcpSocket:
        port: 8080
      initialDelaySeconds: 15
