//! The CronJob diagram: the Jobs that a CronJob created, its delayed or skipped runs, and the next.

pub mod handles;
pub mod wording;

use api::batch::v1::{CronJob, Job};
use api::object::Key;
use base::Instant;
use diagnosis::verdict::{CronJobVerdict, Gap, JobState, Run};
use i18n::t;
use protocol::model::cronjob::{self as model, Outcome};
use protocol::{Item, Kind, Listing, Model, State, StatusIcon};

use super::bounded::{dropped_item, is_subject, listing, truncate};
use super::{DiagramContent, DiagramContext, job};
use crate::changes::micros;
use crate::item::{fact, of_object, plain, state};
use crate::verdicts;
use wording::{clock, countdown, describe_schedule, format_duration, time_label};

/// The maximum number of Jobs shown, and of completions per Job.
const JOBS_MAX: usize = 24;
const COMPLETIONS_MAX: usize = 24;
/// Kubernetes' defaults for the number of finished Jobs that a CronJob keeps.
const SUCCESSFUL_HISTORY_DEFAULT: i32 = 3;
const FAILED_HISTORY_DEFAULT: i32 = 1;

/// Builds the items and summary of the CronJob diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let key = &cx.about.key;
    let subject = cx.world.object("CronJob", key);
    let verdict = subject.and_then(|subject| CronJobVerdict::of(cx.world, subject, cx.now));
    let (Some(cron), Some(verdict)) = (cx.world.get::<CronJob>(key), verdict) else {
        return DiagramContent::default();
    };
    let answer = verdicts::cron_job(&verdict, cx.now);
    let CronJobVerdict { runs, gaps, next, .. } = verdict;

    let head = head(cx, cron, next);
    let parent = head.key.clone();
    let mut items = vec![head];

    let has_subject = |run: &&Run| {
        let job = run.job.subject.resource();
        let key = Key::of(run.job.subject.meta());
        let mut pods = cx.world.owned::<Job, api::core::v1::Pod>(&key);
        is_subject(cx.world, job) || pods.any(|(_, pod)| is_subject(cx.world, pod))
    };
    let has_failed = |run: &&Run| matches!(run.job.state, JobState::Failed { .. });
    let mut runs: Vec<&Run> = runs.iter().collect();
    let dropped = truncate(&mut runs, JOBS_MAX, has_subject, has_failed);
    items.extend(runs.iter().flat_map(|run| run_items(cx, run, &parent)));
    let table = Listing { filter: key.name.to_string(), ..listing("Job", &key.namespace, "") };
    items.extend(dropped_item(Some(&parent), dropped, table));

    let past = gaps.iter().map(|(at, gap)| time_item(cx, *at, Some(*gap)));
    let times = past.chain(next.map(|next| time_item(cx, next, None)));
    items.extend(times.map(|time| Item { parent: Some(parent.clone()), ..time }));
    DiagramContent { items, answer, ..DiagramContent::default() }
}

fn head(cx: &DiagramContext<'_>, cron: &CronJob, next: Option<Instant>) -> Item {
    let spec = &cron.spec;
    // A schedule that never fires isn't described.
    let description = if next.is_some() {
        describe_schedule(&spec.schedule, spec.time_zone.as_deref())
    } else {
        None
    };
    let model = model::CronJob {
        schedule: spec.schedule.to_string(),
        description: description.unwrap_or_default(),
        is_suspended: spec.suspend == Some(true),
        countdown: next.map(|next| countdown(next.since(cx.now))).unwrap_or_default(),
        created: cron.metadata.creation_timestamp.map_or(0, |at| micros(at.instant())),
        now: micros(cx.now),
    };

    let history = t!(
        "cronjob-view-history",
        succeeded = spec.successful_jobs_history_limit.unwrap_or(SUCCESSFUL_HISTORY_DEFAULT),
        failed = spec.failed_jobs_history_limit.unwrap_or(FAILED_HISTORY_DEFAULT)
    );
    let mut facts = vec![
        fact("schedule", spec.schedule.as_str()),
        fact("concurrencyPolicy", spec.concurrency_policy.as_str()),
        fact("history", history),
    ];
    facts.extend(spec.time_zone.as_deref().map(|zone| fact("timeZone", zone)));

    Item {
        facts,
        handles: handles::of_cronjob(cx.world, &cx.about.key, &model),
        model: Model::CronJob(Box::new(model)),
        ..of_object(cron, &cx.about.key)
    }
}

/// Returns the items for a Job, its completions and their Pods.
fn run_items(cx: &DiagramContext<'_>, run: &Run, parent: &str) -> Vec<Item> {
    let Some(job) = run.job.subject.get::<Job>() else { return Vec::new() };
    let progress = job::describe(cx, job, &run.job);
    let mut item = job::item(job, &Key::of(&job.metadata), &progress);
    item.parent = Some(parent.into());
    let duration = run.ended.map(|end| format_duration(end.since(run.begun)));
    item.facts.extend(duration.map(|duration| fact("duration", duration)));
    let children = job::completions::items(cx, &item, &progress, COMPLETIONS_MAX);

    let (at, outcome) = match run.due {
        Some(due) => (due, Outcome::Scheduled(progress)),
        None => (run.begun, Outcome::Manual(progress)),
    };
    let run = model::Run { at: micros(at), time: time_label(at, cx.now), outcome };
    item.model = Model::CronRun(Box::new(run));
    std::iter::once(item).chain(children).collect()
}

/// Returns the item for a past time without a Job, or without a `gap`, for the next time.
fn time_item(cx: &DiagramContext<'_>, at: Instant, gap: Option<Gap>) -> Item {
    let skipped = || state(StatusIcon::Off, t!("cronjob-view-skipped"));
    let (status, note) = match gap {
        None => (state(StatusIcon::Plain, t!("cronjob-view-next")), ""),
        Some(Gap::Waiting) => (
            state(StatusIcon::Pending, t!("cronjob-view-waiting")),
            t!("cronjob-view-previous-running"),
        ),
        Some(Gap::Forbidden) => (skipped(), t!("cronjob-view-previous-was-running")),
        Some(Gap::Suspended) => (skipped(), t!("cronjob-view-was-suspended")),
        Some(Gap::Missed) => (state(StatusIcon::Off, t!("cronjob-view-no-job")), ""),
    };

    let outcome = if gap.is_some() { Outcome::NoJob } else { Outcome::Upcoming };
    let run = model::Run { at: micros(at), time: time_label(at, cx.now), outcome };
    let key = format!("firing/cronjob/{}/{}", cx.about.key, run.at);
    Item {
        state: State { note: note.into(), ..status },
        model: Model::CronRun(Box::new(run)),
        ..plain(&key, Kind::Cell, &clock(at))
    }
}
