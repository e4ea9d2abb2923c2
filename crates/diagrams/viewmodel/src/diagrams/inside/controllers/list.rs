//! The controllers that the controller manager runs, and which of them have just written.

use base::{BTreeSet, Duration};
use cluster::{Body, Cluster, ComponentKind};
use i18n::t;
use protocol::model::inside::controllers::Part;
use protocol::{Item, Kind, StatusIcon};

use super::{COMPONENT, Inside, model};
use crate::item::{component_key, fact, plain, state};

pub const REPLICA_SET: &str = "replicaset-controller";

/// How long a controller stays lit after a write.
const LIT_FOR: Duration = Duration::secs(10);
/// The number of recent writes that are searched for their controllers.
const WRITES_MAX: usize = 1_000;

/// A controller that is always listed.
struct Featured {
    name: &'static str,
    label: &'static str,
    /// The kind of its keys, if it reports its comparisons.
    kind: Option<&'static str>,
}

const FEATURED: [Featured; 9] = [
    Featured { name: "deployment-controller", label: "Deployment", kind: Some("Deployment") },
    Featured { name: REPLICA_SET, label: "ReplicaSet", kind: Some("ReplicaSet") },
    Featured { name: "endpoint-slice-controller", label: "EndpointSlice", kind: Some("Service") },
    Featured { name: "statefulset-controller", label: "StatefulSet", kind: Some("StatefulSet") },
    Featured { name: "daemon-set-controller", label: "DaemonSet", kind: Some("DaemonSet") },
    Featured { name: "job-controller", label: "Job", kind: Some("Job") },
    Featured { name: "cronjob-controller", label: "CronJob", kind: Some("CronJob") },
    Featured { name: "node-lifecycle-controller", label: "Node lifecycle", kind: Some("Node") },
    Featured { name: "generic-garbage-collector", label: "Garbage collector", kind: None },
];

/// The words of other controllers' names that a label spells differently.
const SPELLINGS: [(&str, &str); 22] = [
    ("endpoint-controller", "Endpoints"),
    ("attachdetach", "attach/detach"),
    ("model", "custom objects"),
    ("-controller", ""),
    ("certificatesigningrequest", "CSR"),
    ("persistentvolumeclaim", "PVC"),
    ("persistentvolume", "PV"),
    ("volumeattributesclass", "VAC"),
    ("apiservice-status-remote-available", "APIService status"),
    ("horizontal-pod-autoscaler", "HPA"),
    ("root-ca-certificate", "root CA"),
    ("nfs-subdir-external", "NFS"),
    ("endpoint-slice", "EndpointSlice"),
    ("replicationcontroller", "ReplicationController"),
    ("serviceaccount", "ServiceAccount"),
    ("service-account", "ServiceAccount"),
    ("clusterrole", "ClusterRole"),
    ("resourcequota", "ResourceQuota"),
    ("csi-", "CSI "),
    ("ttl", "TTL"),
    ("ipam", "IPAM"),
    ("cidr", "CIDR"),
];

/// Returns the names of all controllers: the featured ones, and then the others by label.
pub fn names(cluster: &Cluster) -> Vec<&'static str> {
    let process = cluster.process(ComponentKind::ControllerManager, "");
    let Some(Body::ControllerManager(runner)) = process.map(|process| &process.body) else {
        return Vec::new();
    };

    let mut names: Vec<&str> = runner.load().map(|(name, ..)| name).collect();
    base::sort::by_cached_key(&mut names, |name| {
        (featured_index(name).unwrap_or(FEATURED.len()), label(name).to_lowercase())
    });
    names.dedup();
    names
}

/// Returns the controller that reconciles a kind, if it reports its comparisons.
pub fn controller_of(kind: &str) -> Option<&'static str> {
    let featured = FEATURED.iter().find(|featured| featured.kind == Some(kind))?;
    Some(featured.name)
}

/// Returns the kind of a controller's keys, if it reports its comparisons.
pub fn kind_of(controller: &str) -> Option<&'static str> {
    FEATURED[featured_index(controller)?].kind
}

/// Returns the items of all controllers, or of the featured ones and those that matter now.
pub fn items(inside: &Inside<'_>, names: &[&str], open: &str, lists_all: bool) -> Vec<Item> {
    let is_running = inside.cx.world.infra.runs(Kind::ControllerManager);
    let writers = if is_running { recent_writers(inside.cluster) } else { BTreeSet::new() };
    let is_listed = |name: &&&str| {
        lists_all || **name == open || featured_index(name).is_some() || writers.contains(**name)
    };

    let item = |(name, index): (&&str, i64)| {
        let has_written = writers.contains(name);
        let mut facts = vec![fact(t!("controllers-fact-name"), *name)];
        let is_addon = ["csi-", "provisioner", "path"].iter().any(|word| name.contains(word));
        if is_addon {
            facts.push(fact(t!("controllers-fact-note"), t!("controllers-addon")));
        }

        let label = label(name);
        Item {
            parent: Some(component_key(COMPONENT, "")),
            spoken: t!("controllers-controller", name = label),
            state: if has_written {
                state(StatusIcon::Ready, t!("controllers-has-written"))
            } else {
                state(StatusIcon::Plain, "")
            },
            rank: -index,
            model: model(Part::Controller { is_open: *name == open, has_written }),
            facts,
            ..plain(&format!("controller/{name}"), Kind::Object, &label)
        }
    };
    names.iter().filter(is_listed).zip(0..).map(item).collect()
}

fn featured_index(controller: &str) -> Option<usize> {
    FEATURED.iter().position(|featured| featured.name == controller)
}

fn label(controller: &str) -> String {
    if let Some(index) = featured_index(controller) {
        return FEATURED[index].label.into();
    }

    // A provisioner's name starts with its vendor's domain.
    let name = controller.rsplit('/').next().unwrap_or(controller);
    let respell = |name: String, (word, spelling): &(&str, &str)| name.replace(word, spelling);
    let mut label = SPELLINGS.iter().fold(name.to_owned(), respell).replace('-', " ");
    if let Some(initial) = label.get_mut(..1) {
        initial.make_ascii_uppercase();
    }
    label
}

fn recent_writers(cluster: &Cluster) -> BTreeSet<&str> {
    let writes = cluster.server().writes().take(WRITES_MAX);
    let recent = writes.take_while(|write| cluster.now().since(write.time) < LIT_FOR);
    let notable = recent.filter(|write| !matches!(write.kind.kind, "Event" | "Lease"));
    notable.map(|write| write.cause.actor.as_str()).collect()
}
