image-description-fields = Each container can have these fields: listens, startsIn, startupCpu, memory, cpu, onSigterm, dataDir, requires, calls, healthPaths, errorRate, runsFor, exitCode.
image-description-help = { image-description-fields } Saving changes the Pod template, so new Pods use it.
image-description-help-pod = { image-description-fields } A change takes effect when the container restarts.
