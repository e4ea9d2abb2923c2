//! Extracts what a workload refers to: ConfigMaps, Secrets, PVCs and network addresses.
//!
//! An address from a ConfigMap or Secret is the one that the running containers have, because they
//! keep the old value after an edit.

use std::rc::Rc;

use api::core::v1::{ConfigMap, Container, Pod, PodSpec, Secret};
use api::object::Key;
use base::{BTreeMap, BTreeSet, HashMap, Str};
use diagnosis::addresses::{self, Address, Evidence};
use diagnosis::verdict::PodState;
use protocol::model::config::Delivery;

use super::workloads::Workload;
use crate::diagrams::config::references::{self, Reference};
use crate::diagrams::{DiagramContext, Subject};
use crate::world::World;

/// The ConfigMap that every Pod mounts with its ServiceAccount token.
const ROOT_CA: &str = "kube-root-ca.crt";

/// The references of one workload.
#[derive(Default)]
pub struct References {
    pub uses: Vec<Use>,
    pub addresses: Vec<Address>,
}

/// A ConfigMap, Secret or PVC that Pods use.
#[derive(Clone)]
pub struct Use {
    pub kind: &'static str,
    pub name: Str,
    /// Whether the Pods start without it.
    pub is_optional: bool,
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
    /// The addresses that the template itself contains.
    written: Vec<Address>,
    settings: Vec<Setting>,
}

/// A variable or file whose value comes from a ConfigMap or Secret.
struct Setting {
    reference: Reference,
    /// The value that the object has now.
    text: Str,
}

impl References {
    /// Returns the references of a Pod that starts from a template now.
    pub fn of(world: &World, namespace: &Str, spec: &PodSpec) -> Rc<References> {
        Template::of(world, namespace, spec).current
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
        let uses = uses(spec);

        let mut settings = Vec::new();
        for used in &uses {
            let key = Key::new(namespace.clone(), used.name.clone());
            settings.extend(Setting::all(world, spec, &Subject { kind: used.kind, key }));
        }

        let mut written = Vec::new();
        for container in spec.containers.iter().chain(&spec.init_containers) {
            find_written(container, &mut written);
        }

        let mut addresses = written.clone();
        for setting in &settings {
            setting.find_addresses(&setting.text, &mut addresses);
        }
        Template { current: Rc::new(References { uses, addresses }), written, settings }
    }

    /// Returns the references, with the values that a sample of the workload's Pods has.
    fn in_use(&self, cx: &DiagramContext<'_>, workload: &Workload<'_>) -> Rc<References> {
        if self.settings.is_empty() {
            return self.current.clone();
        }

        let live = workload.sample.iter().filter(|(state, _)| *state < PodState::Terminating);
        let pods: Vec<&Pod> = live.filter_map(|(_, key)| cx.world.get(key)).collect();
        let is_current = |setting: &Setting| {
            pods.iter().all(|pod| setting.text_in(cx, pod) == Some(&setting.text))
        };
        if self.settings.iter().all(is_current) {
            return self.current.clone();
        }

        let mut addresses = self.written.clone();
        for setting in &self.settings {
            let texts = pods.iter().filter_map(|pod| setting.text_in(cx, pod));
            for text in BTreeSet::from_iter(texts).iter() {
                setting.find_addresses(text, &mut addresses);
            }
        }
        Rc::new(References { uses: self.current.uses.clone(), addresses })
    }
}

impl Setting {
    /// Returns the settings that a Pod template takes from the text entries of one object.
    fn all(world: &World, spec: &PodSpec, source: &Subject) -> Vec<Setting> {
        let Some(object) = world.object(source.kind, &source.key) else { return Vec::new() };
        let entries: BTreeMap<&Str, Str> = if let Some(map) = object.get::<ConfigMap>() {
            map.data.iter().map(|(key, value)| (key, value.clone())).collect()
        } else if let Some(secret) = object.get::<Secret>() {
            let texts = secret.data.iter().map(|(key, value)| (key, str::from_utf8(&value.0)));
            texts.filter_map(|(key, text)| Some((key, text.ok()?.into()))).collect()
        } else {
            return Vec::new();
        };

        let keys: Vec<Str> = entries.keys().map(|key| (*key).clone()).collect();
        let settings =
            references::of_spec(spec, source, &keys).into_iter().filter_map(|reference| {
                let text = entries.get(&reference.key.as_ref()?)?.clone();
                Some(Setting { reference, text })
            });
        settings.collect()
    }

    /// Returns the value in a Pod. A container that isn't running gets the current one when it starts.
    fn text_in<'a>(&'a self, cx: &DiagramContext<'a>, pod: &Pod) -> Option<&'a Str> {
        match cx.facts.container(pod, &self.reference.container) {
            Some(container) => self.reference.value_in_use(container),
            None => Some(&self.text),
        }
    }

    /// Appends the addresses in one of the setting's values.
    fn find_addresses(&self, text: &str, found: &mut Vec<Address>) {
        let Reference { name, key, delivery, .. } = &self.reference;
        if *delivery == Delivery::Variable {
            return addresses::find(name, text, &name.as_str().into(), found);
        }

        // A file may define names of its own, such as nginx upstreams, so an address in it never
        // proves that a Service is missing.
        let first = found.len();
        addresses::find("", text, &key.clone().unwrap_or_default(), found);
        for address in &mut found[first..] {
            address.evidence = address.evidence.min(Evidence::Likely);
        }
    }
}

/// Appends the addresses in a container's literal variables and its command line.
fn find_written(container: &Container, found: &mut Vec<Address>) {
    for variable in &container.env {
        addresses::find(&variable.name, &variable.value, &variable.name, found);
    }

    let words = container.command.iter().chain(&container.args).map(Str::as_str);
    let line = words.collect::<Vec<_>>().join(" ");
    addresses::find("", &line, &base::lit!("command"), found);
}

/// Returns the objects that a Pod template uses.
fn uses(spec: &PodSpec) -> Vec<Use> {
    let mut uses: Vec<Use> = Vec::new();
    let mut add = |kind: &'static str, name: &Str, optional: Option<bool>| {
        let is_optional = optional == Some(true);
        match uses.iter_mut().find(|used| used.kind == kind && used.name == *name) {
            Some(used) => used.is_optional &= is_optional,
            None => uses.push(Use { kind, name: name.clone(), is_optional }),
        }
    };

    for container in spec.containers.iter().chain(&spec.init_containers) {
        for from in &container.env_from {
            if let Some(source) = &from.config_map_ref {
                add("ConfigMap", &source.name, source.optional);
            }
            if let Some(source) = &from.secret_ref {
                add("Secret", &source.name, source.optional);
            }
        }
        for from in container.env.iter().filter_map(|variable| variable.value_from.as_deref()) {
            if let Some(source) = &from.config_map_key_ref {
                add("ConfigMap", &source.name, source.optional);
            }
            if let Some(source) = &from.secret_key_ref {
                add("Secret", &source.name, source.optional);
            }
        }
    }

    for volume in &spec.volumes {
        if let Some(source) = &volume.config_map {
            add("ConfigMap", &source.name, source.optional);
        }
        if let Some(source) = &volume.secret {
            add("Secret", &source.secret_name, source.optional);
        }
        if let Some(source) = &volume.persistent_volume_claim {
            add("PersistentVolumeClaim", &source.claim_name, None);
        }
        for part in volume.projected.iter().flat_map(|projected| &projected.sources) {
            if let Some(source) = part.config_map.as_ref().filter(|it| it.name != ROOT_CA) {
                add("ConfigMap", &source.name, source.optional);
            }
            if let Some(source) = &part.secret {
                add("Secret", &source.name, source.optional);
            }
        }
    }
    uses
}
