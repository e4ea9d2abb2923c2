apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: gp2
provisioner: kubernetes.io/aws-ebs
parameters: {type: gp2, fsType: ext4}
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
