### The Problems list and the Resources table.

## Titles. Those that Kubernetes provides, such as ImagePullBackOff, aren't translated.

problem-cause-unknown = Die Ursache ist unbekannt. Prüfe die Events.
problem-withheld = { $count ->
    [one] 1 Problem bleibt
   *[other] { $count } Probleme bleiben
} für einen späteren Schritt.
problem-summary = { $object }: { $title }.
problem-service-deleted = Service gelöscht

## The Resources table.

resources-unknown-kind = Der Cluster kennt { $kind } nicht. Wähle ein Kind aus der Liste.
resources-bad-selector = Der Label-Selector ist ungültig: { $error }
