apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: self-healing, title: A Deployment replaces its Pods}
cluster: {nodes: 2}
view: {diagram: deployment, focus: deployment/web}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 2
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        containers:
        - name: web
          image: nginx:1.27
scene:
  # Each press plays one step, until the cluster settles. Only `text` is required.
  steps:
  - name: Start
    # [words](PART) gives the words and that part of the diagram the same color.
    text: The [Deployment](deployment/default/web) runs two identical [Pods](pod/default/web-*).
  - name: Scale
    text: Ask for three replicas, and its ReplicaSet creates a third Pod.
    run: kubectl scale deployment web --replicas=3
    # `lesson check` tests what the sentence claims.
    checks:
    - expect: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: 3}}
  - name: Delete
    text: Delete the Pods, and the ReplicaSet creates three new ones, with new names.
    run: kubectl delete pods -l app=web
    checks:
    - expect: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: 3}}
