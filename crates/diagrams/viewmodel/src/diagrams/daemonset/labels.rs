//! The node labels that the DaemonSet diagram shows, and the handles that change them and the
//! `nodeSelector`.

use api::core::v1::{Node, PodSpec};
use api::object::Key;
use base::Str;
use i18n::t;
use protocol::model::daemonset::NodeLabel;
use protocol::{Handle, HandleKind, Syntax};

use crate::handles::Target;

/// The maximum number of labels shown per node.
const LABELS_MAX: usize = 3;
/// The text that a field starts with while there is no label or selector yet.
const EXAMPLE_LABEL: &str = "logs=on";

/// Returns the labels that the `nodeSelector` requires, the missing ones first. Without a selector,
/// returns the labels that users have set.
pub fn relevant(spec: &PodSpec, node: &Node) -> Vec<NodeLabel> {
    let actual = &node.metadata.labels;
    let is_required = !spec.node_selector.is_empty();
    let label = |(key, value): (&Str, &Str)| NodeLabel {
        key: key.to_string(),
        value: value.to_string(),
        is_set: actual.get(key) == Some(value),
        is_required,
    };

    let mut labels: Vec<NodeLabel> = if is_required {
        spec.node_selector.iter().map(label).collect()
    } else {
        // Kubernetes and cloud providers give their labels a prefix.
        actual.iter().filter(|(key, _)| !key.contains('/')).map(label).collect()
    };
    base::sort::by_key(&mut labels, |label| label.is_set);
    labels.truncate(LABELS_MAX);
    labels
}

/// Returns a handle that adds or removes each label. If the selector requires none, another handle
/// asks for any label, and has no target.
pub fn node_handles(key: &Key, node: &Node, labels: &[NodeLabel]) -> Vec<Handle> {
    let target = Target { resource: "node", key };
    let toggle = |label: &NodeLabel| {
        if label.is_set {
            target.remove_label(&label.key)
        } else {
            target.add_label(&label.key, &label.value, node.metadata.labels.text(&label.key))
        }
    };
    let mut handles: Vec<Handle> = labels.iter().map(toggle).collect();

    if !labels.iter().any(|label| label.is_required) {
        let name = t!("handle-add-any-label", name = key.name);
        let words = ["label", "node", &key.name, Handle::INPUT];
        let handle = target.handle(HandleKind::AddLabel, name, &words);
        handles.push(handle.editing(EXAMPLE_LABEL, Syntax::Word));
    }
    handles
}

/// Returns the handle that replaces a DaemonSet's `nodeSelector`.
pub fn selector_handle(key: &Key, selector: &str) -> Handle {
    // Unlike a merge patch, `add` drops the old keys. Unlike `replace`, it needs no old selector.
    let path = "/spec/template/spec/nodeSelector";
    let body = format!(r#"[{{"op":"add","path":"{path}","value":{}}}]"#, Handle::INPUT);

    let label = t!("handle-node-selector", name = key.name);
    let handle =
        Target { resource: "daemonset", key }.json_patch(HandleKind::Selector, label, &body);
    handle.editing(if selector.is_empty() { EXAMPLE_LABEL } else { selector }, Syntax::JsonLabels)
}
