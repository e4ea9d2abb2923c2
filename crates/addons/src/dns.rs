//! Cluster DNS: CoreDNS with the kubernetes, forward, cache and loadbalance plugins, as kubeadm
//! configures it.
//!
//! Known deviations:
//! - Answers aren't cached, so a change is visible as soon as its watch event arrives.
//! - `pods verified`, `endpoint_pod_names`, zone transfers and multi-cluster Services aren't
//!   supported.
//! - A reverse lookup of an endpoint's address scans all EndpointSlices.

pub mod name;
pub mod zone;

use std::sync::Arc;

use api::core::v1::{Namespace, Service};
use api::discovery::v1::EndpointSlice;
use api::wire::{Change, WatchEvent, WatchSpec};
use api::{Key, Kind, Object};
use base::Instant;
use client::{Component, Input, Outbox};
use network::dns::{Answer, Code, Question, Record, Type};
use network::{DnsReply, IpAddr, Outside, Shards};

pub use zone::Zone;

/// The label of an EndpointSlice that names its Service.
const SERVICE_NAME_LABEL: &str = "kubernetes.io/service-name";

/// The cluster DNS server. One instance represents all replicas.
#[derive(Clone, Debug)]
pub struct Dns {
    /// The cluster's zone.
    pub zone: Zone,
    /// The upstream resolver for all other names.
    pub outside: Outside,
    listed: [bool; 3],
    turn: usize,
}

impl Default for Dns {
    fn default() -> Dns {
        Dns::new(Zone::default())
    }
}

impl Dns {
    /// Creates a server that hasn't synced yet.
    pub fn new(zone: Zone) -> Dns {
        Dns { zone, outside: Outside::default(), listed: [false; 3], turn: 0 }
    }

    /// Whether the initial sync is done. Until then, the server can't resolve cluster names.
    pub fn is_ready(&self) -> bool {
        self.listed == [true; 3]
    }

    /// Answers a query. `name` must be fully qualified.
    pub fn query(&self, name: &str, kind: Type) -> Answer {
        let name = name::normal(name);
        let ours = self.zone.serves(&name);
        if ours && !self.is_ready() {
            return Answer::of(Code::ServerFailure);
        }
        let found = self.zone.query(&name, kind, &|name, kind| self.forward(name, kind));
        match found {
            Some(answer) => answer,
            None => self.forward(&name, kind),
        }
    }

    /// Resolves a name to all its addresses, rotating their order on each call.
    pub fn addresses(&mut self, name: &str) -> DnsReply {
        let mut found = Vec::new();
        for kind in [Type::A, Type::Aaaa] {
            let answer = self.query(name, kind);
            match answer.code {
                Code::Success => {}
                Code::NameError => return DnsReply::NoSuchName,
                Code::ServerFailure => return DnsReply::ServerFailure,
            }
            let mut ips: Vec<IpAddr> = answer.answers.iter().filter_map(Record::ip).collect();
            if !ips.is_empty() {
                self.turn = self.turn.wrapping_add(1);
                let first = self.turn % ips.len();
                ips.rotate_left(first);
            }
            found.extend(ips);
        }
        DnsReply::Addresses(found)
    }

    /// Forwards a query to the upstream resolver.
    fn forward(&self, name: &str, kind: Type) -> Answer {
        let question = Question { name: name.into(), kind };
        self.outside.answer(&question, self.zone.ttl)
    }

    fn apply(&mut self, now: Instant, watch: usize, event: WatchEvent) {
        let WatchEvent { change, object, .. } = event;
        if change == Change::Bookmark {
            return;
        }
        self.zone.serial = now.unix_seconds();
        let gone = change == Change::Deleted;
        match watch {
            SERVICES => match object.arc::<Service>() {
                Some(service) if gone => self.zone.remove_service(&Key::of(&service.metadata)),
                Some(service) => self.zone.set_service(service),
                None => {}
            },
            SLICES => match object.arc::<EndpointSlice>() {
                Some(slice) if gone => self.zone.remove_slice(&slice),
                Some(slice) => self.zone.set_slice(slice),
                None => {}
            },
            _ => self.zone.set_namespace(object.name(), !gone),
        }
    }

    fn replace(&mut self, now: Instant, watch: usize, objects: Vec<Object>) {
        match watch {
            SERVICES => self.zone.services = Shards::default(),
            SLICES => self.zone.slices = Shards::default(),
            _ => self.zone.namespaces = Arc::default(),
        }
        for object in objects {
            self.apply(now, watch, WatchEvent { change: Change::Added, object, revision: 0 });
        }
        self.listed[watch.min(2)] = true;
    }
}

const SERVICES: usize = 0;
const SLICES: usize = 1;

impl Component for Dns {
    fn name(&self) -> &str {
        "coredns"
    }

    fn interests(&self) -> Vec<WatchSpec> {
        [Service::INFO, EndpointSlice::INFO, Namespace::INFO].map(WatchSpec::all).to_vec()
    }

    fn handle(&mut self, now: Instant, input: Input, _: &mut Outbox) {
        match input {
            Input::Start => self.listed = [false; 3],
            Input::Listed { watch, objects, .. } => self.replace(now, watch, objects),
            Input::Watch { watch, events } => {
                for event in events {
                    self.apply(now, watch, event);
                }
            }
            Input::Wake | Input::Reply(..) | Input::Called(..) | Input::Cloud(..) => {}
        }
    }

    fn next_wake(&self) -> Option<Instant> {
        None
    }
}

#[cfg(test)]
#[path = "dns/tests.rs"]
mod tests;
