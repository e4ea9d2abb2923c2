apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: never-done
  title: "The report finished after five seconds, but its Job is still running."
  minutes: 5
  concepts: [Job, sidecar]
opens: 40s
view: {diagram: cluster}
variants:
  job: [report, day-report, sales-report, tax-report, audit]
  helper: [proxy, tunnel, agent]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: batch/v1
  kind: Job
  metadata:
    name: {job}
  spec:
    template:
      spec:
        restartPolicy: Never
        containers:
        - name: {job}
          image: busybox:1.36
          command: [sh, -c, "sleep 5; echo done"]
        - name: {helper}
          image: nginx:1.27
files:
  job.yaml: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: {job}
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: {job}
            image: busybox:1.36
            command: [sh, -c, "sleep 5; echo done"]
          - name: {helper}
            image: nginx:1.27
symptom:
- expect: {apiVersion: batch/v1, kind: Job, metadata: {name: "{job}"}, status: {active: 1}}
- expect: {apiVersion: v1, kind: Pod, status: {containerStatuses: [{name: "{job}", state: {terminated: {exitCode: 0}}}]}}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    Find out what the Job `{job}` is waiting for, and recreate it so that it completes. The report needs the `{helper}` container
    while it runs. The manifest is in `job.yaml`.
  checks:
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {name: "{job}"}, status: {succeeded: 1}}
    text: "The Job {job} is complete"
    why: None of its Pods has succeeded.
  - script: kubectl get pods -l job-name={job} -o json | jq -e '.items | any(.status.phase == "Succeeded" and .metadata.deletionTimestamp == null)'
    text: Its Pod finished by itself
    why: No Pod has succeeded without being deleted.
  - expect:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: "{job}"}
      spec:
        template:
          spec: {$anyOf: [{initContainers: [{name: "{helper}", restartPolicy: Always}]}, {containers: [{name: "{helper}"}]}]}
    keep: true
    text: The Job still has its {helper} container
    why: The Job or the container is missing.
  - expect:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: "{job}"}
      spec: {template: {spec: {containers: [{$command: {$matches: echo done}}]}}}
    keep: true
    text: The Job still runs the report
  - expect:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: "{job}"}
      spec:
        template:
          spec:
            $not:
              containers:
              - {name: "{helper}", image: {$matches: nginx}, command: null, args: null}
              - {$command: {$matches: '^sleep 5; echo done$'}}
    text: The next run would complete without your help
    why: The cause is still in the Job.
  hints:
  - {after: 60s, text: "A Job completes when its Pod succeeds. When does a Pod with two containers succeed?"}
  - {after: 120s, text: "Compare the State of the two containers in `kubectl describe pods`{run}."}
  - {after: 180s, text: "Make `{helper}` a sidecar: in `nano job.yaml`{run}, move it to `initContainers` and give it `restartPolicy: Always`. A Job's template is immutable, so delete the Job before you apply the file."}
  - when: {history: {event: Deleted, kind: Pod, selector: "job-name={job}"}}
    text: A new Pod behaves the same way unless you recreate the Job with a different template.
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
            initContainers:
            - {name: {helper}, image: "nginx:1.27", restartPolicy: Always}
            containers:
            - {name: {job}, image: "busybox:1.36", command: [sh, -c, "sleep 5; echo done"]}
  alternatives:
  - - |-
      kubectl create -f job.yaml --dry-run=client -o json | jq '.spec.template.spec |= (
        .initContainers = [.containers[] | select(.name == "{helper}") | .restartPolicy = "Always"]
        | .containers |= map(select(.name != "{helper}")))' > sidecar.json
    - kubectl replace --force -f sidecar.json
  wrong:
  - {run: "kubectl delete pod -l job-name={job} --wait=false", hint: A new Pod behaves}
  - {run: "kubectl exec job/{job} -c {helper} -- nginx -s quit", rejected: true}
next: |
  **Cause:** a Pod succeeds only when all its regular containers have exited, and `{helper}` never exits. A sidecar is an init container
  with `restartPolicy: Always`. It starts first, and the kubelet stops it when the regular containers are done.

  **How to find it:** the Job's Pod shows 1/2 under READY, with one container Completed and the other Running.

  Read more: [Sidecar containers](https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/)
