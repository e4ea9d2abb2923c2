# A Pod whose init, sidecar and application containers start in order and share a volume.
apiVersion: v1
kind: Namespace
metadata: {name: orrery-examples}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: site, namespace: orrery-examples}
spec:
  replicas: 1
  selector:
    matchLabels: {app: site}
  template:
    metadata:
      labels: {app: site}
    spec:
      terminationGracePeriodSeconds: 2
      initContainers:
      - name: fetch-site
        image: busybox:1.36
        command: [sh, -c, "sleep 5; echo Hello > /site/index.html"]
        volumeMounts:
        - {name: site, mountPath: /site}
      - name: ship-logs
        image: busybox:1.36
        restartPolicy: Always
        command: [sh, -c, "trap exit TERM; while true; do ls /site; sleep 5 & wait; done"]
        volumeMounts:
        - {name: site, mountPath: /site}
      containers:
      - name: nginx
        image: nginx:1.27
        ports:
        - containerPort: 80
        volumeMounts:
        - {name: site, mountPath: /usr/share/nginx/html}
      volumes:
      - name: site
        emptyDir: {}
