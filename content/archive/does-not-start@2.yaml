apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: does-not-start
  title: "The new pod does not start. I have waited for ten minutes."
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
steps:
- name: repair
  text: |
    The pod is called **{app}**. Find out what it waits for, and put that right.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}, status: {containerStatuses: [{ready: true}]}}
    hold: 2s
    text: "{app} runs"
    why: It does not run.
  hints:
  - {after: 60s, text: "ImagePullBackOff passes by itself if the registry was busy. What did it answer? `kubectl describe pod {app}`{run}"}
  - {after: 150s, text: "There is no image {image.wrong}. Read it letter by letter, and the number behind it, too. `kubectl set image pod/{app} {app}=NAME` names another one."}
  failed:
    when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}}, atLeast: 0, atMost: 0}
    text: The pod is gone. It had no owner, so nobody makes it anew.
  solution: ["kubectl set image pod/{app} {app}={image.right}"]
  wrong:
  - {run: "kubectl delete pod {app} --wait=false --grace-period=1", failed: true}
next: |
  A wrong name, a missing tag and a missing password look alike until one reads the event.
