//! A namespace's ResourceQuotas: their usage, and the handles that change the limit on Pods.

use api::core::v1::{Namespace, Pod, ResourceQuota};
use api::object::Key;
use api::quantity::Quantity;
use base::Str;
use i18n::t;
use protocol::model::namespace::NamespaceContents;
use protocol::{Gauge, Handle, HandleKind, Item, StatusIcon, Step};

use super::tile;
use crate::diagrams::amount;
use crate::diagrams::bounded::is_system;
use crate::diagrams::node_resources::{milli, short_cores};
use crate::handles::Target;
use crate::item::{of_object, state};
use crate::world::World;

/// The two resource names that limit the number of Pods.
const POD_RESOURCES: [&str; 2] = ["pods", "count/pods"];
/// The name of the gauge of either.
const PODS: &str = "pods";
/// The name of the ResourceQuota that the handle creates.
const NEW_QUOTA: &str = "pod-quota";

/// A ResourceQuota's limit on the number of Pods.
struct PodLimit<'a> {
    quota: &'a Key,
    resource: &'static str,
    hard: u32,
}

/// Returns the items for all ResourceQuotas, and the first resource that is used up.
pub fn items(world: &World, namespace: &str) -> (Vec<Item>, Option<String>) {
    let mut items = Vec::new();
    let mut first_full = None;
    for (key, quota) in world.within::<ResourceQuota>(namespace) {
        let mut item = of_object(quota, key);
        item.gauges = gauges(quota).collect();

        if let Some(full) = item.gauges.iter().rfind(|gauge| is_full(gauge)) {
            first_full = first_full.or(Some(full.name.clone()));
            item.state = state(StatusIcon::NotReady, usage_text(full));
        }
        items.push(tile(item, "ResourceQuota", "", String::new()));
    }
    (items, first_full)
}

/// Fills in the limit on Pods and the usage of two resources: one that is used up, then Pods, then
/// the one that is closest to its limit.
pub fn describe_usage(world: &World, namespace: &str, contents: &mut NamespaceContents) {
    let quotas = world.within::<ResourceQuota>(namespace);
    let mut all: Vec<Gauge> = quotas.flat_map(|(_, quota)| gauges(quota)).collect();
    base::sort::by_key(&mut all, |gauge| {
        let permille = u128::from(gauge.value) * 1000 / u128::from(gauge.max.max(1));
        std::cmp::Reverse((is_full(gauge), gauge.name == PODS, permille))
    });

    contents.pod_quota = pod_limit(world, namespace).map(|limit| limit.hard);
    contents.usage = all.first().map(|gauge| Gauge { text: usage_text(gauge), ..gauge.clone() });
    contents.next_usage = all.get(1).map(usage_text).unwrap_or_default();
}

/// Returns the handles of the Pod quota stepper. Without a limit on Pods, returns the handle that
/// creates one with room for one more Pod.
pub fn handles(world: &World, namespace: &Namespace) -> Vec<Handle> {
    let name = &namespace.metadata.name;
    let Some(limit) = pod_limit(world, name) else {
        let is_terminating = namespace.metadata.deletion_timestamp.is_some();
        return Vec::from_iter((!is_system(name) && !is_terminating).then(|| create(world, name)));
    };

    let target = Target { resource: "resourcequota", key: limit.quota };
    let set = |step: Step, label: String, hard: u32| {
        let body = format!(r#"{{"spec":{{"hard":{{"{}":"{hard}"}}}}}}"#, limit.resource);
        target.patch(HandleKind::PodQuota(step), label, &body)
    };
    let lower =
        set(Step::Down, t!("namespace-view-lower-quota", name), limit.hard.saturating_sub(1));
    let raise = set(Step::Up, t!("namespace-view-raise-quota", name), limit.hard.saturating_add(1));
    vec![lower.unless((limit.hard == 0).then_some(t!("namespace-view-quota-zero"))), raise]
}

fn create(world: &World, namespace: &Str) -> Handle {
    let pods = world.within::<Pod>(namespace);
    let counted = pods.filter(|(_, pod)| !pod.has_finished());
    let hard = format!("--hard=pods={}", counted.count() + 1);

    let label = t!("namespace-view-add-quota", name = namespace);
    let words = ["create", "quota", NEW_QUOTA, &hard];
    let is_taken = world.get::<ResourceQuota>(&Key::new(namespace.clone(), NEW_QUOTA)).is_some();
    let reason = is_taken.then(|| t!("namespace-view-quota-exists", name = NEW_QUOTA));
    Handle::new(HandleKind::PodQuota(Step::Up), label, namespace, &words).unless(reason.as_deref())
}

/// Returns the lowest limit on all Pods. A quota with scopes limits only some of them.
fn pod_limit<'a>(world: &'a World, namespace: &str) -> Option<PodLimit<'a>> {
    let mut limits = Vec::new();
    for (key, quota) in world.within::<ResourceQuota>(namespace) {
        if !quota.spec.scopes.is_empty() || quota.spec.scope_selector.is_some() {
            continue;
        }

        limits.extend(POD_RESOURCES.into_iter().filter_map(|resource| {
            let hard = u32::try_from(quota.spec.hard.get(resource)?.value()).ok()?;
            Some(PodLimit { quota: key, resource, hard })
        }));
    }
    limits.into_iter().min_by_key(|limit| limit.hard)
}

fn is_full(gauge: &Gauge) -> bool {
    gauge.value >= gauge.max && gauge.max > 0
}

/// Formats a gauge with its resource: `3 of 4 Pods`, `CPU: 1.5 of 4`.
fn usage_text(gauge: &Gauge) -> String {
    if gauge.name == PODS {
        t!("namespace-view-pod-usage", used = gauge.value, hard = gauge.max)
    } else {
        format!("{}: {}", gauge.name, gauge.text)
    }
}

fn gauges(quota: &ResourceQuota) -> impl Iterator<Item = Gauge> {
    quota.status.hard.iter().map(|(resource, hard)| {
        let used = quota.status.used.get(resource).cloned().unwrap_or_default();
        gauge(resource, &used, hard)
    })
}

/// Returns a gauge for one resource of a ResourceQuota.
fn gauge(resource: &str, used: &Quantity, hard: &Quantity) -> Gauge {
    let is_cpu = resource.ends_with("cpu");
    let number =
        |quantity: &Quantity| if is_cpu { quantity.milli_value() } else { quantity.value() };
    let name = resource.trim_start_matches("requests.").trim_start_matches("count/");
    Gauge {
        name: if name == "cpu" { "CPU".into() } else { name.into() },
        value: number(used).max(0) as u64,
        max: number(hard).max(0) as u64,
        text: match name {
            "cpu" => t!(
                "shared-view-ratio",
                count = short_cores(milli(used)),
                total = short_cores(milli(hard))
            ),
            "memory" => amount::share(used, hard),
            _ => t!("shared-view-ratio", count = used, total = hard),
        },
    }
}
