//! NetworkPolicy enforcement, as a network plugin's agent does it on every node.
//!
//! Known deviations:
//! - All nodes see a policy change at the same time, and Pod label changes immediately.
//! - Kubernetes leaves ICMP to the network plugin. Here only a rule without ports allows a ping.
//! - A Pod reaches its own node whatever its egress rules say, apart from the API server. Network
//!   plugins differ in that, so a connection that relies on it records an assumption.

pub mod origin;
mod rules;

use std::sync::Arc;

use api::core::v1::{Namespace, Pod};
use api::meta::v1::ObjectMeta;
use api::networking::v1::NetworkPolicy;
use api::wire::{Change, WatchEvent, WatchSpec};
use api::{Kind, Map, Object};
use base::{BTreeMap, HashMap, Instant, Str};
use client::{Component, Input, Outbox};
use network::{IpAddr, Protocol};

pub use rules::Policy;

/// A cluster's compiled NetworkPolicies.
#[derive(Clone, Debug, Default)]
pub struct Policies {
    /// The policies, by namespace and name.
    policies: BTreeMap<Str, BTreeMap<Str, Arc<Policy>>>,
    namespaces: BTreeMap<Str, Map<Str>>,
    /// A cache of the policies that select each Pod, by Pod IP.
    known: HashMap<IpAddr, Applied>,
    /// Whether egress rules are skipped. See [`Policies::for_dry_run`].
    egress_open: bool,
}

/// The maximum number of Pods in the cache.
const CACHE_SIZE: usize = 20_000;

/// The policies that select a Pod. Valid until the Pod's metadata changes.
#[derive(Clone, Debug)]
struct Applied {
    of: Arc<ObjectMeta>,
    /// The ingress policies and the egress policies.
    by_direction: [Arc<[Arc<Policy>]>; 2],
}

/// The direction of traffic that a policy restricts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// Traffic into the selected Pods.
    Ingress,
    /// Traffic out of the selected Pods.
    Egress,
}

/// One end of a connection, as a node sees it.
#[derive(Clone, Copy)]
pub struct End<'a> {
    /// The IP address.
    pub ip: IpAddr,
    /// The Pod with this address. `None` for nodes, host-network Pods and external hosts.
    pub pod: Option<&'a Pod>,
}

/// A connection attempt, after Service DNAT.
#[derive(Clone, Copy)]
pub struct Connection<'a> {
    /// The source.
    pub from: End<'a>,
    /// The source as the destination node sees it, which may be after SNAT.
    pub seen: End<'a>,
    /// The destination.
    pub to: End<'a>,
    /// The destination port.
    pub port: u16,
    /// The protocol.
    pub protocol: Protocol,
}

impl Policies {
    /// Whether there are no policies.
    pub fn is_empty(&self) -> bool {
        self.policies.is_empty()
    }

    /// Returns a copy for evaluating hypothetical connections. If `egress` is false, only ingress
    /// rules apply.
    pub fn for_dry_run(&self, egress: bool) -> Policies {
        Policies {
            policies: self.policies.clone(),
            namespaces: self.namespaces.clone(),
            known: HashMap::default(),
            egress_open: !egress,
        }
    }

    /// Evaluates a connection. `Ok` names the policies that allow it, if any apply. `Err` names
    /// those that isolate the Pod without allowing it.
    ///
    /// Don't call this for traffic between a Pod and itself or its node, which is always allowed.
    pub fn admits(&mut self, connection: &Connection<'_>) -> Result<Option<Str>, Str> {
        if self.is_empty() {
            return Ok(None);
        }
        let out = self.passes(connection, Direction::Egress)?;
        let into = self.passes(connection, Direction::Ingress)?;
        Ok(match (out, into) {
            (Some(out), Some(into)) => Some([&*out, " and ", &*into].concat().into()),
            (egress, ingress) => egress.or(ingress),
        })
    }

    /// Like [`Policies::admits`], without naming the policies.
    pub fn allows(&mut self, connection: &Connection<'_>) -> bool {
        [Direction::Egress, Direction::Ingress]
            .into_iter()
            .all(|direction| self.evaluate(connection, direction).is_ok())
    }

    fn passes(
        &mut self,
        connection: &Connection<'_>,
        direction: Direction,
    ) -> Result<Option<Str>, Str> {
        let word = match direction {
            Direction::Ingress => "ingress",
            Direction::Egress => "egress",
        };
        match self.evaluate(connection, direction) {
            Ok(passing) => Ok(passing.map(|policy| policy.titles[direction as usize].clone())),
            Err(applied) => {
                let names: Vec<&str> = applied.iter().map(|policy| &*policy.name).collect();
                let plural = if names.len() == 1 { "y" } else { "ies" };
                Err(format!("{word} polic{plural} {}", names.join(", ")).into())
            }
        }
    }

    /// Evaluates one direction. Returns the policy that allows the connection, if any applies, or
    /// else all that apply.
    fn evaluate(
        &mut self,
        connection: &Connection<'_>,
        direction: Direction,
    ) -> Result<Option<&Policy>, &[Arc<Policy>]> {
        let subject_end = match direction {
            Direction::Ingress => connection.to,
            Direction::Egress => connection.from,
        };
        let Some(pod) =
            subject_end.pod.filter(|_| direction == Direction::Ingress || !self.egress_open)
        else {
            return Ok(None);
        };
        if !self
            .known
            .get(&subject_end.ip)
            .is_some_and(|known| Arc::ptr_eq(&known.of, &pod.metadata))
        {
            self.learn(subject_end.ip, pod);
        }
        let applied = &self.known[&subject_end.ip].by_direction[direction as usize];
        match applied.iter().find(|policy| policy.allows(direction, connection, &self.namespaces)) {
            Some(policy) => Ok(Some(policy)),
            None if applied.is_empty() => Ok(None),
            None => Err(applied),
        }
    }

    /// Caches the policies that select a Pod.
    fn learn(&mut self, ip: IpAddr, pod: &Pod) {
        let all = self.policies.get(&pod.metadata.namespace);
        let all = all.iter().flat_map(|all| all.values());
        let selecting: Vec<_> = all.filter(|policy| policy.selects(&pod.metadata.labels)).collect();
        let by_direction = [Direction::Ingress, Direction::Egress].map(|direction| {
            let looking = selecting.iter().filter(|policy| policy.restricts(direction));
            looking.map(|policy| Arc::clone(policy)).collect::<Arc<[_]>>()
        });
        if self.known.len() >= CACHE_SIZE {
            self.known.clear();
        }
        self.known.insert(ip, Applied { of: pod.metadata.clone(), by_direction });
    }

    fn apply(&mut self, watch: usize, event: WatchEvent) {
        let WatchEvent { change, object, .. } = event;
        if change == Change::Bookmark {
            return;
        }
        let gone = change == Change::Deleted;
        if watch == NAMESPACES {
            self.namespaces.remove(object.name());
            if let Some(namespace) = object.get::<Namespace>().filter(|_| !gone) {
                let meta = &namespace.metadata;
                self.namespaces.insert(meta.name.clone(), meta.labels.clone());
            }
            return;
        }
        self.known.clear();
        let meta = object.meta();
        let of_namespace = self.policies.entry(meta.namespace.clone()).or_default();
        of_namespace.remove(&meta.name);
        if let Some(policy) = object.get::<NetworkPolicy>().filter(|_| !gone) {
            of_namespace.insert(meta.name.clone(), Arc::new(Policy::of(policy)));
        }
        if of_namespace.is_empty() {
            self.policies.remove(&meta.namespace);
        }
    }

    fn replace(&mut self, watch: usize, objects: Vec<Object>) {
        self.known.clear();
        match watch {
            NAMESPACES => self.namespaces.clear(),
            _ => self.policies.clear(),
        }
        for object in objects {
            self.apply(watch, WatchEvent { change: Change::Added, object, revision: 0 });
        }
    }
}

const NAMESPACES: usize = 1;

impl Component for Policies {
    fn name(&self) -> &str {
        "network-policies"
    }

    fn interests(&self) -> Vec<WatchSpec> {
        [NetworkPolicy::INFO, Namespace::INFO].map(WatchSpec::all).to_vec()
    }

    fn handle(&mut self, _: Instant, input: Input, _: &mut Outbox) {
        match input {
            Input::Listed { watch, objects, .. } => self.replace(watch, objects),
            Input::Watch { watch, events } => {
                events.into_iter().for_each(|event| self.apply(watch, event));
            }
            // Existing rules stay in force while the agents restart.
            Input::Start
            | Input::Wake
            | Input::Reply(..)
            | Input::Called(..)
            | Input::Cloud(..) => {}
        }
    }

    fn next_wake(&self) -> Option<Instant> {
        None
    }
}

#[cfg(test)]
mod tests;
