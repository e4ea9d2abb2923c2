//! The Labels diagram: a Deployment's or Service's selector, and the Pods that it matches.

use api::apps::v1::Deployment;
use api::core::v1::{Pod, Service};
use api::object::Key;
use api::selector::Selector;
use base::{BTreeMap, Duration, Str};
use diagnosis::fixes::Repair;
use diagnosis::verdict::{ServiceState, ServiceVerdict};
use i18n::t;
use protocol::model::labels::Selection;
use protocol::model::service::Backend;
use protocol::{Answer, Edge, HandleKind, Help, Item, Kind, Model, StatusIcon};

use super::bounded::{count, dropped_item, listing, truncate_pods};
use super::selection::{HASH, LABELED_MAX, PodSelector, selector_handle};
use super::service::backends;
use super::{DiagramContent, DiagramContext, marked};
use crate::handles::Target;
use crate::item::{fact, of_object, of_pod, plain, state, workload_name};

/// The key of the item that stands for all of a Service's clients.
pub const CLIENTS: &str = "client/all";

/// The maximum number of matching Pods sent, and of other Pods.
const PODS_MAX: usize = 200;

/// Builds the items and summary of the Labels diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let key = &cx.about.key;
    let Some((mut head, selector)) = subject(cx) else { return DiagramContent::default() };
    let text = selector.selector.to_string();

    let pods = cx.world.within::<Pod>(&key.namespace).map(|(_, pod)| pod);
    let (matching, others): (Vec<&Pod>, Vec<&Pod>) = pods.partition(|pod| selector.matches(pod));
    let released = others.iter().copied().find(|pod| is_released(cx, &selector, pod));
    let selection = Selection {
        selector: text.clone(),
        matching: matching.len() as u32,
        others: others.len() as u32,
        endpoints: ready_endpoints(cx),
    };

    let mut items = Vec::new();
    if selection.endpoints.is_some() {
        items.push(clients(cx));
    }
    let replacement = released.and_then(|pod| replacement(cx, &selector, pod, &matching));
    let answer = summary(cx, &selector, &selection, released, replacement.is_some());
    items.extend(matching_items(cx, &selector, matching, &head.key, replacement));
    items.extend(selector.deleted_pods(cx, &head.key));
    items.extend(other_items(cx, &selector, others));

    head.facts.insert(0, fact("selector", text));
    head.state = state(answer.mark, t!("shared-view-pods", count = selection.matching));
    head.model = Model::Selection(Box::new(selection));
    items.insert(0, head);
    DiagramContent { items, answer, ..DiagramContent::default() }
}

/// Returns the item and the selector of the Service or Deployment.
fn subject(cx: &DiagramContext<'_>) -> Option<(Item, PodSelector)> {
    let key = &cx.about.key;
    let name = &key.name;

    let (mut item, selector, handle, purpose) = if cx.about.kind == "Service" {
        let service = cx.world.get::<Service>(key)?;
        let selector = PodSelector::of_service(service);
        let purpose =
            t!("labels-view-service", name, labels = selector.selector.requirements().len());
        (of_object(service, key), selector, selector_handle(service, key), purpose)
    } else {
        let deployment = cx.world.get::<Deployment>(key)?;
        let selector = Selector::of(&deployment.spec.selector);
        let selector = selector.unwrap_or_else(|_| Selector::nothing());
        let selector = PodSelector { selector, subject: cx.about.clone() };
        let pods = count(deployment.spec.replicas.unwrap_or(1));
        let labels = selector.selector.requirements().len();

        let target = Target { resource: "deployment", key };
        let handle = target.handle(HandleKind::Selector, t!("handle-selector", name), &[]);
        let handle = handle.unless(Some(t!("handle-selector-immutable")));
        (
            of_object(deployment, key),
            selector,
            handle,
            t!("labels-view-deployment", name, pods, labels),
        )
    };

    item.handles.push(handle);
    item.facts.push(fact(t!("labels-view-purpose"), purpose));
    Some((item, selector))
}

/// Counts the subject's ready endpoints, if it's a Service that can have any.
fn ready_endpoints(cx: &DiagramContext<'_>) -> Option<u32> {
    if cx.about.kind != "Service" {
        return None;
    }

    let service = cx.world.get::<Service>(&cx.about.key)?;
    let verdict = ServiceVerdict::of(service, cx.world.slices_of(&cx.about.key), &|_, _| false);
    (verdict.state != ServiceState::Alias).then_some(verdict.endpoints.ready)
}

/// Returns the item for the Service's clients. It's ready if they sent requests recently.
fn clients(cx: &DiagramContext<'_>) -> Item {
    let state = match cx.traffic.clients(&cx.about.key).count() {
        0 => state(StatusIcon::Plain, ""),
        count => state(StatusIcon::Ready, t!("shared-view-pods", count)),
    };
    Item { state, ..plain(CLIENTS, Kind::Client, t!("service-view-clients")) }
}

/// Returns whether a Pod matched the selector, until a change of labels made its ReplicaSet release
/// it.
fn is_released(cx: &DiagramContext<'_>, selector: &PodSelector, pod: &Pod) -> bool {
    let meta = &pod.metadata;
    let has_lost_owner = meta.labels.get(HASH).is_some() && meta.owner_references.is_empty();
    // The history of labels is short, so a Deployment also recognizes its Pods by name.
    let is_ours = || cx.about.kind == "Deployment" && cx.about.key.name == workload_name(pod);
    has_lost_owner && (selector.left_at(cx.world, pod).is_some() || is_ours())
}

/// Returns the name of the Pod that a ReplicaSet created when it released another.
fn replacement<'a>(
    cx: &DiagramContext<'_>,
    selector: &PodSelector,
    released: &Pod,
    matching: &[&'a Pod],
) -> Option<&'a Str> {
    /// Timestamps are rounded down to seconds.
    const ROUNDING: Duration = Duration::secs(1);
    let left_at = selector.left_at(cx.world, released)?;

    let is_replacement = |pod: &&&Pod| {
        let created = pod.metadata.creation_timestamp.map(|time| time.instant());
        pod.metadata.generate_name == released.metadata.generate_name
            && created.is_some_and(|at| at + ROUNDING > left_at && at < left_at + ROUNDING)
    };
    matching.iter().find(is_replacement).map(|pod| &pod.metadata.name)
}

/// Returns the items for the matching Pods and their labels.
fn matching_items(
    cx: &DiagramContext<'_>,
    selector: &PodSelector,
    mut pods: Vec<&Pod>,
    head: &str,
    replacement: Option<&Str>,
) -> Vec<Item> {
    let key = &cx.about.key;
    let dropped = truncate_pods(cx.world, &mut pods, PODS_MAX);
    let endpoints = match cx.about.kind {
        "Service" => backends(cx.world, key),
        _ => BTreeMap::new(),
    };

    let mut items = Vec::new();
    for pod in &pods {
        let ip = &pod.status.pod_ip;
        let endpoint = endpoints.get(ip).filter(|it| it.pod == Some(Key::of(&pod.metadata)));
        let backend = endpoint.map(|endpoint| endpoint.model(cx, ip)).unwrap_or_default();

        let mut item = Item {
            parent: Some(head.into()),
            edges: vec![Edge { to: head.into(), word: String::new(), live: true }],
            model: Model::Backend(Box::new(backend)),
            ..of_pod(pod)
        };
        if replacement == Some(&pod.metadata.name) {
            item.state.note = t!("labels-view-replacement").into();
        }
        items.extend(with_labels(cx, item, selector, pod, pods.len()));
    }

    let table = listing("Pod", &key.namespace, &selector.selector.to_string());
    items.extend(dropped_item(Some(head), dropped, table));
    items
}

/// Returns the items for the Pods that don't match, and their labels.
fn other_items(cx: &DiagramContext<'_>, selector: &PodSelector, mut pods: Vec<&Pod>) -> Vec<Item> {
    let has_left =
        |pod: &Pod| selector.left_at(cx.world, pod).is_some() || is_released(cx, selector, pod);
    // Those that left come first, so that they are the last healthy Pods to be dropped.
    base::sort::by_cached_key(&mut pods, |pod| !has_left(pod));
    let dropped = truncate_pods(cx.world, &mut pods, PODS_MAX);

    let mut items = Vec::new();
    for pod in &pods {
        let backend = Backend { has_left: has_left(pod), ..Backend::default() };
        let mut item = Item { model: Model::Backend(Box::new(backend)), ..of_pod(pod) };
        if is_released(cx, selector, pod) {
            item.state.note = t!("labels-view-orphaned").into();
        }
        items.extend(with_labels(cx, item, selector, pod, pods.len()));
    }

    items.extend(dropped_item(None, dropped, listing("Pod", &cx.about.key.namespace, "")));
    items
}

/// Returns a Pod's item with its labels as tags, followed by their items unless the group is large.
fn with_labels(
    cx: &DiagramContext<'_>,
    item: Item,
    selector: &PodSelector,
    pod: &Pod,
    group_size: usize,
) -> Vec<Item> {
    let mut labels = selector.labels(pod, false);
    labels.prefer_changed(cx.world, pod);

    let mut items = if group_size <= LABELED_MAX { labels.items(&item) } else { Vec::new() };
    items.insert(0, Item { tags: labels.tags(), ..item });
    items
}

fn summary(
    cx: &DiagramContext<'_>,
    selector: &PodSelector,
    selection: &Selection,
    released: Option<&Pod>,
    is_replaced: bool,
) -> Answer {
    let count = selection.matching;
    let total = count + selection.others;
    let mark = if count == 0 { StatusIcon::NotReady } else { StatusIcon::Plain };

    let text = match selection.selector.as_str() {
        "" => t!("summary-labels-no-selector", name = cx.about.key.name),
        selector => t!("summary-labels-match", selector, count, total),
    };
    let why = if is_replaced { t!("labels-view-relabeled") } else { "" };
    let help = released.and_then(|pod| restore(cx, selector, pod));
    Answer { why: why.into(), help: Vec::from_iter(help), ..marked(mark, text) }
}

/// Returns the command that gives a Pod the first label that it needs to match again.
fn restore(cx: &DiagramContext<'_>, selector: &PodSelector, pod: &Pod) -> Option<Help> {
    let meta = &pod.metadata;
    let mut requirements = selector.selector.requirements().iter();
    let unmet = requirements.find(|it| !it.matches(meta.labels.get(it.key()).map(Str::as_str)))?;
    let key = unmet.key();
    let value = selector.selector.exact(unmet.key())?;

    let resource = cx.about.kind.to_ascii_lowercase();
    cx.tried(
        t!("labels-view-restore"),
        Repair::restore_label(&resource, &cx.about.key, pod, key, value),
    )
}
