apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: etcd-members
  title: Three members of etcd
  minutes: 8
  concepts: [etcd, Majority, Leader]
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
steps:
- name: one
  text: |
    # Lose one

    A cluster that loses etcd has lost its memory. So etcd runs three times here, as three **members**. One of them
    **leads**, and a write counts once two of the three have it.

    Take the leader away, and then write something:

    - `Unplug etcd-1`{do}
    - `kubectl scale deployment web --replicas=3`{run}
    - `etcdctl endpoint status --cluster -w table`{run}

    The other two have elected a new leader. All that you noticed was a short wait.
  checks:
  - part: {name: etcd-1, is: stopped}
    text: etcd-1 is unplugged
    why: It still runs.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: 3}}
    text: Three pods run
    why: "{readyReplicas} of 3 are ready."
  hints:
  - when: {part: {name: etcd-2, is: stopped}}
    text: "One at a time, and the leader first: `Plug in etcd-2`{do}"
  - {after: 60s, text: "First `Unplug etcd-1`{do}, then `kubectl scale deployment web --replicas=3`{run}"}
  solution:
  - {fail: {component: etcd-1}}
  - kubectl scale deployment web --replicas=3
  wrong:
  - {fail: {component: etcd-2}, hint: One at a time}
- name: two
  text: |
    # Lose two

    One of three is no **majority**. Try to write, and wait some seconds for the answer. Then ask the pods:

    - `Unplug etcd-2`{do}
    - `kubectl create configmap late`{run}
    - `curl http://172.18.0.11:30080/`{run}
  predict: {ask: "Only one part talks to etcd, and will tell you that it fails. Select it.", pick: part, answer: kube-apiserver}
  checks:
  - part: {name: etcd-2, is: stopped}
    text: etcd-2 is unplugged, too
    why: It still runs.
  - ran: kubectl create
    text: You tried to write
    why: Try it once two are gone.
  hints:
  - {after: 60s, text: "First `Unplug etcd-2`{do}, then `kubectl create configmap late`{run}"}
  solution:
  - {fail: {component: etcd-2}}
  - kubectl create configmap late
  quiz:
    ask: What still works without a majority?
    options:
    - Nothing does.
    - Pods that run go on and answer, but nothing can be changed.
    - Everything does, only more slowly.
    answer: 1
- name: back
  text: |
    # Bring them back

    With the second member there is a majority again. The third gets the writes that it has missed from the leader.

    - `Plug in etcd-2`{do}
    - `Plug in etcd-1`{do}
    - `etcdctl endpoint status --cluster -w table`{run}

    After a moment all three have come to the same number.
  checks:
  - script: etcdctl endpoint health --cluster
    text: All three members are healthy
    why: Not all of them answer.
  hints:
  - when: {part: {name: etcd-1, is: stopped}}
    after: 30s
    text: "Two are enough to write, but then no other may fail: `Plug in etcd-1`{do}"
  - {after: 60s, text: "`Plug in etcd-2`{do} and `Plug in etcd-1`{do}"}
  solution:
  - {mend: {component: etcd-2}}
  - {mend: {component: etcd-1}}
  quiz:
    ask: Three members can lose one. How many can four lose?
    options:
    - They can lose one as well, since the majority of four is three.
    - They can lose two.
    - They can lose three.
    answer: 0
- name: split
  text: |
    # Split them

    Now all three run, but the network breaks. Two members reach only each other, and the API server reaches only the third:

    - `Cut off etcd-2`{do}
    - `Cut off etcd-3`{do}
    - `kubectl create configmap lost`{run}

    See in the diagram which side has the leader.
  checks:
  - script: etcdctl endpoint status --cluster -w table | grep -q 'no leader'
    hold: 5s
    text: The side of the API server has no leader
    why: It still has one.
  hints:
  - {after: 60s, text: "One is not enough: `Cut off etcd-2`{do} and `Cut off etcd-3`{do}"}
  solution:
  - {fail: {link: etcd-2}}
  - {fail: {link: etcd-3}}
  quiz:
    ask: etcd-1 runs and has all the data. Why does it take no write?
    options:
    - It is too slow alone.
    - Its data were deleted.
    - The other two might take other writes, and then there would be two truths.
    answer: 2
- name: join
  text: |
    # Join them

    There is never more than one majority, so nothing has to be merged. etcd-1 follows the leader of the other two:

    - `Join etcd-2`{do}
    - `Join etcd-3`{do}
    - `kubectl create configmap again`{run}
  checks:
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: again}}
    text: A write counts again
    why: The ConfigMap is not there yet.
  hints:
  - {after: 60s, text: "`Join etcd-2`{do} and `Join etcd-3`{do}, then `kubectl create configmap again`{run}"}
  solution:
  - {mend: {link: etcd-2}}
  - {mend: {link: etcd-3}}
  - kubectl create configmap again
next: "Split them the other way round, with the majority on the side of the API server: `Cut off etcd-3`{do}. Can you write?"
