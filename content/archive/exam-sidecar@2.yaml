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
  addons: [dns]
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
            containers:
            - name: app
              $command: {$matches: '>> /var/log/app/app.log'}
              volumeMounts:
              - {name: logs, mountPath: /var/log/app}
              image: busybox:1.36
      status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
  - text: New lines of the application's log appear in the logs of shipper
    all:
    - expect:
        apiVersion: v1
        kind: Pod
        metadata: {namespace: orchard}
        status:
          initContainerStatuses:
          - {name: shipper, started: true}
    - script: |
        pod=$(kubectl get pods -n orchard -l app={app} --sort-by=.metadata.creationTimestamp -o name | tail -n 1)
        kubectl exec -n orchard $pod -c app -- sh -c 'echo order shipped >> /var/log/app/app.log' && sleep 6 &&
        kubectl logs -n orchard $pod -c shipper --tail=3
      output: {$matches: order shipped}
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
  alternatives:
  - - apply: |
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
                command: [tail, -n+1, -F, /var/log/app/app.log]
                volumeMounts:
                - {name: logs, mountPath: /var/log/app}
              containers:
              - name: app
                image: busybox:1.36
                command: [sh, -c, while true; do echo order accepted >> /var/log/app/app.log; sleep 10; done]
                volumeMounts:
                - {name: logs, mountPath: /var/log/app}
  wrong:
  - run: kubectl patch deployment {app} -n orchard --type=json -p '[{"op":"add","path":"/spec/template/spec/initContainers/0/command","value":["sh","-c","sleep 5; cat /var/log/app/app.log; sleep 86400"]}]'
    afterSolution: true
    rejected: true
next: |
  A native sidecar is an init container with `restartPolicy: Always`. Because it starts before the application, its
  command has to cope with a log file that is still missing.
