apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: no-backup
  title: "There is no backup of last night."
  minutes: 5
  concepts: [Job]
opens: 60s
view: {diagram: cluster}
steps:
- name: repair
  text: |
    The Job **backup** writes to `/backup`. Give it a disk there, an empty one will do, and let it run.
  checks:
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {name: backup}, status: {succeeded: 1}}
    text: backup is done
    why: It is not.
  hints:
  - {after: 60s, text: "How often did it try, and what did it say? `kubectl describe job backup`{run}, `kubectl logs -l job-name=backup`{run}"}
  - {after: 150s, text: "It has failed three times, so it tries no more. The template of a Job cannot be changed: delete it, and make it anew with a volume that is mounted at /backup."}
  - when: {expect: {apiVersion: batch/v1, kind: Job, metadata: {name: backup}, spec: {backoffLimit: 9}}}
    text: A Job that has failed stays failed, whatever its limit is now.
  solution:
  - kubectl delete job backup
  - apply: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: backup}
      spec:
        template:
          spec:
            restartPolicy: Never
            volumes: [{name: disk, emptyDir: {}}]
            containers:
            - name: backup
              image: busybox:1.36
              command: [sh, -c, "echo copying; ls /backup || exit 1"]
              volumeMounts: [{name: disk, mountPath: /backup}]
  wrong:
  - {run: "kubectl patch job backup -p '{\"spec\":{\"backoffLimit\":9}}'", hint: A Job that has failed}
next: |
  `backoffLimit` counts failed tries, six if nothing is said. After that somebody has to look.
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: batch/v1
  kind: Job
  metadata:
    name: backup
  spec:
    backoffLimit: 2
    template:
      spec:
        restartPolicy: Never
        containers:
        - name: backup
          image: busybox:1.36
          command: [sh, -c, "echo copying; ls /backup || exit 1"]
