# One log collector per node, with access to that node's /var/log. The toleration includes control
# plane nodes.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: fluentd-elasticsearch
  namespace: kube-system
  labels:
    k8s-app: fluentd-logging
spec:
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      name: fluentd-elasticsearch
  template:
    metadata:
      labels:
        name: fluentd-elasticsearch
    spec:
      containers:
      - name: fluentd-elasticsearch
        image: quay.io/fluentd_elasticsearch/fluentd:v5.0.1
        volumeMounts:
        - name: node-logs
          mountPath: /var/log
      volumes:
      - name: node-logs
        hostPath:
          path: /var/log
      tolerations:
      - key: node-role.kubernetes.io/control-plane
        operator: Exists
