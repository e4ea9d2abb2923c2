//! Lists everything that is currently wrong in a cluster.
//!
//! A scan decides which objects have been unhealthy for long enough, and merges a symptom, such as
//! a Service without endpoints whose Pods crash, into the problem that causes it. Whether an object
//! is still starting is decided from its own timestamps, so the list is also right after a jump in
//! time. The cause of a problem comes from its findings, and is put into words only on request.
//! Objects that fail for one cause each have a problem, and a [`Group`] makes those one entry.

mod access;
mod calls;
mod groups;
mod infrastructure;
mod missing;
mod network;
mod pods;
mod routers;
mod scan;
mod workloads;

use api::core::v1::Pod;
use api::object::Key;
use api::{Kind as _, Object};
use base::{BTreeSet, Instant, Str};
use cluster::Cluster;
use i18n::t;
use protocol::StatusIcon;

pub use calls::{Call, CallFault, Unexposed};
pub use groups::{Group, SharedCause};
pub use pods::is_suspect;
pub use routers::shadowed_summary;

use crate::lookup::list;
use crate::wording::{headline, label};
use crate::{FieldRef, explain, findings_of};
use scan::Scan;

/// What a scan can't list cheaply by itself. A caller that watches the cluster keeps this current,
/// so that ready Pods cost nothing.
#[derive(Default)]
pub struct Watchlist {
    /// The Pods for which [`is_suspect`] holds.
    pub pods: BTreeSet<Key>,
    /// The objects of built-in kinds, other than Pods, that are being deleted.
    pub deleting: Vec<Object>,
    /// The calls to Services that are configured or were observed.
    pub calls: Vec<Call>,
    /// The workloads that lost their Service.
    pub unexposed: Vec<Unexposed>,
}

/// The result of a scan.
#[derive(Default)]
pub struct Report {
    /// The problems, in the order in which they were found.
    pub problems: Vec<Problem>,
    /// The objects that have no problem but aren't in their desired state, each with its symptom or
    /// what holds it back. The cluster is healthy only if there are none of these either.
    pub unsettled: Vec<(Object, String)>,
    /// The drains that a PodDisruptionBudget holds up.
    pub blocked_drains: Vec<BlockedDrain>,
    /// The cost of the scan, roughly in objects visited.
    pub visits: usize,
}

/// A cordoned node with a Pod whose eviction was refused, by a budget that still allows none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BlockedDrain {
    /// The node's name.
    pub node: Str,
    /// The PodDisruptionBudget.
    pub budget: Key,
    /// When the eviction was last refused.
    pub at: Instant,
}

/// Something that is wrong, with all that it affects.
pub struct Problem {
    /// What has to be fixed.
    pub target: Target,
    /// Distinguishes the problems of one target.
    pub symptom: Symptom,
    /// The status or reason to show.
    pub title: String,
    /// The status icon.
    pub mark: StatusIcon,
    /// When the problem began.
    pub since: Instant,
    /// The object whose findings explain the problem, such as one of a workload's Pods.
    pub evidence: Option<Object>,
    /// The cause, if the scan has already found it. Otherwise, see [`Problem::explain`].
    pub cause: Option<String>,
    /// The object that doesn't exist, if that is `cause`. Otherwise, see [`Problem::missing_object`].
    pub missing: Option<FieldRef>,
    /// A `summary-` message that says more than the target and the title.
    pub summary: Option<String>,
    /// The affected objects, each with a description of the effect.
    pub impacts: Vec<(Object, String)>,
    /// The Pods that fail or wait because of the problem. They are filled in at the end of a scan.
    pub pods: Vec<Key>,
    /// Whether the problem takes down a Service.
    pub is_outage: bool,
    /// Whether everything keeps serving meanwhile, as an Ingress does with the default certificate.
    pub is_minor: bool,
    /// The cause, if other objects can have it too.
    pub shared_cause: Option<SharedCause>,
}

/// An API object, or a component that has none.
#[derive(Clone, Debug)]
pub enum Target {
    /// An API object.
    Object(Object),
    /// A component's name, and its node or nothing.
    Component(Str, Str),
}

/// The ways in which a problem shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs)] // docs/reference/diagnosis.md lists them.
pub enum Symptom {
    ComponentDown,
    NodeDown,
    NodePressure,
    Unbound,
    StuckDeleting,
    Failed,
    ImagePull,
    Configuration,
    Crash,
    Unscheduled,
    StuckCreating,
    NotReady,
    PodsNotCreated,
    RolloutStalled,
    NotScaling,
    NoTraffic,
    Unserved,
    Shadowed,
    MissingBackend,
    MissingBackendPort,
    Certificate,
    CallDenied,
    CallToMissingService,
    CallToWrongPort,
    MissingReference,
    ServiceDeleted,
    RequestsFail,
    FilesLeftBehind,
}

/// Scans a cluster.
pub fn scan(cluster: &Cluster, watchlist: &Watchlist) -> Report {
    let mut scan = Scan::new(cluster);

    // Causes come before their symptoms.
    infrastructure::components(&mut scan);
    infrastructure::nodes(&mut scan);
    infrastructure::claims(&mut scan);
    pods::scan(&mut scan, &watchlist.pods);
    workloads::scan(&mut scan);
    infrastructure::unused_claims(&mut scan);
    network::scan(&mut scan);
    routers::scan(&mut scan);
    calls::scan(&mut scan, &watchlist.calls, &watchlist.unexposed);
    infrastructure::deletions(&mut scan, &watchlist.deleting);
    access::scan(&mut scan);
    network::unexplained_requests(&mut scan);
    infrastructure::files_left_behind(&mut scan);
    groups::find_causes(&mut scan);

    let blocked_drains = infrastructure::blocked_drains(&scan);
    let Scan { mut problems, affected_pods, unsettled, visits, .. } = scan;
    for (pod, cause) in affected_pods {
        problems[cause].pods.push(pod);
    }
    Report { problems, unsettled, blocked_drains, visits }
}

impl Watchlist {
    /// Lists the suspect Pods of a cluster that nothing watches. Calls and deletions are left out.
    pub fn of(cluster: &Cluster) -> Watchlist {
        let pods = list(cluster, Pod::INFO, "");
        let suspects = pods.iter().filter(|pod| pod.get().is_some_and(is_suspect));
        Watchlist {
            pods: suspects.map(|pod| Key::of(pod.meta())).collect(),
            ..Watchlist::default()
        }
    }
}

impl Problem {
    /// Returns an ID that stays the same from scan to scan, in any language.
    pub fn id(&self) -> String {
        match &self.target {
            Target::Object(object) => format!("{} {:?}", FieldRef::of(object, ""), self.symptom),
            Target::Component(name, node) => format!("{name} {node}"),
        }
    }

    /// Returns the problem as a diagram's summary.
    pub fn sentence(&self) -> String {
        self.summary.clone().unwrap_or_else(|| {
            let part = if self.is_of_pod() { "pod" } else { "whole" };
            let (object, symptom) = (self.target.label(), format!("{:?}", self.symptom));
            t!("summary-problem", object, part, symptom, title = self.title)
        })
    }

    /// Returns whether the title is true of one of the target's Pods, and not of the target itself.
    pub fn is_of_pod(&self) -> bool {
        let is_pod = |object: &Object| object.info() == Pod::INFO;
        match (&self.target, self.symptom) {
            (Target::Component(..), _) => false,
            (Target::Object(target), _) if is_pod(target) => false,
            (
                _,
                Symptom::ImagePull
                | Symptom::Configuration
                | Symptom::Crash
                | Symptom::Unscheduled
                | Symptom::StuckCreating
                | Symptom::NotReady,
            ) => true,
            _ => self.evidence.as_ref().is_some_and(is_pod),
        }
    }

    /// Returns the cause in a few sentences, or `None` if nothing is known about it.
    pub fn explain(&self, cluster: &Cluster) -> Option<String> {
        if self.cause.is_some() {
            return self.cause.clone();
        }

        // What is wrong with a Pod may be so only for its workload, as with a sidecar in a Job.
        let mut chain = findings_of(cluster, self.evidence.as_ref()?);
        if let (Target::Object(target), []) = (&self.target, &chain[..]) {
            chain = findings_of(cluster, target);
        }

        // A wait that is normal in itself is all there is to say if it goes on for too long.
        let wait = || chain.last().map(|last| headline(&last.cause, &last.place, &last.container));
        explain(cluster, &chain).map(|explanation| explanation.sentences()).or_else(wait)
    }
}

impl Target {
    /// Returns the kind and name, such as `Deployment web` or `Service shop/web`.
    pub fn label(&self) -> String {
        match self {
            Target::Object(object) => label(&FieldRef::of(object, "")),
            Target::Component(name, node) if node.is_empty() => name.to_string(),
            Target::Component(name, node) => {
                t!("problem-component-on-node", component = name, node)
            }
        }
    }
}
