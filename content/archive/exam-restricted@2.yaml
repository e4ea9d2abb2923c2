apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-restricted, title: Meet the restricted Pod Security Standard, minutes: 7}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [orchard, meadow]
  app: [signer, vault-sync]
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: {ns}
    labels: {pod-security.kubernetes.io/enforce: restricted}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app}, namespace: {ns}}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        containers:
        - name: app
          image: busybox:1.36
          command: [sleep, '86400']
steps:
- name: task
  text: |
    The Deployment `{app}` in the namespace `{ns}` has no Pods, because admission rejects them.

    Change the Deployment so that its 2 replicas run. The image works with any user ID. Don't relax the namespace's policy.
  hideDiagnosis: true
  checks:
  - text: '{app} has 2 ready, up-to-date replicas'
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - {image: 'busybox:1.36'}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
    afterReplacingPods: {namespace: '{ns}'}
  - text: The container drops all capabilities and forbids privilege escalation
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop: [ALL]
  - text: The namespace still enforces the restricted level
    expect:
      apiVersion: v1
      kind: Namespace
      metadata:
        name: '{ns}'
        labels:
          pod-security.kubernetes.io/enforce: restricted
          pod-security.kubernetes.io/enforce-version: {$anyOf: [null, latest]}
    keep: true
  solution:
  - kubectl get events -n {ns} --field-selector reason=FailedCreate
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app}, namespace: {ns}}
      spec:
        replicas: 2
        selector:
          matchLabels: {app: {app}}
        template:
          metadata:
            labels: {app: {app}}
          spec:
            securityContext:
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile: {type: RuntimeDefault}
            containers:
            - name: app
              image: busybox:1.36
              command: [sleep, '86400']
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop: [ALL]
  wrong:
  - run: |
      kubectl label namespace {ns} --overwrite pod-security.kubernetes.io/enforce=baseline
      kubectl patch deployment {app} -n {ns} --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/securityContext","value":{"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}}}]'
      sleep 20
      kubectl label namespace {ns} --overwrite pod-security.kubernetes.io/enforce=restricted
    rejected: true
next: |
  Pod Security admission rejects Pods, not Deployments, so the violations appear in the ReplicaSet's events. The
  restricted level requires a non-root user, a seccomp profile, no privilege escalation and dropping all capabilities.
