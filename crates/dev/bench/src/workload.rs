//! The manifests and faults of the scale benchmarks.
//!
//! `xtask` compiles this file too, to give other builds the same work, so it uses only `std`.

/// The default cluster sizes as (nodes, Pods), matching the tables in the performance docs.
pub const SIZES: [(u32, u32); 5] =
    [(10, 100), (50, 1_000), (100, 3_000), (500, 5_000), (1_000, 30_000)];

/// The command that replaces the Pods of every Deployment.
pub const ROLLOUT: &str = "kubectl rollout restart deployment";

/// The maximum number of replicas per Deployment in the plain workload.
const REPLICAS_MAX: usize = 500;
/// The maximum number of Pods per application in the mixed workload.
const APPLICATION_PODS_MAX: usize = 100;

/// Returns nginx Deployments with `pods` replicas in total, one manifest each.
pub fn plain(pods: usize) -> Vec<String> {
    shares(pods, REPLICAS_MAX).map(|(number, replicas)| deployment(number, replicas)).collect()
}

/// Returns applications with `pods` Pods in total, one multi-document manifest each. An application
/// has two Deployments and a StatefulSet with probes and Services, a ConfigMap and a
/// PodDisruptionBudget.
pub fn mixed(pods: usize) -> Vec<String> {
    let application = |(number, pods): (usize, usize)| {
        let (api, cache) = (pods * 35 / 100, pods * 5 / 100);
        include_str!("application.yaml")
            .replace("APP", &format!("app-{number:04}"))
            .replace("WEB_REPLICAS", &(pods - api - cache).to_string())
            .replace("API_REPLICAS", &api.to_string())
            .replace("CACHE_REPLICAS", &cache.to_string())
    };
    shares(pods, APPLICATION_PODS_MAX).map(application).collect()
}

/// Returns the Pod capacity per node that leaves room for a rollout and for the loss of nodes.
pub fn node_capacity(nodes: usize, pods: usize) -> usize {
    (pods.div_ceil(nodes.max(1)) * 3 / 2).max(110)
}

/// Returns the names of every tenth node.
pub fn lost_nodes(nodes: usize) -> impl Iterator<Item = String> {
    (1..=nodes).step_by(10).map(|number| format!("node-{number}"))
}

/// Returns an nginx Deployment without probes.
pub fn deployment(number: usize, replicas: usize) -> String {
    format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: app-{number:04}\nspec:\n  replicas: {replicas}\n  \
         selector:\n    matchLabels: {{app: app-{number:04}}}\n  template:\n    metadata:\n      labels: {{app: app-{number:04}}}\n    \
         spec:\n      containers:\n      - name: app\n        image: nginx\n        resources:\n          requests: {{cpu: 50m, memory: 64Mi}}\n"
    )
}

/// Splits `total` into numbered shares of at most `max`.
fn shares(total: usize, max: usize) -> impl Iterator<Item = (usize, usize)> {
    (0..total).step_by(max).map(move |done| (total - done).min(max)).enumerate()
}
