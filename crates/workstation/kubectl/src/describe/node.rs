//! Describes a Node, including its Pods' resource requests and limits.

use api::predicates::is_sidecar_policy;
use api::{Json, Quantity};

use super::sheet::{Describer, or};
use crate::cx::Cx;
use crate::failure::Result;
use crate::json_ext::{JsonExt, scalar};
use crate::resource;
use crate::text::human::{self, rfc1123};

pub(super) fn describe(cx: &mut Cx<'_>, node: &Json, sheet: &mut Describer) -> Result<()> {
    let spec = node.look("spec");
    let status = node.look("status");
    let name = node.text("metadata.name");

    sheet.field(0, "Name", name);
    sheet.field(0, "Roles", roles(node));
    sheet.labels(node);
    sheet.annotations(node);
    sheet.field(0, "CreationTimestamp", rfc1123(node.look("metadata.creationTimestamp")));
    sheet.lines("", "Taints", &taints(spec));
    sheet.field(0, "Unschedulable", spec.is("unschedulable").to_string());
    lease(cx, name, sheet);
    conditions(status, sheet);

    sheet.line(0, "Addresses:");
    for address in status.list("addresses") {
        sheet.field(1, address.text("type"), address.text("address"));
    }
    for (title, key) in [("Capacity", "capacity"), ("Allocatable", "allocatable")] {
        if !status.map(key).is_empty() {
            sheet.line(0, format!("{title}:"));
        }
        for (resource, amount) in status.map(key) {
            sheet.field(1, resource, scalar(amount));
        }
    }
    system(status.look("nodeInfo"), sheet);

    sheet.field_if(0, "PodCIDR", spec.text("podCIDR"));
    let ranges: Vec<String> = spec.list("podCIDRs").iter().map(scalar).collect();
    sheet.field_if(0, "PodCIDRs", ranges.join(","));
    sheet.field_if(0, "ProviderID", spec.text("providerID"));

    let field = format!("spec.nodeName={name},status.phase!=Failed,status.phase!=Succeeded");
    let pods = cx.list(&resource::known("pods"), "", &[("fieldSelector", &field)])?;
    let total = status.look(if status.has("allocatable") { "allocatable" } else { "capacity" });
    pod_table(cx, &pods, total, sheet);
    allocated(&pods, total, sheet);
    Ok(())
}

fn taints(spec: &Json) -> Vec<String> {
    let mut taints: Vec<&Json> = spec.list("taints").iter().collect();
    base::sort::by_key(&mut taints, |taint| (taint.text("effect"), taint.text("key")));

    let line = |taint: &Json| match taint.text("value") {
        "" => format!("{}:{}", taint.text("key"), taint.text("effect")),
        value => format!("{}={value}:{}", taint.text("key"), taint.text("effect")),
    };
    taints.into_iter().map(line).collect()
}

fn roles(node: &Json) -> String {
    let mut roles: Vec<&str> = node
        .look("metadata.labels")
        .fields()
        .iter()
        .filter_map(|(key, value)| match key.strip_prefix("node-role.kubernetes.io/") {
            Some(role) if !role.is_empty() => Some(role),
            _ if key == "kubernetes.io/role" => value.as_str(),
            _ => None,
        })
        .collect();
    base::sort::naturally(&mut roles);
    if roles.is_empty() { "<none>".into() } else { roles.join(",") }
}

fn lease(cx: &mut Cx<'_>, name: &str, sheet: &mut Describer) {
    let lease = match cx.object(&resource::known("leases"), "kube-node-lease", name) {
        Ok(lease) => lease,
        Err(failure) => {
            sheet.field(0, "Lease", format!("Failed to get lease: {}", failure.message()));
            return;
        }
    };

    sheet.line(0, "Lease:");
    sheet.field(1, "HolderIdentity", or(lease.text("spec.holderIdentity"), "<unset>"));
    for (title, key) in [("AcquireTime", "acquireTime"), ("RenewTime", "renewTime")] {
        match lease.look("spec").look(key) {
            Json::Null => sheet.field(1, title, "<unset>"),
            time => sheet.field(1, title, rfc1123(time)),
        }
    }
}

fn conditions(status: &Json, sheet: &mut Describer) {
    if status.list("conditions").is_empty() {
        return;
    }

    sheet.line(0, "Conditions:");
    sheet.line(1, "Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage");
    sheet.line(1, "----\t------\t-----------------\t------------------\t------\t-------");
    for condition in status.list("conditions") {
        sheet.line(
            1,
            format!(
                "{} \t{} \t{} \t{} \t{} \t{}",
                condition.text("type"),
                condition.text("status"),
                rfc1123(condition.look("lastHeartbeatTime")),
                rfc1123(condition.look("lastTransitionTime")),
                condition.text("reason"),
                condition.text("message")
            ),
        );
    }
}

fn system(info: &Json, sheet: &mut Describer) {
    sheet.line(0, "System Info:");
    for (title, key) in [
        ("Machine ID", "machineID"),
        ("System UUID", "systemUUID"),
        ("Boot ID", "bootID"),
        ("Kernel Version", "kernelVersion"),
        ("OS Image", "osImage"),
        ("Operating System", "operatingSystem"),
        ("Architecture", "architecture"),
        ("Container Runtime Version", "containerRuntimeVersion"),
        ("Kubelet Version", "kubeletVersion"),
    ] {
        sheet.field(1, title, info.text(key));
    }
}

/// Returns a Pod's effective request or limit: the larger of its containers' sum and its largest
/// init container, including sidecars and overhead.
fn amount(pod: &Json, list: &str, resource: &str) -> Quantity {
    let amount_of = |container: &Json| {
        let value = container.look("resources").look(list).get(resource).map(scalar);
        value.and_then(|text| Quantity::parse(&text).ok()).unwrap_or(Quantity::ZERO)
    };
    let spec = pod.look("spec");
    let mut sum = Quantity::ZERO;
    for container in spec.list("containers") {
        sum.add(&amount_of(container));
    }

    // An init container runs beside the sidecars that started before it.
    let mut sidecars = Quantity::ZERO;
    let mut peak = Quantity::ZERO;
    for container in spec.list("initContainers") {
        let mut in_use = amount_of(container);
        if is_sidecar_policy(container.text("restartPolicy")) {
            sum.add(&in_use);
            sidecars.add(&in_use);
            in_use = sidecars.clone();
        } else {
            in_use.add(&sidecars);
        }
        peak = if in_use > peak { in_use } else { peak };
    }
    let mut sum = if peak > sum { peak } else { sum };

    // Pod-level resources take precedence over those of the containers.
    if let Some(pod_level) = spec.look("resources").look(list).get(resource)
        && let Ok(pod_level) = Quantity::parse(&scalar(pod_level))
    {
        sum = pod_level;
    }

    // Overhead doesn't create a limit where there is none.
    if let Some(overhead) = spec.look("overhead").get(resource)
        && (list == "requests" || !sum.is_zero())
        && let Ok(overhead) = Quantity::parse(&scalar(overhead))
    {
        sum.add(&overhead);
    }
    sum
}

/// Formats a quantity with its share of the total, such as `100m (2%)`.
fn share(used: &Quantity, total: &Json, resource: &str) -> String {
    let text = total.get(resource).map(scalar).unwrap_or_default();
    let total = Quantity::parse(&text).unwrap_or(Quantity::ZERO);
    let percent = match resource {
        "cpu" if total.milli_value() > 0 => {
            used.milli_value() as f64 / total.milli_value() as f64 * 100.0
        }
        "cpu" => 0.0,
        _ if total.value() > 0 => used.value() as f64 / total.value() as f64 * 100.0,
        _ => 0.0,
    };
    format!("{used} ({}%)", percent as i64)
}

fn pod_table(cx: &Cx<'_>, pods: &[Json], total: &Json, sheet: &mut Describer) {
    sheet.line(0, format!("Non-terminated Pods:\t({} in total)", pods.len()));
    sheet.line(
        1,
        "Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge",
    );
    sheet.line(
        1,
        "---------\t----\t\t------------\t----------\t---------------\t-------------\t---",
    );
    for pod in pods {
        let cell =
            |list: &str, resource: &str| share(&amount(pod, list, resource), total, resource);
        sheet.line(
            1,
            format!(
                "{}\t{}\t\t{}\t{}\t{}\t{}\t{}",
                pod.text("metadata.namespace"),
                pod.text("metadata.name"),
                cell("requests", "cpu"),
                cell("limits", "cpu"),
                cell("requests", "memory"),
                cell("limits", "memory"),
                human::since(cx.now, pod.look("metadata.creationTimestamp"))
            ),
        );
    }
}

fn allocated(pods: &[Json], total: &Json, sheet: &mut Describer) {
    sheet.line(0, "Allocated resources:");
    sheet.line(1, "(Total limits may be over 100 percent, i.e., overcommitted.)");
    sheet.line(1, "Resource\tRequests\tLimits");
    sheet.line(1, "--------\t--------\t------");

    const STANDARD: [&str; 3] = ["cpu", "memory", "ephemeral-storage"];
    let mut others: Vec<&str> = total.fields().iter().map(|(name, _)| name.as_str()).collect();
    others.retain(|name| !STANDARD.contains(name) && *name != "pods");
    base::sort::naturally(&mut others);
    let is_huge_pages = |name: &&str| name.starts_with("hugepages-");

    for name in STANDARD.into_iter().chain(others.iter().copied().filter(is_huge_pages)) {
        let cell = |list: &str| share(&sum_over(pods, list, name), total, name);
        sheet.line(1, format!("{name}\t{}\t{}", cell("requests"), cell("limits")));
    }

    // Extended resources are shown without a percentage.
    for name in others.into_iter().filter(|name| !is_huge_pages(name)) {
        let cell = |list: &str| sum_over(pods, list, name);
        sheet.line(1, format!("{name}\t{}\t{}", cell("requests"), cell("limits")));
    }
}

/// Adds up the effective requests or limits of Pods.
fn sum_over(pods: &[Json], list: &str, resource: &str) -> Quantity {
    let mut sum = Quantity::ZERO;
    for pod in pods {
        sum.add(&amount(pod, list, resource));
    }
    sum
}
