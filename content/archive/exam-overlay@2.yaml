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
  addons: [dns]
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
  - text: The overlay builds these changes from the base
    all:
    - script: kubectl kustomize ~/prod
      output:
      - kind: Deployment
        metadata: {name: 'prod-{app}', namespace: atlas}
        spec:
          replicas: 3
          template:
            spec:
              containers:
              - {image: 'nginx:1.28'}
    - script: cat ~/prod/[kK]ustomization*
      output: {$matches: /base\b}
  - text: The base is unchanged
    all:
    - script: cat ~/base/kustomization.yaml
      output: |
        resources:
        - deployment.yaml
    - script: cat ~/base/deployment.yaml
      output: |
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
    keep: true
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
  wrong:
  - run: 'sed -i ''s/replicas: 1/replicas: 3/'' ~/base/deployment.yaml'
    afterSolution: true
    rejected: true
next: |
  An overlay lists its base under `resources` and describes only the differences. Preview the result with
  `kubectl kustomize`, and apply it with `kubectl apply -k`.
