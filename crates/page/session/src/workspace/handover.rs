//! Writes drafts to the terminal's disk when a command needs them, and notices when a command
//! overwrites a draft.

use base::{BTreeSet, Str};
use cluster::{Cluster, Command as Input};
use i18n::t;
use protocol::FileDraft;

use super::{Workspace, is_kubectl_edit, is_visible};
use crate::run::Run;
use crate::workspace::folder::Reach;

/// The verbs of kubectl and Helm that send files to the cluster.
const APPLYING_VERBS: [&str; 5] = ["install", "upgrade", "apply", "create", "replace"];

impl Workspace {
    /// Writes the files that `line` may read, just before it runs. Returns notices about those that
    /// it doesn't get.
    pub fn hand_over(&mut self, line: &str, run: &mut Run) -> Vec<String> {
        for download in &self.due_downloads {
            run.cluster_mut().command(download.clone());
        }
        super::examples::log_examples(line, run.cluster_mut());
        self.reconcile(run);

        // The run's own files get their drafts at once. The user's wait for a trial that reads them.
        let reach = Reach::of(line, run.cluster());
        let mut notices = Vec::new();
        for draft in self.editor.drafts.clone() {
            let path = draft.path.as_str();
            if self.is_due(&draft, run) {
                if !self.is_own(&draft) {
                    self.write(path, run);
                }
            } else if self.is_autosaved(&draft, run) && reach.names(path) {
                notices.push(t!("file-conflict-command", path));
                self.open(path);
            }
        }
        notices.extend(self.hand_over_private(line, Some(Input::Terminal(line.into())), run));

        // A command that applies an edited file counts like the editor's Apply.
        if line.split_whitespace().any(|word| APPLYING_VERBS.contains(&word)) {
            for tab in self.editor.tabs.clone() {
                let is_on_disk = self.draft(&tab.path).is_none_or(|draft| draft.is_written);
                // `kubectl create … > FILE` names the file too, but replaces it.
                if tab.is_edited && is_on_disk && reach.reads(&tab.path) {
                    self.mark_applied(&tab.path, run);
                }
            }
        }
        notices
    }

    /// Returns inputs that put on a copy of the disk all that [`Workspace::hand_over`] may write.
    pub fn inputs_for_trial(&self, line: &str, run: &Run) -> Vec<Input> {
        let mut files = self.private_files(line, run);
        let mut inputs: Vec<Input> = files
            .iter()
            .filter_map(|(name, text)| super::private_files::execute_bit(name, text, run))
            .collect();

        for draft in &self.editor.drafts {
            if self.is_due(draft, run) && !self.is_own(draft) {
                files.insert(draft.path.as_str().into(), draft.text.as_str().into());
            }
        }
        inputs.extend(files.into_iter().map(|(name, text)| Input::File { name, text }));
        inputs
    }

    /// Returns whether the next command sees a draft instead of the file on the disk.
    pub(super) fn is_due(&self, draft: &FileDraft, run: &Run) -> bool {
        self.is_autosaved(draft, run) && !self.has_conflict(draft, run.cluster())
    }

    /// Returns whether commands see a draft that wasn't saved. They don't while one waits for its editor.
    fn is_autosaved(&self, draft: &FileDraft, run: &Run) -> bool {
        is_visible(draft, run)
            && !is_kubectl_edit(&draft.path)
            && self.waiting_command(&draft.path).is_none()
    }

    /// Writes a draft to the disk, and so to the log.
    pub(super) fn write(&mut self, path: &str, run: &mut Run) {
        let Some(draft) = self.editor.drafts.iter_mut().find(|draft| draft.path == path) else {
            return;
        };
        run.cluster_mut()
            .command(Input::File { name: path.into(), text: draft.text.as_str().into() });

        // A copy of the past is discarded after the command, and a write can fail.
        let is_on_disk = run.cluster().read_file(path).as_deref() == Some(draft.text.as_str());
        draft.is_written = is_on_disk && run.is_live() && !is_kubectl_edit(path);
    }

    /// Writes a draft because the user asked for it, unless it has a conflict.
    pub(super) fn save(&mut self, path: &str, run: &mut Run) {
        if !run.is_live() {
            return;
        }
        let Some(draft) = self.draft(path) else { return };

        if !draft.is_written && !self.has_conflict(draft, run.cluster()) {
            run.finish_instant();
            self.write(path, run);
        }
        self.editor.drafts.retain(|draft| draft.path != path || !draft.is_written);
    }

    /// Saves a draft if its file is part of the run already. Any other draft is safe where it is.
    pub(super) fn save_unless_private(&mut self, path: &str, run: &mut Run) {
        let is_private = self.draft(path).is_some_and(|draft| self.is_own(draft));
        let is_written = self.draft(path).is_some_and(|draft| draft.is_written);
        if !is_private || is_written || self.programs.contains_key(path) {
            self.save(path, run);
        }
    }

    /// Writes the drafts of the files that are part of the run already, without a command.
    pub fn write_shared_drafts(&mut self, run: &mut Run) {
        if !run.is_live() {
            return;
        }

        run.finish_instant();
        self.reconcile(run);

        let ignored = self.ignored_files("", run);
        for draft in self.editor.drafts.clone() {
            let is_shared = !self.is_own(&draft) || run.cluster().read_file(&draft.path).is_some();
            let is_ignored = ignored.contains(&Str::from(draft.path.as_str()));
            if is_shared && !is_ignored && self.is_due(&draft, run) {
                self.write(&draft.path, run);
            }
        }
    }

    /// Saves a file and removes its mark of unapplied edits, unless the cluster is going to reject it.
    pub(super) fn mark_applied(&mut self, path: &str, run: &mut Run) {
        let is_valid =
            || self.read(path, run).is_some_and(|text| editor::problems(&text).is_empty());
        if self.folder_of(path).is_some() || is_valid() {
            self.save_unless_private(path, run);
            self.mark_edited(path, false);
        }
    }

    /// Drops the drafts that the disk has caught up with, and brings back as a conflict a written
    /// draft whose edits were overwritten.
    pub(super) fn reconcile(&mut self, run: &Run) {
        self.follow_branch(run);
        if !run.is_live() {
            return;
        }

        for mut draft in std::mem::take(&mut self.editor.drafts) {
            let saved = self.saved(&draft.path, run.cluster());
            let is_saved = saved.as_ref() == Some(&draft.text);
            if is_saved && !draft.is_written && !is_kubectl_edit(&draft.path) {
                continue;
            }

            if !is_saved && draft.is_written {
                if has_edits_of(&draft, saved.as_deref(), run.cluster()) {
                    continue;
                }
                draft.is_written = false;
                draft.base = Some(draft.text.clone());
                self.open(&draft.path);
            }
            self.editor.drafts.push(draft);
        }
    }

    /// Returns a copy of the cluster in which tab completion finds the files that aren't on the
    /// disk yet, or `None` if none of them matches the line's last word.
    pub fn for_completion(&self, line: &str, run: &Run) -> Option<Cluster> {
        let word = line.rsplit([' ', '=', '<', '>']).next()?;
        let (directory, start) = word.split_at(word.rfind('/').map_or(0, |at| at + 1));
        let typed = format!("{}/{start}", run.cluster().terminal_path(directory));
        let prefix = typed.strip_prefix(&(run.cluster().terminal_path("~") + "/"))?;

        // One file is enough to make its directory appear.
        let mut entries = BTreeSet::new();
        let mut copy = None;
        for path in self.files(run).keys() {
            let entry = path.strip_prefix(prefix).and_then(|rest| rest.split('/').next());
            if entry.is_some_and(|entry| entries.insert(entry.to_owned()))
                && run.cluster().read_file(path).is_none()
            {
                let file = Input::File { name: path.clone(), text: "".into() };
                copy.get_or_insert_with(|| run.cluster().clone()).command(file);
            }
        }
        copy
    }
}

/// Returns whether a draft's edits have survived a command that changed its file to `saved`.
fn has_edits_of(draft: &FileDraft, saved: Option<&str>, cluster: &Cluster) -> bool {
    let Some(saved) = saved else {
        // The file may only have been moved.
        return cluster.home_files().values().any(|text| text.as_str() == draft.text);
    };

    let [base, edited, saved] = [draft.base.as_deref().unwrap_or_default(), &draft.text, saved]
        .map(|text| text.lines().collect::<BTreeSet<&str>>());
    base != saved
        && edited.difference(&base).all(|line| saved.contains(line))
        && base.difference(&edited).all(|line| !saved.contains(line))
}
