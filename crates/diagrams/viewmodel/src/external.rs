//! External requests in the cluster diagram: their client item, and their paths through nodes and
//! Pods.

use i18n::t;
use network::{HopKind, Outcome, Response, Trace};
use protocol::{Item, Key, Kind, Pulse, StatusIcon, Tone};

use crate::item::{plain, state};

/// The key of the item that represents all external clients.
pub const VISITORS: &str = protocol::EXTERNAL_CLIENT;

/// Returns whether a request got a response other than an HTTP 5xx error.
pub fn is_answered(trace: &Trace) -> bool {
    match &trace.outcome {
        Outcome::Answered(Response::Http(answer)) => answer.status < 500,
        outcome => matches!(outcome, Outcome::Answered(_)),
    }
}

/// Returns the pulse for a request's path through nodes and Pods, or `None` if it never reached the
/// cluster.
pub fn pulse(trace: &Trace) -> Option<Pulse> {
    let mut path: Vec<Key> = vec![VISITORS.into()];
    let mut current_node = "";
    for hop in &trace.hops {
        let (node, pod) = match &hop.what {
            HopKind::Balance { node: Some(node), .. } | HopKind::Tables { node, .. } => {
                (node, None)
            }
            HopKind::Arrive { place, .. } => (&place.node, place.pod.as_ref()),
            _ => continue,
        };

        if !node.is_empty() && current_node != node.as_str() {
            // A request that a Pod forwards leaves through that Pod's node.
            if path.last().is_some_and(|last| last.starts_with("pod/")) {
                path.push(format!("node/{current_node}"));
            }
            current_node = node;
            path.push(format!("node/{node}"));
        }
        path.extend(pod.map(|(namespace, name)| format!("pod/{namespace}/{name}")));
    }

    (path.len() > 1).then(|| Pulse {
        path,
        tone: if is_answered(trace) { Tone::Request } else { Tone::Failed },
        caption: t!("cluster-clients-request", outcome = trace.outcome),
        word: String::new(),
        took: trace.latency.0.max(0) as u64,
        count: 1,
    })
}

/// Creates the item for external clients, from the total and failed requests of the last second.
pub fn item((all, lost): (usize, usize)) -> Item {
    let (mark, word) = match (all, lost) {
        (0, _) => (StatusIcon::Plain, t!("cluster-clients-idle").into()),
        (all, 0) => (StatusIcon::Ready, t!("cluster-clients-ok", all)),
        (all, lost) => (StatusIcon::Failed, t!("cluster-clients-failing", lost, all)),
    };
    Item {
        state: state(mark, word),
        spoken: t!("cluster-clients-description").into(),
        ..plain(VISITORS, Kind::Client, t!("cluster-clients-label"))
    }
}
