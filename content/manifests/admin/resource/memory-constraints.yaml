# Admission rejects containers whose memory request or limit is outside 500Mi to 1Gi.
apiVersion: v1
kind: LimitRange
metadata:
  name: mem-min-max-demo-lr
spec:
  limits:
  - type: Container
    min:
      memory: 500Mi
    max:
      memory: 1Gi
