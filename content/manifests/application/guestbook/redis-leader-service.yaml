# The DNS name that the web tier writes to and the followers replicate from.
apiVersion: v1
kind: Service
metadata:
  name: redis-leader
  labels:
    app: redis
    tier: backend
    role: leader
spec:
  selector:
    app: redis
    tier: backend
    role: leader
  ports:
  - port: 6379
