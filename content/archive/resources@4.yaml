apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: resources
  title: Requests, limits and QoS
  minutes: 20
  concepts: [Requests, Limits, QoS class, OOMKilled]
cluster: {nodes: 2, provider: none, addons: [dns, metrics]}
seed: 33
opens: 60s
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 2
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
          resources:
            requests:
              cpu: 1500m
              memory: 64Mi
            limits:
              memory: 128Mi
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: encoder
  spec:
    selector:
      matchLabels: {app: encoder}
    template:
      metadata:
        labels: {app: encoder}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: encoder
          image: polinux/stress
          command: [stress, --cpu, "1"]
          resources:
            requests: {cpu: 100m, memory: 32Mi}
            limits: {cpu: 200m, memory: 64Mi}
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 5
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: nginx
            image: nginx:1.27
            resources:
              requests:
                cpu: 1500m
                memory: 64Mi
              limits:
                memory: 128Mi
  report.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: report
    spec:
      selector:
        matchLabels: {app: report}
      template:
        metadata:
          labels: {app: report}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: report
            image: polinux/stress
            command: [stress, --vm, "1", --vm-bytes, 250M, --vm-hang, "0"]
            resources:
              requests:
                cpu: 100m
                memory: 64Mi
              limits:
                memory: 128Mi
  mailer.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: mailer
    spec:
      replicas: 1
      selector:
        matchLabels: {app: mailer}
      template:
        metadata:
          labels: {app: mailer}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: nginx
            image: nginx:1.27
            resources:
              requests:
                cpu: 100
                memory: 64Mi
              limits:
                memory: 128Mi
glossary:
  request: The amount of CPU or memory that the scheduler sets aside for a container.
  limit: The most CPU or memory that a container may use.
  allocatable: The CPU and memory of a node that is available to Pods.
  throttled: Paused by the kernel for part of each period, to stay within a CPU limit.
  OOMKilled: The reason shown when the kernel kills a container for running out of memory.
  QoS class: A Pod's quality of service class, derived from its containers' requests and limits.
  Guaranteed: The QoS class of a Pod whose containers all have CPU and memory requests equal to their limits.
  Burstable: The QoS class of a Pod that has some requests or limits but isn't Guaranteed.
  BestEffort: The QoS class of a Pod with no CPU or memory requests or limits.
view: {diagram: shelf}
steps:
- name: requests
  view: {diagram: shelf}
  text: |
    # Requests decide where a Pod fits

    Pods share their node's CPU and memory. To keep one from starving the others, each container declares what it needs:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 2
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: nginx
            image: nginx:1.27
            resources:
              requests: # (1)
                cpu: 1500m # (2)
                memory: 64Mi # (3)
              limits: # (4)
                memory: 128Mi
    ```

    1. A **request** is set aside for the container. A Pod fits on a node only if the total requests stay within the node's **allocatable** resources.
    2. CPU is measured in cores. `1500m` is 1,500 millicores, or 1.5 cores.
    3. Memory is measured in bytes, usually with the suffix `Mi` or `Gi`.
    4. A **limit** is the most that the container may use.

    Each of the two nodes has four cores. Scale `web` to five replicas, and then compare the Pods' status with the nodes' actual usage:

    - `kubectl scale deployment web --replicas=5`{run}
    - `kubectl get pods`{run}
    - `kubectl top nodes`{run}
  predict: {ask: "Which component decides whether a Pod's requests fit on a node before assigning it?", pick: part, answer: kube-scheduler}
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, status: {conditions: [{type: PodScheduled, status: "False", reason: Unschedulable}]}}
    hold: 2s
    text: A web Pod can't be scheduled
    why: Every Pod still fits on a node.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 5}}
    text: web has five desired replicas
  hints:
  - {after: 60s, text: "After you scale, look for \"Insufficient cpu\": `kubectl events --types=Warning`{run}"}
  solution: [kubectl scale deployment web --replicas=5]
  quiz:
    ask: The nodes are almost idle. Why is the fifth Pod Pending?
    options:
    - No node has 1.5 cores left unrequested.
    - The Pod has no CPU limit to schedule by.
    - The scheduler's usage metrics are out of date.
    answer: 0
    explain:
    - Two web Pods request three of each node's four cores, and a Pod can't be split across nodes.
    - Limits are optional, and the scheduler doesn't use them to decide what fits.
    - The scheduler adds up requests, and doesn't look at actual usage.
- name: right-size
  view: {diagram: inside-scheduler}
  handles: false
  text: |
    # Your turn: right-size the requests

    Requests that are too high waste nodes. Requests that are too low overload them. Base them on measurements. With no
    traffic, the `web` Pods are idle right now:

    - `kubectl top pods`{run}

    `kubectl top` needs the Metrics Server add-on, which this cluster has. The simulator's numbers are modeled, and on a real
    cluster you would measure under peak load.

    At peak, a `web` Pod uses about a tenth of a core. Edit the Deployment with `nano web.yaml`{run} so that all five replicas
    run, each with a CPU request that covers that peak. The diagram shows how the scheduler compares a Pod's request with
    what is left on each node.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {replicas: 5, updatedReplicas: 5, readyReplicas: 5}}
    hold: 2s
    text: Five web Pods are ready
    why: "{readyReplicas} of 5 are ready."
  - script: "kubectl get deployment web -o jsonpath='{.spec.template.spec.containers[0].resources.requests.cpu}' | grep -Eq '^[1-5][0-9][0-9]m$'"
    text: Each Pod requests at least 0.1 cores, and less than 0.6
    why: The CPU request is missing or outside that range.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{resources: {requests: {cpu: null}}}]}}}}}
    text: Without a CPU request the Pods fit anywhere, but get almost no CPU time on a busy node. Set a realistic one.
  - {after: 60s, text: "One core is `1000m`. How many millicores is a tenth of a core?"}
  - {after: 150s, text: "Lower `resources.requests.cpu` to the peak usage plus some headroom, and apply the file."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 5
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: nginx
              image: nginx:1.27
              resources:
                requests:
                  cpu: 150m
                  memory: 64Mi
                limits:
                  memory: 128Mi
  alternatives:
  - [kubectl set resources deployment web --requests=cpu=0.1]
  wrong:
  - {run: "sed '/cpu:/d' web.yaml | kubectl apply -f -", hint: Without a CPU request}
- name: throttle
  text: |
    # A CPU limit throttles

    `encoder` would use a whole core if it could. It requests `100m` and has a limit of `200m`. See what it gets, and whether
    it has ever restarted:

    - `kubectl top pods -l app=encoder`{run}
    - `kubectl get pods -l app=encoder`{run}

    The container is **throttled**: the kernel pauses it whenever it has used up its share of CPU time. No event or status
    reports this. The application is just slow, even on an idle node.

    Raise the limit. Give the new Pod about 30 seconds to report metrics, and then run `kubectl top` again:

    - `kubectl set resources deployment encoder --limits=cpu=800m`{run}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: encoder}
      spec: {template: {spec: {containers: [{resources: {limits: {cpu: 800m}}}]}}}
      status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
    hold: 2s
    text: encoder runs with a CPU limit of 800m
    why: No ready Pod has the new limit yet.
  hints:
  - {after: 60s, text: "Usage that stays exactly at the limit is the sign of throttling. Expect `200m` before the change and `800m` after it."}
  solution: [kubectl set resources deployment encoder --limits=cpu=800m]
  quiz:
    ask: encoder still requests 100m. How much CPU would it get on an idle node if it had no limit?
    options:
    - 100m, the amount it requests
    - The whole core that it wants
    - None, until it has a limit again
    answer: 1
    explain:
    - A request isn't a cap, and it only determines the container's share when CPU is scarce.
    - Without a limit, a container can use any CPU time that the others leave unused.
    - Limits are optional, and many teams set only a request for CPU.
- name: oom
  text: |
    # Diagnose a container that gets killed

    The `report` application restarts over and over, although the nodes have gigabytes of free memory. Its logs show no error:

    - `kubectl apply -f report.yaml`{run}
    - `kubectl get pods -l app=report`{run}

    Find out what kills it, and get it running steadily. Don't change its command, and don't remove any limits.
  hideDiagnosis: true
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: report}
      spec: {template: {spec: {containers: [{$command: stress --vm 1 --vm-bytes 250M --vm-hang 0}]}}}
      status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
    hold: 20s
    text: report runs for 20 seconds without being killed
    why: The container hasn't stayed up that long with its original command.
  - script: "kubectl get deployment report -o json | jq -e '.spec.template.spec.containers[0].resources.limits.memory'"
    text: No limit was removed
    why: The report Deployment doesn't exist or is missing a limit.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: report}, spec: {template: {spec: {containers: [{resources: {limits: {memory: null}}}]}}}}}
    text: Without a memory limit, a leak could use up the whole node. Set a limit that's high enough instead.
  - {after: 60s, text: "How did the previous container end? Look for Last State and Reason: `kubectl describe pod -l app=report`{run}"}
  - {after: 120s, text: "OOMKilled means out of memory. Compare what the command allocates, `--vm-bytes`, with the container's limit."}
  - {after: 200s, text: "Raise `limits.memory` well above 250Mi with `nano report.yaml`{run}. Raise the request too, so that the scheduler knows the real usage."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: report
      spec:
        selector:
          matchLabels: {app: report}
        template:
          metadata:
            labels: {app: report}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: report
              image: polinux/stress
              command: [stress, --vm, "1", --vm-bytes, 250M, --vm-hang, "0"]
              resources:
                requests:
                  cpu: 100m
                  memory: 300Mi
                limits:
                  memory: 384Mi
  alternatives:
  - [kubectl apply -f report.yaml, kubectl set resources deployment report --limits=memory=1Gi]
  wrong:
  - {run: "sed '/limits:/,$d' report.yaml | kubectl apply -f -", hint: Without a memory limit}
  quiz:
    ask: Why was report killed, when encoder was only slowed down?
    options:
    - report used more memory than its container requested.
    - The node that report ran on was out of memory.
    - Memory in use can't be rationed like CPU time.
    answer: 2
    explain:
    - A container may exceed its request while the node has memory to spare, but it can't exceed its limit.
    - That can also cause OOMKilled, but here the node had plenty and the container hit its own limit.
    - A process can wait for CPU time, but if the kernel can't reclaim memory within the limit, it kills the process.
- name: qos
  text: |
    # Your turn: write a Guaranteed Pod

    Kubernetes derives a **QoS class** for each Pod:

    - **Guaranteed**: every container has CPU and memory limits, and requests equal to them.
    - **Burstable**: there is at least one request or limit, but the Pod isn't Guaranteed.
    - **BestEffort**: there are no requests or limits at all.

    When a node runs low on memory, the kubelet first evicts Pods that use more than they request, starting with the lowest
    Pod priority. So at equal priority, BestEffort Pods are the most at risk, and Guaranteed Pods the least.
    List the classes:

    - `kubectl get pods -o custom-columns=NAME:.metadata.name,QOS:.status.qosClass`{run}

    Start a file with `nano guaranteed.yaml`{run}, and create a Guaranteed Pod named `cache` that runs `redis:7.4` with a quarter of a
    core and 256Mi of memory. A Pod's QoS class can't change, so delete the Pod before a second attempt.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: cache}, spec: {containers: [{image: "redis:7.4", resources: {requests: {cpu: 250m, memory: 256Mi}}}]}, status: {phase: Running}}
    text: cache runs redis:7.4 and requests 0.25 cores and 256Mi
    why: No such Pod is running.
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: cache}, status: {qosClass: Guaranteed}}
    text: Its QoS class is Guaranteed
    why: "QoS class: {qosClass}."
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: cache}, status: {qosClass: Burstable}}}
    text: Your Pod is Burstable. Does it have limits for both CPU and memory, and do they equal the requests?
  - {after: 90s, text: "Generate a starting point: `kubectl run cache --image=redis:7.4 --dry-run=client -o yaml`{run}"}
  - {after: 180s, text: "Under the container's `resources`, put `cpu: 250m` and `memory: 256Mi` in both `requests` and `limits`."}
  solution:
  - kubectl delete pod cache --ignore-not-found
  - apply: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: cache
      spec:
        containers:
        - name: redis
          image: redis:7.4
          resources:
            requests: {cpu: 250m, memory: 256Mi}
            limits: {cpu: 250m, memory: 256Mi}
  alternatives:
  - - apply: |
        apiVersion: v1
        kind: Pod
        metadata: {name: cache}
        spec:
          containers:
          - {name: cache, image: "redis:7.4", resources: {limits: {cpu: 0.25, memory: 256Mi}}}
  wrong:
  - run: "kubectl run cache --image=redis:7.4 --dry-run=client -o yaml | sed 's/resources: {}/resources: {requests: {cpu: 250m, memory: 256Mi}}/' | kubectl apply -f -"
    hint: Your Pod is Burstable
  quiz:
    ask: A Pod's only container sets CPU and memory limits, but no requests. What is its QoS class?
    options: [Guaranteed, Burstable, BestEffort]
    answer: 0
    explain:
    - A missing request defaults to the limit, so the two are equal.
    - That would take a request below its limit, or a missing limit.
    - BestEffort means no requests and no limits.
- name: diagnose
  text: |
    # A small Pod that fits nowhere

    `mailer` is a tiny application that needs about as much CPU as a `web` Pod. The nodes have plenty of capacity left, but it stays Pending:

    - `kubectl apply -f mailer.yaml`{run}
    - `kubectl get pods -l app=mailer`{run}

    Find the cause and fix it. The container must keep its requests.
  hideDiagnosis: true
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: mailer}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}
    hold: 2s
    text: The mailer Pod is ready
    why: The Pod isn't running.
  - script: "kubectl get deployment mailer -o json | jq -e '.spec.template.spec.containers[0].resources.requests | .cpu and .memory'"
    text: The container requests CPU and memory
    why: The mailer Deployment doesn't exist or is missing a request.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: mailer}, spec: {template: {spec: {containers: [{resources: {requests: {cpu: null}}}]}}}}}
    text: You removed the CPU request. Put it back with the value that its author meant.
  - {after: 60s, text: "Which resource is insufficient, and how much of it does the Pod request? `kubectl describe pod -l app=mailer --show-events`{run}"}
  - {after: 150s, text: "A CPU value without a suffix means whole cores. Correct it with `nano mailer.yaml`{run}"}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: mailer
      spec:
        replicas: 1
        selector:
          matchLabels: {app: mailer}
        template:
          metadata:
            labels: {app: mailer}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: nginx
              image: nginx:1.27
              resources:
                requests:
                  cpu: 100m
                  memory: 64Mi
                limits:
                  memory: 128Mi
  alternatives:
  - [kubectl apply -f mailer.yaml, kubectl set resources deployment mailer --requests=cpu=0.2]
  wrong:
  - {run: "sed '/cpu:/d' mailer.yaml | kubectl apply -f -", hint: You removed the CPU request}
next: |
  # Recap

  - The scheduler places Pods by their requests, not by their usage. Pending with "Insufficient cpu" means that a **request** doesn't fit.
  - At its CPU **limit**, a container is **throttled**. At its memory limit, it's **OOMKilled**, with exit code 137.
  - Requests and limits determine the **QoS class**. Pods that use more than they request are evicted first, in order of priority.
  - Check your units: `100m` of CPU is a tenth of a core, and `100` is a hundred cores.
  - `kubectl top` shows usage. For requests, read Allocated resources in `kubectl describe node node-1`{run}.

  In the Kubernetes documentation:

  - [Resource Management for Pods and Containers](https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/)
  - [Pod Quality of Service Classes](https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/)
  - [Node-pressure Eviction](https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/)
