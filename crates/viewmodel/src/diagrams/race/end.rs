//! How a pod left, part by part, and which requests were lost meanwhile.
//!
//! Shown is the end of the pod that cost most requests in the latest round of endings, for as long as it took, or the
//! stretch that somebody has chosen.

use std::ops::Range;

use api::apps::v1::{DaemonSet, Deployment, StatefulSet};
use api::core::v1::{PodSpec, Service};
use api::object::Key;
use api::wire::Trigger;
use base::{BTreeMap, Duration, Instant, Str};
use i18n::t;
use network::IpAddr;
use protocol::{Answer, Edge, Help, Item, Kind, StatusIcon, TimeRange};

use super::{Among, ROUND, axis, seconds, stretch};
use crate::diagrams::{DiagramContext, Picture, Subject, help, in_namespace, marked, says};
use crate::item::{fact, key_of_part, of_object, of_pod, plain, short_name};
use crate::races::{Asked, Left, picks};

/// How much time is shown at least and at most, and how much of it before the pod was asked to go.
const WINDOW_MIN: Duration = Duration::secs(4);
const WINDOW: Duration = Duration::secs(10);
const BEFORE: Duration = Duration::secs(1);
/// So much is shown after the last step.
const AFTER: Duration = Duration::secs(2);
/// Answered requests are drawn together for so long.
const BIN: Duration = Duration::millis(200);
/// Lost requests that are drawn one by one.
const LOST_MAX: usize = 5_000;

/// The time that is shown.
pub(super) fn within(look: &DiagramContext<'_>, round: Option<&Round<'_>>) -> Range<Instant> {
    let chosen = round.map(|round| &round.within).or(look.races.stretch.as_ref());
    chosen.cloned().unwrap_or(look.now - WINDOW..look.now)
}

/// The requests to a Service in some time.
pub(super) fn asked<'a>(
    look: &DiagramContext<'a>,
    service: Option<&Service>,
    within: &Range<Instant>,
) -> Vec<&'a Asked> {
    let Some(key) = service.map(|service| Key::of(&service.metadata)) else { return Vec::new() };
    look.races.asked().filter(|asked| within.contains(&asked.at) && asked.service == key).collect()
}

/// Draws a round, or the requests alone where no pod left.
pub(super) fn draw(
    look: &DiagramContext<'_>,
    service: Option<&Service>,
    round: Option<Round<'_>>,
) -> Picture {
    let key = &service.map_or_else(|| look.about.key.clone(), |service| Key::of(&service.metadata));
    let within = within(look, round.as_ref());
    let (from, all) = (within.start, asked(look, service, &within));
    let ip = round.as_ref().and_then(|round| round.chosen.ip);
    let own = all.iter().copied().filter(|asked| ip.is_some() && asked.to == ip).collect();
    // Requests that were lost, but not with this pod, are shown all the same.
    let is_own = round.is_some() && lost(&own) > 0 || round.is_some() && lost(&all) == 0;
    let asked = if is_own { own } else { all.clone() };
    let mut head = match service {
        Some(service) => of_object(service, key),
        None => plain("lane/requests", Kind::Object, t!("pod-timeline-requests")),
    };
    head.spans = axis(&within, look.now);
    head.spans.extend(requests(from, &asked));
    head.facts = vec![
        // The layout reads the first fact.
        fact(
            t!("pod-timeline-fact-to"),
            if is_own { t!("pod-timeline-this-pod") } else { key.name.as_str() },
        ),
        fact(t!("pod-timeline-fact-succeeded"), (asked.len() - lost(&asked)).to_string()),
        fact(t!("pod-timeline-failed"), lost(&asked).to_string()),
    ];
    let Some(round) = round else {
        let length = seconds(within.end.since(from));
        let text = match (asked.len(), lost(&asked)) {
            (0, _) if look.races.stretch.is_some() => {
                t!("pod-timeline-no-changes", length)
            }
            (0, _) if service.is_none() => t!("pod-timeline-no-pods").into(),
            (0, _) => t!("pod-timeline-idle", name = key.name),
            (all, 0) => {
                t!("pod-timeline-all-succeeded", all, length)
            }
            (all, lost) => t!("pod-timeline-some-failed", lost, all),
        };
        let mark = if lost(&asked) > 0 { StatusIcon::Failed } else { StatusIcon::Plain };
        let help = end_one(look).into_iter().collect();
        let answer = Answer { help, ..marked(mark, text) };
        return Picture { items: vec![head], answer, ..Picture::default() };
    };
    // Once the last node knows, whoever answers is another pod.
    let moved = round.knows().filter(|at| {
        is_own && all.iter().any(|asked| asked.answered && asked.at > *at && asked.to != ip)
    });
    head.spans
        .extend(moved.map(|at| stretch(at, None, StatusIcon::Plain, t!("pod-timeline-rerouted"))));
    let mut items = lanes(look, &head.key, &round);
    items.extend(proxies(&head.key, from, &round));
    items.push(head);
    let answer = answer(look, &round, &asked, &all);
    Picture { items, answer, ..Picture::default() }
}

/// A command that ends a pod of the Service, so that there is something to see.
pub(super) fn end_one(look: &DiagramContext<'_>) -> Option<Help> {
    let key = Some(&look.about.key).filter(|_| look.about.kind == "Service")?;
    let mut ends = look.world.slices_of(key).flat_map(|slice| &slice.endpoints);
    let pod = &ends.find_map(|end| end.target_ref.as_ref()).filter(|to| to.kind == "Pod")?.name;
    let place = in_namespace(&key.namespace);
    Some(help(
        t!("pod-timeline-delete-pod"),
        format!("kubectl delete pod {pod}{place} --wait=false"),
    ))
}

/// How many of them got no answer.
fn lost(asked: &Vec<&Asked>) -> usize {
    asked.iter().filter(|asked| !asked.answered).count()
}

/// Pods that left one soon after the other.
pub(super) struct Round<'a> {
    /// The Service whose requests are shown.
    pub service: Option<&'a Service>,
    /// The time that is shown.
    pub within: Range<Instant>,
    /// Those that left.
    all: Vec<&'a Left>,
    /// The one whose end cost most requests.
    pub chosen: &'a Left,
    /// The nodes that asked the Service, and when each stopped sending to the chosen one, in this order.
    nodes: Vec<(Str, Option<Instant>)>,
}

impl<'a> Round<'a> {
    /// The latest one, or all that left in the stretch. Without a Service it finds one that led to the pod.
    pub fn last(
        look: &DiagramContext<'a>,
        service: Option<&'a Service>,
        among: Among<'_>,
    ) -> Option<Self> {
        let stretch = look.races.stretch.as_ref();
        let asked_for = |left: &&Left| {
            let (from, to) = (left.deleted.0, left.deleted.0 + left.took(look.now));
            among(&left.pod) && stretch.is_none_or(|all| from < all.end && to >= all.start)
        };
        let mut all: Vec<&Left> = look.races.left().filter(asked_for).collect();
        let pause = |two: &[&Left]| two[1].deleted.0.since(two[0].deleted.0) >= ROUND;
        if let Some(last) = all.windows(2).rposition(pause).filter(|_| stretch.is_none()) {
            all.drain(..=last);
        }
        let since = stretch.map_or(all.first()?.deleted.0, |stretch| stretch.start);
        let mut costs = BTreeMap::<IpAddr, usize>::new();
        for to in look.races.lost().filter(|asked| asked.at >= since).filter_map(|asked| asked.to) {
            *costs.entry(to).or_default() += 1;
        }
        let cost = |left: &Left| left.ip.and_then(|ip| costs.get(&ip)).copied().unwrap_or(0);
        let chosen = all.iter().rev().max_by_key(|left| cost(left)).copied()?;
        let nodes = |service: &Service| look.races.nodes(&Key::of(&service.metadata), chosen);
        let service = service.or_else(|| {
            let near = look.world.within::<Service>(&chosen.key.namespace).map(|(_, one)| one);
            near.filter(|one| picks(one, &chosen.pod)).min_by_key(|one| nodes(one).is_empty())
        });
        let nodes = service.map(nodes).unwrap_or_default().into_iter();
        let mut nodes: Vec<_> =
            nodes.map(|node| (node.clone(), chosen.known.get(&node).copied())).collect();
        base::sort::by_key(&mut nodes, |(_, known)| (known.is_none(), *known));
        let steps = nodes.iter().map(|(_, known)| *known).chain([chosen.closed.or(chosen.gone)]);
        let end = steps.map(|at| at.unwrap_or(look.now)).max().unwrap_or(look.now);
        let from = chosen.deleted.0 - BEFORE;
        let within = stretch.cloned().unwrap_or_else(|| from..from + whole(end.since(from)));
        Some(Round { service, within, all, chosen, nodes })
    }

    /// When the last node stopped sending to the pod; none as long as one does.
    fn knows(&self) -> Option<Instant> {
        self.nodes.last().and_then(|(_, known)| *known)
    }
}

/// The whole seconds that show a story of this length to its end.
fn whole(story: Duration) -> Duration {
    let seconds = Duration::secs((story + AFTER).as_secs_f64().ceil() as i64);
    seconds.max(WINDOW_MIN).min(WINDOW)
}

/// The requests: answered ones that came together as one, and each that was lost.
fn requests(from: Instant, asked: &[&Asked]) -> Vec<TimeRange> {
    let mut bins = BTreeMap::<i64, (Instant, usize)>::new();
    for asked in asked.iter().filter(|asked| asked.answered) {
        bins.entry(asked.at.since(from).0 / BIN.0).or_insert((asked.at, 0)).1 += 1;
    }
    let answered = bins.into_values().map(|(at, number)| {
        stretch(at, Some(at + BIN), StatusIcon::Ready, t!("pod-timeline-request-count", number))
    });
    let lost = asked.iter().filter(|asked| !asked.answered).take(LOST_MAX);
    answered
        .chain(
            lost.map(|asked| {
                stretch(asked.at, None, StatusIcon::Failed, t!("pod-timeline-failed"))
            }),
        )
        .collect()
}

/// What the pod, its kubelet and the control plane did.
fn lanes(look: &DiagramContext<'_>, head: &str, round: &Round<'_>) -> Vec<Item> {
    let (left, begin) = (round.chosen, round.within.start);
    let (deleted, revision) = left.deleted;
    let part = |kind: Kind, name: &str, node: &str, label: &str| Item {
        parent: Some(head.to_owned()),
        ..plain(&key_of_part(name, node), kind, label)
    };
    let mut pod = Item { parent: Some(head.to_owned()), ..of_pod(&left.pod) };
    pod.state.note = match round.all.len() {
        1 => t!("pod-timeline-pod").into(),
        all => t!("pod-timeline-one-of", all),
    };
    let open = left.closed.or(left.gone);
    pod.spans.push(stretch(begin, open, StatusIcon::Ready, t!("pod-timeline-serving")));
    pod.spans
        .extend(open.map(|at| stretch(at, None, StatusIcon::Failed, t!("pod-timeline-stopped"))));
    let mut kubelet = part(Kind::Kubelet, "kubelet", &left.pod.spec.node_name, "kubelet");
    kubelet.name = left.pod.spec.node_name.to_string();
    let waits = left.asked.filter(|at| at.since(deleted) > Duration::millis(300));
    if waits.is_some() {
        kubelet.spans.push(stretch(
            deleted,
            waits,
            StatusIcon::Pending,
            t!("pod-timeline-pre-stop"),
        ));
    }
    kubelet.spans.extend(
        left.asked.map(|at| stretch(at, None, StatusIcon::Plain, t!("pod-timeline-sigterm"))),
    );
    let mut server = part(Kind::ApiServer, "kube-apiserver", "", t!("pod-timeline-api-server"));
    let by = look.facts.write(revision).map(|write| write.actor).unwrap_or_default();
    let word = if by.is_empty() {
        t!("pod-timeline-deleted").into()
    } else {
        t!("pod-timeline-deleted-by", by)
    };
    server.spans.push(stretch(deleted, None, StatusIcon::Plain, word));
    let mut endpoints =
        part(Kind::ControllerManager, "kube-controller-manager", "", "EndpointSlice");
    if let Some((at, revision)) = left.off {
        let word = match round.nodes.len() {
            0 => t!("pod-timeline-endpoint-removed"),
            _ => t!("pod-timeline-endpoint-removed-lag"),
        };
        endpoints.spans.push(stretch(at, None, StatusIcon::Plain, word));
        // The ledger says whether that was for this pod.
        let because = look.facts.write(revision).and_then(|write| match write.trigger {
            Trigger::Revision(earlier) => look.facts.write(earlier),
            _ => None,
        });
        let live = because.is_some_and(|write| write.key == left.key);
        endpoints.ties.push(Edge { to: server.key.clone(), word: String::new(), live });
    }
    vec![pod, kubelet, server, endpoints]
}

/// The rules of the nodes: to whom they send. Of many nodes the first and the last to know tell the story.
fn proxies(head: &str, from: Instant, round: &Round<'_>) -> Vec<Item> {
    let all = &round.nodes;
    let many = all.len() > 2;
    let shown = all.iter().take(1).chain(all.last().filter(|_| all.len() > 1));
    let items = shown.enumerate().map(|(i, (node, known))| {
        let mut item = Item {
            parent: Some(head.to_owned()),
            name: node.to_string(),
            ..plain(&key_of_part("kube-proxy", node), Kind::KubeProxy, "kube-proxy")
        };
        if many && known.is_some() {
            item.state.note =
                if i == 0 { t!("pod-timeline-first-node") } else { t!("pod-timeline-last-node") }
                    .into();
        }
        item.spans.push(stretch(from, *known, StatusIcon::NotReady, t!("pod-timeline-old-rules")));
        item.spans.extend(
            known.map(|at| stretch(at, None, StatusIcon::Ready, t!("pod-timeline-new-rules"))),
        );
        item
    });
    items.collect()
}

/// What the end of the pod cost, and why. `asked` are the requests that are shown, `all` those of the time.
fn answer(
    look: &DiagramContext<'_>,
    round: &Round<'_>,
    asked: &Vec<&Asked>,
    all: &[&Asked],
) -> Answer {
    let left = round.chosen;
    let who = short_name(&left.pod);
    let Some(closed) = left.closed.or(left.gone) else {
        return says(t!("pod-timeline-terminating", pod = who));
    };
    if all.is_empty() {
        return says(t!("pod-timeline-terminated", pod = who));
    }
    let knows = round.knows();
    let late = knows.map_or(Duration::ZERO, |at| at.since(closed)).max(Duration::ZERO);
    let lost = lost(asked);
    if lost == 0 {
        let ahead = (knows.is_some() || round.nodes.is_empty()) && late == Duration::ZERO;
        let text = if ahead {
            t!("pod-timeline-none-failed")
        } else {
            t!("pod-timeline-none-failed-by-luck")
        };
        return marked(StatusIcon::Ready, text);
    }
    let gone = asked.iter().any(|one| !one.answered && one.to.is_some() && one.to == left.ip);

    let text = match (gone, knows) {
        (false, _) => t!("pod-timeline-failed-elsewhere", lost),
        (_, None) => t!("pod-timeline-failed-stale", lost),
        _ => t!("pod-timeline-failed-late", lost, seconds = seconds(late)),
    };
    let others = all.iter().filter(|one| {
        let to_other = |other: &&Left| other.ip != left.ip && other.ip == one.to;
        !one.answered && one.to.is_some() && round.all.iter().any(to_other)
    });
    let why = match others.count() {
        0 => String::new(),
        more => t!("pod-timeline-failed-others", more),
    };
    let cure = if gone { wait(look, left) } else { None };
    Answer { why, help: cure.into_iter().collect(), ..marked(StatusIcon::Failed, text) }
}

/// A command that lets the pods of a workload wait before they close; none where they do.
fn wait(look: &DiagramContext<'_>, left: &Left) -> Option<Help> {
    let mut top = Subject { kind: "Pod", key: left.key.clone() };
    // The pod may be gone: what owned it is told by what it said itself.
    let owner = left.pod.metadata.owner_references.iter().find(|o| o.controller == Some(true))?;
    let kind = api::KINDS.iter().find(|info| owner.kind == info.kind)?.kind;
    top = Subject { kind, key: Key::new(top.key.namespace, owner.name.clone()) };
    while let Some(owner) = look.world.controller(&top) {
        top = owner;
    }
    let spec: &PodSpec = match top.kind {
        "Deployment" => &look.world.get::<Deployment>(&top.key)?.spec.template.spec,
        "StatefulSet" => &look.world.get::<StatefulSet>(&top.key)?.spec.template.spec,
        "DaemonSet" => &look.world.get::<DaemonSet>(&top.key)?.spec.template.spec,
        _ => return None,
    };
    let container = spec.containers.first()?;
    if container.lifecycle.as_ref().is_some_and(|lifecycle| lifecycle.pre_stop.is_some()) {
        return None;
    }
    // The wait counts against the grace.
    let short = spec.termination_grace_period_seconds.is_some_and(|seconds| seconds < 10);
    let grace = if short { "\"terminationGracePeriodSeconds\":30," } else { "" };
    let hook = "{\"preStop\":{\"sleep\":{\"seconds\":5}}}";
    let change = format!(
        "{{\"spec\":{{\"template\":{{\"spec\":{{{grace}\"containers\":[{{\"name\":\"{}\",\"lifecycle\":{hook}}}]}}}}}}}}",
        container.name
    );
    let place = in_namespace(&top.key.namespace);
    let line =
        format!("kubectl patch {} {}{place} -p '{change}'", top.kind.to_lowercase(), top.key.name);
    Some(help(t!("pod-timeline-add-pre-stop"), line))
}
