//! Adds stored drafts to a run file without replaying it, which may be slow or crash.

use base::{BTreeSet, Instant};
use cluster::{Command as Input, CommandOutcome, Entry, read_log, write_log};
use i18n::t;
use protocol::StoredFiles;
use scenario::Report;

use super::list_paths;

/// Makes a run file end by writing the drafts of the files that it has. Returns a notice about the others.
pub(crate) fn add_drafts(run_file: &mut String, files: &StoredFiles) -> Option<String> {
    let mut report = Report::parse(run_file).ok()?;
    let log = read_log(&report.log).ok()?;
    let seen = report.seen.as_mut()?;

    let with_contents = log.iter().filter(|entry| !entry.command.is_name_only());
    let logged: BTreeSet<&str> = with_contents
        .filter_map(|entry| match &entry.command {
            Input::File { name, .. } => Some(name.as_str()),
            _ => None,
        })
        .collect();
    let is_logged = |path: &str| logged.contains(path);

    let mut unused: BTreeSet<String> = BTreeSet::new();
    for folder in &files.folders {
        let paths = folder.files.iter().map(|(path, _)| format!("{}/{path}", folder.name));
        unused.extend(paths.filter(|path| !is_logged(path)));
    }

    let mut left_out = Vec::new();
    for draft in files.editor.drafts.iter().filter(|draft| !draft.is_written) {
        let is_in_folder =
            files.folders.iter().any(|folder| draft.path.starts_with(&format!("{}/", folder.name)));
        if (is_in_folder || draft.is_private) && !is_logged(&draft.path) {
            left_out.push(draft.path.clone());
            unused.remove(&draft.path);
            continue;
        }

        let command =
            Input::File { name: draft.path.as_str().into(), text: draft.text.as_str().into() };
        report.log += &write_log(&[Entry { at: Instant::START + seen.at, command }]);

        // Early releases recorded no outcomes.
        if report.outcomes.len() == seen.done {
            report.outcomes.push(CommandOutcome { status: Some(0), objects: 0 });
        }
        seen.done += 1;
    }

    *run_file = report.write();
    left_out.extend(unused);
    left_out_notice(&left_out)
}

/// Names the first of the files that a run file lacks, if there are any.
pub(super) fn left_out_notice(paths: &[String]) -> Option<String> {
    (!paths.is_empty()).then(|| t!("file-left-out", paths = list_paths(paths)))
}
