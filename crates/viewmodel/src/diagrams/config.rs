//! The ConfigMap and Secret diagrams: the object's keys, and how each Pod consumes them.
//!
//! Environment variables and `subPath` mounts keep the value from when the container started. Other
//! mounted files are updated. The diagram infers a container's value from the times of the change
//! and of the start, and treats a file as updated once the kubelet's maximum sync delay has passed.

use api::core::v1::{ConfigMap, Container, Pod, Secret};
use api::object::Key;
use base::{Duration, Instant, Str};
use i18n::t;
use protocol::{Answer, Edge, Fit, Help, Item, Kind, StatusIcon, Tag};

use super::service::alike;
use super::{
    DiagramContent, DiagramContext, Subject, help, in_namespace, marked, says, system_rank,
};
use crate::item::{fact, key_of, of_object, of_pod, plain, short_name, state};
use crate::memory::preview;
use crate::world::World;

/// The maximum number of keys shown.
const KEYS_MAX: usize = 12;
/// The maximum number of Pods searched for references.
const PODS_MAX: usize = 2_000;
const USERS_MAX: usize = 60;
/// The longest key name that fits in the summary.
const SUMMARY_KEY_LEN_MAX: usize = 12;
/// A mounted object with up to this many keys gets one row per file.
const FILES_MAX: usize = 6;
/// The longest time that the kubelet takes to update a mounted file.
const SYNC_DELAY_MAX: Duration = Duration::secs(90);

/// Builds the items and summary of the ConfigMap diagram.
pub fn config_map(cx: &DiagramContext<'_>) -> DiagramContent {
    let key = &cx.about.key;
    let Some(map) = cx.world.get::<ConfigMap>(key) else { return DiagramContent::default() };
    let texts = map.data.iter().map(|(name, value)| (name.clone(), preview(value)));
    let bytes =
        map.binary_data.iter().map(|(name, _)| (name.clone(), t!("config-view-binary").to_owned()));
    picture(cx, of_object(map, key), texts.chain(bytes).collect())
}

/// Builds the items and summary of the Secret diagram. Values are masked.
pub fn secret(cx: &DiagramContext<'_>) -> DiagramContent {
    let key = &cx.about.key;
    let Some(secret) = cx.world.get::<Secret>(key) else { return DiagramContent::default() };
    let masked = secret.data.iter().map(|(name, _)| (name.clone(), "••••••••".to_owned()));
    picture(cx, of_object(secret, key), masked.collect())
}

/// Returns the command that prints the decoded value of a Secret's key.
fn decode_command(secret: &Key, name: &str) -> String {
    let (secret_name, place) = (&secret.name, in_namespace(&secret.namespace));
    let name = name.replace('.', r"\.");
    format!("kubectl get secret {secret_name}{place} -o jsonpath='{{.data.{name}}}' | base64 -d")
}

/// Chooses the ConfigMap or Secret to show by default. Prefers user-created objects, and then those
/// that a Pod uses.
///
/// `list` must have system objects last. Returns `None` if it holds another kind, or only unused
/// system objects.
pub fn shown<'a>(world: &World, list: &'a [Subject]) -> Option<&'a Subject> {
    /// The maximum number of candidates checked for use by a Pod.
    const TRIED_MAX: usize = 40;
    let secret = match list.first()?.kind {
        "ConfigMap" => false,
        "Secret" => true,
        _ => return None,
    };
    let user_count = list.iter().take_while(|subject| system_rank(world, subject) == 0).count();
    let is_used = |subject: &&Subject| {
        let mut pods = world.within::<Pod>(&subject.key.namespace).take(PODS_MAX);
        pods.any(|(_, pod)| !uses(pod, &subject.key.name, secret, &[]).is_empty())
    };
    let (user_created, others) = list.split_at(user_count);
    user_created
        .iter()
        .take(TRIED_MAX)
        .find(is_used)
        .or(user_created.first())
        .or_else(|| others.iter().take(TRIED_MAX).find(is_used))
}

/// A container's reference to a ConfigMap or Secret.
struct Reference {
    /// `env` or `volume`.
    source: &'static str,
    /// The name of the environment variable, or the path of the file.
    name: String,
    /// The referenced key, or `None` for all keys.
    key: Option<Str>,
    /// Whether the value stays fixed until the container restarts.
    fixed_at_start: bool,
    optional: bool,
}

fn picture(cx: &DiagramContext<'_>, mut head: Item, keys: Vec<(Str, String)>) -> DiagramContent {
    let about = &cx.about.key;
    let secret = head.kind == Kind::Secret;
    let mut items = Vec::new();
    for (name, value) in keys.iter().take(KEYS_MAX) {
        let changed = cx.world.memory.changed(about, name);
        let mut cell = plain(&format!("key/{name}"), Kind::Cell, name);
        cell.parent = Some(head.key.clone());
        cell.facts.push(fact("value", value.as_str()));
        if secret {
            cell.facts.push(fact("read with", decode_command(about, name)));
        }
        if let Some(at) = changed {
            cell.state = state(StatusIcon::Plain, t!("config-view-changed"));
            cell.state.note = t!("config-view-ago", time = spoken(cx.now.since(at)));
        }
        items.push(cell);
    }
    head.facts.push(fact("keys", keys.len().to_string()));
    if !secret {
        let place = in_namespace(&about.namespace);
        head.facts.push(fact("edit with", format!("kubectl edit configmap {}{place}", about.name)));
    }
    let (mut users, mut old, mut missing) = (0, Vec::new(), None);
    // A key for which one Pod sees both the old value and the new one.
    let mut both: Option<Str> = None;
    for (pod_key, pod) in cx.world.within::<Pod>(&about.namespace).take(PODS_MAX) {
        let uses = uses(pod, &about.name, secret, &keys);
        if uses.is_empty() {
            continue;
        }
        users += 1;
        if users > USERS_MAX {
            continue;
        }
        let pod_item_key = key_of(<Pod as api::Kind>::INFO, pod_key);
        let started = started(pod);
        let (mut stale, mut fresh) = (None, None);
        for (container, reference) in &uses {
            let exists = |key: &Str| keys.iter().any(|(name, _)| name == key);
            let row_key = format!("use/{pod_item_key}/{container}/{}", reference.name);
            let mut row = plain(&row_key, Kind::Container, &reference.name);
            row.parent = Some(pod_item_key.clone());
            row.facts.push(fact("source", reference.source));
            row.state = match &reference.key {
                Some(key) if !exists(key) && !reference.optional => {
                    missing.get_or_insert_with(|| Missing {
                        pod: pod_key.clone(),
                        workload: workload(pod),
                        key: key.clone(),
                        near: keys.iter().map(|(name, _)| name).find(|n| alike(n, key)).cloned(),
                        variable: (reference.source == "env")
                            .then(|| (container.clone(), reference.name.clone())),
                    });
                    state(StatusIcon::Failed, t!("config-view-no-key"))
                }
                Some(key) => {
                    let changed = cx.world.memory.changed(about, key);
                    let after = changed.is_some_and(|at| started.is_some_and(|start| at > start));
                    let is_old = after && reference.fixed_at_start;
                    let follows = after && !is_old;
                    let renewed = changed.is_none_or(|at| cx.now.since(at) > SYNC_DELAY_MAX);
                    if is_old {
                        stale = stale.or(Some(key.clone()));
                    } else if follows && renewed {
                        fresh = Some(key.clone());
                    }
                    if !secret {
                        let old = is_old || follows && !renewed;
                        let then = started.filter(|_| old).unwrap_or(cx.now);
                        let was = cx.world.memory.value_at(about, key, then);
                        let is = keys.iter().find(|(name, _)| name == key);
                        let value = was.or(is.map(|(_, value)| value.as_str()));
                        row.facts.push(fact("value", value.unwrap_or_default()));
                    }
                    match () {
                        () if is_old => state(StatusIcon::NotReady, t!("config-view-stale")),
                        () if follows && renewed => {
                            state(StatusIcon::Ready, t!("config-view-updated"))
                        }
                        () if follows => state(StatusIcon::Creating, t!("config-view-updating")),
                        () if secret => state(StatusIcon::Ready, t!("config-view-found")),
                        () => state(StatusIcon::Plain, t!("config-view-current")),
                    }
                }
                None => state(StatusIcon::Plain, t!("config-view-all-keys")),
            };
            if let Some(key) = &reference.key {
                let live = exists(key) && row.state.mark != StatusIcon::NotReady;
                // If the key doesn't exist, link to a key with a similar spelling.
                let near = || keys.iter().map(|(name, _)| name).find(|name| alike(name, key));
                let to = if exists(key) { Some(key) } else { near() };
                let word = key.to_string();
                row.edges.extend(to.map(|to| Edge { to: format!("key/{to}"), word, live }));
                let fit = if exists(key) { Fit::Fits } else { Fit::Differs };
                row.tags.push(Tag { key: "key".into(), value: key.to_string(), fit });
            }
            items.push(row);
        }
        if let Some(key) = stale {
            both = both.or(fresh.filter(|fresh| *fresh == key));
            old.push(pod_key);
        }
        items.insert(0, of_pod(pod));
    }
    let answer = answer(cx, secret, users, (&old, both), missing);
    items.insert(0, head);
    DiagramContent { items, answer, ..DiagramContent::default() }
}

/// A key that a Pod references but that doesn't exist.
struct Missing {
    pod: Key,
    /// The name that the summary uses for the Pod.
    workload: String,
    key: Str,
    /// An existing key with a similar spelling.
    near: Option<Str>,
    /// The container and the environment variable that reference the key.
    variable: Option<(Str, String)>,
}

impl Missing {
    /// Returns a command that patches the Deployment to reference the similarly spelled key.
    fn correct(&self, cx: &DiagramContext<'_>, secret: bool) -> Option<Help> {
        let (near, (container, variable)) = (self.near.as_ref()?, self.variable.as_ref()?);
        let owner = deployment(cx, &self.pod)?;
        let source = if secret { "secretKeyRef" } else { "configMapKeyRef" };
        let env =
            format!(r#"{{"name":"{variable}","valueFrom":{{"{source}":{{"key":"{near}"}}}}}}"#);
        let body = format!(
            r#"{{"spec":{{"template":{{"spec":{{"containers":[{{"name":"{container}","env":[{env}]}}]}}}}}}}}"#
        );
        let place = in_namespace(&owner.namespace);
        Some(help(
            t!("config-view-fix-key"),
            format!("kubectl patch deployment {}{place} -p '{body}'", owner.name),
        ))
    }
}

/// Returns the name of a Pod's workload, or the Pod's name if it has none.
fn workload(pod: &Pod) -> String {
    let name = short_name(pod);
    name.split(" ·").next().unwrap_or_default().to_owned()
}

/// Returns the Deployment that owns a Pod.
fn deployment(cx: &DiagramContext<'_>, pod: &Key) -> Option<Key> {
    let set = cx.world.controller(&Subject { kind: "Pod", key: pod.clone() })?;
    let owner = cx.world.controller(&set)?;
    (owner.kind == "Deployment").then_some(owner.key)
}

fn answer(
    cx: &DiagramContext<'_>,
    secret: bool,
    users: usize,
    (old, both): (&[&Key], Option<Str>),
    missing: Option<Missing>,
) -> Answer {
    let (name, place) = (&cx.about.key.name, in_namespace(&cx.about.key.namespace));
    let kind = if secret { "Secret" } else { "ConfigMap" };
    if let Some(missing) = missing {
        let (workload, key) = (&missing.workload, &missing.key);
        let text = match &missing.near {
            Some(near) => t!("config-view-misspelled-key", workload, key, kind, near),
            None => t!("config-view-missing-key", workload, kind, key),
        };
        let line = format!("kubectl describe {} {name}{place}", kind.to_lowercase());
        let help =
            missing.correct(cx, secret).unwrap_or_else(|| help(t!("config-view-list-keys"), line));
        return Answer { help: vec![help], ..marked(StatusIcon::CrashLoop, text) };
    }
    if let Some(first) = old.first() {
        let text = match both.filter(|key| key.chars().count() <= SUMMARY_KEY_LEN_MAX) {
            Some(key) => t!("config-view-file-updated", key),
            None => t!("config-view-stale-pods", count = old.len(), name),
        };
        let owner = deployment(cx, first);
        let restart = owner.map(|owner| {
            let line = format!("kubectl rollout restart deployment/{}{place}", owner.name);
            help(t!("config-view-restart"), line)
        });
        return Answer {
            help: restart.into_iter().collect(),
            ..marked(StatusIcon::NotReady, text)
        };
    }
    match users {
        0 => says(t!("config-view-unused", kind, name)),
        _ => marked(StatusIcon::Ready, t!("config-view-in-use", users, name)),
    }
}

/// Returns the earliest start time among a Pod's running containers.
fn started(pod: &Pod) -> Option<Instant> {
    let running = pod.status.container_statuses.iter().filter_map(|c| c.state.running.as_ref());
    running.filter_map(|running| running.started_at).map(|at| at.instant()).min()
}

/// Formats a duration as `45 s`, `2:30` or `3 h`.
pub fn spoken(time: Duration) -> String {
    let seconds = time.as_secs_f64().max(0.0) as u64;
    match seconds {
        0..60 => format!("{seconds} s"),
        60..3_600 => format!("{}:{:02}", seconds / 60, seconds % 60),
        _ => format!("{} h", seconds / 3_600),
    }
}

/// Returns a Pod's references to the named ConfigMap or Secret, each with its container's name.
fn uses(pod: &Pod, name: &str, secret: bool, keys: &[(Str, String)]) -> Vec<(Str, Reference)> {
    const USES_MAX: usize = 12;
    let mut all = Vec::new();
    for container in pod.spec.init_containers.iter().chain(&pod.spec.containers) {
        for volume in &pod.spec.volumes {
            let source = match (&volume.config_map, &volume.secret) {
                (Some(map), _) if !secret && map.name == name => {
                    Some((&map.items, map.optional == Some(true)))
                }
                (_, Some(source)) if secret && source.secret_name == name => {
                    Some((&source.items, source.optional == Some(true)))
                }
                _ => None,
            };
            let Some((items, optional)) = source else { continue };
            for mount in container.volume_mounts.iter().filter(|mount| mount.name == volume.name) {
                let is_sub_path = !mount.sub_path.is_empty();
                let file = |path: &str, key: Option<Str>| Reference {
                    source: "volume",
                    name: path.to_owned(),
                    key,
                    fixed_at_start: is_sub_path,
                    optional,
                };
                if items.is_empty() && !is_sub_path && (1..=FILES_MAX).contains(&keys.len()) {
                    all.extend(keys.iter().map(|(key, _)| {
                        let path = format!("{}/{key}", mount.mount_path);
                        (container.name.clone(), file(&path, Some(key.clone())))
                    }));
                } else if items.is_empty() {
                    let key = is_sub_path.then(|| mount.sub_path.clone());
                    all.push((container.name.clone(), file(&mount.mount_path, key)));
                }
                all.extend(items.iter().map(|item| {
                    let path = format!("{}/{}", mount.mount_path, item.path);
                    (container.name.clone(), file(&path, Some(item.key.clone())))
                }));
            }
        }
        all.extend(
            variables(container, name, secret).map(|reference| (container.name.clone(), reference)),
        );
    }
    all.truncate(USES_MAX);
    all
}

fn variables<'a>(
    container: &'a Container,
    name: &'a str,
    secret: bool,
) -> impl Iterator<Item = Reference> + 'a {
    let each = container.env.iter().filter_map(move |variable| {
        let from = variable.value_from.as_ref()?;
        let (source_name, key, optional) = match (&from.config_map_key_ref, &from.secret_key_ref) {
            (Some(map), _) if !secret => (&map.name, &map.key, map.optional),
            (_, Some(selector)) if secret => (&selector.name, &selector.key, selector.optional),
            _ => return None,
        };
        (source_name == name).then(|| Reference {
            source: "env",
            name: variable.name.to_string(),
            key: Some(key.clone()),
            fixed_at_start: true,
            optional: optional == Some(true),
        })
    });
    let all = container.env_from.iter().filter_map(move |from| {
        let source_name = match (&from.config_map_ref, &from.secret_ref) {
            (Some(map), _) if !secret => &map.name,
            (_, Some(reference)) if secret => &reference.name,
            _ => return None,
        };
        let name_of = || format!("{}…", from.prefix);
        (source_name == name).then(|| Reference {
            source: "env",
            name: name_of(),
            key: None,
            fixed_at_start: true,
            optional: true,
        })
    });
    each.chain(all)
}
