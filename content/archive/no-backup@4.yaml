apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: no-backup
  title: "The backup Job failed, so we have no backup."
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
files:
  job.yaml: |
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
  storage.yaml: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: local
    provisioner: rancher.io/local-path
    volumeBindingMode: WaitForFirstConsumer
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: backups
    spec:
      storageClassName: local
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
symptom:
- expect: {apiVersion: batch/v1, kind: Job, metadata: {name: "{job}"}, status: {conditions: [{type: Failed, status: "True"}]}}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    Find out why the Job `{job}` failed, and run it successfully. The backup must outlive the Job's Pod.
    The Job's manifest is in `job.yaml`, and a colleague has left you `storage.yaml`.
  checks:
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {name: "{job}"}, status: {succeeded: 1}}
    text: "The Job {job} is complete"
    why: None of its Pods has succeeded.
  - script: |
      kubectl get job {job} -o json | jq -e '.spec.template.spec
        | [.containers[].volumeMounts[]? | select(.mountPath | rtrimstr("/") == "{path}") | .name] as $mounted
        | [.volumes[]? | select(.persistentVolumeClaim) | .name] | any(. == $mounted[0])'
    text: The backup is stored on a PersistentVolume
    why: The backup directory isn't on a PersistentVolumeClaim.
  - expect:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: "{job}"}
      spec: {template: {spec: {containers: [{$command: {$matches: "ls {path}"}}]}}}
    keep: true
    text: The Job still runs the backup command
    why: The Job is missing or has another command.
  hints:
  - {after: 60s, text: "What did the container print before it exited? Will the Job retry?"}
  - {after: 120s, text: "Read `kubectl logs -l job-name={job}`{run} and the events in `kubectl describe job {job}`{run}."}
  - {after: 180s, text: "`{path}` doesn't exist. Apply `storage.yaml`. In `nano job.yaml`{run}, add a `persistentVolumeClaim` volume for `backups` and mount it at `{path}`. A Job's template is immutable, so delete the Job before you apply the file."}
  - when: {expect: {apiVersion: batch/v1, kind: Job, metadata: {name: "{job}"}, spec: {backoffLimit: 9}}}
    text: A Job that has failed stays failed, even if you raise its `backoffLimit`.
  - when: {expect: {apiVersion: batch/v1, kind: Job, metadata: {name: "{job}"}, spec: {template: {spec: {volumes: [{persistentVolumeClaim: null}]}}}}}
    text: An `emptyDir` is deleted with its Pod, and a `hostPath` depends on the node. Use a PersistentVolumeClaim.
  solution:
  - kubectl apply -f storage.yaml
  - kubectl delete job {job}
  - apply: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: {job}}
      spec:
        template:
          spec:
            restartPolicy: Never
            volumes: [{name: backups, persistentVolumeClaim: {claimName: backups}}]
            containers:
            - name: {job}
              image: busybox:1.36
              command: [sh, -c, "echo copying; ls {path} || exit 1"]
              volumeMounts: [{name: backups, mountPath: {path}}]
  alternatives:
  - - kubectl apply -f storage.yaml
    - |-
      kubectl create -f job.yaml --dry-run=client -o json | jq '.spec.template.spec |= (
        .volumes = [{name: "data", persistentVolumeClaim: {claimName: "backups"}}]
        | .containers[0].volumeMounts = [{name: "data", mountPath: "{path}/"}])' > fixed.json
    - kubectl replace --force -f fixed.json
  wrong:
  - {run: "kubectl patch job {job} -p '{\"spec\":{\"backoffLimit\":9}}'", hint: A Job that has failed}
  - run: |-
      kubectl delete job {job} && kubectl apply -f - <<'END'
      apiVersion: batch/v1
      kind: Job
      metadata: {name: {job}}
      spec:
        template:
          spec:
            restartPolicy: Never
            volumes: [{name: scratch, emptyDir: {}}]
            containers:
            - name: {job}
              image: busybox:1.36
              command: [sh, -c, "echo copying; ls {path} || exit 1"]
              volumeMounts: [{name: scratch, mountPath: {path}}]
      END
    hint: An `emptyDir`
next: |
  **Cause:** no volume was mounted at `{path}`, so every attempt failed. `backoffLimit` is the number of retries: {tries.limit} here, and 6
  by default. After that, the Job stays failed. This exercise uses a volume on a node, but a real backup belongs outside the cluster.

  **How to find it:** the Job's events say BackoffLimitExceeded, and the logs of its failed Pods have the error.

  Read more: [Jobs](https://kubernetes.io/docs/concepts/workloads/controllers/job/)
