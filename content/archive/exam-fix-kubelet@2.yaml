apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-fix-kubelet, title: Repair a NotReady node, minutes: 8}
opens: 80s
view: {diagram: cluster}
variants:
  node: [node-1, node-2]
  fault:
  - {file: /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf, good: /usr/bin/kubelet, bad: /usr/local/bin/kubelet}
  - {file: /etc/kubernetes/kubelet.conf, good: ':6443', bad: ':6553'}
  - {file: /var/lib/kubelet/config.yaml, good: containerd.sock, bad: cri-dockerd.sock}
cluster:
  nodes: 2
  provider: none
  addons: [dns]
seed: 1
timeline:
- at: 10s
  run: ssh {node} 'sed -i s,{fault.good},{fault.bad}, {fault.file}; systemctl daemon-reload; systemctl restart kubelet'
steps:
- name: task
  text: |
    One node has been NotReady since a configuration change. You can log in to each node with `ssh`.

    - Write the path of the file with the mistake to `~/cause.txt`.
    - Correct the mistake, so that the node is Ready.
  hideDiagnosis: true
  checks:
  - text: cause.txt names the file
    script: cat ~/cause.txt
    output: '{fault.file}'
  - text: The mistake is corrected, and both nodes are Ready
    all:
    - expect:
        apiVersion: v1
        kind: Node
        status:
          conditions:
          - {type: Ready, status: 'True'}
      atLeast: 2
    - script: '! ssh {node} cat {fault.file} | grep ''^[^#]*{fault.bad}'''
  solution:
  - ssh {node} journalctl -u kubelet -n 5
  - echo {fault.file} > ~/cause.txt
  - ssh {node} 'sed -i s,{fault.bad},{fault.good}, {fault.file}; systemctl daemon-reload; systemctl restart kubelet'
  wrong:
  - run: echo /etc/hosts >> ~/cause.txt
    afterSolution: true
    rejected: true
next: |
  `systemctl status kubelet` and `journalctl -u kubelet` show why the kubelet exits or can't register, and
  `systemctl cat kubelet` lists the files that configure it. After you change a unit file, run `systemctl daemon-reload`.
