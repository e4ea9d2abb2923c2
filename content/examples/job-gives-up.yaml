# after: 60s
# says: backup failed 3 times and tries no more.
# symptom: job/backup status.failed
# cause: the disk that it writes to is not there
# act: job/default/backup spec.template.spec.containers
# repair: kubectl delete job backup && kubectl create job backup --image=busybox:1.36 -- true
# then: backup is done.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: job-gives-up
  title: A failed Job tries for ever?
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
view: {diagram: job, focus: job/backup}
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
