//! The ConfigMap and Secret diagrams: the object's keys, and the values that a Pod's containers
//! have.
//!
//! Environment variables and `subPath` mounts keep the value from when the container started. The
//! kubelet updates other mounted files.

pub(super) mod references;
mod source;
mod summary;
mod usage;
pub(crate) mod uses;

use api::core::v1::Pod;
use base::{Duration, Instant};
use protocol::model::config::ConfigSource;
use protocol::{Item, Model};

use self::source::Source;
use self::usage::{Freshness, User};
use super::bounded::{keep, keep_items, keep_pods, none_of};
use super::containers::{container_item, containers_of};
use super::{DiagramContent, DiagramContext, Subject, system_rank};
use crate::item::{of_deleted_pod, of_pod};
use crate::memory::DELETED_POD_SHOWN;
use crate::status::pod_problem;
use crate::world::World;

/// The maximum number of keys, and of references, that are sent.
const ROWS_MAX: usize = 24;
/// The maximum number of Pods searched for references.
const PODS_MAX: usize = 2_000;
/// The maximum number of Pods sent.
const USERS_MAX: usize = 200;
/// How long the diagram stays with a Pod after one of its containers ended.
const RESTART_SHOWN: Duration = Duration::secs(60);

/// Builds the items and summary of the ConfigMap or Secret diagram. A Secret's values are masked.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    if cx.about.kind.is_empty() {
        return DiagramContent::default();
    }

    let source = Source::read(cx);
    let namespace = &cx.about.key.namespace;
    let pods = cx.world.within::<Pod>(namespace);
    let mut users: Vec<User<'_>> = pods.filter_map(|(_, pod)| User::of(&source, pod)).collect();
    let answer = summary::answer(&source, &users);

    let mut model = ConfigSource {
        is_missing: source.object.is_none(),
        since_edit: source.since_edit().map(spoken).unwrap_or_default(),
        omitted_keys: none_of(cx.about.kind, namespace),
        omitted_pods: none_of("Pod", namespace),
        ..ConfigSource::default()
    };
    model.omitted_keys.listing.filter = cx.about.key.name.to_string();
    model.omitted_references = model.omitted_keys.clone();

    let mut items = Vec::new();
    // Of the most interesting Pods, the first is opened.
    if let Some(index) = (0..users.len()).rev().max_by_key(|index| interest(&users[*index], cx.now))
    {
        items = featured_items(&source, &users.remove(index), &mut model);
    }

    let head = source.item();
    let mut keys = source.key_items(&head.key);
    let edges = || items.iter().flat_map(|item| &item.edges);
    keep(
        &mut keys,
        ROWS_MAX,
        &mut model.omitted_keys,
        |_| false,
        |key| edges().any(|edge| edge.to == key.key),
    );
    // Used keys are kept first, but they aren't failing.
    model.omitted_keys.failing = 0;
    items.extend(keys);

    let mut others: Vec<&Pod> = users.iter().map(|user| user.pod).collect();
    keep_pods(cx.world, &mut others, USERS_MAX, &mut model.omitted_pods);
    items.extend(others.into_iter().map(of_pod));

    let deleted = cx.world.memory.deleted_pods(cx.now, DELETED_POD_SHOWN).map(|(pod, _)| pod);
    let deleted =
        deleted.filter(|pod| pod.metadata.namespace == *namespace && refers_to(pod, cx.about));
    items.extend(deleted.map(|pod| of_deleted_pod(cx.world, pod)));

    items.insert(0, Item { model: Model::ConfigSource(Box::new(model)), ..head });
    DiagramContent { items, answer, ..DiagramContent::default() }
}

/// Rates how much a Pod has to show. The diagram opens the Pod with the highest rating.
fn interest(user: &User<'_>, now: Instant) -> impl Ord + use<> {
    let is_staying = user.pod.metadata.deletion_timestamp.is_none();
    let lacks_key = user.worst() == Some(Freshness::Missing);
    let has_problem = pod_problem(user.pod).is_some();
    (is_staying, lacks_key, has_problem, has_just_restarted(user.pod, now), user.worst())
}

/// Returns whether a container ended moments ago. Its Pod stays open, to show the new values.
fn has_just_restarted(pod: &Pod, now: Instant) -> bool {
    let states = pod.status.container_statuses.iter().flat_map(|it| [&it.state, &it.last_state]);
    let mut ends = states.filter_map(|state| state.terminated.as_ref()?.finished_at);
    ends.any(|end| now.since(end.instant()) < RESTART_SHOWN)
}

/// Returns the items of a Pod, of its containers that read the object, and of their references.
fn featured_items(source: &Source<'_>, user: &User<'_>, model: &mut ConfigSource) -> Vec<Item> {
    let pod = of_pod(user.pod);
    model.featured = Some(pod.key.clone());

    let mut containers = Vec::new();
    let mut references = Vec::new();
    for container in containers_of(user.pod) {
        let mut usages = user
            .usages
            .iter()
            .filter(|usage| usage.reference.container == container.name)
            .peekable();
        if usages.peek().is_some() {
            let item = container_item(source.cx, user.pod, container, &pod.key);
            references.extend(usages.map(|usage| usage.item(source, &item.key)));
            containers.push(item);
        }
    }

    keep_items(source.cx.world, &mut references, ROWS_MAX, &mut model.omitted_references);
    [pod].into_iter().chain(containers).chain(references).collect()
}

/// Returns whether `subject` is a ConfigMap or Secret that a Pod refers to. It need not exist.
pub fn is_referenced(world: &World, subject: &Subject) -> bool {
    let mut pods = world.within::<Pod>(&subject.key.namespace).take(PODS_MAX);
    matches!(subject.kind, "ConfigMap" | "Secret") && pods.any(|(_, pod)| refers_to(pod, subject))
}

/// Returns whether a Pod refers to a ConfigMap or Secret. The cluster's CA certificate doesn't count,
/// because nearly every Pod has it beside its ServiceAccount token.
pub fn refers_to(pod: &Pod, subject: &Subject) -> bool {
    subject.key.name != "kube-root-ca.crt"
        && !references::of_spec(&pod.spec, subject, &[]).is_empty()
}

/// Chooses the ConfigMap or Secret to show by default. Prefers user-created objects, and then those
/// that a Pod uses.
///
/// `list` must have system objects last. Returns `None` if it holds another kind, or only unused
/// system objects.
pub fn shown<'a>(world: &World, list: &'a [Subject]) -> Option<&'a Subject> {
    /// The maximum number of candidates checked for use by a Pod.
    const TRIED_MAX: usize = 40;
    if !matches!(list.first()?.kind, "ConfigMap" | "Secret") {
        return None;
    }

    let user_count = list.iter().take_while(|subject| system_rank(world, subject) == 0).count();
    let is_used = |subject: &&Subject| is_referenced(world, subject);
    let (user_created, others) = list.split_at(user_count);
    user_created
        .iter()
        .take(TRIED_MAX)
        .find(is_used)
        .or(user_created.first())
        .or_else(|| others.iter().take(TRIED_MAX).find(is_used))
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
