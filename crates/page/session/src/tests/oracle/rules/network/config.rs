//! The summaries of the ConfigMap and Secret diagrams, for variables and whole mounted volumes.

use std::collections::{BTreeMap, BTreeSet};

use api::core::v1::{ConfigMap, Pod, Secret};

use crate::tests::oracle::api_objects::ApiObject;
use crate::tests::oracle::claim::{Check, Claim, ensure};

/// A container's reference to the subject.
struct Reference<'a> {
    pod: &'a str,
    /// Empty for a volume of an object that has no keys.
    key: String,
    is_file: bool,
    /// Whether the container has the object's value. `None` unless it's running.
    is_current: Option<bool>,
}

pub fn missing(claim: &Claim<'_>) -> Check {
    check_subject(claim, true)?;
    ensure(claim.subject().is_err(), "it exists")?;
    claim.equals("count", pods(claim, |_| true))
}

pub fn no_key(claim: &Claim<'_>) -> Check {
    check_subject(claim, true)?;
    let key = claim.argument("key");
    ensure(!data(claim.subject()?).contains_key(key), "it has that key")?;
    ensure(pods(claim, |it| it.key == key) > 0, "no Pod refers to that key")
}

pub fn users(claim: &Claim<'_>) -> Check {
    check_subject(claim, true)?;
    claim.subject()?;
    claim.equals("count", pods(claim, |_| true))
}

pub fn current(claim: &Claim<'_>) -> Check {
    check_subject(claim, false)?;
    ensure(pods(claim, |it| it.is_current == Some(false)) == 0, "a container has another value")?;
    claim.equals("count", pods(claim, |it| it.is_current == Some(true)))
}

pub fn updating(claim: &Claim<'_>) -> Check {
    check_subject(claim, false)?;
    claim.equals("count", pods(claim, |it| it.is_file && it.is_current == Some(false)))
}

pub fn stale(claim: &Claim<'_>) -> Check {
    check_subject(claim, false)?;
    claim.equals("count", pods(claim, |it| !it.is_file && it.is_current == Some(false)))
}

pub fn file_updated(claim: &Claim<'_>) -> Check {
    let mut all = references(claim);
    all.retain(|it| it.key == claim.argument("key"));
    let has_new_file =
        |pod| all.iter().any(|it| it.pod == pod && it.is_file && it.is_current == Some(true));
    let mut old_variables = all.iter().filter(|it| !it.is_file && it.is_current == Some(false));
    ensure(old_variables.any(|it| has_new_file(it.pod)), "no Pod has both values")
}

/// Returns the kind, namespace and name of the subject, which needn't exist.
fn subject<'a>(claim: &Claim<'a>) -> [&'a str; 3] {
    let parts: Vec<&str> = claim.about.unwrap_or("//").split('/').collect();
    [parts[0], parts[1], parts[2]]
}

fn check_subject(claim: &Claim<'_>, has_kind: bool) -> Check {
    let [kind, _, name] = subject(claim);
    ensure(!has_kind || claim.argument("kind").to_lowercase() == kind, "it has another kind")?;
    claim.equals("name", name)
}

fn data(object: &ApiObject) -> BTreeMap<String, String> {
    if object.kind == "configmap" {
        let data = object.typed::<ConfigMap>().data.iter();
        return data.map(|(key, value)| (key.to_string(), value.to_string())).collect();
    }
    let data = object.typed::<Secret>().data.iter();
    data.map(|(key, value)| (key.to_string(), String::from_utf8_lossy(&value.0).into())).collect()
}

/// Counts the Pods that have a reference for which `holds` is true.
fn pods(claim: &Claim<'_>, holds: impl Fn(&Reference<'_>) -> bool) -> usize {
    references(claim).iter().filter(|it| holds(it)).map(|it| it.pod).collect::<BTreeSet<_>>().len()
}

fn references<'a>(claim: &Claim<'a>) -> Vec<Reference<'a>> {
    let [kind, namespace, name] = subject(claim);
    let data = claim.subject().map(data).unwrap_or_default();
    let mut all = Vec::new();

    for object in claim.api.all("pod").filter(|pod| pod.namespace == namespace) {
        let Pod { metadata, spec, .. } = object.typed();
        let kubelet = claim.cluster.kubelet(&spec.node_name);
        let machine =
            kubelet.filter(|_| claim.cluster.has_power(&spec.node_name)).map(|it| it.runtime());
        let sandbox = machine.and_then(|machine| machine.pod(&metadata.uid));

        for (index, container) in spec.init_containers.iter().chain(&spec.containers).enumerate() {
            let running = machine.and_then(|it| it.container(&metadata.uid, index));
            let running = running.filter(|container| container.running());
            let mut add = |key: &str, is_file, value: Option<&str>| {
                let is_current = running.map(|_| value == data.get(key).map(String::as_str));
                all.push(Reference { pod: &object.name, key: key.into(), is_file, is_current });
            };

            for variable in &container.env {
                let Some(from) = &variable.value_from else { continue };
                let source = match kind {
                    "secret" => from.secret_key_ref.as_ref().map(|it| (&it.name, &it.key)),
                    _ => from.config_map_key_ref.as_ref().map(|it| (&it.name, &it.key)),
                };
                if let Some((_, key)) = source.filter(|(source, _)| *source == name) {
                    let value = running.and_then(|it| it.set.env.get(&*variable.name));
                    add(key, false, value.map(|value| value.as_str()));
                }
            }

            for (index, volume) in spec.volumes.iter().enumerate() {
                let source = match kind {
                    "secret" => volume.secret.as_ref().map(|it| &it.secret_name),
                    _ => volume.config_map.as_ref().map(|it| &it.name),
                };
                let mut parts = volume.projected.iter().flat_map(|projected| &projected.sources);
                let is_projected = parts.any(|part| match kind {
                    "secret" => part.secret.as_ref().is_some_and(|it| it.name == name),
                    _ => part.config_map.as_ref().is_some_and(|it| it.name == name),
                });
                let has_subject = is_projected || source.is_some_and(|source| source == name);

                let is_mounted = container.volume_mounts.iter().any(|it| it.name == volume.name);
                if !is_mounted || !has_subject {
                    continue;
                }

                let files = sandbox.and_then(|sandbox| sandbox.volumes.get(index));
                for key in data.keys().map(String::as_str).chain(data.is_empty().then_some("")) {
                    let text = files.and_then(|files| files.get(key)?.text());
                    add(key, true, text.map(|text| text.as_str()));
                }
            }
        }
    }
    all
}
