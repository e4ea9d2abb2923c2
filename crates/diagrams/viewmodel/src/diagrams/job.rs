//! The Job diagram: a Job's completions, and its failures against `backoffLimit`.

pub mod completions;

use api::batch::v1::Job;
use api::core::v1::Pod;
use api::object::Key;
use diagnosis::verdict::{JobState, JobVerdict};
use i18n::t;
use protocol::model::job::{self as model, Phase};
use protocol::{Gauge, Handle, HandleKind, Item, Model, StatusIcon, Step};

use super::bounded::{count, selector_text};
use super::{DiagramContent, DiagramContext};
use crate::handles::Target;
use crate::item::{fact, of_object, state};
use crate::verdicts;

/// The maximum number of completions shown.
const COMPLETIONS_MAX: usize = 200;
const DEFAULT_BACKOFF_LIMIT: i32 = 6;

/// Builds the items and summary of the Job diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let key = &cx.about.key;
    let verdict = cx.world.object("Job", key).and_then(|job| JobVerdict::of(cx.world, job));
    let (Some(job), Some(verdict)) = (cx.world.get::<Job>(key), verdict) else {
        return DiagramContent::default();
    };
    let model = describe(cx, job, &verdict);
    let answer = verdicts::job(cx.world, &verdict);

    let head = Item { handles: parallelism_handles(key, &model).into(), ..item(job, key, &model) };
    let children = completions::items(cx, &head, &model, COMPLETIONS_MAX);
    let mut items = vec![Item { model: Model::Job(Box::new(model)), ..head }];
    items.extend(children);
    DiagramContent { items, answer, ..DiagramContent::default() }
}

/// Returns a Job's view model.
pub fn describe(cx: &DiagramContext<'_>, job: &Job, verdict: &JobVerdict) -> model::Job {
    let spec = &job.spec;
    let phase = match verdict.state {
        JobState::Failed { .. } => Phase::Failed,
        JobState::Complete => Phase::Complete,
        JobState::Suspended => Phase::Suspended,
        JobState::Deleting
        | JobState::NoParallelism
        | JobState::NotObserved
        | JobState::Blocked { .. }
        | JobState::Running
        | JobState::Waiting => Phase::Running,
    };

    let key = Key::of(&job.metadata);
    let pods = cx.world.owned::<Job, Pod>(&key).map(|(_, pod)| pod);
    let unfinished = pods.filter(|pod| matches!(pod.status.phase.as_str(), "Pending" | "Running"));
    let containers = unfinished.flat_map(|pod| &pod.status.container_statuses);
    let retries = spec.backoff_limit_per_index.or(spec.backoff_limit);

    model::Job {
        completions: verdict.completions,
        parallelism: count(spec.parallelism.unwrap_or(1)),
        succeeded: verdict.succeeded,
        failed: count(job.status.failed),
        restarts: containers.map(|container| count(container.restart_count)).sum(),
        retries_allowed: count(retries.unwrap_or(DEFAULT_BACKOFF_LIMIT)),
        has_retries_per_index: spec.backoff_limit_per_index.is_some(),
        is_indexed: spec.completion_mode.as_deref() == Some("Indexed"),
        phase,
        selector: selector_text(spec.selector.as_deref()),
    }
}

/// Returns a Job's item, without its model.
pub fn item(job: &Job, key: &Key, model: &model::Job) -> Item {
    let status = match model.phase {
        Phase::Running => state(StatusIcon::Creating, "Running"),
        Phase::Suspended => state(StatusIcon::Plain, "Suspended"),
        Phase::Complete => state(StatusIcon::Succeeded, "Complete"),
        Phase::Failed => state(StatusIcon::Failed, "Failed"),
    };

    let limit = if model.has_retries_per_index { "backoffLimitPerIndex" } else { "backoffLimit" };
    let mut facts =
        Vec::from_iter(model.completions.map(|all| fact("completions", all.to_string())));
    facts.extend([
        fact("parallelism", model.parallelism.to_string()),
        fact("failed", model.failed.to_string()),
        fact(limit, model.retries_allowed.to_string()),
    ]);

    let gauge = model.completions.map(|total| Gauge {
        name: "done".into(),
        value: model.succeeded.into(),
        max: total.into(),
        text: t!("shared-view-ratio", count = model.succeeded, total),
    });
    Item { state: status, facts, gauges: Vec::from_iter(gauge), ..of_object(job, key) }
}

fn parallelism_handles(key: &Key, model: &model::Job) -> [Handle; 2] {
    let has_finished = matches!(model.phase, Phase::Complete | Phase::Failed);
    let patch = |step: Step, label: String, parallelism: u32| {
        let body = format!(r#"{{"spec":{{"parallelism":{parallelism}}}}}"#);
        let target = Target { resource: "job", key };
        let handle = target.patch(HandleKind::Parallelism(step), label, &body);
        handle.unless(has_finished.then_some(t!("handle-job-finished")))
    };

    let name = &key.name;
    let current = model.parallelism;
    let lower = patch(Step::Down, t!("handle-lower-parallelism", name), current.saturating_sub(1));
    let higher = patch(Step::Up, t!("handle-raise-parallelism", name), current + 1);
    [lower.unless((current == 0).then_some(t!("handle-no-parallelism"))), higher]
}
