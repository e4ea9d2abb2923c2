//! Reads the fields of a Pod that name a ConfigMap, Secret or PVC.

use api::core::v1::{Container, EnvFromSource, EnvVar, KeyToPath, PodSpec, Volume};
use base::Str;

use crate::diagrams::Subject;

/// The ConfigMap that every Pod mounts with its ServiceAccount token.
const ROOT_CA: &str = "kube-root-ca.crt";

/// A ConfigMap, Secret or PVC that a Pod uses.
#[derive(Clone)]
pub struct Use {
    pub kind: &'static str,
    pub name: Str,
    /// Whether the Pod starts without it.
    pub is_optional: bool,
}

impl Use {
    fn new(kind: &'static str, name: &Str, optional: Option<bool>) -> Use {
        Use { kind, name: name.clone(), is_optional: optional == Some(true) }
    }

    /// Returns whether this is the use of an object in the Pod's namespace.
    pub fn is_of(&self, object: &Subject) -> bool {
        self.kind == object.kind && self.name == object.key.name
    }
}

/// Returns each object that a Pod template uses once, leaving out the CA of its ServiceAccount token.
pub fn of_spec(spec: &PodSpec) -> Vec<Use> {
    let containers = spec.containers.iter().chain(&spec.init_containers);
    let mut all: Vec<Use> = containers.flat_map(in_environment).collect();
    for volume in &spec.volumes {
        let sources = in_volume(volume).into_iter().map(|(used, _)| used);
        all.extend(sources.filter(|used| volume.projected.is_none() || used.name != ROOT_CA));

        let claim = volume.persistent_volume_claim.as_ref();
        all.extend(claim.map(|it| Use::new("PersistentVolumeClaim", &it.claim_name, None)));
    }

    let mut distinct: Vec<Use> = Vec::new();
    for used in all {
        match distinct.iter_mut().find(|it| it.kind == used.kind && it.name == used.name) {
            Some(earlier) => earlier.is_optional &= used.is_optional,
            None => distinct.push(used),
        }
    }
    distinct
}

/// Iterates over the objects that a container takes environment variables from.
pub fn in_environment(container: &Container) -> impl Iterator<Item = Use> {
    let named = container.env.iter().filter_map(in_variable).map(|(used, _)| used);
    container.env_from.iter().filter_map(in_import).chain(named)
}

/// Returns the object of an entry of `envFrom`.
pub fn in_import(from: &EnvFromSource) -> Option<Use> {
    match (&from.config_map_ref, &from.secret_ref) {
        (Some(map), _) => Some(Use::new("ConfigMap", &map.name, map.optional)),
        (_, Some(secret)) => Some(Use::new("Secret", &secret.name, secret.optional)),
        _ => None,
    }
}

/// Returns the object and key of an entry of `env`.
pub fn in_variable(variable: &EnvVar) -> Option<(Use, &Str)> {
    let from = variable.value_from.as_ref()?;
    match (&from.config_map_key_ref, &from.secret_key_ref) {
        (Some(map), _) => Some((Use::new("ConfigMap", &map.name, map.optional), &map.key)),
        (_, Some(secret)) => Some((Use::new("Secret", &secret.name, secret.optional), &secret.key)),
        _ => None,
    }
}

/// Returns the ConfigMaps and Secrets of a volume, each with its items. No items means all keys.
pub fn in_volume(volume: &Volume) -> Vec<(Use, &[KeyToPath])> {
    let mut all: Vec<(Use, &[KeyToPath])> = Vec::new();
    if let Some(map) = &volume.config_map {
        all.push((Use::new("ConfigMap", &map.name, map.optional), &map.items));
    }
    if let Some(secret) = &volume.secret {
        all.push((Use::new("Secret", &secret.secret_name, secret.optional), &secret.items));
    }

    for source in volume.projected.iter().flat_map(|projected| &projected.sources) {
        if let Some(map) = &source.config_map {
            all.push((Use::new("ConfigMap", &map.name, map.optional), &map.items));
        }
        if let Some(secret) = &source.secret {
            all.push((Use::new("Secret", &secret.name, secret.optional), &secret.items));
        }
    }
    all
}
