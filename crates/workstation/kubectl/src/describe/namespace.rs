//! Describes Namespaces, ResourceQuotas and LimitRanges.

use api::Json;

use super::sheet::{Describer, or};
use crate::cx::Cx;
use crate::failure::Result;
use crate::json_ext::{JsonExt, scalar};
use crate::resource;

pub(super) fn describe(cx: &mut Cx<'_>, object: &Json, sheet: &mut Describer) -> Result<()> {
    sheet.names(object);
    sheet.labels(object);
    sheet.annotations(object);
    sheet.field(0, "Status", object.text("status.phase"));
    conditions(object.list("status.conditions"), sheet);

    let name = object.text("metadata.name");
    let quotas = cx.list(&resource::known("resourcequotas"), name, &[])?;
    sheet.line(0, "");
    if quotas.is_empty() {
        sheet.line(0, "No resource quota.");
    } else {
        sheet.line(0, "Resource Quotas");
        for quota in &quotas {
            sheet.line(0, format!("  Name:\t{}", quota.text("metadata.name")));
            scopes(quota, "  ", sheet);
            amounts(quota, "  ", sheet);
        }
    }

    let ranges = cx.list(&resource::known("limitranges"), name, &[])?;
    sheet.line(0, "");
    if ranges.is_empty() {
        sheet.line(0, "No LimitRange resource.");
    } else {
        sheet.line(0, "Resource Limits");
        limits(&ranges, " ", sheet);
    }
    Ok(())
}

fn conditions(conditions: &[Json], sheet: &mut Describer) {
    if conditions.is_empty() {
        return;
    }

    sheet.line(0, "Conditions:");
    sheet.line(1, "Type\tStatus\tLastTransitionTime\tReason\tMessage");
    sheet.line(1, "----\t------\t------------------\t------\t-------");
    for condition in conditions {
        let time = crate::text::human::rfc1123(condition.look("lastTransitionTime"));
        let text = |key: &str| condition.text(key);
        sheet.line(
            1,
            [text("type"), text("status"), &time, text("reason"), text("message")].join("\t"),
        );
    }
}

/// Describes a ResourceQuota on its own.
pub(super) fn quota(object: &Json, sheet: &mut Describer) {
    sheet.names(object);
    scopes(object, "", sheet);
    amounts(object, "", sheet);
}

/// The explanation printed for each quota scope.
const SCOPES: &[(&str, &str)] = &[
    (
        "Terminating",
        "that have an active deadline. These pods have a limited lifespan on a node before being actively terminated by the system.",
    ),
    (
        "NotTerminating",
        "that do not have an active deadline. These pods usually include long running pods whose container command is not expected to terminate.",
    ),
    (
        "BestEffort",
        "that do not have resource requirements set. These pods have a best effort quality of service.",
    ),
    (
        "NotBestEffort",
        "that have at least one resource requirement set. These pods have a burstable or guaranteed quality of service.",
    ),
];

fn scopes(quota: &Json, indent: &str, sheet: &mut Describer) {
    let mut scopes: Vec<String> = quota.list("spec.scopes").iter().map(scalar).collect();
    if scopes.is_empty() {
        return;
    }

    base::sort::naturally(&mut scopes);
    sheet.line(0, format!("{indent}Scopes:\t{}", scopes.join(", ")));
    // Inside a Namespace's description, scopes use its indent. Otherwise they use one space.
    let bullet = if indent.is_empty() { " " } else { indent };
    for scope in &scopes {
        if let Some((_, pods)) = SCOPES.iter().find(|(name, _)| name == scope) {
            sheet.line(0, format!("{bullet}* Matches all pods {pods}"));
        }
    }
}

fn amounts(quota: &Json, indent: &str, sheet: &mut Describer) {
    let dashes = if indent.is_empty() { "----" } else { "---" };
    sheet.block(&format!("{indent}Resource\tUsed\tHard\n"));
    sheet.block(&format!("{indent}--------\t{dashes}\t{dashes}\n"));
    for (name, hard) in quota.map("status.hard") {
        let used = quota.look("status.used").get(name).map(scalar).unwrap_or_default();
        let line = format!("{indent}{name}\t{}\t{}\n", or(&used, "0"), scalar(hard));
        sheet.block(&line);
    }
}

/// Describes a LimitRange on its own.
pub(super) fn limit_range(object: &Json, sheet: &mut Describer) {
    sheet.names(object);
    limits(std::slice::from_ref(object), "", sheet);
}

fn limits(ranges: &[Json], indent: &str, sheet: &mut Describer) {
    sheet.block(&format!(
        "{indent}Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio\n\
         {indent}----\t--------\t---\t---\t---------------\t-------------\t-----------------------\n"
    ));
    const COLUMNS: [&str; 5] = ["min", "max", "defaultRequest", "default", "maxLimitRequestRatio"];
    for limit in ranges.iter().flat_map(|range| range.list("spec.limits")) {
        let mut names: Vec<&str> =
            COLUMNS.iter().flat_map(|column| limit.map(column)).map(|(name, _)| name).collect();
        base::sort::naturally(&mut names);
        names.dedup();
        for name in names {
            let cells = COLUMNS.map(|column| {
                let text = limit.look(column).get(name).map(scalar).unwrap_or_default();
                or(&text, "-").to_string()
            });
            let line = format!("{indent}{}\t{name}\t{}\n", limit.text("type"), cells.join("\t"));
            sheet.block(&line);
        }
    }
}
