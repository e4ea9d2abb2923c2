apiVersion: orrery.dev/v1
kind: Texts
metadata: {name: configmap, language: de, title: "ConfigMaps: Konfiguration außerhalb des Images"}
glossary:
  ConfigMap: Ein Objekt, das nicht vertrauliche Konfiguration als Schlüssel-Wert-Paare speichert.
  Volume: Ein Verzeichnis, das ein Pod bereitstellt und seine Container mounten können.
  Umgebungsvariable: Ein benannter Wert, den ein Prozess beim Start erhält.
  CreateContainerConfigError: Der Status, wenn das Kubelet die Konfiguration eines Containers nicht zusammenstellen kann.
  immutable: Unveränderlich, lässt sich also nur löschen und neu erstellen.
  Secret: Ein Objekt wie eine ConfigMap, aber für vertrauliche Daten wie Passwörter.
steps:
- name: file
  text: |
    # Ändere die Konfiguration

    Steckt die Konfiguration im Container-Image, braucht jede Änderung ein neues Image. Eine **ConfigMap** speichert sie
    getrennt, sodass dasselbe Image in jeder Umgebung laufen kann. Das ist `config.yaml`:

    ```yaml
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: web
    data: # (1)
      greeting: Good day
    ```

    1. Eine ConfigMap hat `data` statt einer `spec`. Jeder Schlüssel enthält einen String, vom einzelnen Wort bis zur ganzen
       Datei. Setze Zahlen und Wahrheitswerte in Anführungszeichen.

    Die `web`-Pods bekommen jeden Schlüssel als Datei und `greeting` zusätzlich als Umgebungsvariable.

    Öffne die Datei mit `nano config.yaml`{run}. Ändere die Begrüßung in `Good evening`, ergänze den Schlüssel `offer` mit dem
    Wert `soup` und klicke auf **Anwenden**. Beobachte dann eine Minute lang das Diagramm: Was ändert sich in den Pods, und was nicht?
  predict: Welche Komponente aktualisiert die Dateien in den laufenden Pods?
  checks:
  - {text: Die ConfigMap enthält die neue Begrüßung und das Angebot, why: "Erwartet werden greeting: Good evening und offer: soup."}
  - {text: Jeder Pod liefert die Datei offer aus, why: Die Datei ist noch nicht in jedem Pod angekommen.}
  hints:
  - Das Angebot steht in der ConfigMap. Bis die Dateien aktuell sind, vergeht etwa eine Minute. Du kannst die Uhr schneller stellen.
  - Die Begrüßung stimmt, aber der Schlüssel `offer` fehlt.
  - "Ergänze unter `data` die Zeile `offer: soup`, eingerückt wie `greeting`."
- name: variable
  text: |
    # Dateien werden aktualisiert, Umgebungsvariablen nicht

    So benutzt das Deployment `web` die ConfigMap:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 2
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          terminationGracePeriodSeconds: 2
          volumes:
          - name: pages
            configMap: {name: web} # (1)
          containers:
          - name: nginx
            image: nginx:1.27
            volumeMounts:
            - name: pages
              mountPath: /usr/share/nginx/html # (2)
            env:
            - name: GREETING
              valueFrom:
                configMapKeyRef: # (3)
                  name: web
                  key: greeting
    ```

    1. Ein **Volume** vom Typ `configMap` enthält für jeden Schlüssel eine Datei.
    2. Hier mountet der Container das Volume. Das Kubelet hält die Dateien aktuell, außer du mountest eine mit `subPath`.
    3. `configMapKeyRef` kopiert beim Start des Containers den Wert eines Schlüssels in eine **Umgebungsvariable**.

    Vergleiche beides in einem laufenden Pod:

    - `kubectl exec deploy/web -- cat /usr/share/nginx/html/greeting`{run}
    - `kubectl exec deploy/web -- printenv GREETING`{run}

    Eine geänderte ConfigMap löst keinen Rollout aus. Starte selbst einen und prüfe `GREETING` danach noch einmal:

    - `kubectl rollout restart deployment/web`{run}
  checks:
  - {text: Beide alten Pods wurden ersetzt, why: "{count} von 2 sind weg."}
  - {text: Zwei Pods sind bereit, why: "Bereit sind {readyReplicas} von 2."}
  hints:
  - Durch Warten ändert sich `GREETING` nicht. Nur ein neu gestarteter Container liest den aktuellen Wert.
  quiz:
    ask: Eine Anwendung liest ihre gemountete Konfigurationsdatei nur beim Start. Du änderst die ConfigMap. Ab wann benutzt sie den neuen Wert?
    options: [Sobald du die ConfigMap anwendest, Sobald das Kubelet die Datei aktualisiert, Ab dem nächsten Start des Containers]
    explain:
    - Die Änderung braucht eine Weile bis in die Datei, und die Anwendung liest sie ohnehin nicht erneut.
    - Die Datei ändert sich, aber Kubernetes fordert die Anwendung nicht auf, sie neu zu laden.
    - Eine Anwendung, die ihre Dateien nicht überwacht, braucht einen Neustart, genau wie bei Umgebungsvariablen.
- name: missing
  text: |
    # Ein Release, das nicht startet

    Das Release eines Kollegen gibt `web` ein Farbschema. Wende es an und sieh dir den Status des neuen Pods an:

    - `kubectl apply -f release.yaml`{run}
    - `kubectl get pods`{run}

    **CreateContainerConfigError** bedeutet, dass das Kubelet die Konfiguration des Containers nicht zusammenstellen konnte. Die
    alten Pods antworten weiter, weil der Rollout auf den neuen wartet.
  checks:
  - {text: Ein neuer Pod meldet CreateContainerConfigError, why: Noch hat kein Pod diesen Status.}
  - {text: Die alten Pods antworten noch}
  hints:
  - Wende die Datei unverändert an. Das Problem behebst du im nächsten Schritt.
  quiz:
    ask: Wo findest du die Ursache dieses Fehlers?
    options: [In den Logs des Containers, In den Events des Pods, Im Status der ConfigMap]
    explain:
    - Der Container ist nie gestartet und hat deshalb keine Logs.
    - Das Kubelet hält in einem Event fest, was es nicht finden konnte.
    - Eine ConfigMap hat keinen Status und weiß nicht, welche Pods sie benutzen.
- name: complete
  text: |
    # Finde die Ursache und behebe sie

    Bring den Rollout zu Ende, ohne das Deployment zu ändern. In den neuen Pods soll `COLOR=blue` gelten.

    Den hängenden Pod musst du nicht löschen, denn das Kubelet versucht es immer wieder.
  checks:
  - {text: Beide Pods laufen mit dem neuen Release, why: "Aktuell sind {updatedReplicas} von 2."}
  - {text: COLOR ist im Container blue, why: "COLOR fehlt oder hat einen anderen Wert. Wenn du den Wert geändert hast, starte die Pods neu."}
  hints:
  - COLOR ist der Name der Umgebungsvariable. Der Schlüssel der ConfigMap, auf den sie verweist, heißt anders.
  - Was findet das Kubelet nicht? `kubectl events --types=Warning`{run}
  - "Ergänze in der ConfigMap den Schlüssel `theme.color`: `kubectl edit configmap web`{run}"
- name: write
  text: |
    # Du bist dran: Konfiguriere einen Worker

    `worker.yaml` enthält ein Deployment, dessen Container zwei Umgebungsvariablen erwartet:

    - `QUEUE` mit dem Wert `orders`
    - `LOG_LEVEL` mit dem Wert `debug`

    Erstelle eine ConfigMap namens `worker` mit diesen Werten. Ändere dann das Deployment mit `nano worker.yaml`{run} so, dass es
    sie aus der ConfigMap liest, und wende es an. Beide Objekte können in einer Datei stehen, getrennt durch eine Zeile `---`.

    Du kannst mit `configMapKeyRef` auf einzelne Schlüssel verweisen oder mit `envFrom` alle auf einmal übernehmen. Zum Testen:

    - `kubectl logs deploy/worker`{run}
  checks:
  - {text: Es gibt eine ConfigMap namens worker, why: Es gibt keine solche ConfigMap.}
  - {text: Das Deployment liest beide Werte aus der ConfigMap, why: Das Pod-Template verweist nicht für beide Werte auf die ConfigMap.}
  - {text: Der Worker startet mit den richtigen Werten, why: In seinen Logs steht nicht queue=orders level=debug.}
  hints:
  - Die Werte stehen direkt im Deployment. Verschiebe sie in die ConfigMap und verweise darauf.
  - Was erwartet `envFrom`? `kubectl explain deployment.spec.template.spec.containers.envFrom`{run}
  - "Ergänze neben `image` das Feld `envFrom` mit einem Listeneintrag: einer `configMapRef`, deren `name` die ConfigMap nennt. Die Schlüssel werden zu den Namen der Umgebungsvariablen."
- name: immutable
  text: |
    # Verhindere versehentliche Änderungen

    Eine Änderung an einer ConfigMap erreicht laufende Pods ohne einen Rollout, der sie aufhalten könnte, und ohne Revision für
    einen Rollback. Um das auszuschließen, kannst du eine ConfigMap **immutable** machen, also unveränderlich.

    Ergänze in der ConfigMap `worker` auf oberster Ebene das Feld `immutable: true` und wende sie an:

    - `kubectl edit configmap worker`{run}

    Öffne sie dann erneut, ändere einen Wert und wende sie an. kubectl öffnet die Datei noch einmal, mit dem Fehler des
    API-Servers im Kommentar ganz oben. Um die Änderung aufzugeben, klicke im Terminal auf **Stopp**.
  checks:
  - {text: Die ConfigMap worker ist immutable, why: Die ConfigMap lässt sich noch ändern.}
  - {text: Die ConfigMap hat noch ihre Daten}
  hints:
  - Du hast unter `data` einen Schlüssel namens `immutable` ergänzt. Entferne ihn und füge das Feld ohne Einrückung ein.
  - "`immutable` steht auf derselben Ebene wie `data` und `metadata`."
  quiz:
    ask: Der Worker braucht jetzt ein anderes Log-Level. Was tust du?
    options:
    - immutable auf false setzen und den Wert ändern
    - Eine neue ConfigMap erstellen und darauf verweisen
    - Den Wert ändern und danach das Deployment neu starten
    explain:
    - Sobald immutable true ist, lässt sich auch dieses Feld nicht mehr ändern.
    - Der neue Name ändert das Pod-Template, du bekommst also einen normalen Rollout, den du zurücknehmen kannst.
    - Der API-Server lehnt die Änderung ab, ein Neustart würde also denselben Wert laden.
- name: cafe
  text: |
    # Du bist dran: Ändere eine laufende Website

    Orbit Café ist eine kleine Website, die ihre Überschrift und ein Banner aus einer ConfigMap bezieht. Installiere sie:

    - `kubectl apply -f cafe.yaml`{run}

    Öffne den Tab **Browser**, rufe `http://cafe` auf und lass **Auto-Reload** eingeschaltet. Setze in der ConfigMap `cafe` den Wert von
    `notice` auf `Free refills` und den von `greeting` auf `Good evening`. Beobachte die Seite dann eine Minute lang.

    Nur eine der beiden Änderungen erscheint von selbst. Bring auch die andere auf die Seite.
  checks:
  - {text: Im Banner steht Free refills, why: Die Seite zeigt dieses Banner noch nicht.}
  - {text: Die Überschrift lautet Good evening, why: Die Seite zeigt diese Überschrift noch nicht.}
  - {text: Beide Werte stehen in der ConfigMap, why: Setze notice und greeting in der ConfigMap cafe.}
  hints:
  - Das Banner stammt aus einer eingebundenen Datei, die Überschrift aber aus einer Umgebungsvariable. Wann liest ein Container diese?
  - "Ändere beide Werte mit `kubectl edit configmap cafe`{run}"
  - Ersetze die Pods mit `kubectl rollout restart`, wie in Schritt 2.
next: |
  # Zusammenfassung

  - Eine **ConfigMap** hält Konfiguration aus dem Container-Image heraus. Pods im selben Namespace können sie benutzen.
  - Dateien in einem **Volume** werden mit kurzer Verzögerung aktualisiert. Eine **Umgebungsvariable** behält ihren Wert bis zum Neustart des Containers.
  - `configMapKeyRef` übernimmt einen Schlüssel, `envFrom` alle.
  - Fehlt das Ziel eines solchen Verweises, bekommst du **CreateContainerConfigError**, außer er hat `optional: true`.
  - Eine ConfigMap fasst bis zu 1 MiB und ist nicht für vertrauliche Daten gedacht. Passwörter gehören in ein **Secret**.

  In der Kubernetes-Dokumentation (auf Englisch):

  - [ConfigMaps](https://kubernetes.io/docs/concepts/configuration/configmap/)
  - [Configure a Pod to Use a ConfigMap](https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/)
  - [Updating Configuration via a ConfigMap](https://kubernetes.io/docs/tutorials/configuration/updating-configuration-via-a-configmap/)
