# The init container downloads a page into a shared volume, using the node's DNS. nginx starts only
# after that succeeds.
apiVersion: v1
kind: Pod
metadata:
  name: init-demo
spec:
  dnsPolicy: Default
  initContainers:
  - name: install
    image: busybox:1.28
    command:
    - sh
    - -c
    - wget -O /site/index.html http://info.cern.ch
    volumeMounts:
    - name: site
      mountPath: /site
  containers:
  - name: nginx
    image: nginx
    ports:
    - containerPort: 80
    volumeMounts:
    - name: site
      mountPath: /usr/share/nginx/html
  volumes:
  - name: site
    emptyDir: {}
