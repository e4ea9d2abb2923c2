### The Problems list and the Resources view.

web-problems = Probleme
web-problems-tabs = Rechter Bereich
web-problems-count = { $total ->
    [one] 1 Problem
   *[other] { $total } Probleme
}
web-problems-none = Keine Probleme
web-problems-none-note = Fehlschlagende Pods, Services ohne Endpoints und andere Probleme erscheinen hier mit ihrer Ursache.
web-problems-unsettled = Funktioniert noch nicht
web-problems-unsettled-note = Diese Objekte haben ihren gewünschten Zustand nicht erreicht.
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
web-problems-edit = Ändern
web-problems-no-events = Dieses Objekt hat keine Events.

web-resilience = Resilienztest
web-resilience-question = Übersteht meine Anwendung Rollouts, Drains und Node-Ausfälle?
web-resources = Ressourcen
web-resources-question = Welche Objekte gibt es?
web-resources-kinds = Kinds
web-resources-all-namespaces = Alle Namespaces
web-resources-filter = Filter
web-resources-selector = Labels
web-resources-wide = Breit
web-resources-close = Diagramm zeigen
web-resources-total = { $total ->
    [0] Kein Objekt passt.
    [one] 1 Objekt
   *[other] { $total } Objekte
}
web-resources-overflow = { $hidden ->
    [0] Alle unter Ressourcen auflisten: { $listing }
   *[other] { $hidden } weitere unter Ressourcen auflisten: { $listing }
}
web-resources-from-find = Treffer vom Kind { $kind } unter Ressourcen auflisten
