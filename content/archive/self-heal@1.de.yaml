apiVersion: orrery.dev/v1
kind: Texts
metadata: {name: self-heal, language: de, title: Selbstheilung}
next: Schalte einen Node aus und sieh zu, wohin seine Pods gehen.
steps:
- name: kill
  text: |
    # Nimm einen Pod weg

    Ein Deployment namens **web** verlangt drei Pods, und drei laufen. Niemand bewacht einen einzelnen Pod: bewacht wird
    die **Anzahl**.

    Lösche alle auf einmal und sieh dir das Diagramm an:

    - `kubectl delete pod -l app=web --wait=false`{run}

    An die Stelle jedes Pods tritt einer mit neuem Namen. Es ist nicht derselbe, der zurückkommt.
  checks:
  - {text: Ein Pod von web wurde gelöscht, why: Noch wurde keiner gelöscht.}
  - {text: Drei Pods sind bereit, why: "Bereit sind {readyReplicas} von 3."}
  hints: ["`kubectl delete pod -l app=web --wait=false`{run}"]
  quiz: {ask: Wer hat die neuen Pods gemacht?, options: [der Scheduler, der ReplicaSet-Controller, das Kubelet]}
- name: scale
  text: |
    # Verlange mehr

    Der Controller vergleicht immer wieder, was **ist**, mit dem, was **sein soll**. Bisher hast du verändert, was ist.
    Verändere jetzt, was sein soll:

    - `kubectl scale deployment web --replicas=5`{run}

    Anfragen an den Service verteilen sich auf alle Pods, die bereit sind.
  checks:
  - {text: Fünf Pods sind verlangt und bereit, why: "Verlangt sind {replicas}, bereit {readyReplicas}."}
  - {text: Zehn Anfragen werden beantwortet}
  hints: ["`kubectl scale deployment web --replicas=5`{run}"]
- name: orphan
  text: |
    # Nimm den Wächter weg

    Die Pods bewacht ein ReplicaSet. Wer bewacht das ReplicaSet? Lösche es:

    - `kubectl delete replicaset -l app=web --wait=false`{run}

    Seine Pods gehen mit, denn sie gehören ihm. Dann macht das Deployment, dem das ReplicaSet gehört, ein neues, und
    alles darunter wächst nach.
  checks:
  - {text: Das ReplicaSet von web wurde gelöscht, why: Noch nicht.}
  - {text: Es gibt ein neues ReplicaSet, why: Noch nicht.}
  - {text: Fünf Pods sind bereit, why: "Bereit sind {readyReplicas} von 5."}
  hints: ["Seinen Namen zeigt `kubectl get replicasets`{run}.", "`kubectl delete replicaset -l app=web --wait=false`{run}"]
  quiz: {ask: Was wäre für immer weg?, options: [ein gelöschter Pod, das gelöschte ReplicaSet, das gelöschte Deployment]}
