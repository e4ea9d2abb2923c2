apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: quota-blocks-pods
  title: "Since the new cost controls, Pods that we delete aren't replaced."
  minutes: 6
  concepts: [ResourceQuota, LimitRange]
opens: 60s
view: {diagram: cluster}
variants:
  app: [web, shop, blog]
  quota:
  - {key: limits.memory, hard: 4Gi}
  - {key: requests.cpu, hard: 2}
  - {key: requests.memory, hard: 2Gi}
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 30s, run: "kubectl create quota cost-control --hard={quota.key}={quota.hard}"}
- {at: 45s, run: "kubectl delete $(kubectl get pods -l app={app} -o name | head -n 2) --wait=false"}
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
        labels: {app: {app}}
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
    selector: {app: {app}}
    ports:
    - port: 80
symptom:
- history: {event: Deleted, kind: Pod, selector: "app={app}", atLeast: 2}
- expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, spec: {replicas: 3}, status: {replicas: 1, conditions: [{type: ReplicaFailure, status: "True"}]}}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    `{app}` is down to its last Pod. Get it back to three, and leave the cost controls as they are.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, spec: {replicas: 3}, status: {readyReplicas: 3}}
    text: Three {app} Pods are ready
    why: "Ready: {readyReplicas} of 3."
  - script: kubectl get quota cost-control -o json | jq -e '.spec.hard["{quota.key}"] == "{quota.hard}"'
    keep: true
    text: The cost controls are unchanged
    why: The ResourceQuota cost-control was changed or deleted.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {readyReplicas: 3}}
    afterReplacingPods: true
    text: Deleted Pods are replaced
    why: "{app} wouldn't get back to three Pods."
  hints:
  - {after: 60s, text: "The missing Pods aren't even Pending. Which controller creates them, and where would it report an error?"}
  - {after: 120s, text: "Read the `FailedCreate` events in `kubectl describe replicaset -l app={app} --show-events`{run}, then `kubectl describe quota`{run}."}
  - {after: 180s, text: "The quota counts `{quota.key}`, so every new container must set it under `resources`. Use `kubectl set resources deployment {app}`, or create a LimitRange with defaults."}
  - when: {expect: {apiVersion: v1, kind: ResourceQuota, metadata: {name: cost-control}}, atLeast: 0, atMost: 0}
    text: "Deleting the quota removes the cost controls. Restore it: `kubectl create quota cost-control --hard={quota.key}={quota.hard}`"
  solution: ["kubectl set resources deployment {app} --requests=cpu=100m,memory=128Mi --limits=memory=256Mi"]
  alternatives:
  - - apply: |
        apiVersion: v1
        kind: LimitRange
        metadata: {name: defaults}
        spec:
          limits:
          - type: Container
            defaultRequest: {cpu: 100m, memory: 128Mi}
            default: {memory: 256Mi}
  wrong:
  - {run: kubectl delete quota cost-control, hint: Deleting the quota}
  - run: kubectl delete quota cost-control; kubectl rollout restart deployment {app}; sleep 30; kubectl create quota cost-control --hard={quota.key}={quota.hard}
    rejected: true
next: |
  **Cause:** with a ResourceQuota on `{quota.key}`, the API server rejects new Pods that don't set that value, even when the quota is unused. Running Pods
  aren't affected, so the outage comes later, at the next rollout or node failure. Add a LimitRange with defaults before you add such a quota.

  **How to find it:** the ReplicaSet has `FailedCreate` events that say "must specify {quota.key}".

  Read more: [Resource quotas](https://kubernetes.io/docs/concepts/policy/resource-quotas/)
