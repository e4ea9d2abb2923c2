### Editor diagnostics and completion hints. The `$error` of a diagnostic is the API server's own message.

diagnostic-use-api-version = { $error }; verwende apiVersion { $version }
diagnostic-did-you-mean = { $error }; meintest du { $field }?
completion-template = Vorlage
completion-required = { $schema }, erforderlich
live-diff-new-object = noch nicht im Cluster
live-diff-missing = nicht im Cluster
live-diff-value = im Cluster: { $value }
live-diff-more-items =
    { $count ->
        [one] 1 weiterer Eintrag im Cluster
       *[other] { $count } weitere Einträge im Cluster
    }

## A folder that was dropped on the page

folder-unreadable = { $name } lässt sich nicht öffnen: { $reason }.
folder-empty = Es gibt keine Dateien zum Öffnen.
folder-ignored = Wegen .gitignore oder .helmignore ausgelassen: { $paths }. Um eine solche Datei zu verwenden, nenne sie in einem Befehl. Geteilte Links enthalten sie dann.
folder-rendered =
    { $count ->
        [one] 1 Objekt. Im Terminal: { $command }
       *[other] { $count } Objekte. Im Terminal: { $command }
    }
