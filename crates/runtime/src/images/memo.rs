//! Resolves a container's program once for all replicas.
//!
//! Resolving may parse configuration files, such as `nginx.conf`. A result is reused if the image,
//! the command line, the environment and every file that was read are the same, so this affects
//! only speed.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::sync::Arc;

use base::Str;

use super::{ImageContext, ProcessEnv, Tree};
use crate::container::Settings;
use crate::program::Program;
use crate::shell::vm::Env;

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
    pub program: Result<Program, String>,
    /// The messages of the assumptions.
    pub assumed: Vec<String>,
}

struct Entry {
    context: ImageContext,
    command: Vec<Str>,
    args: Vec<Str>,
    env: Arc<Env>,
    reads: Vec<Read>,
    resolved: Resolved,
}

/// Like [`ImageContext::program`], but reuses the result for an identical container.
pub fn resolve(
    set: &Settings,
    command: &[Str],
    args: &[Str],
    hostname: &str,
    files: &dyn Tree,
) -> Resolved {
    let is_same = |entry: &&Entry| {
        entry.context == set.image_context
            && (&entry.command[..], &entry.args[..], &entry.env) == (command, args, &set.env)
            && entry.reads.iter().all(|read| read.is_same_in(files))
    };
    let known = ENTRIES.with_borrow(|entries| Some(entries.iter().find(is_same)?.resolved.clone()));
    if let Some(resolved) = known {
        return resolved;
    }

    let recorder = RecordingTree { files, reads: RefCell::default() };
    let process_env = ProcessEnv::new(&set.env, hostname, &recorder);
    let program = set.image_context.program(command, args, &process_env);
    let is_reusable = !process_env.has_read_hostname();
    let resolved = Resolved { program, assumed: process_env.into_assumptions() };
    if is_reusable {
        let entry = Entry {
            context: set.image_context.clone(),
            command: command.to_vec(),
            args: args.to_vec(),
            env: set.env.clone(),
            reads: recorder.reads.into_inner(),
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
}
