//! The diagrams' view models. Each turns cluster state into items and a one-sentence summary.
//!
//! A new diagram needs a module here, an entry in [`ENTRIES`] and in [`protocol::ROWS`], and a
//! layout in the `diagram` crate. Diagrams show only actual state. State that no API object exposes
//! comes from [`Facts`].

mod amount;
mod application;
mod autoscaler;
pub(crate) mod bounded;
mod cluster;
pub(crate) mod config;
mod containers;
pub(crate) mod cronjob;
mod daemonset;
mod dense;
mod deployment;
mod ingress;
pub(crate) mod inside;
mod job;
mod labels;
pub mod lost_node;
mod namespace;
mod network_policy;
mod node_resources;
mod overview;
mod pod;
mod race;
mod rbac;
mod selection;
mod service;
pub(crate) mod service_health;
mod shop;
mod statefulset;
mod storage;

use api::object::Key;
use base::words::shell_quote;
use base::{Duration, Instant, Str};
use diagnosis::fixes::Repair;
use i18n::msg;
use protocol::{Answer, GridOptions, Help, Item, Pulse, StatusIcon, View};

use crate::canvas::Canvas;
use crate::examples::Template;
use crate::facts::Facts;
use crate::pod_lifecycles::PodLifecycles;
use crate::problems::ProblemIndex;
use crate::subject::{Family, lineage};
use crate::traffic::Traffic;
use crate::world::{ChangedObject, World};

pub(crate) use application::dependencies::{Dependencies, DependencyTracker};
pub use application::observed::ObservedCalls;
pub(crate) use bounded::is_system;
pub use config::shown as settings_shown;
pub(crate) use config::{is_referenced, refers_to};
pub(crate) use labels::CLIENTS;
pub(crate) use namespace::extensions::is_extension;
pub(crate) use network_policy::describe_allowed;
pub(crate) use pod::summary::next_step;
pub(crate) use service::requests::{is_sent_from_outside, request_pulse};
pub use service::{client_key, service_key};
pub(crate) use storage::reclaimed::has_lost_files;

/// The object that a diagram focuses on. The default value means the whole cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Subject {
    /// The object's kind. Empty for the whole cluster.
    pub kind: &'static str,
    /// The object's namespace and name.
    pub key: Key,
}

/// The inputs for building a diagram.
pub struct DiagramContext<'a> {
    /// The API objects.
    pub world: &'a World,
    /// The problems that the last scan found.
    pub problems: &'a ProblemIndex,
    /// The virtual time.
    pub now: Instant,
    /// Internal state that no API object exposes.
    pub facts: &'a dyn Facts,
    /// Recent network traffic.
    pub traffic: &'a Traffic,
    /// Recent Pod startups and terminations.
    pub pod_lifecycles: &'a PodLifecycles,
    /// The object that the diagram focuses on.
    pub about: &'a Subject,
    /// The page's subject, its nearest relative or the requested focus. It may differ from `about`.
    pub wanted: Option<&'a Subject>,
    /// The grid options.
    pub grid_options: GridOptions,
    /// The components and their decisions, if the caller has a history to search.
    pub decisions: Option<&'a dyn inside::DecisionSource>,
}

impl DiagramContext<'_> {
    /// Returns the button for a repair, if that works on a fork.
    fn tried(&self, label: impl Into<String>, repair: Repair) -> Option<Help> {
        Some(help(label, self.facts.try_repair(repair)?))
    }

    /// Returns the verdict on a workload, if that exists.
    fn workload(&self, kind: &str, key: &Key) -> Option<diagnosis::verdict::Workload> {
        diagnosis::verdict::Workload::of(self.world, self.world.object(kind, key)?, self.now)
    }

    /// Returns why a Pod fails, in one sentence.
    fn cause(&self, pod: &api::core::v1::Pod) -> String {
        let answer =
            self.facts.why(<api::core::v1::Pod as api::Kind>::INFO, &Key::of(&pod.metadata));
        answer.map(|answer| answer.text).unwrap_or_default()
    }
}

/// The contents of a diagram at one time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DiagramContent {
    /// The items, with parents before their children.
    pub items: Vec<Item>,
    /// The summary.
    pub answer: Answer,
    /// The pulses to animate.
    pub pulses: Vec<Pulse>,
}

/// Where in the cluster a problem or a loss is.
#[derive(Clone, Copy)]
pub struct Extent<'a> {
    /// The namespace, which is empty for a component or a cluster-scoped object.
    pub namespace: &'a str,
    /// Whether Pods are affected.
    pub has_pods: bool,
}

/// A subscribed diagram.
pub trait Diagram {
    /// Called for every changed object, including those that the diagram does not show.
    fn touched(&mut self, _touched: &ChangedObject) {}

    /// Called when a fault is injected into a node or component, or repaired.
    fn infra(&mut self) {}

    /// Updates the canvas, and returns the summary that applies unless something drawn has a
    /// problem.
    fn draw(&mut self, cx: &DiagramContext<'_>, canvas: &mut Canvas) -> Answer;

    /// Returns whether the diagram stands for a problem or a loss, even if it draws none of its
    /// objects.
    fn covers(&self, _about: &Subject, _extent: Extent<'_>) -> bool {
        false
    }

    /// Returns the decision that was drawn last, if the diagram shows a component's inside.
    fn cursor(&self) -> Option<&inside::Cursor> {
        None
    }
}

/// A diagram that is rebuilt from scratch each time. The canvas computes the difference.
struct Whole(fn(&DiagramContext<'_>) -> DiagramContent);

impl Diagram for Whole {
    fn draw(&mut self, cx: &DiagramContext<'_>, canvas: &mut Canvas) -> Answer {
        let DiagramContent { items, answer, pulses } = (self.0)(cx);
        canvas.replace(items);
        for pulse in pulses {
            canvas.pulse(pulse);
        }
        answer
    }
}

/// The strategy with which a diagram builds its items.
#[derive(Clone, Copy)]
pub enum DrawStrategy {
    /// Rebuilds all items each time.
    Whole(fn(&DiagramContext<'_>) -> DiagramContent),
    /// Keeps state and updates it incrementally.
    Kept(fn() -> Box<dyn Diagram>),
}

impl DrawStrategy {
    /// Creates an instance of the diagram.
    pub fn open(self) -> Box<dyn Diagram> {
        match self {
            DrawStrategy::Whole(draw) => Box::new(Whole(draw)),
            DrawStrategy::Kept(open) => open(),
        }
    }
}

/// A diagram's registration: its subjects, its inputs and when it is redrawn.
pub struct Entry {
    /// The diagram.
    pub view: View,
    /// The kinds that the diagram can focus on. Empty for cluster-wide diagrams.
    pub about: &'static [&'static str],
    /// The kinds whose changes trigger a redraw. Namespaced objects count only in the subject's
    /// namespace, unless the diagram is cluster-wide.
    pub reads: &'static [&'static str],
    /// The redraw interval, for diagrams that change as time passes.
    pub ticks: Option<Duration>,
    /// How the diagram builds its items.
    pub draws: DrawStrategy,
    /// What the empty diagram offers. A component has none, because its handles make it decide
    /// something.
    pub example: Option<Template>,
}

const EVERY_SECOND: Option<Duration> = Some(Duration::secs(1));

/// The registrations of all diagrams.
pub static ENTRIES: &[Entry] = &[
    Entry {
        view: View::Application,
        about: &[],
        reads: application::READS,
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Kept(|| Box::new(application::Application::default())),
        example: Some(Template::OVERVIEW),
    },
    Entry {
        view: View::Cluster,
        about: &[],
        reads: cluster::READS,
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Kept(|| Box::new(cluster::Cluster::default())),
        example: Some(Template::OVERVIEW),
    },
    Entry {
        view: View::NodeResources,
        about: &["Node"],
        reads: &["Node", "Pod"],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Whole(node_resources::draw),
        example: Some(Template::OVERVIEW),
    },
    Entry {
        view: View::AllNodes,
        about: &[],
        reads: &["Node"],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Kept(|| Box::new(dense::AllNodes::default())),
        example: Some(Template::OVERVIEW),
    },
    Entry {
        view: View::Pod,
        about: &["Pod"],
        reads: &["Pod"],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Whole(pod::draw),
        example: Some(Template {
            file: "pod",
            description: msg!("example-pod"),
            object: "deployment/orrery-examples/site",
            kinds: &["Pod"],
        }),
    },
    Entry {
        view: View::Labels,
        about: &["Deployment", "Service"],
        reads: &["Pod", "Deployment", "ReplicaSet", "Service", "EndpointSlice"],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Whole(labels::draw),
        example: Some(Template::shop("service/orrery-examples/shop", &["Deployment", "Service"])),
    },
    Entry {
        view: View::Deployment,
        about: &["Deployment"],
        reads: &["Deployment", "ReplicaSet", "Pod", "PodDisruptionBudget"],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Whole(deployment::draw),
        example: Some(Template::shop("deployment/orrery-examples/shop", &["Deployment"])),
    },
    Entry {
        view: View::DaemonSet,
        about: &["DaemonSet"],
        reads: &["DaemonSet", "Pod", "Node"],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Whole(daemonset::draw),
        example: Some(Template {
            file: "daemonset",
            description: msg!("example-daemonset"),
            object: "daemonset/orrery-examples/agent",
            kinds: &["DaemonSet"],
        }),
    },
    Entry {
        view: View::StatefulSet,
        about: &["StatefulSet"],
        reads: &["StatefulSet", "Pod", "PersistentVolumeClaim", "PersistentVolume"],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Whole(statefulset::draw),
        example: Some(Template {
            file: "statefulset",
            description: msg!("example-statefulset"),
            object: "statefulset/orrery-examples/db",
            kinds: &["StatefulSet"],
        }),
    },
    Entry {
        view: View::Autoscaler,
        about: &["HorizontalPodAutoscaler"],
        reads: &["HorizontalPodAutoscaler", "Pod", "Deployment"],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Whole(autoscaler::draw),
        example: Some(Template {
            file: "autoscaler",
            description: msg!("example-autoscaler"),
            object: "horizontalpodautoscaler/orrery-examples/search",
            kinds: &["HorizontalPodAutoscaler"],
        }),
    },
    Entry {
        view: View::Service,
        about: &["Service"],
        reads: &["Service", "EndpointSlice", "Pod"],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Whole(service::draw),
        example: Some(Template::shop("service/orrery-examples/shop", &["Service"])),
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
            "Pod",
        ],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Whole(ingress::draw),
        example: Some(Template {
            file: "ingress",
            description: msg!("example-ingress"),
            object: "ingress/orrery-examples/store",
            kinds: &["Ingress", "Gateway"],
        }),
    },
    Entry {
        view: View::PodTimeline,
        about: &["Service", "Namespace", "Pod"],
        reads: &["Service", "EndpointSlice", "Pod"],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Whole(race::draw),
        example: Some(Template::shop("service/orrery-examples/shop", &["Pod"])),
    },
    Entry {
        view: View::Storage,
        about: &[],
        reads: &["PersistentVolumeClaim", "PersistentVolume", "StorageClass", "Pod"],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Kept(|| Box::new(storage::Storage::default())),
        example: Some(Template {
            file: "storage",
            description: msg!("example-storage"),
            object: "persistentvolumeclaim/orrery-examples/notes",
            kinds: &["PersistentVolumeClaim"],
        }),
    },
    Entry {
        view: View::ConfigMap,
        about: &["ConfigMap"],
        reads: &["ConfigMap", "Pod"],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Whole(config::draw),
        example: Some(Template {
            file: "config",
            description: msg!("example-config"),
            object: "configmap/orrery-examples/greeter",
            kinds: &["ConfigMap"],
        }),
    },
    Entry {
        view: View::Secret,
        about: &["Secret"],
        reads: &["Secret", "Pod"],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Whole(config::draw),
        example: Some(Template {
            file: "config",
            description: msg!("example-config"),
            object: "secret/orrery-examples/db",
            kinds: &["Secret"],
        }),
    },
    Entry {
        view: View::Job,
        about: &["Job"],
        reads: &["Job", "Pod"],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Whole(job::draw),
        example: Some(Template {
            file: "job",
            description: msg!("example-job"),
            object: "job/orrery-examples/report",
            kinds: &["Job"],
        }),
    },
    Entry {
        view: View::CronJob,
        about: &["CronJob"],
        reads: &["CronJob", "Job", "Pod"],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Whole(cronjob::draw),
        example: Some(Template {
            file: "cronjob",
            description: msg!("example-cronjob"),
            object: "cronjob/orrery-examples/backup",
            kinds: &["CronJob"],
        }),
    },
    Entry {
        view: View::Namespace,
        about: &["Namespace"],
        reads: &[
            "Pod",
            "Service",
            "EndpointSlice",
            "Deployment",
            "StatefulSet",
            "DaemonSet",
            "PersistentVolumeClaim",
            "PersistentVolume",
            "StorageClass",
            "ResourceQuota",
            "Ingress",
            "CronJob",
            "Job",
            "ConfigMap",
            "Secret",
            "Namespace",
        ],
        // Changes in the other namespaces trigger no redraw.
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Kept(|| Box::new(namespace::NamespaceDiagram::default())),
        example: Some(Template {
            file: "quota",
            description: msg!("example-quota"),
            object: "namespace/orrery-team",
            kinds: &["Pod", "ResourceQuota"],
        }),
    },
    Entry {
        view: View::NetworkPolicies,
        about: &["Namespace"],
        reads: &["Pod", "Service", "NetworkPolicy", "Namespace", "Ingress", "Gateway", "HTTPRoute"],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Whole(network_policy::draw),
        example: Some(Template {
            file: "network-policy",
            description: msg!("example-network-policy"),
            object: "namespace/orrery-policies",
            kinds: &["NetworkPolicy"],
        }),
    },
    Entry {
        view: View::Rbac,
        about: &[],
        reads: &["RoleBinding", "ClusterRoleBinding", "Role", "ClusterRole", "Namespace"],
        ticks: None,
        draws: DrawStrategy::Whole(rbac::draw),
        example: Some(Template {
            file: "rbac",
            description: msg!("example-rbac"),
            object: "rolebinding/orrery-examples/monitor",
            kinds: &["RoleBinding", "ClusterRoleBinding"],
        }),
    },
    Entry {
        view: View::Shop,
        // The diagram chooses its own Service, because that need not exist.
        about: &[],
        reads: &["Service", "Deployment", "Node", "Pod", "PersistentVolumeClaim"],
        ticks: EVERY_SECOND,
        draws: DrawStrategy::Kept(|| Box::new(shop::Shop::default())),
        example: Some(Template::shop("service/orrery-examples/shop", &["Pod", "Service"])),
    },
    inside::entry(View::ApiServer, || inside::open(View::ApiServer)),
    inside::entry(View::Etcd, || inside::open(View::Etcd)),
    inside::entry(View::Controllers, || inside::open(View::Controllers)),
    inside::entry(View::Scheduler, || inside::open(View::Scheduler)),
    inside::entry(View::Cloud, || inside::open(View::Cloud)),
    inside::entry(View::Kubelet, || inside::open(View::Kubelet)),
    inside::entry(View::KubeProxy, || inside::open(View::KubeProxy)),
    inside::entry(View::RequestPath, || inside::open(View::RequestPath)),
];

/// Returns the built-in kinds that diagrams show or read.
pub fn drawn_kinds() -> Vec<&'static api::KindInfo> {
    let mut kinds: Vec<&api::KindInfo> = Vec::new();
    for name in ENTRIES.iter().flat_map(|entry| entry.about.iter().chain(entry.reads)) {
        if kinds.iter().all(|known| known.kind != *name) {
            kinds.extend(api::KINDS.iter().rfind(|info| info.kind == *name));
        }
    }
    kinds
}

/// Returns a diagram's registration.
pub fn entry(view: View) -> &'static Entry {
    let found = ENTRIES.iter().find(|entry| entry.view == view);
    found.expect("a test checks that every diagram has an entry")
}

impl Entry {
    /// Returns the objects that the diagram can focus on, with system objects last.
    pub fn choices(&self, world: &World) -> Vec<Subject> {
        let of_kind = |kind: &'static str| {
            world.keys(kind).map(move |key| Subject { kind, key: key.clone() })
        };
        let all = self.about.iter().flat_map(|kind| of_kind(kind));
        let mut all: Vec<Subject> = all.take(SCANNED_MAX).collect();
        base::sort::by_cached_key(&mut all, |subject| system_rank(world, subject));
        all.truncate(CHOICES_MAX);
        all
    }

    /// Returns whether a change may affect the diagram of `about`.
    pub fn hears(&self, about: &Subject, touched: &ChangedObject) -> bool {
        let namespace = match about.kind {
            "Namespace" => &about.key.name,
            _ => &about.key.namespace,
        };
        // The DaemonSet diagram also has the Pods of other namespaces on its nodes.
        let is_near = namespace.is_empty()
            || touched.key.namespace.is_empty()
            || self.view == View::DaemonSet;
        let is_controller = self.view == View::Ingress && touched.key.namespace == ADDON;
        self.reads.contains(&touched.kind)
            && (is_near || is_controller || *namespace == touched.key.namespace)
    }

    /// Returns the best subject for showing `asked`: the object itself, one of its owners, its
    /// namespace, or a related object.
    pub fn fitting(&self, world: &World, asked: &Subject) -> Option<Subject> {
        let namespace =
            Subject { kind: "Namespace", key: Key::new("", asked.key.namespace.clone()) };
        let mut above = lineage(world, asked).into_iter().chain([namespace]);
        let found = above.find(|it| self.about.contains(&it.kind) && world.contains(it));
        if found.is_some() || !world.contains(asked) {
            return found;
        }

        let family = Family::of(world, asked);
        self.choices(world).into_iter().find(|choice| family.includes(choice))
    }
}

/// The maximum number of subjects offered.
const CHOICES_MAX: usize = 200;
/// The maximum number of objects scanned for subjects.
const SCANNED_MAX: usize = 5_000;

/// Returns a sort key for subjects: 0 for user objects, 1 for system objects, and 2 for built-in
/// ones that are rarely of interest.
pub(crate) fn system_rank(world: &World, subject: &Subject) -> u8 {
    let key = &subject.key;
    let node = || world.get::<api::core::v1::Node>(key);
    match subject.kind {
        "Node" => u8::from(node().is_some_and(cluster::is_control_plane_node)),
        "Namespace" => u8::from(key.name.starts_with("kube-") || key.name == ADDON),
        _ if matches!(&*key.name, "kubernetes" | "kube-root-ca.crt") => 2,
        _ if key.namespace == ADDON => 2,
        _ => u8::from(key.namespace.starts_with("kube-")),
    }
}

/// The namespace of the Ingress controller add-on.
const ADDON: &str = "ingress-nginx";

/// Creates a summary without a status icon.
pub fn says(text: impl Into<String>) -> Answer {
    marked(StatusIcon::Plain, text)
}

/// Creates a summary with a status icon.
pub fn marked(mark: StatusIcon, text: impl Into<String>) -> Answer {
    Answer { mark, text: text.into(), ..Answer::default() }
}

/// Creates a suggested command.
pub fn help(label: impl Into<String>, line: impl Into<String>) -> Help {
    Help { label: label.into(), line: line.into(), only_prints: false }
}

/// Creates a suggested command that only prints something, such as `kubectl logs`.
pub fn query(label: impl Into<String>, line: impl Into<String>) -> Help {
    Help { only_prints: true, ..help(label, line) }
}

/// Returns a command that applies a manifest.
fn create(object: &str) -> String {
    format!("echo {} | kubectl apply -f -", shell_quote(object))
}

/// Returns ` -n NAMESPACE` for a command, or `""` for the default namespace.
pub fn in_namespace(namespace: &Str) -> String {
    match namespace.as_str() {
        "" | "default" => String::new(),
        other => format!(" -n {other}"),
    }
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
