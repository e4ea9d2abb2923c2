//! The interface between the shell and its host: time, files and external commands.

use super::*;
use crate::guess::Basis;
use crate::report::{ErrorKind, ErrorReport};

/// The environment that processes run in.
pub struct World<'a> {
    /// The current virtual time.
    pub now: Instant,
    /// The file system.
    pub files: Files<'a>,
    /// The host, which runs external commands and receives output.
    pub host: &'a mut dyn Host,
    /// The hostname.
    pub hostname: &'a str,
    /// The memory limit for all processes together, in bytes.
    pub memory: u64,
}

impl World<'_> {
    /// Returns the hostname that the current process sees.
    pub fn hostname(&self) -> &str {
        self.files.root.as_ref().map_or(self.hostname, |root| &root.hostname)
    }
}

/// The embedder of the shell. It runs the commands that the shell doesn't implement and receives
/// output.
pub trait Host {
    /// Returns whether the host implements a command, overriding any tool of that name.
    fn knows(&self, _name: &str) -> bool {
        false
    }
    /// Returns whether the host answers this command line, because a tool of that name wouldn't describe
    /// the machine that the process runs on. The shell still handles its own jobs.
    fn answers_for_machine(&self, _words: &[String], _files: &Files<'_>) -> bool {
        false
    }
    /// Brings the files of [`Files::root`] up to date, before a process with that root directory runs.
    fn prepare_root(&mut self, _files: &mut Files<'_>) {}
    /// Returns whether a path is a program of the host that only shares its name with a tool.
    /// `folder` is the working directory.
    fn shadows_tool(&self, _path: &str, _folder: &str, _files: &Files<'_>) -> bool {
        false
    }
    /// Returns whether the host can run a program that isn't a standard tool.
    fn provides(&self, _name: &str, _files: &Files<'_>) -> bool {
        false
    }
    /// Returns the names of the host's programs, for tab completion.
    fn program_names(&self) -> Vec<String> {
        Vec::new()
    }
    /// Returns whether a user or group may exist although `/etc/passwd` or `/etc/group` lacks it.
    fn may_have_user(&self, _name: &str) -> bool {
        false
    }
    /// Removes and returns what the result of the latest [`Host::command`] rests on, if that is known.
    fn take_basis(&mut self) -> Option<Basis> {
        None
    }
    /// Returns what a failed file access or a missing program rests on, if that is known.
    fn judge(&mut self, _failure: &Detail, _files: &Files<'_>) -> Option<Basis> {
        None
    }
    /// Asks whether a script may leave a loop that waits in vain because of a guess.
    fn may_end_wait(&mut self, _guess: &str) -> bool {
        false
    }
    /// Returns whether a standard tool is missing on this host.
    fn lacks(&self, _name: &str, _files: &Files<'_>) -> bool {
        false
    }
    /// Returns the path of a program that the host [lacks](Host::lacks) only because a volume hides it.
    fn hidden_path(&self, _name: &str, _files: &Files<'_>) -> Option<String> {
        None
    }
    /// Returns whether the host ends all processes once [`Processes::full`] is set, as a container's OOM kill does.
    ///
    /// If not, variables have a size limit, and only the process that runs out of memory is killed.
    fn ends_when_full(&self) -> bool {
        true
    }
    /// Starts a command. Returns `None` if it doesn't exist.
    fn command(&mut self, ask: &Ask<'_>, files: &mut Files<'_>) -> Option<ProgramAction>;
    /// Receives the expanded words of every command that starts on a terminal, whoever implements it.
    /// Returns an ID if [`Processes::take_finished`] should report its exit status.
    fn watch(&mut self, _terminal: u32, _words: &[String]) -> Option<usize> {
        None
    }
    /// Writes to a terminal. Stream 1 is stdout and 2 is stderr.
    fn print(&mut self, terminal: u32, stream: u8, text: &str);
    /// Receives `[1] PID` from a shell that shares its jobs. Only the host knows whether a person
    /// has typed that command line.
    fn announce_job(&mut self, _terminal: u32, _notice: &str) {}
    /// Receives the cause of an error of a process on a terminal, even if its text is redirected.
    fn report(&mut self, _terminal: u32, _error: ErrorReport) {}
    /// Delivers terminal input to a host command in the foreground.
    fn input(&mut self, _id: u64, _text: &str) {}
    /// Cancels a host command that no process is waiting for anymore.
    fn end(&mut self, _id: u64) {}
    /// Delivers a signal to a process that the host runs.
    fn signal(&mut self, _pid: u32, _signal: &str) {}
    /// Completes the list for `ps` with the processes that aren't in the shell's table.
    fn list_processes(&self, _rows: &mut Vec<crate::commands::ProcessRow>) {}
    /// Sends a signal to a process that [`Host::list_processes`] adds. Returns whether it arrives.
    fn signal_listed(&mut self, _pid: u32, _signal: &str) -> bool {
        false
    }
}

/// A request for the host to run a command.
pub struct Ask<'a> {
    /// The ID to pass to [`Processes::answer`].
    pub id: u64,
    /// The calling process.
    pub process: &'a Process,
    /// The command and its arguments.
    pub words: &'a [String],
    /// The `NAME=value` assignments that precede the command.
    pub env: &'a [(Str, Str)],
    /// The whole of stdin, after the host has requested it with [`ProgramAction::Reads`].
    pub stdin: Option<&'a str>,
    /// Whether stdin is a file, pipe or here-document, which [`ProgramAction::Reads`] can fetch.
    pub piped: bool,
    /// Whether more terminal input can arrive.
    pub open: bool,
    /// Whether stdout is a TTY.
    pub tty: bool,
    /// Whether this is the script's last command.
    pub last: bool,
    /// The shell's processes on the same machine, if the command lists or signals processes.
    pub processes: &'a [crate::commands::ProcessRow],
}

/// How a host command proceeds.
#[derive(Clone, Debug)]
pub enum ProgramAction {
    /// Finishes after a delay.
    Ends {
        /// How long the command runs.
        after: Duration,
        /// Standard output, which is printed at the end.
        out: String,
        /// Standard error, which is printed at the end.
        err: String,
        /// The exit status.
        status: i32,
    },
    /// Fails at once, and reports the cause for the last line of its error.
    Fails {
        /// The cause.
        kind: ErrorKind,
        /// Standard error.
        err: String,
        /// The exit status.
        status: i32,
    },
    /// Runs until the host reports its exit through [`Processes::answer`].
    Waits,
    /// Like [`ProgramAction::Waits`], for a program that reads stdin as it arrives and handles signals.
    Spawns,
    /// Needs the whole of stdin first.
    Reads,
    /// Runs this script with these arguments.
    Runs(Arc<Script>, Vec<Str>),
    /// Runs this other command instead.
    Becomes(Vec<String>),
    /// Runs a shell with these words in another root directory.
    Enters(Arc<Root>, Vec<String>),
    /// Runs until a signal ends it.
    RunsForever,
}

impl ProgramAction {
    /// Finishes after a delay, with `out` on stdout and exit status 0.
    pub fn success(after: Duration, out: String) -> ProgramAction {
        ProgramAction::Ends { after, out, err: String::new(), status: 0 }
    }

    /// Finishes after a delay, with `err` on stderr and this exit status.
    pub fn failure(after: Duration, err: String, status: i32) -> ProgramAction {
        ProgramAction::Ends { after, out: String::new(), err, status }
    }

    /// Fails at once on something that the real program supports.
    pub fn not_simulated(err: String, status: i32) -> ProgramAction {
        ProgramAction::Fails { kind: ErrorKind::NotSimulated, err, status }
    }
}
