//! The Job diagram: its completions, the Pods that attempted each one, and failures against
//! `backoffLimit`.

use api::batch::v1::Job;
use api::core::v1::Pod;
use api::object::Key;
use base::{Duration, Instant, Str};
use i18n::t;
use protocol::{Answer, Gauge, Item, Kind, StatusIcon};

use super::config::spoken;
use super::{DiagramContent, DiagramContext, help, in_namespace, marked};
use crate::item::{fact, of_object, of_pod, plain, state};

/// The maximum number of completions shown.
const COMPLETIONS_MAX: usize = 200;
const INDEX: &str = "batch.kubernetes.io/job-completion-index";

/// Builds the items and summary of the Job diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let (world, key) = (cx.world, &cx.about.key);
    let Some(job) = world.get::<Job>(key) else { return DiagramContent::default() };
    let (spec, status) = (&job.spec, &job.status);
    let parallelism = spec.parallelism.unwrap_or(1).max(0) as usize;
    let completions = spec.completions.map_or(parallelism.max(1), |n| n.max(0) as usize);
    let (done, failed) = (status.succeeded.max(0) as usize, status.failed.max(0) as usize);
    let limit = spec.backoff_limit.unwrap_or(6).max(0) as usize;
    let mut head = of_object(job, key);
    head.facts = vec![
        fact("summary", format!("completions: {completions}, parallelism: {parallelism}")),
        fact("failed", failed.to_string()),
        fact("backoffLimit", limit.to_string()),
    ];
    if failed > 0 && status.completion_time.is_none() {
        let pods: Vec<&Pod> = world.owned::<Job, Pod>(key).map(|(_, pod)| pod).collect();
        let upcoming_delays =
            upcoming_delays(consecutive_failures(&pods), (limit + 1).saturating_sub(failed));
        head.facts.extend(upcoming_delays.map(|upcoming_delays| fact("backoff", upcoming_delays)));
    }
    head.gauges = vec![Gauge {
        name: "done".into(),
        value: done as u64,
        max: completions as u64,
        text: t!("shared-view-ratio", count = done, total = completions),
    }];
    let mut pods: Vec<&Pod> = world.owned::<Job, Pod>(key).map(|(_, pod)| pod).collect();
    let order = |pod: &&Pod| (pod.metadata.creation_timestamp, pod.metadata.name.clone());
    base::sort::by_key(&mut pods, order);
    let mut cells: Vec<Vec<&Pod>> = vec![Vec::new(); completions.min(COMPLETIONS_MAX)];
    for pod in pods {
        let index = pod.metadata.annotations.get(INDEX).and_then(|text| text.parse().ok());
        // In a NonIndexed Job, assign the Pod to the first completion that has only failed Pods, or
        // none.
        let free = || {
            cells
                .iter()
                .position(|attempts| attempts.iter().all(|pod| pod.status.phase == "Failed"))
        };
        if let Some(attempts) = index.or_else(free).and_then(|at: usize| cells.get_mut(at)) {
            attempts.push(pod);
        }
    }
    let over =
        |type_: &str| status.conditions.iter().any(|c| c.type_ == type_ && c.status == "True");
    let ended_all = ["Failed", "FailureTarget", "Complete"].into_iter().any(over);
    let again = (!ended_all && failed <= limit).then(|| next_retry(cx.now, &cells.concat()));
    let mut items = vec![];
    for (n, attempts) in cells.iter().enumerate() {
        let last = attempts.last().map_or("", |pod| pod.status.phase.as_str());
        let status = match last {
            "Succeeded" => state(StatusIcon::Succeeded, t!("shared-view-completed")),
            "" if n < done => state(StatusIcon::Succeeded, t!("shared-view-completed")),
            "" => state(StatusIcon::Plain, t!("shared-view-waiting")),
            "Failed" => state(StatusIcon::Failed, t!("shared-view-failed")),
            _ => state(StatusIcon::Creating, t!("shared-view-running")),
        };
        let cell_key = format!("part/{}/{n}", head.key);
        let next = again.as_ref().filter(|_| status.mark == StatusIcon::Failed);
        items.push(Item {
            parent: Some(head.key.clone()),
            state: status,
            facts: next.map(|when| fact("retry", when.as_str())).into_iter().collect(),
            rank: n as i64,
            ..plain(&cell_key, Kind::Cell, &(n + 1).to_string())
        });
        items.extend(attempts.iter().enumerate().map(|(i, pod)| {
            let mut item = of_pod(pod);
            item.state.note = outcome(pod);
            // Omit the completion index from the label, because the layout shows it next to the
            // Pod.
            let tail = item.name.rsplit('-').next().unwrap_or_default();
            item.label = format!("{} ·{tail}", key.name);
            let before = i.checked_sub(1).and_then(|before| ended(attempts[before]));
            let made = pod.metadata.creation_timestamp.map(|at| at.instant());
            let waited = before.zip(made).map(|(ended, made)| spoken(made.since(ended)));
            item.facts.extend(waited.map(|time| fact("waited", time)));
            Item { parent: Some(cell_key.clone()), rank: i as i64, ..item }
        }));
    }
    items.insert(0, head);
    let blocking_container =
        world.owned::<Job, Pod>(key).find_map(|(_, pod)| blocking_container(pod));
    let answer = match blocking_container {
        Some((succeeded, runs)) => {
            let text = t!("job-view-container-running", finished = succeeded, running = runs);
            let why = t!("job-view-container-running-why");
            Answer { why: why.into(), ..marked(StatusIcon::NotReady, text) }
        }
        None => answer(job, key, (done, completions), (failed, limit)),
    };
    DiagramContent { items, answer, ..DiagramContent::default() }
}

/// Formats the time until the next retry. The backoff applies to the whole Job and starts at its
/// latest failure.
fn next_retry(now: Instant, pods: &[&Pod]) -> String {
    let row = consecutive_failures(pods);
    let failed = pods.iter().filter(|pod| pod.status.phase == "Failed");
    let last = failed.filter_map(|pod| ended(pod)).max().filter(|_| row > 0);
    let left = last.map_or(0, |at| backoff_after(row).0 - now.since(at).0);
    match Duration(left).as_secs_f64().ceil() as i64 {
        ..=0 => t!("shared-view-now").into(),
        seconds => t!("job-view-retry-in", time = spoken(Duration::secs(seconds))),
    }
}

/// Returns the backoff delay after a number of consecutive failures. As in the Job controller, it
/// starts at 10 s and doubles up to 10 minutes.
fn backoff_after(row: usize) -> Duration {
    const FIRST: i64 = 10;
    const MOST: i64 = 600;
    Duration::secs((FIRST << row.saturating_sub(1).min(10)).min(MOST))
}

/// Returns the number of Pods that have failed since the last successful one.
fn consecutive_failures(pods: &[&Pod]) -> usize {
    let ends = |phase: &str| -> Vec<Instant> {
        let all = pods.iter().filter(|pod| pod.status.phase == phase);
        all.filter_map(|pod| ended(pod)).collect()
    };
    let succeeded = ends("Succeeded").into_iter().max();
    ends("Failed").into_iter().filter(|at| Some(*at) > succeeded).count()
}

/// Lists the upcoming backoff delays, given that `left` more failures will fail the Job. Returns
/// `None` if no retry remains.
fn upcoming_delays(row: usize, left: usize) -> Option<String> {
    /// The maximum number of delays listed.
    const LISTED_MAX: usize = 3;
    // The last failure ends the Job, so no delay follows it.
    let listed = row..row + left.saturating_sub(1).min(LISTED_MAX);
    let listed: Vec<String> = listed.map(|before| spoken(backoff_after(before + 1))).collect();
    (!listed.is_empty()).then(|| listed.join(", "))
}

/// Returns the names of a container that exited successfully and of one that keeps the Pod running,
/// if the Pod has both.
fn blocking_container(pod: &Pod) -> Option<(&Str, &Str)> {
    let all = &pod.status.container_statuses;
    let succeeded = all
        .iter()
        .find(|c| c.state.terminated.as_ref().is_some_and(|ended| ended.exit_code == 0))?;
    let runs = all.iter().find(|c| c.state.running.is_some())?;
    Some((&succeeded.name, &runs.name))
}

/// Returns the time at which the Pod's last container terminated.
fn ended(pod: &Pod) -> Option<Instant> {
    let ends = pod.status.container_statuses.iter().filter_map(|c| c.state.terminated.as_ref());
    ends.filter_map(|ended| ended.finished_at).map(|at| at.instant()).max()
}

/// Returns a short status for a Job's Pod. A failure is the untranslated `exit CODE`, which the
/// layout recognizes.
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
    (done, completions): (usize, usize),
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
            match completions {
                1 => t!("job-view-complete", name),
                _ => t!("job-view-all-complete", completions = completions),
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
    let progress = match completions {
        1 => t!("job-view-running", name),
        _ => t!("job-view-progress", completions = completions, done),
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
        assert_eq!(upcoming_delays(row, left).as_deref(), want);
    }

    #[test]
    fn backoff_doubles_with_each_consecutive_failure() {
        check(0, 5, Some("10 s, 20 s, 40 s"));
        check(1, 3, Some("20 s, 40 s"));
        check(9, 2, Some("10:00"));
    }
    #[test]
    fn no_delay_follows_the_last_failure() {
        check(4, 1, None);
        check(5, 0, None);
    }
}
