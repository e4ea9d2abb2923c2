### Errors in a reference to an object's field.

field-ref-bad-object = { $object } ist kein Objektverweis: Verwende die Form pod/default/web oder deployments.apps/default/web
field-ref-unknown-kind = es gibt kein Kind { $kind }
field-ref-bad-path = ungültiger Feldpfad: Verwende die Form spec.containers[web].image

## What Why? finds when a component is stopped or waits, and so records nothing.

finding-autoscaled = Der HorizontalPodAutoscaler hält die Replicas bei seinem { $field }.
finding-component-stopped = { $name } läuft nicht.
finding-controller-waits = Der Controller macht wegen { $field } nicht weiter.
finding-finalizers = { $object } kann erst gelöscht werden, wenn seine Finalizer entfernt sind: { $finalizers }.
finding-init-running = Der Init-Container { $name } ist noch nicht fertig.
finding-job-container-running = Der Pod wird nicht fertig, solange der Container { $name } läuft.
finding-no-backend = Es gibt keinen Service { $name } mit dem Port des Backends.
finding-no-ingress-class = Kein Ingress-Controller bedient die Klasse dieses Ingress.
finding-no-load-balancer = Der Cluster hat keinen Cloud-Provider, der einen Load Balancer anlegt.
finding-no-such-scheduler = Kein Scheduler heißt { $name }.
finding-node-cordoned = { $node } ist per Cordon gesperrt.
finding-node-down = Das kubelet von { $node } meldet nicht, dass der Node bereit ist.
finding-pod-node-down = Der Node { $node } des Pods ist ausgefallen oder existiert nicht.
finding-probe-pending = Die { $probe } des Containers { $name } war noch nicht erfolgreich.
finding-readiness-gate = Kein Controller hat die Condition { $condition } auf True gesetzt.
finding-scheduling-gated = Der Scheduler ignoriert den Pod, bis seine Scheduling Gates entfernt sind.
