//! Reads the presets in `content/data/platforms.yaml`, whose header documents the fields.

use std::sync::OnceLock;

use api::Json;
use base::Str;
use cloud_controller_manager::{LocalBalancer, NodeNames, Provider};
use kubectl::json_ext::JsonExt;
use kubectl::kubeconfig::Access;

use super::{Platform, PortMapping, StorageClass};

/// The description of a platform.
#[derive(Debug, PartialEq)]
pub struct Preset {
    name: Str,
    fields: Json,
}

impl Preset {
    /// Returns all presets.
    pub fn all() -> &'static [Preset] {
        static ALL: OnceLock<Vec<Preset>> = OnceLock::new();
        ALL.get_or_init(|| {
            let documents = super::documents(assets::text("platforms.yaml"));
            let presets = documents.iter().flat_map(Json::fields).cloned();
            presets.map(|(name, fields)| Preset { name, fields }).collect()
        })
    }

    /// Finds a preset by its name in scenario files.
    pub fn named(name: &str) -> Option<&'static Preset> {
        Preset::all().iter().find(|preset| preset.name == name)
    }

    /// Returns its name in scenario files.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the default number of worker nodes.
    pub fn workers(&self) -> usize {
        self.fields.int("workers.count") as usize
    }

    /// Returns its cloud provider.
    pub fn provider(&self) -> Provider {
        Provider::parse(self.fields.text("provider")).unwrap_or_default()
    }

    /// Returns whether it installs the add-on that has this name in scenario files.
    pub fn has_addon(&self, name: &str) -> bool {
        self.fields.list("addons").iter().any(|addon| addon.as_str() == Some(name))
    }

    /// Returns whether its `differs` list has this name.
    pub(super) fn differs_in(&self, name: &str) -> bool {
        self.fields.list("differs").iter().any(|listed| listed.as_str() == Some(name))
    }

    /// Returns whether the control plane runs as static Pods.
    pub fn has_static_pods(&self) -> bool {
        self.fields.is("controlPlane.staticPods")
    }

    /// Returns whether the terminal is a shell on the control plane node.
    pub(crate) fn has_terminal_on_node(&self) -> bool {
        self.fields.text("terminal") == "node"
    }

    /// Returns the default cluster name.
    pub(crate) fn cluster_name(&self) -> &str {
        self.fields.text("name")
    }

    /// Returns the platform of a cluster with this name. It publishes no ports.
    pub(crate) fn platform(&'static self, name: &str) -> Platform {
        let defaults = Platform::default();
        let filled = |field: &str| {
            let pattern = self.fields.look(field).as_str()?;
            Some(Str::from(pattern.replace("{name}", name)))
        };

        let context = filled("context").unwrap_or_default();
        let access = Access {
            cluster: filled("cluster").unwrap_or_else(|| context.clone()),
            server: self.server(name).unwrap_or_else(|| defaults.access.server.clone()),
            user: filled("user").unwrap_or_else(|| context.clone()),
            username: filled("username").unwrap_or_default(),
            context,
        };
        let workers = NodeNames {
            pattern: filled("workers.name").unwrap_or(defaults.workers.pattern),
            first: self.fields.int("workers.first") as usize,
        };
        let storage_class = self.fields.get("storageClass").map(|class| StorageClass {
            name: class.text("name"),
            provisioner: class.text("provisioner"),
            binding_mode: class.text("volumeBindingMode"),
        });
        let balancer = match self.fields.text("loadBalancer") {
            "nodes" => Some(LocalBalancer::Nodes),
            "localhost" => Some(LocalBalancer::Localhost),
            _ => None,
        };

        Platform {
            preset: Some(self),
            name: name.into(),
            access,
            control_plane: filled("controlPlane.name").unwrap_or(defaults.control_plane),
            is_self_hosted: self.fields.has("controlPlane"),
            workers,
            storage_class: storage_class.unwrap_or(defaults.storage_class),
            balancer,
            ..defaults
        }
    }

    /// Returns the API server's URL for a cluster with this name.
    fn server(&self, name: &str) -> Option<Str> {
        // Docker picks a port from Linux's ephemeral range.
        let port = 32_768 + base::Rng::stream(0, name).below(28_232);
        Some(self.fields.look("server").as_str()?.replace("{port}", &port.to_string()).into())
    }

    /// Returns `spec.providerID` of a node of a cluster without a cloud, or an empty string.
    pub(super) fn provider_id(&self, cluster: &str, node: &str) -> Str {
        self.fields.text("providerID").replace("{name}", cluster).replace("{node}", node).into()
    }

    pub(super) fn has_dedicated_control_plane(&self) -> bool {
        self.fields.is("controlPlane.dedicated")
    }

    pub(super) fn ports(&self) -> Vec<PortMapping> {
        let ports = self.fields.list("ports").iter().filter_map(Json::as_str);
        ports.map(|ports| PortMapping::parse(ports).expect("a preset's ports are valid")).collect()
    }

    pub(super) fn manifests(&self) -> &[Json] {
        self.fields.list("manifests")
    }
}
