apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: job
  title: Jobs
  minutes: 7
  concepts: [Job, Pod, Sidecar]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 16
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        nodeSelector: {kubernetes.io/hostname: node-1}
        containers:
        - name: nginx
          image: nginx:1.27
          resources: {requests: {cpu: 3500m}}
  ---
  apiVersion: batch/v1
  kind: Job
  metadata:
    name: import
  spec:
    suspend: true
    completions: 6
    parallelism: 2
    completionMode: Indexed
    backoffLimit: 8
    template:
      spec:
        restartPolicy: Never
        terminationGracePeriodSeconds: 2
        initContainers:
        - name: log-shipper
          image: busybox:1.36
          restartPolicy: Always
          command: [sh, -c, "trap exit TERM; while true; do sleep 1; done"]
        containers:
        - name: import
          image: busybox:1.36
          resources: {requests: {cpu: "1"}}
          command:
          - sh
          - -c
          - |
            sleep 5
            [ "$JOB_COMPLETION_INDEX" != 5 ] && exit 0
            nslookup archive.default.svc.cluster.local >/dev/null && exit 0
            echo "cannot find the Service archive"
            exit 1
view: {diagram: job, focus: job/import}
steps:
- name: start
  text: |
    # Work that ends

    A Deployment keeps programs running for ever. A **Job** runs a program until its work is done.

    The Job import has six parts and does two at a time. It is suspended. Let it run:

    - `kubectl patch job import -p '{"spec":{"suspend":false}}'`{run}

    Its pods are placed like all others. Each requests one core. node-1 has half a core left, node-2 is free.
  predict:
    ask: On which node will the first part run? Select it.
    pick: node
    first: {event: Added, kind: Pod, selector: batch.kubernetes.io/job-name=import}
  checks:
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {name: import}, status: {succeeded: 5}}
    text: Five parts are done
    why: "{succeeded} of 5 are done."
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {batch.kubernetes.io/job-name: import}}, status: {phase: Failed}}
    text: The sixth part has failed
    why: No part has failed yet.
  hints:
  - {after: 60s, text: "`kubectl patch job import -p '{\"spec\":{\"suspend\":false}}'`{run}"}
  solution: ["kubectl patch job import -p '{\"spec\":{\"suspend\":false}}'"]
  quiz:
    ask: Each pod of import has a sidecar that never ends by itself. Why are the parts done all the same?
    options:
    - A sidecar is stopped when the other containers of its pod have finished.
    - A Job ends each pod after some seconds.
    - Sidecars do not run in Jobs.
    answer: 0
- name: repair
  text: |
    # Help the last part

    A failed try is not the end. The Job makes a new pod, and waits longer each time: 10 seconds, 20, 40. After nine
    failures it gives up.

    Failed pods are kept, so that you can read why:

    - `kubectl logs -l batch.kubernetes.io/job-name=import -c import`{run}

    Make what is missing.
  checks:
  - expect:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: import}
      status: {succeeded: 6, conditions: [{type: Complete, status: "True"}]}
    text: All six parts are done
    why: "{succeeded} of 6 are done."
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: archive}}}
    text: The Service is there. The next try comes after a pause. Let time pass faster if you like.
  - {after: 60s, text: The log names a Service that does not exist.}
  - {after: 120s, text: "`kubectl create service clusterip archive --tcp=80`{run}"}
  solution: [kubectl create service clusterip archive --tcp=80]
  failed:
    when:
      expect:
        apiVersion: batch/v1
        kind: Job
        metadata: {name: import}
        status: {conditions: [{type: Failed, status: "True"}]}
    text: The Job has given up, and it does not start again.
  wrong:
  - {run: "kubectl patch job import -p '{\"spec\":{\"backoffLimit\":1}}'", failed: true}
- name: give-up
  text: |
    # A Job that gives up

    This program always fails, and its Job may try it only once more:

    - `kubectl create job late --image=busybox:1.36 -- false`{run}
    - `kubectl patch job late -p '{"spec":{"backoffLimit":1}}'`{run}

    Select the name `late` in the terminal to see it in the diagram.
  checks:
  - expect:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: late}
      status: {conditions: [{type: Failed, status: "True", reason: BackoffLimitExceeded}]}
    text: The Job late has given up
    why: It has not given up yet.
  hints:
  - when: {expect: {apiVersion: batch/v1, kind: Job, metadata: {name: late}, spec: {backoffLimit: 6}}}
    text: "So far it may fail seven times, which takes ten minutes. Run the second line, too."
  - {after: 90s, text: "Run the two lines above."}
  solution:
  - kubectl create job late --image=busybox:1.36 -- false
  - "kubectl patch job late -p '{\"spec\":{\"backoffLimit\":1}}'"
  quiz:
    ask: You have corrected the program. How do you run the work again?
    options:
    - You make a new Job. One that gave up stays as it is.
    - You wait. The Job tries again every hour.
    - You delete its failed pods.
    answer: 0
- name: clean
  text: |
    # Let it clean up

    Finished Jobs stay, with their pods and logs, until somebody deletes them. Or you say for how many seconds they may
    stay:

    - `kubectl patch job import -p '{"spec":{"ttlSecondsAfterFinished":5}}'`{run}
  checks:
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {name: import}}
    atLeast: 0
    atMost: 0
    text: The Job import is gone
    why: It is still there.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {batch.kubernetes.io/job-name: import}}}
    atLeast: 0
    atMost: 0
    text: Its pods are gone
    why: "{count} are still there."
  hints:
  - {after: 60s, text: "`kubectl patch job import -p '{\"spec\":{\"ttlSecondsAfterFinished\":5}}'`{run}"}
  solution: ["kubectl patch job import -p '{\"spec\":{\"ttlSecondsAfterFinished\":5}}'"]
next: "A Job can also end after a time, whatever it does. Look it up: `kubectl explain job.spec.activeDeadlineSeconds`{run}"
