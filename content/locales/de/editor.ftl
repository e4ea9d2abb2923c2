### Editor diagnostics and completion hints.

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
advice-duplicate = `{ $name }` kommt zweimal vor. Entferne einen Eintrag oder trenne zwei Objekte mit einer Zeile `---`.
advice-equals-sign = YAML verwendet einen Doppelpunkt statt `=`. Schreibe `{ $key }: { $value }`.
