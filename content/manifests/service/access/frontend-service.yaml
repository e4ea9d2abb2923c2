# Exposes the frontend through a cloud load balancer. The backend stays internal.
apiVersion: v1
kind: Service
metadata:
  name: frontend
spec:
  type: LoadBalancer
  selector:
    app: hello
    tier: frontend
  ports:
  - port: 80
