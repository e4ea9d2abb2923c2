//! Tells the host which commands start, and how those end that it wants to follow.

use super::{Processes, World};

/// The commands for which [`Host::watch`](super::Host::watch) has returned an ID.
#[derive(Clone, Debug, Default)]
pub(super) struct Watched {
    /// The PID and ID of each running one. A process has several after a handover, as by `sudo`.
    running: Vec<(u32, usize)>,
    /// The ID and exit status of each one that has finished.
    finished: Vec<(usize, i32)>,
}

impl Watched {
    /// Notes the exit status of a process's current command.
    pub fn finish(&mut self, pid: u32, status: i32) {
        let finished = self.running.extract_if(.., |(process, _)| *process == pid);
        self.finished.extend(finished.map(|(_, id)| (id, status)));
    }
}

impl Processes {
    /// Returns the ID and exit status of the watched commands that have finished since the last call.
    /// A command that is killed, or that transfers control as `eval` does, never finishes.
    pub fn take_finished(&mut self) -> Vec<(usize, i32)> {
        let is_alive = |pid| self.list.iter().any(|process| process.pid == pid && process.lives());
        self.watched.running.retain(|(pid, _)| is_alive(*pid));
        std::mem::take(&mut self.watched.finished)
    }

    /// Announces a process's next command.
    pub(crate) fn announce_command(&mut self, at: usize, words: &[String], world: &mut World<'_>) {
        self.watched.running.retain(|(pid, _)| *pid != self.list[at].pid);
        self.announce_handover(at, words, world);
    }

    /// Announces the command that takes the place of a process's current one.
    pub(crate) fn announce_handover(&mut self, at: usize, words: &[String], world: &mut World<'_>) {
        let process = &self.list[at];
        if let Some(id) = process.terminal.and_then(|terminal| world.host.watch(terminal, words)) {
            self.watched.running.push((process.pid, id));
        }
    }
}
