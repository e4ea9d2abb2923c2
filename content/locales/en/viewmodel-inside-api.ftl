# The API server and etcd diagrams.
