//! Applies a scenario's manifests, and runs its timeline.
//!
//! The manifests wait for the nodes, so an early entry is due before them. It may prepare something
//! for them, such as a taint or a namespace, and then runs on time. An entry that needs their objects
//! waits for them instead, and so do those after it. Forks show which kind an entry is.

use api::Kind as _;
use api::core::v1::Node;
use api::wire::{Trigger, WatchSpec};
use base::{Duration, Instant, Str, meter};
use compat::Change;

use crate::command::TIMELINE;
use crate::engine::Event;
use crate::{ApplyError, Cluster, Command};

/// The maximum time that the manifests wait for nodes to become Ready.
const NODES_WAIT_MAX: Duration = Duration::secs(30);
/// The time that controllers get to react to the manifests, before an entry that has waited runs.
const REACTION_TIME: Duration = Duration::millis(500);
/// The time between two such entries, and between two looks at the nodes or at a trial.
const INTERVAL: Duration = Duration::millis(100);
/// How long an entry runs on a fork.
const TRIAL_MAX: Duration = Duration::secs(10);

/// Manifests that haven't been applied yet.
#[derive(Clone)]
pub(crate) struct PendingManifests {
    yaml: Str,
    /// The indexes of the timeline's entries that wait for them, in order.
    waiting: Vec<usize>,
}

/// What a command did on a fork.
struct Trial {
    has_failed: bool,
    /// The verb and the kind of each write.
    writes: Vec<(&'static str, &'static str)>,
}

impl Cluster {
    /// Applies a scenario's initial manifests without logging them.
    ///
    /// Waits for the nodes to become Ready first. Otherwise, all Pods would be scheduled onto the
    /// first Ready node.
    pub fn apply_start(&mut self, yaml: &str) -> Result<(), ApplyError> {
        if yaml.trim().is_empty() {
            return Ok(());
        }

        if self.config.compat.in_release(self.config.releases.first()).has(Change::EarlyTimeline) {
            self.pending_manifests =
                Some(PendingManifests { yaml: yaml.into(), waiting: Vec::new() });
        }
        let deadline = self.now + NODES_WAIT_MAX;
        while self.nodes_ready() < self.nodes.len() && self.now < deadline {
            self.run_for(INTERVAL);
        }
        let result = self.apply_at_once(yaml);

        if let Some(pending) = self.pending_manifests.take() {
            self.resume_timeline(&pending.waiting);
        }
        self.register_ingress_webhook();
        result
    }

    fn nodes_ready(&self) -> usize {
        let list = self.server.list(&WatchSpec::all(Node::INFO));
        let nodes = list.map(|list| list.items).unwrap_or_default();
        nodes.iter().filter(|object| object.get::<Node>().is_some_and(Node::is_ready)).count()
    }

    fn apply_at_once(&mut self, yaml: &str) -> Result<(), ApplyError> {
        let session = self.sessions();
        self.run(&Command::Apply(yaml.into()));

        let mut error = ApplyError::default();
        loop {
            let mut code = None;
            for output in self.take_printed().into_iter().filter(|output| output.session == session)
            {
                error.output.push_str(&output.text);
                error.reports.extend(output.reports);
                code = code.or(output.done);
            }
            // With several etcd members, writes take time.
            match code {
                None if self.quorum.is_some() && self.step_before(Instant(i64::MAX)) => {}
                None | Some(0) => return Ok(()),
                Some(_) => return Err(error),
            }
        }
    }

    pub(crate) fn schedule_timeline(&mut self) {
        for index in 0..self.config.timeline.len() {
            self.queue.schedule(self.due_time(index), Event::Timeline(index));
        }
    }

    fn due_time(&self, index: usize) -> Instant {
        self.config.start + (self.config.timeline[index].at - Instant::START)
    }

    /// Gives new times to the entries that have waited, and to those that would overtake them.
    fn resume_timeline(&mut self, waiting: &[usize]) {
        if waiting.is_empty() {
            return;
        }

        let mut later: Vec<usize> = (0..self.config.timeline.len()).collect();
        later.retain(|index| self.due_time(*index) >= self.now && !waiting.contains(index));
        base::sort::by_key(&mut later, |index| self.due_time(*index));

        let mut time = self.now + REACTION_TIME;
        for &index in waiting.iter().chain(&later) {
            if self.due_time(index) >= time {
                break;
            }
            self.config.timeline[index].at = Instant::START + (time - self.config.start);
            time += INTERVAL;
        }
        for &index in waiting {
            self.queue.schedule(self.due_time(index), Event::Timeline(index));
        }
    }

    /// Runs the timeline's entry with this index, unless it has to wait.
    pub(crate) fn run_timeline_entry(&mut self, index: usize) {
        let must_wait = self.pending_manifests.as_ref().is_some_and(|pending| {
            !pending.waiting.is_empty() || self.needs_manifests(index, &pending.yaml)
        });
        if must_wait && let Some(pending) = &mut self.pending_manifests {
            return pending.waiting.push(index);
        }
        if self.due_time(index) > self.now {
            self.queue.schedule(self.due_time(index), Event::Timeline(index));
            return;
        }

        let command = self.config.timeline[index].command.clone();
        // Attribute the writes to the timeline command, not to the last user command.
        let last_command = std::mem::replace(&mut self.inputs.current, TIMELINE + index as u32);
        self.run(&command);
        self.inputs.current = last_command;
    }

    /// Returns whether an entry fails without the manifests, or writes to their objects.
    fn needs_manifests(&self, index: usize, yaml: &Str) -> bool {
        // While an entry waits, the rest of the timeline stays out of the trials.
        let mut without = self.clone();
        without.pending_manifests =
            Some(PendingManifests { yaml: yaml.clone(), waiting: vec![index] });
        without.run_for(REACTION_TIME);

        // Manifests that are rejected at this point may need the entry, or a later one.
        let mut with = without.clone();
        if with.apply_at_once(yaml).is_err() {
            return false;
        }

        let command = &self.config.timeline[index].command;
        let [without, with] = [without, with].map(|fork| fork.try_command(command));
        let writes_more =
            with.writes != without.writes && with.writes.len() >= without.writes.len();
        writes_more || without.has_failed && !with.has_failed
    }

    fn try_command(mut self, command: &Command) -> Trial {
        self.run_for(REACTION_TIME);
        self.command(command.clone());
        let number = self.inputs.current;

        let deadline = self.now + TRIAL_MAX;
        let status = |fork: &Cluster| fork.inputs.outcomes.get(number).status;
        while status(&self).is_none() && self.now < deadline && !meter::must_stop() {
            self.run_for(INTERVAL);
        }

        let writes = self.server.writes().filter(|write| {
            write.cause.trigger == Trigger::Command(number)
                && !crate::outcomes::is_incidental(write)
        });
        Trial {
            has_failed: status(&self).is_some_and(|status| status != 0),
            writes: writes.map(|write| (write.verb, write.kind.kind)).collect(),
        }
    }
}
