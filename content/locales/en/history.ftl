### Errors in a reference to an object's field.

field-ref-bad-object = { $object } isn't an object reference: use the form pod/default/web or deployments.apps/default/web
field-ref-unknown-kind = there is no kind { $kind }
field-ref-bad-path = invalid field path: use the form spec.containers[web].image

## What Why? finds when a component is stopped or waits, and so records nothing.

finding-autoscaled = The HorizontalPodAutoscaler keeps the replicas at its { $field }.
finding-component-stopped = { $name } isn't running.
finding-controller-waits = The controller doesn't proceed, because of { $field }.
finding-finalizers = { $object } can't be deleted until its finalizers are removed: { $finalizers }.
finding-init-running = The init container { $name } hasn't finished.
finding-job-container-running = The Pod can't complete while the container { $name } keeps running.
finding-no-backend = There is no Service { $name } with the backend's port.
finding-no-ingress-class = No Ingress controller serves the class of this Ingress.
finding-no-load-balancer = The cluster has no cloud provider to create a load balancer.
finding-no-such-scheduler = No scheduler is named { $name }.
finding-node-cordoned = { $node } is cordoned.
finding-node-down = The kubelet of { $node } doesn't report that the node is ready.
finding-pod-node-down = The Pod's node { $node } is down or doesn't exist.
finding-probe-pending = The { $probe } of the container { $name } hasn't succeeded yet.
finding-readiness-gate = No controller has set the condition { $condition } to True.
finding-scheduling-gated = The scheduler ignores the Pod until its scheduling gates are removed.
