apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: old-greeting
  title: "I changed the greeting in the ConfigMap, but the application still has the old one."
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
symptom:
- expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: "{app}"}, data: {greeting: Good evening}}
- script: kubectl exec deploy/{app} -- env | grep -q 'GREETING=Good day'
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The `{app}` Pods get their greeting from the ConfigMap `{app}`. Make all {size} of them use the new value, preferably without downtime.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: "{app}"}, $original: true}}
    atLeast: 0
    atMost: 0
    text: No Pod has the old greeting
    why: "Pods with the old greeting: {count}."
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {readyReplicas: "{size}"}}
    hold: 2s
    keep: true
    text: "{size} Pods are ready"
    why: "Ready: {readyReplicas} of {size}."
  - all:
    - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: "{app}"}, data: {greeting: Good evening}}
    - expect:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: "{app}"}
        spec:
          template:
            spec: {containers: [{env: [{name: GREETING, valueFrom: {configMapKeyRef: {name: "{app}", key: greeting}}}]}]}
    keep: true
    text: New Pods get the new greeting from the ConfigMap
  hints:
  - {after: 60s, text: "A container can get a ConfigMap key as a file or as an environment variable. Which of those can change while it runs?"}
  - {after: 120s, text: "Compare `kubectl exec deploy/{app} -- env`{run} with `kubectl exec deploy/{app} -- cat /etc/{app}/greeting`{run}."}
  - {after: 180s, text: "`GREETING` is set under `env`, once, when the container starts. Replace the Pods gradually with `kubectl rollout restart deployment {app}`."}
  - when: {history: {event: Modified, kind: ConfigMap, name: "{app}"}}
    text: Editing the ConfigMap again won't change the environment of a running container.
  solution: ["kubectl rollout restart deployment {app}"]
  alternatives:
  - ["kubectl set env deployment/{app} CONFIG_VERSION=2"]
  wrong:
  - {run: "kubectl patch configmap {app} -p '{\"data\":{\"greeting\":\"Good night\"}}'", hint: Editing the ConfigMap}
  - {run: "kubectl set env deployment/{app} GREETING-", rejected: true}
next: |
  **Cause:** environment variables are set when a container starts, and editing a ConfigMap doesn't trigger a rollout. Many teams put a hash
  of the ConfigMap in the Pod template, so that each change does.

  **How to find it:** compare the ConfigMap with the output of `env` in a running container.

  Read more: [ConfigMaps](https://kubernetes.io/docs/concepts/configuration/configmap/)
