apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-startup-probe, title: Protect a slow-starting container, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [orchard, meadow]
  app:
  - {name: search-index, wait: 40}
  - {name: rules-engine, wait: 50}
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
          command: [sh, -c, sleep {app.wait}; touch /tmp/healthy; sleep 86400]
          livenessProbe:
            exec:
              command: [cat, /tmp/healthy]
            periodSeconds: 5
            failureThreshold: 2
steps:
- name: task
  text: |
    The container of the Deployment `{app.name}` in the namespace `{ns}` needs {app.wait} seconds to start, and the kubelet
    restarts it before then.

    Add the kind of probe that holds back the liveness probe until the application has started. It runs the same test as the
    liveness probe. Don't change the liveness probe or the command.
  hideDiagnosis: true
  checks:
  - text: The container has the new probe
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - startupProbe:
                exec: {$command: cat /tmp/healthy}
  - text: A Pod passed that probe without a restart
    all:
    - expect:
        apiVersion: v1
        kind: Pod
        metadata: {namespace: '{ns}'}
        spec:
          containers:
          - startupProbe:
              exec: {$command: cat /tmp/healthy}
        status:
          containerStatuses:
          - {started: true, restartCount: 0}
    - expect:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: '{app.name}', namespace: '{ns}'}
        status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
  - text: The liveness probe and the command are unchanged
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - livenessProbe:
                exec: {$command: cat /tmp/healthy}
                periodSeconds: 5
                failureThreshold: 2
                initialDelaySeconds: 0
                timeoutSeconds: 1
              $command: sleep {app.wait}; touch /tmp/healthy; sleep 86400
              image: busybox:1.36
    keep: true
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
            containers:
            - name: app
              image: busybox:1.36
              command: [sh, -c, sleep {app.wait}; touch /tmp/healthy; sleep 86400]
              livenessProbe:
                exec:
                  command: [cat, /tmp/healthy]
                periodSeconds: 5
                failureThreshold: 2
              startupProbe:
                exec:
                  command: [cat, /tmp/healthy]
                periodSeconds: 5
                failureThreshold: 18
  wrong:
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
            containers:
            - name: app
              image: busybox:1.36
              command: [sh, -c, sleep {app.wait}; touch /tmp/healthy; sleep 86400]
              livenessProbe:
                exec:
                  command: [cat, /tmp/healthy]
                periodSeconds: 5
                failureThreshold: 2
              startupProbe:
                exec:
                  command: [cat, /tmp/healthy]
                periodSeconds: 5
                failureThreshold: 3
    rejected: true
next: |
  The kubelet doesn't run liveness or readiness probes until the startup probe succeeds. The application has
  `failureThreshold` times `periodSeconds` to start, which is 90 seconds in this solution.
