//! Shows why a request from the Browser tab failed.

use api::core::v1::Pod;
use api::networking::v1::NetworkPolicy;
use api::selector::Selector;
use api::{Key as ObjectKey, Kind as _, Object};
use cluster::Cluster;
use diagnosis::Visit;
use i18n::t;
use network::{Outcome, Trace};
use protocol::{Choice, EXTERNAL_CLIENT, WebPage};
use viewmodel::{Source as _, key_of};

use super::client::Route;
use super::url::Url;
use crate::observe::source::ClusterSource;
use crate::run::Run;

/// Returns the HTTP status, or the connection error in a few words.
pub fn status(trace: &Trace) -> String {
    match &trace.outcome {
        Outcome::Answered(_) => return trace.outcome.to_string(),
        Outcome::Refused(_) => t!("browser-status-refused"),
        Outcome::Reset(_) => t!("browser-status-reset"),
        Outcome::ConnectTimeout(_) | Outcome::AnswerTimeout(_) => t!("browser-status-timeout"),
        Outcome::Unresolved { .. } => t!("browser-status-unresolved"),
    }
    .into()
}

/// Replaces a page with the error for redirects that don't end. The last `visited` URL redirects to
/// `next`.
pub fn too_many_redirects(page: &mut WebPage, visited: &[Url], next: &Url) {
    let all: Vec<&Url> = visited.iter().chain([next]).collect();
    let repeated = (1..all.len()).find(|index| all[..*index].contains(&all[*index]));
    let shown = &all[..=repeated.unwrap_or(visited.len())];
    let chain = shown.iter().map(ToString::to_string).collect::<Vec<_>>().join(" → ");

    if repeated.is_some() {
        page.status = t!("browser-status-redirect-loop").into();
        page.cause = t!("browser-cause-redirect-loop", chain);
    } else {
        page.status = t!("browser-status-redirects").into();
        page.cause = t!("browser-cause-redirects", count = super::REDIRECTS_MAX, chain);
    }
    page.ok = false;
    page.body = None;
}

/// Returns the cause of a failure and the object to inspect for it, or a warning about a successful
/// response. The text is empty if there is nothing to add to the response.
pub fn cause(run: &Run, route: &Route, trace: &Trace) -> (String, Option<Choice>) {
    let cluster = run.cluster();
    let visit = Visit { trace, is_external: route.from == EXTERNAL_CLIENT, host: &route.url.host };
    let (chain, dependencies) = diagnosis::of_visit(cluster, &visit);

    let Some(explanation) = diagnosis::explain(cluster, &chain) else {
        return (warning(cluster, route, trace).unwrap_or_default(), None);
    };
    let calls = dependencies.iter().map(|address| t!("browser-cause-dependency", address));
    let text = calls.chain([explanation.sentences()]).collect::<Vec<_>>().join(" ");

    let request = &chain[0];
    let object = request.follows.as_ref().or(request.inputs.first());
    let link = object.filter(|object| object.get(cluster).is_some()).map(|object| Choice {
        key: key_of(object.kind, &object.key),
        label: t!("browser-inspect", kind = object.kind.kind),
    });
    (text, link)
}

/// Says why a request that has succeeded here could fail for another client.
fn warning(cluster: &Cluster, route: &Route, trace: &Trace) -> Option<String> {
    if let Some((certificate, _)) = trace.certificate()
        && let Some(why) = certificate.fault(&route.url.host, cluster.now(), true)
    {
        return Some(t!("browser-cause-certificate", why));
    }

    let policy = bypassed_policy(cluster, route, trace)?;
    Some(t!("browser-cause-own-pod", policy = policy.name()))
}

/// Returns a NetworkPolicy that restricts who can reach the server, if the server was its own client.
fn bypassed_policy(cluster: &Cluster, route: &Route, trace: &Trace) -> Option<Object> {
    let (namespace, name) = trace.first_pod()?.clone();
    let key = ObjectKey::new(namespace, name);
    if route.from != key_of(Pod::INFO, &key) {
        return None;
    }

    let source = ClusterSource(cluster);
    let object = source.object(Pod::INFO, &key)?;
    let pod = object.get::<Pod>()?;
    let policies = source.select(NetworkPolicy::INFO, &key.namespace, &Selector::default());
    policies.into_iter().find(|object| {
        object.get::<NetworkPolicy>().is_some_and(|policy| policy.isolates(pod, "Ingress"))
    })
}
