//! Explanations for nodes, terminating objects, Ingresses, ConfigMaps and Secrets.

use api::core::v1::{ConfigMap, Namespace, Node, PersistentVolumeClaim, Pod, Secret};
use api::meta::v1::ObjectMeta;
use api::networking::v1::{Ingress, IngressClass};
use api::object::Key;
use api::selector::Selector;
use api::{Kind as _, Object};
use i18n::t;
use protocol::{Answer, StatusIcon};

use super::pod::{Workload, patch};
use super::{help, listed, says, sentence, storage};
use crate::inspect::Source;

/// Explains whether a node accepts Pods.
pub fn node(node: &Node, source: &dyn Source) -> Answer {
    let name = &node.metadata.name;
    let machine = source.infra().machine(name);
    let ready = node.status.conditions.iter().find(|c| c.type_ == "Ready");
    let lost = |text: String| says(StatusIcon::Failed, text);
    if !machine.powered {
        return lost(t!("why-node-off").into());
    }
    if !machine.joined {
        return lost(t!("why-node-partitioned").into());
    }
    if !machine.kubelet {
        return lost(t!("why-node-kubelet-off").into());
    }
    match ready {
        Some(ready) if ready.status == "True" => {}
        Some(ready) => return lost(t!("why-node-not-ready", message = sentence(&ready.message))),
        None => return says(StatusIcon::Creating, t!("why-node-joining")),
    }
    if node.spec.unschedulable {
        let line = format!("kubectl uncordon {name}");
        let text = t!("why-node-cordoned");
        return Answer {
            help: vec![help(t!("why-node-uncordon"), line)],
            ..says(StatusIcon::Pending, text)
        };
    }
    let pressed =
        node.status.conditions.iter().find(|c| c.type_.ends_with("Pressure") && c.status == "True");
    match pressed {
        Some(pressed) => lost(sentence(&pressed.message)),
        None => says(StatusIcon::Ready, t!("why-node-ready")),
    }
}

/// Explains why a deleted object still exists.
pub fn leaving(object: &Object, source: &dyn Source) -> Answer {
    let meta = object.meta();
    if let Some(claim) = object.get::<PersistentVolumeClaim>()
        && let Some(pod) = storage::users(claim, source).first()
    {
        let line = format!("kubectl delete pod {pod}{}", super::within(&meta.namespace));
        let text = t!("why-deleting-pvc", pod);
        return Answer {
            help: vec![help(t!("why-deleting-delete-pod"), line)],
            ..says(StatusIcon::Terminating, text)
        };
    }
    if let Some(namespace) = object.get::<Namespace>() {
        let blocks =
            |c: &&api::core::v1::NamespaceCondition| c.status == "True" && !c.message.is_empty();
        let why = namespace.status.conditions.iter().rfind(blocks).map(|c| sentence(&c.message));
        let text = t!("why-deleting-namespace");
        return Answer { why: why.unwrap_or_default(), ..says(StatusIcon::Terminating, text) };
    }
    if meta.finalizers.is_empty() {
        return says(StatusIcon::Terminating, t!("why-deleting"));
    }
    held(object.info().singular, meta)
}

/// Explains that finalizers block an object's deletion.
pub fn held(kind: &str, meta: &ObjectMeta) -> Answer {
    let names = listed(&meta.finalizers);
    let text = t!("why-deleting-finalizers", count = meta.finalizers.len(), names);
    let line = patch(kind, &meta.name, &meta.namespace, r#"{"metadata":{"finalizers":null}}"#);
    Answer {
        help: vec![help(t!("why-deleting-remove-finalizers"), line)],
        ..says(StatusIcon::Terminating, text)
    }
}

/// Explains stale environment variables from a ConfigMap or Secret, and an Ingress without a
/// controller.
pub fn other(object: &Object, source: &dyn Source) -> Option<Answer> {
    if object.get::<Ingress>().is_some() {
        let classes = source.select(IngressClass::INFO, "", &Selector::default());
        return classes
            .is_empty()
            .then(|| says(StatusIcon::NotReady, t!("why-ingress-no-controller")));
    }
    if object.get::<ConfigMap>().is_none() && object.get::<Secret>().is_none() {
        return None;
    }
    let changed = source.writes_to(object.info(), &Key::of(object.meta()));
    let changed = changed.first().filter(|write| write.verb != "create").map(|write| write.at);
    let pods = source.select(Pod::INFO, object.namespace(), &Selector::default());
    let readers: Vec<&Pod> =
        pods.iter().filter_map(|pod| pod.get::<Pod>()).filter(|pod| reads(pod, object)).collect();
    let started = |pod: &Pod| pod.status.start_time.map(|time| time.instant());
    let old = readers
        .iter()
        .find(|pod| started(pod).zip(changed).is_some_and(|(start, change)| start < change));
    if let Some(old) = old {
        let fix = Workload::of(old, source).filter(Workload::can_change);
        let fix = fix.map(|workload| {
            help(t!("why-config-restart"), workload.command("rollout restart", ""))
        });
        let text = t!("why-config-stale", pod = crate::item::short_name(old));
        return Some(Answer {
            help: fix.into_iter().collect(),
            ..says(StatusIcon::NotReady, text)
        });
    }
    Some(match readers.len() {
        0 => says(StatusIcon::Plain, t!("why-config-unused")),
        _ => says(StatusIcon::Ready, t!("why-config-current")),
    })
}

/// Returns whether a Pod takes environment variables from this ConfigMap or Secret.
fn reads(pod: &Pod, object: &Object) -> bool {
    let secret = object.get::<Secret>().is_some();
    let ours = |name: &base::Str| name == object.name();
    pod.spec.containers.iter().any(|container| {
        let all = container.env_from.iter().any(|from| match secret {
            true => from.secret_ref.as_ref().is_some_and(|r| ours(&r.name)),
            false => from.config_map_ref.as_ref().is_some_and(|r| ours(&r.name)),
        });
        let one =
            container.env.iter().filter_map(|env| env.value_from.as_ref()).any(
                |from| match secret {
                    true => from.secret_key_ref.as_ref().is_some_and(|r| ours(&r.name)),
                    false => from.config_map_key_ref.as_ref().is_some_and(|r| ours(&r.name)),
                },
            );
        all || one
    })
}
