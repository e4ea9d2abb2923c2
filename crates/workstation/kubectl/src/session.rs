//! Runs one terminal command from start to exit.

use base::{Duration, Instant, Str};

use crate::commands::{self, Follow, Outcome, Pause};
use crate::cx::{Cx, Out, Scope};
use crate::failure::Failure;
use crate::home::Home;
use crate::report::Report;
use crate::server::Server;

/// The arguments, input and environment of a command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Call {
    /// The command and its arguments, unquoted.
    pub words: Vec<String>,
    /// The whole of stdin, or `None` if stdin is the terminal.
    pub stdin: Option<String>,
    /// The command's environment variables.
    pub env: Vec<(Str, Str)>,
    /// Whether stdout is a TTY.
    pub tty: bool,
}

/// The entry point of a program, which runs its first step.
pub type Program = fn(&mut Cx<'_>, &Call) -> Result<Outcome, Failure>;

/// A running command. A clone is independent, except that it shares open watches and streams.
#[derive(Clone, Debug)]
pub struct Session {
    place: Scope,
    out: Out,
    state: State,
}

#[derive(Clone, Debug)]
enum State {
    Fresh(Program, Call),
    Following(Box<dyn Follow>),
    Done(i32),
}

/// The result of one [`Session::advance`] call.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// Output chunks, each with its stream: 1 is stdout, 2 is stderr.
    pub printed: Vec<(u8, String)>,
    /// What the command did since the last call.
    pub reports: Vec<Report>,
    /// The exit code once the command has ended.
    pub done: Option<i32>,
    /// The latest time for the next call. Calling earlier is harmless.
    pub next: Option<Instant>,
    /// Whether to clear the screen first.
    pub clear: bool,
    /// Whether the command is reading from the terminal.
    pub reads: bool,
    /// A shell command to run, such as an editor. Report its exit with [`Session::child_exited`].
    pub spawn: Option<String>,
}

impl Progress {
    /// Returns stdout and stderr interleaved, as a terminal shows them.
    pub fn text(&self) -> String {
        self.printed.iter().map(|(_, text)| text.as_str()).collect()
    }
}

impl Session {
    /// Creates a session for kubectl. The command doesn't run until [`Self::advance`].
    pub fn start(call: Call) -> Session {
        Session::start_program(commands::run, call)
    }

    /// Creates a session for any program.
    pub fn start_program(program: Program, call: Call) -> Session {
        Session { place: Scope::default(), out: Out::default(), state: State::Fresh(program, call) }
    }

    /// Runs the command as far as it can get at `now`.
    pub fn advance(&mut self, now: Instant, server: &mut dyn Server, home: &mut Home) -> Progress {
        let state = std::mem::replace(&mut self.state, State::Done(0));
        if let State::Fresh(_, call) = &state
            && home.loaded.is_some()
        {
            home.load(crate::kubeconfig::Source::of(call), |path| server.file(path));
        }

        let place = match &state {
            State::Fresh(..) => Scope { namespace: home.namespace(), ..Scope::default() },
            _ => std::mem::take(&mut self.place),
        };
        self.out.reads = false;
        let mut cx = Cx::new(now, server, &mut self.out, home, place);

        let (state, next) = match state {
            State::Fresh(program, call) => match program(&mut cx, &call) {
                Ok(Outcome::Done) => (State::Done(0), None),
                Ok(Outcome::Follow(follow)) => step(&mut cx, follow),
                Err(failure) => (State::Done(fail(&mut cx, &failure)), None),
            },
            State::Following(follow) => step(&mut cx, follow),
            State::Done(code) => (State::Done(code), None),
        };

        self.place = cx.place;
        self.state = state;
        self.progress(next)
    }

    /// Delivers terminal input, including newlines. `\u{4}` (Ctrl-D) means EOF.
    pub fn input(&mut self, text: &str) {
        self.out.typed.push_str(text);
    }

    /// Reports the exit status of the command in [`Progress::spawn`].
    pub fn child_exited(&mut self, status: i32) {
        self.out.child_status = Some(status);
    }

    /// Passes Ctrl-C on to a program in a container. Returns false if the command should end instead.
    pub fn forward_interrupt(&mut self) -> bool {
        let forwards = !self.out.typed.contains(CTRL_C)
            && matches!(&self.state, State::Following(follow) if follow.forwards_interrupt());
        if forwards {
            self.input(CTRL_C);
        }
        forwards
    }

    /// Interrupts the command, as Ctrl-C does.
    pub fn interrupt(
        &mut self,
        now: Instant,
        server: &mut dyn Server,
        home: &mut Home,
    ) -> Progress {
        let mut cx = Cx::new(now, server, &mut self.out, home, std::mem::take(&mut self.place));
        if let State::Following(follow) = &mut self.state {
            follow.interrupt(&mut cx);
        }
        if !matches!(self.state, State::Done(_)) {
            self.state = State::Done(130);
        }
        self.progress(None)
    }

    /// Returns whether the command has ended.
    pub fn is_done(&self) -> bool {
        matches!(self.state, State::Done(_))
    }

    fn progress(&mut self, next: Option<Instant>) -> Progress {
        let done = match self.state {
            State::Done(0) if self.out.is_full() => Some(1),
            State::Done(code) => Some(code),
            _ => None,
        };
        Progress {
            printed: self.out.take(),
            reports: std::mem::take(&mut self.out.reports),
            done,
            next: if done.is_some() { None } else { next },
            clear: std::mem::take(&mut self.out.clear),
            reads: done.is_none() && self.out.reads,
            spawn: self.out.spawn.take(),
        }
    }
}

/// The input that a TTY turns into SIGINT.
pub(crate) const CTRL_C: &str = "\x03";

/// The maximum interval between polls of a command's watches and streams.
pub(crate) const POLL_INTERVAL: Duration = Duration::millis(100);

fn step(cx: &mut Cx<'_>, mut follow: Box<dyn Follow>) -> (State, Option<Instant>) {
    match follow.step(cx) {
        Ok(Pause::Until(at)) => (State::Following(follow), Some(at)),
        Ok(Pause::Events) => {
            let at = cx.now + POLL_INTERVAL;
            (State::Following(follow), Some(at))
        }
        Ok(Pause::Over) => {
            follow.close(cx);
            (State::Done(0), None)
        }
        Err(failure) => {
            follow.close(cx);
            (State::Done(fail(cx, &failure)), None)
        }
    }
}

fn fail(cx: &mut Cx<'_>, failure: &Failure) -> i32 {
    cx.print_error(failure);
    failure.code()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cx::OUTPUT_BYTES_MAX;

    #[test]
    fn truncated_output_fails_the_command() {
        let mut session = Session { state: State::Done(0), ..Session::start(Call::default()) };
        session.out.push(1, &"a".repeat(OUTPUT_BYTES_MAX));
        assert_eq!(session.progress(None).done, Some(0));
        session.out.push(1, "b");
        let progress = session.progress(None);
        assert_eq!(
            (progress.done, progress.text().trim()),
            (Some(1), "… output truncated at the simulator's limit of 16 MiB")
        );
    }
}
