//! Resolves a container's program once for all replicas.
//!
//! Resolving may parse configuration files, such as `nginx.conf`. A result is reused if the image,
//! the command line, the environment and every file that was read are the same, so this affects
//! only speed. Files that come from the image aren't read again.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::sync::Arc;

use api::evidence::{Detail, FileError};
use base::Str;
use shell::Env;
use shell::files::{Files, Mount, User, clean};
use software::assumption::Assumption;
use software::invocation::{ProcessEnv, Tree};

use super::{ImageContext, ProgramError};
use crate::container::Settings;
use crate::process_table::FileTree;
use crate::program::Program;
use crate::rootfs;

/// The maximum number of results that are kept.
const ENTRIES_MAX: usize = 64;

thread_local! {
    /// The results, newest first.
    static ENTRIES: RefCell<VecDeque<Entry>> = RefCell::default();
}

/// A container's program or start error, with what was assumed about it.
#[derive(Clone)]
pub struct Resolved {
    /// The program, or the runtime's start error.
    pub program: Result<Program, ProgramError>,
    /// The assumptions.
    pub assumed: Vec<Assumption>,
    /// What makes the program fail, if that is known.
    pub cause: Option<Detail>,
}

struct Entry {
    context: ImageContext,
    command: Vec<Str>,
    args: Vec<Str>,
    env: Arc<Env>,
    /// What decides which of the image's files a process sees.
    view: (Vec<Mount>, User, Str),
    /// The queries that only the image answered. They have the same result with the same `view`.
    image_reads: Vec<Read>,
    other_reads: Vec<Read>,
    resolved: Resolved,
}

impl Entry {
    fn has_same_files(&self, set: &Settings, files: &Files<'_>) -> bool {
        let (mounts, user, message_path) = &self.view;
        let has_same_view = files.own.is_empty()
            && (&mounts[..], user, message_path) == (files.mounts, files.user, &set.message_path);
        let are_same = |reads: &[Read]| reads.iter().all(|read| read.is_same_in(&FileTree(files)));
        are_same(&self.other_reads) && (has_same_view || are_same(&self.image_reads))
    }
}

/// Returns whether the result of a query can't depend on a volume, the hostname or the time.
fn is_image_path(path: &str, files: &Files<'_>) -> bool {
    let path = clean(path);
    // A path under `/run` may lead to a volume under `/var/run`.
    files.own.is_empty()
        && files.mounted(&path).is_none()
        && !path.starts_with("/run/")
        && !rootfs::is_generated(&path)
}

/// Like [`ImageContext::program`], but reuses the result for an identical container.
pub fn resolve(
    set: &Settings,
    command: &[Str],
    args: &[Str],
    hostname: &str,
    files: &Files<'_>,
) -> Resolved {
    let is_same = |entry: &&Entry| {
        entry.context == set.image_context
            && (&entry.command[..], &entry.args[..], &entry.env) == (command, args, &set.env)
            && entry.has_same_files(set, files)
    };
    let known = ENTRIES.with_borrow(|entries| Some(entries.iter().find(is_same)?.resolved.clone()));
    if let Some(resolved) = known {
        return resolved;
    }

    let recorder = RecordingTree { files: &FileTree(files), reads: RefCell::default() };
    let process_env = ProcessEnv::new(&set.env, hostname, &recorder);
    let program = set.image_context.program(command, args, &process_env);
    let cause = process_env.take_cause();
    // A recorded read doesn't say why it failed.
    let is_reusable = !process_env.has_read_hostname() && cause.is_none();
    let resolved = Resolved { program, cause, assumed: process_env.into_assumptions() };
    if is_reusable {
        let reads = recorder.reads.into_inner().into_iter();
        let (image_reads, other_reads) = reads.partition(|read| is_image_path(read.path(), files));
        let entry = Entry {
            context: set.image_context.clone(),
            command: command.to_vec(),
            args: args.to_vec(),
            env: set.env.clone(),
            view: (files.mounts.to_vec(), files.user.clone(), set.message_path.clone()),
            image_reads,
            other_reads,
            resolved: resolved.clone(),
        };
        ENTRIES.with_borrow_mut(|entries| {
            entries.truncate(ENTRIES_MAX - 1);
            entries.push_front(entry);
        });
    }
    resolved
}

/// A filesystem query with its path and its result.
enum Read {
    File(String, Option<Str>),
    Directory(String, Vec<String>),
    IsFromImage(String, bool),
}

impl Read {
    fn path(&self) -> &str {
        let (Read::File(path, _) | Read::Directory(path, _) | Read::IsFromImage(path, _)) = self;
        path
    }

    fn is_same_in(&self, files: &dyn Tree) -> bool {
        match self {
            Read::File(path, text) => files.read(path) == *text,
            Read::Directory(path, names) => files.list(path) == *names,
            Read::IsFromImage(path, is) => files.is_from_image(path) == *is,
        }
    }
}

/// A filesystem that records its queries.
struct RecordingTree<'a> {
    files: &'a dyn Tree,
    reads: RefCell<Vec<Read>>,
}

impl Tree for RecordingTree<'_> {
    fn read(&self, path: &str) -> Option<Str> {
        let text = self.files.read(path);
        self.reads.borrow_mut().push(Read::File(path.into(), text.clone()));
        text
    }

    fn list(&self, folder: &str) -> Vec<String> {
        let names = self.files.list(folder);
        self.reads.borrow_mut().push(Read::Directory(folder.into(), names.clone()));
        names
    }

    fn is_from_image(&self, path: &str) -> bool {
        let is = self.files.is_from_image(path);
        self.reads.borrow_mut().push(Read::IsFromImage(path.into(), is));
        is
    }

    fn error(&self, path: &str) -> FileError {
        self.files.error(path)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    struct OneFile(&'static str);

    impl Tree for OneFile {
        fn read(&self, path: &str) -> Option<Str> {
            (path == "/etc/app.conf").then(|| self.0.into())
        }

        fn list(&self, _: &str) -> Vec<String> {
            Vec::new()
        }
    }

    #[test]
    fn recorded_reads_match_only_the_same_content() {
        let recorder = RecordingTree { files: &OneFile("a"), reads: RefCell::default() };
        recorder.read("/etc/app.conf");
        recorder.read("/etc/absent.conf");
        let reads = recorder.reads.into_inner();
        assert!(reads.iter().all(|read| read.is_same_in(&OneFile("a"))));
        assert!(!reads.iter().all(|read| read.is_same_in(&OneFile("b"))));
    }

    #[test]
    fn mounted_and_generated_paths_are_not_image_paths() {
        let (path, sub_path) = ("/etc/nginx/conf.d".into(), "".into());
        let mounts = [Mount {
            path,
            volume: 0,
            sub_path,
            read_only: true,
            memory: false,
            capacity: None,
            device: None,
        }];
        let mut tree = shell::files::Tree::default();
        let files = Files { mounts: &mounts, ..Files::of(&mut tree, base::Instant::START) };
        assert!(is_image_path("/etc/nginx/nginx.conf", &files));
        for path in [
            "/etc/nginx/conf.d",
            "/etc/nginx/./conf.d/default.conf",
            "/run/secrets/token",
            "/etc/hostname",
            "/proc/uptime",
        ] {
            assert!(!is_image_path(path, &files), "{path}");
        }
    }
}
