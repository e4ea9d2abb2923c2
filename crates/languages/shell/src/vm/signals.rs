//! Signal delivery.

use super::*;

/// The exit status of a command that SIGINT ended.
const INTERRUPTED_STATUS: i32 = 130;

impl Processes {
    /// Sends a signal and returns whether the process exists. PID 1 can only be killed from
    /// `outside` the container.
    pub fn signal(&mut self, pid: u32, signal: &str, outside: bool, world: &mut World<'_>) -> bool {
        let Some(at) = self.list.iter().position(|p| p.pid == pid && p.lives()) else {
            return false;
        };
        if signal != "KILL"
            && self.list[at].is_replaced()
            && self.signal_program(at, signal, pid == 1)
        {
            return true;
        }

        let process = &mut self.list[at];
        if matches!(signal, "TERM" | "INT" | "QUIT" | "KILL") {
            // However the process exits now, it was asked to.
            process.guesses = Guesses::default();
        }

        if let Some(command) = process.traps.get(signal).filter(|_| signal != "KILL") {
            if !command.is_empty() {
                process.signal = Some(signal.into());
                if matches!(process.wait, Wait::Jobs { .. }) {
                    self.finish(at, 128 + number(signal));
                }
            }
        } else if process.wait == Wait::Signal {
            world.host.signal(pid, signal);
        } else if !matches!(signal, "0" | "CHLD" | "CONT" | "WINCH" | "URG")
            && (pid != 1 || outside && signal == "KILL")
        {
            self.end(at, 128 + number(signal), world);
        }
        true
    }

    /// Handles Ctrl-C: ends the foreground command, and makes an interactive shell prompt again.
    pub(super) fn interrupt(&mut self, id: u32, world: &mut World<'_>) {
        if self.interrupt_program(id) {
            return;
        }

        let shell_pid = self.reader(id).map(|at| self.list[at].pid);
        for at in (0..self.list.len()).rev() {
            let process = &self.list[at];
            let pid = process.pid;

            // The processes that started the shell are not in the foreground.
            if !process.reads_terminal(id) || !process.lives() || Some(pid) < shell_pid {
                continue;
            }

            if Some(pid) == shell_pid {
                self.abandon_command_line(at, world);
            } else {
                self.signal(pid, "INT", false, world);
            }
        }
    }

    /// Makes an interactive shell drop what it is running or reading.
    fn abandon_command_line(&mut self, at: usize, world: &mut World<'_>) {
        let process = &mut self.list[at];
        if let Wait::Host(command) = process.wait {
            world.host.end(command);
        }

        while process.leave() {}
        process.loops.clear();
        process.pc = process.script.code.len();
        process.partial.clear();
        process.prompted = false;
        process.foreground.clear();
        if process.running.is_some() {
            self.finish(at, INTERRUPTED_STATUS);
        }

        let process = &mut self.list[at];
        process.wait = Wait::Ready;
        process.status = INTERRUPTED_STATUS;
    }
}

/// Signal names and numbers.
const SIGNALS: &[(&str, i32)] = &[
    ("HUP", 1),
    ("INT", 2),
    ("QUIT", 3),
    ("KILL", 9),
    ("USR1", 10),
    ("SEGV", 11),
    ("USR2", 12),
    ("PIPE", 13),
    ("ALRM", 14),
    ("TERM", 15),
    ("CHLD", 17),
    ("CONT", 18),
    ("STOP", 19),
    ("WINCH", 28),
];

/// Returns a signal's number.
pub fn number(signal: &str) -> i32 {
    SIGNALS.iter().find(|(name, _)| *name == signal).map_or(15, |(_, number)| *number)
}

/// Normalizes a signal given as `TERM`, `SIGTERM` or `15` to its short name.
pub fn signal_name(text: &str) -> Option<Str> {
    let text = text.to_uppercase();
    let name = text.strip_prefix("SIG").unwrap_or(&text);
    if matches!(name, "0" | "EXIT" | "ERR") {
        return Some(name.into());
    }
    let number = name.parse::<i32>().ok();
    let known = SIGNALS.iter().find(|(known, code)| *known == name || Some(*code) == number);
    known.map(|(name, _)| Str::from(*name))
}
