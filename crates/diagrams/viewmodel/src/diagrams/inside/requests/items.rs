//! The items for the objects that a request met, which may be gone by the displayed time.

use api::Key;
use api::core::v1::{Node, Pod, Service};
use base::Duration;
use cluster::Command;
use cluster::decisions::{Decision, NetworkRequest};
use i18n::t;
use network::Origin;
use protocol::{EXTERNAL_CLIENT, Item, Kind, Model, StatusIcon};

use crate::diagrams::inside::Inside;
use crate::item::{of_object, of_pod, plain, short_name, state};
use crate::world::World;

/// How long a deleted Pod is looked for among the remembered ones.
const REMEMBERED: Duration = Duration::secs(600);

/// The items of a drawing. A request can meet an object twice, but every item needs its own key.
#[derive(Default)]
pub struct Items(pub Vec<Item>);

impl Items {
    /// Adds an item and returns its key, which gets a suffix if it's taken.
    pub fn add(&mut self, mut item: Item) -> protocol::Key {
        if self.get(&item.key).is_some() {
            item.key = format!("{}#{}", item.key, self.0.len());
        }

        let key = item.key.clone();
        self.0.push(item);
        key
    }

    /// Returns the item with a key.
    pub fn get(&mut self, key: &str) -> Option<&mut Item> {
        self.0.iter_mut().find(|item| item.key == key)
    }
}

/// Creates the item for an object of any kind. `resource` is the first part of its key.
pub fn named(resource: &str, kind: Kind, key: &Key) -> Item {
    Item {
        namespace: key.namespace.to_string(),
        spoken: format!("{resource} {key}"),
        ..plain(&format!("{resource}/{key}"), kind, &key.name)
    }
}

/// Creates the item for a Pod.
pub fn pod(inside: &Inside<'_>, key: &Key) -> Item {
    let world = inside.cx.world;
    if let Some(pod) = world.get::<Pod>(key) {
        return of_pod(pod);
    }

    let mut deleted = world.memory.deleted_pods(inside.cx.now, REMEMBERED).map(|(pod, _)| pod);
    let remembered = deleted.find(|pod| Key::of(&pod.metadata) == *key);
    Item {
        label: remembered.map_or_else(|| key.name.to_string(), short_name),
        state: state(StatusIcon::Plain, t!("object-status-deleted")),
        model: Model::DeletedPod,
        ..named("pod", Kind::Pod, key)
    }
}

/// Creates the item for a Service.
pub fn service(world: &World, key: &Key) -> Item {
    match world.get::<Service>(key) {
        Some(service) => of_object(service, key),
        None => Item {
            state: state(StatusIcon::Off, t!("request-service-absent")),
            ..named("service", Kind::Service, key)
        },
    }
}

/// Creates the item for a node.
pub fn node(name: &str) -> Item {
    Item {
        label: node_label(name),
        spoken: format!("node {name}"),
        ..plain(&format!("node/{name}"), Kind::Node, name)
    }
}

/// Returns a node's name without its domain.
pub fn node_label(name: &str) -> String {
    name.split('.').next().unwrap_or(name).into()
}

/// Returns whether a host of the network is a node. The user's own containers run on another.
pub fn is_node(world: &World, name: &str) -> bool {
    world.get::<Node>(&Key::new("", name)).is_some()
}

/// Creates the item for a client outside the cluster.
pub fn external_client(label: &str) -> Item {
    plain(EXTERNAL_CLIENT, Kind::Client, label)
}

/// Creates the item for the client of a request.
pub fn client(inside: &Inside<'_>, decision: &Decision, request: &NetworkRequest) -> Item {
    let fabric = inside.cluster.fabric();
    let host = match &request.origin {
        Origin::Node(name) => Some(name),
        Origin::Pod(ip) => fabric.node_at(*ip),
        Origin::Outside(_) => None,
    };

    match (&request.pod, host) {
        (Some(key), _) => pod(inside, key),
        (None, Some(name)) => Item { kind: Kind::Client, ..node(name) },
        (None, None) => external_client(outside_name(inside, decision)),
    }
}

/// Returns the last command that was entered before a request, with its number.
pub fn command_before<'a>(inside: &Inside<'a>, decision: &Decision) -> Option<(u32, &'a Command)> {
    let earlier = inside.cluster.commands().filter(|(_, at, _)| *at <= decision.position.at);
    earlier
        .max_by_key(|(number, at, _)| (*at, *number))
        .map(|(number, _, command)| (number, command))
}

/// Returns what to call a client outside the cluster.
pub fn outside_name(inside: &Inside<'_>, decision: &Decision) -> &'static str {
    // Follow's copy of a request has no number, and may be a dry run that no command stands for.
    let is_logged = decision.sort.is_from_user && decision.position.number > 0;
    match command_before(inside, decision) {
        Some((_, Command::Request { .. })) if is_logged => t!("request-client-browser"),
        Some((_, Command::Terminal(_))) if is_logged => t!("request-client-terminal"),
        _ => t!("request-client-external"),
    }
}
