//! The ComponentStatus API, which reports the health of control plane components.
//!
//! As upstream, nothing is stored: each read probes the components.
//!
//! Known deviations:
//! - The list is sorted by name; upstream lists components in the order they respond.

use api::core::v1::{ComponentCondition, ComponentStatus};
use api::object::Object;
use api::wire::{ListOptions, failure};
use base::{Str, lit};

use crate::ApiServer;
use crate::errors::Refusal;
use crate::registry::Row;
use crate::storage;

/// A component listed by `kubectl get componentstatuses`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Probed {
    /// kube-controller-manager
    ControllerManager,
    /// kube-scheduler
    Scheduler,
    /// etcd, as one entry regardless of the number of members.
    Etcd,
}

impl ApiServer {
    /// Sets whether a component responds to health probes. Initially only etcd does.
    pub fn set_answering(&mut self, part: Probed, answers: bool) {
        match answers {
            true => self.healthy_components.insert(part),
            false => self.healthy_components.remove(&part),
        };
    }

    /// Returns the error of etcd's health check, or `None` if it passes.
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

/// Returns the "connection refused" error for a probe of `port`.
fn refused(port: u16) -> Str {
    let at = format!("127.0.0.1:{port}");
    format!("Get \"https://{at}/healthz\": dial tcp {at}: connect: connection refused").into()
}

/// Builds a ComponentStatus. For an unhealthy component, `health` holds the message and the error.
fn status(name: &'static str, health: Result<(), (Str, Str)>) -> Object {
    let status = if health.is_ok() { lit!("True") } else { lit!("False") };
    let (message, error) = health.err().unwrap_or((lit!("ok"), Str::new()));
    let condition = ComponentCondition { type_: lit!("Healthy"), status, message, error };
    let mut component =
        ComponentStatus { conditions: [condition].into_iter().collect(), ..Default::default() };
    std::sync::Arc::make_mut(&mut component.metadata).name = name.into();
    Object::new(component)
}
