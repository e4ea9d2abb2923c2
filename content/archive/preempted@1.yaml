apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: preempted
  title: "Another team started a batch workload, and all our production Pods are Pending."
  minutes: 8
  concepts: [PriorityClass, scheduler]
opens: 75s
view: {diagram: cluster}
variants:
  app: [web, shop, blog]
  batch: [render, reindex, backfill]
  class: [{name: urgent, value: 100000}, {name: fast-lane, value: 5000}]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 35s, run: "kubectl scale deployment {batch} --replicas=6"}
manifests: |
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata:
    name: {class.name}
  value: {class.value}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: 3
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
          resources:
            requests: {cpu: 500m}
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
  spec:
    selector: {app: {app}}
    ports:
    - port: 80
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {batch}
  spec:
    replicas: 0
    strategy: {type: Recreate}
    selector:
      matchLabels: {app: {batch}}
    template:
      metadata:
        labels: {app: {batch}}
      spec:
        terminationGracePeriodSeconds: 2
        priorityClassName: {class.name}
        containers:
        - name: worker
          image: busybox:1.36
          command: [sh, -c, "sleep 100000"]
          resources:
            requests: {cpu: 1800m}
symptom:
- expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: "{app}"}}, status: {phase: Pending}}
  atLeast: 3
- expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{batch}"}, status: {readyReplicas: 6}}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    `{app}` is production, and it was healthy a minute ago. Get its three Pods running, and make sure that `{batch}` can't
    displace them again. `{batch}` may use whatever capacity is left.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {readyReplicas: 3}}
    hold: 5s
    text: Three {app} Pods are ready
    why: "Ready: {readyReplicas} of 3."
  - script: |
      priority() {
        class=$(kubectl get deployment $1 -o jsonpath='{.spec.template.spec.priorityClassName}')
        if [ -n "$class" ]; then
          kubectl get priorityclass $class -o jsonpath='{.value}'
        else
          kubectl get priorityclass -o json | jq '[.items[] | select(.globalDefault) | .value][0] // 0'
        fi
      }
      test "$(priority {app})" -ge "$(priority {batch})"
    text: "{batch} can't displace {app} again"
    why: The next {batch} Pod could do the same.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: "{batch}"}}, status: {phase: Running}}
    keep: true
    text: "{batch} still runs"
    why: None of its Pods is running.
  hints:
  - {after: 60s, text: "The `{app}` Pods were there first. Which component removes running Pods so that others fit, and how does it choose?"}
  - {after: 120s, text: "Look for `Preempted` in `kubectl get events`{run}, then compare `kubectl get pods -o custom-columns=NAME:.metadata.name,PRIORITY:.spec.priority`{run}."}
  - {after: 180s, text: "`{batch}` has priority {class.value}, and `{app}` has 0. Create a PriorityClass with a higher `value` and set it as `priorityClassName` in the `{app}` Pod template, or remove that field from `{batch}`."}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{batch}"}, spec: {replicas: 0}}}
    text: Scaling down frees the nodes, and is a good first response. Now fix the cause, then scale `{batch}` up again.
  solution:
  - kubectl create priorityclass production --value=1000000
  - kubectl patch deployment {app} -p '{"spec":{"template":{"spec":{"priorityClassName":"production"}}}}'
  alternatives:
  - - kubectl patch deployment {batch} -p '{"spec":{"template":{"spec":{"priorityClassName":null}}}}'
  wrong:
  - {run: "kubectl scale deployment {batch} --replicas=0", hint: Scaling down frees}
next: |
  **Cause:** `{batch}` used the PriorityClass `{class.name}`, while production had none and so had priority 0. When the batch Pods
  didn't fit, the scheduler preempted the lower-priority Pods. When you introduce priorities, assign them to your most important workloads first.

  **How to find it:** look for `Preempted` events, and compare `spec.priority` of the Pending and running Pods.

  Read more: [Pod priority and preemption](https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/)
