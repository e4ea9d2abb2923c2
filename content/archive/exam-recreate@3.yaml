apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-recreate, title: Never run two versions at once, minutes: 4}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [orchard, meadow]
  app:
  - {name: migrator, wait: 10}
  - {name: importer, wait: 15}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app.name}, namespace: {ns}}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: {app.name}}
    template:
      metadata:
        labels: {app: {app.name}}
      spec:
        containers:
        - {name: app, image: 'nginx:1.27'}
steps:
- name: task
  text: |
    Two versions of the Deployment `{app.name}` in the namespace `{ns}` must never run at the same time.

    - Change its strategy so that all old Pods terminate before new ones are created.
    - A new Pod counts as available only after it has been ready for {app.wait} seconds.
    - Update the image to `httpd:2.4`. The versions must not overlap during this update either.
  hideDiagnosis: true
  checks:
  - text: The strategy replaces all Pods at once
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        strategy: {type: Recreate}
  - text: Pods are available after {app.wait} seconds
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec: {minReadySeconds: '{app.wait}'}
  - text: Two replicas of httpd:2.4 are ready
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers: {$exactly: [{image: 'httpd:2.4'}]}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
  - text: The old version was scaled down before the new one started
    why: The image is unchanged, or the Deployment's Events show a rolling update to it.
    # Events are listed in the order of their first occurrence. They expire, so a missing one doesn't count against the answer.
    script: |
      kubectl get replicasets,events -n {ns} -o json | jq -r '
        [.items[] | select(.kind == "ReplicaSet" and (.spec.template.spec.containers[0].image | test("httpd"))).metadata.name] as $new
        | [.items[] | select(.reason == "ScalingReplicaSet" and .involvedObject.name == "{app.name}").message
            | if test($new | join("|")) then "new" elif endswith(" to 0") then "stopped" else empty end] as $order
        | if $new == [] then "no update"
          elif $order[0] == "new" and ($order | any(. == "stopped")) then "both versions at once"
          else "one version at a time" end'
    output: one version at a time
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app.name}, namespace: {ns}}
      spec:
        replicas: 2
        minReadySeconds: {app.wait}
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: {app.name}}
        template:
          metadata:
            labels: {app: {app.name}}
          spec:
            containers:
            - {name: app, image: 'httpd:2.4'}
  alternatives:
  - - >-
      kubectl patch deployment {app.name} -n {ns} -p '{"spec": {"minReadySeconds": {app.wait}, "strategy": {"type": "Recreate", "rollingUpdate": null}}}'
    - kubectl set image deployment/{app.name} -n {ns} app=httpd:2.4
  - - kubectl rollout pause deployment/{app.name} -n {ns}
    - kubectl set image deployment/{app.name} -n {ns} app=httpd:2.4
    - >-
      kubectl patch deployment {app.name} -n {ns} -p '{"spec": {"minReadySeconds": {app.wait}, "strategy": {"type": "Recreate", "rollingUpdate": null}}}'
    - kubectl rollout resume deployment/{app.name} -n {ns}
  - - kubectl scale deployment/{app.name} -n {ns} --replicas=0 && sleep 5
    - kubectl set image deployment/{app.name} -n {ns} app=httpd:2.4
    - >-
      kubectl patch deployment {app.name} -n {ns} -p '{"spec": {"minReadySeconds": {app.wait}, "strategy": {"type": "Recreate", "rollingUpdate": null}}}'
    - kubectl scale deployment/{app.name} -n {ns} --replicas=2
  - - kubectl rollout restart deployment/{app.name} -n {ns} && kubectl rollout status deployment/{app.name} -n {ns}
    - >-
      kubectl patch deployment {app.name} -n {ns} -p '{"spec": {"minReadySeconds": {app.wait}, "strategy": {"type": "Recreate", "rollingUpdate": null}}}'
    - kubectl set image deployment/{app.name} -n {ns} app=httpd:2.4
  wrong:
  - run: |
      kubectl set image deployment/{app.name} -n {ns} app=httpd:2.4 && kubectl rollout status deployment/{app.name} -n {ns} &&
      kubectl patch deployment {app.name} -n {ns} -p '{"spec": {"minReadySeconds": {app.wait}, "strategy": {"type": "Recreate", "rollingUpdate": null}}}'
    rejected: true
  - run: |
      kubectl set image deployment/{app.name} -n {ns} app=httpd:2.4 && sleep 1 &&
      kubectl patch deployment {app.name} -n {ns} -p '{"spec": {"minReadySeconds": {app.wait}, "strategy": {"type": "Recreate", "rollingUpdate": null}}}'
    rejected: true
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app.name}, namespace: {ns}}
      spec:
        replicas: 2
        minReadySeconds: {app.wait}
        strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 100%}}
        selector:
          matchLabels: {app: {app.name}}
        template:
          metadata:
            labels: {app: {app.name}}
          spec:
            containers:
            - {name: app, image: 'httpd:2.4'}
    rejected: true
next: |
  The Recreate strategy accepts downtime so that versions never overlap. Remove the `rollingUpdate` block when you switch,
  because the API server rejects it together with `type: Recreate`. Change the strategy before the image, or both at once:
  a new image starts a rollout immediately, with the strategy that the Deployment has then.
