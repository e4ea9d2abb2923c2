# Fills in the memory request (defaultRequest) and limit (default) of containers that omit them.
apiVersion: v1
kind: LimitRange
metadata:
  name: mem-limit-range
spec:
  limits:
  - type: Container
    defaultRequest:
      memory: 256Mi
    default:
      memory: 512Mi
