//! Finds a toleration that was evidently meant for a taint, but doesn't match it.

use api::core::v1::{Node, Pod, Taint, Toleration};
use api::{Kind as _, Object, node_fit};
use cluster::Cluster;
use i18n::t;

use crate::lookup::list;
use crate::suggest::is_typo;

/// The prefix of the taints and tolerations that Kubernetes adds itself.
const SYSTEM: &str = "node.kubernetes.io/";
/// The prefix of the taints that reserve control plane nodes.
const ROLE: &str = "node-role.kubernetes.io/";

/// Iterates over the taints that keep a Pod off a node.
pub fn untolerated<'a>(node: &'a Node, pod: &'a Pod) -> impl Iterator<Item = &'a Taint> {
    node.spec.taints.iter().filter(|taint| {
        taint.effect != "PreferNoSchedule"
            && !pod.spec.tolerations.iter().any(|toleration| node_fit::tolerates(toleration, taint))
    })
}

/// Compares the Pod's toleration that matches no taint with the taint that comes closest.
pub fn near_miss(cluster: &Cluster, pod: &Pod) -> Option<String> {
    let nodes = list(cluster, Node::INFO, "");
    let nodes = || nodes.iter().filter_map(Object::get::<Node>);
    let is_idle = |toleration: &&Toleration| {
        let mut taints = nodes().flat_map(|node| &node.spec.taints);
        !toleration.key.starts_with(SYSTEM) && !taints.any(|it| node_fit::tolerates(toleration, it))
    };

    let pairs = pod.spec.tolerations.iter().filter(is_idle).flat_map(|toleration| {
        nodes().flat_map(|node| untolerated(node, pod)).map(move |taint| (toleration, taint))
    });
    let ranked = pairs.map(|(toleration, taint)| (likeness(toleration, taint), toleration, taint));
    let (_, toleration, taint) =
        ranked.filter(|(rank, ..)| *rank > 0).max_by_key(|(rank, ..)| *rank)?;

    let field = if !toleration.key.is_empty() && toleration.key != taint.key {
        "key"
    } else if !toleration.effect.is_empty() && toleration.effect != taint.effect {
        "effect"
    } else {
        "value"
    };
    Some(t!(
        "why-scheduling-near-toleration",
        toleration = notation(&toleration.key, &toleration.value, &toleration.effect),
        taint = notation(&taint.key, &taint.value, &taint.effect),
        field
    ))
}

/// Ranks how much a toleration has in common with a taint. 0 means that they are unrelated.
fn likeness(toleration: &Toleration, taint: &Taint) -> u8 {
    if taint.key.starts_with(SYSTEM)
        || taint.key.starts_with(ROLE) != toleration.key.starts_with(ROLE)
    {
        return 0;
    }

    let has_key = toleration.key == taint.key || is_typo(&toleration.key, &taint.key);
    let has_value = !taint.value.is_empty() && toleration.value == taint.value;
    4 * u8::from(has_key) + 2 * u8::from(has_value) + u8::from(toleration.effect == taint.effect)
}

/// Formats a taint or toleration as `kubectl taint` does.
fn notation(key: &str, value: &str, effect: &str) -> String {
    let equals = if value.is_empty() { "" } else { "=" };
    let colon = if effect.is_empty() { "" } else { ":" };
    format!("{key}{equals}{value}{colon}{effect}")
}
