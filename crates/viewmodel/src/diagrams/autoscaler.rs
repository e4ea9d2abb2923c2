//! The HorizontalPodAutoscaler diagram: CPU utilization against its target, and the replica count
//! over time.

use api::autoscaling::v2::HorizontalPodAutoscaler;
use base::{Duration, Instant};
use i18n::t;
use protocol::{Answer, Gauge, Item, Kind, StatusIcon, TimeRange};

use super::{DiagramContent, DiagramContext, help, in_namespace, marked};
use crate::changes::micros;
use crate::item::{fact, of_object, plain};

/// The time range of the chart.
const CHART_RANGE: Duration = Duration::secs(600);
/// The default `stabilizationWindowSeconds` for scaling down.
const DEFAULT_WINDOW_SECS: i64 = 300;

/// Builds the items and summary of the HPA diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let (key, now) = (&cx.about.key, cx.now);
    let Some(hpa) = cx.world.get::<HorizontalPodAutoscaler>(key) else {
        return DiagramContent::default();
    };
    let (spec, status) = (&hpa.spec, &hpa.status);
    let (min_replicas, max_replicas) = (spec.min_replicas.unwrap_or(1), spec.max_replicas);
    let target_percent = spec.metrics.iter().find_map(|metric| metric.resource.as_ref());
    let target_percent =
        target_percent.and_then(|metric| metric.target.average_utilization).unwrap_or(0).max(0);
    let used = status.current_metrics.iter().find_map(|metric| metric.resource.as_ref());
    let used = used.and_then(|metric| metric.current.average_utilization);
    let down = spec.behavior.as_ref().and_then(|behavior| behavior.scale_down.as_ref());
    let window = down
        .and_then(|rules| rules.stabilization_window_seconds)
        .map_or(DEFAULT_WINDOW_SECS, i64::from);

    let mut head = of_object(hpa, key);
    let target = &spec.scale_target_ref;
    head.facts = vec![
        fact("scaleTargetRef", format!("{} {}", target.kind, target.name)),
        fact("minReplicas", min_replicas.to_string()),
        fact("maxReplicas", max_replicas.to_string()),
        fact("currentReplicas", status.current_replicas.to_string()),
        fact("desiredReplicas", status.desired_replicas.to_string()),
        fact("stabilizationWindowSeconds", window.to_string()),
    ];
    head.gauges = vec![Gauge {
        name: "CPU".into(),
        value: used.unwrap_or(0).max(0) as u64,
        max: target_percent as u64,
        text: used.map_or_else(|| t!("hpa-view-no-metrics").into(), |used| format!("{used}%")),
    }];
    let from = Instant((now.0 - CHART_RANGE.0).max(Instant::START.0));
    head.spans = vec![
        TimeRange {
            from: micros(from),
            to: Some(micros(from) + CHART_RANGE.0 as u64),
            mark: StatusIcon::Plain,
            word: String::new(),
        },
        TimeRange {
            from: micros(now),
            to: None,
            mark: StatusIcon::Plain,
            word: t!("shared-view-now").into(),
        },
    ];
    let mut pods = line("current", t!("hpa-view-line-current"), &head);
    let mut need = line("recommended", t!("hpa-view-line-recommended"), &head);
    for point in cx.world.memory.course_of(key) {
        step(&mut pods.spans, point.at, point.pods);
        let needed = point.percent.filter(|_| target_percent > 0).map(|percent| {
            (u64::from(point.pods) * u64::from(percent)).div_ceil(target_percent as u64) as u32
        });
        let needed = needed.unwrap_or(point.wanted).max(min_replicas.max(0) as u32);
        step(&mut need.spans, point.at, needed);
    }
    if let Some(used) = used.filter(|_| target_percent > 0) {
        let pods = status.current_replicas;
        let exact = f64::from(pods) * f64::from(used) / f64::from(target_percent);
        let times = t!("shared-view-pods", count = pods);
        head.facts
            .push(fact("formula", format!("{times} × {used} ÷ {target_percent} = {exact:.1}")));
        let count = exact.ceil().max(0.0) as usize;
        head.facts.push(fact("recommendation", t!("hpa-view-recommendation", count)));
    }
    let needed = need.spans.last().and_then(|span| span.word.parse::<i32>().ok());
    let highest = highest(&need.spans, micros(now), window as u64 * 1_000_000);
    // Mark the last time that more replicas were recommended, because it delays the scale-down.
    let keeps =
        |(peak, until): &(i32, u64)| *until < micros(now) && needed.is_some_and(|n| n < *peak);
    head.spans.extend(highest.filter(keeps).map(|(peak, until)| TimeRange {
        from: until,
        to: None,
        mark: StatusIcon::Plain,
        word: peak.to_string(),
    }));
    let answer = answer(hpa, cx, used, target_percent, needed, highest, window);
    DiagramContent { items: vec![head, pods, need], answer, ..DiagramContent::default() }
}

fn line(id: &str, label: &str, head: &Item) -> Item {
    let item = plain(&format!("line/{id}/{}", head.key), Kind::Cell, label);
    Item { parent: Some(head.key.clone()), ..item }
}

/// Appends a value to a step chart at time `at`, ending the previous step if the value changed.
fn step(spans: &mut Vec<TimeRange>, at: Instant, number: u32) {
    let (at, word) = (micros(at), number.to_string());
    if let Some(last) = spans.last_mut() {
        if last.word == word {
            return;
        }
        last.to = Some(at);
    }
    spans.push(TimeRange { from: at, to: None, mark: StatusIcon::Plain, word });
}

/// Returns the highest value within the stabilization window and the last time that it applied.
fn highest(spans: &[TimeRange], now: u64, window: u64) -> Option<(i32, u64)> {
    let recent = spans.iter().filter(|span| span.to.is_none_or(|to| to + window > now));
    let numbers =
        recent.filter_map(|span| Some((span.word.parse::<i32>().ok()?, span.to.unwrap_or(now))));
    numbers.max()
}

fn answer(
    hpa: &HorizontalPodAutoscaler,
    cx: &DiagramContext<'_>,
    used: Option<i32>,
    target_percent: i32,
    needed: Option<i32>,
    highest: Option<(i32, u64)>,
    window: i64,
) -> Answer {
    let status = &hpa.status;
    let pods = status.current_replicas;
    let target = &hpa.spec.scale_target_ref;
    let place = in_namespace(&cx.about.key.namespace);
    let inactive =
        status.conditions.iter().find(|c| c.type_ == "ScalingActive" && c.status == "False");
    if let Some(inactive) = inactive {
        let missing_request = inactive.message.contains("missing request for");
        let text = match inactive.reason.as_str() {
            _ if missing_request => {
                t!("hpa-view-no-requests", name = target.name)
            }
            "FailedGetResourceMetric" => t!("hpa-view-failed-metrics").into(),
            "ScalingDisabled" => t!("hpa-view-disabled").into(),
            _ => t!("hpa-view-inactive").into(),
        };
        let line = format!(
            "kubectl set resources {}/{} --requests=cpu=100m{place}",
            target.kind.to_lowercase(),
            target.name
        );
        let help =
            missing_request.then(|| help(t!("hpa-view-set-request"), line)).into_iter().collect();
        return Answer {
            why: inactive.message.to_string(),
            help,
            ..marked(StatusIcon::Failed, text)
        };
    }
    let (Some(used), Some(needed)) = (used, needed) else {
        return marked(StatusIcon::Pending, t!("hpa-view-waiting"));
    };
    let min_replicas = hpa.spec.min_replicas.unwrap_or(1);
    if needed > hpa.spec.max_replicas {
        let text = t!("hpa-view-at-max", max = hpa.spec.max_replicas, needed);
        return marked(StatusIcon::NotReady, text);
    }
    if needed.max(min_replicas) > pods {
        return marked(
            StatusIcon::Creating,
            t!("hpa-view-scaling-up", target = target_percent, used),
        );
    }
    match highest {
        Some((peak, until)) if needed.max(min_replicas) < pods && peak > needed => {
            let passed = micros(cx.now).saturating_sub(until);
            let left = Duration((window * 1_000_000 - passed as i64).max(0));
            let text = t!(
                "hpa-view-stabilizing",
                needed = needed.max(min_replicas),
                time = format_duration(left),
                pods
            );
            let why = t!(
                "hpa-view-stabilizing-why",
                time = format_duration(Duration::secs(window)),
                peak
            );
            Answer { why, ..marked(StatusIcon::Plain, text) }
        }
        _ => marked(StatusIcon::Ready, t!("hpa-view-steady", target = target_percent, pods, used)),
    }
}

/// Formats a duration, such as `2 min 35 s`.
fn format_duration(time: Duration) -> String {
    let seconds = time.as_secs_f64().max(0.0) as u64;
    match (seconds / 60, seconds % 60) {
        (0, seconds) => format!("{seconds} s"),
        (minutes, 0) => format!("{minutes} min"),
        (minutes, seconds) => format!("{minutes} min {seconds} s"),
    }
}
