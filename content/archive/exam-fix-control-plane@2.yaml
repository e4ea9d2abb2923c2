apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-fix-control-plane, title: Restore a control plane component, minutes: 8}
opens: 70s
view: {diagram: cluster}
variants:
  component: [kube-scheduler, kube-controller-manager]
cluster:
  nodes: 1
  provider: none
  addons: [dns]
  controlPlane: node
seed: 1
timeline:
- {at: 20s, run: 'kubectl debug node/control-plane -it --image=busybox:1.36 -- mv /host/etc/kubernetes/manifests/{component}.yaml /host/tmp/'}
- {at: 60s, run: kubectl scale deployment web -n media --replicas=3}
- {at: 62s, run: kubectl delete pods --all -n default}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: media}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, namespace: media}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        containers:
        - {name: app, image: 'nginx:1.27'}
steps:
- name: task
  text: |
    Since maintenance on the node `control-plane`, the Deployment `web` in the namespace `media` doesn't scale up. During the
    maintenance, a file was moved to `/tmp` on that node.

    - Write the name of the missing component to `~/component.txt`.
    - Restore the component, so that all 3 replicas run.

    You can log in to the node with `ssh`.
  hideDiagnosis: true
  checks:
  - text: component.txt names the component
    script: cat ~/component.txt
    output: {$anyOf: ['{component}', '{component}-control-plane']}
  - text: The component's static Pod is running
    all:
    - expect:
        apiVersion: v1
        kind: Pod
        metadata: {name: '{component}-control-plane', namespace: kube-system}
        status: {phase: Running}
    - component: {name: '{component}'}
  - text: web has 3 ready, up-to-date replicas
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: media}
      status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}
  solution:
  - kubectl get pods -n kube-system
  - echo {component} > ~/component.txt
  - ssh control-plane mv /tmp/{component}.yaml /etc/kubernetes/manifests/
  wrong:
  - run: printf 'kube-scheduler\nkube-controller-manager\n' > ~/component.txt
    afterSolution: true
    rejected: true
next: |
  The kubelet runs the control plane components as static Pods, from the manifests in `/etc/kubernetes/manifests`. It starts
  one as soon as its file is back.
