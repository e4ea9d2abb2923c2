//! Stands in for what the user's cluster has and the test's doesn't: Secrets that operators create,
//! scripts that redaction removed, locally built images and node pools.
//!
//! Only the objects that the test applies change. The user's files, and so the patches, don't.

use std::sync::Arc;

use api::Json;
use api::core::v1::Node;
use base::{BTreeMap, BTreeSet, Str};
use diagnosis::suggest::is_authors_own;
use i18n::t;

use crate::application::{Manifest, list_at, text_at};
use crate::patch::lookup;

/// Replaces a script in a Secret. A placeholder would be run as a command that doesn't exist.
const EMPTY_SCRIPT: &str = "#!/bin/sh\ntrue\n";
/// Parts of the API groups whose objects only read Secrets.
const READING_GROUPS: [&str; 5] = ["monitoring", "networking", "istio", "traefik", "keda"];
/// The owner under which the registry has a stand-in for each locally built image.
const LOCAL_OWNER: &str = "built-locally";
const NODE_TERMS: [&str; 5] = [
    "spec",
    "affinity",
    "nodeAffinity",
    "requiredDuringSchedulingIgnoredDuringExecution",
    "nodeSelectorTerms",
];

/// Returns the keys of Secrets that hold shell scripts, each with its object's index.
///
/// A container's main program is left out: it has to keep running, as an unknown program does.
pub(crate) fn scripts(objects: &[Manifest]) -> Vec<(usize, Str)> {
    let is_main_program = |key: &str| {
        let mut containers = objects.iter().flat_map(Manifest::containers);
        containers.any(|container| {
            let line = list_at(container, "command").iter().chain(list_at(container, "args"));
            let words = line.filter_map(Json::as_str).flat_map(str::split_whitespace);
            words.last().is_some_and(|word| word.ends_with(key))
        })
    };

    let mut scripts = Vec::new();
    for (index, secret) in objects.iter().enumerate().filter(|(_, it)| it.kind == "Secret") {
        // "IyEv" is the start of a shebang line in Base64.
        for (field, shebang) in [("stringData", "#!/"), ("data", "IyEv")] {
            for (key, value) in fields_at(&secret.json, field) {
                let has_shebang = value.as_str().is_some_and(|text| text.starts_with(shebang));
                if (has_shebang || key.ends_with(".sh")) && !is_main_program(key) {
                    scripts.push((index, key.clone()));
                }
            }
        }
    }
    scripts
}

/// Makes the redacted scripts do nothing. Returns a note for each.
pub(crate) fn empty_scripts(objects: &mut [Manifest], scripts: &[(usize, Str)]) -> Vec<String> {
    let mut notes = Vec::new();
    for (index, key) in scripts {
        let secret = &mut objects[*index];
        secret.json.entry("stringData").set(key.clone(), EMPTY_SCRIPT);
        notes.push(t!("drill-note-script", key, name = secret.name));
    }
    notes
}

/// Returns the missing Secrets that a custom resource stands for, each with a note.
pub(crate) fn operator_secrets(objects: &[Manifest]) -> Vec<(Json, String)> {
    let mut used: BTreeMap<(&str, &str), BTreeSet<&str>> = BTreeMap::new();
    for object in objects.iter().filter(|object| !object.containers().is_empty()) {
        for (name, key) in secret_references(object) {
            used.entry((&object.namespace, name)).or_default().extend(key);
        }
    }

    let mut secrets = Vec::new();
    for (&(namespace, name), keys) in used.iter() {
        let neighbors = || objects.iter().filter(|object| object.namespace == namespace);
        if neighbors().any(|object| object.kind == "Secret" && object.name == name) {
            continue;
        }
        let Some(creator) = neighbors().find(|object| may_create(object, name)) else { continue };

        let mut secret = Json::object();
        secret.set("apiVersion", "v1");
        secret.set("kind", "Secret");
        secret.entry("metadata").set("name", name);
        secret.entry("metadata").set("namespace", namespace);
        for key in keys.iter().copied().chain(declared_keys(creator)) {
            secret.entry("stringData").set(key, "placeholder");
        }
        secrets.push((secret, t!("drill-note-operator-secret", name, object = creator.title())));
    }
    secrets
}

/// Returns the names of the Secrets that a workload uses, with the key if it names one.
pub(crate) fn secret_references(workload: &Manifest) -> Vec<(&str, Option<&str>)> {
    let mut references = Vec::new();
    for (_, container) in workload.all_containers() {
        for variable in list_at(container, "env") {
            let key = text_at(variable, "valueFrom.secretKeyRef.key");
            references.push((text_at(variable, "valueFrom.secretKeyRef.name"), Some(key)));
        }
        let sources = list_at(container, "envFrom").iter();
        references.extend(sources.map(|source| (text_at(source, "secretRef.name"), None)));
    }

    for volume in list_at(workload.pod(), "spec.volumes") {
        let sources = list_at(volume, "projected.sources").iter().chain([volume]);
        for source in sources.filter_map(|source| source.get("secret")) {
            let name = source.get("secretName").or(source.get("name"));
            let name = name.and_then(Json::as_str).unwrap_or_default();
            let keys = list_at(source, "items").iter().map(|item| Some(text_at(item, "key")));
            references.extend(keys.chain([None]).map(|key| (name, key)));
        }
    }

    references.retain(|(name, _)| !name.is_empty());
    references
}

fn may_create(object: &Manifest, secret: &str) -> bool {
    let version = object.text("apiVersion");
    if !object.is_custom_resource() || READING_GROUPS.iter().any(|word| version.contains(word)) {
        return false;
    }

    let targets = ["spec.target.name", "spec.secretName", "spec.destination.name"];
    match targets.iter().map(|field| object.text(field)).find(|name| !name.is_empty()) {
        Some(target) => target == secret,
        None if object.kind.ends_with("Secret") => object.name == secret,
        // Database operators add a suffix, as in `shop-db-app`.
        None => secret.starts_with(&*object.name),
    }
}

fn declared_keys(creator: &Manifest) -> Vec<&str> {
    if creator.kind == "Certificate" {
        return vec!["tls.crt", "tls.key", "ca.crt"];
    }

    let maps = ["spec.encryptedData", "spec.target.template.data"].into_iter();
    let mapped = maps.flat_map(|path| fields_at(&creator.json, path)).map(|(key, _)| &**key);
    let listed = list_at(&creator.json, "spec.data").iter().map(|it| text_at(it, "secretKey"));
    mapped.chain(listed).filter(|key| !key.is_empty()).collect()
}

fn fields_at<'a>(json: &'a Json, path: &str) -> &'a [(Str, Json)] {
    lookup(json, path).map(Json::fields).unwrap_or_default()
}

/// Lets the registry supply the images that containers expect on the node. Returns a note for each.
pub(crate) fn local_images(objects: &mut [Manifest]) -> Vec<String> {
    let mut notes = Vec::new();
    for workload in objects.iter_mut().filter(|object| !object.containers().is_empty()) {
        for list in ["initContainers", "containers"] {
            let containers = descend(workload.pod_mut(), &["spec", list]);
            for container in containers.and_then(Json::as_array_mut).into_iter().flatten() {
                let image = text_at(container, "image").to_owned();
                let is_private = is_authors_own(&image);
                let name_on_localhost = without_localhost(&image);
                let is_local = match text_at(container, "imagePullPolicy") {
                    _ if name_on_localhost.is_some() => true,
                    "Never" => true,
                    "IfNotPresent" => is_private,
                    // Only an image with a tag other than `latest` isn't pulled by default.
                    "" => is_private && image.contains(':') && !image.ends_with(":latest"),
                    _ => false,
                };
                if !is_local {
                    continue;
                }

                container.set("imagePullPolicy", "IfNotPresent");
                // Even an official name may have a tag that no registry knows.
                if name_on_localhost.is_some() || !image.contains('/') {
                    let name = name_on_localhost.unwrap_or(&image);
                    container.set("image", format!("{LOCAL_OWNER}/{name}"));
                }
                let note = t!("drill-note-local-image", image);
                notes.extend((!notes.contains(&note)).then_some(note));
            }
        }
    }
    notes
}

/// Returns the rest of an image's name, if its registry is on the author's own machine.
fn without_localhost(image: &str) -> Option<&str> {
    let (registry, name) = image.split_once('/')?;
    matches!(registry.split(':').next(), Some("localhost" | "127.0.0.1")).then_some(name)
}

/// Rewrites the node labels that workloads require and no node has. Returns a note for each.
///
/// A label that nodes have with another value, such as a hostname, gets the first node's value, so
/// that the workload stays as restricted as it was. Any other is assumed to be on every node.
pub(crate) fn fit_to_nodes(objects: &mut [Manifest], nodes: &[Arc<Node>]) -> Vec<String> {
    let values = |key: &str| -> Vec<&str> {
        nodes.iter().filter_map(|node| node.metadata.labels.text(key)).collect()
    };

    let mut notes = Vec::new();
    for workload in objects.iter_mut().filter(|object| !object.containers().is_empty()) {
        let mut labels: Vec<Str> = Vec::new();
        let title = workload.title();
        let pod = workload.pod_mut();

        if let Some(Json::Object(selector)) = descend(pod, &["spec", "nodeSelector"]) {
            selector.retain_mut(|(key, value)| {
                let known = values(key);
                if value.as_str().is_none_or(|value| known.contains(&value)) {
                    return true;
                }
                labels.push(key.clone());
                *value = known.first().copied().unwrap_or_default().into();
                !known.is_empty()
            });
        }

        let terms = descend(pod, &NODE_TERMS).and_then(Json::as_array_mut).into_iter().flatten();
        let rules = terms.filter_map(|term| term.get_mut("matchExpressions")?.as_array_mut());
        for rule in rules.flatten() {
            let key = Str::from(text_at(rule, "key"));
            let known = values(&key);
            let mut wanted = list_at(rule, "values").iter().filter_map(Json::as_str);
            let is_unmet = match text_at(rule, "operator") {
                "In" => !wanted.any(|value| known.contains(&value)),
                "Exists" => known.is_empty(),
                _ => false,
            };
            if !is_unmet {
                continue;
            }

            match known.first() {
                Some(value) => rule.set("values", vec![Json::from(*value)]),
                None => {
                    rule.set("operator", "DoesNotExist");
                    rule.remove("values");
                }
            }
            labels.push(key);
        }

        notes.extend(labels.iter().map(|label| t!("drill-note-node-label", object = title, label)));
    }
    notes
}

fn descend<'a>(json: &'a mut Json, path: &[&str]) -> Option<&'a mut Json> {
    path.iter().try_fold(json, |parent, key| parent.get_mut(key))
}
