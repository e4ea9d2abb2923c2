apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: never-the-same
  title: "The new site does not answer. Last time it was something else."
  minutes: 5
  concepts: [Service, Deployment]
opens: 40s
view: {diagram: cluster}
variants:
  app: [web, shop, blog]
  spot:
  - {tier: frontend, port: 80, image: "nginx:1.27", look: "kubectl get endpointslices"}
  - {tier: front, port: 8080, image: "nginx:1.27", look: "kubectl describe services"}
  - {tier: front, port: 80, image: "ngnix:1.27", look: "kubectl get pods"}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app}}
  spec:
    replicas: 3
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}, tier: front}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: site
          image: {spot.image}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: {app}}
  spec:
    selector: {app: {app}, tier: {spot.tier}}
    ports:
    - {port: 80, targetPort: {spot.port}}
steps:
- name: repair
  text: |
    The site is at `http://{app}/`. Find out why it does not answer, and repair it.

    Another number behind the name in the address, such as `never-the-same~7`, breaks something else.
  checks:
  - request: {get: "http://{app}/", times: 6, distinctPods: 2}
    text: The site answers, from more than one pod
    why: "{good} of {times} requests were answered."
  hints:
  - {after: 60s, text: "Follow a request: the name leads to a Service, the Service to pods, a pod to its program. `{spot.look}`{run} shows where the way ends."}
  - {after: 150s, text: "Compare `kubectl get deployment,service,pods -o wide --show-labels`{run} word by word: labels, ports, image."}
  solution:
  - kubectl set image deployment/{app} site=nginx:1.27
  - "kubectl patch service {app} -p '{\"spec\":{\"selector\":{\"tier\":\"front\"},\"ports\":[{\"port\":80,\"targetPort\":80}]}}'"
next: A request is only as good as the last link of its way. Whoever knows the way finds the gap.
