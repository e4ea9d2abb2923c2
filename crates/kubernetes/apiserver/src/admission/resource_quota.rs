//! The ResourceQuota admission plugin: charges new usage to a namespace's quotas.
//!
//! Upstream: `staging/src/k8s.io/apiserver/pkg/admission/plugin/resourcequota/controller.go`.
//!
//! The quota controller releases usage. Both compute it with [`quota`].
//!
//! Known deviations:
//! - ResourceClaims for devices are not counted.

use std::sync::Arc;

use api::Quantity;
use api::codec::Map;
use api::core::v1::*;
use api::evidence::{Detail, Input};
use api::object::{Kind, Object};
use api::quota;
use api::wire::Subresource;
use base::Str;

use crate::errors::{self, Refusal};
use crate::registry::{self, Row};
use crate::stages::QuotaCharge;
use crate::{ApiServer, Write};

/// Charges the namespace's quotas for the increase from `old` to `new`, or rejects the request.
pub(super) fn charge(
    server: &mut ApiServer,
    write: &Write,
    row: &'static Row,
    old: Option<&Object>,
    new: &Object,
) -> Result<(), Refusal> {
    if !server.pods.has_quotas()
        || !row.info.namespaced
        || matches!(row.info.kind, "Event" | "Lease" | "ResourceQuota")
    {
        return Ok(());
    }

    let quota_row = registry::of(ResourceQuota::INFO).expect("registered");
    let mut quotas = server.objects(quota_row, new.namespace()).peekable();
    if quotas.peek().is_none()
        || (old.is_some() && !changes_use(new) && write.subresource != Subresource::Resize)
    {
        return Ok(());
    }

    // Check every quota before charging any, so that a rejection leaves them all unchanged.
    let quotas: Vec<Object> = quotas.cloned().collect();
    let delta = minus(quota::usage(new), old.map(quota::usage).unwrap_or_default());
    let mut charged = Vec::new();
    for object in &quotas {
        let Some(quota) = object.get::<ResourceQuota>() else { continue };
        if !quota::is_in_scope(quota, new) {
            continue;
        }
        check_specified(server, row, quota, new)?;
        let touched: Vec<_> =
            delta.iter().filter(|(name, _)| quota.status.hard.contains_key(name)).collect();
        if touched.is_empty() {
            continue;
        }
        let used = check_within_quota(server, row, quota, new, &touched)?;
        if server.is_reporting() {
            let charge = QuotaCharge {
                quota: quota.metadata.name.clone(),
                resources: touched.iter().map(|(name, _)| (*name).clone()).collect(),
                used: used.clone(),
                hard: quota.status.hard.clone(),
            };
            server.report(|report| report.charges.push(charge));
        }
        charged.push((object.clone(), used));
    }

    if write.dry_run || write.is_unstorable {
        return Ok(());
    }
    for (object, used) in charged {
        let mut new = object.clone();
        if let Some(quota) = new.edit_as::<ResourceQuota>() {
            Arc::make_mut(&mut quota.status).used = used;
        }
        let status_write =
            Write { subresource: Subresource::Status, verb: "status", ..write.clone() };
        server.put(&status_write, quota_row, Some(&object), new)?;
    }
    Ok(())
}

/// Returns the quota's new usage, or an error if it would exceed the hard limit.
fn check_within_quota(
    server: &ApiServer,
    row: &Row,
    quota: &ResourceQuota,
    new: &Object,
    touched: &[(&Str, &Quantity)],
) -> Result<Map<Quantity>, Refusal> {
    let mut used = quota.status.used.clone();
    let mut exceeded: Vec<(&Str, &Quantity)> = Vec::new();
    for (name, increase) in touched {
        let mut sum = used.get(name).cloned().unwrap_or_default();
        sum.add(increase);
        let hard = quota.status.hard.get(name);

        // A request that lowers usage passes even if the namespace is over its quota.
        if increase.sign() > 0 && hard.is_some_and(|hard| sum > *hard) {
            exceeded.push((name, increase));
        }
        used.insert((*name).clone(), sum);
    }

    let Some((first, _)) = exceeded.first() else { return Ok(used) };
    server.refuse_for(hard_limit(quota, first));
    let amounts = exceeded.iter().map(|(name, amount)| ((*name).clone(), (*amount).clone()));
    server.refuse_with(Detail::QuotaExceeded(amounts.collect()));

    let list = |amounts: &Map<Quantity>| {
        let entries = exceeded.iter().map(|(name, _)| match amounts.get(name) {
            Some(amount) => format!("{name}={amount}"),
            None => format!("{name}=0"),
        });
        entries.collect::<Vec<_>>().join(",")
    };
    let why = format!(
        "exceeded quota: {}, requested: {}, used: {}, limited: {}",
        quota.metadata.name,
        exceeded
            .iter()
            .map(|(name, amount)| format!("{name}={amount}"))
            .collect::<Vec<_>>()
            .join(","),
        list(&quota.status.used),
        list(&quota.status.hard),
    );
    Err(errors::forbidden(row.info, new.name(), &why))
}

/// A quota on CPU or memory requires every container to specify that request or limit.
fn check_specified(
    server: &ApiServer,
    row: &Row,
    quota: &ResourceQuota,
    new: &Object,
) -> Result<(), Refusal> {
    let Some(pod) = new.get::<Pod>() else { return Ok(()) };
    let mut missing: Vec<(Str, Vec<Str>)> = Vec::new();
    for (name, _) in quota.status.hard.iter() {
        let (resource, is_limit) = match name.as_str() {
            "cpu" | "requests.cpu" => ("cpu", false),
            "memory" | "requests.memory" => ("memory", false),
            "limits.cpu" => ("cpu", true),
            "limits.memory" => ("memory", true),
            _ => continue,
        };

        let pod_level = pod.spec.resources.as_deref();
        let specifies = |requirements: &ResourceRequirements| match is_limit {
            true => requirements.limits.contains_key(resource),
            false => requirements.requests.contains_key(resource),
        };
        if pod_level.is_some_and(specifies) {
            continue;
        }

        let containers = pod.spec.containers.iter().chain(&pod.spec.init_containers);
        let lacking = containers.filter(|container| !specifies(&container.resources));
        let names: Vec<Str> = lacking.map(|container| container.name.clone()).collect();
        if !names.is_empty() {
            missing.push((name.clone(), names));
        }
    }

    let Some((resource, containers)) = missing.first() else { return Ok(()) };
    let name = &containers[0];
    let is_init = pod.spec.init_containers.iter().any(|container| container.name == *name);
    let list = if is_init { "initContainers" } else { "containers" };
    server.refuse_for_field(&format!("spec.{list}[{name}].resources"));
    server.refuse_for(hard_limit(quota, resource));
    let required = missing.iter().map(|(resource, _)| resource.clone());
    server.refuse_with(Detail::QuotaRequires(required.collect()));

    let parts = missing.iter().map(|(resource, names)| {
        format!("{resource} for: {}", names.iter().map(Str::as_str).collect::<Vec<_>>().join(","))
    });
    let why = format!(
        "failed quota: {}: must specify {}",
        quota.metadata.name,
        parts.collect::<Vec<_>>().join("; ")
    );
    Err(errors::forbidden(row.info, new.name(), &why))
}

fn hard_limit(quota: &ResourceQuota, resource: &str) -> Input {
    match resource.contains('.') {
        true => Input::of(quota, &format!("spec.hard[{resource}]")),
        false => Input::of(quota, &format!("spec.hard.{resource}")),
    }
}

fn changes_use(new: &Object) -> bool {
    new.get::<Service>().is_some() || new.get::<PersistentVolumeClaim>().is_some()
}

fn minus(mut a: Map<Quantity>, b: Map<Quantity>) -> Map<Quantity> {
    for (name, quantity) in b.iter() {
        let mut left = a.get(name).cloned().unwrap_or_default();
        left.sub(quantity);
        a.insert(name.clone(), left);
    }
    a.retain(|_, quantity| !quantity.is_zero());
    a
}
