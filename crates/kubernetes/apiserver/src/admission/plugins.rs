//! Admission plugin names, and the set of disabled plugins.
//!
//! Upstream: `pkg/kubeapiserver/options/plugins.go`.

/// A set of plugins.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Plugins(u32);

/// A simulated admission plugin.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Plugin {
    CertificateApproval,
    CertificateSigning,
    CertificateSubjectRestriction,
    DefaultIngressClass,
    DefaultStorageClass,
    DefaultTolerationSeconds,
    LimitRanger,
    MutatingAdmissionPolicy,
    MutatingAdmissionWebhook,
    NamespaceLifecycle,
    NodeDeclaredFeatureValidator,
    PersistentVolumeClaimResize,
    PodResizeValidator,
    PodSecurity,
    PodTopologyLabels,
    Priority,
    ResourceQuota,
    RuntimeClass,
    ServiceAccount,
    StorageObjectInUseProtection,
    TaintNodesByCondition,
    ValidatingAdmissionPolicy,
    ValidatingAdmissionWebhook,
}

/// The names of all upstream plugins, with the variant for those that are simulated.
const NAMES: &[(&str, Option<Plugin>)] = &[
    ("AlwaysAdmit", None),
    ("AlwaysDeny", None),
    ("AlwaysPullImages", None),
    ("CertificateApproval", Some(Plugin::CertificateApproval)),
    ("CertificateSigning", Some(Plugin::CertificateSigning)),
    ("CertificateSubjectRestriction", Some(Plugin::CertificateSubjectRestriction)),
    ("ClusterTrustBundleAttest", None),
    ("DefaultIngressClass", Some(Plugin::DefaultIngressClass)),
    ("DefaultStorageClass", Some(Plugin::DefaultStorageClass)),
    ("DefaultTolerationSeconds", Some(Plugin::DefaultTolerationSeconds)),
    ("DenyServiceExternalIPs", None),
    ("EventRateLimit", None),
    ("ExtendedResourceToleration", None),
    ("ImagePolicyWebhook", None),
    ("JobValidation", None),
    ("LimitPodHardAntiAffinityTopology", None),
    ("LimitRanger", Some(Plugin::LimitRanger)),
    ("MutatingAdmissionPolicy", Some(Plugin::MutatingAdmissionPolicy)),
    ("MutatingAdmissionWebhook", Some(Plugin::MutatingAdmissionWebhook)),
    ("NamespaceAutoProvision", None),
    ("NamespaceExists", None),
    ("NamespaceLifecycle", Some(Plugin::NamespaceLifecycle)),
    ("NodeDeclaredFeatureValidator", Some(Plugin::NodeDeclaredFeatureValidator)),
    ("NodeRestriction", None),
    ("OwnerReferencesPermissionEnforcement", None),
    ("PersistentVolumeClaimResize", Some(Plugin::PersistentVolumeClaimResize)),
    ("PodGroupProtection", None),
    ("PodGroupWorkloadExists", None),
    ("PodNodeSelector", None),
    ("PodResizeValidator", Some(Plugin::PodResizeValidator)),
    ("PodSecurity", Some(Plugin::PodSecurity)),
    ("PodTolerationRestriction", None),
    ("PodTopologyLabels", Some(Plugin::PodTopologyLabels)),
    ("Priority", Some(Plugin::Priority)),
    ("ResourceQuota", Some(Plugin::ResourceQuota)),
    ("RuntimeClass", Some(Plugin::RuntimeClass)),
    ("ServiceAccount", Some(Plugin::ServiceAccount)),
    ("StorageObjectInUseProtection", Some(Plugin::StorageObjectInUseProtection)),
    ("TaintNodesByCondition", Some(Plugin::TaintNodesByCondition)),
    ("ValidatingAdmissionPolicy", Some(Plugin::ValidatingAdmissionPolicy)),
    ("ValidatingAdmissionWebhook", Some(Plugin::ValidatingAdmissionWebhook)),
];

impl Plugins {
    /// Parses plugin names. The error is the first name that upstream does not know.
    pub fn named(names: &[String]) -> Result<Plugins, &str> {
        let mut set = 0;
        for name in names {
            let known = NAMES.iter().find(|(known, _)| known == name).ok_or(name.as_str())?;
            set |= known.1.map_or(0, bit);
        }
        Ok(Plugins(set))
    }

    pub(crate) fn has(self, plugin: Plugin) -> bool {
        self.0 & bit(plugin) != 0
    }
}

impl Plugin {
    /// Returns the change that added the plugin, if earlier runs must do without it.
    pub(crate) fn change(self) -> Option<compat::Change> {
        match self {
            Plugin::CertificateApproval
            | Plugin::CertificateSigning
            | Plugin::CertificateSubjectRestriction => Some(compat::Change::CertificateAdmission),
            Plugin::NodeDeclaredFeatureValidator | Plugin::PodResizeValidator => {
                Some(compat::Change::ResizeLimits)
            }
            _ => None,
        }
    }

    pub(crate) fn name(self) -> &'static str {
        NAMES.iter().find(|(_, plugin)| *plugin == Some(self)).map_or("", |(name, _)| name)
    }
}

fn bit(plugin: Plugin) -> u32 {
    1 << plugin as u32
}
