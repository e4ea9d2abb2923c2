//! What a platform such as minikube or Amazon EKS decides about a cluster: its names, its
//! StorageClass, and the ways in from `localhost`.
//!
//! Known deviations:
//! - All platforms run the same Kubernetes version, network plugin and node addresses, and lack their
//!   own system Pods, such as `kindnet` and `aws-node`.
//! - ingress-nginx stands in for k3d's Traefik.
//! - A run records an assumption if it relies on one of the differences that its preset lists.

mod preset;
mod replace;

use api::{Decode, Json, KindInfo, Object};
use base::{BTreeMap, Str, lit};
use client::Reconcile;
use cloud_controller_manager::{LocalBalancer, NodeNames};
use controller_manager::local_path_provisioner::{self, LocalPathProvisioner};
use kubectl::json_ext::JsonExt;
use kubectl::kubeconfig::{self, Access};
use terminal::access::{NodeSettings, PortMapping};

use crate::Config;

pub use preset::Preset;

/// A cluster's platform. The default is Orrery's own.
#[derive(Clone, Debug)]
pub struct Platform {
    pub(crate) preset: Option<&'static Preset>,
    /// The name by which the platform's tool knows the cluster.
    pub(crate) name: Str,
    /// Whether that tool created the cluster. Otherwise, a course's setup may still create it.
    pub(crate) is_from_tool: bool,
    /// Whether the cluster runs only because a tool deleted the one that had replaced it.
    pub(crate) follows_deletion: bool,
    pub(crate) access: Access,
    /// The name of the control plane's host.
    pub(crate) control_plane: Str,
    /// Whether that host is a node even without static Pods.
    pub(crate) is_self_hosted: bool,
    pub(crate) workers: NodeNames,
    /// The settings of single nodes, by number. The control plane node is 0.
    pub(crate) nodes: BTreeMap<usize, NodeSettings>,
    pub(crate) storage_class: StorageClass,
    pub(crate) balancer: Option<LocalBalancer>,
    /// The ports of the user's machine that lead to a node.
    pub ports: Vec<PortMapping>,
}

/// The StorageClass of the `storage` add-on.
#[derive(Clone, Copy, Debug)]
pub(crate) struct StorageClass {
    name: &'static str,
    provisioner: &'static str,
    binding_mode: &'static str,
}

impl Default for Platform {
    fn default() -> Platform {
        Platform {
            preset: None,
            name: Str::new(),
            is_from_tool: false,
            follows_deletion: false,
            access: Access::default(),
            control_plane: lit!("control-plane"),
            is_self_hosted: false,
            workers: NodeNames::default(),
            nodes: BTreeMap::new(),
            storage_class: StorageClass {
                name: "standard",
                provisioner: local_path_provisioner::NAME,
                binding_mode: "WaitForFirstConsumer",
            },
            balancer: None,
            ports: Vec::new(),
        }
    }
}

impl Platform {
    /// Returns a preset's platform, with its default cluster name and published ports.
    pub fn of(preset: &'static Preset) -> Platform {
        Platform { ports: preset.ports(), ..preset.platform(preset.cluster_name()) }
    }

    /// Returns whether the cluster belongs to this preset, and so to the tool of the same name.
    pub(crate) fn is(&self, preset: &str) -> bool {
        self.preset.is_some_and(|own| own.name() == preset)
    }

    /// Returns whether the real platform differs in a way that `platforms.yaml` lists.
    pub(crate) fn differs_in(&self, name: &str) -> bool {
        self.preset.is_some_and(|preset| preset.differs_in(name))
    }

    /// Returns whether the control plane node is tainted in a cluster with this many workers.
    pub(crate) fn is_dedicated(&self, workers: usize) -> bool {
        self.preset.is_none_or(|preset| preset.has_dedicated_control_plane() && workers > 0)
    }

    /// Applies a node's own settings.
    pub(crate) fn configure_node(&self, number: usize, node: &mut kubelet::NodeConfig) {
        if let Some(preset) = self.preset
            && !node.external_cloud
        {
            node.provider_id = preset.provider_id(&self.name, &node.name);
        }

        let Some(settings) = self.nodes.get(&number) else { return };
        node.pods = settings.pods_max.unwrap_or(node.pods);
        for (key, value) in &settings.labels {
            node.labels.insert(key.clone(), value.clone());
        }
    }

    /// Returns whether a provisioner runs on this platform without the user installing it.
    pub fn has_provisioner(&self, name: &str) -> bool {
        use local_path_provisioner::{DOCKER_DESKTOP, MINIKUBE, NAME};
        matches!(name, NAME | MINIKUBE)
            || name == DOCKER_DESKTOP && name == self.storage_class.provisioner
    }

    /// Returns the controllers that the platform adds to the controller manager.
    pub(crate) fn controllers(&self) -> Vec<Box<dyn Reconcile>> {
        let mut controllers: Vec<Box<dyn Reconcile>> = Vec::new();
        if let Some(balancer) = self.balancer {
            controllers.push(Box::new(balancer));
        }

        // The other provisioners run in every cluster.
        let provisioner = self.storage_class.provisioner;
        if provisioner == local_path_provisioner::DOCKER_DESKTOP {
            controllers.push(Box::new(LocalPathProvisioner::called(provisioner)));
        }
        controllers
    }
}

impl StorageClass {
    pub fn name(&self) -> &'static str {
        self.name
    }

    pub fn manifest(&self, is_default: bool) -> String {
        let StorageClass { name, provisioner, binding_mode } = self;
        format!(
            "apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: {name}
  annotations:
    storageclass.kubernetes.io/is-default-class: \"{is_default}\"
provisioner: {provisioner}
reclaimPolicy: Delete
volumeBindingMode: {binding_mode}
"
        )
    }
}

impl Config {
    /// Returns the objects that the platform, the cloud provider and kubeadm provide.
    ///
    /// They aren't applied like add-ons, which would renumber the terminal sessions of saved runs.
    pub(crate) fn preinstalled_objects(&self) -> impl Iterator<Item = Object> {
        let mut objects = documents(self.provider.model().other_classes());
        objects.extend(self.platform.preset.into_iter().flat_map(Preset::manifests).cloned());
        if self.control_plane_node {
            let authority = kubeconfig::authority_data();
            let manifest = assets::text("cluster-info.yaml")
                .replace("ADDRESS", apiserver::bootstrap::ADDRESS)
                .replace("AUTHORITY", authority.as_str().unwrap_or_default());
            objects.extend(documents(&manifest));
        }

        let decode = |json: Json| {
            let kind = KindInfo::find(json.text("apiVersion"), json.text("kind"));
            Object::decode(kind.expect("a built-in kind"), json, &mut Decode::default())
        };
        objects.into_iter().map(decode)
    }
}

/// Parses a built-in manifest.
fn documents(manifest: &str) -> Vec<Json> {
    let documents = manifest::parse(manifest).expect("built-in YAML is valid");
    documents.into_iter().map(|document| document.value).filter(Json::is_object).collect()
}
