# after: 52s
# says: 5 of 8 parts are done. 2 tries failed; the fifth failure ends the job.
# symptom: job/import status.failed
# cause: part 7 asks for a Service mail that does not exist
# act: job/default/import spec.template.spec.containers
# repair: kubectl create service clusterip mail --tcp=80
# then: All 8 parts are done.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: job
  title: A failed pod ends the Job?
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
view: {diagram: job, focus: job/import}
timeline:
- {at: 26s, run: kubectl create service clusterip archive --tcp=80}
manifests: |
  apiVersion: batch/v1
  kind: Job
  metadata:
    name: import
  spec:
    completions: 8
    parallelism: 3
    completionMode: Indexed
    backoffLimit: 4
    template:
      spec:
        restartPolicy: Never
        containers:
        - name: import
          image: busybox:1.36
          command:
          - sh
          - -c
          - |
            sleep 8
            case $JOB_COMPLETION_INDEX in
              2) sleep 1; nslookup archive.default.svc.cluster.local || exit 1 ;;
              6) sleep 1; nslookup mail.default.svc.cluster.local || exit 1 ;;
              5) sleep 20 ;;
              7) sleep 20 ;;
            esac
