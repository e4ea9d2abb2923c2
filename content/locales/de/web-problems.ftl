### The Resources view.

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
