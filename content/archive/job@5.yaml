apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: job
  title: "Jobs: run to completion"
  minutes: 18
  concepts: [Job, Completions, backoffLimit, Sidecar]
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
glossary:
  Job: A workload that runs Pods until a set number of them have succeeded.
  sidecar: An init container with restartPolicy Always, which runs alongside the main containers.
  backoffLimit: The number of retries after which a Job is marked as failed.
files:
  hello.yaml: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: hello
    spec:
      backoffLimit: 2
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: hello
            image: busybox:1.36
            command: [sh, -c, "echo Hello from a Job; sleep 3"]
  import.yaml: |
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
  late.yaml: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: late
    spec:
      backoffLimit: 1
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: late
            image: busybox:1.36
            command: [sh, -c, "echo cannot open input.csv; exit 1"]
steps:
- name: hello
  text: |
    # Work that finishes

    In a Deployment's Pods, the kubelet restarts a container whenever it exits, which is wrong for a migration or a report.
    A **Job** runs Pods to completion: it retries until the process exits with code 0, and then stops.

    ```yaml
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: hello
    spec:
      backoffLimit: 2 # (1)
      template:
        spec:
          restartPolicy: Never # (2)
          containers:
          - name: hello
            image: busybox:1.36
            command: [sh, -c, "echo Hello from a Job; sleep 3"]
    ```

    1. The **backoffLimit** is the number of retries before the Job fails. The default is 6.
    2. With the `restartPolicy` `Never`, each retry is a new Pod. `OnFailure` restarts the container in the same Pod.
       `Always` isn't allowed.

    Run it. The Pod ends up Completed, and is kept so that you can read its logs:

    - `kubectl apply -f hello.yaml`{run}
    - `kubectl get jobs,pods`{run}
    - `kubectl logs job/hello`{run}
  checks:
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {name: hello}, status: {conditions: [{type: Complete, status: "True"}]}}
    text: The hello Job is complete
    why: The Job hasn't completed yet.
  hints:
  - {after: 60s, text: "After you apply the file, the COMPLETIONS column goes from 0/1 to 1/1 in a few seconds."}
  solution: [kubectl apply -f hello.yaml]
- name: start
  text: |
    # Completions and parallelism

    The `import` Job in the diagram splits its work into six pieces:

    - `completions: 6` means that six Pods must succeed.
    - `parallelism: 2` runs at most two at a time.
    - `completionMode: Indexed` gives each Pod a number from 0 to 5 in `JOB_COMPLETION_INDEX`.
    - `suspend: true` keeps it from creating any Pods.

    Each Pod requests one core and has a **sidecar** that ships its logs. node-1 has half a core left, and node-2 is
    nearly empty.

    Open the manifest with `nano import.yaml`{run}, change it so that the Job starts, and click **Apply**. Then watch
    the diagram.
  predict:
    ask: Which node will the first import Pod run on?
    pick: node
    first: {event: Added, kind: Pod, selector: batch.kubernetes.io/job-name=import}
  checks:
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {name: import}, status: {succeeded: 5}}
    text: Five completions have succeeded
    why: "Succeeded: {succeeded} of 5."
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {batch.kubernetes.io/job-name: import}}, status: {phase: Failed}}
    text: One Pod has failed
    why: No Pod has failed yet.
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {name: import}, spec: {parallelism: 2, completions: 6}}
    keep: true
    text: The Job still runs six completions, two at a time
  hints:
  - {after: 60s, text: "Which of the four fields holds the Job back? `kubectl get job import`{run}"}
  - when: {expect: {apiVersion: batch/v1, kind: Job, metadata: {name: import}, spec: {suspend: true, parallelism: 6}}}
    text: "A suspended Job creates no Pods, whatever its parallelism. Set `spec.suspend` to `false`."
  solution:
  - apply: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: import
      spec:
        suspend: false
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
  alternatives:
  - ["kubectl patch job import -p '{\"spec\":{\"suspend\":false}}'"]
  wrong:
  - {run: "sed 's/parallelism: 2/parallelism: 6/' import.yaml | kubectl apply -f -", hint: A suspended Job}
  quiz:
    ask: The log-shipper container loops forever. Why do the Pods still complete?
    options:
    - The kubelet stops a sidecar once the main container exits.
    - A Job only waits for the first container in the list.
    - The Job ends each Pod when its grace period is over.
    answer: 0
    explain:
    - It's a sidecar because it's an init container with restartPolicy Always.
    - A Pod succeeds only when all of its regular containers have exited successfully.
    - The grace period applies only once a Pod is being stopped.
- name: repair
  hideDiagnosis: true
  text: |
    # Diagnose: stuck at 5/6

    One index keeps failing. The Job retries it with a growing delay: 10 seconds, then 20, then 40, up to ten minutes.
    (That is the limit in the controller's source code. Documentation often gives six minutes.)
    This Job sets `backoffLimit: 8`, so it fails for good after eight retries.

    Find out why the Pods fail, and fix the cause before the retries run out. You can't change the command of a running
    Job, so the fix is elsewhere in the cluster.
  checks:
  - expect:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: import}
      status: {succeeded: 6, conditions: [{type: Complete, status: "True"}]}
    text: All six completions have succeeded
    why: "Succeeded: {succeeded} of 6."
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: archive}}}
    text: That's the fix. Speed up the clock until the next retry.
  - {after: 60s, text: "Failed Pods are kept. What did they print? `kubectl logs -l batch.kubernetes.io/job-name=import -c import`{run}"}
  - {after: 120s, text: "The script only needs the name `archive` to resolve. Any ClusterIP Service with that name will do."}
  solution: [kubectl create service clusterip archive --tcp=80]
  alternatives:
  - [kubectl expose deployment web --name=archive --port=80]
  failed:
    when: {expect: {apiVersion: batch/v1, kind: Job, metadata: {name: import}, status: {conditions: [{type: Failed, status: "True"}]}}}
    text: The Job has reached its backoffLimit. A failed Job never runs again.
  wrong:
  - {run: "kubectl patch job import -p '{\"spec\":{\"backoffLimit\":0}}'", failed: true}
- name: give-up
  text: |
    # Reach the backoff limit

    The process in this Job always exits with code 1, and its `backoffLimit` is 1. Guess how many Pods it will create,
    then give it about 20 seconds:

    - `kubectl apply -f late.yaml`{run}
    - `kubectl get pods -l batch.kubernetes.io/job-name=late`{run}
    - `kubectl events --for job/late`{run}

    After one attempt and one retry, the Job fails with the reason BackoffLimitExceeded.
  checks:
  - expect:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: late}
      status: {conditions: [{type: Failed, status: "True", reason: BackoffLimitExceeded}]}
    text: The late Job has failed
    why: The Job hasn't reached its backoff limit yet.
  hints:
  - {after: 60s, text: "Apply the file unchanged. The retry comes ten seconds after the first failure."}
  solution: [kubectl apply -f late.yaml]
  quiz:
    ask: You've fixed the command in late.yaml. How do you run the Job again?
    options:
    - Apply the file, which starts a new rollout.
    - Delete the failed Job, then apply the file.
    - Delete the failed Pods to reset the count.
    answer: 1
    explain:
    - The API server rejects the change, because a Job's command is immutable.
    - A failed Job is final, so you need a new one.
    - The failures are recorded in the Job's status, and deleting Pods doesn't change that.
- name: write
  text: |
    # Your turn: write a Job

    Write a Job named `thumbnails`, and run it to completion. It must:

    - run `sleep 5` in the image `busybox:1.36`
    - succeed four times, with two Pods running at a time
    - fail if the whole Job takes longer than 120 seconds

    One of these needs a field that you haven't seen. Find it with `kubectl explain job.spec`{run}.
  checks:
  - expect:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: thumbnails}
      spec: {completions: 4, parallelism: 2}
      status: {succeeded: 4}
    text: thumbnails succeeded four times, two at a time
    why: No Job named thumbnails has finished with those settings.
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {name: thumbnails}, spec: {activeDeadlineSeconds: 120}}
    text: The whole Job has a time limit of 120 seconds
    why: The Job's spec has no such limit.
  - expect:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: thumbnails}
      spec: {template: {spec: {containers: [{image: "busybox:1.36", $command: sleep 5}]}}}
    text: The Pods run sleep 5 in busybox:1.36
  hints:
  - {after: 90s, text: "Which settings belong to the Job, and which to its Pods? Start from a copy: `cp hello.yaml thumbnails.yaml; nano thumbnails.yaml`{run}"}
  - {after: 180s, text: "`completions`, `parallelism` and `activeDeadlineSeconds` all go in the Job's `spec`, next to `template`."}
  - when: {expect: {apiVersion: batch/v1, kind: Job, metadata: {name: thumbnails}, spec: {completions: 1}}}
    text: "This Job has one completion, and you can't change that now. Delete the Job, then create it with `completions` set."
  - when: {expect: {apiVersion: batch/v1, kind: Job, metadata: {name: thumbnails}, spec: {activeDeadlineSeconds: null, template: {spec: {activeDeadlineSeconds: 120}}}}}
    text: In the Pod template, the deadline applies to each Pod. Delete the Job and move the field to the Job's spec.
  solution:
  - apply: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: thumbnails
      spec:
        completions: 4
        parallelism: 2
        activeDeadlineSeconds: 120
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: thumbnails
              image: busybox:1.36
              command: [sleep, "5"]
  alternatives:
  - - apply: |
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: thumbnails
        spec:
          completions: 4
          completionMode: Indexed
          parallelism: 2
          activeDeadlineSeconds: 120
          template:
            spec:
              restartPolicy: OnFailure
              containers:
              - name: hello
                image: busybox:1.36
                command: [sh, -c, "sleep 5"]
  wrong:
  - {run: kubectl create job thumbnails --image=busybox:1.36 -- sleep 5, hint: This Job has one completion}
  - apply: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: thumbnails
      spec:
        completions: 4
        parallelism: 2
        template:
          spec:
            restartPolicy: Never
            activeDeadlineSeconds: 120
            containers:
            - name: hello
              image: busybox:1.36
              command: [sh, -c, "echo Hello from a Job; sleep 3"]
    hint: In the Pod template
- name: clean
  text: |
    # Your turn: clean up automatically

    Finished Jobs and their Pods stay until they're deleted, and a busy cluster can collect thousands. With
    `ttlSecondsAfterFinished`, Kubernetes deletes a Job that long after it completes or fails.

    Without using `kubectl delete`, have the cluster remove the `import` Job and its Pods. Five seconds is enough.
  checks:
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {name: import}}
    atLeast: 0
    atMost: 0
    text: The import Job is gone
    why: The Job still exists.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {batch.kubernetes.io/job-name: import}}}
    atLeast: 0
    atMost: 0
    text: Its Pods are gone
    why: "Remaining Pods: {count}."
  - history: {event: Modified, kind: Job, name: import}
    text: You changed the Job instead of deleting it
    why: Set a field of the Job. If you've deleted it, reset the step.
  hints:
  - {after: 60s, text: "You can set this field on a Job that has already finished: `kubectl edit job import`{run}"}
  - {after: 120s, text: "Add `ttlSecondsAfterFinished: 5` to the Job's `spec`, next to `completions`."}
  - when: {ran: kubectl delete pod}
    text: Deleting the Pods leaves the Job behind. Set the TTL on the Job, and its Pods are deleted with it.
  solution:
  - apply: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: import
      spec:
        suspend: false
        ttlSecondsAfterFinished: 5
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
  alternatives:
  - ["kubectl patch job import -p '{\"spec\":{\"ttlSecondsAfterFinished\":0}}'"]
  wrong:
  - {run: kubectl delete pods -l batch.kubernetes.io/job-name=import, hint: Deleting the Pods}
  - {run: kubectl delete job import, rejected: true}
  accepted:
  - {change: change *.ttlSecondsAfterFinished, reason: Five seconds is only a suggestion.}
next: |
  # Recap

  - A **Job** runs Pods until `completions` of them have succeeded, at most `parallelism` at a time.
  - **backoffLimit** caps the retries, and `activeDeadlineSeconds` caps the total time. A failed Job is final.
  - A **sidecar** doesn't keep a Job's Pod from completing.
  - `ttlSecondsAfterFinished` deletes a finished Job, along with its Pods and their logs.
  - The same work can run more than once, so make it safe to repeat.

  When a Job doesn't complete, check whether it's suspended, then read its events, then the logs of a failed Pod.

  In the Kubernetes documentation:

  - [Jobs](https://kubernetes.io/docs/concepts/workloads/controllers/job/)
  - [Automatic Cleanup for Finished Jobs](https://kubernetes.io/docs/concepts/workloads/controllers/ttlafterfinished/)
