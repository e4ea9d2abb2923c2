apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-fix-dns, title: Restore name resolution, minutes: 5}
opens: 25s
view: {diagram: cluster}
variants:
  ns: [retail, billing]
  app: [lookup, directory]
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
timeline:
- {at: 12s, run: kubectl scale deployment coredns -n kube-system --replicas=0}
- {at: 13s, run: kubectl set selector service kube-dns -n kube-system k8s-app=coredns}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app}, namespace: {ns}}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        containers:
        - {name: app, image: 'nginx:1.27'}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: {app}, namespace: {ns}}
  spec:
    selector: {app: {app}}
    ports:
    - {port: 80}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: client
    namespace: default
    labels: {app: client}
  spec:
    containers:
    - name: app
      image: busybox:1.36
      command: [sleep, '86400']
steps:
- name: task
  text: |
    No Pod in the cluster can resolve the name of the Service `{app}` in the namespace `{ns}`, or any other name.

    Find the faults in the cluster's DNS, and fix them. CoreDNS should have 2 replicas.
  hideDiagnosis: true
  checks:
  - text: CoreDNS has two ready replicas
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: coredns, namespace: kube-system}
      status: {readyReplicas: 2, replicas: 2, updatedReplicas: 2}
  - text: The DNS Service selects the CoreDNS Pods
    expect:
      apiVersion: v1
      kind: Service
      metadata: {name: kube-dns, namespace: kube-system}
      spec:
        selector:
          $pods:
            $atLeast: 1
            $every:
              metadata:
                labels: {k8s-app: kube-dns}
  - text: The Service is reachable by name
    request: {get: 'http://{app}.{ns}/'}
  solution:
  - kubectl get deployments,services,endpointslices -n kube-system -o wide
  - kubectl scale deployment coredns -n kube-system --replicas=2
  - kubectl set selector service kube-dns -n kube-system k8s-app=kube-dns
  wrong:
  - run: |
      kubectl scale deployment coredns -n kube-system --replicas=2
      sleep 10
      kubectl label pods -n kube-system -l k8s-app=kube-dns k8s-app=coredns --overwrite
    rejected: true
next: |
  Pods send DNS queries to the cluster IP of the `kube-dns` Service, which needs ready endpoints like any other Service.
  CoreDNS was scaled to zero, and the selector no longer matched its Pods.
