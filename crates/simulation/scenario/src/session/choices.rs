//! Lists the options for a prediction.

use api::json::Json;
use api::selector::Selector;
use base::Str;

use crate::file::{Predict, PredictionAnswer};
use crate::world::{Query, World};

/// Maximum number of options listed. Others can still be selected in the diagram.
const CHOICES_MAX: usize = 12;
/// The components that every cluster has.
const COMPONENTS: [&str; 6] = [
    "kube-apiserver",
    "etcd",
    "kube-controller-manager",
    "kube-scheduler",
    "kubelet",
    "kube-proxy",
];
/// The component that only clusters with a cloud provider have.
const CLOUD: &str = "cloud-controller-manager";

/// Returns the diagram keys of the options. A fixed answer is always included, in a position that
/// doesn't give it away.
pub(super) fn of(predict: &Predict, world: &dyn World) -> Vec<Str> {
    let mut keys = candidates(predict, world);

    if let PredictionAnswer::Given(answer) = &predict.answer {
        let position = keys.iter().position(|key| refers_to(key, answer));
        if position.is_none_or(|position| position >= CHOICES_MAX) {
            let answer_key = match position {
                Some(position) => keys[position].clone(),
                None => format!("{}/{answer}", predict.pick).into(),
            };
            keys.truncate(CHOICES_MAX - 1);
            keys.push(answer_key);
            base::sort::by_key(&mut keys, |key| key.rsplit('/').next().map(str::to_owned));
        }
    }

    keys.truncate(CHOICES_MAX);
    keys
}

/// Returns the diagram keys of everything that could be the answer.
fn candidates(predict: &Predict, world: &dyn World) -> Vec<Str> {
    let pick = &*predict.pick;
    match (&predict.answer, pick) {
        (PredictionAnswer::Given(answer), "part") => components(answer, world),
        (PredictionAnswer::Given(answer), _) => {
            let everywhere = objects(world, pick, "");
            let named = everywhere.iter().find(|object| text(object, "name") == &**answer);
            let namespace = named.map_or("default", |object| text(object, "namespace"));
            objects(world, pick, namespace).iter().map(|object| key(pick, object)).collect()
        }
        (PredictionAnswer::First { kind, selector, namespace, .. }, _) => {
            // If the question asks for a Pod's node, the selector applies to the Pod and not to the
            // options.
            let selector = if kind.eq_ignore_ascii_case(pick) { &**selector } else { "" };
            let selector = Selector::parse(selector).unwrap_or_default();

            let mut selected = objects(world, pick, namespace);
            selected.retain(|object| {
                selector.matches(|label| object.at(&["metadata", "labels", label])?.as_str())
            });
            selected.iter().map(|object| key(pick, object)).collect()
        }
    }
}

/// Returns whether `key` refers to an item called `name`, or to a component on the node called
/// `name`.
pub(super) fn refers_to(key: &str, name: &str) -> bool {
    match key.split_once('/') {
        Some(("part", rest)) => rest.split('/').any(|word| word == name),
        _ => key.rsplit('/').next() == Some(name),
    }
}

/// Returns the keys of the cluster's components, or of its kubelets if the answer is a node.
fn components(answer: &str, world: &dyn World) -> Vec<Str> {
    let nodes = objects(world, "node", "");
    if nodes.iter().any(|node| text(node, "name") == answer) {
        return nodes.iter().map(|node| key("part/kubelet", node)).collect();
    }
    let cloud = (answer == CLOUD || world.runs(CLOUD, "")).then_some(CLOUD);
    let (plane, of_nodes) = COMPONENTS.split_at(4);
    plane.iter().chain(&cloud).chain(of_nodes).map(|name| format!("part/{name}").into()).collect()
}

/// Lists the objects of a lowercase kind in `namespace`, or in all namespaces if it is empty.
fn objects(world: &dyn World, pick: &str, namespace: &str) -> Vec<Json> {
    let Some(info) = api::KINDS.iter().find(|info| info.kind.eq_ignore_ascii_case(pick)) else {
        return Vec::new();
    };
    let (kind, namespace) = (info.kind.into(), namespace.into());
    world.objects(&Query { api_version: Str::new(), kind, namespace, name: Str::new() })
}

fn text<'j>(object: &'j Json, field: &str) -> &'j str {
    object.at(&["metadata", field]).and_then(Json::as_str).unwrap_or_default()
}

fn key(pick: &str, object: &Json) -> Str {
    match text(object, "namespace") {
        "" => format!("{pick}/{}", text(object, "name")).into(),
        namespace => format!("{pick}/{namespace}/{}", text(object, "name")).into(),
    }
}
