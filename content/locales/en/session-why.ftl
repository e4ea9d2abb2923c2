### Why? explanations: which write set a value, and what caused that write.

provenance-computed = This value isn't stored in a field. It's computed from the cluster's current state.
provenance-unknown = There is no record of what set this value.
provenance-bad-reference = Can't explain this value: { $error }.
provenance-unset = unset
provenance-title-deleted = { $name } was deleted
provenance-title-whole = { $field } as a whole
provenance-title-value = { $field } is { $value }
provenance-actor-command = A command
provenance-warned = { $actor } warned: { $message }
provenance-created = { $actor } created { $object }
provenance-deleted = { $actor } deleted { $object }
provenance-updated = { $actor } updated { $object }
provenance-created-with-field = { $actor } created { $object } with its { $field }
provenance-created-with-value = { $actor } created { $object } with { $field } { $value }
provenance-removed-field = { $actor } removed { $field } from { $object }
provenance-updated-field = { $actor } updated { $field } of { $object }
provenance-left-unset = { $actor } wrote { $object } without setting { $field }
provenance-set = { $actor } set { $field } of { $object } to { $value }
provenance-changed = { $actor } changed { $field } of { $object } from { $previous } to { $value }
provenance-cause-command = { $change }. Caused by your action:
provenance-cause-fault = { $change }. This followed a fault:
provenance-cause-timer = { $change }. A timer triggered this.
provenance-cause-start = { $change }. This happened during cluster setup.
