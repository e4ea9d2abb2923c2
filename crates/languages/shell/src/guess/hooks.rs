//! Collects what a command's result rests on, from the files, the host and the command's error.

use api::evidence::Detail;

use super::Basis;
use crate::process::{Process, Wait};
use crate::vm::{Processes, World};

/// The endings of scripts, which an image needs in order to work.
const SCRIPT_ENDINGS: [&str; 3] = [".sh", ".bash", ".py"];

impl Processes {
    /// Marks a process as one that no user watches, so that its guesses are tracked.
    pub fn set_unattended(&mut self, pid: u32) {
        if let Some(process) = self.list.iter_mut().find(|process| process.pid == pid) {
            process.guesses.is_unattended = true;
        }
    }

    /// Returns whether the process that waits for the host command `id` descends from one of `roots`,
    /// and a user reads its output.
    pub fn is_attended_below(&self, id: u64, roots: &[u32]) -> bool {
        let waiter = self.list.iter().find(|process| process.wait == Wait::Host(id));
        let mut ancestors = std::iter::successors(waiter, |child| {
            self.list.iter().find(|process| process.pid == child.parent && process.pid != child.pid)
        });
        ancestors.any(|process| roots.contains(&process.pid) && !process.guesses.is_unattended)
    }

    /// Notes what the result of the host command `id` rests on. Call it before [`Processes::answer`].
    pub fn note_basis(&mut self, id: u64, basis: Basis) {
        if let Some(process) = self.list.iter_mut().find(|process| process.wait == Wait::Host(id)) {
            process.guesses.note(basis);
        }
    }
}

impl Process {
    /// Returns whether no user reads the process's errors, as for a probe or a container's own script.
    pub fn is_unattended(&self) -> bool {
        self.guesses.is_unattended
    }

    /// Notes the invented files and host commands that the current command used, and why it failed.
    pub(crate) fn weigh(&mut self, failure: Option<&Detail>, world: &mut World<'_>) {
        if world.files.below.take_invented() {
            let guess =
                base::lit!("a file of its image, whose contents the simulator doesn't know");
            self.guesses.note(Basis::Guess(guess));
        }
        if let Some(basis) = world.host.take_basis() {
            self.guesses.note(basis);
        }
        if let Some(basis) = failure.and_then(|failure| world.host.judge(failure, &world.files)) {
            self.guesses.note(basis);
        }
    }

    /// Notes that the current command has failed on a gap in the simulator.
    pub(crate) fn weigh_gap(&mut self, tool: &str) {
        let guess = format!("a feature of {tool} that the simulator lacks");
        self.guesses.note(Basis::Guess(guess.into()));
    }

    /// Returns whether a file that isn't known to be in the image may be invented for this process.
    ///
    /// A user who looks for a file would take an invented one for their own data.
    pub(crate) fn may_invent(&self, path: &str) -> bool {
        self.guesses.is_unattended
            || path.contains("bin/")
            || SCRIPT_ENDINGS.iter().any(|ending| path.ends_with(ending))
    }
}
