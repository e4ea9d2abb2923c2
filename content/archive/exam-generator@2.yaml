apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-generator, title: Generate a ConfigMap with Kustomize, minutes: 7}
opens: 20s
view: {diagram: cluster}
variants:
  app:
  - {name: survey, mode: strict}
  - {name: polls, mode: relaxed}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
files:
  app/kustomization.yaml: |
    resources:
    - deployment.yaml
  app/deployment.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: {app.name}}
    spec:
      replicas: 1
      selector:
        matchLabels: {app: {app.name}}
      template:
        metadata:
          labels: {app: {app.name}}
        spec:
          containers:
          - name: app
            image: nginx:1.27
            envFrom:
            - configMapRef: {name: settings}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: payroll}
steps:
- name: task
  text: |
    The kustomization in `~/app` deploys `{app.name}`, which needs a ConfigMap named `settings`. Change only
    `kustomization.yaml`, and then apply it.

    - Generate the ConfigMap with `MODE={app.mode}`. Keep the hash suffix in its name.
    - Put all objects in the namespace `payroll`, and give them the label `team=research`.
  hideDiagnosis: true
  checks:
  - text: The generated ConfigMap has the key and the label
    expect:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        namespace: payroll
        labels: {team: research}
        name: {$matches: ^settings-}
      data: {MODE: '{app.mode}'}
  - text: The Deployment has the label and is ready
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: '{app.name}'
        namespace: payroll
        labels: {team: research}
      spec:
        template:
          spec:
            containers:
            - envFrom:
              - configMapRef:
                  name: {$matches: ^settings-}
      status: {readyReplicas: 1, replicas: 1, updatedReplicas: 1}
  - text: The kustomization builds both objects, with the hash suffix
    script: kubectl kustomize ~/app
    output:
    - kind: ConfigMap
      metadata:
        name: {$matches: ^settings-}
        namespace: payroll
        labels: {team: research}
      data: {MODE: '{app.mode}'}
    - kind: Deployment
      metadata:
        namespace: payroll
        labels: {team: research}
  - text: deployment.yaml is unchanged
    script: cat ~/app/deployment.yaml
    output: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app.name}}
      spec:
        replicas: 1
        selector:
          matchLabels: {app: {app.name}}
        template:
          metadata:
            labels: {app: {app.name}}
          spec:
            containers:
            - name: app
              image: nginx:1.27
              envFrom:
              - configMapRef: {name: settings}
    keep: true
  solution:
  - |
    cat > ~/app/kustomization.yaml <<'EOF'
    resources:
    - deployment.yaml
    namespace: payroll
    labels:
    - pairs: {team: research}
    configMapGenerator:
    - name: settings
      literals: [MODE={app.mode}]
    EOF
  - kubectl apply -k ~/app
  alternatives:
  - - |
      cat > ~/app/kustomization.yaml <<'EOF'
      resources:
      - deployment.yaml
      namespace: payroll
      commonLabels: {team: research}
      configMapGenerator:
      - name: settings
        literals: [MODE={app.mode}]
      EOF
    - kubectl apply -k ~/app
  wrong:
  - run: 'sed -i ''s/^metadata: {/metadata: {namespace: payroll, /'' ~/app/deployment.yaml'
    afterSolution: true
    rejected: true
next: |
  Kustomize appends a hash of the content to a generated ConfigMap's name and updates the references to it. Changing a
  value therefore changes the Pod template, which starts a rollout.
