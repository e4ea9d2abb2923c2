apiVersion: orrery.dev/v1
kind: Texts
metadata: {name: service, language: de, title: "Services: eine feste Adresse für Pods"}
glossary:
  Service: Ein Objekt, das den Pods, die zu seinem Selector passen, einen festen DNS-Namen und eine feste IP-Adresse gibt.
  Cluster-IP: Die virtuelle IP-Adresse eines Service, die nur im Cluster erreichbar ist.
  Endpoints: Die IP-Adressen und Ports der Pods hinter einem Service.
  EndpointSlice: Ein Objekt, das die Endpoints eines Service auflistet und angibt, ob sie bereit sind.
  kube-proxy: Die Komponente auf jedem Node, die die Regeln für den Traffic von Services zu Pods einrichtet.
  DNS: Das Domain Name System, das Namen in IP-Adressen auflöst.
  NodePort: Ein Service-Typ, der zusätzlich auf einem Port jedes Nodes Verbindungen annimmt.
  LoadBalancer: Ein Service-Typ, der zusätzlich eine externe Adresse von einem Load Balancer bekommt.
steps:
- name: why
  text: |
    # Warum Pods einen Service brauchen

    Jeder Pod hat eine eigene IP-Adresse. Ein Ersatz-Pod bekommt aber eine neue, Clients können sich also nicht darauf verlassen.

    Ein **Service** löst das Problem. Er gibt einer Gruppe von Pods einen DNS-Namen und eine virtuelle IP-Adresse, die
    **Cluster-IP**. Die Pods hinter einem Service sind seine **Endpoints**. Kubernetes listet sie in einem **EndpointSlice** auf
    und hält diese Liste aktuell.

    Im Namespace `stock` gibt es einen funktionierenden Service namens `api`. Merk dir seine CLUSTER-IP und seine ENDPOINTS:

    - `kubectl get services,endpointslices -n stock`{run}

    Lösche jetzt den Pod. Sobald sein Deployment ihn ersetzt hat, vergleiche die beiden Adressen:

    - `kubectl delete pod -l app=api -n stock`{run}
    - `kubectl get services,endpointslices -n stock`{run}
  checks:
  - {text: Der api-Pod wurde gelöscht, why: Der ursprüngliche Pod läuft noch.}
  - {text: Der Service api antwortet, why: Der Ersatz-Pod ist noch nicht bereit.}
  hints:
  - Klicke die Befehle der Reihe nach an. Vergleiche in der Ausgabe die Spalten CLUSTER-IP und ENDPOINTS.
  quiz:
    ask: Was hat sich geändert, als der Pod ersetzt wurde?
    options: ["Die Cluster-IP, aber nicht der Endpoint", "Der Endpoint, aber nicht die Cluster-IP", Sowohl die Cluster-IP als auch der Endpoint]
    explain:
    - Ein Service behält seine Cluster-IP, solange er existiert.
    - Der neue Pod hat eine neue IP-Adresse, und die steht jetzt im EndpointSlice.
    - Die Cluster-IP gehört zum Service und bleibt gleich, wenn Pods ersetzt werden.
- name: manifest
  text: |
    # Lies das Manifest

    Das ist das Manifest von `api`, mit zwei ausgeschriebenen Standardwerten:

    ```yaml
    apiVersion: v1
    kind: Service
    metadata:
      name: api
      namespace: stock
    spec:
      type: ClusterIP # (1)
      selector: # (2)
        app: api
      ports:
      - port: 80 # (3)
        targetPort: 80 # (4)
    ```

    1. Mit dem Standardtyp `ClusterIP` ist der Service nur im Cluster erreichbar.
    2. Der `selector` wählt Pods im selben Namespace anhand ihrer Labels aus. Er verweist nicht auf ein Deployment.
    3. `port` ist der Port, mit dem sich Clients verbinden.
    4. `targetPort` ist der Port, auf dem der Container lauscht. Fehlt er, gilt der Wert von `port`.

    Auf jedem Node macht **kube-proxy** aus den Endpoints Regeln, standardmäßig für iptables, die jede neue Verbindung an einen
    bereiten Pod leiten. Füge zwei Replicas hinzu und beobachte, wie sie zu Endpoints werden, ohne dass du den Service änderst:

    - `kubectl scale deployment api -n stock --replicas=3`{run}
    - `kubectl describe service api -n stock`{run}
  checks:
  - {text: Drei Pods bekommen Traffic, why: "Pods mit Traffic: {pods} von 3."}
  - {text: api hat drei gewünschte Replicas}
  hints:
  - Ein Pod bekommt erst Traffic, wenn er bereit ist. Warte ein paar Sekunden und führe describe noch einmal aus.
- name: write
  text: |
    # Du bist dran: Schreibe einen Service

    Das Deployment `web` im Namespace `default` betreibt zwei nginx-Pods. Lege mit `nano storefront.yaml`{run} eine Datei an,
    schreibe das Manifest für einen neuen Service und klicke auf **Anwenden**. Der Service muss:

    - `storefront` heißen
    - nur im Cluster erreichbar sein
    - Verbindungen auf Port 8000 annehmen und an die `web`-Pods weiterleiten

    Zwei Angaben fehlen dir noch: das Label der Pods und der Port, auf dem nginx lauscht. Finde sie mit kubectl heraus.

    Teste deinen Service mit einer Anfrage aus dem Pod `client`:

    - `kubectl exec deploy/client -- wget -qO- -T 2 http://storefront:8000/`{run}
  checks:
  - {text: Es gibt einen ClusterIP-Service namens storefront, why: Im Namespace default gibt es keinen solchen Service.}
  - {text: Beide web-Pods antworten auf Port 8000, why: "{good} von {times} Anfragen waren erfolgreich."}
  hints:
  - "Beide Angaben stehen im Pod-Template des Deployments: `kubectl describe deployment web`{run}"
  - Geh vom Manifest in Schritt 2 aus. Entferne den Namespace und ändere den Namen, den Selector und `port`.
  - Dein Service leitet an Port 8000 der Pods weiter. Lauscht nginx auf diesem Port?
- name: break
  text: |
    # Mach ihn absichtlich kaputt

    Ändere in deinem Manifest den Selector auf `app: website` und wende es erneut an. Kein Pod hat dieses Label.

    Lies die Zeile Endpoints und die Fehlermeldung, damit du diesen Fehler im Alltag wiedererkennst:

    - `kubectl describe service storefront`{run}
    - `kubectl exec deploy/client -- wget -qO- -T 2 http://storefront:8000/`{run}
  checks:
  - {text: Der Selector von storefront passt auf keinen Pod, why: Der Selector ist noch nicht app=website.}
  hints:
  - Dieses Label hängt am Service selbst. Der Selector steht unter `spec`.
  - Ändere unter **Dateien** den Wert unter `spec.selector` und klicke auf **Anwenden**.
  quiz:
    ask: Was passiert, wenn der Selector eines Service auf keinen Pod passt?
    options:
    - Der API-Server lehnt das Manifest als ungültig ab.
    - Der Service behält seine bisherigen Endpoints.
    - Der Service existiert, hat aber keine Endpoints.
    explain:
    - Passende Pods können später noch entstehen, deshalb ist der Selector gültig.
    - Die Endpoints folgen immer dem aktuellen Selector, die alten werden also entfernt.
    - Der Name wird weiterhin aufgelöst, aber die Regeln von kube-proxy weisen Verbindungen zu einem Service ohne Endpoints ab.
- name: diagnose
  text: |
    # Gleiches Symptom, andere Ursache

    Stelle zuerst den Selector von `storefront` wieder her.

    Auch der Service `web` einer Kollegin weist Verbindungen ab, obwohl beide Pods laufen und bereit sind:

    - `kubectl exec deploy/client -- wget -qO- -T 2 http://web:8080/`{run}

    Finde die Ursache und repariere den Service. Clients müssen sich weiterhin mit Port 8080 verbinden, und das Deployment darfst
    du nicht ändern. Mit `kubectl edit KIND NAME` öffnest du jedes Objekt des Clusters im Editor.
  checks:
  - {text: storefront antwortet wieder, why: Sein Selector passt noch auf keinen Pod.}
  - {text: web antwortet auf Port 8080, why: "{good} von {times} Anfragen waren erfolgreich."}
  - {text: Das Deployment web behält sein Image}
  hints:
  - Du hast den Port geändert, mit dem sich Clients verbinden. Sie brauchen weiterhin Port 8080. Ändere, wohin der Service weiterleitet.
  - Hat `web` Endpoints? Wenn ja, liegt es nicht am Selector.
  - "Vergleiche die Zeilen Endpoints samt Ports: `kubectl describe service web storefront`{run}"
  - "`web` wurde ohne `targetPort` erstellt, also gilt 8080. nginx lauscht auf Port 80."
  quiz:
    ask: Ein Service hat Endpoints, aber Verbindungen werden abgewiesen. Was prüfst du zuerst?
    options:
    - Ob die Anwendung auf dem targetPort lauscht
    - Ob der Selector zu den Labels der Pods passt
    - Ob der Service genauso heißt wie das Deployment
    explain:
    - Die Verbindung erreicht einen Pod, und der weist sie ab, wenn auf dem Zielport nichts lauscht.
    - Der Service hat Endpoints, sein Selector passt also schon auf Pods.
    - Ein Service findet Pods über Labels, der Name des Deployments spielt keine Rolle.
- name: dns
  text: |
    # Erreiche einen Service in einem anderen Namespace

    Im **DNS** des Clusters hat jeder Service einen Namen dieser Form:

    ```
    SERVICE.NAMESPACE.svc.cluster.local
    ```

    Einem Pod im selben Namespace genügt der Name des Service. Ein Pod in einem anderen Namespace muss den Namespace des Service
    anhängen und kann `svc.cluster.local` weglassen.

    Der Pod `client` ist nie bereit geworden, weil er den Service `api` nicht erreicht. Finde in seinen Logs den Grund und
    repariere dann das Deployment `client`.
  checks:
  - {text: Der client-Pod ist bereit, why: Der Client erreicht api noch nicht.}
  - {text: Der Client behält seine Readiness-Probe}
  hints:
  - Prüfe die Reihenfolge. Zuerst kommt der Name des Service, dann sein Namespace.
  - Welcher Name lässt sich nicht auflösen? `kubectl logs deploy/client --tail=3`{run}
  - Die URL kommt aus der Umgebungsvariable `API` im Pod-Template. In welchem Namespace liegt `api`?
  - Führe `kubectl edit deployment client`{run} aus und ergänze den Hostnamen in `API` um den Namespace.
- name: node-port
  text: |
    # Öffne ihn auf jedem Node

    Ein Service vom Typ **NodePort** behält seine Cluster-IP und nimmt zusätzlich auf einem Port jedes Nodes Verbindungen an,
    auch auf Nodes ohne einen seiner Pods. Diesen Port kannst du im Feld `nodePort` neben `port` festlegen. Sonst wählt
    Kubernetes einen aus, standardmäßig zwischen 30000 und 32767.

    Ändere dein Manifest so, dass `storefront` über den Node-Port 30080 erreichbar ist. Finde dann die IP-Adresse eines Nodes
    heraus und teste den Service mit `curl` von außerhalb des Clusters.
  checks:
  - {text: node-1 antwortet auf Port 30080, why: Noch benutzt kein Service diesen Node-Port.}
  - {text: Der Node-Port gehört zu storefront}
  - {text: storefront antwortet weiterhin auf Port 8000}
  hints:
  - "Der Typ stimmt. Die Spalte PORT(S) zeigt, welchen Node-Port du bekommen hast: `kubectl get service storefront`{run}"
  - "Du brauchst zwei Felder: `spec.type` und `spec.ports[0].nodePort`. Die Adressen der Nodes zeigt `kubectl get nodes -o wide`{run}"
- name: balancer
  text: |
    # Stell einen Load Balancer davor

    Werden Nodes ersetzt, ändern sich ihre Adressen. Eine feste externe Adresse bekommst du mit einem Service vom Typ
    **LoadBalancer**. Der Cloud-Provider stellt einen Load Balancer bereit, der den Traffic standardmäßig an den Node-Port des
    Service weiterleitet.

    Ändere den Typ in deinem Manifest und wende es an. Beobachte dann, wie bei EXTERNAL-IP aus `<pending>` eine IP-Adresse wird:

    - `kubectl get service storefront --watch`{run}

    Das dauert ein bis zwei Minuten, du kannst die Uhr also schneller stellen. In einem Cluster ohne Anbindung an einen Load
    Balancer bleibt es bei `<pending>`. Mit Strg+C beendest du den Befehl.
  predict: Welche Komponente fordert den Load Balancer beim Cloud-Provider an?
  checks:
  - {text: storefront hat eine externe IP-Adresse, why: Noch wurde keine externe IP-Adresse zugewiesen.}
  - {text: storefront antwortet weiterhin auf Port 8000}
  hints:
  - "Dein Manifest stimmt. Der Provider richtet den Load Balancer noch ein: `kubectl events --for service/storefront`{run}"
  - Du hast den Service `web` geändert. Die externe Adresse braucht aber `storefront`.
  - Nur `spec.type` muss sich ändern.
  quiz:
    ask: Welche Ports durchläuft eine externe Anfrage, der Reihe nach?
    options:
    - Load Balancer 30080, Node 8000, Pod 80
    - Load Balancer 8000, Node 30080, Pod 80
    - Load Balancer 30080, Node 30080, Pod 8000
    explain:
    - Der Node-Port 30080 ist auf den Nodes geöffnet, nicht auf dem Load Balancer.
    - Der Load Balancer lauscht auf port und leitet an nodePort weiter, der Node dann an targetPort.
    - Clients verbinden sich mit dem port des Service, 8000, und nginx lauscht auf dem targetPort, 80.
- name: cafe
  text: |
    # Aus der Sicht eines Besuchers

    Orbit Café ist eine kleine Website. `cafe.yaml` enthält ihr Deployment, aber keinen Service:

    - `kubectl apply -f cafe.yaml`{run}

    Gib ihr einen Service namens `cafe`, der Verbindungen auf Port 80 annimmt. Öffne dann den Tab **Browser**, rufe `http://cafe`
    auf und lass **Auto-Reload** eingeschaltet. Die Statuszeile nennt bei jeder Anfrage den Pod, der geantwortet hat.

    Sieh weiter zu, während du alle Pods ersetzt. Die Namen ändern sich, die Adresse nicht:

    - `kubectl rollout restart deployment cafe`{run}
  checks:
  - {text: "Drei cafe-Pods antworten unter http://cafe", why: "{good} von {times} Anfragen waren erfolgreich."}
  hints:
  - Dein Service leitet an Port 80 der Pods weiter. Auf welchem Port lauscht der Container?
  - "Label und Port der Pods stehen im Manifest: `cat cafe.yaml`{run}"
  - "Schreibe einen Service wie `storefront`, mit dem Selector `app: cafe`, `port: 80` und `targetPort: 8080`."
next: |
  # Zusammenfassung

  - Ein **Service** gibt einer wechselnden Gruppe von Pods einen festen DNS-Namen und eine feste **Cluster-IP**.
  - Sein **Selector** wählt Pods anhand ihrer Labels aus. Ihre Adressen stehen in **EndpointSlices**, und **kube-proxy** sorgt
    dafür, dass Verbindungen bei den bereiten Pods ankommen.
  - Clients verbinden sich mit `port`, Container lauschen auf `targetPort`, und Nodes nehmen externen Traffic auf `nodePort` an.
  - **ClusterIP** ist intern. **NodePort** ergänzt einen Port auf jedem Node, **LoadBalancer** eine externe Adresse.

  Wenn ein Service nicht antwortet, prüfe in dieser Reihenfolge:

  1. Wird der Name aufgelöst? Wenn nicht, prüfe den Namespace.
  2. Gibt es Endpoints? Wenn nicht, prüfe den Selector und ob die Pods bereit sind.
  3. Ist `targetPort` der Port, auf dem die Anwendung lauscht?

  In der Kubernetes-Dokumentation (auf Englisch):

  - [Service](https://kubernetes.io/docs/concepts/services-networking/service/)
  - [DNS for Services and Pods](https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/)
  - [Debug Services](https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/)
