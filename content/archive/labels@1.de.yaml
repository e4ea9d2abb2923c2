apiVersion: orrery.dev/v1
kind: Texts
metadata: {name: labels, language: de, title: Labels und Selektoren}
next: "Sieh dir an, welche Labels Nodes haben: `kubectl get nodes --show-labels`{run}"
steps:
- name: relabel
  text: |
    # Nimm ein Label weg

    Ein **Label** ist ein Wortpaar an einem Objekt, etwa `app=web`. Ein **Selektor** fragt nach Labels. Er trifft jedes
    Objekt, das sie hat, wie es auch heißt.

    Das Deployment web will drei Pods mit `app=web`. Gib einem davon ein anderes Label:

    - `kubectl label $(kubectl get pod -l app=web -o name | head -n 1) app=debug --overwrite`{run}

    Der Pod wird nicht gelöscht. Er zählt nur nicht mehr mit, und so wird ein neuer gemacht.
  checks:
  - {text: Ein Pod hat das Label app=debug, why: Keiner hat es.}
  - {text: Drei Pods haben das Label app=web, why: "{count} von 3 haben es."}
  hints:
  - Ein Pod wurde gelöscht. Nur sein Label soll sich ändern.
  - "`kubectl get pods -l app=web`{run} zeigt die Namen. Dann `kubectl label pod NAME app=debug --overwrite`"
  quiz:
    ask: Ein Pod von web verhält sich seltsam. Du willst ihn untersuchen, und Besucher sollen ihm nicht begegnen. Was tust du?
    options:
    - Du änderst sein Label. Er läuft weiter und bekommt keine Anfragen.
    - Du gibst ihm einen anderen Namen.
    - Du löschst ihn und untersuchst den neuen.
- name: back
  text: |
    # Gib es zurück

    Jetzt umgekehrt. Der Pod bekommt sein altes Label wieder:

    - `kubectl label pod -l app=debug app=web --overwrite`{run}

    Einen Augenblick lang passen vier Pods zum Selektor, und drei sind gewollt. Einer muss also gehen, und zwar auf einem
    Node, der zwei davon hat.
  checks:
  - {text: Kein Pod hat das Label app=debug, why: "{count} hat es noch."}
  - {text: Drei Pods haben das Label app=web, why: "{count} haben es."}
  hints: ["`kubectl label pod -l app=debug app=web --overwrite`{run}"]
  predict: Welcher Pod wird gehen? Wähle ihn aus.
- name: service
  text: |
    # Ein Selektor für zwei Deployments

    Ein Service hat einen eigenen Selektor. Er fragt nicht, zu welchem Deployment ein Pod gehört.

    Die Pods von web und von blog haben ein Label gemeinsam: `tier=front`. Lass den Service danach fragen:

    - `kubectl set selector service web tier=front`{run}
    - `kubectl get endpointslices -l kubernetes.io/service-name=web`{run}

    Jetzt stehen fünf Pods hinter einer Adresse.
  checks:
  - {text: Der Service fragt nur nach tier=front, why: Er fragt nach etwas anderem.}
  - {text: Pods von beiden antworten, why: "{pods} Pods antworten."}
  hints:
  - "Ein Pod muss alle Labels eines Selektors haben. Lass `app=web` weg."
  - "`kubectl set selector service web tier=front`{run}"
- name: many
  text: |
    # Viele auf einmal

    Auch Befehle verstehen Selektoren. Schreib an alle Pods mit `tier=front`, wer sich um sie kümmert:

    - `kubectl label pods -l tier=front team=shop`{run}
    - `kubectl get pods -L tier,team`{run}
  checks:
  - {text: Fünf Pods haben das Label team=shop, why: "{count} von 5 haben es."}
  hints: ["`kubectl label pods -l tier=front team=shop`{run}"]
  quiz:
    ask: Einer dieser Pods wird gelöscht und ersetzt. Hat der neue team=shop?
    options:
    - Ja, denn er tritt an die Stelle des alten.
    - Nein. Neue Pods bekommen die Labels, die ihr Deployment nennt.
    - Ja, denn der Service fügt es hinzu.
