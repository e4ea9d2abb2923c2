//! Reads the kubelet's systemd unit, flags, configuration file and kubeconfig from a node's files.
//!
//! Known deviations:
//! - Of the valid settings, only `staticPodPath`, `maxPods`, `clusterDNS`, `clusterDomain`,
//!   `allowedUnsafeSysctls` and their flags have an effect. An assumption names the others if they were changed.
//! - The client certificate that the kubeconfig names only has to exist.

use api::Json;
use base::{BTreeMap, Str};
use kubelet::NodeConfig;
use runtime::components::Flags;
use runtime::kernel::is_namespaced;
use runtime::machine::Signal;
use runtime::node_files::{SOCKET, no_runtime, server_of, unreachable};
use shell::files::{Kind, Tree, below, join};
use terminal::access::UnitFiles;

const UNIT: &str = "/usr/lib/systemd/system/kubelet.service";
const DROP_INS: [&str; 2] =
    ["usr/lib/systemd/system/kubelet.service.d/", "etc/systemd/system/kubelet.service.d/"];
/// The configuration file that a node starts with.
const CONFIG_FILE: &str = "/var/lib/kubelet/config.yaml";
/// The flags that are checked or applied.
const KNOWN_FLAGS: [&str; 9] = [
    "allowed-unsafe-sysctls",
    "client-ca-file",
    "cluster-dns",
    "cluster-domain",
    "config",
    "container-runtime-endpoint",
    "kubeconfig",
    "max-pods",
    "pod-manifest-path",
];
/// The same for the fields of the configuration file.
const KNOWN_FIELDS: [&str; 8] = [
    "allowedUnsafeSysctls",
    "apiVersion",
    "clusterDNS",
    "clusterDomain",
    "containerRuntimeEndpoint",
    "kind",
    "maxPods",
    "staticPodPath",
];

/// Why the kubelet didn't start, or ended.
#[derive(Clone, Debug)]
pub(super) enum StartError {
    /// systemd can't run the program at this path.
    Exec(String),
    /// The kubelet exited with this error.
    Exit(String),
    /// A user ended it with this signal.
    Signaled(Signal),
}

/// A kubelet that is ready to start.
pub(super) struct Loaded {
    pub config: NodeConfig,
    /// The error of each connection, if the kubeconfig names the wrong API server.
    pub server_error: Option<String>,
}

/// Reads a node's file. The error is worded as in Go.
fn read(tree: &Tree, path: &str) -> Result<Str, String> {
    let node = match tree.get(&join("/", path)[1..]) {
        Some(node) if let Kind::Link(target) = &node.kind => tree.get(&join("/", target)[1..]),
        node => node,
    };
    let text = node.and_then(|node| node.text()).cloned();
    text.ok_or_else(|| format!("open {path}: no such file or directory"))
}

/// Reads the kubelet's unit files, as `systemctl daemon-reload` does.
pub(super) fn unit_files(tree: &Tree) -> UnitFiles {
    let mut drop_ins = BTreeMap::new();
    for directory in DROP_INS {
        for (name, node) in below(tree, directory).filter(|(name, _)| name.ends_with(".conf")) {
            let file = node.text().map(|text| (format!("/{directory}{name}"), text.clone()));
            drop_ins.extend(file.map(|file| (name, file)));
        }
    }
    let unit = (UNIT.to_string(), read(tree, UNIT).unwrap_or_default());
    [unit].into_iter().chain(drop_ins.into_values()).collect()
}

/// Returns the unit's `ExecStart` with its variables expanded.
pub(super) fn command_line(unit: &UnitFiles, tree: &Tree) -> String {
    let mut variables = BTreeMap::<String, String>::new();
    let mut command = "";
    let mut assign = |line: &str| {
        if let Some((name, value)) = line.trim().trim_matches('"').split_once('=') {
            variables.insert(name.into(), value.trim_matches(['"', '\'']).into());
        }
    };

    for line in unit.iter().flat_map(|(_, text)| text.lines()) {
        match line.trim().split_once('=') {
            Some(("Environment", assignment)) => assign(assignment),
            Some(("EnvironmentFile", path)) => {
                let text = read(tree, path.trim_start_matches('-')).unwrap_or_default();
                text.lines().for_each(&mut assign);
            }
            Some(("ExecStart", value)) => command = value,
            _ => {}
        }
    }

    let words = command.split_whitespace().flat_map(|word| match word.strip_prefix('$') {
        Some(name) => {
            let value = variables.get(name.trim_matches(['{', '}']));
            value.map_or("", String::as_str).split_whitespace()
        }
        None => word.split_whitespace(),
    });
    words.collect::<Vec<_>>().join(" ")
}

/// Does what the kubelet does at startup, up to connecting to the API server.
pub(super) fn load(
    command: &str,
    tree: &Tree,
    current: &NodeConfig,
    runtime_runs: bool,
) -> Result<Loaded, StartError> {
    let words: Vec<&str> = command.split(' ').collect();
    if read(tree, words[0]).is_err() {
        return Err(StartError::Exec(words[0].into()));
    }
    configure(&words[1..], tree, current, runtime_runs).map_err(StartError::Exit)
}

fn configure(
    args: &[&str],
    tree: &Tree,
    current: &NodeConfig,
    runtime_runs: bool,
) -> Result<Loaded, String> {
    let flags = Flags::parse("kubelet", args)
        .map_err(|why| format!("failed to parse kubelet flag: {why}"))?;
    let file = match flags.get("config") {
        Some(path) => config_file(tree, path).map_err(|why| {
            format!("failed to load kubelet config file, path: {path}, error: {why}")
        })?,
        None => Json::object(),
    };

    let setting = |flag: &str, path: &[&str]| {
        flags.get(flag).or_else(|| file.at(path).and_then(Json::as_str))
    };
    if let Some(path) = setting("client-ca-file", &["authentication", "x509", "clientCAFile"]) {
        read(tree, path).map_err(|why| {
            format!("failed to construct kubelet dependencies: unable to load client CA file {path}: {why}")
        })?;
    }
    let server_error = match flags.get("kubeconfig") {
        Some(path) => kubeconfig_error(tree, path)?,
        None => Some("no API client: running in standalone mode without --kubeconfig".into()),
    };

    let endpoint = setting("container-runtime-endpoint", &["containerRuntimeEndpoint"]);
    let socket = endpoint.map_or(SOCKET, |endpoint| endpoint.trim_start_matches("unix://"));
    if socket.trim_start_matches("/var") != SOCKET || !runtime_runs {
        return Err(format!("failed to run Kubelet: {}", no_runtime(socket)));
    }

    let pods = match flags.get("max-pods") {
        Some(value) => value.parse().ok(),
        None => file.get("maxPods").map_or(Some(110), Json::as_i64),
    };
    let list = |flag: &str, field: &str| -> Vec<Str> {
        let items = file.get(field).map_or(&[][..], Json::items);
        match flags.get(flag) {
            Some(list) => {
                list.trim_matches(['"', '\'']).split_terminator(',').map(Str::from).collect()
            }
            None => items.iter().filter_map(Json::as_str).map(Str::from).collect(),
        }
    };
    let dns = list("cluster-dns", "clusterDNS");
    let allowed_unsafe_sysctls = list("allowed-unsafe-sysctls", "allowedUnsafeSysctls");
    if let Some(name) = allowed_unsafe_sysctls.iter().find(|name| !is_namespaced(name)) {
        return Err(format!(
            "failed to run Kubelet: failed to create kubelet: the sysctls {:?} are not known to be namespaced",
            name.trim_end_matches('*')
        ));
    }
    let manifests = setting("pod-manifest-path", &["staticPodPath"]).unwrap_or_default();

    let config = NodeConfig {
        ignored_settings: ignored_settings(&flags, &file, current),
        allowed_unsafe_sysctls,
        pods: pods.filter(|pods| (0..=i32::MAX.into()).contains(pods)).ok_or(
            "failed to validate kubelet configuration, error: invalid configuration: \
             maxPods (--max-pods) must be a number that is not negative",
        )?,
        cluster_dns: dns.iter().filter_map(|address| address.parse().ok()).collect(),
        cluster_domain: setting("cluster-domain", &["clusterDomain"]).unwrap_or_default().into(),
        static_pod_path: manifests.trim_end_matches('/').into(),
        ..current.clone()
    };
    Ok(Loaded { config, server_error })
}

/// Returns the flags and fields that have no effect, except those that the node started with.
fn ignored_settings(flags: &Flags<'_>, file: &Json, node: &NodeConfig) -> Vec<String> {
    let mut settings = flags.except(&KNOWN_FLAGS);
    settings.retain(|flag| *flag != format!("--hostname-override={}", node.name));

    let mut original = Tree::new();
    runtime::node_files::add(&mut original, &[("dns", ""), ("domain", ""), ("pods", "")]);
    let original = config_file(&original, CONFIG_FILE).unwrap_or_default();
    for (name, value) in file.fields() {
        if !KNOWN_FIELDS.contains(&name.as_str()) && original.get(name) != Some(value) {
            settings.push(name.to_string());
        }
    }
    settings
}

fn config_file(tree: &Tree, path: &str) -> Result<Json, String> {
    let documents = manifest::parse(&read(tree, path)?);
    let documents = documents.map_err(|why| format!("failed to decode: {why}"))?;
    let file =
        documents.into_iter().next().ok_or(format!("kubelet config file {path:?} was empty"))?;
    let text = |key| file.value.get(key).and_then(Json::as_str).unwrap_or_default();
    match (text("kind"), text("apiVersion")) {
        ("KubeletConfiguration", "kubelet.config.k8s.io/v1beta1") => Ok(file.value),
        (kind, version) => {
            Err(format!("failed to decode: no kind {kind:?} is registered for version {version:?}"))
        }
    }
}

/// Returns the error of connecting with a kubeconfig, or fails if the file is invalid.
fn kubeconfig_error(tree: &Tree, path: &str) -> Result<Option<String>, String> {
    let invalid = |why: String| format!("failed to run Kubelet: invalid kubeconfig: {why}");
    let text = read(tree, path).map_err(invalid)?;
    let parsed = manifest::parse(&text);
    parsed.map_err(|why| invalid(format!("error loading config file {path:?}: {why}")))?;
    if let Some(file) =
        text.lines().find_map(|line| line.trim().strip_prefix("client-certificate: "))
    {
        let file = file.trim().trim_matches(['"', '\'']);
        read(tree, file)
            .map_err(|why| invalid(format!("unable to read client-cert {file}: {why}")))?;
    }

    let server = server_of(&text).ok_or_else(|| invalid("no server found for cluster".into()))?;
    Ok(unreachable(server).map(|why| format!("Post \"{server}/api/v1/nodes\": {why}")))
}
