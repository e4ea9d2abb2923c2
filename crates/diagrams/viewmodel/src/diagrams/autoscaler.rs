//! The HorizontalPodAutoscaler diagram: CPU utilization against its target, and the replica count
//! over time.

mod client;
mod target;

use api::autoscaling::v2::HorizontalPodAutoscaler;
use api::object::Key;
use base::{Duration, Instant};
use diagnosis::verdict::{self, Utilization};
use i18n::t;
use protocol::model::autoscaler::{Autoscaler, Series, Step};
use protocol::{Gauge, Handle, HandleKind, Item, Kind, Model};

use super::bounded::count;
use super::{DiagramContent, DiagramContext};
use crate::changes::micros;
use crate::handles::Target;
use crate::item::{fact, of_object, plain};
use crate::verdicts;

/// The time range of the chart.
const CHART_RANGE: Duration = Duration::secs(600);
const MICROS_PER_SECOND: u64 = 1_000_000;

/// Builds the items and summary of the HPA diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let key = &cx.about.key;
    let now = cx.now;
    let subject = cx.world.object("HorizontalPodAutoscaler", key);
    let verdict = subject.and_then(|subject| verdict::Autoscaler::of(cx.world, subject, now));
    let (Some(hpa), Some(verdict)) = (cx.world.get::<HorizontalPodAutoscaler>(key), verdict) else {
        return DiagramContent::default();
    };

    let mut model = model(hpa, &verdict, now);
    let mut current = Vec::new();
    let mut recommended = Vec::new();
    for point in cx.world.memory.course_of(key) {
        push_step(&mut current, point.at, point.replicas);
        if let Some(replicas) = point.recommended {
            push_step(&mut recommended, point.at, replicas.max(model.min));
        }
    }
    push_step(&mut current, now, model.current);

    let needed = recommended.last().map(|step| step.replicas);
    // The last time that more replicas were recommended delays the scale-down.
    let highest =
        highest(&recommended, model.now, u64::from(model.window_secs) * MICROS_PER_SECOND);
    model.peak = highest.filter(|peak| needed.is_some_and(|needed| needed < peak.replicas));
    let answer = verdicts::autoscaler(&verdict);

    let workload = target::items(cx, hpa, &mut model.selector);
    let client = client::item(cx, hpa, &mut model);
    let head = head(hpa, key, model);

    let line = |id: &str, label: &str, series: Series| Item {
        parent: Some(head.key.clone()),
        model: Model::Series(series),
        ..plain(&format!("line/{id}/{}", head.key), Kind::Cell, label)
    };
    let current =
        line("current", t!("hpa-view-line-current"), Series { recommended: false, steps: current });
    let series = Series { recommended: true, steps: recommended };
    let recommended = line("recommended", t!("hpa-view-line-recommended"), series);

    let mut items = vec![head, current, recommended];
    items.extend(workload);
    items.extend(client);
    DiagramContent { items, answer, ..DiagramContent::default() }
}

/// Reads an HPA's limits and its first resource metric.
fn model(hpa: &HorizontalPodAutoscaler, verdict: &verdict::Autoscaler, now: Instant) -> Autoscaler {
    let spec = &hpa.spec;
    let metric = spec.metrics.iter().find_map(|metric| metric.resource.as_ref());
    let target_percent =
        metric.and_then(|metric| metric.target.average_utilization).map_or(0, count);
    let from = micros(Instant((now.0 - CHART_RANGE.0).max(Instant::START.0)));
    let is_memory = metric.is_some_and(|metric| metric.name == "memory");

    let mut model = Autoscaler {
        target_kind: spec.scale_target_ref.kind.to_string(),
        desired: Some(verdict.desired).filter(|desired| *desired > 0),
        min: count(spec.min_replicas.unwrap_or(1)),
        max: count(spec.max_replicas),
        current: verdict.replicas(),
        window_secs: verdict.window_secs,
        resource: if is_memory { "RAM" } else { "CPU" }.into(),
        percent: verdict.utilization.as_ref().map(|utilization| utilization.percent),
        target_percent,
        from,
        to: from + CHART_RANGE.0 as u64,
        now: micros(now),
        ..Autoscaler::default()
    };

    // The formula has the replicas that were measured, which may since have changed.
    if let Some(measured) = &verdict.utilization {
        let replicas = measured.replicas;
        let used = measured.percent;
        let exact = f64::from(replicas) * f64::from(used) / f64::from(target_percent);
        let pods = t!("shared-view-pods", count = replicas);
        model.formula = format!("{pods} × {used} ÷ {target_percent} = {exact:.1}");
        model.adjustment = adjustment(hpa, &model, measured).unwrap_or_default().into();
    }
    model
}

/// Says why `desiredReplicas` isn't the result of the formula, if the HPA's status shows why.
fn adjustment(
    hpa: &HorizontalPodAutoscaler,
    model: &Autoscaler,
    measured: &Utilization,
) -> Option<&'static str> {
    let calculated = measured.proportional();
    let desired = model.desired.filter(|desired| *desired != calculated)?;
    let has_reason =
        |suffix: &str| hpa.status.conditions.iter().any(|it| it.reason.ends_with(suffix));

    if calculated < desired && desired == model.min {
        Some(t!("hpa-view-raised-to-min"))
    } else if calculated > desired && desired == model.max {
        Some(t!("hpa-view-capped-at-max"))
    } else if has_reason("Stabilized") {
        Some(t!("hpa-view-stabilized"))
    } else if has_reason("Limit") {
        Some(t!("hpa-view-rate-limited"))
    } else if measured.needed != calculated {
        Some(t!("hpa-view-tolerated"))
    } else {
        None
    }
}

/// Returns the handles of the steppers for `minReplicas` and `maxReplicas`.
fn limit_handles(key: &Key, model: &Autoscaler) -> Vec<Handle> {
    use HandleKind::{MaxReplicas, MinReplicas};
    use protocol::Step::{Down, Up};

    let set = |kind: HandleKind, field: &str, value: u32| {
        let label = t!("hpa-view-set-limit", field, name = key.name, value);
        let body = format!(r#"{{"spec":{{"{field}":{value}}}}}"#);
        Target { resource: "hpa", key }.patch(kind, label, &body)
    };
    let Autoscaler { min, max, .. } = *model;
    let would_cross = (min >= max).then_some(t!("hpa-view-limits-cross"));

    vec![
        set(MinReplicas(Down), "minReplicas", min.saturating_sub(1))
            .unless((min <= 1).then_some(t!("hpa-view-min-is-one"))),
        set(MinReplicas(Up), "minReplicas", min + 1).unless(would_cross),
        set(MaxReplicas(Down), "maxReplicas", max.saturating_sub(1)).unless(would_cross),
        set(MaxReplicas(Up), "maxReplicas", max + 1),
    ]
}

fn head(hpa: &HorizontalPodAutoscaler, key: &Key, model: Autoscaler) -> Item {
    let mut facts = vec![
        fact("scaleTargetRef", format!("{} {}", model.target_kind, hpa.spec.scale_target_ref.name)),
        fact("minReplicas", model.min.to_string()),
        fact("maxReplicas", model.max.to_string()),
        fact("currentReplicas", hpa.status.current_replicas.to_string()),
        fact("desiredReplicas", hpa.status.desired_replicas.to_string()),
        fact("stabilizationWindowSeconds", model.window_secs.to_string()),
        fact("formula", model.formula.as_str()),
        fact(t!("hpa-view-adjustment"), model.adjustment.as_str()),
    ];
    facts.retain(|fact| !fact.value.is_empty());

    let gauges = vec![Gauge {
        name: model.resource.clone(),
        value: model.percent.unwrap_or(0).into(),
        max: model.target_percent.into(),
        text: model
            .percent
            .map_or_else(|| t!("hpa-view-no-metrics").into(), |used| format!("{used}%")),
    }];

    let handles = limit_handles(key, &model);
    Item {
        facts,
        gauges,
        handles,
        model: Model::Autoscaler(Box::new(model)),
        ..of_object(hpa, key)
    }
}

/// Appends a step to a chart's line if the value changed.
fn push_step(steps: &mut Vec<Step>, at: Instant, replicas: u32) {
    if steps.last().is_none_or(|last| last.replicas != replicas) {
        steps.push(Step { at: micros(at), replicas });
    }
}

/// Returns the highest value within the stabilization window and the last time that it applied.
fn highest(steps: &[Step], now: u64, window: u64) -> Option<Step> {
    let ends = steps.iter().skip(1).map(|next| next.at).chain([now]);
    let recent = steps.iter().zip(ends).filter(|(_, end)| end + window > now);
    let (replicas, at) = recent.map(|(step, end)| (step.replicas, end)).max()?;
    Some(Step { at, replicas })
}
