## What a lesson check asks for

check-exists = { $subject } exists
check-count-none = No { $subject }
check-count-at-most = At most { $max } × { $subject }
check-count-between = { $min } to { $max } × { $subject }
check-subject-labeled = { $subject } with { $selector }
check-created = { $count ->
    [one] A { $subject } is created
   *[other] { $count } × { $subject } created
}
check-modified = { $count ->
    [one] A { $subject } is changed
   *[other] { $count } × { $subject } changed
}
check-deleted = { $count ->
    [one] A { $subject } is deleted
   *[other] { $count } × { $subject } deleted
}
check-request = { $pods ->
    [one] { $request } returns { $status }
   *[other] { $request } returns { $status } from { $pods } Pods
}
check-ran = Run "{ $command }"
check-script = "{ $command }" succeeds
check-component = { $runs ->
    [true] { $name } is running
   *[false] { $name } is stopped
}
check-component-on-node = { $runs ->
    [true] { $name } on { $node } is running
   *[false] { $name } on { $node } is stopped
}

## Why a check hasn't passed yet

check-holding = True for { $held }; must stay true for { $hold }.
check-seen = Seen { $count } of { $min }.
check-not-run = You haven't run this command yet.
check-component-differs = { $runs ->
    [true] { $name } isn't running.
   *[false] { $name } is still running.
}
check-too-many = Found { $count }, expected at most { $max }.
check-too-few = Found { $count } of { $min }.
check-not-found = { $subject } not found.
check-found-elsewhere = { $subject } was found in the namespace { $actual }, but not in { $expected }.
check-requests-failed = { $good } of { $times } requests returned { $status }; one failed with { $result }.
check-too-few-pods = { $count } of { $min } Pods responded.
check-value-unset = not set
check-value-missing = nothing
check-script-failed = The script exited with code { $code }.
check-script-timeout = The script timed out.
check-bad-url = the URL must have the form http://NAME/PATH
check-no-client = no client Pod to send the request from

## Actions in a step's solution

solution-apply = Apply the manifests
solution-node-off = Power off { $node }
solution-node-on = Power on { $node }
solution-partition = Partition { $node }
solution-reconnect = Reconnect { $node }
solution-unplug = Unplug { $name }
solution-unplug-on-node = Unplug { $name } on { $node }
solution-plug = Plug in { $name }
solution-plug-on-node = Plug in { $name } on { $node }
solution-kill = Kill the container's process in { $namespace }/{ $name }
solution-vm-stop = Stop the VM of { $node }
solution-vm-start = Start the VM of { $node }
solution-vm-terminate = Terminate the VM of { $node }
solution-cloud-disconnect = Disconnect the cloud provider
solution-cloud-reconnect = Reconnect the cloud provider
solution-wait = Wait

## Why a link can't be opened. Each message follows a colon.

link-error-not-a-link = this isn't an Orrery link
link-error-version = the link uses format version { $version }, which this page doesn't support; reload the page to update it
link-error-truncated = the link is truncated ({ $arrived } of { $expected } characters); copy the whole link
link-error-download = the lesson "{ $name }" couldn't be downloaded. Check your connection and try again
link-error-withheld = the run lacks its lesson "{ $name }", whose solutions were locked. Open that lesson or its class link first, and then drop the run file or paste the link on that page. For `orrery run --replay`, pass the lesson file too
link-error-checksum = the link is corrupted (checksum mismatch); copy it again
link-error-invalid = the link is invalid: { $reason }
link-error-scenario = the scenario in the link is invalid: { $reason }
link-error-no-lesson = there is no lesson "{ $name }"
link-error-no-lesson-suggestion = there is no lesson "{ $name }"; did you mean { $suggestion }?
link-reason-too-long = it is longer than { $max } characters
link-reason-step = { $name } has steps 1 to { $count }
link-reason-lesson-name = the lesson name is malformed
link-reason-too-large = the decompressed data is too large
link-reason-compression = the data can't be decompressed
link-reason-unknown-field = it has a field that this version doesn't support
link-reason-field-order = its fields are out of order
link-reason-platform = it names an unknown platform
link-reason-provider = it names an unknown cloud provider
link-reason-addon = it names an unknown add-on
link-reason-no-scenario = it contains no scenario
link-reason-number-truncated = a number is truncated
link-reason-number-overflow = a number is too large
link-reason-string-truncated = a string is truncated
link-reason-string-encoding = a string isn't valid UTF-8
link-reason-over-limit = { $value } exceeds the limit of { $max }

## Why a saved run can't be replayed. Each message follows a colon.

# The English sentences are in the `manifest` crate. A translation selects its own by `$kind`.
input-mistake = { $kind ->
   *[other] { $sentence }
}
run-file-truncated = the run file is truncated. Copy or save it again
run-file-colored = line { $line } of the run file has terminal color codes. Use the original file, or copy it without colors
run-file-damaged = line { $line } of the run file is damaged
replay-difference = Command { $number } ({ $command }) { $change }.
replay-difference-unnumbered = “{ $command }” { $change }.
replay-now-fails = now fails with status { $status }
replay-now-succeeds = failed originally and now succeeds
replay-now-hangs = finished originally and now keeps running
replay-other-objects = { $now ->
    [one] now changes 1 object instead of { $before }
   *[other] now changes { $now } objects instead of { $before }
}
replay-fails-unrecorded = fails with status { $status }, and its original outcome wasn't recorded
replay-name-guessed = originally named { $name }, whose position wasn't recorded, so it may now act on another object
replay-error-log = the command log is corrupted: { $reason }
replay-error-crash = the run contains a command that deliberately crashes the simulator
replay-error-too-long = the run is longer than 24 hours of simulated time
replay-error-order = the commands aren't in chronological order

## Why objects from a real cluster can't be imported. Each message follows a colon.

import-truncated = the file is truncated: the list ends before its "kind: List" line
import-no-objects = the text contains no Kubernetes objects
import-too-many-objects = the text contains { $count } objects, and the limit is { $max }

## Advice about a manifest

advice-api-version = The kind { $kind } needs `apiVersion: { $version }`.
advice-kind-case = Kinds are case-sensitive. Write `{ $kind }`.
advice-did-you-mean = Did you mean `{ $name }`?
advice-unknown-kind = `{ $kind }` isn't a built-in kind. `kubectl api-resources` lists this cluster's kinds.
advice-indent-more = `{ $name }` belongs inside `{ $parent }`. Put it there, and indent it further.
advice-indent-less = `{ $name }` belongs next to `{ $sibling }`, not inside it. Indent it less.
advice-unknown-field = There is no field `{ $name }` here. `kubectl explain { $topic }` lists the fields.
advice-list = `{ $name }` is a list. Start each item below it with a dash and a space.
advice-no-list = `{ $name }` isn't a list. Remove the dashes, and indent its entries.
advice-mapping = `{ $name }` needs `key: value` pairs, indented below it.
advice-single-value = `{ $name }` takes a single value, on the same line.
advice-string = `{ $name }` must be a string. Put the value in quotes.
advice-integer = `{ $name }` must be a whole number, without quotes.
advice-boolean = `{ $name }` must be `true` or `false`, without quotes.
advice-quantity-spelling = Kubernetes can't read `{ $text }` as a quantity. Write `{ $spelling }`.
advice-quantity = `{ $name }` must be a number with an optional suffix, such as `512Mi` or `2Gi`.
advice-quantity-cpu = `{ $name }` must be a number of cores, such as `0.5`, or of millicores, such as `500m`.
advice-base64 = `{ $name }` must be encoded in base64. In a Secret, you can put plain text under `stringData` instead.
advice-required = Add the required field `{ $name }`, with a value.
advice-selector = The Pod template's labels must match `spec.selector`.
advice-name = Use lowercase letters, digits and dashes, with no dash at the start or end.
