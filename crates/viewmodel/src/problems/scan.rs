//! The state of one scan for problems: its findings, and the links from symptoms to their causes.

use api::Object;
use api::meta::v1::ObjectMeta;
use api::object::Key;
use api::time::Time;
use base::{BTreeMap, Duration, Instant, Str};
use protocol::{Impact, StatusIcon, View};

use crate::diagrams::Subject;
use crate::facts::Facts;
use crate::item::key_of;
use crate::world::World;

/// How long controllers get to react to a change before its effect counts as a problem.
pub const SETTLES_IN: Duration = Duration::secs(3);

/// The index of a finding in [`Scan::findings`].
pub type FindingId = usize;

/// One pass over the cluster.
pub struct Scan<'a> {
    /// The API objects.
    pub world: &'a World,
    /// Internal state that no API object exposes.
    pub facts: &'a dyn Facts,
    /// The virtual time.
    pub now: Instant,
    /// The problems found so far.
    pub findings: Vec<Finding>,
    /// The first problem of each object. A component is listed under the kind `Component`.
    pub causes: BTreeMap<Subject, FindingId>,
    /// By namespace, the Pods and Pod templates that a Service may be waiting for.
    pub backends: BTreeMap<Str, Vec<Backend<'a>>>,
    /// The cost of the scan, roughly in objects visited.
    pub visits: usize,
}

/// A Pod that isn't ready, or the template of a workload that lacks ready Pods.
#[derive(Clone)]
pub struct Backend<'a> {
    /// The metadata that holds the labels.
    pub meta: &'a ObjectMeta,
    /// The problem that keeps it from becoming ready. `None` if it's only starting.
    pub cause: Option<FindingId>,
}

/// A problem, before it's explained.
pub struct Finding {
    /// What has to be fixed.
    pub target: Target,
    /// Distinguishes the problems of one target. Never translated.
    pub reason: &'static str,
    /// The status or reason to show.
    pub title: String,
    /// The status icon.
    pub mark: StatusIcon,
    /// When the problem began.
    pub since: Instant,
    /// The diagram that shows the problem.
    pub view: View,
    /// The object that shows the cause.
    pub evidence: Option<Object>,
    /// The cause. With `None`, the inspector's explanation of `evidence` is used.
    pub cause: Option<String>,
    /// A status line that says more than the target and title.
    pub summary: Option<String>,
    /// The consequences.
    pub impacts: Vec<Impact>,
    /// The Services that this problem takes down.
    pub services: Vec<Key>,
}

/// An object or component, as the page refers to it.
pub struct Target {
    /// The item key.
    pub key: protocol::Key,
    /// The kind and name: `Deployment web`, `Service shop/web`.
    pub label: String,
}

impl Target {
    /// Names an API object.
    pub fn of(object: &Object) -> Target {
        let key = Key::of(object.meta());
        let label = format!("{} {}", object.info().kind, name(&key));
        Target { key: key_of(object.info(), &key), label }
    }
}

/// Returns an object's name, with its namespace unless that is `default`.
pub fn name(key: &Key) -> String {
    if key.namespace == "default" { key.name.to_string() } else { key.to_string() }
}

/// Returns the time of an optional timestamp, or the start of the run.
pub fn instant(time: Option<Time>) -> Instant {
    time.map_or(Instant::START, |time| time.instant())
}

/// Returns an object's kind and key.
pub fn subject(object: &Object) -> Subject {
    Subject { kind: object.info().kind, key: Key::of(object.meta()) }
}

impl Finding {
    /// Creates a finding that the object's own explanation describes.
    pub fn new(object: &Object, reason: &'static str, title: &str, since: Instant) -> Finding {
        let target = Target::of(object);
        let view = match object.info().kind {
            "Node" => View::Cluster,
            "HTTPRoute" => View::Ingress,
            _ => View::fitting(&target.key).unwrap_or(View::Namespace),
        };
        Finding {
            target,
            reason,
            title: title.into(),
            mark: StatusIcon::CrashLoop,
            since,
            view,
            evidence: Some(object.clone()),
            cause: None,
            summary: None,
            impacts: Vec::new(),
            services: Vec::new(),
        }
    }

    /// Returns an ID that stays the same from scan to scan.
    pub fn id(&self) -> String {
        format!("{} {}", self.target.key, self.reason)
    }

    /// Returns the sort key: components and nodes, then outages, then other failures, then the rest.
    pub fn order(&self) -> (bool, bool, bool) {
        (self.view != View::Cluster, self.services.is_empty(), self.mark != StatusIcon::CrashLoop)
    }
}

impl<'a> Scan<'a> {
    /// Starts a scan.
    pub fn new(world: &'a World, facts: &'a dyn Facts, now: Instant) -> Scan<'a> {
        let (causes, backends) = (BTreeMap::new(), BTreeMap::new());
        Scan { world, facts, now, findings: Vec::new(), causes, backends, visits: 0 }
    }

    /// Iterates over the objects of a kind that aren't being deleted, and counts the cost.
    pub fn each(&mut self, kind: &'static str) -> impl Iterator<Item = &'a Object> + use<'a> {
        self.visits += self.world.count(kind);
        let objects = self.world.all_of(kind).map(|(_, object)| object);
        objects.filter(|object| object.meta().deletion_timestamp.is_none())
    }

    /// Records a problem of `subject`.
    pub fn report(&mut self, subject: Subject, finding: Finding) -> FindingId {
        let id = self.findings.len();
        self.findings.push(finding);
        self.causes.entry(subject).or_insert(id);
        self.visits += 4;
        id
    }

    /// Records that a problem affects an object.
    pub fn affects(&mut self, cause: FindingId, object: &Object, text: String) {
        let key = key_of(object.info(), &Key::of(object.meta()));
        self.findings[cause].impacts.push(Impact { text, key });
    }

    /// Returns the first problem of an object.
    pub fn cause(&self, kind: &'static str, key: Key) -> Option<FindingId> {
        self.causes.get(&Subject { kind, key }).copied()
    }

    /// Returns the problem of a control plane component.
    pub fn outage(&self, component: &str) -> Option<FindingId> {
        self.cause("Component", Key::new("", component))
    }

    /// Returns whether at least `duration` has passed since `since`.
    pub fn has_lasted(&self, since: Instant, duration: Duration) -> bool {
        self.now.since(since) >= duration
    }

    /// Returns when an object was last written, or its creation time if that is no longer known.
    pub fn written(&self, meta: &ObjectMeta) -> Instant {
        let write = meta.resource_version.parse().ok().and_then(|at| self.facts.write(at));
        write.map_or(instant(meta.creation_timestamp), |write| write.at)
    }

    /// Returns the workload that a user would edit to fix an object: the Deployment of a Pod, the
    /// CronJob of a Job, or else the object itself.
    pub fn workload(&self, object: &'a Object) -> &'a Object {
        let mut top = object;
        // The limit guards against owner references that form a cycle.
        for _ in 0..2 {
            let owner = self.world.controller(&subject(top)).filter(|owner| owner.kind != "Node");
            match owner.and_then(|owner| self.world.object(owner.kind, &owner.key)) {
                Some(owner) => top = owner,
                None => break,
            }
        }
        top
    }
}
