apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-previous-logs, title: Save the logs of a crashed container, minutes: 4}
opens: 40s
view: {diagram: cluster}
variants:
  ns: [orchard, meadow]
  app: [ledger, mailer]
  code: [3, 42]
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
  apiVersion: v1
  kind: Pod
  metadata:
    name: {app}
    namespace: {ns}
    labels: {app: {app}}
  spec:
    containers:
    - {name: app, image: 'nginx:1.27'}
    - name: indexer
      image: busybox:1.36
      command: [sh, -c, echo loading index; sleep 5; echo FATAL index is corrupt; exit {code}]
steps:
- name: task
  text: |
    One container of the Pod `{app}` in the namespace `{ns}` keeps crashing. Leave the Pod as it is.

    - Write that container's name to `~/container.txt`.
    - Write its last exit code to `~/exit-code.txt`.
    - Save the logs of a run that crashed to `~/crash.log`.
  hideDiagnosis: true
  checks:
  - text: container.txt names the crashing container
    script: cat ~/container.txt
    output: indexer
  - text: exit-code.txt has the exit code
    script: cat ~/exit-code.txt
    output: '{code}'
  - text: crash.log has the logs of a run that crashed
    script: cat ~/crash.log
    output:
      $matches: ^(\S+ )*loading index\n(\S+ )*FATAL index is corrupt$
  - text: The Pod is unchanged
    expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: '{app}', namespace: '{ns}', $original: true, deletionTimestamp: null}
      spec:
        containers:
        - {name: app, image: 'nginx:1.27'}
        - {name: indexer, image: 'busybox:1.36'}
    keep: true
  solution:
  - kubectl describe pod {app} -n {ns}
  - echo indexer > ~/container.txt
  - echo {code} > ~/exit-code.txt
  - kubectl logs {app} -n {ns} -c indexer --previous > ~/crash.log
  alternatives:
  - - kubectl describe pod {app} -n {ns}
    - echo indexer > ~/container.txt
    - echo {code} > ~/exit-code.txt
    - kubectl logs {app} -n {ns} -c indexer --previous --timestamps > ~/crash.log
  wrong:
  - run: kubectl describe pod {app} -n {ns} > ~/crash.log
    afterSolution: true
    rejected: true
  - run: kubectl delete pod {app} -n {ns}
    afterSolution: true
    rejected: true
next: |
  `kubectl describe pod` shows the last state and exit code of each container. `kubectl logs --previous` prints the output
  of the run that crashed, even after a restart.
