apiVersion: orrery.dev/v1
kind: Texts
metadata: {name: first-manifest, language: de, title: Dein erstes Manifest}
glossary:
  Manifest: Eine YAML- oder JSON-Datei, die ein Kubernetes-Objekt beschreibt.
  API-Server: Die Komponente, die jedes Objekt validiert und speichert und mit der kubectl spricht.
  Spec: Der Teil eines Objekts, der den Sollzustand enthält.
  Status: Der Teil eines Objekts, in dem Kubernetes den Istzustand meldet.
  Dry Run: Ein Probelauf, bei dem nichts im Cluster gespeichert wird.
  deklarativ: Du beschreibst das gewünschte Ergebnis, nicht die Schritte dorthin.
  Drift: Eine Abweichung zwischen den Manifesten und den Objekten im Cluster.
steps:
- name: apply
  text: |
    # Wende ein Manifest an

    Ein Befehl, den du letzten Monat getippt hast, lässt sich schlecht prüfen oder wiederholen. Ein **Manifest** beschreibt ein
    Objekt in einer Datei, die du in Git ablegen und auf jeden Cluster anwenden kannst. Das ist `hello.yaml`:

    ```yaml
    apiVersion: v1 # (1)
    kind: Pod # (2)
    metadata: # (3)
      name: hello
      labels:
        app: hello
    spec: # (4)
      containers:
      - name: nginx
        image: nginx:1.27
    ```

    1. `apiVersion` nennt API-Gruppe und Version. Bei Kernobjekten wie Pod steht nur `v1`, bei einem Deployment `apps/v1`.
    2. `kind` ist der Typ des Objekts.
    3. `metadata` identifiziert das Objekt mit einem Namen und optional mit Labels.
    4. `spec` ist der Sollzustand. Die Felder hängen vom Typ ab.

    In YAML zeigt die Einrückung die Verschachtelung, und ein Bindestrich beginnt einen Listeneintrag. Rücke mit Leerzeichen
    ein, nie mit Tabulatorzeichen.

    Schicke die Datei an den **API-Server**, der sie validiert und speichert. Führe den Befehl dann noch einmal aus und
    vergleiche die Ausgabe:

    - `kubectl apply -f hello.yaml`{run}
  predict: "Welche Komponente erhält das Manifest von kubectl?"
  checks:
  - {text: Der Pod hello läuft, why: Noch läuft kein Pod namens hello.}
  hints:
  - Die Datei liegt schon im Arbeitsverzeichnis des Terminals, wie `ls`{run} zeigt. Mit `-f` sagst du kubectl, welche Datei es schicken soll.
  quiz:
    ask: Was passiert, wenn du dieselbe Datei ein zweites Mal anwendest?
    options:
    - Ein zweiter Pod mit neuem Namen entsteht.
    - Der Befehl scheitert mit AlreadyExists.
    - Der Pod wird als unchanged gemeldet.
    explain:
    - Typ, Namespace und Name identifizieren ein Objekt, die Datei meint also denselben Pod.
    - So verhält sich kubectl create, apply dagegen aktualisiert ein vorhandenes Objekt.
    - Der Pod entspricht schon der Datei, du kannst sie also beliebig oft anwenden.
- name: status
  text: |
    # Vergleiche Spec und Status

    `hello.yaml` hat zehn Zeilen. Lies jetzt das Objekt, das der Cluster gespeichert hat:

    - `kubectl get pod hello -o yaml`{run}

    Dreierlei ist dazugekommen:

    - `metadata` hat jetzt eine `uid` und einen `creationTimestamp`.
    - Die **Spec** enthält Standardwerte für weggelassene Felder, etwa `restartPolicy: Always`, und den `nodeName`, den der
      Scheduler gewählt hat.
    - Der **Status** ist neu. Hier meldet Kubernetes den Istzustand, zum Beispiel `phase` und `podIP`.

    Ein einzelnes Feld gibst du über seinen Pfad aus:

    - `kubectl get pod hello -o jsonpath='{.status.podIP}'`{run}
  checks:
  - {text: Du hast den gespeicherten Pod gelesen, why: Gib den Pod mit -o yaml oder -o jsonpath aus.}
  hints:
  - Die Ausgabe ist lang. Scrolle zur nicht eingerückten Zeile `status:`. Alles darunter hat Kubernetes geschrieben.
  quiz:
    ask: Du ergänzt in hello.yaml einen Status mit einer anderen podIP und wendest die Datei an. Was passiert?
    options:
    - Der Status in der Datei wird ignoriert.
    - Der Pod bekommt die neue IP-Adresse.
    - Der Pod wird durch einen neuen Pod ersetzt.
    explain:
    - Du schreibst die Spec und Kubernetes den Status, lass ihn in deinen Manifesten also weg.
    - Der Status berichtet nur, und der API-Server ignoriert ihn, wenn du einen Pod anwendest.
    - An der Spec hat sich nichts geändert, und apply ersetzt keine Pods.
- name: generate
  text: |
    # Generiere ein Manifest

    Du musst selten mit einer leeren Datei anfangen. Mit `--dry-run=client` baut kubectl ein Objekt, ohne es zu erstellen, und
    `-o yaml` gibt es aus. Speichere das Ergebnis von diesem **Dry Run** und lies es:

    - `kubectl create deployment web --image=nginx:1.27 --replicas=2 --dry-run=client -o yaml > web.yaml`{run}
    - `cat web.yaml`{run}

    `spec.template` hat eigene Felder `metadata` und `spec`: Es beschreibt einen Pod, genau wie `hello.yaml`. Leere Felder wie
    `status: {}` stören nicht.

    Bisher ist `web` nur eine Datei. Erstelle daraus das Deployment.
  checks:
  - {text: Das Deployment web hat zwei bereite Pods, why: "Bereit sind {readyReplicas} von 2."}
  - {text: "Die Pods laufen mit nginx:1.27"}
  hints:
  - Zeigt `kubectl get deployments`{run} etwas an? Ein Dry Run erstellt keine Objekte.
  - Nimm den Befehl aus Schritt 1 mit dem Namen der neuen Datei.
- name: diff
  text: |
    # Prüfe eine Änderung vorab

    Manifeste sind **deklarativ**: Du beschreibst das Ergebnis, und `kubectl apply` ermittelt, was zu ändern ist.

    Öffne die Datei mit `nano web.yaml`{run} und ändere sie auf vier Replicas von `nginx:1.28`. Wechsle vor dem Anwenden zurück
    ins **Terminal** und sieh dir die Änderung an:

    - `kubectl diff -f web.yaml`{run}

    Zeilen mit `-` gelten jetzt im Cluster, Zeilen mit `+` werden sie ersetzen. Wenn der Diff stimmt, wende die Datei an.

    Ein Diff zeigt auch **Drift**: Änderungen, die nur im Cluster gemacht wurden und nicht in der Datei.
  checks:
  - {text: Du hast kubectl diff ausgeführt, why: Sieh dir die Änderung im Terminal an.}
  - {text: "Vier Pods laufen mit nginx:1.28", why: "Aktuell sind {updatedReplicas} von 4."}
  hints:
  - Die Anzahl der Replicas stimmt, aber im Pod-Template steht noch das alte Image.
  - Ist der Diff leer? Dann entspricht die Datei dem Cluster. Ändere zuerst `replicas` und `image`.
  - "`kubectl diff` verändert nichts. Du musst die Datei noch anwenden."
  quiz:
    ask: Ein Kollege setzt web mit kubectl scale auf 10 Replicas. Danach wendest du web.yaml erneut an. Wie viele Replicas laufen?
    options:
    - 10, weil die Datei unverändert ist
    - 4, weil die Datei replicas setzt
    - 14, weil sich die Änderungen addieren
    explain:
    - Apply vergleicht die Datei auch mit dem Objekt im Cluster, deshalb kann selbst eine unveränderte Datei etwas ändern.
    - Apply setzt jedes Feld zurück, das in der Datei steht, deshalb gehören dauerhafte Änderungen dorthin.
    - Das Feld replicas ist die gewünschte Gesamtzahl, nicht die Zahl zusätzlicher Pods.
- name: explain
  text: |
    # Schlag ein Feld nach

    Du musst keine Felder auswendig lernen. `kubectl explain` nimmt einen Typ und einen Pfad und beschreibt, was dorthin gehört:

    - `kubectl explain deployment`{run}
    - `kubectl explain deployment.spec.replicas`{run}

    Die Beschreibungen im Simulator sind kürzer als in einem echten Cluster.

    Dein Team möchte, dass jeder neue `web`-Pod 10 Sekunden lang bereit (ready) ist, bevor er als verfügbar (available) gilt.
    Finde das passende Feld des Deployments, ergänze es in `web.yaml` und wende die Datei an.
  checks:
  - {text: Neue Pods gelten nach 10 Sekunden als verfügbar, why: Diese Einstellung fehlt dem Deployment noch.}
  hints:
  - Dieses Feld legt fest, wann ein stockender Rollout als gescheitert gilt. Entferne es und lies die anderen Beschreibungen.
  - "Welcher Teil eines Objekts enthält den Sollzustand? Liste seine Felder auf: `kubectl explain deployment.spec`{run}"
  - Ergänze `minReadySeconds` mit derselben Einrückung wie `replicas`.
- name: write
  text: |
    # Du bist dran: Schreibe ein Manifest

    Lege mit `nano cache.yaml`{run} eine neue Datei an und beschreibe einen Pod, der:

    - `cache` heißt und das Label `app: cache` hat
    - einen Container mit dem Image `redis:7.4` ausführt
    - in diesem Container die Umgebungsvariable `TZ` auf `UTC` setzt

    Umgebungsvariablen kamen noch in keinem Manifest vor, schlag sie also nach. Wende deine Datei dann an.

    Die Spec eines Pods lässt sich nach dem Erstellen kaum noch ändern. Führe vor einem zweiten Versuch
    `kubectl delete pod cache` aus.
  checks:
  - {text: Ein Pod namens cache hat das Label app=cache, why: Es gibt keinen Pod mit diesem Namen und Label.}
  - {text: "Der Pod läuft mit redis:7.4 und TZ=UTC", why: Kein laufender Container hat dieses Image und diese Umgebungsvariable.}
  hints:
  - Dein Pod hat keine Umgebungsvariablen. Ergänze das Feld in der Datei, lösche den Pod und wende die Datei erneut an.
  - "Welche deiner Dateien beschreibt schon einen Pod? Übernimm ihren Aufbau: `cat hello.yaml`{run}"
  - "`env` steht auf derselben Ebene wie `image`. Es ist eine Liste, jeder Eintrag beginnt also mit einem Bindestrich: `kubectl explain pod.spec.containers.env`{run}"
- name: diagnose
  text: |
    # Repariere ein abgelehntes Manifest

    Die Datei `blog.yaml` einer Kollegin soll ein Deployment mit zwei Replicas erstellen, enthält aber drei Fehler:

    - `kubectl apply -f blog.yaml`{run}

    Lies die Fehlermeldung, behebe den Fehler mit `nano blog.yaml`{run} und wende die Datei erneut an. Wiederhole das, bis beide
    Pods laufen. Ein abgelehntes Objekt wird nicht gespeichert, du kannst es also beliebig oft versuchen.
  checks:
  - {text: Das Deployment blog hat zwei bereite Pods, why: "Bereit sind {readyReplicas} von 2."}
  hints:
  - Das Manifest ist jetzt gültig, bekommt aber den Standardwert von einer Replica. Hast du ein Feld entfernt, statt es zu korrigieren?
  - "„no matches for kind“: In welcher API-Version gibt es Deployments? `kubectl api-resources | grep -i deployment`{run}"
  - "„unknown field“: Vergleiche die Schreibweise mit `kubectl explain deployment.spec`{run}"
  - "„selector does not match template labels“: Jedes Label unter `matchLabels` muss auch unter `template.metadata.labels` stehen."
  quiz:
    ask: Mit welchem Flag lässt kubectl apply den API-Server vollständig validieren, ohne etwas zu speichern?
    options: [--dry-run=client, --dry-run=server, --validate=strict]
    explain:
    - Ein Dry Run im Client reicht das Objekt nicht ein und übersieht deshalb Fehler wie den unpassenden Selector.
    - Der API-Server bearbeitet die Anfrage wie üblich und hört direkt vor dem Speichern auf.
    - Das ist der Standard, der unbekannte Felder ablehnt, ein gültiges Objekt aber speichert.
next: |
  # Zusammenfassung

  - Jedes **Manifest** hat `apiVersion`, `kind` und `metadata`, die meisten auch eine `spec`.
  - Du schreibst die **Spec**. Kubernetes ergänzt Standardwerte und meldet den **Status**.
  - Generiere eine Vorlage mit `--dry-run=client -o yaml` und schlag Felder mit `kubectl explain` nach.
  - Bearbeite die Datei, prüfe sie mit `kubectl diff -f` und führe dann `kubectl apply -f` aus.
  - `kubectl delete -f` entfernt die Objekte, die eine Datei beschreibt. Probier es aus: `kubectl delete -f hello.yaml`{run}

  In der Kubernetes-Dokumentation (auf Englisch):

  - [Objects in Kubernetes](https://kubernetes.io/docs/concepts/overview/working-with-objects/)
  - [Declarative management with configuration files](https://kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config/)
  - [kubectl Quick Reference](https://kubernetes.io/docs/reference/kubectl/quick-reference/)
