//! Splits rendered templates into manifests, and sorts them into the order of installation.

use api::Json;
use base::Str;

/// Kinds in the order in which Helm installs them. Other kinds follow alphabetically.
const INSTALL_ORDER: &str = "PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange \
    PodSecurityPolicy PodDisruptionBudget ServiceAccount Secret SecretList ConfigMap StorageClass \
    PersistentVolume PersistentVolumeClaim CustomResourceDefinition ClusterRole ClusterRoleList \
    ClusterRoleBinding ClusterRoleBindingList Role RoleList RoleBinding RoleBindingList Service \
    DaemonSet Pod ReplicationController ReplicaSet Deployment HorizontalPodAutoscaler StatefulSet \
    Job CronJob IngressClass Ingress APIService MutatingWebhookConfiguration \
    ValidatingWebhookConfiguration";

/// One YAML document of a rendered chart.
#[derive(Clone, Debug)]
pub struct Manifest {
    /// The template's path, starting with the chart's name.
    pub source: Str,
    /// The rendered text.
    pub text: String,
    /// The parsed object, or null if the text has only comments.
    pub object: Json,
}

impl Manifest {
    /// Returns the object's kind, or an empty string.
    pub fn kind(&self) -> &str {
        crate::text(&self.object, "kind")
    }

    /// Returns the comma-separated words of an annotation, in lowercase.
    pub fn annotation(&self, key: &str) -> Vec<String> {
        let value = self.object.at(&["metadata", "annotations", key]).and_then(Json::as_str);
        let words = value.into_iter().flat_map(|value| value.split(','));
        words.map(|word| word.trim().to_lowercase()).collect()
    }

    /// Returns the events at which the object is created, if it is a hook.
    pub fn hook_events(&self) -> Vec<String> {
        let events = self.annotation("helm.sh/hook").into_iter();
        events.map(|event| if event == "test-success" { "test".into() } else { event }).collect()
    }

    /// Returns whether the object is a hook for an event such as `pre-install`.
    pub fn runs_at(&self, event: &str) -> bool {
        self.hook_events().iter().any(|hook_event| hook_event == event)
    }

    /// Formats the manifest as in the output of `helm template`.
    pub fn with_source(&self) -> String {
        format!("---\n# Source: {}\n{}\n", self.source, self.text)
    }
}

/// Splits YAML text at its `---` lines, and parses each document.
pub fn split(source: &Str, text: &str) -> Result<Vec<Manifest>, manifest::Error> {
    let text = text.trim_start();
    let mut parts = text.strip_prefix("---").unwrap_or(text).split("\n---").peekable();
    let mut manifests = Vec::new();
    while let Some(part) = parts.next() {
        let text = if parts.peek().is_some() { part.trim() } else { part.trim_start() };
        if !text.is_empty() {
            let object = manifest::documents(text).next().transpose()?;
            let object = object.map(|document| document.value).unwrap_or_default();
            manifests.push(Manifest { source: source.clone(), text: text.into(), object });
        }
    }
    Ok(manifests)
}

/// Sorts by kind, and otherwise keeps the order.
pub fn sort(manifests: &mut [Manifest]) {
    base::sort::by_cached_key(manifests, |manifest| {
        let rank = INSTALL_ORDER.split(' ').position(|kind| kind == manifest.kind());
        (rank.unwrap_or(usize::MAX), manifest.kind().to_string())
    });
}
