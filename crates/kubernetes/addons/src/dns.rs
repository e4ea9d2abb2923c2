//! Cluster DNS: CoreDNS, configured by the Corefile in the ConfigMap `kube-system/coredns`.
//!
//! Known deviations:
//! - Answers aren't cached, so a change is visible as soon as its watch event arrives.
//! - `pods verified` acts like `pods insecure`. `endpoint_pod_names`, zone transfers and
//!   multi-cluster Services aren't supported. The ConfigMap reports them as unread inputs.
//! - The Pods follow that ConfigMap, or else kubeadm's defaults, whatever file they mount. A Pod that
//!   doesn't mount it records an assumption.
//! - A reverse lookup of an endpoint's address scans all EndpointSlices.

pub mod name;
mod origin;
mod plugins;
mod replicas;
mod unread;
pub mod zone;

use std::sync::Arc;

use api::core::v1::{ConfigMap, Namespace, Service};
use api::discovery::v1::EndpointSlice;
use api::wire::{Change, Trigger, WatchEvent, WatchSpec};
use api::{Key, Kind, Object};
use base::{Instant, ShardedMap, Shared, Str, lit};
use client::{Component, EventSpec, Input, Outbox, Recorder};
use network::corefile::Corefile;
use network::dns::{Answer, Code, Record, Type};
use network::{DnsReply, IpAddr, Outside};

pub use origin::{pod_without_record, subdomain_without_service};
use plugins::Chain;
use replicas::Replicas;
pub use zone::Zone;

/// The maximum number of lookups that are remembered.
const LOOKUPS_MAX: usize = 128;

/// The cluster DNS server. One instance represents all replicas.
#[derive(Clone, Debug)]
pub struct Dns {
    /// The cluster's zone. Set it only before the first lookup.
    pub zone: Zone,
    /// The upstream resolver for all other names. Set it only before the first lookup.
    pub outside: Outside,
    /// The configuration without a Corefile.
    fallback: Arc<Corefile>,
    replicas: Replicas,
    recorder: Recorder,
    listed: [bool; 3],
    turn: usize,
    /// The lookups since the server's last input, which would give the same results again.
    lookups: Shared<Vec<AddressLookup>>,
}

/// What one CoreDNS Pod answers for a name, before the addresses are rotated.
#[derive(Clone, Debug)]
struct AddressLookup {
    pod: IpAddr,
    name: Str,
    /// The results of the A and AAAA queries.
    results: [(Code, Vec<IpAddr>); 2],
}

impl Default for Dns {
    fn default() -> Dns {
        Dns::new(Zone::default())
    }
}

impl Dns {
    /// Creates a server that hasn't synced yet.
    pub fn new(zone: Zone) -> Dns {
        let exposed = zone.exposed.iter().flat_map(|names| names.iter());
        let exposed: String = exposed.map(|name| format!(" {name}")).collect();
        let exposed = if exposed.is_empty() { exposed } else { format!("namespaces{exposed}") };
        let text = format!(
            ". {{\n kubernetes {} in-addr.arpa ip6.arpa {{\n pods insecure\n ttl {}\n {exposed}\n \
             fallthrough in-addr.arpa ip6.arpa\n }}\n forward . /etc/resolv.conf\n }}",
            zone.domain, zone.ttl
        );
        let fallback = Arc::new(Corefile::parse("", &text).unwrap_or_default());
        let (outside, replicas, lookups) = Default::default();
        let recorder = Recorder::new("coredns", "", "coredns");
        Dns { zone, outside, fallback, replicas, recorder, listed: [false; 3], turn: 0, lookups }
    }

    /// Whether the initial sync is done. Until then, the server can't resolve cluster names.
    pub fn is_ready(&self) -> bool {
        self.listed == [true; 3]
    }

    /// Registers a CoreDNS Pod, which loads the current Corefile.
    pub fn pod_added(&mut self, pod: IpAddr) {
        self.forget_lookups();
        self.replicas.pod_added(pod);
    }

    /// Unregisters a CoreDNS Pod.
    pub fn pod_removed(&mut self, pod: IpAddr) {
        self.forget_lookups();
        self.replicas.pod_removed(pod);
    }

    /// Answers a query to the CoreDNS Pod at `pod`. `name` must be fully qualified.
    pub fn query(&self, pod: IpAddr, name: &str, kind: Type) -> Answer {
        let corefile = self.replicas.corefile(pod).unwrap_or(&self.fallback);
        Chain { dns: self, corefile, depth: 0 }.query(&name::normal(name), kind)
    }

    /// Resolves a name to all its addresses, rotating their order on each call.
    pub fn addresses(&mut self, pod: IpAddr, name: &str) -> DnsReply {
        let index = self.look_up(pod, name);

        let mut found = Vec::new();
        for (code, ips) in &self.lookups[index].results {
            match code {
                Code::Success => {}
                Code::NameError => return DnsReply::NoSuchName,
                Code::ServerFailure | Code::Refused => return DnsReply::ServerFailure,
            }
            if !ips.is_empty() {
                self.turn = self.turn.wrapping_add(1);
                let first = self.turn % ips.len();
                found.extend_from_slice(&ips[first..]);
                found.extend_from_slice(&ips[..first]);
            }
        }
        DnsReply::Addresses(found)
    }

    /// Returns the index of a lookup in `lookups`, running its queries if it's new.
    fn look_up(&mut self, pod: IpAddr, name: &str) -> usize {
        let is_same = |lookup: &AddressLookup| lookup.name == name && lookup.pod == pod;
        if let Some(index) = self.lookups.iter().position(is_same) {
            return index;
        }

        let results = [Type::A, Type::Aaaa].map(|kind| {
            let answer = self.query(pod, name, kind);
            (answer.code, answer.answers.iter().filter_map(Record::ip).collect())
        });
        if self.lookups.len() == LOOKUPS_MAX {
            self.forget_lookups();
        }
        self.lookups.push(AddressLookup { pod, name: name.into(), results });
        self.lookups.len() - 1
    }

    fn forget_lookups(&mut self) {
        if !self.lookups.is_empty() {
            self.lookups = Shared::default();
        }
    }

    fn apply(&mut self, now: Instant, watch: usize, event: WatchEvent) {
        let WatchEvent { change, object, revision } = event;
        if change == Change::Bookmark {
            return;
        }
        let gone = change == Change::Deleted;
        if watch == CONFIG_MAPS {
            if let Some(map) = object.get::<ConfigMap>().filter(|_| !gone) {
                self.configure(now, map, Trigger::Revision(revision));
            }
            return;
        }
        self.zone.serial = now.unix_seconds();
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

    fn configure(&mut self, now: Instant, map: &ConfigMap, trigger: Trigger) {
        if map.metadata.name != "coredns" {
            return;
        }
        let corefile = map.data.get("Corefile").and_then(|text| Corefile::parse("", text).ok());
        let unread = corefile.as_ref().map(unread::inputs).unwrap_or_default();
        if let Some(message) = api::unread::message(&unread) {
            self.recorder.record(now, &EventSpec::assumption(map, message), trigger);
        }
        self.replicas.changed(now, corefile.filter(|it| it.forwarding_loop().is_none()));
    }

    fn replace(&mut self, now: Instant, watch: usize, objects: Vec<Object>, revision: i64) {
        match watch {
            SERVICES => self.zone.services = ShardedMap::default(),
            SLICES => self.zone.slices = ShardedMap::default(),
            CONFIG_MAPS => {}
            _ => self.zone.namespaces = Arc::default(),
        }
        for object in objects {
            self.apply(now, watch, WatchEvent { change: Change::Added, object, revision });
        }
        if let Some(listed) = self.listed.get_mut(watch) {
            *listed = true;
        }
    }
}

const SERVICES: usize = 0;
const SLICES: usize = 1;
const CONFIG_MAPS: usize = 3;

impl Component for Dns {
    fn name(&self) -> &str {
        "coredns"
    }

    fn interests(&self) -> Vec<WatchSpec> {
        let zone = [Service::INFO, EndpointSlice::INFO, Namespace::INFO].map(WatchSpec::all);
        let maps = WatchSpec { namespace: lit!("kube-system"), ..WatchSpec::all(ConfigMap::INFO) };
        zone.into_iter().chain([maps]).collect()
    }

    fn handle(&mut self, now: Instant, input: Input, out: &mut Outbox) {
        self.forget_lookups();

        match input {
            Input::Start => self.listed = [false; 3],
            Input::Listed { watch, objects, revision } => {
                self.replace(now, watch, objects, revision)
            }
            Input::Watch { watch, events } => {
                for event in events {
                    self.apply(now, watch, event);
                }
            }
            Input::Reply(token, reply) => self.recorder.answered(token, &reply),
            Input::Wake | Input::Called(..) | Input::Cloud(..) => {}
        }
        self.replicas.advance(now);
        for (token, request) in self.recorder.drain() {
            out.send(token, request);
        }
    }

    fn next_wake(&self) -> Option<Instant> {
        self.replicas.reload_at
    }
}

#[cfg(test)]
#[path = "dns/tests.rs"]
mod tests;
