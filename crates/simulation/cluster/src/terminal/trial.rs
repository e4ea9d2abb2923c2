//! Finds out which files the terminal's commands use, by running them on a copy of the cluster.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use base::{BTreeSet, Duration, Instant, Str};
use shell::files::{Access, join};

use super::HOME;
use crate::{Cluster, Command};

// The user waits for the trial, and a line such as `watch` never ends.
const DURATION_MAX: Duration = Duration::secs(120);
const EVENTS_MAX: usize = 5_000;
const WAKEUPS_MAX: usize = 100;
const COMMANDS_MAX: u64 = 50;
/// How far a trial looks ahead of the commands that are running already.
const LOOKAHEAD: Duration = Duration::secs(10);

/// What commands would do with files that aren't on the terminal's disk.
pub struct FileTrial {
    /// The use of each file.
    pub uses: Vec<FileUse>,
    /// The directories around those files that have to exist. Each name ends with a slash.
    pub directories: Vec<Str>,
    /// The time that the trial has reached. Commands that run for longer need another one.
    pub until: Instant,
}

/// What commands do with a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileUse {
    /// Nothing.
    Unused,
    /// They need only the name or the metadata.
    Listed,
    /// They overwrite or remove the file without reading it.
    Replaced,
    /// They need the contents.
    Read,
}

/// Records what the terminal's commands ask of its file system.
#[derive(Default)]
pub struct FileWatch(Mutex<Accesses>);

#[derive(Default)]
struct Accesses {
    looked_up: BTreeSet<String>,
    /// Directories, each with a trailing slash.
    listed: BTreeSet<String>,
    content_hashes: BTreeSet<u64>,
}

impl Cluster {
    /// Returns what would happen to `files` after `input` if they were in the home directory. They
    /// are names and contents, as in [`Command::File`].
    ///
    /// The trial covers the commands that are running too, which are all that it has without an input.
    pub fn try_files(&self, input: Option<Command>, files: &[(Str, Str)]) -> FileTrial {
        let mut copy = self.clone();
        let mut directories = copy.put_trial_files(files);
        let watch = copy.watch_files();

        if let Some(Command::Terminal(line)) = &input {
            copy.run_trial(line);
        } else {
            input.into_iter().for_each(|input| copy.command(input));
            copy.run_within_limits(LOOKAHEAD, |cluster| !cluster.has_running_commands());
        }
        // A limit can stop the trial between two events that have the same timestamp.
        copy.run_until(copy.now);

        let remaining = copy.home_files();
        let uses = files.iter().map(|(name, text)| {
            if watch.has_read(name, text) {
                FileUse::Read
            } else if remaining.get(name) != Some(text) {
                FileUse::Replaced
            } else if watch.has_seen(name) {
                FileUse::Listed
            } else {
                FileUse::Unused
            }
        });
        directories.retain(|name| watch.has_seen(name));
        FileTrial { uses: uses.collect(), directories, until: copy.now }
    }

    /// Starts recording the terminal's file accesses, here and in later copies of this cluster.
    pub fn watch_files(&mut self) -> Arc<FileWatch> {
        self.terminals.watch.insert(Arc::default()).clone()
    }

    /// Returns whether any command line or background job of the terminal hasn't ended.
    pub fn has_running_commands(&self) -> bool {
        self.terminals.processes.all().next().is_some() || !self.terminals.running.is_empty()
    }

    /// Runs a line within the limits. Returns whether it has ended, with its background jobs.
    pub(super) fn run_trial(&mut self, line: &str) -> bool {
        let session = self.sessions();
        self.command(Command::Terminal(line.into()));
        self.run_within_limits(DURATION_MAX, |cluster| cluster.has_session_ended(session))
    }

    /// Runs until `has_ended` holds or a limit is reached. Returns whether it holds.
    fn run_within_limits(&mut self, span: Duration, has_ended: impl Fn(&Cluster) -> bool) -> bool {
        let deadline = self.now + span;
        let started_max = self.terminals.started + COMMANDS_MAX;

        let mut wakeups = 0;
        for _ in 0..EVENTS_MAX {
            if has_ended(self) {
                return true;
            }
            if wakeups > WAKEUPS_MAX || self.terminals.started > started_max {
                break;
            }

            let wake = self.terminals.wake;
            if !self.step_before(deadline) {
                self.run_until(deadline);
                break;
            }
            wakeups += usize::from(self.terminals.wake != wake);
        }
        false
    }

    fn has_session_ended(&self, session: usize) -> bool {
        let terminal = Some(session as u32);
        self.terminals.processes.all().all(|process| process.terminal != terminal)
            && self.terminals.running.values().all(|running| running.line != session)
    }
}

impl FileWatch {
    /// Returns whether a command has read a file of the home directory while it had these contents.
    pub fn has_read(&self, name: &str, text: &str) -> bool {
        // Comparing contents follows symlinks, and ignores what has replaced the file.
        let accesses = self.accesses();
        accesses.looked_up.contains(&join(HOME, name))
            && accesses.content_hashes.contains(&content_hash(text))
    }

    /// Returns whether a command has looked up a name, or listed the directory that has it.
    fn has_seen(&self, name: &str) -> bool {
        let path = join(HOME, name);
        let directory = &path[..path.rfind('/').map_or(0, |at| at + 1)];

        let accesses = self.accesses();
        accesses.looked_up.contains(&path) || accesses.listed.contains(directory)
    }

    pub(super) fn observe(&self, access: Access<'_>) {
        let mut accesses = self.accesses();
        match access {
            Access::Lookup(path) => accesses.looked_up.insert(path.into()),
            Access::List(directory) => accesses.listed.insert(directory.into()),
            Access::Contents(text) => accesses.content_hashes.insert(content_hash(text)),
        };
    }

    fn accesses(&self) -> MutexGuard<'_, Accesses> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn content_hash(text: &str) -> u64 {
    base::fnv::extend(base::fnv::OFFSET_64, text.as_bytes())
}
