//! Benchmarks shared by the native binary and the browser: Pod scale-up and request throughput.

use base::{Duration, Str};
use network::{Call, HttpRequest, Payload, To};

use crate::{Cluster, Config, Tally};

/// The scale benchmark: a cluster and the number of Pods to start on it.
#[derive(Clone)]
pub struct Scale {
    /// The cluster.
    pub cluster: Cluster,
    pods: usize,
}

/// The maximum number of replicas per Deployment.
const REPLICAS_MAX: usize = 500;

impl Scale {
    /// Creates an empty cluster of `nodes` nodes with capacity for `pods` Pods.
    pub fn new(nodes: usize, pods: usize, seed: u64) -> Scale {
        let per_node = pods.div_ceil(nodes.max(1));
        let config = Config {
            nodes,
            seed,
            node_cpu_milli: 32_000,
            node_memory: 64 << 30,
            node_pods: (per_node as i64 + 10).max(110),
            ..Config::default()
        };
        Scale { cluster: Cluster::new(config), pods }
    }

    /// Applies the Deployments.
    pub fn apply(&mut self) {
        let mut left = self.pods;
        let mut number = 0;
        while left > 0 {
            let replicas = left.min(REPLICAS_MAX);
            self.cluster.command(crate::Command::Apply(deployment(number, replicas)));
            left -= replicas;
            number += 1;
        }
    }

    /// Returns the number of Running Pods.
    pub fn running(&self) -> usize {
        self.cluster.pods_running()
    }

    /// Returns the target number of Pods.
    pub fn wanted(&self) -> usize {
        self.pods
    }
}

/// Applies the Deployments and runs until all Pods are Running. Returns the virtual time taken, or
/// an error after one hour.
pub fn fill(bench: &mut Scale) -> Result<Duration, String> {
    let start = bench.cluster.now();
    bench.apply();
    let deadline = start + Duration::mins(60);
    while bench.running() < bench.wanted() {
        if bench.cluster.now() >= deadline {
            return Err(format!(
                "only {} of {} pods were Running after an hour",
                bench.running(),
                bench.wanted()
            ));
        }
        bench.cluster.run_for(Duration::millis(100));
    }
    Ok(bench.cluster.now() - start)
}

fn deployment(number: usize, replicas: usize) -> Str {
    format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: app-{number:04}\nspec:\n  replicas: {replicas}\n  \
         selector:\n    matchLabels: {{app: app-{number:04}}}\n  template:\n    metadata:\n      labels: {{app: app-{number:04}}}\n    \
         spec:\n      containers:\n      - name: app\n        image: nginx\n        resources:\n          requests: {{cpu: 50m, memory: 64Mi}}\n"
    )
    .into()
}

/// The traffic benchmark: a Service with its Pods, a client Pod, and a NetworkPolicy with ingress
/// and egress rules.
#[derive(Clone)]
pub struct Traffic {
    /// The cluster.
    pub cluster: Cluster,
    call: Call,
}

/// The number of requests per batch.
const BATCH: u32 = 20_000;
/// The virtual time per request, chosen so that the servers keep up.
const EACH: Duration = Duration::micros(100);

/// The manifests of the Service, the client Pod and the NetworkPolicy.
const CLIENT_MANIFESTS: &str = "---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: app-0000}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Pod
metadata: {name: client, labels: {app: client}}
spec: {containers: [{name: c, image: nginx}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web}
spec:
  podSelector: {}
  ingress: [{from: [{podSelector: {matchLabels: {app: client}}}], ports: [{port: 80}]}]
  egress: [{to: [{podSelector: {matchLabels: {app: app-0000}}}], ports: [{port: 80}]}]
";

impl Traffic {
    /// Creates a three-node cluster with `pods` ready web servers.
    pub fn new(pods: usize, seed: u64) -> Result<Traffic, String> {
        let mut cluster = Cluster::new(Config { seed, ..Config::default() });
        cluster.apply_start(&format!("{}{CLIENT_MANIFESTS}", deployment(0, pods)))?;
        cluster.run_for(Duration::mins(1));
        let from = cluster.origin("default/client").ok_or("the client has no IP address")?;
        let service =
            cluster.server().get(<api::core::v1::Service as api::Kind>::INFO, "default", "web");
        let ip = service.as_ref().and_then(|object| object.get::<api::core::v1::Service>());
        let ip = ip.and_then(|service| service.spec.cluster_ip.parse().ok());
        let payload = Payload::Http(HttpRequest::get("web", "/"));
        let call = Call::new(from, To::Ip(ip.ok_or("the Service has no cluster IP")?), 80, payload);
        Ok(Traffic { cluster, call })
    }

    /// Sends a batch of requests without tracing them.
    pub fn batch(&mut self) -> Tally {
        self.cluster.run_for(EACH * i64::from(BATCH));
        self.cluster.request_many(&self.call, BATCH)
    }

    /// Sends one request with a full trace. Returns whether it got HTTP 200.
    pub fn traced(&mut self) -> bool {
        self.cluster.run_for(EACH);
        self.cluster.request(&self.call).http().is_some_and(|answer| answer.status == 200)
    }

    /// Measures requests per second without and with tracing, each for `span` seconds. `clock`
    /// returns wall time in seconds.
    pub fn rates(&mut self, span: f64, clock: &dyn Fn() -> f64) -> Result<(f64, f64), String> {
        let plain = rate(span, clock, || {
            let tally = self.batch();
            (tally.failed == 0).then_some(tally.answered)
        });
        // Read the clock in batches, because reading it in a browser is slow enough to skew the
        // result.
        const AT_A_TIME: u64 = 100;
        let traced =
            rate(span, clock, || (0..AT_A_TIME).all(|_| self.traced()).then_some(AT_A_TIME));
        plain.zip(traced).ok_or_else(|| "a request failed".into())
    }
}

/// Measures operations per second. Returns `None` if `act` fails.
fn rate(span: f64, clock: &dyn Fn() -> f64, mut act: impl FnMut() -> Option<u64>) -> Option<f64> {
    let (begun, mut done) = (clock(), 0);
    loop {
        done += act()?;
        let passed = clock() - begun;
        if passed >= span {
            return Some(done as f64 / passed);
        }
    }
}
