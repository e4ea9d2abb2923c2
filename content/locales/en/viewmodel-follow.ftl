### Follow, cause chains and the Pod timeline.
