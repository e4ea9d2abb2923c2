//! Offers commands that repair an object. Each was run on a fork of the cluster, where it removed
//! the symptom and caused no new problem.
//!
//! A built-in scene's frames wait only for the trials whose goal is `Healthy`. A test in `session` runs
//! the other trials, so the scene offers those repairs only while it follows its script.

mod candidates;
mod goals;
mod helm;
mod repairs;
mod scheduling;

use api::core::v1::Pod;
use api::wire::Trigger;
use api::{Kind as _, Object};
use base::{BTreeMap, Duration};
use cluster::{Cluster, Command};
use protocol::Help;

use crate::lookup::workload_of;
use crate::problems::{self, Symptom, Watchlist};
use crate::{FieldRef, Severity, findings_of};
use goals::Goal;
pub use repairs::Repair;

/// The most fixes that are offered at once.
const OFFERED_MAX: usize = 2;
const CHECK_EVERY: Duration = Duration::secs(5);
/// The most simulator events that one trial may take. The page waits for it.
const EVENTS_MAX: u64 = 30_000;
/// No fix is tried in a cluster with more Pods, in any namespace or phase. A trial scans them all.
const PODS_MAX: usize = 2_000;

/// Tries fixes, and remembers the results until a user or a fault changes the cluster.
#[derive(Clone, Default)]
pub struct Trials {
    /// Whether each command worked, by object and command.
    results: BTreeMap<(String, String), bool>,
    /// The store's revision and the length of the log when `results` was last known to hold.
    revision: i64,
    logged: usize,
    proof: Proof,
}

/// What shows that a diagram's repair works. One that makes its object healthy always gets a trial.
///
/// A built-in scene has no time for the other trials, and doesn't download their code.
#[derive(Clone, Copy, Default)]
pub enum Proof {
    /// A trial on a fork.
    #[default]
    Trial,
    /// The test that plays the built-in scenes as they are written.
    SceneTest,
    /// Nothing, because a built-in scene has left its script. The repair isn't offered.
    Missing,
}

impl Trials {
    /// Sets what shows that the repairs of the next frames work.
    pub fn set_proof(&mut self, proof: Proof) {
        self.proof = proof;
    }

    /// Returns the command of a diagram's repair if it's known to reach its goal.
    pub fn command(&mut self, cluster: &Cluster, repair: Repair) -> Option<String> {
        let Repair { command, goal } = repair;
        let works = match (self.proof, &goal) {
            (Proof::Trial, _) | (_, Goal::Healthy(_)) => self.reaches(cluster, &goal, &command),
            (Proof::SceneTest, _) => true,
            (Proof::Missing, _) => false,
        };
        works.then_some(command)
    }

    /// Returns the fixes for an object that worked on a fork.
    pub fn fixes(&mut self, cluster: &Cluster, object: &Object) -> Vec<Help> {
        let chain = findings_of(cluster, object);
        let mut relevant = chain.iter().filter(|it| it.cause.severity() != Severity::Expected);
        let Some(root) = relevant.next_back() else { return Vec::new() };

        let candidates = candidates::of(cluster, root).into_iter();
        candidates.filter(|fix| self.works(cluster, object, &fix.line)).take(OFFERED_MAX).collect()
    }

    /// Returns whether a command makes an object healthy, without causing another problem.
    pub fn works(&mut self, cluster: &Cluster, object: &Object, command: &str) -> bool {
        // A fix replaces the Pods of a workload, so the workload is what has to recover.
        self.reaches(cluster, &Goal::Healthy(workload_of(cluster, object).object()), command)
    }

    fn reaches(&mut self, cluster: &Cluster, goal: &Goal, command: &str) -> bool {
        self.forget_outdated(cluster);

        let result = self.results.entry((goal.object().into(), command.into()));
        *result.or_insert_with(|| {
            cluster.server().count(Pod::INFO, "") <= PODS_MAX && trial(cluster, goal, command)
        })
    }

    fn forget_outdated(&mut self, cluster: &Cluster) {
        let revision = cluster.server().revision();
        let mut writes = cluster.server().writes().take_while(|it| it.revision > self.revision);
        let entries = cluster.log().get(self.logged..);

        let has_changed = self.results.is_empty()
            || revision < self.revision
            || entries
                .is_none_or(|new| new.iter().any(|it| matches!(it.command, Command::Fault(_))))
            || writes.any(|write| matches!(write.cause.trigger, Trigger::Command(_)));
        if has_changed {
            self.results.clear();
        }
        self.revision = revision;
        self.logged = cluster.log().len();
    }
}

fn trial(cluster: &Cluster, goal: &Goal, command: &str) -> bool {
    let subject = FieldRef::read(cluster, goal.object(), "").ok();
    let subject = subject.as_ref();
    let events_max = cluster.events_done() + EVENTS_MAX;
    let mut fork = cluster.clone();
    fork.command(Command::Terminal(command.into()));

    let mut healthy_for = Duration::ZERO;
    while healthy_for < goal.holds_for() {
        let is_late = healthy_for == Duration::ZERO && fork.now() - cluster.now() > goal.works_in();
        if is_late || fork.events_done() > events_max {
            return false;
        }
        fork.run_for(CHECK_EVERY);
        if fork.failed_commands().any(|failure| failure.session == cluster.sessions()) {
            return false;
        }
        healthy_for =
            if goal.holds(&fork, subject) { healthy_for + CHECK_EVERY } else { Duration::ZERO };
    }

    if matches!(goal, Goal::Drains(_)) && !subject.is_some_and(|it| goals::drains(&fork, it)) {
        return false;
    }

    // Something other than the fix may have deleted the object, or broken another one meanwhile.
    let known = problem_ids(cluster);
    let mut new_problems = problem_ids(&fork);
    new_problems.retain(|id| !known.contains(id));
    let is_gone = subject.is_some_and(|it| it.get(&fork).is_none());
    if new_problems.is_empty() && !is_gone {
        return true;
    }
    let mut untouched = cluster.clone();
    untouched.run_until(fork.now());
    let unrelated = problem_ids(&untouched);
    new_problems.retain(|id| !unrelated.contains(id));

    let was_deleted = subject
        .and_then(|it| it.get(cluster))
        .is_some_and(|it| it.meta().deletion_timestamp.is_some());
    new_problems.is_empty()
        && (!is_gone || was_deleted && subject.is_some_and(|it| it.get(&untouched).is_some()))
}

fn problem_ids(cluster: &Cluster) -> Vec<String> {
    let report = problems::scan(cluster, &Watchlist::of(cluster));

    // Failing requests are listed only once nothing else is, so a fix can uncover them.
    let caused = report
        .problems
        .iter()
        .filter(|it| !matches!(it.symptom, Symptom::RequestsFail | Symptom::CallToMissingService));
    caused.map(problems::Problem::id).collect()
}
