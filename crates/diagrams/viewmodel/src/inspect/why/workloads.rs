//! Describes the state of workloads and HPAs, in the words of their diagrams.

use api::apps::v1::Deployment;
use api::batch::v1::Job;
use api::{Key, Kind as _, Object};
use diagnosis::commands::within;
use diagnosis::verdict::{
    Autoscaler, CronJobState, CronJobVerdict, JobVerdict, Objects, Workload, WorkloadState,
};
use i18n::t;
use protocol::{Answer, StatusIcon};

use super::{says, suggests};
use crate::diagrams::cronjob::handles::unused_job_name;
use crate::inspect::Source;
use crate::verdicts;

/// Describes a workload's state. Returns `None` for other kinds.
pub fn of(object: &Object, source: &dyn Source) -> Option<Answer> {
    if object.meta().deletion_timestamp.is_some() {
        return None;
    }

    let objects = source.objects();
    let now = source.now();
    if let Some(workload) = Workload::of(objects, object, now) {
        if workload.state == WorkloadState::Empty && has_deployment(object, objects) {
            return Some(says(StatusIcon::Plain, t!("why-workload-old-revision")));
        }
        return Some(verdicts::workload(&workload));
    }
    if let Some(cron_job) = CronJobVerdict::of(objects, object, now) {
        let answer = verdicts::cron_job(&cron_job, now);
        if !matches!(cron_job.state, CronJobState::Scheduled(_)) || cron_job.unfinished() > 0 {
            return Some(answer);
        }

        let name = object.name();
        let namespace_flag = within(object.namespace());
        let job = unused_job_name(&Key::of(object.meta()), &|job| {
            source.object(Job::INFO, job).is_some()
        });
        let line = format!("kubectl create job {job} --from=cronjob/{name}{namespace_flag}");
        return Some(suggests(answer, t!("why-workload-cronjob-run-now"), line));
    }
    if let Some(job) = JobVerdict::of(objects, object) {
        return Some(verdicts::job(objects, &job));
    }
    Autoscaler::of(objects, object, now).map(|autoscaler| verdicts::autoscaler(&autoscaler))
}

/// Returns whether the Deployment that controls a ReplicaSet still exists.
fn has_deployment(set: &Object, objects: &dyn Objects) -> bool {
    let Some(owner) = set.meta().controller() else { return false };
    let key = Key::new(set.meta().namespace.clone(), owner.name.clone());
    let deployment = objects.find(Deployment::INFO, &key);
    deployment.is_some_and(|deployment| set.meta().is_controlled_by(deployment.meta()))
}
