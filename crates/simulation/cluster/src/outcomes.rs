//! Records how each logged command ended, so that a replay can be compared with the original run.
//!
//! Saved runs carry these outcomes to later versions. They therefore leave out what a version may
//! change freely: timing, wording, generated names and the work of controllers.

use api::wire::Trigger;
use apiserver::ledger::WriteRecord;
use base::{BTreeMap, BTreeSet, Shared};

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
    pub fn get(&self, number: u32) -> CommandOutcome {
        CommandOutcome {
            status: self.statuses.get(&number).copied().unwrap_or(Some(0)),
            objects: self.written.get(&number).map_or(0, |objects| objects.len() as u32),
        }
    }

    /// Starts recording a command that runs in a terminal session.
    pub fn begin_session(&mut self, session: usize, number: u32) {
        self.sessions.insert(session, number);
        self.statuses.insert(number, None);
        self.count_writes(number);
    }

    /// Starts counting the objects that a command writes.
    pub fn count_writes(&mut self, number: u32) {
        self.written.insert(number, Shared::default());
    }

    /// Records that a command has failed at once.
    pub fn fail(&mut self, number: u32) {
        self.statuses.insert(number, Some(1));
    }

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
        if is_incidental(write) {
            return;
        }
        let Some(objects) = self.written.get_mut(&number) else { return };

        let identity = format!("{} {}", write.kind.kind, write.key);
        objects.insert(base::fnv::extend(base::fnv::OFFSET_64, identity.as_bytes()));
    }
}

/// Returns whether a write only accompanies what a command has asked for.
pub(crate) fn is_incidental(write: &WriteRecord) -> bool {
    write.verb == "status" || SIDE_EFFECTS.contains(&write.kind.kind)
}
