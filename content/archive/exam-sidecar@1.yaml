apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-sidecar, title: Stream a log file with a sidecar, minutes: 8}
opens: 20s
view: {diagram: cluster}
variants:
  app: [checkout, booking]
cluster:
  nodes: 1
  provider: none
  addons: []
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: orchard}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app}, namespace: orchard}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        volumes:
        - name: logs
          emptyDir: {}
        containers:
        - name: app
          image: busybox:1.36
          command: [sh, -c, while true; do echo order accepted >> /var/log/app/app.log; sleep 10; done]
          volumeMounts:
          - {name: logs, mountPath: /var/log/app}
steps:
- name: task
  text: |
    The Deployment `{app}` in the namespace `orchard` writes its log to `/var/log/app/app.log`, on the volume `logs`.

    Add a sidecar named `shipper` with the image `busybox:1.36` that streams this file to its standard output. Use a native
    sidecar container, which starts before the application and stops after it.
  hideDiagnosis: true
  checks:
  - text: shipper is a native sidecar
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: orchard}
      spec:
        template:
          spec:
            initContainers:
            - {name: shipper, image: 'busybox:1.36', restartPolicy: Always}
  - text: The new Pod is ready, and shipper mounts the volume
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: orchard}
      spec:
        template:
          spec:
            initContainers:
            - name: shipper
              volumeMounts:
              - {name: logs}
      status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
  - text: The application's log appears in the logs of shipper
    script: kubectl logs -n orchard -l app={app} -c shipper | grep "order accepted"
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app}, namespace: orchard}
      spec:
        replicas: 1
        selector:
          matchLabels: {app: {app}}
        template:
          metadata:
            labels: {app: {app}}
          spec:
            volumes:
            - name: logs
              emptyDir: {}
            initContainers:
            - name: shipper
              image: busybox:1.36
              restartPolicy: Always
              command: [sh, -c, touch /var/log/app/app.log; tail -f /var/log/app/app.log]
              volumeMounts:
              - {name: logs, mountPath: /var/log/app}
            containers:
            - name: app
              image: busybox:1.36
              command: [sh, -c, while true; do echo order accepted >> /var/log/app/app.log; sleep 10; done]
              volumeMounts:
              - {name: logs, mountPath: /var/log/app}
next: |
  A native sidecar is an init container with `restartPolicy: Always`. Because it starts before the application, its
  command has to cope with a log file that is still missing.
