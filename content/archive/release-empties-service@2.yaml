apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: release-empties-service
  title: "The release rolled out without an error, and the site went down as it finished."
  minutes: 6
  concepts: [Service, labels, rollout]
opens: 70s
view: {diagram: cluster}
variants:
  app: [web, shop, blog]
  label:
  - {key: version, old: v1, new: v2}
  - {key: team, old: storefront, new: commerce}
  - {key: chart, old: site-1.4.0, new: site-1.5.0}
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- at: 35s
  run: |-
    kubectl patch deployment {app} -p '{"spec":{"template":{"metadata":{"labels":{"{label.key}":"{label.new}"}},"spec":{"containers":[{"name":"nginx","image":"nginx:1.28"}]}}}}'
manifests: |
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
        labels: {app: {app}, {label.key}: {label.old}}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
  spec:
    selector: {app: {app}, {label.key}: {label.old}}
    ports:
    - port: 80
symptom:
- expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}", generation: 2}, status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}}
- script: "! curl -sf -m 3 http://{app}/"
steps:
- name: repair
  hideDiagnosis: true
  text: |
    Inside the cluster, the site is at `http://{app}/`. The release upgrades it to `nginx:1.28`, which has a security fix.
    Bring the site back with the new image.
  checks:
  - request: {get: "http://{app}/", times: 6}
    hold: 10s
    text: The site responds
    why: "{good} of {times} requests succeeded."
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, spec: {template: {spec: {containers: [{image: "nginx:1.28"}]}}}, status: {replicas: 3, updatedReplicas: 3}}
    keep: true
    text: All three Pods use nginx:1.28
    why: "Up to date: {updatedReplicas} of 3."
  - request: {get: "http://{app}/", times: 3}
    afterReplacingPods: true
    text: The fix survives replacing the Pods
    why: The request fails now, or would fail with new Pods. A change to a running Pod is lost with that Pod.
  hints:
  - {after: 60s, text: "The new Pods are ready. Does the Service send traffic to them? What else did the release change?"}
  - {after: 120s, text: "Compare `kubectl rollout history deployment {app} --revision=1`{run} with revision 2, then read `kubectl describe service {app}`{run}."}
  - {after: 180s, text: "The Service's `selector` requires `{label.key}={label.old}`, but the new Pods have `{label.key}={label.new}`. Select on `app` alone: `kubectl edit service {app}`{run}"}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, spec: {template: {spec: {containers: [{image: "nginx:1.27"}]}}}}}
    text: Rolling back restores the site, and is a good first response. Now find what broke, and roll out `nginx:1.28` again.
  solution: ["kubectl set selector service {app} app={app}"]
  alternatives:
  - - kubectl rollout undo deployment {app}
    - kubectl set image deployment/{app} nginx=nginx:1.28
  wrong:
  - {run: "kubectl rollout undo deployment {app}", hint: Rolling back restores}
next: |
  **Cause:** the release changed the Pod label `{label.key}`, which was in the Service's selector. Each replaced Pod was one endpoint fewer, until none
  was left. The rollout succeeded because a Deployment checks only that its Pods are available. Select on labels that never change.

  **How to find it:** the Pods are ready, but the Service has no endpoints. Compare its selector with the last two revisions.

  Read more: [Debug Services](https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/)
