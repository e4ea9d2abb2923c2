//! Reviews what is about to leave the browser, for the page's gate.
//!
//! The review decodes a link or a file itself, as a recipient would. So it doesn't depend on the code
//! that wrote it, and it works for a stored run or a crash report, which have no cluster.
//!
//! The user's choices are applied here too, so that a link and its file get the same contents. So is
//! a lesson's [`lock`].
//!
//! The review looks for the values that were written to Secrets, and for credentials that a name or a
//! syntax gives away. It never reads markup: a picture or a report comes with the values that it was
//! written from. It replays nothing, so without a cluster it warns about each command whose values it
//! can't tell.

pub(crate) mod notes;
#[cfg(test)]
mod tests;

use base::BTreeSet;
use cluster::{Command as Input, Entry, read_log, write_log};
use grading::Submission;
use i18n::t;
use protocol::{Export, FROM, LinkChoices, Review};
use scenario::{Fragment, Origin, Report, Share, parse_fragment};

use super::lock;
use crate::credentials::{Inventory, NOTES_POINTER, REMOVED, lesson_contents};
use crate::run::{Attachments, Run};
use crate::workspace::Workspace;
use notes::Notes;

/// How a crash report begins the quotation of a command with the user's text.
const QUOTED_COMMANDS: [&str; 4] = ["# Apply {", "# Boot {", "# Request {", "# Terminal("];

/// Lists what an export reveals and lacks. `run` is the open one, which it may be an export of.
pub(crate) fn review(
    export: &Export,
    choices: &LinkChoices,
    run: Option<&Run>,
    workspace: &Workspace,
) -> Review {
    let concealed = lock::conceal(export, run);
    let export = concealed.as_ref().unwrap_or(export);

    let mut reviewer =
        Reviewer { run, workspace, inventory: Inventory::default(), review: Review::default() };
    let read = match export {
        Export::Link(fragment) => reviewer.link(fragment, choices),
        Export::SharedFile(text) => reviewer.shared_file(text, choices),
        Export::RunFile(text) => reviewer.run_file(text),
        Export::Submission(code) => reviewer.submission(code),
        Export::Rendering { text, .. } => reviewer.rendering(text),
        Export::ResilienceReport { links, fixes, .. } => reviewer.resilience_report(links, fixes),
        Export::Transcript(text) => reviewer.transcript(text),
        Export::Lesson(file) => {
            let contents = lesson_contents(file, run.map(Run::live));
            return Review { contents: Some(contents), ..Review::default() };
        }
    };

    let Reviewer { inventory, review, .. } = reviewer;
    let changed_link = review.changed_link.or_else(|| concealed.map(Export::into_payload));
    Review { contents: read.map(|()| inventory.finish()), changed_link, ..review }
}

/// Reads each kind of export. Its methods return `None` for one that they can't decode.
struct Reviewer<'a> {
    run: Option<&'a Run>,
    workspace: &'a Workspace,
    inventory: Inventory,
    review: Review,
}

impl<'a> Reviewer<'a> {
    fn link(&mut self, fragment: &str, choices: &LinkChoices) -> Option<()> {
        if let Some(address) = fragment.strip_prefix(FROM) {
            self.inventory.add_typed(address);
            return Some(());
        }
        let Fragment::Share(share) = parse_fragment(fragment).ok()? else { return Some(()) };
        self.share(*share, choices, &Share::to_link)
    }

    fn shared_file(&mut self, text: &str, choices: &LinkChoices) -> Option<()> {
        let report = Report::parse(text).ok()?;
        let seed = report.seed.parse().ok()?;
        let opens = report.seen?.at;
        self.share(report.to_share(), choices, &|share| {
            Some(Report::with_start(share, &report.build, seed, opens).ok()?.write())
        })
    }

    /// Applies the user's choices to a share, and adds the result. `write` puts a share in the export's
    /// format, if it fits.
    fn share(
        &mut self,
        mut share: Share,
        choices: &LinkChoices,
        write: &dyn Fn(&Share) -> Option<String>,
    ) -> Option<()> {
        let mut log = read_log(&share.log).ok()?;
        let run = self.source_of(&share.origin, &log);

        if let Some(run) = run
            && !log.is_empty()
        {
            self.add_replayed_output(run, &log, &choices.removed);
        }

        self.review.has_applied_manifests =
            log.iter().any(|entry| matches!(entry.command, Input::Apply(_)));
        self.review.removable = remove_files(&mut log, &choices.removed);
        if choices.removed.iter().any(|path| self.review.removable.contains(path)) {
            // The run will differ. Its outcomes still tell the recipient which commands do.
            share.trace = None;
            share.log = write_log(&log).into();
            // A link at its length limit can grow by the comment, and must still lose the file.
            self.review.changed_link = Some(write(&share).unwrap_or_else(|| share.to_fragment()));
        }

        if let Some(notes) =
            run.and_then(|run| Notes::open_in(self.workspace, run, &choices.removed))
            && let Some(with_notes) = notes.added_to(&share, &log)
            && let Some(text) = write(&with_notes)
        {
            self.review.notes = Some(notes.path);
            if choices.has_notes {
                log = read_log(&with_notes.log).ok()?;
                self.review.changed_link = Some(text);
            }
        }

        // The link may be to a lesson or a scene that was made from the open run.
        if let Some(open) = self.run
            && (run.is_none() || log.is_empty())
        {
            self.inventory.add_values(open.live());
        }
        self.inventory.add_origin(&share.origin);
        self.add_actions(&share, &log, run);
        Some(())
    }

    /// Adds the output that the replay of `log` will show. The `removed` files will be missing there.
    fn add_replayed_output(&mut self, run: &Run, log: &[Entry], removed: &[String]) {
        for outputs in run.displayed_outputs() {
            self.inventory.add_output(&outputs.until(run.cluster().sessions()).text());
        }

        for entry in log {
            if let Input::File { name, text } = &entry.command
                && removed.iter().any(|path| path == name.as_str())
            {
                self.inventory.exclude_from_output(text);
            }
        }
    }

    fn run_file(&mut self, text: &str) -> Option<()> {
        let (text, attachments) = Attachments::split(text).ok()?;
        let report = Report::parse(&text).ok()?;
        let share = report.to_share();
        // Unlike the share's log, this has the command that crashed.
        let log = read_log(&report.log).ok()?;

        self.inventory.add_origin(&share.origin);
        self.inventory.add_typed(&report.message);
        // A crash report quotes a command that has no log entry, in a form that can't be read back.
        if text.lines().any(|line| QUOTED_COMMANDS.iter().any(|start| line.starts_with(start))) {
            return None;
        }

        self.inventory.add_log(&attachments.entries());
        if let Some(answer) = &attachments.answer {
            self.inventory.add_typed(&answer.question);
            self.inventory.add_typed(&answer.comment);
        }
        for draft in &attachments.drafts {
            self.inventory.add_file(&draft.path, &draft.text);
        }
        self.add_actions(&share, &log, self.source_of(&share.origin, &log));
        self.inventory.add_output(&attachments.output());
        Some(())
    }

    fn submission(&mut self, code: &str) -> Option<()> {
        let submission = Submission::read_all(code).pop()?.ok()?;
        for link in std::iter::once(&submission.link).chain(&submission.other_links) {
            let Fragment::Share(share) = parse_fragment(link).ok()? else { continue };
            let log = read_log(&share.log).ok()?;

            // The lesson came from the teacher who gets the submission.
            self.inventory.add_known(&share.origin.file());
            self.add_actions(&share, &log, self.source_of(&share.origin, &log));
        }
        Some(())
    }

    /// A picture separates names from their values, so this looks for the run's credentials in its text.
    fn rendering(&mut self, text: &str) -> Option<()> {
        let run = self.run?;
        let mut all = Inventory::default();
        all.add_origin(run.origin());
        // A comparison and the terminal's output show other branches too.
        all.add_log(&run.entries_of_all_branches());
        if !run.is_live() {
            all.add_log(run.cluster().log());
        }
        all.add_cluster(run.cluster());
        add_branches(&mut all, run);
        self.inventory = all.shown_in(text);
        Some(())
    }

    /// A report has nothing of the open run. Its links and diffs are what it has of the tested files.
    fn resilience_report(&mut self, links: &[String], fixes: &[String]) -> Option<()> {
        for link in links {
            let Fragment::Share(share) = parse_fragment(link).ok()? else { return None };
            self.inventory.add_origin(&share.origin);
            self.add_actions(&share, &read_log(&share.log).ok()?, None);
        }

        for fix in fixes {
            self.inventory.add_text(t!("export-suggested-fix"), fix);
        }
        Some(())
    }

    /// Output can also have credentials that the run doesn't store, such as a requested token.
    fn transcript(&mut self, text: &str) -> Option<()> {
        self.rendering(text)?;
        self.inventory.add_output(text);
        Some(())
    }

    /// Adds everything of a share but its origin. `run` is the open run, if the share is of it.
    fn add_actions(&mut self, share: &Share, log: &[Entry], run: Option<&Run>) {
        self.review.lacks_lesson |= share.origin.withheld_lesson().is_some();
        self.inventory.add_log(log);
        self.inventory.add_scenario(&share.recording);
        let replaced = share.standing.iter().flat_map(|progress| &progress.skip_record.replaced);
        for entry in replaced.filter_map(|command| command.entry()) {
            self.inventory.add_input(&entry.command);
        }
        if let Some(question) = &share.talk {
            self.inventory.add_typed(&question.asks);
            self.inventory.add_typed(question.says.as_deref().unwrap_or_default());
        }

        let Some(run) = run else { return };
        if !log.is_empty() {
            self.inventory.add_cluster(run.cluster());
        }
        add_branches(&mut self.inventory, run);
        // A submission has several links, and a later one may have more files.
        self.inventory.add_own_files(&self.workspace.own_files(), &mut self.review);
    }

    /// Returns the open run if an export is of it, at whatever time.
    fn source_of(&self, origin: &Origin, log: &[Entry]) -> Option<&'a Run> {
        let run = self.run?;
        // A link omits downloads, so only the times of the entries are comparable.
        let has_same_log = log.iter().zip(run.cluster().log()).all(|(a, b)| a.at == b.at);
        // A run file doesn't keep the scenario's line endings.
        let file = origin.restored(run.origin()).as_ref().unwrap_or(origin).file();
        let has_same_origin = file.trim().lines().eq(run.origin().file().trim().lines());
        (has_same_log && has_same_origin).then_some(run)
    }
}

/// Adds what a run's other branches and its present know about the values in the export.
fn add_branches(inventory: &mut Inventory, run: &Run) {
    for cluster in run.newest_of_all().filter(|cluster| !std::ptr::eq(*cluster, run.cluster())) {
        inventory.add_records(cluster);
    }
}

/// Replaces the contents of the `removed` files. Returns the paths of all files that had contents.
fn remove_files(log: &mut [Entry], removed: &[String]) -> Vec<String> {
    let mut paths = BTreeSet::new();
    for entry in log.iter_mut().filter(|entry| !entry.command.is_name_only()) {
        let Input::File { name, text } = &mut entry.command else { continue };
        paths.insert(name.to_string());
        if removed.iter().any(|path| path == name.as_str()) {
            *text = REMOVED.into();
        }
    }
    paths.remove(NOTES_POINTER);
    paths.into_iter().collect()
}
