### Editor diagnostics and completion hints.

completion-template = template
completion-required = { $schema }, required
live-diff-new-object = not in the cluster yet
live-diff-missing = not in the cluster
live-diff-value = in the cluster: { $value }
live-diff-more-items =
    { $count ->
        [one] 1 more item in the cluster
       *[other] { $count } more items in the cluster
    }
advice-duplicate = `{ $name }` appears twice. Remove one, or separate two objects with a `---` line.
advice-equals-sign = YAML uses a colon instead of `=`. Write `{ $key }: { $value }`.
