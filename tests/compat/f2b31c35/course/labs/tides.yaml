apiVersion: v1
kind: Pod
metadata: {name: tides, labels: {app: tides}}
spec:
  containers:
  - name: tides
    image: example/tides:1.0
    env: [{name: PORT_NAME, value: Dover}]
