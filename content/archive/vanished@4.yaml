apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: vanished
  title: "I want to scale web to three Pods, but kubectl finds no such Deployment."
  minutes: 3
  concepts: [Namespace]
opens: 25s
view: {diagram: cluster}
variants:
  space: [shop, sales, lab, studio, bakery, garage]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: {space}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
    namespace: {space}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
symptom:
- script: kubectl get deployment web 2>&1 | grep -q NotFound
- expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: "{space}"}, spec: {replicas: 2}}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The Deployment `web` hasn't been deleted. Find it, and scale it to three replicas.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: "{space}"}
      spec: {replicas: 3}
      status: {readyReplicas: 3}
    text: The original web Deployment has three ready Pods
    why: "Ready: {readyReplicas} of 3."
  hints:
  - {after: 60s, text: "Does `kubectl get deployments` search the whole cluster?"}
  - {after: 120s, text: "List the Deployments in all namespaces: `kubectl get deployments -A`{run}"}
  - {after: 180s, text: "`web` is in the namespace `{space}`. Add `-n {space}` to your command, or switch with `kubectl config set-context --current --namespace={space}`."}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}}}
    text: "Now there are two Deployments named `web`: your new one in `default`, and the original."
  solution: ["kubectl scale deployment web -n {space} --replicas=3"]
  alternatives:
  - - kubectl config set-context --current --namespace={space}
    - kubectl scale deployment web --replicas=3
  wrong:
  - {run: kubectl create deployment web --image=nginx:1.27 --replicas=3, hint: Now there are two}
next: |
  **Cause:** the Deployment was in the namespace `{space}`. Without `-n`, kubectl uses the namespace of the current context, which was
  `default`.

  **How to find it:** when an object seems to be missing, search with `-A`, and check your context with `kubectl config get-contexts`.

  Read more: [Namespaces](https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/)
