//! Gives commands the user's own files: those of opened folders, and those added in the editor.
//!
//! This is the one rule for what enters the log, and so a link, a run file, a submission or a
//! recorded lesson. A trial on a copy of the cluster shows what the commands are about to do. The
//! disk gets the contents of the files that they read, and placeholders for those that they only list.

use base::{BTreeMap, Instant, Str};
use cluster::{Command as Input, FileTrial, FileUse};
use i18n::t;
use protocol::FileDraft;
use scenario::credentials::is_credential_file;
use shell::files::{is_placeholder, placeholder};

use super::{Workspace, list_paths};
use crate::credentials::has_credentials;
use crate::run::Run;
use crate::workspace::folder::Reach;

/// The part of the run's future that the last trial has covered.
#[derive(Clone, Default)]
pub(super) struct Covered {
    /// The last line that the user entered, which may name ignored files.
    line: String,
    /// Any other input changes what the running commands will do.
    log_length: usize,
    from: Instant,
    until: Instant,
}

impl Workspace {
    /// Writes the private files that commands will use after `input`, for which the user typed
    /// `line`. Returns notices about the files that enter links unexpectedly, or stay out of them.
    pub(super) fn hand_over_private(
        &mut self,
        line: &str,
        input: Option<Input>,
        run: &mut Run,
    ) -> Vec<String> {
        let files: Vec<(Str, Str)> = self.private_files(line, run).into_iter().collect();
        let input_count = usize::from(input.is_some());
        let mut notices = Vec::new();

        let mut until = Instant(i64::MAX);
        if !files.is_empty() {
            let was_used: Vec<bool> =
                self.folders.iter().map(|folder| folder.is_used(run.cluster())).collect();
            let trial = run.cluster().try_files(input, &files);
            until = trial.until;
            let read_notices = self.write_used(line, &files, trial, run);

            for (folder, was_used) in self.folders.iter().zip(was_used) {
                if !was_used && folder.is_used(run.cluster()) {
                    notices.extend(folder.ignored_notice(line, run.cluster()));
                }
            }
            notices.extend(read_notices);
        }

        let log_length = run.cluster().log().len() + input_count;
        self.covered = Covered { line: line.into(), log_length, from: run.now(), until };
        notices
    }

    /// Writes the private files that a running command will use once it has received `input`.
    pub fn hand_over_for_input(&mut self, input: &Input, run: &mut Run) -> Vec<String> {
        let line = match input {
            Input::Input { text, .. } if text != cluster::EDITOR_CLOSED => text.to_string(),
            _ => self.covered.line.clone(),
        };
        self.hand_over_private(&line, Some(input.clone()), run)
    }

    /// Writes the private files that the running commands will use next. Returns the time up to
    /// which the cluster may run before another call, if there is a limit, and any notices.
    pub fn hand_over_ahead(&mut self, run: &mut Run) -> (Option<Instant>, Vec<String>) {
        let has_private_files =
            !self.folders.is_empty() || self.editor.drafts.iter().any(|draft| draft.is_private);
        let is_live = run.is_live() && run.replay().is_empty();
        if !has_private_files || !is_live || !run.cluster().has_running_commands() {
            return (None, Vec::new());
        }

        let Covered { log_length, from, until, .. } = self.covered;
        let now = run.now();
        let mut notices = Vec::new();
        if log_length != run.cluster().log().len() || !(from..until).contains(&now) {
            run.finish_instant();
            notices = self.hand_over_private(&self.covered.line.clone(), None, run);
        }
        (Some(self.covered.until), notices)
    }

    /// Returns the private files that `line` may use and that the disk lacks, as the editor has them.
    pub(super) fn private_files(&self, line: &str, run: &Run) -> BTreeMap<Str, Str> {
        let mut files = BTreeMap::new();
        for folder in &self.folders {
            files.extend(folder.unused_files(run.cluster()));
        }

        // The original of an edited file may have something that the user removed on purpose.
        for draft in self.editor.drafts.iter().filter(|draft| self.is_due(draft, run)) {
            if self.is_own(draft) {
                files.insert(draft.path.as_str().into(), draft.text.as_str().into());
            }
        }

        for path in self.ignored_files(line, run) {
            files.remove(&path);
        }
        files
    }

    /// Returns the files of opened folders that an ignore file keeps from `line`.
    pub(super) fn ignored_files(&self, line: &str, run: &Run) -> Vec<Str> {
        if self.folders.is_empty() {
            return Vec::new();
        }
        let home = self.files(run);
        self.folders.iter().flat_map(|folder| folder.ignored(&home, line, run.cluster())).collect()
    }

    /// Writes what a trial has used of `files`. Returns notices about unexpected reads.
    fn write_used(
        &mut self,
        line: &str,
        files: &[(Str, Str)],
        trial: FileTrial,
        run: &mut Run,
    ) -> Vec<String> {
        let reach = Reach::of(line, run.cluster());
        let on_disk = run.cluster().home_files();
        for name in trial.directories {
            run.cluster_mut().command(Input::File { name, text: Str::new() });
        }

        let mut indirect = Vec::new();
        let mut credentials = Vec::new();
        let mut scripts = Vec::new();
        for ((name, text), file_use) in files.iter().zip(trial.uses) {
            let path = name.as_str();
            let is_draft = self.draft(path).is_some_and(|draft| self.is_due(draft, run));

            if file_use != FileUse::Unused
                && let Some(input) = execute_bit(name, text, run)
            {
                run.cluster_mut().command(input);
                scripts.push(path);
            }

            if file_use == FileUse::Read {
                if is_draft {
                    self.write(path, run);
                } else {
                    run.cluster_mut()
                        .command(Input::File { name: name.clone(), text: text.clone() });
                }

                if is_credential_file(path) && !reach.names(path) && has_credentials(path, text) {
                    credentials.push(path);
                } else if self.folder_of(path).is_none() && !reach.may_list(path) {
                    indirect.push(t!("file-read-indirectly", path));
                }
            } else if file_use != FileUse::Unused {
                let text = Str::from(placeholder(text));
                if on_disk.get(name).is_none_or(|old| is_placeholder(old) && *old != text) {
                    run.cluster_mut().command(Input::File { name: name.clone(), text });
                }
            }

            if file_use == FileUse::Replaced
                && is_draft
                && run.is_live()
                && let Some(draft) = self.take_draft(path)
            {
                // The disk won't match this base, so the editor asks which version to keep.
                self.editor.drafts.push(FileDraft { base: Some(draft.text.clone()), ..draft });
                self.open(path);
            }
        }

        let mut notices = Vec::new();
        if !scripts.is_empty() {
            notices.push(t!("file-assumed-executable", paths = list_paths(&scripts)));
        }
        notices.extend(indirect);
        if !credentials.is_empty() {
            notices.push(t!("file-read-credentials", paths = list_paths(&credentials)));
        }
        notices
    }
}

/// Returns the input that has to precede a private script's first arrival on the disk.
pub(super) fn execute_bit(name: &Str, text: &str, run: &Run) -> Option<Input> {
    let text = cluster::executable_placeholder(text)?;
    (!run.cluster().has_had_file(name)).then(|| Input::File { name: name.clone(), text })
}

#[cfg(test)]
mod tests {
    use protocol::{Start, StoredFiles};

    use super::*;
    use crate::tests::page::Page;

    const SCRIPT: &str = "#!/bin/sh\ncat app/a.txt\n";

    #[test]
    fn a_dropped_script_is_executable_until_the_user_changes_that() {
        for first_line in ["true", "ls app"] {
            let mut page = Page::with_files(Start::Default, StoredFiles::default());
            page.drop_folder(&[("go.sh", SCRIPT), ("a.txt", "ran")]);
            page.prints(first_line);
            assert_eq!(page.prints("app/go.sh"), "ran");

            let mut page = page.reloaded();
            assert_eq!(page.prints("test -x app/a.txt || app/go.sh; chmod a-x app/go.sh"), "ran");
            assert!(page.prints("app/go.sh").contains("Permission denied"));
        }
    }

    #[test]
    fn a_script_in_an_earlier_log_keeps_its_mode() {
        let mut cluster = cluster::Cluster::new(cluster::Config::default());
        cluster.command(Input::File { name: "app/go.sh".into(), text: SCRIPT.into() });
        cluster.command(Input::Terminal("app/go.sh".into()));
        assert_eq!(cluster.outcomes()[1].status, Some(126));
    }
}
