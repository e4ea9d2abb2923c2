## The list of diagrams

web-picker-choose = Diagramm wählen
web-picker-components = Cluster und Komponenten
web-picker-objects = Objekte
web-picker-overviews = Übersichten und Werkzeuge
web-picker-failing = Hat Probleme
web-picker-lacking = In diesem Cluster nicht vorhanden
web-tabs-label = Verwandte Ansichten
web-tab-policies = Policies
web-tab-map = Karte
web-tab-components = Komponenten
web-tab-containers = Container
web-tab-timeline = Zeitleiste
web-tab-rollout = Rollout
web-tab-endpoints = Endpunkte
web-tab-objects = Objekte

## The panes

web-workspace-tabs = Bereiche
web-workspace-files = Dateien
web-workspace-text = Text
web-workspace-more = Mehr
web-workspace-expand = Vergrößern
web-workspace-expand-diagram = Diagramm vergrößern
web-workspace-resize-columns = Breite der Spalten ändern
web-workspace-resize-terminal = Höhe des Terminals ändern
web-workspace-resize-editor = Breite des Editors ändern
web-workspace-resize-text = Breite des Lektionstexts ändern
web-workspace-resize-task = Höhe der Aufgabe ändern
web-workspace-resize-hint = Ziehen oder Pfeiltasten verwenden
web-header-breadcrumb = Navigationspfad
web-terminal-split = Terminal teilen
web-terminal-output-of = Ausgabe von Terminal { $number }
