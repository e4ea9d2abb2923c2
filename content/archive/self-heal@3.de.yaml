apiVersion: orrery.dev/v1
kind: Texts
metadata: {name: self-heal, language: de, title: Selbstheilung}
next: "Als Nächstes kommt die Lektion über die Teile eines Clusters. Oder nimm eine ganze Maschine weg: `Switch off node-1`{do}. Ihre Pods entstehen anderswo neu, aber erst nach fünf Minuten."
steps:
- name: kill
  text: |
    # Nimm einen Pod weg

    Ein **Pod** ist ein Programm, das im Cluster läuft. Ein **Deployment** sagt, wie viele davon du willst. Das im Diagramm
    heißt **web**. Es will drei Pods, und unter ihm laufen drei.

    Ein Klick auf die nächste Zeile löscht alle drei. Sieh zu, was mit ihnen geschieht:

    - `kubectl delete pod -l app=web --wait=false`{run}

    Es kommen drei andere, mit neuen Namen. Ein Teil des Clusters, der **ReplicaSet-Controller**, zählt die Pods immer
    wieder und macht die, die fehlen. Ihm geht es um die Anzahl, nicht um einen einzelnen Pod.
  checks:
  - {text: Ein Pod von web wurde gelöscht, why: Noch wurde keiner gelöscht.}
  - {text: Drei Pods sind bereit, why: "Bereit sind {readyReplicas} von 3."}
  hints: ["`kubectl delete pod -l app=web --wait=false`{run}"]
  quiz: {ask: Wer hat die neuen Pods gemacht?, options: ["Du, mit dem Befehl.", "Der ReplicaSet-Controller, denn drei fehlten.", Die alten Pods sind zurückgekommen.]}
- name: scale
  text: |
    # Verlange mehr

    Der Controller vergleicht, was **ist**, mit dem, was **sein soll**. Bisher hast du verändert, was ist. Verändere jetzt,
    was sein soll:

    - `kubectl scale deployment web --replicas=5`{run}

    Zwei weitere Pods starten. Sobald sie bereit sind, bekommen sie ihren Teil der Anfragen an web.
  checks:
  - {text: Fünf Pods sind verlangt und bereit, why: "Verlangt sind {replicas}, bereit {readyReplicas}."}
  - {text: Zehn Anfragen werden beantwortet}
  hints: ["`kubectl scale deployment web --replicas=5`{run}", "Ein Pod, den du selbst machst, zählt nicht, und niemand brächte ihn zurück. Ändere die Anzahl im Deployment."]
- name: orphan
  text: |
    # Nimm den Wächter weg

    Zwischen dem Deployment und seinen Pods steht ein **ReplicaSet**. In ihm steht die Anzahl, mit der der Controller
    vergleicht. Was geschieht ohne das ReplicaSet? Lösche es:

    - `kubectl delete replicaset -l app=web --wait=false`{run}

    Seine Pods gehen mit, denn sie gehören ihm. Aber das ReplicaSet gehört dem Deployment. Das bekommt ein neues, und das
    neue bekommt neue Pods.
  predict: Alle fünf Pods sollen zugleich gehen. Rate, welcher zuerst weg ist, und wähle ihn aus.
  checks:
  - {text: Das ReplicaSet von web wurde gelöscht, why: Noch nicht.}
  - {text: Es gibt ein neues ReplicaSet, why: Noch nicht.}
  - {text: Fünf Pods sind bereit, why: "Bereit sind {readyReplicas} von 5."}
  hints: ["Seinen Namen zeigt `kubectl get replicasets`{run}.", "`kubectl delete replicaset -l app=web --wait=false`{run}"]
  quiz: {ask: Was wäre für immer weg?, options: [Ein gelöschter Pod., Das gelöschte ReplicaSet., "Das gelöschte Deployment, mit allem, was ihm gehört."]}
