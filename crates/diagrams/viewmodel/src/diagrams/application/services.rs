//! Adds Services to the graph. A Service that selects exactly one workload becomes part of that
//! workload's card, and any other gets a card of its own.

use api::apps::v1::StatefulSet;
use api::core::v1::Service;
use api::object::Key;
use base::{HashMap, Str};
use controller_manager::services::target_port;
use diagnosis::{ServiceFault, ServiceHealth};
use i18n::t;
use protocol::model::application::{CallStatus, MapItem, Role};
use protocol::{Item, Model, State, StatusIcon};

use super::calls::Edge;
use super::graph::{Graph, item_of};
use super::workloads;
use crate::diagrams::Subject;
use crate::diagrams::service_health;
use crate::item::{fact, state};

/// The number of endpoints examined for a Service that matches no Pod template.
const ENDPOINTS_MAX: usize = 16;

/// What lies behind a Service.
pub struct Backend<'a> {
    pub service: &'a Service,
    /// The node at which calls to the Service end.
    pub node: usize,
    /// The workloads that the Service selects.
    pub workloads: Vec<usize>,
    /// The status of a call to the Service, apart from problems of the caller.
    pub status: CallStatus,
    pub health: ServiceHealth,
}

/// The workloads with each label, by namespace, key and value.
type LabelIndex<'a> = HashMap<[&'a Str; 3], Vec<usize>>;

impl<'a> Graph<'a> {
    /// Adds all Services except the API server's.
    pub fn add_services(&mut self) {
        let mut by_label = LabelIndex::default();
        for (at, workload) in self.workloads.iter().enumerate() {
            for (name, value) in workload.pod_metadata.labels.iter() {
                by_label.entry([&workload.id.key.namespace, name, value]).or_default().push(at);
            }
        }

        for (key, service) in self.cx.world.all::<Service>() {
            let is_api_server = key.namespace == "default" && key.name == "kubernetes";
            if (self.includes)(&key.namespace) && !is_api_server {
                let workloads = self.selected(key, service, &by_label);
                let health = service_health::health(self.cx, key, service);
                let (status, state) = self.status(service, &health, &workloads);
                let node = self.place(key, service, &workloads, state);
                self.services
                    .insert(key.clone(), Backend { service, node, workloads, status, health });
            }
        }
    }

    /// Returns the workloads whose Pod template or, failing that, whose Pods a Service selects.
    fn selected(
        &self,
        key: &'a Key,
        service: &'a Service,
        by_label: &LabelIndex<'a>,
    ) -> Vec<usize> {
        let selector = &service.spec.selector;
        if !service.has_pod_selector() {
            return Vec::new();
        }

        // Only the workloads with the selector's rarest label need to be checked.
        let with_label = selector.iter().map(|(name, value)| {
            by_label.get(&[&key.namespace, name, value]).map_or(&[][..], Vec::as_slice)
        });
        let fewest = with_label.min_by_key(|workloads| workloads.len()).unwrap_or_default();
        let matches = |at: &usize| service.selects(&self.workloads[*at].pod_metadata.labels);
        let mut found: Vec<usize> = fewest.iter().copied().filter(matches).collect();

        // A Pod can have labels that its template lacks.
        if found.is_empty() {
            let endpoints = self.cx.world.slices_of(key).flat_map(|slice| &slice.endpoints);
            for target in endpoints.take(ENDPOINTS_MAX).filter_map(|end| end.target_ref.as_ref()) {
                let pod = Key::new(key.namespace.clone(), target.name.clone());
                let node = self.node_of(&workloads::of_pod(self.cx.world, &pod));
                found.extend(node.filter(|node| !found.contains(node)));
            }
        }

        // A Service can select one member of a StatefulSet, which may not exist at the moment.
        if found.is_empty() {
            let mut sets = self.cx.world.within::<StatefulSet>(&key.namespace);
            if let Some((set, _)) = sets.find(|(_, set)| diagnosis::selects_member(service, set)) {
                found.extend(self.node_of(&Subject { kind: "StatefulSet", key: set.clone() }));
            }
        }
        found
    }

    /// Returns the status of a call to a Service, and of the Service's item.
    fn status(
        &self,
        service: &Service,
        health: &ServiceHealth,
        selected: &[usize],
    ) -> (CallStatus, State) {
        let workloads = || selected.iter().map(|index| &self.workloads[*index]);
        let is_undefined =
            |port| workloads().all(|workload| target_port(workload.spec, port).is_none());
        let has_undefined_port = !selected.is_empty()
            && !service.spec.ports.is_empty()
            && service.spec.ports.iter().all(is_undefined);
        let is_starting = selected.iter().any(|index| {
            self.nodes[*index].item.state.mark == StatusIcon::Creating
                || self.workloads[*index].census.ready() > 0
        });

        match health.fault() {
            Some(ServiceFault::ClosedPort(_)) => (
                CallStatus::WrongTargetPort,
                state(StatusIcon::Failed, t!("map-wrong-target-port")),
            ),
            // Waiting for the Pods won't help if they lack the named port.
            Some(ServiceFault::NoEndpoints) if has_undefined_port => {
                (CallStatus::NoEndpoints, state(StatusIcon::Failed, t!("map-no-endpoints")))
            }
            Some(ServiceFault::NoEndpoints) if selected.is_empty() => {
                (CallStatus::NoEndpoints, state(StatusIcon::Failed, t!("map-selects-nothing")))
            }
            Some(ServiceFault::NoEndpoints) if is_starting => {
                (CallStatus::Starting, state(StatusIcon::Creating, t!("map-no-endpoints")))
            }
            Some(ServiceFault::NoEndpoints) => {
                (CallStatus::NoEndpoints, state(StatusIcon::NotReady, t!("map-no-endpoints")))
            }
            None => (CallStatus::Ok, state(StatusIcon::Plain, "")),
        }
    }

    /// Adds a Service's item, and returns the node that holds it.
    fn place(&mut self, key: &Key, service: &Service, selected: &[usize], status: State) -> usize {
        let ports = service.spec.ports.iter().map(|port| format!(":{}", port.port));
        let ports = ports.collect::<Vec<_>>().join(" ");
        let facts = vec![fact(&service.spec.type_, ports.as_str())];

        if let [only] = *selected {
            let node = &mut self.nodes[only];
            node.children.push(Item {
                parent: Some(node.item.key.clone()),
                state: status,
                model: Model::Application(MapItem::Service { ports: short_ports(service) }),
                facts,
                ..item_of(self.cx.world, "Service", key)
            });
            return only;
        }

        let from = self.nodes.len();
        let node = self.add(&Subject { kind: "Service", key: key.clone() }, Role::Service, status);
        node.item.facts = facts;
        node.card.lines.push(match service.spec.type_.as_str() {
            "ExternalName" => service.spec.external_name.to_string(),
            _ => format!("Service {ports}"),
        });
        self.edges.extend(selected.iter().map(|to| Edge::structural(from, *to)));
        from
    }
}

/// Returns a Service's first port, followed by the number of its other ports if it has any.
fn short_ports(service: &Service) -> String {
    match &service.spec.ports[..] {
        [] => String::new(),
        [only] => only.port.to_string(),
        [first, others @ ..] => format!("{} +{}", first.port, others.len()),
    }
}
