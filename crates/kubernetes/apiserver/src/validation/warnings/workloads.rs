//! Warnings for Pods and for the kinds that have a Pod template.

use api::apps::v1::{DaemonSet, StatefulSet};
use api::batch::v1::{CronJob, Job, JobSpec};
use api::core::v1::{Pod, PodTemplate};
use api::{Object, names};

use super::{pod, storage};
use crate::validation::core::template::template_of;

const POD_NAME: &str = "the Pod's hostname";
const WORKLOAD_NAME: &str = "Pod names and hostnames";

/// Adds the warnings for a Pod or a workload. Other kinds get none.
pub fn workload(list: &mut Vec<String>, new: &Object, old: Option<&Object>) {
    if let (Some(pod), None) = (new.get::<Pod>(), old) {
        name(list, new.name(), POD_NAME);
        pod::spec(list, &pod.spec, &pod.metadata, "");
    }
    let Some((template, at)) = template_of(new) else { return };

    // A StatefulSet's name has to be a label, and upstream doesn't check the other two.
    let is_exempt = new.get::<StatefulSet>().is_some()
        || new.get::<DaemonSet>().is_some()
        || new.get::<PodTemplate>().is_some();
    if old.is_none() && !is_exempt {
        name(list, new.name(), WORKLOAD_NAME);
    }

    if old.is_none_or(|old| has_changed(new, old)) {
        if let Some(job) = new.get::<Job>() {
            indexed_job(list, &job.spec, "spec");
        } else if let Some(cron_job) = new.get::<CronJob>() {
            indexed_job(list, &cron_job.spec.job_template.spec, "spec.jobTemplate.spec");
        }
        pod::spec(list, &template.spec, &template.metadata, at);
    }

    if let Some(set) = new.get::<StatefulSet>() {
        stateful_set(list, set, old.is_some());
    } else if let (Some(cron_job), Some(_)) = (new.get::<CronJob>(), old)
        && cron_job.spec.schedule.contains("TZ")
    {
        let text = "cannot use TZ or CRON_TZ in spec.spec.schedule, use timeZone instead, see \
                    https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details";
        list.push(text.into());
    }
}

/// Returns whether an update gets the warnings about the template again.
fn has_changed(new: &Object, old: &Object) -> bool {
    match (new.get::<DaemonSet>(), old.get::<DaemonSet>()) {
        (Some(new), Some(old)) => new.spec.template != old.spec.template,
        _ => new.meta().generation != old.meta().generation,
    }
}

fn name(list: &mut Vec<String>, name: &str, used_in: &str) {
    let complaints = names::dns1123_label(name);
    if !complaints.is_empty() {
        list.push(format!(
            "metadata.name: this is used in {used_in}, which can result in surprising behavior; a \
             DNS label is recommended: [{}]",
            complaints.join(" ")
        ));
    }
}

fn indexed_job(list: &mut Vec<String>, spec: &JobSpec, at: &str) {
    let is_large = spec.completions > Some(100_000) && spec.parallelism > Some(10_000);
    if is_large && spec.completion_mode.as_deref() == Some("Indexed") {
        list.push(format!(
            "{at}: In Indexed Jobs with a number of completions higher than 10^5 and a parallelism \
             higher than 10^4, Kubernetes might not be able to track completedIndexes when a big \
             number of indexes fail"
        ));
    }
}

fn stateful_set(list: &mut Vec<String>, set: &StatefulSet, is_update: bool) {
    // Upstream spells this path in two ways, and neither is the field's.
    let spec = if is_update { ".Spec" } else { "" };
    for (i, claim) in set.spec.volume_claim_templates.iter().enumerate() {
        storage::claim_spec(list, &claim.spec, &format!("spec.volumeClaimTemplates[{i}]{spec}"));
    }

    if set.spec.revision_history_limit.is_some_and(|limit| limit < 0) {
        let text = "spec.revisionHistoryLimit: a negative value retains all historical revisions; a \
                    value >= 0 is recommended";
        list.push(text.into());
    }
}
