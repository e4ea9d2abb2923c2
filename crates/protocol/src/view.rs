//! The diagrams of the stage: their names, their order, and the sentence that each begins with.

use serde::{Deserialize, Serialize};

use crate::StatusIcon;

/// One diagram of the stage. Each has a row in [`ROWS`], a module in `view` that turns the state into
/// items, and a layout in `drawing`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum View {
    /// Control plane, nodes and every pod. The outline is made from it, so it is always sent.
    Cluster,
    /// One node: what is asked for, used and allowed.
    Shelf,
    /// Thousands of nodes, a cell each.
    Dense,
    Pod,
    Labels,
    Deployment,
    DaemonSet,
    StatefulSet,
    Autoscaler,
    Service,
    /// Hosts and paths from outside.
    Ingress,
    /// Claims and their volumes.
    Storage,
    ConfigMap,
    Secret,
    Job,
    CronJob,
    Namespace,
    /// Who reaches whom.
    Reach,
    /// How a pod left, and which requests that cost.
    Race,
    /// Who may do what.
    Rights,
}

/// What is said of a diagram, everywhere.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    /// The diagram.
    pub view: View,
    /// Its name in scenario files, addresses and file names.
    pub name: &'static str,
    /// Its title.
    pub title: &'static str,
    /// The group in which the rail shows it; a key from 1 on opens each group.
    pub group: &'static str,
    /// The question that it answers.
    pub asks: &'static str,
    /// What it says while there is nothing to show.
    pub empty: &'static str,
    /// A line that makes a first object for it, or nothing.
    pub first: &'static str,
}

/// Every diagram in the order of the course; those of a group stand together.
pub const ROWS: [Row; 20] = [
    row(
        View::Cluster,
        ["cluster", "Cluster", "Cluster"],
        "Who talks to whom, and what stops when one part is gone?",
        "The cluster starts…",
        "",
    ),
    row(
        View::Shelf,
        ["shelf", "Room on a node", "Cluster"],
        "Why does a pod not fit on a node that is half idle?",
        "There is no node.",
        "",
    ),
    row(
        View::Dense,
        ["dense", "All nodes", "Cluster"],
        "Where in a large cluster is something wrong?",
        "There is no node.",
        "",
    ),
    row(
        View::Pod,
        ["pod", "Pod", "Pod"],
        "What happens inside a pod, and why does it start again?",
        "There is no pod to show.",
        "kubectl run web --image=nginx",
    ),
    row(
        View::Labels,
        ["labels", "Labels", "Pod"],
        "Which objects does this selector pick?",
        "Nothing here selects pods.",
        "kubectl create deployment web --image=nginx --replicas=3",
    ),
    row(
        View::Deployment,
        ["deployment", "Deployment", "Deployment"],
        "How does a new version take over, and what if it is broken?",
        "There is no Deployment to show.",
        "kubectl create deployment web --image=nginx --replicas=3",
    ),
    row(
        View::DaemonSet,
        ["daemonset", "DaemonSet", "Deployment"],
        "Does every node have its one pod?",
        "There is no DaemonSet to show.",
        "kubectl apply -f https://k8s.io/examples/controllers/daemonset.yaml",
    ),
    row(
        View::StatefulSet,
        ["statefulset", "StatefulSet", "Deployment"],
        "Which pod keeps which name and which data?",
        "There is no StatefulSet to show.",
        "kubectl apply -f https://k8s.io/examples/application/web/web.yaml",
    ),
    row(
        View::Autoscaler,
        ["autoscaler", "Autoscaler", "Deployment"],
        "Why are there this many pods just now?",
        "There is no autoscaler to show.",
        "kubectl autoscale deployment web --min=2 --max=6 --cpu=50%",
    ),
    row(
        View::Service,
        ["service", "Service", "Service"],
        "Which pods answer at this address, and which do not?",
        "There is no Service to show.",
        "",
    ),
    row(
        View::Ingress,
        ["ingress", "Ingress", "Service"],
        "Where does a request from outside go, and who answers?",
        "There is no Ingress to show.",
        "kubectl create ingress web --class=nginx --rule=\"shop.example/*=web:80\"",
    ),
    row(
        View::Reach,
        ["reach", "Who reaches whom", "Service"],
        "Who reaches whom, and which policy says no?",
        "There is no namespace to show.",
        "",
    ),
    row(
        View::Race,
        ["race", "Race", "Service"],
        "What did each part do while a pod started or left, and which requests were lost?",
        "There is no Service to show.",
        "",
    ),
    row(
        View::Storage,
        ["storage", "Storage", "Storage"],
        "Which claim has which disk, and why does one wait?",
        "Nothing is claimed.",
        "kubectl apply -f https://k8s.io/examples/application/mysql/mysql-pv.yaml",
    ),
    row(
        View::ConfigMap,
        ["configmap", "ConfigMap", "Config"],
        "When does a changed key reach the pod?",
        "There is no ConfigMap to show.",
        "",
    ),
    row(
        View::Secret,
        ["secret", "Secret", "Config"],
        "Does the pod get its password, and who can read it?",
        "There is no Secret to show.",
        "kubectl create secret generic db --from-literal=password=s3cret",
    ),
    row(
        View::Job,
        ["job", "Job", "Jobs"],
        "How much is done, and how many failures are left?",
        "There is no Job to show.",
        "kubectl create job hello --image=busybox -- echo hello",
    ),
    row(
        View::CronJob,
        ["cronjob", "CronJob", "Jobs"],
        "When did it run, when does it run next?",
        "There is no CronJob to show.",
        "kubectl create cronjob hello --image=busybox --schedule=\"* * * * *\" -- echo hello",
    ),
    row(
        View::Namespace,
        ["namespace", "Namespace", "Namespace"],
        "What belongs to this namespace, and how much room is left?",
        "There is no namespace to show.",
        "",
    ),
    row(
        View::Rights,
        ["rights", "Rights", "Namespace"],
        "Who may do what, and where?",
        "Nobody was given any right.",
        "",
    ),
];

const fn row(
    view: View,
    [name, title, group]: [&'static str; 3],
    asks: &'static str,
    empty: &'static str,
    first: &'static str,
) -> Row {
    Row { view, name, title, group, asks, empty, first }
}

impl View {
    /// What is said of it.
    pub fn row(self) -> &'static Row {
        let found = ROWS.iter().find(|row| row.view == self);
        found.expect("a test holds that every diagram has a row")
    }

    /// The diagram of a name, also of one that it had before.
    pub fn named(name: &str) -> Option<View> {
        let name = if name == "architecture" { "cluster" } else { name };
        ROWS.iter().find(|row| row.name == name).map(|row| row.view)
    }

    /// The diagram that shows an object best, by the kind in its key.
    pub fn fitting(key: &str) -> Option<View> {
        Some(match key.split('/').next()? {
            "node" => View::Shelf,
            "replicaset" => View::Deployment,
            "horizontalpodautoscaler" => View::Autoscaler,
            "endpointslice" => View::Service,
            "gateway" => View::Ingress,
            "networkpolicy" => View::Reach,
            "resourcequota" => View::Namespace,
            "persistentvolume" | "persistentvolumeclaim" | "storageclass" => View::Storage,
            "role" | "clusterrole" | "rolebinding" | "clusterrolebinding" => View::Rights,
            kind => return View::named(kind),
        })
    }

    /// The groups of the rail, in order.
    pub fn groups() -> impl Iterator<Item = &'static str> {
        let first = |at: usize| at == 0 || ROWS[at - 1].group != ROWS[at].group;
        (0..ROWS.len()).filter(move |&at| first(at)).map(|at| ROWS[at].group)
    }

    /// The diagrams of a group.
    pub fn of_group(group: &str) -> impl Iterator<Item = &'static Row> {
        ROWS.iter().filter(move |row| row.group == group)
    }
}

/// The diagram's question, answered for this moment. It is the text alternative of the picture too.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer {
    /// How it stands; `Plain` where nothing is wrong or right.
    pub mark: StatusIcon,
    /// One sentence: what is so, and where something is wrong, what and why.
    pub text: String,
    /// A further sentence about the cause, or nothing: `The registry has no nginx:1.82.`
    pub why: String,
    /// What would help: one command or two.
    pub help: Vec<Help>,
    /// How many there are of each status, also of what is not drawn one by one.
    pub counts: Vec<Count>,
}

/// So many things have a status.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Count {
    /// The status.
    pub mark: StatusIcon,
    /// Its word: `Running`.
    pub word: String,
    /// How many.
    pub number: u32,
}

/// A command that helps.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Help {
    /// What it does: `Back to revision 2`.
    pub label: String,
    /// The line that the terminal runs.
    pub line: String,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_lead_to_their_diagrams_and_back() {
        for row in &ROWS {
            assert_eq!(View::named(row.name), Some(row.view));
            assert_eq!(row.view.row(), row);
        }
        assert_eq!(View::named("architecture"), Some(View::Cluster));
        assert_eq!(View::named("deployment-tree"), None);
    }

    #[test]
    fn an_object_has_the_diagram_of_its_kind() {
        assert_eq!(View::fitting("cronjob/shop/report"), Some(View::CronJob));
        assert_eq!(View::fitting("persistentvolume/disk"), Some(View::Storage));
        assert_eq!(View::fitting("lease/kube-system/leader"), None);
    }

    #[test]
    fn the_diagrams_of_a_group_stand_together() {
        let groups: Vec<&str> = View::groups().collect();
        let mut once = groups.clone();
        once.sort_unstable();
        once.dedup();
        assert_eq!(once.len(), groups.len(), "{groups:?}");
        assert!(groups.len() <= 9, "the keys 1 to 9 open them");
        assert_eq!(groups.iter().flat_map(|group| View::of_group(group)).count(), ROWS.len());
    }
}
