//! The hops of one network request.

mod cause;
mod lookups;
mod service_state;
mod suggestion;
mod summary;
mod walk;

use std::sync::Arc;

use api::core::v1::Pod;
use base::Url;
use cluster::Command;
use cluster::decisions::{Decision, NetworkRequest, Position, Query, Topic};
use i18n::t;
use network::{HopKind, Origin, Outcome, Response};
use protocol::model::inside::request_path::{Part, Path};
use protocol::{Item, Model, StatusIcon};

use super::requests::items::{self, Items};
use super::requests::send::{Sender, Sending};
use super::requests::{Candidates, request_of};
use super::{Inside, Picture};
use crate::diagrams::Subject;
use crate::item::{fact, state};
use crate::subject::Addresses;
use walk::Walk;

/// The maximum number of characters of a URL that are sent for drawing.
const URL_MAX: usize = 120;

/// Builds the diagram.
pub fn draw(inside: &Inside<'_>) -> Picture {
    let steps = Query::all(Topic::Network).notable();
    let is_outdated = |decision: &Decision| {
        let walk = request_of(decision).map(|request| Walk::of(inside, decision, request));
        walk.is_some_and(|walk| walk.changed_service.is_some())
    };
    let own = Query::all(Topic::Network).by_user();
    let candidates = Candidates {
        own: if inside.cx.world.subject.is_request { own } else { to_subject(inside, own) },
        others: to_subject(inside, steps.clone()),
        is_outdated: &is_outdated,
    };

    let decision = candidates.choose(inside);
    let Some((shown, request)) = decision.as_deref().and_then(|it| Some((it, request_of(it)?)))
    else {
        return suggestion::picture(inside, steps);
    };

    let walk = Walk::of(inside, shown, request);
    let answer = summary::of(inside, &walk);
    let mut items = with_client(inside, walk, Part::Request);

    let success = last_success(inside, shown, request);
    if let Some((success, request)) = success.as_deref().and_then(|it| Some((it, request_of(it)?)))
    {
        let walk = Walk::of_last_success(inside, success, request);
        items.extend(with_client(inside, walk, Part::LastSuccess));
    }
    Picture { items, decision, ..Picture::new(answer, steps) }
}

/// Returns the Service or Ingress that the page's subject has led to.
fn destination<'a>(inside: &Inside<'a>) -> Option<&'a Subject> {
    inside.cx.world.subject.key.as_ref()?;
    inside.cx.wanted.filter(|wanted| matches!(wanted.kind, "Service" | "Ingress"))
}

/// Keeps the recent requests to the [`destination`], if there is one.
fn to_subject(inside: &Inside<'_>, query: Query) -> Query {
    /// Without a bound, a search that finds nothing would replay the whole run.
    const SEARCH_MAX: base::Duration = base::Duration::secs(60);

    let Some(destination) = destination(inside) else { return query };
    let addresses = Addresses::leading_to(inside.cx.world, destination);
    let recent = query.after(Position::start_of(inside.focused_at - SEARCH_MAX));
    recent.filter(format!("{addresses:?}"), move |decision| {
        request_of(decision).is_some_and(|request| {
            let namespace = request.pod.as_ref().map_or("", |pod| pod.namespace.as_str());
            addresses.contains(&request.url, namespace)
        })
    })
}

/// Returns the last success of the same client with the same URL, if a request has failed.
fn last_success(
    inside: &Inside<'_>,
    decision: &Decision,
    request: &NetworkRequest,
) -> Option<Arc<Decision>> {
    let pod = request.pod.clone();
    let url = request.url.clone();
    let description = format!("{url} from {pod:?}");
    let is_alike = move |other: &Decision| {
        request_of(other).is_some_and(|other| other.pod == pod && other.url == url)
    };

    // Programs can ask for any number of URLs, and a query for each would cost a replay.
    let successes = Query::all(Topic::Network).succeeded();
    let has_failed = decision.sort.has_failed;
    let success = if !decision.sort.is_from_user {
        inside.latest(successes.notable()).filter(|other| is_alike(other))
    } else if has_failed {
        inside.latest(successes.by_user().filter(description, is_alike))
    } else {
        None
    };
    success.filter(|success| has_failed && success.position < decision.position)
}

/// Returns the items of a path, after that of its client.
fn with_client(inside: &Inside<'_>, mut walk: Walk<'_>, part: fn(Path) -> Part) -> Vec<Item> {
    let decision = walk.decision;
    let request = walk.request;
    let (client, sending) = match &walk.forwarded_url {
        Some(url) => (
            items::external_client(items::outside_name(inside, decision)),
            Some(Sending::new(Sender::Terminal, url.clone())),
        ),
        None => (items::client(inside, decision, request), Sending::again(inside, request)),
    };

    let pod = request.pod.as_ref().and_then(|key| inside.cx.world.get::<Pod>(key));
    let node = if walk.forwarded_url.is_none() { pod.map(|pod| &pod.spec.node_name) } else { None };
    let url = walk.forwarded_url.clone().unwrap_or_else(|| request.url.clone());
    let trace = &request.trace;
    let path = Path {
        urls: url_forms(&url),
        node: node.map(|node| items::node_label(node)).unwrap_or_default(),
        is_sent: true,
        status: trace.http().map(|response| response.status),
        result: result(&request.trace),
        ..std::mem::take(&mut walk.path)
    };

    let mark = if decision.sort.has_failed { StatusIcon::Failed } else { StatusIcon::Ready };
    let word = trace.http().map_or_else(|| path.result.clone(), |_| trace.outcome.to_string());
    let mut facts = vec![fact("URL", url)];
    facts.extend(trace.outcome.error().map(|error| fact(t!("request-fact-error"), error)));
    let latency = format!("{} ms", trace.latency.as_millis().max(1));
    facts.push(fact(t!("request-fact-latency"), latency));

    let sending = if walk.is_last_success { None } else { sending };
    let handles = sending.iter().flat_map(|sending| handles(inside, sending)).collect();
    let model = Model::RequestPath(Box::new(part(path)));
    walk.add(Item { state: state(mark, word), facts, handles, model, ..client });

    // The client was added last.
    let Items(mut items) = walk.items;
    items.rotate_right(1);
    items
}

fn handles(inside: &Inside<'_>, sending: &Sending<'_>) -> Vec<protocol::Handle> {
    sending.url_handle(inside).into_iter().chain(sending.send_handle(inside)).collect()
}

/// Returns a URL in full, without its scheme, and as only its host.
fn url_forms(url: &str) -> Vec<String> {
    let url: String = url.chars().take(URL_MAX).collect();
    let parts = Url::parse(&url);
    let whole = if parts.path == "/" { url.trim_end_matches('/') } else { &url };
    let bare = whole.split_once("://").map_or(whole, |(_, rest)| rest);

    let first_label = parts.host.split('.').next().filter(|label| label.parse::<u8>().is_err());
    let mut forms = vec![whole, bare, parts.address, first_label.unwrap_or(parts.host)];
    forms.dedup();
    forms.into_iter().filter(|form| !form.is_empty()).map(String::from).collect()
}

/// Returns the reason phrase of the response, or the connection error in a few words.
fn result(trace: &network::Trace) -> String {
    let is_untrusted = trace.certificate().is_some_and(|(_, error)| error.is_some());
    match &trace.outcome {
        Outcome::Answered(Response::Http(response)) => response.reason(),
        Outcome::Answered(_) if trace.is_login_refused() => t!("path-result-login"),
        Outcome::Answered(_) => t!("path-result-connected"),
        Outcome::Refused(_) => t!("path-result-refused"),
        Outcome::Reset(_) if is_untrusted => t!("path-result-certificate"),
        Outcome::Reset(_) => t!("path-result-reset"),
        Outcome::ConnectTimeout(_) | Outcome::AnswerTimeout(_) => t!("path-result-timeout"),
        Outcome::Unresolved { .. } => t!("path-result-unresolved"),
    }
    .into()
}

/// Returns the URL that the user asked for, if `kubectl port-forward` carried the request.
///
/// The network sees such a request as one from the Pod to its own `localhost`. So this looks for
/// the local port in the user's command, and checks that it's forwarded to that Pod.
fn forwarded_url(
    inside: &Inside<'_>,
    decision: &Decision,
    request: &NetworkRequest,
) -> Option<String> {
    let (place, client) = request.trace.hops.iter().find_map(|hop| match &hop.what {
        HopKind::Arrive { place, client, .. } => Some((place, client)),
        _ => None,
    })?;
    if !client.is_loopback() || place.pod.is_none() || !decision.sort.is_from_user {
        return None;
    }
    if matches!(request.origin, Origin::Outside(_)) {
        return Some(request.url.clone());
    }

    let text = match items::command_before(inside, decision)? {
        (_, Command::Request { from, url }) if from.is_empty() => url.to_string(),
        (number, _) => {
            let invocations: Vec<_> = inside.cluster.invocations().of_command(number).collect();
            if invocations.iter().any(|invocation| invocation.kubectl_verb() == "exec") {
                return None;
            }
            invocations.iter().map(|invocation| invocation.words.join(" ") + " ").collect()
        }
    };
    let forward = request.pod.clone().map(|pod| (pod, place.at.port()));
    let mut ports = text.split(|c: char| !c.is_ascii_digit()).filter_map(|it| it.parse().ok());
    let port: u16 = ports.find(|port| inside.cluster.forwarded_port(*port) == forward)?;

    let url = Url::parse(&request.url);
    Some(format!("{}://localhost:{port}{}", url.scheme?, url.request_target()))
}
