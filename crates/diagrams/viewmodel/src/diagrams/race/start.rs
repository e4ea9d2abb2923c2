//! The timeline of a Pod's startup, with a lane for each thing that it waited for, in causal order.

use std::ops::Range;

use api::core::v1::Pod;
use api::object::Key;
use base::{Duration, Instant};
use i18n::t;
use protocol::{Answer, Edge, Item, Kind, StatusIcon, TimeRange};

use super::{BATCH_GAP, PodFilter, STEPS_MAX, axis, end, seconds, span, writer};
use crate::diagrams::{DiagramContent, DiagramContext, marked};
use crate::item::{of_pod, plain, short_name, state};
use crate::pod_lifecycles::KEPT;
use crate::pod_lifecycles::starts::{Start, Step, Wait, claims};

/// Waits shorter than this are shown without a duration.
const BRIEF: Duration = Duration::millis(100);
/// The axis is this much longer than the startup, to leave space for the last label.
const AXIS_STRETCH: f64 = 1.12;
/// The least length of the axis while the startup is in progress.
const RUNNING_AXIS_SECS_MIN: u64 = 4;

/// All the time ranges in which a Pod waited for one thing.
struct Lane<'a> {
    step: &'a Step,
    times: Vec<Range<Instant>>,
    took: Duration,
}

/// Returns the slowest startup in the selected time range or the latest batch, and the number of
/// startups there.
pub(super) fn slowest<'a>(
    cx: &DiagramContext<'a>,
    among: PodFilter<'_>,
) -> Option<(&'a Start, usize)> {
    let now = cx.now;
    let stretch = cx.pod_lifecycles.stretch.as_ref();
    let is_candidate = |start: &&Start| {
        let in_time = match stretch {
            Some(stretch) => start.created < stretch.end && start.end(now) >= stretch.start,
            None => cx.about.kind == "Pod" || now.since(start.end(now)) <= KEPT,
        };
        in_time && among(&start.pod) && (start.ended.is_some() || present(cx, start).is_some())
    };
    let mut all: Vec<&Start> = cx.pod_lifecycles.starts.all().filter(is_candidate).collect();

    // Ignore a Pod that has been stuck for a long time, so that it doesn't hide newer ones.
    let newest = all.iter().map(|start| start.created).max()?;
    let first = stretch.map_or(newest, |stretch| stretch.start.min(newest)) - BATCH_GAP;
    all.retain(|start| start.created >= first || (stretch.is_some() && start.ended.is_some()));
    let slowest = all.iter().max_by_key(|start| (start.took(now), -start.revision))?;
    Some((slowest, all.len()))
}

/// Returns the Pod's current state, if it still exists.
fn present<'a>(cx: &DiagramContext<'a>, start: &Start) -> Option<&'a Pod> {
    let meta = &start.pod.metadata;
    cx.world.get::<Pod>(&Key::of(meta)).filter(|pod| pod.metadata.uid == meta.uid)
}

/// Builds the timeline of a startup, the slowest among `total` startups.
pub(super) fn draw(cx: &DiagramContext<'_>, start: &Start, total: usize) -> DiagramContent {
    let pod = present(cx, start).unwrap_or(&start.pod);
    let lanes = lanes(start, cx.now);
    let longest = lanes.iter().max_by_key(|lane| lane.took);
    let mut items = vec![head(cx, start, pod, total)];

    let moment = |at, word| vec![span(at, None, StatusIcon::Plain, word)];
    // The first version that was seen of an add-on's Pod may come from a later write.
    let creation = cx.facts.write(start.revision).filter(|write| write.verb == "create");
    let creator = creation.map(|write| writer(&write.actor));
    let (actor, detail) = creator.unwrap_or((t!("pod-timeline-api-server").into(), ""));
    add(&mut items, &actor, detail, moment(start.created, t!("pod-timeline-creates")));

    for lane in &lanes {
        let (wait, name) = lane.step;
        let (actor, activity) = lane_labels(*wait, pod);
        let detail = match wait {
            Wait::Kubelet => &pod.spec.node_name,
            Wait::Disk | Wait::Mount => claims(pod).next().unwrap_or(name),
            _ => name,
        };

        let mut word = if lane.took < BRIEF {
            activity.to_owned()
        } else {
            format!("{activity}: {} s", seconds(lane.took))
        };
        let is_longest = longest.is_some_and(|longest| longest.step == lane.step);
        let mark = if is_trouble(*wait) { StatusIcon::Failed } else { StatusIcon::Creating };
        let to_span = |time: &Range<Instant>| {
            span(time.start, Some(time.end), mark, std::mem::take(&mut word))
        };
        let item = add(&mut items, actor, detail, lane.times.iter().map(to_span).collect());
        item.state.mark = if is_longest { StatusIcon::Pending } else { StatusIcon::Plain };
    }

    if let Some((at, service)) = &start.listed {
        add(&mut items, "EndpointSlice", service, moment(*at, t!("pod-timeline-endpoint-added")));
    }
    DiagramContent { items, answer: answer(cx, start, longest), ..DiagramContent::default() }
}

/// Returns the Pod's own lane, which also carries the time axis.
fn head(cx: &DiagramContext<'_>, start: &Start, pod: &Pod, total: usize) -> Item {
    let end = start.end(cx.now);
    let last = start.listed.as_ref().map_or(end, |(at, _)| *at);
    let length = (last.since(start.created).as_secs_f64() * AXIS_STRETCH).ceil().max(1.0) as u64;
    // While startup is in progress, round up to a power of two so that the scale rarely changes.
    let length = if start.ended.is_some() {
        length
    } else {
        length.next_power_of_two().max(RUNNING_AXIS_SECS_MIN)
    };
    let within = start.created..start.created + Duration::secs(length as i64);

    let mut head = Item { model: axis(&within, cx.now.min(within.end), ""), ..of_pod(pod) };
    if present(cx, start).is_none() {
        head.state = state(StatusIcon::Plain, t!("object-status-deleted"));
        head.is_deletable = false;
    }
    head.state.note =
        if total == 1 { String::new() } else { t!("pod-timeline-slowest", of = total) };
    head.spans.push(span(
        start.created,
        Some(end),
        StatusIcon::Creating,
        t!("pod-timeline-not-ready"),
    ));
    if let Some((at, has_started)) = start.ended {
        let (mark, word) = if !has_started {
            (StatusIcon::Failed, t!("pod-timeline-ended"))
        } else if start.pod.status.phase == "Succeeded" {
            (StatusIcon::Ready, t!("pod-timeline-completed"))
        } else {
            (StatusIcon::Ready, t!("pod-timeline-ready"))
        };
        head.spans.push(span(at, None, mark, word));
    }
    head
}

/// Appends a lane with an edge to the previous one. `items[0]` is the Pod's lane.
fn add<'a>(
    items: &'a mut Vec<Item>,
    actor: &str,
    detail: &str,
    spans: Vec<TimeRange>,
) -> &'a mut Item {
    let head = items[0].key.clone();
    let place = items.len();
    let cause = items[1..].last().map(|last| last.key.clone());
    let mut item = Item {
        state: state(StatusIcon::Plain, spans[0].word.clone()),
        rank: -(place as i64),
        edges: cause
            .map(|to| Edge { to, word: t!("pod-timeline-after").into(), live: true })
            .into_iter()
            .collect(),
        spans,
        ..plain(&format!("{head}#{place:02}"), Kind::Cell, actor)
    };
    item.parent = Some(head);
    item.state.note = detail.into();
    items.push(item);
    &mut items[place]
}

/// Groups the waits into lanes, in order of their start. If there are too many, drops the shortest.
fn lanes(start: &Start, now: Instant) -> Vec<Lane<'_>> {
    let mut lanes: Vec<Lane<'_>> = Vec::new();
    for (step, time) in start.waits(now) {
        let took = time.end.since(time.start);
        match lanes.iter_mut().find(|lane| lane.step == step) {
            Some(lane) => {
                lane.took = lane.took + took;
                lane.times.push(time);
            }
            None => lanes.push(Lane { step, times: vec![time], took }),
        }
    }
    // Reserve two lanes for the Pod's creator and the EndpointSlice controller.
    while lanes.len() > STEPS_MAX - 2 {
        let shortest = (1..lanes.len()).min_by_key(|at| lanes[*at].took);
        lanes.remove(shortest.unwrap_or_default());
    }
    lanes
}

/// Returns the heading and the activity label of a wait's lane.
fn lane_labels(wait: Wait, pod: &Pod) -> (&'static str, &'static str) {
    let scheduler = t!("pod-timeline-scheduler");
    let container = t!("pod-timeline-lane-container");
    let gate = t!("pod-timeline-lane-gate");
    let volume = t!("pod-timeline-lane-volume");
    let image = t!("pod-timeline-lane-image");
    let probe = t!("pod-timeline-lane-probe");
    match wait {
        Wait::Scheduler => (scheduler, t!("pod-timeline-scheduling")),
        Wait::Gate => (gate, "SchedulingGated"),
        Wait::SuitableNode => (scheduler, "Unschedulable"),
        Wait::Disk => (volume, t!("pod-timeline-binding")),
        Wait::Kubelet => ("kubelet", t!("pod-timeline-admitting")),
        Wait::Mount => (volume, t!("pod-timeline-mounting")),
        Wait::Image => (image, t!("pod-timeline-pulling")),
        Wait::NoImage => (image, image_error(pod)),
        Wait::Settings => (container, t!("pod-timeline-config-error")),
        Wait::Init => (t!("pod-timeline-lane-init"), t!("pod-timeline-init-running")),
        Wait::Container => (container, t!("pod-timeline-starting")),
        Wait::Crash => (container, t!("pod-timeline-crashing")),
        Wait::Startup => (probe, t!("pod-timeline-not-started")),
        Wait::Readiness => (probe, t!("pod-timeline-not-ready-yet")),
        Wait::ReadyGate => (gate, t!("pod-timeline-gate-unmet")),
    }
}

/// Returns the status of a Pod whose image isn't available.
fn image_error(pod: &Pod) -> &'static str {
    let is_waiting_for = |reason: &&str| {
        pod.statuses().any(|it| it.state.waiting.as_ref().is_some_and(|it| it.reason == *reason))
    };
    ["InvalidImageName", "ErrImageNeverPull"]
        .into_iter()
        .find(is_waiting_for)
        .unwrap_or("ErrImagePull")
}

/// Returns the name by which a message selects what a Pod was waiting for.
fn wait_cause(wait: Wait) -> &'static str {
    match wait {
        Wait::Scheduler => "scheduler",
        Wait::Gate => "gate",
        Wait::SuitableNode => "node",
        Wait::Disk => "pvc",
        Wait::Kubelet => "kubelet",
        Wait::Mount => "mount",
        Wait::Image => "image",
        Wait::NoImage => "missing-image",
        Wait::Settings => "config",
        Wait::Init => "init",
        Wait::Container => "container",
        Wait::Crash => "crash",
        Wait::Startup => "startup-probe",
        Wait::Readiness => "readiness-probe",
        Wait::ReadyGate => "readiness-gate",
    }
}

/// Returns whether a wait is an error rather than a normal startup phase.
fn is_trouble(wait: Wait) -> bool {
    matches!(wait, Wait::SuitableNode | Wait::NoImage | Wait::Settings | Wait::Crash)
}

/// Summarizes the startup's duration and its longest wait.
fn answer(cx: &DiagramContext<'_>, start: &Start, longest: Option<&Lane<'_>>) -> Answer {
    let pod = short_name(&start.pod);
    let took = seconds(start.took(cx.now));
    let state = match start.ended {
        Some((_, true)) => "started",
        Some((_, false)) => "ended",
        None => "starting",
    };
    let cause = longest.map_or("none", |lane| wait_cause(lane.step.0));
    let waited = seconds(longest.map_or(Duration::ZERO, |lane| lane.took));
    let text = t!("summary-timeline-start", pod, state, took, cause, waited);

    match start.ended {
        Some((_, true)) => Answer {
            help: end::end_one(cx).into_iter().collect(),
            ..marked(StatusIcon::Ready, text)
        },
        Some(_) => marked(StatusIcon::Failed, text),
        None => marked(StatusIcon::Creating, text),
    }
}
