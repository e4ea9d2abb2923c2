apiVersion: orrery.dev/v1
kind: Texts
metadata: {name: cluster, language: de, title: Die Teile eines Clusters}
next: "Schalte einen ganzen Node aus: `Switch off node-1`{do}. Seine Pods werden anderswo neu gemacht, aber erst nach fünf Minuten."
steps:
- name: ask
  text: |
    # Verlange drei Pods

    Ein Cluster ist eine Gruppe von Maschinen, auf denen deine Programme laufen. Jede Maschine ist ein **Node**. Was auf
    einem Node läuft, ist ein **Pod**: ein Programm in einem Container, manchmal mit Helfern.

    Du suchst keinen Node aus. Du sagst, wie viele Pods du willst:

    - `kubectl create deployment web --image=nginx:1.27 --replicas=3`{run}

    Die Teile oben sind die **Control Plane**. Sie entscheiden, was wo läuft. Die Nodes darunter tun die Arbeit.
  checks:
  - {text: Drei Pods von web laufen, why: "Bereit sind {readyReplicas} von 3."}
  hints:
  - "Du hast einen Pod verlangt. Verlange drei: `kubectl scale deployment web --replicas=3`{run}"
  - "`kubectl create deployment web --image=nginx:1.27 --replicas=3`{run}"
  predict: Welcher Teil hört zuerst von deinem Wunsch? Wähle ihn aus.
- name: scheduler
  text: |
    # Nimm den Scheduler weg

    Der **Scheduler** sucht für jeden neuen Pod einen Node aus. Zieh seinen Stecker und verlange dann zwei Pods mehr:

    - `Unplug kube-scheduler`{do}
    - `kubectl scale deployment web --replicas=5`{run}

    Die neuen Pods gibt es, aber sie haben keinen Node. Sie sind **Pending**: sie warten.
  checks:
  - {text: Der Scheduler ist aus, why: Er läuft noch.}
  - {text: Zwei neue Pods warten auf einen Node, why: "{count} von 2 warten."}
  - {text: Die alten Pods antworten}
  hints:
  - Der Scheduler war noch da und hat für jeden Pod einen Node gefunden. Zieh seinen Stecker und verlange dann zwei Pods mehr.
  - "Zuerst `Unplug kube-scheduler`{do}, dann `kubectl scale deployment web --replicas=5`{run}"
  quiz:
    ask: Was tun die drei alten Pods ohne den Scheduler?
    options:
    - Sie halten an.
    - Sie laufen weiter und beantworten Anfragen.
    - Sie ziehen auf einen anderen Node um.
- name: scheduler-back
  text: |
    # Schließ ihn wieder an

    - `Plug in kube-scheduler`{do}

    Du musst die Pods nicht noch einmal verlangen. Der Cluster merkt sich, was du willst. Der Scheduler liest es, wenn
    er startet, und findet die Pods, die warten.
  checks:
  - {text: Der Scheduler läuft, why: Er ist noch aus.}
  - {text: Kein Pod wartet mehr, why: "{count} warten noch."}
  hints: ["`Plug in kube-scheduler`{do}"]
- name: controllers
  text: |
    # Nimm den Controller-Manager weg

    Der **Controller-Manager** vergleicht, was läuft, mit dem, was du willst. Fehlt ein Pod, so macht er einen neuen.
    Zieh seinen Stecker und lösche dann die Pods von web:

    - `Unplug kube-controller-manager`{do}
    - `kubectl delete pod -l app=web --wait=false`{run}

    Diesmal ersetzt sie niemand.
  checks:
  - {text: Der Controller-Manager ist aus, why: Er läuft noch.}
  - {text: "Pods fehlen, und niemand macht neue", why: "Alle {count} Pods sind da."}
  hints:
  - Der Controller-Manager war noch da und hat neue Pods gemacht. Zieh seinen Stecker und lösche dann die Pods.
  - "Zuerst `Unplug kube-controller-manager`{do}, dann `kubectl delete pod -l app=web --wait=false`{run}"
- name: controllers-back
  text: |
    # Lass ihn aufholen

    Dein Wunsch nach fünf Pods ist noch da. Es fehlt nur der Teil, der danach handelt.

    - `Plug in kube-controller-manager`{do}
  checks:
  - {text: Der Controller-Manager läuft, why: Er ist noch aus.}
  - {text: Fünf Pods von web laufen, why: "{count} von 5 laufen."}
  hints: ["`Plug in kube-controller-manager`{do}"]
- name: api-server
  text: |
    # Nimm den API-Server weg

    Alle reden mit dem **API-Server**: du, der Scheduler, die Nodes. Was man ihm sagt, bewahrt er in einem Speicher
    namens **etcd** auf.

    - `Unplug kube-apiserver`{do}
    - `kubectl get pods`{run}

    Niemand antwortet dir. Sieh dir jetzt den Client im Diagramm an.
  checks:
  - {text: Der API-Server ist aus, why: Er läuft noch.}
  - {text: Der Client erreicht web weiterhin}
  hints: ["Zuerst `Unplug kube-apiserver`{do}, dann `kubectl get pods`{run}"]
  quiz:
    ask: Was kann niemand tun, solange der API-Server weg ist?
    options:
    - Niemand kann die Pods erreichen, die laufen.
    - Niemand kann ändern, was im Cluster laufen soll.
    - Kein Node kann seine Container weiterlaufen lassen.
- name: api-server-back
  text: |
    # Gib neue Aufträge

    - `Plug in kube-apiserver`{do}
    - `kubectl scale deployment web --replicas=2`{run}

    Nichts ging verloren: etcd schreibt auf eine Festplatte.
  checks:
  - {text: Der API-Server läuft, why: Er ist noch aus.}
  - {text: Zwei Pods von web sind übrig, why: "Verlangt sind {spec.replicas}, da sind {status.replicas}."}
  hints: ["Zuerst `Plug in kube-apiserver`{do}, dann `kubectl scale deployment web --replicas=2`{run}"]
