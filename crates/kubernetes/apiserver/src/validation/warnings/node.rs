//! Warnings for Nodes, RuntimeClasses and ResourceSlices, and for deprecated node labels.
//!
//! Upstream: `pkg/api/node/util.go`.

use api::core::v1::{Node, NodeSelector, NodeSelectorRequirement, NodeSelectorTerm};
use api::node::v1::RuntimeClass;
use api::resource::v1::ResourceSlice;
use api::selector::quote;
use api::{Object, names};

use super::network;

/// Adds the warnings for a Node.
pub fn node(list: &mut Vec<String>, node: &Node) {
    if node.spec.config_source.is_some() {
        list.push("spec.configSource: the feature is removed".into());
    }
    if !node.spec.external_id.is_empty() {
        list.push("spec.externalID: this field is deprecated, and is unused by Kubernetes".into());
    }
    for (i, range) in node.spec.pod_cidrs.iter().enumerate() {
        network::range(list, range, &format!("spec.podCIDRs[{i}]"));
    }
}

/// Adds the warnings for a RuntimeClass.
pub fn runtime_class(list: &mut Vec<String>, object: &Object) {
    let scheduling = object.get::<RuntimeClass>().and_then(|class| class.scheduling.as_ref());
    let Some(scheduling) = scheduling else { return };
    for key in scheduling.node_selector.keys() {
        label(list, key, "scheduling.nodeSelector");
    }
}

/// Adds the warning for a ResourceSlice.
pub fn resource_slice(list: &mut Vec<String>, object: &Object) {
    let Some(slice) = object.get::<ResourceSlice>() else { return };
    if slice.spec.driver.contains(|letter: char| letter.is_ascii_uppercase()) {
        list.push(format!(
            "spec.driver: driver names should be lowercase; {} contains uppercase characters",
            quote(&slice.spec.driver)
        ));
    }
}

/// Warns if a node label is deprecated.
pub fn label(list: &mut Vec<String>, key: &str, at: &str) {
    list.extend(deprecation(key).map(|text| format!("{at}: {text}")));
}

/// Like [`label`], but also names the label.
pub fn label_in_field(list: &mut Vec<String>, key: &str, at: &str) {
    list.extend(deprecation(key).map(|text| format!("{at}: {key} is {text}")));
}

/// Adds the warnings for a required node affinity.
pub fn selector(list: &mut Vec<String>, selector: &NodeSelector, at: &str) {
    for (i, term) in selector.node_selector_terms.iter().enumerate() {
        for (j, requirement) in term.match_expressions.iter().enumerate() {
            let place = format!("{at}.nodeSelectorTerms[{i}].matchExpressions[{j}].key");
            label_in_field(list, &requirement.key, &place);
        }
    }
}

/// Adds the warnings for a preferred node affinity, whose values validation doesn't check.
pub fn preference(list: &mut Vec<String>, term: &NodeSelectorTerm, at: &str) {
    for (i, requirement) in term.match_expressions.iter().enumerate() {
        let place = format!("{at}.matchExpressions[{i}]");
        label_in_field(list, &requirement.key, &format!("{place}.key"));
        invalid_values(list, requirement, &place);
    }
}

fn invalid_values(list: &mut Vec<String>, requirement: &NodeSelectorRequirement, at: &str) {
    for (i, value) in requirement.values.iter().enumerate() {
        for complaint in names::label_value(value) {
            list.push(format!("{at}.values[{i}]: {value} is invalid, {}", complaint.message));
        }
    }
}

fn deprecation(label: &str) -> Option<&'static str> {
    Some(match label {
        "beta.kubernetes.io/arch" => r#"deprecated since v1.14; use "kubernetes.io/arch" instead"#,
        "beta.kubernetes.io/os" => r#"deprecated since v1.14; use "kubernetes.io/os" instead"#,
        "beta.kubernetes.io/instance-type" => {
            r#"deprecated since v1.17; use "node.kubernetes.io/instance-type" instead"#
        }
        "failure-domain.beta.kubernetes.io/region" => {
            r#"deprecated since v1.17; use "topology.kubernetes.io/region" instead"#
        }
        "failure-domain.beta.kubernetes.io/zone" => {
            r#"deprecated since v1.17; use "topology.kubernetes.io/zone" instead"#
        }
        "app.kubernetes.io/created-by" => "deprecated since v1.9",
        "scheduler.alpha.kubernetes.io/preferAvoidPods" => {
            "deprecated since v1.22; use Taints and Tolerations instead"
        }
        "node-role.kubernetes.io/master" => {
            r#"use "node-role.kubernetes.io/control-plane" instead"#
        }
        _ => return None,
    })
}
