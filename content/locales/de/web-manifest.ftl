# The manifest, in Details or beside a figure's diagram.

web-manifest = Manifest
web-manifest-hint = Das YAML zu diesem Diagramm ein- oder ausblenden
web-manifest-empty = Wähle ein Objekt aus, um sein Manifest zu sehen.
web-manifest-point = Zeige oder tippe auf eine Zeile, um zu sehen, was das Feld bewirkt.
web-manifest-who = Wer hat das gesetzt?
web-manifest-more = Nicht gezeigte zugehörige Objekte: { $more }
web-manifest-defaults = Standardwerte und Status, von Kubernetes ergänzt
web-manifest-unwritten = Das Manifest setzt dieses Feld nicht.
web-manifest-edit = Bearbeiten
web-manifest-edit-workload = { $workload } bearbeiten
web-manifest-edit-workload-hint = Dieses Objekt stammt aus dem Template in { $workload }. Nimm Änderungen deshalb dort vor.
web-manifest-save = Als Datei speichern
web-manifest-preview = Vorschau, nicht angewendet
web-manifest-added = Hinzugefügt: { $text }
web-manifest-removed = Entfernt: { $text }
web-manifest-mismatched = Passt nicht: { $text }
