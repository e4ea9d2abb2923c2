apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: does-not-start
  title: "The new pod does not start. I have waited for ten minutes."
  minutes: 3
  concepts: [images, Pod]
opens: 40s
view: {diagram: cluster}
steps:
- name: repair
  text: |
    The pod is called **web**. Find out what it waits for.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: web}, status: {containerStatuses: [{ready: true}]}}
    hold: 2s
    text: web runs
    why: It does not run.
  hints:
  - {after: 60s, text: "ImagePullBackOff passes by itself if the registry was busy. What did it answer? `kubectl describe pod web`{run}"}
  - {after: 150s, text: "Read the name of the image letter by letter. `kubectl set image pod/web web=NAME` gives it another one."}
  failed:
    when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: web}}, atLeast: 0, atMost: 0}
    text: The pod is gone. It had no owner, so nobody makes it anew.
  solution: ["kubectl set image pod/web web=nginx:1.27"]
  wrong:
  - {run: kubectl delete pod web --wait=false --grace-period=1, failed: true}
next: |
  A wrong name, a missing tag and a missing password look alike until one reads the event.
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: web
  spec:
    containers:
    - name: web
      image: ngnix:1.27
