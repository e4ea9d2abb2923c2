//! Tests whether a command or fault caused an outcome, by replaying the run without it.

use std::collections::VecDeque;

use api::{Json, Object};
use base::{Duration, Str};
use cluster::{Cluster, Command};

use super::{Link, Replay, writes};
use crate::records::Records;
use crate::seek::step;
use diagnosis::FieldRef;
use diagnosis::Path;
use diagnosis::lookup::top_controller;
use diagnosis::verdict::is_settled;
use diagnosis::{Finding, Severity, Stage};

/// Maximum number of replays per query.
const REPLAYS_MAX: usize = 10;
/// Maximum number of simulator events in all replays of a query.
const EVENTS_MAX: u64 = 400_000;
/// How long a problem must stay away, because a crashing container looks healthy between restarts.
const SETTLE: Duration = Duration::secs(20);
/// How long a rollout gets to finish or to fail.
const ROLLOUT: Duration = Duration::secs(45);

/// Runs and remembers the replays of one query.
pub(super) struct Replayer {
    place: FieldRef,
    /// The object's top controller, which stands in for it where a replay names things differently.
    controller: Option<FieldRef>,
    /// The command that created that controller. Nothing is left to compare without it.
    creator: Option<u32>,
    /// The reasons of the findings to explain. If there are none, replays compare the field's value.
    reasons: Vec<Str>,
    /// The stage of a Pod's start that fails now.
    stage: Option<Stage>,
    /// Whether the object is being deleted, so that its absence is a success.
    is_deleted: bool,
    /// Whether the findings include a risk, which replays then have to look for too.
    has_risks: bool,
    /// Whether the findings come from more than the rules, so that replays need the whole diagnosis.
    has_symptoms: bool,
    /// The workloads of the object and of the Pods that the findings are about.
    programs: Vec<FieldRef>,
    results: Vec<(u32, Replay)>,
    /// The commands without which all of `programs` still ran, or got further than they do now.
    kept_running: Vec<u32>,
    events_left: u64,
    /// The result of the last replay.
    fork: Option<Cluster>,
}

impl Replayer {
    pub fn new(records: &mut Records<'_>, place: &FieldRef, found: &[Finding]) -> Replayer {
        let then = records.then();
        let controller =
            place.get(then).map(|object| FieldRef::of(&top_controller(then, object), ""));
        let created = controller.as_ref().and_then(|top| writes::history(records, top).pop());
        // A Pod's past can hold unrelated restarts, so compare its present problem if it has one.
        let status = place.at(Path::default().field("status"));
        let is_failing = place.path.has("restartCount") || place.path.has("lastState");
        let is_failing =
            is_failing && !found.is_empty() && !diagnosis::findings(then, &status).is_empty();

        let pods = found.iter().map(|finding| &finding.place).filter(|it| it.kind.kind == "Pod");
        let workloads = pods.filter_map(|pod| Some(top_controller(then, pod.get(then)?)));
        let programs =
            workloads.map(|it| FieldRef::of(&it, "")).chain(controller.clone()).collect();
        let by_rules = diagnosis::findings_and_risks(then, place);
        let has_symptoms =
            !found.iter().map(|it| &it.cause).eq(by_rules.iter().map(|it| &it.cause));

        Replayer {
            has_symptoms,
            programs,
            kept_running: Vec::new(),
            place: if is_failing { status } else { place.clone() },
            controller,
            creator: created.and_then(|link| link.command()),
            reasons: telling(found).map(|finding| finding.observation.reason.clone()).collect(),
            stage: failing_stage(found),
            is_deleted: place.get(then).is_some_and(|it| it.meta().deletion_timestamp.is_some()),
            has_risks: found.iter().any(|finding| finding.is_latent),
            results: Vec::new(),
            events_left: EVENTS_MAX,
            fork: None,
        }
    }

    /// Returns the result of the replay without the command behind `link`, if it has been run.
    pub fn result(&self, link: &Link) -> Replay {
        let known = self.results.iter().find(|(number, _)| Some(*number) == link.command());
        known.map_or(Replay::Skipped, |(_, result)| *result)
    }

    /// Replays the run without the command behind `link`, unless that has been done.
    pub fn test(&mut self, records: &Records<'_>, link: &Link) -> Replay {
        let number = link.command().filter(|number| Some(*number) != self.creator);
        if let Some(number) = number
            && self.results.iter().all(|(tested, _)| *tested != number)
            && self.results.len() < REPLAYS_MAX
            && let Some(mut fork) = self.without(records, number)
        {
            // A later command can repeat the change, as applying the same file does. And a whole
            // object has no value to compare.
            let is_repeated = !link.is_decision()
                && !link.place.path.is_empty()
                && value(&link.place, &fork) == value(&link.place, records.then());
            let proves_nothing =
                is_repeated || self.reasons.is_empty() && self.place.path.is_empty();
            let result = match self.reasons.is_empty() {
                true if value(&self.place, &fork) != value(&self.place, records.then()) => {
                    Replay::Confirmed
                }
                true => Replay::Refuted,
                false => self.judge(&mut fork, link),
            };
            let is_void = match result {
                Replay::Confirmed => !self.all_programs(&fork, &|it| replicas(it) != Some(0)),
                _ => proves_nothing,
            };
            self.results.push((number, if is_void { Replay::Skipped } else { result }));

            let runs = |it: &Object| {
                is_settled(&fork, it, fork.now()) || failing_stage(&self.findings(&fork)).is_some()
            };
            if result == Replay::Confirmed && self.all_programs(&fork, &runs) {
                self.kept_running.push(number);
            }
            self.fork = Some(fork);
        }
        self.result(link)
    }

    /// Returns whether the replay without the command behind `link` still ran the programs in
    /// question. Otherwise, the symptom may have gone with them.
    pub fn kept_running(&self, link: &Link) -> bool {
        link.command().is_some_and(|number| self.kept_running.contains(&number))
    }

    /// Returns whether a fork has all the programs in question, in a state that `is_fit` accepts.
    fn all_programs(&self, fork: &Cluster, is_fit: &dyn Fn(&Object) -> bool) -> bool {
        self.reasons.is_empty()
            || self.is_deleted
            || self.programs.iter().all(|program| program.get(fork).is_some_and(|it| is_fit(&it)))
    }

    /// Returns whether the change in `link`, which was just confirmed, only started a rollout that
    /// exposed another fault. That is the case if a plain restart brings the problem back.
    pub fn is_mere_rollout(&mut self, link: &Link) -> bool {
        let FieldRef { kind, key, path } = &link.place;
        let rolls = path.has("template") && link.verb != "create" && kind.group == "apps";
        let Some(mut fork) = self.fork.take().filter(|_| rolls) else { return false };
        let restart =
            format!("kubectl rollout restart {}/{} -n {}", kind.singular, key.name, key.namespace);
        fork.command(Command::Terminal(restart.into()));
        let began = fork.now();
        // Stopping old Pods is a rollout's own doing, and shows at once.
        let returns = [Duration::secs(2), ROLLOUT].into_iter().any(|wait| {
            fork.run_until(began + wait);
            let is_same = |one: &Finding| Some(&one.observation.reason) == self.reasons.last();
            self.findings(&fork)
                .iter()
                .any(|one| is_same(one) && (wait == ROLLOUT || one.place.kind == *kind))
        });
        if returns {
            self.results
                .iter_mut()
                .filter(|(number, _)| Some(*number) == link.command())
                .for_each(|(_, result)| *result = Replay::Skipped);
        }
        returns
    }

    /// Returns the findings in a fork about the object, or about its controller if it has none of that name.
    fn findings(&self, fork: &Cluster) -> Vec<Finding> {
        let is_renamed = self.place.get(fork).is_none();
        let place = self.controller.as_ref().filter(|_| is_renamed).unwrap_or(&self.place);
        match self.has_risks {
            _ if self.has_symptoms => diagnosis::diagnose(fork, place),
            true => diagnosis::findings_and_risks(fork, place),
            false => diagnosis::findings(fork, place),
        }
    }

    /// Returns the cluster as it would be without a command, or `None` if that takes too long.
    fn without(&mut self, records: &Records<'_>, number: u32) -> Option<Cluster> {
        let then = records.then();
        let (_, at, _) = then.commands().find(|(other, ..)| *other == number)?;
        let checkpoint = records.before_command(number, at)?;
        if then.events_done() - checkpoint.events_done() > self.events_left {
            return None;
        }
        let mut fork = checkpoint.clone();
        fork.omit_command(number);
        let mut log: VecDeque<_> = crate::since(&fork, then.log()).iter().cloned().collect();
        while step(&mut fork, &mut log, then.now()) {
            self.events_left = self.events_left.checked_sub(1)?;
        }
        fork.run_until(then.now());
        Some(fork)
    }

    /// Judges a replay, and again a little later if the problem is gone.
    fn judge(&self, fork: &mut Cluster, omitted: &Link) -> Replay {
        match self.compare(fork, omitted) {
            Replay::Confirmed => {
                fork.run_for(SETTLE);
                self.compare(fork, omitted)
            }
            result => result,
        }
    }

    /// Confirms a cause only if the fork gets past what fails now. A fork that fails earlier shows
    /// that the omitted command was a repair.
    fn compare(&self, fork: &Cluster, omitted: &Link) -> Replay {
        let found = self.findings(fork);
        let is_lost = self.controller.as_ref().is_some_and(|top| top.get(fork).is_none());
        let is_same = found.iter().any(|it| self.reasons.contains(&it.observation.reason));
        if is_same || is_lost && !self.is_deleted {
            return Replay::Refuted;
        }
        if !found.iter().any(Finding::is_failure) {
            return Replay::Confirmed;
        }

        // A later failure may also come from the lack of an object that the command created.
        match self.stage.zip(failing_stage(&found)) {
            Some((now, without)) if without <= now => Replay::Refuted,
            Some(_) if omitted.verb != "create" => Replay::Confirmed,
            _ => Replay::Skipped,
        }
    }
}

/// Returns the findings that tell an outcome from others: all but the routine ones, if there are such.
fn telling(found: &[Finding]) -> impl Iterator<Item = &Finding> {
    let is_routine = |finding: &Finding| finding.cause.severity() == Severity::Expected;
    let has_others = !found.iter().all(is_routine);
    found.iter().filter(move |finding| !has_others || !is_routine(finding))
}

/// Returns the stage at which the Pod that a chain is about fails.
fn failing_stage(found: &[Finding]) -> Option<Stage> {
    found.iter().filter(|finding| finding.is_failure()).find_map(|finding| finding.stage)
}

fn replicas(workload: &Object) -> Option<i64> {
    workload.to_json().at(&["spec", "replicas"])?.as_i64()
}

/// Returns a field's value, or `None` if the object doesn't exist. The generation stands for a whole object.
fn value(place: &FieldRef, cluster: &Cluster) -> Option<Option<Json>> {
    let generation = Path::default().field("metadata").field("generation");
    let path = if place.path.is_empty() { &generation } else { &place.path };
    place.get(cluster).map(|object| path.of(&object.to_json()).cloned())
}
