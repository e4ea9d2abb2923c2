image-description-fields = Jeder Container kann diese Felder haben: listens, startsIn, startupCpu, memory, cpu, onSigterm, dataDir, requires, calls, healthPaths, errorRate, runsFor, exitCode.
image-description-help = { image-description-fields } Das Speichern ändert das Pod-Template und gilt für neue Pods.
image-description-help-pod = { image-description-fields } Eine Änderung gilt ab dem nächsten Neustart des Containers.
