### Editor diagnostics and completion hints. The `$error` of a diagnostic is the API server's own message.

diagnostic-use-api-version = { $error }; use apiVersion { $version }
diagnostic-did-you-mean = { $error }; did you mean { $field }?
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

## A folder that was dropped on the page

folder-unreadable = Can't open { $name }: { $reason }.
folder-empty = There are no files to open.
folder-ignored = Left out because of .gitignore or .helmignore: { $paths }. To use such a file, name it in a command. Share links will then contain it.
folder-rendered =
    { $count ->
        [one] 1 object. In the terminal: { $command }
       *[other] { $count } objects. In the terminal: { $command }
    }
