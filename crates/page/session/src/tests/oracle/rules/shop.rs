//! The Shop diagram's summary, and the checks of its strip, its nodes' power and its lines.

use api::core::v1::{Pod, Service};
use diagram::Board;
use network::HopKind;
use protocol::model::shop::{CUSTOMERS, Flow, Part, Route, STRIP};
use protocol::{HandleKind, Item, Kind, Model, StatusIcon, View};

use crate::tests::oracle::claim::{Check, Claim, Rule, ensure};
use crate::tests::oracle::judge::State;

pub const RULES: &[Rule] = &[("summary-shop-ready", ready_pods)];

/// The number of dry runs through the Service in each state.
const ATTEMPTS: u32 = 3;

fn ready_pods(claim: &Claim<'_>) -> Check {
    // The focus is a Service, which need not exist, or else a namespace.
    let namespace = claim.about.and_then(|key| key.split('/').nth(1)).ok_or("it has no focus")?;
    claim.equals("namespace", namespace)?;

    let pods = claim.api.all("pod").filter(|pod| pod.namespace == namespace);
    claim.equals("ready", pods.filter(|pod| pod.is_active() && pod.is_ready()).count())
}

/// Checks the counts, and that the ticks are the latest of the counted requests.
pub fn strip(state: State<'_>, view: View, board: &Board) -> Check {
    if view != View::Shop {
        return Ok(());
    }
    let Some(Part::Strip(strip)) = board.item(STRIP).and_then(|item| part(item)) else {
        return Err("there is no strip".into());
    };

    let (all, failed) = state.cluster.asked();
    let is_same = (strip.counts.all, strip.counts.lost) == (all, failed);
    ensure(is_same, format_args!("{failed} of {all} have failed, and not {:?}", strip.counts))?;

    let latest = Vec::from_iter(state.cluster.latest_requests().map(|it| !it.has_failed()));
    ensure(strip.latest == latest, "the ticks aren't the latest requests")?;
    let failed_ticks = latest.iter().filter(|is_served| !**is_served).count() as u64;
    let has_all = latest.len() as u64 == all;
    ensure(!has_all || failed_ticks == failed, format_args!("{failed_ticks} ticks have failed"))
}

/// Checks that a node looks off exactly while it is, and then offers nothing that would hang.
pub fn power(state: State<'_>, view: View, board: &Board) -> Check {
    for node in board.items().filter(|item| view == View::Shop && item.kind == Kind::Node) {
        let is_on = state.cluster.has_power(&node.name);
        let looks_on = node.state.mark != StatusIcon::Off;
        ensure(is_on == looks_on, format_args!("the power of {} is {is_on}", node.name))?;

        let mut pods = board.children(Some(&node.key), Kind::Pod);
        let has_handle =
            node.handle(HandleKind::StartPod).is_some() || pods.any(|pod| pod.item.is_deletable);
        ensure(is_on || !has_handle, format_args!("{} is off, but has handles", node.name))?;
    }
    Ok(())
}

/// Checks that no green line leads to a machine without power, and that the Service has a line to
/// each Pod that its only customer's next request can be routed to.
pub fn lines(state: State<'_>, view: View, board: &Board) -> Check {
    let State { api, cluster, .. } = state;
    let all_routes = board.items().filter(|_| view == View::Shop).flat_map(|item| routes(item));
    for key in all_routes.filter(|it| it.flow == Flow::Served).filter_map(|it| it.to.as_ref()) {
        let object = api.get(key).ok_or_else(|| format!("{key} doesn't exist"))?;
        let is_on =
            object.kind != "pod" || cluster.has_power(&object.typed::<Pod>().spec.node_name);
        ensure(is_on, format_args!("{key} has no power, but a green line"))?;
    }

    let customers = board.item(CUSTOMERS).and_then(|item| part(item));
    let (Some(Part::Customers { senders: 1, routes: ways }), Some(key)) = (customers, &board.focus)
    else {
        return Ok(());
    };
    let (Some(item), Some(service)) = (board.item(key), api.get(key)) else { return Ok(()) };
    if ways.iter().all(|way| way.to.as_ref() != Some(key)) {
        return Ok(());
    }

    let ip = service.typed::<Service>().spec.cluster_ip.parse().ok();
    let requests = cluster.latest_requests().filter(|it| it.sent_to.map(|to| to.ip()) == ip);
    let Some((Some((namespace, name)), Some(to))) =
        requests.last().map(|it| (&it.from, it.sent_to))
    else {
        return Ok(());
    };

    for attempt in 0..ATTEMPTS {
        let trace =
            cluster.preview(&format!("{namespace}/{name}"), &format!("tcp://{to}"), attempt);
        let passage = trace.iter().flat_map(|trace| &trace.hops).find_map(|hop| match &hop.what {
            HopKind::Tables { passage, .. } => Some(passage),
            _ => None,
        });
        let Some(passage) = passage else { continue };
        ensure(passage.translated || routes(item).is_empty(), "the node's rules have no endpoint")?;

        let ip = passage.destination.ip().to_string();
        let mut pods = api.all("pod").filter(|it| it.namespace == service.namespace);
        let pod = pods.find(|pod| !pod.has_finished() && pod.typed::<Pod>().status.pod_ip == ip);
        if let Some(pod) = pod {
            let has_line = routes(item).iter().any(|route| route.to.as_ref() == Some(&pod.key));
            ensure(has_line, format_args!("a request goes to {}, which has no line", pod.key))?;
        }
    }
    Ok(())
}

fn part(item: &Item) -> Option<&Part> {
    match &item.model {
        Model::Shop(part) => Some(part),
        _ => None,
    }
}

fn routes(item: &Item) -> &[Route] {
    match part(item) {
        Some(Part::Customers { routes, .. } | Part::Service { routes }) => routes,
        _ => &[],
    }
}
