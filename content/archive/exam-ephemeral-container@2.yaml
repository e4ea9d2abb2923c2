apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-ephemeral-container, title: Debug a container that has no shell, minutes: 4}
opens: 20s
view: {diagram: cluster}
variants:
  app: [greeter, banner]
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: maple}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: {app}
    namespace: maple
    labels: {app: {app}}
  spec:
    containers:
    - name: app
      image: hashicorp/http-echo:1.0
      args: [-text={app} build 7731]
steps:
- name: task
  text: |
    The image of the Pod `{app}` in the namespace `maple` has no shell. Don't delete or replace the Pod.

    - Add an ephemeral container named `inspector`, with the image `busybox:1.36`, to the running Pod.
    - Save the response of `http://localhost:5678/`, requested from inside the Pod, to `~/response.txt`.
  hideDiagnosis: true
  checks:
  - text: The Pod has the ephemeral container
    expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: '{app}', namespace: maple}
      spec:
        ephemeralContainers:
        - {name: inspector, image: 'busybox:1.36'}
  - text: response.txt has the response
    script: cat ~/response.txt
    output: {$matches: '(?m)^{app} build 7731$'}
  - text: The Pod wasn't replaced
    expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: '{app}', namespace: maple, $original: true}
      spec:
        containers:
        - {image: 'hashicorp/http-echo:1.0'}
    keep: true
  solution:
  - kubectl debug {app} -n maple --image=busybox:1.36 -c inspector -- sleep 3600
  - sleep 10
  - kubectl exec {app} -n maple -c inspector -- wget -q -O - http://localhost:5678/ > ~/response.txt
  wrong:
  - run: kubectl describe pod {app} -n maple > ~/response.txt
    afterSolution: true
    rejected: true
next: |
  `kubectl debug` adds an ephemeral container with your tools to a running Pod. It shares the Pod's network namespace, so
  `localhost` reaches the application.
