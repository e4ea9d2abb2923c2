# after: 25s
# says: The app container is next, so the kubelet pulls its image.
# symptom: pod/shop spec.containers[app]
# cause: the command that creates the Pod shop
# act: echo 'apiVersion: v1
# repair: kubectl wait --for=condition=Ready pod/shop
# then: The kubelet has started shop, and watches its containers.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: inside-kubelet
  title: What does the kubelet do with a new Pod?
cluster: {nodes: 3, provider: none, addons: []}
seed: 1
view: {diagram: inside-kubelet}
timeline:
- at: 21700ms
  run: |
    echo 'apiVersion: v1
    kind: Pod
    metadata: {name: shop}
    spec:
      nodeSelector: {kubernetes.io/hostname: node-1}
      initContainers:
      - {name: migrate, image: "busybox:1.36", command: [sleep, "1"]}
      - {name: proxy, image: "alpine:3.20", restartPolicy: Always, command: [sleep, "100000"]}
      containers:
      - name: app
        image: httpd:2.4
        volumeMounts: [{name: config, mountPath: /config}]
      volumes:
      - {name: config, configMap: {name: config}}' | kubectl apply -f -
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: config
  data:
    level: info
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: web
  spec:
    nodeSelector: {kubernetes.io/hostname: node-1}
    containers:
    - name: nginx
      image: nginx:1.27
      readinessProbe:
        httpGet: {path: /, port: 80}
        periodSeconds: 2
      livenessProbe:
        httpGet: {path: /, port: 80}
        periodSeconds: 4
