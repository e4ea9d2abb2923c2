## The list of diagrams

web-sidebar-cluster = Cluster
web-sidebar-workloads = Workloads
web-sidebar-networking = Networking
web-sidebar-config = Config and access
web-sidebar-failing = Has problems
web-sidebar-menu = { $title } diagram
web-header-search = Find an object or view

## The workbench

web-workbench-label = Workbench
web-workbench-open = Open workbench
web-workbench-close = Close workbench
web-workbench-maximize = { $pane ->
    [editor] Maximize editor
    [terminal] Maximize terminal
    [diagram] Maximize diagram
   *[details] Maximize tabs
}
web-workbench-resize-column = Resize editor and terminal
web-workbench-resize-terminal = Resize terminal
web-workbench-resize-details = Resize tabs
web-workbench-select = Select an object in the diagram, or a name in the terminal, to see its status, YAML and events.
web-terminal-split = Split terminal
web-terminal-output-of = Output of terminal { $number }
