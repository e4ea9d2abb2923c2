//! The Job diagram: its completions, the Pods that attempted each one, and failures against
//! `backoffLimit`.

use api::batch::v1::Job;
use api::core::v1::Pod;
use api::object::Key;
use base::{BTreeMap, BTreeSet, Duration, Instant, Str};
use i18n::t;
use protocol::model::job as model;
use protocol::{Answer, Gauge, Item, Kind, Model, Overflow, StatusIcon};

use super::config::spoken;
use super::limit::{has_problem, listing, overflow_item, selector_text, truncate};
use super::{DiagramContent, DiagramContext, help, in_namespace, marked};
use crate::item::{fact, of_object, of_pod, plain, state};
use crate::status::{is_failing, pod_state};

/// The maximum number of completions shown.
const COMPLETIONS_MAX: usize = 200;
/// The maximum number of attempts shown per completion, and of exit codes listed.
const ATTEMPTS_MAX: usize = 12;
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
    let mut pods: Vec<&Pod> = world.owned::<Job, Pod>(key).map(|(_, pod)| pod).collect();
    base::sort::by_key(&mut pods, |pod| pod.metadata.creation_timestamp);
    let over =
        |type_: &str| status.conditions.iter().any(|c| c.type_ == type_ && c.status == "True");
    let is_over = ["Failed", "FailureTarget", "Complete"].into_iter().any(over);
    let left = if failed == 0 || is_over { 0 } else { (limit + 1).saturating_sub(failed) };
    let mut exit_codes: Vec<i32> = pods
        .iter()
        .filter(|pod| pod.status.phase == "Failed")
        .filter_map(|pod| exit_code(pod))
        .collect();
    exit_codes.truncate(if exit_codes.len() == failed { ATTEMPTS_MAX } else { 0 });
    let selector = selector_text(spec.selector.as_deref());
    let all = listing("Pod", &key.namespace, &selector);
    let head = head(
        job,
        key,
        model::Job {
            completions: completions as u32,
            parallelism: parallelism as u32,
            succeeded: done as u32,
            failed: failed as u32,
            backoff_limit: limit as u32,
            exit_codes,
            delays: upcoming_delays(consecutive_failures(&pods), left),
            selector,
        },
    );
    let retry = (!is_over && failed <= limit).then(|| next_retry(cx.now, &pods));
    let mut cells = attempts_by_completion(&pods, completions);
    let is_bad = |pod: &&Pod| has_problem(pod_state(pod).mark);
    truncate(&mut cells, COMPLETIONS_MAX, |(_, attempts)| attempts.last().is_some_and(is_bad));
    let failing = pods.iter().copied().filter(is_bad).count() as u32;
    let mut dropped = Overflow { hidden: pods.len() as u32, failing, ..Overflow::default() };
    let mut items = vec![head.clone()];
    // The Pods of a finished completion may have been deleted.
    let mut vanished =
        done.saturating_sub(pods.iter().filter(|it| it.status.phase == "Succeeded").count());
    for (n, attempts) in &cells {
        let is_done = attempts.is_empty() && vanished > 0;
        vanished -= usize::from(is_done);
        let cell =
            completion_item(&head.key, *n, attempts.last().copied(), is_done, retry.as_deref());
        let parent = Some(cell.key.clone());
        items.push(cell);
        for i in attempts.len().saturating_sub(ATTEMPTS_MAX)..attempts.len() {
            dropped.hidden -= 1;
            dropped.failing -= u32::from(is_bad(&attempts[i]));
            items.push(Item { parent: parent.clone(), ..attempt_item(key, attempts, i) });
        }
    }
    items.extend(overflow_item(Some(&head.key), dropped, all));
    let answer = stuck_summary(cx, key, &pods).filter(|_| !is_over);
    let answer =
        answer.unwrap_or_else(|| self::answer(job, key, (done, completions), (failed, limit)));
    DiagramContent { items, answer, ..DiagramContent::default() }
}

fn head(job: &Job, key: &Key, model: model::Job) -> Item {
    let (done, completions) = (model.succeeded, model.completions);
    let mut facts = vec![
        fact("completions", completions.to_string()),
        fact("parallelism", model.parallelism.to_string()),
        fact("failed", model.failed.to_string()),
        fact("backoffLimit", model.backoff_limit.to_string()),
    ];
    facts.extend((!model.delays.is_empty()).then(|| fact("backoff", model.delays.join(", "))));
    let text = t!("shared-view-ratio", count = done, total = completions);
    let gauges =
        vec![Gauge { name: "done".into(), value: done.into(), max: completions.into(), text }];
    Item { facts, gauges, model: Model::Job(Box::new(model)), ..of_object(job, key) }
}

/// Groups Pods, oldest first, by the completion that they attempted. In a NonIndexed Job, a Pod
/// takes the first completion that has only failed Pods, or else a new one. The first
/// [`COMPLETIONS_MAX`] completions are listed even if they have no Pods.
fn attempts_by_completion<'a>(pods: &[&'a Pod], completions: usize) -> Vec<(usize, Vec<&'a Pod>)> {
    let mut cells: BTreeMap<usize, Vec<&Pod>> =
        (0..completions.min(COMPLETIONS_MAX)).map(|n| (n, Vec::new())).collect();
    let (mut failed, mut unused) = (BTreeSet::new(), 0..completions);
    for pod in pods {
        let index = pod.metadata.annotations.get(INDEX).and_then(|text| text.parse().ok());
        let n = index.or_else(|| failed.pop_first()).or_else(|| unused.next());
        let n = n.unwrap_or(completions.saturating_sub(1));
        if pod.status.phase == "Failed" || pod.metadata.deletion_timestamp.is_some() {
            failed.insert(n);
        }
        cells.entry(n).or_default().push(pod);
    }
    cells.into_iter().collect()
}

/// Returns the item for completion `n`, whose latest attempt is `last`.
fn completion_item(
    job: &str,
    n: usize,
    last: Option<&Pod>,
    is_done: bool,
    retry: Option<&str>,
) -> Item {
    let status = match last.map_or("", |pod| pod.status.phase.as_str()) {
        "Succeeded" => state(StatusIcon::Succeeded, t!("shared-view-completed")),
        "" if is_done => state(StatusIcon::Succeeded, t!("shared-view-completed")),
        "" => state(StatusIcon::Plain, t!("shared-view-waiting")),
        "Failed" => state(StatusIcon::Failed, t!("shared-view-failed")),
        _ => state(StatusIcon::Creating, t!("shared-view-running")),
    };
    let retry = retry.filter(|_| status.mark == StatusIcon::Failed);
    Item {
        parent: Some(job.into()),
        state: status,
        facts: retry.map(|when| fact("retry", when)).into_iter().collect(),
        rank: n as i64,
        model: Model::Completion(model::Completion { retry: retry.unwrap_or_default().into() }),
        ..plain(&format!("part/{job}/{n}"), Kind::Cell, &(n + 1).to_string())
    }
}

/// Returns the item for attempt `i` of a completion.
fn attempt_item(_job: &Key, attempts: &[&Pod], i: usize) -> Item {
    let pod = attempts[i];
    let mut item = Item { rank: i as i64, ..of_pod(pod) };
    item.state.note = outcome(pod);
    let before = i.checked_sub(1).and_then(|before| ended(attempts[before]));
    let made = pod.metadata.creation_timestamp.map(|at| at.instant());
    let waited = before.zip(made).map(|(ended, made)| spoken(made.since(ended)));
    item.facts.extend(waited.clone().map(|time| fact("waited", time)));
    Item { model: Model::Attempt(model::Attempt { waited: waited.unwrap_or_default() }), ..item }
}

/// Returns the summary for a Pod that will never finish by itself: it can't start, or one of its
/// containers keeps running.
fn stuck_summary(cx: &DiagramContext<'_>, job: &Key, pods: &[&Pod]) -> Option<Answer> {
    if let Some((finished, running)) = pods.iter().find_map(|pod| blocking_container(pod)) {
        let text = t!("job-view-container-running", finished, running);
        let why = t!("job-view-container-running-why").into();
        return Some(Answer { why, ..marked(StatusIcon::NotReady, text) });
    }
    let pod =
        pods.iter().find(|pod| pod.status.phase == "Pending" && is_failing(pod_state(pod).mark))?;
    let text = t!("job-view-cannot-start", name = job.name, status = pod_state(pod).word);
    Some(Answer { why: cx.cause(pod), ..marked(StatusIcon::Failed, text) })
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

/// Lists the upcoming backoff delays, given that `left` more failures will fail the Job.
fn upcoming_delays(row: usize, left: usize) -> Vec<String> {
    /// The maximum number of delays listed.
    const LISTED_MAX: usize = 3;
    // The last failure ends the Job, so no delay follows it.
    let listed = row..row + left.saturating_sub(1).min(LISTED_MAX);
    listed.map(|before| spoken(backoff_after(before + 1))).collect()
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

/// Returns the first nonzero exit code of a Pod's containers.
fn exit_code(pod: &Pod) -> Option<i32> {
    let ends = pod.status.container_statuses.iter().filter_map(|c| c.state.terminated.as_ref());
    ends.map(|ended| ended.exit_code).find(|code| *code != 0)
}

/// Returns a short status for a Job's Pod.
pub fn outcome(pod: &Pod) -> String {
    let state = pod_state(pod);
    match (pod.status.phase.as_str(), exit_code(pod)) {
        ("Succeeded", _) => t!("shared-view-completed").into(),
        (_, Some(code)) => format!("exit {code}"),
        _ if matches!(state.mark, StatusIcon::CrashLoop | StatusIcon::Pending) => state.word,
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
        assert_eq!(upcoming_delays(row, left).join(", "), want.unwrap_or_default());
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
