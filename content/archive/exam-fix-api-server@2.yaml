apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-fix-api-server, title: Restore the API server, minutes: 8}
opens: 70s
view: {diagram: cluster}
variants:
  fault:
  - {good: authorization-mode, bad: authorisation-mode}
  - {good: apiserver.key, bad: api-server.key}
  - {good: 'apiserver:v1.36.2', bad: 'apiserver:v1.63.2'}
  - {good: 'etcd/ca.crt', bad: 'etcd/../ca.crt'}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
  controlPlane: node
seed: 1
timeline:
- at: 30s
  run: ssh control-plane sed -i s,{fault.good},{fault.bad}, /etc/kubernetes/manifests/kube-apiserver.yaml
steps:
- name: task
  text: |
    Since an edit on the node `control-plane`, every kubectl command fails. You can log in to the node with `ssh`.

    - Get the API server running again. It must keep using Node and RBAC authorization.
    - Then create a namespace named `recovered`.
  hideDiagnosis: true
  checks:
  - text: The API server runs with Node and RBAC authorization
    script: kubectl get nodes > /dev/null && grep '^[^#]*--authorization-mode' /etc/kubernetes/manifests/kube-apiserver.yaml | grep -o 'mode=[A-Za-z,]*'
    output: {$anyOf: ['mode=Node,RBAC', 'mode=RBAC,Node']}
  - text: The namespace recovered exists
    expect:
      apiVersion: v1
      kind: Namespace
      metadata: {name: recovered}
  solution:
  - ssh control-plane 'crictl ps -a; journalctl -u kubelet -n 5'
  - ssh control-plane sed -i s,{fault.bad},{fault.good}, /etc/kubernetes/manifests/kube-apiserver.yaml
  - until kubectl create namespace recovered; do sleep 5; done
  wrong:
  - run: ssh control-plane sed -i s/mode=Node,RBAC/mode=Node,RBAC,AlwaysAllow/ /etc/kubernetes/manifests/kube-apiserver.yaml
    afterSolution: true
    rejected: true
next: |
  Without the API server, use `crictl ps -a` and `crictl logs` on the node. If there's no container, the kubelet's journal
  shows why: an invalid manifest, or an image that it can't pull.
