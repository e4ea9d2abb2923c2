//! The diagrams: each turns the state of the cluster into items and one sentence.
//!
//! A new diagram is a module here, a row in [`ENTRIES`] and one in [`protocol::ROWS`], and a layout in
//! the crate `drawing`. What it shows is what the state says; a fact that no object holds comes through
//! [`Facts`].

mod amount;
mod autoscaler;
mod cluster;
mod config;
mod cronjob;
mod daemonset;
mod dense;
mod deployment;
mod ingress;
mod job;
mod labels;
mod namespace;
mod network_policy;
mod node_resources;
mod pod;
mod race;
mod rbac;
mod service;
mod statefulset;
mod storage;

use api::object::Key;
use base::{Duration, Instant, Str};
use protocol::{Answer, GridOptions, Help, Item, Pulse, StatusIcon, View};

use crate::canvas::Canvas;
use crate::facts::Facts;
use crate::races::Races;
use crate::traffic::Traffic;
use crate::world::{Touched, World};

pub use config::shown as settings_shown;
pub use service::{client_key, endpoint_key, service_key};

/// What a diagram is about: an object, or nothing where it is about the whole cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Subject {
    /// The kind; empty for the whole cluster.
    pub kind: &'static str,
    /// The name.
    pub key: Key,
}

/// What a diagram looks at.
pub struct DiagramContext<'a> {
    /// The objects.
    pub world: &'a World,
    /// The virtual time.
    pub now: Instant,
    /// What no object says.
    pub facts: &'a dyn Facts,
    /// Who asked whom of late.
    pub traffic: &'a Traffic,
    /// How pods left of late.
    pub races: &'a Races,
    /// What it is about.
    pub about: &'a Subject,
    /// What somebody asked to see in it.
    pub wanted: Option<&'a Subject>,
    /// How cells are to be shown.
    pub sight: GridOptions,
}

impl DiagramContext<'_> {
    /// What the inspector says of the subject, where something is wrong with it.
    fn trouble(&self) -> Option<Answer> {
        let info = api::KINDS.iter().copied().find(|info| info.kind == self.about.kind)?;
        let told = self.facts.why(info, &self.about.key)?;
        let fine = matches!(
            told.mark,
            StatusIcon::Plain | StatusIcon::Ready | StatusIcon::Succeeded | StatusIcon::Creating
        );
        (!fine).then(|| shortened(told))
    }
}

/// Above a diagram there is room for one line: what follows a colon becomes the second sentence.
fn shortened(mut answer: Answer) -> Answer {
    const SENTENCE_MAX: usize = 76;
    if answer.text.chars().count() <= SENTENCE_MAX {
        return answer;
    }
    let Some((first, rest)) = answer.text.split_once(": ") else { return answer };
    let mut letters = rest.chars();
    let capital = letters.next().into_iter().flat_map(char::to_uppercase);
    let rest: String = capital.chain(letters).collect();
    let why = format!("{rest} {}", answer.why).trim_end().to_owned();
    (answer.text, answer.why) = (format!("{first}."), why);
    answer
}

/// A diagram at a moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Picture {
    /// Its items; what holds others comes before what it holds.
    pub items: Vec<Item>,
    /// The sentence.
    pub answer: Answer,
    /// What travels.
    pub pulses: Vec<Pulse>,
}

/// A diagram that is open.
pub trait Diagram {
    /// Hears of a change, also of those that do not concern it.
    fn touched(&mut self, _touched: &Touched) {}

    /// Hears that a machine or a part was stopped, cut or mended.
    fn infra(&mut self) {}

    /// Brings the canvas up to date.
    fn draw(&mut self, look: &DiagramContext<'_>, canvas: &mut Canvas) -> Answer;
}

/// A diagram that is drawn whole each time; the canvas finds what is new.
struct Whole(fn(&DiagramContext<'_>) -> Picture);

impl Diagram for Whole {
    fn draw(&mut self, look: &DiagramContext<'_>, canvas: &mut Canvas) -> Answer {
        let Picture { items, answer, pulses } = (self.0)(look);
        canvas.replace(items);
        pulses.into_iter().for_each(|pulse| canvas.pulse(pulse));
        answer
    }
}

/// How a diagram comes to its items.
#[derive(Clone, Copy)]
pub enum Draws {
    /// All of them each time.
    Whole(fn(&DiagramContext<'_>) -> Picture),
    /// It keeps what it has and follows the changes.
    Kept(fn() -> Box<dyn Diagram>),
}

impl Draws {
    /// Opens a diagram.
    pub fn open(self) -> Box<dyn Diagram> {
        match self {
            Draws::Whole(draw) => Box::new(Whole(draw)),
            Draws::Kept(open) => open(),
        }
    }
}

/// How a diagram is kept up to date.
pub struct Entry {
    /// Which one.
    pub view: View,
    /// The kinds of objects that it can be about; none for those about the whole cluster.
    pub about: &'static [&'static str],
    /// The kinds whose changes it shows. Of namespaced ones only the subject's namespace counts, unless it
    /// is about the whole cluster.
    pub reads: &'static [&'static str],
    /// It shows time that passes: drawn anew after so much of it.
    pub ticks: Option<Duration>,
    /// Its items.
    pub draws: Draws,
}

const SECOND: Option<Duration> = Some(Duration::secs(1));

/// Every diagram.
pub static ENTRIES: &[Entry] = &[
    Entry {
        view: View::Cluster,
        about: &[],
        reads: &["Pod", "Node", "Service", "EndpointSlice"],
        ticks: SECOND,
        draws: Draws::Kept(|| Box::new(cluster::Cluster::default())),
    },
    Entry {
        view: View::Shelf,
        about: &["Node"],
        reads: &["Node", "Pod"],
        ticks: SECOND,
        draws: Draws::Whole(node_resources::draw),
    },
    Entry {
        view: View::Dense,
        about: &[],
        reads: &["Node"],
        ticks: SECOND,
        draws: Draws::Kept(|| Box::new(dense::Dense::default())),
    },
    Entry {
        view: View::Pod,
        about: &["Pod"],
        reads: &["Pod"],
        ticks: SECOND,
        draws: Draws::Whole(pod::draw),
    },
    Entry {
        view: View::Labels,
        about: &["Deployment", "Service"],
        reads: &["Pod", "Deployment", "ReplicaSet", "Service"],
        ticks: None,
        draws: Draws::Whole(labels::draw),
    },
    Entry {
        view: View::Deployment,
        about: &["Deployment"],
        reads: &["Deployment", "ReplicaSet", "Pod"],
        ticks: None,
        draws: Draws::Whole(deployment::draw),
    },
    Entry {
        view: View::DaemonSet,
        about: &["DaemonSet"],
        reads: &["DaemonSet", "Pod", "Node"],
        ticks: None,
        draws: Draws::Whole(daemonset::draw),
    },
    Entry {
        view: View::StatefulSet,
        about: &["StatefulSet"],
        reads: &["StatefulSet", "Pod", "PersistentVolumeClaim", "PersistentVolume"],
        ticks: SECOND,
        draws: Draws::Whole(statefulset::draw),
    },
    Entry {
        view: View::Autoscaler,
        about: &["HorizontalPodAutoscaler"],
        reads: &["HorizontalPodAutoscaler", "Pod", "Deployment"],
        ticks: SECOND,
        draws: Draws::Whole(autoscaler::draw),
    },
    Entry {
        view: View::Service,
        about: &["Service"],
        reads: &["Service", "EndpointSlice", "Pod"],
        ticks: SECOND,
        draws: Draws::Whole(service::draw),
    },
    Entry {
        view: View::Ingress,
        about: &["Ingress", "Gateway"],
        reads: &[
            "Ingress",
            "IngressClass",
            "Gateway",
            "GatewayClass",
            "HTTPRoute",
            "Service",
            "EndpointSlice",
            "Secret",
        ],
        ticks: SECOND,
        draws: Draws::Whole(ingress::draw),
    },
    Entry {
        view: View::Race,
        about: &["Service", "Namespace", "Pod"],
        reads: &["Service", "EndpointSlice", "Pod"],
        ticks: SECOND,
        draws: Draws::Whole(race::draw),
    },
    Entry {
        view: View::Storage,
        about: &[],
        reads: &["PersistentVolumeClaim", "PersistentVolume", "StorageClass", "Pod"],
        ticks: None,
        draws: Draws::Whole(storage::draw),
    },
    Entry {
        view: View::ConfigMap,
        about: &["ConfigMap"],
        reads: &["ConfigMap", "Pod"],
        ticks: SECOND,
        draws: Draws::Whole(config::config_map),
    },
    Entry {
        view: View::Secret,
        about: &["Secret"],
        reads: &["Secret", "Pod"],
        ticks: None,
        draws: Draws::Whole(config::secret),
    },
    Entry {
        view: View::Job,
        about: &["Job"],
        reads: &["Job", "Pod"],
        ticks: SECOND,
        draws: Draws::Whole(job::draw),
    },
    Entry {
        view: View::CronJob,
        about: &["CronJob"],
        reads: &["CronJob", "Job"],
        ticks: SECOND,
        draws: Draws::Whole(cronjob::draw),
    },
    Entry {
        view: View::Namespace,
        about: &["Namespace"],
        reads: &[
            "Pod",
            "Service",
            "Deployment",
            "StatefulSet",
            "DaemonSet",
            "PersistentVolumeClaim",
            "PersistentVolume",
            "StorageClass",
            "ResourceQuota",
            "Ingress",
            "CronJob",
            "Namespace",
        ],
        ticks: None,
        draws: Draws::Whole(namespace::draw),
    },
    Entry {
        view: View::Reach,
        about: &["Namespace"],
        reads: &["Pod", "Service", "NetworkPolicy", "Namespace", "Ingress", "Gateway", "HTTPRoute"],
        ticks: SECOND,
        draws: Draws::Whole(network_policy::draw),
    },
    Entry {
        view: View::Rights,
        about: &[],
        reads: &["RoleBinding", "ClusterRoleBinding", "Role", "ClusterRole"],
        ticks: None,
        draws: Draws::Whole(rbac::draw),
    },
];

/// The entry of a diagram.
pub fn entry(view: View) -> &'static Entry {
    let found = ENTRIES.iter().find(|entry| entry.view == view);
    found.expect("a test holds that every diagram has an entry")
}

impl Entry {
    /// The objects that the diagram could be about, those that are the cluster's own last.
    pub fn choices(&self, world: &World) -> Vec<Subject> {
        let of = |kind: &'static str| {
            world.keys(kind).map(move |key| Subject { kind, key: key.clone() })
        };
        let all = self.about.iter().flat_map(|kind| of(kind));
        let mut all: Vec<Subject> = all.take(LOOKED_AT_MAX).collect();
        base::sort::by_cached_key(&mut all, |subject| strangeness(world, subject));
        all.truncate(CHOICES_MAX);
        all
    }

    /// Whether a change may alter what the diagram shows of a subject.
    pub fn hears(&self, about: &Subject, touched: &Touched) -> bool {
        let space = match about.kind {
            "Namespace" => &about.key.name,
            _ => &about.key.namespace,
        };
        let near = space.is_empty() || touched.key.namespace.is_empty();
        self.reads.contains(&touched.kind) && (near || *space == touched.key.namespace)
    }

    /// What the diagram is about where somebody asks for an object: that itself, what owns it, its
    /// namespace, or what it owns.
    pub fn fitting(&self, world: &World, asked: &Subject) -> Option<Subject> {
        let fits = |subject: &Subject| {
            self.about.contains(&subject.kind) && world.object(subject.kind, &subject.key).is_some()
        };
        let mut up = asked.clone();
        loop {
            if fits(&up) {
                return Some(up);
            }
            match world.controller(&up) {
                Some(owner) => up = owner,
                None => break,
            }
        }
        let space = Subject { kind: "Namespace", key: Key::new("", asked.key.namespace.clone()) };
        if fits(&space) {
            return Some(space);
        }
        let near = self.choices(world).into_iter().find(|choice| {
            choice.key.namespace == asked.key.namespace && relates(world, choice, asked)
        });
        near.filter(fits)
    }
}

/// Objects a view can be about that are offered.
const CHOICES_MAX: usize = 200;
/// Objects that are looked through for them.
const LOOKED_AT_MAX: usize = 5_000;

/// How far an object is from what somebody made: 0 is theirs, 1 came with the cluster, and 2 is what nobody asks for.
fn strangeness(world: &World, subject: &Subject) -> u8 {
    let key = &subject.key;
    let node = || world.get::<api::core::v1::Node>(key);
    match subject.kind {
        "Node" => u8::from(node().is_some_and(cluster::has_parts)),
        "Namespace" => u8::from(key.name.starts_with("kube-") || key.name == ADDON),
        _ if matches!(&*key.name, "kubernetes" | "kube-root-ca.crt") => 2,
        _ if key.namespace == ADDON => 2,
        _ => u8::from(key.namespace.starts_with("kube-")),
    }
}

/// The namespace of the add-on that brings its own.
const ADDON: &str = "ingress-nginx";

/// Whether a Service selects a pod, or an object owns the other directly.
fn relates(world: &World, choice: &Subject, asked: &Subject) -> bool {
    if world.controller(choice).as_ref() == Some(asked) {
        return true;
    }
    let service = world.get::<api::core::v1::Service>(&choice.key);
    let service = service.filter(|_| choice.kind == "Service");
    let pod = world.get::<api::core::v1::Pod>(&asked.key).filter(|_| asked.kind == "Pod");
    let (Some(service), Some(pod)) = (service, pod) else { return false };
    let selector = &service.spec.selector;
    !selector.is_empty()
        && selector.iter().all(|(key, value)| pod.metadata.labels.get(key) == Some(value))
}

/// A sentence without a mark.
pub fn says(text: impl Into<String>) -> Answer {
    marked(StatusIcon::Plain, text)
}

/// A sentence with a mark.
pub fn marked(mark: StatusIcon, text: impl Into<String>) -> Answer {
    Answer { mark, text: text.into(), ..Answer::default() }
}

/// A command that helps.
pub fn help(label: impl Into<String>, line: impl Into<String>) -> Help {
    Help { label: label.into(), line: line.into() }
}

/// A command that makes an object.
fn create(object: &str) -> String {
    format!("echo '{object}' | kubectl apply -f -")
}

/// ` -n NAMESPACE` for a command line, or nothing for the default one.
pub fn in_namespace(namespace: &Str) -> String {
    match namespace.as_str() {
        "" | "default" => String::new(),
        other => format!(" -n {other}"),
    }
}

/// `third`; none for what is said with a number.
pub fn nth(number: usize) -> Option<&'static str> {
    const NAMES: [&str; 10] = [
        "first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth",
        "tenth",
    ];
    NAMES.get(number.checked_sub(1)?).copied()
}

/// `1 pod`, `3 pods`.
pub fn count(number: usize, one: &str) -> String {
    if number == 1 { format!("1 {one}") } else { format!("{number} {one}s") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_diagram_has_an_entry() {
        for row in &protocol::ROWS {
            let entry = entry(row.view);
            for kind in entry.about.iter().chain(entry.reads) {
                let custom = crate::item::DEFINED.iter().any(|(known, _)| known == kind);
                assert!(custom || api::KINDS.iter().any(|info| info.kind == *kind), "{kind}");
            }
        }
        assert_eq!(ENTRIES.len(), protocol::ROWS.len());
    }
}
