//! Topology-aware routing: assigns endpoints to zones in proportion to each zone's CPU.
//!
//! Simulates the `Auto` value of `service.kubernetes.io/topology-mode`. Known deviations:
//! - Hints are recomputed for all of a Service's endpoints, in Pod order. Upstream keeps the hints
//!   in otherwise unchanged slices.

use api::Quantity;
use api::core::v1::{Node, Service};
use api::discovery::v1::{Endpoint, EndpointHints, ForZone};
use base::{BTreeMap, Str, list};

use super::{Groups, ZONE};

const MODE: &str = "service.kubernetes.io/topology-mode";
/// The deprecated annotation, which takes precedence.
const OLD_MODE: &str = "service.kubernetes.io/topology-aware-hints";
/// Nodes with these labels are excluded.
const EXCLUDED_LABELS: [&str; 2] =
    ["node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master"];
/// The maximum load on an endpoint, as a multiple of its fair share.
const LOAD_MAX: f64 = 1.2;

/// Whether the Service enables topology-aware routing.
pub(super) fn is_enabled(service: &Service) -> bool {
    let annotations = &service.metadata.annotations;
    let mode = annotations.text(OLD_MODE).or_else(|| annotations.text(MODE));
    matches!(mode, Some("Auto" | "auto"))
}

/// Returns a node's zone and CPU in millicores: `Some(None)` if either is missing, and `None` if
/// the node is excluded.
pub(super) fn share(node: &Node) -> Option<Option<(&Str, i64)>> {
    let labels = &node.metadata.labels;
    let ready = node.status.conditions.iter().any(|c| c.type_ == "Ready" && c.status == "True");
    if !ready || EXCLUDED_LABELS.iter().any(|label| labels.contains_key(label)) {
        return None;
    }
    let zone = labels.get(ZONE).filter(|zone| !zone.is_empty());
    let cpu = node.status.allocatable.get("cpu").map_or(0, Quantity::milli_value);
    Some(zone.filter(|_| cpu > 0).map(|zone| (zone, cpu)))
}

/// Assigns a zone hint to each ready endpoint, or returns why it can't.
pub(super) fn give_hints<'a>(
    nodes: impl Iterator<Item = &'a Node>,
    groups: &mut Groups,
) -> Result<(), String> {
    let ready: Vec<&mut Endpoint> = groups
        .values_mut()
        .flatten()
        .filter(|endpoint| endpoint.conditions.ready == Some(true))
        .collect();
    let wanted = allocations(nodes, ready.len())?;
    let mut given: BTreeMap<Str, f64> = BTreeMap::new();
    for endpoint in &ready {
        let Some(zone) = endpoint.zone.clone().filter(|zone| !zone.is_empty()) else {
            return Err("One or more endpoints do not have a zone specified".to_owned());
        };
        *given.entry(zone).or_default() += 1.0;
    }
    let surplus = |zone: &Str, wanted: &f64| given.get(zone).copied().unwrap_or(0.0) - wanted;
    let (mut giving, mut receiving) = moves(wanted.iter().map(|(z, w)| (z.clone(), surplus(z, w))));
    for endpoint in ready {
        let home_zone = endpoint.zone.clone().unwrap_or_default();
        let other = giving.get_mut(&home_zone).filter(|left| **left > 0).and_then(|left| {
            let (zone, missing) = receiving.iter_mut().find(|(_, missing)| **missing > 0)?;
            (*left, *missing) = (*left - 1, *missing - 1);
            Some(zone.clone())
        });
        let for_zones = list![ForZone { name: other.unwrap_or(home_zone) }];
        endpoint.hints = Some(Box::new(EndpointHints { for_zones, ..EndpointHints::default() }));
    }
    Ok(())
}

/// Returns how many endpoints each zone should get, by its share of the total CPU.
fn allocations<'a>(
    nodes: impl Iterator<Item = &'a Node>,
    endpoints: usize,
) -> Result<BTreeMap<Str, f64>, String> {
    let mut cpu: BTreeMap<Str, i64> = BTreeMap::new();
    for known in nodes.filter_map(share) {
        let Some((zone, milli)) = known else {
            let what = "allocatable CPU or zone not specified on one or more nodes";
            return Err(format!("Insufficient Node information: {what}"));
        };
        *cpu.entry(zone.clone()).or_default() += milli;
    }
    let zones = cpu.len();
    let counts = format!("({endpoints} endpoints, {zones} zones)");
    if zones < 2 {
        return Err("Nodes only ready in one zone".to_owned());
    }
    if endpoints < zones {
        return Err(format!("Insufficient number of endpoints {counts}"));
    }
    let all = cpu.values().sum::<i64>() as f64;
    let share = |(zone, milli): (Str, i64)| (zone, endpoints as f64 * (milli as f64 / all));
    let wanted: BTreeMap<Str, f64> = cpu.into_iter().map(share).collect();
    let fewest: f64 = wanted.values().map(|wanted| (wanted / LOAD_MAX).ceil()).sum();
    if fewest > endpoints as f64 {
        return Err(format!(
            "Unable to allocate minimum required endpoints to each zone without exceeding overload threshold {counts}"
        ));
    }
    Ok(wanted)
}

type Counts = BTreeMap<Str, u32>;

/// Returns how many endpoints each zone gives and receives, given its surplus (negative for a
/// deficit).
///
/// Endpoints move one at a time from the largest surplus to the largest deficit, while both are at
/// least 0.5 and one is at least 1.
fn moves(surplus: impl Iterator<Item = (Str, f64)>) -> (Counts, Counts) {
    let (mut many, mut few): (Vec<(Str, f64)>, Vec<(Str, f64)>) =
        surplus.filter(|(_, n)| *n != 0.0).partition(|(_, n)| *n > 0.0);
    few.iter_mut().for_each(|(_, n)| *n = -*n);
    let (mut giving, mut receiving) = (Counts::new(), Counts::new());
    // Break ties by name.
    let most = |zones: &[(Str, f64)]| {
        (0..zones.len()).rev().max_by(|a, b| zones[*a].1.total_cmp(&zones[*b].1))
    };
    while let (Some(from), Some(to)) = (most(&many), most(&few)) {
        let (has, misses) = (many[from].1, few[to].1);
        if has.min(misses) < 0.5 || has.max(misses) < 1.0 {
            break;
        }
        many[from].1 -= 1.0;
        few[to].1 -= 1.0;
        *giving.entry(many[from].0.clone()).or_default() += 1;
        *receiving.entry(few[to].0.clone()).or_default() += 1;
    }
    (giving, receiving)
}
