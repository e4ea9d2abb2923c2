//! Chooses the example that a diagram offers when it has nothing of the user's to show.
//!
//! The manifests are in `content/diagram-examples`. Each names its own namespace, so it neither
//! replaces nor selects the user's objects, whatever the terminal's namespace is.

use api::apps::v1::Deployment;
use api::core::v1::{Node, Service};
use api::networking::v1::IngressClass;
use api::object::Key;
use i18n::{Message, msg, t};
use protocol::{Example, StatusIcon, View};

use crate::diagrams::{ENTRIES, Entry, Subject, entry, is_system};
use crate::item::subject_of;
use crate::status::node_state;
use crate::world::World;

/// The start of every example's URL.
pub const EXAMPLES_URL: &str = "https://orrery.example/";

const NAMESPACES: [&str; 3] = ["orrery-examples", "orrery-policies", "orrery-team"];
const INGRESS_NGINX_URL: &str = "https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/baremetal/deploy.yaml";
const METRICS_SERVER_URL: &str =
    "https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml";
/// The number of nodes that the DaemonSet example labels.
const AGENT_NODES: usize = 2;

/// The example of one diagram.
pub struct Template {
    /// The manifest's name, without `.yaml`.
    pub file: &'static str,
    /// What the example adds.
    pub description: Message,
    /// The item key of the example's main object.
    pub object: &'static str,
    /// The diagram needs no example if the user has an object of one of these kinds.
    pub kinds: &'static [&'static str],
}

impl Template {
    /// The example of a diagram of the whole cluster.
    pub const OVERVIEW: Template =
        Template::shop("deployment/orrery-examples/shop", &["Pod", "Deployment", "StatefulSet"]);

    /// Returns the example that several diagrams share: a Deployment with a Service.
    pub const fn shop(object: &'static str, kinds: &'static [&'static str]) -> Template {
        Template { file: "service", description: msg!("example-service"), object, kinds }
    }
}

/// Returns a diagram's example, unless it has been added or the user has objects to show.
pub fn offer(view: View, world: &World) -> Option<Example> {
    let template = entry(view).example.as_ref()?;
    if template.kinds.iter().any(|kind| has_users_object(world, kind)) {
        return None;
    }

    let object = subject_of(template.object)?;
    // Before the first list arrives, every cluster looks empty.
    if world.count("Namespace") == 0 || world.object(object.kind, &object.key).is_some() {
        return None;
    }

    // Any example fills a diagram of the whole cluster.
    let is_overview = is_overview(view);
    if is_overview && world.keys("Pod").any(|pod| !is_system(&pod.namespace)) {
        return None;
    }

    let mut example = Example {
        description: template.description.text().into(),
        command: apply(template.file),
        focus: if is_overview { String::new() } else { template.object.into() },
    };
    adapt(&mut example, view, world);
    Some(example)
}

/// Returns the diagrams of the kinds that the cluster has no object of, apart from the system's.
pub fn lacking(world: &World) -> Vec<View> {
    let has_kind = |kind: &&str| world.keys(kind).any(|key| !comes_with_cluster(kind, key));
    let is_lacking = |entry: &&Entry| {
        // Every cluster has nodes and namespaces.
        !is_overview(entry.view)
            && entry.view != View::Namespace
            && entry.example.as_ref().is_some_and(|example| !example.kinds.iter().any(has_kind))
    };
    ENTRIES.iter().filter(is_lacking).map(|entry| entry.view).collect()
}

fn is_overview(view: View) -> bool {
    matches!(view, View::Application | View::Cluster | View::AllNodes | View::NodeResources)
}

/// Returns whether an object is the main one of a diagram's example.
pub fn is_example(view: View, subject: &Subject) -> bool {
    let template = entry(view).example.as_ref();
    template.and_then(|template| subject_of(template.object)).as_ref() == Some(subject)
}

/// Adds the steps that a manifest can't express, and the add-ons that the cluster lacks.
fn adapt(example: &mut Example, view: View, world: &World) {
    match view {
        // The first scheduled run can be a minute away.
        View::CronJob => example
            .command
            .push_str(" && kubectl create job backup-now --from=cronjob/backup -n orrery-examples"),
        View::DaemonSet => {
            let nodes = agent_nodes(world).join(" ");
            if !nodes.is_empty() {
                let command = format!("kubectl label node {nodes} logs=on");
                prepend(example, &command, t!("example-labels-nodes"));
            }
        }
        View::Autoscaler if !has_metrics_server(world) => {
            let command = format!("kubectl apply -f {METRICS_SERVER_URL}");
            prepend(example, &command, t!("example-installs-metrics"));
        }
        View::Ingress => adapt_ingress(example, world),
        _ => {}
    }
}

/// Adapts the Ingress example to a cluster without cluster DNS or an ingress controller.
fn adapt_ingress(example: &mut Example, world: &World) {
    // The client finds the controller by name, and cluster DNS can't be installed later.
    if world.get::<Service>(&Key::new("kube-system", "kube-dns")).is_none() {
        example.command = apply("ingress-routes");
        example.description = t!("example-ingress-routes").into();
    }

    if world.get::<IngressClass>(&Key::new("", "nginx")).is_none() {
        // The Ingress comes first, because the webhook would block it until the controller is ready.
        example.command += &format!(" && kubectl apply -f {INGRESS_NGINX_URL}");
        example.description += &format!(" {}", t!("example-installs-ingress"));
    }
}

fn has_metrics_server(world: &World) -> bool {
    world.get::<Deployment>(&Key::new("kube-system", "metrics-server")).is_some()
}

fn apply(file: &str) -> String {
    format!("kubectl apply -f {EXAMPLES_URL}{file}.yaml")
}

/// Puts another command first, and says why.
fn prepend(example: &mut Example, command: &str, reason: &str) {
    example.command = format!("{command} && {}", example.command);
    example.description = format!("{} {reason}", example.description);
}

/// Returns the nodes to label for the DaemonSet example. A `logs` label of the user's stays as it is.
fn agent_nodes(world: &World) -> Vec<&str> {
    let is_suitable = |node: &Node| {
        node.spec.taints.is_empty()
            && node.metadata.labels.get("logs").is_none()
            && node_state(node, true).mark == StatusIcon::Ready
    };
    let nodes = world.all::<Node>().filter(|(_, node)| is_suitable(node));
    nodes.take(AGENT_NODES).map(|(key, _)| key.name.as_str()).collect()
}

/// Returns whether there is an object of a kind that comes neither with the cluster nor with an
/// example.
fn has_users_object(world: &World, kind: &str) -> bool {
    let is_in_example = |key: &Key| NAMESPACES.contains(&key.namespace.as_str());
    world.keys(kind).any(|key| !comes_with_cluster(kind, key) && !is_in_example(key))
}

/// Returns whether an object is part of the cluster or of an add-on.
fn comes_with_cluster(kind: &str, key: &Key) -> bool {
    let name = key.name.as_str();
    let is_built_in = match kind {
        "Service" => name == "kubernetes",
        "ConfigMap" => name == "kube-root-ca.crt",
        "ClusterRoleBinding" => {
            name.contains(':') || name == "cluster-admin" || name.starts_with("ingress-nginx")
        }
        _ => false,
    };
    is_built_in || is_system(&key.namespace)
}
