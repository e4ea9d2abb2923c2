### Errors in a reference to an object's field.

field-ref-bad-object = { $object } isn't an object reference: use the form pod/default/web or deployments.apps/default/web
field-ref-unknown-kind = there is no kind { $kind }
field-ref-bad-path = invalid field path: use the form spec.containers[web].image
