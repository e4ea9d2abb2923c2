//! The timeline of a Pod's termination, with a lane per component and the requests that failed
//! meanwhile.
//!
//! It shows the termination with the most failed requests in the latest batch, or in the selected
//! time range.

use std::ops::Range;

use api::apps::v1::{DaemonSet, Deployment, StatefulSet};
use api::core::v1::{Pod, PodSpec, Service};
use api::object::Key;
use api::wire::Trigger;
use base::{BTreeMap, Duration, Instant, Str};
use diagnosis::fixes::Repair;
use i18n::t;
use network::IpAddr;
use protocol::{Answer, Edge, Help, Item, Kind, StatusIcon, TimeRange};

use super::{BATCH_GAP, PodFilter, axis, seconds, span};
use crate::diagrams::{DiagramContent, DiagramContext, Subject, help, in_namespace, marked, says};
use crate::item::{component_key, fact, of_deleted_pod, of_object, of_pod, plain, short_name};
use crate::pod_lifecycles::{Asked, Termination, picks};

/// The minimum and maximum length of the visible range, and the margin before the deletion.
const WINDOW_MIN: Duration = Duration::secs(4);
const WINDOW_MAX: Duration = Duration::secs(10);
const MARGIN_BEFORE: Duration = Duration::secs(1);
/// The margin after the last step.
const MARGIN_AFTER: Duration = Duration::secs(2);
/// Successful requests are grouped into bins of this length.
const BIN: Duration = Duration::millis(200);
/// The maximum number of failed requests drawn.
const FAILED_MAX: usize = 5_000;
/// A longer time between the deletion and SIGTERM is drawn as a preStop hook.
const PRE_STOP_MIN: Duration = Duration::millis(300);

/// Returns the visible time range.
pub(super) fn within(cx: &DiagramContext<'_>, batch: Option<&Batch<'_>>) -> Range<Instant> {
    let chosen = batch.map(|batch| &batch.within).or(cx.pod_lifecycles.stretch.as_ref());
    chosen.cloned().unwrap_or((cx.now - WINDOW_MAX).max(Instant::START)..cx.now)
}

/// Returns the requests to a Service in a time range.
pub(super) fn requests_to<'a>(
    cx: &DiagramContext<'a>,
    service: Option<&Service>,
    within: &Range<Instant>,
) -> Vec<&'a Asked> {
    let Some(key) = service.map(|service| Key::of(&service.metadata)) else { return Vec::new() };
    cx.pod_lifecycles
        .requests()
        .filter(|asked| within.contains(&asked.at) && asked.service == key)
        .collect()
}

/// Builds the timeline of a batch of terminations, or of the requests alone if there is none.
pub(super) fn draw(
    cx: &DiagramContext<'_>,
    service: Option<&Service>,
    batch: Option<Batch<'_>>,
) -> DiagramContent {
    let key = &service.map_or_else(|| cx.about.key.clone(), |service| Key::of(&service.metadata));
    let within = within(cx, batch.as_ref());
    let from = within.start;
    let to_service = requests_to(cx, service, &within);
    let ip = batch.as_ref().and_then(|batch| batch.chosen.ip);
    let to_pod: Vec<&Asked> =
        to_service.iter().copied().filter(|asked| ip.is_some() && asked.to == ip).collect();

    // If only requests to other Pods failed, show all of the Service's requests.
    let shows_pod =
        batch.is_some() && (count_failed(&to_pod) > 0 || count_failed(&to_service) == 0);
    let asked = if shows_pod { to_pod } else { to_service.clone() };

    let mut head = match service {
        Some(service) => of_object(service, key),
        None => plain("lane/requests", Kind::Object, t!("pod-timeline-requests")),
    };
    let target = if shows_pod { t!("pod-timeline-this-pod") } else { key.name.as_str() };
    head.model = axis(&within, cx.now, target);
    head.spans = request_spans(from, &asked);
    head.facts = vec![
        fact(t!("pod-timeline-fact-to"), target),
        fact(t!("pod-timeline-fact-succeeded"), (asked.len() - count_failed(&asked)).to_string()),
        fact(t!("pod-timeline-failed"), count_failed(&asked).to_string()),
    ];

    let Some(batch) = batch else {
        let length = seconds(within.end.since(from));
        let answer = match (asked.len(), &cx.pod_lifecycles.stretch) {
            (0, Some(_)) => says(t!("summary-timeline-quiet", length)),
            (0, None) => says(t!("summary-timeline-idle")),
            _ => count_requests(&asked, &within),
        };
        let help = end_one(cx).into_iter().collect();
        let answer = Answer { help, ..answer };
        return DiagramContent { items: vec![head], answer, ..DiagramContent::default() };
    };

    // Once the last node has updated its rules, responses come from other Pods.
    let rerouted_at = batch.rules_updated().filter(|at| {
        shows_pod
            && to_service.iter().any(|asked| asked.answered && asked.at > *at && asked.to != ip)
    });
    head.spans.extend(
        rerouted_at.map(|at| span(at, None, StatusIcon::Plain, t!("pod-timeline-rerouted"))),
    );

    let mut items = lanes(cx, &head.key, &batch);
    items.extend(proxies(&head.key, from, &batch));
    items.push(head);
    let answer = answer(cx, &batch, &asked, &to_service);
    DiagramContent { items, answer, ..DiagramContent::default() }
}

/// Suggests deleting one of the Service's Pods, to produce a termination to look at.
pub(super) fn end_one(cx: &DiagramContext<'_>) -> Option<Help> {
    if cx.about.kind != "Service" {
        return None;
    }

    let key = &cx.about.key;
    let ends = cx.world.slices_of(key).flat_map(|slice| &slice.endpoints);
    let mut pods = ends.filter_map(|end| end.target_ref.as_ref()).filter(|to| to.kind == "Pod");

    // An endpoint can outlast its Pod.
    let exists = |name| cx.world.object("Pod", &Key::new(key.namespace.clone(), name)).is_some();
    let pod = &pods.find(|pod| exists(pod.name.clone()))?.name;
    let place = in_namespace(&key.namespace);
    Some(help(
        t!("pod-timeline-delete-pod"),
        format!("kubectl delete pod {pod}{place} --wait=false"),
    ))
}

/// Returns the number of failed requests.
fn count_failed(asked: &[&Asked]) -> usize {
    asked.iter().filter(|asked| !asked.answered).count()
}

/// A batch of Pods that terminated in quick succession.
pub(super) struct Batch<'a> {
    /// The Service whose requests are shown.
    pub service: Option<&'a Service>,
    /// The visible time range.
    pub within: Range<Instant>,
    /// All terminations in the batch.
    all: Vec<&'a Termination>,
    /// The termination with the most failed requests.
    pub chosen: &'a Termination,
    /// The Service's client nodes, sorted by the time at which each stopped routing to the chosen
    /// Pod.
    nodes: Vec<(Str, Option<Instant>)>,
}

impl<'a> Batch<'a> {
    /// Returns the latest batch, or all terminations in the selected time range. If `service` is
    /// `None`, finds a Service that selects the Pod.
    pub fn last(
        cx: &DiagramContext<'a>,
        service: Option<&'a Service>,
        among: PodFilter<'_>,
    ) -> Option<Self> {
        let stretch = cx.pod_lifecycles.stretch.as_ref();
        let is_selected = |termination: &&Termination| {
            let from = termination.deleted.0;
            let to = termination.deleted.0 + termination.took(cx.now);
            among(&termination.pod)
                && stretch.is_none_or(|range| from < range.end && to >= range.start)
        };
        let mut all: Vec<&Termination> = cx.pod_lifecycles.left().filter(is_selected).collect();

        let is_gap =
            |pair: &[&Termination]| pair[1].deleted.0.since(pair[0].deleted.0) >= BATCH_GAP;
        if stretch.is_none()
            && let Some(last) = all.windows(2).rposition(is_gap)
        {
            all.drain(..=last);
        }

        let since = stretch.map_or(all.first()?.deleted.0, |stretch| stretch.start);
        let mut failures = BTreeMap::<IpAddr, usize>::new();
        for to in cx
            .pod_lifecycles
            .failed_requests()
            .filter(|asked| asked.at >= since)
            .filter_map(|asked| asked.to)
        {
            *failures.entry(to).or_default() += 1;
        }
        let failures_of = |termination: &Termination| {
            termination.ip.and_then(|ip| failures.get(&ip)).copied().unwrap_or(0)
        };
        let chosen =
            all.iter().rev().max_by_key(|termination| failures_of(termination)).copied()?;

        let nodes =
            |service: &Service| cx.pod_lifecycles.nodes(&Key::of(&service.metadata), chosen);
        let service = service.or_else(|| {
            let near =
                cx.world.within::<Service>(&chosen.key.namespace).map(|(_, candidate)| candidate);
            near.filter(|candidate| picks(candidate, &chosen.pod))
                .min_by_key(|candidate| nodes(candidate).is_empty())
        });
        let nodes = service.map(nodes).unwrap_or_default().into_iter();
        let mut nodes: Vec<_> =
            nodes.map(|node| (node.clone(), chosen.rules_updated.get(&node).copied())).collect();
        base::sort::by_key(&mut nodes, |(_, updated_at)| (updated_at.is_none(), *updated_at));

        let steps =
            nodes.iter().map(|(_, updated_at)| *updated_at).chain([chosen.closed.or(chosen.gone)]);
        let end = steps.map(|at| at.unwrap_or(cx.now)).max().unwrap_or(cx.now);
        let from = chosen.deleted.0 - MARGIN_BEFORE;
        let within =
            stretch.cloned().unwrap_or_else(|| from..from + window_length(end.since(from)));
        Some(Batch { service, within, all, chosen, nodes })
    }

    /// Returns the time at which the last node stopped routing to the Pod, or `None` if one still
    /// does.
    fn rules_updated(&self) -> Option<Instant> {
        self.nodes.last().and_then(|(_, updated_at)| *updated_at)
    }
}

/// Returns the length of the visible range for a termination of this duration, in whole seconds.
fn window_length(story: Duration) -> Duration {
    let seconds = Duration::secs((story + MARGIN_AFTER).as_secs_f64().ceil() as i64);
    seconds.max(WINDOW_MIN).min(WINDOW_MAX)
}

/// Returns the spans for requests: one per bin of successes, and one per failure.
fn request_spans(from: Instant, asked: &[&Asked]) -> Vec<TimeRange> {
    let mut bins = BTreeMap::<i64, (Instant, usize)>::new();
    for asked in asked.iter().filter(|asked| asked.answered) {
        bins.entry(asked.at.since(from).0 / BIN.0).or_insert((asked.at, 0)).1 += 1;
    }
    let answered = bins.into_values().map(|(at, number)| {
        span(at, Some(at + BIN), StatusIcon::Ready, t!("pod-timeline-request-count", number))
    });
    let failed = asked.iter().filter(|asked| !asked.answered).take(FAILED_MAX);
    let failed =
        failed.map(|asked| span(asked.at, None, StatusIcon::Failed, t!("pod-timeline-failed")));
    answered.chain(failed).collect()
}

/// Returns the lanes of the Pod, its kubelet, the API server and the EndpointSlice controller.
fn lanes(cx: &DiagramContext<'_>, head: &str, batch: &Batch<'_>) -> Vec<Item> {
    let termination = batch.chosen;
    let begin = batch.within.start;
    let (deleted, revision) = termination.deleted;
    let lane = |kind: Kind, name: &str, node: &str, label: &str| Item {
        parent: Some(head.to_owned()),
        ..plain(&component_key(name, node), kind, label)
    };

    let pod = match termination.gone {
        Some(_) => of_deleted_pod(cx.world, &termination.pod),
        None => of_pod(&termination.pod),
    };
    let mut pod = Item { parent: Some(head.to_owned()), is_deletable: false, ..pod };
    pod.state.note = match batch.all.len() {
        1 => String::new(),
        all => t!("pod-timeline-one-of", all),
    };
    let stopped_at = termination.closed.or(termination.gone);
    let (mark, word) = if termination.pod.is_ready() {
        (StatusIcon::Ready, t!("pod-timeline-serving"))
    } else {
        (StatusIcon::NotReady, t!("pod-timeline-not-ready"))
    };
    pod.spans.push(span(begin, stopped_at, mark, word));
    pod.spans.extend(
        stopped_at.map(|at| span(at, None, StatusIcon::Failed, t!("pod-timeline-stopped"))),
    );

    let mut kubelet = lane(Kind::Kubelet, "kubelet", &termination.pod.spec.node_name, "kubelet");
    kubelet.name = termination.pod.spec.node_name.to_string();
    let pre_stop_end = termination.asked.filter(|at| at.since(deleted) > PRE_STOP_MIN);
    if pre_stop_end.is_some() {
        kubelet.spans.push(span(
            deleted,
            pre_stop_end,
            StatusIcon::Pending,
            t!("pod-timeline-pre-stop"),
        ));
    }
    kubelet.spans.extend(
        termination.asked.map(|at| span(at, None, StatusIcon::Plain, t!("pod-timeline-sigterm"))),
    );

    let mut server = lane(Kind::ApiServer, "kube-apiserver", "", t!("pod-timeline-api-server"));
    let by = cx.facts.write(revision).map(|write| write.actor).unwrap_or_default();
    let word = if by.is_empty() {
        t!("pod-timeline-deleted").into()
    } else {
        t!("pod-timeline-deleted-by", by)
    };
    server.spans.push(span(deleted, None, StatusIcon::Plain, word));

    let mut endpoints =
        lane(Kind::ControllerManager, "kube-controller-manager", "", "EndpointSlice");
    if let Some((at, revision)) = termination.endpoint_removed {
        let word = match batch.nodes.len() {
            0 => t!("pod-timeline-endpoint-removed"),
            _ => t!("pod-timeline-endpoint-removed-lag"),
        };
        endpoints.spans.push(span(at, None, StatusIcon::Plain, word));
        // The recorded cause shows whether this Pod triggered the update.
        let cause = cx.facts.write(revision).and_then(|write| match write.trigger {
            Trigger::Revision(earlier) => cx.facts.write(earlier),
            _ => None,
        });
        let live = cause.is_some_and(|write| write.key == termination.key);
        endpoints.edges.push(Edge { to: server.key.clone(), word: String::new(), live });
    }

    vec![pod, kubelet, server, endpoints]
}

/// Returns the kube-proxy lanes: those of the first and the last node to update their rules.
fn proxies(head: &str, from: Instant, batch: &Batch<'_>) -> Vec<Item> {
    let all = &batch.nodes;
    let has_hidden = all.len() > 2;
    let last = if all.len() > 1 { all.last() } else { None };
    let shown = all.first().into_iter().chain(last);
    let items = shown.enumerate().map(|(index, (node, updated_at))| {
        let mut item = Item {
            parent: Some(head.to_owned()),
            name: node.to_string(),
            ..plain(&component_key("kube-proxy", node), Kind::KubeProxy, "kube-proxy")
        };
        if has_hidden && updated_at.is_some() {
            item.state.note = if index == 0 {
                t!("pod-timeline-first-node")
            } else {
                t!("pod-timeline-last-node")
            }
            .into();
        }
        item.spans.push(span(
            from,
            *updated_at,
            StatusIcon::NotReady,
            t!("pod-timeline-old-rules"),
        ));
        item.spans.extend(
            updated_at.map(|at| span(at, None, StatusIcon::Ready, t!("pod-timeline-new-rules"))),
        );
        item
    });
    items.collect()
}

/// Summarizes requests whose outcome no termination explains.
fn count_requests(asked: &[&Asked], within: &Range<Instant>) -> Answer {
    let all = asked.len();
    let lost = count_failed(asked);
    let length = seconds(within.end.since(within.start));
    let mark = if lost > 0 { StatusIcon::Failed } else { StatusIcon::Plain };
    marked(mark, t!("summary-timeline-requests", all, lost, length))
}

/// Summarizes how many requests failed, and why. `asked` holds the requests shown, and `all` every
/// request in the range.
fn answer(cx: &DiagramContext<'_>, batch: &Batch<'_>, asked: &[&Asked], all: &[&Asked]) -> Answer {
    let termination = batch.chosen;
    let pod = short_name(&termination.pod);
    let closed = if all.is_empty() { None } else { termination.closed.or(termination.gone) };
    let Some(closed) = closed else {
        // A node that is cut off or powered off never reports that a container has stopped.
        let stored = cx.world.get::<Pod>(&termination.key);
        let exists = stored.is_some_and(|it| it.metadata.uid == termination.pod.metadata.uid);
        let state = if exists { "terminating" } else { "gone" };
        return says(t!("summary-timeline-deleted", pod, state));
    };

    let is_late = |request: &&&Asked| {
        !request.answered
            && request.to.is_some()
            && request.to == termination.ip
            && request.at >= closed
    };
    let lost_late = asked.iter().filter(is_late).count();
    let text = match (batch.rules_updated(), count_failed(asked)) {
        (Some(at), 0) if at <= closed => {
            return marked(StatusIcon::Ready, t!("summary-timeline-in-time"));
        }
        (Some(_), 0) => return marked(StatusIcon::Ready, t!("summary-timeline-luck")),
        (Some(at), _) if at > closed && lost_late > 0 => {
            t!("summary-timeline-late", lost = lost_late, seconds = seconds(at.since(closed)))
        }
        (None, _) if lost_late > 0 => t!("summary-timeline-stale", lost = lost_late),
        (Some(_) | None, _) => return count_requests(all, &batch.within),
    };

    let others = all.iter().filter(|request| {
        let to_other = |other: &&Termination| other.ip != termination.ip && other.ip == request.to;
        !request.answered && request.to.is_some() && batch.all.iter().any(to_other)
    });
    let why = match others.count() {
        0 => String::new(),
        more => t!("pod-timeline-failed-others", more),
    };
    Answer {
        why,
        help: add_pre_stop(cx, termination).into_iter().collect(),
        ..marked(StatusIcon::Failed, text)
    }
}

/// Suggests adding a preStop sleep to the Pod's workload, unless it already has a preStop hook.
fn add_pre_stop(cx: &DiagramContext<'_>, termination: &Termination) -> Option<Help> {
    // The Pod may no longer exist, so read the owner from the recorded copy.
    let owner = termination.pod.metadata.controller()?;
    let kind = api::KINDS.iter().find(|info| owner.kind == info.kind)?.kind;
    let mut top =
        Subject { kind, key: Key::new(termination.key.namespace.clone(), owner.name.clone()) };
    while let Some(owner) = cx.world.controller(&top) {
        top = owner;
    }

    let spec: &PodSpec = match top.kind {
        "Deployment" => &cx.world.get::<Deployment>(&top.key)?.spec.template.spec,
        "StatefulSet" => &cx.world.get::<StatefulSet>(&top.key)?.spec.template.spec,
        "DaemonSet" => &cx.world.get::<DaemonSet>(&top.key)?.spec.template.spec,
        _ => return None,
    };
    let repair = Repair::add_pre_stop(&top.kind.to_lowercase(), &top.key, spec)?;
    cx.tried(t!("pod-timeline-add-pre-stop"), repair)
}
