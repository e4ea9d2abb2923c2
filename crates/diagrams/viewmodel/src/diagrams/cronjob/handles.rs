//! The handles of the CronJob diagram.

use api::batch::v1::Job;
use api::object::Key;
use i18n::t;
use protocol::model::cronjob::CronJob;
use protocol::{Handle, HandleKind, Syntax};

use crate::handles::Target;
use crate::world::World;

/// Returns the Schedule, Suspend and Run now handles.
pub fn of_cronjob(world: &World, key: &Key, cron: &CronJob) -> Vec<Handle> {
    let target = Target { resource: "cronjob", key };
    let name = &key.name;

    let body = format!(r#"{{"spec":{{"schedule":{}}}}}"#, Handle::INPUT);
    let schedule = target.patch(HandleKind::Schedule, t!("handle-schedule", name), &body);

    let label = if cron.is_suspended {
        t!("handle-resume-cronjob", name)
    } else {
        t!("handle-suspend-cronjob", name)
    };
    let body = format!(r#"{{"spec":{{"suspend":{}}}}}"#, !cron.is_suspended);
    let suspend = target.patch(HandleKind::Suspend, label, &body);

    let job = unused_job_name(key, &|job| world.get::<Job>(job).is_some());
    let words = ["create", "job", &job, &format!("--from={}", target.path())];
    let run_now = target.handle(HandleKind::RunNow, t!("handle-run-now", name), &words);

    vec![schedule.editing(&cron.schedule, Syntax::JsonString), suspend, run_now]
}

/// Returns the first of `backup-manual`, `backup-manual-2` and so on that no Job has.
pub fn unused_job_name(cron: &Key, job_exists: &dyn Fn(&Key) -> bool) -> String {
    let is_taken = |name: &str| job_exists(&Key::new(cron.namespace.clone(), name));

    let mut name = format!("{}-manual", cron.name);
    let mut number = 1;
    while is_taken(&name) {
        number += 1;
        name = format!("{}-manual-{number}", cron.name);
    }
    name
}
