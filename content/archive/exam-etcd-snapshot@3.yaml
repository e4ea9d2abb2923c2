apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-etcd-snapshot, title: Back up etcd, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  name: [before-upgrade, weekly, migration]
cluster:
  nodes: 2
  provider: none
  addons: [dns]
  controlPlane: node
seed: 1
steps:
- name: task
  text: |
    etcd runs as a static Pod on the node `control-plane`. You can log in to each node with `ssh`.

    - On that node, save a snapshot of etcd as `/opt/{name}.db`.
    - Copy the snapshot to `/srv/backups/{name}.db` on `node-2`.
  checks:
  - text: control-plane has a valid snapshot
    script: ssh control-plane etcdutl snapshot status /opt/{name}.db
  - text: node-2 has a valid snapshot
    script: ssh node-2 etcdutl snapshot status /srv/backups/{name}.db
  solution:
  - ssh control-plane grep -e -file= /etc/kubernetes/manifests/etcd.yaml
  - >-
    ssh control-plane 'cd /etc/kubernetes/pki/etcd &&
    etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /opt/{name}.db'
  - ssh node-2 mkdir -p /srv/backups
  - scp control-plane:/opt/{name}.db node-2:/srv/backups/
  wrong:
  - run: ssh node-2 'echo backup > /srv/backups/{name}.db'
    afterSolution: true
    rejected: true
next: |
  etcd accepts only clients with a certificate from its own CA. Its manifest names the files: `--trusted-ca-file`,
  `--cert-file` and `--key-file`. Check a snapshot with `etcdutl snapshot status` before you rely on it.
