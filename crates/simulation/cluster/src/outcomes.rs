//! Records how each logged command ended, so that a replay can be compared with the original run.
//!
//! Saved runs carry these outcomes to later versions. They therefore leave out what a version may
//! change freely: timing, wording, generated names and the work of controllers.

use api::wire::Trigger;
use apiserver::ledger::WriteRecord;
use base::{BTreeMap, BTreeSet, Shared};

use crate::{Cluster, Command, Fault};

/// Kinds that the API server writes on its own while it handles a request.
const SIDE_EFFECTS: [&str; 3] = ["Event", "IPAddress", "Lease"];

/// The result of a logged command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CommandOutcome {
    /// The exit code, or `None` while the command runs. A network request has 1 if it got no
    /// response, and otherwise an HTTP error status or 0. A fault has 1 if its target doesn't exist.
    pub status: Option<i32>,
    /// The number of objects that the command itself created, changed or deleted.
    pub objects: u32,
}

/// The outcomes so far, by command number. A command without an entry has succeeded.
#[derive(Clone, Default)]
pub(crate) struct Outcomes {
    statuses: Shared<BTreeMap<u32, Option<i32>>>,
    /// The hashed identities of the objects that each terminal command wrote.
    written: Shared<BTreeMap<u32, Shared<BTreeSet<u64>>>>,
    /// The command that opened each running terminal session.
    sessions: BTreeMap<usize, u32>,
}

impl Outcomes {
    pub fn end_session(&mut self, session: usize, status: i32) {
        if let Some(number) = self.sessions.remove(&session) {
            self.statuses.insert(number, Some(status));
        }
    }

    pub fn end_request(&mut self, number: u32, trace: Option<&network::Trace>) {
        let status = match trace.filter(|trace| trace.connected()).map(network::Trace::http) {
            None => 1,
            Some(Some(response)) if response.status >= 400 => response.status.into(),
            Some(_) => return,
        };
        self.statuses.insert(number, Some(status));
    }

    pub fn note_write(&mut self, write: &WriteRecord) {
        let Trigger::Command(number) = write.cause.trigger else { return };
        if write.verb == "status" || SIDE_EFFECTS.contains(&write.kind.kind) {
            return;
        }
        let Some(objects) = self.written.get_mut(&number) else { return };

        let identity = format!("{} {}", write.kind.kind, write.key);
        objects.insert(base::fnv::extend(base::fnv::OFFSET_64, identity.as_bytes()));
    }
}

impl Cluster {
    /// Returns the outcome of each entry of the [log](Cluster::log).
    pub fn outcomes(&self) -> Vec<CommandOutcome> {
        let Outcomes { statuses, written, .. } = &self.outcomes;
        let outcome = |number| CommandOutcome {
            status: statuses.get(&number).copied().unwrap_or(Some(0)),
            objects: written.get(&number).map_or(0, |objects| objects.len() as u32),
        };
        (1..=self.log.len() as u32).map(outcome).collect()
    }

    /// Starts recording the outcome of a command that is about to run.
    pub(crate) fn begin_outcome(&mut self, number: u32, command: &Command) {
        match command {
            Command::Apply(_) | Command::Terminal(_) => {
                let session = self.sessions();
                self.outcomes.sessions.insert(session, number);
                self.outcomes.statuses.insert(number, None);
                self.outcomes.written.insert(number, Shared::default());
            }
            Command::Input { text, .. } if text == crate::EDITOR_CLOSED => {
                self.outcomes.written.insert(number, Shared::default());
            }
            Command::Fault(fault) if !self.has_target(fault) => {
                self.outcomes.statuses.insert(number, Some(1));
            }
            _ => {}
        }
    }

    fn has_target(&self, fault: &Fault) -> bool {
        match fault {
            Fault::Crash { namespace, pod, .. } => {
                self.node_of(&api::Key::new(namespace.clone(), pod.clone())).is_some()
            }
            Fault::NodeOff(node)
            | Fault::CutLink(node)
            | Fault::StopMachine(node)
            | Fault::TerminateMachine(node) => {
                self.nodes.contains_key(node) || crate::ComponentKind::parse(node).is_some()
            }
            _ => true,
        }
    }
}
