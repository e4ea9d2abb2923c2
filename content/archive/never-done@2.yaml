apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: never-done
  title: "The report was ready after five seconds. The Job still runs."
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
steps:
- name: repair
  text: |
    Find out what the Job **{job}** waits for. Make it anew in such a way that it ends, and keep its **{helper}**.
  checks:
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {name: "{job}"}, status: {succeeded: 1}}
    text: "{job} is done"
    why: It still runs.
  hints:
  - {after: 60s, text: "A Job is done when its pod is, and a pod when all its containers are: `kubectl get pods`{run}"}
  - {after: 150s, text: "The container {helper} never ends. As an init container with `restartPolicy: Always` it is a sidecar: it starts first, and nobody waits for its end. The template of a Job cannot be changed, so delete the old one first."}
  - when: {history: {event: Deleted, kind: Pod, selector: "job-name={job}"}}
    text: Its next pod has the same two containers, unless the Job is another one.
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
  wrong:
  - {run: "kubectl delete pod -l job-name={job} --wait=false", hint: Its next pod}
next: |
  Ordinary init containers run one after the other, before all else. Only those that always restart run beside the others.
