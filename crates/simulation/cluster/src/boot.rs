//! Bootstraps a cluster: the control plane first, then the nodes.

use std::sync::Arc;

use api::Quantity;
use apiserver::ApiServer;
use base::{BTreeMap, Rng, Shared, Str};
use client::Elector;
use network::{Fabric, IpAddr, Ipv4Addr, NodeLocation};
use sim::Queue;
use terminal::workstation;

use crate::cloud::CloudProvider;
use crate::command::Command;
use crate::config::{Config, Provider};
use crate::control_plane;
use crate::faults::ComponentKind;
use crate::process::{Body, Process};
use crate::quorum::Quorum;
use crate::traffic::Traffic;
use crate::{Cloud, Cluster};

/// The add-on manifests are files in the `assets` crate.
const DNS_MANIFEST: &str = "dns.yaml";
const CONTROL_PLANE_TOLERATION: &str =
    "- {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}";
/// The CRDs must be applied before the GatewayClass.
const GATEWAY_MANIFESTS: [&str; 2] = ["gateway.yaml", "gateway-class.yaml"];
/// The standard metrics-server install manifest.
pub(crate) const METRICS_MANIFEST: &str = "metrics.yaml";

pub(crate) fn cluster(config: Config) -> Cluster {
    let seed = config.seed;
    let mut server = ApiServer::new(seed).with_options(config.api_server);
    server.set_compat(config.compat);
    server.bootstrap(config.start);

    let mut cluster = Cluster {
        replaced: Shared::default(),
        now: config.start,
        queue: Queue::new(),
        events_done: 0,
        pending_manifests: None,

        server,
        server_running: true,
        server_timer: Default::default(),
        quorum: Quorum::of(&config).map(Box::new),
        etcd_data: Default::default(),
        watches: Default::default(),
        discovered_crd_changes: 0,
        parked: Default::default(),
        streams: Default::default(),

        processes: Default::default(),
        nodes: Default::default(),
        component_pods: Default::default(),
        renewals: Default::default(),
        cloud: CloudProvider::of(&config).map(Box::new),
        metrics_server: Default::default(),

        fabric: Fabric::default(),
        traffic: Traffic::new(seed),

        image_registry: Arc::new(image_registry(&config)),
        has_run_code: false,
        disks: BTreeMap::new(),
        quota: Default::default(),

        inputs: Default::default(),
        trace: Default::default(),
        evidence: Default::default(),
        failures: Default::default(),
        secret_values: Default::default(),
        decisions: Default::default(),
        pod_events: Default::default(),

        services: BTreeMap::new(),
        user_keys: Default::default(),
        workstation: Default::default(),
        config,
    };

    workstation::provide_kubeconfig(&mut cluster);
    workstation::provide_authority(&mut cluster);
    cluster.start_components();
    cluster.schedule_timeline();
    for (name, text) in cluster.config.files.clone() {
        workstation::put_file(&mut cluster, &name, &text);
    }
    cluster
}

impl Cluster {
    /// Starts the control plane and the nodes, on an API server with only its bootstrap objects.
    pub(crate) fn start_components(&mut self) {
        self.etcd_data.detach();
        self.server.preinstall(self.now, self.config.preinstalled_objects());
        self.note_writes();

        let address = apiserver::bootstrap::ADDRESS.parse().expect("valid IP address");
        let machine = NodeLocation { ips: vec![address], zone: Str::new() };
        self.fabric.set_node(self.control_plane().clone(), machine);

        self.start_control_plane();
        self.start_nodes();
    }

    fn start_control_plane(&mut self) {
        let enabled = self.config.parts;
        let mut components = Vec::new();
        if enabled.controller_manager || enabled.namespace_basics {
            components.push(ComponentKind::ControllerManager);
        }
        if enabled.scheduler {
            components.push(ComponentKind::Scheduler);
        }
        let provider = self.config.provider;
        let has_cloud = enabled.cloud_controller_manager && provider != Provider::None;
        if has_cloud {
            components.push(ComponentKind::CloudControllerManager);
        }

        for component in components {
            for host in hosts(self.config.control_plane_replicas) {
                if let Some(body) = fresh(&self.config, component, &host, 1) {
                    self.add(component, host, body);
                }
            }
        }
        if has_cloud {
            self.run(&Command::Apply(provider.model().storage().into()));
        }

        if enabled.kube_proxy {
            let proxy = Shared::new(kube_proxy::Proxy::new(self.proxy_config()));
            self.add(ComponentKind::KubeProxy, Str::new(), Body::Proxy(proxy));
            self.start_network_addons();
        }
        if enabled.dns {
            self.start_dns();
        }
        if enabled.ingress || enabled.gateway {
            self.install_ingress();
        }

        if enabled.storage {
            // A cloud has its own default class.
            let class = self.config.platform.storage_class.manifest(!has_cloud);
            self.run(&Command::Apply(class.into()));
        }
        if enabled.gateway {
            for name in GATEWAY_MANIFESTS {
                self.run(&Command::Apply(assets::text(name).into()));
            }
        }
        if enabled.metrics {
            self.run(&Command::Apply(assets::text(METRICS_MANIFEST).into()));
        }
    }

    /// Starts cluster DNS and applies its manifest.
    fn start_dns(&mut self) {
        let mut dns = addons::Dns::default();
        dns.outside = self.config.outside.clone();
        self.add(ComponentKind::Dns, Str::new(), Body::Dns(Shared::new(dns)));

        let address = self.config.api_server.service_range.dns().to_string();
        // Unlike kubeadm, keep CoreDNS on the workers, where the diagrams show it.
        let stays_on_workers = self.config.control_plane_node && self.config.nodes > 0;
        let toleration = if stays_on_workers { "" } else { CONTROL_PLANE_TOLERATION };
        let manifest = assets::text(DNS_MANIFEST)
            .replace("DNS_ADDRESS", &address)
            .replace("CONTROL_PLANE_TOLERATION", toleration);
        self.run(&Command::Apply(manifest.into()));
    }

    /// Starts NetworkPolicy enforcement. The ingress controller is registered, but starts only with
    /// its first Pod.
    fn start_network_addons(&mut self) {
        let policies =
            Body::Addon(Shared::new(addons::Addon::Policies(addons::Policies::default())));
        self.add(ComponentKind::Policies, Str::new(), policies);
        let ingress = addons::IngressController::new(addons::ingress::Config::default());
        let body = Body::Addon(Shared::new(addons::Addon::Ingress(Box::new(ingress))));
        let process = Process::new(ComponentKind::Ingress, Str::new(), self.config.seed, body);
        self.processes.push(process);
    }

    /// Returns the kube-proxy configuration, with the same cluster CIDR that node Pod CIDRs are
    /// allocated from.
    pub(crate) fn proxy_config(&self) -> kube_proxy::Config {
        let block = controller_options(&self.config).cluster_range.parse();
        let default =
            kube_proxy::Config { delay: self.config.proxy_delay, ..kube_proxy::Config::default() };
        match block {
            Ok(block) => kube_proxy::Config { cluster_cidrs: vec![block], ..default },
            Err(_) => default,
        }
    }

    fn start_nodes(&mut self) {
        if self.config.has_control_plane_node() {
            self.start_control_plane_node();
        }

        let group_nodes = self.config.groups.iter().map(|group| group.nodes).sum::<usize>();
        let group_nodes = if self.cloud.is_some() { group_nodes } else { 0 };
        for number in 1..=self.config.nodes + group_nodes {
            let name = self.config.node_name(number);
            let zone = match (self.cloud(), self.config.zones.len()) {
                (Some(cloud), _) => cloud.machine(&name).map(|machine| machine.zone.clone()),
                (None, 0) => None,
                (None, zones) => Some(self.config.zones[(number - 1) % zones].clone()),
            };
            self.start_node(number, name, zone.unwrap_or_default());
        }
        self.follow_cloud();
    }

    /// Starts the kubelet of a new node.
    pub(crate) fn start_node(&mut self, number: usize, name: Str, zone: Str) {
        let is_control_plane =
            self.config.has_control_plane_node() && name == *self.control_plane();
        let ip = match is_control_plane {
            true => apiserver::bootstrap::ADDRESS.parse().expect("valid IP address"),
            false => node_ip(number),
        };

        let config = &self.config;
        let mut node = kubelet::NodeConfig {
            cpu: Quantity::millis(config.node_cpu_milli),
            memory: Quantity::bytes(config.node_memory),
            pods: config.node_pods,
            cluster_dns: vec![IpAddr::V4(config.api_server.service_range.dns())],
            ..kubelet::NodeConfig::new(name.clone(), ip)
        };

        if let Some(provider) = &self.cloud {
            let cloud = &provider.cloud;
            node.external_cloud = true;
            if let Some(machine) = cloud.machine(&name) {
                node.cpu = Quantity::millis(machine.type_.cpu_milli);
                node.memory = Quantity::bytes(machine.type_.memory);
                self.fabric.set_public_ip(machine.external_ip, ip);
            }
            if let Some(group) = cloud.group_of(&name) {
                node.labels = group.labels.clone();
                node.taints = group.taints.to_vec();
            }
        } else if !zone.is_empty() {
            node.labels.insert("topology.kubernetes.io/zone", zone.clone());
        }
        if is_control_plane {
            control_plane::mark(&mut node, config.platform.is_dedicated(config.nodes));
        }
        config.platform.configure_node(number, &mut node);

        self.fabric.set_node(name.clone(), NodeLocation { ips: vec![ip], zone });
        let mut kubelet = kubelet::Kubelet::new(node, self.image_registry.clone(), config.seed);
        kubelet.set_compat(config.compat);
        let body = Body::Kubelet(crate::process::TrackedKubelet::new(kubelet));
        let pid = match self.nodes.take_free_slot() {
            Some(pid) => self.replace(pid, name.clone(), body),
            None => self.add(ComponentKind::Kubelet, name.clone(), body),
        };
        self.nodes.insert(name, pid);
    }

    /// Starts a new kubelet in the process slot of a terminated node.
    fn replace(&mut self, pid: usize, node: Str, body: Body) -> usize {
        // Keep counting epochs, so that messages for the old node don't reach the new one.
        let epoch = self.processes[pid].epoch;
        let process = Process::new(ComponentKind::Kubelet, node, self.config.seed, body);
        self.processes[pid] = Process { epoch, ..process };
        self.start(pid);
        pid
    }

    fn add(&mut self, component: ComponentKind, node: Str, body: Body) -> usize {
        let pid = self.processes.push(Process::new(component, node, self.config.seed, body));
        self.start(pid);
        pid
    }
}

fn image_registry(config: &Config) -> runtime::ImageRegistry {
    let mut image_registry = runtime::ImageRegistry::default();
    image_registry.add(&config.images);
    match config.pull {
        Some(pull) => image_registry.uniform(pull, 50 << 20),
        None => image_registry,
    }
}

pub(crate) fn cloud_of(config: &Config) -> Option<Cloud> {
    let (min, max) = config.group_limits();
    let setup = cloud_controller_manager::Setup {
        provider: config.provider,
        seed: config.seed,
        machines: config.nodes,
        min,
        max,
        cpu_milli: config.node_cpu_milli,
        memory: config.node_memory,
        pods: config.node_pods,
        zones: config.zones.clone(),
        groups: config.groups.clone(),
        node_ip,
        node_names: config.platform.workers.clone(),
    };
    (config.provider != Provider::None).then(|| Cloud::new(setup))
}

/// Returns the control plane hostnames. A single host has an empty name.
fn hosts(replicas: usize) -> Vec<Str> {
    match replicas {
        0 | 1 => vec![Str::new()],
        n => (1..=n).map(|number| format!("control-plane-{number}").into()).collect(),
    }
}

/// Creates a component with empty state for its `life`th start. Returns `None` for components whose
/// state outlives the process; they only receive [`client::Input::Start`].
pub(crate) fn fresh(
    config: &Config,
    component: ComponentKind,
    host: &Str,
    life: u32,
) -> Option<Body> {
    let identity = (!host.is_empty()).then(|| {
        let stream = format!("identity/{component:?}/{host}/{life}");
        Str::from(format!("{host}_{}", Rng::stream(config.seed, &stream).uuid()))
    });
    let elector = identity.clone().map(|identity| Elector::new(component.as_str(), identity));

    Some(match component {
        ComponentKind::ControllerManager => {
            let options = controller_options(config);
            let mut runner = match config.parts.controller_manager {
                true => {
                    let mut controllers = controller_manager::controllers(&options);
                    controllers.extend(config.platform.controllers());
                    client::Runner::new(component.as_str(), controllers)
                }
                false => controller_manager::namespace_basics(&options),
            };
            if let Some(elector) = elector {
                runner = runner.with_election(elector);
            }
            runner.set_compat(config.compat);
            Body::ControllerManager(Shared::new(runner))
        }
        ComponentKind::CloudControllerManager => {
            let options = cloud_controller_manager::Options { provider: config.provider, identity };
            Body::CloudControllerManager(Shared::new(cloud_controller_manager::runner(&options)))
        }
        ComponentKind::Scheduler => {
            let seed = config.seed.wrapping_add(u64::from(life - 1));
            let mut scheduler = scheduler::Scheduler::with_config(seed, config.scheduler.clone());
            if let Some(elector) = elector {
                scheduler = scheduler.with_election(elector);
            }
            Body::Scheduler(Shared::new(scheduler))
        }
        _ => return None,
    })
}

/// Returns the controller manager's options, with the configured cluster CIDR or one large enough
/// for all nodes.
fn controller_options(config: &Config) -> controller_manager::Options {
    let nodes = match config.provider {
        Provider::None => config.nodes,
        _ => {
            let group_nodes = config.groups.iter().map(|group| group.max).sum::<usize>();
            config.nodes.max(config.group_limits().1) + group_nodes
        }
    };

    let mut options = controller_manager::Options::for_nodes(nodes);
    if let Some(range) = config.cluster_range {
        options.cluster_range = range.to_string().into();
    }
    options
}

/// Returns a node's IP address. Addresses count up from 172.18.0.11.
pub(crate) fn node_ip(number: usize) -> IpAddr {
    let host = number + 10;
    IpAddr::V4(Ipv4Addr::new(
        172,
        18 + (host / 65_536) as u8,
        (host / 256 % 256) as u8,
        (host % 256) as u8,
    ))
}
