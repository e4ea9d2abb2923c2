//! Gives LoadBalancer Services an address on platforms without a cloud: k3s's ServiceLB, Docker
//! Desktop and `minikube tunnel`.
//!
//! Known deviations:
//! - It runs in the controller manager, and ServiceLB creates no `svclb` Pods.
//! - Of two Services with the same port, the older one gets the address and the other stays pending.
//!   If both were created in the same second, their names can decide.

use std::sync::Arc;

use api::core::v1::{LoadBalancerIngress, Node, Service};
use api::evidence::{Input, Outcome};
use api::object::{Key, Kind, KindInfo};
use base::{List, Str, lit};
use client::{Cx, Delta, Enqueue, Plan, Reconcile, Reconciled};

use crate::service::wants_balancer;

/// Where LoadBalancer Services are published.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LocalBalancer {
    /// On every node's address, as by ServiceLB.
    Nodes,
    /// On the hostname `localhost`, as by Docker Desktop.
    Localhost,
    /// On 127.0.0.1, as by `minikube tunnel`.
    Tunnel,
    /// Nowhere, after the tunnel was closed.
    ClosedTunnel,
}

impl Reconcile for LocalBalancer {
    fn name(&self) -> &'static str {
        "service-lb-controller"
    }

    fn watches(&self) -> Vec<&'static KindInfo> {
        vec![Service::INFO, Node::INFO]
    }

    fn on_delta(&mut self, cx: &Cx<'_>, delta: &Delta, queue: &mut Enqueue) {
        let is_relevant = match delta.is::<Node>() {
            true => delta.added() || delta.deleted(),
            false => delta.before().into_iter().chain(delta.after()).any(wants_balancer),
        };

        // One Service may free the port that another waits for.
        if is_relevant {
            balanced(cx).for_each(|service| queue.of(&service.metadata));
        }
    }

    fn reconcile(&mut self, cx: &Cx<'_>, key: &Key) -> Reconciled {
        let mut plan = Plan::settled();
        let Some(service) = cx.services().get(key).filter(|service| wants_balancer(service)) else {
            return plan.done();
        };

        let holder = balanced(cx).find(|other| takes_port_of(other, service));
        let addresses = if holder.is_some() { List::default() } else { self.addresses(cx) };
        let outcome = match holder {
            Some(holder) => {
                let message = format!(
                    "The load balancer of Service {} already uses this port",
                    Key::of(&holder.metadata)
                );
                Outcome::refused(service, "spec.ports", "PortInUse", &message)
                    .with_suspect(Input::of(holder, "spec.ports"))
            }
            None if addresses.is_empty() => Outcome::waiting_for(
                service,
                Input::any::<Node>(""),
                "No node has an address for the load balancer",
            ),
            None => Outcome::DONE,
        };
        if service.status.load_balancer.ingress != addresses {
            let mut updated = service.clone();
            Arc::make_mut(&mut updated.status).load_balancer.ingress = addresses;
            plan.status(updated);
        }
        plan.ends(outcome)
    }
}

impl LocalBalancer {
    fn addresses(self, cx: &Cx<'_>) -> List<LoadBalancerIngress> {
        let at_ip = |ip: Str| LoadBalancerIngress {
            ip,
            ip_mode: Some(lit!("VIP")),
            ..LoadBalancerIngress::default()
        };

        match self {
            LocalBalancer::Nodes => {
                let addresses = cx.nodes().all().flat_map(|node| node.status.addresses.iter());
                let internal = addresses.filter(|address| address.type_ == "InternalIP");
                internal.map(|address| at_ip(address.address.clone())).collect()
            }
            LocalBalancer::Localhost => {
                let hostname = lit!("localhost");
                base::list![LoadBalancerIngress { hostname, ..LoadBalancerIngress::default() }]
            }
            LocalBalancer::Tunnel => base::list![at_ip(lit!("127.0.0.1"))],
            LocalBalancer::ClosedTunnel => List::default(),
        }
    }
}

fn balanced<'a>(cx: &Cx<'a>) -> impl Iterator<Item = &'a Service> + use<'a> {
    cx.services().all().filter(|service| wants_balancer(service))
}

/// Returns whether `other` came first and has one of the Service's ports.
fn takes_port_of(other: &Service, service: &Service) -> bool {
    let rank = |service: &Service| {
        let is_pending = service.status.load_balancer.ingress.is_empty();
        (is_pending, service.metadata.creation_timestamp, Key::of(&service.metadata))
    };
    let shares_port = other.spec.ports.iter().any(|taken| {
        let mut ports = service.spec.ports.iter();
        ports.any(|port| port.port == taken.port && port.protocol == taken.protocol)
    });
    shares_port && rank(other) < rank(service)
}
