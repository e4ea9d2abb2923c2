//! A component as a simulated process, with its run state, API server link and pending messages.

use std::ops::{Deref, DerefMut};

use api::wire::WatchEvent;
use base::{Duration, Instant, Rng, Shared, Str};
use client::Component;
use sim::{Link, Queue, Ticket};

use crate::engine::Event;
use crate::faults::ComponentKind;
use crate::renewals::Heartbeat;
use crate::timer::Timer;

/// The index of a process in the cluster.
pub type Pid = usize;

/// A cluster component running as a process.
#[derive(Clone)]
pub struct Process {
    /// The component type.
    pub component: ComponentKind,
    /// The node that the process runs on. Empty for a single-host control plane.
    pub node: Str,
    /// Whether the process is running.
    pub running: bool,
    /// Incremented on every start and stop, so that messages for an earlier run are dropped.
    pub epoch: u32,
    /// The number of starts.
    pub lives: u32,
    /// The network link to the API server.
    pub link: Link,
    /// The process's random number generator.
    pub rng: Rng,
    /// The component's state.
    pub body: Body,
    /// Whether the process has the wrong address for the API server.
    pub(crate) is_misdirected: bool,
    pub(crate) inbox: Vec<(usize, Vec<WatchEvent>)>,
    /// The skipped renewals that arrive with the inbox.
    pub(crate) heartbeats: Vec<Heartbeat>,
    pub(crate) delivery: Option<Ticket>,
    pub(crate) timer: Timer,
    pub(crate) watches: Vec<apiserver::WatchId>,
}

/// The state of the component in a process. Cluster clones share it copy-on-write.
#[derive(Clone)]
pub enum Body {
    /// kube-controller-manager
    ControllerManager(Shared<client::Runner>),
    /// kube-scheduler
    Scheduler(Shared<scheduler::Scheduler>),
    /// cloud-controller-manager
    CloudControllerManager(Shared<client::Runner>),
    /// One node's kubelet with its container runtime.
    Kubelet(TrackedKubelet),
    /// The kube-proxy instances of all nodes, which share one rule set.
    Proxy(Shared<kube_proxy::Proxy>),
    /// Cluster DNS.
    Dns(Shared<addons::Dns>),
    /// Another add-on: NetworkPolicy enforcement or the ingress controller.
    Addon(Shared<addons::Addon>),
}

/// A kubelet that notes every mutable access, so that its renewals are skipped only while nothing
/// else has touched it.
#[derive(Clone)]
pub struct TrackedKubelet {
    kubelet: Shared<kubelet::Kubelet>,
    pub(crate) activity: Activity,
}

/// What is known about a kubelet's pending work.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Activity {
    /// It may have changes to act on at its next input.
    Changed,
    /// Nothing has touched it since its last input.
    Settled,
    /// It's settled, and a renewal does nothing but renew its Lease.
    Idle,
}

impl TrackedKubelet {
    pub(crate) fn new(kubelet: kubelet::Kubelet) -> TrackedKubelet {
        TrackedKubelet { kubelet: Shared::new(kubelet), activity: Activity::Changed }
    }

    /// Returns the kubelet for a change that leaves it no work.
    pub(crate) fn untracked(&mut self) -> &mut kubelet::Kubelet {
        &mut self.kubelet
    }
}

impl Deref for TrackedKubelet {
    type Target = kubelet::Kubelet;

    fn deref(&self) -> &kubelet::Kubelet {
        &self.kubelet
    }
}

impl DerefMut for TrackedKubelet {
    fn deref_mut(&mut self) -> &mut kubelet::Kubelet {
        self.activity = Activity::Changed;
        &mut self.kubelet
    }
}

impl Body {
    /// Returns the component as a trait object.
    pub fn part(&mut self) -> &mut dyn Component {
        match self {
            Body::ControllerManager(component) => &mut **component,
            Body::Scheduler(component) => &mut **component,
            Body::CloudControllerManager(component) => &mut **component,
            Body::Kubelet(component) => &mut **component,
            Body::Proxy(component) => &mut **component,
            Body::Dns(component) => &mut **component,
            Body::Addon(component) => &mut **component,
        }
    }
}

impl Process {
    /// Creates a process that has not started.
    pub fn new(component: ComponentKind, node: Str, seed: u64, body: Body) -> Process {
        let (delay_micros_min, delay_micros_max) = match component {
            ComponentKind::Kubelet | ComponentKind::KubeProxy | ComponentKind::Dns => {
                (1_000, 4_000)
            }
            _ => (500, 2_000),
        };
        let stream = format!("link/{component:?}/{node}");

        Process {
            component,
            node,
            running: false,
            epoch: 0,
            lives: 0,
            link: Link::new(Duration::micros(delay_micros_min), Duration::micros(delay_micros_max)),
            rng: Rng::stream(seed, &stream),
            body,
            is_misdirected: false,
            inbox: Vec::new(),
            heartbeats: Vec::new(),
            delivery: None,
            timer: Timer::default(),
            watches: Vec::new(),
        }
    }

    /// Returns the arrival time of a message sent over the link now, or `None` if it is lost.
    pub fn arrival(&mut self, now: Instant) -> Option<Instant> {
        self.link.deliver_at(now, &mut self.rng)
    }

    /// Returns whether the process is running and not partitioned from the API server.
    pub(crate) fn is_reachable(&self) -> bool {
        self.running && !self.link.is_partitioned()
    }

    /// Returns whether the process's timer is due.
    pub(crate) fn is_due(&self, now: Instant) -> bool {
        self.timer.due().is_some_and(|at| at <= now)
    }

    /// Sends the queued watch events over the link. A delivery takes all of them, so one is enough.
    pub(crate) fn schedule_delivery(&mut self, pid: Pid, now: Instant, queue: &mut Queue<Event>) {
        if self.delivery.is_none()
            && let Some(at) = self.arrival(now)
        {
            self.delivery = Some(queue.schedule(at, Event::Deliver { to: pid, epoch: self.epoch }));
        }
    }

    /// Queues a watch event for delivery.
    pub(crate) fn receive(&mut self, watch: usize, event: WatchEvent) {
        match self.inbox.last_mut() {
            Some((last, events)) if *last == watch => events.push(event),
            _ => self.inbox.push((watch, vec![event])),
        }
    }
}

/// The process table, indexed by [`Pid`]. Control plane processes come before the kubelets.
#[derive(Clone, Default)]
pub(crate) struct Processes(Vec<Process>);

impl Processes {
    /// Adds a process and returns its ID.
    pub fn push(&mut self, process: Process) -> Pid {
        self.0.push(process);
        self.0.len() - 1
    }

    /// Returns a component's processes on a node. With an empty node name, returns all replicas.
    pub fn replicas(&self, component: ComponentKind, node: &str) -> impl Iterator<Item = Pid> {
        self.0.iter().enumerate().filter_map(move |(pid, process)| {
            let is_on_node = node.is_empty() || process.node == node;
            (process.component == component && is_on_node).then_some(pid)
        })
    }

    /// Returns the ID of the first kubelet, which is the number of control plane processes.
    pub fn first_kubelet(&self) -> Pid {
        self.replicas(ComponentKind::Kubelet, "").next().unwrap_or(self.0.len())
    }

    /// Calls `act` with a process's kubelet, if it is one.
    pub fn with_kubelet(&mut self, pid: Pid, act: impl FnOnce(&mut kubelet::Kubelet)) {
        if let Body::Kubelet(kubelet) = &mut self.0[pid].body {
            act(kubelet);
        }
    }

    /// Returns kube-proxy, if the cluster has it.
    pub fn proxy_mut(&mut self) -> Option<&mut kube_proxy::Proxy> {
        self.0.iter_mut().find_map(|process| match &mut process.body {
            Body::Proxy(proxy) => Some(&mut **proxy),
            _ => None,
        })
    }

    /// Returns cluster DNS, if the cluster has it.
    pub fn dns_mut(&mut self) -> Option<&mut addons::Dns> {
        self.0.iter_mut().find_map(|process| match &mut process.body {
            Body::Dns(dns) => Some(&mut **dns),
            _ => None,
        })
    }
}

impl Deref for Processes {
    type Target = [Process];

    fn deref(&self) -> &[Process] {
        &self.0
    }
}

impl DerefMut for Processes {
    fn deref_mut(&mut self) -> &mut [Process] {
        &mut self.0
    }
}
