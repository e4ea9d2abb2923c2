//! Explains Pods that lack a ConfigMap or Secret, and Pods that admission rejects.

use api::core::v1::{ConfigMap, Pod, Secret};
use api::object::Key;
use api::selector::Selector;
use api::{Kind as _, KindInfo, Object};
use i18n::t;
use protocol::{Answer, Help, StatusIcon};

use super::pod::{Workload, between, patch};
use super::suggest::nearest;
use super::{help, says, sentence, within};
use crate::inspect::Source;

/// Explains a missing ConfigMap, Secret or key, or a `runAsNonRoot` violation. Returns `None` for
/// other messages.
pub fn config(pod: &Pod, words: &str, source: &dyn Source) -> Option<Answer> {
    let namespace = &pod.metadata.namespace;
    let kinds = [("configmap", ConfigMap::INFO), ("secret", Secret::INFO)];
    for (word, info) in kinds {
        if let Some(name) = between(words, &format!("{word} \""), "\" not found") {
            return Some(missing(pod, info, name, source));
        }
        let at = format!(" in {} {namespace}/", info.kind);
        let key = between(words, "couldn't find key ", &at);
        let folder = between(words, "non-existent ", "key: ").is_some();
        let named = match key {
            Some(key) => {
                Some((key, words.split_once(&at)?.1.split([',', ' ', ':']).next()?.to_owned()))
            }
            None if folder && words.contains("secret key") == (word == "secret") => {
                let key = words.split_once("key: ")?.1.split([',', ' ']).next()?;
                Some((key, mounted(pod, word, key)?))
            }
            None => None,
        };
        if let Some((key, name)) = named {
            return Some(missing_key(pod, info, &name, key, source));
        }
    }
    if words.contains("runAsNonRoot") {
        let text = t!("why-config-non-root");
        let fix = Workload::of(pod, source).filter(Workload::can_change).map(|workload| {
            let body = r#"'{"spec":{"template":{"spec":{"securityContext":{"runAsUser":1000}}}}}'"#;
            help(t!("why-config-run-as-user"), workload.command("patch", &format!("-p {body}")))
        });
        return Some(Answer {
            help: fix.into_iter().collect(),
            ..says(StatusIcon::CrashLoop, text)
        });
    }
    None
}

fn missing(pod: &Pod, info: &'static KindInfo, name: &str, source: &dyn Source) -> Answer {
    let namespace = &pod.metadata.namespace;
    let all = source.select(info, "", &Selector::default());
    let elsewhere = all.iter().find(|object| object.name() == name);
    let near =
        nearest(name, all.iter().filter(|o| o.namespace() == namespace).map(|o| o.name().as_str()));
    let why = match (elsewhere, near) {
        (Some(other), _) => {
            t!("why-config-other-namespace", namespace = other.namespace())
        }
        (None, Some(near)) => t!("why-did-you-mean", near),
        (None, None) => String::new(),
    };
    let keys = referenced_keys(pod, info.kind, name);
    let pairs = keys.iter().map(|key| format!(" --from-literal={key}=value"));
    let what = if info.kind == "Secret" { "secret generic" } else { "configmap" };
    let line =
        format!("kubectl create {what} {name}{}{}", within(namespace), pairs.collect::<String>());
    let text = t!("why-config-missing", kind = info.kind, name);
    Answer {
        why,
        help: vec![help(t!("why-config-create", kind = info.kind), line)],
        ..says(StatusIcon::CrashLoop, text)
    }
}

fn missing_key(
    pod: &Pod,
    info: &'static KindInfo,
    name: &str,
    key: &str,
    source: &dyn Source,
) -> Answer {
    let namespace = &pod.metadata.namespace;
    let object = source.object(info, &Key::new(namespace.clone(), name));
    let json = object.as_ref().map(Object::to_json);
    let data = json.as_ref().and_then(|json| json.get("data"));
    let has: Vec<_> =
        data.into_iter().flat_map(|data| data.fields()).map(|(key, _)| key.clone()).collect();
    let field = if info.kind == "Secret" { "stringData" } else { "data" };
    let line =
        patch(info.singular, name, namespace, &format!(r#"{{"{field}":{{"{key}":"value"}}}}"#));
    let why = if has.is_empty() {
        String::new()
    } else {
        t!("why-config-keys", keys = super::listed(&has))
    };
    let text = t!("why-config-missing-key", kind = info.kind, name, key);
    Answer {
        why,
        help: vec![help(t!("why-config-add-key"), line)],
        ..says(StatusIcon::CrashLoop, text)
    }
}

/// Returns the keys of a ConfigMap or Secret that a Pod references.
fn referenced_keys(pod: &Pod, kind: &str, of: &str) -> Vec<String> {
    let containers = pod.spec.init_containers.iter().chain(pod.spec.containers.iter());
    let sources = containers
        .flat_map(|container| container.env.iter())
        .filter_map(|env| env.value_from.as_ref());
    let mut keys: Vec<String> = sources
        .filter_map(|from| match kind {
            "Secret" => from.secret_key_ref.as_ref().map(|r| (&r.name, &r.key)),
            _ => from.config_map_key_ref.as_ref().map(|r| (&r.name, &r.key)),
        })
        .filter(|(name, _)| name.as_str() == of)
        .map(|(_, key)| key.to_string())
        .collect();
    for volume in pod.spec.volumes.iter() {
        let items = match kind {
            "Secret" => volume.secret.as_ref().map(|s| (&s.secret_name, &s.items)),
            _ => volume.config_map.as_ref().map(|c| (&c.name, &c.items)),
        };
        let ours = items.filter(|(name, _)| name.as_str() == of);
        keys.extend(
            ours.into_iter().flat_map(|(_, items)| items.iter()).map(|item| item.key.to_string()),
        );
    }
    keys.dedup();
    keys
}

/// Returns the name of the ConfigMap or Secret from which a Pod mounts `key`.
fn mounted(pod: &Pod, word: &str, key: &str) -> Option<String> {
    pod.spec.volumes.iter().find_map(|volume| {
        let (name, items) = match word {
            "secret" => volume.secret.as_ref().map(|s| (&s.secret_name, &s.items))?,
            _ => volume.config_map.as_ref().map(|c| (&c.name, &c.items))?,
        };
        items.iter().any(|item| item.key == key).then(|| name.to_string())
    })
}

/// Explains why the API server rejected a controller's Pods: `pods "web-1" is forbidden: exceeded
/// quota: …`.
pub fn pods(
    workload: &Workload,
    wanted: usize,
    there: usize,
    words: &str,
    namespace: &str,
) -> Answer {
    let missing = wanted.saturating_sub(there).max(1);
    let refused = words.split_once(" is forbidden: ").map_or(words, |(_, why)| why);
    let (text, fix) = if let Some(rest) =
        refused.split_once("exceeded quota: ").map(|(_, rest)| rest)
    {
        let quota = rest.split(',').next().unwrap_or(rest);
        let text = t!("why-admission-quota", missing, wanted, quota);
        (text, raise_quota(quota, rest, missing as i64, namespace))
    } else if let Some((quota, asked)) = refused
        .split_once("failed quota: ")
        .and_then(|(_, rest)| rest.split_once(": must specify "))
    {
        let asked: Vec<&str> = asked
            .split([';', ',', ' '])
            .filter(|word| word.contains('.') || matches!(*word, "cpu" | "memory"))
            .collect();
        let text = t!("why-admission-resources", quota);
        let amounts = |sort: &str| {
            let of = |name: &&str| {
                if sort == "limits" {
                    name.starts_with("limits.")
                } else {
                    !name.starts_with("limits.")
                }
            };
            let pairs = asked
                .iter()
                .filter(|name| of(name))
                .map(|name| if name.ends_with("cpu") { "cpu=100m" } else { "memory=64Mi" });
            let pairs: Vec<&str> = pairs.collect();
            if pairs.is_empty() { String::new() } else { format!(" --{sort}={}", pairs.join(",")) }
        };
        let line =
            format!("kubectl set resources {workload}{}{}", amounts("requests"), amounts("limits"));
        (text, Some(help(t!("why-admission-set-resources"), line)))
    } else if let Some(name) = between(refused, "serviceaccount \"", "\" not found") {
        let line = format!("kubectl create serviceaccount {name}{}", within(namespace));
        (
            t!("why-admission-service-account", name),
            Some(help(t!("why-config-create", kind = "ServiceAccount"), line)),
        )
    } else if refused.contains("violates PodSecurity") {
        let line = format!(
            "kubectl label namespace {namespace} pod-security.kubernetes.io/enforce=privileged --overwrite"
        );
        let text = t!("why-admission-pod-security", namespace);
        (text, Some(help(t!("why-admission-allow-privileged"), line)))
    } else {
        (t!("why-admission-rejected", message = sentence(refused)), None)
    };
    Answer { help: fix.into_iter().collect(), ..says(StatusIcon::Failed, text) }
}

/// Suggests raising a quota to fit the missing Pods. `words` looks like `q, requested: pods=1,
/// used: pods=3, limited: pods=3`.
fn raise_quota(quota: &str, words: &str, missing: i64, namespace: &str) -> Option<Help> {
    let amounts = |before: &str, after: &str| -> Option<Vec<(String, api::Quantity)>> {
        let (_, rest) = words.split_once(before)?;
        let part = if after.is_empty() { rest } else { rest.split_once(after)?.0 };
        part.split(',')
            .map(|pair| {
                let (name, amount) = pair.trim().split_once('=')?;
                Some((name.to_owned(), api::Quantity::parse(amount.trim_end_matches('.')).ok()?))
            })
            .collect()
    };
    let (asked, used) = (amounts("requested: ", ", used: ")?, amounts("used: ", ", limited: ")?);
    let hard: Option<Vec<String>> = asked
        .into_iter()
        .map(|(name, mut amount)| {
            amount.mul_i64(missing);
            amount.add(&used.iter().find(|(other, _)| *other == name)?.1);
            Some(format!(r#""{name}":"{amount}""#))
        })
        .collect();
    let body = format!(r#"{{"spec":{{"hard":{{{}}}}}}}"#, hard?.join(","));
    Some(help(t!("why-admission-raise-quota"), patch("resourcequota", quota, namespace, &body)))
}
