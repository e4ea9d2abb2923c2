# Writes a numbered line to standard output every second. Try: kubectl logs -f counter
apiVersion: v1
kind: Pod
metadata:
  name: counter
spec:
  containers:
  - name: count
    image: busybox:1.28
    command:
    - sh
    - -c
    - |
      tick=0
      while :; do
        echo "tick $tick at $(date +%T)"
        tick=$((tick + 1))
        sleep 1
      done
