//! Suggests a resource request that fits on a node.

use api::Kind as _;
use api::core::v1::{Node, Pod};
use base::{HashMap, Str};

use crate::inspect::Source;

/// Returns a request that fits on the node with the most free capacity, twice if possible. `None`
/// if all nodes are full.
pub fn fitting_request(resource: &str, source: &dyn Source) -> Option<String> {
    let amount = |list: &api::Map<api::Quantity>| list.get(resource).map_or(0, |q| q.milli_value());
    let mut taken: HashMap<Str, i64> = HashMap::default();
    for pod in
        source.select(Pod::INFO, "", &Default::default()).iter().filter_map(|pod| pod.get::<Pod>())
    {
        let ended = matches!(pod.status.phase.as_str(), "Succeeded" | "Failed");
        if !pod.spec.node_name.is_empty() && !ended {
            let asked: i64 =
                pod.spec.containers.iter().map(|c| amount(&c.resources.requests)).sum();
            *taken.entry(pod.spec.node_name.clone()).or_default() += asked;
        }
    }
    let nodes = source.select(Node::INFO, "", &Default::default());
    let free =
        nodes.iter().filter_map(|node| node.get::<Node>()).filter(|node| !node.spec.unschedulable);
    let most = free
        .map(|node| {
            amount(&node.status.allocatable) - taken.get(&node.metadata.name).copied().unwrap_or(0)
        })
        .max()?;
    round(resource, most / 2).or_else(|| round(resource, most))
}

/// Rounds down to a conventional quantity, such as `250m`, `1`, `64Mi` or `2Gi`.
fn round(resource: &str, milli: i64) -> Option<String> {
    if resource == "cpu" {
        return match milli {
            ..10 => None,
            10..100 => Some(format!("{}m", milli / 10 * 10)),
            100..1000 => Some(format!("{}m", milli / 50 * 50)),
            _ => Some((milli / 1000).to_string()),
        };
    }
    match milli / 1000 / (1 << 20) {
        ..8 => None,
        mebi @ 8..1024 => Some(format!("{}Mi", mebi / 8 * 8)),
        mebi => Some(format!("{}Gi", mebi / 1024)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(resource: &str, milli: i64, want: Option<&str>) {
        assert_eq!(round(resource, milli).as_deref(), want);
    }

    #[test]
    fn rounds_to_conventional_quantities() {
        check("cpu", 1_930, Some("1"));
        check("cpu", 930, Some("900m"));
        check("cpu", 5, None);
        check("memory", 100 * (1 << 20) * 1000, Some("96Mi"));
        check("memory", 3 * (1 << 30) * 1000, Some("3Gi"));
    }
}
