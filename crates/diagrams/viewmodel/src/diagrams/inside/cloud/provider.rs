//! The provider's side as it is now: the load balancer, the VMs and the route table.

use api::Key;
use base::{BTreeMap, Str};
use cluster::{Cloud, Provider};
use i18n::t;
use protocol::model::inside::cloud::{Balancer, Part, Targets};
use protocol::{Fault, Handle, HandleKind, Item, Kind, State, StatusIcon};

use super::{Inside, model};
use crate::item::{component_key, fact, plain, state};

/// Up to this number of VMs are sent one by one, besides their zones.
const MACHINES_MAX: usize = 6;

/// The load balancer to draw.
pub struct Wanted<'a> {
    /// Its Service.
    pub service: Option<&'a Key>,
    /// The error of the call that asked for it.
    pub error: Option<&'a str>,
    /// Whether another Service's is drawn if this one has none, to show that it still works.
    pub takes_any: bool,
}

/// The nodes of the drawn load balancer.
#[derive(Default)]
struct Backends {
    targets: std::sync::Arc<[Str]>,
    in_use: std::sync::Arc<[Str]>,
}

/// Returns the provider's name as it spells it.
pub fn name(cloud: &Cloud) -> &'static str {
    match cloud.provider() {
        Provider::Aws => "AWS",
        Provider::DigitalOcean => "DigitalOcean",
        Provider::None => "",
    }
}

/// Returns the provider, and then what it runs.
pub fn items(inside: &Inside<'_>, cloud: &Cloud, wanted: Wanted<'_>) -> Vec<Item> {
    let provider = provider_item(cloud);
    let (balancer, backends) = balancer_item(cloud, &provider.key, wanted);

    let mut inner = vec![balancer];
    inner.extend(zone_items(inside, cloud, &provider.key, &backends));
    if cloud.machines().nth(MACHINES_MAX).is_none() {
        inner.extend(machine_items(inside, cloud, &backends));
    }
    if cloud.provider().model().has_routes() {
        inner.push(Item {
            state: state(StatusIcon::Plain, t!("cloud-route-table-purpose")),
            model: model(Part::RouteTable),
            ..plain(&format!("{}#routes", provider.key), Kind::Object, t!("cloud-route-table"))
        });
    }

    let parent = Some(provider.key.clone());
    let inner = inner.into_iter().map(|item| Item { parent: parent.clone(), ..item });
    [provider].into_iter().chain(inner).collect()
}

fn provider_item(cloud: &Cloud) -> Item {
    let key = component_key(cloud.provider().name(), "");
    let (state, handle) = if cloud.is_reachable() {
        let label = t!("cloud-handle-cut").into();
        let unplug = Handle::fault(HandleKind::Unplug, label, Fault::Unplug(key.clone()));
        (state(StatusIcon::Ready, t!("cloud-reachable")), unplug)
    } else {
        let label = t!("cloud-handle-reconnect").into();
        let plug = Handle::fault(HandleKind::Plug, label, Fault::Plug(key.clone()));
        (state(StatusIcon::Off, t!("cloud-unreachable")), plug)
    };
    Item { state, handles: vec![handle], ..plain(&key, Kind::Provider, name(cloud)) }
}

fn balancer_item(cloud: &Cloud, provider: &str, wanted: Wanted<'_>) -> (Item, Backends) {
    let item = plain(&format!("{provider}#load-balancer"), Kind::Object, t!("cloud-balancer"));
    let service = wanted.service.map(Key::to_string).unwrap_or_default();
    let own = cloud.balancers().find(|balancer| balancer.spec.service == service.as_str());
    let other = || cloud.balancers().find(|balancer| wanted.takes_any && balancer.active);

    let Some(balancer) = own.or_else(other) else {
        let mark = if wanted.error.is_some() { StatusIcon::Failed } else { StatusIcon::Plain };
        let note = wanted.error.unwrap_or_default().into();
        let state = State { mark, word: t!("cloud-no-balancer").into(), note };
        return (Item { state, model: model(Part::Balancer(None)), ..item }, Backends::default());
    };

    let spec = &balancer.spec;
    let in_use = if balancer.active { balancer.in_use() } else { Default::default() };
    let count = in_use.len();
    let total = spec.nodes.len();

    // One that fails open uses all targets when none is healthy, and UDP ports aren't checked.
    let is_checked = spec.health_port != 0
        || spec.ports.iter().any(|port| port.protocol != "UDP" && port.node_port != 0);
    let knows_health = is_checked && !(balancer.shape.fails_open && count == total);
    let (mark, word) = if !balancer.active {
        (StatusIcon::Creating, t!("cloud-being-created").into())
    } else if knows_health {
        let mark = if count == total { StatusIcon::Ready } else { StatusIcon::NotReady };
        (mark, t!("cloud-targets-healthy", count, total))
    } else {
        (StatusIcon::Ready, t!("cloud-targets-in-use", count, total))
    };

    let address = balancer.address();
    let address = if address.hostname.is_empty() { address.ip } else { address.hostname };
    let mut facts = vec![
        fact("Service", spec.service.as_str()),
        fact(t!("cloud-fact-address"), address.as_str()),
    ];
    facts.extend(spec.ports.iter().map(|port| {
        fact(t!("cloud-fact-port"), format!("{}:{}/{}", port.port, port.node_port, port.protocol))
    }));

    // Another Service's load balancer says whose it is.
    let owner = if own.is_none() { spec.service.rsplit('/').next() } else { None };
    let drawn = Balancer {
        is_active: balancer.active,
        ports: spec.ports.first().map(|port| (port.port, port.node_port)),
        targets: total as u32,
        in_use: count as u32,
    };
    let item = Item {
        label: owner.map_or_else(|| item.label.clone(), |name| t!("cloud-balancer-of", name)),
        state: state(mark, word),
        model: model(Part::Balancer(Some(drawn))),
        facts,
        ..item
    };
    (item, Backends { targets: spec.nodes.clone(), in_use })
}

fn machine_items(inside: &Inside<'_>, cloud: &Cloud, backends: &Backends) -> Vec<Item> {
    let mut items = Vec::new();
    for machine in cloud.machines() {
        let name = &machine.name;
        let key = format!("node/{name}");
        let is_on = inside.cx.world.infra.machine(name).powered;
        let has_node = inside.cx.world.object("Node", &Key::new("", name.clone())).is_some();
        let targets = Targets {
            machines: 1,
            off: u32::from(!is_on),
            targets: u32::from(backends.targets.contains(name)),
            in_use: u32::from(backends.in_use.contains(name)),
        };

        let state = match targets {
            Targets { off: 1, .. } => state(StatusIcon::Off, t!("cloud-machine-off")),
            Targets { in_use: 1, .. } => state(StatusIcon::Ready, t!("cloud-machine-in-use")),
            Targets { targets: 1, .. } => state(StatusIcon::NotReady, t!("cloud-machine-unused")),
            _ if !has_node => state(StatusIcon::Creating, t!("cloud-machine-without-node")),
            _ => state(StatusIcon::Plain, t!("cloud-machine-no-target")),
        };
        let (label, fault) = if is_on {
            (t!("controllers-handle-power-off", name), Fault::NodeOff(key.clone()))
        } else {
            (t!("cloud-handle-power-on", name), Fault::NodeOn(key.clone()))
        };
        let power = Handle::fault(HandleKind::Power, label, fault);

        let mut facts = vec![fact("VM", format!("{} {}", machine.id, machine.type_.name))];
        if !machine.zone.is_empty() {
            facts.push(fact("Zone", machine.zone.as_str()));
        }
        items.push(Item {
            state,
            rank: -(machine.number as i64),
            model: model(Part::Machine(targets)),
            facts,
            handles: Vec::from_iter(has_node.then_some(power)),
            ..plain(&key, Kind::Node, name)
        });
    }
    items
}

fn zone_items(
    inside: &Inside<'_>,
    cloud: &Cloud,
    provider: &str,
    backends: &Backends,
) -> Vec<Item> {
    // All three lists are sorted by name, so one pass without lookups counts them.
    let mut targets = backends.targets.iter().peekable();
    let mut in_use = backends.in_use.iter().peekable();
    let mut zones: BTreeMap<&str, Targets> = BTreeMap::new();
    for machine in cloud.machines() {
        let zone = zones.entry(&machine.zone).or_default();
        zone.machines += 1;
        zone.off += u32::from(!inside.cx.world.infra.machine(&machine.name).powered);
        for (names, count) in [(&mut targets, &mut zone.targets), (&mut in_use, &mut zone.in_use)] {
            while let Some(name) = names.next_if(|name| **name <= machine.name) {
                *count += u32::from(*name == machine.name);
            }
        }
    }

    let item = |(zone, counts): (&str, Targets)| {
        let name = if zone.is_empty() { cloud.provider().model().region() } else { zone };
        Item {
            state: state(StatusIcon::Plain, t!("cloud-machines", count = counts.machines)),
            model: model(Part::Zone(counts)),
            facts: vec![
                fact(t!("cloud-machine-in-use"), counts.in_use.to_string()),
                fact(t!("cloud-machine-off"), counts.off.to_string()),
            ],
            ..plain(&format!("{provider}#zone-{name}"), Kind::Object, name)
        }
    };
    zones.into_iter().map(item).collect()
}
