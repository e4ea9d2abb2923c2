//! Animates the requests to a Service.

use api::core::v1::Service;
use api::object::Key;
use network::{HopKind, Outcome, SocketAddr, Trace};
use protocol::{Pulse, Tone};

use super::{endpoint_key, external_addresses, service_key};
use crate::world::World;

/// Returns the pulse of a request, from the item `client` through a Service to the Pod or address
/// that it reached.
pub fn request_pulse(world: &World, client: String, service: &Key, trace: &Trace) -> Pulse {
    let mut path = vec![client, service_key(service)];
    if let Some(place) = &trace.place {
        let pod = place.pod.clone().map(|(namespace, name)| Key::new(namespace, name));
        path.push(match pod.filter(|pod| world.object("Pod", pod).is_some()) {
            Some(pod) => format!("pod/{}/{}", pod.namespace, pod.name),
            None => endpoint_key(service, &place.at.ip().to_string()),
        });
    }

    let is_answered = matches!(trace.outcome, Outcome::Answered(_));
    Pulse {
        path,
        tone: if is_answered { Tone::Request } else { Tone::Failed },
        caption: trace.outcome.to_string(),
        word: String::new(),
        took: trace.latency.0.max(0) as u64,
        count: 1,
    }
}

/// Returns whether an external request entered at a Service's node port or external IP address.
pub fn is_sent_from_outside(world: &World, service: &Key, trace: &Trace) -> bool {
    let Some(service) = world.get::<Service>(service) else { return false };
    let is_ours = |to: &SocketAddr| is_external_address(service, *to);
    trace.hops.iter().any(|hop| matches!(&hop.what, HopKind::Tables { to, .. } if is_ours(to)))
}

/// Returns whether an address has one of a Service's node ports, or its external IP address and port.
pub fn is_external_address(service: &Service, to: SocketAddr) -> bool {
    let is_external_ip = external_addresses(service).contains(&to.ip().to_string());
    let number = i32::from(to.port());
    let mut ports = service.spec.ports.iter();
    ports.any(|port| port.node_port == number || is_external_ip && port.port == number)
}
