### Errors in a reference to an object's field.

field-ref-bad-object = { $object } ist kein Objektverweis: Verwende die Form pod/default/web oder deployments.apps/default/web
field-ref-unknown-kind = es gibt kein Kind { $kind }
field-ref-bad-path = ungültiger Feldpfad: Verwende die Form spec.containers[web].image
