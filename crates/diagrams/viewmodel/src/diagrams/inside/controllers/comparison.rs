//! Chooses the comparison that explains a reconcile's writes, and words it.

use base::{Duration, Instant};
use cluster::decisions::{Comparison as Reported, Counted};
use i18n::t;
use protocol::model::inside::controllers::{Comparison, Part, Verb};
use protocol::{Fact, Item, StatusIcon};

use super::writes::Writes;
use super::{Reconcile, part_item};
use crate::diagrams::cronjob::wording::{clock, time_label};
use crate::item::{fact, state};

/// A comparison that a controller reported.
pub struct Finding {
    /// The values, as the controller reported them.
    pub reported: Reported,
    model: Comparison,
    /// What is compared: `Pods`.
    unit: &'static str,
    /// The result: `1 too few`.
    pub verdict: String,
    /// The same in words: `The controller wanted 4 Pods and found 3`.
    clause: String,
    /// Whether the main writes act on the difference.
    pub is_cause: bool,
}

impl Finding {
    /// Returns the first comparison whose difference the writes reduce, or else the first with a
    /// difference, or else the first.
    pub fn choose(reported: &[Reported], writes: &Writes<'_>, now: Instant) -> Option<Finding> {
        let direction = writes.attempted_change().signum();
        let differing = || reported.iter().filter(|it| shortfall(it) != 0);
        let reduced = differing().find(|it| shortfall(it).signum() == direction);

        Some(match *reduced.or_else(|| differing().next()).or(reported.first())? {
            Reported::Count { of, desired, current } => of_count(of, desired, current, writes),
            Reported::Schedule { due, last_started } => of_schedule(due, last_started, writes, now),
            Reported::Heartbeat { grace, age } => of_heartbeat(grace, age, writes),
        })
    }
}

/// Returns the item between the stages.
pub fn item(reconcile: Option<&Reconcile<'_>>) -> Item {
    let (model, word) = match reconcile.map(|reconcile| &reconcile.finding) {
        Some(Some(finding)) => (finding.model.clone(), finding.unit),
        Some(None) => (Comparison::None, t!("controllers-reports-none")),
        None => (Comparison::None, t!("controllers-waits")),
    };
    let word = if reconcile.is_some_and(|reconcile| reconcile.is_later) {
        t!("controllers-compared-again", unit = word)
    } else {
        word.into()
    };
    let finding = reconcile.and_then(|reconcile| reconcile.finding.as_ref());

    let item = part_item("comparison", t!("controllers-comparison"), Part::Comparison(model));
    Item {
        spoken: finding.map_or_else(|| item.spoken.clone(), |finding| finding.clause.clone()),
        state: state(StatusIcon::Plain, word),
        facts: Vec::from_iter(finding.map(|it| fact(t!("controllers-stage-compare"), &it.clause))),
        ..item
    }
}

/// Returns both values of a comparison, for a tooltip.
pub fn fact_of(comparison: &Reported) -> Fact {
    match *comparison {
        Reported::Count { of, desired, current } => {
            fact(unit_of(of), t!("controllers-values", desired, current))
        }
        Reported::Schedule { due, .. } => fact(t!("controllers-unit-schedule"), clock(due)),
        Reported::Heartbeat { age, .. } => fact(t!("controllers-unit-heartbeat"), age.go()),
    }
}

/// Returns whether no count differs from the desired one.
pub fn are_equal(reported: &[Reported]) -> bool {
    reported.iter().all(|comparison| shortfall(comparison) == 0)
}

fn shortfall(comparison: &Reported) -> i64 {
    match comparison {
        Reported::Count { desired, current, .. } => desired - current,
        _ => 0,
    }
}

fn of_count(of: Counted, desired: i64, current: i64, writes: &Writes<'_>) -> Finding {
    let missing = desired - current;
    let net = writes.net_change();
    let wrote_slices =
        writes.main().is_some_and(|main| main.kind.kind == "EndpointSlice" && main.failed == 0);

    let (change, is_cause) = match of {
        Counted::Pods | Counted::Nodes | Counted::Replicas | Counted::UpdatedReplicas => {
            let is_toward = missing != 0 && net.signum() == missing.signum();
            (if is_toward { net.clamp(-missing.abs(), missing.abs()) } else { 0 }, is_toward)
        }
        // An outdated Pod is deleted first, or its successor is created beside it.
        Counted::UpdatedPods => (0, missing > 0 && net != 0),
        Counted::Completions => (0, false),
        Counted::ReadyEndpoints | Counted::Endpoints => {
            (if wrote_slices { missing } else { 0 }, missing != 0 && wrote_slices)
        }
    };

    let verdict = match missing {
        0 => t!("shared-view-ratio", count = current, total = desired),
        1.. => t!("controllers-too-few", count = missing),
        _ => t!("controllers-too-many", count = -missing),
    };

    let reported = Reported::Count { of, desired, current };
    let desired = desired.max(0) as u32;
    let current = current.max(0) as u32;
    Finding {
        reported,
        model: Comparison::Count { desired, current, change: change as i32 },
        unit: unit_of(of),
        verdict,
        clause: t!("controllers-found-count", of = name_of(of), desired, current),
        is_cause,
    }
}

fn of_schedule(due: Instant, last: Option<Instant>, writes: &Writes<'_>, now: Instant) -> Finding {
    let reported = Reported::Schedule { due, last_started: last };
    let is_due = last != Some(due);
    let due = time_label(due, now);
    let last_started = last.map_or(t!("controllers-never").into(), |at| time_label(at, now));
    let (verdict, clause) = if is_due {
        (t!("controllers-run-due"), t!("controllers-found-due", time = due))
    } else {
        (t!("controllers-equal"), t!("controllers-found-started", time = due))
    };

    Finding {
        reported,
        model: Comparison::Schedule { due, last_started },
        unit: t!("controllers-unit-schedule"),
        verdict: verdict.into(),
        clause,
        is_cause: is_due && writes.main().is_some_and(|main| main.verb == Verb::Create),
    }
}

fn of_heartbeat(grace: Duration, age: Duration, writes: &Writes<'_>) -> Finding {
    let [grace_s, age_s] = [grace, age].map(|span| span.as_secs_f64() as u32);
    let is_late = age >= grace;
    let (verdict, clause) = if is_late {
        (t!("controllers-late"), t!("controllers-found-late", seconds = age_s))
    } else {
        (t!("controllers-in-time"), t!("controllers-found-heartbeat", seconds = age_s))
    };

    Finding {
        reported: Reported::Heartbeat { grace, age },
        model: Comparison::Heartbeat { grace_s, age_s },
        unit: t!("controllers-unit-heartbeat"),
        verdict: verdict.into(),
        clause,
        is_cause: is_late && writes.main().is_some_and(|main| main.kind.kind == "Node"),
    }
}

/// Returns the name by which a message selects what is counted.
pub fn name_of(counted: Counted) -> &'static str {
    match counted {
        Counted::Pods => "Pods",
        Counted::Replicas => "Replicas",
        Counted::UpdatedReplicas => "UpdatedReplicas",
        Counted::UpdatedPods => "UpdatedPods",
        Counted::Nodes => "Nodes",
        Counted::Completions => "Completions",
        Counted::ReadyEndpoints => "ReadyEndpoints",
        Counted::Endpoints => "Endpoints",
    }
}

fn unit_of(counted: Counted) -> &'static str {
    match counted {
        Counted::Pods => "Pods",
        Counted::Replicas => t!("controllers-unit-replicas"),
        Counted::UpdatedReplicas => t!("controllers-unit-new-replicas"),
        Counted::UpdatedPods => t!("controllers-unit-updated-pods"),
        Counted::Nodes => t!("controllers-unit-nodes"),
        Counted::Completions => t!("controllers-unit-completions"),
        Counted::ReadyEndpoints => t!("controllers-unit-ready-endpoints"),
        Counted::Endpoints => t!("controllers-unit-endpoints"),
    }
}
