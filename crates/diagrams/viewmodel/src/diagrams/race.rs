//! The Pod timeline: what each component did over a few seconds, and what caused what.
//!
//! It shows one episode for a Service's Pods, a namespace or a Pod: the latest one, or the one in
//! the selected time range. Failed requests take priority ([`end`]), then the slowest [`start`]. A
//! time range with neither shows its [`writes`].

mod end;
mod start;
mod writes;

use std::ops::Range;

use api::core::v1::{Pod, Service};
use base::{Duration, Instant};
use i18n::t;
use protocol::model::pod::{Timeline, Window};
use protocol::{Model, StatusIcon, TimeRange};

use super::{DiagramContent, DiagramContext};
use crate::changes::micros;
use crate::inspect::causes::plain_kind;
use crate::pod_lifecycles::picks;
use end::Batch;

/// Startups or terminations less than this far apart count as one batch.
const BATCH_GAP: Duration = Duration::secs(15);
/// The maximum number of lanes for steps.
const STEPS_MAX: usize = 10;
const MICROS_PER_TENTH: i64 = 100_000;

/// A filter for the Pods to consider.
type PodFilter<'a> = &'a dyn Fn(&Pod) -> bool;

/// Builds the Pod timeline.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let kind = cx.about.kind;
    let key = &cx.about.key;
    if cx.world.object(kind, key).is_none() {
        return DiagramContent::default();
    }

    let service = if kind == "Service" { cx.world.get::<Service>(key) } else { None };
    let is_subject = |pod: &Pod| match service {
        Some(service) => picks(service, pod),
        None if kind == "Namespace" => pod.metadata.namespace == key.name,
        None => pod.metadata.namespace == key.namespace && pod.metadata.name == key.name,
    };

    // A time range that the user has selected shows other Pods too, or else its writes.
    let elsewhere = || {
        let stretch = cx.pod_lifecycles.stretch.as_ref()?;
        story(cx, None, &|_| true).or_else(|| writes::draw(cx, stretch))
    };
    story(cx, service, &is_subject)
        .or_else(elsewhere)
        .unwrap_or_else(|| end::draw(cx, service, None))
}

/// Builds the timeline of the most relevant startup or termination among some Pods, if there is
/// one.
fn story(
    cx: &DiagramContext<'_>,
    service: Option<&Service>,
    among: PodFilter<'_>,
) -> Option<DiagramContent> {
    let batch = Batch::last(cx, service, among);
    let service = batch.as_ref().map_or(service, |batch| batch.service);
    let requests = end::requests_to(cx, service, &end::within(cx, batch.as_ref()));
    let has_failures = requests.iter().any(|request| !request.answered);

    // A startup is shown only if it matters more than the terminations and the failed requests.
    let slowest = start::slowest(cx, among).filter(|(start, _)| match &batch {
        None => !has_failures,
        Some(batch) if cx.pod_lifecycles.stretch.is_some() => {
            !has_failures && start.took(cx.now) > batch.chosen.took(cx.now)
        }
        Some(batch) if cx.about.kind == "Pod" => start.created > batch.chosen.deleted.0,
        Some(batch) if requests.is_empty() => {
            start.end(cx.now) + BATCH_GAP > batch.chosen.deleted.0
        }
        Some(batch) => start.created > batch.within.end + BATCH_GAP,
    });
    match slowest {
        Some((start, total)) => Some(start::draw(cx, start, total)),
        None => (has_failures || batch.is_some()).then(|| end::draw(cx, service, batch)),
    }
}

fn span(
    from: Instant,
    to: Option<Instant>,
    mark: StatusIcon,
    word: impl Into<String>,
) -> TimeRange {
    TimeRange { from: micros(from), to: to.map(micros), mark, word: word.into() }
}

/// Returns the model of the lane that carries the time axis. `target` says where its requests went.
fn axis(within: &Range<Instant>, now: Instant, target: &str) -> Model {
    let window = Window { from: micros(within.start), to: micros(within.end), now: micros(now) };
    Model::Timeline(Timeline { window, target: target.into() })
}

/// Formats a duration in seconds, with one decimal below 10: `0.6`, `12`.
fn seconds(time: Duration) -> String {
    let tenths = (time.as_micros() + MICROS_PER_TENTH / 2) / MICROS_PER_TENTH;
    match tenths {
        0 => "0.1".into(),
        100.. => ((tenths + 5) / 10).to_string(),
        _ => format!("{}.{}", tenths / 10, tenths % 10),
    }
}

/// Returns an actor's name as the heading and subheading of a lane.
fn writer(actor: &str) -> (String, &'static str) {
    match (actor, actor.strip_suffix("-controller")) {
        _ if let Some(name) = crate::write_markers::pod_name(actor) => (name.into(), "Pod"),
        (_, Some(name)) => (plain_kind(name), t!("pod-timeline-controller")),
        ("default-scheduler" | "kube-scheduler", _) => (t!("pod-timeline-scheduler").into(), ""),
        ("generic-garbage-collector", _) => (t!("pod-timeline-garbage-collector").into(), ""),
        _ if actor.starts_with("kubectl") => ("kubectl".into(), ""),
        _ => (actor.into(), ""),
    }
}
