//! The simulated cloud provider: a deterministic state machine of VMs, load balancers, disks and
//! routes.
//!
//! The cluster passes in requests and the time, applies the resulting [`Change`]s and runs the
//! health checks. The provider knows nothing about Kubernetes except node names.

mod balancers;
mod disks;
mod machines;

use base::{BTreeMap, BTreeSet, Duration, Instant, Rng, Str};
use client::cloud::{CloudAnswer, CloudError, CloudReply, CloudRequest, Route};
use core::net::IpAddr;
use network::Balancer as Site;

pub use balancers::{Balancer, Probe};
pub use disks::Disk;
pub use machines::{Machine, MachineState};

use crate::group::NodeGroup;
use crate::provider::{MachineType, Model, Provider, Span};

/// The configuration of a simulated cloud.
#[derive(Clone, Debug)]
pub struct Setup {
    /// The provider to simulate.
    pub provider: Provider,
    /// The RNG seed.
    pub seed: u64,
    /// The initial number of VMs.
    pub machines: usize,
    /// The minimum size of the default node group.
    pub min: usize,
    /// The maximum size of the default node group.
    pub max: usize,
    /// The minimum CPU of a VM in the default group, in millicores.
    pub cpu_milli: i64,
    /// The minimum memory of a VM in the default group, in bytes.
    pub memory: i64,
    /// The Pod capacity of each node.
    pub pods: i64,
    /// The zones to spread VMs over. Empty uses the provider's zones.
    pub zones: Vec<Str>,
    /// Additional node groups. Their VMs are numbered after the default group's.
    pub groups: Vec<NodeGroup>,
    /// Maps a VM's number to its IP address.
    pub node_ip: fn(usize) -> IpAddr,
    /// The names of the VMs' nodes.
    pub node_names: crate::NodeNames,
}

/// A cloud provider and all the resources that it runs for the cluster.
#[derive(Clone, Debug)]
pub struct Cloud {
    setup: Setup,
    model: &'static dyn Model,
    /// The node groups. The first is the default group, which holds the initial nodes.
    groups: Vec<Group>,
    rng: Rng,
    reachable: bool,
    /// The total number of VMs ever created.
    numbers: usize,
    /// The VMs, by node name.
    machines: BTreeMap<Str, Machine>,
    /// The total cost of terminated VMs, in millionths of a dollar.
    spent_micros: i64,
    balancers: BTreeMap<Str, Balancer>,
    /// The total number of load balancers ever created.
    balancer_numbers: u32,
    /// The disks, by ID.
    disks: BTreeMap<Str, Disk>,
    routes: BTreeSet<Route>,
    due: BTreeMap<(Instant, u64), Due>,
    sequence: u64,
    changes: Vec<Change>,
}

/// The state of a node group.
#[derive(Clone, Debug)]
struct Group {
    known: NodeGroup,
    type_: &'static MachineType,
    /// The target number of VMs.
    size: usize,
    /// The total number of VMs ever created in the group.
    made: usize,
}

/// A scheduled event in the cloud.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Due {
    /// This node's VM finishes booting.
    Up(Str),
    /// This node's VM finishes shutting down.
    Down(Str),
    /// A load balancer becomes active.
    Active(Str),
    /// A load balancer runs its health checks.
    Check(Str),
}

/// A change in the cloud that the cluster must apply.
#[derive(Clone, Debug)]
pub enum Change {
    /// A VM is running, so its kubelet should start.
    Up(Box<Machine>),
    /// A node's VM has stopped, and can be started again.
    Down(Str),
    /// A node's VM was terminated.
    Gone(Str),
    /// The load balancer at this IP address changed, or was deleted (`None`).
    Balancer(IpAddr, Option<Site>),
    /// A load balancer is due for health checks. Report the results to [`Cloud::checked`].
    Check {
        /// The load balancer's name.
        balancer: Str,
        /// The probes to run, one per node.
        probes: Vec<Probe>,
    },
}

/// The timeout of a request to an unreachable API.
const API_TIMEOUT: Duration = Duration::secs(10);

impl Cloud {
    /// Creates a cloud with the initial VMs already running.
    pub fn new(setup: Setup) -> Cloud {
        let model = setup.provider.model();
        let default_group = NodeGroup {
            name: model.group().into(),
            nodes: setup.machines,
            min: setup.min,
            max: setup.max,
            ..NodeGroup::default()
        };
        let group = |spec: &NodeGroup| Group {
            type_: spec.type_of(setup.provider, setup.cpu_milli, setup.memory),
            size: spec.nodes,
            made: 0,
            known: spec.clone(),
        };
        let groups = std::iter::once(&default_group).chain(&setup.groups).map(group).collect();

        let mut cloud = Cloud {
            model,
            groups,
            rng: Rng::stream(setup.seed, "cloud"),
            reachable: true,
            numbers: 0,
            machines: BTreeMap::new(),
            spent_micros: 0,
            balancers: BTreeMap::new(),
            balancer_numbers: 0,
            disks: BTreeMap::new(),
            routes: BTreeSet::new(),
            due: BTreeMap::new(),
            sequence: 0,
            changes: Vec::new(),
            setup,
        };

        for group in 0..cloud.groups.len() {
            for _ in 0..cloud.groups[group].size {
                cloud.add_machine(Instant::START, group, MachineState::Running);
            }
        }
        cloud
    }

    /// Returns the simulated provider.
    pub fn provider(&self) -> Provider {
        self.setup.provider
    }

    /// The group of a node's machine.
    pub fn group_of(&self, node: &str) -> Option<&NodeGroup> {
        self.machine(node).map(|machine| &self.groups[machine.group].known)
    }

    /// Whether the cloud API is reachable.
    pub fn is_reachable(&self) -> bool {
        self.reachable
    }

    /// Starts or ends a cloud API outage.
    pub fn set_reachable(&mut self, reachable: bool) {
        self.reachable = reachable;
    }

    /// Samples the round-trip time of an API request.
    pub fn call_delay(&mut self) -> Duration {
        if !self.reachable {
            return API_TIMEOUT;
        }
        self.draw(self.model.times().call)
    }

    /// Handles a request. Returns the response and its latency.
    pub fn handle(&mut self, now: Instant, request: CloudRequest) -> (Duration, CloudReply) {
        if !self.reachable {
            return (Duration::ZERO, Err(self.unreachable()));
        }

        let reply = match request {
            CloudRequest::Machine { provider_id, node } => {
                Ok(CloudAnswer::Machine(self.facts(&provider_id, &node).map(Box::new)))
            }
            CloudRequest::EnsureBalancer(spec) => self.ensure_balancer(now, *spec),
            CloudRequest::UpdateBalancer { name, nodes } => self.update_balancer(&name, nodes),
            CloudRequest::FindBalancer(name) => {
                let address = self.balancers.get(&name).map(|balancer| balancer.address());
                Ok(CloudAnswer::Balancer(address))
            }
            CloudRequest::DeleteBalancer(name) => {
                self.delete_balancer(&name);
                Ok(CloudAnswer::Done)
            }
            CloudRequest::Routes => Ok(CloudAnswer::Routes(self.routes.iter().cloned().collect())),
            CloudRequest::CreateRoute(route) => self.create_route(route),
            CloudRequest::DeleteRoute(route) => {
                self.routes.remove(&route);
                Ok(CloudAnswer::Done)
            }
            CloudRequest::Groups => Ok(CloudAnswer::Groups(self.groups())),
            CloudRequest::Grow { group, size } => self.grow(now, &group, size),
            CloudRequest::Terminate { node } => {
                self.end(now, &node);
                Ok(CloudAnswer::Done)
            }
            CloudRequest::CreateDisk(_)
            | CloudRequest::DeleteDisk(_)
            | CloudRequest::AttachDisk { .. }
            | CloudRequest::DetachDisk { .. }
            | CloudRequest::GrowDisk { .. } => return self.disk_request(now, request),
        };
        (Duration::ZERO, reply)
    }

    /// Returns the time of the next scheduled event.
    pub fn next_wake(&self) -> Option<Instant> {
        self.due.first_key_value().map(|((at, _), _)| *at)
    }

    /// Processes all events that are due.
    pub fn advance(&mut self, now: Instant) {
        while let Some(first) = self.due.first_entry()
            && first.key().0 <= now
        {
            match first.remove() {
                Due::Up(node) => self.booted(now, &node),
                Due::Down(node) => self.halted(now, &node),
                Due::Active(name) => self.activate(now, &name),
                Due::Check(name) => self.check(now, &name),
            }
        }
    }

    /// Takes the pending changes for the cluster to apply.
    pub fn take_changes(&mut self) -> Vec<Change> {
        std::mem::take(&mut self.changes)
    }

    fn unreachable(&self) -> CloudError {
        let endpoint = self.model.endpoint();
        CloudError::new(format!("Post {endpoint:?}: dial tcp: i/o timeout"))
    }

    fn draw(&mut self, (low, high): Span) -> Duration {
        Duration(self.rng.between(low.0, high.0))
    }

    fn plan(&mut self, at: Instant, due: Due) {
        self.sequence += 1;
        self.due.insert((at, self.sequence), due);
    }

    fn create_route(&mut self, route: Route) -> CloudReply {
        if !self.model.has_routes() {
            return Err(CloudError::new("routes are not supported"));
        }
        if !self.machines.contains_key(&route.node) {
            return Err(CloudError::new(format!("unable to find instance {:?}", route.node)));
        }
        self.routes.retain(|known| known.destination != route.destination);
        self.routes.insert(route);
        Ok(CloudAnswer::Done)
    }
}

#[cfg(test)]
mod tests;
