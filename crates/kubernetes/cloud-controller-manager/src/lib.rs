//! cloud-controller-manager, and the simulated cloud providers that it talks to.
//!
//! [`Cloud`] is the provider, and [`runner`] creates the controller process (see
//! `client::Reconcile`). They communicate only through `client::cloud`. To add a provider, write
//! its module and add it to [`Provider::ALL`] and [`Provider::model`].
//!
//! Known deviations:
//! - The cluster autoscaler runs in this process instead of its own.

pub mod autoscaler;
pub mod cloud;
pub mod group;
mod local_balancer;
pub mod node;
pub mod node_lifecycle;
mod node_names;
pub mod nodes;
pub mod provider;
pub mod route;
pub mod service;

use base::Str;
use client::{Elector, Reconcile, Runner};

pub use cloud::{Change, Cloud, Machine, MachineState, Setup};
pub use group::NodeGroup;
pub use local_balancer::LocalBalancer;
pub use node_names::NodeNames;
pub use provider::Provider;

/// The cloud controller manager's startup options.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The cloud provider.
    pub provider: Provider,
    /// The leader election identity, or `None` to disable leader election.
    pub identity: Option<Str>,
}

/// Returns the controllers that the provider supports, in the order in which they run.
pub fn controllers(options: &Options) -> Vec<Box<dyn Reconcile>> {
    if options.provider == Provider::None {
        return Vec::new();
    }
    let mut all: Vec<Box<dyn Reconcile>> = vec![
        Box::new(node::CloudNodes),
        Box::new(node_lifecycle::CloudNodeLifecycle),
        Box::new(service::Services::new(options.provider)),
    ];
    if options.provider.model().has_routes() {
        all.push(Box::new(route::Routes::default()));
    }
    all.push(Box::new(autoscaler::Autoscaler::default()));
    all
}

/// Creates the controller process, with leader election if an identity is set.
pub fn runner(options: &Options) -> Runner {
    let runner = Runner::new("cloud-controller-manager", controllers(options));
    match &options.identity {
        Some(identity) => {
            runner.with_election(Elector::new("cloud-controller-manager", identity.clone()))
        }
        None => runner,
    }
}

#[cfg(test)]
mod testing;
