## The list of diagrams

web-sidebar-cluster = Cluster
web-sidebar-workloads = Workloads
web-sidebar-networking = Netzwerk
web-sidebar-config = Daten und Zugriff
web-sidebar-failing = Hat Probleme
web-sidebar-menu = Diagramm: { $title }
web-header-search = Objekt oder Ansicht

## The workbench

web-workbench-label = Workbench
web-workbench-open = Workbench öffnen
web-workbench-close = Workbench schließen
web-workbench-maximize = { $pane ->
    [editor] Editor maximieren
    [terminal] Terminal maximieren
    [diagram] Diagramm maximieren
   *[details] Tabs maximieren
}
web-workbench-resize-column = Breite von Editor und Terminal ändern
web-workbench-resize-terminal = Höhe des Terminals ändern
web-workbench-resize-details = Höhe der Tabs ändern
web-workbench-select = Wähle ein Objekt im Diagramm oder einen Namen im Terminal, um Status, YAML und Events zu sehen.
web-terminal-split = Terminal teilen
web-terminal-output-of = Ausgabe von Terminal { $number }
