//! The history of a Pod's containers: their runs, back-off delays and failed probes.

use api::core::v1::{Container, Pod};
use api::object::Key;
use base::{Duration, Instant};
use i18n::t;
use protocol::model::pod::{ContainerLane, ContainerRole, ProbeRow, Window};
use protocol::{Item, Micros, Model, StatusIcon, TimeRange};

use crate::changes::micros;
use crate::diagrams::DiagramContext;
use crate::diagrams::config::spoken;
use crate::diagrams::containers::{is_unready, role_of, status_of};
use crate::messages::back_off;
use crate::probes::Probe;

const SECOND: Micros = 1_000_000;
/// The shortest time axis.
const LENGTH_MIN: Micros = 16 * SECOND;
/// For this long after a change, an old Pod's axis shows only the recent past.
const RECENT: Micros = 600 * SECOND;
const RECENT_LENGTH_MIN: Micros = 60 * SECOND;
/// The number of separate probe results that fit on the axis.
const RESULTS_MAX: u64 = 60;

/// Returns the time axis for the times at which something changed. It starts at `origin`, unless that
/// would leave no space for a recent change. It grows in steps, so that the bars rarely move.
pub fn window_over(changes: impl Iterator<Item = Micros>, origin: Micros, now: Micros) -> Window {
    let age = now.saturating_sub(origin);
    let recent = changes.map(|at| now.saturating_sub(at)).filter(|ago| *ago < RECENT).max();
    let shown = recent.map_or(age, |ago| age.min((2 * ago).max(RECENT_LENGTH_MIN)));

    let mut length = LENGTH_MIN;
    while length < shown + length / 24 {
        length += length / 4;
    }

    let step = length / 8;
    let from = origin + (age + length / 24).saturating_sub(length).next_multiple_of(step);
    Window { from, to: from + length, now }
}

/// Returns a row for each of a container's probes, with its current status but no failures yet.
pub fn probes(pod: &Pod, container: &Container) -> Vec<ProbeRow> {
    let status = status_of(pod, container);
    let mut rows = Vec::new();
    let mut add = |probe, status: &str| {
        let name = probe_name(probe).into();
        rows.push(ProbeRow { name, status: status.into(), failures: Vec::new() });
    };

    if container.startup_probe.is_some() {
        let has_started = status.is_some_and(|status| status.started == Some(true));
        let effect =
            if has_started { t!("pod-view-probe-passed") } else { t!("pod-view-probe-pending") };
        add(Probe::Started, effect);
    }
    if let Some(probe) = &container.liveness_probe {
        add(Probe::Alive, &t!("pod-view-probe-threshold", count = probe.failure_threshold));
    }
    if container.readiness_probe.is_some() {
        let is_ready = status.is_some_and(|status| status.ready);
        let effect =
            if is_ready { t!("pod-view-probe-ready") } else { t!("pod-view-probe-not-ready") };
        add(Probe::Ready, effect);
    }
    rows
}

fn probe_name(probe: Probe) -> &'static str {
    match probe {
        Probe::Started => "startup",
        Probe::Alive => "liveness",
        Probe::Ready => "readiness",
    }
}

/// Adds the probes that failed while a container was running. Each failure is a point in time, but
/// those too close together to draw are merged into a range.
pub fn add_failures(cx: &DiagramContext<'_>, pod: &Key, lane: &mut Item, window: Window) {
    let runs = lane.spans.iter().filter(|span| span.mark != StatusIcon::Pending);
    let runs: Vec<_> =
        runs.map(|run| run.from.max(window.from)..=run.to.unwrap_or(window.now)).collect();
    let Model::ContainerLane(ContainerLane { probes, .. }) = &mut lane.model else { return };

    for (probe, answers) in cx.world.memory.answers(pod, &lane.name) {
        let Some(row) = probes.iter_mut().find(|row| row.name == probe_name(probe)) else {
            continue;
        };
        let mut add = |from: Micros, to: Micros| {
            let (mark, word) = (StatusIcon::Failed, String::new());
            row.failures.push(TimeRange { from, to: Some(to), mark, word });
        };

        for streak in answers.rows().filter(|streak| !streak.good) {
            let (first, last, every) = streak.span(cx.now);
            let is_dense = every.0 > 0 && every.0 as u64 * RESULTS_MAX < window.to - window.from;
            for run in &runs {
                let (from, to) = (micros(first).max(*run.start()), micros(last).min(*run.end()));
                if is_dense && from <= to {
                    add(from, to);
                } else if from <= to {
                    let times = streak.times(cx.now).map(micros);
                    for at in times.filter(|at| run.contains(at)) {
                        add(at, at);
                    }
                }
            }
        }
    }
}

/// Returns a container's past runs, the back-off delays between them, and its current run or delay.
pub fn spans(cx: &DiagramContext<'_>, pod: &Pod, container: &Container) -> Vec<TimeRange> {
    let mut spans: Vec<TimeRange> = Vec::new();
    let mut reported = None;

    // An earlier Pod may have had the same name.
    let created = pod.metadata.creation_timestamp.map(|at| at.instant());
    let key = Key::of(&pod.metadata);
    let runs = cx.world.memory.runs(&key, &container.name).filter(|run| Some(run.from) >= created);
    for run in runs {
        let (mark, word) = match (run.code, run.reason.as_str()) {
            (0, _) => (StatusIcon::Succeeded, "exit 0".into()),
            (_, "OOMKilled") => (StatusIcon::Failed, "OOMKilled".into()),
            (code, _) => (StatusIcon::Failed, format!("exit {code}")),
        };
        add_delay(&mut spans, reported, run.from);
        reported = run.back_off;
        spans.push(TimeRange { from: micros(run.from), to: Some(micros(run.to)), mark, word });
    }

    let Some(status) = status_of(pod, container) else { return spans };
    let last_end = spans.last().and_then(|span| span.to);
    if let Some(at) = status.state.running.as_ref().and_then(|running| running.started_at) {
        add_delay(&mut spans, reported, at.instant());
        let role = role_of(pod, container);
        let mark = if is_unready(status, role) { StatusIcon::NotReady } else { StatusIcon::Ready };
        let word = match role {
            _ if status.restart_count > 0 => t!("pod-view-restarted"),
            ContainerRole::Sidecar => t!("pod-view-sidecar-running"),
            _ => t!("pod-view-running"),
        };

        // A container that has lost its readiness wasn't unready for its whole run.
        let mut from = micros(at.instant());
        if let Some(lost) =
            unready_since(pod).filter(|it| mark == StatusIcon::NotReady && *it > from)
        {
            spans.push(TimeRange {
                from,
                to: Some(lost),
                mark: StatusIcon::Ready,
                word: word.into(),
            });
            from = lost;
        }
        spans.push(TimeRange { from, to: None, mark, word: word.into() });
    } else if let (Some(waits), Some(from)) = (&status.state.waiting, last_end) {
        let word = match back_off(&waits.message) {
            Some(time) => t!("pod-view-backoff", time = spoken(time)),
            None => t!("pod-view-waiting").into(),
        };
        spans.push(TimeRange { from, to: None, mark: StatusIcon::Pending, word });
    }
    spans
}

fn unready_since(pod: &Pod) -> Option<Micros> {
    let unready = pod.condition("ContainersReady").filter(|it| it.status == "False")?;
    Some(micros(unready.last_transition_time?.instant()))
}

/// Adds the delay between the last run and the next, if it is long enough to draw. The label shows
/// the back-off that the kubelet reported, although the restart happens only at the kubelet's next
/// sync.
fn add_delay(spans: &mut Vec<TimeRange>, reported: Option<Duration>, next: Instant) {
    let Some(last) = spans.last().and_then(|span| span.to) else { return };
    let next = micros(next);
    let whole = Duration(next.saturating_sub(last) as i64);
    let time = reported.map_or(whole, |reported| reported.min(whole));
    if time > Duration::secs(2) {
        let word = t!("pod-view-backoff", time = spoken(time));
        spans.push(TimeRange { from: last, to: Some(next), mark: StatusIcon::Pending, word });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks the start of the axis, for a Pod that was created at 0. All times are in seconds.
    fn check(changes: &[u64], now: u64, want: std::ops::RangeInclusive<u64>) {
        let window = window_over(changes.iter().map(|at| at * SECOND), 0, now * SECOND);
        assert!(want.contains(&(window.from / SECOND)), "{window:?}");
        assert!(window.now < window.to, "{window:?}");
    }

    #[test]
    fn the_axis_covers_the_whole_life_of_a_pod() {
        check(&[], 0, 0..=0);
        check(&[2, 30], 85, 0..=0);
        check(&[2], 7_200, 0..=0);
    }

    #[test]
    fn a_restart_of_an_old_pod_is_visible() {
        check(&[2, 7_195], 7_200, 7_100..=7_170);
    }
}
