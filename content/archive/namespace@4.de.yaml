apiVersion: orrery.dev/v1
kind: Texts
metadata: {name: namespace, language: de, title: "Namespaces: Baue eine Dev-Umgebung"}
glossary:
  Namespace: Ein Geltungsbereich für Objektnamen, Quotas und Berechtigungen innerhalb eines Clusters.
  cluster-scoped: Gehört zum ganzen Cluster und nicht zu einem Namespace.
  ResourceQuota: Ein Objekt, das die Ressourcen oder die Anzahl der Objekte in einem Namespace begrenzt.
  Ingress: Ein Objekt mit Regeln, die externe HTTP-Anfragen an Services leiten.
  Ingress-Controller: Der Reverse Proxy, der die Regeln der Ingress-Objekte umsetzt.
  NetworkPolicy: Ein Objekt, das einschränkt, welche Verbindungen die ausgewählten Pods annehmen oder aufbauen dürfen.
steps:
- name: create
  text: |
    # Erstelle einen Namespace

    In diesem Cluster läuft der produktive Shop, und du brauchst eine Dev-Umgebung, die ihn nicht stört. Ein **Namespace** ist
    ein Geltungsbereich für Namen: Objekte in verschiedenen Namespaces dürfen gleich heißen. Das ist `dev.yaml`:

    ```yaml
    apiVersion: v1
    kind: Namespace
    metadata:
      name: shop-dev # (1)
    ---
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      name: dev-quota
      namespace: shop-dev # (2)
    spec:
      hard:
        pods: "4" # (3)
    ```

    1. Ein Namespace selbst ist **cluster-scoped**, wie ein Node. Er liegt in keinem Namespace.
    2. Die meisten anderen Ressourcen liegen in einem. Fehlt dieses Feld, nimmt kubectl das Flag `-n` oder sonst deinen aktuellen Namespace.
    3. Diese **ResourceQuota** erlaubt höchstens vier Pods. Quotas können auch CPU, Arbeitsspeicher und Storage begrenzen.

    Sieh deinen aktuellen Namespace nach. Eine leere Spalte bedeutet `default`. Wende dann die Datei an:

    - `kubectl config get-contexts`{run}
    - `kubectl apply -f dev.yaml`{run}
    - `kubectl describe namespace shop-dev`{run}
  predict: In welchem Namespace würde die Quota landen, wenn ihr Manifest kein Feld namespace hätte?
  checks:
  - {text: shop-dev hat eine Quota von vier Pods, why: In shop-dev gibt es keine solche Quota.}
  hints:
  - Deine Quota liegt im Namespace `default`. Lösche sie und erstelle sie in `shop-dev`.
  - kubectl wendet die Objekte einer Datei der Reihe nach an. Der Namespace existiert also schon, wenn die Quota ihn braucht.
- name: app
  text: |
    # Du bist dran: Deploye den Dev-Shop

    kubectl zeigt immer nur einen Namespace. Mit `-n` wählst du ihn aus, mit `-A` siehst du alle:

    - `kubectl get deployments,services -n shop`{run}
    - `kubectl get deployments -A`{run}

    Erstelle in `shop-dev` mit Manifesten oder mit kubectl-Befehlen:

    - ein Deployment namens `web` mit zwei Replicas von `nginx:1.28`
    - einen Service namens `web`, der Port 80 an diese Pods leitet

    Die Produktion benutzt dieselben Namen und darf sich nicht ändern.
  checks:
  - {text: "Zwei web-Pods laufen in shop-dev mit nginx:1.28", why: "Bereit sind {readyReplicas} von 2."}
  - {text: Der Service web in shop-dev antwortet, why: Eine Anfrage an Port 80 dieses Service schlägt fehl.}
  - {text: Die Produktion ist unverändert, why: "Das Deployment web in shop muss drei Replicas von nginx:1.27 haben."}
  hints:
  - Dein Deployment liegt im Namespace `default`. Objekte lassen sich nicht verschieben. Lösche es und erstelle es in `shop-dev`.
  - Woher bekommt jedes Objekt seinen Namespace? Setze `metadata.namespace` oder hänge an jeden Befehl `-n shop-dev` an.
  - Am schnellsten geht es mit `kubectl create deployment` und danach `kubectl expose deployment`. Beispiele zeigt jeweils `--help`.
- name: entrance
  text: |
    # Nutze den Ingress-Controller mit

    Ein **Ingress** leitet HTTP-Anfragen von außerhalb des Clusters an einen Service. Dieser Cluster hat einen
    **Ingress-Controller**, der die Ingresses aller Namespaces liest. `ingress.yaml` gibt dem Dev-Shop einen eigenen Hostnamen:

    ```yaml
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: web
      namespace: shop-dev
    spec:
      ingressClassName: nginx
      rules:
      - host: dev.shop.example # (1)
        http:
          paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: web # (2)
                port: {number: 80}
    ```

    1. Hostnamen gelten über Namespaces hinweg. Dieser muss sich also von `shop.example` in der Produktion unterscheiden.
    2. Der Service, der die Anfragen bekommt.

    Wende die Datei an, warte ein paar Sekunden und schicke eine Anfrage:

    - `kubectl apply -f ingress.yaml`{run}
    - `curl http://dev.shop.example/`{run}
  checks:
  - {text: dev.shop.example antwortet, why: Noch leitet kein Ingress diesen Hostnamen an einen bereiten Pod.}
  - {text: shop.example antwortet}
  hints:
  - "Ein 404 heißt, dass der Controller keine Regel für den Hostnamen hat. Prüfe die Spalte HOSTS: `kubectl get ingress -A`{run}"
  quiz:
    ask: Zwei Services heißen web. An welchen leitet der neue Ingress weiter?
    options:
    - An den in shop-dev, neben dem Ingress
    - An den in shop, weil es ihn zuerst gab
    - An beide, weil der Controller clusterweit arbeitet
    explain:
    - Ein Ingress kann nur auf Services in seinem eigenen Namespace verweisen.
    - Das Alter spielt keine Rolle, denn der Name wird nur in einem Namespace gesucht.
    - Der Controller wird geteilt, sucht jedes Backend aber im Namespace des jeweiligen Ingress.
- name: reach
  text: |
    # Teste die Isolation

    Das Cluster-DNS löst einen kurzen Service-Namen im Namespace des Pods auf. Für einen anderen Namespace hängst du dessen Namen an.

    Rufe aus einem Dev-Pod beide Services auf. Der Header `Server` zeigt die nginx-Version: 1.28 in Dev und 1.27 in der Produktion.

    - `kubectl exec -n shop-dev deploy/web -- curl -sI http://web/`{run}
    - `kubectl exec -n shop-dev deploy/web -- curl -sI http://web.shop/`{run}
  checks:
  - {text: Du hast die Produktion aus einem Dev-Pod aufgerufen, why: "Schicke mit kubectl exec eine Anfrage an http://web.shop/."}
  hints:
  - "`web.shop` ist die Kurzform von `web.shop.svc.cluster.local`: der Service `web` im Namespace `shop`."
  quiz:
    ask: Der Dev-Pod hat die Produktion erreicht. Was würde diese Verbindung blockieren?
    options: [Eine ResourceQuota in shop-dev, Eine NetworkPolicy in shop, Eigene Nodes für die Dev-Pods]
    explain:
    - Eine Quota begrenzt, was du erstellen kannst, nicht, wohin sich Pods verbinden.
    - Namespaces isolieren den Netzwerkverkehr standardmäßig nicht, du brauchst eine Policy und ein Netzwerk-Plugin, das sie durchsetzt.
    - Standardmäßig erreichen sich Pods über alle Nodes hinweg.
- name: full
  text: |
    # Überschreite die Quota

    Skaliere den Dev-Shop für einen Lasttest hoch:

    - `kubectl scale deployment web --replicas=6 -n shop-dev`{run}
    - `kubectl get deployments,pods -n shop-dev`{run}

    Der Befehl gelingt, aber zwei Pods fehlen und sind nicht einmal Pending. Pods erstellt das ReplicaSet, also wird der Fehler
    dort gemeldet. Lies seine Events:

    - `kubectl describe replicaset -n shop-dev`{run}
  checks:
  - {text: "Vier von sechs Pods laufen, die übrigen werden abgelehnt", why: "Gewünscht: {spec.replicas}. Bereit: {readyReplicas}."}
  hints:
  - Suche nach dem Skalieren am Ende der Beschreibung des ReplicaSets nach FailedCreate und „exceeded quota“.
  quiz:
    ask: Warum erscheinen die beiden fehlenden Pods nicht als Pending?
    options:
    - Der API-Server hat sie abgelehnt.
    - Der Scheduler hat keinen Node gefunden.
    - Das Kubelet hat sie per Eviction beendet.
    explain:
    - Quotas werden bei der Admission durchgesetzt, bevor ein Objekt gespeichert wird.
    - Ein Pod, für den sich kein Node findet, existiert und würde als Pending erscheinen.
    - Eine Quota beendet nie Pods, auch wenn du sie unter den aktuellen Verbrauch senkst.
- name: raise
  text: |
    # Du bist dran: Erhöhe die Quota

    Das Plattform-Team hat für `shop-dev` acht Pods genehmigt, mehr nicht. Setze das um und bring alle sechs Replicas zum Laufen.
  checks:
  - {text: shop-dev hat eine Quota von acht Pods, why: Keine Quota in shop-dev erlaubt genau acht Pods.}
  - {text: Sechs web-Pods sind bereit, why: "Bereit sind {readyReplicas} von 6."}
  hints:
  - Der Namespace hat jetzt zwei Quotas. Ein neuer Pod muss alle einhalten, die niedrigere gilt also weiter.
  - Die Quota stimmt. Der ReplicaSet-Controller wartet nach jedem Fehlversuch länger, stell die Uhr also schneller.
  - "Welches Objekt setzt die Grenze? Vergleiche Used und Hard: `kubectl describe quota -n shop-dev`{run}"
  - Ändere `spec.hard.pods` mit `nano dev.yaml`{run} und wende die Datei an.
- name: diagnose
  text: |
    # Erstellt, aber nicht zu finden

    Eine Kollegin ergänzt die Dev-Umgebung um einen Warenkorb. kubectl meldet beide Objekte als erstellt, aber die `web`-Pods
    erreichen `cart` nicht:

    - `kubectl apply -f cart.yaml`{run}
    - `kubectl exec -n shop-dev deploy/web -- curl -sS http://cart/`{run}

    Finde die Ursache und behebe sie. Entferne alles, was versehentlich erstellt wurde.
  checks:
  - {text: Die web-Pods erreichen cart, why: "Eine Anfrage an http://cart/ schlägt fehl."}
  - {text: Es sind keine überflüssigen Objekte übrig, why: Ein Objekt aus cart.yaml liegt am falschen Ort.}
  - {text: Das Deployment cart ist bereit, why: Kein cart-Pod ist bereit.}
  hints:
  - "Der Service liegt jetzt in `shop-dev`. Eine frühere Kopie verschwindet dadurch nicht, sieh also nach: `kubectl get services -A`{run}"
  - Der Name wird nicht aufgelöst. Liegt der Service dort, wo du ihn erwartest? `kubectl get services -A`{run}
  - Jedes Objekt einer Datei braucht sein eigenes `metadata.namespace`. Ergänze es beim Service und lösche die Kopie in `default`.
- name: clear
  text: |
    # Lösche die Umgebung

    Der Test ist vorbei. Mit einem Namespace wird ohne Rückfrage alles darin gelöscht, prüfe also vorher den Namen:

    - `kubectl delete namespace shop-dev`{run}
    - `curl http://shop.example/`{run}

    Der Namespace bleibt in der Phase Terminating, bis alle seine Objekte weg sind.
  checks:
  - {text: shop-dev ist weg, why: Der Namespace existiert noch.}
  - {text: shop.example antwortet}
  hints:
  - Das Löschen wartet, bis die Pods beendet sind. Was noch übrig ist, zeigt `kubectl get all -n shop-dev`{run}
  quiz:
    ask: Was davon existiert noch?
    options: [Der Ingress für dev.shop.example, Die IngressClass nginx, Die ResourceQuota dev-quota]
    explain:
    - Ein Ingress liegt in einem Namespace und wurde deshalb mit shop-dev gelöscht.
    - Eine IngressClass ist cluster-scoped und gehört zu keinem Namespace.
    - Eine ResourceQuota liegt in dem Namespace, den sie begrenzt, und wird mit ihm gelöscht.
next: |
  # Zusammenfassung

  - Ein **Namespace** grenzt Namen, Quotas und Berechtigungen ab. Du wählst ihn mit `metadata.namespace` oder `-n` und durchsuchst alle mit `-A`.
  - Manche Ressourcen sind **cluster-scoped**. Liste sie auf: `kubectl api-resources --namespaced=false`{run}
  - Eine **ResourceQuota** lehnt neue Objekte ab. Fehlen einem Deployment Pods, lies die Events des ReplicaSets.
  - Namespaces isolieren das Netzwerk nicht. Ein Pod erreicht `SERVICE.NAMESPACE`, solange keine **NetworkPolicy** es verbietet.

  In der Kubernetes-Dokumentation (auf Englisch):

  - [Namespaces](https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/)
  - [Resource Quotas](https://kubernetes.io/docs/concepts/policy/resource-quotas/)
  - [Multi-tenancy](https://kubernetes.io/docs/concepts/security/multi-tenancy/)
