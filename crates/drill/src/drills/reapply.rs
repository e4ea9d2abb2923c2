//! The re-apply drill: lets the autoscaler add replicas, and applies the workload's manifest again.

use api::wire::WatchSpec;
use base::Duration;

use i18n::t;

use super::{Column, Observation, Outcome};
use crate::application::number_at;
use crate::cause::{Cause, CauseKind};
use crate::fork::Fork;
use crate::{CellState, Class};

pub(super) async fn run(fork: &mut Fork, workload: usize) -> Outcome {
    let mut outcome = Outcome::new(Column::Reapply, fork);
    let (Some((_, autoscaler)), Some(live)) = (fork.app.autoscaler(workload), fork.live(workload))
    else {
        return outcome;
    };
    // Raising minReplicas stands in for load. From then on, only an apply can lower the count.
    let maximum = number_at(&autoscaler.json, "spec.maxReplicas").unwrap_or(1);
    let scaled = (fork.desired(workload) as i64 + 2).min(maximum);
    let patch = format!(r#"{{"spec":{{"minReplicas":{scaled}}}}}"#);
    let line = format!("kubectl patch {} --type merge -p '{patch}'", autoscaler.argument());
    fork.run(line).await;
    fork.wait(Duration::secs(60), &|fork| {
        fork.desired(workload) as i64 >= scaled && fork.is_settled(workload)
    })
    .await;

    // The autoscaler repairs the count within seconds, so watch every write instead of sampling.
    let Some(watch) = fork.cluster.watch(WatchSpec::all(live.info())) else { return outcome };
    fork.cluster.take_watched(watch);
    let before = fork.desired(workload) as i64;
    let text = manifest::to_yaml(&fork.manifest(workload).json);
    fork.tick = Duration::millis(200);
    fork.apply(text).await;
    let writes = fork.cluster.take_watched(watch);
    let own = writes.iter().filter(|write| write.object.meta().uid == live.meta().uid);
    let lowest = own.filter_map(|write| number_at(&write.object.to_json(), "spec.replicas")).min();
    let found = lowest.filter(|after| *after < before).map(|after| {
        let cause = Cause::new(CauseKind::ReplicasField, workload, "spec.replicas");
        let summary = t!("drill-found-replicas-reset", before, after);
        let mut found = Observation::new(fork, Class::ReplicasReset, workload, cause, summary);
        found.assumptions.push(t!("drill-assume-apply").into());
        Observation { harm: before - after, ..found }
    });
    outcome.check(workload, CellState::Reset(before, lowest.unwrap_or(before)), found);
    outcome
}
