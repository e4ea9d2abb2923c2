//! Explanations for Deployments, ReplicaSets, StatefulSets, DaemonSets, Jobs, CronJobs and HPAs.

use api::Object;
use api::apps::v1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use api::autoscaling::v2::HorizontalPodAutoscaler;
use api::batch::v1::{CronJob, Job};
use api::object::Key;
use i18n::t;
use protocol::{Answer, Kind, StatusIcon};

use super::pod::{Workload, patch};
use super::{help, owner, pod, refused, says, sentence};
use crate::inspect::Source;
use crate::item::short_name;
use crate::status::pod_state;

/// A workload's desired, current, ready and updated replicas.
struct ReplicaCounts {
    wanted: usize,
    current: usize,
    ready: usize,
    /// The replicas of the newest revision.
    updated: usize,
}

/// Explains a workload's state. Returns `None` for other kinds.
pub fn of(object: &Object, source: &dyn Source) -> Option<Answer> {
    let number = |n: i32| n.max(0) as usize;
    if let Some(deployment) = object.get::<Deployment>() {
        let (spec, status) = (&deployment.spec, &deployment.status);
        let numbers = ReplicaCounts {
            wanted: number(spec.replicas.unwrap_or(1)),
            current: number(status.replicas),
            ready: number(status.ready_replicas),
            updated: number(status.updated_replicas),
        };
        let workload = Workload::named(object);
        if spec.paused && numbers.updated < numbers.wanted {
            let line = workload.command("rollout resume", "");
            let text = t!("why-workload-paused");
            return Some(Answer {
                help: vec![help(t!("why-workload-resume-rollout"), line)],
                ..says(StatusIcon::Pending, text)
            });
        }
        let refusal =
            status.conditions.iter().find(|c| c.type_ == "ReplicaFailure" && c.status == "True");
        let refusal = refusal.map(|condition| condition.message.as_str());
        return Some(replicas(object, &numbers, refusal, source));
    }
    if let Some(set) = object.get::<ReplicaSet>() {
        let wanted = number(set.spec.replicas.unwrap_or(1));
        if wanted == 0 && owner(set, "Deployment").is_some() {
            let text = t!("why-workload-old-revision");
            return Some(says(StatusIcon::Plain, text));
        }
        let (current, ready) = (number(set.status.replicas), number(set.status.ready_replicas));
        let refusal = set
            .status
            .conditions
            .iter()
            .find(|c| c.type_ == "ReplicaFailure" && c.status == "True");
        let refusal = refusal.map(|condition| condition.message.as_str());
        return Some(replicas(
            object,
            &ReplicaCounts { wanted, current, ready, updated: current },
            refusal,
            source,
        ));
    }
    if let Some(set) = object.get::<StatefulSet>() {
        let wanted = number(set.spec.replicas.unwrap_or(1));
        let (current, ready) = (number(set.status.replicas), number(set.status.ready_replicas));
        return Some(replicas(
            object,
            &ReplicaCounts { wanted, current, ready, updated: current },
            None,
            source,
        ));
    }
    if let Some(set) = object.get::<DaemonSet>() {
        let status = &set.status;
        let wanted = number(status.desired_number_scheduled);
        if wanted == 0 {
            return Some(says(StatusIcon::NotReady, t!("why-workload-no-eligible-nodes")));
        }
        let (current, ready) =
            (number(status.current_number_scheduled), number(status.number_ready));
        return Some(replicas(
            object,
            &ReplicaCounts { wanted, current, ready, updated: current },
            None,
            source,
        ));
    }
    if let Some(job) = object.get::<Job>() {
        return Some(of_job(object, job, source));
    }
    if let Some(cron) = object.get::<CronJob>() {
        return Some(of_cron_job(cron));
    }
    object.get::<HorizontalPodAutoscaler>().map(|scaler| of_autoscaler(scaler, source))
}

fn replicas(
    object: &Object,
    numbers: &ReplicaCounts,
    refusal: Option<&str>,
    source: &dyn Source,
) -> Answer {
    let ReplicaCounts { wanted, current, ready, updated } = *numbers;
    let workload = Workload::named(object);
    if wanted == 0 && current == 0 {
        let line = workload.command("scale", "--replicas=1");
        let text = t!("why-workload-scaled-to-zero");
        return Answer {
            help: vec![help(t!("why-workload-scale-to-one"), line)],
            ..says(StatusIcon::Plain, text)
        };
    }
    let infra = source.infra();
    if current != wanted && !infra.parts.is_empty() && !infra.runs(Kind::ControllerManager) {
        return says(StatusIcon::Pending, t!("why-workload-controller-manager-off"));
    }
    if let Some(words) = refusal.filter(|_| current < wanted) {
        return refused::pods(&workload, wanted, current, words, object.namespace());
    }
    if current < wanted
        && let Some(words) = failed_create(object, source)
    {
        return refused::pods(&workload, wanted, current, &words, object.namespace());
    }
    if ready == wanted && current == wanted && updated == wanted {
        let text = t!("why-workload-ready", wanted);
        return says(StatusIcon::Ready, text);
    }
    let mut pods = workload.pods(source);
    // Look at the newest Pods first, because a rollout waits for them.
    base::sort::by_key(&mut pods, |pod| std::cmp::Reverse(pod.metadata.creation_timestamp));
    let stuck =
        [StatusIcon::CrashLoop, StatusIcon::Failed, StatusIcon::Pending, StatusIcon::Unknown];
    let worst = pods.iter().find(|pod| stuck.contains(&pod_state(pod).mark));
    let explanation = worst.map(|pod| (pod, pod::of(pod, source)));
    // A running Pod counts as a problem only if there is a known reason that it is not ready.
    let unready = || {
        let unready = pods.iter().filter(|pod| pod_state(pod).mark == StatusIcon::NotReady);
        unready
            .take(1)
            .map(|pod| (pod, pod::of(pod, source)))
            .find(|(_, explanation)| !explanation.why.is_empty())
    };
    let Some((worst, explanation)) = explanation.or_else(unready) else {
        let text = if updated < wanted && object.get::<Deployment>().is_some() {
            t!("why-workload-rolling-out", updated, wanted)
        } else {
            t!("why-workload-starting", ready, wanted)
        };
        return says(StatusIcon::Creating, text);
    };
    let text = if ready >= wanted {
        t!("why-workload-rollout-stalled", ready)
    } else {
        t!("why-workload-not-ready", ready, wanted)
    };
    let why = format!("{}: {}", short_name(worst), explanation.text);
    Answer { why, help: explanation.help, ..says(StatusIcon::NotReady, text) }
}

/// Returns the newest FailedCreate message, for workloads without a ReplicaFailure condition.
fn failed_create(object: &Object, source: &dyn Source) -> Option<String> {
    let events = source.events(object);
    let newest =
        events.iter().filter(|e| e.reason == "FailedCreate").max_by_key(|e| super::seen(e))?;
    Some(newest.message.to_string())
}

fn of_job(object: &Object, job: &Job, source: &dyn Source) -> Answer {
    let (spec, status) = (&job.spec, &job.status);
    let is =
        |type_: &str| status.conditions.iter().find(|c| c.type_ == type_ && c.status == "True");
    let wanted = spec.completions.or(spec.parallelism).unwrap_or(1);
    if is("Complete").is_some() {
        return says(
            StatusIcon::Succeeded,
            t!("why-workload-job-complete", count = status.succeeded),
        );
    }
    if let Some(failed) = is("Failed") {
        let text = match failed.reason.as_str() {
            "BackoffLimitExceeded" => {
                t!("why-workload-job-backoff-limit", count = status.failed)
            }
            "DeadlineExceeded" => {
                t!("why-workload-job-deadline", seconds = spec.active_deadline_seconds.unwrap_or(0))
            }
            _ => sentence(&failed.message),
        };
        let pods = Workload::named(object).pods(source);
        let why = pods.iter().max_by_key(|pod| pod.metadata.creation_timestamp);
        let why = why.map(|pod| format!("{}: {}", short_name(pod), pod::of(pod, source).text));
        return Answer { why: why.unwrap_or_default(), ..says(StatusIcon::Failed, text) };
    }
    if spec.suspend == Some(true) {
        let line = patch("job", object.name(), object.namespace(), r#"{"spec":{"suspend":false}}"#);
        return Answer {
            help: vec![help(t!("why-workload-resume"), line)],
            ..says(StatusIcon::Pending, t!("why-workload-job-suspended"))
        };
    }
    let mut text = t!(
        "why-workload-job-progress",
        succeeded = status.succeeded,
        wanted,
        active = status.active
    );
    if status.failed > 0 {
        let limit = spec.backoff_limit.unwrap_or(6);
        text = format!("{text} {}", t!("why-workload-job-failures", failed = status.failed, limit));
    }
    let bad = Workload::named(object)
        .pods(source)
        .into_iter()
        .find(|pod| pod_state(pod).mark == StatusIcon::CrashLoop);
    match bad.map(|pod| (short_name(&pod), pod::of(&pod, source))) {
        Some((name, explanation)) => {
            let why = format!("{name}: {}", explanation.text);
            Answer { why, help: explanation.help, ..says(StatusIcon::NotReady, text) }
        }
        None => says(StatusIcon::Creating, text),
    }
}

fn of_cron_job(cron: &CronJob) -> Answer {
    let meta = &cron.metadata;
    if cron.spec.suspend == Some(true) {
        let line = patch("cronjob", &meta.name, &meta.namespace, r#"{"spec":{"suspend":false}}"#);
        return Answer {
            help: vec![help(t!("why-workload-resume"), line)],
            ..says(StatusIcon::Pending, t!("why-workload-cronjob-suspended"))
        };
    }
    let running = cron.status.active.len();
    let text = match (running, cron.status.last_schedule_time) {
        (0, None) => t!("why-workload-cronjob-never-ran").into(),
        (0, Some(_)) => t!("why-workload-cronjob-idle").into(),
        (n, _) => {
            t!("why-workload-cronjob-active", count = n)
        }
    };
    let line = format!(
        "kubectl create job {}-now --from=cronjob/{}{}",
        meta.name,
        meta.name,
        super::within(&meta.namespace)
    );
    let now = if running == 0 {
        vec![help(t!("why-workload-cronjob-run-now"), line)]
    } else {
        Vec::new()
    };
    Answer { help: now, ..says(StatusIcon::Plain, text) }
}

fn of_autoscaler(scaler: &HorizontalPodAutoscaler, source: &dyn Source) -> Answer {
    let (spec, status) = (&scaler.spec, &scaler.status);
    let target = &spec.scale_target_ref;
    let name = format!("{} {}", target.kind, target.name);
    let no = status.conditions.iter().find(|c| c.status == "False" && c.type_ != "ScalingLimited");
    if let Some(no) = no {
        let key = Key::new(scaler.metadata.namespace.clone(), target.name.clone());
        let info = api::KINDS.iter().copied().find(|info| info.kind == target.kind);
        let object = info.and_then(|info| source.object(info, &key));
        let Some(object) = object else {
            return says(StatusIcon::Failed, t!("why-workload-hpa-no-target", name));
        };
        let resource = pod::between(&no.message, "missing request for ", " ");
        if let Some(resource) = resource {
            let resource = if resource.starts_with("cpu") { "cpu=100m" } else { "memory=64Mi" };
            let line = Workload::named(&object)
                .command("set resources", &format!("--requests={resource}"));
            let text = t!("why-workload-hpa-no-requests", name);
            return Answer {
                help: vec![help(t!("why-workload-hpa-set-requests"), line)],
                ..says(StatusIcon::Failed, text)
            };
        }
        return says(StatusIcon::Failed, sentence(&no.message));
    }
    let (now, wanted) = (status.current_replicas, status.desired_replicas);
    let limited =
        status.conditions.iter().find(|c| c.type_ == "ScalingLimited" && c.status == "True");
    let text = match limited.map(|c| c.reason.as_str()) {
        Some("TooManyReplicas") => t!("why-workload-hpa-max", name, now, max = spec.max_replicas),
        Some("TooFewReplicas") => t!("why-workload-hpa-min", name, now),
        _ if now == wanted => t!("why-workload-hpa-stable", name, now),
        _ => t!("why-workload-hpa-scaling", name, now, wanted),
    };
    says(StatusIcon::Ready, text)
}
