//! Internal component state that diagrams need but no API object exposes.

use std::ops::Range;

use api::authorization::v1::ResourceAttributes;
use api::core::v1::{PersistentVolume, Pod, Service};
use api::object::{Key, KindInfo};
use api::rbac::v1::Subject;
use base::{BTreeMap, Instant, Str};
use cluster::RequestOutcome;
use diagnosis::fixes::Repair;
use diagnosis::inside::{DiskEntry, LeftBehind, RunningContainer};
use diagnosis::problems::{Problem, Report, Watchlist};
use diagnosis::verdict::Connectivity;
use network::{Call, Certificate, IpAddr, SocketAddr, Trace};
use protocol::{Answer, Help, Requests, Verdict};

use crate::inspect::Write;

/// A Pod's current resource usage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Usage {
    /// CPU in millicores.
    pub cpu: u64,
    /// Memory in bytes.
    pub memory: u64,
}

/// Something that the simulator guessed or ignored.
#[derive(Clone, Debug)]
pub struct Assumption {
    /// The kind of the object to edit.
    pub kind: &'static KindInfo,
    /// The namespace and name of that object.
    pub key: Key,
    /// What was assumed.
    pub message: Str,
}

/// Read access to the cluster's internal state, implemented by the code that runs the cluster.
/// Methods must be cheap, because a diagram may call them hundreds of times per frame.
pub trait Facts {
    /// Returns the scheduler's reason for rejecting each node for an unscheduled Pod.
    fn verdicts(&self, _pod: &Key) -> Vec<Verdict> {
        Vec::new()
    }

    /// Returns the inspector's explanation of an object's state.
    fn why(&self, _kind: &'static KindInfo, _key: &Key) -> Option<Answer> {
        None
    }

    /// Returns the reason that the volume binder recorded for leaving a PVC unbound.
    fn unbound_reason(&self, _claim: &Key) -> Option<String> {
        None
    }

    /// Returns the commands that repaired an object on a fork.
    fn fixes(&self, _kind: &'static KindInfo, _key: &Key) -> Vec<Help> {
        Vec::new()
    }

    /// Returns a repair's command if it works on a fork.
    fn try_repair(&self, _repair: Repair) -> Option<String> {
        None
    }

    /// Scans the cluster for problems.
    fn problems(&self, _watchlist: &Watchlist) -> Report {
        Report::default()
    }

    /// Returns the cause of a problem, if it is known.
    fn cause_of(&self, _problem: &Problem) -> Option<String> {
        None
    }

    /// Returns the object whose absence causes a problem, if there is one.
    fn missing_object(&self, _problem: &Problem) -> Option<diagnosis::FieldRef> {
        None
    }

    /// Returns a node's iptables rules for a Service, without their comments.
    fn rules(&self, _service: &Key) -> &[String] {
        &[]
    }

    /// Traces requests as a dry run, without side effects. If `egress` is false, egress policies
    /// are ignored.
    fn tries(&self, _calls: &[Call], _egress: bool) -> Vec<Trace> {
        Vec::new()
    }

    /// Returns whether a request that a Pod sent at `at` has failed, and nothing that decided its
    /// outcome has changed since.
    fn has_unrepaired_failure(&self, _pod: &Key, _at: Instant) -> bool {
        false
    }

    /// Tests whether a Service delivers traffic, especially that of its recent clients.
    fn connectivity(&self, _service: &Service, _clients: &[Key]) -> Connectivity {
        Connectivity::Untested
    }

    /// Returns the number of requests from Pods and from outside the cluster, and how many failed.
    fn request_counts(&self) -> Requests {
        Requests::default()
    }

    /// Returns the latest of those requests, oldest first.
    fn latest_requests(&self) -> Vec<&RequestOutcome> {
        Vec::new()
    }

    /// Returns the endpoints that a node's iptables rules choose from for a client's connection to a
    /// Service's address.
    fn routed_to(&self, _node: &str, _client: IpAddr, _service: SocketAddr) -> Vec<SocketAddr> {
        Vec::new()
    }

    /// Returns whether the API server would allow a request by the subject of a role binding.
    fn is_allowed(&self, _subject: &Subject, _request: ResourceAttributes) -> Option<bool> {
        None
    }

    /// Returns the time since which a node no longer routes a Service's traffic to a Pod, or `None`
    /// if it still does.
    fn endpoint_removed_at(
        &self,
        _node: &str,
        _service: SocketAddr,
        _pod: IpAddr,
    ) -> Option<Instant> {
        None
    }

    /// Returns the write that created a revision, if it is still recorded.
    fn write(&self, _revision: i64) -> Option<Write> {
        None
    }

    /// Returns the latest writes in a time range, newest first, excluding Events and Leases.
    fn writes(&self, _within: &Range<Instant>, _most: usize) -> Vec<Write> {
        Vec::new()
    }

    /// Returns the objects of a built-in kind that diagrams don't watch.
    fn objects_of(&self, _kind: &str) -> Vec<api::Object> {
        Vec::new()
    }

    /// Returns the objects of all custom kinds.
    fn custom_objects(&self) -> Vec<api::Object> {
        Vec::new()
    }

    /// Returns the TLS certificate in a Secret.
    fn certificate(&self, _secret: &Key) -> Option<Certificate> {
        None
    }

    /// Returns the simulator's current assumptions.
    fn assumptions(&self) -> Vec<Assumption> {
        Vec::new()
    }

    /// Returns the number of bytes stored on a volume, or `None` if unknown.
    fn stored(&self, _volume: &str) -> Option<u64> {
        None
    }

    /// Returns a running container, for inspecting its environment, files and main process.
    fn container(&self, _pod: &Pod, _name: &str) -> Option<RunningContainer<'_>> {
        None
    }

    /// Returns the entries of a volume's top directory, or `None` if they are unknown. `node` is the
    /// node to look on if the volume is a directory of its host.
    fn files_on(&self, _volume: &PersistentVolume, _node: &str) -> Option<Vec<DiskEntry>> {
        None
    }

    /// Returns the text of a file, whose path starts at the top of a volume. `node` is as for
    /// [`Facts::files_on`].
    fn text_on(&self, _volume: &PersistentVolume, _node: &str, _path: &str) -> Option<&Str> {
        None
    }

    /// Returns the files of a volume that are on another node than its Pods.
    fn files_left_behind(&self, _volume: &PersistentVolume) -> Option<LeftBehind> {
        None
    }

    /// Returns when a node last renewed its Lease.
    fn lease_renewed(&self, _node: &str) -> Option<Instant> {
        None
    }

    /// Returns when one of the user's commands, as opposed to the scenario's, last wrote an object.
    fn written_by_user(&self, _object: &api::Object) -> Option<Instant> {
        None
    }

    /// Returns when the user last entered a command, or injected a fault, that had an effect.
    fn last_action(&self) -> Option<Instant> {
        None
    }

    /// Returns whether a Pod is running but not listening on a TCP port.
    fn is_closed(&self, _pod: &Pod, _port: u16) -> bool {
        false
    }

    /// Returns the resource usage of each running Pod on a node.
    fn usage(&self, _node: &str) -> BTreeMap<Key, Usage> {
        BTreeMap::new()
    }
}

/// A [`Facts`] implementation that knows nothing beyond the API objects.
#[derive(Clone, Copy, Debug, Default)]
pub struct NoFacts;

impl Facts for NoFacts {}
