# The manifest, in Details or beside a figure's diagram.

web-manifest = Manifest
web-manifest-hint = Show or hide the YAML of this diagram
web-manifest-empty = Select an object to see its manifest.
web-manifest-point = Point at a line or tap it to see what the field does.
web-manifest-who = Who set this?
web-manifest-more = Related objects not shown: { $more }
web-manifest-defaults = Defaults and status, added by Kubernetes
web-manifest-unwritten = The manifest doesn't set this field.
web-manifest-edit = Edit
web-manifest-edit-workload = Edit { $workload }
web-manifest-edit-workload-hint = This object comes from the template in { $workload }, so make your changes there.
web-manifest-save = Save as file
web-manifest-preview = Preview, not applied
web-manifest-added = Added: { $text }
web-manifest-removed = Removed: { $text }
web-manifest-mismatched = Doesn't match: { $text }
