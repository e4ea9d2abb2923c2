# Both containers see the same processes. With SYS_PTRACE, the shell can also read nginx's files
# under /proc/PID/root.
apiVersion: v1
kind: Pod
metadata:
  name: nginx
spec:
  shareProcessNamespace: true
  containers:
  - name: nginx
    image: nginx
  - name: shell
    image: busybox:1.28
    command:
    - sleep
    - 1d
    stdin: true
    tty: true
    securityContext:
      capabilities:
        add:
        - SYS_PTRACE
