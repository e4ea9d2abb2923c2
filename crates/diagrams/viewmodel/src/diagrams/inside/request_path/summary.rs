//! The one sentence about how a request went.

use i18n::t;
use network::Outcome;
use protocol::{Answer, StatusIcon};

use super::cause::Cause;
use super::walk::Walk;
use crate::diagrams::inside::Inside;
use crate::diagrams::marked;

/// Returns the summary.
pub fn of(inside: &Inside<'_>, walk: &Walk<'_>) -> Answer {
    if inside.pinned.is_none()
        && let Some(service) = &walk.changed_service
    {
        let text = t!("summary-path-changed", service = service.name);
        return marked(StatusIcon::NotReady, text);
    }

    if !walk.decision.sort.has_failed {
        return marked(StatusIcon::Ready, of_success(walk));
    }

    let unknown = Cause::new("unknown");
    marked(StatusIcon::Failed, of_failure(walk, walk.cause.as_ref().unwrap_or(&unknown)))
}

fn of_success(walk: &Walk<'_>) -> String {
    let server = &walk.server;
    // A connection without HTTP has no status.
    let status = walk.request.trace.http().map_or(0, |response| response.status);

    let has_status = status > 0;
    match &walk.service {
        _ if has_status && walk.cause.is_some() => t!("summary-path-hidden", status),
        _ if has_status && walk.has_controller && !walk.has_backend => {
            t!("summary-path-controller", status)
        }
        _ if server.is_empty() => t!("summary-path-succeeded").into(),
        _ if walk.has_backend => t!("summary-path-ingress", server, status),
        _ if walk.forwarded_url.is_some() => t!("summary-path-forwarded", server, status),
        Some(service) => t!("summary-path-service", service = service.name, server, status),
        None => t!("summary-path-direct", server, status),
    }
}

fn of_failure(walk: &Walk<'_>, cause: &Cause) -> String {
    let trace = &walk.request.trace;
    let effect = match (&trace.outcome, trace.http()) {
        _ if walk.is_cause_status => "none",
        (_, Some(_)) if walk.has_controller && !walk.has_backend => "controller",
        (_, Some(_)) => "status",
        (Outcome::Refused(_), _) => "refused",
        (Outcome::ConnectTimeout(_), _) => "timeout",
        (Outcome::Unresolved { .. }, _) if walk.path.stops.len() > 1 => "unresolved",
        _ => "none",
    };

    let status = trace.http().map_or(0, |response| response.status);
    let Cause { kind, subject, detail } = cause;
    t!("summary-path-failed", cause = kind, subject, detail, effect, status)
}
