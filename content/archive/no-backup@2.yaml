apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: no-backup
  title: "There is no backup of last night."
  minutes: 5
  concepts: [Job]
opens: 60s
view: {diagram: cluster}
variants:
  job: [backup, nightly, db-backup, copy, save]
  path: [/backup, /copies, /mnt/disk]
  tries: [{limit: 2, said: three times}, {limit: 1, said: twice}, {limit: 0, said: once}]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: batch/v1
  kind: Job
  metadata:
    name: {job}
  spec:
    backoffLimit: {tries.limit}
    template:
      spec:
        restartPolicy: Never
        containers:
        - name: {job}
          image: busybox:1.36
          command: [sh, -c, "echo copying; ls {path} || exit 1"]
steps:
- name: repair
  text: |
    The Job **{job}** writes to `{path}`. Give it a disk there, an empty one will do, and let it run.
  checks:
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {name: "{job}"}, status: {succeeded: 1}}
    text: "{job} is done"
    why: It is not.
  hints:
  - {after: 60s, text: "How often did it try, and what did it say? `kubectl describe job {job}`{run}, `kubectl logs -l job-name={job}`{run}"}
  - {after: 150s, text: "It has failed {tries.said}, so it tries no more. The template of a Job cannot be changed: delete it, and make it anew with a volume that is mounted at {path}."}
  - when: {expect: {apiVersion: batch/v1, kind: Job, metadata: {name: "{job}"}, spec: {backoffLimit: 9}}}
    text: A Job that has failed stays failed, whatever its limit is now.
  solution:
  - kubectl delete job {job}
  - apply: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: {job}}
      spec:
        template:
          spec:
            restartPolicy: Never
            volumes: [{name: disk, emptyDir: {}}]
            containers:
            - name: {job}
              image: busybox:1.36
              command: [sh, -c, "echo copying; ls {path} || exit 1"]
              volumeMounts: [{name: disk, mountPath: {path}}]
  wrong:
  - {run: "kubectl patch job {job} -p '{\"spec\":{\"backoffLimit\":9}}'", hint: A Job that has failed}
next: |
  `backoffLimit` counts failed tries, six if nothing is said. After that somebody has to look.
