# Needs two dongles. It stays Pending while the first Pod holds three of the four.
apiVersion: v1
kind: Pod
metadata:
  name: extended-resource-demo-2
spec:
  containers:
  - name: extended-resource-demo-2-ctr
    image: nginx
    resources:
      limits:
        example.com/dongle: 2
