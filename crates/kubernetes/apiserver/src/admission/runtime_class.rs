//! The RuntimeClass admission plugin: applies a RuntimeClass's overhead and scheduling constraints
//! to a Pod, and refuses any other overhead.
//!
//! Upstream: `plugin/pkg/admission/runtimeclass/admission.go`.

use api::core::v1::Pod;
use api::evidence::Input;
use api::node::v1::RuntimeClass;
use api::object::{Kind, Object};

use crate::ApiServer;
use crate::errors::{self, Refusal};
use crate::registry;

/// Copies overhead, node selector and tolerations from the Pod's runtime class.
pub(super) fn admit(server: &ApiServer, object: &mut Object) -> Result<(), Refusal> {
    let Some(pod) = object.get::<Pod>() else { return Ok(()) };
    let Some(class) = class_of(server, pod)? else { return Ok(()) };
    if class.overhead.is_some() && !pod.spec.overhead.is_empty() {
        check_overhead(pod, Some(&class))?;
    }

    if let Some(scheduling) = &class.scheduling {
        let pod_selector = &pod.spec.node_selector;
        let clash = scheduling
            .node_selector
            .iter()
            .find(|(key, value)| pod_selector.get(key).is_some_and(|other| other != *value));
        if let Some((key, value)) = clash {
            return Err(refuse(
                pod,
                &format!(
                    "conflict: runtimeClass.scheduling.nodeSelector[{key}] = {value}; pod.spec.nodeSelector[{key}] = {}",
                    pod_selector.text(key).unwrap_or_default()
                ),
            ));
        }
    }

    let Some(pod) = object.edit_as::<Pod>() else { return Ok(()) };
    let spec = pod.spec.edit();
    if let Some(overhead) = class.overhead {
        spec.overhead = overhead.pod_fixed.clone();
    }
    if let Some(scheduling) = class.scheduling {
        for (key, value) in scheduling.node_selector.iter() {
            spec.node_selector.insert(key.clone(), value.clone());
        }
        for toleration in &scheduling.tolerations {
            if !spec.tolerations.contains(toleration) {
                spec.tolerations.push(toleration.clone());
            }
        }
    }
    Ok(())
}

/// Checks that a new Pod has exactly the overhead of its runtime class, or none without a class.
pub(super) fn validate(server: &ApiServer, object: &Object) -> Result<(), Refusal> {
    let Some(pod) = object.get::<Pod>() else { return Ok(()) };
    let class = class_of(server, pod)?;
    if class.is_none() && !server.compat.has(compat::Change::StrictValidation) {
        return Ok(());
    }
    check_overhead(pod, class.as_ref())
}

fn check_overhead(pod: &Pod, class: Option<&RuntimeClass>) -> Result<(), Refusal> {
    let why = match class.and_then(|class| class.overhead.as_ref()) {
        Some(overhead) if overhead.pod_fixed != pod.spec.overhead => {
            "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead"
        }
        None if !pod.spec.overhead.is_empty() => {
            "pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead"
        }
        _ => return Ok(()),
    };
    Err(refuse(pod, why))
}

/// Returns the Pod's runtime class if it names one. Refuses the Pod if that class doesn't exist.
fn class_of(server: &ApiServer, pod: &Pod) -> Result<Option<RuntimeClass>, Refusal> {
    let Some(name) = pod.spec.runtime_class_name.as_ref().filter(|name| !name.is_empty()) else {
        return Ok(None);
    };

    let row = registry::of(RuntimeClass::INFO).expect("registered");
    let class = server.stored(row, "", name).and_then(Object::get::<RuntimeClass>);
    if class.is_none() {
        let input = Input::named::<RuntimeClass>("", name, "");
        server.refuse_for_missing("spec.runtimeClassName", input);
        let why = format!("pod rejected: RuntimeClass {:?} not found", name.as_str());
        return Err(refuse(pod, &why));
    }
    Ok(class.cloned())
}

fn refuse(pod: &Pod, why: &str) -> Refusal {
    errors::forbidden(Pod::INFO, errors::name_or_prefix(&pod.metadata), why)
}
