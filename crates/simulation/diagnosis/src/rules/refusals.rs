//! Follows the record of a refused request to the field, mount or variable behind it.

mod files;
mod logins;
mod outdated;
mod ports;
mod routes;
mod sentences;

use api::{Key, Object};
use cluster::Cluster;
use network::{Outcome, Refusal, Trace};

use super::containers::ContainerRef;
use super::requests::pod_at;
use crate::{Cause, Finding};
pub use files::behind_probe;
pub use outdated::{has_unrepaired_failure, is_outdated, is_unrepaired};
pub use routes::routing;

/// Says what a server looked for and what it found, if it refused the request.
pub fn describe_refusal(cluster: &Cluster, trace: &Trace) -> Option<String> {
    let sentence = sentences::of(cluster, trace)?;
    let server = trace.place.as_ref().and_then(|place| place.pod.clone());
    let server = server.map(|(namespace, name)| Key::new(namespace, name)).unwrap_or_default();
    Some(crate::hide_secrets(cluster, &sentence, &server))
}

/// Returns the container that serves the port which a request reached.
fn server_in<'a>(cluster: &Cluster, pod: &'a Object, trace: &Trace) -> Option<ContainerRef<'a>> {
    let port = trace.place.as_ref()?.at.port();
    ContainerRef::all(pod.get()?).find(|it| it.process(cluster).is_some_and(|it| it.serves(port)))
}

/// Completes a finding that has what the hops of a failed request show. `client` is the Pod that sent it.
pub fn explain(
    cluster: &Cluster,
    trace: &Trace,
    client: Option<&Object>,
    finding: Finding,
) -> Finding {
    if matches!(finding.cause, Cause::Denied { .. } | Cause::ClosedPort { .. }) {
        return finding;
    }

    let pod = trace.place.as_ref().and_then(|place| pod_at(cluster, place));
    if let Outcome::Refused(to) = trace.outcome
        && trace.place.as_ref().is_none_or(|place| place.pod.is_none())
    {
        return ports::outside_of_pods(cluster, trace, to, &finding).unwrap_or(finding);
    }
    if let Some(finding) = routes::wrong_path(cluster, trace, &finding) {
        return finding;
    }

    let Some(refusal) = trace.refusal.as_deref() else { return finding };
    let finding = match describe_refusal(cluster, trace) {
        Some(sentence) => finding.caused_by(Cause::Refusal(sentence)),
        None => finding,
    };
    let server = pod.as_ref().and_then(|pod| server_in(cluster, pod, trace));

    match (refusal, &server) {
        (
            Refusal::NoFile { .. } | Refusal::NoIndex { .. } | Refusal::Unreadable { .. },
            Some(server),
        ) => {
            let origin = files::origin(cluster, server, refusal).unwrap_or_default();
            Finding { follows: None, ..finding.traced_to(&origin) }
        }
        (Refusal::Login { user, error, is_outdated }, Some(server)) => {
            let login = logins::Login { user, error, is_outdated: *is_outdated };
            Finding { follows: None, ..finding.traced_to(&login.origin(cluster, client, server)) }
        }
        _ => routes::explain(cluster, trace, refusal, finding),
    }
}
