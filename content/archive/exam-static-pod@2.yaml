apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-static-pod, title: Run a static Pod, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  node: [node-2, node-1]
  app: [beacon, gauge]
  directory: [/etc/kubelet.d, /opt/static-pods]
cluster:
  nodes: 2
  provider: none
  addons: [dns]
seed: 1
timeline:
- at: 5s
  run: ssh {node} 'sed -i s,/etc/kubernetes/manifests,{directory}, /var/lib/kubelet/config.yaml; systemctl restart kubelet'
steps:
- name: task
  text: |
    The node `{node}` needs a Pod that keeps running even when the control plane is down. You can log in to it with `ssh`.

    Create a static Pod named `{app}` on that node, in the namespace `default`, with the image `nginx:1.27`. Don't change the
    kubelet's configuration.
  checks:
  - text: The static Pod is running
    expect:
      apiVersion: v1
      kind: Pod
      metadata:
        name: '{app}-{node}'
        annotations: {kubernetes.io/config.source: file}
        ownerReferences:
        - {kind: Node}
      spec:
        nodeName: '{node}'
        containers:
        - {image: 'nginx:1.27'}
      status: {phase: Running}
  - text: The kubelet's static Pod directory is unchanged
    script: ssh {node} cat /var/lib/kubelet/config.yaml
    output: {staticPodPath: '{directory}'}
    keep: true
  solution:
  - ssh {node} grep staticPodPath /var/lib/kubelet/config.yaml
  - kubectl run {app} --image=nginx:1.27 --dry-run=client -o yaml > {app}.yaml
  - ssh {node} mkdir -p {directory}
  - scp {app}.yaml {node}:{directory}/
  wrong:
  - run: kubectl run {app}-{node} --image=nginx:1.27 --annotations=kubernetes.io/config.source=file --overrides='{"spec":{"nodeName":"{node}"}}'
    rejected: true
next: |
  `staticPodPath` in the kubelet's configuration file names the directory, which isn't always `/etc/kubernetes/manifests`.
  The mirror Pod's name ends with the node's name.
