apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: old-greeting
  title: "I changed the greeting in the ConfigMap. The shop still has the old one."
  minutes: 4
  concepts: [ConfigMap, Deployment]
opens: 2m
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  size: [3, 4, 2]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 27s, run: "kubectl patch configmap {app} -p '{\"data\":{\"greeting\":\"Good evening\"}}'"}
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: {app}
  data:
    greeting: Good day
    log-level: info
    nginx.conf: |
      server {
        listen 80;
        root /usr/share/nginx/html;
      }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: {size}
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        terminationGracePeriodSeconds: 2
        volumes:
        - name: settings
          configMap:
            name: {app}
            items:
            - {key: greeting, path: greeting}
            - {key: nginx.conf, path: nginx.conf}
        containers:
        - name: nginx
          image: nginx:1.27
          env:
          - name: GREETING
            valueFrom:
              configMapKeyRef: {name: {app}, key: greeting}
          volumeMounts:
          - {name: settings, mountPath: /etc/{app}}
steps:
- name: repair
  text: |
    The pods of **{app}** read the greeting as a variable. Bring all {size} up to date, without an interruption.
  checks:
  - history: {event: Deleted, kind: Pod, selector: "app={app}", atLeast: "{size}"}
    text: No pod with the old greeting is left
    why: "{count} of {atLeast} were replaced."
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {readyReplicas: "{size}"}}
    hold: 2s
    keep: true
    text: "{size} pods are ready"
    why: "{readyReplicas} are."
  hints:
  - {after: 60s, text: "The file in the pods is new, the variable is not: `kubectl exec deploy/{app} -- env`{run}"}
  - {after: 150s, text: "A variable is read when a container starts. `kubectl rollout restart deployment {app}` replaces all pods, one after the other."}
  - when: {history: {event: Modified, kind: ConfigMap, name: "{app}"}}
    text: However often it is changed, pods that run do not read their variables again.
  solution: ["kubectl rollout restart deployment {app}"]
  wrong:
  - {run: "kubectl patch configmap {app} -p '{\"data\":{\"greeting\":\"Good night\"}}'", hint: However often}
next: |
  Many teams write a hash of the ConfigMap into the pod template, so that a change of one restarts the other.
