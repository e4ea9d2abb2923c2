//! The containers of `docker run`, on a runtime of their own beside the cluster.

use std::sync::Arc;

use base::{Instant, Rng, Str};
use network::{Cidr, IpAddr, Ipv4Addr};
use runtime::node_tools::ToolOutput;
use runtime::{Container, ImageRegistry, Machine};

use crate::launch::Launch;
use crate::sessions::Session;
use crate::{Error, Result};

/// The address of the user's machine in the containers' network.
pub const GATEWAY: IpAddr = IpAddr::V4(Ipv4Addr::new(172, 17, 0, 1));
/// The prefix length of that network.
pub(crate) const SUBNET_BITS: u8 = 16;
/// The most containers, running or not.
const CONTAINERS_MAX: usize = 50;

/// The local containers, and the commands that wait for them.
#[derive(Clone)]
pub struct Containers {
    /// The runtime, with one sandbox per container. Its owner delivers its network traffic.
    pub machine: Machine,
    pub(crate) all: Vec<LocalContainer>,
    pub(crate) sessions: Vec<Session>,
    pub(crate) volumes: Vec<Volume>,
    pub(crate) networks: Vec<Network>,
    pub(crate) rng: Rng,
    /// The [daemon](crate::DockerCall::daemon) of the current command.
    pub(crate) daemon: Option<Str>,
}

/// The engine's record of a container.
#[derive(Clone)]
pub(crate) struct LocalContainer {
    pub id: Str,
    pub name: Str,
    /// The node that it runs on, or `None` for the user's machine.
    pub node: Option<Str>,
    pub launch: Arc<Launch>,
    pub created: Instant,
    pub ports: Vec<PublishedPort>,
    /// The name or ID that `--network` gave.
    pub network: Option<Str>,
    /// Whether it's removed when it exits.
    pub is_temporary: bool,
    /// When it gets SIGKILL, after `docker stop`.
    pub deadline: Option<Instant>,
}

/// A named volume.
#[derive(Clone)]
pub(crate) struct Volume {
    pub name: Str,
    /// The node whose daemon has it, or `None` for the user's machine.
    pub node: Option<Str>,
    pub created: Instant,
    /// The runtime's disk with its files. A later volume of the same name gets another.
    pub disk: Str,
}

/// A network of `docker network create`.
#[derive(Clone)]
pub(crate) struct Network {
    pub id: Str,
    pub name: Str,
    /// The node whose daemon has it, or `None` for the user's machine.
    pub node: Option<Str>,
    pub subnets: Vec<Cidr>,
}

/// A TCP port of the user's machine, or of a node, that leads to a container.
#[derive(Clone, Copy)]
pub(crate) struct PublishedPort {
    pub host: u16,
    pub container: u16,
}

/// Creates a runtime with Docker's default network.
pub(crate) fn machine(registry: Arc<ImageRegistry>, seed: u64) -> Machine {
    let mut machine = Machine::new(registry, GATEWAY, Rng::stream(seed, "docker runtime"));
    machine.set_pod_cidr(Cidr::new(GATEWAY, SUBNET_BITS));
    machine
}

/// Fails the calls to tools such as kubectl, which only work in a Pod.
pub(crate) fn refuse_tool_calls(machine: &mut Machine, now: Instant) {
    for call in std::mem::take(&mut machine.tool_calls) {
        let output =
            ToolOutput::error(format!("{} is not simulated outside a Pod", call.call.name), 1)
                .not_simulated();
        machine.with_container(&call.container.0, 0, now, |container, host| {
            container.answer_tool(&call, &output, host)
        });
    }
}

impl Containers {
    pub(crate) fn new(registry: Arc<ImageRegistry>, seed: u64) -> Containers {
        Containers {
            machine: machine(registry, seed),
            all: Vec::new(),
            sessions: Vec::new(),
            volumes: Vec::new(),
            networks: Vec::new(),
            rng: Rng::stream(seed, "docker"),
            daemon: None,
        }
    }

    /// Returns the container address and port that a port of the user's machine leads to.
    pub fn published(&self, host_port: u16) -> Option<(IpAddr, u16)> {
        self.published_on(None, host_port)
    }

    /// Like [`Containers::published`], for a node's port if there is a `node`.
    pub fn published_on(&self, node: Option<&Str>, host_port: u16) -> Option<(IpAddr, u16)> {
        self.all.iter().filter(|container| container.node.as_ref() == node).find_map(|container| {
            let port = container.ports.iter().find(|port| port.host == host_port)?;
            Some((self.address_of(container)?, port.container))
        })
    }

    /// Returns the address of the running container with this name.
    pub fn address(&self, name: &str) -> Option<IpAddr> {
        let mut named = self.all.iter().filter(|container| container.name == name);
        named.find_map(|container| self.address_of(container))
    }

    pub(crate) fn address_of(&self, container: &LocalContainer) -> Option<IpAddr> {
        self.machine.pod(&container.id)?.ip.filter(|_| self.is_running(&container.id))
    }

    /// Returns when [`Containers::advance`] has something to do.
    pub fn next_wake(&self, now: Instant) -> Option<Instant> {
        let deadlines = self.all.iter().filter_map(|container| container.deadline);
        deadlines.chain(self.machine.next_wake()).chain(self.next_output(now)).min()
    }

    /// Runs the containers up to `now`.
    pub fn advance(&mut self, now: Instant) {
        self.machine.advance(now);
        refuse_tool_calls(&mut self.machine, now);
        for container in &mut self.all {
            if container.deadline.take_if(|deadline| *deadline <= now).is_some() {
                self.machine.kill(&container.id, 0, now, 137, "");
            }
        }

        // These are for a kubelet.
        self.machine.ended.clear();
        self.machine.assumed.clear();
        self.machine.streams.finished.clear();
        self.machine.take_pod_events();
        self.remove_exited(now);
    }

    /// Removes the containers of `--rm` that have exited, once their output has been read.
    pub(crate) fn remove_exited(&mut self, now: Instant) {
        let is_due = |container: &&LocalContainer| {
            container.is_temporary
                && !self.is_running(&container.id)
                && self.sessions.iter().all(|session| session.container != container.id)
        };
        let due: Vec<Str> =
            self.all.iter().filter(is_due).map(|container| container.id.clone()).collect();
        due.iter().for_each(|id| self.remove(id, now));
    }

    /// Removes the containers, volumes and networks that are on a node.
    pub fn remove_from_nodes(&mut self, now: Instant) {
        self.volumes.retain(|volume| volume.node.is_none());
        self.networks.retain(|network| network.node.is_none());
        for container in self.all.clone() {
            if container.node.is_some() {
                self.remove(&container.id, now);
            }
        }
    }

    /// Returns the containers of the current command's daemon, oldest first.
    pub(crate) fn visible(&self) -> impl DoubleEndedIterator<Item = &LocalContainer> {
        self.all.iter().filter(|container| container.node == self.daemon)
    }

    /// Returns whether the current command's daemon publishes a port.
    pub(crate) fn is_allocated(&self, host_port: u16) -> bool {
        self.published_on(self.daemon.as_ref(), host_port).is_some()
    }

    /// Returns the container with a name, or with an ID that starts with it.
    pub(crate) fn find(&self, name: &str) -> Result<&LocalContainer> {
        let named = self.visible().find(|container| container.name == name);
        named
            .or_else(|| {
                self.visible().find(|container| !name.is_empty() && container.id.starts_with(name))
            })
            .ok_or_else(|| {
                Error::missing_object(format!(
                    "Error response from daemon: No such container: {name}"
                ))
            })
    }

    pub(crate) fn instance(&self, id: &str) -> Option<&Container> {
        self.machine.container(id, 0)
    }

    pub(crate) fn is_running(&self, id: &str) -> bool {
        self.instance(id).is_some_and(Container::running)
    }

    pub(crate) fn create(&mut self, container: LocalContainer) -> Result<()> {
        if let Some(LocalContainer { name, id, .. }) =
            self.visible().find(|other| other.name == container.name)
        {
            return Err(format!(
                "Conflict. The container name \"/{name}\" is already in use by container \"{id}\". \
                 You have to remove (or rename) that container to be able to reuse that name."
            )
            .into());
        }
        if self.all.len() >= CONTAINERS_MAX {
            return Err(Error::not_simulated(format!(
                "the simulator keeps at most {CONTAINERS_MAX} containers; remove some with `docker rm`"
            )));
        }
        self.all.push(container);
        Ok(())
    }

    pub(crate) fn start(&mut self, id: &Str, now: Instant) -> Result<()> {
        let container = self.find(id)?.clone();
        if self.is_running(id) {
            return Ok(());
        }
        if let Some(port) = container.ports.iter().find(|port| self.is_allocated(port.host)) {
            return Err(format!(
                "Bind for 0.0.0.0:{} failed: port is already allocated",
                port.host
            )
            .into());
        }

        self.set_deadline(id, None);
        container.launch.start(&mut self.machine, id, now)
    }

    /// Sends SIGTERM, and SIGKILL at the deadline.
    pub(crate) fn stop(&mut self, id: &Str, now: Instant, deadline: Instant) {
        self.machine.terminate(id, 0, now);
        self.set_deadline(id, Some(deadline));
    }

    fn set_deadline(&mut self, id: &Str, deadline: Option<Instant>) {
        if let Some(container) = self.all.iter_mut().find(|container| container.id == *id) {
            container.deadline = deadline;
        }
    }

    pub(crate) fn remove(&mut self, id: &Str, now: Instant) {
        self.machine.kill(id, 0, now, 137, "");
        self.machine.remove_pod(id, now);
        self.all.retain(|container| container.id != *id);
    }
}
