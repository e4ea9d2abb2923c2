apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: troubleshoot-nodes
  title: Troubleshooting nodes and the control plane
  minutes: 20
  concepts: [kubelet, systemd, crictl, Static Pod, kube-apiserver]
opens: 70s
cluster: {nodes: 2, provider: none, addons: [], controlPlane: node}
seed: 21
timeline:
- {at: 2s, run: "ssh node-2 'systemctl disable --now kubelet'"}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 2
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        nodeSelector: {kubernetes.io/hostname: node-1}
        containers:
        - name: nginx
          image: nginx:1.27
view: {diagram: cluster}
glossary:
  systemd: The service manager of most Linux distributions. It starts the kubelet and the container runtime at boot.
  journal: The log that systemd keeps for its services.
  static Pod: A Pod that the kubelet runs from a file on its node, without needing the API server.
  crictl: A command-line client for the container runtime of one node.
  snapshot: A file with all of etcd's keys at one moment, and so with every API object.
files:
  rotate-ca.sh: |
    ssh node-1 <<'END'
    sed -i 's|pki/ca.crt|pki/ca-new.crt|' /var/lib/kubelet/config.yaml
    systemctl restart kubelet
    END
  tune-scheduler.sh: |
    ssh control-plane <<'END'
    sed -i 's|--leader-elect=true|--leader-election=true|' /etc/kubernetes/manifests/kube-scheduler.yaml
    END
  harden-api.sh: |
    ssh control-plane <<'END'
    sed -i 's|127.0.0.1:2379|127.0.0.1:2380|' /etc/kubernetes/manifests/kube-apiserver.yaml
    END
  back-up.sh: |
    ssh control-plane <<'END'
    cd /etc/kubernetes/pki/etcd
    etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /opt/backup.db
    END
steps:
- name: inspect
  text: |
    # Look at a NotReady node

    kubectl shows what the components report. When a component is down, it reports nothing, and you have to look on
    its node. This cluster has such a problem:

    - `kubectl get nodes`{run}
    - `kubectl describe node node-2 | grep -A8 Conditions`{run}

    "Kubelet stopped posting node status" doesn't say why. The kubelet isn't a Pod. It's a service that **systemd**
    runs, so ask systemd on that node:

    - `ssh node-2 systemctl status kubelet`{run}

    Read two lines. `Active` says whether the service runs now. `Loaded` says whether it's `enabled`, which means that
    it starts at boot.
  predict: {ask: "Which node's kubelet has stopped reporting?", pick: node, answer: node-2}
  checks:
  - ran: ssh node-2
    text: You logged in to node-2
  hints:
  - {after: 60s, text: "`ssh NODE COMMAND` runs one command on a node. `ssh NODE` opens a shell there, and `exit` closes it."}
  - when: {ran: ssh node-1}
    text: node-1 is Ready. Log in to the node that isn't.
  solution: [ssh node-2 systemctl status kubelet || true]
  alternatives:
  - [ssh node-2 journalctl -u kubelet -n 5]
  wrong:
  - {run: ssh node-1 systemctl status kubelet, hint: node-1 is Ready}
  accepted:
  - {change: change action 1 *, reason: "The learner may log in first, and then inspect the node with any command."}
- name: start
  text: |
    # Your turn: bring node-2 back

    Make node-2 Ready, and make sure that it's also Ready after its next reboot.

    `systemctl` has the commands `start`, `stop`, `restart`, `enable` and `disable`. On a real node, put `sudo` in front.
  checks:
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-2}, status: {conditions: [{type: Ready, status: "True"}]}}
    text: node-2 is Ready
    why: Its kubelet isn't reporting.
  - script: ssh node-2 systemctl is-enabled kubelet
    text: The kubelet starts at boot
    why: The service is disabled.
  hints:
  - {after: 60s, text: "Which of the commands affect the service now, and which affect the next boot?"}
  - when: {component: {name: kubelet, node: node-2, is: running}}
    text: The kubelet runs, but a disabled service stays stopped after a reboot. Enable it, too.
  solution: [ssh node-2 sudo systemctl enable --now kubelet]
  alternatives:
  - ["ssh node-2 'systemctl restart kubelet && systemctl enable kubelet'"]
  wrong:
  - {run: ssh node-2 systemctl start kubelet, hint: The kubelet runs}
- name: break-kubelet
  text: |
    # Break the kubelet's configuration

    systemd starts the kubelet with flags that name its files:

    - `ssh node-1 systemctl cat kubelet`{run}

    `--kubeconfig` says where the API server is. `--config` names the file with the kubelet's settings:

    ```yaml
    apiVersion: kubelet.config.k8s.io/v1beta1
    kind: KubeletConfiguration
    authentication:
      x509:
        clientCAFile: /etc/kubernetes/pki/ca.crt # (1)
    containerRuntimeEndpoint: unix:///run/containerd/containerd.sock # (2)
    staticPodPath: /etc/kubernetes/manifests # (3)
    ```

    1. The CA that clients such as the API server are checked against.
    2. The container runtime's socket.
    3. The directory with static Pod manifests.

    The kubelet reads this file only when it starts. A colleague wrote a script that changes it. Run the script
    without reading it, and wait about a minute:

    - `bash rotate-ca.sh`{run}
    - `kubectl get nodes --watch`{run}
  checks:
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-1}, status: {conditions: [{type: Ready, status: Unknown}]}}
    text: node-1 is NotReady
    why: A node is NotReady after 50 seconds without a heartbeat.
  hints:
  - {after: 90s, text: "Run the script first. The 50 seconds start with the kubelet's last heartbeat."}
  solution: [bash rotate-ca.sh]
- name: fix-kubelet
  hideDiagnosis: true
  text: |
    # Diagnose: the kubelet keeps exiting

    This time, `systemctl status` says `activating (auto-restart)`: the kubelet exits, and systemd starts it again every
    ten seconds. A service's output is in the **journal**:

    - `ssh node-1 journalctl -u kubelet -n 8`{run}

    Find the cause and make node-1 Ready. To edit a file, log in with `ssh node-1`, and use `nano` or `vim` there.
  checks:
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-1}, status: {conditions: [{type: Ready, status: "True"}]}}
    hold: 5s
    text: node-1 is Ready
    why: Its kubelet isn't reporting.
  hints:
  - {after: 60s, text: "Which file does the line with `command failed` name? Does that file exist?"}
  - {after: 150s, text: "Compare `clientCAFile` in `/var/lib/kubelet/config.yaml` with `ssh node-1 ls /etc/kubernetes/pki`{run}"}
  - when: {ran: ssh node-1 systemctl restart}
    text: A restart doesn't help while the configuration is wrong. The journal shows the latest error.
  solution: ["ssh node-1 \"sed -i s/ca-new.crt/ca.crt/ /var/lib/kubelet/config.yaml\""]
  alternatives:
  - [ssh node-1 cp /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/ca-new.crt]
  wrong:
  - {run: ssh node-1 systemctl restart kubelet, hint: A restart doesn't help}
  quiz:
    ask: What happened to the `web` containers on node-1 while its kubelet was down?
    options:
    - They stopped, because the kubelet is their parent process.
    - They kept running under the container runtime.
    - They moved to node-2 as soon as node-1 was NotReady.
    answer: 1
    explain:
    - The container runtime runs them, and it's a separate service.
    - Nothing would have restarted them after a crash, though.
    - By default, Pods are evicted only after five minutes, and containers never move.
- name: break-scheduler
  text: |
    # Break the scheduler

    kubeadm runs each control plane component as a **static Pod**, from a file in `/etc/kubernetes/manifests` on the
    control plane node. This is the start of `kube-scheduler.yaml`:

    ```yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: kube-scheduler
      namespace: kube-system
    spec:
      containers:
      - name: kube-scheduler
        image: registry.k8s.io/kube-scheduler:v1.36.2
        command: # (1)
        - kube-scheduler
        - --kubeconfig=/etc/kubernetes/scheduler.conf # (2)
    ```

    1. A component is configured with flags. When the file changes, the kubelet replaces the Pod.
    2. A file that a flag names must also be mounted from the node, with a `hostPath` volume.

    Run your colleague's next script, then ask for another replica:

    - `bash tune-scheduler.sh`{run}
    - `sleep 5; kubectl scale deployment web --replicas=3`{run}
    - `kubectl get pods`{run}
  checks:
  - component: {name: kube-scheduler, is: stopped}
    text: The scheduler is down
    why: Run the script first.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, spec: {nodeName: null}}
    hold: 5s
    text: A web Pod is Pending
    why: Every web Pod has a node. Scale the Deployment up.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 3}}
    text: web has three desired replicas
  hints:
  - {after: 60s, text: "Only a Pod that is created after the scheduler stopped stays Pending."}
  solution: [bash tune-scheduler.sh, "sleep 5; kubectl scale deployment web --replicas=3"]
- name: fix-scheduler
  hideDiagnosis: true
  text: |
    # Diagnose: a Pod is Pending without events

    A scheduler that can't place a Pod says why in a FailedScheduling event. This Pod has no events at all, so no
    scheduler has seen it.

    The API server still works, so kubectl can show you the components in `kube-system` and their logs. Find the cause,
    and get the scheduler running.
  checks:
  - component: {name: kube-scheduler, is: running}
    hold: 5s
    text: The scheduler is running
    why: The scheduler is still down.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, spec: {nodeName: null}}
    atLeast: 0
    atMost: 0
    text: Every web Pod has a node
    why: A Pod is still waiting for the scheduler.
  hints:
  - {after: 60s, text: "Why does its container exit? `kubectl logs -n kube-system kube-scheduler-control-plane`{run}"}
  - {after: 150s, text: "The flag is called `--leader-elect`. Correct it in the manifest on the node `control-plane`."}
  - when: {ran: kubectl delete pod}
    text: Deleting a Pod doesn't change a static Pod's manifest. Edit the file on the node.
  solution: [ssh control-plane sed -i s/leader-election/leader-elect/ /etc/kubernetes/manifests/kube-scheduler.yaml]
  alternatives:
  - [ssh control-plane sed -i /leader-election/d /etc/kubernetes/manifests/kube-scheduler.yaml]
  wrong:
  - {run: kubectl delete pod -n kube-system kube-scheduler-control-plane, hint: Deleting a Pod doesn't change}
- name: break-api
  text: |
    # Work without kubectl

    The last script changes the API server. Afterward, kubectl can't tell you anything:

    - `bash harden-api.sh`{run}
    - `kubectl get pods`{run}

    **crictl** needs no API server, because it asks the node's container runtime. Without `-a`, it hides containers
    that have exited, and those are the ones you're looking for. The new kube-apiserver runs for 20 seconds before it exits:

    - `ssh control-plane crictl ps -a`{run}
  checks:
  - component: {name: kube-apiserver, is: stopped}
    hold: 25s
    text: The API server is down
    why: Run the script, then give the new container time to fail.
  hints:
  - {after: 60s, text: "Run the script. The new kube-apiserver container exits after 20 seconds."}
  solution: [bash harden-api.sh]
- name: fix-api
  hideDiagnosis: true
  text: |
    # Your turn: restore the API server

    Find out why the kube-apiserver container exits, and fix it. `crictl logs ID` prints a container's log.

    If you back up a manifest first, keep the copy outside `/etc/kubernetes/manifests`. The kubelet reads every file there.
  checks:
  - component: {name: kube-apiserver, is: running}
    hold: 10s
    text: The API server is running
    why: kubectl still gets "connection refused".
  hints:
  - {after: 60s, text: "Take the ID of an exited kube-apiserver container. Which address can't it reach?"}
  - {after: 150s, text: "Compare `--etcd-servers` in `kube-apiserver.yaml` with `--listen-client-urls` in `etcd.yaml`."}
  - when: {ran: systemctl restart}
    text: The kubelet is fine. It keeps starting the container exactly as the manifest describes it.
  solution: [ssh control-plane sed -i s/:2380/:2379/ /etc/kubernetes/manifests/kube-apiserver.yaml]
  alternatives:
  - [ssh control-plane sed -i s/127.0.0.1:2380/localhost:2379/ /etc/kubernetes/manifests/kube-apiserver.yaml]
  wrong:
  - {run: ssh control-plane systemctl restart kubelet, hint: The kubelet is fine}
  quiz:
    ask: After an edit, `crictl ps -a` shows no kube-apiserver container at all. Where do you look next?
    options:
    - In the kubelet's journal on that node
    - In the events of the kube-system namespace
    - In the log of the etcd container
    answer: 0
    explain:
    - The kubelet logs a manifest that it can't parse, and an image that it can't pull.
    - Events are stored through the API server, which is down.
    - etcd knows nothing about a client that never started.
- name: restore
  text: |
    # Your turn: restore etcd

    Lost objects can't be repaired on a node, but a **snapshot** of etcd brings them back. Save one as `/opt/backup.db`
    on `control-plane`, then delete the `web` Deployment:

    - `bash back-up.sh && kubectl delete deployment web`{run}

    Get the original Deployment back, working on `control-plane`:

    1. `etcdutl snapshot restore FILE --data-dir DIRECTORY` unpacks a snapshot into a new directory, such as
       `/var/lib/etcd-restored`. That doesn't affect the running etcd.
    2. etcd's manifest, `/etc/kubernetes/manifests/etcd.yaml`, mounts its data from the node. Make this volume use your
       directory, and wait for the new Pod:

    ```
    volumes:
    - name: etcd-data
      hostPath:
        path: /var/lib/etcd
    ```
  checks:
  - history: {event: Deleted, kind: Deployment, name: web}
    text: The web Deployment was deleted
    why: Save the snapshot and delete the Deployment first.
  - all:
    - history: {event: Added, kind: Deployment, name: web}
    - component: {name: kube-apiserver, is: running}
    - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, $original: true}, status: {readyReplicas: {$atLeast: 1}}}
    hold: 10s
    text: The original web Deployment is back, with ready Pods
    why: etcd isn't running with the snapshot's data yet.
  hints:
  - {after: 90s, text: "Does your directory have a `member` subdirectory? Which path on the node does `/etc/kubernetes/manifests/etcd.yaml` mount?"}
  - {after: 180s, text: "Change only `path` under `hostPath`. `--data-dir` and `mountPath` are paths inside the container, and must match each other."}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, $original: false}}}
    text: That's a new Deployment with the same name. Only the snapshot has the original.
  - when: {expect: {apiVersion: v1, kind: Node, metadata: {name: node-1, $original: false}}}
    text: etcd started with an empty directory, so the cluster is empty. Its `--data-dir` must be the mount of the directory that you restored.
  solution:
  - bash back-up.sh && kubectl delete deployment web
  - ssh control-plane etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-restored
  - "ssh control-plane \"sed -i 's|path: /var/lib/etcd$|path: /var/lib/etcd-restored|' /etc/kubernetes/manifests/etcd.yaml\""
  alternatives:
  - - bash back-up.sh && kubectl delete deployment web
    - ssh control-plane mv /etc/kubernetes/manifests/etcd.yaml /tmp/
    - ssh control-plane mv /var/lib/etcd /var/lib/etcd-old
    - ssh control-plane etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd
    - ssh control-plane mv /tmp/etcd.yaml /etc/kubernetes/manifests/
  wrong:
  - run: kubectl delete deployment web && sleep 2 && kubectl create deployment web --image=nginx:1.27 --replicas=2
    hint: That's a new Deployment
  - run: ssh control-plane sed -i s,data-dir=/var/lib/etcd,data-dir=/var/lib/etcd-restored, /etc/kubernetes/manifests/etcd.yaml
    hint: etcd started with an empty directory
next: |
  # Recap

  - For a NotReady node, ask **systemd** about the kubelet with `systemctl status`, and read its **journal** with
    `journalctl -u kubelet`. Its settings are in `/var/lib/kubelet/config.yaml`.
  - A control plane component is a **static Pod**. Fix it by editing its file in `/etc/kubernetes/manifests`.
  - While the API server works, read a component's log with `kubectl logs`. Otherwise, use **crictl** on the node.
  - If there's no container, the kubelet's journal says why.
  - To restore a **snapshot**, unpack it into a new directory with `etcdutl`, and start etcd with that directory.
    Every later change is lost.

  The simulator checks the flags, files and addresses that a component starts with, but most valid flags have no effect.
  To practice kubeadm or upgrades, you need a real cluster.

  In the Kubernetes documentation:

  - [Troubleshooting Clusters](https://kubernetes.io/docs/tasks/debug/debug-cluster/)
  - [Debugging Kubernetes nodes with crictl](https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/)
  - [Set Kubelet Parameters Via A Configuration File](https://kubernetes.io/docs/tasks/administer-cluster/kubelet-config-file/)
  - [Operating etcd clusters for Kubernetes](https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/)
