apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: etcd, title: etcd}
cluster: {nodes: 1, provider: none, addons: [], etcd: 3}
view: {diagram: inside-etcd}
# By then, the writes that set up the cluster have left the diagram.
opens: 51s
files:
  miso.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: menu
    data:
      soup: miso
  leek.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: menu
    data:
      soup: leek
  pea.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: menu
    data:
      soup: pea
scene:
  group: Control plane
  notes: |
    etcd is a key-value store that holds every object in the cluster, under keys such as
    `/registry/configmaps/default/menu`. Each write increases one counter, the revision. An object's
    `resourceVersion` is the revision of its last change, and a watch uses that number to resume where it
    left off. The Lease in the diagram is the node's heartbeat, which is a write like any other.

    The members elect a leader, and a write commits once a majority has stored it. That majority is the
    quorum. Three members tolerate one failure, and five tolerate two. A fourth member adds no tolerance,
    so use an odd number.

    Without a quorum, Pods keep running, but no object can be created, changed or deleted. An ordinary
    `kubectl get` fails too, because only a quorum can confirm that the data is current. Replication
    doesn't undo a mistaken delete, so you still need backups.
  question: If etcd's three members stop one by one, when do writes start to fail?
  answer: When the second one stops. The last member can't tell whether the others are down or are writing without it.
  choices:
  - {text: When the first stops, why: "A write needs a majority of the members, not all of them."}
  - {text: When the second stops, right: true, why: The last member can't tell whether the other two are down or are writing without it.}
  - {text: Only when all have stopped, why: "The last member has the data, but one of three isn't a majority."}
  docs: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  chapter:
    title: etcd
    summary: >-
      etcd keeps every object of the cluster on several servers, which have to agree on each change.
    intro: >-
      Every Deployment, Service and Secret that you create has to be written down somewhere. If that place were a
      single disk, one failure would make the cluster forget what it's supposed to run.
    outro: >-
      Three members survive one failure, and five survive two. They copy a mistaken delete as faithfully as any other
      write, so you still need backups.
    lesson: etcd
    task:
      text: >-
        Now only `etcd-3` is stopped, and the leader, `etcd-1`, needs a new disk. Switch off `etcd-1` without ever
        losing the quorum.
      from: "3/2"
      hint: >-
        Each member has a switch. Two must be running, so bring `etcd-3` back first.
      checks:
      - component: {name: etcd-1, is: stopped}
      - component: {name: etcd-2, is: running}
      - component: {name: etcd-3, is: running}
      failed:
      - when:
          any:
          - all:
            - component: {name: etcd-1, is: stopped}
            - component: {name: etcd-2, is: stopped}
          - all:
            - component: {name: etcd-1, is: stopped}
            - component: {name: etcd-3, is: stopped}
          - all:
            - component: {name: etcd-2, is: stopped}
            - component: {name: etcd-3, is: stopped}
        text: >-
          That was an outage. With two of its three members stopped, etcd lost its quorum, and no object could be
          created, changed or deleted. Bring one member back before you stop the next.
      hints:
      - when: {component: {name: etcd-2, is: stopped}}
        text: >-
          The other two members are a quorum, but `etcd-2` isn't the one that needs a disk. Start it again before you
          stop `etcd-1`.
      - when:
          all:
          - component: {name: etcd-1, is: running}
          - component: {name: etcd-3, is: running}
        text: >-
          All three members are running, so the cluster can now spare one.
      success: >-
        Any two members are a majority, so `etcd-2` and `etcd-3` can elect a new leader and carry on. Real clusters
        are upgraded like this, one member at a time.
      solution:
      - {fix: {component: etcd-3}}
      - {fail: {component: etcd-1}}
      wrong:
      - run:
        - {fail: {component: etcd-1}}
        - {fix: {component: etcd-3}}
        reply: That was an outage
      - run:
        - {fail: {component: etcd-2}}
        reply: That was an outage
      - run:
        - {fix: {component: etcd-3}}
        - {fail: {component: etcd-2}}
        reply: The other two members
  steps:
  - name: Write
    text: etcd stores each object under a key, and copies it to every member.
    stages:
    - text: To survive a lost machine, etcd keeps this cluster's state on three servers, or [members](part/etcd-*).
      passage: >-
        The cluster's database is **etcd**, pronounced "et-see-dee". Here it runs on three servers, called
        [**members**](part/etcd-*), and each has a full copy of the data. To keep the copies in agreement, they follow
        a protocol named **Raft**, and elect one member as their **leader**.
      decision: 0
      checks:
      - component: {name: etcd-3, is: running}
    - text: This object holds one of the shop's settings, the [soup of the day]('soup:').
      show: [part/etcd-*]
      decision: 0
      manifest: {file: miso.yaml, lines: "1-6"}
    - text: The write goes to the elected [leader](part/etcd-1), which copies it to the [followers](part/etcd-2 | part/etcd-3).
      passage: >-
        You create a ConfigMap, an object that holds settings, to make miso the soup of the day. The API server, which
        handles all kubectl commands, passes the write to etcd. The [leader](part/etcd-1) appends it to its log of
        changes, and sends it to the other members, the [**followers**](part/etcd-2 | part/etcd-3).
      show: [part/kube-apiserver]
      hide: ["part/etcd#key-*menu"]
      decision: 2
      timeline:
      - {at: 500ms, run: kubectl apply -f miso.yaml}
      duration: 2s
      checks:
      # All three members have applied the same entries.
      - script: etcdctl endpoint status | awk -F'|' '/true|false/ {print $6}' | uniq -c | awk '{print $1}'
        output: "3"
    - text: Once a majority, called a [quorum](part/etcd#quorum), has stored it, the [object](part/etcd#value-65) appears under its [key](part/etcd#key-*menu).
      passage: >-
        The write counts once a majority of the members, a [**quorum**](part/etcd#quorum), has it on disk. Here, all
        three do. etcd has no tables: it stores the [object](part/etcd#value-65) under a [**key**](part/etcd#key-*menu)
        that looks like a file path, `/registry/configmaps/default/menu`.
      show: [part/etcd-*, "part/etcd#keys"]
      point: "part/etcd#value-* 'miso'"
      checks:
      - script: etcdctl get /registry/configmaps/default/menu | grep -q miso
      # The parts are named by their revisions.
      - expect: {kind: ConfigMap, metadata: {name: menu, resourceVersion: "65"}}
  - name: Change
    text: Every write increases the revision, one counter for the whole cluster.
    stages:
    - text: Now you change the soup to [leek]('leek').
      show: ["part/etcd#key-*menu", "part/etcd#value-65", "part/etcd#revision-65"]
      manifest: {file: leek.yaml, from: miso.yaml, lines: "3-6"}
    - text: Every [write](part/etcd#value-66) increases a counter, the [revision](part/etcd#revision-65 | part/etcd#revision-66).
      passage: >-
        Next, you change the soup to [leek](part/etcd#value-66). Every write increases a counter, the
        [**revision**](part/etcd#revision-65 | part/etcd#revision-66), which is unrelated to a Deployment's revisions.
        Miso was revision 65, and leek is 66. The writes marked "renewed" are a node's regular reports that it's still
        alive.
      show: ["part/etcd#key*", "part/etcd#value-*", "part/etcd#revision-*"]
      point: "part/etcd#revision-66 '66'"
      timeline:
      - {at: 500ms, run: kubectl apply -f leek.yaml}
      duration: 1500ms
      checks:
      - history: {event: Modified, kind: ConfigMap, name: menu}
      - expect: {kind: ConfigMap, metadata: {name: menu, resourceVersion: "66"}}
      - script: |
          version='jsonpath={.metadata.resourceVersion}'
          menu=$(kubectl get configmap menu -o "$version")
          test "$(kubectl create namespace shop -o "$version")" -gt "$menu"
    - text: A write to [another key](part/etcd#key-*hours | part/etcd#value-67) gets the [next revision](part/etcd#revision-67), because all keys share that counter.
      passage: >-
        A [second ConfigMap](part/etcd#key-*hours | part/etcd#value-67), for the opening hours, gets
        [revision 67](part/etcd#revision-67). All keys share the counter, which puts every change in the cluster into
        one order. A component that briefly loses its connection can ask for everything since the last revision that
        it saw.
      show: ["part/etcd#key*", "part/etcd#value-*", "part/etcd#revision-*"]
      point: "part/etcd#revision-67 '67'"
      timeline:
      - {at: 500ms, run: kubectl create configmap hours --from-literal=open=9am}
      duration: 1500ms
      checks:
      - expect: {kind: ConfigMap, metadata: {name: hours, resourceVersion: "67"}}
    - prediction: ask
      text: If etcd's three [members](part/etcd-*) stop one by one, when do writes start to fail?
      show: ["part/etcd#quorum"]
  - name: One down
    text: Two of three members are a quorum, so writes still succeed.
    stages:
    - text: "[One member](part/etcd-3) stops. Next, you try to change the soup to [pea]('pea')."
      show: [part/etcd-*]
      manifest: {file: pea.yaml, from: leek.yaml, lines: "5-6"}
      timeline:
      - {at: 500ms, fail: {component: etcd-3}}
      duration: 1500ms
      checks:
      - component: {name: etcd-3, is: stopped}
    - text: "[Two members](part/etcd-1 | part/etcd-2) of three are still a [quorum](part/etcd#quorum), so the [write](part/etcd#value-68) succeeds."
      passage: >-
        You stop `etcd-3`, and change the soup to pea. [Two members](part/etcd-1 | part/etcd-2) of three are still a
        [quorum](part/etcd#quorum), so the [write](part/etcd#value-68) succeeds as usual. The third can catch up when
        it returns.
      show: [part/etcd-3, "part/etcd#key-*menu", "part/etcd#revision-68"]
      point: "part/etcd#value-* 'pea'"
      timeline:
      - {at: 500ms, run: kubectl apply -f pea.yaml}
      duration: 1500ms
      checks:
      - expect: {kind: ConfigMap, metadata: {name: menu, resourceVersion: "68"}, data: {soup: pea}}
      - script: kubectl create configmap orders
  - name: Two down
    failure: true
    text: One member of three isn't a quorum, so writes and ordinary reads fail.
    stages:
    - text: A [second member](part/etcd-2) stops. One of three isn't a [quorum](part/etcd#quorum), so every write fails.
      passage: >-
        With a [second member](part/etcd-2) stopped, there is no [quorum](part/etcd#quorum) and no leader. Your next
        write times out, and ordinary reads fail too. Running containers carry on, but no object can be created,
        changed or deleted.
      show: [part/etcd-*]
      output: true
      timeline:
      - {at: 500ms, fail: {component: etcd-2}}
      - {at: 3s, run: kubectl create configmap orders}
      skip: [{from: 4s, to: 10s}]
      duration: 11s
      checks:
      - component: {name: etcd-2, is: stopped}
      - component: {name: etcd-3, is: stopped}
      - script: kubectl create configmap drinks 2>&1 | grep -q 'request timed out'
    - text: Ordinary reads fail too, because only a [quorum](part/etcd#quorum) of [members](part/etcd-*) can confirm the current data.
      timeline:
      - {at: 500ms, run: kubectl get configmap menu}
      skip: [{from: 1s, to: 61s}]
      duration: 62s
      checks:
      - script: timeout 5 kubectl get configmap menu; test $? = 124
    - prediction: answer
      text: "The [last member](part/etcd-1) can't tell whether the [other two](part/etcd-2 | part/etcd-3) are down or are writing without it."
      passage: >-
        Why doesn't the [last member](part/etcd-1) continue alone? For all it knows, the
        [other two](part/etcd-2 | part/etcd-3) are fine and still accepting writes, behind a broken cable. Only one side
        can have a majority, so requiring a quorum prevents two conflicting histories.
      show: ["part/etcd#quorum"]
      point: "part/etcd#quorum 'quorum'"
