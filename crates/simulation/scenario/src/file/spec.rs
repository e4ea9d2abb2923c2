//! Parses and writes a file's `cluster` section.

use api::json::Json;
use base::{Duration, Str};
use cluster::{MEMBERS_MAX, NodeGroup, Preset, Provider};

use crate::read::Fields;

/// The configuration of a scenario's cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct ClusterSpec {
    /// The platform whose names, StorageClasses and published ports the cluster has.
    pub platform: Option<&'static Preset>,
    /// The number of worker nodes.
    pub nodes: u32,
    /// The add-ons to install.
    pub addons: Vec<Addon>,
    /// CPU per node in millicores, or `None` for the default.
    pub cpu_milli: Option<i64>,
    /// Memory per node in bytes, or `None` for the default.
    pub memory: Option<i64>,
    /// Maximum Pods per node, or `None` for the default.
    pub pods: Option<i64>,
    /// Zones over which the nodes are spread.
    pub zones: Vec<Str>,
    /// A KubeSchedulerConfiguration, or `None` for the default.
    pub scheduler: Option<Json>,
    /// The cloud provider that runs the nodes.
    pub provider: Provider,
    /// The cluster autoscaler's minimum and maximum node counts, or `None` for the default.
    pub autoscale: Option<(u32, u32)>,
    /// Additional node groups.
    pub groups: Vec<NodeGroup>,
    /// The number of kube-controller-manager and kube-scheduler replicas. Multiple replicas use
    /// leader election.
    pub control_plane_replicas: u32,
    /// The number of etcd members.
    pub etcd: u8,
    /// The maximum delay before kube-proxy updates a node's iptables rules. With zero, all nodes
    /// update at once.
    pub proxy_delay: Duration,
    /// Whether the control plane runs as static Pods on a dedicated node.
    pub control_plane_node: bool,
    /// The domain for whose hosts the ingress controller has a trusted default certificate.
    pub wildcard_domain: Option<Str>,
}

impl Default for ClusterSpec {
    fn default() -> ClusterSpec {
        ClusterSpec {
            platform: None,
            nodes: 3,
            addons: vec![Addon::Dns],
            cpu_milli: None,
            memory: None,
            pods: None,
            zones: Vec::new(),
            scheduler: None,
            provider: Provider::None,
            autoscale: None,
            groups: Vec::new(),
            control_plane_replicas: 1,
            etcd: 1,
            proxy_delay: Duration::ZERO,
            control_plane_node: false,
            wildcard_domain: None,
        }
    }
}

impl ClusterSpec {
    /// Returns a platform's default cluster.
    pub fn of_platform(preset: &'static Preset) -> ClusterSpec {
        let addons = Addon::ALL.iter().filter(|(name, _)| preset.has_addon(name));
        ClusterSpec {
            platform: Some(preset),
            nodes: preset.workers() as u32,
            addons: addons.map(|(_, addon)| *addon).collect(),
            provider: preset.provider(),
            control_plane_node: preset.has_static_pods(),
            ..ClusterSpec::default()
        }
    }
}

/// An optional cluster add-on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Addon {
    /// Cluster DNS.
    Dns,
    /// An Ingress controller with its Namespace, Service and IngressClass.
    Ingress,
    /// Gateway API support in the Ingress controller.
    Gateway,
    /// The metrics server.
    Metrics,
    /// A default StorageClass that provisions node-local volumes.
    Storage,
}

impl Addon {
    /// Every add-on with its name in files.
    pub const ALL: &'static [(&'static str, Addon)] = &[
        ("dns", Addon::Dns),
        ("ingress", Addon::Ingress),
        ("gateway", Addon::Gateway),
        ("metrics", Addon::Metrics),
        ("storage", Addon::Storage),
    ];
}

/// Maximum number of nodes.
const NODES_MAX: i64 = 5_000;

/// Maximum number of control plane replicas.
pub(crate) const REPLICAS_MAX: u32 = 7;

/// The upper limit for `proxyDelay`.
pub(crate) const PROXY_DELAY_MAX: Duration = Duration::secs(60);

pub(super) fn cluster(fields: Fields<'_>) -> ClusterSpec {
    let presets: Vec<_> = Preset::all().iter().map(|preset| (preset.name(), preset)).collect();
    let platform = fields.word("platform", &presets);
    let defaults = platform.map_or_else(ClusterSpec::default, ClusterSpec::of_platform);

    let nodes = fields.integer("nodes", 0, NODES_MAX).map_or(defaults.nodes, |n| n as u32);
    let provider = fields.word("provider", Provider::ALL).unwrap_or(defaults.provider);
    let autoscale = fields.object("autoscale").map(|limits| autoscale(limits, nodes));
    if autoscale.is_some() && provider == Provider::None {
        fields.report_error("autoscale", "\"autoscale\" needs a cloud provider; set \"provider\"");
    }
    let groups = fields.any("groups").map_or_else(Vec::new, |groups_json| {
        groups_of(groups_json, provider).unwrap_or_else(|why| {
            fields.report_error("groups", why);
            Vec::new()
        })
    });
    let addons = if fields.has("addons") {
        let names = fields.texts("addons");
        let find = |name: &Str| {
            let addon = Addon::ALL.iter().find(|(known, _)| known == name);
            if addon.is_none() {
                let known: Vec<&str> = Addon::ALL.iter().map(|(name, _)| *name).collect();
                let message =
                    format!("{:?} is not an add-on; expected one of {}", &**name, known.join(", "));
                fields.report_error("addons", message);
            }
            addon.map(|(_, addon)| *addon)
        };
        names.iter().filter_map(find).collect()
    } else {
        defaults.addons
    };
    let cpu_milli = fields.milli("cpu");
    let memory = fields.milli("memory").map(|milli| milli / 1_000);
    let pods = fields.integer("pods", 1, 10_000);
    let zones = fields.texts("zones");
    let scheduler = fields.any("scheduler").cloned();
    if let Some(config_json) = &scheduler
        && let Err(why) = cluster::SchedulerConfig::from_json(config_json)
    {
        fields.report_error("scheduler", why);
    }
    let replicas = fields.integer("controlPlaneReplicas", 1, i64::from(REPLICAS_MAX));
    let control_plane_replicas = replicas.map_or(defaults.control_plane_replicas, |n| n as u32);
    let etcd = fields.integer("etcd", 1, MEMBERS_MAX.into()).map_or(defaults.etcd, |n| n as u8);
    let proxy_delay = fields.span("proxyDelay").unwrap_or_default();
    if proxy_delay > PROXY_DELAY_MAX {
        fields.report_error("proxyDelay", "\"proxyDelay\" must be at most 60s");
    }
    let places = [("hidden", false), ("node", true)];
    // A platform's static Pods give way to the fields that rule them out.
    let default_place = defaults.control_plane_node && provider == Provider::None && etcd == 1;
    let control_plane_node = fields.word("controlPlane", &places).unwrap_or(default_place);
    if control_plane_node && provider != Provider::None {
        fields
            .report_error("controlPlane", "\"controlPlane: node\" can't be used with a cloud provider, which hosts the control plane");
    }
    if control_plane_node && etcd > 1 {
        fields.report_error(
            "etcd",
            "a control plane node runs a single etcd member, as a static Pod",
        );
    }
    let wildcard_domain = fields.text("wildcardDomain");
    if wildcard_domain.as_ref().is_some_and(|domain| !is_domain(domain)) {
        let message = "\"wildcardDomain\" must be a lowercase domain such as apps.example.com, without \"*.\"";
        fields.report_error("wildcardDomain", message);
    }
    fields.finish();
    ClusterSpec {
        platform,
        nodes,
        addons,
        cpu_milli,
        memory,
        pods,
        zones,
        scheduler,
        provider,
        autoscale,
        groups,
        control_plane_replicas,
        etcd,
        proxy_delay: proxy_delay.min(PROXY_DELAY_MAX),
        control_plane_node,
        wildcard_domain,
    }
}

fn is_domain(text: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    text.split('.').all(|label| !label.is_empty() && label.chars().all(is_allowed))
}

/// Parses a list of node groups, rejecting duplicate names.
pub(crate) fn groups_of(groups_json: &Json, provider: Provider) -> Result<Vec<NodeGroup>, String> {
    let items = groups_json.as_array().ok_or("\"groups\" must be a list of node groups")?;
    let mut groups: Vec<NodeGroup> = Vec::new();
    for item in items {
        let group = NodeGroup::from_json(item, provider)?;
        if groups.iter().any(|known| known.name == group.name) {
            return Err(format!("duplicate node group {:?}", group.name));
        }
        groups.push(group);
    }
    Ok(groups)
}

fn autoscale(fields: Fields<'_>, nodes: u32) -> (u32, u32) {
    let min = fields.integer("min", 0, NODES_MAX).map_or(nodes, |n| n as u32);
    let max = fields.integer("max", 0, NODES_MAX).map_or(nodes.max(min), |n| n as u32);
    if max < min {
        fields.report_error("max", format!("max is {max}, which is less than min, {min}"));
    }
    fields.finish();
    (min, max)
}

/// Writes a scenario file with only a cluster, a seed and manifests.
pub(crate) fn bare_text(cluster: &ClusterSpec, seed: u64, manifests: &str) -> String {
    let text = |text: &str| Json::Str(text.into());
    manifest::to_yaml(&Json::Object(vec![
        ("apiVersion".into(), text("orrery.dev/v1")),
        ("kind".into(), text("Scenario")),
        ("metadata".into(), Json::Object(vec![("name".into(), text("shared"))])),
        ("cluster".into(), cluster_json(cluster)),
        ("seed".into(), Json::Int(seed as i64)),
        ("manifests".into(), text(manifests)),
    ]))
}

/// Returns the `cluster` field of a scenario file.
fn cluster_json(cluster: &ClusterSpec) -> Json {
    // Destructure without `..`, so that a new field can't be forgotten here.
    let ClusterSpec {
        platform,
        nodes,
        addons,
        cpu_milli,
        memory,
        pods,
        zones,
        scheduler,
        provider,
        autoscale,
        groups,
        control_plane_replicas,
        etcd,
        proxy_delay,
        control_plane_node,
        wildcard_domain,
    } = cluster;

    let text = |text: &str| Json::Str(text.into());
    let list = |words: Vec<&str>| Json::Array(words.into_iter().map(text).collect());
    let addon_name =
        |addon: &Addon| Addon::ALL.iter().find(|(_, other)| other == addon).map(|(name, _)| *name);
    let groups: Vec<Json> = groups.iter().map(NodeGroup::to_json).collect();
    let machines = |(min, max): (u32, u32)| {
        Json::Object(vec![
            ("min".into(), Json::Int(min.into())),
            ("max".into(), Json::Int(max.into())),
        ])
    };
    let place = if *control_plane_node { "node" } else { "hidden" };

    let fields = [
        ("platform", platform.map(|preset| text(preset.name()))),
        ("nodes", Some(Json::Int((*nodes).into()))),
        ("addons", Some(list(addons.iter().filter_map(addon_name).collect()))),
        ("cpu", cpu_milli.map(|milli| Json::Str(format!("{milli}m").into()))),
        ("memory", memory.map(Json::Int)),
        ("pods", pods.map(Json::Int)),
        ("zones", Some(list(zones.iter().map(|zone| &**zone).collect()))),
        ("scheduler", scheduler.clone()),
        ("provider", Some(text(provider.name()))),
        ("autoscale", autoscale.map(machines)),
        ("groups", (!groups.is_empty()).then_some(Json::Array(groups))),
        ("controlPlaneReplicas", Some(Json::Int((*control_plane_replicas).into()))),
        ("etcd", (*etcd > 1).then(|| Json::Int((*etcd).into()))),
        (
            "proxyDelay",
            (*proxy_delay > Duration::ZERO)
                .then(|| Json::Str(format!("{}ms", proxy_delay.as_micros() / 1_000).into())),
        ),
        ("controlPlane", (*control_plane_node || platform.is_some()).then(|| text(place))),
        ("wildcardDomain", wildcard_domain.as_deref().map(text)),
    ];

    let set_fields = fields.into_iter().filter_map(|(name, value)| Some((name.into(), value?)));
    Json::Object(set_fields.collect())
}
