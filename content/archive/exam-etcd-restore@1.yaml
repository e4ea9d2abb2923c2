apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-etcd-restore, title: Restore etcd from a snapshot, minutes: 8}
opens: 70s
view: {diagram: cluster}
variants:
  app: [orders, billing, catalog]
  backup:
  - {early: a, late: b}
  - {early: b, late: a}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
  controlPlane: node
seed: 1
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
timeline:
- at: 30s
  run: >-
    ssh control-plane 'cd /etc/kubernetes/pki/etcd &&
    etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /opt/backup-{backup.early}.db'
- at: 35s
  run: kubectl delete deployment {app}
- at: 45s
  run: >-
    ssh control-plane 'cd /etc/kubernetes/pki/etcd &&
    etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /opt/backup-{backup.late}.db'
steps:
- name: task
  text: |
    The Deployment `{app}` was deleted by mistake. The node `control-plane` has two snapshots of etcd in `/opt`: one from
    before the deletion, and one from after it. You can log in to the node with `ssh`.

    - Restore the cluster from the snapshot that has the Deployment. Don't recreate the Deployment.
    - Its Pods must be running again.
  hideDiagnosis: true
  checks:
  - text: The API server has the original Deployment
    script: kubectl get deployment {app} -o jsonpath='{.metadata.creationTimestamp}' | grep -q T00:00:[012]
  - text: Two of its Pods are running
    script: >-
      kubectl get deployment {app} -o jsonpath='{.metadata.creationTimestamp}' | grep -q T00:00:[012] &&
      for pod in $(kubectl get pods -l app={app} -o name); do kubectl exec $pod -- echo running; done | grep -c running
    output: "2"
  solution:
  - ssh control-plane 'etcdutl snapshot status /opt/backup-a.db; etcdutl snapshot status /opt/backup-b.db'
  - ssh control-plane etcdutl snapshot restore /opt/backup-{backup.early}.db --data-dir /var/lib/etcd-restored
  - "ssh control-plane \"sed -i 's|path: /var/lib/etcd$|path: /var/lib/etcd-restored|' /etc/kubernetes/manifests/etcd.yaml\""
  alternatives:
  - - ssh control-plane etcdutl snapshot restore /opt/backup-{backup.early}.db --data-dir /srv/etcd --bump-revision 1000000000 --mark-compacted
    - ssh control-plane sed -i s,/var/lib/etcd,/srv/etcd, /etc/kubernetes/manifests/etcd.yaml
  wrong:
  - run: kubectl create deployment {app} --image=nginx:1.27 --replicas=2
    rejected: true
  - run: ssh control-plane etcdutl snapshot restore /opt/backup-{backup.early}.db --data-dir /var/lib/etcd-restored
    rejected: true
  - run: >-
      ssh control-plane 'etcdutl snapshot restore /opt/backup-{backup.late}.db --data-dir /srv/etcd &&
      sed -i s,/var/lib/etcd,/srv/etcd, /etc/kubernetes/manifests/etcd.yaml'
    rejected: true
next: |
  `etcdutl snapshot status` shows each snapshot's revision, and the lower one is older. `etcdutl snapshot restore` only
  writes a new data directory. The cluster changes when etcd's static Pod starts with it, so edit the `hostPath` in
  `/etc/kubernetes/manifests/etcd.yaml`.
