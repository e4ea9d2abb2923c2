//! Job: its parts, the pods that tried each of them, and how many failures are left.

use api::batch::v1::Job;
use api::core::v1::Pod;
use api::object::Key;
use base::{Duration, Instant, Str};
use i18n::t;
use protocol::{Answer, Gauge, Item, Kind, StatusIcon};

use super::config::spoken;
use super::{DiagramContext, Picture, help, in_namespace, marked};
use crate::item::{fact, of_object, of_pod, plain, state};

/// Parts that are drawn.
const PARTS_MAX: usize = 200;
const INDEX: &str = "batch.kubernetes.io/job-completion-index";

/// Draws it.
pub fn draw(look: &DiagramContext<'_>) -> Picture {
    let (world, key) = (look.world, &look.about.key);
    let Some(job) = world.get::<Job>(key) else { return Picture::default() };
    let (spec, status) = (&job.spec, &job.status);
    let at_once = spec.parallelism.unwrap_or(1).max(0) as usize;
    let parts = spec.completions.map_or(at_once.max(1), |n| n.max(0) as usize);
    let (done, failed) = (status.succeeded.max(0) as usize, status.failed.max(0) as usize);
    let limit = spec.backoff_limit.unwrap_or(6).max(0) as usize;
    let mut head = of_object(job, key);
    head.facts = vec![
        fact("summary", format!("completions: {parts}, parallelism: {at_once}")),
        fact("failed", failed.to_string()),
        fact("backoffLimit", limit.to_string()),
    ];
    if failed > 0 && status.completion_time.is_none() {
        let pods: Vec<&Pod> = world.owned::<Job, Pod>(key).map(|(_, pod)| pod).collect();
        let waits = waits(in_a_row(&pods), (limit + 1).saturating_sub(failed));
        head.facts.extend(waits.map(|waits| fact("backoff", waits)));
    }
    head.gauges = vec![Gauge {
        name: "done".into(),
        value: done as u64,
        max: parts as u64,
        text: t!("shared-view-ratio", count = done, total = parts),
    }];
    let mut pods: Vec<&Pod> = world.owned::<Job, Pod>(key).map(|(_, pod)| pod).collect();
    let order = |pod: &&Pod| (pod.metadata.creation_timestamp, pod.metadata.name.clone());
    base::sort::by_key(&mut pods, order);
    let mut cells: Vec<Vec<&Pod>> = vec![Vec::new(); parts.min(PARTS_MAX)];
    for pod in pods {
        let index = pod.metadata.annotations.get(INDEX).and_then(|text| text.parse().ok());
        // Without numbers a pod takes the first part whose pods have all failed.
        let free =
            || cells.iter().position(|tries| tries.iter().all(|pod| pod.status.phase == "Failed"));
        if let Some(tries) = index.or_else(free).and_then(|at: usize| cells.get_mut(at)) {
            tries.push(pod);
        }
    }
    let over =
        |type_: &str| status.conditions.iter().any(|c| c.type_ == type_ && c.status == "True");
    let ended_all = ["Failed", "FailureTarget", "Complete"].into_iter().any(over);
    let again = (!ended_all && failed <= limit).then(|| next_try(look.now, &cells.concat()));
    let mut items = vec![];
    for (n, tries) in cells.iter().enumerate() {
        let last = tries.last().map_or("", |pod| pod.status.phase.as_str());
        let status = match last {
            "Succeeded" => state(StatusIcon::Succeeded, t!("shared-view-completed")),
            "" if n < done => state(StatusIcon::Succeeded, t!("shared-view-completed")),
            "" => state(StatusIcon::Plain, t!("shared-view-waiting")),
            "Failed" => state(StatusIcon::Failed, t!("shared-view-failed")),
            _ => state(StatusIcon::Creating, t!("shared-view-running")),
        };
        let own = format!("part/{}/{n}", head.key);
        let next = again.as_ref().filter(|_| status.mark == StatusIcon::Failed);
        items.push(Item {
            parent: Some(head.key.clone()),
            state: status,
            facts: next.map(|when| fact("retry", when.as_str())).into_iter().collect(),
            rank: n as i64,
            ..plain(&own, Kind::Cell, &(n + 1).to_string())
        });
        items.extend(tries.iter().enumerate().map(|(i, pod)| {
            let mut item = of_pod(pod);
            item.state.note = outcome(pod);
            // The number of the part stands above.
            let tail = item.name.rsplit('-').next().unwrap_or_default();
            item.label = format!("{} ·{tail}", key.name);
            let before = i.checked_sub(1).and_then(|before| ended(tries[before]));
            let made = pod.metadata.creation_timestamp.map(|at| at.instant());
            let waited = before.zip(made).map(|(ended, made)| spoken(made.since(ended)));
            item.facts.extend(waited.map(|time| fact("waited", time)));
            Item { parent: Some(own.clone()), rank: i as i64, ..item }
        }));
    }
    items.insert(0, head);
    let held = world.owned::<Job, Pod>(key).find_map(|(_, pod)| held(pod));
    let answer = match held {
        Some((through, runs)) => {
            let text = t!("job-view-container-running", finished = through, running = runs);
            let why = t!("job-view-container-running-why");
            Answer { why: why.into(), ..marked(StatusIcon::NotReady, text) }
        }
        None => answer(job, key, (done, parts), (failed, limit)),
    };
    Picture { items, answer, ..Picture::default() }
}

/// When a failed part is tried again: the last failure in a row decides how long all wait.
fn next_try(now: Instant, pods: &[&Pod]) -> String {
    let row = in_a_row(pods);
    let failed = pods.iter().filter(|pod| pod.status.phase == "Failed");
    let last = failed.filter_map(|pod| ended(pod)).max().filter(|_| row > 0);
    let left = last.map_or(0, |at| wait_after(row).0 - now.since(at).0);
    match Duration(left).as_secs_f64().ceil() as i64 {
        ..=0 => t!("shared-view-now").into(),
        seconds => t!("job-view-retry-in", time = spoken(Duration::secs(seconds))),
    }
}

/// How long the Job waits after so many failures in a row: 10 s, and twice as long after each further one, as its
/// controller does.
fn wait_after(row: usize) -> Duration {
    const FIRST: i64 = 10;
    const MOST: i64 = 600;
    Duration::secs((FIRST << row.saturating_sub(1).min(10)).min(MOST))
}

/// How many pods have failed since the last one that was through.
fn in_a_row(pods: &[&Pod]) -> usize {
    let ends = |phase: &str| -> Vec<Instant> {
        let all = pods.iter().filter(|pod| pod.status.phase == phase);
        all.filter_map(|pod| ended(pod)).collect()
    };
    let through = ends("Succeeded").into_iter().max();
    ends("Failed").into_iter().filter(|at| Some(*at) > through).count()
}

/// How long the Job waits after its next failures, of which so many are left.
fn waits(row: usize, left: usize) -> Option<String> {
    /// So many are told.
    const TOLD: usize = 3;
    // The last failure ends the Job.
    let told = row..row + left.saturating_sub(1).min(TOLD);
    let told: Vec<String> = told.map(|before| spoken(wait_after(before + 1))).collect();
    (!told.is_empty()).then(|| told.join(", "))
}

/// The container that has ended well and the one that keeps its pod from ending.
fn held(pod: &Pod) -> Option<(&Str, &Str)> {
    let all = &pod.status.container_statuses;
    let through = all
        .iter()
        .find(|c| c.state.terminated.as_ref().is_some_and(|ended| ended.exit_code == 0))?;
    let runs = all.iter().find(|c| c.state.running.is_some())?;
    Some((&through.name, &runs.name))
}

/// When the last container of a pod ended.
fn ended(pod: &Pod) -> Option<Instant> {
    let ends = pod.status.container_statuses.iter().filter_map(|c| c.state.terminated.as_ref());
    ends.filter_map(|ended| ended.finished_at).map(|at| at.instant()).max()
}

/// How a pod ended, in two words.
pub fn outcome(pod: &Pod) -> String {
    let ended = pod.status.container_statuses.iter().find_map(|c| c.state.terminated.as_ref());
    match (pod.status.phase.as_str(), ended) {
        ("Succeeded", _) => t!("shared-view-completed").into(),
        (_, Some(ended)) if ended.exit_code != 0 => format!("exit {}", ended.exit_code),
        ("Running", _) => t!("shared-view-running").into(),
        ("Failed", _) => t!("shared-view-failed").into(),
        _ => t!("job-view-starting").into(),
    }
}

fn answer(
    job: &Job,
    key: &Key,
    (done, parts): (usize, usize),
    (failed, limit): (usize, usize),
) -> Answer {
    let holds =
        |type_: &str| job.status.conditions.iter().find(|c| c.type_ == type_ && c.status == "True");
    let (name, place): (&Str, String) = (&key.name, in_namespace(&key.namespace));
    if let Some(end) = holds("Failed") {
        let text = match end.reason.as_str() {
            "BackoffLimitExceeded" => {
                t!("job-view-backoff-limit", name, failed)
            }
            "DeadlineExceeded" => t!("job-view-deadline", name),
            _ => t!("job-view-failed", name),
        };
        let line = format!("kubectl logs job/{name}{place}");
        let mut answer = marked(StatusIcon::Failed, text);
        answer.help.push(help(t!("shared-view-show-logs"), line));
        return answer;
    }
    if holds("Complete").is_some() {
        return marked(
            StatusIcon::Succeeded,
            match parts {
                1 => t!("job-view-complete", name),
                _ => t!("job-view-all-complete", completions = parts),
            },
        );
    }
    if job.spec.suspend == Some(true) {
        let line =
            format!("kubectl patch job/{name} -p '{{\"spec\":{{\"suspend\":false}}}}'{place}");
        let mut answer = marked(StatusIcon::Pending, t!("job-view-suspended", name));
        answer.help.push(help(t!("job-view-resume"), line));
        return answer;
    }
    let progress = match parts {
        1 => t!("job-view-running", name),
        _ => t!("job-view-progress", completions = parts, done),
    };
    match failed {
        0 => marked(StatusIcon::Creating, progress),
        _ => marked(StatusIcon::Creating, t!("job-view-failures", progress, failed, limit)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(row: usize, left: usize, want: Option<&str>) {
        assert_eq!(waits(row, left).as_deref(), want);
    }

    #[test]
    fn waits_double_with_each_failure_in_a_row() {
        check(0, 5, Some("10 s, 20 s, 40 s"));
        check(1, 3, Some("20 s, 40 s"));
        check(9, 2, Some("10:00"));
    }
    #[test]
    fn nothing_follows_the_last_failure() {
        check(4, 1, None);
        check(5, 0, None);
    }
}
