//! Builds the steps of Follow for a command or a network request.
//!
//! A [`ChangeTracker`] receives every write in order, and uses the recorded causes to select those that
//! stem from one command. Of similar writes, only the first becomes a step and the others are
//! counted, so one Pod out of fifty is followed.

mod request;

use api::core::v1::Pod;
use api::discovery::v1::EndpointSlice;
use api::object::{Key as ObjectKey, KindInfo};
use api::selector::Selector;
use api::wire::Trigger;
use api::{Kind as _, Object};
use base::{BTreeMap, BTreeSet, Duration, Instant};
use i18n::t;
use protocol::{State, StatusIcon, Stop, StopInside, Tone, View};

use crate::changes::micros;
use crate::inspect::causes::who;
use crate::inspect::{Source, Write, explain};
use crate::item::{component_key, key_of, short_name, title};
use crate::status::pod_state;
use crate::words;
use crate::write_markers::sender;
pub(crate) use request::is_host_port;
pub use request::of_request;

/// The maximum number of steps. Later effects appear only in the closing summary.
const STOPS_MAX: usize = 24;
/// How long after the last step further writes still count toward the final state.
const SETTLE_TIME: Duration = Duration::secs(15);

/// The last known name and node of a Pod, for describing it after its deletion.
#[derive(Clone, Default)]
struct KnownPod {
    name: String,
    node: String,
}

/// What makes writes similar, so that only the first of them becomes a step.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Category {
    /// A write that the command made itself.
    Request { verb: &'static str, kind: &'static str },
    /// A component's write. An update has the object's name, because a rollout scales two ReplicaSets
    /// alternately, and each gets its own step.
    Reaction { actor: String, verb: &'static str, kind: &'static str, name: Option<String> },
    /// A Pod has reached a status.
    PodStatus { name: String, word: String, note: String },
    /// A Service has gained or lost ready endpoints.
    Endpoints { name: String, has_gained: bool },
}

/// Collects the writes caused by one command.
pub struct ChangeTracker {
    /// The command's position in the log.
    number: u32,
    /// The revisions whose effects may become steps.
    followed: BTreeSet<i64>,
    /// All revisions caused by the command, including those that are only counted.
    caused: BTreeSet<i64>,
    /// The Pods that those revisions wrote.
    related_pods: BTreeSet<ObjectKey>,
    /// The time of the latest write in `caused`.
    last: Instant,
    /// The Pods being followed. Timer-triggered writes to them also belong to the command.
    pods: BTreeMap<ObjectKey, KnownPod>,
    /// The index of the first step for each category of write.
    first_steps: BTreeMap<Category, usize>,
    has_watch_step: bool,
    /// The number of further writes similar to each step.
    more: BTreeMap<usize, usize>,
    /// The last seen number of ready endpoints in each EndpointSlice.
    ready: BTreeMap<ObjectKey, usize>,
    /// The kind, key and revision of the command's first write.
    root: Option<(&'static KindInfo, ObjectKey, i64)>,
    stops: Vec<Stop>,
}

impl ChangeTracker {
    /// Starts following the command with this number. `before` is the cluster just before the
    /// command.
    pub fn new(number: u32, before: &dyn Source) -> ChangeTracker {
        let slices = before.select(EndpointSlice::INFO, "", &Selector::default());
        let ready = slices.iter().filter_map(|slice| {
            Some((ObjectKey::of(slice.meta()), words::ready_endpoints(slice)?))
        });
        ChangeTracker {
            number,
            ready: ready.collect(),
            followed: BTreeSet::new(),
            caused: BTreeSet::new(),
            related_pods: BTreeSet::new(),
            last: Instant::START,
            pods: BTreeMap::new(),
            first_steps: BTreeMap::new(),
            has_watch_step: false,
            more: BTreeMap::new(),
            root: None,
            stops: Vec::new(),
        }
    }

    /// Processes a write. `source` is the cluster just after it. Returns whether a step was added.
    pub fn hear(&mut self, write: &Write, source: &dyn Source) -> bool {
        if matches!(write.kind.kind, "Event" | "Lease") {
            return false;
        }

        let is_pod_timer = write.trigger == Trigger::Timer && write.kind.kind == "Pod";
        let is_direct = write.trigger == Trigger::Command(self.number);
        let is_caused = match write.trigger {
            Trigger::Revision(revision) => self.caused.contains(&revision),
            _ => is_direct || (is_pod_timer && self.related_pods.contains(&write.key)),
        };
        if is_caused {
            self.caused.insert(write.revision);
            self.last = write.at;
            if write.kind.kind == "Pod" {
                self.related_pods.insert(write.key.clone());
            }
        }

        let is_followed = match write.trigger {
            Trigger::Revision(revision) => self.followed.contains(&revision),
            _ => is_direct || (is_pod_timer && self.pods.contains_key(&write.key)),
        };
        if !is_followed {
            return false;
        }

        let object = source.object(write.kind, &write.key);
        let step = if is_direct {
            request_step(write, object.as_ref())
        } else {
            self.reaction_step(write, object.as_ref(), source)
        };
        let Some((category, stop)) = step else {
            // The write gets no step, but its effects may.
            self.followed.insert(write.revision);
            return false;
        };

        if let Some(&first) = self.first_steps.get(&category) {
            let is_other_object = self.stops[first].about != stop.about;
            *self.more.entry(first).or_default() += usize::from(is_other_object);
            return false;
        }
        if self.stops.len() >= STOPS_MAX {
            return false;
        }

        self.followed.insert(write.revision);
        if let Some(pod) = object.as_ref().and_then(|object| object.get::<Pod>()) {
            let known = KnownPod { name: short_name(pod), node: pod.spec.node_name.to_string() };
            self.pods.insert(write.key.clone(), known);
        }
        if self.root.is_none() {
            self.begin(write, object.as_ref());
        } else {
            self.add_watch_step(write);
            self.first_steps.insert(category, self.stops.len());
            self.stops.push(stop);
        }
        true
    }

    /// Adds the steps of the first write: the request, the API server's stages, and its storage in etcd.
    fn begin(&mut self, write: &Write, object: Option<&Object>) {
        let api = component_key("kube-apiserver", "");
        let from = sender(write, None).unwrap_or_else(|| "client/kubectl".into());
        let text = request_text(write, object);
        let word = words::of_write(write, object);
        self.stops.push(Stop { path: vec![from, api.clone()], word, ..stop(write, text) });

        let text = t!("follow-step-stages").into();
        self.stops.push(Stop { inside: inside(View::ApiServer, write), ..stop(write, text) });

        let text = t!("follow-step-stored", revision = write.revision);
        let word = t!("follow-step-revision", revision = write.revision);
        let path = vec![api, component_key("etcd", "")];
        self.stops.push(Stop {
            path,
            word,
            inside: inside(View::Etcd, write),
            ..stop(write, text)
        });
        self.root = Some((write.kind, write.key.clone(), write.revision));
    }

    /// Adds a step for the watch event, before the first reaction to the command's write.
    fn add_watch_step(&mut self, write: &Write) {
        let Some((kind, _, revision)) = &self.root else { return };
        if write.trigger != Trigger::Revision(*revision) || self.has_watch_step {
            return;
        }
        self.has_watch_step = true;

        let text = t!("follow-step-watch", kinds = plural(kind), actor = who(&write.actor));
        let to =
            sender(write, None).unwrap_or_else(|| component_key("kube-controller-manager", ""));
        let path = vec![component_key("kube-apiserver", ""), to];
        let word = t!("follow-step-revision", revision);
        self.stops.push(Stop { path, word, tone: Tone::Watch, ..stop(write, text) });
    }

    /// Returns the category and step for a component's reaction, or `None` if it is not worth a
    /// step.
    fn reaction_step(
        &mut self,
        write: &Write,
        object: Option<&Object>,
        source: &dyn Source,
    ) -> Option<(Category, Stop)> {
        let pod = object.and_then(Object::get::<Pod>);
        let deleted_pod = if pod.is_none() { self.pods.get(&write.key).cloned() } else { None };
        let is_deleted_pod = deleted_pod.is_some();
        let KnownPod { name, node } = deleted_pod.unwrap_or_else(|| KnownPod {
            name: words::name(write, object),
            node: pod.map(|pod| pod.spec.node_name.to_string()).unwrap_or_default(),
        });

        let mut tone = Tone::Write;
        let (category, text) = match (write.kind.kind, write.verb) {
            ("Endpoints" | "IPAddress", _) => return None,
            ("Pod", "status") => {
                let state = pod_state(pod?);
                let text;
                (text, tone) = describe_pod_status(write, object?, &state, &name, &node, source)?;
                (
                    Category::PodStatus { name: name.clone(), word: state.word, note: state.note },
                    text,
                )
            }
            ("EndpointSlice", "create" | "update") => {
                let ready = object.and_then(words::ready_endpoints)?;
                let before = self.ready.insert(write.key.clone(), ready).unwrap_or(0);
                if ready == before {
                    return None;
                }
                let text = t!("follow-step-endpoints", actor = who(&write.actor), name, ready);
                (Category::Endpoints { name: name.clone(), has_gained: ready > before }, text)
            }
            (_, "status") => return None,
            _ => describe_reaction(write, object, &name),
        };

        // A binding names a node, but doesn't come from there.
        let is_on_node = !node.is_empty() && (write.kind.kind, write.verb) != ("Pod", "bind");
        let from = sender(write, is_on_node.then_some(&node));
        let component = from.as_deref().and_then(View::opening);
        let inside = component.and_then(|(view, _)| inside(view, write));

        let path = from.into_iter().chain([component_key("kube-apiserver", "")]).collect();
        let word = if is_deleted_pod {
            t!("marker-removed", name)
        } else {
            words::of_write(write, object)
        };
        Some((category, Stop { path, word, tone, inside, ..stop(write, text) }))
    }

    /// Returns the time of the last write caused by the command, capped at shortly after the last
    /// step.
    pub fn ended(&self) -> Instant {
        let last_step = self.stops.last().map_or(0, |stop| stop.at);
        self.last.min(Instant::START + Duration::micros(last_step as i64) + SETTLE_TIME)
    }

    /// Returns all steps plus a closing summary. `source` is the cluster after the effects have
    /// settled.
    pub fn close(mut self, now: Instant, source: &dyn Source) -> Vec<Stop> {
        for (index, more) in std::mem::take(&mut self.more) {
            if more > 0 {
                let text = &mut self.stops[index].text;
                *text = format!("{text} {}", t!("follow-step-more", more));
            }
        }

        let Some((kind, key, _)) = self.root else { return self.stops };
        // If the command deleted a Pod, summarize its replacement.
        let mut pods = self.pods.keys().rev().filter_map(|pod| source.object(Pod::INFO, pod));
        let object = source.object(kind, &key).or_else(|| pods.next());
        let answer = object.as_ref().map(|object| explain(source, object)).unwrap_or_default();
        let (text, about) = match &object {
            Some(object) if !answer.text.is_empty() => {
                let key = ObjectKey::of(object.meta());
                let name = object
                    .get::<Pod>()
                    .map_or_else(|| format!("{} {}", object.info().kind, key.name), short_name);
                (format!("{name}: {}", answer.text), key_of(object.info(), &key))
            }
            Some(_) => (t!("follow-step-end").into(), key_of(kind, &key)),
            None => (t!("follow-step-end-deleted", object = title(kind, &key)), key_of(kind, &key)),
        };

        let is_healthy = matches!(
            answer.mark,
            StatusIcon::Ready | StatusIcon::Plain | StatusIcon::Succeeded | StatusIcon::Unknown
        );
        self.stops.push(Stop {
            at: micros(now),
            text,
            word: String::new(),
            path: Vec::new(),
            tone: if is_healthy { Tone::Write } else { Tone::Failed },
            about: Some(about),
            inside: None,
        });
        self.stops
    }
}

fn stop(write: &Write, text: String) -> Stop {
    Stop {
        at: micros(write.at),
        text,
        word: String::new(),
        path: Vec::new(),
        tone: Tone::Write,
        about: Some(key_of(write.kind, &write.key)),
        inside: None,
    }
}

fn inside(view: View, write: &Write) -> Option<StopInside> {
    Some(StopInside { view, revision: write.revision })
}

/// Returns the category and step for a write made directly by the command.
fn request_step(write: &Write, object: Option<&Object>) -> Option<(Category, Stop)> {
    if write.kind.kind == "IPAddress" {
        return None;
    }

    let path = vec!["client/kubectl".into(), component_key("kube-apiserver", "")];
    let word = words::of_write(write, object);
    let category = Category::Request { verb: write.verb, kind: write.kind.kind };
    Some((category, Stop { path, word, ..stop(write, request_text(write, object)) }))
}

/// Describes a component's write that creates, binds, changes or deletes an object.
fn describe_reaction(write: &Write, object: Option<&Object>, name: &str) -> (Category, String) {
    let actor = who(&write.actor);
    let kind = write.kind.kind;
    let replicas = object.and_then(words::replicas);

    let mut updated_name = None;
    let text = match (kind, write.verb) {
        ("Pod", "create") => t!("follow-step-create-pod", actor, name),
        ("Pod", "bind") => {
            let node = object.and_then(Object::get::<Pod>).map_or("", |pod| &pod.spec.node_name);
            t!("follow-step-bind", actor, name, node)
        }
        ("Pod", "delete") if write.actor == "kubelet" => t!("follow-step-pod-removed", name),
        ("Pod", "delete") => t!("follow-step-delete-pod", actor, name),
        (_, "create") => match replicas {
            Some(pods) => t!("follow-step-create-workload", actor, kind, name, pods),
            None => t!("follow-step-create", actor, kind, name),
        },
        (_, "delete") => t!("follow-step-delete", actor, kind, name),
        _ => {
            updated_name = Some(name.to_owned());
            match replicas {
                Some(pods) => t!("follow-step-scale", actor, kind, name, pods),
                None => t!("follow-step-update", actor, kind, name),
            }
        }
    };
    (Category::Reaction { actor, verb: write.verb, kind, name: updated_name }, text)
}

/// Describes the `state` that a write gave a Pod, or returns `None` if it is not worth a step.
fn describe_pod_status(
    write: &Write,
    pod: &Object,
    state: &State,
    name: &str,
    node: &str,
    source: &dyn Source,
) -> Option<(String, Tone)> {
    let is_by_scheduler = matches!(&*write.actor, "default-scheduler" | "kube-scheduler");
    let text = match state.mark {
        StatusIcon::Pending if is_by_scheduler => {
            let why = explain(source, pod).text;
            let text = t!("follow-step-unschedulable", actor = who(&write.actor), name, why);
            return Some((text, Tone::Failed));
        }
        StatusIcon::Pending | StatusIcon::Plain => return None,
        StatusIcon::Creating => t!("follow-step-starting", node, name),
        StatusIcon::NotReady => t!("follow-step-not-ready", name),
        StatusIcon::Ready => t!("follow-step-ready", name),
        StatusIcon::Terminating if state.word != "Terminating" => t!("follow-step-exited", name),
        StatusIcon::Terminating => t!("follow-step-terminating", node, name),
        StatusIcon::Succeeded => t!("follow-step-succeeded", name),
        _ => {
            let why = explain(source, pod).text;
            return Some((t!("follow-step-failing", name, status = state.word, why), Tone::Failed));
        }
    };
    Some((text, Tone::Write))
}

/// Describes the API request behind a write that the command made directly.
fn request_text(write: &Write, object: Option<&Object>) -> String {
    let actor = who(&write.actor);
    let kind = write.kind.kind;
    let name = words::name(write, object);
    match (write.verb, object.and_then(words::replicas)) {
        ("create", _) => t!("follow-step-request-create", actor, kind, name),
        ("delete", _) => t!("follow-step-request-delete", actor, kind, name),
        ("scale", Some(replicas)) => t!("follow-step-request-scale", actor, kind, name, replicas),
        _ => t!("follow-step-request-update", actor, kind, name),
    }
}

/// Returns the plural of a kind, such as `Deployments` or `Ingresses`.
fn plural(kind: &KindInfo) -> String {
    let end = &kind.plural[kind.singular.len().min(kind.plural.len())..];
    match end {
        "" | "s" | "es" => format!("{}{end}", kind.kind),
        _ => kind.plural.into(),
    }
}
