apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-overlay, title: Write a Kustomize overlay, minutes: 8}
opens: 20s
view: {diagram: cluster}
variants:
  app: [wiki, forum]
cluster:
  nodes: 1
  provider: none
  addons: []
seed: 1
files:
  base/kustomization.yaml: |
    resources:
    - deployment.yaml
  base/deployment.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: {app}}
    spec:
      replicas: 1
      selector:
        matchLabels: {app: {app}}
      template:
        metadata:
          labels: {app: {app}}
        spec:
          containers:
          - {name: app, image: 'nginx:1.27'}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: atlas}
steps:
- name: task
  text: |
    The directory `~/base` holds a Kustomize base. Without changing it, write an overlay in `~/prod` and apply it. The
    overlay:

    - puts all objects in the namespace `atlas` and prefixes their names with `prod-`
    - runs 3 replicas
    - changes the tag of the `nginx` image to `1.28`
  hideDiagnosis: true
  checks:
  - text: prod-{app} has 3 ready, up-to-date replicas
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: 'prod-{app}', namespace: atlas}
      status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}
  - text: The Deployment uses nginx:1.28
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: 'prod-{app}', namespace: atlas}
      spec:
        template:
          spec:
            containers:
            - {image: 'nginx:1.28'}
  - text: The overlay builds these changes, and the base is unchanged
    script: |
      out=$(kubectl kustomize ~/prod) &&
      echo "$out" | grep "name: prod-{app}" && echo "$out" | grep nginx:1.28 && echo "$out" | grep "replicas: 3" &&
      grep nginx:1.27 ~/base/deployment.yaml
  solution:
  - mkdir -p ~/prod
  - |
    cat > ~/prod/kustomization.yaml <<'EOF'
    resources:
    - ../base
    namespace: atlas
    namePrefix: prod-
    replicas:
    - {name: {app}, count: 3}
    images:
    - {name: nginx, newTag: "1.28"}
    EOF
  - kubectl apply -k ~/prod
next: |
  An overlay lists its base under `resources` and describes only the differences. Preview the result with
  `kubectl kustomize`, and apply it with `kubectl apply -k`.
