apiVersion: orrery.dev/v1
kind: Texts
metadata: {name: self-heal, language: de, title: Selbstheilung}
glossary:
  Cluster: Eine Gruppe von Maschinen, den Nodes, auf denen Kubernetes deine Anwendungen ausführt.
  Container: Ein isolierter Prozess, der aus einem Image gestartet wird.
  Pod: Ein oder mehrere Container, die auf einem Node laufen und sich IP-Adresse und Volumes teilen.
  Deployment: Ein Objekt, das festlegt, welche Pods laufen sollen und wie viele.
  Replicas: Identische Pods, die aus demselben Template entstehen.
  Sollzustand: Was laut deiner Beschreibung im Cluster laufen soll (desired state).
  Istzustand: Was gerade im Cluster läuft (current state).
  Controller: Ein Regelkreis, der Objekte beobachtet und den Istzustand an den Sollzustand angleicht.
  ReplicaSet: Ein Objekt, das eine bestimmte Anzahl identischer Pods am Laufen hält.
  Manifest: Eine YAML- oder JSON-Datei, die ein Kubernetes-Objekt beschreibt.
  Image: Ein Paket aus einer Anwendung und ihren Dateien, aus dem Container gestartet werden.
steps:
- name: kill
  text: |
    # Lösche die Pods

    Anwendungen stürzen ab, Maschinen fallen aus. Kubernetes ist dafür gebaut, sich ohne dich davon zu erholen. Probieren wir
    das in diesem **Cluster** aus.

    Deine Anwendung läuft in einem **Container**, einem isolierten Prozess. Kubernetes führt Container in Pods aus: Ein **Pod**
    besteht aus einem oder mehreren Containern mit gemeinsamer IP-Adresse. Das **Deployment** `web` im Diagramm verlangt drei
    identische Pods, sogenannte **Replicas**.

    Klicke auf diesen Befehl, um alle drei zu löschen, und achte im Diagramm auf die Namen der Pods:

    - `kubectl delete pod -l app=web --wait=false`{run}
  checks:
  - {text: Ein web-Pod wurde gelöscht, why: Noch wurde kein Pod gelöscht.}
  - {text: Drei Pods sind bereit, why: "Bereit sind {readyReplicas} von 3."}
  hints:
  - "kubectl ist das Kommandozeilenwerkzeug von Kubernetes. Klicke auf den Befehl oder tippe ihn ins **Terminal**: `kubectl delete pod -l app=web --wait=false`{run}"
  quiz:
    ask: Es laufen wieder drei Pods. Woher kommen sie?
    options:
    - Kubernetes hat die gelöschten Pods neu gestartet.
    - Kubernetes hat drei neue Pods erstellt.
    - Drei Ersatz-Pods standen schon bereit.
    explain:
    - Ein gelöschter Pod kommt nie zurück, deshalb haben diese Pods andere Namen.
    - Das Deployment verlangt weiterhin drei Replicas, also hat Kubernetes die fehlenden Pods ersetzt.
    - Es gibt keine Reserve, die neuen Pods entstanden erst nach dem Löschen.
- name: scale
  text: |
    # Ändere den Sollzustand

    Was du gerade gesehen hast, heißt Selbstheilung. Du beschreibst einen **Sollzustand**, etwa drei Replicas. Ein
    **Controller** vergleicht ihn mit dem **Istzustand** und gleicht beide an, indem er Pods erstellt oder löscht. Dieser
    Regelkreis (control loop) läuft, solange der Cluster läuft. Das Diagramm zeigt ihn jetzt, und in seiner Mitte die
    beiden Zahlen, die er zuletzt verglichen hat.

    Das Löschen der Pods hat nur den Istzustand verändert. Ändere jetzt den Sollzustand:

    - `kubectl scale deployment web --replicas=5`{run}

    Für den Controller ist es dasselbe Problem wie vorher: Es gibt zu wenige Pods.
  checks:
  - {text: Fünf Replicas sind gewünscht und bereit, why: "Gewünscht: {spec.replicas}. Bereit: {readyReplicas}."}
  - {text: web beantwortet jede Anfrage}
  hints:
  - "Die gewünschte Anzahl der Pods steht im Deployment, und `--replicas` setzt sie: `kubectl scale deployment web --replicas=5`{run}"
  - Ein Pod, den du selbst erstellst, hat keinen Controller und würde nicht ersetzt. Ändere stattdessen die Replicas des Deployments.
- name: orphan
  text: |
    # Lösche das ReplicaSet

    Ein Deployment erstellt Pods nicht selbst. Ihm gehört ein **ReplicaSet**, und dem ReplicaSet gehören die Pods. Die
    gelöschten Pods hat der ReplicaSet-Controller ersetzt.

    Was passiert also, wenn du das ReplicaSet selbst löschst?

    - `kubectl delete replicaset -l app=web --wait=false`{run}

    Mit einem Objekt wird standardmäßig alles gelöscht, was ihm gehört, also werden alle fünf Pods beendet. Aber auch das
    Deployment hat einen Controller, und der bemerkt, dass das ReplicaSet fehlt.
  checks:
  - {text: Das ReplicaSet von web wurde gelöscht, why: Das ursprüngliche ReplicaSet existiert noch.}
  - {text: Es gibt ein neues ReplicaSet, why: Noch wurde kein ReplicaSet erstellt.}
  - {text: Fünf Pods sind bereit, why: "Bereit sind {readyReplicas} von 5."}
  hints:
  - "Das neue ReplicaSet heißt genauso wie das alte. Du erkennst es an der Spalte AGE: `kubectl get replicasets`{run}"
  - "`-l app=web` wählt das ReplicaSet über sein Label aus, du brauchst den Namen also nicht: `kubectl delete replicaset -l app=web --wait=false`{run}"
  quiz:
    ask: Was würde nicht ersetzt, wenn du es löschst?
    options: [Alle fünf web-Pods auf einmal, Das neue ReplicaSet von web, Das Deployment web]
    explain:
    - Der ReplicaSet-Controller ersetzt fehlende Pods, egal wie viele.
    - Der Deployment-Controller erstellt ein fehlendes ReplicaSet jedes Mal neu.
    - Das Deployment gehört keinem anderen Objekt, mit ihm löschst du also den Sollzustand selbst.
- name: manifest
  text: |
    # Du bist dran: Bearbeite das Manifest

    Teams halten den Sollzustand meist in einer YAML-Datei fest, einem **Manifest** wie `web.yaml`:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
      labels:
        app: web
    spec:
      replicas: 5 # (1)
      selector: # (2)
        matchLabels:
          app: web
      template: # (3)
        metadata:
          labels:
            app: web
        spec:
          terminationGracePeriodSeconds: 5
          containers:
          - name: nginx
            image: nginx:1.27 # (4)
            ports:
            - containerPort: 80
    ```

    1. Wie viele Pods laufen sollen.
    2. Welche Pods gezählt werden: die mit dem Label `app: web`.
    3. Das Template für jeden neuen Pod.
    4. Das **Image**, aus dem der Container startet. nginx ist ein Webserver.

    Der Traffic ist zurückgegangen, zwei Pods reichen. Ändere die Datei unter **Dateien** und klicke auf **Anwenden**.
  checks:
  - {text: Zwei Replicas mit nginx:1.27 sind gewünscht und bereit, why: "Gewünscht: {spec.replicas}. Bereit: {readyReplicas}."}
  hints:
  - Der Controller hat gerade einen Pod erstellt. Pods zu löschen ändert den Sollzustand nicht. Ändere die Zahl im Manifest.
  - Welche Zeile des Manifests legt fest, wie viele Pods laufen sollen?
  - Ändere den Wert von `replicas`. Der Cluster erfährt davon erst, wenn du auf **Anwenden** klickst.
- name: diagnose
  text: |
    # Wo Selbstheilung nicht hilft

    Eine Kollegin hat `shop.yaml` geschrieben, um zwei weitere Pods mit nginx 1.27 zu starten. Wende die Datei im Terminal an,
    warte ein paar Sekunden und liste die Pods auf:

    - `kubectl apply -f shop.yaml`{run}
    - `kubectl get pods`{run}

    Die `shop`-Pods starten nicht. Die Spalte STATUS nennt das Problem, die Einzelheiten stehen in den Events:

    - `kubectl events --types=Warning`{run}

    Finde die Ursache und bring beide `shop`-Pods zum Laufen.
  checks:
  - {text: Beide shop-Pods sind bereit und laufen mit nginx 1.27, why: "Bereit: {readyReplicas} von 2. Mit dieser Version: {updatedReplicas}."}
  hints:
  - Neue Pods entstehen aus dem Template des Deployments. Wenn sie genauso scheitern, steckt der Fehler im Template.
  - ErrImagePull und ImagePullBackOff bedeuten, dass der Node das Image nicht herunterladen kann. Welches Image versucht er zu laden?
  - Prüfe in `shop.yaml` die Schreibweise bei `image`. Klicke dann auf **Anwenden**.
  quiz:
    ask: Warum hat die Selbstheilung die shop-Pods nicht repariert?
    options:
    - Der Sollzustand selbst war falsch.
    - Kubernetes gibt nach einem Versuch auf.
    - Geheilt werden nur Pods, die schon liefen.
    explain:
    - Kubernetes setzt um, was du beschrieben hast, und kann nicht wissen, dass du ein anderes Image meintest.
    - Kubernetes hat es mit immer längeren Pausen weiter versucht, genau das bedeutet BackOff.
    - Controller behandeln neue und alte Pods gleich, aber jeder Pod aus diesem Template wäre gescheitert.
- name: remove
  text: |
    # Entferne eine Anwendung endgültig

    Das Shop-Projekt wird eingestellt. Entferne seine Pods so, dass sie nicht wiederkommen und keine `shop`-Objekte übrig
    bleiben. `web` muss weiterlaufen.

    Was es alles gibt, zeigt `kubectl get deployments,replicasets,pods`{run}.
  checks:
  - {text: Nichts verlangt mehr shop-Pods, why: shop gehört noch zum Sollzustand.}
  - {text: Die shop-Pods sind weg, why: "Übrige Pods: {count}."}
  - {text: web beantwortet jede Anfrage}
  hints:
  - Die Pods wurden ersetzt. Welches Objekt steht in der Kette der Besitzer ganz oben?
  - Lösche das Objekt, das den Sollzustand enthält. Der Befehl hat die Form `kubectl delete KIND NAME`.
next: |
  # Zusammenfassung

  - In einem **Pod** laufen ein oder mehrere Container. Ein gelöschter Pod wird ersetzt, nie wiederhergestellt.
  - Einem **Deployment** gehört ein **ReplicaSet**, und diesem gehören die Pods.
  - Ein **Controller** gleicht den **Istzustand** laufend an den **Sollzustand** an.
  - Soll eine Änderung bleiben, ändere den Sollzustand. Ein falsches **Manifest** kann die Selbstheilung nicht reparieren.

  In der Kubernetes-Dokumentation (auf Englisch):

  - [Kubernetes Self-Healing](https://kubernetes.io/docs/concepts/architecture/self-healing/)
  - [Controllers](https://kubernetes.io/docs/concepts/architecture/controller/)
  - [ReplicaSet](https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/)

  Noch ein Experiment: Schalte mit `Power off node-1`{do} einen ganzen Node aus. Pods darauf werden standardmäßig nach etwa
  sechs Minuten ersetzt, stell die Uhr also schneller. Weiter geht es mit **Dein erstes Manifest**.
