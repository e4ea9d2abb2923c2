//! The order in which Kustomize prints objects, and `sortOptions`.

use api::Json;

use super::resource::{Id, Resource};
use super::strings;
use crate::failure::{Result, fail};
use crate::json_ext::JsonExt;

/// Kinds that others depend on.
const FIRST: &str = "Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount \
    PodSecurityPolicy Role ClusterRole RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints \
    Service LimitRange PriorityClass PersistentVolume PersistentVolumeClaim Deployment StatefulSet \
    CronJob PodDisruptionBudget";
/// Kinds that could block the creation of others.
const LAST: &str = "MutatingWebhookConfiguration ValidatingWebhookConfiguration";

pub(super) fn sort(resources: &mut [Resource], options: &Json) -> Result<()> {
    match options.text("order") {
        "fifo" => return Ok(()),
        "legacy" => {}
        _ if options.is_null() => {}
        _ => return fail("the field 'sortOptions.order' must be one of [fifo, legacy]"),
    }

    let kinds = |field, default: &'static str| -> Vec<&str> {
        match options.get("legacySortOptions") {
            Some(lists) => strings(lists, field).collect(),
            None => default.split_whitespace().collect(),
        }
    };
    let first = kinds("orderFirst", FIRST);
    let last = kinds("orderLast", LAST);

    base::sort::by_cached_key(resources, |resource| {
        let Id { group, version, kind, namespace, name } = resource.id();
        let position = |kinds: &[&str]| kinds.iter().position(|listed| *listed == kind);

        // The core group and the empty namespace sort after all others.
        let group = if group.is_empty() { "~" } else { &group };
        let namespace = if namespace.is_empty() { "~" } else { &namespace };
        let text = format!("{group}_{version}_{kind} {namespace}|{name}");
        (position(&last), position(&first).unwrap_or(usize::MAX), text)
    });
    Ok(())
}
