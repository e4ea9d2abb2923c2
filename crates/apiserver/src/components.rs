//! ComponentStatus: how the parts of the control plane answer when they are asked for their health.
//!
//! Models the registry of componentstatuses, which stores nothing and probes at every read.
//!
//! Known deviations:
//! - The list is ordered by name; upstream's by who answers first.

use api::core::v1::{ComponentCondition, ComponentStatus};
use api::object::Object;
use api::wire::{ListOptions, failure};
use base::{Str, lit};

use crate::ApiServer;
use crate::errors::Refusal;
use crate::registry::Row;
use crate::storage;

/// A part that `kubectl get componentstatuses` tells of.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Probed {
    /// kube-controller-manager
    ControllerManager,
    /// kube-scheduler
    Scheduler,
    /// etcd, whatever the number of its members
    Etcd,
}

impl ApiServer {
    /// Says whether a part would answer a probe from now on. At first only etcd does.
    pub fn set_answering(&mut self, part: Probed, answers: bool) {
        match answers {
            true => self.healthy_components.insert(part),
            false => self.healthy_components.remove(&part),
        };
    }

    /// Why the health check of etcd fails, if it does.
    pub(crate) fn etcd_fault(&self) -> Option<&'static str> {
        let why = "error getting data from etcd: context deadline exceeded";
        (!self.healthy_components.contains(&Probed::Etcd)).then_some(why)
    }

    pub(crate) fn components(&self, row: &Row, options: &ListOptions) -> Vec<Object> {
        let port = |part, port| match self.healthy_components.contains(&part) {
            true => Ok(()),
            false => Err((refused(port), Str::new())),
        };
        let etcd = self.etcd_fault().map_or(Ok(()), |why| Err((Str::new(), why.into())));
        let all = [
            ("controller-manager", port(Probed::ControllerManager, 10_257)),
            ("etcd-0", etcd),
            ("scheduler", port(Probed::Scheduler, 10_259)),
        ];
        let all = all.map(|(name, health)| status(name, health));
        all.into_iter().filter(|object| storage::wanted(row, options, object)).collect()
    }

    pub(crate) fn component(&self, row: &Row, name: &str) -> Result<Object, Refusal> {
        let mut all = self.components(row, &ListOptions::default()).into_iter();
        let found = all.find(|object| object.name() == name);
        found.ok_or_else(|| failure(500, "", format!("Component not found: {name}")))
    }
}

/// What a probe of a port says where nobody listens.
fn refused(port: u16) -> Str {
    let at = format!("127.0.0.1:{port}");
    format!("Get \"https://{at}/healthz\": dial tcp {at}: connect: connection refused").into()
}

/// The status of a part; of one that is not healthy the message and the error are given.
fn status(name: &'static str, health: Result<(), (Str, Str)>) -> Object {
    let status = if health.is_ok() { lit!("True") } else { lit!("False") };
    let (message, error) = health.err().unwrap_or((lit!("ok"), Str::new()));
    let condition = ComponentCondition { type_: lit!("Healthy"), status, message, error };
    let mut component =
        ComponentStatus { conditions: [condition].into_iter().collect(), ..Default::default() };
    std::sync::Arc::make_mut(&mut component.metadata).name = name.into();
    Object::new(component)
}
