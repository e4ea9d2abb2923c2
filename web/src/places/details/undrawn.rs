//! Describes a selection that no diagram has an item for, such as kube-proxy on the control plane node.

use protocol::{ClusterProblem, Item, Kind, Model, State, View};

use crate::kit::object_key::resource_of;

/// The start of the key of anything that isn't an API object.
const INTERNAL_PREFIX: &str = "part/";

/// Returns an item for a component, with the status that the list of problems gives it.
pub fn component(key: &str, problems: &[ClusterProblem]) -> Option<Item> {
    let path = key.strip_prefix(INTERNAL_PREFIX)?;
    let name = path.split('/').next()?;
    let kind = match View::opening(key)?.0 {
        View::Kubelet => Kind::Kubelet,
        View::KubeProxy => Kind::KubeProxy,
        View::ApiServer => Kind::ApiServer,
        View::Scheduler => Kind::Scheduler,
        View::Controllers => Kind::ControllerManager,
        View::Cloud => Kind::CloudControllerManager,
        _ => return None,
    };

    let problem = problems.iter().find(|problem| problem.key == key);
    let state = problem.map(|problem| State {
        mark: problem.mark,
        word: problem.title.clone(),
        note: String::new(),
    });

    let label = path.replace('/', ", ");
    Some(Item {
        key: key.into(),
        kind,
        parent: None,
        namespace: String::new(),
        name: name.into(),
        spoken: label.clone(),
        label,
        state: state.unwrap_or_default(),
        rank: 0,
        seat: None,
        gauges: Vec::new(),
        tags: Vec::new(),
        spans: Vec::new(),
        facts: Vec::new(),
        edges: Vec::new(),
        model: Model::None,
        handles: Vec::new(),
        is_deletable: false,
        is_subject: false,
        is_terminating: false,
    })
}

/// Returns the kind that an object's key starts with, or an empty string for an internal key.
pub fn kind_word(key: &str) -> &str {
    if key.starts_with(INTERNAL_PREFIX) { "" } else { resource_of(key) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_component_on_any_node_has_an_item() {
        let item = component("part/kube-proxy/control-plane", &[]).expect("it is a component");
        assert_eq!(
            (item.kind, item.label.as_str()),
            (Kind::KubeProxy, "kube-proxy, control-plane")
        );
        assert_eq!(
            component("part/kubelet/node-400", &[]).map(|item| item.kind),
            Some(Kind::Kubelet)
        );
        assert_eq!(component("pod/default/kubelet", &[]), None);
    }

    #[test]
    fn the_internal_prefix_is_never_shown() {
        assert_eq!(kind_word("part/etcd#quorum"), "");
        assert_eq!(kind_word("pod/default/web"), "pod");
    }
}
