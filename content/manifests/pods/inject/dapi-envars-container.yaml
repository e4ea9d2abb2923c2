# The downward API sets environment variables from the container's resources. Memory is in bytes,
# and CPU is rounded up to whole cores.
apiVersion: v1
kind: Pod
metadata:
  name: dapi-envars-resourcefieldref
spec:
  restartPolicy: Never
  containers:
  - name: test-container
    image: registry.k8s.io/busybox:1.27.2
    command:
    - sh
    - -c
    - |
      printenv | grep ^MY_ | sort
      sleep 1d
    resources:
      requests:
        cpu: 100m
        memory: 16Mi
      limits:
        cpu: 300m
        memory: 48Mi
    env:
    - name: MY_CPU_REQUEST
      valueFrom:
        resourceFieldRef:
          resource: requests.cpu
    - name: MY_MEM_REQUEST
      valueFrom:
        resourceFieldRef:
          resource: requests.memory
    - name: MY_CPU_LIMIT
      valueFrom:
        resourceFieldRef:
          resource: limits.cpu
    - name: MY_MEM_LIMIT
      valueFrom:
        resourceFieldRef:
          resource: limits.memory
