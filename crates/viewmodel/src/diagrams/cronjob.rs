//! The CronJob diagram: a timeline of scheduled runs, the Jobs that they created, and delayed or
//! skipped runs.

use api::batch::v1::{CronJob, Job};
use api::core::v1::Pod;
use api::cron::Schedule;
use api::object::Key;
use api::time::Time;
use base::{Duration, Instant};
use i18n::t;
use protocol::{Answer, Item, Kind, StatusIcon, TimeRange};

use super::job::outcome;
use super::{DiagramContent, DiagramContext, help, in_namespace, marked};
use crate::changes::micros;
use crate::item::{fact, of_object, plain, state};
use crate::world::World;

/// The number of scheduled times on the timeline.
const SCHEDULED_TIMES: usize = 6;
/// The maximum number of Jobs shown.
const JOBS_MAX: usize = 24;
/// The annotation that holds the time a Job was scheduled for. The Job may have started much later.
const SCHEDULED: &str = "batch.kubernetes.io/cronjob-scheduled-timestamp";

/// Builds the items and summary of the CronJob diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let (world, key, now) = (cx.world, &cx.about.key, cx.now);
    let Some(cron) = world.get::<CronJob>(key) else { return DiagramContent::default() };
    let mut head = of_object(cron, key);
    let forbids = cron.spec.concurrency_policy == "Forbid";
    head.facts = vec![
        fact("schedule", cron.spec.schedule.as_str()),
        fact("summary", {
            let policy = format!("concurrencyPolicy: {}", cron.spec.concurrency_policy);
            match describe_schedule(&cron.spec.schedule) {
                Some(when) => format!("{when}, {policy}"),
                None => policy,
            }
        }),
        fact(
            "history",
            t!(
                "cronjob-view-history",
                succeeded = cron.spec.successful_jobs_history_limit.unwrap_or(3),
                failed = cron.spec.failed_jobs_history_limit.unwrap_or(1)
            ),
        ),
    ];
    let zone = cron.spec.time_zone.as_ref();
    let Ok(schedule) = api::cron::of(&cron.spec.schedule, zone) else {
        return DiagramContent {
            items: vec![head],
            answer: marked(StatusIcon::Failed, t!("cronjob-view-invalid")),
            ..DiagramContent::default()
        };
    };
    let Some(next) = schedule.next(now) else {
        return DiagramContent {
            items: vec![head],
            answer: marked(StatusIcon::Plain, t!("cronjob-view-never")),
            ..DiagramContent::default()
        };
    };
    let span = schedule.next(next).map_or(Duration::secs(3_600), |after| after.since(next));
    let from = Instant(next.0 - span.0.saturating_mul(SCHEDULED_TIMES as i64 - 1));
    let to = Instant(next.0 + span.0);
    let time_range = |from: Instant, to: Option<Instant>, mark: StatusIcon, word: String| {
        TimeRange { from: micros(from), to: to.map(micros), mark, word }
    };
    head.spans = vec![
        time_range(from, Some(to), StatusIcon::Plain, String::new()),
        time_range(now, None, StatusIcon::Plain, clock(now, true)),
    ];
    let parent_key = head.key.clone();
    let mut items = Vec::new();
    let mut runs: Vec<(Instant, Instant)> = Vec::new();
    let mut fired: Vec<Instant> = Vec::new();
    let mut newest: Vec<_> = world.owned::<CronJob, Job>(key).collect();
    base::sort::by_key(&mut newest, |(_, job)| std::cmp::Reverse(job.metadata.creation_timestamp));
    for (name, job) in newest.into_iter().take(JOBS_MAX) {
        let begun = job.metadata.creation_timestamp.map_or(now, Time::instant);
        let failed =
            job.status.conditions.iter().find(|c| c.type_ == "Failed" && c.status == "True");
        let ended = job.status.completion_time.or(failed.and_then(|c| c.last_transition_time));
        let ended = ended.map(Time::instant);
        runs.push((begun, ended.unwrap_or(now)));
        let made_for = job.metadata.annotations.get(SCHEDULED).map(|at| Time::parse(at));
        fired.extend(made_for.and_then(Result::ok).map(Time::instant));
        if begun < from {
            continue;
        }
        let took = ended.unwrap_or(now).since(begun);
        let (mark, word) = match (failed.is_some(), ended) {
            (true, _) => (StatusIcon::Failed, failure_status(world, name)),
            (_, None) => (StatusIcon::Creating, t!("shared-view-running").into()),
            // The Job delayed the next run.
            _ if forbids && took > span => {
                (StatusIcon::Succeeded, t!("cronjob-view-too-long", time = format_duration(took)))
            }
            _ => (StatusIcon::Succeeded, format_duration(took)),
        };
        let mut item = of_object(job, name);
        item.state = state(mark, word.as_str());
        item.spans = vec![time_range(begun, ended, mark, word)];
        item.parent = Some(parent_key.clone());
        items.push(item);
    }
    let created = cron.metadata.creation_timestamp.map_or(from, Time::instant);
    let suspended = cron.spec.suspend == Some(true);
    let is_busy = forbids && runs.iter().any(|(_, ended)| *ended == now);
    let last_fired = cron.status.last_schedule_time.map(Time::instant);
    let mut skipped = None;
    for at in scheduled_times(&schedule, from, to) {
        if fired.contains(&at) {
            continue;
        }
        let is_gone = last_fired == Some(at);
        let busy =
            forbids && !is_gone && runs.iter().any(|(begun, ended)| *begun < at && *ended > at);
        // The controller starts the most recent missed run, unless `startingDeadlineSeconds` has
        // passed.
        let deadline = cron.spec.starting_deadline_seconds;
        let in_time = deadline.is_none_or(|seconds| now.since(at).as_secs() <= seconds);
        let waits = busy && is_busy && in_time && !suspended && schedule.next(at) == Some(next);
        let (mark, word, why) = match () {
            () if at >= next => (StatusIcon::Plain, t!("cronjob-view-next"), ""),
            () if at < created => continue,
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
        if at >= next && at > next {
            continue;
        }
        if busy && !waits {
            skipped = Some(at);
        }
        let mut item =
            plain(&format!("firing/{parent_key}/{}", micros(at)), Kind::Cell, &clock(at, false));
        item.parent = Some(parent_key.clone());
        item.state = state(mark, word);
        item.state.note = why.into();
        item.spans = vec![time_range(at, None, mark, clock(at, false))];
        items.push(item);
    }
    items.insert(0, head);
    let answer = answer(cron, cx, next.since(now), skipped, &items);
    DiagramContent { items, answer, ..DiagramContent::default() }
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

/// Formats the time of day as `HH:MM`, or as `HH:MM:SS` if `seconds` is set.
fn clock(at: Instant, seconds: bool) -> String {
    let day = at.unix_seconds().rem_euclid(86_400);
    let (hours, minutes) = (day / 3_600, day / 60 % 60);
    if seconds {
        format!("{hours:02}:{minutes:02}:{:02}", day % 60)
    } else {
        format!("{hours:02}:{minutes:02}")
    }
}

fn answer(
    cron: &CronJob,
    cx: &DiagramContext<'_>,
    until: Duration,
    skipped: Option<Instant>,
    items: &[Item],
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
        let text = t!("cronjob-view-run-skipped", time = clock(at, false), next);
        let mut answer = marked(StatusIcon::NotReady, text);
        let allow = r#"'{"spec":{"concurrencyPolicy":"Allow"}}'"#;
        let line = format!("kubectl patch cronjob {name} -p {allow}{place}");
        answer.help.push(help(t!("cronjob-view-allow"), line));
        return answer;
    }
    let is_delayed =
        |item: &&Item| item.kind == Kind::Cell && item.state.mark == StatusIcon::Pending;
    if let Some(firing) = items.iter().find(is_delayed) {
        let text = t!("cronjob-view-run-waits", time = firing.name);
        return marked(StatusIcon::Pending, text);
    }
    let last = items.iter().find(|item| item.kind == Kind::Job);
    match last.map(|job| job.state.mark) {
        Some(StatusIcon::Failed) => {
            let job = last.map_or("", |job| job.name.as_str());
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
