//! Simulated VMs: their lifecycle and cost.

use core::net::{IpAddr, Ipv4Addr};

use base::{Instant, Str};
use client::cloud::{CloudAnswer, CloudError, CloudReply, GroupInfo, MachineInfo};

use super::{Change, Cloud, Due, Group};
use crate::group::NodeGroup;
use crate::provider::MachineType;

/// A VM.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Machine {
    /// The instance ID, such as `i-0123`.
    pub id: Str,
    /// The node name.
    pub name: Str,
    /// The VM's sequence number, starting at 1.
    pub number: usize,
    /// The instance type.
    pub type_: &'static MachineType,
    /// The index of the VM's node group.
    pub group: usize,
    /// The zone. Empty if the provider has no zones.
    pub zone: Str,
    /// The private IP address.
    pub internal_ip: IpAddr,
    /// The public IP address.
    pub external_ip: IpAddr,
    /// The lifecycle state.
    pub state: MachineState,
    /// When billing started, or `None` while the VM is stopped.
    pub paid_since: Option<Instant>,
}

/// The lifecycle state of a VM.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MachineState {
    /// Booting.
    Pending,
    /// Running.
    Running,
    /// Shutting down, and can be started again afterward.
    Stopping,
    /// Stopped.
    Stopped,
    /// Being terminated.
    ShuttingDown,
}

impl Cloud {
    /// Returns the VMs, ordered by node name.
    pub fn machines(&self) -> impl Iterator<Item = &Machine> {
        self.machines.values()
    }

    /// The machine of a node.
    pub fn machine(&self, node: &str) -> Option<&Machine> {
        self.machines.get(node)
    }

    /// Returns the public IP address of the VM that has this public DNS name.
    pub fn resolve_machine(&self, hostname: &str) -> Option<IpAddr> {
        let has_name = |machine: &&Machine| {
            let addresses = self.model.addresses(machine);
            addresses.iter().any(|name| name.type_ == "ExternalDNS" && name.address == hostname)
        };
        self.machines.values().find(has_name).map(|machine| machine.external_ip)
    }

    /// Whether a node's machine is stopped.
    pub fn is_stopped(&self, node: &str) -> bool {
        self.machine(node).is_some_and(|machine| machine.state == MachineState::Stopped)
    }

    /// Returns the total cost of all VMs so far, in millionths of a dollar.
    pub fn spent_micros(&self, now: Instant) -> i64 {
        let running = self.machines.values().map(|machine| self.cost(machine, now));
        self.spent_micros + running.sum::<i64>()
    }

    /// Returns the current hourly cost, in millionths of a dollar.
    pub fn hourly_micros(&self) -> i64 {
        let paid = self.machines.values().filter(|machine| machine.paid_since.is_some());
        paid.map(|machine| machine.type_.price_micros).sum()
    }

    fn cost(&self, machine: &Machine, now: Instant) -> i64 {
        let Some(since) = machine.paid_since else { return 0 };
        // VMs are billed per second.
        now.since(since).as_secs() * machine.type_.price_micros / 3_600
    }

    pub(super) fn add_machine(&mut self, now: Instant, group: usize, state: MachineState) -> Str {
        self.numbers += 1;
        let number = self.numbers;
        let nth = self.groups[group].made;
        self.groups[group].made += 1;
        let internal_ip = (self.setup.node_ip)(number);
        let name = self.setup.node_names.of(number, internal_ip);
        let machine = Machine {
            id: self.model.machine_id(&mut self.rng).into(),
            name: name.clone(),
            number,
            type_: self.groups[group].type_,
            group,
            zone: self.zone(group, nth),
            internal_ip,
            external_ip: external_ip(number),
            state,
            paid_since: Some(now),
        };
        self.machines.insert(name.clone(), machine);
        name
    }

    /// Returns a group's configured zones. Empty means the provider's zones.
    fn zones_of<'a>(&'a self, group: &'a Group) -> &'a [Str] {
        let group_zones = &group.known.zones;
        if group_zones.is_empty() { &self.setup.zones } else { group_zones }
    }

    fn zone(&self, group: usize, nth: usize) -> Str {
        let (group_zones, usual) = (self.zones_of(&self.groups[group]), self.model.zones());
        match (group_zones.len(), usual.len()) {
            (0, 0) => Str::new(),
            (0, count) => usual[nth % count].into(),
            (count, _) => group_zones[nth % count].clone(),
        }
    }

    pub(super) fn facts(&self, provider_id: &str, node: &str) -> Option<MachineInfo> {
        let machine = self.machines.get(node)?;
        let id = self.model.provider_id(machine);
        if !provider_id.is_empty() && provider_id != id {
            return None;
        }
        Some(MachineInfo {
            provider_id: id.into(),
            instance_type: machine.type_.name.into(),
            region: self.model.region().into(),
            zone: machine.zone.clone(),
            addresses: self.model.addresses(machine),
            labels: self.model.labels(machine),
            stopped: matches!(machine.state, MachineState::Stopping | MachineState::Stopped),
        })
    }

    pub(super) fn groups(&self) -> Vec<GroupInfo> {
        let known = self.groups.iter().enumerate();
        known
            .filter(|(_, group)| !group.known.name.is_empty())
            .map(|(i, g)| self.group(i, g))
            .collect()
    }

    fn group(&self, number: usize, group: &Group) -> GroupInfo {
        let stays = |machine: &&Machine| {
            machine.group == number && machine.state != MachineState::ShuttingDown
        };
        let nodes = self.machines.values().filter(stays).map(|machine| machine.name.clone());
        let NodeGroup { name, min, max, taints, .. } = &group.known;
        let mut labels = group.known.labels.clone();
        labels.insert("node.kubernetes.io/instance-type", group.type_.name.into());
        labels.insert("topology.kubernetes.io/region", self.model.region().into());
        // With several zones, the next VM's zone isn't known in advance.
        if let [zone] = self.zones_of(group) {
            labels.insert("topology.kubernetes.io/zone", zone.clone());
        }
        GroupInfo {
            name: name.clone(),
            size: group.size,
            min: *min,
            max: *max,
            nodes: nodes.collect(),
            cpu_milli: group.type_.cpu_milli,
            memory: group.type_.memory,
            pods: self.setup.pods,
            labels,
            taints: taints.clone(),
        }
    }

    pub(super) fn grow(&mut self, now: Instant, name: &str, size: usize) -> CloudReply {
        let found = self.groups.iter().position(|group| group.known.name == name);
        let Some(group) = found.filter(|_| !name.is_empty()) else {
            return Err(CloudError::new(format!("there is no group called {name:?}")));
        };
        let max = self.groups[group].known.max;
        if size > max {
            let text = format!("size increase too large - desired:{size} max:{max}");
            return Err(CloudError::new(text));
        }
        while self.groups[group].size < size {
            self.groups[group].size += 1;
            let node = self.add_machine(now, group, MachineState::Pending);
            let at = now + self.draw(self.model.times().boot);
            self.plan(at, Due::Up(node));
        }
        Ok(CloudAnswer::Done)
    }

    /// Stops a node's VM, as from the provider's console.
    pub fn stop(&mut self, now: Instant, node: &str) {
        self.halt(now, node, MachineState::Stopping);
    }

    /// Terminates a node's VM and shrinks its group, as the autoscaler or the provider's console
    /// does.
    pub fn end(&mut self, now: Instant, node: &str) {
        let Some(machine) = self.machines.get(node) else { return };
        if machine.state != MachineState::ShuttingDown {
            let group = &mut self.groups[machine.group];
            group.size = group.size.saturating_sub(1);
            self.halt(now, node, MachineState::ShuttingDown);
        }
    }

    fn halt(&mut self, now: Instant, node: &str, state: MachineState) {
        let Some(machine) = self.machines.get_mut(node) else { return };
        let known = machine.state;
        let ends = state == MachineState::ShuttingDown;
        if known == state || known == MachineState::ShuttingDown {
            return;
        }
        if !ends && known != MachineState::Running {
            return;
        }
        machine.state = state;
        let at = now + self.draw(self.model.times().halt);
        self.plan(at, Due::Down(node.into()));
    }

    /// Starts a stopped machine.
    pub fn start(&mut self, now: Instant, node: &str) {
        let Some(machine) = self.machines.get_mut(node) else { return };
        if machine.state != MachineState::Stopped {
            return;
        }
        machine.state = MachineState::Pending;
        machine.paid_since = Some(now);
        let at = now + self.draw(self.model.times().boot);
        self.plan(at, Due::Up(node.into()));
    }

    pub(super) fn booted(&mut self, _: Instant, node: &str) {
        let Some(machine) = self.machines.get_mut(node) else { return };
        if machine.state == MachineState::Pending {
            machine.state = MachineState::Running;
            self.changes.push(Change::Up(Box::new(machine.clone())));
        }
    }

    pub(super) fn halted(&mut self, now: Instant, node: &str) {
        let Some(machine) = self.machines.get(node) else { return };
        let cost = self.cost(machine, now);
        match machine.state {
            MachineState::Stopping => {
                self.spent_micros += cost;
                let machine = self.machines.get_mut(node).expect("the entry was just looked up");
                machine.state = MachineState::Stopped;
                machine.paid_since = None;
                self.changes.push(Change::Down(node.into()));
            }
            MachineState::ShuttingDown => {
                self.spent_micros += cost;
                self.machines.remove(node);
                self.release_disks(node);
                self.changes.push(Change::Gone(node.into()));
            }
            _ => {}
        }
    }
}

/// Public addresses count up from 198.19.0.1.
fn external_ip(number: usize) -> IpAddr {
    let [a, b, c] = [198, 19, (number / 256 % 256) as u8];
    IpAddr::V4(Ipv4Addr::new(a, b, c, (number % 256) as u8))
}
