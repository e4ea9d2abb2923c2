apiVersion: orrery.dev/v1
kind: Texts
metadata: {name: cluster, language: de, title: Die Komponenten eines Clusters}
glossary:
  Control Plane: Die Komponenten, die den Soll-Zustand speichern und entscheiden, was wo läuft.
  Nodes: Die physischen oder virtuellen Maschinen, auf denen Pods laufen.
  Soll-Zustand: Was im Cluster laufen soll, so wie es in der spec der Objekte steht.
  kubelet: Der Agent auf jedem Node, der die diesem Node zugewiesenen Pods ausführt.
  Container-Runtime: Die Software, die Images lädt und Container ausführt, etwa containerd oder CRI-O.
  etcd: Der Key-Value-Store, in dem alle API-Objekte liegen.
steps:
- name: ask
  text: |
    # Den Soll-Zustand beschreiben

    Wenn ein Cluster Probleme macht, musst du wissen, welche Komponente wofür zuständig ist. In dieser Lektion stoppst
    du eine nach der anderen und siehst, was ausfällt.

    Ein Cluster hat zwei Hälften: Die **Control Plane** oben im Diagramm trifft die Entscheidungen, und auf den **Nodes**
    darunter laufen die Pods. Kubernetes ist deklarativ. Du beschreibst den **Soll-Zustand** (desired state), und die
    Komponenten stellen ihn her:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 3 # (1)
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec: # (2)
          containers:
          - name: nginx
            image: nginx:1.27 # (3)
    ```

    1. Der Controller-Manager sorgt dafür, dass es so viele Pods gibt.
    2. Die Pod-Spec nennt keinen Node, also wählt der Scheduler einen aus.
    3. Das kubelet auf diesem Node lässt das Image laden und starten.

    Gib deine Vorhersage ab und wende dann das Manifest an:

    - `kubectl apply -f web.yaml`{run}
  predict: Welche Komponente erhält dein Manifest zuerst?
  checks:
  - {text: Drei web-Pods sind bereit, why: "Bereite Pods: {readyReplicas} von 3."}
  hints:
  - "Das Manifest ist schon als `web.yaml` gespeichert. Klicke auf den Befehl, um ihn im Terminal auszuführen."
- name: nodes
  text: |
    # Node-Komponenten und Add-ons

    Auf jedem Node führt das **kubelet** die zugewiesenen Pods aus, und **kube-proxy** sorgt für das Routing zu Services.
    Alles Weitere wird über drei Standardschnittstellen angebunden:

    - **CRI**, das Container Runtime Interface, verbindet das kubelet mit einer **Container-Runtime**.
    - Über **CNI**, das Container Network Interface, gibt ein Netzwerk-Plugin jedem Pod eine IP-Adresse.
    - Über **CSI**, das Container Storage Interface, stellt ein Treiber Volumes bereit.

    Die letzte Spalte zeigt die Container-Runtime dieses Clusters:

    - `kubectl get nodes -o wide`{run}

    **Add-ons** ergänzen Funktionen des Clusters und laufen als gewöhnliche Pods. Jetzt du: Finde das Deployment des
    DNS-Add-ons und skaliere es auf drei Replicas.
  checks:
  - {text: Das DNS-Add-on hat drei bereite Pods, why: "Bereite Pods: {readyReplicas} von 3."}
  hints:
  - "Liegt das Add-on im Namespace `default`? Mit `-A` siehst du die Objekte aller Namespaces."
  - "Merke dir Namespace und Namen und verwende dann `kubectl scale`: `kubectl get deployments -A`{run}"
  - "Wenn das Deployment nicht gefunden wurde, gib mit `-n` seinen Namespace an."
- name: scheduler
  text: |
    # Den Scheduler stoppen

    Der **Scheduler** weist jeden neuen Pod einem Node zu. In Orrery stoppt „Unplug“ den Prozess einer Komponente. Stoppe
    den Scheduler, füge zwei Replicas hinzu und lies die Spalten STATUS und NODE:

    - `Unplug kube-scheduler`{do}
    - `kubectl scale deployment web --replicas=5`{run}
    - `kubectl get pods -o wide`{run}
  checks:
  - {text: Der Scheduler ist gestoppt, why: Der Scheduler läuft noch.}
  - {text: Zwei neue Pods bleiben Pending, why: "Pods im Status Pending: {count} von 2."}
  - {text: Die vorhandenen Pods antworten weiterhin}
  - {text: web hat fünf gewünschte Replicas}
  hints:
  - Der Scheduler lief noch und hat beide Pods zugewiesen. Stoppe ihn und skaliere dann auf sieben Replicas.
  - "Die Reihenfolge zählt: Stoppe den Scheduler, bevor du skalierst."
  quiz:
    ask: Der Scheduler ist ausgefallen. Warum gibt es die beiden neuen Pods überhaupt?
    options:
    - Die kubelets haben sie erstellt und warten auf eine Freigabe.
    - Ein Controller hat sie erstellt; nur der Node fehlt.
    - kubectl hat sie beim Ausführen von scale erstellt.
    explain:
    - Ein kubelet sieht einen Pod erst, wenn er seinem Node zugewiesen ist.
    - Der ReplicaSet-Controller erstellt die Pod-Objekte, und der Scheduler weist sie nur Nodes zu.
    - kubectl hat nur die Zahl der Replicas im Deployment geändert.
- name: scheduler-back
  text: |
    # Den Scheduler wieder starten

    - `Plug in kube-scheduler`{do}

    Du musst deinen Befehl nicht wiederholen. Die Komponenten schicken einander keine Aufträge. Jede beobachtet die API,
    und so findet der Scheduler gleich nach dem Start die Pods, die noch keinen Node haben.
  checks:
  - {text: Der Scheduler läuft, why: Der Scheduler ist noch gestoppt.}
  - {text: Kein web-Pod ist Pending, why: "Pods im Status Pending: {count}."}
  hints:
  - Starte den Scheduler und beobachte im Diagramm, wie die wartenden Pods einen Node bekommen.
- name: controllers
  text: |
    # Den Controller-Manager stoppen

    Im **Controller-Manager** laufen die Controller, die den Ist-Zustand mit dem Soll-Zustand vergleichen und
    Abweichungen korrigieren. Stoppe ihn und lösche dann die `web`-Pods:

    - `Unplug kube-controller-manager`{do}
    - `kubectl delete pod -l app=web --wait=false`{run}
    - `kubectl get deployments,pods`{run}

    Die Pods werden nicht ersetzt. Das Deployment meldet sie sogar noch als bereit, denn auch diesen Status schreibt ein
    Controller.
  checks:
  - {text: Der Controller-Manager ist gestoppt, why: Der Controller-Manager läuft noch.}
  - {text: Gelöschte Pods werden nicht ersetzt, why: "Vorhandene web-Pods: {count}."}
  hints:
  - Der Controller-Manager lief noch und hat die Pods ersetzt. Stoppe ihn und lösche sie dann noch einmal.
  - Stoppe zuerst den Controller-Manager. Die Prüfung ist erfüllt, sobald zehn Sekunden lang Pods fehlen.
- name: controllers-back
  text: |
    # Die Controller aufholen lassen

    Der Soll-Zustand ist unverändert. Starte den Controller-Manager und beobachte die ganze Kette: Ein Controller
    erstellt die Pods, der Scheduler weist sie zu, und die kubelets starten ihre Container.

    - `Plug in kube-controller-manager`{do}
    - `kubectl get pods -o wide`{run}
  checks:
  - {text: Der Controller-Manager läuft, why: Der Controller-Manager ist noch gestoppt.}
  - {text: Fünf web-Pods laufen, why: "Laufende Pods: {count} von 5."}
  hints:
  - Es genügt, den Controller-Manager zu starten. Die Zahl der Replicas steht weiterhin im Deployment.
- name: api-server
  text: |
    # Den API-Server stoppen

    kubectl, der Scheduler, die Controller und die kubelets sprechen alle mit dem **API-Server**. Nur der API-Server
    spricht mit **etcd**, der Datenbank, in der alle Objekte liegen.

    - `Unplug kube-apiserver`{do}
    - `kubectl get pods`{run}

    Die Verbindung von kubectl wird abgelehnt. Sieh dir nun den Pod `client` im Diagramm an: Erreichen seine Anfragen
    `web` noch?
  checks:
  - {text: Der API-Server ist gestoppt, why: Der API-Server läuft noch.}
  - {text: Der Client erreicht web weiterhin}
  hints:
  - Der kubectl-Befehl soll hier fehlschlagen. Stoppe zuerst den API-Server.
  quiz:
    ask: Was funktioniert nicht mehr, solange der API-Server ausgefallen ist?
    options:
    - Anfragen über einen Service an laufende Pods senden
    - Einen abgestürzten Container neu starten
    - Die Pods eines ausgefallenen Nodes ersetzen
    explain:
    - Die iptables-Regeln auf den Nodes bleiben bestehen, und der Traffic der Anwendung läuft nicht über den API-Server.
    - Das kubelet kennt seine Pods bereits und startet ihre Container selbstständig neu.
    - Einen Ersatz-Pod zu erstellen und zuzuweisen erfordert jeweils eine API-Anfrage.
- name: api-server-back
  text: |
    # Jetzt du: den Soll-Zustand ändern

    - `Plug in kube-apiserver`{do}

    Nichts ist verloren gegangen, denn der API-Server hat keinen eigenen Zustand. Alle Objekte liegen in etcd, und etcd
    lief die ganze Zeit.

    Verkleinere `web` nun dauerhaft auf zwei Pods. Versuche es deklarativ: Öffne das Manifest mit `nano web.yaml`{run},
    ändere es und klicke auf **Anwenden**.
  checks:
  - {text: Der API-Server läuft, why: Der API-Server ist noch gestoppt.}
  - {text: web hat zwei Pods, why: "Soll: {spec.replicas}. Ist: {status.replicas}."}
  hints:
  - Das Löschen von Pods ändert den Soll-Zustand nicht, also ersetzt der Controller sie.
  - "Welches Feld gibt an, wie viele Pods du willst? Sieh unter `spec` nach."
- name: diagnose
  text: |
    # Fehlersuche: ein Pod, der nie startet

    Eine Kollegin hat dieses Deployment aus einem anderen Cluster kopiert. Alle Komponenten laufen, aber der Pod startet
    nicht:

    - `kubectl apply -f worker.yaml`{run}
    - `kubectl get pods -l app=worker -o wide`{run}

    Dieses Symptom kennst du schon. Finde heraus, welches Glied der Kette fehlt, und korrigiere dann das Deployment.
  checks:
  - {text: Der worker-Pod ist bereit, why: Noch ist kein worker-Pod bereit.}
  hints:
  - Der Pod existiert, hat aber keinen Node. Welche Komponente wäre an der Reihe gewesen?
  - "Keine Events heißt, dass es kein Scheduler versucht hat: `kubectl describe pod -l app=worker`{run}"
  - "`schedulerName` nennt einen Scheduler, der in diesem Cluster nicht läuft. Entferne das Feld, um den Standard-Scheduler zu verwenden."
  - Der Ersatz-Pod entsteht aus demselben Template und hat deshalb dasselbe Problem.
next: |
  # Zusammenfassung

  - Die **Control Plane** besteht aus API-Server, **etcd**, Scheduler und Controller-Manager.
  - Auf den **Nodes** laufen das **kubelet**, eine **Container-Runtime** und meist kube-proxy. Runtime, Netzwerk und
    Storage werden über CRI, CNI und CSI angebunden.
  - Laufende Pods überstehen einen Ausfall der Control Plane, aber der Cluster kann sie weder ändern noch ersetzen.

  Das Symptom führt dich zur Komponente:

  1. kubectl kann sich nicht verbinden: der API-Server.
  2. Es wird kein Pod erstellt, und es gibt keine Events: der Controller-Manager.
  3. Ein Pod ist Pending, ohne Node und ohne Events: der Scheduler.
  4. Ein Pod hat einen Node, startet aber nicht: das kubelet oder die Container-Runtime dieses Nodes.

  Die Control Plane ist hier für kubectl unsichtbar, wie bei einem Managed Service. Bei kubeadm läuft sie in Form von
  Static Pods in `kube-system`. Um die Installation mit kubeadm oder Upgrades zu üben, brauchst du einen echten Cluster.

  In der Kubernetes-Dokumentation (englisch):

  - [Kubernetes Components](https://kubernetes.io/docs/concepts/overview/components/)
  - [Cluster Architecture](https://kubernetes.io/docs/concepts/architecture/)

  Probiere nun einen Node-Ausfall aus: `Power off node-1`{do}. Seine Pods werden auf anderen Nodes ersetzt, aber erst nach
  etwa sechs Minuten.
