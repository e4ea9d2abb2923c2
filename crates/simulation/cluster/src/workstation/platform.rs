//! Lets the terminal's cluster tools list, replace and configure clusters.

use cloud_controller_manager::LocalBalancer;
use terminal::access::{Addon, ClusterInfo, ClusterSpec, PlatformAccess};

use crate::engine::Event;
use crate::{Cluster, ComponentKind, Config, Preset, boot};

/// The most clusters that are remembered besides the running one.
const REPLACED_MAX: usize = 16;

impl PlatformAccess for Cluster {
    fn current_cluster(&self) -> ClusterInfo {
        info(&self.config)
    }

    fn replaced_clusters(&self) -> Vec<ClusterInfo> {
        self.replaced.iter().map(info).collect()
    }

    fn is_cluster_fixed(&self) -> bool {
        self.config.is_fixed
    }

    fn default_cluster_name(&self, preset: &str) -> &'static str {
        tool_preset(preset).cluster_name()
    }

    fn default_cluster_spec(&self, preset: &'static str, name: &str) -> ClusterSpec {
        let Config { platform, nodes, parts, .. } =
            self.config.for_preset(tool_preset(preset), name);
        ClusterSpec {
            preset,
            name: platform.name,
            access: platform.access,
            workers: nodes,
            nodes: platform.nodes,
            ports: platform.ports,
            has_dns: parts.dns,
            has_ingress: parts.ingress,
            has_metrics: parts.metrics,
            has_storage: parts.storage,
            has_load_balancer: platform.balancer.is_some(),
        }
    }

    fn create_cluster(&mut self, spec: ClusterSpec) {
        let mut config = self.config.for_preset(tool_preset(spec.preset), &spec.name);
        config.nodes = spec.workers;
        config.platform.nodes = spec.nodes;
        config.platform.ports = spec.ports;
        config.platform.balancer = config.platform.balancer.filter(|_| spec.has_load_balancer);
        config.parts.dns = spec.has_dns;
        config.parts.ingress = spec.has_ingress;
        config.parts.metrics = spec.has_metrics;
        config.parts.storage = spec.has_storage;

        switch_to(self, spec.preset, config);
    }

    fn restore_cluster(&mut self, preset: &str, name: &str) {
        let replaced = self.replaced.iter().find(|config| is_named(config, preset, name));
        if let Some(config) = replaced.cloned() {
            switch_to(self, preset, config);
        }
    }

    fn forget_cluster(&mut self, preset: &str, name: &str) {
        self.replaced.retain(|config| !is_named(config, preset, name));
    }

    fn delete_current_cluster(&mut self) {
        self.note_direct_effect();
        let mut config = self.replaced.pop().unwrap_or_else(|| self.config.for_next_cluster());
        config.platform.follows_deletion = true;
        self.queue.schedule(self.now, Event::Replace(Box::new(config)));
    }

    fn addon_manifest(&self, addon: Addon) -> String {
        match addon {
            Addon::Ingress => self.ingress_manifest(self.config.compat).text(),
            Addon::Metrics => assets::text(boot::METRICS_MANIFEST).into(),
            Addon::Storage => self.config.platform.storage_class.manifest(self.cloud.is_none()),
        }
    }

    fn storage_class_name(&self) -> &'static str {
        self.config.platform.storage_class.name()
    }

    fn has_own_load_balancers(&self) -> bool {
        let balancer = self.config.platform.balancer;
        self.cloud.is_some()
            || matches!(balancer, Some(LocalBalancer::Nodes | LocalBalancer::Localhost))
    }

    fn has_tunnel(&self) -> bool {
        self.config.platform.balancer == Some(LocalBalancer::Tunnel)
    }

    fn open_tunnel(&mut self) {
        set_balancer(self, LocalBalancer::Tunnel);
    }

    fn close_tunnel(&mut self) {
        set_balancer(self, LocalBalancer::ClosedTunnel);
    }
}

fn info(config: &Config) -> ClusterInfo {
    let platform = &config.platform;
    ClusterInfo {
        preset: platform.preset.map(Preset::name),
        name: platform.name.clone(),
        access: platform.access.clone(),
        workers: config.nodes,
        is_from_tool: platform.is_from_tool,
        follows_deletion: platform.follows_deletion,
    }
}

fn tool_preset(name: &str) -> &'static Preset {
    Preset::named(name).expect("every tool has a preset")
}

fn is_named(config: &Config, preset: &str, name: &str) -> bool {
    config.platform.is(preset) && config.platform.name == name
}

/// Has the simulated cluster replaced, and remembers it unless it has the same name.
fn switch_to(cluster: &mut Cluster, preset: &str, config: Config) {
    cluster.note_direct_effect();
    cluster.replaced.push(cluster.config.clone());
    cluster.forget_cluster(preset, &config.platform.name);
    if cluster.replaced.len() > REPLACED_MAX {
        cluster.replaced.remove(0);
    }

    cluster.queue.schedule(cluster.now, Event::Replace(Box::new(config)));
}

fn set_balancer(cluster: &mut Cluster, balancer: LocalBalancer) {
    if cluster.config.platform.balancer.replace(balancer) == Some(balancer) {
        return;
    }

    // The controller manager reads the configuration when it starts.
    for pid in cluster.pids_of(ComponentKind::ControllerManager, "") {
        if cluster.processes[pid].running {
            cluster.stop(pid);
            cluster.start(pid);
        }
    }
}
