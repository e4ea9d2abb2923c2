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
scheduler-view-requested-now = { $resource } requested now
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
scheduler-view-needs = needed { $needed }, and { $left } was left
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
summary-scheduler-best = { $count } nodes could take the Pod, and { $node } scored highest.
summary-scheduler-tie = { $count } nodes tied for the top score, so { $node } was picked at random.
summary-scheduler-sampled = Of { $evaluated } nodes evaluated out of { $total }, none scored higher than { $node }.
summary-scheduler-only = Only { $node } could take the Pod, so scoring was skipped.
summary-scheduler-nominee = The Pod fit on { $node }, its nominated node.
summary-scheduler-none = No node could take { $pod }, so it returned to the queue.
summary-scheduler-preempted = No node fit, so the scheduler preempted { $count ->
    [one] a Pod
   *[other] { $count } Pods
} on { $node }.
summary-scheduler-not-tried = The scheduler hasn't tried to schedule { $pod } yet.
summary-scheduler-gated = { $pod } waits for the scheduling gate { $gate }.
summary-scheduler-other-scheduler = { $pod } waits for another scheduler, { $scheduler }.
summary-scheduler-node-name = { $pod } was created with a nodeName, so it bypassed the scheduler.
summary-scheduler-stopped = { $count ->
    [0] The scheduler is stopped, so new Pods will stay Pending.
    [one] The scheduler is stopped, so { $count } Pod stays Pending.
   *[other] The scheduler is stopped, so { $count } Pods stay Pending.
}

# The kubelet's title, which these words follow.
kubelet-view-spoken = kubelet on { $node }
kubelet-view-starts = starts { $pod }
kubelet-view-awaits = hasn't received { $pod } yet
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
summary-kubelet-absent = There is no kubelet to show.
summary-kubelet-stopped = The kubelet is stopped{ $containers ->
    [0] , so it starts no container and sends no heartbeat
   *[other] : containers keep running, but heartbeats end
}.
summary-kubelet-orphan = The API server doesn't have { $pod }, but its containers still run on { $node }.
summary-kubelet-step = { $reason ->
    [Mounted] The kubelet has set up the volumes of { $pod }.
    [SandboxReady] The container runtime has created the sandbox of { $pod }.
    [Pulled] The kubelet has pulled the image of the { $container } container.
    [Created] The kubelet has created the { $container } container.
    [Started] The kubelet has started the { $container } container.
    [Killing] The kubelet has told the { $container } container to stop.
   *[other] The kubelet reported { $reason } for { $pod }.
}
summary-kubelet-image-present = The image of the { $container } container was already on the node.
summary-kubelet-exited = The { $container } container has ended with exit code { $code }.
summary-kubelet-probe-kill = { $container } kept failing its { $probe } probe, so the kubelet told it to stop.
summary-kubelet-pod-failed = The kubelet has failed { $pod } with the reason { $reason }.
summary-kubelet-idle = No Pod is assigned to { $node }, so the kubelet only sends heartbeats.
summary-kubelet-unassigned = { $pod } has no node yet, so no kubelet starts it.
summary-kubelet-off = { $node } is powered off, so its containers and heartbeats have stopped.
summary-kubelet-mounting = The kubelet sets up the volumes of { $pod } first.
summary-kubelet-mount-failed = The kubelet can't mount a volume of { $pod }, so no container starts.
summary-kubelet-sandboxing = The container runtime creates the sandbox and network of { $pod }.
summary-kubelet-sandbox-failed = { $pod } can't get a network, so no container starts.
summary-kubelet-pulling = The { $container } container is next, so the kubelet pulls its image.
summary-kubelet-pull-failed = The kubelet can't get the image of the { $container } container.
summary-kubelet-creating = The kubelet starts the { $container } container.
summary-kubelet-restarted = The { $container } container exited, so the kubelet has restarted it.
summary-kubelet-start-failed = The kubelet can't start the { $container } container.
summary-kubelet-awaits-init = The init container { $container } must finish before the next one starts.
summary-kubelet-back-off = { $container } keeps exiting, so the kubelet backs off before restarting it.
summary-kubelet-unhealthy = The { $container } container has failed its { $probe } probe.
summary-kubelet-stopping = The kubelet stops the { $container } container.
summary-kubelet-awaits-pod = The kubelet hasn't received { $pod } from the API server yet.
summary-kubelet-starting = Not all containers of { $pod } have started yet.
summary-kubelet-steady = The kubelet has started { $pod }, and watches its containers.
summary-kubelet-terminating = The kubelet terminates { $pod }.
summary-kubelet-ended = { $pod } has ended, and none of its containers runs.
