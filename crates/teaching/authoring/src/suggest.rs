//! Suggests checks for a solution by playing it.
//!
//! A suggestion is about something that the author typed or tested, and is offered only if it passes
//! after the solution. Each states one fact, so that it can be turned off without the others. A check
//! of how something is written starts turned off if a check of its effect covers it.

mod behavior;
mod effects;
mod fields;
mod objects;
mod permissions;
mod typed;
mod wording;

use api::json::Json;
use base::Duration;
use cluster::{Cluster, Command};
use scenario::{Check, CheckContext, History, RunningCommand, TimelineEvent, Verdict};

use crate::{commands, start};
use objects::ObjectChange;

/// How long a command may run.
const COMMAND_MAX: Duration = Duration::secs(60);
/// The pause after each command.
const PAUSE: Duration = Duration::secs(2);
/// How long the cluster runs after a solution: enough for a rollout, or for a node to become NotReady.
const SETTLE: Duration = Duration::secs(75);
/// The most objects that a step gets checks for.
const OBJECTS_MAX: usize = 40;

/// A suggested check.
pub(crate) struct Suggestion {
    /// An entry of `checks`.
    pub check: Json,
    /// The file or command that it comes from.
    pub source: String,
    /// False for a detail that a task rarely prescribes, such as a port's name.
    pub is_on: bool,
}

/// Plays a solution on `cluster`, and returns the checks for what it did.
pub(crate) fn suggest(cluster: &mut Cluster, solution: &[TimelineEvent]) -> Vec<Suggestion> {
    let before = cluster.clone();
    let changes = play(cluster, solution);
    let mut suggester =
        Suggester { before: &before, after: cluster, source: String::new(), found: Vec::new() };

    let mut checked = Vec::new();
    for change in changes.iter().take(OBJECTS_MAX) {
        let first = suggester.found.len();
        objects::suggest(change, &mut suggester);
        checked.push((change, first..suggester.found.len()));
    }
    permissions::suggest(&checked, &mut suggester);
    for action in solution {
        behavior::suggest(action, &mut suggester);
    }
    behavior::suggest_files(solution, &mut suggester);
    behavior::turn_off_printed_variables(&mut suggester.found);

    let needs_action = |found: &Suggestion| found.is_on && found.check.get("keep").is_none();
    if !suggester.found.iter().any(needs_action) {
        for suggestion in &mut suggester.found {
            suggestion.is_on = true;
        }
    }
    if !suggester.found.iter().any(needs_action) {
        behavior::suggest_command(solution, &mut suggester);
    }
    suggester.found
}

/// Runs a solution until the cluster has settled, and returns the objects that its commands wrote.
pub(crate) fn play(cluster: &mut Cluster, solution: &[TimelineEvent]) -> Vec<ObjectChange> {
    let mut changes: Vec<ObjectChange> = Vec::new();

    for action in solution {
        let line = match action {
            TimelineEvent::Run(line) => line.to_string(),
            TimelineEvent::Apply(manifests) => {
                commands::with_stdin("kubectl apply -f -", manifests)
            }
            TimelineEvent::Fail(_) | TimelineEvent::Fix(_) => {
                if let Some(command) = action.command() {
                    cluster.command(command);
                }
                continue;
            }
        };

        let number = cluster.log().len() + 1;
        run(cluster, &line);
        for (kind, key) in start::written(cluster, number..=number).into_iter().take(OBJECTS_MAX) {
            let known = changes.iter().position(|change| change.kind == kind && change.key == key);
            let index = known.unwrap_or(changes.len());
            if known.is_none() {
                changes.push(ObjectChange::new(kind, key));
            }
            changes[index].note(&line, cluster);
        }
        cluster.run_for(PAUSE);
    }

    cluster.run_for(SETTLE);
    changes
}

/// Runs a command, and returns its output.
fn run(cluster: &mut Cluster, line: &str) -> String {
    cluster.take_printed();
    let mut command = RunningCommand::start(cluster, Command::Terminal(line.into()));
    let deadline = cluster.now() + COMMAND_MAX;
    while command.poll(cluster).is_none() && cluster.step_before(deadline) {}
    command.text
}

/// How a check is offered.
#[derive(Clone, Copy, PartialEq)]
enum Offer {
    /// Turned on, unless it passed before the solution.
    Required,
    /// Turned off, unless it passed before the solution.
    Optional,
    /// Turned on, with `keep` if it passed before the solution.
    Invariant,
}

/// Tries checks on the clusters before and after a solution.
struct Suggester<'a> {
    before: &'a Cluster,
    after: &'a Cluster,
    /// The source of the checks that are offered next.
    source: String,
    found: Vec<Suggestion>,
}

impl Suggester<'_> {
    /// Suggests a check if it tells the clusters apart. Returns whether it passes after the solution.
    fn offer(&mut self, mut check: Json, offer: Offer) -> bool {
        let Ok(parsed) = Check::from_json(&check) else { return false };
        let passes = |cluster: &Cluster| {
            let world = CheckContext { cluster, history: &History::default() };
            parsed.verdict(&world, self.before.now()) == Verdict::True
        };
        if !passes(self.after) {
            return false;
        }

        match (passes(self.before), offer) {
            (true, Offer::Invariant) => check.set("keep", true),
            (true, _) => return true,
            (false, _) => {}
        }
        self.add(check, offer != Offer::Optional);
        true
    }

    /// Suggests a check without trying it.
    fn add(&mut self, check: Json, is_on: bool) {
        if self.found.iter().all(|found| found.check != check) {
            self.found.push(Suggestion { check, source: self.source.clone(), is_on });
        }
    }
}
