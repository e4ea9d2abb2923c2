//! Animates an API write in the cluster diagram: from its author through the API server to etcd,
//! and as watch events to the components that react to it.

use api::core::v1::Pod;
use base::Str;
use protocol::{Key, Kind, Pulse, Tone};

use crate::inspect::Write;
use crate::item::{component_key, title};
use crate::words;
use crate::world::World;

/// The maximum number of nodes whose kube-proxy is shown receiving a watch event.
const PROXIES_MAX: usize = 12;

/// Returns the pulses for a write. Leases and Events get none.
pub fn of_write(world: &World, write: &Write) -> Vec<Pulse> {
    if matches!(write.kind.kind, "Lease" | "Event") {
        return Vec::new();
    }

    let node = node_of(world, write);
    let api = component_key("kube-apiserver", "");
    let caption = format!("{} {} {}", write.actor, write.verb, title(write.kind, &write.key));

    let object = world.object(write.kind.kind, &write.key);
    let scaled = object.zip(world.memory.pods_before(write.revision));
    let scaled = scaled.and_then(|(object, was)| words::of_scaling(write, object, was));
    let word = scaled.unwrap_or_else(|| words::of_write(write, object));

    let pulse = |path: Vec<Key>, tone: Tone| Pulse {
        path,
        tone,
        caption: caption.clone(),
        // Only the write is labeled, not its watch events.
        word: if tone == Tone::Write { word.clone() } else { String::new() },
        took: 0,
        count: 1,
    };

    let mut pulses = Vec::new();
    if let Some(from) = sender(write, node.as_deref()) {
        pulses.push(pulse(vec![from, api.clone(), component_key("etcd", "")], Tone::Write));
    }
    for to in readers(world, write, node.as_deref()) {
        pulses.push(pulse(vec![api.clone(), to], Tone::Watch));
    }
    pulses
}

/// Returns the node that a write concerns: the Pod's node, or the Node itself.
fn node_of(world: &World, write: &Write) -> Option<Str> {
    match write.kind.kind {
        "Pod" => world.get::<Pod>(&write.key).map(|pod| pod.spec.node_name.clone()),
        "Node" => Some(write.key.name.clone()),
        _ => None,
    }
    .filter(|node| !node.is_empty())
}

/// Returns the name of the Pod if an actor is guest code. Such an actor is also the Pod's item key.
pub fn pod_name(actor: &str) -> Option<&str> {
    Some(actor.strip_prefix("pod/")?.split_once('/')?.1)
}

/// Returns the key of the item that made a write.
pub fn sender(write: &Write, node: Option<&str>) -> Option<Key> {
    let actor = write.actor.as_str();
    Some(match actor {
        "kubelet" => component_key("kubelet", node?),
        "kube-scheduler" | "default-scheduler" => component_key("kube-scheduler", ""),
        "cloud-controller-manager" => component_key("cloud-controller-manager", ""),
        "kube-apiserver" | "apiserver" | "" => return None,
        _ if pod_name(actor).is_some() => actor.into(),
        _ if crate::is_kubectl(actor) => "client/kubectl".into(),
        _ if actor.ends_with("-controller") || actor == "kube-controller-manager" => {
            component_key("kube-controller-manager", "")
        }
        _ if write.by_hand => "client/kubectl".into(),
        _ => component_key("kube-controller-manager", ""),
    })
}

/// Returns the keys of the running, connected components that react to a write.
fn readers(world: &World, write: &Write, node: Option<&str>) -> Vec<Key> {
    let mut readers = Vec::new();
    let mut add_component = |kind: Kind, name: &str| {
        if world.infra.runs(kind) && !is_author(write, name) {
            readers.push(component_key(name, ""));
        }
    };
    match (write.kind.kind, node) {
        ("Pod", None) if write.verb == "create" => add_component(Kind::Scheduler, "kube-scheduler"),
        ("Pod", Some(_))
        | ("Deployment" | "ReplicaSet" | "StatefulSet" | "DaemonSet" | "Job" | "CronJob", _)
        | ("Service" | "Node", _) => {
            add_component(Kind::ControllerManager, "kube-controller-manager")
        }
        _ => {}
    }

    if write.kind.kind == "Pod"
        && write.actor != "kubelet"
        && let Some(node) = node
        && world.infra.machine(node).has_connected_kubelet()
    {
        readers.push(component_key("kubelet", node));
    }

    if matches!(write.kind.kind, "Service" | "EndpointSlice") {
        for name in world.keys("Node").map(|key| &key.name).take(PROXIES_MAX) {
            let machine = world.infra.machine(name);
            if machine.powered && machine.joined && machine.kube_proxy == Some(true) {
                readers.push(component_key("kube-proxy", name));
            }
        }
    }
    readers
}

/// Returns whether a component made the write. Watch events for a component's own writes are not
/// shown.
fn is_author(write: &Write, component: &str) -> bool {
    write.actor == component
        || (component == "kube-controller-manager" && write.actor.ends_with("-controller"))
}
