# The scheduler and kubelet diagrams.

# The scheduler's stages.
scheduler-view-queue = Queue
scheduler-view-nodes = Nodes
scheduler-view-filter = Filter
scheduler-view-score = Score
scheduler-view-bind = Bind
scheduler-view-waiting = { $count } waiting
scheduler-view-was-next = Next in the queue
scheduler-view-feasible = { $count } feasible
scheduler-view-scored = { $count } scored
scheduler-view-skipped = skipped
scheduler-view-bound = nodeName set
scheduler-view-not-bound = not bound
scheduler-view-pod-deleted = Pod deleted
scheduler-view-no-node = no node
scheduler-view-nominated = nominated
scheduler-view-no-cycle = No scheduling cycle to show
scheduler-view-slider = CPU request of the test Pod { $name }

# Its lanes.
scheduler-view-evaluated = { $evaluated } of { $total } evaluated
scheduler-view-requested = { $resource } requested
scheduler-view-requested-of = { $resource } requested, of { $all }
scheduler-view-share = { $requested } of { $all }
scheduler-view-memory = memory
scheduler-view-node-count = { $count ->
    [one] { $count } node
   *[other] { $count } nodes
}
scheduler-view-chosen = Chosen
scheduler-view-passed = Feasible
scheduler-view-not-evaluated = Not evaluated
scheduler-view-needs = needs { $needed }, and { $left } is left
scheduler-view-victims = preempts { $pods }
scheduler-view-more-filters = { $count } more
scheduler-view-equal-scores = { $count } equal scores
scheduler-view-equal = equal
scheduler-view-balance = balance
scheduler-view-resource-fit = resource fit
scheduler-view-taints = taints
scheduler-view-resources = resources
scheduler-view-cordon = cordon
scheduler-view-node-affinity = node affinity
scheduler-view-pod-affinity = Pod affinity
scheduler-view-spread = spread
scheduler-view-ports = ports
scheduler-view-volumes = volumes
scheduler-view-images = images
scheduler-view-fact-evaluated = nodes
scheduler-view-fact-plugins = plugins
scheduler-view-fact-plugin = rejected by
scheduler-view-fact-reason = reason
scheduler-view-fact-total = total
scheduler-view-fact-event = Event

# Its summaries.
scheduler-view-best = { $count } nodes can take the Pod, and { $node } scores highest.
scheduler-view-tie = { $count } nodes tie for the top score, so { $node } is picked at random.
scheduler-view-sample-best = Of { $evaluated } nodes evaluated out of { $total }, { $node } scores highest.
scheduler-view-sample-tie = Of { $evaluated } nodes evaluated out of { $total }, { $node } wins a tie at random.
scheduler-view-only = Only { $node } can take the Pod, so scoring is skipped.
scheduler-view-nominee = The Pod now fits on { $node }, its nominated node.
scheduler-view-none = No node can take { $pod }, so it returns to the queue.
scheduler-view-prefilter = PreFilter rejects { $pod }, so no node is evaluated.
scheduler-view-preempts = { $count ->
    [one] No node fits, so the scheduler preempts a Pod on { $node }.
   *[other] No node fits, so the scheduler preempts { $count } Pods on { $node }.
}
scheduler-view-idle = The scheduler hasn't had a Pod to schedule yet.
scheduler-view-out-of-reach = The last scheduling cycle is too far back to replay.
scheduler-view-pod-out-of-reach = No scheduling cycle of { $pod } was found in the recorded history.
scheduler-view-not-tried = The scheduler hasn't tried to schedule { $pod } yet.
scheduler-view-gated = { $pod } waits for the scheduling gate { $gate }.
scheduler-view-other-scheduler = { $pod } waits for another scheduler, { $scheduler }.
scheduler-view-node-name = { $pod } was created with a nodeName, so it bypassed the scheduler.
scheduler-view-stopped = { $count ->
    [0] The scheduler is stopped, so new Pods will stay Pending.
    [one] The scheduler is stopped, so { $count } Pod stays Pending.
   *[other] The scheduler is stopped, so { $count } Pods stay Pending.
}
scheduler-view-stopped-pod = The scheduler is stopped, so { $pod } stays Pending.

# The kubelet's title, which these words follow.
kubelet-view-spoken = kubelet on { $node }
kubelet-view-starts = starts { $pod }
kubelet-view-runs = runs { $pod }
kubelet-view-stops = stops { $pod }
kubelet-view-has-stopped = is done with { $pod }
kubelet-view-has-no-pods = has no Pods
kubelet-view-is-stopped = is stopped
kubelet-view-has-no-power = is down with its node
kubelet-view-grace = Without heartbeats, the node is NotReady after 50 seconds.
kubelet-view-power-on = Power on { $node }
kubelet-view-crash = Crash the { $container } container of { $pod }

# Its steps, and what they create.
kubelet-view-application = Application
kubelet-view-step-pull = pull image
kubelet-view-step-set-up = set up
kubelet-view-step-start = start
kubelet-view-step-stop = stop
kubelet-view-step-await = wait for exit
kubelet-view-step-probe = { $probe } failed
kubelet-view-done = Done
kubelet-view-ended = Stopped
kubelet-view-starting = Starting
kubelet-view-stopping = Stopping
kubelet-view-exit-code = exit code { $code }
kubelet-view-no-volumes = none
kubelet-view-token = token
kubelet-view-volume-count = { $count } volumes
kubelet-view-no-ip = no IP
kubelet-view-fact-message = message

# Its probes.
kubelet-view-and-probes = and probes { $pod }
kubelet-view-and-runs = and runs { $pod }
kubelet-view-no-probes = No probes
kubelet-view-probe-spoken = { $probe } probe of { $container }
kubelet-view-passed = passed
kubelet-view-failed = failed
kubelet-view-no-result = no result
kubelet-view-fact-check = check

# Its objects in the API server.
kubelet-view-assigned = Assigned to { $node }
kubelet-view-pod-count = { $count ->
    [one] { $count } Pod
   *[other] { $count } Pods
}
kubelet-view-status = Status of { $pod }
kubelet-view-heartbeat = Heartbeat (Lease)
kubelet-view-ago = { $time } ago
kubelet-view-no-lease = none

# Its summaries.
kubelet-view-no-node = The cluster has no node with a kubelet.
kubelet-view-idle = No Pod is assigned to { $node }, so the kubelet only sends heartbeats.
kubelet-view-unassigned = { $pod } has no node yet, so no kubelet starts it.
kubelet-view-off = { $node } is powered off, so its containers and heartbeats have stopped.
kubelet-view-stopped = The kubelet is stopped: containers keep running, but heartbeats end.
kubelet-view-partitioned = The node is partitioned, so the kubelet runs its Pods but can't report.
kubelet-view-no-api-server = The API server is stopped, so the kubelet runs its Pods but can't report.
kubelet-view-mounting = The kubelet sets up the volumes of { $pod } first.
kubelet-view-mounted = The kubelet has set up the volumes of { $pod }.
kubelet-view-mount-failed = The kubelet can't mount a volume of { $pod }, so no container starts.
kubelet-view-sandboxing = The container runtime creates the sandbox and network of { $pod }.
kubelet-view-sandbox-ready = The sandbox of { $pod } is ready for its containers.
kubelet-view-sandbox-failed = { $pod } can't get a network, so no container starts.
kubelet-view-pulling = The { $container } container is next, so the kubelet pulls its image.
kubelet-view-pulled = The kubelet has pulled the image of the { $container } container.
kubelet-view-present = The image of the { $container } container is already on the node.
kubelet-view-pull-failed = The kubelet can't get the image of the { $container } container.
kubelet-view-pull-back-off = The kubelet backs off before it pulls the image of { $container } again.
kubelet-view-creating = The kubelet starts the { $container } container.
kubelet-view-created = The kubelet has created the { $container } container.
kubelet-view-started = The kubelet has started the { $container } container.
kubelet-view-restarted = The { $container } container exited, so the kubelet has restarted it.
kubelet-view-start-failed = The kubelet can't start the { $container } container.
kubelet-view-awaits-init = The init container { $container } must finish before the next one starts.
kubelet-view-exited = The { $container } container has ended with { $code }.
kubelet-view-back-off = { $container } keeps exiting, so the kubelet backs off before restarting it.
kubelet-view-unhealthy = The { $container } container has failed its { $probe } probe.
kubelet-view-killing-unhealthy = { $container } keeps failing its { $probe } probe, so the kubelet stops it.
kubelet-view-killing = The kubelet stops the { $container } container.
kubelet-view-event = The kubelet reports { $reason } for { $pod }.
kubelet-view-is-starting = Not all containers of { $pod } have started yet.
kubelet-view-steady = The kubelet has started { $pod }, and watches its containers.
kubelet-view-is-terminating = The kubelet terminates { $pod }.
kubelet-view-has-ended = { $pod } has ended, and none of its containers runs.
