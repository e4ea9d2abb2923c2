apiVersion: orrery.dev/v1
kind: Texts
metadata: {name: pods, language: de, title: Pods und ihre Container}
glossary:
  Pod: Ein oder mehrere Container, die auf einem Node laufen und sich IP-Adresse und Volumes teilen.
  Init-Container: Container, die vor den App-Containern nacheinander bis zum Ende laufen.
  App-Container: Die Container unter spec.containers, in denen deine Anwendung läuft.
  Sidecar: Ein Init-Container mit restartPolicy Always, der neben den App-Containern weiterläuft.
  Volume: Ein Verzeichnis, das ein Pod bereitstellt und seine Container mounten können.
  emptyDir: Ein Volume, das anfangs leer ist und mit seinem Pod gelöscht wird.
  Kubelet: Der Agent auf jedem Node, der die Container der dortigen Pods startet und neu startet.
  CrashLoopBackOff: Der Status, während das Kubelet mit dem Neustart eines Containers wartet, der sich immer wieder beendet.
steps:
- name: init
  text: |
    # Init-Container laufen zuerst

    Oft braucht eine Anwendung vor dem Start etwas Vorbereitung oder neben sich einen Log-Shipper. Ein **Pod** fasst solche
    Container auf einem Node zusammen. So sieht das Manifest des Pods `shop` aus, gekürzt und ohne die Befehle:

    ```yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: shop
    spec:
      initContainers: # (1)
      - name: wait-for-db
        image: busybox:1.36
      - name: log-shipper
        image: busybox:1.36
        restartPolicy: Always # (2)
        volumeMounts:
        - {name: logs, mountPath: /logs}
      containers: # (3)
      - name: web
        image: busybox:1.36
        volumeMounts:
        - {name: logs, mountPath: /logs}
      volumes: # (4)
      - name: logs
        emptyDir: {}
    ```

    1. **Init-Container** laufen der Reihe nach. Jeder muss erfolgreich enden, bevor der nächste startet.
    2. Dieses Feld macht `log-shipper` zur Ausnahme. Warum, siehst du in Schritt 3.
    3. **App-Container** starten nach den Init-Containern.
    4. Ein **Volume** ist ein Verzeichnis, das Container mounten können.

    Der Pod hängt bei `Init:0/2`, weil `wait-for-db` auf einen Service namens `db` wartet. Ein Service gibt Pods einen
    DNS-Namen. Lies die Logs von `wait-for-db` und erstelle dann den Service. `-c` wählt den Container aus:

    - `kubectl get pod shop`{run}
    - `kubectl logs shop -c wait-for-db --tail=5`{run}
    - `kubectl create service clusterip db --tcp=5432`{run}

    Diese Lektion braucht nur den Namen. Hinter dem Service stehen keine Pods, deshalb meldet **Details**, dass er keine Endpoints hat.
  checks:
  - {text: wait-for-db ist abgeschlossen, why: Der Init-Container wartet noch auf db.}
  - {text: Der ClusterIP-Service db hat den Port 5432}
  hints:
  - NXDOMAIN in den Logs heißt, dass es den DNS-Namen nicht gibt. Der Container endet, kurz nachdem du den Service erstellt hast.
  failed: Der Pod shop wurde gelöscht und hat keinen Controller, der ihn ersetzt.
- name: crash
  text: |
    # Untersuche einen Crash Loop

    Jetzt startet der App-Container `web` und beendet sich sofort wieder. Achte auf die Spalte RESTARTS:

    - `kubectl get pod shop`{run}

    Die `restartPolicy` des Pods ist standardmäßig `Always`. Deshalb startet das **Kubelet**, der Agent auf dem Node, den
    Container neu. Die Pause zwischen den Versuchen verdoppelt sich standardmäßig bis auf fünf Minuten. Solange lautet der Status
    Error oder **CrashLoopBackOff**. Beide sagen dir, dass sich der Container beendet hat, aber nicht, warum.

    Finde die Ursache und behebe sie, ohne den Pod zu löschen. Wurde ein Container schon neu gestartet, zeigt `kubectl logs` mit
    `--previous` die Ausgabe von vor dem Neustart.
  checks:
  - {text: Der Container web läuft stabil, why: Der Container beendet sich noch immer.}
  hints:
  - Der Service existiert. Das Kubelet wartet bis zu fünf Minuten mit dem nächsten Neustart, stell die Uhr also schneller.
  - Am Service db lag es nicht. Lies in den Logs von `web`, welchen Namen der Container sucht.
  - Was hat die Anwendung zuletzt ausgegeben? `kubectl logs shop -c web --previous`{run}
  - Die Anwendung braucht einen Service namens `mail`. Erstelle ihn wie `db`, mit einem beliebigen Port.
  failed: Der Pod shop wurde gelöscht und hat keinen Controller, der ihn ersetzt.
  quiz:
    ask: Was hat das Kubelet bei jedem Neustart getan?
    options:
    - Es hat im selben Pod einen neuen Container gestartet.
    - Es hat einen neuen Pod mit neuer IP-Adresse erstellt.
    - Es hat zuerst alle Init-Container noch einmal ausgeführt.
    explain:
    - Der Pod behält Name, Node, IP-Adresse und Volumes, nur der Zähler der Neustarts steigt.
    - Das Kubelet startet Container neu, Pods zu ersetzen ist dagegen Aufgabe eines Controllers.
    - Abgeschlossene Init-Container laufen nicht erneut, wenn ein App-Container neu startet.
- name: sidecar
  text: |
    # Sidecars laufen weiter

    `log-shipper` ist ein **Sidecar**: ein Init-Container mit `restartPolicy: Always`. Das Kubelet startet ihn der Reihe nach,
    wartet aber nicht auf sein Ende. So läuft er neben der Anwendung.

    Die Container eines Pods teilen sich einen Network Namespace. Sie haben also dieselbe IP-Adresse und erreichen einander über
    `localhost`. Jeder hat sein eigenes Dateisystem, abgesehen von gemeinsam gemounteten Volumes. Hier schreibt `web` in ein
    Volume vom Typ **emptyDir**, und der Sidecar liest daraus:

    - `kubectl logs shop -c log-shipper --tail=1`{run}

    Beende den Hauptprozess des Sidecars und beobachte im Diagramm beide Container:

    - `kubectl exec shop -c log-shipper -- kill 1`{run}

    Die beiden Services unter **Details** kannst du ignorieren. Sie haben keine Endpoints, aber `shop` schlägt nur ihre Namen nach.
  checks:
  - {text: Der Sidecar wurde neu gestartet, why: Er hat noch 0 Neustarts.}
  - {text: Der Container web läuft, why: Der Container web ist nicht bereit.}
  hints:
  - "`kubectl exec` führt alles nach `--` im Container aus. Ein Container stoppt, wenn sein Prozess 1 endet."
  quiz:
    ask: Was ist mit dem Container web passiert, als sich der Sidecar beendet hat?
    options:
    - Er lief ohne Unterbrechung weiter.
    - Er wurde mit dem Sidecar neu gestartet.
    - Er pausierte, bis der Sidecar wieder lief.
    explain:
    - Standardmäßig startet das Kubelet jeden Container einzeln neu.
    - Nur der beendete Container wird neu gestartet, wie die Zähler zeigen.
    - Die Startreihenfolge zählt nur, während der Pod initialisiert wird.
- name: delete
  text: |
    # Pods ersetzen sich nicht selbst

    Das Kubelet startet Container neu, erstellt einen gelöschten Pod aber nie wieder. Dafür braucht es einen Controller.

    In diesem Namespace gibt es zwei Pods. Sieh nach, welcher einen Besitzer hat, und gib deinen Tipp ab:

    - `kubectl describe pods | grep -E '^(Name|Controlled By):'`{run}

    Lösche dann beide:

    - `kubectl delete pods --all`{run}
    - `kubectl get pods`{run}
  predict: Welcher Pod wird nicht ersetzt?
  checks:
  - {text: Der Pod ohne Controller ist weg, why: Dieser Pod existiert noch.}
  - {text: Der Pod mit Controller wurde ersetzt, why: Noch wurde kein Ersatz erstellt.}
  hints:
  - Ein Pod ohne die Zeile Controlled By hat keinen Controller. Deshalb betreibst du Anwendungen normalerweise mit einem Deployment.
- name: write
  text: |
    # Du bist dran: Teile ein Volume

    Baue aus der Vorlage einen neuen Pod `shop`: `nano shop.yaml`{run}

    Sein Init-Container schreibt eine Seite nach `/scratch/index.html`, und nginx liefert aus, was in `/usr/share/nginx/html` liegt.
    Noch haben die beiden Container aber keine gemeinsamen Dateien. Ändere das Manifest so, dass nginx diese Seite ausliefert,
    und wende es an.

    So testest du den Pod:

    - `kubectl exec shop -c nginx -- curl -s http://localhost/`{run}

    Einem bestehenden Pod kannst du keine Volumes hinzufügen. Für einen weiteren Versuch löscht
    `kubectl replace --force -f shop.yaml` den Pod und erstellt ihn neu.
  checks:
  - {text: Der Pod shop ist initialisiert und läuft, why: Noch läuft kein solcher Pod.}
  - {text: nginx liefert die Seite des Init-Containers aus, why: In der Antwort fehlt „We are open“.}
  - {text: Der Init-Container schreibt in ein Volume, why: Der Init-Container bindet kein Volume ein.}
  hints:
  - Bekommst du noch die Startseite von nginx? Beide Container müssen dasselbe Volume mounten, jeder unter dem Pfad, den er benutzt.
  - Wie hat der erste Pod `shop` seine Logs geteilt? Sieh dir `volumes` und `volumeMounts` in Schritt 1 an.
  - Deklariere ein `emptyDir` unter `spec.volumes`. Mounte es in `render` unter `/scratch` und in `nginx` unter `/usr/share/nginx/html`.
  quiz:
    ask: Wann gehen die Daten in einem emptyDir-Volume verloren?
    options:
    - Wenn der schreibende Container sich beendet
    - Wenn ein Container des Pods neu startet
    - Wenn der Pod vom Node entfernt wird
    explain:
    - Der Init-Container ist beendet, und nginx liefert seine Seite trotzdem aus.
    - Das Volume gehört zum Pod und übersteht deshalb Neustarts der Container.
    - Ein emptyDir lebt so lange wie sein Pod, für dauerhafte Daten brauchst du ein PersistentVolume.
- name: diagnose
  text: |
    # Ein Pod, der nie startet

    Im Pod `docs` eines Kollegen soll nginx laufen, dazu ein Container `monitor`, der nginx alle fünf Sekunden prüft. Nichts
    stürzt ab, aber der Pod wird nie bereit:

    - `kubectl apply -f docs.yaml`{run}
    - `kubectl get pod docs`{run}

    Finde die Ursache, korrigiere `docs.yaml` und erstelle den Pod neu. Beide Container müssen dauerhaft laufen.
  checks:
  - {text: Der Pod docs ist bereit, why: Der Pod existiert nicht oder ist nicht bereit.}
  - {text: Beide Container laufen, why: Es laufen weniger als zwei Container.}
  hints:
  - Der Pod hat jetzt keinen Init-Container mehr. Achte darauf, dass `monitor` weiterhin läuft, denn das Team braucht ihn.
  - "Worauf wartet der Pod bei `Init:0/1`? Wird das je eintreten? `kubectl logs docs -c monitor --tail=3`{run}"
  - "`monitor` endet nie, also startet nginx nie. Dank welchem Feld durfte `log-shipper` in Schritt 3 weiterlaufen?"
  - "Ergänze `restartPolicy: Always` im Container `monitor`. Führe dann `kubectl replace --force -f docs.yaml` aus."
next: |
  # Zusammenfassung

  - Die Container in einem **Pod** teilen sich Node, IP-Adresse und die Volumes, die sie mounten.
  - **Init-Container** laufen nacheinander bis zum Ende. Ein **Sidecar** hat `restartPolicy: Always` und läuft weiter.
  - Das **Kubelet** startet Container neu. Pods ersetzt nur ein Controller.

  Wenn ein Pod nicht bereit ist, fang bei seinem STATUS an:

  1. `Init:0/1`: Lies die Logs des Init-Containers mit `kubectl logs POD -c CONTAINER`.
  2. `CrashLoopBackOff`: Lies die Logs des vorigen Containers mit `--previous`.
  3. Alles andere: Lies die Events in `kubectl describe pod POD`. Standardmäßig erscheinen sie nur, wenn du ein einzelnes Objekt angibst.

  In der Kubernetes-Dokumentation (auf Englisch):

  - [Pods](https://kubernetes.io/docs/concepts/workloads/pods/)
  - [Init Containers](https://kubernetes.io/docs/concepts/workloads/pods/init-containers/)
  - [Sidecar Containers](https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/)
  - [Debug Pods](https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/)
