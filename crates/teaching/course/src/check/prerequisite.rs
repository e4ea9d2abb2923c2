//! Traces something that a chapter lacks to the earlier chapter that couldn't create it.

use protocol::{ChapterReport, ChapterVerdict, CommandReport, CommandResult, Finding};

use super::command_kind::changes_state;
use super::wording::has_name;
use crate::commands;
use crate::files::{Files, is_among, is_index, is_markdown, parent};

/// Returns why one of the `earlier` chapters couldn't create an object or a Helm release.
pub(super) fn of_object(
    name: &str,
    earlier: &[ChapterReport],
    files: &dyn Files,
) -> Option<Finding> {
    for report in earlier.iter().rev() {
        let changes = || report.commands.iter().filter(|it| changes_state(&it.command));
        let was_created =
            |it: &CommandReport| it.result == CommandResult::Ran && has_name(&it.command, name);
        if changes().any(was_created) {
            return None;
        }

        let finding = match report.verdict {
            Some(ChapterVerdict::NeedsDownload) => Finding::Download,
            Some(ChapterVerdict::NeedsRealCluster) => Finding::RealCluster,
            Some(ChapterVerdict::Fails) => Finding::Failure,
            Some(ChapterVerdict::CantTell) => Finding::Unclear,
            _ => continue,
        };

        // Unlike `web`, a compound name doesn't turn up in a chapter's files by chance.
        let is_meant = |it: &CommandReport| {
            has_name(&it.command, name)
                || name.contains('-') && is_in_sources(name, &report.chapter.path, it, files)
        };
        let is_stopped = |it: &&CommandReport| {
            it.result != CommandResult::Ran && !it.is_optional && !it.command.contains(" delete ")
        };
        if changes().filter(is_stopped).any(is_meant) {
            return Some(finding);
        }
    }
    None
}

/// Returns whether a chapter, a file beside its README or a file that its command applies has a name.
fn is_in_sources(name: &str, chapter: &str, command: &CommandReport, files: &dyn Files) -> bool {
    let folder = Some(parent(chapter)).filter(|folder| is_index(chapter) && !folder.is_empty());
    let applied = commands::applied_path(&command.command).map(|it| it.trim_matches(['.', '/']));
    let is_source = |path: &&String| {
        let is_input = folder.is_some_and(|folder| path.starts_with(&format!("{folder}/")))
            || applied.is_some_and(|applied| applied.len() > 1 && path.contains(applied));
        *path == chapter || is_input && !is_markdown(path)
    };

    let mut sources = files.paths().iter().filter(is_source);
    sources.any(|path| files.read(path).is_some_and(|text| has_name(&text, name)))
}

/// Returns whether one of the `earlier` chapters couldn't download the project of an API group.
pub(super) fn lacks_download(api_version: &str, earlier: &[ChapterReport]) -> bool {
    let group = api_version.split_once('/').unwrap_or_default().0;
    let project = group.rsplit('.').find(|label| label.len() > 3 && !is_among(label, "x-k8s"));

    let mut commands = earlier.iter().flat_map(|report| &report.commands);
    project.is_some_and(|project| {
        commands.any(|it| it.finding == Finding::Download && it.command.contains(project))
    })
}
