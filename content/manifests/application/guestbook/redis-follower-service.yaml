# Balances reads across the Redis followers.
apiVersion: v1
kind: Service
metadata:
  name: redis-follower
  labels:
    app: redis
    tier: backend
    role: follower
spec:
  selector:
    app: redis
    tier: backend
    role: follower
  ports:
  - port: 6379
