//! NetworkPolicies: which connections pods may make and take.
//!
//! Models the policy agent that a network plugin runs on every node.
//! Known deviations:
//! - All nodes learn of a policy at the same moment, and of a pod's labels at once.
//! - Only TCP, UDP and SCTP are asked about: a ping goes where a connection goes.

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

use rules::Policy;

/// The policies of a cluster, ready to be asked about connections.
#[derive(Clone, Debug, Default)]
pub struct Policies {
    /// By namespace and name.
    policies: BTreeMap<Str, BTreeMap<Str, Arc<Policy>>>,
    namespaces: BTreeMap<Str, Map<Str>>,
    /// What applies to the pods that were last asked about, by address.
    known: HashMap<IpAddr, Applied>,
    /// What leaves pods is not looked at: see [`Policies::for_trial`].
    egress_open: bool,
}

/// So many pods are remembered with what applies to them.
const KNOWN_MAX: usize = 20_000;

/// The policies that select a pod, as long as it has this metadata.
#[derive(Clone, Debug)]
struct Applied {
    of: Arc<ObjectMeta>,
    /// Those that restrict what comes in, and what goes out.
    ways: [Arc<[Arc<Policy>]>; 2],
}

/// Which way a policy looks at a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Way {
    /// What comes into the pods that it selects.
    Ingress,
    /// What leaves them.
    Egress,
}

/// One end of a connection, as a node sees it.
#[derive(Clone, Copy)]
pub struct End<'a> {
    /// Its address.
    pub ip: IpAddr,
    /// The pod that has the address; `None` for nodes, pods in their node's network, and the outside.
    pub pod: Option<&'a Pod>,
}

/// A connection about to be opened, after the translation of Services.
#[derive(Clone, Copy)]
pub struct Connection<'a> {
    /// Who opens it.
    pub from: End<'a>,
    /// The same as the receiver's node sees it: a node on the way may have put its own address there.
    pub seen: End<'a>,
    /// Who is to take it.
    pub to: End<'a>,
    /// The port there.
    pub port: u16,
    /// The protocol.
    pub protocol: Protocol,
}

impl Policies {
    /// Whether there is any policy at all.
    pub fn is_empty(&self) -> bool {
        self.policies.is_empty()
    }

    /// The same policies for connections that are only thought of; without `egress` they look only at what comes in.
    pub fn for_trial(&self, egress: bool) -> Policies {
        Policies {
            policies: self.policies.clone(),
            namespaces: self.namespaces.clone(),
            known: HashMap::default(),
            egress_open: !egress,
        }
    }

    /// The policies that let a connection through, if it needs one; or else those that apply and do not.
    ///
    /// Traffic between a pod and its own node, or itself, is always allowed: do not ask about it.
    pub fn admits(&mut self, connection: &Connection<'_>) -> Result<Option<Str>, Str> {
        if self.is_empty() {
            return Ok(None);
        }
        let out = self.passes(connection, Way::Egress)?;
        let into = self.passes(connection, Way::Ingress)?;
        Ok(match (out, into) {
            (Some(out), Some(into)) => Some([&*out, " and ", &*into].concat().into()),
            (one, other) => one.or(other),
        })
    }

    /// Whether a connection passes, without the words of [`Policies::admits`].
    pub fn allows(&mut self, connection: &Connection<'_>) -> bool {
        [Way::Egress, Way::Ingress].into_iter().all(|way| self.judge(connection, way).is_ok())
    }

    fn passes(&mut self, connection: &Connection<'_>, way: Way) -> Result<Option<Str>, Str> {
        let word = match way {
            Way::Ingress => "ingress",
            Way::Egress => "egress",
        };
        match self.judge(connection, way) {
            Ok(passing) => Ok(passing.map(|policy| policy.titles[way as usize].clone())),
            Err(applied) => {
                let names: Vec<&str> = applied.iter().map(|policy| &*policy.name).collect();
                let plural = if names.len() == 1 { "y" } else { "ies" };
                Err(format!("{word} polic{plural} {}", names.join(", ")).into())
            }
        }
    }

    /// The policy that lets a connection pass one way, if it needs one; or else all that apply.
    fn judge(
        &mut self,
        connection: &Connection<'_>,
        way: Way,
    ) -> Result<Option<&Policy>, &[Arc<Policy>]> {
        let own = match way {
            Way::Ingress => connection.to,
            Way::Egress => connection.from,
        };
        let Some(pod) = own.pod.filter(|_| way == Way::Ingress || !self.egress_open) else {
            return Ok(None);
        };
        if !self.known.get(&own.ip).is_some_and(|known| Arc::ptr_eq(&known.of, &pod.metadata)) {
            self.learn(own.ip, pod);
        }
        let applied = &self.known[&own.ip].ways[way as usize];
        match applied.iter().find(|policy| policy.allows(way, connection, &self.namespaces)) {
            Some(policy) => Ok(Some(policy)),
            None if applied.is_empty() => Ok(None),
            None => Err(applied),
        }
    }

    /// Notes the policies that select a pod.
    fn learn(&mut self, ip: IpAddr, pod: &Pod) {
        let all = self.policies.get(&pod.metadata.namespace);
        let all = all.iter().flat_map(|all| all.values());
        let selecting: Vec<_> = all.filter(|policy| policy.selects(&pod.metadata.labels)).collect();
        let ways = [Way::Ingress, Way::Egress].map(|way| {
            let looking = selecting.iter().filter(|policy| policy.looks(way));
            looking.map(|policy| Arc::clone(policy)).collect::<Arc<[_]>>()
        });
        if self.known.len() >= KNOWN_MAX {
            self.known.clear();
        }
        self.known.insert(ip, Applied { of: pod.metadata.clone(), ways });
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
            // What the nodes have been told stays in force while the agents start anew.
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
