# Two containers share a volume. One writes a page and exits, and the other keeps serving that page.
apiVersion: v1
kind: Pod
metadata:
  name: two-containers
spec:
  restartPolicy: Never
  containers:
  - name: nginx-container
    image: nginx
    volumeMounts:
    - name: site
      mountPath: /usr/share/nginx/html
  - name: debian-container
    image: debian
    command:
    - sh
    - -c
    - echo "This page came through a shared volume" > /site/index.html
    volumeMounts:
    - name: site
      mountPath: /site
  volumes:
  - name: site
    emptyDir: {}
