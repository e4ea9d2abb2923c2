//! The commands that stay connected to a container: `run`, `exec`, `logs -f` and `stop`.

use base::{Duration, Instant, Str};
use runtime::log::Mark;

use crate::Containers;

/// A command that waits for a container.
#[derive(Clone)]
pub(crate) struct Session {
    /// The ID of the shell's command.
    pub ask: u64,
    /// The terminal, if what is typed there goes to the container.
    pub terminal: Option<u32>,
    pub container: Str,
    pub kind: SessionKind,
    /// What the command has yet to print on stderr.
    pub notes: String,
}

#[derive(Clone)]
pub(crate) enum SessionKind {
    /// Prints the log from this position, and exits as the container does.
    Run(Mark),
    /// Prints the log from this position.
    Logs(Mark),
    /// Prints this stream, and exits as its process does.
    Exec(u32),
    /// Prints this line when the container has exited.
    Stop(String),
}

/// What a waiting command prints, and how it ends.
#[derive(Default)]
pub struct Output {
    /// The ID of the shell's command.
    pub ask: u64,
    /// The text for stdout.
    pub out: String,
    /// The text for stderr, which comes first.
    pub err: String,
    /// The exit code, if the command has ended.
    pub status: Option<i32>,
}

impl Session {
    fn stream(&self) -> u32 {
        if let SessionKind::Exec(stream) = self.kind { stream } else { 0 }
    }
}

impl Containers {
    /// Returns whether a command waits for a container.
    pub fn has_sessions(&self) -> bool {
        !self.sessions.is_empty()
    }

    /// Returns whether a container reads what is typed on a terminal.
    pub fn reads(&self, terminal: u32) -> bool {
        self.sessions.iter().any(|session| session.terminal == Some(terminal))
    }

    /// Returns what a command in a container waits to read from a terminal.
    pub fn question(&self, terminal: u32) -> Option<shell::Question> {
        let session = self.sessions.iter().find(|session| session.terminal == Some(terminal))?;
        self.instance(&session.container)?.question(session.stream())
    }

    /// Drains what the waiting commands print.
    pub fn take_output(&mut self, now: Instant) -> Vec<Output> {
        let mut outputs = Vec::new();
        for mut session in std::mem::take(&mut self.sessions) {
            let output = self.poll(&mut session, now);
            if output.status.is_none() {
                self.sessions.push(session);
            }
            if output.status.is_some() || !output.out.is_empty() || !output.err.is_empty() {
                outputs.push(output);
            }
        }

        self.remove_exited(now);
        outputs
    }

    fn poll(&mut self, session: &mut Session, now: Instant) -> Output {
        let mut output = Output {
            ask: session.ask,
            err: std::mem::take(&mut session.notes),
            ..Output::default()
        };
        let container = self.instance(&session.container);
        let exit_code =
            container.map_or(Some(137), |container| Some(container.exit.as_ref()?.code));
        let read = |mark| {
            container.map(|container| container.log.read(mark, false, now)).unwrap_or_default()
        };

        match &mut session.kind {
            SessionKind::Run(mark) => (output.out, output.status) = (read(mark), exit_code),
            SessionKind::Logs(mark) => {
                (output.out, output.status) = (read(mark), exit_code.and(Some(0)))
            }
            SessionKind::Stop(line) if exit_code.is_some() => {
                (output.out, output.status) = (line.clone(), Some(0))
            }
            SessionKind::Stop(_) => {}
            SessionKind::Exec(stream) => {
                let streams = &mut self.machine.streams;
                for (channel, text) in streams.take(*stream) {
                    let target = if channel == 1 { &mut output.out } else { &mut output.err };
                    target.push_str(&text);
                }
                output.status = streams.get(*stream).map_or(Some(137), |stream| stream.ended);
                if output.status.is_some() {
                    streams.close(*stream);
                }
            }
        }
        output
    }

    /// Returns when to look for output again. A starting server logs lines ahead of their time.
    pub(crate) fn next_output(&self, now: Instant) -> Option<Instant> {
        let has_unread = self.sessions.iter().any(|session| match &session.kind {
            SessionKind::Run(mark) | SessionKind::Logs(mark) => self
                .instance(&session.container)
                .is_some_and(|container| container.log.end() != *mark),
            SessionKind::Exec(_) | SessionKind::Stop(_) => false,
        });
        has_unread.then_some(now + Duration::millis(100))
    }

    /// Passes typed text to the container that a command is attached to, if any.
    pub fn input(&mut self, ask: u64, text: &str, now: Instant) {
        let mut attached = self.sessions.iter().filter(|session| session.terminal.is_some());
        if let Some(session) = attached.find(|session| session.ask == ask) {
            self.machine.with_container(&session.container, 0, now, |container, host| {
                container.input(session.stream(), text, host)
            });
        }
    }

    /// Makes a command wait for a container, which first gets its piped input.
    pub(crate) fn attach(&mut self, session: Session, stdin: Option<&str>, now: Instant) {
        if let Some(text) = stdin {
            self.machine.with_container(&session.container, 0, now, |container, host| {
                container.input(session.stream(), text, host);
                container.close_input(session.stream(), host);
            });
        }
        self.sessions.push(session);
    }

    /// Ends an interrupted command, with the process that it has started.
    pub fn interrupt(&mut self, ask: u64, now: Instant) {
        let Some(at) = self.sessions.iter().position(|session| session.ask == ask) else { return };
        let session = self.sessions.remove(at);
        match session.kind {
            SessionKind::Run(_) => self.machine.kill(&session.container, 0, now, 130, ""),
            SessionKind::Exec(stream) => {
                self.machine.with_stream(stream, now, |container, host| {
                    container.kill_stream(stream, host)
                });
                self.machine.streams.close(stream);
            }
            SessionKind::Logs(_) | SessionKind::Stop(_) => {}
        }
    }
}
