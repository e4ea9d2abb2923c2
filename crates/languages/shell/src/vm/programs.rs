//! Host commands that are processes of their own, with streamed input and signal handlers.
//!
//! The host starts one with [`ProgramAction::Spawns`], and names it by its [`Ask::id`].

use super::*;
use crate::parse::Code;

/// A signal for a spawned program.
#[derive(Clone, Debug)]
pub struct ProgramSignal {
    /// The program's [`Ask::id`].
    pub id: u64,
    /// The signal's short name, such as `TERM`.
    pub name: Str,
    /// Whether the program is PID 1, for which the kernel takes no default action.
    pub is_init: bool,
}

/// The place of a spawned program in the process table.
#[derive(Clone, Copy, Debug, Default)]
pub struct ProgramInfo {
    /// The process ID.
    pub pid: u32,
    /// The parent's process ID.
    pub parent: u32,
    /// Whether stdin, stdout and stderr are TTYs.
    pub is_tty: [bool; 3],
}

impl Processes {
    /// Describes a spawned program, or returns `None` if it has ended.
    pub fn program(&self, id: u64) -> Option<ProgramInfo> {
        let at = self.position_of(id)?;
        let process = &self.list[at];
        let (pid, parent) = match &process.running {
            Some(running) if !process.is_replaced() => (running.pid, process.pid),
            _ => (process.pid, process.parent),
        };

        let is_tty = [0, 1, 2].map(|stream| self.stream_is_tty(at, stream));
        Some(ProgramInfo { pid, parent, is_tty })
    }

    /// Takes what has arrived on a spawned program's stdin. Also returns whether that was the end.
    pub fn read_input(&mut self, id: u64) -> (String, bool) {
        let Some(at) = self.position_of(id) else { return (String::new(), true) };
        let (text, at_end) = match self.read(at, 0, None) {
            ReadResult::Text { text, at_end } => (text, at_end),
            ReadResult::Later => (String::new(), false),
            ReadResult::End => (String::new(), true),
        };

        if let Some(running) = &mut self.list[at].running {
            running.is_listening = !at_end;
        }
        (text, at_end)
    }

    /// Drains the signals for spawned programs. The host runs their handlers or default actions.
    pub fn take_program_signals(&mut self) -> Vec<ProgramSignal> {
        std::mem::take(&mut self.program_signals)
    }

    /// Notes why the host command `id` fails. Call it before [`Processes::answer`].
    pub fn note_cause(&mut self, id: u64, cause: Detail) {
        if let Some(at) = self.position_of(id) {
            self.list[at].causes.note(Some(cause));
        }
    }

    /// Sends SIGINT to the program in a terminal's foreground. Returns `false` if there is none, or if
    /// it has had one already, so that a second Ctrl-C always ends the command.
    pub fn interrupt_program(&mut self, terminal: u32) -> bool {
        let is_in_front =
            |process: &Process| process.program_id().is_some() && process.reads_terminal(terminal);
        let Some(at) = self.list.iter().rposition(is_in_front) else { return false };

        let process = &mut self.list[at];
        let is_init = process.pid == 1 && process.is_replaced();
        let is_first = process
            .running
            .as_mut()
            .is_some_and(|running| !std::mem::replace(&mut running.is_interrupted, true));
        is_first && self.signal_program(at, "INT", is_init)
    }

    /// Abandons the command line around a program that Ctrl-C has killed, as shells do. Otherwise, a
    /// loop would start it again.
    pub fn abandon_interrupted(&mut self, id: u64, world: &mut World<'_>) {
        let Some(process) = self.position_of(id).map(|at| &self.list[at]) else { return };
        if let (Handle::Terminal(terminal, _), Some(running)) =
            (process.stream(0), &process.running)
            && running.is_interrupted
        {
            self.interrupt(terminal, world);
        }
    }

    fn position_of(&self, id: u64) -> Option<usize> {
        self.list.iter().position(|process| process.wait == Wait::Host(id))
    }

    /// Passes a signal to the program that a process's current command is, or has become through
    /// `exec`. Returns `false` if there is none.
    pub(crate) fn signal_program(&mut self, at: usize, signal: &str, is_init: bool) -> bool {
        let mut process = &self.list[at];
        let mut is_supervised = false;
        let id = loop {
            if let Some(id) = process.program_id() {
                break id;
            }
            let (Wait::Child { pid, capture: None }, Some(running)) =
                (&process.wait, &process.running)
            else {
                return false;
            };

            // A parent such as npm stays in between, and forwards signals.
            let name = running.words.first().map(|word| base::path::base_name(word));
            is_supervised |= !name.is_some_and(crate::commands::is_shell);

            match self.all().find(|child| child.pid == *pid) {
                Some(child) if child.is_alone() || is_supervised && child.is_last() => {
                    process = child
                }
                _ => return false,
            }
        };

        // Like the kernel, keep one pending signal of each kind.
        let is_pending =
            self.program_signals.iter().any(|pending| pending.id == id && pending.name == signal);
        if !is_pending {
            let is_init = is_init && !is_supervised;
            self.program_signals.push(ProgramSignal { id, name: signal.into(), is_init });
        }
        true
    }
}

impl Process {
    /// Returns the ID of the spawned program that the process waits for.
    pub(crate) fn program_id(&self) -> Option<u64> {
        let Wait::Host(id) = self.wait else { return None };
        self.running.as_ref()?.is_program.then_some(id)
    }

    /// Returns whether a real shell would have replaced itself with its current command.
    pub(crate) fn is_replaced(&self) -> bool {
        let mut rest = self.script.code.iter().skip(self.pc);
        let next = rest.find(|code| !matches!(code, Code::Nop | Code::Check));
        !self.reads && (self.is_alone() || matches!(next, Some(Code::End)))
    }
}
