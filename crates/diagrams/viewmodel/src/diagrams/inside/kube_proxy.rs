//! kube-proxy: the iptables rules that one connection passed.
//!
//! Without a connection that passed the node's present rules, it shows those rules alone.

mod backends;
mod connection;
mod drift;
mod summary;

use api::Key;
use api::core::v1::Service;
use base::Str;
use cluster::decisions::{Decision, NetworkRequest};
use cluster::{Body, ComponentKind};
use i18n::t;
use network::{Protocol, SocketAddr};
use protocol::model::inside::kube_proxy::{Action, Kernel, Packet, Part};
use protocol::{Item, Kind, Model, StatusIcon};

use super::outage::Outage;
use super::requests::items::{self, Items};
use super::requests::rules::PortRules;
use super::requests::send::{Sender, Sending, TEMPORARY_POD, main_port};
use super::requests::{Candidates, cluster_ip, request_of, service_at, user_services};
use super::{Inside, Picture};
use crate::item::{component_key, fact, plain, state};
use connection::{Connection, Scope};
use drift::Drift;

/// The rules to draw.
struct Shown<'a> {
    node: Str,
    service: Option<Key>,
    /// The address that the rules are for.
    to: Option<SocketAddr>,
    rules: PortRules,
    /// The connection that passed them.
    connection: Option<Connection<'a>>,
    /// Whether the node still has these rules.
    is_current: bool,
}

/// Builds the diagram.
pub fn draw(inside: &Inside<'_>) -> Picture {
    let scope = Scope::of_focus(inside);
    let preferred = scope.preferring(stopped_node(inside));

    let is_outdated = |decision: &Decision| {
        scope.find(decision).is_some_and(|connection| has_changed(inside, &connection))
    };
    let candidates = Candidates {
        own: scope.query().by_user(),
        others: preferred.query().notable(),
        is_outdated: &is_outdated,
    };
    let chosen = candidates.choose(inside);

    // A pinned request overrides the focus.
    let find = |decision| scope.find(decision).or_else(|| Scope::default().find(decision));
    let last_connection = chosen.as_deref().and_then(find);

    // Rules that have changed since the connection give way to the present ones, unless it's pinned.
    let passed = last_connection.clone().map(|connection| Shown::passed(inside, connection));
    let shown = match passed {
        Some(shown) if shown.is_current || inside.pinned.is_some() => shown,
        outdated => Shown::present(inside, &preferred, outdated),
    };

    let decision = if shown.connection.is_some() { chosen.clone() } else { None };
    let drift = Drift::of(inside, &shown);
    let sending =
        sending(inside, &shown, chosen.as_deref().and_then(request_of), last_connection.as_ref());
    let client = client_item(inside, &shown, decision.as_deref(), sending);
    Picture {
        items: shown.items(inside, client, &drift),
        decision,
        node: Some(shown.node.clone()),
        ..Picture::new(summary::of(inside, &shown, &drift), scope.query().notable())
    }
}

impl<'a> Shown<'a> {
    /// Returns the rules that a connection passed.
    fn passed(inside: &Inside<'_>, connection: Connection<'a>) -> Shown<'a> {
        Shown {
            node: connection.node.clone(),
            service: connection.rules.service().or_else(|| service_at(inside, connection.to)),
            to: Some(connection.to),
            rules: connection.rules.clone(),
            is_current: !has_changed(inside, &connection),
            connection: Some(connection),
        }
    }

    /// Returns a node's present rules, if possible for the same node and Service as `outdated`.
    fn present(inside: &Inside<'_>, scope: &Scope, outdated: Option<Shown<'_>>) -> Shown<'a> {
        let world = inside.cx.world;
        let last_service = outdated.as_ref().and_then(|shown| shown.service.clone());
        let key = last_service
            .filter(|key| world.get::<Service>(key).is_some())
            .or_else(|| user_services(inside).next().map(|(key, _)| key.clone()))
            .unwrap_or_else(|| Key::new("default", "kubernetes"));
        let service = world.get::<Service>(&key);

        // The node is the first of: the scope's, the outdated connection's, and that of the Pod
        // that Send would use.
        let client_node = || match Sending::to_service(inside, service?, None)?.sender {
            Sender::Pod(pod) if inside.focus("Pod").is_none() => Some(pod.spec.node_name.clone()),
            _ => None,
        };
        let node = scope.node.clone().or(outdated.map(|shown| shown.node));
        let node = node.or_else(client_node).unwrap_or_else(|| inside.node());

        let port = service.and_then(|service| main_port(service).or(service.spec.ports.first()));
        let ip = service.and_then(cluster_ip);
        let to = ip.zip(port).map(|(ip, port)| SocketAddr::new(ip, port.port as u16));
        let is_udp = port.is_some_and(|port| port.protocol == "UDP");
        let protocol = if is_udp { Protocol::Udp } else { Protocol::Tcp };
        let rules = to.map(|to| rules_on(inside, &node, to, protocol, "")).unwrap_or_default();
        Shown { node, service: Some(key), to, rules, connection: None, is_current: true }
    }

    fn items(&self, inside: &Inside<'_>, client: Item, drift: &Drift) -> Vec<Item> {
        let mut items = Items::default();
        items.add(self.service_item(inside));
        items.add(drift.slice_item(inside, self));
        let node = items.add(items::node(&self.node));
        items.add(self.proxy_item(inside));

        let entry = items.add(self.entry_item());
        let branches = backends::branches(inside, self, drift, &mut items);
        let spare = backends::spare(inside, self, &branches, &mut items);
        let is_client_local = client.key != protocol::EXTERNAL_CLIENT
            && self.connection.as_ref().is_none_or(|connection| connection.starts_on_node());

        let kernel = Kernel {
            node,
            client: items.add(client),
            is_client_local,
            entry,
            entry_chain: self.rules.entry.iter().map(|(chain, _)| chain.as_str()).collect(),
            action: self.rules.action,
            branch_count: self.rules.endpoints().count().max(branches.len()) as u32,
            branches,
            spare,
            packet: self.connection.as_ref().map(|connection| Packet {
                to: connection.to.to_string(),
                is_accepted: !connection.leg.has_failed(),
            }),
        };
        let facts = self.connection.iter().flat_map(Connection::facts).collect();
        items.add(Item {
            model: model(Part::Kernel(Box::new(kernel))),
            facts,
            ..self.part("kernel", Kind::Object, t!("proxy-kernel"))
        });
        items.0
    }

    /// Creates the item for something that belongs to the node's kube-proxy.
    fn part(&self, name: &str, kind: Kind, label: &str) -> Item {
        plain(&format!("{}#{name}", component_key("kube-proxy", &self.node)), kind, label)
    }

    fn service_item(&self, inside: &Inside<'_>) -> Item {
        let Some(key) = &self.service else {
            return Item {
                state: state(StatusIcon::Off, t!("proxy-no-service-here")),
                model: model(Part::Service(String::new())),
                ..self.part("service", Kind::Object, "")
            };
        };

        // A packet for a port that the Service lacks isn't one of its addresses.
        let service = inside.cx.world.get::<Service>(key);
        let address = service.and_then(|service| {
            let number = self.to.map(|to| i32::from(to.port()));
            let mut ports = service.spec.ports.iter();
            let used =
                ports.find(|port| number == Some(port.port) || number == Some(port.node_port));
            let port = used.or(service.spec.ports.first())?;
            Some(SocketAddr::new(cluster_ip(service)?, port.port as u16).to_string())
        });
        Item {
            facts: address
                .iter()
                .map(|address| fact(t!("request-fact-address"), address))
                .collect(),
            model: model(Part::Service(address.unwrap_or_default())),
            ..items::service(inside.cx.world, key)
        }
    }

    fn proxy_item(&self, inside: &Inside<'_>) -> Item {
        let machine = inside.cx.world.infra.machine(&self.node);
        let (mark, word) = match machine.kube_proxy {
            None => (StatusIcon::Off, t!("proxy-state-absent")),
            Some(_) if !machine.powered => (StatusIcon::Off, t!("proxy-state-off")),
            Some(false) => (StatusIcon::Failed, t!("proxy-state-stopped")),
            Some(true) => (StatusIcon::Ready, t!("proxy-state-running")),
        };

        let is_watching = mark == StatusIcon::Ready && Outage::of_cluster(inside).is_none();
        Item {
            state: state(mark, word),
            model: model(Part::Proxy(is_watching)),
            ..plain(&component_key("kube-proxy", &self.node), Kind::KubeProxy, "kube-proxy")
        }
    }

    /// Creates the item for the rule that matches the destination.
    fn entry_item(&self) -> Item {
        let is_node_port = self.rules.entry.as_ref().is_some_and(|(_, rule)| {
            !rule
                .matches
                .iter()
                .any(|condition| matches!(condition, network::Match::Destination(..)))
        });
        let label = match (self.rules.action, self.to) {
            (Action::Tracked, _) => t!("proxy-entry-conntrack").into(),
            (Action::None, _) | (_, None) => t!("proxy-entry-none").into(),
            (_, Some(to)) if is_node_port => t!("proxy-entry-port", port = to.port()),
            (_, Some(to)) => t!("proxy-entry-address", address = to),
        };

        let note = match self.rules.action {
            Action::Reject => t!("proxy-refusal-no-endpoints"),
            Action::Drop if lacks_local_endpoints(&self.rules) => {
                t!("proxy-refusal-no-local")
            }
            Action::Drop => t!("proxy-refusal-source"),
            _ => "",
        };
        let mark = if note.is_empty() { StatusIcon::Plain } else { StatusIcon::Failed };
        Item {
            spoken: t!("proxy-entry-spoken", rule = label),
            state: state(mark, note),
            facts: self
                .rules
                .entry
                .iter()
                .map(|(chain, rule)| fact(chain, rule.to_string()))
                .collect(),
            ..self.part("match", Kind::Rule, &label)
        }
    }
}

fn model(part: Part) -> Model {
    Model::KubeProxy(Box::new(part))
}

/// Returns the first node whose kube-proxy is stopped. The diagram stays with it, to show the effect.
fn stopped_node(inside: &Inside<'_>) -> Option<Str> {
    let mut machines = inside.cx.world.infra.machines.iter();
    let stopped =
        machines.find(|(_, machine)| machine.powered && machine.kube_proxy == Some(false));
    stopped.map(|(name, _)| name.clone())
}

/// Returns the rules that are in effect on a node at the displayed time.
fn rules_on(
    inside: &Inside<'_>,
    node: &str,
    to: SocketAddr,
    protocol: Protocol,
    preferred: &str,
) -> PortRules {
    let process = inside.cluster.process(ComponentKind::KubeProxy, "");
    let Some(Body::Proxy(proxy)) = process.map(|process| &process.body) else {
        return PortRules::default();
    };

    let tables = proxy.view_at(node, inside.cluster.now());
    tables.map(|tables| PortRules::on_node(&tables, to, protocol, preferred)).unwrap_or_default()
}

/// Returns whether a DROP rule is for a node without local endpoints, and not the firewall's. The
/// rule's comment tells them apart, as it does in the output of `iptables-save`.
fn lacks_local_endpoints(rules: &PortRules) -> bool {
    rules.is_commented("local endpoints")
}

/// Returns whether the same packet would meet other rules now.
fn has_changed(inside: &Inside<'_>, connection: &Connection<'_>) -> bool {
    let Connection { node, to, rules, .. } = connection;
    if !inside.cx.world.infra.machine(node).powered {
        return true;
    }

    // An open connection ignores the rules, and the firewall's verdict depends on the source.
    let is_firewall = rules.action == Action::Drop && !lacks_local_endpoints(rules);
    if rules.action == Action::Tracked || is_firewall {
        return false;
    }

    let protocol = rules.protocol().unwrap_or(Protocol::Tcp);
    let chain = rules.picker.as_ref().map_or("", |chain| &chain.name);
    let present = rules_on(inside, node, *to, protocol, chain);
    match rules.action {
        // Without local endpoints, a node still has a chain for its own Pods.
        Action::Drop => matches!(present.action, Action::PickLocal | Action::Reject | Action::None),
        _ => !rules.is_like(&present),
    }
}

/// Returns the request that Send makes: the last one again, or else one that passes the shown rules.
fn sending<'a>(
    inside: &Inside<'a>,
    shown: &Shown<'_>,
    request: Option<&NetworkRequest>,
    last: Option<&Connection<'_>>,
) -> Option<Sending<'a>> {
    let is_alike = last.is_some_and(|last| {
        let service = last.rules.service();
        last.leg.client.is_none()
            && *last.node == shown.node
            && (service.is_none() || service == shown.service)
    });
    let again = match request {
        Some(request) if is_alike => Sending::again(inside, request),
        _ => None,
    };

    let mut sending = again.or_else(|| {
        let service = inside.cx.world.get::<Service>(shown.service.as_ref()?)?;
        Sending::to_service(inside, service, Some(&shown.node))
    })?;
    sending.has_timeout |= inside.cx.world.infra.machine(&shown.node).kube_proxy == Some(false);
    Some(sending)
}

/// Creates the item for the client of the connection, or else for that of Send.
fn client_item(
    inside: &Inside<'_>,
    shown: &Shown<'_>,
    decision: Option<&Decision>,
    sending: Option<Sending<'_>>,
) -> Item {
    let proxy = shown.connection.as_ref().and_then(|connection| connection.leg.client);
    let request = decision.and_then(|decision| Some((decision, request_of(decision)?)));
    let item = match (proxy, request, sending.as_ref().map(|sending| &sending.sender)) {
        (Some(place), ..) => match &place.pod {
            Some((namespace, name)) => {
                items::pod(inside, &Key::new(namespace.clone(), name.clone()))
            }
            None => Item { kind: Kind::Client, ..items::node(&place.node) },
        },
        (None, Some((decision, request)), _) => items::client(inside, decision, request),
        (None, None, Some(Sender::Pod(pod))) => items::pod(inside, &Key::of(&pod.metadata)),
        (None, None, Some(Sender::Terminal)) => {
            items::external_client(t!("request-client-terminal"))
        }
        (None, None, _) => Item {
            state: state(StatusIcon::Off, t!("request-client-temporary")),
            ..shown.part("client", Kind::Client, TEMPORARY_POD)
        },
    };

    let is_off = !inside.cx.world.infra.machine(&shown.node).powered;
    let handle = sending.and_then(|sending| sending.send_handle(inside));
    let handle = handle.map(|handle| handle.unless(is_off.then_some(t!("proxy-handle-off"))));
    Item { handles: handle.into_iter().collect(), ..item }
}
