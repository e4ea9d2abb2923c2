//! Extracts what a workload refers to: ConfigMaps, Secrets, PVCs and network addresses.
//!
//! An address from a ConfigMap or Secret is the one that the running containers have, because they
//! keep the old value after an edit.

use std::rc::Rc;

use api::core::v1::{ConfigMap, Pod, PodSpec, Secret};
use api::object::Key;
use base::{BTreeMap, BTreeSet, HashMap, Str};
use diagnosis::addresses::{self, Address, Evidence, Setting};
use diagnosis::verdict::PodState;
use protocol::model::config::Delivery;

use super::found::FoundAddresses;
use super::workloads::Workload;
use crate::diagrams::config::references::{self, Reference};
use crate::diagrams::config::uses::{self, Use};
use crate::diagrams::{DiagramContext, Subject};
use crate::world::World;

/// The references of one workload.
#[derive(Default)]
pub struct References {
    pub uses: Vec<Use>,
    pub addresses: Vec<Address>,
}

/// The references of each workload, kept until its spec or its namespace's configuration changes.
#[derive(Default)]
pub struct ReferenceCache(HashMap<Version, Template>);

/// Identifies one version of a workload's spec.
#[derive(PartialEq, Eq, Hash)]
struct Version {
    key: Key,
    uid: Str,
    generation: i64,
}

/// What a Pod template refers to.
struct Template {
    /// The references of a Pod that starts now.
    current: Rc<References>,
    /// The addresses and ports in the template itself.
    written: FoundAddresses,
    entries: Vec<Entry>,
}

/// An entry of a ConfigMap or Secret, with the reference through which a container reads it.
struct Entry {
    reference: Reference,
    /// The value that the object has now.
    text: Str,
}

impl References {
    /// Returns the references of a Pod that starts from a template now.
    pub fn of(world: &World, namespace: &Str, spec: &PodSpec) -> Rc<References> {
        Template::of(world, namespace, spec).current
    }

    /// Returns the configured address of a Service, for Pods in `namespace`. A command line doesn't
    /// count, because it may be a single test.
    pub fn address_of(&self, service: &Key, namespace: &Str) -> Option<Address> {
        let mut all = self.addresses.iter().filter(|it| it.source != "command");
        all.find(|it| addresses::candidates(&it.host, namespace).0.contains(service)).cloned()
    }
}

impl ReferenceCache {
    /// Forgets the workloads of a namespace.
    pub fn invalidate(&mut self, namespace: &Str) {
        self.0.retain(|version, _| version.key.namespace != *namespace);
    }

    /// Returns the references of each workload, and forgets all other workloads.
    pub fn of_all(
        &mut self,
        cx: &DiagramContext<'_>,
        workloads: &[Workload<'_>],
    ) -> Vec<Rc<References>> {
        let mut before = std::mem::take(&mut self.0);
        let mut all = Vec::with_capacity(workloads.len());
        for workload in workloads {
            let meta = workload.object.meta();
            let version = Version {
                key: workload.id.key.clone(),
                uid: meta.uid.clone(),
                generation: meta.generation,
            };
            let template = before
                .remove(&version)
                .unwrap_or_else(|| Template::of(cx.world, &version.key.namespace, workload.spec));
            all.push(template.in_use(cx, workload));
            self.0.insert(version, template);
        }
        all
    }
}

impl Template {
    fn of(world: &World, namespace: &Str, spec: &PodSpec) -> Template {
        let uses = uses::of_spec(spec);

        let mut entries = Vec::new();
        for used in &uses {
            let key = Key::new(namespace.clone(), used.name.clone());
            entries.extend(Entry::all(world, spec, &Subject { kind: used.kind, key }));
        }

        let mut written = FoundAddresses::default();
        for container in spec.containers.iter().chain(&spec.init_containers) {
            written.add_container(container);
        }

        let mut found = written.clone();
        for entry in &entries {
            entry.add_to(&mut found, &entry.text);
        }
        let current = Rc::new(References { uses, addresses: found.into_addresses() });
        Template { current, written, entries }
    }

    /// Returns the references, with the values that a sample of the workload's Pods has.
    fn in_use(&self, cx: &DiagramContext<'_>, workload: &Workload<'_>) -> Rc<References> {
        if self.entries.is_empty() {
            return self.current.clone();
        }

        let live = workload.sample.iter().filter(|(state, _)| *state < PodState::Terminating);
        let pods: Vec<&Pod> = live.filter_map(|(_, key)| cx.world.get(key)).collect();
        let is_current =
            |entry: &Entry| pods.iter().all(|pod| entry.text_in(cx, pod) == Some(&entry.text));
        if self.entries.iter().all(is_current) {
            return self.current.clone();
        }

        // A host belongs with the port of the same Pod, so each set of values is read on its own.
        let texts_of =
            |pod: &&Pod| Vec::from_iter(self.entries.iter().map(|it| it.text_in(cx, pod)));
        let mut addresses = Vec::new();
        for texts in BTreeSet::from_iter(pods.iter().map(texts_of)).iter() {
            let mut found = self.written.clone();
            for (entry, text) in self.entries.iter().zip(texts) {
                if let Some(text) = text {
                    entry.add_to(&mut found, text);
                }
            }

            for address in found.into_addresses() {
                if !addresses.contains(&address) {
                    addresses.push(address);
                }
            }
        }
        Rc::new(References { uses: self.current.uses.clone(), addresses })
    }
}

impl Entry {
    /// Returns the text entries of one object that a Pod template reads.
    fn all(world: &World, spec: &PodSpec, source: &Subject) -> Vec<Entry> {
        let Some(object) = world.object(source.kind, &source.key) else { return Vec::new() };
        let texts: BTreeMap<&Str, Str> = if let Some(map) = object.get::<ConfigMap>() {
            map.data.iter().map(|(key, value)| (key, value.clone())).collect()
        } else if let Some(secret) = object.get::<Secret>() {
            let texts = secret.data.iter().map(|(key, value)| (key, str::from_utf8(&value.0)));
            texts.filter_map(|(key, text)| Some((key, text.ok()?.into()))).collect()
        } else {
            return Vec::new();
        };

        let keys: Vec<Str> = texts.keys().map(|key| (*key).clone()).collect();
        let entries =
            references::of_spec(spec, source, &keys).into_iter().filter_map(|reference| {
                let text = texts.get(&reference.key.as_ref()?)?.clone();
                Some(Entry { reference, text })
            });
        entries.collect()
    }

    /// Returns the value in a Pod. A container that isn't running gets the current one when it starts.
    fn text_in<'a>(&'a self, cx: &DiagramContext<'a>, pod: &Pod) -> Option<&'a Str> {
        match cx.facts.container(pod, &self.reference.container) {
            Some(container) => self.reference.value_in_use(container),
            None => Some(&self.text),
        }
    }

    /// Adds the addresses or the port in a value that the entry has, or once had.
    fn add_to(&self, found: &mut FoundAddresses, text: &Str) {
        let Reference { container, name, delivery, .. } = &self.reference;
        let setting = |is_outdated| {
            Some(Setting { container: container.clone(), name: name.as_str().into(), is_outdated })
        };
        let current = (*text != self.text).then(|| self.parse(&self.text));

        for address in self.parse(text) {
            let is_same =
                |other: &Address| other.host == address.host && other.port == address.port;
            let is_outdated = current.as_ref().is_some_and(|all| !all.iter().any(is_same));
            found.add_address(container, Address { setting: setting(is_outdated), ..address });
        }
        if *delivery == Delivery::Variable {
            found.add_port(container, name, text, setting(current.is_some()));
        }
    }

    fn parse(&self, text: &str) -> Vec<Address> {
        let Reference { name, key, delivery, .. } = &self.reference;
        let mut found = Vec::new();
        if *delivery == Delivery::Variable {
            addresses::find(name, text, &name.as_str().into(), &mut found);
            return found;
        }

        // A file may define names of its own, such as nginx upstreams, so an address in it never
        // proves that a Service is missing.
        addresses::find("", text, &key.clone().unwrap_or_default(), &mut found);
        for address in &mut found {
            address.evidence = address.evidence.min(Evidence::Likely);
        }
        found
    }
}
