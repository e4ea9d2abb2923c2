//! How the user's machine reaches the cluster.
//!
//! [`ClusterAccess`] has the clock and the state of the run. Its supertraits give access to
//! the API server, the network, the nodes, their systemd, etcd, and the platform that runs them.

mod api_server;
mod etcd_store;
mod nodes;
mod platform;
mod ports;
mod systemd;
mod traffic;

use base::Instant;
use sim::Ticket;

pub use api_server::{ApiAccess, ApiRequest, ApiResult, ParkedId, WatchId};
pub use etcd_store::{EtcdAccess, EtcdOperation};
pub use nodes::NodeAccess;
pub use platform::{Addon, ClusterInfo, ClusterSpec, NodeSettings, PlatformAccess};
pub use ports::PortMapping;
pub use systemd::{JournalLine, SystemdAccess, Unit, UnitFiles, UnitStatus};
pub use traffic::{EXTERNAL_CLIENT_IP, HOSTS_FILE, LocalSender, NetworkAccess, RequestId};

use crate::Workstation;

/// A cluster, as the user's machine sees it.
///
/// The cluster stores the [`Workstation`], and reads it too, for example to route a request to
/// `localhost`. So code borrows the workstation only between two calls to the cluster.
pub trait ClusterAccess:
    ApiAccess + NetworkAccess + NodeAccess + SystemdAccess + EtcdAccess + PlatformAccess
{
    /// Returns the user's machine.
    fn workstation(&self) -> &Workstation;

    /// Returns the user's machine, to change it.
    fn workstation_mut(&mut self) -> &mut Workstation;

    /// Returns the current virtual time.
    fn now(&self) -> Instant;

    /// Returns the run's random seed.
    fn seed(&self) -> u64;

    /// Starts a timer.
    fn set_timer(&mut self, at: Instant, timer: Timer) -> Ticket;

    /// Cancels a timer.
    fn cancel_timer(&mut self, ticket: Ticket);

    /// Processes the next event, unless it's after `deadline`. Returns whether there was one.
    fn step_before(&mut self, deadline: Instant) -> bool;

    /// Advances the clock to `until`.
    fn run_until(&mut self, until: Instant);

    /// Returns the number of the current or most recent log entry.
    fn command_number(&self) -> u32;

    /// Records the exit code of a session.
    fn note_session_end(&mut self, session: usize, status: i32);

    /// Returns whether any guest code has run. Until then, no request has to wait for it.
    fn has_run_code(&self) -> bool;

    /// Records that guest code has run on the user's machine.
    fn note_code_run(&mut self);

    /// Returns the changes that apply to the run's latest command.
    fn compat(&self) -> compat::Compat;
}

/// What the cluster calls when a timer expires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// [`crate::workstation::advance_sessions`]
    Sessions,
    /// [`crate::workstation::resume_containers`]
    Containers,
}
