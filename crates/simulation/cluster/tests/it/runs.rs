//! Shared runs for the determinism tests.

use base::Duration;
use cluster::{Cluster, Command, Config, Fault};

/// A three-replica Deployment and its Service.
const WEB: &str = "
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector: {app: web}
  ports:
  - port: 80
";

/// Creates a three-node cluster with a running Deployment behind a Service.
pub fn served(seed: u64) -> Cluster {
    let mut cluster = Cluster::new(Config { seed, ..Config::default() });
    // Let the nodes register first, so that each gets a Pod.
    cluster.run_for(Duration::secs(10));
    cluster.command(Command::Apply(WEB.into()));
    cluster.run_for(Duration::secs(60));
    cluster
}

/// Powers off a node and runs for six minutes.
pub fn lose_a_node(cluster: &mut Cluster) {
    cluster.command(Command::Fault(Fault::NodeOff("node-2".into())));
    cluster.run_for(Duration::secs(360));
}
