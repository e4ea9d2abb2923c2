//! The CronJob diagram: a timeline of scheduled runs, the Jobs that they created, and delayed or
//! skipped runs.

use api::batch::v1::{CronJob, Job};
use api::core::v1::Pod;
use api::cron::Schedule;
use api::object::Key;
use api::time::Time;
use base::{Duration, Instant};
use i18n::t;
use protocol::model::cronjob as model;
use protocol::{Answer, Item, Kind, Listing, Model, StatusIcon};

use super::job::outcome;
use super::limit::{listing, overflow_item, truncate};
use super::{DiagramContent, DiagramContext, help, in_namespace, marked};
use crate::changes::micros;
use crate::item::{fact, of_object, plain, state};
use crate::world::World;

/// The number of scheduled times on the timeline.
const SCHEDULED_TIMES: usize = 6;
/// The maximum number of Jobs shown.
const JOBS_MAX: usize = 60;
/// The annotation that holds the time a Job was scheduled for. The Job may have started much later.
const SCHEDULED: &str = "batch.kubernetes.io/cronjob-scheduled-timestamp";

/// A Job of the CronJob.
struct Run<'a> {
    key: &'a Key,
    job: &'a Job,
    begun: Instant,
    ended: Option<Instant>,
    failed: bool,
    /// The time that it was scheduled for.
    due: Option<Instant>,
}

/// Builds the items and summary of the CronJob diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let (world, key, now) = (cx.world, &cx.about.key, cx.now);
    let Some(cron) = world.get::<CronJob>(key) else { return DiagramContent::default() };
    let unscheduled = |answer: Answer| DiagramContent {
        items: vec![head(cx, cron, None)],
        answer,
        ..DiagramContent::default()
    };
    let Ok(schedule) = api::cron::of(&cron.spec.schedule, cron.spec.time_zone.as_ref()) else {
        return unscheduled(marked(StatusIcon::Failed, t!("cronjob-view-invalid")));
    };
    let Some(next) = schedule.next(now) else {
        return unscheduled(marked(StatusIcon::Plain, t!("cronjob-view-never")));
    };
    let span = schedule.next(next).map_or(Duration::secs(3_600), |after| after.since(next));
    let from = Instant(next.0 - span.0.saturating_mul(SCHEDULED_TIMES as i64 - 1)).min(now);
    let head = head(cx, cron, Some((from, Instant(next.0 + span.0))));
    let mut runs: Vec<Run<'_>> =
        world.owned::<CronJob, Job>(key).map(|(key, job)| Run::of(key, job, now)).collect();
    base::sort::by_key(&mut runs, |run| std::cmp::Reverse(run.begun));
    let (times, skipped) = times_without_jobs(cx, cron, &schedule, &runs, (from, next));
    let answer = answer(cron, cx, next.since(now), skipped, &times, runs.first());
    let dropped = truncate(&mut runs, JOBS_MAX, |run| run.failed);
    let too_long = (cron.spec.concurrency_policy == "Forbid").then_some(span);
    let children = runs.iter().map(|run| run.item(cx, too_long)).chain(times);
    let mut items = vec![head.clone()];
    items.extend(children.map(|item| Item { parent: Some(head.key.clone()), ..item }));
    let all = Listing { filter: key.name.to_string(), ..listing("Job", &key.namespace, "") };
    items.extend(overflow_item(Some(&head.key), dropped, all));
    DiagramContent { items, answer, ..DiagramContent::default() }
}

/// Returns the CronJob's item. `range` is the start and end of its timeline.
fn head(cx: &DiagramContext<'_>, cron: &CronJob, range: Option<(Instant, Instant)>) -> Item {
    let spec = &cron.spec;
    let policy = format!("concurrencyPolicy: {}", spec.concurrency_policy);
    let (from, to) = range.map_or((0, 0), |(from, to)| (micros(from), micros(to)));
    let model = model::CronJob {
        schedule: spec.schedule.to_string(),
        summary: match describe_schedule(&spec.schedule) {
            Some(when) => format!("{when}, {policy}"),
            None => policy,
        },
        history: t!(
            "cronjob-view-history",
            succeeded = spec.successful_jobs_history_limit.unwrap_or(3),
            failed = spec.failed_jobs_history_limit.unwrap_or(1)
        ),
        from,
        to,
        now: micros(cx.now),
    };
    let facts =
        [("schedule", &model.schedule), ("summary", &model.summary), ("history", &model.history)];
    let facts = facts.map(|(name, value)| fact(name, value.as_str())).to_vec();
    Item { facts, model: Model::CronJob(Box::new(model)), ..of_object(cron, &cx.about.key) }
}

impl<'a> Run<'a> {
    fn of(key: &'a Key, job: &'a Job, now: Instant) -> Run<'a> {
        let failed =
            job.status.conditions.iter().find(|c| c.type_ == "Failed" && c.status == "True");
        let ended = job.status.completion_time.or(failed.and_then(|c| c.last_transition_time));
        let due = job.metadata.annotations.get(SCHEDULED).and_then(|at| Time::parse(at).ok());
        Run {
            key,
            job,
            begun: job.metadata.creation_timestamp.map_or(now, Time::instant),
            ended: ended.map(Time::instant),
            failed: failed.is_some(),
            due: due.map(Time::instant),
        }
    }

    /// Returns the Job's item. A Job that takes longer than `too_long` delays the next run.
    fn item(&self, cx: &DiagramContext<'_>, too_long: Option<Duration>) -> Item {
        let end = self.ended.unwrap_or(cx.now);
        let took = end.since(self.begun);
        let status = match self.ended {
            _ if self.failed => state(StatusIcon::Failed, failure_status(cx.world, self.key)),
            None => state(StatusIcon::Creating, t!("shared-view-running")),
            _ if too_long.is_some_and(|most| took > most) => state(
                StatusIcon::Succeeded,
                t!("cronjob-view-too-long", time = format_duration(took)),
            ),
            _ => state(StatusIcon::Succeeded, format_duration(took)),
        };
        let model = Model::CronRun(model::Run { from: micros(self.begun), to: micros(end) });
        Item { state: status, model, ..of_object(self.job, self.key) }
    }
}

/// Returns an item for each scheduled time from `from` to `next` that has no Job, and the latest
/// time that `concurrencyPolicy` skipped.
fn times_without_jobs(
    cx: &DiagramContext<'_>,
    cron: &CronJob,
    schedule: &Schedule,
    runs: &[Run<'_>],
    (from, next): (Instant, Instant),
) -> (Vec<Item>, Option<Instant>) {
    let forbids = cron.spec.concurrency_policy == "Forbid";
    let created = cron.metadata.creation_timestamp.map_or(from, Time::instant);
    let suspended = cron.spec.suspend == Some(true);
    let is_busy = forbids && runs.iter().any(|run| run.ended.is_none());
    let last_fired = cron.status.last_schedule_time.map(Time::instant);
    let (mut items, mut skipped) = (Vec::new(), None);
    for at in scheduled_times(schedule, from, next) {
        if at < created || runs.iter().any(|run| run.due == Some(at)) {
            continue;
        }
        let overlaps = |run: &Run<'_>| run.begun < at && run.ended.unwrap_or(cx.now) > at;
        let busy = forbids && last_fired != Some(at) && runs.iter().any(overlaps);
        // The controller starts the most recent missed run, unless `startingDeadlineSeconds` has
        // passed.
        let deadline = cron.spec.starting_deadline_seconds;
        let in_time = deadline.is_none_or(|seconds| cx.now.since(at).as_secs() <= seconds);
        let waits = busy && is_busy && in_time && !suspended && schedule.next(at) == Some(next);
        let (mark, word, why) = match () {
            () if at == next => (StatusIcon::Plain, t!("cronjob-view-next"), ""),
            () if waits => (
                StatusIcon::Pending,
                t!("shared-view-waiting"),
                t!("cronjob-view-previous-running"),
            ),
            () if busy => (
                StatusIcon::Off,
                t!("cronjob-view-skipped"),
                t!("cronjob-view-previous-was-running"),
            ),
            () if suspended => {
                (StatusIcon::Off, t!("cronjob-view-skipped"), t!("cronjob-view-was-suspended"))
            }
            () => (StatusIcon::Off, t!("cronjob-view-no-job"), t!("cronjob-view-no-job-why")),
        };
        if busy && !waits {
            skipped = Some(at);
        }
        let key = format!("firing/cronjob/{}/{}", cx.about.key, micros(at));
        items.push(Item {
            state: protocol::State { note: why.into(), ..state(mark, word) },
            model: Model::CronRun(model::Run { from: micros(at), to: micros(at) }),
            ..plain(&key, Kind::Cell, &clock(at))
        });
    }
    (items, skipped)
}

/// Returns how a failed Job's last Pod ended, or a generic status if its Pods are gone.
fn failure_status(world: &World, job: &Key) -> String {
    let pods = world.owned::<Job, Pod>(job).map(|(_, pod)| outcome(pod));
    pods.last().unwrap_or_else(|| t!("shared-view-failed").into())
}

/// Describes a simple cron schedule in words. Returns `None` for any other schedule.
fn describe_schedule(schedule: &str) -> Option<String> {
    let fields: Vec<&str> = schedule.split_whitespace().collect();
    let number = |text: &str| text.parse::<u8>().ok();
    match fields.as_slice() {
        ["@hourly"] | ["0", "*", "*", "*", "*"] => Some(t!("cronjob-view-hourly").into()),
        ["*", "*", "*", "*", "*"] => Some(t!("cronjob-view-every-minute").into()),
        [step, "*", "*", "*", "*"] => {
            let step = number(step.strip_prefix("*/")?)?;
            (step > 1 && 60 % step == 0).then(|| t!("cronjob-view-every-minutes", step))
        }
        [minute, hour, "*", "*", "*"] => {
            let time = format!("{:02}:{:02}", number(hour)?, number(minute)?);
            Some(t!("cronjob-view-daily", time))
        }
        _ => None,
    }
}

/// Returns the scheduled times between `from` and `to`, inclusive.
fn scheduled_times(
    schedule: &Schedule,
    from: Instant,
    to: Instant,
) -> impl Iterator<Item = Instant> {
    let before = Instant(from.0 - 1_000_000);
    let mut at = schedule.next(before);
    let next = std::iter::from_fn(move || {
        let now = at?;
        at = schedule.next(now);
        Some(now)
    });
    next.take_while(move |at| *at <= to).take(4 * SCHEDULED_TIMES)
}

/// Formats a duration with a unit, so that it can't be mistaken for a time of day.
fn format_duration(time: Duration) -> String {
    match time.as_secs_f64().max(0.0) as u64 {
        seconds @ ..120 => format!("{seconds} s"),
        seconds @ ..7_200 => format!("{} min", (seconds + 30) / 60),
        seconds => format!("{} h", (seconds + 1_800) / 3_600),
    }
}

/// Formats the time of day as `HH:MM`.
fn clock(at: Instant) -> String {
    let day = at.unix_seconds().rem_euclid(86_400);
    format!("{:02}:{:02}", day / 3_600, day / 60 % 60)
}

fn answer(
    cron: &CronJob,
    cx: &DiagramContext<'_>,
    until: Duration,
    skipped: Option<Instant>,
    times: &[Item],
    last: Option<&Run<'_>>,
) -> Answer {
    let (name, place) = (&cx.about.key.name, in_namespace(&cx.about.key.namespace));
    if cron.spec.suspend == Some(true) {
        let line =
            format!("kubectl patch cronjob/{name} -p '{{\"spec\":{{\"suspend\":false}}}}'{place}");
        let mut answer = marked(StatusIcon::Pending, t!("cronjob-view-suspended", name));
        answer.help.push(help(t!("cronjob-view-resume"), line));
        return answer;
    }
    let next = t!("cronjob-view-next-run", time = format_duration(until));
    if let Some(at) = skipped {
        let text = t!("cronjob-view-run-skipped", time = clock(at), next);
        let mut answer = marked(StatusIcon::NotReady, text);
        let allow = r#"'{"spec":{"concurrencyPolicy":"Allow"}}'"#;
        let line = format!("kubectl patch cronjob {name} -p {allow}{place}");
        answer.help.push(help(t!("cronjob-view-allow"), line));
        return answer;
    }
    if let Some(firing) = times.iter().find(|time| time.state.mark == StatusIcon::Pending) {
        let text = t!("cronjob-view-run-waits", time = firing.name);
        return marked(StatusIcon::Pending, text);
    }
    match last {
        Some(run) if run.failed => {
            let job = &run.key.name;
            let mut answer = marked(StatusIcon::Failed, t!("cronjob-view-last-failed", next));
            answer
                .help
                .push(help(t!("shared-view-show-logs"), format!("kubectl logs job/{job}{place}")));
            answer
        }
        _ => marked(StatusIcon::Plain, next),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(schedule: &str, want: Option<&str>) {
        assert_eq!(describe_schedule(schedule).as_deref(), want);
    }

    #[test]
    fn describes_simple_schedules() {
        check("*/5 * * * *", Some("every 5 minutes"));
        check("0 * * * *", Some("every hour"));
        check("30 7 * * *", Some("every day at 07:30"));
    }
    #[test]
    fn does_not_describe_complex_schedules() {
        check("*/7 * * * *", None);
        check("0 7 * * 1-5", None);
        check("0,30 7 * * *", None);
        check("", None);
    }
}
