# The accessible names of the handles that several diagrams share, and the reasons why they can't work.

handle-add-replica = Add a replica to { $name }
handle-remove-replica = Remove a replica from { $name }
handle-no-replicas = There are no replicas to remove.
handle-cordon = Cordon { $name }
handle-uncordon = Uncordon { $name }
handle-add-label = Add the label { $label } to { $name }
handle-remove-label = Remove the label { $key } from { $name }
handle-selector = Change the selector of { $name }
handle-selector-immutable = A Deployment's selector is immutable. To change it, recreate the Deployment.
handle-selector-ignored = An ExternalName Service ignores its selector.
handle-target-port = Change the targetPort of port { $port }
handle-path = Change the path of { $rule }
handle-backend = Change the backend Service of { $rule }
handle-no-path = This rule has no path to change.
handle-image = Change the image of { $container }
handle-pause = Pause the rollout of { $name }
handle-resume = Resume the rollout of { $name }
handle-paused = A paused Deployment can't be rolled back. Resume it first.
handle-add-probe = Add a readiness probe on a port of { $container }
handle-remove-probe = Remove the readiness probe of { $container }
object-status-deleted = Deleted
