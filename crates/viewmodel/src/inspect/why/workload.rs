//! Why there are too few pods, or none: Deployments, sets, Jobs and what scales them.

use api::Object;
use api::apps::v1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use api::autoscaling::v2::HorizontalPodAutoscaler;
use api::batch::v1::{CronJob, Job};
use api::object::Key;
use protocol::{Answer, Kind, StatusIcon};

use super::pod::{Workload, patch};
use super::{count, help, owner, pod, refused, says, sentence};
use crate::inspect::Source;
use crate::item::short_name;
use crate::status::pod_state;

/// How many pods are wanted, there and good.
struct Numbers {
    wanted: usize,
    there: usize,
    ready: usize,
    /// Of the newest version.
    updated: usize,
}

/// Why a workload is as it is; none for other kinds.
pub fn of(object: &Object, source: &dyn Source) -> Option<Answer> {
    let number = |n: i32| n.max(0) as usize;
    if let Some(deployment) = object.get::<Deployment>() {
        let (spec, status) = (&deployment.spec, &deployment.status);
        let numbers = Numbers {
            wanted: number(spec.replicas.unwrap_or(1)),
            there: number(status.replicas),
            ready: number(status.ready_replicas),
            updated: number(status.updated_replicas),
        };
        let workload = Workload::named(object);
        if spec.paused && numbers.updated < numbers.wanted {
            let line = workload.command("rollout resume", "");
            let text = "Its rollout is paused: changes wait until it goes on.";
            return Some(Answer {
                help: vec![help("Go on", line)],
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
            let text =
                "It is an earlier version, kept without pods, so that one can go back to it.";
            return Some(says(StatusIcon::Plain, text));
        }
        let (there, ready) = (number(set.status.replicas), number(set.status.ready_replicas));
        let refusal = set
            .status
            .conditions
            .iter()
            .find(|c| c.type_ == "ReplicaFailure" && c.status == "True");
        let refusal = refusal.map(|condition| condition.message.as_str());
        return Some(replicas(
            object,
            &Numbers { wanted, there, ready, updated: there },
            refusal,
            source,
        ));
    }
    if let Some(set) = object.get::<StatefulSet>() {
        let wanted = number(set.spec.replicas.unwrap_or(1));
        let (there, ready) = (number(set.status.replicas), number(set.status.ready_replicas));
        return Some(replicas(
            object,
            &Numbers { wanted, there, ready, updated: there },
            None,
            source,
        ));
    }
    if let Some(set) = object.get::<DaemonSet>() {
        let status = &set.status;
        let wanted = number(status.desired_number_scheduled);
        if wanted == 0 {
            return Some(says(
                StatusIcon::NotReady,
                "No node has the labels that it asks for, or all have taints that it does not tolerate.",
            ));
        }
        let (there, ready) = (number(status.current_number_scheduled), number(status.number_ready));
        return Some(replicas(
            object,
            &Numbers { wanted, there, ready, updated: there },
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
    numbers: &Numbers,
    refusal: Option<&str>,
    source: &dyn Source,
) -> Answer {
    let Numbers { wanted, there, ready, updated } = *numbers;
    let workload = Workload::named(object);
    if wanted == 0 && there == 0 {
        let line = workload.command("scale", "--replicas=1");
        let text = "It has no pods, because none are asked for.";
        return Answer { help: vec![help("Ask for one", line)], ..says(StatusIcon::Plain, text) };
    }
    let infra = source.infra();
    if there != wanted && !infra.parts.is_empty() && !infra.runs(Kind::ControllerManager) {
        return says(
            StatusIcon::Pending,
            "The controller manager does not run, so nobody makes or removes its pods.",
        );
    }
    if let Some(words) = refusal.filter(|_| there < wanted) {
        return refused::pods(&workload, wanted, there, words, object.namespace());
    }
    if there < wanted
        && let Some(words) = failed_create(object, source)
    {
        return refused::pods(&workload, wanted, there, &words, object.namespace());
    }
    if ready == wanted && there == wanted && updated == wanted {
        let text = match wanted {
            1 => "The pod that it asks for is ready.".into(),
            2 => "Both pods that it asks for are ready.".into(),
            more => format!("All {more} pods that it asks for are ready."),
        };
        return says(StatusIcon::Ready, text);
    }
    let mut pods = workload.pods(source);
    // The newest version is what somebody waits for.
    base::sort::by_key(&mut pods, |pod| std::cmp::Reverse(pod.metadata.creation_timestamp));
    let stuck =
        [StatusIcon::CrashLoop, StatusIcon::Failed, StatusIcon::Pending, StatusIcon::Unknown];
    let worst = pods.iter().find(|pod| stuck.contains(&pod_state(pod).mark));
    let told = worst.map(|pod| (pod, pod::of(pod, source)));
    // A pod that runs is in trouble if something says why it is not ready.
    let unready = || {
        let unready = pods.iter().filter(|pod| pod_state(pod).mark == StatusIcon::NotReady);
        unready
            .take(1)
            .map(|pod| (pod, pod::of(pod, source)))
            .find(|(_, told)| !told.why.is_empty())
    };
    let Some((worst, told)) = told.or_else(unready) else {
        let text = if updated < wanted && object.get::<Deployment>().is_some() {
            format!(
                "{updated} of {wanted} pods are of the new version; the old ones go as these get ready."
            )
        } else {
            format!("{ready} of {wanted} pods are ready; the others are on their way.")
        };
        return says(StatusIcon::Creating, text);
    };
    let text = if ready >= wanted {
        format!("The new version does not start, so the old one goes on: {ready} pods are ready.")
    } else {
        format!(
            "{ready} of {} ready.",
            if wanted == 1 { "1 pod is".into() } else { format!("{wanted} pods are") }
        )
    };
    let why = format!("{}: {}", short_name(worst), told.text);
    Answer { why, help: told.help, ..says(StatusIcon::NotReady, text) }
}

/// What the API server said when it refused a pod of a set that has no condition for it.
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
            format!("It is done: {} ended well.", count(status.succeeded.max(0) as usize, "pod")),
        );
    }
    if let Some(failed) = is("Failed") {
        let text = match failed.reason.as_str() {
            "BackoffLimitExceeded" => {
                format!("It gave up after {}.", count(status.failed.max(0) as usize, "failed pod"))
            }
            "DeadlineExceeded" => {
                format!(
                    "It was ended, because it took longer than {} s.",
                    spec.active_deadline_seconds.unwrap_or(0)
                )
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
            help: vec![help("Let it run", line)],
            ..says(StatusIcon::Pending, "It is suspended, so no pod runs.")
        };
    }
    let failures = if status.failed > 0 {
        format!(" {} of {} failures are used up.", status.failed, spec.backoff_limit.unwrap_or(6))
    } else {
        String::new()
    };
    let text = format!(
        "{} of {wanted} done, {} at work.{failures}",
        status.succeeded,
        count(status.active.max(0) as usize, "pod")
    );
    let bad = Workload::named(object)
        .pods(source)
        .into_iter()
        .find(|pod| pod_state(pod).mark == StatusIcon::CrashLoop);
    match bad.map(|pod| (short_name(&pod), pod::of(&pod, source))) {
        Some((name, told)) => {
            let why = format!("{name}: {}", told.text);
            Answer { why, help: told.help, ..says(StatusIcon::NotReady, text) }
        }
        None => says(StatusIcon::Creating, text),
    }
}

fn of_cron_job(cron: &CronJob) -> Answer {
    let meta = &cron.metadata;
    if cron.spec.suspend == Some(true) {
        let line = patch("cronjob", &meta.name, &meta.namespace, r#"{"spec":{"suspend":false}}"#);
        return Answer {
            help: vec![help("Let it run", line)],
            ..says(StatusIcon::Pending, "It is suspended, so it starts no Jobs.")
        };
    }
    let running = cron.status.active.len();
    let text = match (running, cron.status.last_schedule_time) {
        (0, None) => "It has not been due yet.".into(),
        (0, Some(_)) => "It waits until it is due again.".into(),
        (n, _) => {
            format!("{} of it {} at work.", count(n, "Job"), if n == 1 { "is" } else { "are" })
        }
    };
    let line = format!(
        "kubectl create job {}-now --from=cronjob/{}{}",
        meta.name,
        meta.name,
        super::within(&meta.namespace)
    );
    let now = if running == 0 { vec![help("Run it now", line)] } else { Vec::new() };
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
            return says(StatusIcon::Failed, format!("There is no {name} to scale."));
        };
        let resource = pod::between(&no.message, "missing request for ", " ");
        if let Some(resource) = resource {
            let resource = if resource.starts_with("cpu") { "cpu=100m" } else { "memory=64Mi" };
            let line = Workload::named(&object)
                .command("set resources", &format!("--requests={resource}"));
            let text = format!(
                "It cannot tell how busy {name} is, because its pods do not say how much they ask for."
            );
            return Answer {
                help: vec![help("Say how much a pod asks for", line)],
                ..says(StatusIcon::Failed, text)
            };
        }
        return says(StatusIcon::Failed, sentence(&no.message));
    }
    let (now, wanted) = (status.current_replicas, status.desired_replicas);
    let limited =
        status.conditions.iter().find(|c| c.type_ == "ScalingLimited" && c.status == "True");
    let text = match limited.map(|c| c.reason.as_str()) {
        Some("TooManyReplicas") => format!(
            "{name} has {now} pods and would get more, but {} is the most.",
            spec.max_replicas
        ),
        Some("TooFewReplicas") => format!("{name} has {now} pods, the fewest that it may have."),
        _ if now == wanted => format!("{name} has the {now} pods that its load asks for."),
        _ => format!("{name} goes from {now} to {wanted} pods."),
    };
    says(StatusIcon::Ready, text)
}
