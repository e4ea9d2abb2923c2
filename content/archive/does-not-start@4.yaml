apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: does-not-start
  title: "My new Pod does not start, no matter how long I wait."
  minutes: 3
  concepts: [images, Pod]
opens: 40s
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  image:
  - {wrong: "ngnix:1.27", right: "nginx:1.27"}
  - {wrong: "redsi:7", right: "redis:7"}
  - {wrong: "nginx:1.72", right: "nginx:1.27"}
  - {wrong: "httpd:24", right: "httpd:2.4"}
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: {app}
  spec:
    containers:
    - name: {app}
      image: {image.wrong}
symptom:
- expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}, status: {phase: Pending}}
- script: kubectl get pod {app} | grep -qE 'ErrImagePull|ImagePullBackOff'
steps:
- name: repair
  hideDiagnosis: true
  text: |
    Find out what the Pod `{app}` is waiting for, and fix it without deleting the Pod.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}, status: {containerStatuses: [{ready: true}]}}
    hold: 2s
    text: "{app} is running"
    why: Its container hasn't started.
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}", $original: true}}
    keep: true
    text: The Pod {app} hasn't been deleted
    why: The original Pod is gone. Reset the step to get it back.
  hints:
  - {after: 60s, text: "What does the kubelet have to download before it can start a container? Did that work?"}
  - {after: 120s, text: "The registry's error is in the events: `kubectl describe pod {app}`{run}"}
  - {after: 180s, text: "The `image` is `{image.wrong}`. Check the name and the tag for typos, then run `kubectl set image pod/{app} {app}=IMAGE`."}
  failed:
    when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}}, atLeast: 0, atMost: 0}
    text: The Pod is gone. No controller manages it, so it won't be recreated.
  solution: ["kubectl set image pod/{app} {app}={image.right}"]
  alternatives:
  - ["kubectl get pod {app} -o yaml | sed 's/{image.wrong}/{image.right}/' | kubectl apply -f -"]
  wrong:
  - {run: "kubectl delete pod {app} --wait=false --grace-period=1", failed: true}
  - {run: "kubectl delete pod {app} --now; kubectl run {app} --image={image.right}", rejected: true}
next: |
  **Cause:** `{image.wrong}` was a typo for `{image.right}`. The pull failed with ErrImagePull, and the Pod showed ImagePullBackOff between
  retries.

  **How to find it:** a wrong name, a missing tag and missing credentials all have the same status. Read the registry's error in the Pod's
  events.

  Read more: [Images](https://kubernetes.io/docs/concepts/containers/images/)
