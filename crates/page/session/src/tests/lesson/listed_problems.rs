//! Checks what the Problems list shows and withholds in the steps of a lesson.

use base::Duration;
use cluster::Cluster;
use protocol::{Key, Subscription, View};
use scenario::{History, Rehearsal};
use viewmodel::Views;

use crate::observe::feed::{ClusterFacts, Feed};

/// How long it takes until a fault counts as a problem.
const SETTLING_TIME: Duration = Duration::secs(60);

/// Follows the problems through a lesson's steps, which must be checked in order.
#[derive(Default)]
pub(super) struct ListedProblems {
    /// The IDs of all problems at the start of the next step, with their objects.
    present: Option<Vec<(String, Key)>>,
    /// The IDs of those that an earlier step listed from its start.
    revealed: Vec<String>,
}

impl ListedProblems {
    /// Returns what is wrong with the list in the step that leads from `start` to `end`.
    ///
    /// A diagnosis step's fault is a problem that its solution ends, and no earlier step may list
    /// that. The exception is the step that causes it, which must.
    pub fn check(&mut self, start: &Rehearsal, end: &Rehearsal) -> Vec<String> {
        let session = start.session();
        let remaining = &session.scenario().steps[session.at()..];
        let is_last_diagnosis = !remaining[1..].iter().any(|step| step.hide_diagnosis);
        if is_last_diagnosis && self.revealed.is_empty() {
            return Vec::new();
        }

        let before = self.present.take().unwrap_or_else(|| problems(start.cluster()));
        let after = self.present.insert(problems(end.cluster()));
        let is_listed = |object: &Key| !session.later_faults().contains(object);
        let lasts = |id: &String| after.iter().any(|(other, _)| other == id);

        let mut failures = Vec::new();
        if remaining[0].hide_diagnosis {
            let found = self.revealed.iter().filter(|id| !lasts(id));
            failures.extend(found.map(|id| format!("an earlier step gives away {id}")));
        } else {
            let caused = after.iter().filter(|problem| !before.contains(problem));
            let hidden = caused.filter(|(_, object)| !is_listed(object));
            failures.extend(hidden.map(|(id, _)| format!("its own problem {id} is withheld")));

            let listed = before.into_iter().filter(|(_, object)| is_listed(object));
            self.revealed.extend(listed.map(|(id, _)| id));
        }
        self.revealed.retain(|id| lasts(id) && !is_last_diagnosis);
        failures
    }
}

/// Returns the ID and the object of each problem, once the cluster has settled.
fn problems(cluster: &Cluster) -> Vec<(String, Key)> {
    let mut cluster = cluster.clone();
    cluster.run_until(cluster.now() + SETTLING_TIME);

    let mut feed = Feed::open(&mut cluster);
    let mut views = Views::default();
    views.subscribe(&[Subscription::new(View::Cluster, None)]);
    feed.drain(&mut cluster, &mut views, &mut History::default());
    views.frame(&ClusterFacts { feed: &feed, cluster: &cluster });

    let list = views.take_problems().unwrap_or_default();
    list.problems.into_iter().map(|problem| (problem.id, problem.key)).collect()
}
