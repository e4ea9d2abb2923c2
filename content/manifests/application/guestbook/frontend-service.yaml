# Balances requests across the web tier. Try: kubectl port-forward svc/frontend 8080:80
apiVersion: v1
kind: Service
metadata:
  name: frontend
  labels:
    app: guestbook
    tier: frontend
spec:
  selector:
    app: guestbook
    tier: frontend
  ports:
  - port: 80
