//! A Job's completions, the Pods that attempted each one, and when the next retry is due.

use api::batch::v1::Job;
use api::core::v1::Pod;
use api::object::Key;
use base::{BTreeMap, BTreeSet, Duration, Instant};
use i18n::t;
use protocol::model::job::{self as model, Phase};
use protocol::{Item, Kind, Model, Overflow, StatusIcon};

use crate::diagrams::DiagramContext;
use crate::diagrams::bounded::{dropped_item, has_problem, is_subject, listing, truncate};
use crate::diagrams::config::spoken;
use crate::item::{fact, of_deleted_pod, of_pod, plain, state};
use crate::memory::DELETED_POD_SHOWN;
use crate::status::pod_state;

/// The maximum number of attempts shown per completion.
const ATTEMPTS_MAX: usize = 12;
const INDEX: &str = "batch.kubernetes.io/job-completion-index";

/// A Pod of the Job.
#[derive(Clone, Copy)]
struct Attempt<'a> {
    pod: &'a Pod,
    /// Whether the Pod was deleted moments ago.
    is_deleted: bool,
}

impl Attempt<'_> {
    fn has_succeeded(self) -> bool {
        self.pod.status.phase == "Succeeded"
    }

    fn has_problem(self) -> bool {
        !self.is_deleted && has_problem(pod_state(self.pod).mark)
    }

    /// Returns whether another Pod has to do this Pod's work.
    fn needs_retry(self) -> bool {
        let is_leaving = self.is_deleted || self.pod.metadata.deletion_timestamp.is_some();
        self.pod.status.phase == "Failed" || (is_leaving && !self.has_succeeded())
    }
}

/// Returns the items for at most `most` completions of the Job `parent`, and for their Pods.
pub fn items(cx: &DiagramContext<'_>, parent: &Item, job: &model::Job, most: usize) -> Vec<Item> {
    let key = Key::new(parent.namespace.as_str(), parent.name.as_str());
    let attempts = attempts(cx, &key);
    let mut completions = by_completion(&attempts, job, most);
    truncate(
        &mut completions,
        most,
        |(_, own)| own.iter().any(|it| is_subject(cx.world, it.pod)),
        |(_, own)| own.last().is_some_and(|it| it.has_problem()),
    );

    let retry = if parent.is_terminating { None } else { next_retry(cx.now, job, &attempts) };
    // The Pods of a finished completion may have been deleted.
    let remaining = attempts.iter().filter(|attempt| attempt.has_succeeded()).count();
    let mut vanished = (job.succeeded as usize).saturating_sub(remaining);
    let succeeded_indexes = cx.world.get::<Job>(&key).map(|job| &job.status.completed_indexes);

    let existing = || attempts.iter().filter(|attempt| !attempt.is_deleted);
    let mut dropped = Overflow {
        hidden: existing().count() as u32,
        failing: existing().filter(|attempt| attempt.has_problem()).count() as u32,
        ..Overflow::default()
    };

    let mut items = Vec::new();
    for (number, own) in &completions {
        let has_vanished = if job.is_indexed {
            succeeded_indexes.is_some_and(|list| lists_index(list, *number))
        } else {
            vanished > 0
        };
        vanished = vanished.saturating_sub(usize::from(own.is_empty()));

        let mut completion = completion_item(&parent.key, *number, own, retry.as_deref());
        if own.is_empty() && has_vanished {
            completion.state = state(StatusIcon::Succeeded, t!("shared-view-completed"));
        }
        let parent = Some(completion.key.clone());
        items.push(completion);

        for (position, attempt) in own.iter().enumerate() {
            if position + ATTEMPTS_MAX < own.len() && !is_subject(cx.world, attempt.pod) {
                continue;
            }
            dropped.hidden -= u32::from(!attempt.is_deleted);
            dropped.failing -= u32::from(attempt.has_problem());
            items.push(Item { parent: parent.clone(), ..attempt_item(cx, own, position) });
        }
    }

    let table = listing("Pod", &key.namespace, &job.selector);
    items.extend(dropped_item(Some(&parent.key), dropped, table));
    items
}

/// Returns a Job's Pods, including those that were deleted moments ago, oldest first.
fn attempts<'a>(cx: &DiagramContext<'a>, key: &Key) -> Vec<Attempt<'a>> {
    let existing =
        cx.world.owned::<Job, Pod>(key).map(|(_, pod)| Attempt { pod, is_deleted: false });

    let uid = cx.world.get::<Job>(key).map(|job| &job.metadata.uid);
    let deleted = cx.world.memory.deleted_pods(cx.now, DELETED_POD_SHOWN);
    let deleted = deleted
        .filter(|(pod, _)| pod.metadata.owner_references.iter().any(|it| Some(&it.uid) == uid))
        .map(|(pod, _)| Attempt { pod, is_deleted: true });

    let mut attempts: Vec<Attempt<'a>> = existing.chain(deleted).collect();
    base::sort::by(&mut attempts, |a, b| {
        let a = &a.pod.metadata;
        let b = &b.pod.metadata;
        (a.creation_timestamp, &a.name).cmp(&(b.creation_timestamp, &b.name))
    });
    attempts
}

/// Groups attempts by their completion. In a NonIndexed Job, a Pod takes the first completion whose
/// Pod had failed before it was created, or else a new one. The first `most` completions are listed
/// even if they have no Pods.
fn by_completion<'a>(
    attempts: &[Attempt<'a>],
    job: &model::Job,
    most: usize,
) -> Vec<(usize, Vec<Attempt<'a>>)> {
    // A work queue starts no more Pods after the first has succeeded.
    let workers = if job.succeeded == 0 { job.parallelism } else { 0 };
    let expected = job.completions.unwrap_or(workers) as usize;
    let mut completions: BTreeMap<usize, Vec<Attempt<'a>>> =
        (0..expected.min(most)).map(|number| (number, Vec::new())).collect();

    let mut unused = 0..job.completions.map_or(usize::MAX, |all| all as usize);
    // The completions that wait for a retry, by the time of their failure.
    let mut open: BTreeSet<(Option<Instant>, usize)> = BTreeSet::new();
    for attempt in attempts {
        let meta = &attempt.pod.metadata;
        let created = meta.creation_timestamp.map(|at| at.instant());
        let is_retry = open.first().is_some_and(|(failed_at, _)| *failed_at < created);

        let index = meta.annotations.get(INDEX).and_then(|text| text.parse().ok());
        let number = index
            .or_else(|| if is_retry { None } else { unused.next() })
            .or_else(|| open.pop_first().map(|(_, number)| number))
            .unwrap_or(expected.saturating_sub(1));
        if attempt.needs_retry() {
            // The controller replaces a Pod as soon as it's terminating.
            let is_leaving = attempt.pod.metadata.deletion_timestamp.is_some();
            let failed_at = if is_leaving { created } else { ended(attempt.pod).or(created) };
            open.insert((failed_at, number));
        }
        completions.entry(number).or_default().push(*attempt);
    }
    completions.into_iter().collect()
}

/// Returns whether `completedIndexes`, such as `1,3-5`, includes an index.
fn lists_index(list: &str, index: usize) -> bool {
    list.split(',').any(|range| {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        let (Ok(first), Ok(last)) = (first.parse(), last.parse()) else { return false };
        (first..=last).contains(&index)
    })
}

fn completion_item(job: &str, number: usize, own: &[Attempt<'_>], retry: Option<&str>) -> Item {
    let status = match own.last() {
        None => state(StatusIcon::Plain, t!("shared-view-waiting")),
        Some(last) if last.has_succeeded() => {
            state(StatusIcon::Succeeded, t!("shared-view-completed"))
        }
        Some(last) if last.pod.status.phase == "Failed" => {
            state(StatusIcon::Failed, t!("shared-view-failed"))
        }
        Some(_) => state(StatusIcon::Creating, t!("shared-view-running")),
    };

    let retry = if status.mark == StatusIcon::Failed { retry } else { None };
    Item {
        parent: Some(job.into()),
        state: status,
        facts: retry.map(|when| fact("retry", when)).into_iter().collect(),
        rank: number as i64,
        model: Model::Completion(model::Completion { retry: retry.unwrap_or_default().into() }),
        ..plain(&format!("part/{job}/{number}"), Kind::Cell, &(number + 1).to_string())
    }
}

/// Returns the item for one of a completion's attempts.
fn attempt_item(cx: &DiagramContext<'_>, own: &[Attempt<'_>], position: usize) -> Item {
    let Attempt { pod, is_deleted } = own[position];
    let rank = position as i64;
    if is_deleted {
        return Item { rank, ..of_deleted_pod(cx.world, pod) };
    }

    let previous_end = position.checked_sub(1).and_then(|previous| ended(own[previous].pod));
    let created = pod.metadata.creation_timestamp.map(|at| at.instant());
    let waited = previous_end.zip(created).map(|(end, created)| spoken(created.since(end)));
    let exit_code = exit_code(pod);

    let mut item = of_pod(pod);
    item.facts.extend(waited.clone().map(|time| fact("waited", time)));
    item.facts.extend(exit_code.map(|code| fact("exitCode", code.to_string())));
    let model = Model::Attempt(model::Attempt { waited: waited.unwrap_or_default(), exit_code });
    Item { rank, model, ..item }
}

/// Formats the time until the next retry, if that is known. The backoff applies to the whole Job.
/// It starts at the latest failure, and a success resets it.
fn next_retry(now: Instant, job: &model::Job, attempts: &[Attempt<'_>]) -> Option<String> {
    let can_retry = job.phase == Phase::Running
        && job.parallelism > 0
        && job.failed <= job.retries_allowed
        && (job.completions.is_some() || job.succeeded == 0);
    if !can_retry || job.has_retries_per_index {
        return None;
    }

    let ends = |phase: &'static str| {
        let matching = attempts.iter().filter(move |attempt| attempt.pod.status.phase == phase);
        matching.filter_map(|attempt| ended(attempt.pod))
    };
    let last_success = ends("Succeeded").max();
    let failures = || ends("Failed").filter(|at| Some(*at) > last_success);

    let left = backoff_after(failures().count()).0 - now.since(failures().max()?).0;
    let seconds = Duration(left).as_secs_f64().ceil() as i64;
    (seconds > 0).then(|| t!("job-view-retry-in", time = spoken(Duration::secs(seconds))))
}

/// Returns the backoff delay after a number of consecutive failures. As in the Job controller, it
/// starts at 10 s and doubles up to 10 minutes.
fn backoff_after(failures: usize) -> Duration {
    const FIRST_SECS: i64 = 10;
    const SECS_MAX: i64 = 600;
    /// Keeps the shift from overflowing.
    const DOUBLINGS_MAX: usize = 10;

    let doublings = failures.saturating_sub(1).min(DOUBLINGS_MAX);
    Duration::secs((FIRST_SECS << doublings).min(SECS_MAX))
}

/// Returns the time at which the Pod's last container terminated.
fn ended(pod: &Pod) -> Option<Instant> {
    let ends =
        pod.status.container_statuses.iter().filter_map(|status| status.state.terminated.as_ref());
    ends.filter_map(|ended| ended.finished_at).map(|at| at.instant()).max()
}

/// Returns the first nonzero exit code of a Pod's containers.
fn exit_code(pod: &Pod) -> Option<i32> {
    let ends =
        pod.status.container_statuses.iter().filter_map(|status| status.state.terminated.as_ref());
    ends.map(|ended| ended.exit_code).find(|code| *code != 0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backoff_doubles_with_each_consecutive_failure() {
        let seconds = [1, 2, 3, 9].map(|failures| backoff_after(failures).as_secs());
        assert_eq!(seconds, [10, 20, 40, 600]);
    }

    #[test]
    fn completed_indexes_include_ranges() {
        let listed: Vec<usize> = (0..8).filter(|index| lists_index("1,3-5", *index)).collect();
        assert_eq!(listed, [1, 3, 4, 5]);
        assert!(!lists_index("", 0));
    }
}
