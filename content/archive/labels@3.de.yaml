apiVersion: orrery.dev/v1
kind: Texts
metadata: {name: labels, language: de, title: Labels und Selectors}
glossary:
  Label: Ein Schlüssel-Wert-Paar an einem Objekt, mit dem du Objekte gruppierst und auswählst.
  Selector: Eine Abfrage, die Objekte anhand ihrer Labels auswählt.
  Pod-Template: Der Teil der Spec eines Workloads, aus dem seine Pods erstellt werden.
  Service: Ein Objekt, das den Pods, die zu seinem Selector passen, eine feste Adresse gibt.
  Endpoints: Die IP-Adressen und Ports der Pods hinter einem Service.
  equality-based: Eine Bedingung, die ein Label mit = oder != mit einem Wert vergleicht.
  set-based: Eine Bedingung, die in, notin oder das Vorhandensein eines Schlüssels prüft.
  Annotation: Ein Schlüssel-Wert-Paar für Informationen, nach denen kein Selector auswählen kann.
steps:
- name: relabel
  text: |
    # Ändere das Label eines Pods

    Jeder Ersatz-Pod hat einen anderen Namen, deshalb findet Kubernetes Pods über Labels. Ein **Label** ist ein
    Schlüssel-Wert-Paar wie `app=web`. Ein **Selector** wählt die Objekte mit bestimmten Labels aus. Das Deployment `web` nutzt beides:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 3
      selector:
        matchLabels: # (1)
          app: web
      template:
        metadata:
          labels: # (2)
            app: web
            tier: front
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: nginx
            image: nginx:1.27
    ```

    1. Das ReplicaSet zählt die Pods, auf die alles in `matchLabels` zutrifft.
    2. Jeder neue Pod bekommt die Labels aus dem **Pod-Template**. Sie müssen zum Selector passen, dürfen aber darüber hinausgehen.

    Ändere bei einem Pod das Label `app`. Ein Schlüssel kann pro Objekt nur einen Wert haben, deshalb brauchst du `--overwrite`:

    - `kubectl label $(kubectl get pod -l app=web -o name | head -n 1) app=debug --overwrite`{run}
    - `kubectl get pods --show-labels`{run}

    Das hilft bei der Fehlersuche: Der Pod bekommt keinen Traffic für `web` mehr, und du kannst ihn in Ruhe untersuchen.
  checks:
  - {text: Ein Pod hat das Label app=debug, why: Noch hat kein Pod dieses Label.}
  - {text: Drei Pods haben das Label app=web, why: "{count} von 3 haben es."}
  hints:
  - Ein Pod wurde gelöscht. Lass den Pod laufen und ändere nur sein Label.
  - "`$(…)` sucht nur einen Pod-Namen aus. Du kannst auch selbst einen wählen: `kubectl label pod NAME app=debug --overwrite`"
  quiz:
    ask: Warum ist ein neuer Pod entstanden?
    options:
    - Nur noch zwei Pods passten zum Selector.
    - Ein geändertes Label erstellt den Pod immer neu.
    - Jedes app-Label braucht ein eigenes ReplicaSet.
    explain:
    - Das ReplicaSet hat den nicht mehr passenden Pod freigegeben und einen neuen erstellt, um wieder auf drei zu kommen.
    - Labels ändern sich im laufenden Betrieb, und der geänderte Pod läuft noch.
    - Labels erstellen nichts, und der Pod mit app=debug hat jetzt gar keinen Besitzer.
- name: back
  text: |
    # Stelle das Label wieder her

    Ein ReplicaSet übernimmt auch jeden Pod, der zu seinem Selector passt und keinen Controller hat. Stellst du das Label wieder
    her, passen vier Pods. Gewünscht sind nur drei, also löscht das ReplicaSet einen.

    Unter bereiten Pods wählt es bevorzugt einen, der sich den Node mit einer anderen Replica teilt, und davon meist den
    neueren. Sieh dir die Nodes an und gib deinen Tipp ab. Stelle dann das Label wieder her:

    - `kubectl get pods -o wide`{run}
    - `kubectl label pod -l app=debug app=web --overwrite`{run}
  predict: Welchen Pod wird das ReplicaSet löschen?
  checks:
  - {text: Kein Pod hat das Label app=debug, why: "Pods mit diesem Label: {count}."}
  - {text: Genau drei Pods haben das Label app=web, why: "Pods mit diesem Label: {count}."}
  - {text: Jeder Pod hat wieder einen Owner, why: Ein Pod passt zu keinem ReplicaSet.}
  hints:
  - Im zweiten Befehl wählt `-l app=debug` den Pod aus, und `app=web` ist das Label, das gesetzt wird.
- name: service
  text: |
    # Du bist dran: Ein Selector für zwei Deployments

    Ein **Service** leitet Traffic an die Pods, die zu seinem Selector passen, seine **Endpoints**. Zu welchem Deployment sie
    gehören, spielt keine Rolle. Das ist `service.yaml`:

    ```yaml
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector: # (1)
        app: web
      ports:
      - port: 80
    ```

    1. Der Selector eines Service ist eine einfache Map ohne `matchLabels`. Ein Pod muss alle Labels darin haben.

    Ändere den Service so, dass er an alle fünf Pods von `web` und `blog` weiterleitet. Lass die Pods und ihre Deployments unverändert.

    Öffne die Datei mit `nano service.yaml`{run}. Prüfe nach dem Anwenden das Ergebnis:

    - `kubectl describe service web`{run}
  checks:
  - {text: Fünf Pods bekommen Traffic vom Service, why: "Pods mit Traffic: {pods} von 5."}
  - text: Der Selector nutzt ein Label, das die Pods schon gemeinsam haben
    why: Der Selector passt nicht zu beiden Pod-Templates.
  hints:
  - "Ein Pod muss alle Labels eines Selectors haben, `app: web` schließt die `blog`-Pods also weiterhin aus."
  - Welches Label haben alle fünf Pods gemeinsam? `kubectl get pods --show-labels`{run}
  - Ersetze unter `spec.selector` das Label `app` durch das Label `tier`.
- name: many
  text: |
    # Abfragen mit Selectors

    kubectl nimmt Selectors mit `-l` entgegen. Bedingungen mit `=` oder `!=` heißen **equality-based**. Bedingungen mit `in`,
    `notin` oder nur einem Schlüssel, der vorhanden sein muss, heißen **set-based**. Überlege vor jeder Abfrage, was sie liefert:

    - `kubectl get pods -l 'tier=front,app!=web'`{run}
    - `kubectl get pods -l 'app in (web,blog)'`{run}
    - `kubectl get pods -l '!team'`{run}

    Deployments akzeptieren die zweite Art unter `matchExpressions`, Services gar nicht.

    Mit Selectors änderst du auch viele Objekte auf einmal. Gib fünf Pods ein Label und zeige Labels mit `-L` als Spalten an:

    - `kubectl label pods -l tier=front team=shop`{run}
    - `kubectl get pods -L app,team`{run}
  checks:
  - {text: Fünf Pods haben das Label team=shop, why: "{count} von 5 haben es."}
  hints:
  - Die `get`-Befehle lesen nur. Erst `kubectl label` setzt `team=shop` bei jedem passenden Pod.
  quiz:
    ask: Welche Pods passen zum Selector app=web,app=blog?
    options: [Die Pods von web und von blog, Keiner der Pods, Nur die blog-Pods]
    explain:
    - Ein Komma bedeutet UND, für einen von beiden Werten brauchst du app in (web,blog).
    - Beide Bedingungen müssen gelten, und der Schlüssel app kann bei einem Pod keine zwei Werte haben.
    - Eine spätere Bedingung überschreibt keine frühere.
- name: template
  text: |
    # Du bist dran: Ein Label, das bleibt

    Ersetze die `blog`-Pods und sieh dir noch einmal die Spalte TEAM an:

    - `kubectl delete pods -l app=blog`{run}
    - `kubectl get pods -L app,team`{run}

    Das Label ist weg. Ändere `blog.yaml` so, dass jeder `blog`-Pod jetzt und in Zukunft das Label `team=shop` hat.
  checks:
  - {text: Jetzige und künftige blog-Pods haben team=shop, why: "{updatedReplicas} von 2 Pods wurden mit diesem Label erstellt."}
  hints:
  - Du hast das Label am Deployment selbst gesetzt. Pods erben die Labels aus dessen oberstem `metadata` nicht.
  - Woher bekommt ein neuer Pod seine Labels? Öffne das Manifest mit `nano blog.yaml`{run}
  - Ergänze das Label unter `spec.template.metadata.labels`. Lass den Selector, wie er ist, denn bei einem Deployment ist er unveränderlich.
  quiz:
    ask: Was ist beim Anwenden mit den laufenden blog-Pods passiert?
    options:
    - Sie bekamen das Label und liefen weiter.
    - Sie wurden durch neue Pods ersetzt.
    - Sie blieben genau so, wie sie waren.
    explain:
    - Ein Deployment überträgt Änderungen am Template nicht auf bestehende Pods.
    - Jede Änderung am Pod-Template startet einen Rollout, auch wenn es nur ein Label ist.
    - Sie entsprachen nicht mehr dem Template, also hat das Deployment sie ersetzt.
- name: diagnose
  text: |
    # Ein Service ohne Endpoints

    Die Datei `docs.yaml` einer Kollegin enthält ein Deployment und einen Service. Die Pods starten, aber der Service hat keine Endpoints:

    - `kubectl apply -f docs.yaml`{run}
    - `kubectl describe service docs`{run}

    Finde die Ursache und behebe sie. Deine Lösung muss auch noch funktionieren, wenn die Pods ersetzt werden.
  checks:
  - {text: Beide docs-Pods bekommen Traffic, why: "{good} von {times} Anfragen waren erfolgreich."}
  - {text: Auch Ersatz-Pods werden passen, why: Ein neuer docs-Pod würde nicht zum Selector des Service passen.}
  hints:
  - Jetzt passt ein Pod. Hast du das Label von Hand gesetzt, fehlt es seinem Nachfolger. Mach die Änderung deshalb im Manifest.
  - "Passt der Selector des Service auf irgendeinen Pod? Probier es aus: `kubectl get pods -l app=docs,env=production`{run}"
  - "Vergleiche den Selector mit den Labels der Pods: `kubectl get pods -l app=docs --show-labels`{run}"
  - "`env: production` steht am Deployment, aber nicht in seinem Pod-Template. Ergänze es dort oder entferne es aus dem Selector des Service."
next: |
  # Zusammenfassung

  - Ein **Label** ist ein Schlüssel-Wert-Paar. Ein **Selector** wählt die Objekte aus, die alle seine Bedingungen erfüllen.
  - ReplicaSets und Services finden ihre Pods über den Selector, nicht über den Namen.
  - Pods bekommen ihre Labels aus dem **Pod-Template**. Ein von Hand gesetztes Label verschwindet mit dem Pod.
  - Einen Selector testest du mit `kubectl get pods -l`.
  - Für Informationen, nach denen du nicht auswählst, etwa eine Beschreibung, nimmst du eine **Annotation**.

  Jedes Objekt kann Labels haben. Sieh dir die der Nodes an: `kubectl get nodes --show-labels`{run}

  In der Kubernetes-Dokumentation (auf Englisch):

  - [Labels and Selectors](https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/)
  - [Recommended Labels](https://kubernetes.io/docs/concepts/overview/working-with-objects/common-labels/)
  - [Annotations](https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations/)
