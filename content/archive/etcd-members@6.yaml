apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: etcd-members
  title: "Highly available etcd: leaders and quorum"
  minutes: 15
  concepts: [etcd, Quorum, Leader election, Raft]
cluster: {nodes: 2, provider: none, addons: [dns], etcd: 3}
seed: 5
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
        containers:
        - name: nginx
          image: nginx:1.27
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    type: NodePort
    selector: {app: web}
    ports:
    - {port: 80, nodePort: 30080}
view: {diagram: cluster}
glossary:
  members: The etcd processes that together form one etcd cluster.
  Raft: The consensus algorithm that etcd uses to elect a leader and replicate writes.
  quorum: More than half of all members, which is the number needed to elect a leader or commit a write.
  network partition: A failure in which groups of running machines can't reach each other.
  static Pod: A Pod that the kubelet runs from a file on its node, without needing the API server.
steps:
- name: members
  view: {diagram: inside-etcd}
  text: |
    # Three members, one leader

    If etcd is down, so is the Kubernetes API. A highly available cluster therefore runs several etcd **members**. They
    use the **Raft** algorithm to elect a **leader**, which replicates each write to the **followers**.

    kubeadm runs each member as a **static Pod**, which the kubelet starts from a file because there's no API yet. This
    excerpt of `/etc/kubernetes/manifests/etcd.yaml` is only for reading:

    ```yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: etcd
      namespace: kube-system
    spec:
      hostNetwork: true
      containers:
      - name: etcd
        image: registry.k8s.io/etcd:3.6.5-0
        command:
        - etcd
        - --name=etcd-1
        - --data-dir=/var/lib/etcd # (1)
        - --advertise-client-urls=https://etcd-1:2379 # (2)
        - --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380 # (3)
    ```

    1. Each member keeps a full copy of the data.
    2. The API server connects on port 2379.
    3. The members talk to each other on port 2380.

    In this cluster, the members run outside the nodes. Find the leader, and note the RAFT TERM:

    - `etcdctl endpoint status --cluster -w table`{run}
  checks:
  - ran: etcdctl endpoint status
    succeeded: true
    text: You looked up the leader
    why: The status command hasn't been run yet.
  hints:
  - {after: 60s, text: "Run the command and read the IS LEADER column."}
  solution: [etcdctl endpoint status --cluster -w table]
  accepted:
  - {change: drop action 1 -*, reason: The step only reads. Every form of the status command shows whether a member leads.}
  - {change: change action 1 table, reason: Every output format shows whether a member leads.}
- name: one
  view: {diagram: inside-etcd}
  text: |
    # Lose the leader

    A write is committed once a **quorum** has it: more than half of the members, here two of three. Stop the leader's
    process, then write something:

    - `Unplug etcd-1`{do}
    - `kubectl scale deployment web --replicas=3`{run}
    - `etcdctl endpoint status --cluster -w table`{run}

    The followers stopped receiving heartbeats and held an election, which raised the term. At most, you noticed a short delay.
  checks:
  - part: {name: etcd-1, is: stopped}
    text: etcd-1 is stopped
    why: etcd-1 is still running.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 3}, status: {readyReplicas: 3}}
    text: Three web Pods are ready
    why: "Ready Pods: {readyReplicas} of 3."
  hints:
  - when: {part: {name: etcd-2, is: stopped}}
    text: "Stop only the leader for now: `Plug in etcd-2`{do}"
  - {after: 60s, text: "Stop etcd-1 first, so that the write has to go through a new leader."}
  solution:
  - {fail: {component: etcd-1}}
  - kubectl scale deployment web --replicas=3
  wrong:
  - {fail: {component: etcd-2}, hint: Stop only the leader}
- name: two
  text: |
    # Lose quorum

    Stop a second member. Try a write, and give it a few seconds to time out. Then send a request to the application:

    - `Unplug etcd-2`{do}
    - `kubectl create configmap late`{run}
    - `curl http://172.18.0.11:30080/`{run}
  predict: {ask: "Only one component talks to etcd and will report the failure. Which one?", pick: part, answer: kube-apiserver}
  checks:
  - part: {name: etcd-2, is: stopped}
    text: etcd-2 is stopped, too
    why: etcd-2 is still running.
  - ran: kubectl create
    text: You attempted a write
    why: Try a write while two members are down.
  hints:
  - {after: 60s, text: "The write is meant to fail with `etcdserver: request timed out`."}
  solution:
  - {fail: {component: etcd-2}}
  - kubectl create configmap late
  accepted:
  - {change: change action 2 late, reason: Any write shows the timeout.}
  quiz:
    ask: What still works without quorum?
    options:
    - Reads such as kubectl get, but no writes
    - Reads and writes, only more slowly
    - Traffic to Pods that are already running
    answer: 2
    explain:
    - Ordinary API reads fail too, because a lone member can't confirm that its data is current.
    - A write can't be committed by one member of three, however long you wait.
    - The nodes keep their containers and iptables rules without the control plane.
- name: back
  view: {diagram: inside-etcd}
  text: |
    # Restore the members

    The second member restores quorum. The third then gets the writes that it missed from the leader:

    - `Plug in etcd-2`{do}
    - `Plug in etcd-1`{do}
    - `etcdctl endpoint status --cluster -w table`{run}

    After a moment, all three show the same RAFT INDEX. A write that timed out may still be committed now, so check
    before you repeat one.
  checks:
  - script: etcdctl endpoint health --cluster
    text: All three members are healthy
    why: At least one member doesn't respond.
  hints:
  - when: {part: {name: etcd-1, is: stopped}}
    after: 30s
    text: "Two members are enough to write, but they can't survive another failure. Start etcd-1, too."
  - {after: 60s, text: "See which member is missing: `etcdctl endpoint health --cluster`{run}"}
  solution:
  - {mend: {component: etcd-2}}
  - {mend: {component: etcd-1}}
  quiz:
    ask: Three members tolerate one failure. How many do four members tolerate?
    options:
    - One, because quorum is three
    - Two, because half is enough
    - Three, because each has all the data
    answer: 0
    explain:
    - A fourth member adds no fault tolerance, which is why etcd clusters have three or five.
    - If half were enough, two halves could accept conflicting writes.
    - Having the data isn't enough, because every write needs a quorum.
- name: split
  view: {diagram: inside-etcd}
  text: |
    # Partition the network

    In a **network partition**, every member is running but they can't all reach each other. Keep only etcd-1 on the
    API server's side, and put the other two on the far side:

    - `Partition etcd-2`{do}
    - `Partition etcd-3`{do}
    - `kubectl create configmap lost`{run}

    Look at the diagram. Which side has a leader?
  checks:
  - script: etcdctl endpoint status --cluster -w table | grep -q 'no leader'
    hold: 5s
    text: The API server's side has no leader
    why: That side still has a leader.
  hints:
  - {after: 60s, text: "With only one member partitioned, the API server's side still has quorum. Partition both."}
  solution:
  - {fail: {link: etcd-2}}
  - {fail: {link: etcd-3}}
  quiz:
    ask: etcd-1 is running and has a copy of the data. Why doesn't it accept writes?
    options:
    - It discards its data when it loses contact with the leader.
    - The other two members could be committing different writes.
    - Only an administrator can promote it to be the leader.
    answer: 1
    explain:
    - The member keeps its data and catches up later.
    - Requiring a quorum prevents split brain, in which two sides hold conflicting states.
    - Elections are automatic, but a candidate needs the votes of a quorum.
- name: join
  hideDiagnosis: true
  text: |
    # Diagnose: get the API back

    You're on call, and kubectl is timing out. Use `etcdctl endpoint` to see the outage as the API server does: which
    members are unreachable, and what does the remaining one report?

    Then repair the network with **Break something** above the diagram until every member is healthy. Prove that writes work
    by creating a ConfigMap named `again`.
  checks:
  - script: etcdctl endpoint health --cluster
    text: All three members are healthy
    why: At least one member is unreachable.
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: again}}
    text: The again ConfigMap exists
    why: The ConfigMap hasn't been stored yet.
  hints:
  - {after: 60s, text: "Read the ERRORS column and the lines around the table: `etcdctl endpoint status --cluster -w table`{run}"}
  - {after: 120s, text: "The processes are fine, so restarting them won't help: `Reconnect etcd-2`{do} and `Reconnect etcd-3`{do}"}
  - when: {part: {name: etcd-1, is: stopped}}
    text: "etcd-1 isn't at fault. It only lacks a quorum: `Plug in etcd-1`{do}"
  solution:
  - {mend: {link: etcd-2}}
  - {mend: {link: etcd-3}}
  - kubectl create configmap again
  alternatives:
  - [{mend: {link: etcd-3}}, {mend: {link: etcd-2}}, sleep 5, {apply: "{apiVersion: v1, kind: ConfigMap, metadata: {name: again}}"}]
  wrong:
  - {fail: {component: etcd-1}, hint: etcd-1 isn't at fault}
- name: maintenance
  view: {diagram: inside-etcd}
  text: |
    # Your turn: maintenance without downtime

    The etcd machines need an operating system update. Take as many members out of service as you can without losing
    quorum. While they're out, scale `web` to four replicas.
  checks:
  - script: "! etcdctl endpoint health --cluster"
    hold: 5s
    text: Maintenance is under way
    why: All three members are still in service.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 4}, status: {readyReplicas: 4}}
    text: Four web Pods are ready
    why: "Ready Pods: {readyReplicas} of 4."
  - script: etcdctl endpoint status --cluster -w table | grep -q true
    keep: true
    text: The API server can reach a leader
    why: Too many members are out of service.
  hints:
  - {after: 60s, text: "How many of three members form a quorum? You can spare the rest."}
  - {after: 120s, text: "Unplug one member with its switch in the diagram. Choosing a follower avoids an election."}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: 4}}}
    after: 20s
    text: The write worked. Exactly one member should be out of service.
  solution:
  - {fail: {component: etcd-1}}
  - kubectl scale deployment web --replicas=4
  alternatives:
  - [{fail: {link: etcd-3}}, sleep 5, kubectl scale deployment web --replicas=4]
  wrong:
  - {run: kubectl scale deployment web --replicas=4, hint: The write worked}
next: |
  # Recap

  - etcd **members** use **Raft** to elect a leader, and commit a write once a **quorum** has it.
  - Three members tolerate one failure and five tolerate two. An even number adds nothing.
  - Without quorum, API reads and writes fail, but running Pods keep serving.
  - In a **network partition**, at most one side has quorum, so there's never anything to merge.
  - Replication isn't a backup: an accidental delete is replicated, too.

  To practice setting up a highly available control plane with kubeadm, replacing a member or upgrading, you need a
  real cluster.

  In the Kubernetes documentation:

  - [Operating etcd clusters for Kubernetes](https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/)
  - [Options for Highly Available Topology](https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/)
