//! Gathers the inspector's data for one object, on demand.

mod actions;
pub(crate) mod causes;
mod image_description;
mod related;
mod sections;
mod why;

use api::Object;
use api::core::v1::{Event, Node, Pod};
use api::object::{Key as ObjectKey, KindInfo};
use api::selector::Selector;
use api::wire::Trigger;
use base::{Instant, Str};
use diagnosis::verdict::{Objects, Workload};
use i18n::t;
use protocol::{Answer, EventRow, Inspection, Kind, Log, State, StatusIcon, Verdict};

pub use actions::open::of as open_actions;
pub use causes::{is_kubectl, who};

use crate::changes::micros;
use crate::infra::Infra;
use crate::item::{kind_of, reference, short_name, state};
use crate::problems::ObjectProblem;
use crate::status::{is_calm, node_state, pod_state};

/// The maximum number of Events listed.
const EVENTS_MAX: usize = 50;
/// The maximum number of containers whose logs are shown.
const LOGS_MAX: usize = 8;

/// One write to the API server's storage.
#[derive(Clone, Debug)]
pub struct Write {
    /// The revision that the write created.
    pub revision: i64,
    /// The object's kind.
    pub kind: &'static KindInfo,
    /// The object's namespace and name.
    pub key: ObjectKey,
    /// The verb, such as `create`, `update`, `patch` or `delete`.
    pub verb: &'static str,
    /// The component or client that made the write.
    pub actor: Str,
    /// The trigger that the actor reacted to.
    pub trigger: Trigger,
    /// Whether a user made the write.
    pub by_hand: bool,
    /// Whether the write came from restoring etcd.
    pub is_restore: bool,
    /// The time of the write.
    pub at: Instant,
}

/// Read access to a cluster and its history, for the inspector.
pub trait Source {
    /// Returns the objects that verdicts read.
    fn objects(&self) -> &dyn Objects;
    /// Returns the virtual time.
    fn now(&self) -> Instant;
    /// Returns the latest state of an object.
    fn object(&self, kind: &'static KindInfo, key: &ObjectKey) -> Option<Object>;
    /// Returns the Events about an object.
    fn events(&self, object: &Object) -> Vec<Event>;
    /// Returns the write that created a revision, if it is still recorded.
    fn write_at(&self, revision: i64) -> Option<Write>;
    /// Returns the recorded writes to an object, newest first.
    fn writes_to(&self, kind: &'static KindInfo, key: &ObjectKey) -> Vec<Write>;
    /// Returns the text of the command with this number.
    fn command(&self, number: u32) -> Option<String>;
    /// Returns the state of nodes and components.
    fn infra(&self) -> Infra;

    /// Hides the values of Secrets in a text that quotes a program of the object `about`.
    fn hide_secrets(&self, text: &str, about: &ObjectKey) -> String;

    /// Returns what `diagnosis` finds about an object.
    fn diagnose(&self, object: &Object) -> Option<diagnosis::Explanation>;
    /// Like [`Source::diagnose`], but also makes dry runs, which cost too much for diagrams.
    fn assess_risks(&self, _object: &Object) -> Option<diagnosis::Explanation> {
        None
    }
    /// Returns the scheduler's latest reasons for leaving a Pod unscheduled.
    fn rejections(&self, pod: &Object) -> Vec<api::evidence::Rejection>;

    /// Returns the custom kind with this singular name.
    fn defined(&self, _singular: &str) -> Option<&'static KindInfo> {
        None
    }

    /// Lists the objects of a kind that match a selector. An empty namespace means all namespaces.
    fn select(
        &self,
        _kind: &'static KindInfo,
        _namespace: &str,
        _labels: &Selector,
    ) -> Vec<Object> {
        Vec::new()
    }

    /// Returns the writes triggered by a revision, newest first.
    fn caused_by(&self, _revision: i64) -> Vec<Write> {
        Vec::new()
    }

    /// Returns the user's request to delete or evict an object that precedes a write to it.
    fn deletion_request(&self, _later: &Write) -> Option<Write> {
        None
    }

    /// Returns the time and command number of the injected fault behind an object's state.
    fn fault(&self, _object: &Object) -> Option<(Instant, u32)> {
        None
    }

    /// Returns the scheduler's reason for rejecting each node for an unscheduled Pod.
    fn verdicts(&self, _pod: &ObjectKey) -> Vec<Verdict> {
        Vec::new()
    }

    /// Returns what the simulator assumed about an object or its Pods.
    fn assumptions(&self, _object: &Object) -> Vec<String> {
        Vec::new()
    }

    /// Returns the tail of a container's log, from its previous run if it is not running.
    fn log_tail(&self, _pod: &ObjectKey, _container: &str) -> Option<String> {
        None
    }
}

/// Like [`inspect_with`], for a caller that doesn't scan for problems.
pub fn inspect(source: &dyn Source, key: &str) -> Option<Inspection> {
    inspect_with(source, key, None)
}

/// Inspects an object, which doesn't look healthy if it has a problem. Returns `None` if the key is
/// not an object's key. The page describes components itself.
pub fn inspect_with(
    source: &dyn Source,
    key: &str,
    problem: Option<&ObjectProblem>,
) -> Option<Inspection> {
    let key = object_key_of(key);
    let (info, object_key) = reference(&key).or_else(|| {
        let (singular, rest) = protocol::object_of(&key).split_once('/')?;
        let (namespace, name) = rest.split_once('/').unwrap_or(("", rest));
        Some((source.defined(singular)?, ObjectKey::new(namespace, name)))
    })?;

    let Some(object) = source.object(info, &object_key) else {
        // The map also draws a Service that is called, but has never existed.
        let (word, text) = if source.writes_to(info, &object_key).is_empty() {
            (t!("inspect-state-not-found"), t!("inspect-not-found", kind = info.kind))
        } else {
            (t!("inspect-state-deleted"), t!("inspect-deleted", kind = info.kind))
        };
        return Some(Inspection {
            gone: true,
            state: state(StatusIcon::Off, word),
            place: place(info.kind, &object_key.namespace, ""),
            answer: Answer { mark: StatusIcon::Off, text, ..Answer::default() },
            causes: causes::of_gone(info, &object_key, source),
            ..empty(&key, kind_of(info), object_key.name.to_string())
        });
    };

    let pod = object.get::<Pod>();
    let node = pod.map(|pod| pod.spec.node_name.as_str()).unwrap_or_default();
    let (yaml, managed) = yaml(&object);
    let assumptions = source.assumptions(&object);
    let status = state_of(&object, source.objects(), &source.infra(), source.now());
    Some(Inspection {
        image_description: image_description::of(&object, source, !assumptions.is_empty()),
        assumptions,
        place: place(info.kind, &object_key.namespace, node),
        answer: why::with_problem(&object, source, problem.map(|problem| &problem.answer)),
        state: heading(status, problem.and_then(|problem| problem.status.as_ref())),
        summary: sections::of(&object, source),
        yaml,
        managed,
        events: events(source.events(&object)),
        causes: causes::of(&object, source),
        verdicts: pod.map(|pod| scheduler_rejections(&object, pod, source)).unwrap_or_default(),
        logs: pod.map(|pod| logs(pod, source)).unwrap_or_default(),
        actions: actions::of(&object, &key, source),
        ..empty(&key, kind_of(info), pod.map_or_else(|| object_key.name.to_string(), short_name))
    })
}

/// Returns the key of an item's object, which is a Pod for a Service's client.
pub fn object_key_of(item_key: &str) -> String {
    match item_key.strip_prefix("client/") {
        Some(pod) if pod.contains('/') => format!("pod/{pod}"),
        _ => item_key.to_owned(),
    }
}

/// Adds a problem to a status that doesn't show it. The words that kubectl prints stay.
fn heading(status: State, problem: Option<&State>) -> State {
    match problem {
        Some(problem) if status.word.is_empty() => problem.clone(),
        Some(problem) if is_calm(status.mark) => {
            State { mark: problem.mark, note: problem.word.clone(), ..status }
        }
        _ => status,
    }
}

/// Explains an object's state. Diagrams use this too.
pub fn explain(source: &dyn Source, object: &Object) -> Answer {
    why::of(object, source)
}

/// Formats a kind and location: `Pod on node-1`, `Service in shop`.
pub(crate) fn place(kind: &str, namespace: &str, node: &str) -> String {
    match (namespace, node) {
        ("" | "default", "") => kind.into(),
        ("" | "default", _) => t!("inspect-on-node", kind, node),
        (_, "") => t!("inspect-in-namespace", kind, namespace),
        _ => t!("inspect-in-namespace-on-node", kind, namespace, node),
    }
}

fn empty(key: &str, kind: Kind, title: String) -> Inspection {
    Inspection {
        key: key.into(),
        kind,
        place: String::new(),
        title,
        answer: Answer::default(),
        repair_count: 0,
        inputs: Vec::new(),
        state: state(StatusIcon::Plain, ""),
        gone: false,
        summary: Vec::new(),
        yaml: String::new(),
        masked_yaml: None,
        managed: String::new(),
        events: Vec::new(),
        causes: Vec::new(),
        verdicts: Vec::new(),
        assumptions: Vec::new(),
        image_description: None,
        logs: Vec::new(),
        actions: Vec::new(),
        change: None,
    }
}

/// Returns the status of an object of any kind.
pub(crate) fn state_of(
    object: &Object,
    objects: &dyn Objects,
    infra: &Infra,
    now: Instant,
) -> State {
    if let Some(pod) = object.get::<Pod>() {
        return pod_state(pod);
    }
    if let Some(node) = object.get::<Node>() {
        return node_state(node, infra.machine(&node.metadata.name).powered);
    }
    // A ReplicaSet's status would only repeat that of its Deployment.
    if matches!(object.info().kind, "Deployment" | "StatefulSet" | "DaemonSet")
        && let Some(workload) = Workload::of(objects, object, now)
    {
        return crate::status::workload_state(&workload);
    }
    match object.meta().deletion_timestamp {
        Some(_) => state(StatusIcon::Terminating, "Terminating"),
        None => state(StatusIcon::Plain, ""),
    }
}

/// Returns the object as `kubectl get -o yaml` prints it, and its `managedFields` separately.
fn yaml(object: &Object) -> (String, String) {
    let mut json = object.to_json();
    let managed = json.get_mut("metadata").and_then(|metadata| metadata.remove("managedFields"));
    (manifest::to_yaml(&json), managed.as_ref().map(manifest::to_yaml).unwrap_or_default())
}

fn events(mut events: Vec<Event>) -> Vec<EventRow> {
    base::sort::by(&mut events, |a, b| {
        last_seen(b).cmp(&last_seen(a)).then_with(|| b.metadata.name.cmp(&a.metadata.name))
    });
    let row = |event: &Event| EventRow {
        warning: event.type_ == "Warning",
        reason: event.reason.to_string(),
        at: micros(last_seen(event)),
        from: reporter(event).to_string(),
        message: event.message.to_string(),
        count: event.series.as_ref().map_or(event.count, |series| series.count).max(1) as u32,
    };
    events.iter().take(EVENTS_MAX).map(row).collect()
}

/// Returns the component that reported an Event, in the older field or the newer.
fn reporter(event: &Event) -> &str {
    if event.source.component.is_empty() {
        &event.reporting_component
    } else {
        &event.source.component
    }
}

/// Returns the time of an Event's last occurrence.
fn last_seen(event: &Event) -> Instant {
    let seconds = event.last_timestamp.or(event.first_timestamp).map(|time| time.instant());
    let micros = event.event_time.map(|time| time.instant());
    seconds.or(micros).unwrap_or(Instant::START)
}

/// Returns the scheduler's reasons for an unscheduled Pod: per node if still available, otherwise
/// with the number of nodes.
fn scheduler_rejections(object: &Object, pod: &Pod, source: &dyn Source) -> Vec<Verdict> {
    if !pod.spec.node_name.is_empty() {
        return Vec::new();
    }

    let per_node = source.verdicts(&ObjectKey::of(&pod.metadata));
    if !per_node.is_empty() {
        return per_node;
    }

    let verdicts = source.rejections(object).into_iter().map(|rejection| Verdict {
        node: t!("inspect-verdict-nodes", count = rejection.nodes),
        plugin: String::new(),
        reason: diagnosis::filter_text(&rejection.filter),
    });
    verdicts.collect()
}

fn logs(pod: &Pod, source: &dyn Source) -> Vec<Log> {
    let key = ObjectKey::of(&pod.metadata);
    let containers = pod.spec.init_containers.iter().chain(pod.spec.containers.iter());
    let log = |container: &api::core::v1::Container| {
        Some(Log {
            container: container.name.to_string(),
            text: source.log_tail(&key, &container.name)?,
        })
    };
    containers.take(LOGS_MAX).filter_map(log).collect()
}
