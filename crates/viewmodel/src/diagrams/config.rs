//! The ConfigMap and Secret diagrams: the object's keys, and how each Pod consumes them.
//!
//! Environment variables and `subPath` mounts keep the value from when the container started. Other
//! mounted files are updated. The diagram infers a container's value from the times of the change
//! and of the start, and treats a file as updated once the kubelet's maximum sync delay has passed.

use api::core::v1::{ConfigMap, Container, Pod, Secret};
use api::object::Key;
use base::words::shell_quote;
use base::{Duration, Instant, Str};
use i18n::t;
use protocol::model::config::{ConfigKey, ConfigReference, ConfigSource};
use protocol::{Answer, Edge, Help, Item, Kind, Model, StatusIcon};

use super::bounded::{keep, keep_items, keep_pods, none_of};
use super::service::alike;
use super::{
    DiagramContent, DiagramContext, Subject, help, in_namespace, marked, says, system_rank,
};
use crate::item::{fact, of_object, of_pod, plain, state, workload_name};
use crate::memory::preview;
use crate::status::pod_problem;
use crate::world::World;

/// The maximum number of keys, and of references, that are sent.
const ROWS_MAX: usize = 24;
/// The maximum number of Pods searched to choose the default object.
const PODS_MAX: usize = 2_000;
/// The maximum number of Pods sent.
const USERS_MAX: usize = 200;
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

/// The ConfigMap or Secret that the diagram shows.
struct Source<'a> {
    cx: &'a DiagramContext<'a>,
    secret: bool,
    /// The name and displayed value of each key.
    keys: &'a [(Str, String)],
}

/// How current the value of a reference is, from best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Freshness {
    Current,
    Updated,
    Updating,
    Stale,
    Missing,
}

/// A Pod that uses the ConfigMap or Secret.
struct User<'a> {
    pod: &'a Pod,
    /// Each reference with its container's name.
    references: Vec<(Str, Reference, Freshness)>,
}

impl User<'_> {
    fn with(&self, wanted: Freshness) -> impl Iterator<Item = (&Str, &Reference)> {
        let all = self.references.iter().filter(move |(.., freshness)| *freshness == wanted);
        all.map(|(container, reference, _)| (container, reference))
    }

    fn worst(&self) -> Option<Freshness> {
        self.references.iter().map(|(.., freshness)| *freshness).max()
    }
}

impl Source<'_> {
    fn value(&self, key: &Str) -> Option<&str> {
        self.keys.iter().find(|(name, _)| name == key).map(|(_, value)| value.as_str())
    }

    /// Returns an existing key with a similar spelling.
    fn near(&self, key: &Str) -> Option<&Str> {
        self.keys.iter().map(|(name, _)| name).find(|name| alike(name, key))
    }

    fn freshness(&self, pod: &Pod, reference: &Reference) -> Freshness {
        let Some(key) = &reference.key else { return Freshness::Current };
        let changed = self.cx.world.memory.changed(&self.cx.about.key, key);
        match changed.filter(|at| started(pod).is_some_and(|start| *at > start)) {
            _ if self.value(key).is_none() && !reference.optional => Freshness::Missing,
            None => Freshness::Current,
            Some(_) if reference.fixed_at_start => Freshness::Stale,
            Some(at) if self.cx.now.since(at) > SYNC_DELAY_MAX => Freshness::Updated,
            Some(_) => Freshness::Updating,
        }
    }

    fn key_item(&self, head: &Item, name: &Str, value: &str) -> Item {
        let (cx, mut item) = (self.cx, plain(&format!("key/{name}"), Kind::Cell, name));
        item.parent = Some(head.key.clone());
        item.facts.push(fact("value", value));
        let mut model = ConfigKey { value: value.into(), ..ConfigKey::default() };
        if self.secret {
            model.read_command = decode_command(&cx.about.key, name);
            item.facts.push(fact(t!("config-view-read-with"), model.read_command.as_str()));
        }
        if let Some(at) = cx.world.memory.changed(&cx.about.key, name) {
            item.state = state(StatusIcon::Plain, t!("config-view-changed"));
            item.state.note = t!("config-view-ago", time = spoken(cx.now.since(at)));
        }
        Item { model: Model::ConfigKey(model), ..item }
    }

    /// Returns an item for each of a Pod's references. `parent` is the key of the Pod's item.
    fn reference_items(&self, user: &User<'_>, parent: &str) -> Vec<Item> {
        let each = user.references.iter().map(|(container, reference, freshness)| {
            let name = &reference.name;
            let mut item =
                plain(&format!("use/{parent}/{container}/{name}"), Kind::Container, name);
            item.parent = Some(parent.into());
            item.facts.push(fact(t!("config-view-source"), reference.source));
            item.state = match freshness {
                _ if reference.key.is_none() => {
                    state(StatusIcon::Plain, t!("config-view-all-keys"))
                }
                Freshness::Missing => state(StatusIcon::Failed, t!("config-view-no-key")),
                Freshness::Stale => state(StatusIcon::NotReady, t!("config-view-stale")),
                Freshness::Updating => state(StatusIcon::Creating, t!("config-view-updating")),
                Freshness::Updated => state(StatusIcon::Ready, t!("config-view-updated")),
                Freshness::Current if self.secret => {
                    state(StatusIcon::Ready, t!("config-view-found"))
                }
                Freshness::Current => state(StatusIcon::Plain, t!("config-view-current")),
            };
            let mut model =
                ConfigReference { source: reference.source.into(), ..Default::default() };
            if let Some(key) = &reference.key {
                let (cx, value) = (self.cx, self.value(key));
                // If the key doesn't exist, link to a key with a similar spelling.
                let to = value.map(|_| key).or_else(|| self.near(key));
                let (word, live) =
                    (key.to_string(), value.is_some() && *freshness < Freshness::Stale);
                item.edges.extend(to.map(|to| Edge { to: format!("key/{to}"), word, live }));
                item.facts.push(fact("key", key.as_str()));
                model.key = Some(key.to_string());
                if !self.secret && *freshness != Freshness::Missing {
                    let then = started(user.pod).filter(|_| *freshness >= Freshness::Updating);
                    let was = cx.world.memory.value_at(&cx.about.key, key, then.unwrap_or(cx.now));
                    let value = was.or(value).unwrap_or_default();
                    item.facts.push(fact("value", value));
                    model.value = Some(value.into());
                }
            }
            Item { model: Model::ConfigReference(model), ..item }
        });
        each.collect()
    }

    /// Returns the summary over all users, and what its suggested command achieves.
    fn summary(&self, users: &[User<'_>]) -> (Answer, &'static str) {
        let missing = users.iter().find_map(|user| {
            let (container, reference) = user.with(Freshness::Missing).next()?;
            let key = reference.key.clone()?;
            let variable =
                (reference.source == "env").then(|| (container.clone(), reference.name.clone()));
            let (pod, workload) = (Key::of(&user.pod.metadata), workload(user.pod));
            let missing = Missing { pod, workload, near: self.near(&key).cloned(), key, variable };
            Some((missing, user.with(Freshness::Missing).count()))
        });
        let stale = users.iter().filter(|user| user.with(Freshness::Stale).next().is_some());
        let old: Vec<Key> = stale.clone().map(|user| Key::of(&user.pod.metadata)).collect();
        // A key for which one Pod sees both the old value and the new one.
        let both = stale.into_iter().find_map(|user| {
            let key = &user.with(Freshness::Stale).next()?.1.key;
            key.clone()
                .filter(|_| user.with(Freshness::Updated).any(|(_, other)| other.key == *key))
        });
        let remedy = match &missing {
            // A patch fixes only one key.
            Some((usage, 1)) if usage.correct(self.cx, self.secret).is_some() => {
                t!("config-view-fix-effect")
            }
            None if old.first().is_some_and(|pod| deployment(self.cx, pod).is_some()) => {
                t!("config-view-restart-effect")
            }
            _ => "",
        };
        let missing = missing.map(|(missing, _)| missing);
        (answer(self.cx, self.secret, users.len(), (&old, both), missing), remedy)
    }
}

fn picture(cx: &DiagramContext<'_>, mut head: Item, keys: Vec<(Str, String)>) -> DiagramContent {
    let (about, secret) = (&cx.about.key, head.kind == Kind::Secret);
    let source = Source { cx, secret, keys: &keys };
    let users = cx.world.within::<Pod>(&about.namespace).filter_map(|(_, pod)| {
        let references =
            uses(pod, &about.name, secret, &keys).into_iter().map(|(container, usage)| {
                let freshness = source.freshness(pod, &usage);
                (container, usage, freshness)
            });
        Some(User { pod, references: references.collect() }).filter(|user| user.worst().is_some())
    });
    let mut users: Vec<User<'_>> = users.collect();
    let (answer, remedy) = source.summary(&users);
    let mut model = ConfigSource {
        remedy: remedy.into(),
        omitted_rows: none_of(cx.about.kind, &about.namespace),
        omitted_pods: none_of("Pod", &about.namespace),
        ..ConfigSource::default()
    };
    model.omitted_rows.listing.filter = about.name.to_string();
    head.facts.push(fact(t!("config-view-keys"), keys.len().to_string()));
    if !secret {
        model.edit_command =
            format!("kubectl edit configmap {}{}", about.name, in_namespace(&about.namespace));
        head.facts.push(fact(t!("config-view-edit-with"), model.edit_command.as_str()));
    }
    let mut items = Vec::new();
    let interest = |at: &usize| (users[*at].worst(), pod_problem(users[*at].pod).is_some());
    if let Some(at) = (0..users.len()).rev().max_by_key(interest) {
        let user = users.remove(at);
        let pod = of_pod(user.pod);
        items = source.reference_items(&user, &pod.key);
        keep_items(&mut items, ROWS_MAX, &mut model.omitted_rows);
        model.featured = Some(pod.key.clone());
        items.insert(0, pod);
    }
    let mut cells: Vec<Item> =
        keys.iter().map(|(name, value)| source.key_item(&head, name, value)).collect();
    let is_used =
        |cell: &Item| items.iter().flat_map(|item| &item.edges).any(|edge| edge.to == cell.key);
    keep(&mut cells, ROWS_MAX, &mut model.omitted_rows, is_used);
    let mut pods: Vec<&Pod> = users.iter().map(|user| user.pod).collect();
    keep_pods(&mut pods, USERS_MAX, &mut model.omitted_pods);
    items.extend(pods.into_iter().map(of_pod));
    items.extend(cells);
    items.insert(0, Item { model: Model::ConfigSource(Box::new(model)), ..head });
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
        let line =
            format!("kubectl patch deployment {}{place} -p {}", owner.name, shell_quote(&body));
        cx.tried::<Pod>(&self.pod, help(t!("config-view-fix-key"), line))
    }
}

/// Returns the name of a Pod's workload, or the Pod's name if it has none.
fn workload(pod: &Pod) -> String {
    workload_name(pod).to_owned()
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
    (old, both): (&[Key], Option<Str>),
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
                // A mount with subPath has only that file or directory of the volume.
                all.extend(items.iter().filter_map(|item| {
                    let path = match item.path.strip_prefix(mount.sub_path.as_str())? {
                        rest if !is_sub_path => format!("{}/{rest}", mount.mount_path),
                        rest if rest.is_empty() || rest.starts_with('/') => {
                            format!("{}{rest}", mount.mount_path)
                        }
                        _ => return None,
                    };
                    Some((container.name.clone(), file(&path, Some(item.key.clone()))))
                }));
            }
        }
        all.extend(
            variables(container, name, secret).map(|reference| (container.name.clone(), reference)),
        );
    }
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
        let name_of = || match from.prefix.as_str() {
            "" => "envFrom".to_owned(),
            prefix => format!("{prefix}…"),
        };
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
