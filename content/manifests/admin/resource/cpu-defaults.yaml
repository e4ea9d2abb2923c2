# Fills in the CPU request (defaultRequest) and limit (default) of containers that omit them.
apiVersion: v1
kind: LimitRange
metadata:
  name: cpu-limit-range
spec:
  limits:
  - type: Container
    defaultRequest:
      cpu: 500m
    default:
      cpu: "1"
