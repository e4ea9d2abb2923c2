apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: never-done
  title: "The report was ready after five seconds. The Job still runs."
  minutes: 5
  concepts: [Job, sidecar]
opens: 40s
view: {diagram: cluster}
steps:
- name: repair
  text: |
    Find out what it waits for. Make the Job **report** anew in such a way that it ends, and keep its **proxy**.
  checks:
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {name: report}, status: {succeeded: 1}}
    text: report is done
    why: It still runs.
  hints:
  - {after: 60s, text: "A Job is done when its pod is, and a pod when all its containers are: `kubectl get pods`{run}"}
  - {after: 150s, text: "The proxy never ends. As an init container with `restartPolicy: Always` it is a sidecar: it starts first, and nobody waits for its end. The template of a Job cannot be changed, so delete the old one first."}
  - when: {history: {event: Deleted, kind: Pod, selector: job-name=report}}
    text: Its next pod has the same two containers, unless the Job is another one.
  solution:
  - kubectl delete job report
  - apply: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: report}
      spec:
        template:
          spec:
            restartPolicy: Never
            initContainers:
            - {name: proxy, image: "nginx:1.27", restartPolicy: Always}
            containers:
            - {name: report, image: "busybox:1.36", command: [sh, -c, "sleep 5; echo done"]}
  wrong:
  - {run: kubectl delete pod -l job-name=report --wait=false, hint: Its next pod}
next: |
  Ordinary init containers run one after the other, before all else. Only those that always restart run beside the others.
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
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
