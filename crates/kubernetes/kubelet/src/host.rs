//! The node as an administrator sees it: its files, its containers and the kubelet's current errors.

use std::sync::Arc;

use base::Instant;
use network::{IpAddr, ResolvConf};
use runtime::node_tools::{ContainerCall, ToolOutput};
use runtime::{Machine, node_files, rootfs};
use shell::files::{Node, Tree};
use shell::report::ErrorReport;

use crate::config::NodeConfig;
use crate::kubelet::Kubelet;
use crate::volumes::HOST;

/// The key of the node's resolver configuration.
const RESOLV_CONF: &str = "etc/resolv.conf";
/// The starts of the paths in `/etc` that the kubelet, the kernel or the node's tools read.
const READ_PATHS: [&str; 6] = [
    "etc/crictl.yaml",
    "etc/default/kubelet",
    "etc/kubernetes/",
    "etc/modules-load.d/",
    "etc/sysctl.",
    "etc/systemd/system/kubelet.service.d/",
];

/// What an administrator has changed in a node's `/etc`.
#[derive(Clone, Debug, Default)]
pub(crate) struct Edits {
    /// The resolver configuration, if it differs from the original.
    pub resolver: Option<ResolvConf>,
    /// The changed files that nothing reads, unless they are static Pod manifests.
    unread: Vec<String>,
}

impl Edits {
    fn between(original: &Tree, tree: &Tree) -> Edits {
        let mut edits = Edits::default();
        let added = tree.keys().filter(|path| !original.contains_key(*path));

        for path in original.keys().chain(added).filter(|path| path.starts_with("etc/")) {
            let text = tree.get(path).and_then(Node::text);
            let is_read = READ_PATHS.iter().any(|start| path.starts_with(start));
            if is_read || text == original.get(path).and_then(Node::text) {
                continue;
            }

            if path.as_str() == RESOLV_CONF {
                edits.resolver = text.map(|text| ResolvConf::parse(text));
                edits.unread.push(format!("/{path} as the upstream of the node and of CoreDNS"));
            } else {
                edits.unread.push(format!("/{path}"));
            }
        }
        edits
    }
}

/// Returns the filesystem that a node starts with.
pub(crate) fn initial_files(config: &NodeConfig) -> Tree {
    // Cluster DNS has the tenth address of the Service range, and the API server the first.
    let service_ip = match config.cluster_dns.first() {
        Some(IpAddr::V4(dns)) => IpAddr::V4(dns.to_bits().saturating_sub(9).into()),
        _ => config.internal_ip,
    };
    let identity = node_files::NodeIdentity {
        name: &config.name,
        ip: config.internal_ip,
        service_ip,
        is_control_plane: config.labels.contains_key("node-role.kubernetes.io/control-plane"),
    };

    let mut tree = files_without_credentials(config);
    node_files::add_credentials(&mut tree, &identity);
    tree
}

fn files_without_credentials(config: &NodeConfig) -> Tree {
    let mut tree = rootfs::node_files(&crate::node::machine_id(&config.name));
    let dns = config.cluster_dns.first().map(ToString::to_string).unwrap_or_default();
    let pods = config.pods.to_string();
    let ip = config.internal_ip.to_string();
    let values = [
        ("name", &*config.name),
        ("ip", &ip),
        ("os", &config.os_image),
        ("dns", &dns),
        ("domain", &config.cluster_domain),
        ("pods", &pods),
    ];
    node_files::add(&mut tree, &values);
    tree.insert(RESOLV_CONF.into(), Node::file(Kubelet::node_resolver().to_string()));
    tree
}

impl Kubelet {
    /// Returns a new copy of the files that the node started with, apart from its credentials.
    pub fn original_files(&self) -> Tree {
        files_without_credentials(&self.config)
    }

    /// Returns the edited files of the node that nothing reads.
    pub(crate) fn unread_files(&self) -> impl Iterator<Item = &String> {
        let manifests = self.config.static_pod_path.as_str();
        let is_manifest =
            move |path: &str| path.rsplit_once('/').is_some_and(|(dir, _)| dir == manifests);
        self.host_edits.unread.iter().filter(move |path| !is_manifest(path))
    }

    /// Returns the node's filesystem.
    pub fn host_files(&self) -> Arc<Tree> {
        self.machine.disk(HOST).cloned().unwrap_or_else(|| {
            let mut tree = initial_files(&self.config);
            tree.extend(self.machine.kernel_changes().clone());
            Arc::new(tree)
        })
    }

    /// Replaces the node's filesystem. The kubelet notices changed manifests with its next input.
    pub fn set_host_files(&mut self, tree: Arc<Tree>) {
        self.host_edits = Edits::between(&self.original_files(), &tree);
        self.machine.insert_disk(HOST.into(), tree);
    }

    /// Removes a directory with its contents from the node's filesystem.
    pub fn remove_host_directory(&mut self, directory: &str) {
        self.remove_host_files(directory, false);
    }

    /// Removes the contents of a directory on the node.
    pub fn empty_host_directory(&mut self, directory: &str) {
        self.remove_host_files(directory, true);
    }

    fn remove_host_files(&mut self, directory: &str, keeps_directory: bool) {
        let directory = directory.trim_matches('/');
        let Some(tree) = self.machine.disk(HOST).filter(|tree| tree.contains_key(directory)) else {
            return;
        };

        let prefix = format!("{directory}/");
        let mut tree = Tree::clone(tree);
        tree.retain(|path, _| {
            (keeps_directory || path.as_str() != directory) && !path.starts_with(&prefix)
        });
        self.machine.insert_disk(HOST.into(), Arc::new(tree));
    }

    /// Replaces the configuration. Call this before the kubelet starts.
    pub fn set_config(&mut self, config: NodeConfig) {
        self.config = Arc::new(config);
    }

    /// Returns the node's container runtime.
    pub fn runtime(&self) -> &Machine {
        &self.machine
    }

    /// Returns the errors that the kubelet keeps logging: invalid manifests, and containers that
    /// can't start. Each has the source location and the message of its log line.
    pub fn current_errors(&self) -> Vec<(&'static str, String)> {
        let manifests = self.agent.manifests.iter().filter_map(|(name, manifest)| {
            let path = format!("{}/{name}", self.config.static_pod_path);
            let why = manifest.error.as_ref()?;
            let why = format!("{path}: couldn't parse as pod({why}), please check config file");
            let message = format!("\"Could not process manifest file\" err={why:?} path={path:?}");
            Some(("file.go:187", message))
        });

        let containers = self.agent.workers.values().flat_map(|worker| {
            worker.containers.iter().enumerate().filter_map(|(index, record)| {
                let (reason, message) =
                    record.waiting.as_deref().filter(|(_, why)| !why.is_empty())?;
                let name = &worker.spec(index).name;
                let meta = &worker.pod.metadata;
                let why =
                    format!("failed to \"StartContainer\" for \"{name}\" with {reason}: {message}");
                let pod = format!("{}/{}", meta.namespace, meta.name);
                let message = format!("\"Error syncing pod, skipping\" err={why:?} pod={pod:?}");
                Some(("pod_workers.go:1324", message))
            })
        });

        manifests.chain(containers).collect()
    }

    /// Drains the calls that containers made to the node's tools.
    pub fn take_tool_calls(&mut self) -> Vec<ContainerCall> {
        std::mem::take(&mut self.machine.tool_calls)
    }

    /// Returns whether the process that called a tool still waits for it.
    pub fn awaits_tool(&self, call: &ContainerCall) -> bool {
        let (uid, index) = &call.container;
        self.machine.container(uid, *index).is_some_and(|container| container.awaits_tool(call))
    }

    /// Records an error that a tool has reported to a container.
    pub fn note_tool_error(&mut self, error: ErrorReport) {
        self.machine.streams.note_error(error);
    }

    /// Delivers a tool's output to the container that called it.
    pub fn answer_tool(&mut self, call: &ContainerCall, output: &ToolOutput, now: Instant) {
        let (uid, index) = &call.container;
        self.machine.with_container(uid, *index, now, |container, host| {
            container.answer_tool(call, output, host);
        });
    }
}
