### Labels in the cluster diagram, the grid and the Pod timeline.
