# after: 40s
# says: report has done its work, but proxy still runs.
# symptom: job/report status.active
# cause: the proxy is an ordinary container
# act: job/default/report spec.template.spec.containers[proxy]
# repair: kubectl delete job report && kubectl create job report --image=busybox:1.36 -- true
# then: report is done.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: job-sidecar
  title: A Job ends when its work is done?
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
view: {diagram: job, focus: job/report}
manifests: |
  apiVersion: batch/v1
  kind: Job
  metadata:
    name: report
  spec:
    template:
      spec:
        restartPolicy: Never
        containers:
        - name: report
          image: busybox:1.36
          command: [sh, -c, "sleep 5; echo done"]
        - name: proxy
          image: nginx:1.27
