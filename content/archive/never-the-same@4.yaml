apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: never-the-same
  title: "We just deployed a new site, and it doesn't respond."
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
symptom:
- expect: {apiVersion: v1, kind: Service, metadata: {name: "{app}"}}
- script: |
    kubectl run probe --image=busybox:1.36 --restart=Never --rm -i -- wget -q -T 2 -O /dev/null http://{app}/ 2>&1 | grep -qi refused
steps:
- name: repair
  hideDiagnosis: true
  text: |
    Inside the cluster, the site is at `http://{app}/`. Find out why it doesn't respond, and fix it.

    This incident has several possible causes.
  checks:
  - request: {get: "http://{app}/", times: 6, distinctPods: 2}
    text: The site responds from more than one Pod
    why: "{good} of {times} requests succeeded."
  - request: {get: "http://{app}/", times: 3}
    afterReplacingPods: true
    text: The fix survives replacing the Pods
    why: The request fails now, or would fail with new Pods. A change to a running Pod is lost with that Pod.
  hints:
  - when: {history: {event: Deleted, kind: Pod}}
    text: If the site still doesn't respond, new Pods won't help. The cause is in the Deployment or the Service.
  - {after: 60s, text: "Are the Pods ready? Does the Service have endpoints? Do they have the right port?"}
  - {after: 120s, text: "Start with `{spot.look}`{run}."}
  - {after: 180s, text: "Check three fields in `kubectl get deployment,service {app} -o yaml`{run}: `image` must be `nginx:1.27`, the Service's `selector` must match the Pod labels, and `targetPort` must be 80."}
  solution:
  - kubectl set image deployment/{app} site=nginx:1.27
  - "kubectl patch service {app} -p '{\"spec\":{\"selector\":{\"tier\":\"front\"},\"ports\":[{\"port\":80,\"targetPort\":80}]}}'"
  alternatives:
  - - kubectl set image deployment/{app} site=nginx:1.27
    - kubectl delete service {app}
    - kubectl expose deployment {app} --port=80
  wrong:
  - {run: kubectl delete pods --all --wait=false, hint: If the site still}
next: |
  **Cause:** one of three values was wrong. The site had the image `{spot.image}`, the selector `tier={spot.tier}` and `targetPort`
  {spot.port}. It needed `nginx:1.27`, `tier=front` and 80.

  **How to find it:** check in the same order each time: Pod status, then the Service's endpoints, then its `targetPort`.

  Read more: [Debug Services](https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/)
