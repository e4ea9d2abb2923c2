apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: restore}
cluster: {nodes: 1, provider: none, addons: [], controlPlane: node}
seed: 1
timeline:
- {at: 30s, run: kubectl create configmap berths --from-literal=free=4 && etcdctl snapshot save backup.db}
- {at: 35s, run: kubectl delete configmap berths && etcdutl snapshot restore backup.db --data-dir /var/lib/restored}
- {at: 40s, run: "sed -i s,/var/lib/etcd,/var/lib/restored, /etc/kubernetes/manifests/etcd.yaml"}
