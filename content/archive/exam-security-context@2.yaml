apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-security-context, title: Harden a container, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [harbor, summit]
  app:
  - {name: scanner, uid: 10001}
  - {name: crawler, uid: 2000}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app.name}, namespace: {ns}}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: {app.name}}
    template:
      metadata:
        labels: {app: {app.name}}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: app
          image: busybox:1.36
          command: [sleep, '86400']
steps:
- name: task
  text: |
    Harden the Deployment `{app.name}` in the namespace `{ns}`, and let the rollout finish.

    - In the Pod's security context, set the user ID to {app.uid} and the group that owns volumes to 3000.
    - The container can't escalate its privileges, and its root filesystem is read-only.
    - The container drops all Linux capabilities, and adds only `NET_BIND_SERVICE`.
  hideDiagnosis: true
  checks:
  - text: A ready Pod has the user ID and the volume group
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        template:
          spec:
            securityContext: {runAsUser: '{app.uid}', fsGroup: 3000}
            containers:
            - image: busybox:1.36
              securityContext:
                runAsUser: {$anyOf: [null, '{app.uid}']}
      status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
  - text: Privilege escalation is off and the root filesystem is read-only
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true}
  - text: The capabilities are set
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - securityContext:
                capabilities:
                  drop: [ALL]
                  add: {$exactly: [NET_BIND_SERVICE]}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app.name}, namespace: {ns}}
      spec:
        replicas: 1
        selector:
          matchLabels: {app: {app.name}}
        template:
          metadata:
            labels: {app: {app.name}}
          spec:
            terminationGracePeriodSeconds: 2
            securityContext: {runAsUser: {app.uid}, fsGroup: 3000}
            containers:
            - name: app
              image: busybox:1.36
              command: [sleep, '86400']
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: [ALL]
                  add: [NET_BIND_SERVICE]
  wrong:
  - run: kubectl patch deployment {app.name} -n {ns} --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/securityContext/capabilities/add/-","value":"NET_ADMIN"}]'
    afterSolution: true
    rejected: true
  - run: kubectl patch deployment {app.name} -n {ns} --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/securityContext/runAsUser","value":0}]'
    afterSolution: true
    rejected: true
next: |
  `fsGroup` exists only in the security context of the Pod. `capabilities`, `allowPrivilegeEscalation` and
  `readOnlyRootFilesystem` exist only in that of a container.
