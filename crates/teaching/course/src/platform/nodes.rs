//! Finds how many worker nodes a course's labs expect.

use protocol::ChapterEntry;

use crate::files::{FileIndex, is_yaml, stem};

/// Parts of the paths and titles of the chapters that tend to depend on the nodes.
const TOPICS: [&str; 9] = [
    "node",
    "drain",
    "schedul",
    "affinity",
    "taint",
    "daemon",
    "topology",
    "mainten",
    "disruption",
];
/// The most chapters, and the most configuration files of kind and k3d, that are downloaded.
const CHAPTERS_MAX: usize = 8;
const CONFIGURATIONS_MAX: usize = 2;
/// A higher number is likelier to be an illustration than a node of the student's cluster.
pub(crate) const WORKERS_MAX: u32 = 6;
/// What comes before a number that counts a platform's nodes, and what to add to get its workers.
const COUNTERS: [(&str, &str, i32); 8] = [
    ("kind", "-worker", 0),
    ("docker-desktop", "desktop-worker", 0),
    ("minikube", "minikube-m", -1),
    ("minikube", "--nodes", -1),
    ("k3d", "-agent-", 1),
    ("k3d", "--agents", 0),
    ("kubeadm", "ssh node", -1),
    ("aws", "--nodes", 0),
];
/// What a lab can show only if Pods have another worker to go to.
const NEEDS_TWO: [&str; 4] =
    [" drain ", " cordon ", "podAntiAffinity", "topologySpreadConstraints"];

/// Reads the files that are likely to name nodes.
pub(super) fn sources(index: &FileIndex<'_>, chapters: &[ChapterEntry]) -> String {
    let is_about_nodes = |entry: &&ChapterEntry| {
        let name = format!("{} {}", entry.path, entry.title).to_lowercase();
        TOPICS.iter().any(|topic| name.contains(topic))
    };
    let is_configuration = |path: &&str| {
        is_yaml(path)
            && stem(path).split(['-', '_', '.']).any(|word| matches!(word, "kind" | "k3d"))
    };

    let pages = chapters.iter().filter(is_about_nodes).take(CHAPTERS_MAX);
    let configurations = index.paths().iter().copied().filter(is_configuration);
    let paths =
        pages.map(|entry| entry.path.as_str()).chain(configurations.take(CONFIGURATIONS_MAX));

    let (readme, setup) = super::sources(index, chapters);
    let texts: Vec<String> =
        [readme, setup].into_iter().chain(paths.filter_map(|path| index.require(path))).collect();
    texts.join("\n\0\n")
}

/// Returns the number of workers that a text from [`sources`] names or needs on a platform.
pub(super) fn workers(text: &str, platform: &str) -> u32 {
    let mut count = if NEEDS_TWO.iter().any(|word| text.contains(word)) { 2 } else { 0 };

    for (_, prefix, offset) in COUNTERS.iter().filter(|(name, ..)| *name == platform) {
        for rest in text.split(prefix).skip(1) {
            let rest =
                if prefix.starts_with("--") { rest.trim_start_matches([' ', '=']) } else { rest };
            let digits = rest.split(|c: char| !c.is_ascii_digit()).next().unwrap_or_default();

            // The first of kind's workers has no number.
            let number = digits.parse::<u32>().ok().or(prefix.ends_with("worker").then_some(1));
            let named = number.map_or(0, |number| number.saturating_add_signed(*offset));
            count = count.max(if named <= WORKERS_MAX { named } else { 0 });
        }
    }

    // Each of kind's configuration files lists its nodes.
    if platform == "kind" {
        for rest in text.split("kind.x-k8s.io").skip(1) {
            let configuration = rest.split('\0').next().unwrap_or_default();
            count = count.max(configuration.matches("role: worker").count() as u32);
        }
    }
    count.min(WORKERS_MAX)
}

/// Returns whether a text from [`sources`] prefers the default cluster's node names to kubeadm's.
pub(super) fn has_default_names(text: &str) -> bool {
    let count =
        |names: [&str; 2]| names.iter().map(|name| text.matches(name).count()).sum::<usize>();
    count([" node-1", " node-2"]) > count([" node1", " node2"])
}
