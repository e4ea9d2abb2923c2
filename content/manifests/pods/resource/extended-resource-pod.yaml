# Takes three units of an extended resource. For these, the request defaults to the limit and must
# equal it.
apiVersion: v1
kind: Pod
metadata:
  name: extended-resource-demo
spec:
  containers:
  - name: extended-resource-demo-ctr
    image: nginx
    resources:
      limits:
        example.com/dongle: 3
