apiVersion: orrery.dev/v1
kind: Texts
metadata: {name: deployment, language: de, title: "Deployments: neue Version und zurück"}
next: "Ersetze alle Pods ohne neue Version: `kubectl rollout restart deployment/web`{run}"
steps:
- name: rollout
  text: |
    # Bring eine neue Version

    Ein **Deployment** lässt eine Anzahl gleicher Pods laufen. Vier Pods von web laufen mit nginx 1.26. Verlange 1.27:

    - `kubectl set image deployment/web nginx=nginx:1.27`{run}

    Kein Pod wird verändert. Neue werden gemacht, und alte gehen, sobald neue **bereit** sind. Jede Version hat ihr
    **ReplicaSet**, eine Reihe im Diagramm.
  checks:
  - {text: Alle vier Pods laufen mit nginx:1.27, why: "{updatedReplicas} von 4 sind neu."}
  hints: ["`kubectl set image deployment/web nginx=nginx:1.27`{run}"]
- name: broken
  text: |
    # Bring eine Version, die es nicht gibt

    Jemand vertauscht zwei Ziffern und verlangt 1.72. Rate zuerst: wird web noch antworten?

    - `kubectl set image deployment/web nginx=nginx:1.72`{run}
  checks:
  - {text: Neue Pods bekommen ihr Image nicht, why: Noch sagt kein Pod ImagePullBackOff.}
  - {text: Web beantwortet jede Anfrage}
  hints: ["`kubectl set image deployment/web nginx=nginx:1.72`{run}"]
  quiz:
    ask: Warum antwortet web noch?
    options:
    - Die alten Pods bleiben, bis neue bereit sind.
    - Die neuen Pods antworten ohne ihr Image.
    - Das Deployment hat den Fehler bemerkt und ist zurückgegangen.
- name: undo
  text: |
    # Geh zurück

    Die neue Version bleibt stecken. Von selbst geht das Deployment nicht zurück. Das musst du sagen:

    - `kubectl rollout undo deployment/web`{run}
  checks:
  - {text: Alle vier Pods laufen mit nginx:1.27, why: "{updatedReplicas} von 4 laufen mit der Version, die verlangt ist."}
  hints: ["`kubectl rollout undo deployment/web`{run}"]
  quiz:
    ask: Was hat das verändert?
    options:
    - Im Deployment steht wieder die Version davor.
    - Gelöschte Pods sind zurückgekommen.
    - Aus einem Protokoll ist die letzte Zeile verschwunden.
- name: history
  text: |
    # Geh weiter zurück

    Die ReplicaSets älterer Versionen bleiben, ohne Pods. Sie sind die Geschichte:

    - `kubectl rollout history deployment/web`{run}
    - `kubectl get replicasets -o wide`{run}

    Revision 1 ist nginx 1.26. Geh dorthin:

    - `kubectl rollout undo deployment/web --to-revision=1`{run}
  checks:
  - {text: Alle vier Pods laufen mit nginx:1.26, why: "{updatedReplicas} von 4 laufen mit der Version, die verlangt ist."}
  hints:
  - "Ohne Nummer geht es eine Version zurück, und das war die kaputte. Sag `--to-revision=1`."
  - "`kubectl rollout undo deployment/web --to-revision=1`{run}"
  predict: Welches ReplicaSet bekommt die Pods? Wähle es aus.
