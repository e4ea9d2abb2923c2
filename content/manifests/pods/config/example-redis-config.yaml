# Turns Redis into a 2 MB cache. Redis reads this only at startup, so recreate the Pod afterward.
apiVersion: v1
kind: ConfigMap
metadata:
  name: example-redis-config
data:
  redis-config: |
    # When memory is full, evict the least recently used key.
    maxmemory-policy allkeys-lru
    maxmemory 2mb
