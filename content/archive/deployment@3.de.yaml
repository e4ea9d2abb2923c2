apiVersion: orrery.dev/v1
kind: Texts
metadata: {name: deployment, language: de, title: "Deployments: Rollouts und Rollbacks"}
glossary:
  Rolling Update: Die Pods eines Deployments werden nach und nach ersetzt, damit die Anwendung verfügbar bleibt.
  Pod-Template: Der Teil der Spec eines Workloads, aus dem seine Pods erstellt werden.
  Rollout: Das Ersetzen der Pods eines Deployments, nachdem sich sein Pod-Template geändert hat.
  Readiness Probe: Eine regelmäßige Prüfung, mit der das Kubelet feststellt, ob ein Container Traffic annehmen kann.
  ReplicaSet: Ein Objekt, das eine bestimmte Anzahl identischer Pods am Laufen hält.
  Revision: Eine nummerierte Version des Pod-Templates, gespeichert in einem ReplicaSet.
  ImagePullBackOff: Der Status, während das Kubelet wartet, bevor es ein Image erneut zu laden versucht.
steps:
- name: rollout
  text: |
    # Rolle eine neue Version aus

    Wer für ein Update alle Pods stoppt, verursacht einen Ausfall. Ein Deployment macht deshalb standardmäßig ein
    **Rolling Update** und ersetzt immer nur wenige Pods zugleich. Das ist `web`:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 4
      strategy:
        rollingUpdate:
          maxSurge: 1 # (1)
          maxUnavailable: 1 # (2)
      selector:
        matchLabels:
          app: web
      template: # (3)
        metadata:
          labels:
            app: web
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: nginx
            image: nginx:1.26
            readinessProbe: # (4)
              httpGet: {path: /, port: 80}
              initialDelaySeconds: 3
              periodSeconds: 2
    ```

    1. `maxSurge`: wie viele Pods während eines Updates zu den vier Replicas hinzukommen dürfen.
    2. `maxUnavailable`: wie viele der vier nicht verfügbar sein dürfen. Der Standardwert beider Felder ist 25 %.
    3. Jede Änderung am **Pod-Template** startet einen **Rollout**.
    4. Ein neuer Pod gilt erst als verfügbar, wenn seine **Readiness Probe** erfolgreich ist.

    Ändere das Image. Beobachte im Diagramm, wie ein neues **ReplicaSet** wächst, während das alte schrumpft:

    - `kubectl set image deployment/web nginx=nginx:1.27`{run}
    - `kubectl rollout status deployment/web`{run}
  checks:
  - {text: "Alle vier Pods laufen mit nginx:1.27", why: "Aktuell sind {updatedReplicas} von 4."}
  hints:
  - In `nginx=nginx:1.27` steht links der Name des Containers und rechts sein neues Image.
  quiz:
    ask: Welche dieser Änderungen würde einen weiteren Rollout starten?
    options: [replicas von vier auf sechs erhöhen, Eine Umgebungsvariable hinzufügen, maxSurge von eins auf zwei erhöhen]
    explain:
    - Beim Skalieren ändert sich nur die Größe des aktuellen ReplicaSets, die bestehenden Pods bleiben.
    - Umgebungsvariablen gehören zum Pod-Template, also müssen die Pods ersetzt werden.
    - Die Strategie steht außerhalb des Pod-Templates und steuert nur, wie Rollouts ablaufen.
- name: broken
  text: |
    # Rolle eine kaputte Version aus

    Vertausche jetzt zwei Ziffern und verlange einen Tag, den es nicht gibt:

    - `kubectl set image deployment/web nginx=nginx:1.72`{run}

    Der API-Server nimmt die Änderung an, denn er prüft nicht, ob Images existieren. Die neuen Pods melden ErrImagePull und
    dann **ImagePullBackOff**. Zähle die Pods, die noch bereit sind:

    - `kubectl get pods`{run}
  checks:
  - {text: Ein neuer Pod meldet ImagePullBackOff, why: Noch hat kein Pod diesen Status.}
  - {text: web beantwortet jede Anfrage}
  hints:
  - Nach der Änderung dauert es ein paar Sekunden, bis der Download scheitert. Vergleiche dann die Spalten READY und STATUS.
  quiz:
    ask: Warum antwortet web noch?
    options:
    - Wegen maxUnavailable wurde nur ein alter Pod beendet.
    - Kein alter Pod wird beendet, bevor ein neuer bereit ist.
    - Das Deployment ist zum vorigen Image zurückgekehrt.
    explain:
    - Drei der vier Replicas müssen verfügbar bleiben, deshalb stockt der Rollout bei drei alten Pods.
    - Dafür müsste maxUnavailable 0 sein, hier ist es aber 1, und ein alter Pod ist schon weg.
    - Ein Deployment macht nie von selbst einen Rollback, und es verlangt weiterhin nginx:1.72.
- name: undo
  text: |
    # Mach einen Rollback

    Der Rollout stockt. Nach `progressDeadlineSeconds`, standardmäßig zehn Minuten, meldet das Deployment
    ProgressDeadlineExceeded, unternimmt aber sonst nichts. Den Rollback musst du selbst auslösen.

    Jede Version des Pod-Templates ist eine nummerierte **Revision**. Liste die Revisionen auf, kehre zur vorigen zurück und
    liste sie erneut auf:

    - `kubectl rollout history deployment/web`{run}
    - `kubectl rollout undo deployment/web`{run}
    - `kubectl rollout history deployment/web`{run}

    Wenn du mit einem Manifest arbeitest, korrigiere auch die Datei. Sonst bringt das nächste apply den Fehler zurück.
  checks:
  - {text: "Alle vier Pods laufen mit nginx:1.27", why: "Aktuell sind {updatedReplicas} von 4."}
  hints:
  - Führe undo nur einmal aus. Ein zweites undo kehrt zur kaputten Revision zurück, denn die ist jetzt die vorige.
  quiz:
    ask: Revision 2 steht nicht mehr in der History. Warum?
    options:
    - Ihr Pod-Template wurde zu Revision 4.
    - Das undo hat ihr ReplicaSet gelöscht.
    - Die History fasst höchstens drei Revisionen.
    explain:
    - Ein undo kopiert ein altes Template ins Deployment, und dessen ReplicaSet bekommt die nächste Revisionsnummer.
    - Dieses ReplicaSet gibt es noch, zu ihm gehören gerade alle vier Pods.
    - Standardmäßig bewahrt revisionHistoryLimit zehn alte Revisionen auf.
- name: history
  text: |
    # Du bist dran: Zurück zu einer älteren Revision

    Alte ReplicaSets bleiben mit null Replicas erhalten. Sie sind die History des Deployments:

    - `kubectl get replicasets -o wide`{run}

    Ein Kunde hat einen Fehler gefunden, der seit nginx 1.27 auftritt. Setze `web` auf die Revision mit nginx 1.26 zurück.
    Die Optionen zeigt `kubectl rollout undo --help`.
  predict: Welches ReplicaSet wird hochskaliert?
  checks:
  - {text: "Alle vier Pods laufen mit nginx:1.26", why: "Aktuell sind {updatedReplicas} von 4."}
  hints:
  - Ohne weitere Angabe kehrt undo zur vorigen Revision zurück, und das war die kaputte. Gib die gewünschte Revision an.
  - "Welche Revision hatte dieses Image? Du kannst dir jede ansehen: `kubectl rollout history deployment/web --revision=1`{run}"
  - Übergib die Nummer der Revision mit `--to-revision` an `kubectl rollout undo`.
- name: diagnose
  text: |
    # Untersuche einen stockenden Rollout

    In nginx 1.28 ist der Fehler behoben, und ein Kollege hat `release.yaml` vorbereitet. Diesmal existiert das Image, trotzdem
    wird der Rollout nicht fertig:

    - `kubectl apply -f release.yaml`{run}
    - `kubectl rollout status deployment/web --timeout=20s`{run}

    Finde die Ursache und bring den Rollout von 1.28 zu Ende. Die Pods müssen eine Readiness Probe behalten.
  checks:
  - {text: "Vier Pods laufen mit nginx:1.28 und bestehen ihre Readiness Probe", why: "Aktuell: {updatedReplicas} von 4. Bereit: {readyReplicas}."}
  - {text: web beantwortet jede Anfrage}
  hints:
  - Ohne Readiness Probe könnte eine kaputte Version alle funktionierenden Pods ersetzen. Füge die Probe wieder ein und korrigiere sie.
  - Laufen die neuen Pods? Sind sie bereit? `kubectl get pods`{run}
  - "Lies die neuesten Warnungen: `kubectl events --types=Warning`{run}"
  - Die Probe verbindet sich mit Port 8080, nginx lauscht aber auf Port 80. Korrigiere das mit `nano release.yaml`{run}
- name: write
  text: |
    # Du bist dran: Schreibe ein Deployment

    Die Anwendung `checkout` darf während eines Updates keine Kapazität verlieren. Lege mit `nano checkout.yaml`{run} eine Datei
    an und schreibe ein Deployment, das:

    - `checkout` heißt und drei Replicas von `httpd:2.4` ausführt, das auf Port 80 lauscht
    - seinen Pods das Label `app: checkout` und eine Readiness Probe gibt
    - während eines Rollouts nie weniger als drei verfügbare Pods hat und höchstens zwei zusätzliche startet

    Gib die Grenzen für den Rollout als Anzahl von Pods an, nicht in Prozent.
  checks:
  - {text: "Drei checkout-Pods laufen mit httpd:2.4", why: "Aktuell sind {updatedReplicas} von 3, bereit sind {readyReplicas}."}
  - {text: Die Pods haben eine Readiness Probe, why: Im Pod-Template ist keine definiert.}
  - {text: Ein Rollout hält drei Pods verfügbar und startet höchstens zwei zusätzliche, why: Die Strategie setzt diese Grenzen nicht.}
  hints:
  - Mit deiner Strategie darf eine der drei Replicas fehlen, dann bleiben nur zwei.
  - Was kannst du aus dem Manifest in Schritt 1 übernehmen? Das Label steht sowohl im Selector als auch im Pod-Template.
  - Beide Grenzen stehen unter `spec.strategy.rollingUpdate`. `maxUnavailable` wird von `replicas` abgezogen, `maxSurge` kommt hinzu.
- name: cafe
  text: |
    # Ein Rollout aus der Sicht eines Besuchers

    Orbit Café ist eine kleine Website, deren Version 2.0 ein dunkles Design hat. Installiere Version 1.0:

    - `kubectl apply -f cafe.yaml`{run}

    Öffne den Tab **Browser**, rufe `http://cafe` auf und lass **Auto-Reload** eingeschaltet. Aktualisiere dann das Deployment auf
    `orbit-cafe/web:2.0` und wechsle zurück zum Tab **Browser**.

    Bis zum Ende des Rollouts wechselt die Seite zwischen beiden Designs, weil alte und neue Pods gleichzeitig Anfragen beantworten.
  checks:
  - {text: Alle drei cafe-Pods laufen mit Version 2.0, why: "Aktuell sind {updatedReplicas} von 3."}
  hints:
  - Den Tag `2` gibt es nicht, Besucher sehen also weiter Version 1.0. Der Tag lautet `2.0`.
  - Nimm `kubectl set image` wie in Schritt 1, oder bearbeite `cafe.yaml`. Der Container heißt `web`.
next: |
  # Zusammenfassung

  - Eine Änderung am **Pod-Template** startet einen **Rollout**. Jede **Revision** hat ihr eigenes **ReplicaSet**.
  - `maxSurge` begrenzt die zusätzlichen Pods, `maxUnavailable` die fehlenden.
  - Eine **Readiness Probe** verhindert, dass eine Version, die zwar startet, aber nicht funktioniert, alle Pods ersetzt.
  - Ein stockender Rollout macht keinen Rollback von selbst. Korrigiere das Template oder führe `kubectl rollout undo` aus.

  Alle Pods ersetzen, ohne das Image zu ändern? Probier `kubectl rollout restart deployment/web`{run}.

  In der Kubernetes-Dokumentation (auf Englisch):

  - [Deployments](https://kubernetes.io/docs/concepts/workloads/controllers/deployment/)
  - [Performing a Rolling Update](https://kubernetes.io/docs/tutorials/kubernetes-basics/update/update-intro/)
  - [kubectl rollout](https://kubernetes.io/docs/reference/kubectl/generated/kubectl_rollout/)
