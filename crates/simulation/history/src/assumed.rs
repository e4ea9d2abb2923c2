//! Selects the assumptions that belong with a chain of causes.

use base::Str;
use cluster::Cluster;

use crate::Link;

/// Returns the assumptions that may hide a cause, each with its object as `Kind name`.
///
/// Those are the unread inputs of the chain's objects. If the chain found no cause, they are all.
/// Any that the chain itself quotes is left out.
pub fn assumptions_behind(cluster: &Cluster, links: &[Link]) -> Vec<(String, Str)> {
    let server = cluster.server();
    let mut found = Vec::new();

    for place in links.iter().map(|link| &link.place) {
        if let Some(object) = server.get(place.kind, &place.key.namespace, &place.key.name) {
            found.extend(server.assumptions_of(&object).into_iter().filter(|it| it.lists_unread()));
        }
    }

    let end = links.last().and_then(|link| link.end.as_ref());
    if end.is_some_and(|end| end.act.is_causeless()) {
        found.extend(server.assumptions());
    }

    let mut lines = Vec::new();
    for assumption in found {
        let object = format!("{} {}", assumption.kind.kind, assumption.key.name);
        let line = (object, assumption.message.clone());
        let is_quoted = links.iter().any(|link| link.explanation.contains(line.1.as_str()));
        if !is_quoted && !lines.contains(&line) {
            lines.push(line);
        }
    }
    lines
}
