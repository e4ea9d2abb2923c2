//! Pod: its containers as lanes on a time axis, with their runs and the waits between them, and what they share.

use api::core::v1::{Container, ContainerStatus, Pod, Volume};
use api::object::Key;
use base::{Duration, Instant};
use i18n::t;
use protocol::{Answer, Item, Kind, StatusIcon, TimeRange};

use super::config::spoken;
use super::{DiagramContext, Picture, help, in_namespace, marked, says};
use crate::item::{fact, of_pod, plain, state};
use crate::memory::back_off;
use crate::news::micros;
use crate::probes::Probe;
use crate::status::{pod_state, waiting_message};

/// The axis shows at least so much, and doubles from there.
const SHOWN: Duration = Duration::secs(64);
/// Containers and volumes that are drawn.
const LANES_MAX: usize = 40;
const VOLUMES_MAX: usize = 4;

/// Draws it.
pub fn draw(look: &DiagramContext<'_>) -> Picture {
    let key = &look.about.key;
    let Some(pod) = look.world.get::<Pod>(key) else { return Picture::default() };
    let now = look.now;
    let created = pod.metadata.creation_timestamp.map_or(now, |at| at.instant());
    let mut head = of_pod(pod);
    let node = pod.spec.node_name.as_str();
    head.facts.push(fact(
        "placement",
        if node.is_empty() {
            t!("pod-view-unscheduled").into()
        } else {
            t!("pod-view-on-node", node)
        },
    ));
    let holder = head.key.clone();
    let status = &pod.status;
    let is_sidecar = |c: &Container| c.restart_policy.as_deref() == Some("Always");
    let lane = |container: &Container, role: &str, all: &[ContainerStatus]| {
        let seen = all.iter().find(|status| status.name == container.name);
        let mut item = plain(
            &format!("container/{}/{}", key, container.name),
            Kind::Container,
            &container.name,
        );
        item.parent = Some(holder.clone());
        item.facts = vec![fact("role", role), fact("image", container.image.as_str())];
        item.facts.extend(probes(container, seen));
        item.spans = spans(look, key, container, seen);
        // A sidecar is there for the others.
        let lasts = item.spans.last_mut().filter(|span| span.to.is_none() && is_sidecar(container));
        if let Some(span) = lasts {
            span.word = t!("pod-view-sidecar-running").into();
        }
        item.state = seen
            .map_or_else(|| state(StatusIcon::Pending, t!("shared-view-waiting")), container_state);
        item
    };
    let mut items = Vec::new();
    for container in &pod.spec.init_containers {
        let role = if is_sidecar(container) { t!("pod-view-sidecar") } else { t!("pod-view-init") };
        items.push(lane(container, role, &status.init_container_statuses));
    }
    for container in &pod.spec.containers {
        items.push(lane(container, t!("pod-view-app"), &status.container_statuses));
    }
    items.truncate(LANES_MAX);
    let first = items.iter().flat_map(|item| &item.spans).map(|span| span.from).min();
    let from = first.map_or(micros(created), |first| first.min(micros(now)));
    let mut length = SHOWN.0 as u64;
    while from + length < micros(now) + length / 24 {
        length *= 2;
    }
    for item in &mut items {
        let told = answers(look, key, item, length);
        item.spans.extend(told);
    }
    head.spans = vec![
        TimeRange { from, to: Some(from + length), mark: StatusIcon::Plain, word: String::new() },
        TimeRange {
            from: micros(now),
            to: None,
            mark: StatusIcon::Plain,
            word: t!("shared-view-now").into(),
        },
    ];
    items.extend(
        pod.spec.volumes.iter().filter_map(|volume| shared(volume, &holder)).take(VOLUMES_MAX),
    );
    items.insert(0, head);
    Picture { items, answer: answer(look, pod), ..Picture::default() }
}

/// What a container answered to its probes while it ran: a moment each, or a stretch where they would touch.
fn answers(look: &DiagramContext<'_>, pod: &Key, lane: &Item, length: u64) -> Vec<TimeRange> {
    /// So many stand side by side on the axis.
    const MOMENTS_MAX: u64 = 90;
    let now = micros(look.now);
    let runs = lane.spans.iter().filter(|span| span.mark != StatusIcon::Pending);
    let runs: Vec<(u64, u64)> = runs.map(|run| (run.from, run.to.unwrap_or(now))).collect();
    let mut out = Vec::new();
    for (probe, answers) in look.world.memory.answers(pod, &lane.name) {
        for row in answers.rows() {
            let (first, last, every) = row.span(look.now);
            let mark = if row.good { StatusIcon::Ready } else { StatusIcon::Failed };
            let mut tell = |from: u64, to: u64| {
                let word = probe_field(probe).into();
                out.push(TimeRange { from, to: Some(to), mark, word });
            };
            if every.0 > 0 && every.0 as u64 * MOMENTS_MAX < length {
                let (first, last) = (micros(first), micros(last));
                let within = runs.iter().map(|(from, to)| (first.max(*from), last.min(*to)));
                within.filter(|(from, to)| from < to).for_each(|(from, to)| tell(from, to));
                continue;
            }
            let ran = |at: &u64| runs.iter().any(|(from, to)| (*from..=*to).contains(at));
            row.times(look.now).map(micros).filter(ran).for_each(|at| tell(at, at));
            if let Some(last) = out.last_mut().filter(|_| row.fatal) {
                last.mark = StatusIcon::CrashLoop;
            }
        }
    }
    out
}

/// Returns the container field that defines a probe. The layout matches results to rows by it.
fn probe_field(probe: Probe) -> &'static str {
    match probe {
        Probe::Started => "startupProbe",
        Probe::Alive => "livenessProbe",
        Probe::Ready => "readinessProbe",
    }
}

/// What a kubelet asks a container, and how it stands.
fn probes(container: &Container, seen: Option<&ContainerStatus>) -> Vec<protocol::Fact> {
    let mut facts = Vec::new();
    if container.startup_probe.is_some() {
        let started = seen.is_some_and(|seen| seen.started == Some(true));
        let status =
            if started { t!("pod-view-probe-passed") } else { t!("pod-view-probe-pending") };
        facts.push(fact(probe_field(Probe::Started), status));
    }
    if let Some(probe) = &container.liveness_probe {
        let status = t!("pod-view-probe-threshold", count = probe.failure_threshold);
        facts.push(fact(probe_field(Probe::Alive), status));
    }
    if container.readiness_probe.is_some() {
        let ready = seen.is_some_and(|seen| seen.ready);
        let status =
            if ready { t!("pod-view-probe-ready") } else { t!("pod-view-probe-not-ready") };
        facts.push(fact(probe_field(Probe::Ready), status));
    }
    facts
}

/// Ended runs, the wait after them, and the run that lasts.
fn spans(
    look: &DiagramContext<'_>,
    pod: &Key,
    container: &Container,
    seen: Option<&ContainerStatus>,
) -> Vec<TimeRange> {
    let mut spans: Vec<TimeRange> = Vec::new();
    let mut said = None;
    for run in look.world.memory.runs(pod, &container.name) {
        let mark = if run.code == 0 { StatusIcon::Succeeded } else { StatusIcon::Failed };
        let word = match run.reason.as_str() {
            "OOMKilled" => "OOMKilled".into(),
            _ => format!("exit {}", run.code),
        };
        wait(&mut spans, said, run.from);
        said = run.back_off;
        spans.push(TimeRange { from: micros(run.from), to: Some(micros(run.to)), mark, word });
    }
    let Some(seen) = seen else { return spans };
    if let Some(at) = seen.state.running.as_ref().and_then(|running| running.started_at) {
        wait(&mut spans, said, at.instant());
        let mark = if seen.ready { StatusIcon::Ready } else { StatusIcon::NotReady };
        spans.push(TimeRange {
            from: micros(at.instant()),
            to: None,
            mark,
            word: t!("shared-view-running").into(),
        });
    } else if let (Some(waits), Some(last)) = (&seen.state.waiting, spans.last().and_then(|s| s.to))
    {
        let word = back_off(&waits.message).map_or_else(
            || t!("shared-view-waiting").into(),
            |time| t!("pod-view-backoff", time = spoken(time)),
        );
        let to = back_off(&waits.message).map(|time| last + time.0 as u64);
        spans.push(TimeRange { from: last, to, mark: StatusIcon::Pending, word });
    }
    spans
}

/// The wait between the last run and the next, if it can be seen. Its word is what the kubelet `said`, though the wait
/// ends only at its next look at the pod.
fn wait(spans: &mut Vec<TimeRange>, said: Option<Duration>, next: Instant) {
    let Some(last) = spans.last().and_then(|span| span.to) else { return };
    let next = micros(next);
    let whole = Duration(next.saturating_sub(last) as i64);
    let time = said.map_or(whole, |said| said.min(whole));
    if time > Duration::secs(2) {
        let word = t!("pod-view-backoff", time = spoken(time));
        spans.push(TimeRange { from: last, to: Some(next), mark: StatusIcon::Pending, word });
    }
}

fn container_state(seen: &ContainerStatus) -> protocol::State {
    let now = &seen.state;
    match (&now.running, &now.terminated, &now.waiting) {
        (Some(_), ..) if seen.ready => state(StatusIcon::Ready, t!("shared-view-running")),
        (Some(_), ..) => state(StatusIcon::NotReady, t!("pod-view-not-ready")),
        (_, Some(ended), _) if ended.exit_code == 0 => {
            state(StatusIcon::Succeeded, t!("shared-view-completed"))
        }
        (_, Some(ended), _) => state(StatusIcon::Failed, format!("exit {}", ended.exit_code)),
        (_, _, Some(waits)) if seen.restart_count > 0 || waits.reason.ends_with("BackOff") => {
            state(StatusIcon::CrashLoop, waits.reason.as_str())
        }
        (_, _, Some(waits)) => state(StatusIcon::Creating, waits.reason.as_str()),
        _ => state(StatusIcon::Pending, t!("shared-view-waiting")),
    }
}

/// Something that all containers can mount.
fn shared(volume: &Volume, holder: &str) -> Option<Item> {
    let (kind, word) = match volume {
        Volume { config_map: Some(map), .. } => {
            (Kind::ConfigMap, format!("ConfigMap {}", map.name))
        }
        Volume { secret: Some(secret), .. } => {
            (Kind::Secret, format!("Secret {}", secret.secret_name))
        }
        Volume { persistent_volume_claim: Some(claim), .. } => {
            (Kind::Volume, format!("PVC {}", claim.claim_name))
        }
        Volume { empty_dir: Some(_), .. } => (Kind::Volume, "emptyDir".into()),
        Volume { host_path: Some(_), .. } => (Kind::Volume, "hostPath".into()),
        // The token that every pod gets tells nothing.
        _ => return None,
    };
    let mut item = plain(&format!("volume/{holder}/{}", volume.name), kind, &volume.name);
    item.parent = Some(holder.into());
    item.state = state(StatusIcon::Plain, word);
    Some(item)
}

fn answer(look: &DiagramContext<'_>, pod: &Pod) -> Answer {
    let name = &pod.metadata.name;
    let place = in_namespace(&pod.metadata.namespace);
    let status = pod_state(pod);
    let all = || pod.status.init_container_statuses.iter().chain(&pod.status.container_statuses);
    let crashed = all()
        .filter(|c| c.restart_count > 0 && c.state.running.is_none())
        .max_by_key(|c| c.restart_count);
    if let Some(container) = crashed {
        // The crash that it waits for now has no restart yet.
        let count = container.restart_count + 1;
        let waits = container.state.waiting.as_ref().and_then(|waiting| back_off(&waiting.message));
        let ended = container.last_state.terminated.as_ref().and_then(|ended| ended.finished_at);
        let left = waits
            .zip(ended)
            .map(|(wait, at)| Duration((at.instant().0 + wait.0 - look.now.0).max(0)));
        let last = container.last_state.terminated.as_ref();
        let crashing = &container.name;
        let problem = match last.map_or("", |ended| ended.reason.as_str()) {
            "OOMKilled" => match memory_limit(pod, crashing) {
                Some(limit) => t!("pod-view-oom-limit", name = crashing, count, limit),
                None => t!("pod-view-oom", name = crashing, count),
            },
            _ => t!("pod-view-crashed", name = crashing, count),
        };
        let text = match left {
            Some(left) => t!("pod-view-next-restart", time = spoken(left), problem),
            None => problem,
        };
        let mut answer = marked(StatusIcon::CrashLoop, text);
        answer.why =
            look.trouble().map(|told| told.text).or(waiting_message(pod)).unwrap_or_default();
        let line = format!("kubectl logs {name} -c {} --previous{place}", container.name);
        answer.help.push(help(t!("pod-view-previous-logs"), line));
        return answer;
    }
    if let Some(trouble) = look.trouble() {
        return trouble;
    }
    // Lanes of containers that wait for one that has to end first.
    let first = pod.spec.init_containers.iter().find(|container| {
        let seen = pod.status.init_container_statuses.iter().find(|c| c.name == container.name);
        container.restart_policy.as_deref() != Some("Always")
            && seen.is_some_and(|seen| seen.state.running.is_some())
    });
    if let Some(first) = first {
        let text = t!("pod-view-init-running", name = first.name);
        return marked(StatusIcon::Creating, text);
    }
    match status.mark {
        StatusIcon::Pending => {
            let why = pod.status.conditions.iter().find(|c| c.type_ == "PodScheduled");
            let mut answer = marked(StatusIcon::Pending, t!("pod-view-pending"));
            answer.why = why.map_or_else(String::new, |why| why.message.to_string());
            answer.help.push(help(
                t!("shared-view-describe-pod"),
                format!("kubectl describe pod {name}{place}"),
            ));
            answer
        }
        StatusIcon::CrashLoop | StatusIcon::Failed => {
            let mut answer = marked(status.mark, t!("pod-view-cannot-start", status = status.word));
            answer.why = waiting_message(pod).unwrap_or_default();
            answer.help.push(help(
                t!("shared-view-describe-pod"),
                format!("kubectl describe pod {name}{place}"),
            ));
            answer
        }
        StatusIcon::NotReady => {
            let silent = all().filter(|c| !c.ready && c.state.running.is_some()).count();
            let text = t!("pod-view-unready", count = silent);
            marked(StatusIcon::NotReady, text)
        }
        StatusIcon::Ready => {
            let running = all().filter(|c| c.state.running.is_some()).count();
            marked(StatusIcon::Ready, t!("pod-view-ready", count = running))
        }
        StatusIcon::Succeeded => marked(StatusIcon::Succeeded, t!("pod-view-succeeded")),
        StatusIcon::Terminating => marked(StatusIcon::Terminating, t!("pod-view-terminating")),
        StatusIcon::Creating => {
            marked(StatusIcon::Creating, t!("pod-view-creating", status = status.word))
        }
        _ => says(format!("{}.", status.word)),
    }
}

/// The most memory that a container may take, as it was written.
fn memory_limit(pod: &Pod, container: &str) -> Option<String> {
    let all = pod.spec.init_containers.iter().chain(&pod.spec.containers);
    let spec = all.into_iter().find(|spec| spec.name == container)?;
    spec.resources.limits.get("memory").map(|limit| limit.to_string())
}
