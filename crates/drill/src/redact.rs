//! Replaces secret values with placeholders before any object reaches a cluster.
//!
//! Equal values get equal placeholders, so a client's password still matches its database's.

use api::Json;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use crate::application::{Manifest, list_at, text_at};

/// Substrings that mark the name of a key or an environment variable as secret.
const SECRET_WORDS: [&str; 6] = ["PASS", "SECRET", "TOKEN", "CREDENTIAL", "KEY", "AUTH"];
/// Shorter values are too likely to be ordinary words to replace them outside of Secrets.
const DISTINCT_LENGTH: usize = 6;
/// The annotation in which `kubectl apply` keeps a copy of the object.
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// Redacts Secrets and password variables. Returns the values that were replaced in all objects.
pub(crate) fn redact(objects: &mut [Manifest]) -> Vec<String> {
    let registries = pull_credentials(objects);
    let (mut values, mut distinct) = (Vec::new(), Vec::new());
    let mut public = String::new();
    for object in objects.iter_mut() {
        let metadata = object.json.get_mut("metadata");
        metadata.and_then(|m| m.get_mut("annotations")).map(|all| all.remove(LAST_APPLIED));
        public.extend([&*object.kind, " ", &object.namespace, " ", &object.name, " "]);
        for container in all_containers(object) {
            public.extend([text_at(container, "image"), " "]);
            let variables = list_at(container, "env").iter();
            let secret = variables.filter(|variable| is_password(variable));
            distinct.extend(secret.map(|variable| text_at(variable, "value").to_owned()));
        }
        if object.kind == "Secret" {
            redact_secret(&mut object.json, &registries, &mut values, &mut distinct);
        }
    }
    distinct.retain(|value| value.len() >= DISTINCT_LENGTH && !public.contains(value));
    base::sort::by(&mut distinct, |a, b| b.len().cmp(&a.len()).then(a.cmp(b)));
    distinct.dedup();
    let pairs: Vec<_> =
        distinct.iter().map(|v| (v.as_str(), placeholder(&mut values, v))).collect();
    for object in objects {
        let is_secret = object.kind == "Secret";
        for (name, value) in object.json.fields_mut() {
            if !is_secret || name == "metadata" {
                replace(value, &pairs);
            }
        }
    }
    distinct
}

/// Returns a Docker configuration with placeholder credentials for every registry in use.
pub(crate) fn pull_credentials(objects: &[Manifest]) -> String {
    let mut auths = Json::object();
    auths.set("https://index.docker.io/v1/", Json::object());
    for container in objects.iter().flat_map(all_containers) {
        if let Some((registry, _)) = text_at(container, "image").split_once('/') {
            auths.set(registry, Json::object());
        }
    }
    format!("{{\"auths\":{auths}}}")
}

fn all_containers(object: &Manifest) -> impl Iterator<Item = &Json> {
    let pod = object.pod();
    list_at(pod, "spec.initContainers").iter().chain(list_at(pod, "spec.containers"))
}

fn has_secret_name(name: &str) -> bool {
    let name = name.to_uppercase();
    SECRET_WORDS.iter().any(|word| name.contains(word))
}

/// Returns whether an environment variable holds a credential, rather than a path or an address.
fn is_password(variable: &Json) -> bool {
    let name = text_at(variable, "name").to_uppercase();
    let endings = ["PASSWORD", "PASSWD", "_PASS", "SECRET", "TOKEN", "_KEY"];
    endings.iter().any(|ending| name.ends_with(ending))
        && !text_at(variable, "value").starts_with(['/', '$'])
}

fn placeholder(values: &mut Vec<String>, value: &str) -> String {
    let at = values.iter().position(|known| known == value).unwrap_or_else(|| {
        values.push(value.into());
        values.len() - 1
    });
    format!("redacted{}", at + 1)
}

fn redact_secret(
    secret: &mut Json,
    registries: &str,
    values: &mut Vec<String>,
    distinct: &mut Vec<String>,
) {
    let mut redacted = Json::object();
    for field in ["data", "stringData"] {
        for (key, value) in secret.remove(field).unwrap_or_default().fields() {
            let written = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
            let bytes = STANDARD.decode(written.trim()).ok().filter(|_| field == "data");
            let plain = bytes.map_or(written.clone(), |b| String::from_utf8_lossy(&b).into_owned());
            let plain = plain.trim();
            let new = match &**key {
                ".dockerconfigjson" | ".dockercfg" => registries.to_owned(),
                _ if plain.is_empty() => String::new(),
                _ => placeholder(values, plain),
            };
            redacted.set(key.clone(), new);
            // Other keys often hold ordinary words, such as a user or database name.
            if has_secret_name(key) || !plain.chars().all(|c| c.is_ascii_alphabetic()) {
                distinct.extend([plain.to_owned(), written]);
            }
        }
    }
    secret.set("stringData", redacted);
}

fn replace(json: &mut Json, pairs: &[(&str, String)]) {
    match json {
        Json::Str(text) => {
            for (value, placeholder) in pairs {
                if text.contains(value) {
                    *text = text.replace(value, placeholder).into();
                }
            }
        }
        Json::Array(items) => items.iter_mut().for_each(|item| replace(item, pairs)),
        Json::Object(fields) => {
            // These name things that Kubernetes defines or that other objects refer to.
            let structural =
                ["apiVersion", "kind", "name", "key", "type", "protocol", "topologyKey"];
            let free = fields.iter_mut().filter(|(name, _)| !structural.contains(&&**name));
            free.for_each(|(_, value)| replace(value, pairs));
        }
        _ => {}
    }
}
