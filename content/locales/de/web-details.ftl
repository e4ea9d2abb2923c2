web-details-close = Details schließen
web-details-component = Kubernetes-Komponente
web-details-events = Events
web-details-logs = Logs
web-details-open-diagram = Diagramm öffnen
web-details-last-known = Das ist der letzte bekannte Zustand des Objekts.
web-details-who = Anzeigen, wer diesen Wert gesetzt hat
web-details-edit = Bearbeiten
web-details-verdicts = Scheduling-Ergebnis für jeden Node
web-details-causal-order = Von der Wirkung zur Ursache geordnet, nicht nach Zeit:
web-details-causes = Wie es dazu kam
web-details-written = Wer diesen Wert gesetzt hat, und warum
web-details-scheduling = Entscheidung des Schedulers zeigen
web-details-find-cause = Ursache finden
web-details-go-to-time = Zu diesem Zeitpunkt springen
web-details-back = Zurück zu den Problemen
web-details-manifest = Manifest
web-details-requests = Anfragen
web-details-tried = An einer Kopie des Clusters erprobt. Eine Korrektur ändert deine Dateien nicht.

web-problems = Probleme
web-problems-count = { $total ->
    [one] 1 Problem
   *[other] { $total } Probleme
}
web-problems-none = Keine Probleme
web-problems-none-note = Fehlschlagende Pods, Services ohne Endpoints und andere Probleme erscheinen hier mit ihrer Ursache.
web-problems-unsettled = Funktioniert noch nicht
web-problems-unsettled-note = Diese Objekte haben ihren gewünschten Zustand nicht erreicht.
web-problems-failing-calls = Fehlschlagende Aufrufe
web-problems-failing-calls-note = Diese Aufrufe schlagen fehl. Eine einzelne Anfrage kann ein Test sein und zählt daher nicht als Problem.
web-problems-withheld = { $count ->
    [one] 1 Problem ist ausgeblendet, weil du es in einem späteren Schritt finden sollst.
   *[other] { $count } Probleme sind ausgeblendet, weil du sie in späteren Schritten finden sollst.
}
web-problems-hidden = In diesem Schritt sind Erklärungen ausgeschaltet, damit du die Ursache selbst findest.
web-problems-more = { $more ->
    [one] 1 weiteres Problem ist nicht aufgeführt.
   *[other] { $more } weitere Probleme sind nicht aufgeführt.
}
web-problems-more-impacts = und { $more } weitere

web-assumptions = Annahmen
web-assumptions-note = Orrery hat Folgendes geraten oder ignoriert. Ein echter Cluster kann sich anders verhalten.
web-assumptions-more = { $more ->
    [one] 1 weitere Annahme ist nicht aufgeführt.
   *[other] { $more } weitere Annahmen sind nicht aufgeführt.
}
web-assumptions-description = Image-Beschreibung
web-assumptions-save = Beschreibung speichern

web-events-filter-note = Filtert auch die Zeitleiste
web-events-list = Ereignisprotokoll
web-events-all = Alles
web-events-warnings = Warnungen
web-events-actions = Aktionen
web-events-pods = Pods
web-events-workloads = Workloads
web-events-network = Services und Netzwerk
web-events-storage = Konfiguration und Storage
web-events-selected = Nur diese auf der Zeitleiste
web-events-count = { $count }-mal
web-events-filter = Events filtern
web-events-none = Es gibt keine Events.
