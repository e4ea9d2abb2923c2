//! Cluster add-ons that usually run as Pods: DNS, NetworkPolicy enforcement and the ingress
//! controller.

pub mod dns;
pub mod ingress;
pub mod policy;

use api::KindInfo;
use api::wire::WatchSpec;
use base::Instant;
use client::{Component, Input, Outbox};

pub use dns::Dns;
pub use ingress::IngressController;
pub use policy::Policies;

/// An optional add-on, other than DNS.
#[derive(Clone, Debug)]
pub enum Addon {
    /// The agents of the network plugin that enforce policies, on all nodes.
    Policies(Policies),
    /// The ingress controller.
    Ingress(Box<IngressController>),
}

impl Addon {
    fn component(&self) -> &dyn Component {
        match self {
            Addon::Policies(component) => component,
            Addon::Ingress(component) => &**component,
        }
    }
}

impl Component for Addon {
    fn name(&self) -> &str {
        self.component().name()
    }

    fn interests(&self) -> Vec<WatchSpec> {
        self.component().interests()
    }

    fn served(&mut self, kind: &'static KindInfo) -> Option<WatchSpec> {
        match self {
            Addon::Policies(component) => component.served(kind),
            Addon::Ingress(component) => component.served(kind),
        }
    }

    fn handle(&mut self, now: Instant, input: Input, out: &mut Outbox) {
        match self {
            Addon::Policies(component) => component.handle(now, input, out),
            Addon::Ingress(component) => component.handle(now, input, out),
        }
    }

    fn next_wake(&self) -> Option<Instant> {
        self.component().next_wake()
    }
}
