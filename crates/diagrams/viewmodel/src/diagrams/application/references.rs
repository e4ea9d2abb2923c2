//! Extracts what a Pod template refers to: ConfigMaps, Secrets, PVCs and network addresses.

use std::rc::Rc;

use api::core::v1::{ConfigMap, Container, PodSpec, Secret};
use api::object::Key;
use base::{HashMap, Str};
use diagnosis::addresses::{self, Address, Evidence};

use super::workloads::Workload;
use crate::world::World;

/// The ConfigMap that every Pod mounts with its ServiceAccount token.
const ROOT_CA: &str = "kube-root-ca.crt";

/// The references of one Pod template.
#[derive(Default)]
pub struct References {
    pub uses: Vec<Use>,
    pub addresses: Vec<Address>,
}

/// A ConfigMap, Secret or PVC that Pods use.
pub struct Use {
    pub kind: &'static str,
    pub name: Str,
    /// Whether the Pods start without it.
    pub is_optional: bool,
}

/// The references of each workload, kept until its spec or its namespace's configuration changes.
#[derive(Default)]
pub struct ReferenceCache(HashMap<Version, Rc<References>>);

/// Identifies one version of a workload's spec.
#[derive(PartialEq, Eq, Hash)]
struct Version {
    key: Key,
    uid: Str,
    generation: i64,
}

impl References {
    /// Returns the references of a Pod template in a namespace.
    pub fn of(world: &World, namespace: &Str, spec: &PodSpec) -> References {
        let mut scan = Scan { world, namespace, found: References::default() };
        scan.pod(spec);
        scan.found
    }

    /// Returns the variable or file that names a Service, for Pods in `namespace`. A command line
    /// doesn't count, because it may be a single test.
    pub fn setting_for(&self, service: &Key, namespace: &Str) -> Option<Str> {
        let mut settings = self.addresses.iter().filter(|it| it.source != "command");
        let address =
            settings.find(|it| addresses::candidates(&it.host, namespace).0.contains(service))?;
        Some(address.source.clone())
    }
}

impl ReferenceCache {
    /// Forgets the workloads of a namespace.
    pub fn invalidate(&mut self, namespace: &Str) {
        self.0.retain(|version, _| version.key.namespace != *namespace);
    }

    /// Returns the references of each workload, and forgets all other workloads.
    pub fn of_all(&mut self, world: &World, workloads: &[Workload<'_>]) -> Vec<Rc<References>> {
        let mut before = std::mem::take(&mut self.0);
        let mut all = Vec::with_capacity(workloads.len());
        for workload in workloads {
            let meta = workload.object.meta();
            let version = Version {
                key: workload.id.key.clone(),
                uid: meta.uid.clone(),
                generation: meta.generation,
            };
            let references = before.remove(&version).unwrap_or_else(|| {
                Rc::new(References::of(world, &version.key.namespace, workload.spec))
            });
            self.0.insert(version, references.clone());
            all.push(references);
        }
        all
    }
}

/// Collects the references of one Pod template.
struct Scan<'a> {
    world: &'a World,
    namespace: &'a Str,
    found: References,
}

impl<'a> Scan<'a> {
    fn pod(&mut self, spec: &PodSpec) {
        for it in spec.containers.iter().chain(&spec.init_containers) {
            self.container(it);
        }

        for volume in &spec.volumes {
            if let Some(source) = &volume.config_map {
                self.files("ConfigMap", &source.name, source.optional);
            }
            if let Some(source) = &volume.secret {
                self.files("Secret", &source.secret_name, source.optional);
            }
            if let Some(source) = &volume.persistent_volume_claim {
                self.open("PersistentVolumeClaim", &source.claim_name, None);
            }
            for part in volume.projected.iter().flat_map(|projected| &projected.sources) {
                if let Some(source) = part.config_map.as_ref().filter(|it| it.name != ROOT_CA) {
                    self.files("ConfigMap", &source.name, source.optional);
                }
                if let Some(source) = &part.secret {
                    self.files("Secret", &source.name, source.optional);
                }
            }
        }
    }

    fn container(&mut self, container: &Container) {
        for source in &container.env_from {
            let map = source.config_map_ref.iter().map(|it| ("ConfigMap", &it.name, it.optional));
            let secret = source.secret_ref.iter().map(|it| ("Secret", &it.name, it.optional));
            for (kind, name, optional) in map.chain(secret) {
                for (key, value) in self.open(kind, name, optional) {
                    // An `env` entry overrides a variable from `envFrom`.
                    if container.env.iter().all(|variable| variable.name != *key) {
                        addresses::find(key, value, key, &mut self.found.addresses);
                    }
                }
            }
        }

        for variable in &container.env {
            let from = variable.value_from.as_deref();
            let map = from.and_then(|from| from.config_map_key_ref.as_ref());
            let secret = from.and_then(|from| from.secret_key_ref.as_ref());
            let map = map.map(|it| ("ConfigMap", &it.name, &it.key, it.optional));
            let selected = map.or(secret.map(|it| ("Secret", &it.name, &it.key, it.optional)));
            let value = selected.and_then(|(kind, name, key, optional)| {
                self.open(kind, name, optional).into_iter().find(|(entry, _)| *entry == key)
            });
            let value = value.map_or(variable.value.as_str(), |(_, value)| value);
            addresses::find(&variable.name, value, &variable.name, &mut self.found.addresses);
        }

        let words = container.command.iter().chain(&container.args).map(Str::as_str);
        let line = words.collect::<Vec<_>>().join(" ");
        addresses::find("", &line, &base::lit!("command"), &mut self.found.addresses);
    }

    /// Searches mounted files. They may define names of their own, such as nginx upstreams, so an
    /// address in them never proves that a Service is missing.
    fn files(&mut self, kind: &'static str, name: &Str, optional: Option<bool>) {
        let first = self.found.addresses.len();
        for (file, text) in self.open(kind, name, optional) {
            addresses::find("", text, file, &mut self.found.addresses);
        }
        for address in &mut self.found.addresses[first..] {
            address.evidence = address.evidence.min(Evidence::Likely);
        }
    }

    /// Records the use of an object, and returns its text entries.
    fn open(
        &mut self,
        kind: &'static str,
        name: &Str,
        optional: Option<bool>,
    ) -> Vec<(&'a Str, &'a str)> {
        let is_optional = optional == Some(true);
        match self.found.uses.iter_mut().find(|used| used.kind == kind && used.name == *name) {
            Some(used) => used.is_optional &= is_optional,
            None => self.found.uses.push(Use { kind, name: name.clone(), is_optional }),
        }

        let object = self.world.object(kind, &Key::new(self.namespace.clone(), name.clone()));
        let Some(object) = object else { return Vec::new() };
        if let Some(map) = object.get::<ConfigMap>() {
            return map.data.iter().map(|(key, value)| (key, value.as_str())).collect();
        }
        let Some(secret) = object.get::<Secret>() else { return Vec::new() };
        let entries = secret.data.iter();
        entries.filter_map(|(key, value)| Some((key, str::from_utf8(&value.0).ok()?))).collect()
    }
}
