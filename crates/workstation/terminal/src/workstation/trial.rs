//! Finds out which files and downloads the terminal's commands use, by running them on a copy of the cluster.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use base::{BTreeSet, Duration, Instant, Str};
use kubectl::kubeconfig::HOME;
use shell::files::{Access, join};

use super::disk::put_trial_files;
use crate::{ClusterAccess, Workstation};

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

/// The commands that a trial follows.
#[derive(Clone, Copy, Debug)]
pub enum TrialScope {
    /// The new session with this number, and its background jobs.
    Session(usize),
    /// Those that are running already.
    RunningCommands,
}

/// A trial of what commands would do with files if those were in the home directory.
pub struct PrivateFileTrial<'a> {
    /// The names and contents.
    files: &'a [(Str, Str)],
    directories: Vec<Str>,
    watch: Arc<FileWatch>,
}

impl<'a> PrivateFileTrial<'a> {
    /// Puts the files on a copy of the cluster, before that gets the input to try.
    pub fn begin(copy: &mut dyn ClusterAccess, files: &'a [(Str, Str)]) -> PrivateFileTrial<'a> {
        let directories = put_trial_files(copy, files);
        PrivateFileTrial { files, directories, watch: copy.workstation_mut().watch_files() }
    }

    /// Runs the copy, and returns what has happened to the files.
    pub fn finish(self, copy: &mut dyn ClusterAccess, scope: TrialScope) -> FileTrial {
        let PrivateFileTrial { files, mut directories, watch } = self;
        run_within_limits(copy, scope);
        // A limit can stop the trial between two events that have the same timestamp.
        copy.run_until(copy.now());

        let remaining = copy.workstation().home_files();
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
        FileTrial { uses: uses.collect(), directories, until: copy.now() }
    }
}

/// A trial of which downloads a command line needs. Unlike in a [`PrivateFileTrial`], reading a
/// file that hasn't arrived succeeds, so that one run finds many.
pub struct DownloadTrial {
    session: usize,
    recorder: Arc<ResourceRecorder>,
}

impl DownloadTrial {
    /// Starts recording on a copy of the cluster, before that gets the line.
    pub fn begin(copy: &mut dyn ClusterAccess) -> DownloadTrial {
        let workstation = copy.workstation_mut();
        let recorder = workstation.sessions.downloads.recorder.insert(Arc::default()).clone();
        DownloadTrial { session: workstation.session_count(), recorder }
    }

    /// Runs the copy, and returns the names of the resources that `line` uses, in order.
    pub fn finish(
        self,
        copy: &mut dyn ClusterAccess,
        line: &str,
        original: &Workstation,
    ) -> Vec<Str> {
        if !run_within_limits(copy, TrialScope::Session(self.session)) {
            original.record_operands(line, &self.recorder);
        }
        std::mem::take(&mut self.recorder.names())
    }
}

/// Runs a copy until the commands have ended or a limit is reached. Returns whether they have ended.
fn run_within_limits(copy: &mut dyn ClusterAccess, scope: TrialScope) -> bool {
    let deadline = copy.now() + scope.duration_max();
    let started_max = copy.workstation().sessions.started + COMMANDS_MAX;

    let mut wakeups = 0;
    for _ in 0..EVENTS_MAX {
        let workstation = copy.workstation();
        if scope.has_ended(workstation) {
            return true;
        }
        if wakeups > WAKEUPS_MAX || workstation.sessions.started > started_max {
            break;
        }

        let wake = workstation.sessions.wake;
        if !copy.step_before(deadline) {
            copy.run_until(deadline);
            break;
        }
        wakeups += usize::from(copy.workstation().sessions.wake != wake);
    }
    false
}

impl TrialScope {
    fn duration_max(self) -> Duration {
        match self {
            TrialScope::Session(_) => DURATION_MAX,
            TrialScope::RunningCommands => LOOKAHEAD,
        }
    }

    fn has_ended(self, workstation: &Workstation) -> bool {
        match self {
            TrialScope::Session(session) => workstation.has_session_ended(session),
            TrialScope::RunningCommands => !workstation.has_running_commands(),
        }
    }
}

impl Workstation {
    /// Starts recording the terminal's file accesses, here and in later clones.
    pub fn watch_files(&mut self) -> Arc<FileWatch> {
        self.sessions.watch.insert(Arc::default()).clone()
    }
}

/// The names of the resources that a trial run uses, in order.
#[derive(Default)]
pub(super) struct ResourceRecorder(Mutex<Vec<Str>>);

impl ResourceRecorder {
    pub fn record(&self, name: &str) {
        self.names().push(name.into());
    }

    fn names(&self) -> MutexGuard<'_, Vec<Str>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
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
