//! Benchmarks shared by the native binary and the browser: Pod startup, a rollout, node loss and
//! request throughput.

pub mod workload;

use api::Kind as _;
use api::apps::v1::Deployment;
use api::wire::WatchSpec;
use base::Duration;
use network::{Call, HttpRequest, Payload, To};

use crate::{Cluster, Command, Config, Fault, Tally};

/// The scale benchmark: a cluster and the Pods to start on it.
#[derive(Clone)]
pub struct Scale {
    /// The cluster.
    pub cluster: Cluster,
    pods: usize,
    workload: fn(usize) -> Vec<String>,
}

impl Scale {
    /// Creates an empty cluster of `nodes` nodes with capacity for `pods` Pods of the plain
    /// workload.
    pub fn new(nodes: usize, pods: usize, seed: u64) -> Scale {
        Scale::with_workload(nodes, pods, seed, workload::plain)
    }

    /// Like [`Scale::new`], with a function from [`workload`] that returns the manifests.
    pub fn with_workload(
        nodes: usize,
        pods: usize,
        seed: u64,
        workload: fn(usize) -> Vec<String>,
    ) -> Scale {
        let config = Config {
            nodes,
            seed,
            node_cpu_milli: 32_000,
            node_memory: 64 << 30,
            node_pods: workload::node_capacity(nodes, pods) as i64,
            ..Config::default()
        };
        Scale { cluster: Cluster::new(config), pods, workload }
    }

    /// Applies the manifests.
    pub fn apply(&mut self) {
        for manifest in (self.workload)(self.pods) {
            self.cluster.command(Command::Apply(manifest.into()));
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

    /// Runs until every Deployment has only updated, available replicas. Returns the virtual time
    /// taken.
    pub fn settle(&mut self) -> Result<Duration, String> {
        self.run_until_all("become available", |deployment| {
            is_available(deployment) && deployment.status.terminating_replicas.unwrap_or(0) == 0
        })
    }

    /// Restarts every Deployment and runs until the old Pods are gone. Returns the virtual time
    /// taken.
    pub fn roll_out(&mut self) -> Result<Duration, String> {
        self.cluster.command(Command::Terminal(workload::ROLLOUT.into()));
        let restart =
            self.run_until_all("restart", |deployment| deployment.metadata.generation > 1)?;
        Ok(restart + self.settle()?)
    }

    /// Powers off a tenth of the nodes and runs until the Deployments have replaced the evicted
    /// Pods. Returns the virtual time taken.
    pub fn lose_nodes(&mut self) -> Result<Duration, String> {
        /// Long enough for the node controller to mark the lost Pods as not ready.
        const DETECTION: Duration = Duration::mins(2);
        for node in workload::lost_nodes(self.cluster.config().nodes) {
            self.cluster.command(Command::Fault(Fault::NodeOff(node.into())));
        }
        self.cluster.run_for(DETECTION);
        Ok(DETECTION + self.run_until_all("replace its lost Pods", is_available)?)
    }

    fn run_until_all(
        &mut self,
        goal: &str,
        is_done: fn(&Deployment) -> bool,
    ) -> Result<Duration, String> {
        let start = self.cluster.now();
        loop {
            let list = self.cluster.server().list(&WatchSpec::all(Deployment::INFO));
            let items = list.map(|list| list.items).unwrap_or_default();
            let mut deployments = items.iter().filter_map(|object| object.get::<Deployment>());
            let passed = self.cluster.now() - start;
            let Some(late) = deployments.find(|d| d.metadata.namespace == "default" && !is_done(d))
            else {
                return Ok(passed);
            };
            if passed >= Duration::mins(180) {
                let name = &late.metadata.name;
                return Err(format!("Deployment {name} didn't {goal} within three hours"));
            }
            self.cluster.run_for(Duration::secs(1));
        }
    }
}

fn is_available(deployment: &Deployment) -> bool {
    let status = &deployment.status;
    let counts = [status.replicas, status.updated_replicas, status.available_replicas];
    status.observed_generation == deployment.metadata.generation
        && counts == [deployment.spec.replicas.unwrap_or(1); 3]
}

/// Applies the manifests and runs until all Pods are Running. Returns the virtual time taken, or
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
        cluster.apply_start(&format!("{}{CLIENT_MANIFESTS}", workload::deployment(0, pods)))?;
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
