//! What templates can know about the cluster and about Helm, as `.Capabilities`.

use base::Str;

use crate::semver::Version;

/// The version of Helm that is simulated.
pub const HELM_VERSION: &str = "v4.2.0";

/// The groups and versions that Helm assumes when it has no cluster to ask.
const BUILT_IN: &str = "admissionregistration.k8s.io v1 v1alpha1 v1beta1,\
    internal.apiserver.k8s.io v1alpha1,apps v1 v1beta1 v1beta2,\
    authentication.k8s.io v1 v1alpha1 v1beta1,authorization.k8s.io v1 v1beta1,autoscaling v1 v2,\
    batch v1 v1beta1,certificates.k8s.io v1 v1beta1 v1alpha1,\
    coordination.k8s.io v1alpha2 v1beta1 v1,discovery.k8s.io v1 v1beta1,events.k8s.io v1 v1beta1,\
    extensions v1beta1,flowcontrol.apiserver.k8s.io v1 v1beta1 v1beta2 v1beta3,\
    networking.k8s.io v1 v1beta1,node.k8s.io v1 v1alpha1 v1beta1,policy v1 v1beta1,\
    rbac.authorization.k8s.io v1 v1beta1 v1alpha1,resource.k8s.io v1 v1beta2 v1beta1 v1alpha3,\
    scheduling.k8s.io v1alpha2 v1beta1 v1,storage.k8s.io v1beta1 v1 v1alpha1,\
    storagemigration.k8s.io v1beta1,apiextensions.k8s.io v1beta1 v1";

/// The cluster's version and APIs. The default is what `helm template` assumes.
#[derive(Clone, Debug)]
pub struct Capabilities {
    /// The Kubernetes version, such as `v1.36.0`.
    pub kube_version: String,
    /// Entries such as `apps/v1` and `apps/v1/Deployment`.
    pub api_versions: Vec<Str>,
}

impl Default for Capabilities {
    fn default() -> Capabilities {
        let mut api_versions = vec![Str::from("v1")];
        for (group, versions) in BUILT_IN.split(',').filter_map(|entry| entry.split_once(' ')) {
            api_versions.extend(versions.split(' ').map(|name| format!("{group}/{name}").into()));
        }
        // Helm knows only the minor version of its client library.
        Capabilities { kube_version: format!("{}.0", api::version::SHORT), api_versions }
    }
}

impl Capabilities {
    /// Sets the Kubernetes version from the value of `--kube-version`.
    pub fn set_kube_version(&mut self, text: &str) -> Result<(), String> {
        Version::parse(text).map_err(|why| format!("invalid kube version '{text}': {why}"))?;
        self.kube_version = format!("v{}", text.trim_start_matches('v'));
        Ok(())
    }
}
