# The scheduler and kubelet diagrams.
